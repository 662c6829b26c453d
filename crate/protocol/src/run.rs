//! Runs of a scenario. A run advances by a budget of events at a time, and its result does not
//! depend on the budgets.

use crate::cost::{Band, Cost, MESSAGES_MAX, count_text};
use crate::encode::NamedColumn;
use crate::limit::Limit;
use crate::monitor::Judgement;
use crate::report::{Report, report};
use crate::{ProtocolReport, Registry, Scenario};
use bivouac_scenario::{Allowed, InputError, Reason, ValueName};
use bivouac_sim::Tick;
use bivouac_sim::engine::{Engine, Faults};
use bivouac_sim::trace::{Record, RoundSpan, Trace};
use serde::Serialize;
use std::any::Any;
use std::fmt;

/// A run in progress. It advances in slices, so that it can be stopped.
#[derive(Debug)]
pub struct Run {
    scenario: Scenario,
    running: Box<dyn TracedRun>,
    done: bool,
}

/// How far a run has come.
#[derive(Clone, Copy, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Progress {
    /// Whether it is over.
    pub done: bool,
    /// Messages sent so far.
    pub sent: u32,
    /// How many messages there will be if nothing is cut off; `None` if that is not known.
    pub expected: Option<u32>,
}

impl Run {
    /// Begins the run of a text.
    ///
    /// # Errors
    /// All that is wrong with the text, or that it costs too much.
    pub fn begin(registry: &'static Registry, text: &str) -> Result<Self, Vec<InputError>> {
        Self::of(Scenario::parse(registry, text)?, Record::Everything).map_err(|error| vec![error])
    }

    /// Begins the run of a scenario. `record` says how much of it is kept; some protocols need
    /// everything and keep it anyway.
    ///
    /// # Errors
    /// An error with the code `E_COST` if it would send more messages than a trace can hold.
    pub fn of(scenario: Scenario, record: Record) -> Result<Self, InputError> {
        if let Some(refusal) = refusal(&scenario, record) {
            return Err(refusal);
        }
        Ok(match scenario.protocol.start_evaluation(&scenario) {
            Some(running) => Self { scenario, running, done: false },
            None => Self::by_engine(scenario, record),
        })
    }

    /// Begins the run of a scenario message by message, whatever its size.
    pub fn by_engine(scenario: Scenario, record: Record) -> Self {
        let running = scenario.protocol.start(&scenario, record);
        Self { scenario, running, done: false }
    }

    /// Handles at most `budget` events.
    pub fn advance(&mut self, budget: u32) -> Progress {
        self.done = self.done || self.running.advance(budget);
        let cost = Cost::of(&self.scenario);
        let sent = self.trace().tally().sent;
        let expected = cost.messages.map(|messages| messages.min(MESSAGES_MAX) as u32);
        let expected = expected.filter(|&expected| cost.exact && sent <= expected);
        Progress { done: self.done, sent, expected }
    }

    /// Runs to the end.
    #[must_use]
    pub fn finish(mut self) -> Self {
        while !self.advance(u32::MAX).done {}
        self
    }

    /// The scenario.
    pub fn scenario(&self) -> &Scenario {
        &self.scenario
    }

    /// The faults and their effects so far.
    pub fn faults(&self) -> &Faults {
        self.running.faults()
    }

    /// The trace so far.
    pub fn trace(&self) -> &Trace {
        self.running.trace()
    }

    /// The names of the values so far, by number.
    pub fn value_names(&self) -> Vec<ValueName> {
        self.running.value_names(&self.scenario)
    }

    /// What the monitor has found in the finished run.
    pub fn judgement(&self) -> Judgement {
        self.running.judge(&self.scenario)
    }

    /// The period of each round of a recorded run. Gossip and lotteries have none, nor have
    /// programs that do not use rounds.
    pub fn rounds(&self) -> Vec<RoundSpan> {
        if self.trace().keeps_all() { self.running.rounds(&self.scenario) } else { Vec::new() }
    }

    /// The columns that the protocol adds to the encoded trace.
    pub(crate) fn columns(&self) -> Vec<NamedColumn<'static>> {
        self.running.columns(&self.scenario)
    }

    /// The report on the run.
    pub fn report(&self) -> Report {
        report(&self.scenario, &*self.running)
    }
}

