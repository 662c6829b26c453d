//! Gossip has the same distributions of results as the network of the course, within the error of
//! the samples. And the algorithm after it chooses one version of each payment, if its conditions
//! are met.
//!
//! Every test calls `bivouac sweep` with fixed seeds. The message of a failure contains the call.

use bivouac::ledger;
use serde_json::Value;

use crate::support::command;
use crate::support::long;
use crate::support::statistics::{
    Histogram, errors_apart, histogram, mean, same_distribution, shares_apart,
};
use crate::support::sweeps::cell;

fn golden(file: &str) -> Value {
    let path = format!("{}/tests/data/golden/{file}", env!("CARGO_MANIFEST_DIR"));
    serde_json::from_str(&std::fs::read_to_string(path).expect("the fixture")).expect("JSON")
}

fn measure(row: &Value, name: &str) -> Histogram {
    histogram(&row["measures"][name]["histogram"])
}

fn count(row: &Value, verdict: &str) -> u64 {
    row["verdicts"][verdict]["count"].as_u64().unwrap_or(0)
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

/// The network of the exercise: peers reject nothing, the second version of a payment is not
/// checked, bandwidth is unlimited, and lists in messages still change on their way.
const CRASH_GOSSIP: &str = "v=1&alg=gossip&n=25&known=live&validate=off&overdraft=original\
                            &loc=course&bandwidth=free&downtime=random";

/// Seed rows 27, 31, 32, 40.
#[test]
fn the_conflicting_client_splits_the_network_as_in_the_course() {
    let (row, runs) = (cell(CRASH_GOSSIP, 200), golden("network.json"));
    for (ours, theirs, scale) in [
        ("payments", "messages", 1.0),
        ("true_pm", "frac_true", 1e3),
        ("false_pm", "frac_false", 1e3),
        ("none_pm", "frac_none", 1e3),
        ("holders_true_pm", "mature_true_of_have", 1e3),
        ("delay", "delay_mean", 1e3),
        ("delay_p95", "delay_p95", 1e3),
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

/// The measured variants: name, keys and number of honest peers. A plain client checks no balance.
const VARIANTS: [(&str, &str, f64); 8] = [
    ("push_down_1edge(nb03 first)", "gossip=push&downtime=random&ties=1", 25.0),
    ("push_nodown_6edges", "gossip=push", 25.0),
    ("push_down_6edges", "gossip=push&downtime=random", 25.0),
    ("pull_down_6edges", "gossip=pull&downtime=random&known=live", 25.0),
    ("rangedpull_down_6edges(crash_gossip)", "gossip=ranged&downtime=random", 25.0),
    ("pushpull_down_6edges", "gossip=push_pull&downtime=random&known=live", 25.0),
    (
        "malicious30_push_unsigned",
        "gossip=push&downtime=random&t_pm=300&pick=random&sign=off",
        18.0,
    ),
    (
        "malicious30_push_signed",
        "gossip=push&downtime=random&t_pm=300&pick=random&ttl=3&validate=on",
        18.0,
    ),
];

/// The mean of each measure over 200 runs is within the range of the 20 measured runs. It differs
/// from their mean by at most 10 %, or 15 % for delays. The range is extended by 0.001, as a single
/// lost payment changes the coverage by that much.
/// Seed row 31.
#[test]
fn every_service_spreads_payments_as_in_the_course() {
    let variants = golden("gossip_variants.json");
    for (name, keys, peers) in VARIANTS {
        let validate = if keys.contains("validate") { "" } else { "&validate=skip" };
        let scenario =
            format!("v=1&alg=gossip&n=25&client=plain&loc=course&bandwidth=free{validate}&{keys}");
        let row = cell(&scenario, 200);
        let a_second = peers * 5.2;
        for (ours, theirs, scale, tolerance) in [
            ("coverage_pm", "coverage", 1e3, 0.10),
            ("full_pm", "full", 1e3, 0.10),
            ("delay", "delay_mean", 1e3, 0.15),
            ("delay_p95", "p95", 1e3, 0.15),
            ("seen_pm", "seen", 1e3, 0.10),
            ("tampered_pm", "tampered", 1e3, 0.10),
            ("received", "msg_per_peer_s", a_second, 0.10),
            ("bytes", "bytes_per_peer_s", a_second, 0.10),
        ] {
            let measured = &variants["variants"][name][theirs];
            let bound = |key: &str| measured[key].as_f64().expect("a number");
            let got = mean(&measure(&row, ours)) / scale;
            let inside = (bound("min") - 0.001..=bound("max") + 0.001).contains(&got);
            let near = (got - bound("mean")).abs() <= tolerance * bound("mean");
            assert!(inside && near, "{name}: {ours} is {got}, measured {measured}\n{scenario}");
        }
    }
}

/// The network of the exercise, followed by another algorithm with its own faulty peers.
fn contested(then: &str) -> String {
    format!("{CRASH_GOSSIP}&pick=random&adv=honest&produce_count=5&{then}")
}

/// Seed rows 47, 51.
#[test]
fn the_algorithm_after_gossip_chooses_one_version_in_every_run() {
    let runs = long::cases(200);
    for (then, held) in [
        ("then=majority&t=5", "agreement_held"),
        ("then=benor&t=4&then_adv=equivocate", "agreement_held"),
        ("then=lottery", "same_chain_held"),
        ("then=lottery&t=5&then_adv=withhold", "same_chain_held"),
    ] {
        let row = cell(&contested(then), runs);
        assert_eq!(count(&row, held), u64::from(runs), "{}", contested(then));
        assert_eq!(measure(&row, "settled"), measure(&row, "decided_about"), "{}", contested(then));
        assert!(mean(&measure(&row, "contested")) > 4.0, "almost every payment has two versions");
    }
}

/// Seed row 47.
#[test]
fn generals_agree_on_one_payment_in_every_run() {
    let scenario = contested("then=om&t=1&then_adv=equivocate").replace("count=5", "count=1");
    let runs = long::cases(200);
    let row = cell(&scenario, runs);
    let all = u64::from(runs);
    assert_eq!(
        (count(&row, "agreement_held"), count(&row, "validity_held")),
        (all, all),
        "{scenario}"
    );
    let messages = measure(&row, "then_messages");
    assert_eq!(messages.keys().max(), Some(&14_400), "25 commanders, 24 + 24 x 23 messages each");
}

/// No theorem guarantees agreement here, but most runs without faults reach it.
/// Seed rows 47, 50.
#[test]
fn neighbours_mostly_agree_without_faults_and_the_interval_is_wilsons() {
    let row = cell(&contested("then=neighbours&t=0").replace("count=5", "count=1"), 200);
    let agreed = &row["verdicts"]["termination_held"];
    let of = |key: &str| agreed[key].as_f64().expect("a share");
    assert!(of("low") < of("share") && of("share") < of("high"), "{agreed}");
    assert!(of("high") > 0.96 && of("share") > 0.93, "{agreed}");
}

/// Seed rows 47, 49.
#[test]
fn majority_takes_one_round_and_random_agreement_takes_more() {
    let rounds = |then: &str| {
        let row = cell(&contested(then), 20);
        (mean(&histogram(&row["rounds"]["histogram"])), mean(&measure(&row, "then_messages")))
    };
    let (one, messages) = rounds("then=majority&t=5");
    assert!((one - 1.0).abs() < 1e-9);
    let (tosses, more) = rounds("then=benor&t=3&then_adv=random");
    assert!(tosses > one && more > messages, "{tosses} rounds, {more} messages");
}

/// Peers reject changed payments only if payments are signed and peers check signatures.
/// Seed row 38.
#[test]
fn changed_payments_are_rejected_only_with_checked_signatures() {
    let tampered = |keys: &str| {
        let scenario = format!("v=1&alg=gossip&n=25&gossip=push&client=plain&t=7&{keys}");
        mean(&measure(&cell(&scenario, 20), "tampered_pm"))
    };
    assert!(tampered("sign=off") > 100.0, "not signed");
    assert!(tampered("sign=on&validate=off") > 100.0, "signed, but not checked");
    assert!(tampered("sign=on").abs() < 1e-9, "signed and checked");
}

/// Seed row 35.
#[test]
fn a_refused_overdraft_never_happens_and_the_original_one_does() {
    let overdrafts = |overdraft: &str| {
        let scenario = format!("v=1&alg=gossip&n=9&overdraft={overdraft}&until=9000000");
        mean(&measure(&cell(&scenario, 50), "overdraft"))
    };
    assert!(overdrafts("refused").abs() < 1e-9);
    assert!(overdrafts("original") > 0.0);
}

/// Until the partition ends, payments stay on the side where they were made.
#[test]
fn nothing_passes_a_partition() {
    let text = "v=1&alg=gossip&n=8&gossip=flood&client=plain&topo=complete&ties=1&topo_seed=4\
                &produce_count=1&part=0.1.2.3&part_from=0&until=2500000&hello=off";
    let answer = command::call(&["run", text, "--format", "json"], "");
    let report: Value = serde_json::from_str(&answer.out).expect("a report");
    assert_eq!(report["measures"]["none_pm"], 500, "{text}: {}", answer.out);
}

/// The client sends version a to the first half of its links, rounded down, and version b to the
/// others, in the order in which their greetings arrived.
/// Seed row 33.
#[test]
fn the_earliest_half_of_the_links_hears_the_first_version() {
    use bivouac::Run;

    for seed in 0..20 {
        let text = format!("v=1&alg=gossip&n=12&loc=course&produce_count=1&seed={seed}");
        let run = Run::begin(&text).expect("a valid scenario").finish();
        let (rows, messages) = (run.trace().rows(), run.trace().messages());
        let link = ledger::LINK.0;
        let made =
            (0..rows.kind.len()).filter(|&row| rows.kind[row] == link && rows.node[row] == 12);
        let links: Vec<u32> = made.map(|row| rows.peer[row]).collect();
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
fn uniform_gossip_takes_as_many_rounds_as_in_theory() {
    let n = 128;
    let chance = |peers: usize| peers as f64 / (n - 1) as f64;
    let push = rounds_in_theory(n, |before| before, |_, now| chance(n - now));
    let pull = rounds_in_theory(n, |before| n - before, |before, _| chance(before));
    assert!((push - 12.93).abs() < 0.01, "{push}");
    let rounds = |service: &str| {
        let scenario = format!(
            "v=1&alg=gossip&n=128&gossip={service}&client=plain&produce_count=1&produce_fanout=1\
             &hello=off&topo=complete&until=16000000"
        );
        let row = cell(&scenario, 200);
        assert_eq!(row["verdicts"]["delivery_held"]["count"], 200, "{scenario}: {row}");
        assert!(row["measures"]["last_heard"]["mean"].as_f64() > Some(500_000.0), "{row}");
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
