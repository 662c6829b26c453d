//! A complete check, as a job that does a little work in each call. The CLI, the page, lessons and
//! the grader all use it. It tries batches (`Series`) of random runs in order, and shrinks the
//! first counterexample before it reports it.
//!
//! A caller with several cores may search the batches in parallel before it creates the job. It may
//! abandon all batches after one that found a violation, because the job ignores them. The report
//! is the same either way.

use crate::{CheckReport, Checker, SERIES_RUNS, SERIES_WORK, Series, Shrinker};
use bivouac_scenario::InputError;

/// The default number of random runs in a check.
pub const DEFAULT_RUNS: u32 = 20_000;
/// The limit on the [work](Checker::total_steps) spent on shrinking a counterexample. The first
/// simplifications remove the most, so more work would gain little.
const SHRINK_WORK: u64 = SERIES_WORK;
/// The limit on the work spent on shrinking after the user has stopped the check. Including the
/// report, that takes less than a second.
const STOPPED_SHRINK_WORK: u64 = SHRINK_WORK / 100;

/// A check in progress.
#[derive(Debug)]
pub struct Job {
    checker: Checker,
    series: Vec<Series>,
    /// The index of the batch with which the search continues.
    index: usize,
    /// The counterexample that is being shrunk, once the search has found one.
    shrinker: Option<Shrinker>,
    /// The work that `checker` had done when shrinking began, so that the work of shrinking can be
    /// limited separately.
    search_work: u64,
    /// The number of random runs in the finished batches, counted up to the run that found a
    /// violation.
    runs: u32,
    unjudged: u32,
    is_stopped: bool,
}

impl Job {
    /// Creates a check that tries the batches of random runs in `series`, some of which the caller
    /// may already have searched.
    pub fn new(checker: Checker, series: Vec<Series>) -> Self {
        Self {
            checker,
            series,
            index: 0,
            shrinker: None,
            search_work: 0,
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
    pub fn run_count(&self) -> u32 {
        self.runs
    }

    /// How many random runs did not count, for example because a limit stopped them. Only finished
    /// batches without a violation are included.
    pub fn unjudged_count(&self) -> u32 {
        self.unjudged
    }

    /// Whether the search has found a counterexample, so that only shrinking is left.
    pub fn is_shrinking(&self) -> bool {
        self.shrinker.is_some()
    }

    /// Ends the search early, keeping what it has found. A few more calls of `advance` then
    /// complete the job.
    pub fn stop(&mut self) {
        self.is_stopped = true;
    }

    /// Executes at most `runs` more runs. Returns `true` when the job is over; then call
    /// [`Self::finish`].
    pub fn advance(&mut self, runs: u32) -> bool {
        (0..runs).any(|_| self.step())
    }

    fn step(&mut self) -> bool {
        let checker = &self.checker;
        if let Some(shrinker) = &mut self.shrinker {
            let max = if self.is_stopped { STOPPED_SHRINK_WORK } else { SHRINK_WORK };
            return checker.total_steps() - self.search_work >= max || shrinker.advance(checker, 1);
        }
        let Some(series) = self.series.get_mut(self.index) else { return true };
        if !(self.is_stopped || series.is_over()) {
            series.advance(checker, 1);
        } else if let Some(finding) = &series.finding {
            self.runs += finding.run() - series.first_run() + 1;
            let shrinker = Shrinker::new(checker, checker.execute_random_run(finding).0);
            self.shrinker = Some(shrinker.expect("a run follows from its schedule"));
            self.search_work = checker.total_steps();
        } else {
            self.runs += series.tried;
            self.unjudged += series.unjudged;
            self.index += 1;
        }
        false
    }

    /// Runs the rest of the job and returns its report.
    ///
    /// # Errors
    ///
    /// The errors of [`Checker::build_report`]: the program uses something that the model forbids,
    /// or the counterexample is too long for a scenario's text.
    pub fn finish(&mut self) -> Result<CheckReport, Vec<InputError>> {
        while !self.step() {}
        let found = self.shrinker.as_ref().map(Shrinker::simplest_case);
        let mut report = self.checker.build_report(self.runs, found)?;
        if found.is_none() {
            report.unjudged = self.unjudged;
            let last = self.series.last().filter(|_| !report.model.properties.is_empty());
            report.next_run = last.and_then(|it| it.first_run().checked_add(SERIES_RUNS));
        }
        if self.is_stopped {
            report.early_end = Some("stopped");
        } else if found.is_none() && self.series.iter().any(|series| series.work >= SERIES_WORK) {
            report.early_end = Some("work");
        }
        Ok(report)
    }
}
