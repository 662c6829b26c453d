//! The requests that the page can send to the core. `crate/wasm` answers them.

use crate::check::Series;
use serde::Deserialize;

/// A request from the page. In JavaScript it is an object with one property, such as
/// `{ run: { text } }`. A field `text` is a scenario, and a fractional `tick` is rounded down.
#[derive(Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
#[allow(missing_docs, reason = "the comments of the type and its variants explain the fields")]
pub enum Request {
    /// All algorithms, settings and measures.
    Describe {},
    /// Validates a scenario and returns its preview. With `file`, the text need not start with its
    /// version.
    Parse { text: String, file: bool },
    /// Runs a scenario and records its trace.
    Run { text: String },
    /// Plans a check as a list of series (batches of runs), starting with the run number `from`.
    CheckPlan { from: u32 },
    /// Searches one series of a check. Different workers can search different series in parallel.
    CheckSeries { text: String, series: Series },
    /// Completes a check from its searched `series` and returns the report. With `is_stopped`, it
    /// does as little further work as possible.
    Check { text: String, series: Vec<Series>, is_stopped: bool },
    /// The assignments that come with Bivouac, each with its name.
    Assignments {},
    /// Reads an assignment: its TOML, or the name of one that comes with Bivouac.
    Assignment { source: String },
    /// Grades `program` on the case with the index `case` of the assignment `source`.
    Grade { source: String, case: usize, program: String },
    /// The tree of reports and majorities that general `node` of the last run has at `tick`.
    ReportTree { tick: f64, node: u32 },
    /// What the program of `node` did in its last handler call up to `tick`. A null `node` means
    /// any node.
    ProgramCall { tick: f64, node: Option<u32> },
    /// The scenarios of the cells of a sweep. An axis is a text such as `n=4,7,10`.
    Cells { text: String, axes: Vec<String> },
    /// Runs the samples numbered `from..to` of a scenario, and returns the seed and the value of
    /// `fact` for each.
    Sample { text: String, fact: String, from: u32, to: u32 },
    /// Summarises the results of `Sample`: as the share of runs with the value `marked`, or else as
    /// their mean.
    RunSet { text: String, fact: String, marked: Option<String>, runs: Vec<(String, String)> },
    /// Computes the answer to a lesson's question about a scenario.
    Question { question: String, text: String },
    /// Draws a fresh random seed from the system's random source.
    RandomSeed {},
}
