//! What all algorithms share: the trait [`Protocol`], the [`Scenario`], properties and their
//! monitor, runs and reports. This crate imports no algorithm. The caller lists its protocols in a
//! [`Registry`], and each protocol adds its own [`Extension`] to a report.
//!
//! A [monitor](monitor::Monitor) judges each state of a run. Here two nodes decide differently:
//!
//! ```
//! use bivouac_protocol::monitor::{Monitor, Property, Verdict};
//! use bivouac_protocol::properties::{FaultStatus, Nodes};
//! use bivouac_sim::Value;
//!
//! let agreement = Property::always("agreement", "agreement", |nodes: &Nodes<Value>, is_over| {
//!     nodes.agreement(is_over, &|value| value.0.to_string())
//! });
//! let mut monitor = Monitor::new(vec![agreement]);
//! let mut nodes = Nodes {
//!     roles: vec![FaultStatus::Correct; 2],
//!     values: vec![Some(Value(0)), None],
//!     has_commander: false,
//! };
//! monitor.observe(10, &nodes, None);
//! assert_eq!(monitor.judgement.verdicts["agreement"], Verdict::Open);
//!
//! nodes.values[1] = Some(Value(1));
//! monitor.observe(20, &nodes, None);
//! assert_eq!(monitor.judgement.verdicts["agreement"], Verdict::Violated);
//! assert_eq!(monitor.judgement.failure().unwrap().tick, 20);
//! ```

mod algorithm;
pub mod assumptions;
pub mod conditions;
pub mod cost;
pub mod encode;
pub mod limit;
pub mod monitor;
mod partitions;
pub mod preview;
pub mod properties;
mod registry;
pub mod report;
pub mod rounding;
pub mod run;
pub mod run_result;
pub mod scenario;
pub mod violation;

pub use algorithm::{Algorithm, AlgorithmStep, Family, OF_A_MESSAGE, STEP, Speed};
pub use registry::Registry;
pub use report::ProtocolReport;
pub use run::{EngineRun, ProtocolRun, TracedRun};
pub use scenario::Scenario;

use crate::assumptions::RunFaults;
use crate::conditions::Condition;
use crate::cost::Cost;
use crate::monitor::PropertyInfo;
use crate::run_result::RunResult;
use bivouac_scenario::params::Param;
use bivouac_scenario::{Allowed, Extension, Notice, ParamReader, ValueName};
use bivouac_sim::message_key::MessageKey;
use bivouac_sim::trace::{Record, RoundSpan, Trace};
use bivouac_sim::{NodeId, Value};
use std::any::Any;
use std::fmt;
use std::sync::Arc;

/// The major version of Bivouac. From 1.0 on, results change only together with it.
pub const MAJOR_VERSION: u32 = match u32::from_str_radix(env!("CARGO_PKG_VERSION_MAJOR"), 10) {
    Ok(version) => version,
    Err(_) => panic!("Cargo's versions are numbers"),
};

/// The clients of a run. Their ids follow those of the nodes.
#[derive(Clone, Copy, Debug, Default)]
pub struct Clients {
    /// How many there are.
    pub count: u32,
    /// To how many nodes each is linked at most; 0 if clients are no part of the graph.
    pub links: u32,
}

/// A protocol. Its methods are called only with scenarios that name this protocol.
pub trait Protocol: Sync {
    /// Its name and all else that is the same for every scenario.
    fn algorithm(&self) -> &'static Algorithm;

    /// Its parameters, beside those that every scenario has. `n` and `until` must be among
    /// them. Nodes have inputs only with `groups::INPUTS`, and lie only with `groups::strategy`.
    fn params(&self) -> Vec<Param>;

    /// Reads its parameters. It reports an error to `reader` for each value that the table of
    /// parameters allows, but that is invalid for `members`, such as `f >= n`.
    fn configure(&self, reader: &mut ParamReader, members: &Members) -> Config;

    /// The properties by which [`TracedRun::judge`] judges the run, in the same order.
    fn properties(&self, scenario: &Scenario) -> Vec<PropertyInfo>;

    /// How many messages a run sends.
    fn cost(&self, scenario: &Scenario) -> Cost;

    /// Sets up a run, its first messages in the queue.
    fn start(&self, scenario: &Scenario, record: Record) -> Box<dyn ProtocolRun>;

    // The other methods have defaults.

    /// Brings the settings into their canonical form, before they are read. That form may name
    /// another algorithm.
    fn normalize(&self, _reader: &mut ParamReader) {}

    /// The clients of a run; by default none.
    fn clients(&self, _config: &Config) -> Clients {
        Clients::default()
    }

