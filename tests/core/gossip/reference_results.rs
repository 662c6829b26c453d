//! Gossip has the same distributions of results as p2psimpy's network, within the error of the
//! samples. And a run that decides a contested payment chooses one of its versions, if the
//! conditions of its algorithm are met.
//!
//! Most tests call `bivouac sweep` with fixed seeds. The message of a failure contains the call.

use crate::support::repository;
use bivouac::generals::GeneralsExtension;
use bivouac::gossip::{PaymentReport, ledger};
use bivouac::sweep::RunResult;
use bivouac::{REGISTRY, Run, RunReport, Scenario, Verdict};
use rayon::prelude::*;
use serde_json::Value;

use crate::support::level;
use crate::support::statistics::{
    Histogram, errors_apart, histogram, mean, same_distribution, shares_apart,
};
use crate::support::sweeps::cell;

fn golden(file: &str) -> Value {
    serde_json::from_str(&repository::read(&format!("tests/data/golden/{file}"))).expect("JSON")
}

fn measure(row: &Value, name: &str) -> Histogram {
    histogram(&row["measures"][name]["histogram"])
}

/// A column of the fixture's runs as a histogram of whole numbers.
fn column(runs: &Value, name: &str, scale: f64) -> Histogram {
    let mut column = Histogram::new();
    for run in runs["runs"].as_array().expect("runs") {
        let value = run[name].as_f64().expect("a number");
        *column.entry((value * scale).round() as u64).or_default() += 1;
    }
    column
}

/// The experiment of the conflicts notebook.
const CRASH_GOSSIP: &str = "alg=gossip&n=25&network=p2psimpy&churn=0.2&client=conflicting";

#[test]
#[ignore = "slow"]
fn the_conflicting_client_splits_the_network_as_in_the_conflicts_notebook() {
    let (row, runs) = (cell(CRASH_GOSSIP, 200), golden("network.json"));
    for (ours, theirs, scale) in [
        ("payments", "messages", 1.0),
        ("true_pm", "frac_true", 1e3),
        ("false_pm", "frac_false", 1e3),
        ("none_pm", "frac_none", 1e3),
        ("holders_true_pm", "mature_true_of_have", 1e3),
        ("delay_ms", "delay_mean", 1.0),
        ("delay_p95_ms", "delay_p95", 1.0),
        ("seen_pm", "times_seen_mean", 1e3),
        ("received", "recv_msgs", 1.0),
        ("bytes", "recv_bytes", 1.0),
    ] {
        let (one, two) = (measure(&row, ours), column(&runs, theirs, scale));
        let apart = errors_apart(&one, &two);
        assert!(apart < 4.0, "{CRASH_GOSSIP}: {ours} {} and {}", mean(&one), mean(&two));
        assert!(same_distribution(&one, &two), "{CRASH_GOSSIP}: {ours}: {one:?}\n{two:?}");
    }
    let overdrawn = measure(&row, "overdraft").into_iter().filter(|&(coins, _)| coins > 0);
    let ours = (overdrawn.map(|(_, count)| count).sum(), 200);
    let all = runs["runs"].as_array().expect("runs").iter();
    let theirs = all.filter(|run| run["final_balance"].as_f64().expect("coins") < 0.0).count();
    let apart = shares_apart(ours, (theirs as u64, 100));
    assert!(apart < 4.0, "{CRASH_GOSSIP}: overdrafts {ours:?} and {theirs} of 100");
}

/// The measured variants: name, keys and number of honest peers. An honest client checks no
/// balance.
const VARIANTS: [(&str, &str, f64); 8] = [
    ("push_down_1edge(nb03 first)", "gossip=push&churn=0.2", 25.0),
    ("push_nodown_6edges", "gossip=push", 25.0),
    ("push_down_6edges", "gossip=push&churn=0.2", 25.0),
    ("pull_down_6edges", "gossip=pull&churn=0.2", 25.0),
    ("rangedpull_down_6edges(crash_gossip)", "gossip=ranged&churn=0.2", 25.0),
    ("pushpull_down_6edges", "gossip=push_pull&churn=0.2", 25.0),
    ("malicious30_push_unsigned", "gossip=push&churn=0.2&t=0.3&faulty=random", 18.0),
    (
        "malicious30_push_signed",
        "gossip=push&churn=0.2&t=0.3&faulty=random&ttl=3&signatures=on",
        18.0,
    ),
];

