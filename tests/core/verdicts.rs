//! Verdicts and rounds along a run. Small runs are worked out by hand. In many others, the verdicts
//! from the rows must end as those of the report, which reads the state of the nodes.

use bivouac::trace::{EventKind, Status};
use bivouac::{Run, ledger};
use serde_json::json;
use std::fmt::Write;

fn finish(settings: &str) -> Run {
    let run = Run::begin(&format!("v=1&{settings}"));
    run.unwrap_or_else(|errors| panic!("{settings}: {errors:?}")).finish()
}

fn program(source: &str, settings: &str) -> Run {
    let mut text = format!("alg=program&{settings}&py=");
    for byte in source.bytes() {
        write!(text, "%{byte:02X}").expect("a string grows");
    }
    finish(&text)
}

/// The changes of a property of the whole run.
fn changes(run: &Run, property: &str) -> Vec<(u64, Status, Vec<u32>)> {
    let events = run.verdicts().into_iter();
    let events = events.filter(|event| event.property == property && event.subject.is_none());
    events.map(|event| (event.t, event.status, event.nodes)).collect()
}

/// The tick, node and value of each row of a kind.
fn rows(run: &Run, kind: EventKind) -> Vec<(u64, u32, u8)> {
    let rows = run.trace().rows();
    let found = (0..rows.kind.len()).filter(|&row| rows.kind[row] == kind.0);
    found.map(|row| (rows.time.at(row), rows.node[row], rows.value[row])).collect()
}

/// Nodes 0 to 3 decide a, a, b, a after 1 to 4 ms.
const IN_TURN: &str = "def start(me):
    if me.id < 4:
        me.wake_in(me.id + 1)
def wake(me, name):
    me.decide('aaba'[me.id])";

#[test]
fn a_failure_has_its_moment_and_the_nodes_that_show_it() {
    let run = program(IN_TURN, "n=5&inputs=a.a.a.a.a");
    assert_eq!(changes(&run, "agreement"), [(3000, Status::Violated, vec![0, 2])]);
    assert_eq!(changes(&run, "validity"), [(3000, Status::Violated, vec![2])]);
    assert_eq!(changes(&run, "termination"), [(4000, Status::Capped, vec![4])]);
}

#[test]
fn the_decision_of_a_byzantine_node_does_not_count() {
    let run = program(IN_TURN, "n=4&bad=2&adv=flip&inputs=a.a.b.a");
    assert_eq!(changes(&run, "agreement"), [(4000, Status::Held, vec![])]);
    assert_eq!(changes(&run, "validity"), [(4000, Status::Held, vec![])]);
}

#[test]
fn a_crashed_node_has_to_decide_only_if_it_restarts() {
    let crashed = program(IN_TURN, "n=4&inputs=a.a.a.a&do=500-crash-2");
    assert_eq!(changes(&crashed, "termination"), [(4000, Status::Reached, vec![])]);
    assert_eq!(changes(&crashed, "agreement"), [(4000, Status::Held, vec![])]);
    let restarted = program(IN_TURN, "n=4&inputs=a.a.a.a&do=500-crash-2.6000-restart-2");
    assert_eq!(changes(&restarted, "termination"), [(9000, Status::Reached, vec![])]);
    assert_eq!(changes(&restarted, "agreement"), [(9000, Status::Violated, vec![0, 2])]);
}

/// Node 2 has b, tells the others, and crashes. Its input is as valid as theirs.
#[test]
fn the_input_of_a_node_that_only_crashes_counts_for_validity() {
    let source = "def start(me): me.broadcast(me.input)
def receive(me, message):
    if message.value == 'b': me.decide('b')";
    let run = program(source, "n=3&inputs=a.a.b&do=50000-crash-2");
    let verdict = serde_json::json!(run.report().verdict);
    assert_eq!([&verdict["agreement"], &verdict["validity"]], ["held", "vacuous"]);
}

#[test]
fn a_failed_program_has_no_verdicts() {
    assert_eq!(program(&IN_TURN.replace("aaba", "aab"), "n=4").verdicts(), []);
}

