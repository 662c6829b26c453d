//! Runs a scenario. Each call of `advance` handles a limited number of events, so that the caller
//! can show progress or cancel in between. The result does not depend on that number.

use crate::cost::{Band, Cost, MESSAGES_MAX, count_text};
use crate::encode::NamedColumn;
use crate::limit::Limit;
use crate::monitor::Judgement;
use crate::report::{RunReport, build_report};
use crate::{ProtocolReport, Registry, Scenario};
use bivouac_scenario::{Allowed, InputError, Reason, ValueName};
use bivouac_sim::Tick;
use bivouac_sim::engine::{Engine, Faults};
use bivouac_sim::trace::{Record, RoundSpan, Trace};
use serde::Serialize;
use std::any::Any;
use std::fmt;

/// A run in progress. Each call of `advance` simulates a limited number of events, so the caller
/// can stop in between.
///
/// `Run` is what callers use. It delegates to a [`RunBackend`], which a protocol supplies. A
/// backend that uses the engine is also a [`SimulatedRun`], and most of those are a
/// [`BasicSimulatedRun`].
#[derive(Debug)]
pub struct Run {
    scenario: Scenario,
    backend: Box<dyn RunBackend>,
    done: bool,
}

/// How far a run has come.
#[derive(Clone, Copy, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Progress {
    /// Whether the run is over.
    pub done: bool,
    /// Messages sent so far.
    pub sent: u32,
    /// The number of messages that the whole run will send unless it is stopped early, or `None` if
    /// that is not known exactly.
    pub expected: Option<u32>,
}

impl Run {
    /// Parses a scenario's text and starts a fully recorded run. Call [`Self::advance`] or
    /// [`Self::finish`] next.
    ///
    /// # Errors
    ///
    /// All errors in the text, or the error that the run would send too many messages.
    pub fn start_from_text(
        registry: &'static Registry,
        text: &str,
    ) -> Result<Self, Vec<InputError>> {
        Self::start(Scenario::parse(registry, text)?, Record::Everything)
            .map_err(|error| vec![error])
    }

    /// Starts a run of `scenario`. `record` says how much of the trace is kept, although some
    /// protocols always keep everything.
    ///
    /// # Errors
    ///
    /// An error with the code `E_COST` if the run would send more messages than a trace can hold.
    pub fn start(scenario: Scenario, record: Record) -> Result<Self, InputError> {
        if let Some(error) = too_many_messages_error(&scenario, record) {
            return Err(error);
        }
        Ok(match scenario.protocol.start_evaluation(&scenario) {
            Some(backend) => Self { scenario, backend, done: false },
            None => Self::start_in_engine_unchecked(scenario, record),
        })
    }

    /// Starts a run in the engine, message by message, without checking whether it is too large.
    pub fn start_in_engine_unchecked(scenario: Scenario, record: Record) -> Self {
        let backend = scenario.protocol.start(&scenario, record);
        Self { scenario, backend, done: false }
    }

    /// Handles at most `budget` events.
    pub fn advance(&mut self, budget: u32) -> Progress {
        self.done = self.done || self.backend.advance(budget);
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

    /// The scenario that is being run.
    pub fn scenario(&self) -> &Scenario {
        &self.scenario
    }

    /// The faults and their effects so far.
    pub fn faults(&self) -> &Faults {
        self.backend.faults()
    }

    /// The trace so far.
    pub fn trace(&self) -> &Trace {
        self.backend.trace()
    }

    /// The name of each value, indexed by its number. A Python program can add values during the
    /// run.
    pub fn value_names(&self) -> Vec<ValueName> {
        self.backend.value_names(&self.scenario)
    }

    /// The verdicts on the properties of the finished run, with their history.
    pub fn judgement(&self) -> Judgement {
        self.backend.judge(&self.scenario)
    }

    /// The time span of each round of a recorded run. Empty for gossip, lotteries, and programs
    /// that do not use rounds.
    pub fn rounds(&self) -> Vec<RoundSpan> {
        if self.trace().keeps_all_events() {
            self.scenario.protocol.header(&self.scenario, self.trace()).rounds
        } else {
            Vec::new()
        }
    }

    /// The columns that the protocol adds to the encoded trace.
    pub(crate) fn columns(&self) -> Vec<NamedColumn<'static>> {
        self.backend.columns(&self.scenario)
    }

    /// The report on the run.
    pub fn report(&self) -> RunReport {
        build_report(&self.scenario, &*self.backend)
    }
}

/// Returns an error if the scenario would send too many messages to run, with suggestions for
/// smaller settings.
pub fn too_many_messages_error(scenario: &Scenario, record: Record) -> Option<InputError> {
    match scenario.protocol.has_message_limit(scenario) {
        Ok(has_limit) => has_limit.then(|| too_large_for_engine(scenario, record))?,
        Err(error) => Some(error),
    }
}

