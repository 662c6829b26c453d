//! Writes the result table of a sweep, with a row for each combination of settings or for each run.
//! Results are added as they are computed.

use crate::cell_totals::CellTotals;
use crate::cells;
use crate::csv_writer::CsvWriter;
use crate::error::{EXIT_PROGRAM, Error, Result};
use crate::output::Output;
use crate::sweep_run_table::Schema;
use crate::texts::{self, static_text};
use bivouac::sweep::{Columns, Grid, Row, RunResult, SeedBlock, Sums};
use bivouac::{REGISTRY, Run, Source, preview};
use clap::ValueEnum;
use std::io::{self, IsTerminal, Write};
use std::path::{Path, PathBuf};

/// Where a table goes, and in which format.
#[derive(clap::Args)]
pub(crate) struct Destination {
    /// The output format. By default, a summary printed to a terminal uses `table`, a `.json` file
    /// uses `json`, and all other output uses `csv`.
    #[arg(long, value_enum)]
    format: Option<TableFormat>,
    /// Write the table to this file instead of standard output. The file is not created until the
    /// sweep has finished. After Ctrl+C, the results so far are saved beside it. Programs are never
    /// overwritten.
    #[arg(long)]
    out: Option<PathBuf>,
}

/// The format of a table.
#[derive(Clone, Copy, ValueEnum, PartialEq, Eq, Debug)]
enum TableFormat {
    /// A readable table of the most important columns.
    Table,
    /// Comma-separated values.
    Csv,
    /// A JSON array that includes histograms (`--each cell`), or one JSON object per line (`--each
    /// run`).
    Json,
}

/// What a table has a row for.
#[derive(Clone, Copy, ValueEnum, PartialEq, Eq, Debug)]
pub(crate) enum Each {
    /// One summary row for each combination of settings.
    Cell,
    /// One row for each run, showing its seed and result.
    Run,
}

/// The processed results of one unit of a sweep's work: the totals of its runs and, if the table
/// has a row per run, those rows as text.
pub(crate) type Formatted = (Sums, Vec<u8>);

/// A sweep's table that is being written. Rows for single runs are written as they come, and rows
/// that summarise a combination of settings at the end.
pub(crate) struct TableWriter<'a> {
    grid: &'a Grid,
    each: Each,
    format: TableFormat,
    /// The accumulated results so far for each combination of settings.
    cells: CellTotals,
    out: Output,
}

impl<'a> TableWriter<'a> {
    /// Opens the table's output, which will not overwrite any of `inputs`. If `has_header` is
    /// false, no header is written, because the rows continue an earlier part of the table
    /// (`--shard`).
    pub(crate) fn open(
        grid: &'a Grid,
        each: Each,
        to: &Destination,
        inputs: &[&Path],
        has_header: bool,
    ) -> Result<Self> {
        let is_interactive = each == Each::Cell && to.out.is_none() && io::stdout().is_terminal();
        let ending = to.out.as_ref().and_then(|path| path.extension()?.to_str());
        let format = match (to.format, ending) {
            (Some(format), _) => format,
            (None, Some("json" | "jsonl")) => TableFormat::Json,
            (None, Some(ending @ ("parquet" | "arrow" | "feather" | "xlsx"))) => {
                return Err(Error::Usage(format!(
                    "--out: cannot write a .{ending} file. Use .csv or .json instead."
                )));
            }
            _ if is_interactive => TableFormat::Table,
            _ => TableFormat::Csv,
        };
        let mut out = Output::open(to.out.as_deref(), inputs)?;
        match (each, format) {
            (Each::Run, TableFormat::Table) => {
                return Err(Error::Usage(static_text("sweep", "table_of_runs").into()));
            }
            (Each::Run, TableFormat::Csv) if has_header => {
                let mut csv = CsvWriter::new(&mut out);
                csv.write_row(Schema::of(grid).names)?;
                csv.finish()?;
            }
            _ => {}
        }
        let cells = CellTotals::new();
        Ok(Self { grid, each, format, cells, out })
    }

