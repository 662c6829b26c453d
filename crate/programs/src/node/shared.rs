//! The state that all nodes of a run share.

use crate::commands::history::History;
use crate::commands::log::{Commands, NodeLog};
use crate::config::{ProgramConfig, value_table};
use crate::node::output::{Output, Printed};
use crate::node::recorder::Recorder;
use crate::parser::program_error;
use crate::python_properties::calls::PythonProperties;
use crate::python_properties::copies::SharedMachine;
use crate::python_properties::module::PROGRAM_KEY;
use crate::value_table::ValueTable;
use bivouac_interpreter::{Budget, Error, Location, MILLION_STEPS, Problem};
use bivouac_protocol::Scenario;
use bivouac_protocol::report::RunError;
use bivouac_sim::{NodeId, Tick};
use std::cell::RefCell;
use std::rc::Rc;

/// The maximum number of printed lines that are kept. One more line, `…`, marks that the rest is
/// cut off.
pub(crate) const PRINTED_MAX: usize = 1_000;

/// The bytes of memory that are charged for each printed byte, because the report copies the output
/// several times and may escape it.
const PRINTED_BYTES: u64 = 32;

/// The state that all nodes of a run share, such as output, budget and history. Programs cannot
/// read it.
#[derive(Debug)]
pub(crate) struct Shared {
    pub(crate) config: Rc<ProgramConfig>,
    pub(crate) values: Rc<RefCell<ValueTable>>,
    pub(crate) output: Output,
    pub(crate) budget: Budget,
    /// How many timers all nodes have set so far.
    pub(crate) timers_set: u64,
    /// Whether a node has tossed a coin or drawn a random number.
    pub(crate) uses_chance: bool,
    pub(crate) recorder: Recorder,
    /// The node that ran the most recent handler. The checker takes this value when it inspects
    /// that handler.
    pub(crate) last: Option<NodeId>,
    /// The log of each node; empty if logs are not kept.
    pub(crate) logs: Vec<NodeLog>,
    pub(crate) commands: Commands,
    pub(crate) history: History,
    /// The properties in Python, if there are any.
    pub(crate) python: Option<PythonProperties>,
    /// True if something that properties read has changed since they were last evaluated.
    pub(crate) has_changed: bool,
}

impl Shared {
    pub(crate) fn of_run(scenario: &Scenario) -> Rc<RefCell<Self>> {
        let values = value_table(scenario);
        let config: &ProgramConfig = scenario.config();
        let budget = Budget::new(config.steps_max);
        let mut shared = Self::new(Rc::new(config.clone()), Rc::new(RefCell::new(values)), budget);
        shared.recorder.wants_lines = scenario.fault_source.is_some();
        if config.keeps_logs() {
            shared.logs = vec![NodeLog::default(); scenario.n as usize];
        }
        // Give the properties at least the default budget, so that a low limit for the program does
        // not make them fail.
        let of_properties = Budget::new(config.steps_max.max(MILLION_STEPS));
        let load = |module| PythonProperties::new(module, scenario.n, of_properties);
        shared.python = config.properties.clone().map(load);
        Rc::new(RefCell::new(shared))
    }

    /// Creates the shared state without properties or logs, which is enough for an isolated copy of
    /// a node. [`Self::of_run`] adds both for a real run.
    pub(crate) fn new(
        config: Rc<ProgramConfig>,
        values: Rc<RefCell<ValueTable>>,
        budget: Budget,
    ) -> Self {
        Self {
            output: Output::default(),
            budget,
            timers_set: 0,
            uses_chance: false,
            recorder: Recorder::new(&config),
            last: None,
            config,
            values,
            logs: Vec::new(),
            commands: Commands::default(),
            history: History::default(),
            python: None,
            has_changed: false,
        }
    }

    /// Shows the properties the new state of `node`, after its `machine` has started or run a
    /// handler.
    ///
    /// # Errors
    ///
    /// If the node's log cannot be copied.
    pub(crate) fn publish_state(
        &mut self,
        node: NodeId,
        machine: &SharedMachine,
    ) -> Result<(), Error> {
        if let Some(python) = &mut self.python {
            self.has_changed |= python.update(node as usize, machine);
        }
        if let Some(log) = self.logs.get_mut(node as usize) {
            let has_changed = log.update(&mut machine.borrow_mut(), &self.budget);
            self.has_changed |= has_changed.map_err(without_location)?;
        }
        Ok(())
    }

    /// Tells the properties that `node` has crashed.
    pub(crate) fn record_crash(&mut self, node: NodeId) {
        if let Some(python) = &mut self.python {
            python.copies.record_crash(node as usize);
        }
        if let Some(log) = self.logs.get_mut(node as usize) {
            log.record_crash();
        }
    }

    pub(crate) fn error(&self) -> Option<&RunError> {
        self.output.error.as_ref()
    }

    pub(crate) fn has_failed(&self) -> bool {
        self.output.error.is_some()
    }

    /// Records that the program failed with `error` in `node`. This ends the run: no node runs a
    /// handler afterwards.
    pub(crate) fn record_error(&mut self, node: NodeId, tick: Tick, error: Error) {
        let error = program_error(PROGRAM_KEY, &self.config.text, error);
        self.output.error = Some(RunError { node, tick, error });
    }

    pub(crate) fn print(&mut self, node: NodeId, tick: Tick, text: &str) -> Result<(), Problem> {
        let text = match self.output.printed.len() {
            ..PRINTED_MAX => text,
            PRINTED_MAX => "…",
            _ => return Ok(()),
        };
        self.budget.allocate(PRINTED_BYTES * text.len() as u64)?;
        self.output.printed.push(Printed { node, tick, text: text.into() });
        Ok(())
    }
}

/// Creates an error that belongs to no particular statement. It is shown at the start of the
/// program.
pub(crate) fn without_location(problem: Problem) -> Error {
    Error::new(Location { line: 1, column: 1 }, problem)
}
