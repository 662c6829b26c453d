//! The result of a check.

use crate::random_faults::RandomFaultSource;
use crate::story::{StoryStep, build_story};
use crate::{Case, Checker, Origin, SERIES_WORK};
use bivouac_interpreter::Problem;
use bivouac_programs::grace_period;
use bivouac_programs::{SHUFFLED_KEYWORD, problem_of};
use bivouac_protocol::monitor::Name;
use bivouac_protocol::report::as_optional_milliseconds;
use bivouac_protocol::run::Run;
use bivouac_protocol::violation::{Violation, ViolationReason};
use bivouac_scenario::InputError;
use bivouac_sim::trace::Record;
use bivouac_sim::{NodeId, Tick};
use serde::Serialize;

/// The number of runs, besides the counterexample, that the report inspects to see whether the
/// algorithm uses randomness.
const CHANCE_RUNS: u32 = 20;
/// The work limit for detecting randomness, so that a slow program does not delay the report after
/// the user stops the check.
const CHANCE_WORK: u64 = SERIES_WORK / 100;

/// What a check has found.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub enum CheckResult {
    /// A run violates a property.
    Violated,
    /// A property in Python raised an error. This does not show that the program is wrong.
    PropertyError,
    /// None of the runs that were tried violates a property. This does not prove that the algorithm
    /// is correct.
    NotFound,
}

/// The fault model of a check as the report shows it. Most fields are named after the scenario's
/// keys.
#[derive(Clone, Debug, Serialize)]
#[allow(missing_docs, reason = "the fields are keys of a scenario")]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct ModelReport {
    pub n: u32,
    pub t: u32,
    pub trusted: Vec<NodeId>,
    /// The inputs of all runs, if the checker does not choose them.
    pub inputs: Option<String>,
    pub faults: Option<&'static str>,
    pub timing: Option<&'static str>,
    pub channels: Option<&'static str>,
    pub signatures: Option<&'static str>,
    pub problem: Option<&'static str>,
    /// The names of the properties that were checked.
    #[cfg_attr(feature = "types", ts(type = "Array<string>"))]
    pub properties: Vec<Name>,
    #[serde(rename = "deadline_ms", serialize_with = "as_optional_milliseconds")]
    #[cfg_attr(feature = "types", ts(type = "number | null"))]
    pub deadline: Option<Tick>,
    /// The limit on rounds, if the algorithm has rounds.
    pub rounds: Option<u64>,
    /// For how long a Python program's run continues after all nodes have finished, to catch late
    /// violations. In ticks, serialized in milliseconds.
    #[serde(rename = "grace_ms", serialize_with = "as_optional_milliseconds")]
    #[cfg_attr(feature = "types", ts(type = "number | null"))]
    pub grace: Option<Tick>,
    /// Whether the algorithm was seen to use randomness, in which case it might still terminate
    /// after any deadline.
    pub uses_chance: bool,
}

/// The result of a check.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct CheckReport {
    /// The overall outcome of the check.
    pub result: CheckResult,
    /// The name of the violated property, or `error` if the program raised an error.
    pub property: Option<String>,
    /// The name under which the violation is shown to the user. It equals `property`, except that
    /// the error of a node changing its decision is shown as `irrevocability`.
    pub heading: Option<String>,
    /// How many random runs were tried, up to the one that has failed.
    pub runs: u32,
    /// How many random runs did not count, for example because a limit stopped them. Only filled in
    /// if no run found a violation.
    pub unjudged: u32,
    /// Why the check ended early, if it did: `stopped` if the user stopped it, or `work` if it used
    /// up its limit on interpreter steps.
    pub early_end: Option<&'static str>,
    /// If no violation was found, the run number at which a further search can start in order to
    /// try new runs. `None` if there is no property to check.
    pub next_run: Option<u32>,
    /// The fault model.
    pub model: ModelReport,
    /// The entries of the counterexample's schedule.
    pub schedule: Vec<String>,
    /// The text of a scenario that replays the counterexample, if one was found.
    pub scenario: Option<String>,
    /// The violation as it is reported when the counterexample is run from its text.
    pub violation: Option<Violation>,
    /// The steps that led to the violation, in chronological order.
    pub story: Vec<StoryStep>,
    /// Further, less important steps of the counterexample's explanation, which did not fit into
    /// the field `story`.
    pub folded: Vec<StoryStep>,
}

