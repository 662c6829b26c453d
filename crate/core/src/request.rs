//! What the page can ask of the core. `crate/wasm` answers.

use crate::check::Origin;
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
    /// What the checker finds in the series of runs from `from` up to, not including, `to`.
    Check { text: String, from: u32, to: u32 },
    /// The result of a check of so many runs. The run that was `found` is shrunk for it.
    CheckReport { text: String, runs: u32, found: Option<Origin> },
    /// The result of the exhaustive search, after so many random runs.
    CheckAll { text: String, runs: u32 },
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
