//! The setting `noise`: the majority-vote model of de Oliveira (1992).

use bivouac::scenario::Allowed;
use bivouac::{Draws, Limit, Purpose, Verdict, below};

use crate::support::command::call;
use crate::support::level;
use crate::support::scenarios::{finish, refusal};
use crate::support::statistics::{Histogram, errors_apart, histogram, mean, same_distribution};
use crate::support::sweeps::cell;

/// The final `winner_pm` in de Oliveira's model, with all nodes starting from A.
fn order(n: usize, settings: &str, runs: u32) -> Histogram {
    let model = "alg=neighbours&graph=torus&update=random&tie=random";
    let row = cell(&format!("{model}&n={n}&counts={n}&{settings}"), runs);
    histogram(&row["measures"]["winner_pm"]["histogram"])
}

/// His critical point is q = 0.075, and q is half of the noise.
#[test]
fn the_order_on_a_torus_collapses_near_de_oliveiras_critical_point() {
    let runs = level::choose(4, 10, 200);
    for (noise, expected) in [(0.1, 890.0..950.0), (0.15, 680.0..880.0), (0.2, 500.0..640.0)] {
        let found = mean(&order(1_024, &format!("noise={noise}"), runs));
        assert!(expected.contains(&found), "noise {noise}: {found}");
    }
}

/// The paper's own rule on a torus of 5 × 5 spins: a random spin takes the sign of its neighbours'
/// sum with probability 1 - q, and else the opposite one. Returns the share of the larger group.
fn order_directly(q: f64, rounds: usize, seed: u64) -> u64 {
    let mut draws = Draws::new(seed, Purpose::LIE, &[]);
    let mut spins = [[1_i32; 5]; 5];
    for _ in 0..25 * rounds {
        let [x, y] = [(); 2].map(|()| below(5, draws.next_u64()) as usize);
        let at = |right: usize, down: usize| spins[(x + right) % 5][(y + down) % 5];
        let sign = (at(1, 0) + at(4, 0) + at(0, 1) + at(0, 4)).signum();
        let flip = 0.5 * (1.0 - (1.0 - 2.0 * q) * f64::from(spins[x][y] * sign));
        if draws.fraction() < flip {
            spins[x][y] *= -1;
        }
    }
    500 + 20 * u64::from(spins.as_flattened().iter().sum::<i32>().unsigned_abs())
}

#[test]
fn a_noisy_torus_ends_like_a_direct_simulation_of_the_papers_rule() {
    let runs = level::choose(300, 1_000, 50_000);
    let ours = order(25, "noise=0.2&rounds=20", runs);
    let mut direct = Histogram::new();
    for seed in 0..runs {
        *direct.entry(order_directly(0.1, 20, seed.into())).or_default() += 1;
    }
    assert!(errors_apart(&ours, &direct) < 3.29, "{} and {}", mean(&ours), mean(&direct));
    assert!(same_distribution(&ours, &direct), "{ours:?}\n{direct:?}");
}

/// Every vote of the first round is for A, so each other letter comes from a quarter of the noise.
#[test]
fn noise_draws_each_value_equally_often() {
    let text = "alg=neighbours&n=10000&values=4&counts=10000&update=sync&rounds=1&noise=0.4";
    let nodes = finish(text).report().nodes;
    for letter in ["b", "c", "d"] {
        let count = nodes.iter().filter(|node| node.holds.as_deref() == Some(letter)).count();
        // The standard deviation is 30.
        assert!(count.abs_diff(1_000) < 100, "{count} nodes hold {letter}");
    }
}

/// Without noise, the first two votes end at once in agreement, and the others in a cycle.
#[test]
fn a_noisy_vote_uses_all_its_rounds_and_leaves_its_verdicts_open() {
    for (settings, rounds) in [
        ("n=9&counts=9", 200),
        ("n=400&counts=400&sample=1&rounds=7", 7),
        ("n=4&graph=ring&inputs=a,b,a,b&update=sync&rounds=30", 30),
        ("n=4&graph=ring&inputs=a,a,b,b&tie=own&update=random&t=1&strategy=stubborn", 200),
    ] {
        let report = finish(&format!("alg=neighbours&{settings}&noise=0.000001")).report();
        assert_eq!(report.limit, Some(Limit::Rounds { rounds }), "{settings}");
        assert!(report.verdict.0.iter().all(|it| it.1 == Verdict::Open), "{settings}");
        assert!(report.measures.contains_key("winner_pm"), "{settings}");
        assert!(!report.measures.contains_key("stuck_period"), "{settings}");
    }
}

#[test]
fn no_noise_is_the_vote_without_the_setting() {
    let text = "alg=neighbours&n=16&tie=random&stop=decided&stable=2";
    assert_eq!(finish(&format!("{text}&noise=0")).report().digest, finish(text).report().digest);
}

#[test]
fn a_node_without_neighbours_keeps_its_value() {
    let nodes = finish("alg=neighbours&n=40&edges=0-1&counts=40&noise=1").report().nodes;
    assert!(nodes[2..].iter().all(|node| node.holds.as_deref() == Some("a")));
}

#[test]
fn what_waits_for_a_vote_to_settle_refuses_noise() {
    for (setting, key, one) in
        [("stop=decided", "stop", "stop=decided"), ("stable=1", "stable", "stable")]
    {
        let refused = refusal(&format!("alg=neighbours&n=9&noise=0.1&{setting}"));
        assert_eq!(refused, (key.into(), Allowed::Either { one, other: "noise" }));
    }
    let answer = call(&["check", "neighbours", "n=9", "noise=0.1"], "");
    assert_eq!(answer.code, 2);
    assert!(answer.err.contains("noise: ") && answer.err.contains("chooses the faults itself"));
}
