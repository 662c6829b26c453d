//! Verdicts and rounds along a run. Small runs are worked out by hand. In many others, the verdicts
//! must follow from the decisions in the report, which reads the state of the nodes.

use bivouac::Verdict::{self, Held, Open, Vacuous, Violated};
use bivouac::generals::GeneralsExtension;
use bivouac::gossip::ledger;
use bivouac::trace::{EventKind, Record};
use bivouac::{REGISTRY, Run, RunEnd, Scenario, ViolationReason};
use serde_json::json;
use std::fmt::Write;

fn finish(settings: &str) -> Run {
    let run = Run::start_from_text(&REGISTRY, &format!("v=2&{settings}"));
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
fn changes(run: &Run, property: &str) -> Vec<(u64, Verdict, Vec<u32>)> {
    let events = run.judgement().events.into_iter();
    let events = events.filter(|event| event.property == property && event.subject.is_none());
    events.map(|it| (it.tick, it.verdict, it.violation.map_or_default(|it| it.nodes))).collect()
}

/// The tick, node and value of each event of a kind.
fn events(run: &Run, kind: EventKind) -> Vec<(u64, u32, u8)> {
    let events = run.trace().events();
    let found = (0..events.kind.len()).filter(|&event| events.kind[event] == kind.0);
    found.map(|event| (events.time.at(event), events.node[event], events.value[event])).collect()
}

/// Nodes 0 to 3 decide a, a, b, a after 1 to 4 ms.
const IN_TURN: &str = "def start(me):
    if me.id < 4:
        me.wake_in(me.id + 1)
def wake(me, name):
    me.decide('aaba'[me.id])";

#[test]
fn a_failure_has_its_moment_and_the_nodes_that_show_it() {
    let run = program(IN_TURN, "n=5&inputs=a,a,a,a,a");
    assert_eq!(changes(&run, "agreement"), [(3000, Violated, vec![0, 2])]);
    assert_eq!(changes(&run, "validity"), [(3000, Violated, vec![2])]);
    assert_eq!(changes(&run, "termination"), [(4000, Violated, vec![4])]);
}

#[test]
fn the_decision_of_a_byzantine_node_does_not_count() {
    let run = program(IN_TURN, "n=4&faulty=2&strategy=flip&inputs=a,a,b,a");
    assert_eq!(changes(&run, "agreement"), [(4000, Held, vec![])]);
    assert_eq!(changes(&run, "validity"), [(4000, Held, vec![])]);
}

#[test]
fn a_crashed_node_has_to_decide_only_if_it_restarts() {
    let crashed = program(IN_TURN, "n=4&inputs=a,a,a,a&schedule=crash-2-at-0.5ms");
    assert_eq!(changes(&crashed, "termination"), [(4000, Held, vec![])]);
    assert_eq!(changes(&crashed, "agreement"), [(4000, Held, vec![])]);
    let restarted =
        program(IN_TURN, "n=4&inputs=a,a,a,a&schedule=crash-2-at-0.5ms,restart-2-at-6ms");
    assert_eq!(changes(&restarted, "termination"), [(9000, Held, vec![])]);
    assert_eq!(changes(&restarted, "agreement"), [(9000, Violated, vec![0, 2])]);
}

/// Node 2 has b, tells the others, and crashes. Its input is as valid as theirs.
#[test]
fn the_input_of_a_node_that_only_crashes_counts_for_validity() {
    let source = "def start(me): me.broadcast(me.input)
def receive(me, message):
    if message.value == 'b': me.decide('b')";
    let run = program(source, "n=3&inputs=a,a,b&schedule=crash-2-at-50ms");
    let verdict = serde_json::json!(run.report().verdict);
    assert_eq!([&verdict["agreement"], &verdict["validity"]], ["held", "vacuous"]);
}

#[test]
fn an_error_leaves_open_all_that_was_not_violated_before() {
    let verdict = |letters: &str| {
        json!(program(&IN_TURN.replace("aaba", letters), "n=4&inputs=a,a,b,b").report().verdict)
    };
    assert_eq!(
        verdict("aaa"),
        json!({ "agreement": "open", "validity": "open", "termination": "open" })
    );
    assert_eq!(verdict("aab")["agreement"], "violated");
}

/// Node 2 turns Byzantine before or after it decides.
#[test]
fn a_node_counts_until_it_turns() {
    let verdict = |run: Run| run.report().verdict["agreement"];
    assert_eq!(verdict(program(IN_TURN, "n=4&schedule=corrupt-2-at-2.5ms")), Held);
    assert_eq!(verdict(program(IN_TURN, "n=4&schedule=corrupt-2-at-3.5ms")), Violated);
    let split = "alg=om&n=3&m=0&faulty=0&strategy=split&jitter=0";
    assert_eq!(verdict(finish(&format!("{split}&schedule=corrupt-2-at-0.001ms"))), Held);
    assert_eq!(verdict(finish(&format!("{split}&schedule=corrupt-2-at-900ms"))), Violated);
}

#[test]
fn nothing_is_demanded_without_a_loyal_lieutenant() {
    let verdict = finish("alg=om&n=3&t=2").report().verdict;
    assert!(verdict.0.iter().all(|(_, verdict)| *verdict == Vacuous), "{verdict:?}");
}

#[test]
fn what_must_happen_eventually_says_by_when() {
    let end = |run: Run| run.report().violations[0].end;
    let swapping = "alg=neighbours&n=2&graph=ring&inputs=a,b&update=sync";
    assert_eq!(end(finish(swapping)), Some(RunEnd::Cycle { period: 2 }));
    let tossing = finish("alg=ben-or&n=4&f=0&inputs=a,a,b,b&rounds=1");
    assert_eq!(end(tossing), Some(RunEnd::Rounds { rounds: 1, chance: true }));
    assert_eq!(
        end(program(IN_TURN, "n=5&inputs=a,a,a,a,a&problem=agreement&faulty=2")),
        Some(RunEnd::Quiescent)
    );
    let waits = "def start(me): me.wake_in(1)\ndef wake(me, name): me.wake_in(1)";
    assert_eq!(end(program(waits, "n=1&deadline=9ms")), Some(RunEnd::Deadline { chance: false }));
    for limit in ["", "&until=9ms", "&until=9ms&deadline=10ms"] {
        let verdict = program(waits, &format!("n=1{limit}")).report().verdict;
        assert_eq!(verdict["termination"], Open, "{limit}");
    }
}

#[test]
fn gossip_fails_to_converge_at_its_end() {
    let run = finish("alg=gossip&n=9&client=conflicting");
    let stores: Vec<_> =
        events(&run, ledger::STORE).into_iter().filter(|event| event.1 < 9).collect();
    let version = |node: u32| stores.iter().find(|event| event.1 == node).expect("it has one").2;
    let [(t, Violated, nodes)] = &changes(&run, "convergence")[..] else { panic!("one change") };
    assert!(*t == run.trace().last_tick() && version(nodes[0]) != version(nodes[1]));
    assert_eq!(changes(&run, "delivery"), [(stores[8].0, Held, vec![])]);
}

/// The merchant's own count of lost payments is the second method.
#[test]
fn a_merchant_who_is_cheated_shows_a_double_spend() {
    let mut seen = Vec::new();
    for seed in 0..40 {
        let report = finish(&format!(
            "alg=lottery&n=2&faulty=1&power=6,4&strategy=private&confirmations=1&blocks=30&seed={seed}"
        ))
        .report();
        let is_cheated = report.violations.iter().any(|it| it.reason == ViolationReason::Merchant);
        assert_eq!(is_cheated, report.measures["shipped_lost"] > 0, "seed {seed}");
        seen.push(is_cheated);
    }
    assert!(seen.contains(&true) && seen.contains(&false));
}

#[test]
fn a_partition_that_does_not_heal_leaves_two_chains() {
    let same_chain = |faults: &str| {
        let text = format!("alg=lottery&n=4&confirmations=3&blocks=20{faults}");
        finish(&text).report().verdict["same_chain"]
    };
    assert_eq!([same_chain(""), same_chain("&schedule=isolate-0-1-at-0ms")], [Held, Violated]);
}

#[test]
fn two_confirmed_blocks_at_one_height_violate_finality_for_good() {
    let run = finish(
        "alg=lottery&n=6&block_time=100ms&confirmations=1&blocks=40\
         &schedule=isolate-0-1-2-at-500ms,heal-at-3s&seed=5",
    );
    let changes = changes(&run, "finality");
    let [(0, Held, _), (tick, Violated, nodes)] = &changes[..] else { panic!("{changes:?}") };
    // Each side of the partition has confirmed its own block, long before one is replaced.
    let (replaced, _, _) = events(&run, ledger::REORGANISE)[0];
    assert!((500_000..3_000_000).contains(tick) && *tick < replaced, "{changes:?}");
    assert_ne!(nodes[0] <= 2, nodes[1] <= 2, "{changes:?}");
}

#[test]
fn each_run_has_the_properties_of_its_list_also_without_its_trace() {
    let all = [
        "alg=om&n=5&t=2&strategy=equivocate",
        "alg=om&n=4&faulty=0&loss=0.3",
        "alg=ben-or&n=5&t=2&strategy=random&rounds=4",
        "alg=majority&n=7&t=3&strategy=random&stop=decided&rounds=8",
        "alg=neighbours&n=9&graph=random&t=3&strategy=random&stable=3&rounds=8",
        "alg=program&n=4&t=1",
        "alg=program&n=4&t=1&stop=agreed&rounds=5",
        "alg=gossip&n=6&t=1&churn=0.2&client=conflicting&payments=3",
        "alg=gossip&n=6&t=1&network=p2psimpy&until=2s",
        "alg=gossip&n=4&client=none&until=100ms",
        "alg=lottery&n=5&client=none&block_time=20ms&confirmations=1&blocks=6",
        "alg=lottery&n=5&t=1&client=conflicting&block_time=200ms&confirmations=2&blocks=12",
    ];
    for settings in all {
        for seed in 0..30 {
            let t = seed * seed * seed * 70;
            let faults = [
                String::new(),
                format!("&schedule=crash-1-at-{t}us"),
                format!("&schedule=crash-1-at-{t}us,restart-1-at-{}us", 2 * t),
                format!("&schedule=crash-1-to-2-msg-2,restart-1-at-{t}us"),
                format!("&schedule=corrupt-1-at-{t}us"),
            ];
            let text = format!("{settings}&seed={seed}{}", faults[seed % faults.len()]);
            let run = finish(&text);
            let (scenario, report) = (Scenario::parse(&REGISTRY, &text).unwrap(), run.report());
            let listed = scenario.properties().into_iter().map(|it| it.name);
            assert!(listed.eq(report.verdict.0.iter().map(|it| it.0.clone())), "{text}");
            let sums = Run::start(scenario, Record::TotalsWithoutDigest).unwrap().finish();
            let of_run =
                |run: &Run| run.judgement().events.into_iter().filter(|it| it.subject.is_none());
            assert!(of_run(&sums).eq(of_run(&run)), "{text}");
            for (property, verdict) in &report.verdict.0 {
                let found = changes(&run, property);
                assert_eq!(found.last().map_or(Open, |last| last.1), *verdict, "{text}");
                assert!(found.windows(2).all(|two| two[0].0 < two[1].0 && two[0].1 != two[1].1));
            }
            if report.verdict.get("termination").is_some() {
                let loyal = report
                    .nodes
                    .iter()
                    .filter(|it| it.correct)
                    .skip_while(|it| it.id == 0 && GeneralsExtension::of(&report).is_some());
                let all_decided = loyal.clone().all(|it| it.decision.is_some());
                assert_eq!(
                    all_decided,
                    matches!(report.verdict["termination"], Held | Vacuous),
                    "{text}"
                );
            }
        }
    }
}

#[test]
fn a_round_ends_when_end_round_is_called() {
    // Node 1 only answers, and its answers leave when the round ends.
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
    let run = program(source, "n=2&delay=1ms&jitter=0");
    assert_eq!(run.rounds().iter().map(|span| span.to).collect::<Vec<_>>(), [1000, 2000, 3000]);
}

#[test]
fn progress_names_a_total_only_where_it_is_known() {
    let source = "\
def start(me):
    for i in range(9):
        me.broadcast('a')";
    let progress = json!(program(source, "n=3").advance(0));
    assert_eq!(progress, json!({ "done": true, "sent": 54, "expected": null }));
    assert_eq!(json!(finish("alg=om&n=4&m=1").advance(0))["expected"], 9);
}
