//! Writes the result table of a sweep, with a row for each combination of settings or for each run.
//! Results are added as they are computed.

use crate::cell_totals::CellTotals;
use crate::cells;
use crate::csv_writer::CsvWriter;
use crate::error::{EXIT_PROGRAM, Error, Result};
use crate::interrupt;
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
    /// sweep has finished. After Ctrl+C, SIGTERM or SIGHUP, the results so far are saved beside it.
    /// Programs and write-protected files are never overwritten.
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
/// has a row per run, the [ends](Schema::format_ends) of those rows.
pub(crate) type Formatted = (Sums, Vec<u8>);

/// A sweep's table that is being written. Rows for single runs are written as they come, and rows
/// that summarise a combination of settings at the end.
pub(crate) struct TableWriter {
    grid: &'static Grid,
    /// The columns, if the table has a row for each run.
    schema: Option<&'static Schema<'static>>,
    format: TableFormat,
    /// The accumulated results so far for each combination of settings.
    cells: CellTotals,
    out: Output,
}

impl TableWriter {
    /// Opens the table's output, which will not overwrite any of `inputs`. If `has_header` is
    /// false, no header is written, because the rows continue an earlier part of the table
    /// (`--shard`). From now on, a signal lets the sweep save its results.
    pub(crate) fn open(
        grid: &'static Grid,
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
        if (each, format) == (Each::Run, TableFormat::Table) {
            return Err(Error::Usage(static_text("sweep", "table_of_runs").into()));
        }
        // Finding the columns reads every cell, so do it while a signal still ends the process.
        let _ = grid.property_names();
        let is_json = format == TableFormat::Json;
        let schema = (each == Each::Run).then(|| &*Box::leak(Box::new(Schema::of(grid, is_json))));
        interrupt::install_handlers(|| {})?;
        let mut out = Output::open(to.out.as_deref(), inputs)?;
        if let Some(schema) = schema.filter(|_| has_header && !is_json) {
            let mut csv = CsvWriter::new(&mut out);
            csv.write_row(&schema.names)?;
            csv.finish()?;
        }
        Ok(Self { grid, schema, format, cells: CellTotals::new(), out })
    }

    /// Returns a function that totals and formats the results of one unit of work. Any thread may
    /// call it.
    pub(crate) fn formatter(
        &self,
    ) -> impl Fn(&SeedBlock, &[Option<RunResult>]) -> io::Result<Formatted> + Copy + Send + use<>
    {
        let Self { grid, schema, .. } = *self;
        move |block, results| {
            let schema = schema.filter(|_| !results.is_empty());
            let ends = schema.map_or(Ok(Vec::new()), |it| it.format_ends(block, results))?;
            Ok((Sums::of(grid, block.seeds.start, results), ends))
        }
    }

    /// Adds the results of the next unit of work: merges its `sums` into the totals, and writes the
    /// rows with these `ends`.
    pub(crate) fn push(&mut self, block: &SeedBlock, sums: &Sums, ends: &[u8]) -> io::Result<()> {
        self.cells.count(block.cell, sums);
        match self.schema {
            None => self.cells.keep(block.cell, sums),
            Some(_) if ends.is_empty() => Ok(()),
            Some(schema) => schema.write_rows(block, ends, &mut self.out),
        }
    }

    /// Writes one row for each combination of settings, unless the table has a row per run. If
    /// `measures` is not empty, only those verdicts and measures are included.
    pub(crate) fn write_cells(&mut self, measures: &[String]) -> io::Result<()> {
        if self.schema.is_some() {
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
