//! The conditions under which a lottery is safe (Nakamoto 2008, section 11).

use super::params::{DrawMode, LotteryConfig};
use crate::gossip::ledger::{self, BlockId};
use bivouac_protocol::Scenario;
use bivouac_protocol::theorem::{Condition, RunFaults, Theorem};
use bivouac_scenario::Extension;
use bivouac_sim::sorting::collect_map;
use bivouac_sim::trace::{EventKind, Trace};
use bivouac_sim::{NodeId, Tick};
use serde::Serialize;
use std::collections::btree_map::Entry;
use std::collections::{BTreeMap, BTreeSet};

pub(super) const THEOREM: Theorem = Theorem { conditions: theorem_conditions, broken_assumptions };

/// The block time should be at least this many message delays. At that ratio, about one height in
/// ten has a fork.
const SAFE_DELAYS_PER_BLOCK: u64 = 10;

/// The assumptions of the lottery. A variant is reported if a run breaks it.
#[derive(Clone, Copy, Debug, Serialize)]
#[serde(tag = "name", rename_all = "snake_case")]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub enum LotteryAssumption {
    /// The honest miners have more power than the attackers.
    HonestMajority,
    /// A block usually reaches all miners before the next one is mined.
    RareForks,
    /// Once a correct miner has a block, all correct miners learn of it within `block_time`. Lost
    /// messages, outages and partitions matter only if they prevent that.
    TimelyBlocks,
    /// Chance chooses every winner, and not the schedule.
    RandomWinners,
}

/// The conditions under which Nakamoto consensus is safe: honest miners have most of the mining
/// power, and the time between blocks is long compared with the message delay. Neither means
/// anything if the schedule chooses all winners.
fn theorem_conditions(scenario: &Scenario) -> Vec<Condition> {
    let lottery: &LotteryConfig = scenario.config();
    if lottery.mining == DrawMode::Manual {
        return Vec::new();
    }
    let attackers = lottery.attackers(&scenario.schedule);
    let is_attacker = |node| attackers.binary_search(&node).is_ok();
    vec![honest_majority(lottery, 0..scenario.n, is_attacker), block_gap(scenario, lottery)]
}

/// The assumptions that a run with these faults has broken. A crashed honest miner has no power.
fn broken_assumptions(scenario: &Scenario, trace: &Trace, faults: &RunFaults) -> Vec<Extension> {
    let lottery: &LotteryConfig = scenario.config();
    if lottery.mining == DrawMode::Manual {
        // Without a block time, no block is late, so the faults of the network are listed instead.
        return faults.list_broken_assumptions(&[(LotteryAssumption::RandomWinners, false)]);
    }
    let is_attacker = |node: NodeId| faults.byzantine[node as usize];
    let miners =
        (0..scenario.n).filter(|&node| is_attacker(node) || !faults.crashed[node as usize]);
    let has_attacker = (0..scenario.n).any(is_attacker);
    let correct = miners.clone().filter(|&node| !is_attacker(node)).collect();
    let assumptions = [
        (
            LotteryAssumption::HonestMajority,
            !has_attacker || honest_majority(lottery, miners, is_attacker).holds,
        ),
        (LotteryAssumption::RareForks, block_gap(scenario, lottery).holds),
        (
            LotteryAssumption::TimelyBlocks,
            longest_spread(trace, faults, &correct) <= lottery.block_time,
        ),
        (
            LotteryAssumption::RandomWinners,
            faults.events_of(trace, &[EventKind::WIN]).next().is_none(),
        ),
    ];
    let broken = assumptions.into_iter().filter(|(_, holds)| !holds);
    broken.map(|(assumption, _)| Extension::new(assumption)).collect()
}

/// The longest time for which some of `miners` knew of a block and others did not. A miner that
/// receives a block also learns of its ancestors, because it can then request them.
fn longest_spread(trace: &Trace, faults: &RunFaults, miners: &BTreeSet<NodeId>) -> Tick {
    let parents = collect_map(
        ledger::blocks_in_trace(trace).into_iter().map(|(_, block)| (block.id, block.parent)),
    );
    let events = trace.events();
    let mut learned = BTreeMap::<BlockId, BTreeMap<NodeId, Tick>>::new();
    for event in faults.events_of(trace, &[ledger::MINE, EventKind::ARRIVE]) {
        let node = events.node[event];
        let mut block = events.subject_id[event];
        while miners.contains(&node)
            && let Some(&parent) = parents.get(&block)
            && let Entry::Vacant(entry) = learned.entry(block).or_default().entry(node)
        {
            entry.insert(events.time.at(event));
            block = parent;
        }
    }
    let spread = |ticks: &BTreeMap<NodeId, Tick>| {
        let last = if ticks.len() < miners.len() { faults.tick } else { *ticks.values().max()? };
        Some(last - ticks.values().min()?)
    };
    learned.values().filter_map(spread).max().unwrap_or(0)
}

fn honest_majority(
    lottery: &LotteryConfig,
    miners: impl Iterator<Item = NodeId>,
    is_attacker: impl Fn(NodeId) -> bool,
) -> Condition {
    let (attackers, honest): (Vec<_>, Vec<_>) = miners.partition(|&node| is_attacker(node));
    let power = |nodes: &[NodeId]| nodes.iter().map(|&it| lottery.power[it as usize]).sum::<u64>();
    Condition::at_least("honest_power>faulty_power", power(&honest), power(&attackers) + 1)
}

/// The condition that blocks are at least ten message delays apart. This is a rule of thumb, not a
/// theorem.
fn block_gap(scenario: &Scenario, lottery: &LotteryConfig) -> Condition {
    let gap = match lottery.mining {
        DrawMode::Normal => lottery.block_time / u64::from(scenario.n),
        DrawMode::Slots if lottery.winners > 1 => 0,
        _ => lottery.block_time,
    };
    Condition::at_least("block_gap>=10*delay", gap, SAFE_DELAYS_PER_BLOCK * scenario.network.delay)
}
