//! Majority among neighbours on large graphs, its end in a frozen state, and who wins.

use bivouac::sweep::RunResult;
use bivouac::{Limit, REGISTRY, Run, RunEnd, RunReport, Scenario, Verdict};
use serde_json::json;

use crate::support::command;
use crate::support::statistics::{histogram, mean};
use crate::support::sweeps::cell;

fn report(text: &str) -> RunReport {
    Run::start_from_text(&REGISTRY, text)
        .unwrap_or_else(|errors| panic!("{text}: {errors:?}"))
        .finish()
        .report()
}

/// A second implementation found stripes in 33.2 % of 3,000 runs, after 265 rounds on average.
/// For large grids Barros, Krapivsky and Redner (2009) give 35.6 %.
#[test]
#[ignore = "slow"]
fn a_third_of_the_grids_with_random_ties_freeze_in_stripes() {
    let row = cell("alg=neighbours&n=1024&tie=random", 2_000);
    assert_eq!(row["limits"], json!({}));
    let frozen = histogram(&row["measures"]["stuck_period"]["histogram"]);
    assert!((600..=740).contains(&frozen[&1]), "{frozen:?}");
    assert_eq!(row["verdicts"]["convergence_held"]["count"], 2_000 - frozen[&1]);
    // A round has a message along each of the 2 · 2 · 32 · 31 links, and so has the start.
    let rounds = mean(&histogram(&row["messages"]["histogram"])) / 3_968.0 - 1.0;
    assert!((245.0..285.0).contains(&rounds), "{rounds} rounds");
}

#[test]
fn a_frozen_grid_has_straight_stripes() {
    let frozen = |seed| {
        let report = report(&format!("alg=neighbours&n=1024&tie=random&seed={seed}"));
        (report.verdict["convergence"] == Verdict::Violated).then_some(report)
    };
    for report in (0..).filter_map(frozen).take(5) {
        let held = |node: usize| &report.nodes[node].holds;
        let in_rows = (0..1024).all(|node| held(node) == held(node / 32 * 32));
        let in_columns = (0..1024).all(|node| held(node) == held(node % 32));
        assert!(in_rows != in_columns, "{}", report.scenario);
    }
}

/// Two rows of A above two rows of B: no node has a tie.
#[test]
fn a_frozen_state_ends_a_run_although_ties_are_random() {
    let stripes = "alg=neighbours&n=16&tie=random&inputs=a,a,a,a,a,a,a,a,b,b,b,b,b,b,b,b";
    for update in ["in_place", "sync"] {
        let report = report(&format!("{stripes}&update={update}"));
        assert_eq!(report.violations[0].end, Some(RunEnd::Cycle { period: 1 }), "{update}");
        assert_eq!((report.rounds, report.limit), (2, None), "{update}");
    }
}

/// On a ring, each border between two values has a tie. Such a state may stay for some rounds by
/// chance, but it is not frozen: in the end one value wins.
#[test]
fn a_state_with_a_random_tie_is_not_frozen() {
    let row = cell("alg=neighbours&n=6&graph=ring&tie=random&inputs=a,a,a,b,b,b", 500);
    assert_eq!(row["verdicts"]["convergence_held"]["count"], 500);
}

#[test]
fn the_default_of_rounds_lets_large_grids_finish() {
    assert_eq!(cell("alg=neighbours&n=4096&tie=random", 40)["limits"], json!({}));
    let largest = report("alg=neighbours&n=10000&tie=random&update=in_place");
    assert!(largest.messages.sent > 1_000_000 && largest.limit.is_none(), "{:?}", largest.limit);
}

/// The time of a run grows with its events.
#[test]
fn a_run_with_liars_that_never_settles_has_few_events() {
    for (size, rounds) in [("n=25&t=8", 100), ("n=256&t=20", 100), ("n=400&t=20", 1_000)] {
        let run = Run::start_from_text(&REGISTRY, &format!("alg=neighbours&{size}"))
            .expect("a scenario")
            .finish();
        assert_eq!(run.report().limit, Some(Limit::Rounds { rounds }), "{size}");
        assert!(run.trace().events().kind.len() < 300_000, "{size}");
    }
}

