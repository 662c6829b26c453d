//! The columns that every table of runs has, and where their values come from. `bivouac describe`
//! lists them.

use crate::arrow::{Bits, Column, ColumnType};
use crate::sentences;
use bivouac::MEASURES;
use bivouac::properties::{Agreement, Validity};
use bivouac::protocols::PARAMS;
use bivouac::sweep::RunResult;

/// A column and where its values come from.
pub(crate) struct KnownColumn {
    pub(crate) column: Column,
    /// The algorithms whose runs may have it; empty for all.
    pub(crate) algorithms: Vec<&'static str>,
    pub(crate) of: ColumnSource,
}

/// Where the value of a column comes from.
#[derive(Clone, Copy)]
pub(crate) enum ColumnSource {
    /// The number of the cell.
    Cell,
    /// The number of the run in its cell.
    Run,
    /// The key that varies with this number.
    Key(usize),
    /// The scenario of the cell, by the cell's number.
    Scenario,
    /// The seed of the run.
    Seed,
    /// Whether the run was not possible.
    Refused,
    /// A part of the result.
    ResultField(ResultField),
}

/// A part of the result of a run.
#[derive(Clone, Copy)]
pub(crate) enum ResultField {
    Error,
    Agreement(JudgedBy),
    Validity(JudgedBy),
    Termination,
    Plan,
    Rounds,
    Messages,
    Measure(&'static str),
}

/// The decisions that a verdict is about.
#[derive(Clone, Copy)]
pub(crate) enum JudgedBy {
    Decisions,
    Flat,
    Recursive,
}

/// The words of each verdict, in the order of the enum.
const AGREEMENT: &[&str] = &["held", "violated", "undecided"];
const VALIDITY: &[&str] = &["held", "violated", "vacuous"];
const TERMINATION: &[&str] = &["reached", "capped"];
const ORDERS: &[&str] = &["r", "a"];

impl KnownColumn {
    fn new(name: &'static str, kind: ColumnType, of: ColumnSource, help: &'static str) -> Self {
        let column = Column { name: name.into(), kind, unit: "", help };
        Self { column, algorithms: Vec::new(), of }
    }

    fn word(name: &'static str, words: &[&str], fact: ResultField, help: &'static str) -> Self {
        let words = words.iter().map(ToString::to_string).collect();
        Self::new(name, ColumnType::Word(words), ColumnSource::ResultField(fact), help)
    }

    fn number(
        name: &'static str,
        unit: &'static str,
        fact: ResultField,
        help: &'static str,
    ) -> Self {
        let column = Column { name: name.into(), kind: ColumnType::Whole, unit, help };
        Self { column, algorithms: Vec::new(), of: ColumnSource::ResultField(fact) }
    }

