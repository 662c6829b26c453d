//! Votes have the same distributions of results as the conflicts notebook's own cells, within the
//! error of the samples. And Ben-Or's protocols keep their guarantees.
//!
//! Every test calls `bivouac sweep` with a fixed seed. The message of a failure contains the call.

use crate::support::repository;
use crate::support::scenarios::choices;
use serde_json::Value;

use crate::support::command;
use crate::support::level;
use crate::support::statistics::{
    Histogram, errors_apart, histogram, mean, same_distribution, shares_apart,
};

fn sweep(arguments: &[&str]) -> Vec<Value> {
    let all = [&["sweep"], arguments, &["--format", "json"]].concat();
    let answer = command::call(&all, "");
    assert_eq!(answer.code, 0, "bivouac {}: {}", all.join(" "), answer.err);
    serde_json::from_str(&answer.out).expect("a table")
}

/// The only cell of a sweep without axes.
fn cell(scenario: &str, seeds: &str) -> Value {
    sweep(&[scenario, "--seeds", seeds]).remove(0)
}

fn count(row: &Value, verdict: &str) -> u64 {
    row["verdicts"][verdict]["count"].as_u64().unwrap_or(0)
}

fn rounds(row: &Value) -> Histogram {
    histogram(&row["rounds"]["histogram"])
}

fn golden() -> Value {
    serde_json::from_str(&repository::read("tests/data/golden/votes.json")).expect("JSON")
}

/// The vote among neighbours of the exercise: 25 peers on a random graph. Each run draws other
/// faulty peers.
const EXERCISE: &str = "v=2&alg=neighbours&n=25&graph=random&faulty=random&rounds=300";

#[test]
fn majority_among_neighbours_converges_as_the_notebooks_cell_does() {
    let golden = golden();
    let cases = [
        ("neighbour_seed_4values", "&t=5&values=4"),
        ("neighbour_2values", "&t=5&values=2"),
        ("neighbour_4values_sync", "&t=5&values=4&update=sync"),
        ("neighbour_4values_faulty0", "&t=0&values=4"),
        ("neighbour_4values_faulty0_sync", "&t=0&values=4&update=sync"),
    ];
    for (name, keys) in cases {
        let (scenario, measured) = (format!("{EXERCISE}{keys}"), &golden[name]);
        let row = cell(&scenario, "2000");
        let (ours, theirs) = (rounds(&row), histogram(&measured["hist"]));
        let apart = errors_apart(&ours, &theirs);
        assert!(apart < 4.0, "{scenario}: means {} and {}", mean(&ours), mean(&theirs));
        assert!(same_distribution(&ours, &theirs), "{scenario}: {ours:?}\n{theirs:?}");
        let share = |key: &str| measured[key].as_u64().expect("a count");
        let converged = (count(&row, "convergence_held"), 2_000);
        assert!(shares_apart(converged, (share("converged"), share("runs"))) < 4.0, "{scenario}");
        let plurality = measured["agreed_is_honest_plurality"].as_f64().expect("a share");
        let plurality = (plurality * share("converged") as f64).round() as u64;
        let valid = (count(&row, "validity_held"), count(&row, "convergence_held"));
        assert!(shares_apart(valid, (plurality, share("converged"))) < 4.0, "{scenario} {valid:?}");
    }
}

/// Peers that all agree may disagree later. Within 50 rounds, that happened in 12 % of 2,000
/// measured runs.
#[test]
fn unanimity_is_lost_again_as_often_as_was_measured() {
    let row = cell(&format!("{EXERCISE}&t=5&values=4&stable=50"), "2000");
    let lost = histogram(&row["measures"]["lost_rounds"]["histogram"]);
    let runs: u64 = lost.values().sum();
    let kept = lost.get(&0).copied().unwrap_or(0);
    assert!(shares_apart((runs - kept, runs), (240, 2_000)) < 4.0, "{kept} of {runs} kept it");
}

