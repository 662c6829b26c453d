//! The table of a sweep, with a row for each cell or for each run. `sweep` and `merge` both fill it
//! block by block.

use crate::cells;
use crate::output::{EXIT_PROGRAM, Output, invalid_input};
use crate::runs::{Row, Schema};
use crate::sentences::{self, text};
use bivouac::sweep::{Block, Columns, Grid, Partial, RunResult, column_names, csv, rows};
use bivouac::{Scenario, Source, preview};
use clap::ValueEnum;
use serde::{Deserialize, Serialize};
use std::io::{self, IsTerminal, Write};
use std::path::PathBuf;

/// Where a table goes, and in which format.
#[derive(clap::Args)]
pub(crate) struct Destination {
    /// The format of the table. Without it, cells in a terminal are a table for people, a
    /// file that ends in .json is json, and everything else is csv.
    #[arg(long, value_enum)]
    format: Option<Format>,
    /// Write to this file instead of standard output. It appears when it is complete.
    #[arg(long)]
    pub(crate) out: Option<PathBuf>,
}

/// The format of a table.
#[derive(Clone, Copy, ValueEnum, PartialEq, Eq, Debug)]
enum Format {
    /// The most important columns, for people.
    Table,
    /// A line for each row.
    Csv,
    /// For cells one list with their histograms, for runs an object in each line.
    Json,
}

/// What a table has a row for.
#[derive(Clone, Copy, ValueEnum, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Each {
    /// Each cell, with the sums of its runs.
    Cell,
    /// Each run, with its seed and its result.
    Run,
}

/// The name of a verdict or a measure, for `--measures`.
pub(crate) fn measure(name: &str) -> Result<String, String> {
    let known = || column_names().any(|known| known == name);
    known().then(|| name.into()).ok_or_else(|| text("sweep", "unknown_measure").into())
}

/// The result of a block of runs.
#[derive(Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum BlockResult {
    /// For a table of cells.
    Sums(Partial),
    /// For a table of runs.
    Rows(Vec<Row>),
}

/// A table that is being written. Runs are written at once, cells at the end.
pub(crate) struct Table<'a> {
    grid: &'a Grid,
    schema: Schema<'a>,
    each: Each,
    format: Format,
    /// The sums of each cell. A table of runs only counts runs, refusals and errors.
    cells: Vec<Partial>,
    pub(crate) out: Output,
}

impl<'a> Table<'a> {
    pub(crate) fn open(grid: &'a Grid, each: Each, to: &Destination) -> io::Result<Self> {
        let for_people = each == Each::Cell && to.out.is_none() && io::stdout().is_terminal();
        let ending = to.out.as_ref().and_then(|path| path.extension()?.to_str());
        let format = match (to.format, ending) {
            (Some(format), _) => format,
            (None, Some("json" | "jsonl")) => Format::Json,
            (None, Some(ending @ ("parquet" | "arrow" | "feather" | "xlsx"))) => {
                return Err(invalid_input(format!(
                    "--out: got .{ending}; allowed are csv and json"
                )));
            }
            _ if for_people => Format::Table,
            _ => Format::Csv,
        };
        let (schema, mut out) = (Schema::of(grid), Output::open(to.out.as_deref())?);
        match (each, format) {
            (Each::Run, Format::Table) => {
                return Err(invalid_input(text("sweep", "table_of_runs")));
            }
            (Each::Run, Format::Csv) => writeln!(out, "{}", schema.names.join(","))?,
            _ => {}
        }
        let cells = vec![Partial::default(); grid.cells().len()];
        Ok(Self { grid, schema, each, format, cells, out })
    }

    /// Whether a result that was read fits the table and the block.
    pub(crate) fn allows(&self, block: &Block, result: &BlockResult) -> bool {
        let runs = match (self.each, result) {
            (Each::Cell, BlockResult::Sums(sums)) => sums.runs.saturating_add(sums.refused),
            (Each::Run, BlockResult::Rows(rows))
                if rows.iter().all(|row| self.schema.allows(row)) =>
            {
                rows.len() as u64
            }
            _ => return false,
        };
        runs == block.seeds.end - block.seeds.start
    }

