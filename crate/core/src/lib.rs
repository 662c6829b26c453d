//! Deterministic simulation of distributed agreement: a scenario in, a trace out.
//!
//! A scenario, its seed included, determines the trace byte for byte, on every machine. Nothing
//! here reads a clock, a file or the order of a hash map.
//!
//! ```
//! let run = bivouac::Run::begin("v=1&alg=om&n=4&m=1&bad=2").unwrap().finish();
//! let report = run.report();
//! assert_eq!(report.messages.sent, 9);
//! assert_eq!(report.decisions, [None, Some("a"), Some("a"), Some("a")]);
//! ```

pub mod analysis;
mod describe;
mod protocol;
pub mod protocols;
pub mod questions;
mod request;
mod run;
pub mod scenario;
mod simulation;
mod terms;
pub mod trace;
#[cfg(feature = "types")]
pub mod types;

pub use analysis::conditions::Condition;
pub use analysis::forecast::{
    Forecast, HeardCounts, LoyalDecisions, PathMessage, PathMessages, path_messages,
};
pub use analysis::measures::{MEASURES, Measure};
pub use analysis::moment::{
    Count, Level, LineMoment, ProgramCall, Reply, ReportTree, Tally, Variable,
};
pub use analysis::report::{
    Answer, Counts, Generals, InstanceReport, InterventionReport, NodeReport, Output, Pair,
    Printed, Report, RunFault, Verdict,
};
pub use analysis::{checks, map, search, sweep};
pub use describe::{Description, describe};
pub use protocol::{Algorithm, AlgorithmStep, Analyses, RunTraits, Speed, ValidDecision};
pub use request::Request;
pub use run::{Progress, Run};
pub use scenario::preview::{Cost, Nearest, Preview, Valid, preview};
pub use scenario::{InputError, Notice, Scenario, Source, TEXT_MAX};
pub use simulation::adversary::Adversary;
pub use simulation::engine::{
    AnyNodes, Engine, Input, Instance, Interventions, Nodes, Observation, Observer, World,
};
pub use simulation::fields::{Fields, MessageKind};
pub use simulation::ledger::{Block, BlockId, GENESIS, Item, ItemId, Payment};
pub use simulation::message_key::{MessageKey, SequenceKey, Step};
pub use simulation::network::{Network, Route, Transfer, topology};
pub use simulation::node::{
    Context, Effect, Message, MessageMeta, MessageView, Node, NodeEvent, NodeEventKind, Randomness,
    Timer, Validated,
};
pub use simulation::path::Path;
pub use simulation::rng::{Draws, Purpose, Stream, below, draw};
pub use terms::{
    ATTACK, Alphabet, MAJOR_VERSION, NO_PROPOSAL, NOTHING, NodeId, RETREAT, Round, SubjectId,
    TAMPERED, Tick, VALUES_MAX, Value,
};
