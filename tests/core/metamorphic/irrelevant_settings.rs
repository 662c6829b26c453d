//! What theory calls irrelevant changes no result.

use bivouac::Tick;

use super::random_scenarios::{ALGORITHMS, Generator, SCENARIOS};
use crate::support::level;
use crate::support::scenarios::{Pick, choices, finish, random_script, with};

/// The edges of a connected graph: a random tree, and perhaps more.
fn connected_graph(pick: &mut Pick, n: u32) -> String {
    let mut edges = Vec::new();
    for node in 1..n {
        let count = pick.between(1, node.min(2));
        edges.extend(pick.ids(node, count).split(',').map(|other| format!("{other}-{node}")));
    }
    edges.join(",")
}

/// A seed gives the same winners on every graph. Blocks are billions of delays apart, so each one
/// reaches all miners before the next, and even single runs must agree.
#[test]
fn the_graph_of_a_fast_network_does_not_decide_a_double_spend() {
    let mut robbed = 0;
    for seed in level::seeds(SCENARIOS) {
        let mut pick = Pick::new(seed);
        let n = pick.between(3, 8);
        let attackers = pick.between(1, 2);
        let complete = format!(
            "alg=lottery&n={n}&faulty={}&strategy=private&power={}&confirmations={}&blocks=12\
             &delay=2us&block_time=10000s&seed={seed}",
            pick.ids(n, attackers),
            pick.one_of(&["0.2", "0.3", "0.45", "0.6"]),
            pick.between(1, 3),
        );
        let sparse = format!("{complete}&edges={}", connected_graph(&mut pick, n));
        let result = |text: &str| {
            let report = finish(text).report();
            (report.measures["shipped_lost"], report.verdict["no_double_spend"])
        };
        let expected = result(&complete);
        assert_eq!(result(&sparse), expected, "{sparse}");
        robbed += expected.0 as u32;
    }
    assert!(robbed > level::cases(SCENARIOS) / 4, "{robbed} double spends");
}

/// The scenario of `seed`, with all its times in proportion to `delay`.
fn in_unit(algorithm: &'static str, seed: u64, delay: Tick) -> String {
    let mut generator = Generator::new(algorithm, seed);
    generator.delay = delay;
    let faults = generator.pick.one_of(&["loss=0", "loss=0", "loss=0.2"]);
    let text = with(&generator.scenario(), &format!("{faults}&{}", generator.schedule(10)));
    match algorithm {
        // The distances between tents are rounded to ticks, which would break ties differently.
        "om" | "om-all" | "sm" => format!("{text}&latency={delay}us"),
        // The other kinds of gossip first pull after about 200 ms, as in p2psimpy.
        "gossip" => {
            let gossip = generator.pick.one_of(&["push", "flood", "uniform_push", "uniform_pull"]);
            with(&text, &format!("gossip={gossip}&interval={}us&until={}us", 3 * delay, 40 * delay))
        }
        _ => format!("{text}&until={}us", 500 * delay),
    }
}

/// Both delays are so long that rounding to ticks does not change the order of events.
#[test]
fn the_unit_of_time_changes_no_result() {
    for algorithm in ALGORITHMS {
        for seed in level::seeds(SCENARIOS) {
            let [fast, slow] = [130_000_000, 1_000_000_000].map(|it| in_unit(algorithm, seed, it));
            let result = |text: &str| {
                let report = finish(text).report();
                (report.verdict, report.decisions, report.rounds, report.messages.sent)
            };
            assert_eq!(result(&fast), result(&slow), "\n{fast}\n{slow}");
        }
    }
}

#[test]
fn the_messengers_change_no_decision_of_generals_without_timed_faults() {
    for seed in level::seeds(SCENARIOS) {
        let mut generator = Generator::new("om", seed);
        let text = match seed % 3 {
            0 => generator.scenario(),
            1 => generator.scenario() + "&loss=0.2",
            _ => {
                let faulty = generator.pick.ids(5, 2);
                random_script(&mut generator.pick, 5, 2, &faulty)
            }
        };
        let result = |text: &str| {
            let report = finish(text).report();
            (report.verdict, report.decisions, report.messages.sent)
        };
        for messengers in choices("om", "messengers") {
            let network = generator.pick.one_of(&["jitter=0", "jitter=0.9", "network=p2psimpy"]);
            let other = with(&text, &format!("messengers={messengers}&{network}"));
            assert_eq!(result(&other), result(&text), "{other}");
        }
    }
}
