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

/// The node that sends in a broadcast problem, and whose input the others must decide.
pub(crate) const BROADCAST_SENDER: NodeId = 0;

/// The handlers that a program may define, with their parameter names. `RARE_HANDLERS` lists the
/// less common ones.
pub(crate) const HANDLERS: &[Handler] = &[
    ("start", &["me"]),
    ("receive", &["me", "message"]),
    ("wake", &["me", "name"]),
    ("end_round", &["me", "round"]),
];
pub(crate) const RARE_HANDLERS: &[Handler] =
    &[("recover", &["me"]), ("request", &["me", "command"]), ("show", &["me"])];

/// The validated settings of a scenario that runs a Python program.
#[derive(Clone, Debug)]
pub struct ProgramConfig {
    /// The text of the program.
    pub text: String,
    /// The parsed program.
    pub(crate) program: Arc<Program>,
    /// The number of faulty nodes that the program is meant to tolerate, which it reads as `me.f`.
    pub f: u32,
    /// The maximum number of rounds.
    pub rounds: Round,
    /// The problem that the program must solve, which selects its properties.
    pub problem: ProblemKind,
    /// Whether the client of a replicated log makes requests, repeating them until they are
    /// committed.
    pub has_log_client: bool,
    /// The behaviour of the simulated clients, if the scenario has any.
    pub(crate) workload: Option<Workload>,
    /// Whether links keep their messages in order.
    pub(crate) is_fifo: bool,
    /// The value of the key `constants`. These overrides have already been applied to `program`.
    pub(crate) constants: Option<String>,
    /// The time in ticks within which the program must terminate after the network has stabilised.
    pub deadline: Option<Tick>,
    /// Whether the scenario allows signatures, or `None` if it does not say.
    pub signatures: Option<bool>,
    /// When the run ends.
    pub stop: Stop,
    /// The initial contents of each node's persistent storage (`me.disk`), by node id.
    pub(crate) disks: BTreeMap<NodeId, Data>,
    /// The properties in Python, if there are any.
    pub(crate) properties: Option<Arc<PropertyModule>>,
    /// The limit on the interpreter steps of a run, in millions.
    pub(crate) steps_max: u32,
    /// Which handler calls are recorded for inspection. This does not affect the run.
    pub(crate) watched: Option<Watched>,
    /// If the scenario's values are Python literals rather than letters: the table of those values,
    /// and each node's input.
    pub(crate) values: Option<Arc<(ValueTable, Vec<Value>)>>,
}

/// The table that maps the engine's numeric values to Python values, as it is at the start of a run
/// of `scenario`.
pub fn value_table(scenario: &Scenario) -> ValueTable {
    let given = scenario.config.get::<ProgramConfig>().and_then(|it| it.values.as_deref());
    given.map_or_else(|| ValueTable::with_letters(scenario.values), |(table, _)| table.clone())
}

/// `program` is derived from `text` and `constants`, so it need not be compared.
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
    /// The names of the program's functions that are never called, neither by other code nor by
    /// Bivouac as a handler or property.
    pub(crate) fn uncalled_functions(&self) -> Vec<String> {
        let is_handler = |name: &str| HANDLERS.iter().chain(RARE_HANDLERS).any(|it| it.0 == name);
        let is_property =
            |name: &str| PropertyModule::is_called_by_bivouac(name, self.has_custom_clients());
        let unused = self.program.unused_functions();
        unused.filter(|name| !is_handler(name) && !is_property(name)).map(String::from).collect()
    }

    /// The constants whose names contain `TIMEOUT`, as entries of the key `constants`.
    pub(crate) fn timeout_constants(&self) -> Vec<String> {
        let timeouts = self.program.named_constants().filter(|(name, _)| name.contains("TIMEOUT"));
        timeouts.map(|(name, value)| format!("{name}:{value}")).collect()
    }

    /// Whether the scenario has clients whose operations come from the Python function `operation`.
    fn has_custom_clients(&self) -> bool {
        self.workload.as_ref().is_some_and(|workload| workload.operations.is_none())
    }

    /// Whether a Python function `apply` specifies the results that clients must get.
    pub(crate) fn has_apply(&self) -> bool {
        self.properties.as_ref().is_some_and(|module| module.has_apply)
    }

    /// Whether the nodes' `me.log` must be tracked, either to judge the logs or for the log's
    /// client.
    pub(crate) fn keeps_logs(&self) -> bool {
        self.problem == ProblemKind::Log || self.has_log_client
    }

    /// Whether the program's goal is to serve commands, in which case decisions do not end the run.
    pub(crate) fn serves_commands(&self) -> bool {
        self.problem == ProblemKind::Log || self.workload.is_some()
    }

    /// Whether the program works in rounds, which it does if it defines `end_round`.
    pub fn has_rounds(&self) -> bool {
        self.program.defines("end_round")
    }

    /// Whether the program calls `silent` anywhere, to ask which nodes sent nothing in a round.
    pub fn detects_silence(&self) -> bool {
        self.program.calls_method("silent")
    }

    /// All string literals in the program.
    pub fn string_literals(&self) -> impl Iterator<Item = &str> {
        self.program.string_literals().into_iter()
    }

    /// Whether the program mentions an attribute `input` or `value`, and so may depend on its
    /// input.
    pub fn mentions_input(&self) -> bool {
        self.program.attribute_names().iter().any(|name| name == "input" || name == "value")
    }

    /// Whether the program has an attribute named `round`, as in `message.round` or `me.round`.
    pub fn mentions_round(&self) -> bool {
        self.program.attribute_names().iter().any(|name| name == "round")
    }

    /// Whether the program has an attribute named `f`, as in `me.f`.
    pub(crate) fn mentions_f(&self) -> bool {
        self.program.attribute_names().contains("f")
    }

    /// Whether the scenario has a liveness property written in Python (`eventually_…`).
    pub(crate) fn has_eventually(&self) -> bool {
        self.properties.iter().flat_map(|it| &it.names).any(|name| is_eventual(name))
    }

    /// Whether the run continues after all nodes have decided.
    pub(crate) fn goes_on(&self) -> bool {
        self.deadline.is_some() || self.has_eventually()
    }
}

choice! {
    /// The values of the key `stop`: when the run of a Python program ends.
    Stop {
        /// The run ends when all honest nodes have decided.
        Decided = "decided",
        /// The run ends when no message or timer is left.
        Quiet = "quiet",
        /// The run ends when all honest nodes hold the same value, which is checked from outside
        /// after each round. Rounds then have a fixed length.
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
    /// The kinds of operation that clients of the key-value store may use. `None` if the Python
    /// function `operation` generates the operations instead.
    pub(crate) operations: Option<Vec<OperationKind>>,
}

/// Which handler calls of a run are recorded for inspection.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Watched {
    /// Only the last call up to this tick, of the given node or, with `None`, of any node.
    Last(Tick, Option<NodeId>),
    /// Every call.
    All,
}
