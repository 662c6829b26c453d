//! Assignments for students: a task, starter code, and test cases that earn points. Each case runs
//! the checker in a fault model that the student's program cannot change. `docs/assignments.md`
//! describes the file format.

mod grader;
mod table;

pub use grader::{Grade, GradeResult, Grader};

use crate::Checker;
use bivouac_interpreter::Program;
use bivouac_protocol::Registry;
use bivouac_protocol::Scenario;
use bivouac_scenario::Pairs;
use bivouac_scenario::params::Role;
use bivouac_scenario::{Allowed, InputError, Notice, ParamType, Source, escape};
use serde::Serialize;
use std::collections::BTreeMap;
use table::{Entry, TomlTable};

macro_rules! sources {
    ($($name:literal)+) => {
        [$(($name, include_str!(concat!("../assignments/", $name, ".toml")))),+]
    };
}

/// The assignments that come with Bivouac: the name and the text of each.
pub const BUILT_IN_ASSIGNMENTS: [(&str, &str); 4] =
    sources!("floodset" "double-spend" "raft-election" "replicated-store");

/// The maximum size of an assignment file, in bytes.
pub const SOURCE_MAX: usize = 65_536;
const CASES_MAX: usize = 50;
const DEFAULT_RUNS: u32 = 2_000;
/// The default limit on the work of all runs for one test case of an assignment, in millions of
/// interpreter steps.
const DEFAULT_BUDGET_MILLIONS: u32 = 100;
/// A single run may use at most the step budget of its assignment's test case, divided by this
/// number.
const RUNS_IN_BUDGET: u32 = 20;

const KEYS: &[&str] = &["title", "task", "start", "model", "properties", "runs", "budget", "case"];
const CASE_KEYS: &[&str] = &["name", "points", "model", "properties", "schedule", "runs", "budget"];

/// A parsed and validated assignment. Translatable texts are maps from a language tag such as `en`
/// to the text. A text that names no language is stored under `en`.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Assignment {
    /// The TOML source of the assignment.
    pub source: String,
    /// The title by language, with at most 80 characters.
    pub title: BTreeMap<String, String>,
    /// The description of the task, by language.
    pub task: BTreeMap<String, String>,
    /// The starter code that students receive.
    pub start: String,
    /// The cases that are graded. There is at least one.
    pub cases: Vec<AssignmentCase>,
}

/// One graded case of an assignment: a check that earns either all of its points or none.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct AssignmentCase {
    /// The name of the case, by language.
    pub name: BTreeMap<String, String>,
    /// The points that a program earns by passing this case.
    pub points: u32,
    /// The fault model in readable form, such as `n=4 f=1`.
    pub model: String,
    /// The Python source of the properties that must hold. May be empty.
    pub properties: String,
    /// A fixed fault schedule that the first few runs of this test case use, in the syntax of the
    /// key `schedule`. May be empty.
    pub schedule: String,
    /// How many runs must pass.
    pub runs: u32,
    /// The total budget for all runs of the case, in millions of interpreter steps.
    pub budget: u32,
    /// The text of the case's scenario, to which the student's program is added.
    pub scenario: String,
}

/// The first error found in an assignment file.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct AssignmentError {
    /// The line of the error, starting at 1.
    pub line: usize,
    /// What is wrong, and what is allowed.
    pub error: InputError,
}

type Result<T> = std::result::Result<T, AssignmentError>;

/// The assignments that come with Bivouac, each with its name.
#[allow(clippy::missing_panics_doc, reason = "the tests read all of them")]
pub fn built_in_assignments(registry: &'static Registry) -> Vec<(&'static str, Assignment)> {
    BUILT_IN_ASSIGNMENTS
        .map(|(name, _)| (name, Assignment::read(registry, name).expect("it is valid")))
        .into()
}

impl Assignment {
    /// Parses an assignment. `source` is either TOML or the name of an assignment in
    /// [`BUILT_IN_ASSIGNMENTS`].
    ///
    /// # Errors
    ///
    /// If the text is not valid TOML, has an invalid key or value, or has a case that cannot be
    /// checked.
    pub fn read(registry: &'static Registry, source: &str) -> Result<Self> {
        let source =
            BUILT_IN_ASSIGNMENTS.iter().find(|(name, _)| *name == source).map_or(source, |it| it.1);
        let source = bivouac_interpreter::source_text(source);
        if source.len() > SOURCE_MAX {
            let error = InputError::too_long("assignment", source.len(), SOURCE_MAX);
            return Err(AssignmentError { line: 1, error });
        }
        let file = TomlTable::parse(&source, KEYS)?;
        let title = file.get("title").read_translated(Entry::read_label)?;
        let task = file.get("task").read_translated(Entry::read_string)?;
        let start = file.get("start").read_string()?;
        let read = Scenario::parse(registry, &format!("alg=program&n=1&py={}", escape(&start)));
        read.map_err(|errors| file.get("start").refuse_code(errors[0].clone(), 0))?;
        let tables = file.get("case").read_tables(CASE_KEYS, CASES_MAX)?;
        let cases = tables.iter().map(|case| AssignmentCase::read(registry, &file, case));
        let cases = cases.collect::<Result<_>>()?;
        Ok(Self { source: source.clone(), title, task, start, cases })
    }
}

