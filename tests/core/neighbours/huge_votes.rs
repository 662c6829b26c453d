//! Votes among more nodes than the page takes, and sampled votes on complete graphs.

use bivouac::sweep::RunResult;
use bivouac::trace::Record;
use bivouac::{REGISTRY, Run, Scenario, Verdict};

use crate::support::scenarios::{Pick, choices, parse};
use crate::support::{command, level};

#[test]
fn a_huge_vote_ends_as_in_the_engine_and_reports_the_same_values() {
    for seed in level::seeds(40) {
        let mut pick = Pick::new(seed);
        let graph =
            pick.one_of(&["torus", "ring", "star", "scale_free", "small_world", "random&p=0.0003"]);
        let rules =
            pick.one_of(&["tie=random", "t=0.1", "stop=decided&stable=1", "sample=3", "noise=0.1"]);
        let update = pick.one_of(choices("neighbours", "update"));
        let text = format!(
            "alg=neighbours&n=10100&rounds=2&graph={graph}&update={update}&{rules}&seed={seed}"
        );
        let huge = Run::start_from_text(&REGISTRY, &text).expect("a scenario").finish().report();
        let full = Run::start_in_engine_unchecked(parse(&text), Record::Totals).finish().report();
        let facts = |report: bivouac::RunReport| {
            let held: Vec<_> = report.nodes.into_iter().map(|it| (it.holds, it.decision)).collect();
            (report.verdict, report.messages.sent, report.limit, report.measures, held)
        };
        assert!(facts(huge) == facts(full), "{text}");
    }
}

#[test]
fn a_huge_vote_refuses_what_only_the_engine_can_do() {
    for setting in ["loss=0.1", "churn=0.1", "schedule=crash-1-at-1s", "delay=1000s"] {
        let text = |n| format!("alg=neighbours&n={n}&{setting}");
        assert!(Scenario::parse(&REGISTRY, &text(10_000)).is_ok(), "{setting}");
        let errors = Scenario::parse(&REGISTRY, &text(10_001)).expect_err(setting);
        assert!(setting.starts_with(&errors[0].key), "{errors:?}");
    }
    let answer = command::call(&["check", "neighbours", "n=1000000", "t=1"], "");
    assert!(answer.code != 0 && answer.err.contains("messages"), "{}", answer.err);
}

/// Each round of 3-majority turns a share p of A into 3p² − 2p³, so 60 % become all of 70,000 nodes
/// in about seven rounds (Becchetti et al. 2014).
#[test]
fn three_majority_on_a_complete_graph_counts_messages_that_it_does_not_send() {
    let n = 70_000;
    let text = format!("alg=neighbours&n={n}&graph=complete&sample=3&update=sync&counts=42000");
    let report = Run::start_from_text(&REGISTRY, &text).expect("a scenario").finish().report();
    assert_eq!((report.verdict["convergence"], report.measures["winner"]), (Verdict::Held, 0));
    assert!((6..=9).contains(&report.rounds), "{} rounds", report.rounds);
    assert_eq!(report.messages.sent, u64::from(report.rounds) * n * (n - 1));
    assert_eq!(RunResult::of(parse(&text)).map(|it| it.sent), Some(report.messages.sent));
}

/// The degrees of G(n, p) are binomial: their mean and their variance are both about np.
#[test]
fn a_huge_random_graph_has_binomial_degrees_at_both_ends() {
    let neighbours = parse("alg=neighbours&n=20000&graph=random&p=0.0005").neighbours();
    for half in neighbours.chunks(10_000) {
        let degrees = || half.iter().map(|list| list.len() as f64);
        let mean = degrees().sum::<f64>() / 1e4;
        let variance = degrees().map(|degree| (degree - mean).powi(2)).sum::<f64>() / 1e4;
        assert!((mean - 10.0).abs() < 0.2 && (variance - 10.0).abs() < 0.7, "{mean}, {variance}");
    }
}

#[test]
fn a_graph_with_too_many_edges_is_refused_with_a_remedy_that_works() {
    for (graph, remedy, fix) in [
        ("graph=small_world&degree=34", "fewer neighbours", "graph=small_world&degree=32"),
        ("graph=random", "fewer neighbours", "graph=random&p=0.00001"),
        ("graph=complete", "set sample", "graph=complete&sample=3"),
    ] {
        let message =
            command::error_of(&format!("alg=neighbours&n=1000000&{graph}"))["message"].to_string();
        assert!(message.contains("edges") && message.contains(remedy), "{message}");
        let fixed = format!("alg=neighbours&n=1000000&{fix}");
        assert_eq!(bivouac::preview(&REGISTRY, &fixed, bivouac::Source::File).errors, []);
    }
}
