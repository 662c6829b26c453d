//! What a protocol tells the rest of the program. Each protocol implements [`Protocol`] in its own
//! module, and `lib.rs` lists them all.

mod algorithm;
pub mod conditions;
pub mod cost;
pub mod limit;
pub mod monitor;
pub(crate) mod properties;
pub mod report;
pub mod rounding;
pub mod run;
pub mod run_result;
pub mod scenario;
pub mod violation;

pub use algorithm::{Algorithm, AlgorithmStep, Family, Speed};
pub(crate) use algorithm::{OF_A_MESSAGE, STEP};
pub use report::ProtocolReport;
pub(crate) use run::EngineRun;
pub use run::{ProtocolRun, TracedRun};
pub use scenario::Scenario;

use crate::protocol::conditions::Condition;
use crate::protocol::cost::Cost;
use crate::protocol::monitor::PropertyInfo;
use crate::protocol::run_result::RunResult;
use bivouac_scenario::params::Param;
use bivouac_scenario::{Allowed, ParamReader};
use bivouac_sim::NodeId;
use bivouac_sim::message_key::MessageKey;
use bivouac_sim::trace::{Record, RoundSpan, Trace};
use std::any::Any;
use std::fmt;
use std::sync::Arc;

/// A protocol. Every scenario that it is asked about is one of its own.
pub trait Protocol: Sync {
    /// Its name and all else that is the same for every scenario.
    fn algorithm(&self) -> &'static Algorithm;

    /// Its parameters, beside those that every scenario has. `n` and `until` must be among
    /// them. Nodes have inputs only with `groups::INPUTS`, and lie only with `groups::strategy`.
    fn params(&self) -> Vec<Param>;

    /// Reads its parameters. A value that the table allows, but the nodes do not, is
    /// refused.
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

    /// The conditions under which a theorem guarantees its properties.
    fn conditions(&self, _scenario: &Scenario) -> Vec<Condition> {
        Vec::new()
    }

    /// The value of a key that was not given and follows from others.
    fn derived(&self, _scenario: &Scenario, _key: &str) -> Option<String> {
        None
    }

    /// What would be allowed in place of a message to a node that the protocol does not have.
    fn message_error(&self, key: &MessageKey, _to: NodeId, _n: u32, _: &Config) -> Option<Allowed> {
        matches!(key, MessageKey::Path(_))
            .then(|| Allowed::OnlyWith { needs: vec!["alg=om".into()] })
    }

    /// The period of each round of a recorded run.
    fn rounds(&self, _scenario: &Scenario, trace: &Trace) -> Vec<RoundSpan> {
        match self.algorithm().family {
            Family::Generals => trace.rounds_of_relays(),
            Family::Votes | Family::Programs => trace.rounds_of_nodes(true),
            Family::Payments => Vec::new(),
        }
    }

    /// Sets up a run without an engine, if the scenario is too large to record each message. Its
    /// trace has only what the nodes do with their values.
    fn start_evaluation(&self, _scenario: &Scenario) -> Option<Box<dyn TracedRun>> {
        None
    }

    /// The result of a run, computed without an engine. It is faster and equals the engine's result
    /// in every bit. `None` where that is not possible.
    fn evaluate(&self, _scenario: &Scenario) -> Option<RunResult> {
        None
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
    pub(crate) faulty: &'a [NodeId],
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

/// The purposes of the protocols' random draws. Their numbers differ from those of the engine.
pub(crate) mod purposes {
    use bivouac_sim::rng::Purpose;

    /// The commander's order (`order=random`).
    pub(crate) const COMMANDER_ORDER: Purpose = Purpose(2);
    /// In which order nodes vote.
    pub(crate) const TURN_ORDER: Purpose = Purpose(9);
    /// How a node breaks a tie.
    pub(crate) const TIE_BREAK: Purpose = Purpose(11);
    /// To whom a node gossips.
    pub(crate) const GOSSIP: Purpose = Purpose(20);
    /// When and where the client of a replicated log makes a request.
    pub(crate) const CLIENT: Purpose = Purpose(40);
    /// What a client pays.
    pub(crate) const PAYMENT: Purpose = Purpose(22);
    /// How long a node waits until it wins, or who wins a slot.
    pub(crate) const LOTTERY: Purpose = Purpose(23);
    /// The module `random` of a program.
    pub(crate) const PROGRAM: Purpose = Purpose(26);
}

/// The parameters of one protocol.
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

/// Without the parameters: with them the page would load the names of all types within.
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