/// Like [`too_many_messages_error`], for a run that must not take a shortcut.
pub fn too_large_for_engine(scenario: &Scenario, record: Record) -> Option<InputError> {
    let cost = Cost::of(scenario);
    let fits_without_trace = record != Record::Everything
        && cost.messages.is_some_and(|all| all <= scenario.message_limit);
    if cost.band() != Band::Refuse || fits_without_trace {
        return None;
    }
    let nearest = cost.cheaper_settings(scenario).into_iter();
    let nearest: Vec<String> = nearest.map(|(key, value, _)| format!("{key}={value}")).collect();
    let max = cost.limit() as u32;
    let allowed = match nearest[..] {
        [] => Allowed::Messages { max },
        _ => Allowed::MessagesOr { max, nearest },
    };
    let reason = if cost.exact { Reason::TooManyMessages } else { Reason::ProbablyTooManyMessages };
    Some(InputError::new(reason, "", &count_text(cost.messages), allowed))
}

/// A run in progress that writes a trace, whether the engine simulates it or it is computed
/// directly.
pub trait RunBackend {
    /// The trace so far.
    fn trace(&self) -> &Trace;
    /// The faults and their effects so far.
    fn faults(&self) -> &Faults;
    /// Handles at most `budget` events and says whether the run is over.
    fn advance(&mut self, budget: u32) -> bool;
    /// Evaluates the properties of the finished run. For a Python program, this also works before
    /// the end.
    fn judge(&self, scenario: &Scenario) -> Judgement;
    /// The report on the run. `scenario.faulty` includes the nodes that became faulty during the
    /// run.
    fn report(&self, scenario: &Scenario, judgement: &Judgement) -> ProtocolReport;
    /// The name of each value, indexed by its number. A Python program can add values during the
    /// run.
    fn value_names(&self, scenario: &Scenario) -> Vec<ValueName> {
        scenario.value_names()
    }
    /// Extra columns that the protocol adds to the encoded trace. They hold facts that follow from
    /// the algorithm's rules, such as the votes that a node counted, and do not affect the digest.
    fn columns(&self, _scenario: &Scenario) -> Vec<NamedColumn<'static>> {
        Vec::new()
    }
}

/// A run in progress that the engine simulates, with the extra queries that the checker needs.
pub trait SimulatedRun: RunBackend + Any {
    /// The engine that simulates this run.
    fn engine(&self) -> &Engine;
    /// Whether the run is already known to violate a safety property or to have an error, so that
    /// the checker can stop early.
    fn has_failed(&self) -> bool {
        false
    }
    /// Whether the search for a sequential order of the clients' operations gave up at its limit.
    /// If true, the verdict on linearizability stays open.
    fn is_linearizability_unknown(&self) -> bool {
        false
    }

    /// The tick at which the correct nodes of the finished run had met its liveness properties, or
    /// `None` if they never did. By default this is the tick at which the run ended.
    fn liveness_met_at(&self) -> Option<Tick> {
        Some(self.engine().now())
    }
    /// Whether a node has tossed a coin or drawn a random number so far.
    fn uses_chance(&self) -> bool {
        self.engine().trace().tally().tosses.iter().any(|&count| count > 0)
    }
    /// The number of interpreter steps that the nodes' Python programs have taken.
    fn interpreter_steps(&self) -> u64 {
        0
    }
    /// The number of interpreter steps spent on properties written in Python, including copying
    /// node state for them.
    fn property_steps(&self) -> u64 {
        0
    }
}

/// A ready-made [`SimulatedRun`] for protocols that need no state outside the engine. The protocol
/// supplies three functions.
pub struct BasicSimulatedRun {
    /// The engine with the protocol's nodes.
    pub engine: Box<Engine>,
    /// Evaluates the properties of the finished run; see [`RunBackend::judge`].
    pub judge: fn(&Scenario, &Engine) -> Judgement,
    /// Builds the protocol's part of the report; see [`RunBackend::report`]. If the engine reached
    /// a limit, that limit is filled in afterwards.
    pub report: fn(&Scenario, &Engine, &Judgement) -> ProtocolReport,
    /// Builds the protocol's extra trace columns; see [`RunBackend::columns`].
    pub columns: fn(&Scenario, &Engine) -> Vec<NamedColumn<'static>>,
}

impl SimulatedRun for BasicSimulatedRun {
    fn engine(&self) -> &Engine {
        &self.engine
    }
}

impl RunBackend for BasicSimulatedRun {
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

impl fmt::Debug for dyn RunBackend {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        fmt::Debug::fmt(self.trace(), f)
    }
}
