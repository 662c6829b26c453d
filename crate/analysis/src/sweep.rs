//! Sweeps: a grid of scenarios, each run with many seeds, and the sums of the results.
//!
//! The work is divided into blocks: a cell and some of its seeds. Blocks may be counted in any
//! order, on any number of threads or machines. The sums are whole numbers, so they do not depend
//! on the order. Threads and files are up to the caller.

mod columns;
mod grid;
mod partial;

mod sample;
mod table;

pub use bivouac_protocols::protocol::run_result::{Generals, RunResult};
pub use columns::{Columns, column_names, csv, quoted};
pub use grid::{Block, Cell, Grid};
pub use partial::{Partial, verdicts};
pub(crate) use sample::sample_by;
pub use sample::{Bin, Distribution, Firsts, Outcome, Sample, outcome, sample};
pub use table::{Row, Share, Summary, rows};

use bivouac_protocols::protocol::Scenario;

/// Counts one block of a grid. Runs that can be evaluated without an engine are.
pub fn count(grid: &Grid, block: &Block) -> Partial {
    Partial::of(block.seeds.start, &results(grid, block))
}

/// Counts one block of a grid by the engine alone. The result is the same; tests compare both.
#[doc(hidden)]
pub fn count_by_engine(grid: &Grid, block: &Block) -> Partial {
    Partial::of(block.seeds.start, &results_by_engine(grid, block))
}

/// The result of each run of a block, in the order of its seeds; `None` for a run that is
/// impossible, because its text is no scenario or it costs too much.
pub fn results(grid: &Grid, block: &Block) -> Vec<Option<RunResult>> {
    results_by(RunResult::of, grid, block)
}

/// The same by the engine alone.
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
