//! Tracks the mining power of each miner. With the strategy `private` or `selfish`, all faulty
//! miners form one pool, as in the papers: the first member mines with the power of all, and the
//! others only forward blocks.

use crate::lottery::params::{LotteryConfig, MinerPolicy};
use bivouac_protocol::Scenario;
use bivouac_sim::schedule::{Action, ScheduleEntry};
use bivouac_sim::{NodeId, Tick};

/// From `tick` on, `node` mines with `power`.
#[derive(Clone, Copy, Debug)]
pub(crate) struct PowerChange {
    pub(crate) tick: Tick,
    pub(crate) node: NodeId,
    pub(crate) power: u64,
    /// Whether another member of the pool mines in place of `node`.
    pub(crate) is_relay: bool,
}

/// The attackers' mining pool, and the resulting power of each miner. The first member mines for
/// all, even if it has crashed, so the pool finds no blocks until that member restarts.
#[derive(Debug)]
pub(crate) struct Pool {
    /// True if the faulty miners combine their mining power, as they do with the strategies
    /// `private` and `selfish`.
    is_enabled: bool,
    /// The current members: first the initial ones in id order, then those that joined later.
    members: Vec<NodeId>,
    /// Each node's own mining power, before pooling.
    own_power: Vec<u64>,
    /// The power with which each node mines now, after pooling.
    pub(crate) power: Vec<u64>,
    /// For each node, whether another member mines in its place now.
    relays: Vec<bool>,
    /// The history of `power` and `relays`, by time. A node without an entry has no power.
    pub(crate) changes: Vec<PowerChange>,
    /// The nodes that belong to the attackers' pool at any time of the run, in ascending order.
    /// Empty if there is only one such node.
    candidates: Vec<NodeId>,
    /// The ticks at which the schedule corrupts or restores a node. Ascending.
    change_ticks: Vec<Tick>,
    /// The latest slot whose winners were drawn with the current `power`, and these winners.
    pub(crate) drawn_slot: Option<(u64, Vec<NodeId>)>,
}

impl Pool {
    pub(crate) fn new(scenario: &Scenario, config: &LotteryConfig) -> Self {
        let is_enabled = matches!(config.strategy, MinerPolicy::Private | MinerPolicy::Selfish);
        let attackers = config.attackers(&scenario.schedule);
        let change_ticks = scenario.schedule.iter().filter_map(|entry| match *entry {
            ScheduleEntry::At(tick, Action::Corrupt(_) | Action::Restore(_)) => Some(tick),
            _ => None,
        });
        let mut pool = Self {
            is_enabled,
            members: if is_enabled { scenario.faulty.clone() } else { Vec::new() },
            own_power: config.power.clone(),
            power: vec![0; config.power.len()],
            relays: vec![false; config.power.len()],
            changes: Vec::new(),
            candidates: if is_enabled && attackers.len() > 1 { attackers } else { Vec::new() },
            change_ticks: change_ticks.collect(),
            drawn_slot: None,
        };
        pool.update_power(0);
        pool
    }

    /// The member that mines for the whole pool, if the pool has members.
    pub(crate) fn miner(&self) -> Option<NodeId> {
        self.members.first().copied()
    }

    /// The miner that gets the wins of `node`: that of its pool, or else `node` itself.
    pub(crate) fn miner_for(&self, node: NodeId) -> NodeId {
        self.miner().filter(|_| self.relays[node as usize]).unwrap_or(node)
    }

    /// Whether another member of the pool mines in place of the faulty miner `node`.
    pub(crate) fn is_relay(&self, node: NodeId) -> bool {
        self.miner().is_some_and(|miner| miner != node)
    }

    /// Adds `node` to the attackers' pool when it becomes faulty, or removes it when it becomes
    /// honest. A new member does not inherit the secret chain of another.
    pub(crate) fn set_member(&mut self, now: Tick, node: NodeId, is_member: bool) {
        self.members.retain(|&member| member != node);
        if is_member && self.is_enabled {
            self.members.push(node);
        }
        if now == 0 {
            self.members.sort_unstable();
        }
        self.update_power(now);
    }

    /// The next tick at which `node` must draw the time of its next block again, because a change
    /// of the attackers' pool may have changed its power. That is one tick after the change, since
    /// schedule entries are applied after the timers of their tick.
    pub(crate) fn next_redraw(&self, now: Tick, node: NodeId) -> Option<Tick> {
        self.candidates.binary_search(&node).ok()?;
        self.change_ticks.iter().find(|&&tick| tick >= now).map(|tick| tick + 1)
    }

    fn update_power(&mut self, tick: Tick) {
        let mut powers = self.own_power.clone();
        let mut relays = vec![false; powers.len()];
        if let [first, others @ ..] = &self.members[..] {
            for &member in others {
                relays[member as usize] = true;
                powers[*first as usize] += std::mem::take(&mut powers[member as usize]);
            }
        }
        for (node, &power) in (0..).zip(&powers) {
            let is_relay = relays[node as usize];
            if power != self.power[node as usize] || is_relay != self.relays[node as usize] {
                self.changes.push(PowerChange { tick, node, power, is_relay });
            }
        }
        self.power = powers;
        self.relays = relays;
        self.drawn_slot = None;
    }
}
