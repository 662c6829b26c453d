//! The run of a Python program: its nodes and clients in one engine, with the `Judge` that
//! evaluates the properties.

pub(crate) mod handler_calls;
pub(crate) mod member;

use crate::clients::client::Client;
use crate::config::{ProgramConfig, Stop};
use crate::node::output::{Output, ProgramExtension};
use crate::node::program_nodes;
use crate::node::shared::Shared;
use crate::properties::judge::{Judge, JudgeHandle};
use crate::run::member::Member;
use bivouac_interpreter::Gauge;
use bivouac_protocol::limit::Limit;
use bivouac_protocol::monitor::Judgement;
use bivouac_protocol::{ProtocolReport, RunBackend, Scenario, SimulatedRun};
use bivouac_scenario::{Extension, ValueName};
use bivouac_sim::engine::{Engine, Faults, Setup};
use bivouac_sim::trace::{Descriptions, Record, Trace};
use bivouac_sim::{NodeId, Tick};
use std::any::Any;
use std::cell::RefCell;
use std::rc::Rc;

/// The maximum number of messages whose fields the report includes.
const REPORTED_MAX: usize = 10_000;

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
            observer: is_observed
                .then(|| scenario.build_observer(scenario.slot_ticks(), config.rounds)),
            rounds: if config.has_rounds() && !is_observed { config.rounds } else { 0 },
            supervisor: Some(Box::new(JudgeHandle(judge.clone()))),
            ..scenario.engine_setup(record)
        };
        setup.faults.exempt_from_partitions(scenario.n);
        let nodes = program_nodes(scenario, &shared).into_iter().map(Member::Node);
        let clients = Client::create_all(scenario, &shared).into_iter().map(Member::Client);
        let mut engine = Engine::new(setup, nodes.chain(clients).collect());
        if config.stop == Stop::Decided && !config.goes_on() && !config.serves_commands() {
            engine.end_when_all_decided(scenario.n);
        }
        Self { engine, shared, judge, is_over: false }
    }
}

impl SimulatedRun for ProgramRun {
    fn engine(&self) -> &Engine {
        &self.engine
    }

    fn has_failed(&self) -> bool {
        self.judge.borrow().has_failed()
    }

    fn liveness_met_at(&self) -> Option<Tick> {
        self.judge.borrow().terminated
    }

    fn is_linearizability_unknown(&self) -> bool {
        self.judge.borrow().is_linearizability_unknown()
    }

    fn uses_chance(&self) -> bool {
        self.shared.borrow().uses_chance
    }

    fn interpreter_steps(&self) -> u64 {
        self.shared.borrow().budget.total_steps()
    }

    fn property_steps(&self) -> u64 {
        let python = &self.shared.borrow().python;
        python.as_ref().map_or(0, |python| python.copies.budget.total_steps())
    }
}

impl RunBackend for ProgramRun {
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
        let Descriptions { fields, truncated, .. } = engine.trace().descriptions();
        let count = fields.count().min(REPORTED_MAX);
        let mut output = Output {
            message_fields_json: (0..count).map(|id| fields.at(id).into()).collect(),
            fields_omitted_from: (count < fields.count()).then_some(count as u32).or(*truncated),
            ..self.shared.borrow().output.clone()
        };
        if self.judge.borrow().is_unfinished() {
            output.timeout_constants = scenario.config::<ProgramConfig>().timeout_constants();
        }
        let agreed = engine.observation().and_then(|seen| seen.goal_round);
        let report = match agreed.filter(|_| output.error.is_none()) {
            // For a node that has not decided, the value that it holds counts as its decision.
            Some(round) => {
                let held = engine.held_values().into_iter().zip(&engine.trace().tally().decisions);
                let decisions = held.map(|(held, decided)| decided.map(|it| it.0).or(held));
                ProtocolReport::from_decisions(decisions.collect(), round)
            }
            None => ProtocolReport::from_trace(scenario, engine.trace()),
        };
        ProtocolReport {
            limit: Limit::of(scenario, engine).or(self.judge.borrow().reached_limit(engine)),
            error: output.error.clone(),
            measures: self.judge.borrow().measures.clone(),
            extension: Extension::new(ProgramExtension {
                output,
                history: self.shared.borrow().history.commands.clone(),
            }),
            ..report
        }
    }
}

/// What the checker's random search learns from one handler call of a program.
#[derive(Debug)]
pub struct LastHandler {
    /// The node that ran the handler.
    pub node: NodeId,
    /// The distinct lines that the handler executed, in ascending order. They are recorded only in
    /// runs where the checker adds faults.
    pub lines: Vec<u32>,
    /// Numeric summaries of the node's variables after the handler.
    pub gauges: Vec<Gauge>,
}

/// Takes the record of the most recent handler of `run`. Returns `None` if no handler has run since
/// the last call of this function, or if the algorithm is not a Python program.
pub fn last_handler(run: &dyn SimulatedRun) -> Option<LastHandler> {
    let run: &ProgramRun = (run as &dyn Any).downcast_ref()?;
    let node = run.shared.borrow_mut().last.take()?;
    let machine = run.engine.nodes::<Member>()[node as usize].node()?.machine.as_ref()?;
    let mut machine = machine.borrow_mut();
    let mut lines = machine.lines.take().unwrap_or_default();
    lines.sort_unstable();
    lines.dedup();
    let mut gauges = Vec::new();
    machine.append_gauges(&mut gauges);
    Some(LastHandler { node, lines, gauges })
}
