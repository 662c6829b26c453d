//! The fast evaluation of votes has the same results as the engine, for every scenario that it
//! accepts.
//!
//! The scenarios are drawn from fixed seeds, so a failure can be repeated. Its message contains the
//! text of the scenario, which can be pasted into the page.

use bivouac::Scenario;
use bivouac::protocols::neighbours::evaluation::evaluate;
use bivouac::sweep::RunResult;

use crate::support::scenarios::Pick;

fn parse(text: &str) -> Scenario {
    Scenario::parse(text).unwrap_or_else(|errors| panic!("{text}: {errors:?}"))
}

#[rustfmt::skip]
const STRATEGIES_OF_VOTERS: [&str; 9] = [
    "honest", "same", "random", "equivocate", "flip", "alternate", "split", "crash", "silent",
];

/// Random rules and a random strategy. All combinations are allowed.
fn rules_of_votes(pick: &mut Pick) -> String {
    let rule = pick.one_of(&["strict", "plurality", "plurality", "two_thirds"]);
    let tie = pick.one_of(&["first", "own", "random", "lowest"]);
    let (stop, stable) = (pick.one_of(&["agreed", "agreed", "decided"]), pick.between(0, 4));
    let rounds = pick.between(1, 30);
    let strategy = pick.one_of(&STRATEGIES_OF_VOTERS);
    format!("rule={rule}&tie={tie}&stop={stop}&stable={stable}&rounds={rounds}&strategy={strategy}")
}

/// A random vote on a random graph.
fn any_vote(seed: u64) -> String {
    let mut pick = Pick::new(seed);
    let n = pick.between(1, if seed.is_multiple_of(5) { 90 } else { 14 });
    let few = pick.between(0, n / 3);
    let traitors = [0, few, few, pick.between(0, n)][seed as usize % 4];
    let faulty = pick.ids(n, traitors);
    let rules = rules_of_votes(&mut pick);
    let values = if pick.between(0, 1) == 0 { 2 } else { pick.between(2, 8) };
    let shared =
        format!("n={n}&faulty={faulty}&values={values}&seed={}&{rules}", pick.between(0, 9_999));
    let network = pick.one_of(&["", "", "&network=p2psimpy", "&latency=1ms,9ms,50ms,2ms"]);
    if seed % 3 == 1 {
        return format!("alg=majority&{shared}{network}");
    }
    let graph = pick.one_of(&["random", "random", "ring", "grid", "complete"]);
    let (update, p) = (pick.one_of(&["sync", "in_place"]), pick.between(0, 100));
    format!("alg=neighbours&{shared}{network}&graph={graph}&p={p}%&update={update}")
}

/// Compares verdicts, rounds, messages and every measure.
#[test]
fn the_evaluation_of_a_vote_equals_a_run_with_messages() {
    for seed in 0..3_000 {
        let text = any_vote(seed);
        let scenario = parse(&text);
        assert!(evaluate(&scenario).is_some(), "not accepted: {text}");
        let by_engine = RunResult::by_engine(scenario.clone());
        assert_eq!(
            RunResult::of(scenario),
            by_engine.map(|it| RunResult { duration: None, ..it }),
            "{text}"
        );
    }
}

#[test]
fn a_vote_that_cannot_be_evaluated_is_not_accepted() {
    let too_long = "alg=neighbours&n=5000&graph=ring&update=sync&tie=random&rounds=1000";
    assert!(evaluate(&parse(too_long)).is_none());
    assert!(evaluate(&parse("alg=neighbours&n=9&graph=random&loss=0.001")).is_none());
}

/// A random network of gossip or of a lottery.
fn any_network(seed: u64) -> String {
    let mut pick = Pick::new(seed);
    let algorithm = pick.one_of(&[
        "gossip",
        "gossip&client=conflicting",
        "lottery&block_time=300ms&client=conflicting",
        "lottery&block_time=300ms&strategy=private",
    ]);
    let service = pick.one_of(&["push", "pull", "ranged", "push_pull", "flood", "uniform_push"]);
    let network = pick.one_of(&[
        "network=p2psimpy",
        "churn=0.2",
        "loss=0.1",
        "schedule=isolate-0-1-at-300ms",
    ]);
    let (n, t) = (pick.between(4, 12), pick.between(0, 1));
    format!(
        "alg={algorithm}&n={n}&t={t}&gossip={service}&{network}&payments=3&until=2.5s\
         &seed={seed}"
    )
}

#[test]
fn a_network_without_a_trace_equals_a_run_with_one() {
    for seed in 0..2_000 {
        let text = any_network(seed);
        let fast = RunResult::of(parse(&text)).expect("a small run");
        let whole = bivouac::Run::begin(&text).expect("a small run").finish().report();
        assert_eq!(
            (fast.verdict, fast.rounds, fast.sent, fast.measures),
            (whole.verdict, whole.rounds, whole.messages.sent.into(), whole.measures),
            "{text}"
        );
    }
}
