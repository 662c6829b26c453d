//! When nodes are offline: at random, or as listed.
//!
//! A node that is offline sends nothing and handles no message. Its timers and links stay.

use super::latency::normal_ticks;
use super::{Downtime, NetworkConfig, Normal};
use crate::rng::{Draws, Purpose};
use crate::{NodeId, Tick};

/// The most changes of one node. No run reaches this limit.
const STRETCHES_MAX: usize = 100_000;

/// When each node changes its state. It is online at first, then offline, and so on.
#[derive(Debug, Default)]
pub(super) struct Downtimes {
    changes: Vec<Vec<Tick>>,
}

impl Downtimes {
    /// The changes of a scenario's peers. Clients are always online. Faulty peers go offline only
    /// if listed.
    pub(super) fn new(
        network_config: &NetworkConfig,
        n: u32,
        faulty: &[NodeId],
        seed: u64,
    ) -> Self {
        let changes = match &network_config.downtime {
            Downtime::None => Vec::new(),
            Downtime::Listed(downtimes) => {
                let of = |node: NodeId| {
                    let own = downtimes.iter().filter(|(id, ..)| *id == node);
                    let mut ends: Vec<Tick> = own.flat_map(|&(_, from, to)| [from, to]).collect();
                    ends.sort_unstable();
                    ends
                };
                (0..n).map(of).collect()
            }
            Downtime::Random { after, up, down } => {
                let downtimes = |node| random((after, up, down), node, network_config.until, seed);
                let of = |node| if faulty.contains(&node) { Vec::new() } else { downtimes(node) };
                (0..n).map(of).collect()
            }
        };
        Self { changes }
    }

    /// Whether a node is online.
    pub(crate) fn online(&self, node: NodeId, now: Tick) -> bool {
        let changes = self.changes.get(node as usize);
        changes.is_none_or(|changes| {
            changes.partition_point(|&change| change <= now).is_multiple_of(2)
        })
    }

    /// Every change: when, which node, and whether it is online again.
    pub(super) fn all(&self) -> impl Iterator<Item = (Tick, NodeId, bool)> + '_ {
        self.changes.iter().enumerate().flat_map(|(node, changes)| {
            let change = move |(index, &tick): (usize, &Tick)| {
                (tick, node as NodeId, !index.is_multiple_of(2))
            };
            changes.iter().enumerate().map(change)
        })
    }

    /// From now on all nodes are online.
    pub(super) fn end(&mut self) {
        self.changes.clear();
    }
}

/// The changes of one node. Each state lasts for the absolute value of a normally distributed time.
fn random(
    (after, up, down): (&Normal, &Normal, &Normal),
    node: NodeId,
    until: Tick,
    seed: u64,
) -> Vec<Tick> {
    let mut draws = Draws::new(seed, Purpose::DOWNTIME, &[u64::from(node)]);
    let mut time = |&stretch: &Normal| normal_ticks(stretch, &mut draws).max(1);
    let mut changes = Vec::new();
    let mut now = time(after);
    while changes.len() < STRETCHES_MAX {
        now += time(if changes.len().is_multiple_of(2) { up } else { down });
        if now >= until {
            break;
        }
        changes.push(now);
    }
    changes
}