#[test]
fn gossip_fails_to_converge_when_a_second_version_is_stored() {
    let run = finish("alg=gossip&n=9&produce_count=1");
    let mut stores = rows(&run, ledger::STORE).into_iter().filter(|row| row.1 < 9);
    let first = stores.next().expect("a peer gets the payment");
    let (t, node, _) = stores.find(|row| row.2 != first.2).expect("it has two versions");
    let found = changes(&run, "convergence");
    let made = ledger::items(run.trace())[0].tick;
    let expected = [(0, Status::Vacuous), (made, Status::Undecided), (t, Status::Violated)];
    assert_eq!(found.iter().map(|it| (it.0, it.1)).collect::<Vec<_>>(), expected);
    assert!(found[2].2.contains(&node));
}

#[test]
fn a_reversed_payment_violates_finality_for_good() {
    let run = finish(
        "alg=lottery&n=6&mine_mean=100000&confirm=1&produce_count=4&blocks=40\
         &part=0.1.2&part_from=500000&part_to=3000000&topo=complete&gossip=flood&seed=5",
    );
    let (t, node, _) = rows(&run, ledger::REVERSE)[0];
    let expected = [(0, Status::Held, vec![]), (t, Status::Violated, vec![node])];
    assert_eq!(changes(&run, "finality"), expected);
}

#[test]
fn the_last_verdicts_are_those_of_the_report() {
    let votes = ["majority", "neighbours", "om", "benor", "lottery"].map(|then| {
        format!("alg=gossip&n=5&t=1&adv=tamper&produce_count=2&until=2000000&then={then}")
    });
    let others = [
        "alg=om&n=5&t=2&adv=random",
        "alg=om&n=4&bad=0&loss_pm=300",
        "alg=benor&n=5&t=2&adv=random&rounds=4",
        "alg=majority&n=7&t=3&adv=random&stop=local&rounds=8",
        "alg=neighbours&n=9&t=3&adv=random&after=3&rounds=8",
        "alg=program&n=4&t=1",
        "alg=program&n=4&t=1&end=agreed&rounds=5",
        "alg=gossip&n=6&t=1&downtime=random&until=2000000",
        "alg=gossip&n=4&clients=0&until=100000",
        "alg=lottery&n=5&clients=0&mine_mean=20000&confirm=1&blocks=6",
        "alg=lottery&n=5&t=1&mine_mean=200000&confirm=2&blocks=12",
    ];
    for settings in votes.iter().map(String::as_str).chain(others) {
        for seed in 0..30 {
            let t = seed * seed * seed * 70;
            let faults = [
                String::new(),
                format!("&do={t}-crash-1"),
                format!("&do={t}-crash-1.{}-restart-1", 2 * t),
                format!("&do=crash-1-2-2.{t}-restart-1"),
                format!("&do={t}-turn-1"),
            ];
            let text = format!("{settings}&seed={seed}{}", faults[seed % faults.len()]);
            let run = finish(&text);
            let reported = json!(run.report().verdict);
            for property in ["agreement", "validity", "termination"] {
                let found = changes(&run, property);
                let last = found.last().map_or(Status::Undecided, |last| last.1);
                assert_eq!(json!(last), reported[property], "{text}");
                assert!(found.windows(2).all(|two| two[0].0 < two[1].0 && two[0].1 != two[1].1));
            }
        }
    }
}

#[test]
fn a_round_ends_when_end_round_is_called() {
    // Node 1 only answers, so its first message of a round comes long after the round began.
    let source = "def start(me):
    end_round(me, 0)
def receive(me, message):
    if me.id == 1:
        me.send(0, 'a')
def end_round(me, number):
    if number == 3:
        me.decide('a')
    elif me.id == 0:
        me.send(1, 'a')";
    let run = program(source, "n=2&delay=1000&jitter_pm=0");
    assert_eq!(run.rounds().iter().map(|span| span.to).collect::<Vec<_>>(), [2000, 4000, 6000]);
}

#[test]
fn progress_names_a_total_only_where_it_is_known() {
    let source = "def start(me):\n    for i in range(9):\n        me.broadcast('a')";
    let progress = json!(program(source, "n=3").advance(0));
    assert_eq!(progress, json!({ "done": true, "sent": 54, "expected": null }));
    assert_eq!(json!(finish("alg=om&n=4&m=1").advance(0))["expected"], 9);
}