/// The mean of each measure over 200 runs is within the range of the 20 measured runs. It differs
/// from their mean by at most 10 %, or 15 % for delays. The range is extended by 0.001, as a single
/// lost payment changes the coverage by that much.
#[test]
#[ignore = "slow"]
fn every_service_spreads_payments_as_in_p2psimpy() {
    let variants = golden("gossip_variants.json");
    for (name, keys, peers) in VARIANTS {
        let scenario = format!("alg=gossip&n=25&network=p2psimpy&{keys}");
        let result = |seed: u64| {
            let mut run =
                Scenario::parse(&REGISTRY, &format!("{scenario}&seed={seed}")).expect("a scenario");
            // No setting gives the client of the first variant its single link.
            if name.contains("1edge") {
                run.client_links = 1;
            }
            RunResult::of(run).expect("a small run").measures
        };
        let runs: Vec<_> = (0..200).into_par_iter().map(result).collect();
        let a_second = peers * 5.2;
        for (ours, theirs, scale, tolerance) in [
            ("coverage_pm", "coverage", 1e3, 0.10),
            ("full_pm", "full", 1e3, 0.10),
            ("delay_ms", "delay_mean", 1.0, 0.15),
            ("delay_p95_ms", "p95", 1.0, 0.15),
            ("seen_pm", "seen", 1e3, 0.10),
            ("tampered_pm", "tampered", 1e3, 0.10),
            ("received", "msg_per_peer_s", a_second, 0.10),
            ("bytes", "bytes_per_peer_s", a_second, 0.10),
        ] {
            let measured = &variants["variants"][name][theirs];
            let bound = |key: &str| measured[key].as_f64().expect("a number");
            let values: Vec<u64> = runs.iter().filter_map(|run| run.get(ours).copied()).collect();
            let got = values.iter().sum::<u64>() as f64 / values.len() as f64 / scale;
            let inside = (bound("min") - 0.001..=bound("max") + 0.001).contains(&got);
            let near = (got - bound("mean")).abs() <= tolerance * bound("mean");
            assert!(inside && near, "{name}: {ours} is {got}, measured {measured}\n{scenario}");
        }
    }
}

fn report(text: &str) -> RunReport {
    Run::start_from_text(&REGISTRY, text)
        .unwrap_or_else(|errors| panic!("{text}: {errors:?}"))
        .finish()
        .report()
}

/// The runs in which an algorithm decides the contested payments of the conflicts notebook's
/// experiment, where `t` nodes are faulty and then follow a strategy. Each comes with the versions
/// that nodes held.
fn decisions(
    algorithm: &str,
    t: u32,
    strategy: &str,
) -> Vec<(Vec<Option<&'static str>>, RunReport)> {
    let of_seed = |seed| {
        let faulty = format!("t={t}&faulty=random&strategy=honest");
        let gossip = report(&format!("{CRASH_GOSSIP}&payments=3&{faulty}&seed={seed}"));
        let payments = PaymentReport::all_in_report(&gossip).to_vec();
        let contested = payments.into_iter().filter(|it| !it.decide.is_empty());
        contested
            .map(|it| (it.inputs, report(&format!("{}&strategy={strategy}", it.decide[algorithm]))))
    };
    let seeds = level::cases(100);
    let all: Vec<_> = (0..seeds).into_par_iter().flat_map_iter(of_seed).collect();
    assert!(all.len() as u32 > 2 * seeds, "almost every payment has two versions");
    all
}

#[test]
#[ignore = "slow"]
fn all_honest_nodes_decide_on_one_version_of_a_contested_payment() {
    for (algorithm, t, strategy) in
        [("majority", 5, "same"), ("ben-or", 4, "equivocate"), ("om", 1, "equivocate")]
    {
        for (held, run) in decisions(algorithm, t, strategy) {
            let text = &run.scenario;
            assert_eq!(run.nodes.len(), 25, "the client does not vote: {text}");
            assert_eq!(run.nodes.iter().filter(|node| !node.correct).count(), t as usize, "{text}");
            let deciding = run.nodes.iter().skip(usize::from(algorithm == "om"));
            let mut honest = deciding.filter(|node| node.correct).map(|node| &node.decision);
            let first = honest.next().expect("an honest node");
            assert!(first.is_some() && honest.all(|other| other == first), "{text}");
            let scenario = Scenario::parse(&REGISTRY, text).expect("a valid scenario");
            let order =
                GeneralsExtension::of(&run).map(|it| if it.order == "a" { "a" } else { "b" });
            let inputs =
                scenario.inputs.iter().map(|&it| scenario.alphabet().name(it)).chain(order);
            assert!(
                inputs.zip(held).all(|(input, held)| held.is_none_or(|it| it == input)),
                "{text}"
            );
        }
    }
}

