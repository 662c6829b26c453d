//! `bivouac sweep`: runs a grid of scenarios on all cores, and writes a table of its cells or of
//! its runs, or a shard of such a table.

use crate::input::{self, Input};
use crate::output::{EXIT_INPUT, EXIT_STOPPED, Output, invalid_input};
use crate::pool::{Pool, Progress};
use crate::runs::Schema;
use crate::sentences;
use crate::shard::{self, Shard};
use crate::table::{self, BlockResult, Destination, Each, Table};
use bivouac::sweep::{Block, Grid, count, count_by_engine, results, results_by_engine};
use bivouac::{Notice, Scenario, Source, preview};
use clap::value_parser;
use std::io;

/// What to sweep.
#[derive(clap::Args)]
pub(crate) struct Arguments {
    #[command(flatten)]
    input: Input,
    /// A key and its values: n=4..16, adv=flip.split or, for keys that vary together, n-t=9-3.4-2.
    /// Values that contain dots need commas: bad=0.1,5.6. You can use it several times.
    #[arg(long)]
    vary: Vec<String>,
    /// How many seeds each cell runs. They follow from the scenario's seed.
    #[arg(long, default_value_t = 100, allow_negative_numbers = true)]
    seeds: u64,
    /// Whether the table has a row for each cell or for each run.
    #[arg(long, value_enum, default_value_t = Each::Cell)]
    each: Each,
    /// Run only part I of N, and write it in the format that `bivouac merge` reads.
    #[arg(long, value_name = "I/N", value_parser = shard::parse, conflicts_with = "format")]
    shard: Option<Shard>,
    /// How many threads to use, at most 1024. Without it, as many as there are cores. The result is
    /// always the same.
    #[arg(long, allow_negative_numbers = true, value_parser = value_parser!(u16).range(1..=1024))]
    threads: Option<u16>,
    #[command(flatten)]
    destination: Destination,
    /// The verdicts and measures of each cell, such as agreed,rounds. `bivouac describe` lists
    /// them. JSON has all of them.
    #[arg(long, value_delimiter = ',', value_parser = table::measure, conflicts_with = "shard")]
    measures: Vec<String>,
    /// Simulate every message, even if there is a faster way to the same result.
    #[arg(long, hide = true)]
    by_engine: bool,
}

/// Runs the sweep. A complete shard is a success, whatever its runs are: `merge` reports on them.
pub(crate) fn sweep(arguments: &Arguments) -> io::Result<u8> {
    let text = arguments.input.text()?;
    if arguments.each == Each::Run && !arguments.measures.is_empty() {
        return Err(invalid_input(sentences::text("sweep", "measures_of_runs")));
    }
    let grid = Grid::new(&text, &arguments.vary, arguments.seeds)
        .map_err(|error| invalid_input(sentences::error(&error)))?;
    if !check(&text, &grid) {
        return Ok(EXIT_INPUT);
    }
    if let Some(shard) = arguments.shard {
        let mut out = Output::open(arguments.destination.out.as_deref())?;
        shard::write_header(&grid, arguments.each, shard, &mut out)?;
        let progress =
            compute(arguments, &grid, |block, result| shard::write_block(block, result, &mut out))?;
        return if progress.stopped() { stop(progress, out) } else { out.finish().map(|()| 0) };
    }
    let mut table = Table::open(&grid, arguments.each, &arguments.destination)?;
    let progress = compute(arguments, &grid, |block, result| table.push(block, &result))?;
    table.write_cells(&arguments.measures)?;
    if progress.stopped() { stop(progress, table.out) } else { table.finish() }
}

/// Computes the blocks, and passes their results in order to `take`.
fn compute(
    arguments: &Arguments,
    grid: &Grid,
    take: impl FnMut(&Block, BlockResult) -> io::Result<()>,
) -> io::Result<Progress> {
    let count = if arguments.by_engine { count_by_engine } else { count };
    let results = if arguments.by_engine { results_by_engine } else { results };
    let schema = Schema::of(grid);
    let result = |block: &Block| match arguments.each {
        Each::Cell => BlockResult::Sums(count(grid, block)),
        Each::Run => BlockResult::Rows(
            results(grid, block).iter().map(|run| schema.row(run.as_ref())).collect(),
        ),
    };
    let Shard { part, of } = arguments.shard.unwrap_or(Shard { part: 1, of: 1 });
    Pool { grid, first: part - 1, step: of, threads: arguments.threads }.run(result, take)
}

/// Ends a sweep after Ctrl+C. The incomplete file stays.
fn stop(Progress { blocks, of }: Progress, out: Output) -> io::Result<u8> {
    let location = out.keep()?.map(|path| format!(" in {}", path.display())).unwrap_or_default();
    eprintln!("bivouac: stopped; {blocks} of {of} blocks are complete{location}");
    Ok(EXIT_STOPPED)
}

/// Prints the notices about a sweep. Returns whether none of them is an error.
fn check(text: &str, grid: &Grid) -> bool {
    let previews = || grid.cells().iter().map(|cell| preview(cell.text(), Source::File));
    let Some(mut first) = previews().find(|it| it.valid.is_some()) else { return true };
    first.notices.retain(|notice| match notice {
        // Other seeds have other graphs.
        Notice::Groups { .. } => false,
        Notice::Unused { .. } | Notice::Overridden { .. } => {
            previews().all(|other| other.notices.contains(notice))
        }
        _ => true,
    });
    // The texts of the cells have no checksum.
    let of_text = Scenario::read(text, Source::File).notices.into_iter();
    first.notices.extend(of_text.filter(|notice| *notice == Notice::Cut));
    input::check(&first, "")
}
