//! The summary of one run that a sweep needs. If the protocol can compute it without the engine,
//! that faster way is used. Both ways give the same result, except that the faster one may lack
//! the duration.

use crate::Scenario;
use crate::limit::Limit;
use crate::monitor::{Judgement, Verdicts};
use crate::report::{Measures, RunError, RunReport};
use crate::run::{Run, too_large_for_engine, too_many_messages_error};
use bivouac_sim::trace::Record;
use bivouac_sim::{Round, Tick};

/// The result of one run.
#[derive(Clone, Debug, PartialEq)]
pub struct RunResult {
    /// The verdict on each property.
    pub verdict: Verdicts,
    /// Whether all liveness properties are met.
    pub terminated: bool,
    /// The limit that ended the run, if any.
    pub limit: Option<Limit>,
    /// The error that the nodes' Python program or a property written in Python raised, if any.
    pub error: Option<Box<RunError>>,
    /// The number of rounds that the run took.
    pub rounds: Round,
    /// How many messages were sent.
    pub sent: u64,
    /// The tick of the last event, or `None` if a fast evaluation has left it out.
    pub duration: Option<Tick>,
    /// Named numbers that the algorithm reports about the run, such as the count of forks in a
    /// lottery.
    pub measures: Measures,
}

impl RunResult {
    /// Creates the result of a run that was computed without the engine.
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

    /// Computes the result of `scenario` in the fastest way. Returns `None` if the run would send
    /// too many messages.
    pub fn of(scenario: Scenario) -> Option<Self> {
        if too_many_messages_error(&scenario, Record::Totals).is_some() {
            return None;
        }
        scenario.protocol.evaluate(&scenario).or_else(|| Self::by_engine(scenario))
    }

    /// Computes the result with the engine, even if there is a faster way. Returns `None` if the
    /// run would send too many messages.
    pub fn by_engine(scenario: Scenario) -> Option<Self> {
        if too_large_for_engine(&scenario, Record::TotalsWithoutDigest).is_some() {
            return None;
        }
        Some(Self::from_report(
            Run::start_in_engine_unchecked(scenario, Record::TotalsWithoutDigest).finish().report(),
        ))
    }

    /// Computes the result including the run's simulated duration, which the fast evaluation in
    /// [`Self::of`] may leave out. Returns `None` if the run would send too many messages.
    pub fn with_duration(scenario: Scenario) -> Option<Self> {
        Some(Self::from_report(
            Run::start(scenario, Record::TotalsWithoutDigest).ok()?.finish().report(),
        ))
    }

    fn from_report(report: RunReport) -> Self {
        let property_error = report.property_error.as_ref().and_then(|violation| {
            Some(RunError { node: 0, tick: violation.tick, error: violation.error.clone()? })
        });
        let error = report.error.or(property_error).map(Box::new);
        Self {
            verdict: report.verdict,
            terminated: report.terminated,
            limit: report.limit,
            error,
            rounds: report.rounds,
            sent: report.messages.sent,
            duration: Some(report.duration),
            measures: report.measures,
        }
    }
}
