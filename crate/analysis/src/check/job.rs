//! A complete check, as a job that does a little work in each call. The CLI, the page, lessons and
//! the grader all use it. It first tries batches (`Series`) of random runs in order. If they find
//! nothing, the exhaustive search follows. A counterexample from either is shrunk and then
//! reported.
//!
//! A caller with several cores may search the batches in parallel before it creates the job. It may
//! abandon all batches after one that found a violation, because the job ignores them. The report
//! is the same either way.

use super::exhaustive::{Exhaustive, Options, Progress};
use super::{Case, CheckReport, CheckResult, Checker, SERIES_RUNS, SERIES_WORK, Series, Shrinker};
use bivouac_scenario::InputError;
use serde::Serialize;

/// The default number of random runs in a check.
pub const RUNS: u32 = 20_000;
/// The default options of a check's exhaustive search. The memory limit leaves a web worker enough
/// room to copy tables as they grow.
pub const EXHAUSTIVE: Options = Options { megabytes: 150, ..Options::DEFAULT };
/// The limit on the [work](Checker::work) spent on shrinking a counterexample. The first
/// simplifications remove the most, so more work would gain little.
const SHRINK_WORK: u64 = SERIES_WORK;
/// The limit on the work spent on shrinking after the user has stopped the check. Including the
/// report, that takes less than a second.
const STOPPED_SHRINK_WORK: u64 = SHRINK_WORK / 100;

/// The stage that a check is in.
#[derive(Clone, Copy, Debug, Serialize)]
#[serde(tag = "stage", rename_all = "snake_case")]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub enum CheckProgress {
    /// The check is trying random runs.
    Random,
    /// The check is running the exhaustive search.
    Exhaustive {
        /// The number of states visited so far: system states plus states of single nodes.
        #[cfg_attr(feature = "types", ts(type = "number"))]
        states: u64,
    },
    /// The check is shrinking a counterexample.
    Shrinking,
}

#[derive(Debug)]
enum Stage {
    /// The random search is in progress, and continues with the batch of runs at this index.
    Random(usize),
    Exhaustive,
    Shrinking {
        /// The `Checker` that reproduces the counterexample. If the exhaustive search found the
        /// counterexample, its settings may differ from those of the job's own checker.
        checker: Box<Checker>,
        shrinker: Box<Shrinker>,
        /// The work that `checker` had done when shrinking began, so that the work of shrinking can
        /// be limited separately.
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
    /// The number of random runs in the finished batches, counted up to the run that found a
    /// violation.
    runs: u32,
    unjudged: u32,
    is_stopped: bool,
}

impl Job {
    /// Creates a check that tries the batches of random runs in `series`, some of which the caller
    /// may already have searched. If `options` is `None`, the exhaustive search is skipped.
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

    /// The checker that executes this job's random runs.
    pub fn checker(&self) -> &Checker {
        &self.checker
    }

    /// The number of random runs in the finished batches, counted up to the run that found a
    /// violation.
    pub fn runs(&self) -> u32 {
        self.runs
    }

    /// How many random runs did not count, for example because a limit stopped them. Only finished
    /// batches without a violation are included.
    pub fn unjudged(&self) -> u32 {
        self.unjudged
    }

    /// The stage that the check is in.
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

    /// Ends the search early, keeping what it has found. A few more calls of `advance` then
    /// complete the job.
    pub fn stop(&mut self) {
        self.is_stopped = true;
    }

    /// Does at most `slices` units of work, each being one run or about a millisecond of the
    /// exhaustive search. Returns `true` when the job is over; then call [`Self::finish`].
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
            // Discard an exhaustive search that the user stopped, because a partial search has no
            // result to report.
            self.exhaustive.take_if(|_| self.is_stopped);
            self.stage = Stage::Over;
        }
    }

    /// Runs the rest of the job and returns its report.
    ///
    /// # Errors
    ///
    /// The errors of [`Checker::report`]: the program uses something that the model forbids, or the
    /// counterexample is too long for a scenario's text.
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