impl AssignmentCase {
    /// Parses one test case of an assignment. The case's settings override those at the top level
    /// of the `file`, and its Python properties are appended to the top-level ones.
    fn read(registry: &'static Registry, file: &TomlTable, case: &TomlTable) -> Result<Self> {
        let both = |key| Ok([file.get(key).string_or_empty()?, case.get(key).string_or_empty()?]);
        let number = |key, min, max, default| {
            let given = [case.get(key), file.get(key)].into_iter().find(Entry::is_given);
            given.map_or(Ok(default), |entry| entry.int(min, max))
        };
        let [common, own] = both("model")?.map(|model| Pairs::from_model(&model));
        let properties = both("properties")?;
        let model = own.clone().with_defaults(common.clone());
        let budget = number("budget", RUNS_IN_BUDGET, 1_000, DEFAULT_BUDGET_MILLIONS)?;
        let mut read = Self {
            name: case.get("name").read_translated(Entry::read_label)?,
            points: case.get("points").int(0, 1_000)?,
            model: model.to_string().replace('&', " "),
            properties: properties.join(if properties[0].is_empty() { "" } else { "\n" }),
            schedule: case.get("schedule").string_or_empty()?.lines().map(str::trim).collect(),
            runs: number("runs", 1, 1_000_000, DEFAULT_RUNS)?,
            budget,
            scenario: String::new(),
        };
        let reserved = model.iter().find(|(key, _)| is_reserved(registry, key));
        let scenario = match reserved {
            Some((key, value)) => {
                Err(InputError::bad_value("model", &format!("{key}={value}"), Allowed::Nothing))
            }
            None => read.checked_scenario(registry),
        };
        read.scenario = scenario.map_err(|error| {
            if error.key == "properties" {
                return locate_in_properties(file, case, &properties[0], error);
            }
            if error.key == "schedule" && !read.schedule.is_empty() {
                return case.get("schedule").refuse(error);
            }
            let table = if common.has(&error.key) && !own.has(&error.key) { file } else { case };
            table.get("model").refuse(error)
        })?;
        Ok(read)
    }

    /// Builds the scenario text for this case, and validates it by creating a checker with an empty
    /// program.
    fn checked_scenario(
        &self,
        registry: &'static Registry,
    ) -> std::result::Result<String, InputError> {
        let limit = Pairs::from_iter([("steps_max", self.budget / RUNS_IN_BUDGET)]);
        let pairs = Pairs::of("v=2&alg=program")
            .with_defaults(Pairs::from_model(&self.model))
            .with_defaults(limit);
        // Always set the key `properties`, even if the assignment defines none, because its
        // presence disables the student's own properties and `# bivouac:` line.
        let properties = if self.properties.is_empty() { "pass" } else { &self.properties };
        let text = format!("{pairs}&properties={}", escape(properties));
        let idle = format!("{text}&py=pass");
        let reading = Scenario::read(registry, &idle, Source::File);
        for notice in reading.notices {
            let (key, values) = match notice {
                Notice::Misspelt { key, nearest } => (key, vec![nearest.into()]),
                Notice::Unknown { key } => (key, model_keys(registry)),
                _ => continue,
            };
            return Err(InputError::bad_value("model", &key, Allowed::OneOf { values }));
        }
        let checker = Checker::new(registry, &idle).and_then(|it| it.with_schedule(&self.schedule));
        let Err(mut errors) = checker else { return Ok(text) };
        let mut error = errors.swap_remove(0);
        if error.allowed == Allowed::Model {
            let mut params = reading.scenario.iter().flat_map(|it| it.settings.params());
            let kind: Option<ParamType> = params.find(|it| it.key == error.key).map(|it| it.kind);
            error.allowed = kind.map_or(Allowed::Model, Allowed::Type);
        }
        Err(error)
    }
}

/// Whether an assignment must not set `key` in its `model`, because the key would replace the
/// algorithm, the program, the program's constants or the scenario's format.
fn is_reserved(registry: &'static Registry, key: &str) -> bool {
    matches!(key, "alg" | "constants" | "z")
        || matches!(registry.params.role(key), Some(Role::Text | Role::Code))
}

/// The keys that an assignment's `model` may set, to be listed in the error about an unknown key.
fn model_keys(registry: &'static Registry) -> Vec<String> {
    let of_programs = registry.params.all().iter().filter(|param| param.belongs_to("program"));
    let model_params = of_programs.filter(|param| matches!(param.role, Role::Size | Role::Model));
    model_params.map(|param| param.key.into()).collect()
}

/// Finds the line of the assignment file that caused an `error` in the Python properties. The code
/// that was parsed consists of the top-level properties (`common`) followed by those of the test
/// case.
fn locate_in_properties(
    file: &TomlTable,
    case: &TomlTable,
    common: &str,
    error: InputError,
) -> AssignmentError {
    let lines = if common.is_empty() { 0 } else { common.split('\n').count() };
    let is_common = match error.allowed {
        Allowed::ProgramError { line, .. } => line as usize <= lines,
        _ => Program::parse(common).is_ok_and(|common| common.defines(&error.got)),
    };
    if is_common {
        file.get("properties").refuse_code(error, 0)
    } else {
        case.get("properties").refuse_code(error, lines)
    }
}