    /// Adds the next block.
    pub(crate) fn push(&mut self, block: &Block, result: &BlockResult) -> io::Result<()> {
        let cell = &mut self.cells[block.cell];
        match result {
            BlockResult::Sums(sums) => cell.merge(sums),
            BlockResult::Rows(rows) => {
                for (run, row) in block.seeds.clone().zip(rows) {
                    let refused = self.schema.is_set(row, "refused");
                    cell.refused += u64::from(refused);
                    cell.runs += u64::from(!refused);
                    if self.schema.is_set(row, "error") {
                        cell.errors += 1;
                        cell.first_error.get_or_insert(run);
                    }
                }
                self.schema.write(block, rows, self.format == Format::Json, &mut self.out)?;
            }
        }
        Ok(())
    }

    /// Writes the cells, if it is a table of cells. Those that a stopped sweep did not reach are
    /// left out. With `measures` the table has no other verdicts and measures.
    pub(crate) fn write_cells(&mut self, measures: &[String]) -> io::Result<()> {
        if self.each == Each::Run {
            return Ok(());
        }
        let mut rows = rows(self.grid, &self.cells);
        rows.retain(|row| row.runs + row.refused > 0);
        let mut columns = Columns::of(self.grid, &rows);
        if !measures.is_empty() {
            columns = columns.only(measures);
        }
        match self.format {
            Format::Table => self.out.styled(|out| cells::write(&columns, &rows, measures, out)),
            Format::Csv => self.out.write_all(csv(&columns, &rows).as_bytes()),
            Format::Json => writeln!(self.out, "{}", serde_json::to_string(&rows)?),
        }
    }

    /// Ends a complete table and returns the exit code. It is an error if no run was possible.
    pub(crate) fn finish(self) -> io::Result<u8> {
        let Self { grid, cells, out, .. } = self;
        let runs = cells.iter().map(|cell| cell.runs).sum();
        if runs == 0 {
            let text = grid.cells().first().map_or("", |cell| cell.text());
            for error in &preview(text, Source::File).errors {
                eprintln!("bivouac: {}", sentences::error(error));
            }
            return Err(invalid_input("no cell of the sweep is a scenario that runs"));
        }
        out.finish()?;
        print_refused(grid, &cells, runs);
        print_errors(grid, &cells, runs);
        Ok(if cells.iter().any(|cell| cell.errors > 0) { EXIT_PROGRAM } else { 0 })
    }
}

/// If some runs were refused, prints how many, and the reason for the first one.
fn print_refused(grid: &Grid, cells: &[Partial], runs: u64) {
    let refused: u64 = cells.iter().map(|cell| cell.refused).sum();
    let Some(index) = cells.iter().position(|cell| cell.refused > 0) else { return };
    let cell = &grid.cells()[index];
    let values = cell.values.iter().map(|(key, value)| format!("{key}={value}"));
    let why = preview(&grid.text(cell, 0), Source::File).errors.first().map(sentences::error);
    let where_and_why: Vec<String> = values.chain(why).collect();
    let all = runs + refused;
    eprintln!("bivouac: {refused} of {all} runs were refused; first: {}", where_and_why.join(", "));
}

/// If the program failed in some runs, prints in how many, and the error of the first one.
fn print_errors(grid: &Grid, cells: &[Partial], runs: u64) {
    let errors: u64 = cells.iter().map(|cell| cell.errors).sum();
    let first =
        grid.cells().iter().zip(cells).find_map(|(cell, sums)| Some((cell, sums.first_error?)));
    let Some((cell, run)) = first else { return };
    let result = Scenario::parse(&grid.text(cell, run)).ok().and_then(RunResult::of);
    let why = result.and_then(|it| it.verdict.err()).map(|fault| sentences::fault(&fault));
    let values = cell.values.iter().map(|(key, value)| format!("{key}={value}"));
    let seed = format!("seed={}", grid.seed(cell, run));
    let first = values.chain([seed]).chain(why).collect::<Vec<_>>().join(", ");
    eprintln!("bivouac: the program failed in {errors} of {runs} runs; first: {first}");
}
