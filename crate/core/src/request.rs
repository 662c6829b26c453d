//! What the page can ask of the core. `crate/wasm` answers.

use crate::check::Series;
use serde::Deserialize;

/// In JavaScript, an object with one property, such as `{ run: { text } }`. `text` is a scenario.
/// A fraction of a `tick` is dropped.
#[derive(Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
#[allow(missing_docs, reason = "the comments of the type and its variants explain the fields")]
pub enum Request {
    /// All algorithms, settings and measures.
    Describe {},
    /// Checks a scenario. A text from a file need not begin with its version.
    Parse { text: String, file: bool },
    /// Runs a scenario and records its trace.
    Run { text: String },
    /// The series of a check that begins with the run of this number.
    CheckPlan { from: u32 },
    /// Searches one of them.
    CheckSeries { text: String, series: Series },
    /// Does the rest of the check that has these series, or as little as possible if it is stopped.
    Check { text: String, series: Vec<Series>, is_stopped: bool },
    /// The assignments that come with Bivouac, each with its name.
    Assignments {},
    /// Reads an assignment: its TOML, or the name of one that comes with Bivouac.
    Assignment { source: String },
    /// Grades a program in the case with this index.
    Grade { source: String, case: usize, program: String },
    /// What reports a general of the last run has at a moment, and their majorities.
    ReportTree { tick: f64, node: u32 },
    /// What a node's program did in its last call up to a moment. Null stands for any node.
    ProgramCall { tick: f64, node: Option<u32> },
    /// The scenarios of the cells of a sweep. An axis is a text such as `n=4,7,10`.
    Cells { text: String, axes: Vec<String> },
    /// The seed and the value of a fact for the runs from `from` up to, not including, `to`.
    Sample { text: String, fact: String, from: u32, to: u32 },
    /// Sums up such runs: as the share of the value `marked`, or else as their mean.
    RunSet { text: String, fact: String, marked: Option<String>, runs: Vec<(String, String)> },
    /// A question of a lesson about a scenario.
    Question { question: String, text: String },
    /// A new seed.
    RandomSeed {},
}