#[test]
fn without_faults_a_vote_that_does_not_converge_repeats_with_period_one_or_two() {
    for (update, periods) in [("in_place", [1].as_slice()), ("sync", &[1, 2])] {
        let row = cell(&format!("{EXERCISE}&t=0&values=4&update={update}"), "1000");
        let stuck = histogram(&row["measures"]["stuck_period"]["histogram"]);
        assert_eq!(stuck.values().sum::<u64>(), count(&row, "convergence_violated"), "{update}");
        assert!(stuck.keys().all(|period| periods.contains(&(*period as u8))), "{stuck:?}");
    }
}

/// All peers that stop by themselves do stop, but some of them too early.
#[test]
fn a_local_stop_ends_every_run_and_is_sometimes_wrong() {
    let scenario = format!("{EXERCISE}&t=5&values=4&stop=decided&stable=2");
    let runs =
        command::call(&["sweep", &scenario, "--seeds=500", "--each=run", "--format=json"], "");
    let rounds = |line| serde_json::from_str::<Value>(line).expect("a row")["rounds"].as_u64();
    assert_eq!(runs.out.lines().filter_map(rounds).filter(|&rounds| rounds < 300).count(), 500);
    let row = cell(&scenario, "500");
    let wrong = histogram(&row["measures"]["wrong_stops"]["histogram"]);
    assert!(wrong.keys().any(|&stops| stops > 0), "{wrong:?}");
    let patient = cell(&format!("{EXERCISE}&t=5&values=4&stop=decided&stable=8"), "500");
    let patient = histogram(&patient["measures"]["wrong_stops"]["histogram"]);
    assert!(mean(&patient) < mean(&wrong), "more stable rounds: {patient:?} {wrong:?}");
}

const ASSEMBLY: &str = "v=2&alg=majority&n=25&t=5&rounds=200";

#[test]
fn majority_among_all_takes_one_round_if_liars_tell_everybody_the_same() {
    let row = cell(&format!("{ASSEMBLY}&values=4&strategy=same"), "1000");
    assert_eq!(rounds(&row), Histogram::from([(1, 1_000)]));
}

/// With liars who tell each peer something else, 2,000 measured runs took 1.96 rounds on average
/// and 5 at most.
#[test]
fn majority_among_all_takes_about_two_rounds_if_liars_tell_nodes_different_values() {
    let ours = rounds(&cell(&format!("{ASSEMBLY}&values=4&strategy=equivocate"), "2000"));
    // Only the mean and the size of the measured sample are known. Its variance is assumed to be
    // that of ours.
    let errors_per_round = errors_apart(&ours, &shifted(&ours));
    assert!((mean(&ours) - 1.96).abs() * errors_per_round < 4.0, "{ours:?}");
    assert!(ours.keys().all(|&rounds| rounds <= 6), "{ours:?}");
}

/// The same sample with one round more in every run. The difference of the means is 1, so
/// [`errors_apart`] of both is 1 / (standard error of the difference).
fn shifted(sample: &Histogram) -> Histogram {
    sample.iter().map(|(&value, &count)| (value + 1, count)).collect()
}

/// A two-thirds majority was reached in 986 of 2,000 measured runs.
#[test]
fn two_thirds_are_reached_in_half_of_the_runs() {
    let row = cell(&format!("{ASSEMBLY}&values=2&strategy=equivocate&rule=two_thirds"), "1000");
    assert!(shares_apart((count(&row, "convergence_held"), 1_000), (986, 2_000)) < 4.0, "{row}");
}

