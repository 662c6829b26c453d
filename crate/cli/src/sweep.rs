//! `bivouac sweep`: runs a grid of scenarios on all cores, and writes a table of its cells or of
//! its runs, or a shard of such a table.

use crate::input::{self, Input};
use crate::output::Output;
use crate::run::EXIT_INPUT;
use crate::runs::{Runs, Sink};
use crate::sentences;
use crate::shard::{self, Header, Line, Shard};
use crate::table::{self, Each, Format};
use crate::work::{Done, Work};
use bivouac::sweep::{
    Grid, Partial, RunResult, count, count_by_engine, results, results_by_engine,
};
use bivouac::{Notice, Scenario, Source, preview};
use clap::value_parser;
use std::io::{self, Write};
use std::path::PathBuf;
use std::process::ExitCode;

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
    #[arg(long, value_name = "I/N", value_parser = shard::parse)]
    shard: Option<Shard>,
    /// How many threads to use, at most 1024. Without it, as many as there are cores. The result is
    /// always the same.
    #[arg(long, allow_negative_numbers = true, value_parser = value_parser!(u16).range(1..=1024))]
    threads: Option<u16>,
    /// The format of the table. Without it, cells in a terminal are a table for people, and
    /// everything else is csv.
    #[arg(long, value_enum, conflicts_with = "shard")]
    format: Option<Format>,
    /// The verdicts and measures of each cell, such as agreed,rounds. `bivouac describe` lists
    /// them. JSON has all of them.
    #[arg(long, value_delimiter = ',', value_parser = table::measure, conflicts_with = "shard")]
    measures: Vec<String>,
    /// Write to this file instead of standard output. It appears when it is complete.
    #[arg(long)]
    out: Option<PathBuf>,
    /// Simulate every message, even if there is a faster way to the same result.
    #[arg(long, hide = true)]
    by_engine: bool,
}

/// Runs the sweep.
pub(crate) fn sweep(arguments: &Arguments) -> ExitCode {
    let text = match arguments.input.text() {
        Ok(text) => text,
        Err(error) => return table::failed(&error),
    };
    if arguments.each == Each::Run && !arguments.measures.is_empty() {
        return table::refuse(sentences::text("sweep", "measures_of_runs"));
    }
    let grid = match Grid::new(&text, &arguments.vary, arguments.seeds) {
        Ok(grid) => grid,
        Err(error) => return table::refuse(&sentences::error(&error)),
    };
    if !check(&text, &grid) {
        return ExitCode::from(EXIT_INPUT);
    }
    let format = match (arguments.each, arguments.shard) {
        (Each::Run, Some(_)) => Format::Arrow,
        (Each::Run, None) => arguments.format.unwrap_or(Format::Csv),
        _ => arguments.format.unwrap_or_else(|| table::usual_format(arguments.out.as_deref())),
    };
    let done = table::open(arguments.out.as_deref(), format).and_then(|out| {
        let work = work(arguments, &grid);
        match (arguments.each, arguments.shard) {
            (Each::Run, _) => runs(arguments, &work, format, out),
            (Each::Cell, Some(_)) => sums(arguments, &work, out),
            (Each::Cell, None) => cells(arguments, &work, format, out),
        }
    });
    let (written, done) = match done {
        Ok((out, runs, done)) => (Ok((out, runs)), Some(done)),
        Err(error) => (Err(error), None),
    };
    table::finish(written, &grid, arguments.shard.is_some(), done)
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

fn work<'a>(arguments: &Arguments, grid: &'a Grid) -> Work<'a> {
    let Shard { part, of } = arguments.shard.unwrap_or(Shard { part: 1, of: 1 });
    Work { grid, first: part - 1, step: of, threads: arguments.threads }
}

/// The output, how many runs were possible, and how much of the work was done.
type Swept = io::Result<(Output, u64, Done)>;

fn cells(arguments: &Arguments, work: &Work, format: Format, out: Output) -> Swept {
    let mut cells = vec![Partial::default(); work.grid.cells().len()];
    let count = if arguments.by_engine { count_by_engine } else { count };
    let done = work.run(
        |block| count(work.grid, block),
        |block, sums| {
            cells[block.cell].merge(&sums);
            Ok(())
        },
    )?;
    let (out, runs) = table::write(work.grid, &cells, format, &arguments.measures, out)?;
    Ok((out, runs, done))
}

fn sums(arguments: &Arguments, work: &Work, mut out: Output) -> Swept {
    let count = if arguments.by_engine { count_by_engine } else { count };
    writeln!(out, "{}", Header::of(work.grid, Each::Cell, arguments.shard).note())?;
    let mut runs = 0;
    let done = work.run(
        |block| count(work.grid, block),
        |block, sums| {
            runs += sums.runs;
            Line::write(block, sums, &mut out)
        },
    )?;
    Ok((out, runs, done))
}

fn runs(arguments: &Arguments, work: &Work, format: Format, out: Output) -> Swept {
    let table = Runs::of(work.grid);
    let note = Header::of(work.grid, Each::Run, arguments.shard).note();
    let mut sink = Sink::begin(out, format, &table.columns, &note)?;
    let results = if arguments.by_engine { results_by_engine } else { results };
    let (mut runs, mut errors, mut first_error) = (0, 0, None);
    let done = work.run(
        |block| {
            let results = results(work.grid, block);
            let is_error =
                |result: &Option<RunResult>| result.as_ref().is_some_and(|it| it.verdict.is_err());
            let failed = block.seeds.clone().zip(&results).filter(|(_, it)| is_error(it));
            (table.rows(block, &results), failed.map(|(run, _)| run).collect::<Vec<_>>())
        },
        |block, (rows, failed)| {
            errors += failed.len() as u64;
            first_error = first_error.or(failed.first().map(|&run| (block.cell, run)));
            runs += table.possible(&rows);
            sink.push(rows)
        },
    )?;
    table::print_errors(work.grid, first_error, errors, runs);
    Ok((sink.finish()?, runs, done))
}
