//! Compares the lottery with theory: how often chains fork, and how often an attacker spends money
//! twice.
//!
//! Most tests call `bivouac sweep` with fixed seeds. The message of a failure contains the call.

use bivouac::Verdict;
use bivouac::lottery::formulas::{Formula, formula};
use serde_json::Value;

use crate::support::level;
use crate::support::scenarios::{finish, parse, refusal};
use crate::support::sweeps::cell;

fn mean(row: &Value, measure: &str) -> f64 {
    row["measures"][measure]["mean"].as_f64().expect("a measure")
}

/// 99.9 % of a normal distribution lie within this many standard deviations of its mean.
const Z: f64 = 3.29;

/// Equal miners. Every block reaches all others after exactly a second.
const MINERS: f64 = 1_000.0;
const FORKS: &str = "alg=lottery&n=1000&gossip=direct&delay=1s&jitter=0";

/// With y = rate x delay x (1 - 1/N), a height has two blocks or more with probability 1 - exp(-y),
/// and y / (1 + y) of all blocks are stale (a closed form for equal delays; compare Decker and
/// Wattenhofer 2013).
#[test]
#[ignore = "slow"]
fn chains_fork_as_often_as_theory_says() {
    for (rate, mean_gap, blocks) in [
        (0.02, 50_000_000, 300),
        (0.05, 20_000_000, 300),
        (0.1, 10_000_000, 300),
        (0.2, 5_000_000, 300),
        (0.5, 2_000_000, 300),
        (1.0, 1_000_000, 300),
    ] {
        let scenario = format!("{FORKS}&block_time={mean_gap}us&blocks={blocks}");
        let runs = level::cases(4);
        let row = cell(&scenario, runs);
        // The last height is left out, as it may still fork when the run ends.
        let heights = (mean(&row, "height") - 1.0) * f64::from(runs);
        let forked = mean(&row, "forks") * f64::from(runs) / heights;
        let y = rate * (1.0 - 1.0 / MINERS);
        let expected = 1.0 - libm::exp(-y);
        let error = (expected * (1.0 - expected) / heights).sqrt();
        assert!((forked - expected).abs() < Z * error, "{scenario}: {forked}, theory {expected}");
        let stale = mean(&row, "stale") * f64::from(runs);
        let stale = stale / (stale + heights);
        let theory = y / (1.0 + y);
        // The number of stale blocks of a height has a Poisson distribution with mean y.
        let error = (y / heights).sqrt() / (1.0 + y).powi(2);
        assert!((stale - theory).abs() < Z * error, "{scenario}: {stale} stale, theory {theory}");
    }
}

/// With many equal miners, a fixed delay d and the block time T, about d / (d + T) of the blocks
/// are stale.
#[test]
fn the_stale_rate_is_what_theory_says() {
    const RUNS: u32 = 10;
    const HEIGHT: u32 = 300;
    for block_time in [2, 5, 20] {
        let network = "alg=lottery&n=100&gossip=direct&delay=1s&jitter=0";
        let scenario = format!("{network}&block_time={block_time}s&blocks={HEIGHT}");
        let rate = mean(&cell(&scenario, RUNS), "stale_pm") / 1e3;
        let theory = 1.0 / f64::from(1 + block_time);
        // The number of stale blocks of a height has a Poisson distribution with mean y.
        let y = 1.0 / f64::from(block_time);
        let error = (y / f64::from(RUNS * HEIGHT)).sqrt() / (1.0 + y).powi(2);
        assert!((rate - theory).abs() < Z * error, "{scenario}: {rate} stale, theory {theory}");
    }
}

#[test]
fn the_stale_rate_ignores_the_last_height() {
    let rate = |wins: &str| {
        let run = finish(&format!("v=2&alg=lottery&n=3&draw=manual&schedule={wins}"));
        run.report().measures.get("stale_pm").copied()
    };
    let fork = "win-0-at-1s,win-1-at-1s";
    assert_eq!(rate(fork), None);
    assert_eq!(rate(&format!("{fork},win-0-at-2s")), Some(500));
    assert_eq!(rate(&format!("{fork},win-0-at-2s,win-0-at-3s")), Some(333));
}

