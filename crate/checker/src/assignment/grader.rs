//! Grades one program on one test case of an assignment. Work is limited by counting interpreter
//! steps and never by a clock, so the grade is the same on the page and in the CLI, on every
//! machine.

use super::AssignmentCase;
use crate::{CheckReport, CheckResult, Checker, Job, Series};
use bivouac_programs::PROGRAM_MAX;
use bivouac_protocol::Registry;
use bivouac_scenario::{Allowed, InputError, ParamType, escape};
use serde::Serialize;

/// The result of grading one case. Only `Passed` earns points.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub enum GradeResult {
    /// No run violates a property.
    Passed,
    /// A run violates a property.
    Violated,
    /// A property raised an error in a run. Either the program or the assignment may be at fault.
    PropertyError,
    /// The program used up the test case's budget of interpreter steps.
    TooSlow,
    /// The properties have used up their own step budget, which is as large as the program's.
    /// Either the program or the assignment may be at fault.
    PropertiesTooSlow,
    /// Too many runs were stopped by a limit before their properties could be judged.
    Unjudged,
    /// The program cannot be parsed, or uses a feature that the model forbids.
    Refused,
    /// The test case limits the number of rounds, but the program has no `end_round` handler. Such
    /// a program could evade the limit by counting rounds with timers, so it is not run.
    NoRounds,
}

/// The result of grading a program on one case.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Grade {
    /// Whether the program passed and, if not, why.
    pub result: GradeResult,
    /// The points earned: all of the case's points, or 0.
    pub points: u32,
    /// How many runs were tried.
    pub runs: u32,
    /// How many of the runs hit a limit and so were not judged.
    pub unjudged: u32,
    /// The number of interpreter steps that the program took in all runs.
    #[cfg_attr(feature = "types", ts(type = "number"))]
    pub steps: u64,
    /// The result of the checker with its counterexample, if a run has failed.
    pub report: Option<CheckReport>,
    /// Why the program is refused.
    pub errors: Vec<InputError>,
}

/// Grades a program on one test case, a few runs per call of `advance`. All its random runs are
/// independent of each other, and it stops at the first violation.
#[derive(Debug)]
pub struct Grader {
    case: AssignmentCase,
    /// The checker's search in progress or, if the program was rejected before any run, its final
    /// grade.
    job: Result<Job, Grade>,
    /// The interpreter steps used so far by the program, and in `property_steps` by the properties.
    steps: u64,
    property_steps: u64,
}

/// If this many runs at the start of a test case are all stopped by a limit before they can be
/// judged, the remaining runs are skipped.
const FIRST_UNJUDGED_MAX: u32 = 20;

fn is_mostly_unjudged(job: &Job, case: &AssignmentCase) -> bool {
    let judged_none = job.unjudged_count() == job.run_count();
    2 * job.unjudged_count() > case.runs || (judged_none && job.run_count() >= FIRST_UNJUDGED_MAX)
}

impl Grade {
    /// The grade for a program that is rejected with `errors`, which earns no points.
    pub fn refused(errors: Vec<InputError>) -> Self {
        Self {
            result: GradeResult::Refused,
            points: 0,
            runs: 0,
            unjudged: 0,
            steps: 0,
            report: None,
            errors,
        }
    }
}

impl Grader {
    /// Starts grading `program`. An invalid program is no error here, but gets the grade `Refused`.
    pub fn new(registry: &'static Registry, case: &AssignmentCase, program: &str) -> Self {
        let program = bivouac_interpreter::source_text(program);
        let checker =
            if let Err(error) = InputError::check_program_length("py", &program, PROGRAM_MAX) {
                Err(vec![error])
            } else if program.trim().is_empty() {
                // Reject an empty program, because a scenario without a program would run the default
                // one.
                let allowed = Allowed::Type(ParamType::Program { max: PROGRAM_MAX });
                Err(vec![InputError::bad_value("py", "", allowed)])
            } else {
                Checker::new(registry, &format!("{}&py={}", case.scenario, escape(&program)))
                    .and_then(|checker| checker.with_schedule(&case.schedule))
            };
        // Each run is its own series, so none forks from another, and a grade does not depend on
        // the program's line numbers.
        let series = (0..case.runs).map(|run| Series::new(run..run + 1));
        let job = match checker {
            Err(errors) => Err(Grade::refused(errors)),
            Ok(checker) if checker.ignores_round_limit() => {
                Err(Grade { result: GradeResult::NoRounds, ..Grade::refused(Vec::new()) })
            }
            Ok(checker) => Ok(Job::new(checker, series.collect())),
        };
        Self { case: case.clone(), job, steps: 0, property_steps: 0 }
    }

    /// The number of runs tried so far.
    pub fn run_count(&self) -> u32 {
        self.job.as_ref().map_or(0, Job::run_count)
    }

    fn budget(&self) -> u64 {
        u64::from(self.case.budget) * 1_000_000
    }

    /// Tries at most `runs` more runs. Returns `true` once the grade is known; then call
    /// [`Self::grade`].
    pub fn advance(&mut self, runs: u32) -> bool {
        (0..runs).any(|_| self.try_one())
    }

    fn try_one(&mut self) -> bool {
        let budget = self.budget();
        let Ok(job) = &mut self.job else { return true };
        let is_over = job.advance(1);
        let steps = job.checker().run_steps();
        let property_steps = job.checker().property_steps();
        let is_used_up = if job.is_shrinking() {
            // Shrinking the counterexample may use half of the test case's step budget. After that,
            // the counterexample is reported with whatever faults it still has.
            (steps - self.steps).max(property_steps - self.property_steps) > budget / 2
        } else {
            self.steps = steps;
            self.property_steps = property_steps;
            steps.max(property_steps) > budget || is_mostly_unjudged(job, &self.case)
        };
        if is_used_up {
            job.stop();
        }
        is_over
    }

    /// The grade of the case. Call this after [`Self::advance`] has returned `true`.
    pub fn grade(&mut self) -> Grade {
        let unjudged = self.job.as_ref().map_or(0, Job::unjudged_count);
        let tried = Grade {
            runs: self.run_count(),
            unjudged,
            steps: self.steps,
            ..Grade::refused(Vec::new())
        };
        let budget = self.budget();
        let found = match &mut self.job {
            Err(grade) => return grade.clone(),
            Ok(job) if job.is_shrinking() => job.finish(),
            Ok(job) if is_mostly_unjudged(job, &self.case) => {
                return Grade { result: GradeResult::Unjudged, ..tried };
            }
            Ok(_) if tried.runs == self.case.runs => {
                return Grade { result: GradeResult::Passed, points: self.case.points, ..tried };
            }
            Ok(_) if self.steps > budget => return Grade { result: GradeResult::TooSlow, ..tried },
            Ok(_) => return Grade { result: GradeResult::PropertiesTooSlow, ..tried },
        };
        match found {
            Ok(report) => {
                let result = match report.result {
                    CheckResult::PropertyError => GradeResult::PropertyError,
                    _ => GradeResult::Violated,
                };
                // Do not tell the student that the check ended early, because the grader routinely
                // stops shrinking a counterexample when its budget is used up.
                Grade { result, report: Some(CheckReport { early_end: None, ..report }), ..tried }
            }
            Err(errors) => Grade { errors, ..tried },
        }
    }
}
