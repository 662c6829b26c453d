//! A deterministic discrete-event simulator for nodes that exchange messages.
//!
//! A [`node::Node`] only requests effects (send a message, set a timer, decide), and the
//! [`engine::Engine`] carries them out, applies the faults of the [`schedule`] and records every
//! event in the [`trace`]. One engine therefore runs every algorithm, and this crate depends on
//! none of them. Events are totally ordered and all randomness derives from the seed ([`rng`]), so
//! the same setup gives the same trace on every machine. Time is counted in ticks of one
//! microsecond.
//!
//! In this example, node 0 sends a value to node 1, which decides it after the network delay:
//!
//! ```
//! use bivouac_sim::byzantine_strategies::{Adversary, Strategy};
//! use bivouac_sim::engine::{Engine, Faults, Setup};
//! use bivouac_sim::fields::MessageKind;
//! use bivouac_sim::message_key::{MessageKey, StepKey};
//! use bivouac_sim::network::{Network, NetworkConfig};
//! use bivouac_sim::node::{Context, Message, Node};
//! use bivouac_sim::trace::{Record, Trace};
//! use bivouac_sim::{MILLISECOND, NodeId, Value};
//!
//! #[derive(Clone)]
//! struct Order(Value);
//!
//! impl Message for Order {
//!     fn key(&self) -> MessageKey {
//!         MessageKey::Step(StepKey { round: 1, phase: 1, from: 0 })
//!     }
//!     fn value(&self) -> Value {
//!         self.0
//!     }
//!     fn with_value(&self, value: Value) -> Self {
//!         Self(value)
//!     }
//! }
//!
//! struct Member(NodeId);
//!
//! impl Node for Member {
//!     type Message = Order;
//!
//!     fn kind_of(_: &Order) -> MessageKind {
//!         MessageKind::new("order")
//!     }
//!     fn start(&mut self, cx: &mut Context<Order>) {
//!         if self.0 == 0 {
//!             cx.send(1, Order(Value(1)));
//!         }
//!     }
//!     fn receive(&mut self, _from: NodeId, order: Order, cx: &mut Context<Order>) {
//!         cx.decide(order.0, 1);
//!     }
//! }
//!
//! let network = NetworkConfig {
//!     delay: 5 * MILLISECOND,
//!     jitter_pm: 0,
//!     loss: 0,
//!     miss: 0,
//!     fifo: false,
//!     messengers: None,
//!     regions: None,
//!     churn: None,
//!     validation: None,
//! };
//! let seed = 1;
//! let setup = Setup {
//!     network: Network::new(&network, 2, seed),
//!     trace: Trace::new(Record::Everything, 2),
//!     faults: Faults::default(),
//!     adversary: Adversary::new(vec![false; 2], Strategy::Honest, 2, seed),
//!     seed,
//!     limit: 100,
//!     until: None,
//!     rounds: 0,
//!     observer: None,
//!     source: None,
//!     supervisor: None,
//!     find_miner: None,
//! };
//! let mut engine = Engine::new(setup, vec![Member(0), Member(1)]);
//! while !engine.advance(100) {}
//! assert_eq!(engine.trace().tally().decisions, [None, Some((Value(1), 1))]);
//! assert_eq!(engine.now(), 5 * MILLISECOND);
//! ```

pub mod byzantine_strategies;
pub mod engine;
pub mod fields;
pub mod message_key;
pub mod network;
pub mod node;
pub mod omissions;
mod queue;
pub mod rng;
pub mod schedule;
pub mod sorting;
pub mod trace;

/// The id of a node. A run with `n` nodes uses the ids `0..n`.
pub type NodeId = u32;

/// Simulated time in whole ticks; one tick is one microsecond.
pub type Tick = u64;

/// The number of ticks in a millisecond. Reports and tables give times in milliseconds.
pub const MILLISECOND: Tick = 1_000;

/// Shares and probabilities are in millionths, so `MILLION` stands for 100 %.
pub const MILLION: u64 = 1_000_000;

/// A round number, starting at 1. The number 0 means that a message or decision has no round.
pub type Round = u16;

/// A value that nodes propose, send or decide, such as "attack" or "retreat", as an index into the
/// scenario's list of values. The numbers from 252 on are reserved for markers such as [`NOTHING`].
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Value(pub u8);

/// Marks a message whose sender has no value to propose, as in phase 2 of Ben-Or's algorithm.
pub const NO_PROPOSAL: Value = Value(254);

/// Marks a message or event that carries no value.
pub const NOTHING: Value = Value(255);

/// The value of a message that a faulty node has tampered with.
pub const TAMPERED: Value = Value(253);

/// The id of a subject: the payment, block or other item that a message or an event is about. The
/// protocol assigns these ids, and the engine only records them.
pub type SubjectId = u32;

/// The trace counts the values with an index below this limit in fixed-size arrays, for speed, and
/// higher ones in a map. Most runs have no higher values.
pub const VALUES_MAX: u8 = 8;

/// Converts ticks (microseconds) to milliseconds.
pub fn to_milliseconds(ticks: Tick) -> f64 {
    ticks as f64 / MILLISECOND as f64
}
