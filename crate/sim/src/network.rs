//! The network: when a message departs and when it arrives. Only faults make it lose one.
//!
//! Nodes with messengers lie on a circle, so a message takes as long as the
//! straight line between two nodes. Peers are equally far apart, or have places with their own
//! distances. The time of each message varies at random. It may depend on the size of the message,
//! but not on its value.

mod config;

mod inbox;
pub mod latency;

pub mod topology;

use crate::message_key::MessageKey;
use crate::node::MessageMeta;
use crate::rng::{DrawState, Draws, Purpose, below, start_draw};
use crate::{NodeId, Tick, Value};
pub use config::{
    Bandwidth, Channels, Downtime, Locations, Messengers, NetworkConfig, Normal, Partition,
    RoundTrip, Validation,
};

use inbox::Inboxes;

/// The way of a message. It is known when the message is sent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Route {
    /// When it departs.
    pub departs: Tick,
    /// When it arrives, or would arrive.
    pub arrives: Tick,
    /// Whether it is lost.
    pub lost: bool,
}

/// The sender and receiver of a message in the network, and its size. With several instances, nodes
/// may have other ids in an instance, and the same key occurs in each of them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Transfer {
    /// The sender.
    pub from: NodeId,
    /// The receiver.
    pub to: NodeId,
    /// Its size in bytes.
    pub bytes: u32,
    /// The number of its instance; 0 if there is only one.
    pub instance: u64,
}

impl Transfer {
    /// The counters of draws about its message, and how many of them are used.
    #[inline]
    pub(crate) fn counters(&self, key: &MessageKey, to: NodeId) -> ([u64; 4], usize) {
        let [one, two] = key.counters();
        ([one, two, u64::from(to), self.instance], if self.instance == 0 { 3 } else { 4 })
    }
}

/// The network of a run.
#[derive(Debug)]
pub struct Network {
    seed: u64,
    /// The draw of the time of a message, without its counters.
    travel: DrawState,
    jitter_pm: u64,

    /// The time between two nodes, by the difference of their ids.
    base_delays: Vec<Tick>,
    messengers: MessengerPool,
    peers: Option<PeerNetwork>,
}

/// What only networks between peers have.
#[derive(Debug)]
struct PeerNetwork {
    places: Option<Locations>,
    inboxes: Inboxes,
}

impl Network {
    /// The network at the start: of `nodes` nodes, of which the first `n` are no clients.
    pub fn new(
        network: &Channels,
        peers: Option<&NetworkConfig>,
        (n, nodes): (u32, u32),

        seed: u64,
    ) -> Self {
        let base_delays = match network.messengers {
            Some(_) => chords(n, network.delay),
            None => vec![network.delay; nodes as usize],
        };
        Self {
            seed,
            travel: start_draw(seed, Purpose::JITTER),
            jitter_pm: network.jitter_pm,

            base_delays,
            messengers: MessengerPool::new(network.messengers, n),
            peers: peers.map(|peers| PeerNetwork {
                places: peers.places.clone(),
                inboxes: Inboxes::new(
                    seed,
                    nodes,
                    &peers.bandwidth,
                    (peers.validation, peers.signed),
                ),
            }),
        }
    }

    /// Whether messages wait in inboxes.
    pub fn has_inboxes(&self) -> bool {
        self.peers.is_some()
    }

    /// Puts a message into its receiver's inbox. Returns when the receiver has handled it.
    pub fn enqueue(&mut self, now: Tick, key: &MessageKey, to: NodeId, meta: &MessageMeta) -> Tick {
        let [one, two] = key.counters();
        self.peers
            .as_mut()
            .map_or(now, |peers| peers.inboxes.enqueue(now, to, meta, [one, two, u64::from(to)]))
    }

    /// Whether receivers check messages.
    pub fn validates(&self) -> bool {
        self.peers.as_ref().is_some_and(|peers| peers.inboxes.validates())
    }

    /// Whether a receiver rejects a message.
    pub fn rejects(&self, meta: &MessageMeta, says: Value) -> bool {
        self.peers.as_ref().is_some_and(|peers| peers.inboxes.rejects(meta, says))
    }

    /// Sends a message and returns its way.
    pub fn route_message(
        &mut self,
        now: Tick,
        key: &MessageKey,
        to: NodeId,
        transfer: &Transfer,
    ) -> Route {
        let (counters, length) = transfer.counters(key, to);
        let counters = &counters[..length];
        let travel_time =
            self.travel_time(transfer.from, transfer.to, counters) + self.upload(transfer);
        let departs = self.messengers.dispatch(transfer.from, now, travel_time);
        Route { departs, arrives: departs + travel_time, lost: false }
    }

    fn upload(&self, transfer: &Transfer) -> Tick {
        self.peers.as_ref().map_or(0, |peers| peers.inboxes.upload(transfer.from, transfer.bytes))
    }

    /// How long a message takes, at least one tick.
    fn travel_time(&self, from: NodeId, to: NodeId, counters: &[u64]) -> Tick {
        if let Some(places) = self.peers.as_ref().and_then(|peers| peers.places.as_ref()) {
            let mut draws = Draws::new(self.seed, Purpose::LATENCY, counters);
            return latency::one_way(places, from, to, &mut draws).max(1);
        }
        let base_delays = self.base_delays[from.abs_diff(to) as usize];
        if self.jitter_pm == 0 {
            return base_delays.max(1);
        }
        let bits = self.travel.by(counters).bits();
        let per_mille = 1_000 - self.jitter_pm + below(2 * self.jitter_pm + 1, bits);
        (base_delays * per_mille / 1_000).max(1)
    }
}

/// The times between nodes on a circle whose diameter takes `across` ticks, by how many nodes they
/// are apart. The sine is that of libm, so it is the same on every machine.
fn chords(n: u32, across: Tick) -> Vec<Tick> {
    (0..n)
        .map(|apart| {
            let angle = std::f64::consts::PI * f64::from(apart) / f64::from(n);
            libm::round(libm::sin(angle) * across as f64) as Tick
        })
        .collect()
}

/// The messengers of all nodes.
#[derive(Debug)]
pub(crate) enum MessengerPool {
    /// One for each node, with the time when he is back.
    Own(Vec<Tick>),
    /// One for each message. Peers need no messenger.
    Each,
}

impl MessengerPool {
    /// All messengers are at home.
    pub(crate) fn new(messengers: Option<Messengers>, n: u32) -> Self {
        match messengers {
            Some(Messengers::Own) => Self::Own(vec![0; n as usize]),
            Some(Messengers::Each) | None => Self::Each,
        }
    }

    /// When a message of `from` departs. A node's only messenger carries one message at a time
    /// and comes back before he takes the next one.
    pub(crate) fn dispatch(&mut self, from: NodeId, now: Tick, travel_time: Tick) -> Tick {
        match self {
            Self::Own(back) => {
                let departs = now.max(back[from as usize]);
                back[from as usize] = departs + 2 * travel_time;
                departs
            }
            Self::Each => now,
        }
    }
}
