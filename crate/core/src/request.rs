//! The requests that the page can send to the core. `crate/wasm` answers them.

use crate::check::Series;
use crate::lottery::proof_of_work::BlockContent;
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
    /// Validates a scenario without running it, and returns its settings, errors and estimated
    /// cost. If `file` is true, the text need not start with its version.
    Parse { text: String, file: bool },
    /// Converts the edge list `text` to settings.
    EdgeList { text: String },
    /// Runs a scenario and records its trace.
    Run { text: String },
    /// Divides the random runs of a check into batches (`Series`), starting with the run number
    /// `from`.
    CheckPlan { from: u32 },
    /// Searches one batch of a check's random runs. Different workers can search different batches
    /// in parallel.
    CheckSeries { text: String, series: Series },
    /// Completes a check from the batches in `series`, which have already been searched, and
    /// returns the report. If `is_stopped` is true, the user has cancelled, so it does as little
    /// further work as possible. Its progress says whether a counterexample is being shrunk.
    Check { text: String, series: Vec<Series>, is_stopped: bool },
    /// The steps that lead to the violation in the last run, or null if it has none.
    Counterexample {},
    /// The assignments that come with Bivouac, each with its name.
    Assignments {},
    /// Reads an assignment: its TOML, or the name of one that comes with Bivouac.
    Assignment { source: String },
    /// Grades `program` on the case with the index `case` of the assignment `source`.
    Grade { source: String, case: usize, program: String },
    /// In the last run of OM(m), the tree of values that the general `node` has received by `tick`,
    /// with the majority at each relay path.
    ReportTree { tick: f64, node: u32 },
    /// The hashes and nonces of the blocks `ids` of the last run. Each request does a limited amount
    /// of work, so it may have to be repeated.
    BlockHashes { ids: Vec<u32> },
    /// Hashes a block that the user has edited. Without a `nonce`, finds the smallest that meets the
    /// target.
    HashBlock { content: BlockContent, nonce: Option<u32> },
    /// What the program of `node` did in its last handler call up to `tick`. A null `node` means
    /// any node.
    ProgramCall { tick: f64, node: Option<u32> },
    /// Lists the points of a chart. Each of `axes` is a setting to vary, such as `n=4,7,10`.
    ChartGrid { text: String, axes: Vec<String> },
    /// Executes the runs numbered `from..to` of a point, and returns their totals and the
    /// milliseconds that they took. The chart shows the result `fact`, such as `rounds`.
    ChartRuns { text: String, fact: String, from: u32, to: u32 },
    /// Adds up the `totals` of different runs of a point. Returns their sum and a summary: the share
    /// of runs with the result `marked`, or else their mean.
    ChartPoint { text: String, fact: String, marked: Option<String>, totals: Vec<String> },
    /// The table that `bivouac sweep` writes as CSV for a chart of the quantity `show`, from the
    /// `totals` of each point's finished runs.
    ChartTable { text: String, axes: Vec<String>, show: String, totals: Vec<Vec<String>> },
    /// Computes the answer to a lesson's question about a scenario.
    Question { question: String, text: String },
    /// Draws the settings of a scenario from `ranges`, and solves a worksheet's `blanks` for it.
    /// Without a `seed`, the scenario stays as it is.
    Exercise { text: String, ranges: String, seed: Option<String>, blanks: Vec<String> },
    /// Draws a fresh random seed from the system's random source.
    RandomSeed {},
}
