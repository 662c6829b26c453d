//! Grades one program in one case. Work is limited in steps and never by a clock, so the grade is the
//! same on the page and in the command, on every machine.

use super::AssignmentCase;
use crate::check::{CheckReport, CheckResult, Checker, Origin, Shrinker};
use bivouac_protocol::Registry;
use bivouac_scenario::{Allowed, InputError, ParamType, escape};
use serde::Serialize;

/// The most bytes of a program.
const PROGRAM_MAX: usize = 32_768;

/// How a case ends. Only the first earns points.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub enum GradeResult {
    /// No run violates a property.
    Passed,
    /// One does.
    Violated,
    /// A property has an error in a run. Either side may have caused it.
    PropertyError,
    /// The program has used up the budget.
    TooSlow,
    /// The properties have used up their own budget, which is as large. Either side may have caused it.
    PropertiesTooSlow,
    /// The program cannot be read, or uses what the model forbids.
    Refused,
}

/// The result of a program in a case.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Grade {
    /// How the case ends.
    pub result: GradeResult,
    /// The points that it earns.
    pub points: u32,
    /// How many runs were tried.
    pub runs: u32,
    /// How many steps the program took in them.
    #[cfg_attr(feature = "types", ts(type = "number"))]
    pub steps: u64,
    /// The result of the checker with its counterexample, if a run has failed.
    pub report: Option<CheckReport>,
    /// Why the program is refused.
    pub errors: Vec<InputError>,
}

/// A case that is being graded. It tries runs that learn nothing from each other, and stops at the
/// first violation.
#[derive(Debug)]
pub struct Grader {
    case: AssignmentCase,
    checker: Result<Checker, Vec<InputError>>,
    runs: u32,
    /// The steps of the program and of the properties in these runs.
    steps: u64,
    property_steps: u64,
    shrinker: Option<Shrinker>,
}

impl Grade {
    /// No points, because of these errors.
    pub fn refused(errors: Vec<InputError>) -> Self {
        Self { result: GradeResult::Refused, points: 0, runs: 0, steps: 0, report: None, errors }
    }
}

impl Grader {
    /// Begins to grade a program, which may be any text.
    pub fn new(registry: &'static Registry, case: &AssignmentCase, program: &str) -> Self {
        let program = bivouac_interpreter::source_text(program);
        let checker = if program.len() > PROGRAM_MAX {
            Err(vec![InputError::too_long("py", program.len(), PROGRAM_MAX)])
        } else if program.trim_start_matches('\u{feff}').trim().is_empty() {
            // A scenario without a program would run the default one.
            let allowed = Allowed::Type(ParamType::Program { max: PROGRAM_MAX });
            Err(vec![InputError::value("py", "", allowed)])
        } else {
            Checker::new(registry, &format!("{}&py={}", case.scenario, escape(&program)))
        };
        Self { case: case.clone(), checker, runs: 0, steps: 0, property_steps: 0, shrinker: None }
    }

    /// How many runs it has tried.
    pub fn runs(&self) -> u32 {
        self.runs
    }

    fn budget(&self) -> u64 {
        u64::from(self.case.budget) * 1_000_000
    }

    /// Tries at most so many runs. Says whether the grade is known.
    pub fn advance(&mut self, runs: u32) -> bool {
        (0..runs).any(|_| self.try_one())
    }

    fn try_one(&mut self) -> bool {
        let Ok(checker) = &self.checker else { return true };
        let budget = self.budget();
        if let Some(shrinker) = &mut self.shrinker {
            // A counterexample that is too slow to shrink stays longer.
            let steps = checker.steps() - self.steps;
            let property_steps = checker.property_steps() - self.property_steps;
            return steps.max(property_steps) > budget / 2 || shrinker.advance(checker, 1);
        }
        if self.runs == self.case.runs || self.steps.max(self.property_steps) > budget {
            return true;
        }
        let (case, violation) = checker.case(&Origin::fresh(self.runs));
        self.runs += 1;
        self.steps = checker.steps();
        self.property_steps = checker.property_steps();
        if violation.is_some() {
            let shrinker = Shrinker::new(checker, case);
            self.shrinker = Some(shrinker.expect("a run follows from its schedule"));
        }
        false
    }

    /// The grade, once [`Self::advance`] says that it is known.
    pub fn grade(&self) -> Grade {
        let tried = |errors| Grade { runs: self.runs, steps: self.steps, ..Grade::refused(errors) };
        match (&self.checker, &self.shrinker) {
            (Err(errors), _) => tried(errors.clone()),
            (Ok(checker), Some(shrinker)) => match checker.report(self.runs, Some(shrinker.case()))
            {
                Ok(report) => {
                    let result = match report.result {
                        CheckResult::PropertyError => GradeResult::PropertyError,
                        _ => GradeResult::Violated,
                    };
                    Grade { result, report: Some(report), ..tried(vec![]) }
                }
                Err(errors) => tried(errors),
            },
            _ if self.runs < self.case.runs && self.steps > self.budget() => {
                Grade { result: GradeResult::TooSlow, ..tried(vec![]) }
            }
            _ if self.runs < self.case.runs => {
                Grade { result: GradeResult::PropertiesTooSlow, ..tried(vec![]) }
            }
            _ => Grade { result: GradeResult::Passed, points: self.case.points, ..tried(vec![]) },
        }
    }
}
