//! A run of a program, and the lines that it prints.

use crate::clients::Client;
use crate::copies::SharedMachine;
use crate::details::Details;
use crate::history::History;
use crate::log::{Commands, NodeLog};
use crate::member::Member;
use crate::node::nodes;
use crate::output::{Output, Printed, ProgramPart};
use crate::params::{KEY, ProgramConfig, Stop};
use crate::python::PythonProperties;
use crate::supervisor::{Judge, JudgeHandle};
use crate::watch::Recorder;
use bivouac_interpreter::{Budget, Error, Location, MILLION_STEPS, Problem};
use bivouac_protocol::limit::Limit;
use bivouac_protocol::monitor::Judgement;
use bivouac_protocol::report::RunError;
use bivouac_protocol::run::LastHandler;
use bivouac_protocol::{Part, ProtocolReport, ProtocolRun, Scenario, TracedRun};
use bivouac_scenario::{InputError, ValueName, ValueTable};
use bivouac_sim::engine::{Engine, Faults, Setup};
use bivouac_sim::trace::{Record, Trace};
use bivouac_sim::{NodeId, Tick};
use std::cell::RefCell;
use std::rc::Rc;

/// The most lines of output that are kept. One more line, `…`, stands for the rest.
const PRINTED_MAX: usize = 1_000;

/// Of how many messages the report has the fields.
const REPORTED_MAX: usize = 10_000;

/// How many bytes a byte of output counts. The report copies it several times, and may escape it.
const PRINTED_BYTES: u64 = 32;

/// What all nodes of a run write to, and no program can read.
#[derive(Debug)]
pub(crate) struct Shared {
    pub(crate) config: Rc<ProgramConfig>,
    pub(crate) values: Rc<RefCell<ValueTable>>,
    output: Output,
    pub(crate) budget: Budget,
    /// How many timers all nodes have set so far.
    pub(crate) timers_set: u64,
    /// Whether a node has tossed a coin or drawn a random number.
    pub(crate) uses_chance: bool,
    pub(crate) recorder: Recorder,
    /// The node that has run the last handler, until a search has read it.
    pub(crate) last: Option<NodeId>,
    /// The log of each node; empty if logs are not kept.
    pub(crate) logs: Vec<NodeLog>,
    pub(crate) commands: Commands,
    pub(crate) history: History,
    /// The properties in Python, if there are any.
    pub(crate) python: Option<PythonProperties>,
    /// Whether something that properties read has changed since the monitor saw it.
    pub(crate) has_changed: bool,
    pub(crate) details: Details,
}

impl Shared {
    pub(crate) fn of_run(scenario: &Scenario) -> Rc<RefCell<Self>> {
        let letters = || ValueTable::letters(scenario.values);
        let values = scenario.domain.as_deref().map_or_else(letters, ValueTable::clone);
        let config: &ProgramConfig = scenario.config();
        let budget = Budget::new(config.steps_max);
        let mut shared = Self::new(Rc::new(config.clone()), Rc::new(RefCell::new(values)), budget);
        shared.recorder.wants_lines = scenario.fault_source.is_some();
        if config.keeps_logs() {
            shared.logs = vec![NodeLog::default(); scenario.n as usize];
        }
        // A low limit for the program must not make its properties fail.
        let of_properties = Budget::new(config.steps_max.max(MILLION_STEPS));
        let load = |module| PythonProperties::new(module, scenario.n, of_properties);
        shared.python = config.properties.clone().map(load);
        Rc::new(RefCell::new(shared))
    }

