//! The key of a message. No other message from the same sender to the same receiver has that key.
//!
//! The fault schedule and all random draws about a message use it.

use crate::{NodeId, Round};

/// The key of a message. Its kind depends on the protocol.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum MessageKey {
    /// The nodes that relayed a report, up to the sender.
    Path(Path),
    /// The round and phase of a message, and its sender.
    Step(StepKey),
    /// The number of a message among those of its sender.
    Sequence(SequenceKey),
}

/// The index of a message among those of its sender.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct SequenceKey {
    /// The sender.
    pub from: NodeId,
    /// How many messages the sender sent before.
    pub sequence: u32,
    /// How many times its content has been sent on, this time included.
    pub hop: Round,
    /// Which copy it is, and how many there are: the same content is sent to several nodes at once.
    pub copy: (u8, u8),
}

/// The round and phase of a message, and its sender.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct StepKey {
    /// The round, the first being 1.
    pub round: Round,
    /// The phase within the round, the first being 1.
    pub phase: u8,
    /// The sender.
    pub from: NodeId,
}

impl MessageKey {
    /// Who sends the message.
    pub fn sender(&self) -> NodeId {
        match self {
            Self::Path(path) => path.sender(),
            Self::Step(step) => step.from,
            Self::Sequence(sequence) => sequence.from,
        }
    }

    /// The round of the message.
    pub fn round(&self) -> Round {
        match self {
            Self::Path(path) => path.round(),
            Self::Step(step) => step.round,
            Self::Sequence(sequence) => sequence.hop,
        }
    }

    /// The phase of the message within its round; 1 where rounds have but one.
    pub fn phase(&self) -> u8 {
        match self {
            Self::Path(_) | Self::Sequence(_) => 1,
            Self::Step(step) => step.phase,
        }
    }

    /// The nodes of a path; none for other messages.
    pub fn hops(&self) -> &[u16] {
        match self {
            Self::Path(path) => path.hops(),
            Self::Step(_) | Self::Sequence(_) => &[],
        }
    }

    /// The key as two counters of a random draw. Equal keys have equal counters.
    pub fn counters(&self) -> [u64; 2] {
        match self {
            Self::Path(path) => path.counters(),
            Self::Step(step) => {
                [u64::from(step.from), (u64::from(step.round) << 8) | u64::from(step.phase)]
            }
            Self::Sequence(sequence) => [u64::from(sequence.from), u64::from(sequence.sequence)],
        }
    }
}

/// The longest path. Runs with a million messages have paths of up to nine nodes.
pub const HOPS_MAX: usize = 12;

/// The bits of a node id up to [`Path::HOP_MAX`].
const HOP_BITS: u32 = 10;

/// Between one and [`HOPS_MAX`] different nodes; the last is the sender.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Path {
    hops: [u16; HOPS_MAX],
    len: u8,
}

impl Path {
    /// The greatest node id that a path can name.
    pub const HOP_MAX: u16 = 1_023;

    /// The path of a message that starts at `origin` and has not been relayed.
    pub fn from_origin(origin: NodeId) -> Self {
        Self { hops: [0; HOPS_MAX], len: 0 }.then(origin)
    }

    /// This path, relayed by `node`.
    #[must_use]
    pub fn then(mut self, node: NodeId) -> Self {
        self.hops[usize::from(self.len)] = node as u16;
        self.len += 1;
        self
    }

    /// The nodes in order, the origin first.
    pub fn hops(&self) -> &[u16] {
        &self.hops[..usize::from(self.len)]
    }

    /// How many nodes it has. This is also the round of its message.
    pub fn round(&self) -> Round {
        Round::from(self.len)
    }

    /// The node that sends along this path.
    pub fn sender(&self) -> NodeId {
        NodeId::from(self.hops[usize::from(self.len) - 1])
    }

    /// Whether `node` is on the path.
    pub fn passes(&self, node: NodeId) -> bool {
        self.hops().iter().any(|&hop| NodeId::from(hop) == node)
    }

    /// The path as two counters of a random draw. Equal paths have equal counters.
    pub fn counters(&self) -> [u64; 2] {
        let pack =
            |part: &[u16]| part.iter().fold(0, |word, &hop| (word << HOP_BITS) | u64::from(hop));
        let (head, tail) = self.hops().split_at(self.hops().len().min(HOPS_MAX / 2));
        [(u64::from(self.len) << 60) | pack(head), pack(tail)]
    }
}
