//! Omission faults that follow from a rule: random loss, missed messages, a partition for some
//! time, and downtimes. The engine applies them together with the fault schedule.
//!
//! A node that is offline sends nothing and handles no message. Its timers and links stay.

use crate::message_key::MessageKey;
use crate::network::latency::normal_ticks;
use crate::network::{Channels, Downtime, NetworkConfig, Normal, Partition, Transfer};
use crate::rng::{Draws, Purpose, below, draw};
use crate::{NodeId, Tick};

/// The most changes of one node. No run reaches this limit.
const STRETCHES_MAX: usize = 100_000;

/// The omission faults of a run.
#[derive(Debug, Default)]
pub struct Omissions {
    seed: u64,
    n: u32,
    loss_pm: u64,
    miss: u32,
    pub(crate) partition: Option<Partition>,
    /// When each node changes its state. It is online at first, then offline, and so on.
    changes: Vec<Vec<Tick>>,
}

impl Omissions {
    /// The faults among `n` nodes, clients not counted.
    pub fn new(
        channels: &Channels,
        peers: Option<&NetworkConfig>,
        n: u32,
        faulty: &[NodeId],
        seed: u64,
    ) -> Self {
        Self {
            seed,
            n,
            loss_pm: channels.loss_pm,
            miss: channels.miss,
            partition: peers.and_then(|peers| peers.partition.clone()),
            changes: peers.map_or_else(Vec::new, |peers| downtimes(peers, n, faulty, seed)),
        }
    }

    /// Whether a message that is sent now is lost. `to` is its receiver's id in the instance.
    #[inline]
    pub(crate) fn drops(
        &self,
        now: Tick,
        key: &MessageKey,
        to: NodeId,
        transfer: &Transfer,
    ) -> bool {
        let by_chance = || {
            let (counters, length) = transfer.counters(key, to);
            below(1_000, draw(self.seed, Purpose::LOSS, &counters[..length])) < self.loss_pm
        };
        (self.loss_pm > 0 && by_chance())
            || self
                .partition
                .as_ref()
                .is_some_and(|it| it.separates(transfer.from, transfer.to, now))
            || self.misses(key, to)
    }

    /// Whether the message is one of the `miss` messages that never reach `to` in its phase. Their
    /// senders are drawn for each receiver, round and phase (Floyd's sampling).
    pub fn misses(&self, key: &MessageKey, to: NodeId) -> bool {
        if self.miss == 0 {
            return false;
        }
        let index = [u64::from(to), u64::from(key.round()), u64::from(key.phase())];
        let mut missed: Vec<u64> = Vec::with_capacity(self.miss as usize);
        for last in u64::from(self.n - self.miss)..u64::from(self.n) {
            let [to, round, phase] = index;
            let bits = draw(self.seed, Purpose::MISS, &[to, round, phase, last]);
            let sender = below(last + 1, bits);
            missed.push(if missed.contains(&sender) { last } else { sender });
        }
        missed.contains(&u64::from(key.sender()))
    }

    /// Whether a node is online.
    pub fn online(&self, node: NodeId, now: Tick) -> bool {
        let changes = self.changes.get(node as usize);
        changes.is_none_or(|changes| {
            changes.partition_point(|&change| change <= now).is_multiple_of(2)
        })
    }

    /// Every change: when, which node, and whether it is online again.
    pub(crate) fn changes(&self) -> impl Iterator<Item = (Tick, NodeId, bool)> + '_ {
        self.changes.iter().enumerate().flat_map(|(node, changes)| {
            let change = move |(index, &tick): (usize, &Tick)| {
                (tick, node as NodeId, !index.is_multiple_of(2))
            };
            changes.iter().enumerate().map(change)
        })
    }
}

/// The changes of a scenario's peers. Clients are always online. Faulty peers go offline only
/// if listed.
fn downtimes(
    network_config: &NetworkConfig,
    n: u32,
    faulty: &[NodeId],
    seed: u64,
) -> Vec<Vec<Tick>> {
    match &network_config.downtime {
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
