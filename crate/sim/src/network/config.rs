//! The network between peers: their places and bandwidths, when they are offline, and a partition.
//! The parameters of distributions are whole numbers of millionths.

use crate::{NodeId, Tick};

/// The network between peers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NetworkConfig {
    /// Where the nodes are; `None` if all are equally far apart.
    pub places: Option<Locations>,
    /// How fast their lines are.
    pub bandwidth: Bandwidth,
    /// What receivers do with messages that carry data.
    pub validation: Validation,
    /// Whether messages are signed, so that receivers notice a changed one.
    pub signed: bool,
    /// When peers are offline.
    pub downtime: Downtime,
    /// The partition, if there is one.
    pub partition: Option<Partition>,
    /// The tick up to which downtimes are drawn.
    pub until: Tick,
}

/// Where nodes are and how long a round trip takes between any two places.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Locations {
    /// The names of the places.
    pub names: Vec<String>,
    /// The round trip between each two places, row by row.
    pub matrix: Vec<RoundTrip>,
    /// The place of each node.
    pub of: Vec<u8>,
}

impl Locations {
    /// The distribution of the round trip between two nodes.
    pub fn between(&self, one: NodeId, two: NodeId) -> &RoundTrip {
        let (row, column) = (self.of[one as usize], self.of[two as usize]);
        &self.matrix[usize::from(row) * self.names.len() + usize::from(column)]
    }

    /// All round trips.
    pub fn trips(&self) -> impl Iterator<Item = &RoundTrip> {
        self.matrix.iter()
    }
}

/// The distribution of a round trip, in millionths of a millisecond; shapes in millionths.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RoundTrip {
    /// Normally distributed.
    Normal {
        /// The mean.
        mean_e6: u64,
        /// The standard deviation.
        sd_e6: u64,
    },
    /// `loc + scale / Gamma(shape, 1)`.
    InverseGamma {
        /// The shape.
        shape_e6: u64,
        /// The least value.
        loc_e6: u64,
        /// The scale.
        scale_e6: u64,
    },
}

/// How fast lines are.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Bandwidth {
    /// The size of a message does not matter.
    Free,
    /// Each node has its own speed in each direction, in mebibits a second, normally distributed.
    Lines {
        /// The mean.
        mean: u32,
        /// The standard deviation.
        sd: u32,
    },
}

/// A normally distributed time, in ticks.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Normal {
    /// The mean.
    pub mean: Tick,
    /// The standard deviation.
    pub sd: Tick,
}

/// When peers are offline.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Downtime {
    /// Never.
    None,
    /// At random times.
    Random {
        /// How much longer a peer is online at the start.
        after: Normal,
        /// How long it is online.
        up: Normal,
        /// How long it is offline.
        down: Normal,
    },
    /// As listed: the peer, the first tick offline, and the tick at which it is back.
    Listed(Vec<(NodeId, Tick, Tick)>),
}

/// A partition: no message passes between these peers and the others for a while.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Partition {
    /// The ids of one side, ascending.
    pub peers: Vec<NodeId>,
    /// From when.
    pub from: Tick,
    /// To when.
    pub to: Tick,
}

impl Partition {
    /// Whether it separates two nodes at a moment.
    pub fn separates(&self, one: NodeId, two: NodeId, now: Tick) -> bool {
        let side = |node: NodeId| self.peers.binary_search(&node).is_ok();
        (self.from..self.to).contains(&now) && side(one) != side(two)
    }
}

/// How messages travel.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Channels {
    /// Who carries them between nodes on a circle; `None` for peers, whose messages need
    /// nobody.
    pub messengers: Option<Messengers>,
    /// How long a message takes, in ticks. On a circle this is the time for the way
    /// across it.
    pub delay: Tick,
    /// How much a message may be faster or slower, per mille.
    pub jitter_pm: u64,
    /// The probability that a message is lost, per mille.
    pub loss_pm: u64,
    /// How many messages of a phase never reach a receiver.
    pub miss: u32,
    /// The tick at which everybody stops waiting, if there is one.
    pub timeout: Option<Tick>,
}

/// Who carries the messages of nodes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Messengers {
    /// One messenger for each node. He carries one message at a time and comes back.
    Own,
    /// One messenger for each message.
    Each,
}

/// What receivers do with messages that carry data.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Validation {
    /// They check them, which takes time, and reject invalid ones.
    On,
    /// They check them, which takes time, but reject none.
    Off,
    /// They do not check them.
    Skip,
}
