//! Sweeps, which run a scenario with every combination of some varied settings, each with many
//! seeds, and total the results. One combination is called a cell, and all of them the grid.
//!
//! The work is divided into blocks, each of which is some of the seeds of one combination. Blocks
//! may be run in any order, on any number of threads or machines, because all totals are integers
//! and so do not depend on the order. Threads and files are up to the caller.

mod axis;
mod chart;
mod columns;
mod grid;
mod misread_numbers;
mod quantity;
mod sample;
mod sums;
mod table;

pub use axis::Axis;
pub use bivouac_protocol::run_result::RunResult;
pub use chart::{ChartError, ChartGrid, ChartPoint, Totals, chart_table};
pub use columns::{Columns, DISTRIBUTION_SUFFIXES, SHARE_SUFFIXES};
pub use grid::{Cell, Grid, SEEDS_MAX, SeedBlock};
pub use quantity::{Estimate, Quantity};
pub use sample::{
    ERROR_PLACEHOLDER, RunSet, look_up_result, missing_result, result_with, sample, sample_by,
};
pub use sums::Sums;
pub use table::{Row, Share, Summary};

use bivouac_protocol::Registry;
use bivouac_protocol::Scenario;
use bivouac_protocol::report::Measure;
use bivouac_sim::MILLISECOND;

/// The measure for the time of a run's last event, rounded to milliseconds. See
/// [`Grid::has_duration`].
pub const DURATION_MEASURE: Measure =
    Measure { name: "duration_ms", unit: "milliseconds", algorithms: &[] };

/// Every measure that a sweep's table may contain: the duration of a run, and the measures that the
/// algorithms report.
pub fn all_measures(registry: &'static Registry) -> impl Iterator<Item = &'static Measure> {
    std::iter::once(&DURATION_MEASURE).chain(&registry.measures)
}

/// Executes the runs of `block` lazily, and yields their results in seed order. A result is `None`
/// if its scenario is invalid or too large. Messages are simulated only if there is no faster way,
/// or if the sweep needs durations.
pub fn run_block<'a>(
    grid: &'a Grid,
    block: &SeedBlock,
) -> impl Iterator<Item = Option<RunResult>> + use<'a> {
    let result = if grid.needs_duration { RunResult::with_duration } else { RunResult::of };
    run_block_with(result, grid, block)
}

/// Like [`run_block`], but always uses the engine. Tests compare the two.
#[doc(hidden)]
pub fn run_block_in_engine<'a>(
    grid: &'a Grid,
    block: &SeedBlock,
) -> impl Iterator<Item = Option<RunResult>> + use<'a> {
    run_block_with(RunResult::by_engine, grid, block)
}

fn run_block_with<'a>(
    result: fn(Scenario) -> Option<RunResult>,
    grid: &'a Grid,
    block: &SeedBlock,
) -> impl Iterator<Item = Option<RunResult>> + use<'a> {
    let scenarios = grid.scenarios(block.cell, block.seeds.clone());
    let measured = move |scenario: Scenario| {
        let has_duration = grid.has_duration(scenario.protocol.algorithm());
        let mut result = result(scenario)?;
        if let Some(ticks) = result.duration.take().filter(|_| has_duration) {
            result.measures.insert(DURATION_MEASURE.name.into(), rounded_milliseconds(ticks));
        }
        Some(result)
    };
    scenarios.map(move |scenario| scenario.and_then(measured))
}

const fn rounded_milliseconds(ticks: u64) -> u64 {
    (ticks + MILLISECOND / 2) / MILLISECOND
}

#[cfg(test)]
mod tests {
    use bivouac_algorithms::{ben_or, generals, gossip, lottery, neighbours};
    use bivouac_protocol::{Protocol, Registry};
    use std::sync::LazyLock;

    /// The registry of the protocols that the unit tests use.
    pub(crate) static REGISTRY: LazyLock<Registry> = LazyLock::new(|| {
        let protocols: [&dyn Protocol; _] = [
            &generals::OralMessages,
            &neighbours::NEIGHBOURS,
            &ben_or::BenOr,
            &gossip::Gossip,
            &lottery::Lottery,
        ];
        Registry::new(&protocols, &[], None)
    });
}