/// No theorem guarantees agreement here, but most runs without faults reach it.
#[test]
#[ignore = "slow"]
fn neighbours_mostly_agree_on_a_contested_payment_in_the_graph_of_gossip() {
    let runs = decisions("neighbours", 0, "honest");
    let agreed = runs.iter().filter(|(_, run)| run.verdict["convergence"] == Verdict::Held).count();
    assert!(10 * agreed > 8 * runs.len(), "{agreed} of {}", runs.len());
    for graph in ["", "&graph_seed=7", "&graph=regular", "&graph=complete", "&p=0.6"] {
        let gossip = format!("{CRASH_GOSSIP}&seed=3{graph}");
        let of_nodes = |text: &str| {
            let mut all = Scenario::parse(&REGISTRY, text).expect("a valid scenario").neighbours();
            all.truncate(25);
            for list in &mut all {
                list.retain(|&node| node < 25);
            }
            all
        };
        let first = report(&gossip);
        let payment = PaymentReport::all_in_report(&first).iter().find(|it| !it.decide.is_empty());
        let decide = &payment.expect("a contested payment").decide;
        for algorithm in ["neighbours", "program"] {
            assert_eq!(of_nodes(&decide[algorithm]), of_nodes(&gossip), "{gossip}");
        }
    }
}

#[test]
#[ignore = "slow"]
fn majority_takes_one_round_and_random_agreement_takes_more() {
    let most = |runs: Vec<(_, RunReport)>| runs.iter().map(|(_, run)| run.rounds).max();
    assert_eq!(most(decisions("majority", 5, "same")), Some(1));
    assert!(most(decisions("ben-or", 3, "random")) > Some(1));
}

#[test]
#[ignore = "slow"]
fn only_a_payment_with_two_versions_is_offered_for_a_decision() {
    let offers = |text: &str| {
        PaymentReport::all_in_report(&report(text))[0].decide.keys().copied().collect::<Vec<_>>()
    };
    let all = ["ben-or", "majority", "neighbours", "om", "program"];
    assert_eq!(offers("alg=gossip&n=5&client=conflicting"), all);
    assert_eq!(offers("alg=gossip&n=5&gossip=direct"), [""; 0]);
    assert_eq!(offers("alg=lottery&n=5&client=conflicting"), [""; 0]);
}

/// Peers reject changed payments only if payments are signed.
#[test]
#[ignore = "slow"]
fn changed_payments_are_rejected_only_with_signatures() {
    let tampered = |keys: &str| {
        let scenario = format!("v=2&alg=gossip&n=25&gossip=push&payments=5&t=7&{keys}");
        mean(&measure(&cell(&scenario, 20), "tampered_pm"))
    };
    assert!(tampered("signatures=off") > 100.0, "not signed");
    assert!(tampered("signatures=on").abs() < 1e-9, "signed and checked");
}

#[test]
#[ignore = "slow"]
fn only_the_client_of_the_conflicts_notebook_overdraws_its_account() {
    let overdrafts = |network: &str| {
        let scenario =
            format!("alg=gossip&n=9&client=conflicting&payments=40&until=9s&network={network}");
        mean(&measure(&cell(&scenario, 50), "overdraft"))
    };
    assert!(overdrafts("ideal").abs() < 1e-9);
    assert!(overdrafts("p2psimpy") > 0.0);
}

#[test]
#[ignore = "slow"]
fn a_run_without_a_time_limit_ends_although_the_client_runs_out_of_money() {
    let run = report("alg=gossip&n=4&gossip=flood&client=conflicting&payments=120");
    assert!(PaymentReport::all_in_report(&run).len() < 120);
    assert_eq!(run.duration, 119 * 200_000, "its last try");
}

