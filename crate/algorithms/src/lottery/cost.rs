//! Estimates the duration of a lottery, and its messages: those of gossip, and the copies of blocks.

use super::params::{DrawMode, LotteryConfig, MinerPolicy};
use crate::gossip::cost::{forwarded_copies, payment_messages};
use crate::gossip::{self, GossipConfig, GossipVariant};
use bivouac_protocol::Scenario;
use bivouac_protocol::churn::DurationBounds;
use bivouac_sim::schedule::{self, Action, ScheduleEntry};
use bivouac_sim::{MILLION, NodeId, Tick};

/// The chance that a run is shorter than [`DurationBounds::shortest`].
const LUCKY_CHANCE: f64 = 1e-9;

/// About how many messages a run sends; saturates at `u128::MAX`.
pub(super) fn estimate_message_count(scenario: &Scenario) -> u128 {
    let lottery: &LotteryConfig = scenario.config();
    let duration = estimated_duration(scenario, lottery).min(gossip::run_time_limit(scenario));
    let winners = match lottery.mining {
        DrawMode::Normal => scenario.n,
        DrawMode::Slots => lottery.winners,
        DrawMode::Exponential => 1,
        DrawMode::Manual => 0,
    };
    let is_win = |it: &&_| matches!(it, ScheduleEntry::At(_, Action::Miner(..)));
    let chosen = scenario.schedule.iter().filter(is_win).count() as u128;
    let blocks = chosen.max(u128::from(duration / lottery.block_time) * u128::from(winners));
    let copies = blocks.saturating_mul(block_copies(scenario, &lottery.gossip));
    payment_messages(scenario, &lottery.gossip, duration).saturating_add(copies)
}

/// Bounds on the duration of a lottery.
pub(super) fn duration(scenario: &Scenario) -> DurationBounds {
    let lottery: &LotteryConfig = scenario.config();
    // The run waits for such a miner, whatever happens to the others.
    let made_faulty = scenario.made_faulty();
    let is_awaited = |node| lottery.power[node as usize] > 0 && !made_faulty.contains(&node);
    let shortest =
        luckiest_mining_time(scenario, lottery).max(schedule::last_tick(&scenario.schedule));
    // A block is likely to be stale if its miner is offline, or was offline for the previous block.
    let offline = scenario.settings.share("churn").unwrap_or(0) as f64 / MILLION as f64;
    let slowdown = (1.0 / ((1.0 - offline) * (1.0 - offline))).min(scenario.n.into());
    let bad_luck = 1.0 + 5.0 / libm::sqrt(lottery.blocks.into());
    DurationBounds {
        shortest: if scenario.correct_nodes().any(is_awaited) { shortest } else { 0 },
        longest: (estimated_duration(scenario, lottery) as f64 * slowdown * bad_luck) as Tick,
    }
}

/// The ticks that all miners together need for the blocks of a run, except with `LUCKY_CHANCE`. By
/// Chernoff's bound, k exponential waits take r times their mean with at most the chance
/// (r e^(1 - r))^k. Normally distributed waits vary less.
fn luckiest_mining_time(scenario: &Scenario, lottery: &LotteryConfig) -> Tick {
    let height =
        if lottery.ends_early { lottery.confirmations.min(lottery.blocks) } else { lottery.blocks };
    // Any entry of the schedule may make a miner win.
    let free_blocks = lottery.head_start + scenario.schedule.len() as u32;
    let blocks = f64::from(height.saturating_sub(free_blocks));
    let exponent = libm::log(LUCKY_CHANCE) / blocks;
    // This iteration approaches r from below.
    let ratio = (0..30).fold(0.0, |ratio, _| libm::exp(ratio - 1.0 + exponent));
    let ratio = match lottery.mining {
        DrawMode::Slots => 1.0,
        DrawMode::Normal => ratio / f64::from(scenario.n),
        DrawMode::Exponential | DrawMode::Manual => ratio,
    };
    (ratio * blocks * lottery.block_time as f64) as Tick
}

/// Estimates the duration of a lottery in ticks. If a partition never heals, the side with less
/// mining power sets the pace. The run also lasts at least `confirmations` blocks beyond the last
/// fault.
fn estimated_duration(scenario: &Scenario, lottery: &LotteryConfig) -> Tick {
    if lottery.mining == DrawMode::Manual {
        return Tick::MAX;
    }
    let publishes =
        |&node: &NodeId| scenario.is_honest(node) || lottery.strategy == MinerPolicy::Publish;
    let power = |node: NodeId| lottery.power.get(node as usize).copied().unwrap_or(0);
    let public_power: u64 = (0..scenario.n).filter(publishes).map(power).sum();
    let mut slowest_power = public_power;
    for entry in &scenario.schedule {
        match entry {
            ScheduleEntry::At(_, Action::Heal) => slowest_power = public_power,
            ScheduleEntry::At(_, Action::Isolate(side)) => {
                let side_power: u64 = side.iter().copied().filter(publishes).map(power).sum();
                let sides =
                    [side_power, public_power - side_power].into_iter().filter(|&power| power > 0);
                slowest_power = sides.fold(slowest_power, u64::min);
            }
            _ => {}
        }
    }
    let total: u64 = lottery.power.iter().sum();
    let block_time = lottery.block_time as f64 * total as f64 / slowest_power.max(1) as f64;
    let time = |blocks: u32| (f64::from(blocks) * block_time) as Tick;
    let after_faults = match schedule::last_tick(&scenario.schedule) {
        0 => 0,
        tick => tick.saturating_add(time(lottery.confirmations)),
    };
    if slowest_power == 0 { after_faults } else { time(lottery.blocks).max(after_faults) }
}

/// How many copies of a block are sent.
fn block_copies(scenario: &Scenario, gossip: &GossipConfig) -> u128 {
    let degree = scenario.mean_degree();
    let fanout = f64::from(gossip.fanout);
    let others = (degree - 1.0).max(0.0);
    (match gossip.service {
        GossipVariant::Direct => degree,
        GossipVariant::Flood => degree + f64::from(scenario.n) * others,
        _ => forwarded_copies(fanout.min(degree), fanout.min(others), gossip.ttl),
    }) as u128
}
