//! The conditions under which a lottery is safe (Nakamoto 2008, section 11).

use super::params::{LotteryConfig, Mining};
use bivouac_protocol::Scenario;
use bivouac_protocol::assumptions::RunFaults;
use bivouac_protocol::conditions::Condition;
use bivouac_scenario::Extension;
use bivouac_sim::NodeId;
use serde::Serialize;

/// The block time should be at least this many message delays. At that ratio, about one height in
/// ten has a fork.
const SAFE_DELAYS_PER_BLOCK: u64 = 10;

/// The assumptions of the lottery, other than a reliable network. A variant is reported if a run
/// breaks it.
#[derive(Clone, Copy, Debug, Serialize)]
#[serde(tag = "name", rename_all = "snake_case")]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub enum LotteryAssumption {
    /// The honest miners have more power than the attackers.
    HonestMajority,
    /// A block usually reaches all miners before the next one is mined.
    RareForks,
}

/// The conditions under which Nakamoto consensus is safe: honest miners have most of the mining
/// power, and the time between blocks is long compared with the message delay.
pub(crate) fn conditions(scenario: &Scenario) -> Vec<Condition> {
    let lottery: &LotteryConfig = scenario.config();
    let attackers = lottery.attackers(&scenario.schedule);
    let is_attacker = |node| attackers.binary_search(&node).is_ok();
    vec![honest_majority(lottery, 0..scenario.n, is_attacker), block_gap(scenario, lottery)]
}

/// The assumptions that a run with these faults has broken. A crashed honest miner has no power.
pub(crate) fn broken_assumptions(scenario: &Scenario, faults: &RunFaults) -> Vec<Extension> {
    let lottery = scenario.config();
    let is_attacker = |node: NodeId| faults.byzantine[node as usize];
    let miners =
        (0..scenario.n).filter(|&node| is_attacker(node) || !faults.crashed[node as usize]);
    let has_attacker = (0..scenario.n).any(is_attacker);
    faults.broken(&[
        (
            LotteryAssumption::HonestMajority,
            !has_attacker || honest_majority(lottery, miners, is_attacker).holds,
        ),
        (LotteryAssumption::RareForks, block_gap(scenario, lottery).holds),
    ])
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
        Mining::Normal => lottery.block_time / u64::from(scenario.n),
        Mining::Slots if lottery.winners > 1 => 0,
        Mining::Exponential | Mining::Slots => lottery.block_time,
    };
    Condition::at_least("block_gap>=10*delay", gap, SAFE_DELAYS_PER_BLOCK * scenario.network.delay)
}