/// The chance that an attacker with share q overtakes after k confirmations, one block ahead at the
/// start (Rosenfeld 2014, section 4): 1 - sum over m of C(m+k-1, m) (p^k q^m - p^m q^k).
fn rosenfeld(q: f64, k: u32) -> f64 {
    let p = 1.0 - q;
    let (mut ways, mut sum) = (1.0, 0.0);
    for m in 0..=k {
        if m > 0 {
            ways *= f64::from(m + k - 1) / f64::from(m);
        }
        let powers = |one: f64, two: f64| one.powi(k.cast_signed()) * two.powi(m.cast_signed());
        sum += ways * (powers(p, q) - powers(q, p));
    }
    1.0 - sum
}

const SHARES: [f64; 3] = [0.1, 0.2, 0.3];
const CONFIRMATIONS: [u32; 4] = [1, 2, 4, 6];

fn near(share: f64, expected: f64, runs: f64) -> bool {
    (share - expected).abs() < Z * (expected * (1.0 - expected) / runs).sqrt()
}

#[test]
fn rosenfelds_table_is_the_papers() {
    assert!((rosenfeld(0.1, 1) - 0.2).abs() < 1e-9);
    assert!((rosenfeld(0.1, 2) - 0.056).abs() < 1e-9);
    assert!((rosenfeld(0.3, 6) - 0.156_446).abs() < 1e-4);
}

/// Runs with two peers: an honest one that gets paid, and an attacker with a chain of its own.
#[test]
fn attackers_spend_twice_as_often_as_theory_says() {
    let runs = level::cases(3_000);
    for q in SHARES {
        for k in CONFIRMATIONS {
            let scenario = format!(
                "alg=lottery&n=2&t=1&strategy=private&power={q}&confirmations={k}&blocks=250&delay=1us"
            );
            for scenario in [format!("{scenario}&early_end=on"), scenario] {
                let row = cell(&scenario, runs);
                assert!((mean(&row, "shipped") - 1.0).abs() < 1e-9, "{scenario}");
                let (robbed, expected) = (mean(&row, "shipped_lost"), rosenfeld(q, k));
                assert!(
                    near(robbed, expected, runs.into()),
                    "{scenario}: {robbed}, theory {expected}"
                );
            }
        }
    }
}

/// The chance of a double spend, by following the race block by block. The attacker wins as soon as
/// the public chain has `k` blocks and its own is longer.
fn by_random_walk(q: f64, k: usize, head_start: usize) -> f64 {
    // The chance that the race is still on, by the number of blocks that the attacker has found.
    let mut racing = vec![1.0];
    let mut won = 0.0;
    for blocks in 1..300_usize {
        racing.push(0.0);
        for own in (0..=blocks).rev() {
            let before = own.checked_sub(1).map_or(0.0, |fewer| racing[fewer]);
            racing[own] = (1.0 - q) * racing[own] + q * before;
            if blocks - own >= k && head_start + own > blocks - own {
                won += std::mem::take(&mut racing[own]);
            }
        }
    }
    won
}

fn double_spend(q: f64, k: usize, head_start: usize) -> String {
    let race = format!("power={q}&confirmations={k}&head_start={head_start}&blocks={}", k + 100);
    format!("alg=lottery&n=2&t=1&strategy=private&{race}&delay=1us")
}

fn predicted(text: &str, measure: &str) -> Formula {
    formula(&parse(text), measure).unwrap_or_else(|| panic!("{text} has no formula"))
}

