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
const STRATEGIES_OF_VOTERS: [&str; 10] = [
    "honest", "same", "random", "equivocate", "flip", "alternate", "split", "crash", "silent",
    "scripted",
];

/// Random rules and a random strategy. All combinations are allowed.
fn rules_of_votes(pick: &mut Pick) -> String {
    let rule = pick.one_of(&["strict", "plurality", "plurality", "two_thirds"]);
    let tie = pick.one_of(&["first", "own", "random", "lowest"]);
    let (stop, stable) = (pick.one_of(&["oracle", "oracle", "local"]), pick.between(1, 4));
    let (after, rounds) = (pick.between(0, 3), pick.between(1, 30));
    let adv = pick.one_of(&STRATEGIES_OF_VOTERS);
    format!(
        "rule={rule}&tie={tie}&stop={stop}&stable={stable}&after={after}&rounds={rounds}&adv={adv}"
    )
}

/// A random vote on a random graph, sometimes with listed lies.
fn any_vote(seed: u64) -> String {
    let mut pick = Pick::new(seed);
    let n = pick.between(1, if seed.is_multiple_of(5) { 90 } else { 14 });
    let few = pick.between(0, n / 3);
    let traitors = [0, few, few, pick.between(0, n)][seed as usize % 4];
    let bad = pick.ids(n, traitors);
    let rules = rules_of_votes(&mut pick);
    let values = if pick.between(0, 1) == 0 { 2 } else { pick.between(2, 8) };
    let shared = format!("n={n}&bad={bad}&values={values}&seed={}&{rules}", pick.between(0, 9_999));
    let liar = bad.split('.').next().unwrap_or_default();
    let to = (0..n).find(|id| id.to_string() != liar).unwrap_or(0);
    let says = pick.one_of(&["a", "b", "h", "x"]);
    let lies = if liar.is_empty() || n == 1 || !seed.is_multiple_of(3) {
        String::new()
    } else {
        format!("&say=1-1-{liar}-{to}-{says}.3-1-{liar}-{to}-a")
    };
    if seed % 3 == 1 {
        return format!("alg=majority&{shared}{lies}");
    }
    let topo = pick.one_of(&["er", "gnm", "ring", "grid", "star", "complete", "ws", "ba"]);
    let topo = if n < 5 && (topo == "ws" || topo == "ba") { "er" } else { topo };
    let (update, clients) = (pick.one_of(&["sync", "in_place"]), pick.between(0, 3));
    let graph = format!("topo={topo}&p_pm={}&clients={clients}", pick.between(0, 1_000));
    let links = if topo == "gnm" && n < 5 { "&links=0" } else { "" };
    format!("alg=neighbours&{shared}&{graph}{links}&update={update}{lies}")
}

/// Compares verdicts, rounds, messages and every measure.
#[test]
fn the_evaluation_of_a_vote_equals_a_run_with_messages() {
    for seed in 0..3_000 {
        let text = any_vote(seed);
        let scenario = parse(&text);
        assert!(evaluate(&scenario).is_some(), "not accepted: {text}");
        assert_eq!(RunResult::of(scenario.clone()), RunResult::by_engine(scenario), "{text}");
    }
}

#[test]
fn a_vote_that_cannot_be_evaluated_is_not_accepted() {
    let too_long = "alg=neighbours&n=5000&topo=ring&update=sync&tie=random&rounds=1000";
    assert!(evaluate(&parse(too_long)).is_none());
    assert!(evaluate(&parse("alg=neighbours&n=9&loss_pm=1")).is_none());
}

/// A random network of gossip, with or without a vote after it, or of a lottery.
fn any_network(seed: u64) -> String {
    let mut pick = Pick::new(seed);
    let algorithm = pick.one_of(&[
        "gossip",
        "gossip&then=majority&then_rounds=9",
        "gossip&then=benor&then_rounds=9",
        "lottery&mine_mean=300000",
        "lottery&mine_mean=300000&adv=two_blocks",
    ]);
    let service = pick.one_of(&["push", "pull", "ranged", "push_pull", "flood", "uniform_push"]);
    let network = pick.one_of(&["loc=course", "downtime=random", "loss_pm=100", "part=0.1"]);
    let (n, t) = (pick.between(4, 12), pick.between(0, 1));
    format!(
        "alg={algorithm}&n={n}&t={t}&gossip={service}&{network}&produce_count=3&until=2500000\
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