#[test]
fn only_a_large_run_on_a_reliable_network_has_no_messages() {
    for (keys, has_messages) in [
        ("n=256", true),
        ("n=257", false),
        ("n=257&until=5s&t=3", false),
        ("n=257&loss=0.01", true),
        ("n=257&churn=0.01", true),
        ("n=257&schedule=crash-0-at-1s", true),
    ] {
        let text = format!("alg=neighbours&rounds=2&{keys}");
        let run = Run::start_from_text(&REGISTRY, &text).expect("a scenario").finish();
        assert_eq!(!run.trace().messages().from.is_empty(), has_messages, "{text}");
        assert_eq!(run.report().messages.delivered.is_some(), has_messages, "{text}");
    }
}

#[test]
fn a_sweep_says_which_value_won_and_with_which_share() {
    // With `tie=own`, no node of these rings changes.
    let ring = "alg=neighbours&n=5&graph=ring&tie=own&inputs=a,a,b,b,b";
    let row = cell(ring, 3);
    assert_eq!(row["values"]["winner"], json!({ "b": 3 }));
    assert_eq!(row["measures"]["winner_pm"]["mean"], 600.0);
    let sweep =
        |more: &[&str]| command::call(&[&["sweep", ring, "--seeds=3"], more].concat(), "").out;
    assert_eq!(sweep(&["--measures=winner"]), "runs,refused,errors,at_limit,winner_b\n3,0,0,0,3\n");
    assert!(sweep(&["--format=table"]).contains("b: 3"));
    assert!(sweep(&["--each=run", "--format=json"]).contains(r#""winner":"b","winner_pm":600"#));
    let even = Scenario::parse(&REGISTRY, "alg=neighbours&n=4&graph=ring&tie=own&inputs=a,a,b,b");
    let measures = RunResult::of(even.expect("a scenario")).expect("a small run").measures;
    assert_eq!((measures.get("winner"), measures["winner_pm"]), (None, 500));
}

#[test]
fn the_command_prints_what_the_nodes_hold() {
    let run = |keys: &str| command::call(&["run", &format!("alg=neighbours&{keys}")], "").out;
    let words = |line: &str| line.split_whitespace().collect::<Vec<_>>().join(" ");
    let small: Vec<_> = run("n=4&graph=ring&inputs=a,a,b,b&tie=own").lines().map(words).collect();
    assert!(small.contains(&"node heard holds".into()), "{small:?}");
    assert!(small.contains(&"3 a: 3, b: 3 b".into()), "{small:?}");
    let large = run("n=300&shares=1,0");
    assert!(large.lines().map(words).any(|line| line == "a 300"), "{large}");
    assert!(large.contains("omits the individual nodes"), "{large}");
}

#[test]
fn a_regular_graph_has_a_default_degree_for_any_number_of_nodes() {
    for (n, degree) in [(1, 0), (2, 1), (4, 3), (5, 4), (9, 4)] {
        let text = format!("alg=neighbours&n={n}&graph=regular");
        let scenario =
            Scenario::parse(&REGISTRY, &text).unwrap_or_else(|errors| panic!("{text}: {errors:?}"));
        assert!(scenario.neighbours().iter().all(|all| all.len() == degree), "{text}");
        assert_eq!(scenario.values_by_key()["degree"], degree.to_string());
    }
}

/// Node 0 hears A from node 1 after 50 ms, and B from node 2 after 1 ms. The guide must say that
/// the lower id wins, and not the earlier message.
#[test]
fn the_guide_says_who_wins_with_tie_first_and_what_is_valid() {
    let network = "latency=1ms,50ms,50ms,1ms&regions=0,1,0";
    let text =
        format!("alg=neighbours&n=3&edges=0-1,0-2&inputs=b,a,b&update=sync&rounds=1&{network}");
    assert_eq!(report(&text).nodes[0].holds.as_deref(), Some("a"));
    let settings = include_str!("../../../docs/scenarios/settings.md");
    assert!(settings.contains("the value of the neighbour with the lowest id"));
    let properties = include_str!("../../../docs/scenarios/properties.md");
    assert!(properties.contains("In a majority vote, `validity`"));
}
