//! The Bivouac library: deterministic simulation of consensus algorithms. This crate holds the list
//! of all protocols, answers the [`questions`] of lessons, draws their [`exercises`], and
//! re-exports what the CLI and the page need from the other crates.
//!
//! A scenario, its seed included, determines the trace byte for byte, on every machine. Nothing
//! here reads a clock, a file or the order of a hash map.
//!
//! Long work is done a little at a time. A run, a check, the grading of an assignment and a
//! lesson's question each have a method `advance` that does a limited amount of work, so the caller
//! can show progress or cancel between calls. No result depends on that amount or on the number of
//! threads.
//!
//! ```
//! use bivouac::{REGISTRY, Run};
//!
//! let run = Run::start_from_text(&REGISTRY, "v=2&alg=om&n=4&m=1&faulty=2").unwrap().finish();
//! let report = run.report();
//! assert_eq!(report.messages.sent, 9);
//! assert_eq!(report.decisions[1].as_deref(), Some("a"));
//! ```

mod describe;
pub mod edge_list;
pub mod exercises;
pub mod questions;
mod registry;
mod request;
#[cfg(feature = "types")]
pub mod types;

pub use bivouac_protocol::limit::Limit;
pub use bivouac_protocol::monitor::Verdict;
pub use bivouac_protocol::preview::{Preview, preview};
pub use bivouac_protocol::report::{FaultReport, Measure, NodeReport, RunReport};
pub use bivouac_protocol::rewriting::{plain_text, with_constants};
pub use bivouac_protocol::run::{Run, too_large_for_engine};
pub use bivouac_protocol::theorem::conditions;
pub use bivouac_protocol::violation::{NodeFields, RunEnd, Violation, ViolationReason};
pub use bivouac_protocol::{Family, MAJOR_VERSION, Registry, Scenario};
pub use bivouac_scenario::{ATTACK, InputError, Notice, Source, TEXT_MAX};
pub use bivouac_sim::fields::MessageKind;
pub use bivouac_sim::message_key::{MessageKey, Path, StepKey};
pub use bivouac_sim::network::{Network, Route, topology};
pub use bivouac_sim::node::{Context, Effect, Message, Node, Randomness};
pub use bivouac_sim::omissions::Omissions;
pub use bivouac_sim::rng::{Draws, Purpose, below, draw};
pub use bivouac_sim::{NodeId, Tick, Value, to_milliseconds};
pub use describe::{Description, describe};
pub use registry::{REGISTRY, REGISTRY_WITHOUT_PROGRAMS};
pub use request::Request;

pub use bivouac_algorithms::{ben_or, generals, gossip, lottery, neighbours};
pub use bivouac_checker::{self as check, assignment};
pub use bivouac_programs as programs;
pub use bivouac_protocol::rounding;
pub use bivouac_sweep as sweep;

/// Parsing and validation of scenarios.
pub mod scenario {
    pub use bivouac_protocol::cost;
    pub use bivouac_protocol::scenario::{ParseResult, Scenario};
    pub use bivouac_scenario::*;
    pub use bivouac_sim::schedule::{
        Action, MessageFault, MessageFilter, MessageId, ScheduleEntry, Selector,
    };
}

/// The trace of a run, and its encoding as a buffer for the page.
pub mod trace {
    pub use bivouac_protocol::encode;
    pub use bivouac_sim::trace::*;
}
