//! The parameters of the network.

use crate::{NodeId, Tick};

/// How messages travel, and how they get lost.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NetworkConfig {
    /// The travel time of a message, in ticks. On a circle this is the time along the diameter, and
    /// with regions the time of the slowest link.
    pub delay: Tick,
    /// The maximum random deviation from the delay, in thousandths: 100 means ±10 %.
    pub jitter_pm: u64,
    /// The probability that a message is lost, in millionths.
    pub loss: u64,
    /// The number of randomly chosen senders whose message each receiver misses in every phase.
    pub miss: u32,
    /// Whether messages on one link arrive in the order in which they were sent.
    pub fifo: bool,
    /// If set, the nodes lie on a circle and messengers carry their messages, as in the story of
    /// the Byzantine generals.
    pub messengers: Option<Messengers>,
    /// If set, the nodes are placed in regions, which determine the latency between them.
    pub regions: Option<Regions>,
    /// If set, nodes go offline and come back at random times.
    pub churn: Option<Churn>,
    /// If set, messages wait in an inbox while their receiver validates them.
    pub validation: Option<Validation>,
}

impl NetworkConfig {
    /// In lockstep, the length of a round in ticks: the longest travel time with jitter, and a
    /// margin of a twentieth of the delay. `None` without lockstep.
    pub fn round_ticks(&self) -> Option<Tick> {
        let mut latencies = self.regions.iter().flat_map(|regions| &regions.table);
        let has_jitter = latencies.all(|latency| matches!(latency, Latency::Fixed(_)));
        let slowest = self.delay + if has_jitter { self.delay * self.jitter_pm / 1_000 } else { 0 };
        (self.messengers == Some(Messengers::Lockstep)).then(|| slowest + (self.delay / 20).max(1))
    }
}

/// Where nodes are, and how long a message takes from one region to another.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Regions {
    /// The names of the regions.
    pub names: Vec<String>,
    /// The latencies as a square matrix in row-major order. The row is the sender's region, and the
    /// column the receiver's.
    pub table: Vec<Latency>,
    /// The index of each node's region, indexed by node id.
    pub of: Vec<u8>,
}

impl Regions {
    /// The latency from one node to another.
    pub fn latency_between(&self, from: NodeId, to: NodeId) -> Latency {
        let row = self.of[from as usize];
        let column = self.of[to as usize];
        self.table[usize::from(row) * self.names.len() + usize::from(column)]
    }
}

/// The distribution of a message's travel time between two regions.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Latency {
    /// A fixed number of ticks, to which the network adds jitter.
    Fixed(Tick),
    /// The round-trip time is normally distributed, and a message takes half of it.
    Normal {
        /// The mean round-trip time in milliseconds.
        mean: f64,
        /// The standard deviation of the round-trip time in milliseconds.
        sd: f64,
    },
    /// The round-trip time is `least + scale / Gamma(shape, 1)` milliseconds, and a message takes
    /// half of that.
    InverseGamma {
        /// The shape parameter of the gamma distribution.
        shape: f64,
        /// The minimum round-trip time in milliseconds.
        min: f64,
        /// The scale parameter in milliseconds.
        scale: f64,
    },
}

/// `Eq` is sound despite the floats, because no parameter is ever NaN.
impl Eq for Latency {}

/// A normally distributed time, in ticks.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Normal {
    /// The mean, in ticks.
    pub mean: Tick,
    /// The standard deviation, in ticks.
    pub sd: Tick,
}

/// Honest nodes go offline and come back at random times.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Churn {
    /// Extra time that each node stays online at the start of the run. If `None`, the run begins at
    /// a random point in each node's first online period.
    pub warm_up: Option<Normal>,
    /// The duration of each period in which a node is online.
    pub up: Normal,
    /// The duration of each period in which a node is offline.
    pub down: Normal,
}

/// How many messengers a node has for carrying its messages.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Messengers {
    /// Each node has one messenger, who carries one message at a time and must return before taking
    /// the next.
    Own,
    /// Every message has its own messenger, so a node's messages travel in parallel.
    Each,
    /// Like `Each`, in rounds of one fixed length; see [`NetworkConfig::round_ticks`].
    Lockstep,
}

/// How receivers check the signatures and the data of messages.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Validation {
    /// Whether receivers check signatures, and reject tampered or invalid messages.
    pub rejects: bool,
    /// Whether validation takes simulated time, during which later messages wait in the inbox.
    pub takes_time: bool,
}