    fn of(self, algorithms: &[&'static str]) -> Self {
        Self { algorithms: algorithms.to_vec(), ..self }
    }
}

/// The columns before those of the keys that vary.
pub(crate) fn place() -> [KnownColumn; 2] {
    let cell = "The number of the cell, from 0; the last key varies fastest.";
    let run = "The number of the run within its cell, from 0.";
    [
        KnownColumn::new("cell", ColumnType::Whole, ColumnSource::Cell, cell),
        KnownColumn::new("run", ColumnType::Whole, ColumnSource::Run, run),
    ]
}

/// The columns after them: how to repeat the run, and its result.
pub(crate) fn outcome() -> Vec<KnownColumn> {
    let scenario = "The scenario of the cell. To repeat the run, add &seed= and the run's seed.";
    let refused = "Whether the run was not possible: the scenario is not valid, or too large. Then \
                   the other columns are empty.";
    let rounds = "How many rounds the run took, or after how many it was stopped.";
    let error = "Whether the program failed. Then the verdicts and measures are empty.";
    let programs = PARAMS.all().iter().filter(|param| param.key == "py");
    let programs: Vec<&str> = programs.flat_map(|param| param.algorithms).copied().collect();
    let failed = ColumnSource::ResultField(ResultField::Error);
    let first = [
        KnownColumn::new(
            "scenario",
            ColumnType::Word(Vec::new()),
            ColumnSource::Scenario,
            scenario,
        ),
        KnownColumn::new("seed", ColumnType::Seed, ColumnSource::Seed, "The seed of the run."),
        KnownColumn::new("refused", ColumnType::Flag, ColumnSource::Refused, refused),
        KnownColumn::new("error", ColumnType::Flag, failed, error).of(&programs),
    ];
    let counts = [
        KnownColumn::number("rounds", "rounds", ResultField::Rounds, rounds),
        KnownColumn::number(
            "messages",
            "messages",
            ResultField::Messages,
            "How many messages were sent.",
        ),
    ];
    let measures = MEASURES.iter().map(|measure| {
        let fact = ResultField::Measure(measure.name);
        let (unit, help) =
            (sentences::unit(measure.unit), sentences::text("measures", measure.name));
        KnownColumn::number(measure.name, unit, fact, help).of(measure.algorithms)
    });
    first.into_iter().chain(verdicts()).chain(counts).chain(measures).collect()
}

fn verdicts() -> [KnownColumn; 8] {
    let (decisions, flat, recursive) = (JudgedBy::Decisions, JudgedBy::Flat, JudgedBy::Recursive);
    let agreement =
        |name, by, help| KnownColumn::word(name, AGREEMENT, ResultField::Agreement(by), help);
    let validity =
        |name, by, help| KnownColumn::word(name, VALIDITY, ResultField::Validity(by), help);
    let algorithms = bivouac::describe().algorithms.into_iter();
    let commander = algorithms.filter(|algorithm| algorithm.traits.commander);
    let generals: Vec<&str> = commander.map(|algorithm| algorithm.name).collect();
    let plan = "The decision of all loyal lieutenants, if it is the same.";
    [
        agreement("agreement", decisions, "Whether all loyal nodes decide the same value."),
        validity("validity", decisions, "Whether this value is valid."),
        KnownColumn::word(
            "termination",
            TERMINATION,
            ResultField::Termination,
            "Whether all loyal nodes decide before the run ends at a limit.",
        ),
        agreement("flat_agreement", flat, "Agreement if every report counts as a vote.")
            .of(&generals),
        validity("flat_validity", flat, "Validity if every report counts as a vote.").of(&generals),
        agreement("recursive_agreement", recursive, "Agreement by OM(m).").of(&generals),
        validity("recursive_validity", recursive, "Validity by OM(m).").of(&generals),
        KnownColumn::word("plan", ORDERS, ResultField::Plan, plan).of(&generals),
    ]
}

impl ResultField {
    /// This part of a result, as 64 bits.
    pub(crate) fn of(self, results: &RunResult) -> Bits {
        match self {
            Self::Error => Some(results.verdict.is_err().into()),
            _ if results.verdict.is_err() => None,
            Self::Agreement(by) => by.verdict(results).map(|(agreement, _)| agreement as u64),
            Self::Validity(by) => by.verdict(results).map(|(_, validity)| validity as u64),
            Self::Termination => Some(results.verdict.as_ref().ok()?.termination as u64),
            Self::Plan => results.generals?.plan.map(|plan| u64::from(plan == ORDERS[1])),
            Self::Rounds => Some(results.rounds.into()),
            Self::Messages => Some(results.sent),
            Self::Measure(name) => results.measures.get(name).copied(),
        }
    }
}

impl JudgedBy {
    fn verdict(self, results: &RunResult) -> Option<(Agreement, Validity)> {
        match self {
            Self::Decisions => results.verdict.as_ref().ok().map(|it| (it.agreement, it.validity)),
            Self::Flat => results.generals.map(|generals| generals.flat),
            Self::Recursive => results.generals.map(|generals| generals.recursive),
        }
    }
}
