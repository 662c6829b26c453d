//! A whole check, which the command, the page, lessons and the grader all advance. It tries the series
//! of random runs in order. If they find nothing, the exhaustive search follows. The counterexample of
//! either is shrunk, and then there is a report.
//!
//! A caller with several cores may search the series before it begins the job. It may stop those
//! after one that has a finding, because the job ignores them. The report is the same.

use super::exhaustive::{Exhaustive, Options, Progress};
use super::{Case, CheckReport, CheckResult, Checker, SERIES_RUNS, SERIES_WORK, Series, Shrinker};
use bivouac_scenario::InputError;
use serde::Serialize;

/// The most random runs of a check by default.
pub const RUNS: u32 = 20_000;
/// The exhaustive search of a check by default. Its memory leaves a worker of the page room for
/// tables that are copied as they grow.
pub const EXHAUSTIVE: Options = Options { megabytes: 150, ..Options::DEFAULT };
/// The most [work](Checker::work) for shrinking. The first cuts are the large ones, so more would
/// gain little.
const SHRINK_WORK: u64 = SERIES_WORK;
/// The same after a stop. With the report it takes less than a second.
const STOPPED_SHRINK_WORK: u64 = SHRINK_WORK / 100;

/// What a job is doing.
#[derive(Clone, Copy, Debug, Serialize)]
#[serde(tag = "stage", rename_all = "snake_case")]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub enum CheckProgress {
    /// It tries random runs.
    Random,
    /// It tries every run.
    Exhaustive {
        /// The states of the system and of single nodes together.
        #[cfg_attr(feature = "types", ts(type = "number"))]
        states: u64,
    },
    /// It shrinks a counterexample.
    Shrinking,
}

#[derive(Debug)]
enum Stage {
    /// The series with this index is next.
    Random(usize),
    Exhaustive,
    Shrinking {
        /// The exhaustive search may need other settings for its counterexample than the job has.
        checker: Box<Checker>,
        shrinker: Box<Shrinker>,
        /// The work of `checker` before the shrinking.
        work_before: u64,
    },
    Over,
}

/// A check in progress.
#[derive(Debug)]
pub struct Job {
    checker: Checker,
    series: Vec<Series>,
    options: Option<Options>,
    exhaustive: Option<Exhaustive>,
    stage: Stage,
    /// The runs of the series that are done, up to the finding.
    runs: u32,
    unjudged: u32,
    is_stopped: bool,
}

impl Job {
    /// A check with these series, which may have been searched already. Without `options` it has no
    /// exhaustive search.
    pub fn new(checker: Checker, series: Vec<Series>, options: Option<Options>) -> Self {
        let stage = Stage::Random(0);
        Self {
            checker,
            series,
            options,
            exhaustive: None,
            stage,
            runs: 0,
            unjudged: 0,
            is_stopped: false,
        }
    }

    /// The checker of its random runs.
    pub fn checker(&self) -> &Checker {
        &self.checker
    }

    /// How many random runs the series had that are done, up to the one that fails.
    pub fn runs(&self) -> u32 {
        self.runs
    }

    /// How many of those were not judged, in the series without a finding.
    pub fn unjudged(&self) -> u32 {
        self.unjudged
    }

    /// What it is doing.
    pub fn progress(&self) -> CheckProgress {
        match (&self.stage, &self.exhaustive) {
            (Stage::Shrinking { .. }, _) => CheckProgress::Shrinking,
            (_, Some(search)) => {
                let Progress { states, node_states } = search.progress();
                CheckProgress::Exhaustive { states: states + u64::from(node_states) }
            }
            _ => CheckProgress::Random,
        }
    }

    /// Ends the searches with what they have found. The job then needs only a few more slices.
    pub fn stop(&mut self) {
        self.is_stopped = true;
    }

    /// Works for at most so many slices. A slice is one run, or about a millisecond of the exhaustive
    /// search. Says whether the job is over.
    pub fn advance(&mut self, slices: u32) -> bool {
        (0..slices).any(|_| self.slice())
    }

    fn slice(&mut self) -> bool {
        match &mut self.stage {
            &mut Stage::Random(index) => self.search_series(index),
            Stage::Exhaustive => self.search_all(),
            Stage::Shrinking { checker, shrinker, work_before } => {
                let most = if self.is_stopped { STOPPED_SHRINK_WORK } else { SHRINK_WORK };
                return checker.work() - *work_before >= most || shrinker.advance(checker, 1);
            }
            Stage::Over => return true,
        }
        false
    }

    fn search_series(&mut self, index: usize) {
        let Some(series) = self.series.get_mut(index) else {
            let options = self.options.filter(|_| !self.is_stopped);
            self.exhaustive = options.map(|options| Exhaustive::new(&self.checker, options));
            self.stage = Stage::Exhaustive;
            return;
        };
        if !(self.is_stopped || series.is_over()) {
            series.advance(&self.checker, 1);
            return;
        }
        let Some(finding) = &series.finding else {
            self.runs += series.tried;
            self.unjudged += series.unjudged;
            self.stage = Stage::Random(index + 1);
            return;
        };
        self.runs += finding.run() - series.first() + 1;
        self.stage = Stage::shrinking(&self.checker, self.checker.case(finding).0);
    }

    fn search_all(&mut self) {
        let Some(search) = &mut self.exhaustive else {
            self.stage = Stage::Over;
            return;
        };
        if !(self.is_stopped || search.advance(1)) {
            return;
        }
        if let Some((checker, case)) = search.counterexample() {
            self.stage = Stage::shrinking(checker, case.clone());
        } else {
            // A search that was stopped has no result.
            self.exhaustive.take_if(|_| self.is_stopped);
            self.stage = Stage::Over;
        }
    }

    /// Does the rest of the job, and gives its result.
    ///
    /// # Errors
    /// Those of [`Checker::report`].
    pub fn finish(&mut self) -> Result<CheckReport, Vec<InputError>> {
        while !self.slice() {}
        let mut report = match &self.stage {
            Stage::Shrinking { checker, shrinker, .. } => {
                checker.report(self.runs, Some(shrinker.case()))?
            }
            _ => CheckReport { unjudged: self.unjudged, ..self.checker.report(self.runs, None)? },
        };
        if let Some(search) = &self.exhaustive {
            search.complete(&mut report);
        }
        let is_open = report.result == CheckResult::NotFound;
        if self.is_stopped {
            report.early_end = Some("stopped");
        } else if is_open && self.series.iter().any(|series| series.work >= SERIES_WORK) {
            report.early_end = Some("work");
        }
        let last = self.series.last().filter(|_| is_open);
        report.next_run = last.and_then(|series| series.first().checked_add(SERIES_RUNS));
        Ok(report)
    }
}

impl Stage {
    fn shrinking(checker: &Checker, case: Case) -> Self {
        let shrinker = Shrinker::new(checker, case).expect("a run follows from its schedule");
        Self::Shrinking {
            checker: Box::new(checker.clone()),
            shrinker: Box::new(shrinker),
            work_before: checker.work(),
        }
    }
}
