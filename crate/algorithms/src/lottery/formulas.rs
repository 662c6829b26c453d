//! Closed formulas from the literature for the mean result of many lottery runs. A formula is only
//! offered if the scenario meets its assumptions, so that it can be compared with the simulation.

use super::params::{DrawMode, Leader, LotteryConfig, MinerPolicy};
use crate::gossip::{Client, GossipVariant, run_time_limit};
use bivouac_protocol::Scenario;
use bivouac_sim::MILLION;
use serde::Serialize;

/// The published formulas assume that blocks arrive instantly. They are applied only to a scenario
/// whose block time is at least this many message delays.
const IDEAL_DELAYS_PER_BLOCK: u64 = 100;
/// The double-spend formula assumes an endless race, but a run stops at its last block. The formula
/// is offered only if the probability that the attacker would have won later is at most this value.
const LATE_WIN_PROBABILITY_MAX: f64 = 0.005;
/// The minimum number of blocks for the selfish mining formula. The attacker's last blocks are
/// still secret when a run ends, which distorts shorter runs.
const SELFISH_BLOCKS_MIN: u32 = 100;
/// The largest share of the power for which the selfish mining formula is offered. Above it, the
/// chain that is still secret at the end is too long to ignore.
const SELFISH_POWER_MAX: f64 = 0.4;

/// A payment counts as safe if the chance of losing it is below this.
const RISK_MAX: f64 = 0.01;
/// The largest number of confirmations that [`safe_confirmations`] tries.
const CONFIRMATIONS_MAX: u32 = 96;

/// The mean that a published formula predicts for one of a lottery's measures, such as the
/// attacker's share of blocks.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Formula {
    /// Which formula was used: `rosenfeld` (double spending), `eyal-sirer` (selfish mining), or
    /// `power` (a miner that publishes honestly gets blocks in proportion to its power).
    pub name: &'static str,
    /// The mean, in thousandths of the measure's unit.
    pub mean_pm: u32,
    /// Nakamoto's approximation of `rosenfeld` in thousandths, if the head start is one block.
    pub nakamoto_pm: Option<u32>,
}

/// The formula for the mean of a measure, if there is one and the scenario meets its assumptions:
/// one attacker, and a complete network without faults and with short delays.
pub fn formula(scenario: &Scenario, measure: &str) -> Option<Formula> {
    let lottery @ LotteryConfig { gossip, .. } = scenario.config.get()?;
    let until = run_time_limit(scenario);
    if scenario.faulty.is_empty() {
        return None;
    }
    let q = attacker_share(scenario, lottery);
    let blocks = f64::from(lottery.blocks);
    // Require that the honest miners alone would reach the last block in half of the time limit.
    let has_time = 2.0 * blocks * lottery.block_time as f64 <= (1.0 - q) * until as f64;
    let is_fast = lottery.block_time >= IDEAL_DELAYS_PER_BLOCK * scenario.network.delay;
    if !(is_fast && has_time && is_ideal_lottery(scenario, lottery)) {
        return None;
    }
    let pays_once = (gossip.client.kind, gossip.client.count) == (Client::Honest, 1);
    let whole_chain = if measure == "faulty_pm" { 1e3 } else { blocks };
    let (name, mean) = match (measure, lottery.strategy) {
        ("shipped_lost", MinerPolicy::Private)
            if pays_once
                && scenario.is_honest(lottery.merchant)
                && late_win_probability(q, lottery) <= LATE_WIN_PROBABILITY_MAX =>
        {
            ("rosenfeld", double_spend_probability(q, lottery.confirmations, lottery.head_start))
        }
        ("faulty_blocks" | "faulty_pm", MinerPolicy::Selfish)
            if lottery.blocks >= SELFISH_BLOCKS_MIN && q <= SELFISH_POWER_MAX =>
        {
            ("eyal-sirer", whole_chain * selfish_share(q, lottery.gamma as f64 / MILLION as f64))
        }
        ("faulty_blocks" | "faulty_pm", MinerPolicy::Publish) => ("power", whole_chain * q),
        _ => return None,
    };
    let per_mille = |number: f64| libm::round(1e3 * number) as u32;
    let nakamoto_pm = (name == "rosenfeld" && lottery.head_start == 1)
        .then(|| per_mille(nakamoto_probability(q, lottery.confirmations)));
    Some(Formula { name, mean_pm: per_mille(mean), nakamoto_pm })
}

