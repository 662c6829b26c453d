//! The simulation of nodes that send messages to each other. Nodes ask, the engine acts, and all
//! events have one total order.
//!
//! Nothing here depends on a protocol.

pub mod adversary;
pub mod engine;
pub mod fields;
pub mod message_key;
pub mod network;
pub mod node;
pub mod omissions;
mod queue;
pub mod rng;
pub mod schedule;
pub mod trace;

/// A node: `0..n`.
pub type NodeId = u32;

/// Simulated time in whole ticks; one tick is one microsecond.
pub type Tick = u64;

/// The ticks of a millisecond. Reports and tables have milliseconds.
pub const MILLISECOND: Tick = 1_000;

/// A share or a probability is a number of millionths. This is 1.
pub const MILLION: u64 = 1_000_000;

/// The round of a message or a decision, the first being 1; 0 where there is none.
pub type Round = u16;

/// The value of a message or a node, by number.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Value(pub u8);

/// No proposal: the sender has no value to propose.
pub const NO_PROPOSAL: Value = Value(254);

/// The value of a message that carries none.
pub const NOTHING: Value = Value(255);

/// The value of a message that a faulty node has tampered with.
pub const TAMPERED: Value = Value(253);

/// The subject that a message or an event is about, by number.
pub type SubjectId = u32;

/// The most values that are counted in arrays. Most runs have no others.
pub const VALUES_MAX: u8 = 8;

/// A time in milliseconds.
pub fn milliseconds(ticks: Tick) -> f64 {
    ticks as f64 / MILLISECOND as f64
}
