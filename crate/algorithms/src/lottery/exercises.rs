//! Solves the blanks of worksheets about the lottery. Each function returns `None` if the scenario
//! does not meet the assumptions of its formula.

use super::formulas::{attacker_share, double_spend_probability, formula, is_ideal_lottery};
use super::params::LotteryConfig;
use bivouac_protocol::Scenario;
use bivouac_protocol::solution::{Solution, joined, percent_equation, significant};
use bivouac_sim::network::NetworkConfig;
use bivouac_sim::{MILLION, NodeId, Tick};

/// With more confirmations, there would be too many cases to add up by hand.
const CONFIRMATIONS_MAX: u32 = 6;
/// Intermediate results have more digits than the answer, so that they add up to it.
const STEP_DIGITS: usize = 5;
/// Further digits of an `f64` would be noise.
const DIGITS_MAX: usize = 14;

/// Writes a power, such as `0.8²`. The exponent has one digit.
fn power(base: &str, exponent: u32) -> String {
    let digit = "⁰¹²³⁴⁵⁶⁷⁸⁹".chars().nth(exponent as usize).expect("a small exponent");
    format!("{base}{digit}")
}

fn shown(number: f64) -> String {
    significant(number, STEP_DIGITS).to_string()
}

/// A double spend by an attacker who is weaker than the honest miners, under the assumptions of
/// Rosenfeld, "Analysis of hashrate-based double spending", 2014.
struct Race {
    /// The attacker's share of the hash power.
    q: f64,
    /// The honest miners' share of the hash power.
    p: f64,
    confirmations: u32,
}

impl Race {
    fn new(scenario: &Scenario) -> Option<Self> {
        formula(scenario, "shipped_lost")?;
        let lottery @ &LotteryConfig { confirmations, .. } = scenario.config();
        let q = attacker_share(scenario, lottery);
        let is_suitable = 0.0 < q && q < 0.5 && confirmations <= CONFIRMATIONS_MAX;
        (is_suitable && lottery.head_start == 1).then_some(Self { q, p: 1.0 - q, confirmations })
    }

    /// The term and the value of the chance that the attacker ever gains `blocks` blocks.
    fn gain(&self, blocks: u32) -> (String, f64) {
        let ratio = format!("({}/{})", shown(self.q), shown(self.p));
        (power(&ratio, blocks), libm::pow(self.q / self.p, blocks.into()))
    }

    /// The term and the value of the chance that the attacker finds exactly `blocks` blocks before
    /// the merchant ships.
    fn finding(&self, blocks: u32) -> (String, f64) {
        let Self { q, p, confirmations } = *self;
        let orders = (1..=blocks).fold(1, |orders, k| orders * (k + confirmations - 1) / k);
        let term = format!(
            "{orders} × {} × {}",
            power(&shown(p), confirmations),
            power(&shown(q), blocks)
        );
        (term, f64::from(orders) * libm::pow(p, confirmations.into()) * libm::pow(q, blocks.into()))
    }
}

/// The chance that the attacker ever gains as many blocks as the merchant wants confirmations.
pub fn gain_chance(scenario: &Scenario) -> Option<Solution> {
    let race = Race::new(scenario)?;
    let (term, chance) = race.gain(race.confirmations);
    Some(Solution::probability(Vec::new(), &term, chance))
}

/// The chance that the double spend succeeds (Rosenfeld, equation 1). The working has a case for
/// each number k of blocks that the attacker finds before the merchant ships. Its first row is the
/// chance of that case, and its second row is what the case adds to the risk.
pub fn double_spend_risk(scenario: &Scenario) -> Option<Solution> {
    let race = Race::new(scenario)?;
    let cases: Vec<_> = (0..race.confirmations).map(|blocks| race.finding(blocks)).collect();
    let rest = |digits| 1.0 - cases.iter().map(|it| significant(it.1, digits)).sum::<f64>();
    // Each row follows from the rounded numbers above it. If the cases leave only a small rest, they
    // need more digits.
    let is_precise = |&digits: &usize| (rest(digits) / rest(DIGITS_MAX) - 1.0).abs() < 1e-3;
    let digits = (STEP_DIGITS..DIGITS_MAX).find(is_precise).unwrap_or(DIGITS_MAX);
    let percent = |chance: f64, digits| format!("{} %", significant(100.0 * chance, digits));
    let (mut steps, mut parts) = (Vec::new(), Vec::new());
    for (blocks, (case_term, case)) in (0..).zip(&cases) {
        let (gain_term, gain) = race.gain(race.confirmations - blocks);
        let part_term = format!("{} × {gain_term}", percent(*case, digits));
        let part = significant(*case, digits) * gain;
        steps.push(vec![format!("k = {blocks}:"), percent_equation(case_term, *case, digits)]);
        steps.push(vec![String::new(), percent_equation(&part_term, part, STEP_DIGITS)]);
        parts.push(part);
    }
    let others = joined(cases.iter().map(|it| percent(it.1, digits)), " − ");
    let ahead = rest(digits).max(0.0);
    steps.push(vec![
        format!("k ≥ {}:", race.confirmations),
        percent_equation(&format!("100 % − {others}"), ahead, STEP_DIGITS),
    ]);
    parts.push(ahead);
    let sum = joined(parts.into_iter().map(|part| percent(part, STEP_DIGITS)), " + ");
    Some(Solution::probability(
        steps,
        &sum,
        double_spend_probability(race.q, race.confirmations, 1),
    ))
}

/// The share of the hash power that `miner` has, if all miners are honest and the miner has some.
fn honest_share(scenario: &Scenario, miner: NodeId) -> Option<f64> {
    let lottery: &LotteryConfig = scenario.config.get()?;
    let own = *lottery.power.get(miner as usize).filter(|&&own| own > 0)?;
    let is_honest = scenario.faulty.is_empty() && is_ideal_lottery(scenario, lottery);
    is_honest.then(|| own as f64 / lottery.power.iter().sum::<u64>() as f64)
}

fn seconds(ticks: Tick) -> f64 {
    ticks as f64 / MILLION as f64
}

/// The mean time between two blocks of one miner.
pub fn mean_wait(scenario: &Scenario, miner: NodeId) -> Option<Solution> {
    let share = honest_share(scenario, miner)?;
    let block_time = seconds(scenario.config::<LotteryConfig>().block_time);
    Some(Solution::seconds(&format!("{block_time} s / {}", shown(share)), block_time / share))
}

/// The chance that another miner finds a block while a block of `miner` is on its way. Blocks are
/// found by a Poisson process, and every message must take exactly the same time.
pub fn fork_chance(scenario: &Scenario, miner: NodeId) -> Option<Solution> {
    let others = 1.0 - honest_share(scenario, miner)?;
    let NetworkConfig { delay, jitter_pm: 0, regions: None, .. } = scenario.network else {
        return None;
    };
    let (delay, block_time) =
        (seconds(delay), seconds(scenario.config::<LotteryConfig>().block_time));
    let term = format!("1 − exp(−{} × {delay} s / {block_time} s)", shown(others));
    Some(Solution::probability(Vec::new(), &term, -libm::expm1(-others * delay / block_time)))
}