    /// The names of the values and each node's input, if the values are not letters or orders.
    fn literals(&self, _config: &Config) -> Option<(Vec<ValueName>, Vec<Value>)> {
        None
    }

    /// Sets what its parameters imply for the rest of a scenario that has just been read, such as a
    /// default time limit. That must not depend on the seed.
    fn adjust(&self, _scenario: &mut Scenario) {}

    /// The conditions under which a theorem guarantees its properties.
    fn conditions(&self, _scenario: &Scenario) -> Vec<Condition> {
        Vec::new()
    }

    /// The notices about a valid scenario that follow from the rules of this algorithm. The preview
    /// shows them after those that follow from the table of parameters.
    fn notices(&self, _scenario: &Scenario) -> Vec<Notice> {
        Vec::new()
    }

    /// Every assumption of the algorithm that a run does not meet. An algorithm without a theorem has
    /// none.
    fn broken_assumptions(&self, _: &Scenario, _: &Trace, _: &RunFaults) -> Vec<Extension> {
        Vec::new()
    }

    /// The value of `key` as text, if its default follows from other keys.
    fn derived(&self, _scenario: &Scenario, _key: &str) -> Option<String> {
        None
    }

    /// Checks a message that the schedule names, by its `key` and its receiver. Returns what is
    /// allowed if the protocol has no such message, and else `None`.
    fn message_error(&self, key: &MessageKey, _to: NodeId, _n: u32, _: &Config) -> Option<Allowed> {
        matches!(key, MessageKey::Path(_)).then_some(Allowed::NoPath)
    }

    /// The period of each round of a recorded run.
    fn rounds(&self, _scenario: &Scenario, trace: &Trace) -> Vec<RoundSpan> {
        trace.rounds_of_nodes(true)
    }

    /// Sets up a run without an engine, if the scenario is too large to record each message. Its
    /// trace has only what the nodes do with their values.
    fn start_evaluation(&self, _scenario: &Scenario) -> Option<Box<dyn TracedRun>> {
        None
    }

    /// The result of a run, computed without an engine. It is faster, and equals the engine's
    /// result except that it has no duration. `None` if the scenario needs the engine.
    fn evaluate(&self, _scenario: &Scenario) -> Option<RunResult> {
        None
    }

    /// The fields that it adds to the preview of a scenario.
    fn preview_extension(&self, _scenario: &Scenario) -> Extension {
        Extension::default()
    }

    /// The fields that it adds to the header of an encoded trace.
    fn header_extension(&self, _scenario: &Scenario) -> Extension {
        Extension::default()
    }
}

impl dyn Protocol {
    /// Its name in a scenario's text.
    pub fn name(&self) -> &'static str {
        self.algorithm().name
    }
}

/// The nodes of a scenario, as far as a protocol's parameters depend on them.
#[derive(Clone, Copy, Debug)]
pub struct Members<'a> {
    /// How many, without clients.
    pub n: u32,
    /// The ids of the faulty, ascending.
    pub faulty: &'a [NodeId],
    /// The scenario's seed.
    pub seed: u64,
}

impl fmt::Debug for dyn Protocol {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        f.write_str(self.name())
    }
}

impl PartialEq for dyn Protocol {
    fn eq(&self, other: &Self) -> bool {
        self.name() == other.name()
    }
}

impl Eq for dyn Protocol {}

/// The parameters of one protocol, with their type erased. [`Scenario::config`] gets them back.
#[derive(Clone)]
pub struct Config(Arc<dyn AnyConfig>);

trait AnyConfig: Any + Send + Sync {
    fn equals(&self, other: &dyn AnyConfig) -> bool;
}

impl<T: Any + Send + Sync + PartialEq> AnyConfig for T {
    fn equals(&self, other: &dyn AnyConfig) -> bool {
        (other as &dyn Any).downcast_ref::<T>() == Some(self)
    }
}

impl Config {
    /// Hides the type of some parameters.
    pub fn new<T: Any + Send + Sync + PartialEq>(parameters: T) -> Self {
        Self(Arc::new(parameters))
    }

    /// The parameters, if they are of this type.
    pub fn get<T: Any>(&self) -> Option<&T> {
        (&*self.0 as &dyn Any).downcast_ref()
    }
}

/// Prints no parameters. Their `Debug` code would make the WebAssembly module larger.
impl fmt::Debug for Config {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        f.write_str("Config")
    }
}

impl PartialEq for Config {
    fn eq(&self, other: &Self) -> bool {
        self.0.equals(&*other.0)
    }
}

impl Eq for Config {}