/// The error that a scenario has too many messages to run, if it has.
pub fn refusal(scenario: &Scenario, record: Record) -> Option<InputError> {
    let cost = Cost::of(scenario);
    let no_trace = record != Record::Everything
        && cost.messages.is_some_and(|all| all <= scenario.message_limit);
    if cost.band() != Band::Refuse || no_trace {
        return None;
    }
    let nearest = cost.cheaper(scenario).into_iter();
    let nearest: Vec<String> = nearest.map(|(key, value, _)| format!("{key}={value}")).collect();
    let max = MESSAGES_MAX as u32;
    let allowed = match nearest[..] {
        [] => Allowed::Messages { max },
        _ => Allowed::MessagesOr { max, nearest },
    };
    let reason = if cost.exact { Reason::TooManyMessages } else { Reason::ProbablyTooManyMessages };
    Some(InputError::new(reason, "", &count_text(cost.messages), allowed))
}

/// A run in progress that writes a trace, with an engine or without.
pub trait TracedRun {
    /// The trace so far.
    fn trace(&self) -> &Trace;
    /// The faults and their effects so far.
    fn faults(&self) -> &Faults;
    /// Handles at most `budget` events and says whether the run is over.
    fn advance(&mut self, budget: u32) -> bool;
    /// What the monitor has found in the finished run; for a program, also before its end.
    fn judge(&self, scenario: &Scenario) -> Judgement;
    /// The report on the run. `scenario.faulty` includes the nodes that became faulty during the
    /// run.
    fn report(&self, scenario: &Scenario, judgement: &Judgement) -> ProtocolReport;
    /// The names of the values so far, by number.
    fn value_names(&self, scenario: &Scenario) -> Vec<ValueName> {
        scenario.value_names()
    }
    /// The columns that the protocol adds to the encoded trace. They state what follows from its
    /// rules, such as the votes that a node has counted. The digest does not cover them.
    fn columns(&self, _scenario: &Scenario) -> Vec<NamedColumn<'static>> {
        Vec::new()
    }
    /// The period of each round, if the trace keeps all events.
    fn rounds(&self, scenario: &Scenario) -> Vec<RoundSpan> {
        scenario.protocol.rounds(scenario, self.trace())
    }
}

/// A run in progress in an engine.
pub trait ProtocolRun: TracedRun + Any {
    /// The engine that runs now.
    fn engine(&self) -> &Engine;
    /// Whether it is known before the end that the run violates safety, or has an error.
    fn has_failed(&self) -> bool {
        false
    }
    /// Whether a safety property has reached a limit of its own, so that its verdict stays open.
    fn is_linearizability_unknown(&self) -> bool {
        false
    }

    /// When the correct nodes of the finished run were done, if they were.
    fn terminated(&self) -> Option<Tick> {
        Some(self.engine().now())
    }
    /// Whether a node has tossed a coin or drawn a random number so far.
    fn uses_chance(&self) -> bool {
        self.engine().trace().tally().tosses.iter().any(|&count| count > 0)
    }
    /// How many steps its programs have taken.
    fn steps(&self) -> u64 {
        0
    }
    /// How many steps its properties in Python have taken, with the copies for them.
    fn property_steps(&self) -> u64 {
        0
    }
}

/// The run of a protocol that needs one engine and nothing else.
pub struct EngineRun {
    /// The engine with the protocol's nodes.
    pub engine: Box<Engine>,
    /// See [`TracedRun::judge`].
    pub judge: fn(&Scenario, &Engine) -> Judgement,
    /// See [`TracedRun::report`]. A limit that the engine has reached is added to it.
    pub report: fn(&Scenario, &Engine, &Judgement) -> ProtocolReport,
    /// See [`TracedRun::columns`].
    pub columns: fn(&Scenario, &Engine) -> Vec<NamedColumn<'static>>,
}

impl ProtocolRun for EngineRun {
    fn engine(&self) -> &Engine {
        &self.engine
    }
}

impl TracedRun for EngineRun {
    fn trace(&self) -> &Trace {
        self.engine.trace()
    }

    fn faults(&self) -> &Faults {
        self.engine.faults()
    }

    fn advance(&mut self, budget: u32) -> bool {
        self.engine.advance(budget)
    }

    fn judge(&self, scenario: &Scenario) -> Judgement {
        (self.judge)(scenario, &self.engine)
    }

    fn report(&self, scenario: &Scenario, judgement: &Judgement) -> ProtocolReport {
        let report = (self.report)(scenario, &self.engine, judgement);
        ProtocolReport { limit: Limit::of(scenario, &self.engine).or(report.limit), ..report }
    }

    fn columns(&self, scenario: &Scenario) -> Vec<NamedColumn<'static>> {
        (self.columns)(scenario, &self.engine)
    }
}

impl fmt::Debug for dyn TracedRun {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        fmt::Debug::fmt(self.trace(), f)
    }
}