    /// Returns a function that totals and formats the results of one unit of work. Any thread may
    /// call it.
    pub(crate) fn formatter(
        &self,
    ) -> impl Fn(&SeedBlock, &[Option<RunResult>]) -> io::Result<Formatted> + Sync + use<'a> {
        let schema = (self.each == Each::Run).then(|| Schema::of(self.grid));
        let as_json = self.format == TableFormat::Json;
        let grid = self.grid;
        move |block, results| {
            let mut lines = Vec::new();
            if let Some(schema) = &schema {
                schema.write(block, results, as_json, &mut lines)?;
            }
            Ok((Sums::of(grid, block.seeds.start, results), lines))
        }
    }

    /// Adds the results of the next unit of work: merges its `sums` into the totals, and writes its
    /// formatted `lines`.
    pub(crate) fn push(&mut self, block: &SeedBlock, sums: &Sums, lines: &[u8]) -> io::Result<()> {
        self.cells.count(block.cell, sums);
        if self.each == Each::Cell {
            self.cells.keep(block.cell, sums)?;
        }
        self.out.write_all(lines)
    }

    /// Writes one row for each combination of settings, unless the table has a row per run. If
    /// `measures` is not empty, only those verdicts and measures are included.
    pub(crate) fn write_cells(&mut self, measures: &[String]) -> io::Result<()> {
        if self.each == Each::Run {
            return Ok(());
        }
        let grid = self.grid;
        let whole_sweep = [Row::new(grid, 0, &self.cells.all)];
        let mut columns = Columns::of(grid, &whole_sweep);
        let mut rows =
            self.cells.read()?.map(|cell| cell.map(|(at, sums)| Row::new(grid, at, &sums)));
        if !measures.is_empty() {
            columns = columns.retain_columns(measures);
        }
        match self.format {
            TableFormat::Table => {
                let rows = rows.collect::<io::Result<Vec<_>>>()?;
                self.out.write_styled(|out| cells::write(&columns, &rows, measures, out))
            }
            TableFormat::Csv => {
                let mut csv = CsvWriter::new(&mut self.out);
                csv.write_row(columns.names())?;
                rows.try_for_each(|row| csv.write_row(columns.fields(&row?)))?;
                csv.finish()
            }
            TableFormat::Json => {
                write!(self.out, "[")?;
                for (index, row) in rows.enumerate() {
                    let comma = if index > 0 { "," } else { "" };
                    write!(self.out, "{comma}{}", serde_json::to_string(&row?)?)?;
                }
                writeln!(self.out, "]")
            }
        }
    }

    /// The number of runs so far that were valid and small enough to execute.
    pub(crate) fn run_count(&self) -> u64 {
        self.cells.all.runs
    }

    /// Ends the table and returns the exit code.
    pub(crate) fn finish(self) -> io::Result<u8> {
        let runs = self.run_count();
        let Self { grid, cells, out, .. } = self;
        out.finish()?;
        print_refused(grid, &cells, runs);
        print_errors(grid, &cells, runs);
        Ok(if cells.all.errors > 0 { EXIT_PROGRAM } else { 0 })
    }
}

/// If some runs were refused, prints how many, and the reason for the first one.
fn print_refused(grid: &Grid, cells: &CellTotals, runs: u64) {
    let refused = cells.all.refused;
    let Some(index) = cells.first_refused else { return };
    let cell = &grid.cell(index);
    let values = cell.values.iter().map(|(key, value)| format!("{key}={value}"));
    let reason = preview(&REGISTRY, &grid.run_text(cell, 0), Source::File)
        .errors
        .first()
        .map(texts::error_message);
    let settings = values.collect::<Vec<_>>().join(", ");
    let first = if settings.is_empty() {
        settings
    } else {
        format!(" The first was a run with {settings}.")
    };
    let reason = reason.unwrap_or_default();
    let all = runs + refused;
    eprintln!("bivouac: {refused} of {all} runs were refused.{first} {reason}");
}

/// If some runs had an error, prints how many, and the error of the first one.
fn print_errors(grid: &Grid, cells: &CellTotals, runs: u64) {
    let errors = cells.all.errors;
    let Some((index, run)) = cells.first_error else { return };
    let cell = &grid.cell(index);
    let rerun = Run::start_from_text(&REGISTRY, &grid.run_text(cell, run)).ok().map(Run::finish);
    let reason = rerun.and_then(|run| run.judgement().error.as_ref().map(texts::violation_message));
    let reason = reason.unwrap_or_default();
    let values = cell.values.iter().map(|(key, value)| format!("{key}={value}"));
    let seed = format!("seed={}", grid.seed(cell, run));
    let first = values.chain([seed]).collect::<Vec<_>>().join(", ");
    eprintln!(
        "bivouac: {errors} of {runs} runs raised an error. The first was the run with {first}. {reason}"
    );
}
