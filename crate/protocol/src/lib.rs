//! What all algorithms share: the trait [`Protocol`], the [`Scenario`], properties and their
//! monitor, runs and reports. This crate imports no algorithm. The caller lists its protocols in a
//! [`Registry`], and each protocol adds its own [`Extension`](bivouac_scenario::Extension) to a
//! report.
//!
//! A run goes through these steps: [`Scenario::parse`] validates a text, [`run::Run`] simulates it
//! in slices, and the finished run yields a [`report::RunReport`] and an [encoded trace](encode)
//! for the page. A limit can end a run early, but changes nothing that happens before it; see
//! [`limit`].
//!
//! A [monitor](monitor::Monitor) evaluates the properties on each state of a run. In this example,
//! two nodes decide differently:
//!
//! ```
//! use bivouac_protocol::monitor::{Monitor, Property, Verdict};
//! use bivouac_protocol::properties::{FaultStatus, Nodes};
//! use bivouac_sim::Value;
//!
//! let agreement = Property::always("agreement", "agreement", |nodes: &Nodes<Value>, is_over| {
//!     nodes.check_agreement(is_over, &|value| value.0.to_string())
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
pub mod churn;
pub mod cost;
pub mod encode;
pub mod limit;
pub mod monitor;
mod partitions;
pub mod preview;
pub mod properties;
mod registry;
pub mod report;
pub mod rewriting;
pub mod rounding;
pub mod run;
pub mod run_result;
pub mod scenario;
pub mod solution;
pub mod theorem;
pub mod violation;

pub use algorithm::{Algorithm, Family, Speed};
pub use encode::ProtocolHeader;
pub use preview::ProtocolPreview;
pub use registry::Registry;
pub use report::ProtocolReport;
pub use run::{BasicSimulatedRun, RunBackend, SimulatedRun};
pub use scenario::Scenario;
pub use theorem::Theorem;

use crate::churn::DurationBounds;
use crate::cost::Cost;
use crate::monitor::PropertyInfo;
use crate::run_result::RunResult;
use bivouac_scenario::params::Param;
use bivouac_scenario::{Allowed, InputError, ParamReader, ValueName};
use bivouac_sim::message_key::MessageKey;
use bivouac_sim::schedule;
use bivouac_sim::trace::{Record, Trace};
use bivouac_sim::{NodeId, Value};
use std::any::Any;
use std::cell::Cell;
use std::fmt;
use std::sync::Arc;

/// The major version of Bivouac. The result of a scenario changes only with a new major version.
pub const MAJOR_VERSION: u32 = match u32::from_str_radix(env!("CARGO_PKG_VERSION_MAJOR"), 10) {
    Ok(version) => version,
    Err(_) => panic!("Cargo's versions are numbers"),
};

/// The clients of a run. Their ids follow those of the nodes.
#[derive(Clone, Copy, Debug, Default)]
pub struct Clients {
    /// The number of clients.
    pub count: u32,
    /// The maximum number of nodes that each client is linked to, or 0 if clients are not part of
    /// the graph.
    pub links: u32,
}

/// The interface that every algorithm implements: its parameters, nodes, properties and cost. The
/// first six methods suffice to run and sweep an algorithm, as `tests/core/minimal_protocol.rs`
/// shows. The methods are only ever called with scenarios that name this protocol.
pub trait Protocol: Sync {
    /// The static description of the algorithm, such as its name, which is the same for every
    /// scenario.
    fn algorithm(&self) -> &'static Algorithm;

    /// The protocol's own parameters, in addition to the shared ones. They must include `n` and
    /// `until`. Add `groups::INPUTS` to give nodes inputs, and `groups::strategy_param` to let
    /// faulty nodes lie.
    fn params(&self) -> Vec<Param>;

    /// Reads the protocol's parameters into its own configuration type. Reports an error to
    /// `reader` for each value that has the right type but is invalid for `members`, such as
    /// `f >= n`.
    fn configure(&self, reader: &mut ParamReader, members: &Members) -> Config;

    /// The properties by which [`RunBackend::judge`] judges the run, in the same order.
    fn properties(&self, scenario: &Scenario) -> Vec<PropertyInfo>;

    /// The exact or estimated number of messages in the run, which decides whether the run is
    /// allowed.
    fn cost(&self, scenario: &Scenario) -> Cost;

    /// Creates the nodes and the engine for `scenario`, and runs the nodes' start handlers.
    fn start(&self, scenario: &Scenario, record: Record) -> Box<dyn SimulatedRun>;

    // Optional: parsing a scenario.

    /// Rewrites the settings before they are validated, so that equivalent scenarios get the same
    /// text. This may change the algorithm: for example, a library algorithm whose Python code was
    /// edited becomes the user's own program, while an unedited copy of that code is dropped.
    fn normalize(&self, _reader: &mut ParamReader) {}

    /// For protocols that read their values themselves, such as Python literals: the name of each
    /// value, and each node's input.
    fn named_values_and_inputs(&self, _config: &Config) -> Option<(Vec<ValueName>, Vec<Value>)> {
        None
    }

