//! The parameters of the network.

use crate::{NodeId, Tick};

/// How messages travel, and how they get lost.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NetworkConfig {
    /// How long a message takes, in ticks. On a circle this is the time for the way across it; with
    /// regions, the time of their slowest link.
    pub delay: Tick,
    /// How much a message may be faster or slower, per mille.
    pub jitter_pm: u64,
    /// The probability that a message is lost, in millionths.
    pub loss: u64,
    /// How many messages of a phase never reach a receiver.
    pub miss: u32,
    /// Whether messages on one link arrive in the order in which they were sent.
    pub fifo: bool,
    /// Who carries messages between nodes on a circle; `None` if they need nobody.
    pub messengers: Option<Messengers>,
    /// Where the nodes are; `None` if that does not matter.
    pub regions: Option<Regions>,
    /// When nodes are offline; `None` for never.
    pub churn: Option<Churn>,
    /// What receivers check, if messages wait in inboxes.
    pub validation: Option<Validation>,
}

/// Where nodes are, and how long a message takes from one region to another.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Regions {
    /// The names of the regions.
    pub names: Vec<String>,
    /// The latency from each region to each, row by row.
    pub table: Vec<Latency>,
    /// The region of each node.
    pub of: Vec<u8>,
}

impl Regions {
    /// The latency from one node to another.
    pub fn between(&self, from: NodeId, to: NodeId) -> Latency {
        let row = self.of[from as usize];
        let column = self.of[to as usize];
        self.table[usize::from(row) * self.names.len() + usize::from(column)]
    }
}

/// How long a message takes.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Latency {
    /// This many ticks, with jitter.
    Fixed(Tick),
    /// Half of a round trip that is normally distributed, in milliseconds.
    Normal {
        /// The mean.
        mean: f64,
        /// The standard deviation.
        sd: f64,
    },
    /// Half of a round trip of `least + scale / Gamma(shape, 1)` milliseconds.
    InverseGamma {
        /// The shape.
        shape: f64,
        /// The least value.
        least: f64,
        /// The scale.
        scale: f64,
    },
}

/// No parameter is NaN.
impl Eq for Latency {}

/// A normally distributed time, in ticks.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Normal {
    /// The mean.
    pub mean: Tick,
    /// The standard deviation.
    pub sd: Tick,
}

/// Honest nodes go offline and come back at random times.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Churn {
    /// How much longer a node is online at the start. Without it, a run begins at a random moment
    /// of each node's first time online.
    pub warm_up: Option<Normal>,
    /// How long it is online.
    pub up: Normal,
    /// How long it is offline.
    pub down: Normal,
}

/// Who carries the messages of nodes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Messengers {
    /// One messenger for each node. He carries one message at a time and comes back.
    Own,
    /// One messenger for each message.
    Each,
}

/// How receivers check the signatures and the data of messages.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Validation {
    /// Whether they check signatures, and reject what is changed or invalid.
    pub rejects: bool,
    /// Whether checks take time.
    pub takes_time: bool,
}
