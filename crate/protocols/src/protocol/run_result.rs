//! What a sweep needs to know of one run. Where the protocol can evaluate the scenario without an
//! engine, it does; both results are equal.

use super::Scenario;
use super::properties::{Agreement, Validity};
use super::report::{Measures, Report, RunFault, Verdict};
use super::run::{Run, refusal};
use bivouac_sim::Round;
use bivouac_sim::trace::Record;

/// The result of one run.
#[derive(Clone, Debug, PartialEq)]
pub struct RunResult {
    /// The verdict on the decisions, or the error with which the program failed.
    pub verdict: Result<Verdict, Box<RunFault>>,
    /// The verdicts by both rules, where there is a commander.
    pub generals: Option<Generals>,
    /// How many rounds it took.
    pub rounds: Round,
    /// How many messages were sent.
    pub sent: u64,
    /// Further measures by name.
    pub measures: Measures,
}

/// The verdicts on generals by both rules.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Generals {
    /// Agreement and validity if every report counts as a vote.
    pub flat: (Agreement, Validity),
    /// Agreement and validity of OM(m).
    pub recursive: (Agreement, Validity),
    /// The decision of all loyal lieutenants, if they agree.
    pub plan: Option<&'static str>,
}

impl RunResult {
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
        Some(Self::reported(&run.report()))
    }

    fn reported(report: &Report) -> Self {
        let generals = report.generals.as_ref().map(|generals| Generals {
            flat: (generals.flat.agreement, generals.flat.validity),
            recursive: (generals.recursive.agreement, generals.recursive.validity),
            plan: generals.plan,
        });
        let fault = || report.fault().expect("only a failed run has no verdict").clone().into();
        Self {
            verdict: report.verdict.ok_or_else(fault),
            generals,
            rounds: report.rounds,
            sent: report.messages.sent.into(),
            measures: report.measures.clone(),
        }
    }
}

/// The keys that every evaluator knows. They change no decision, or only through what it reads.
#[rustfmt::skip]
const KNOWN: &[&str] = &[
    "v", "c", "req", "alg", "n", "bad", "t", "t_pm", "pick", "adv", "say", "topo", "delay",
    "jitter_pm", "loss_pm", "seed", "at", "title", "names", "d", "rule", "tie",
];

/// Whether all keys that the scenario gives are known or among `more`, and no message gets lost.
pub(crate) fn has_only_known_keys(scenario: &Scenario, more: &[&str]) -> bool {
    let known = |key: &str| KNOWN.contains(&key) || more.contains(&key);
    let network = &scenario.network;
    let reliable = network.loss_pm == 0 && network.miss == 0 && network.timeout.is_none();
    reliable && scenario.gives_only(known)
}
