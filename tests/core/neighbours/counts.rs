//! The setting `counts`: exact numbers of initial values, placed at random.

use bivouac::check::Checker;
use bivouac::scenario::Allowed;
use bivouac::{Draws, Notice, Purpose, REGISTRY, Source, preview};
use std::collections::BTreeMap;

use crate::support::scenarios::{finish, parse, refusal};
use crate::support::statistics::shares_apart;
use crate::support::sweeps::cell;
use crate::support::{level, search};

/// How many nodes start with each value.
fn counts(text: &str) -> Vec<usize> {
    let scenario = parse(text);
    let count = |value| scenario.inputs.iter().filter(|it| it.0 == value).count();
    (0..scenario.values).map(count).collect()
}

#[test]
fn the_counts_are_exact_and_earlier_letters_get_the_remainder() {
    for (settings, expected) in [
        ("neighbours&n=550&counts=280,270", &[280, 270][..]),
        ("neighbours&n=550&counts=280", &[280, 270]),
        ("neighbours&n=9&t=4&faulty=random&values=3&counts=2,0,7", &[2, 0, 7]),
        ("neighbours&n=12&values=4&counts=4", &[4, 3, 3, 2]),
        ("majority&n=5&values=8&counts=2", &[2, 1, 1, 1, 0, 0, 0, 0]),
        ("majority&n=1&counts=1", &[1, 0]),
        ("ben-or&n=6&counts=0", &[0, 6]),
    ] {
        for seed in 0..5 {
            assert_eq!(counts(&format!("alg={settings}&seed={seed}")), expected, "{settings}");
        }
    }
}

/// Four nodes have twelve placements of two A, one B and one C. Random liars, which are drawn by a
/// shuffle too, must be independent of them.
#[test]
fn all_placements_are_equally_likely() {
    let scenario = parse("alg=neighbours&n=4&values=3&counts=2,1,1&t=1&faulty=random");
    let mut seen = BTreeMap::<_, f64>::new();
    for seed in 0..4_800 {
        let drawn = scenario.with_seed(seed).expect("a scenario");
        let inputs: Vec<u8> = drawn.inputs.iter().map(|value| value.0).collect();
        *seen.entry((inputs, drawn.faulty)).or_default() += 1.0;
    }
    let chi_squared: f64 = seen.values().map(|count| (count - 100.0).powi(2) / 100.0).sum();
    // The 99.9 % point for 47 degrees of freedom.
    assert!(seen.len() == 48 && chi_squared < 82.7, "{chi_squared}: {seen:?}");
}

#[test]
fn counts_must_add_up_and_exclude_other_inputs() {
    let sum = Allowed::Counts { count: 2, total: 4 };
    let either = |other| Allowed::Either { one: "counts", other };
    for (settings, allowed) in [
        ("counts=5", sum.clone()),
        ("counts=1,2", sum.clone()),
        ("counts=3,2", sum.clone()),
        ("counts=2,1,1", sum),
        ("counts=2&inputs=a,a,b,b", either("inputs")),
        ("counts=2&shares=1,1", either("shares")),
    ] {
        assert_eq!(refusal(&format!("alg=neighbours&n=4&{settings}")), ("counts".into(), allowed));
    }
}

#[test]
fn shares_that_look_like_counts_get_a_notice() {
    let is_noticed = |settings: &str| {
        let notices = preview(&REGISTRY, &format!("alg={settings}"), Source::File).notices;
        notices.iter().any(|it| matches!(it, Notice::SharesLikeCounts { .. }))
    };
    assert!(is_noticed("neighbours&n=550&shares=280,270") && is_noticed("ben-or&n=6&shares=4,2"));
    for settings in [
        "neighbours&n=551&shares=280,270",
        "neighbours&n=4&shares=2.5,1.5",
        "neighbours&n=4&shares=4,0",
        "neighbours&n=4&shares=3,1&inputs=a,a,a,b",
        "program&n=4&shares=3,1",
    ] {
        assert!(!is_noticed(settings), "{settings}");
    }
}

#[test]
fn the_checker_keeps_the_counts_and_its_counterexample_replays() {
    let checker = Checker::new(&REGISTRY, "alg=neighbours&n=9&counts=6&rounds=20").unwrap();
    let report = search::first_report(&checker, 1_000);
    let text = report.scenario.expect("a counterexample");
    assert_eq!(counts(&text), [6, 3], "{text}");
    assert!(finish(&text).report().violations.contains(&report.violation.unwrap()), "{text}");
}

const NODES: usize = 550;
/// A set of nodes, as one bit each.
type Bits = [u64; NODES.div_ceil(64)];

fn has(bits: &Bits, node: usize) -> bool {
    bits[node / 64] >> (node % 64) & 1 == 1
}

fn insert(bits: &mut Bits, node: usize) {
    bits[node / 64] |= 1 << (node % 64);
}

/// Whether A has most nodes after ten days of Tran and Vu's process on G(550, ½), if the first
/// `count` nodes start with it. In a tie, a node keeps its value.
fn wins_directly(count: usize, seed: u64) -> bool {
    let mut draws = Draws::new(seed, Purpose::LIE, &[]);
    let mut links = vec![Bits::default(); NODES];
    for node in 0..NODES {
        let coins: Bits = std::array::from_fn(|_| draws.next_u64());
        for other in (0..node).filter(|&other| has(&coins, other)) {
            insert(&mut links[node], other);
            insert(&mut links[other], node);
        }
    }
    let common = |one: &Bits, two: &Bits| -> u32 {
        one.iter().zip(two).map(|(one, two)| (one & two).count_ones()).sum()
    };
    let mut holders = Bits::default();
    (0..count).for_each(|node| insert(&mut holders, node));
    for _ in 0..10 {
        let before = std::mem::take(&mut holders);
        for (node, linked) in links.iter().enumerate() {
            if 2 * common(linked, &before) + u32::from(has(&before, node)) > common(linked, linked)
            {
                insert(&mut holders, node);
            }
        }
    }
    2 * common(&holders, &holders) as usize > NODES
}

/// Tran and Vu, "Reaching a consensus on random networks: the power of few", 2020.
#[test]
#[ignore = "slow"]
fn a_lead_of_two_nodes_among_550_wins_as_often_as_in_a_direct_simulation() {
    let runs = level::choose(50, 200, 10_000);
    let text = "alg=neighbours&n=550&graph=random&p=0.5&update=sync&tie=own&counts=276";
    let wins = cell(text, runs)["values"]["winner"]["a"].as_u64().expect("a number");
    let runs = u64::from(runs);
    let direct = (0..runs).filter(|&seed| wins_directly(276, seed)).count() as u64;
    println!("{wins} and {direct} of {runs}");
    assert!(shares_apart((wins, runs), (direct, runs)) < 3.29, "{wins}, directly {direct}");
    assert!(shares_apart((wins, runs), (9_400, 10_000)) < 3.29, "{wins} of {runs}");
}
