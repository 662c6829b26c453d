//! The simulation of nodes that send messages to each other. Nodes ask, the engine acts, and all
//! events have one total order.
//!
//! Nothing here depends on a protocol.

pub(crate) mod adversary;
pub(crate) mod engine;
pub(crate) mod fields;
pub(crate) mod ledger;
pub(crate) mod message_key;
pub(crate) mod network;
pub(crate) mod node;
pub(crate) mod path;
pub(crate) mod queue;
pub(crate) mod rng;
pub(crate) mod schedule;