#[test]
#[ignore = "slow"]
fn nothing_passes_a_partition() {
    let text = "alg=gossip&n=8&gossip=flood&schedule=isolate-0-1-2-3-at-11ms&jitter=0";
    assert_eq!(report(text).measures["none_pm"], 500, "{text}");
}

/// The client sends version a to the first half of its links, rounded down, and version b to the
/// others, in the order in which their greetings arrived.
#[test]
#[ignore = "slow"]
fn the_earliest_half_of_the_links_hears_the_first_version() {
    for seed in 0..20 {
        let text = format!(
            "v=2&alg=gossip&n=12&network=p2psimpy&client=conflicting&payments=1&seed={seed}"
        );
        let run = Run::start_from_text(&REGISTRY, &text).expect("a valid scenario").finish();
        let (events, messages) = (run.trace().events(), run.trace().messages());
        let link = ledger::LINK.0;
        let made = (0..events.kind.len())
            .filter(|&event| events.kind[event] == link && events.node[event] == 12);
        let links: Vec<u32> = made.map(|event| events.peer[event]).collect();
        let item = |&index: &usize| {
            messages.from[index] == 12 && run.trace().descriptions().kind(index) == "item"
        };
        let sent = (0..messages.from.len()).filter(item);
        let sent: Vec<(u32, u8)> =
            sent.map(|index| (messages.to[index], messages.value[index])).collect();
        let half = links.len() / 2;
        let due = |(index, &peer): (usize, &u32)| (peer, u8::from(index >= half));
        assert_eq!(sent, links.iter().enumerate().map(due).collect::<Vec<_>>(), "{text}");
    }
}

/// The mean number of rounds until all `n` peers know a value that one knows at first. `acting` is
/// the number of peers that act in a round, by how many knew the value before it. `hit` is the
/// probability that an action informs one more peer, by how many knew it before the round and now.
fn rounds_in_theory(
    n: usize,
    acting: impl Fn(usize) -> usize,
    hit: impl Fn(usize, usize) -> f64,
) -> f64 {
    let mut known = vec![0.0; n + 1];
    known[1] = 1.0;
    let mut rounds = 0.0;
    for _ in 0..100 {
        rounds += 1.0 - known[n];
        let mut next = vec![0.0; n + 1];
        for first in 1..=n {
            let mut now = vec![0.0; n + 1];
            now[first] = known[first];
            for _ in 0..acting(first) {
                for count in (first..n).rev() {
                    let chance = hit(first, count);
                    now[count + 1] += now[count] * chance;
                    now[count] *= 1.0 - chance;
                }
            }
            next.iter_mut().zip(now).for_each(|(sum, part)| *sum += part);
        }
        known = next;
    }
    rounds
}

/// Push: each peer that knows the value sends it to a random other peer. Pull: each of the others
/// asks one. (Pittel, "On spreading a rumor", 1987; Karp and others 2000.)
#[test]
#[ignore = "slow"]
fn uniform_gossip_takes_as_many_rounds_as_in_theory() {
    let n = 128;
    let chance = |peers: usize| peers as f64 / (n - 1) as f64;
    let push = rounds_in_theory(n, |before| before, |_, now| chance(n - now));
    let pull = rounds_in_theory(n, |before| n - before, |before, _| chance(before));
    assert!((push - 12.93).abs() < 0.01, "{push}");
    let rounds = |service: &str| {
        let scenario = format!("alg=gossip&n=128&gossip={service}");
        let row = cell(&scenario, 200);
        assert_eq!(row["verdicts"]["delivery_held"]["count"], 200, "{scenario}: {row}");
        assert!(row["measures"]["last_heard_ms"]["mean"].as_f64() > Some(500.0), "{row}");
        row["rounds"].clone()
    };
    for (service, theory) in [("uniform_push", push), ("uniform_pull", pull)] {
        let measured = rounds(service);
        let mean = measured["mean"].as_f64().expect("a mean");
        // The standard deviation is below 1.7 rounds.
        assert!((mean - theory).abs() < 4.0 * 1.7 / 200_f64.sqrt(), "{service}: {mean}, {theory}");
        assert!(measured["max"].as_u64() <= Some(22), "{measured}");
    }
    let both = rounds("uniform_push_pull")["mean"].as_f64().expect("a mean");
    assert!(both < push.min(pull) - 2.0, "{both}");
}
