//! Sweeps: a grid of scenarios, each run with many seeds, and the sums of the results.
//!
//! The work is divided into blocks: a cell and some of its seeds. Blocks may be counted in any
//! order, on any number of threads or machines. The sums are whole numbers, so they do not depend
//! on the order. Threads and files are up to the caller.

mod columns;
mod grid;
mod sample;
mod sums;
mod table;

pub use bivouac_protocols::protocol::run_result::RunResult;
pub use columns::{Columns, csv, quoted};
pub use grid::{Block, Cell, Grid};
pub use sample::{Bin, Distribution, Firsts, Outcome, Sample, outcome, sample};
pub use sums::Sums;
pub use table::{Row, Share, Summary, rows};

use bivouac_protocols::protocol::Scenario;

/// The result of each run of a block, in the order of its seeds; `None` for a run that is
/// impossible, because its text is no scenario or it costs too much. Runs that can be evaluated
/// without an engine are.
pub fn results(grid: &Grid, block: &Block) -> Vec<Option<RunResult>> {
    results_by(RunResult::of, grid, block)
}

/// The same by the engine alone. Tests compare both.
#[doc(hidden)]
pub fn results_by_engine(grid: &Grid, block: &Block) -> Vec<Option<RunResult>> {
    results_by(RunResult::by_engine, grid, block)
}

fn results_by(
    result: impl Fn(Scenario) -> Option<RunResult>,
    grid: &Grid,
    block: &Block,
) -> Vec<Option<RunResult>> {
    let scenarios = grid.scenarios(block.cell, block.seeds.clone());
    scenarios.map(|scenario| scenario.and_then(&result)).collect()
}