#[test]
#[ignore = "slow"]
fn the_notebooks_random_agreement_takes_as_long_as_its_cell() {
    let scenario =
        "v=2&alg=ben-or&n=25&t=4&faulty=random&variant=course&strategy=course&miss=4&rounds=2000";
    let row = cell(scenario, "600");
    assert_eq!((count(&row, "agreement_held"), count(&row, "termination_held")), (600, 600));
    let ours = rounds(&row);
    // The mean of 2,000 measured runs is 18.53. Their variance is assumed to be that of ours.
    let error = 1.0 / errors_apart(&ours, &shifted(&ours)) / (2.0_f64 / 600.0).sqrt();
    let error = error * (1.0 / 600.0 + 1.0 / 2_000.0_f64).sqrt();
    assert!((mean(&ours) - 18.53).abs() < 4.0 * error, "mean {}", mean(&ours));
    let quantile = |key: &str| row["rounds"][key].as_u64().expect("a quantile");
    assert!((9..=16).contains(&quantile("p50")) && (35..=51).contains(&quantile("p90")), "{row}");
}

#[test]
#[ignore = "slow"]
fn textbook_random_agreement_takes_seven_rounds_where_the_cell_takes_eighteen() {
    let ours = rounds(&cell("v=2&alg=ben-or&n=25&t=4&miss=4", "1000"));
    let error = 1.0 / errors_apart(&ours, &shifted(&ours));
    assert!((mean(&ours) - 7.4).abs() < 4.0 * error + 0.1, "mean {}", mean(&ours));
}

#[test]
fn nodes_that_start_with_the_same_value_decide_in_round_one() {
    let starts = "inputs=a,a,a,a,a,a,a,a,a,a,b";
    for keys in ["variant=byzantine&strategy=equivocate", "variant=crash&strategy=crash&f=2"] {
        let start = if keys.contains("variant=crash") { "shares=1000,0" } else { starts };
        let row = cell(&format!("v=2&alg=ben-or&n=11&t=1&{keys}&{start}"), "300");
        assert_eq!(count(&row, "validity_held"), 300, "{keys}");
        assert_eq!(rounds(&row).keys().copied().collect::<Vec<_>>(), [1], "{keys}");
    }
}

/// Protocol B with n > 5f keeps agreement and validity in every run, whatever the traitors do. Each
/// run draws other traitors and another order of messages.
#[test]
fn ben_or_b_keeps_agreement_and_validity_within_its_bound() {
    let strategies = format!("strategy={}", choices("ben-or", "strategy").join(","));
    let cells = [("n=6&t=1", 12_000), ("n=11&t=2", 12_000), ("n=25&t=4", 2_000)];
    for (size, seeds) in cells {
        let scenario = format!("v=2&alg=ben-or&{size}&faulty=random&jitter=0.9");
        let seeds = level::cases(seeds).to_string();
        for row in sweep(&[&scenario, "--vary", &strategies, "--seeds", &seeds]) {
            let broken = count(&row, "agreement_violated") + count(&row, "validity_violated");
            assert_eq!(broken, 0, "{scenario} {}", row["cell"]);
            assert_eq!(count(&row, "termination_held"), row["runs"], "{scenario} {}", row["cell"]);
        }
    }
}

#[test]
fn ben_or_a_tolerates_crashes_of_almost_half() {
    for size in ["n=3&t=1", "n=5&t=2", "n=9&t=4"] {
        let scenario = format!("v=2&alg=ben-or&variant=crash&{size}&faulty=random&jitter=0.9");
        let seeds = level::cases(4_000).to_string();
        for row in sweep(&[&scenario, "--vary", "strategy=crash,silent,honest", "--seeds", &seeds])
        {
            let broken = count(&row, "agreement_violated") + count(&row, "validity_violated");
            assert_eq!(broken, 0, "{scenario} {}", row["cell"]);
            assert_eq!(count(&row, "termination_held"), row["runs"], "{scenario} {}", row["cell"]);
        }
    }
}

/// Beyond its bound, protocol B can break agreement.
#[test]
fn ben_or_b_disagrees_with_five_nodes_and_a_traitor_who_splits_them() {
    let row = cell("v=2&alg=ben-or&n=5&t=1&strategy=split&jitter=0.9&rounds=100", "500");
    assert!(count(&row, "agreement_violated") > 100, "{row}");
}