/// Whether each miner wins in proportion to its power, and sends its blocks directly to all others
/// over a network without faults.
pub(super) fn is_ideal_lottery(scenario: &Scenario, lottery: &LotteryConfig) -> bool {
    let n = scenario.n as usize;
    let is_complete_graph =
        scenario.neighbourhoods()[..n].iter().all(|all| all.below(scenario.n).degree() == n - 1);
    let floods = !lottery.gossip.is_p2psimpy && lottery.gossip.service == GossipVariant::Flood;
    let is_fair = (lottery.mining, lottery.leader) == (DrawMode::Exponential, Leader::Any);
    scenario.is_reliable() && floods && is_fair && is_complete_graph
}

/// The fewest confirmations for which Rosenfeld's formula puts the chance of a double spend below 1
/// %, given the faulty miners' share of the power. The formula assumes an ideal network, whatever
/// the scenario has. Returns `None` if `CONFIRMATIONS_MAX` are not enough.
pub(super) fn safe_confirmations(scenario: &Scenario) -> Option<u32> {
    let lottery = scenario.config();
    let q = attacker_share(scenario, lottery);
    let is_safe = |&n: &u32| double_spend_probability(q, n, lottery.head_start) < RISK_MAX;
    (lottery.head_start.max(1)..=CONFIRMATIONS_MAX).find(is_safe)
}

/// The share of the computing power that the faulty miners have together, from 0 to 1.
pub(super) fn attacker_share(scenario: &Scenario, lottery: &LotteryConfig) -> f64 {
    let attacker: u64 = scenario.faulty.iter().map(|&node| lottery.power[node as usize]).sum();
    attacker as f64 / lottery.power.iter().sum::<u64>() as f64
}

/// A Chernoff bound on the probability that an attacker with the share `q` of the mining power
/// would win its race only after the run's last block.
fn late_win_probability(q: f64, lottery: &LotteryConfig) -> f64 {
    if lottery.confirmations > lottery.blocks {
        return 1.0;
    }
    let p = 1.0 - q;
    libm::pow(4.0 * p * q, lottery.blocks.into())
}

/// The chance that an attacker with share `q` and `head_start` blocks mined in advance reverses a
/// payment with `n` confirmations. For a head start of one, this is equation 1 of Rosenfeld,
/// "Analysis of hashrate-based double spending", 2014. `head_start` is at most `n`.
pub(super) fn double_spend_probability(q: f64, n: u32, head_start: u32) -> f64 {
    let (p, depth) = (1.0 - q, f64::from(n));
    // The blocks that the attacker finds before the merchant ships are negative binomial.
    let next = |m: f64| q * (m + depth) / (m + 1.0);
    catch_up_probability(q, n + 1 - head_start, depth * libm::log(p), next)
}

/// The same chance as Nakamoto approximates it (2008, section 11), with a Poisson distribution for
/// the attacker's blocks. He counts a tie as a win, which equals a head start of one.
fn nakamoto_probability(q: f64, n: u32) -> f64 {
    let mean = f64::from(n) * q / (1.0 - q);
    catch_up_probability(q, n, -mean, |m| mean / (m + 1.0))
}

/// The chance that an attacker with share `q` ever gains `needed` blocks, counting those that it
/// finds before the merchant ships. It finds none with the chance exp(`log_first`), which may be too
/// small for an `f64`, and the chance of m + 1 is `next(m)` times that of m. With half of the power
/// or more, it always catches up.
fn catch_up_probability(q: f64, needed: u32, log_first: f64, next: impl Fn(f64) -> f64) -> f64 {
    if q >= 0.5 {
        return 1.0;
    }
    let mut log_chance = log_first;
    let mut fails = 0.0;
    for m in 0..needed {
        fails += libm::exp(log_chance) * (1.0 - libm::pow(q / (1.0 - q), (needed - m).into()));
        log_chance += libm::log(next(m.into()));
    }
    (1.0 - fails).max(0.0)
}

/// The share of the blocks that a selfish miner with share `alpha` of the power gets, if `gamma` of
/// the others choose its block in a tie (Eyal, Sirer, "Majority is not enough", 2014, equation 8).
fn selfish_share(alpha: f64, gamma: f64) -> f64 {
    let rest = 1.0 - alpha;
    let gained =
        alpha * rest * rest * (4.0 * alpha + gamma * (1.0 - 2.0 * alpha)) - alpha * alpha * alpha;
    gained / (1.0 - alpha * (1.0 + (2.0 - alpha) * alpha))
}
