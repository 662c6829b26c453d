//! Builds follow-up scenarios that resolve a conflict. Gossip may leave honest nodes with different
//! versions of a payment. A follow-up scenario runs a consensus algorithm with those versions as
//! the nodes' inputs.

use super::ledger::{A, B};
use bivouac_protocol::Scenario;
use bivouac_scenario::ParamValue;
use bivouac_scenario::params::Role;
use bivouac_sim::sorting::collect_map;
use bivouac_sim::{TAMPERED, Value};
use std::collections::BTreeMap;

/// Derives the inputs for a consensus run from `versions`, the version of a payment that each node
/// has after gossip. Returns `None` unless both versions occur among correct nodes. A node with no
/// version, or a tampered one, gets the version that more correct nodes hold, or `a` on a tie.
pub(super) fn consensus_inputs(
    scenario: &Scenario,
    versions: &[Option<Value>],
) -> Option<Vec<Value>> {
    let holders = |version| {
        scenario.correct_nodes().filter(|&it| versions[it as usize] == Some(version)).count()
    };
    let a = holders(A);
    let b = holders(B);
    let input = |version: &Option<Value>| {
        version.filter(|&it| it != TAMPERED).unwrap_or(if b > a { B } else { A })
    };
    (a > 0 && b > 0).then(|| versions.iter().map(input).collect())
}

/// For each suitable consensus algorithm, builds the text of a scenario that decides between the
/// versions of a payment in `inputs`. It keeps the nodes of the `gossip` run, and also the network
/// graph if the algorithm supports one. In OM(m), node 0 orders its own version: `a` is attack and
/// `b` retreat. Algorithms that reject the scenario are left out.
pub(super) fn follow_up_scenarios(
    gossip: &Scenario,
    inputs: &[Value],
) -> BTreeMap<&'static str, String> {
    let pair = |key: &str, value: ParamValue| format!("&{key}={}", value.to_escaped_text());
    let names = gossip.names.iter().take(gossip.n as usize).cloned().collect();
    let nodes = format!("n={}&seed={}", gossip.n, gossip.seed)
        + &pair("faulty", ParamValue::Ids(gossip.faulty.clone()))
        + &pair("names", ParamValue::Texts(names));
    let votes = pair("inputs", ParamValue::Values(inputs.to_vec()));
    let is_fixed = !gossip.graph.is_random();
    let graph = gossip.settings.params().filter(|it| it.role == Role::Graph);
    let graph = graph.filter(|it| !(is_fixed && it.key == "graph_seed"));
    let graph: String =
        graph.filter_map(|it| Some(pair(it.key, gossip.settings.get(it.key)?))).collect();
    let order = if inputs[0] == A { "attack" } else { "retreat" };
    let m = (gossip.faulty.len() as u32).max(1).min(gossip.n - 2);
    let algorithms = [
        ("om", format!("&m={m}&order={order}")),
        ("majority", votes.clone()),
        ("neighbours", format!("{votes}{graph}")),
        ("ben-or", votes.clone()),
        ("program", format!("{votes}{graph}")),
    ];
    let canonical = |(name, settings)| {
        let text = format!("v=2&alg={name}&{nodes}{settings}");
        // The page's small WebAssembly build has no Python algorithms, so it cannot validate this
        // text. The full build validates it when the user opens it.
        if gossip.registry.protocols.iter().all(|protocol| protocol.name() != name) {
            return Some((name, text));
        }
        Some((name, Scenario::parse(gossip.registry, &text).ok()?.canonical_text()))
    };
    collect_map(algorithms.into_iter().filter_map(canonical))
}
