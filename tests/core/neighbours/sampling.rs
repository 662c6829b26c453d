//! Sampled votes, against the exact results of their Markov chains and against runs worked out by
//! hand.

use bivouac::sweep::{RunResult, RunSet, sample};
use bivouac::{Limit, Notice, REGISTRY, Source, Verdict, preview};

use crate::support::scenarios::{finish, parse};

const SEEDS: u32 = 20_000;

/// The result called `fact` of each run of a sweep.
fn swept(text: &str, fact: &str, seeds: u32) -> Vec<String> {
    sample(&REGISTRY, text, fact, 0..seeds.into()).into_iter().map(|(_, value)| value).collect()
}

/// Allows four standard errors, and the rounding of `exact` to two decimals.
fn assert_mean(numbers: impl Iterator<Item = f64> + Clone, exact: f64, text: &str) {
    let size = f64::from(SEEDS);
    let mean = numbers.clone().sum::<f64>() / size;
    let error = numbers.map(|number| (number - mean).powi(2)).sum::<f64>().sqrt() / size;
    assert!((mean - exact).abs() < 4.0 * error + 0.005, "{text}: {mean} instead of {exact}");
}

/// In the voter model, A wins with its share of all degrees (Hassin and Peleg 2001).
#[test]
#[ignore = "slow"]
fn sweeps_match_the_markov_chain() {
    const STAR: &str = "n=5&edges=0-1,0-2,0-3,0-4,1-2&inputs=a,b,b,b,b";
    const SEVEN: &str = "n=7&graph=complete&inputs=a,a,a,a,b,b,b";
    for (graph, rule, percent, mean_rounds) in [
        (STAR, "update=sync&sample=1", 40.0, 7.71),
        (SEVEN, "update=sync&sample=1", 57.14, 8.65),
        (SEVEN, "update=sync&sample=3&tie=random", 66.60, 4.69),
        (SEVEN, "update=sync&sample=2&own_vote=on&tie=own", 71.16, 3.83),
        ("n=5&graph=star&inputs=a,b,b,b,b", "update=random&sample=1", 50.0, 2.137),
        (SEVEN, "update=random&sample=1", 57.14, 4.123),
        (SEVEN, "update=random&sample=3&tie=random", 60.82, 3.107),
    ] {
        let text = format!("v=2&alg=neighbours&{graph}&{rule}");
        let winners = swept(&text, "winner", SEEDS);
        assert_mean(winners.iter().map(|it| 100.0 * f64::from(it == "a")), percent, &text);
        let rounds = swept(&text, "rounds", SEEDS);
        assert_mean(rounds.iter().map(|it| it.parse().expect("a number")), mean_rounds, &text);
    }
}

/// Node 0 has two neighbours: one is silent, and the other always says B. So each round converts
/// node 0 with the probability 1/2. If it drew again, one round would do.
#[test]
fn a_drawn_neighbour_without_a_vote_is_not_replaced() {
    let text = "v=2&alg=neighbours&n=4&edges=0-1,0-2&inputs=a,b,b,b&faulty=1&strategy=stubborn\
                &schedule=crash-2-at-0ms&sample=1&update=sync";
    let rounds = swept(text, "rounds", SEEDS);
    assert_mean(rounds.iter().map(|it| it.parse().expect("a number")), 2.0, text);
}

#[test]
fn a_rare_input_may_win_but_a_value_of_liars_may_not() {
    let rare = "v=2&alg=neighbours&n=3&graph=complete&inputs=a,a,b&sample=1";
    assert!(swept(rare, "winner", 50).contains(&"b".into()));
    assert_eq!(swept(rare, "validity", 50), ["held"; 50]);
    let foreign = "alg=neighbours&n=2&inputs=a,b&faulty=1&strategy=stubborn&sample=1";
    assert_eq!(finish(foreign).report().verdict.get("validity"), Some(Verdict::Violated));
}

/// The two sides of a bipartite graph vote independently. Here one side has only A, and the other
/// ends with A in half of the runs. In the other half, the sides swap their values for ever.
#[test]
fn an_unfinished_run_has_no_winner_and_is_not_called_stuck() {
    let text = "v=2&alg=neighbours&n=4&graph=ring&inputs=a,a,a,b&update=sync&sample=1&rounds=50";
    let runs = sample(&REGISTRY, text, "winner", 0..200);
    let set = RunSet::new(&REGISTRY, text, "winner", Some("a".into()), runs);
    let open = set.values.iter().filter(|value| *value == "open").count() as u64;
    assert!((70..130).contains(&open), "{open}");
    assert_eq!(set.share.map(|it| (it.count, it.of)), Some((200 - open, 200 - open)));
    assert_eq!(swept(text, "stuck_period", 20), ["vacuous"; 20]);
    assert_eq!(swept("v=2&alg=neighbours&n=99&sample=1&rounds=2", "winner", 5), ["open"; 5]);
}

#[test]
fn only_a_run_with_a_trace_ends_at_the_limit_on_changes() {
    let inputs = ["a,b"; 500].join(",");
    for (size, max) in [(1, 1_000_000), (10, 300_000)] {
        let text = format!(
            "alg=neighbours&n=1000&graph=ring&inputs={inputs}&update=sync&sample={size}&rounds=1100"
        );
        assert_eq!(finish(&text).report().limit, Some(Limit::Changes { max }));
        let result = RunResult::of(parse(&text)).expect("a result");
        assert_eq!(result.limit, Some(Limit::Rounds { rounds: 1100 }));
    }
}

/// A million messages last 101 rounds here, and the voter model needs about 1.4 n.
#[test]
fn a_sweep_of_the_voter_model_outlasts_the_messages_of_a_trace() {
    let text = "v=2&alg=neighbours&n=100&graph=complete&update=sync&sample=1";
    assert_eq!(swept(text, "convergence", 20), ["held"; 20]);
}

#[test]
fn rules_for_a_single_vote_get_a_notice() {
    let notices = |text| preview(&REGISTRY, text, Source::File).notices;
    let notice = Notice::Ineffective { key: "tie", reason: "one_vote" };
    assert_eq!(notices("alg=neighbours&n=9&sample=1&tie=own"), [notice]);
    assert_eq!(notices("alg=neighbours&n=9&sample=1&tie=own&own_vote=on"), []);
}

#[test]
fn two_choices_on_a_complete_graph_is_not_said_to_end_in_one_round() {
    let notices = |text: &str| preview(&REGISTRY, text, Source::File).notices;
    let all = "alg=neighbours&n=5&graph=complete&update=sync&own_vote=on&rounds=30";
    assert_eq!(notices(all), [Notice::Ineffective { key: "rounds", reason: "one_round" }]);
    assert_eq!(notices(&format!("{all}&sample=2")), []);
}
