//! What a sweep needs to know of one run. Where the protocol can evaluate the scenario without an
//! engine, it does; both results are equal, apart from the duration.

use crate::Scenario;
use crate::limit::Limit;
use crate::monitor::{Judgement, Verdicts};
use crate::report::{Measures, Report, RunError};
use crate::run::{Run, refusal};
use bivouac_sim::trace::Record;
use bivouac_sim::{Round, Tick};

/// The result of one run.
#[derive(Clone, Debug, PartialEq)]
pub struct RunResult {
    /// The verdict on each property.
    pub verdict: Verdicts,
    /// Whether all liveness properties are met.
    pub terminated: bool,
    /// The limit at which it has ended, if there is one.
    pub limit: Option<Limit>,
    /// The error of the program, or of a property in Python.
    pub error: Option<Box<RunError>>,
    /// How many rounds it took.
    pub rounds: Round,
    /// How many messages were sent.
    pub sent: u64,
    /// The tick of the last event. An evaluator does not know it.
    pub duration: Option<Tick>,
    /// Further measures by name.
    pub measures: Measures,
}

impl RunResult {
    /// The result of a run that an evaluator has computed.
    pub fn new(judgement: Judgement, rounds: Round, sent: u64, measures: Measures) -> Self {
        let Judgement { verdicts: verdict, terminated, .. } = judgement;
        Self {
            verdict,
            terminated,
            limit: None,
            error: None,
            rounds,
            sent,
            duration: None,
            measures,
        }
    }

    /// The result of one run; `None` for one that costs too much.
    pub fn of(scenario: Scenario) -> Option<Self> {
        if refusal(&scenario, Record::Sums).is_some() {
            return None;
        }
        scenario.protocol.evaluate(&scenario).or_else(|| Self::by_engine(scenario))
    }

    /// The result of one run in the engine, even if it could be evaluated; `None` if it costs too
    /// much.
    pub fn by_engine(scenario: Scenario) -> Option<Self> {
        if refusal(&scenario, Record::SumsOnly).is_some() {
            return None;
        }
        Some(Self::of_report(Run::by_engine(scenario, Record::SumsOnly).finish().report()))
    }

    /// The result of one run with its duration; `None` if it costs too much.
    pub fn with_duration(scenario: Scenario) -> Option<Self> {
        Some(Self::of_report(Run::of(scenario, Record::SumsOnly).ok()?.finish().report()))
    }

    fn of_report(report: Report) -> Self {
        let of_property = report.property_error.as_ref().and_then(|violation| {
            Some(RunError { node: 0, tick: violation.tick, error: violation.error.clone()? })
        });
        let error = report.error.or(of_property).map(Box::new);
        Self {
            verdict: report.verdict,
            terminated: report.terminated,
            limit: report.limit,
            error,
            rounds: report.rounds,
            sent: report.messages.sent.into(),
            duration: Some(report.duration),
            measures: report.measures,
        }
    }
}