    /// That of nodes which no property judges.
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
            details: Details::default(),
        }
    }

    /// Shows the properties that `machine` has started or run a handler of `node`.
    ///
    /// # Errors
    /// Its log cannot be copied.
    pub(crate) fn publish(&mut self, node: NodeId, machine: &SharedMachine) -> Result<(), Error> {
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
    pub(crate) fn crash(&mut self, node: NodeId) {
        if let Some(python) = &mut self.python {
            python.copies.crash(node as usize);
        }
        if let Some(log) = self.logs.get_mut(node as usize) {
            log.crash();
        }
    }

    pub(crate) fn error(&self) -> Option<&RunError> {
        self.output.error.as_ref()
    }

    pub(crate) fn take_error(&mut self) -> Option<RunError> {
        self.output.error.take()
    }

    pub(crate) fn has_failed(&self) -> bool {
        self.output.error.is_some()
    }

    /// Ends the run: no node does anything after that.
    pub(crate) fn fail(&mut self, node: NodeId, tick: Tick, error: Error) {
        let error = InputError::of_program(KEY, &self.config.text, error);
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

/// An error that belongs to no statement is shown at the start of the program.
pub(crate) fn without_location(problem: Problem) -> Error {
    Error::new(Location { line: 1, column: 1 }, problem)
}

/// A run of a program.
pub(crate) struct ProgramRun {
    engine: Box<Engine>,
    shared: Rc<RefCell<Shared>>,
    judge: Rc<RefCell<Judge>>,
    is_over: bool,
}

impl ProgramRun {
    pub(crate) fn begin(scenario: &Scenario, record: Record) -> Self {
        let config: &ProgramConfig = scenario.config();
        let shared = Shared::of_run(scenario);
        let judge = Rc::new(RefCell::new(Judge::new(scenario, &shared)));
        let is_observed = config.stop == Stop::Agreed;
        let mut setup = Setup {
            observer: is_observed.then(|| scenario.observer(scenario.slot_ticks(), config.rounds)),
            rounds: if config.has_rounds() && !is_observed { config.rounds } else { 0 },
            supervisor: Some(Box::new(JudgeHandle(judge.clone()))),
            ..scenario.setup(record)
        };
        setup.faults.exempt_from_partitions(scenario.n);
        let nodes = nodes(scenario, &shared).into_iter().map(Member::Node);
        let clients = Client::all(scenario, &shared).into_iter().map(Member::Client);
        let mut engine = Engine::new(setup, nodes.chain(clients).collect());
        if config.stop == Stop::Decided && !config.goes_on() && !config.serves_commands() {
            engine.end_when_all_decided(scenario.n);
        }
        Self { engine, shared, judge, is_over: false }
    }
}

impl ProtocolRun for ProgramRun {
    fn engine(&self) -> &Engine {
        &self.engine
    }

    fn has_failed(&self) -> bool {
        self.judge.borrow().has_failed()
    }

    fn terminated(&self) -> Option<Tick> {
        self.judge.borrow().terminated
    }

    fn is_undecided(&self) -> bool {
        self.judge.borrow().is_undecided()
    }

    fn uses_chance(&self) -> bool {
        self.shared.borrow().uses_chance
    }

    fn steps(&self) -> u64 {
        self.shared.borrow().budget.total_steps()
    }

    fn property_steps(&self) -> u64 {
        let python = &self.shared.borrow().python;
        python.as_ref().map_or(0, |python| python.copies.budget.total_steps())
    }

    fn last_handler(&self) -> Option<LastHandler> {
        let node = self.shared.borrow_mut().last.take()?;
        let machine = self.engine.nodes::<Member>()[node as usize].node()?.machine.as_ref()?;
        let mut machine = machine.borrow_mut();
        let mut lines = machine.lines.take().unwrap_or_default();
        lines.sort_unstable();
        lines.dedup();
        let mut gauges = Vec::new();
        machine.gauges(&mut gauges);
        Some(LastHandler { node, lines, gauges })
    }
}

impl TracedRun for ProgramRun {
    fn trace(&self) -> &Trace {
        self.engine.trace()
    }

    fn faults(&self) -> &Faults {
        self.engine.faults()
    }

    fn advance(&mut self, budget: u32) -> bool {
        if !self.is_over && self.engine.advance(budget) {
            self.is_over = true;
            self.judge.borrow_mut().finish(&self.engine);
        }
        self.is_over
    }

    fn value_names(&self, _scenario: &Scenario) -> Vec<ValueName> {
        self.shared.borrow().values.borrow().names()
    }

    fn judge(&self, _scenario: &Scenario) -> Judgement {
        self.judge.borrow().judgement()
    }

    fn report(&self, scenario: &Scenario, _: &Judgement) -> ProtocolReport {
        let engine = self.engine();
        let fields = &engine.trace().descriptions().fields;
        let fields = (0..fields.count().min(REPORTED_MAX)).map(|id| fields.at(id).into()).collect();
        let output = Output { fields, ..self.shared.borrow().output.clone() };
        let agreed = engine.observation().and_then(|seen| seen.reached);
        let report = match agreed.filter(|_| output.error.is_none()) {
            // The value that a node holds counts as its decision, unless it has decided.
            Some(round) => {
                let held = engine.held().into_iter().zip(&engine.trace().tally().decided);
                let decisions = held.map(|(held, decided)| decided.map(|it| it.0).or(held));
                ProtocolReport::of_decisions(decisions.collect(), round)
            }
            None => ProtocolReport::of_trace(scenario, engine.trace()),
        };
        ProtocolReport {
            limit: Limit::of(scenario, engine).or(self.judge.borrow().limit(engine)),
            error: output.error.clone(),
            measures: self.judge.borrow().measures.clone(),
            part: Part::new(ProgramPart {
                output,
                history: self.shared.borrow().history.commands.clone(),
            }),
            ..report
        }
    }
}