#[test]
fn runs_and_formula_agree_with_a_random_walk_for_each_head_start() {
    let runs = level::choose(100, 400, 20_000);
    for (q, k) in [(0.3, 3), (0.2, 1), (0.35, 5)] {
        for head_start in 0..=k {
            let (text, exact) = (double_spend(q, k, head_start), by_random_walk(q, k, head_start));
            let formula = predicted(&text, "shipped_lost");
            assert!((f64::from(formula.mean_pm) - 1e3 * exact).abs() < 0.501, "{text}: {exact}");
            assert_eq!(formula.nakamoto_pm.is_some(), head_start == 1, "{text}");
            let robbed = mean(&cell(&text, runs), "shipped_lost");
            assert!(near(robbed, exact, runs.into()), "{text}: {robbed}, exactly {exact}");
        }
        assert_eq!(refusal(&double_spend(q, k, k + 1)).0, "head_start");
    }
}

/// The tables in section 11 of his paper. In the last case, the first terms of his sum are too
/// small for an `f64`.
#[test]
fn nakamotos_approximation_is_that_of_his_tables() {
    let chances = |q, k| predicted(&double_spend(q, k, 1), "shipped_lost");
    for (q, k, per_mille) in [
        (0.1, 1, 205),
        (0.1, 2, 51),
        (0.1, 5, 1),
        (0.3, 5, 177),
        (0.3, 10, 42),
        (0.3, 15, 10),
        (0.45, 1_000, 0),
    ] {
        assert_eq!(chances(q, k).nakamoto_pm, Some(per_mille), "q = {q}, z = {k}");
    }
    assert_eq!(chances(0.3, 5).mean_pm, 198);
}

/// With 45 % of the power, two blocks are easily overtaken.
#[test]
fn a_double_spender_who_has_found_no_block_yet_is_still_in_the_race() {
    let text =
        "alg=lottery&n=2&t=1&strategy=private&power=0.45&confirmations=1&head_start=0&blocks=2";
    let mut reports = (0..).map(|seed| finish(&format!("{text}&seed={seed}")).report());
    let report = reports.find(|it| it.measures["blocks"] == 2 && it.measures["shipped"] == 1);
    assert_eq!(report.unwrap().verdict["no_double_spend"], Verdict::Open);
}

/// Rosenfeld's formula knows no graph. The merchant is the first honest miner.
#[test]
#[ignore = "slow"]
fn the_risk_of_a_double_spend_is_the_same_on_every_connected_graph() {
    const LINE: &str = "edges=0-1,1-2,2-3,3-4,4-5,5-6,6-7";
    const STAR: &str = "edges=0-7,1-7,2-7,3-7,4-7,5-7,6-7";
    let runs = level::choose(50, 200, 10_000);
    for (graph, attackers) in [
        ("graph=complete", [7, 0]),
        ("graph=ring", [7, 4]),
        ("graph=grid", [1, 7]),
        (LINE, [3, 7]),
        (STAR, [7, 2]),
    ] {
        for attacker in attackers {
            for (q, k) in [(0.2, 1), (0.2, 2), (0.3, 1), (0.3, 2)] {
                let scenario = format!(
                    "alg=lottery&n=8&{graph}&faulty={attacker}&strategy=private&power={q}\
                     &confirmations={k}&delay=1ms"
                );
                let risk = mean(&cell(&scenario, runs), "shipped_lost");
                let theory = rosenfeld(q, k);
                let errors = (risk - theory) / (theory * (1.0 - theory) / f64::from(runs)).sqrt();
                println!("{scenario}: {risk}, theory {theory:.3}, {errors:.2} standard errors");
                assert!(errors.abs() < 4.0, "{scenario}");
            }
        }
    }
}

/// The share of the blocks that a selfish miner gets: Eyal, Sirer 2014, equation 8, for a share `a`
/// of the power, if `g` of the others go on with its block where two chains are equally long.
fn selfish_share(a: f64, g: f64) -> f64 {
    let gained = a * (1.0 - a).powi(2) * (4.0 * a + g * (1.0 - 2.0 * a)) - a.powi(3);
    gained / (1.0 - a * (1.0 + (2.0 - a) * a))
}