/// The part of a [`CheckReport`] that can be worked out again from the run alone, so that a link
/// need not hold it.
#[derive(Clone, Debug, Serialize)]
#[allow(missing_docs, reason = "the fields are those of a report")]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Counterexample {
    pub scenario: String,
    pub violation: Violation,
    pub story: Vec<StoryStep>,
    pub folded: Vec<StoryStep>,
}

impl Counterexample {
    /// Explains a finished run with a full trace. Returns `None` if it violates no property.
    pub fn of(run: &Run) -> Option<Self> {
        let violation = run.judgement().failure()?.clone();
        let [story, folded] = build_story(run, &violation);
        Some(Self { scenario: run.scenario().canonical_text(), violation, story, folded })
    }
}

impl Checker {
    /// Builds the report after `runs` random runs. If a counterexample was `found`, it is replayed
    /// from its text.
    ///
    /// # Errors
    ///
    /// If the program uses something that the model forbids, or the counterexample is too long for
    /// a scenario's text.
    ///
    /// # Panics
    ///
    /// If the replayed counterexample violates no property.
    pub fn build_report(
        &self,
        runs: u32,
        found: Option<&Case>,
    ) -> Result<CheckReport, Vec<InputError>> {
        let nothing = CheckReport {
            result: CheckResult::NotFound,
            property: None,
            heading: None,
            runs,
            unjudged: 0,
            early_end: None,
            next_run: None,
            model: self.model_report(self.uses_chance(runs, found)),
            schedule: Vec::new(),
            scenario: None,
            violation: None,
            story: Vec::new(),
            folded: Vec::new(),
        };
        let Some(case) = found else { return Ok(nothing) };
        let run = Run::start(self.replay_scenario(case)?, Record::Everything)
            .map_err(|error| vec![error])?;
        let run = run.finish();
        let Counterexample { scenario, violation, story, folded } =
            Counterexample::of(&run).expect("a counterexample replays from its text");
        if let Some(error) = &violation.error
            && let Some(Problem::NeedsModel { .. }) = problem_of(error)
        {
            return Err(vec![error.clone()]);
        }
        let changes_decision =
            matches!(violation.error.as_ref().and_then(problem_of), Some(Problem::Decided { .. }));
        let heading = if changes_decision { "irrevocability" } else { &violation.property };
        Ok(CheckReport {
            result: match violation.reason {
                ViolationReason::PropertyError => CheckResult::PropertyError,
                _ => CheckResult::Violated,
            },
            property: Some(violation.property.to_string()),
            heading: Some(heading.to_owned()),
            schedule: self.entries(case),
            scenario: Some(scenario),
            story,
            folded,
            violation: Some(violation),
            ..nothing
        })
    }

    fn uses_chance(&self, runs: u32, found: Option<&Case>) -> bool {
        let end = self.total_steps() + CHANCE_WORK;
        let runs = (0..runs.min(CHANCE_RUNS)).take_while(|_| self.total_steps() < end);
        let drawn = runs.map(|run| RandomFaultSource::draw(self, &Origin::fresh(run)));
        let drawn = drawn.map(|(case, source)| (case, Some(source.into_factory())));
        let mut cases = found.map(|case| (case.clone(), None)).into_iter().chain(drawn);
        cases.any(|(case, source)| self.execute(&case, source).0.uses_chance())
    }

    fn model_report(&self, uses_chance: bool) -> ModelReport {
        let (base, model, is_program) = (&self.base, self.model(), self.is_program());
        let deadline = self.program_config().and_then(|program| program.deadline);
        let inputs = base.settings.get("inputs").filter(|_| base.settings.has("inputs"));
        let inputs = inputs.map(|value| value.to_display_text());
        ModelReport {
            n: base.n,
            t: model.t,
            trusted: model.trusted.clone(),
            inputs: inputs.filter(|text| text != SHUFFLED_KEYWORD),
            faults: base.settings.choice("faults"),
            timing: base.settings.choice("timing"),
            channels: base.settings.choice("channels"),
            signatures: base.settings.choice("signatures"),
            problem: base.settings.choice("problem"),
            properties: base.properties().into_iter().map(|it| it.name).collect(),
            deadline,
            rounds: base.settings.int("rounds").filter(|_| !is_program || self.scale.has_rounds),
            grace: deadline.map(grace_period),
            uses_chance,
        }
    }
}
