//! What a sweep needs to know of one run. Where the protocol can evaluate the scenario without an
//! engine, it does; both results are equal.

use super::Scenario;
use super::monitor::{Judgement, Verdicts};
use super::report::{Measures, Report, RunFault};
use super::run::{Run, refusal};
use bivouac_sim::Round;
use bivouac_sim::trace::Record;

/// The result of one run.
#[derive(Clone, Debug, PartialEq)]
pub struct RunResult {
    /// The verdict on each property.
    pub verdict: Verdicts,
    /// Whether all has happened that must happen eventually.
    pub terminated: bool,
    /// The error of the program, or of a property in Python.
    pub error: Option<Box<RunFault>>,
    /// How many rounds it took.
    pub rounds: Round,
    /// How many messages were sent.
    pub sent: u64,
    /// Further measures by name.
    pub measures: Measures,
}

impl RunResult {
    /// The result of a run that an evaluator has computed.
    pub(crate) fn new(judgement: Judgement, rounds: Round, sent: u64, measures: Measures) -> Self {
        let Judgement { verdicts: verdict, terminated, .. } = judgement;
        Self { verdict, terminated, error: None, rounds, sent, measures }
    }

    /// The result of one run; `None` for one that costs too much.
    pub fn of(scenario: Scenario) -> Option<Self> {
        if refusal(&scenario, Record::Sums).is_some() {
            return None;
        }
        scenario.protocol.evaluate(&scenario).or_else(|| Self::by_engine(scenario))
    }

    /// The same, message by message.
    pub fn by_engine(scenario: Scenario) -> Option<Self> {
        let mut run = Run::of(scenario, Record::SumsOnly).ok()?;
        while !run.advance(u32::MAX).done {}
        let report = run.report();
        let of_property = report.property_error.as_ref().and_then(|violation| {
            Some(RunFault { node: 0, t: violation.t, error: violation.error.clone()? })
        });
        let error = report.fault().cloned().or(of_property).map(Box::new);
        let Report { verdict, terminated, rounds, messages, measures, .. } = report;
        Some(Self { verdict, terminated, error, rounds, sent: messages.sent.into(), measures })
    }
}

/// The keys that every evaluator knows. They change no decision, or only through what it reads.
#[rustfmt::skip]
const KNOWN: &[&str] = &[
    "v", "c", "req", "alg", "n", "bad", "t", "t_pm", "pick", "adv", "say", "topo", "delay",
    "jitter_pm", "loss_pm", "seed", "at", "title", "names", "d", "rule", "tie", "faults", "timing",
    "channels", "trusted", "t_max",
];

/// Whether all keys that the scenario gives are known or among `more`, and no message gets lost.
pub(crate) fn has_only_known_keys(scenario: &Scenario, more: &[&str]) -> bool {
    let known = |key: &str| KNOWN.contains(&key) || more.contains(&key);
    let network = &scenario.network;
    let reliable = network.loss_pm == 0 && network.miss == 0 && network.timeout.is_none();
    reliable && scenario.gives_only(known)
}
