//! The network: when a message departs and when it arrives. Only faults make it lose one.
//!
//! Nodes are equally far apart, or in regions. If messengers carry the messages, the nodes lie on a
//! circle, and the delay between two nodes is proportional to their distance. The time of each
//! message varies at random. It does not depend on its value.

mod config;

mod inbox;
pub mod latency;

pub mod topology;

use crate::message_key::MessageKey;
use crate::node::MessageMeta;
use crate::rng::{DrawState, Draws, Purpose, below, start_draw};
use crate::{NodeId, Tick, Value};
pub use config::{Churn, Latency, Messengers, NetworkConfig, Normal, Regions, Validation};

use inbox::Inboxes;
use std::collections::BTreeMap;

/// When a message departs and arrives. That is known when it is sent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Route {
    /// When it departs.
    pub departs: Tick,
    /// When it arrives, or would arrive.
    pub arrives: Tick,
    /// Whether it is lost.
    pub lost: bool,
}

/// The counters of draws about a message to a node.
#[inline]
pub(crate) fn counters(key: &MessageKey, to: NodeId) -> [u64; 3] {
    let [one, two] = key.counters();
    [one, two, u64::from(to)]
}

/// The network of a run.
#[derive(Debug)]
pub struct Network {
    seed: u64,
    /// The RNG stream of the jitter, before the counters of a message are mixed in.
    travel: DrawState,
    jitter_pm: u64,
    /// The time between two nodes, by the difference of their ids.
    base_delays: Vec<Tick>,
    regions: Option<Regions>,
    messengers: MessengerPool,
    inboxes: Option<Inboxes>,
    /// With FIFO links: when the last message from one node to another arrives.
    last_arrivals: Option<BTreeMap<(NodeId, NodeId), Tick>>,
}

impl Network {
    /// The network of `nodes` nodes at the start of a run.
    pub fn new(config: &NetworkConfig, nodes: u32, seed: u64) -> Self {
        let base_delays = match config.messengers {
            Some(_) => chords(nodes, config.delay),
            None => vec![config.delay; nodes as usize],
        };
        Self {
            seed,
            travel: start_draw(seed, Purpose::JITTER),
            jitter_pm: config.jitter_pm,
            base_delays,
            regions: config.regions.clone(),
            messengers: MessengerPool::new(config.messengers, nodes),
            inboxes: config.validation.map(|validation| Inboxes::new(seed, nodes, validation)),
            last_arrivals: config.fifo.then(BTreeMap::new),
        }
    }

    /// Whether messages wait in inboxes.
    pub fn has_inboxes(&self) -> bool {
        self.inboxes.is_some()
    }

    /// Whether its links are FIFO.
    pub(crate) fn is_fifo(&self) -> bool {
        self.last_arrivals.is_some()
    }

    /// How many ticks a message that would arrive at `arrives` waits for the earlier ones on its
    /// link. Later messages then wait for this one.
    pub(crate) fn wait_in_line(&mut self, from: NodeId, to: NodeId, arrives: Tick) -> Tick {
        let Some(last_arrivals) = &mut self.last_arrivals else { return 0 };
        let last = last_arrivals.entry((from, to)).or_default();
        *last = arrives.max(*last + 1);
        *last - arrives
    }

    /// Puts a message into its receiver's inbox. Returns when the receiver has handled it.
    pub fn enqueue(&mut self, now: Tick, key: &MessageKey, to: NodeId, meta: &MessageMeta) -> Tick {
        self.inboxes.as_mut().map_or(now, |it| it.enqueue(now, to, meta, counters(key, to)))
    }

    /// Whether a receiver rejects a message whose value is `says`.
    pub fn rejects(&self, meta: &MessageMeta, says: Value) -> bool {
        self.inboxes.as_ref().is_some_and(|inboxes| inboxes.rejects(meta, says))
    }

    /// The route of a message that is sent at `now`. It occupies the messenger of its sender.
    pub fn route_message(&mut self, now: Tick, key: &MessageKey, to: NodeId) -> Route {
        let travel_time = self.travel_time(key.sender(), to, &counters(key, to)).max(1);
        let departs = self.messengers.dispatch(key.sender(), now, travel_time);
        Route { departs, arrives: departs + travel_time, lost: false }
    }

    fn travel_time(&self, from: NodeId, to: NodeId, counters: &[u64]) -> Tick {
        let usual = match self.regions.as_ref().map(|regions| regions.between(from, to)) {
            None => self.base_delays[from.abs_diff(to) as usize],
            Some(Latency::Fixed(ticks)) => ticks,
            Some(random) => {
                return random.sample(&mut Draws::new(self.seed, Purpose::LATENCY, counters));
            }
        };
        if self.jitter_pm == 0 {
            return usual;
        }
        let bits = self.travel.by(counters).bits();
        usual * (1_000 - self.jitter_pm + below(2 * self.jitter_pm + 1, bits)) / 1_000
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
    /// One for each message.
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
