//! The setting `own_vote`, in a vote that is small enough to count by hand.

use bivouac::{REGISTRY, Run};

/// On this ring, each node hears one A and one B, and the neighbour with the lower id says A.
const RING: &str = "alg=neighbours&graph=ring&n=4&inputs=a,a,b,b&update=sync&tie=first";

fn final_values(text: &str) -> serde_json::Value {
    let report = Run::start_from_text(&REGISTRY, text).expect("a valid scenario").finish().report();
    report.nodes.iter().map(|node| serde_json::json!(node.holds)).collect()
}

#[test]
fn without_its_own_vote_each_node_has_a_tie_and_takes_a() {
    assert_eq!(final_values(RING), serde_json::json!(["a", "a", "a", "a"]), "{RING}");
}

#[test]
fn with_its_own_vote_each_node_keeps_its_value_by_two_votes_to_one() {
    let text = format!("{RING}&own_vote=on");
    assert_eq!(final_values(&text), serde_json::json!(["a", "a", "b", "b"]), "{text}");
}
