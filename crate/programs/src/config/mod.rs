//! The configuration of a run: the parsed program, its problem, and its clients.

pub(crate) mod params;

use crate::commands::store::OperationKind;
use crate::python_properties::module::{PropertyModule, is_eventual};
use crate::value_table::ValueTable;
use bivouac_interpreter::{Data, Handler, Program};
use bivouac_protocol::Scenario;
use bivouac_scenario::choice;
use bivouac_scenario::model::ProblemKind;
use bivouac_sim::{NodeId, Round, Tick, Value};
use std::collections::BTreeMap;
use std::sync::Arc;

/// The node whose value the others must decide in a broadcast.
pub(crate) const SENDER: NodeId = 0;

/// The functions of a program that nodes call.
pub(crate) const HANDLERS: &[Handler] = &[
    ("start", &["me"]),
    ("receive", &["me", "message"]),
    ("wake", &["me", "name"]),
    ("end_round", &["me", "round"]),
];
pub(crate) const RARE_HANDLERS: &[Handler] =
    &[("recover", &["me"]), ("request", &["me", "command"]), ("show", &["me"])];

/// The parameters.
#[derive(Clone, Debug)]
pub struct ProgramConfig {
    /// The text of the program.
    pub text: String,
    /// What was read from it.
    pub(crate) program: Arc<Program>,
    /// How many faulty nodes the program is told to tolerate.
    pub f: u32,
    /// The most rounds whose end nodes are told.
    pub rounds: Round,
    /// What it must achieve.
    pub problem: ProblemKind,
    /// Whether a client repeats its requests until they are committed.
    pub has_log_client: bool,
    /// What its clients do, if it has clients that are nodes of the engine.
    pub(crate) workload: Option<Workload>,
    /// Whether links keep their messages in order.
    pub(crate) is_fifo: bool,
    /// The value of the key `constants`. `program` has these constants.
    pub(crate) constants: Option<String>,
    /// The time that it has to terminate after the network has stabilised.
    pub deadline: Option<Tick>,
    /// Whether the scenario allows signatures, if it says so.
    pub signatures: Option<bool>,
    /// When the run ends.
    pub stop: Stop,
    /// What nodes have on their disks at the start, by id.
    pub(crate) disks: BTreeMap<NodeId, Data>,
    /// The properties in Python, if there are any.
    pub(crate) properties: Option<Arc<PropertyModule>>,
    /// The most steps of a run, in millions.
    pub(crate) steps_max: u32,
    /// Which calls of the program are recorded. This does not change the run.
    pub(crate) watched: Option<Watched>,
    /// The values and each node's input, unless the values are letters.
    pub(crate) values: Option<Arc<(ValueTable, Vec<Value>)>>,
}

/// The values with which a run of `scenario` starts, as a program sees them.
pub fn value_table(scenario: &Scenario) -> ValueTable {
    let given = scenario.config.get::<ProgramConfig>().and_then(|it| it.values.as_deref());
    given.map_or_else(|| ValueTable::letters(scenario.values), |(table, _)| table.clone())
}

/// What was read follows from the text.
impl PartialEq for ProgramConfig {
    fn eq(&self, other: &Self) -> bool {
        self.text == other.text
            && self.f == other.f
            && self.rounds == other.rounds
            && self.problem == other.problem
            && self.has_log_client == other.has_log_client
            && self.workload == other.workload
            && self.is_fifo == other.is_fifo
            && self.constants == other.constants
            && self.deadline == other.deadline
            && self.signatures == other.signatures
            && self.stop == other.stop
            && self.disks == other.disks
            && self.properties == other.properties
            && self.steps_max == other.steps_max
    }
}

impl ProgramConfig {
    /// The names of the functions that nobody calls.
    pub(crate) fn uncalled(&self) -> Vec<String> {
        let is_handler = |name: &str| HANDLERS.iter().chain(RARE_HANDLERS).any(|it| it.0 == name);
        let is_property = |name: &str| PropertyModule::calls(name, self.has_custom_clients());
        let unused = self.program.unused_functions();
        unused.filter(|name| !is_handler(name) && !is_property(name)).map(String::from).collect()
    }

    /// Whether it has clients whose operations a function in Python draws.
    fn has_custom_clients(&self) -> bool {
        self.workload.as_ref().is_some_and(|workload| workload.operations.is_none())
    }

    /// Whether a function `apply` specifies the results that its clients get.
    pub(crate) fn has_apply(&self) -> bool {
        self.properties.as_ref().is_some_and(|module| module.has_apply)
    }

    /// Whether the logs of its nodes are read: to judge them, or for the client.
    pub(crate) fn keeps_logs(&self) -> bool {
        self.problem == ProblemKind::Log || self.has_log_client
    }

    /// Whether its goal is to serve commands. Decisions then do not end its run.
    pub(crate) fn serves_commands(&self) -> bool {
        self.problem == ProblemKind::Log || self.workload.is_some()
    }

    /// Whether its nodes are told when a round ends.
    pub fn has_rounds(&self) -> bool {
        self.program.defines("end_round")
    }

    /// Whether it may ask which nodes were silent in a round.
    pub fn detects_silence(&self) -> bool {
        self.program.calls_method("silent")
    }

    /// Its string literals.
    pub fn strings(&self) -> impl Iterator<Item = &str> {
        self.program.strings().into_iter()
    }

    /// Whether the program has an attribute with the name of a field that holds its input.
    pub fn mentions_input(&self) -> bool {
        self.program.attributes().iter().any(|name| name == "input" || name == "value")
    }

    /// Whether the program has an attribute named `round`, as in `message.round` or `me.round`.
    pub fn mentions_round(&self) -> bool {
        self.program.attributes().iter().any(|name| name == "round")
    }

    /// Whether a function in Python must hold eventually.
    pub(crate) fn has_eventually(&self) -> bool {
        self.properties.iter().flat_map(|it| &it.names).any(|name| is_eventual(name))
    }

    /// Whether the run goes on when all have decided.
    pub(crate) fn goes_on(&self) -> bool {
        self.deadline.is_some() || self.has_eventually()
    }
}

choice! {
    /// When a run ends.
    Stop {
        /// When all honest nodes have decided.
        Decided = "decided",
        /// When nothing is left to do.
        Quiet = "quiet",
        /// When an observer sees that all honest nodes hold one value. Rounds have a fixed length.
        Agreed = "agreed",
    }
}

/// What the clients of a scenario do.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Workload {
    pub(crate) clients: u32,
    /// How many commands each client has.
    pub(crate) commands: u32,
    /// Whether a client repeats a command until it is answered.
    pub(crate) retries: bool,
    /// The operations of a store; `None` if the function `operation` draws them.
    pub(crate) operations: Option<Vec<OperationKind>>,
}

/// Which calls are recorded.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Watched {
    /// The last one up to a tick, of one node or of any.
    Last(Tick, Option<NodeId>),
    /// Each one.
    All,
}