/// An honest miner gets its share of the power. That is outside the tolerance in most of these cases.
#[test]
fn a_selfish_miner_gets_as_many_blocks_as_theory_says() {
    for (percent, gamma) in [(25, 0.0), (30, 0.0), (40, 0.0), (25, 0.5), (35, 0.5), (30, 1.0)] {
        let scenario = format!(
            "alg=lottery&n=3&t=1&strategy=selfish&power={percent}%&gamma={gamma}&block_time=100s&blocks=400"
        );
        let runs = level::choose(10, 40, 400);
        let row = cell(&scenario, runs);
        let share = mean(&row, "faulty_pm") / 1e3;
        assert!((share - mean(&row, "faulty_blocks") / 400.0).abs() < 0.002, "{scenario}");
        let theory = selfish_share(f64::from(percent) / 100.0, gamma);
        let drawn = f64::from(predicted(&scenario, "faulty_pm").mean_pm);
        assert!((drawn - 1e6 * theory).abs() < 0.501, "{scenario}: {drawn}");
        // The share of a single run has a standard deviation of 0.06.
        let tolerance = 0.005 + 3.0 * 0.06 / f64::from(runs).sqrt();
        assert!((share - theory).abs() < tolerance, "{scenario}: {share}, theory {theory}");
    }
}

/// Rivals with the same power together would be far below both curves, and honest miners, too.
#[test]
fn a_pool_does_as_well_as_one_attacker_with_its_power() {
    for t in [1, 2, 4] {
        for power in [0.2, 0.3, 0.4] {
            let pool = format!("alg=lottery&n={}&t={t}&power={power}&delay=1us", t + 2);
            let private = format!("{pool}&strategy=private&confirmations=2&blocks=100");
            let runs = level::cases(2_000);
            let robbed = mean(&cell(&private, runs), "shipped_lost");
            assert!(near(robbed, rosenfeld(power, 2), runs.into()), "{private}: {robbed}");

            let selfish = format!("{pool}&strategy=selfish&blocks=400");
            let runs = level::cases(300);
            let share = mean(&cell(&selfish, runs), "faulty_blocks") / 400.0;
            let tolerance = 0.005 + 3.0 * 0.06 / f64::from(runs).sqrt();
            assert!((share - selfish_share(power, 0.0)).abs() < tolerance, "{selfish}: {share}");
        }
    }
}

/// Gossip leaves two versions of each payment, and the chain keeps one.
#[test]
fn a_lottery_settles_contested_payments() {
    for faulty in ["", "&t=5&faulty=random"] {
        let scenario =
            format!("alg=lottery&n=25&network=p2psimpy&client=conflicting&payments=5{faulty}");
        let runs = level::cases(200);
        let row = cell(&scenario, runs);
        assert_eq!(row["verdicts"]["same_chain_held"]["count"], runs, "{scenario}");
        assert!(mean(&row, "contested") > 4.0, "almost every payment has two versions");
        assert!((mean(&row, "settled") - 5.0).abs() < 1e-9, "{scenario}");
    }
}

/// If leaders are never faulty, no block is faulty. If a slot has several winners, the chain forks.
#[test]
fn leaders_are_chosen_as_the_scenario_says() {
    let base = "v=2&alg=lottery&n=10&t=4&strategy=honest&until=40s";
    assert!(mean(&cell(base, 10), "faulty_blocks") > 0.0);
    assert!(mean(&cell(&format!("{base}&leader=honest"), 10), "faulty_blocks").abs() < 1e-9);
    let slots = "v=2&alg=lottery&n=10&draw=slots&block_time=1s&until=30.5s";
    assert!(mean(&cell(slots, 10), "forks").abs() < 1e-9, "one winner never forks the chain");
    assert!(mean(&cell(&format!("{slots}&winners=2"), 10), "forks") > 20.0, "two nearly always do");
}