    /// Adjusts a freshly parsed scenario to the protocol's parameters, for example by setting a
    /// default time limit. The result must not depend on the seed, because sweeps reseed without
    /// calling this.
    fn adjust_scenario(&self, _scenario: &mut Scenario) {}

    /// The default of the protocol's parameter `key` as text, if it is computed from other keys.
    /// For example, `m` in OM(m) depends on the number of traitors.
    fn derived_default(&self, _scenario: &Scenario, _key: &str) -> Option<String> {
        None
    }

    /// Validates a message that the schedule refers to by its `key` and its receiver. Returns
    /// `None` if the protocol has such a message, and otherwise what would be valid.
    fn message_error(&self, key: &MessageKey, _to: NodeId, _n: u32, _: &Config) -> Option<Allowed> {
        matches!(key, MessageKey::Path(_)).then_some(Allowed::NoPath)
    }

    // Optional: explaining a scenario and its run.

    /// The theorem that guarantees the algorithm's properties, if there is one.
    fn theorem(&self) -> Option<Theorem> {
        None
    }

    /// What the protocol knows about a scenario without running it.
    fn preview(&self, _scenario: &Scenario) -> ProtocolPreview {
        ProtocolPreview::default()
    }

    /// What the protocol adds to the header of an encoded trace. `trace` has all events.
    fn header(&self, _scenario: &Scenario, _trace: &Trace) -> ProtocolHeader {
        ProtocolHeader::default()
    }

    // Optional: shortcuts that avoid the engine.

    /// Starts a run that is computed without the engine, if the scenario is too large to record
    /// every message. The trace of such a run contains only the changes of the nodes' values.
    fn start_evaluation(&self, _scenario: &Scenario) -> Option<Box<dyn RunBackend>> {
        None
    }

    /// How long the run takes, which limits its [churn]. Most protocols need only a few message
    /// delays after the last entry of the schedule.
    fn duration(&self, scenario: &Scenario) -> DurationBounds {
        DurationBounds { shortest: 0, longest: schedule::last_tick(&scenario.schedule) }
    }

    /// Whether the run is refused if it sends too many messages. That need not be so if both
    /// shortcuts compute it, and their work does not grow with the messages.
    ///
    /// # Errors
    ///
    /// If the run is too large for the shortcuts too, which have a limit of their own.
    fn has_message_limit(&self, _scenario: &Scenario) -> Result<bool, InputError> {
        Ok(true)
    }

    /// Computes the result of a run without the engine, as a shortcut for sweeps. It must equal the
    /// engine's result, except that it may lack the duration. Return `None` if the scenario needs the
    /// engine.
    fn evaluate(&self, _scenario: &Scenario) -> Option<RunResult> {
        None
    }
}

impl dyn Protocol {
    /// The protocol's name, which is the value of `alg` in a scenario.
    pub fn name(&self) -> &'static str {
        self.algorithm().name
    }
}

/// The facts about a scenario's nodes that [`Protocol::configure`] needs to validate its
/// parameters.
#[derive(Debug)]
pub struct Members<'a> {
    /// The number of nodes, not counting clients.
    pub n: u32,
    /// The ids of the faulty nodes, in ascending order.
    pub faulty: &'a [NodeId],
    seed: u64,
    is_seed_used: Cell<bool>,
}

impl<'a> Members<'a> {
    fn new(n: u32, faulty: &'a [NodeId], seed: u64) -> Self {
        Self { n, faulty, seed, is_seed_used: Cell::new(false) }
    }

    /// The scenario's seed. Ask for it only when it matters, because a sweep must then configure
    /// the protocol again for every run.
    pub fn seed(&self) -> u64 {
        self.is_seed_used.set(true);
        self.seed
    }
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
pub struct Config {
    parameters: Arc<dyn AnyConfig>,
    /// The clients that the parameters call for.
    pub clients: Clients,
    /// Whether the parameters were derived from the seed.
    depends_on_seed: bool,
}

trait AnyConfig: Any + Send + Sync {
    fn equals(&self, other: &dyn AnyConfig) -> bool;
}

impl<T: Any + Send + Sync + PartialEq> AnyConfig for T {
    fn equals(&self, other: &dyn AnyConfig) -> bool {
        (other as &dyn Any).downcast_ref::<T>() == Some(self)
    }
}

impl Config {
    /// Wraps a protocol's own parameter struct, erasing its type. The run has no clients.
    pub fn new<T: Any + Send + Sync + PartialEq>(parameters: T) -> Self {
        Self::with_clients(Clients::default(), parameters)
    }

    /// Like [`Self::new`], for a run that has `clients`.
    pub fn with_clients<T: Any + Send + Sync + PartialEq>(clients: Clients, parameters: T) -> Self {
        Self { parameters: Arc::new(parameters), clients, depends_on_seed: false }
    }

    /// The parameters, if they are of this type.
    pub fn get<T: Any>(&self) -> Option<&T> {
        (&*self.parameters as &dyn Any).downcast_ref()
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
        self.parameters.equals(&*other.parameters)
    }
}

impl Eq for Config {}
