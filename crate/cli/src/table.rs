//! Writes the table of a sweep's cells in one of its formats, and ends a sweep.

use crate::arrow::{Bits, Column, ColumnType, Writer};
use crate::output::Output;
use crate::readable;
use crate::run::EXIT_INPUT;
use crate::runs::column_type_of;
use crate::sentences::{self, text};
use crate::shard::Header;
use crate::work::{Done, EXIT_STOPPED};
use bivouac::sweep::{
    Columns, Entry, Form, Grid, Partial, Row, RunResult, column_names, csv, rows,
};
use bivouac::{Scenario, Source, preview};
use clap::ValueEnum;
use std::io::{self, IsTerminal, Write};
use std::path::Path;
use std::process::ExitCode;

/// The format of a table.
#[derive(Clone, Copy, ValueEnum, PartialEq, Eq, Debug)]
pub(crate) enum Format {
    /// The most important columns, for people.
    Table,
    /// A line for each row.
    Csv,
    /// For cells one list with their histograms, for runs an object in each line.
    Json,
    /// Arrow's file format, for programs.
    Arrow,
}

/// What a table has a row for.
#[derive(Clone, Copy, ValueEnum, PartialEq, Eq, Debug, serde::Serialize, serde::Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Each {
    /// Each cell, with the sums of its runs.
    Cell,
    /// Each run, with its seed and its result.
    Run,
}

/// The format of a table of cells if none was chosen: for people in a terminal, else for programs.
pub(crate) fn usual_format(out: Option<&Path>) -> Format {
    if out.is_none() && io::stdout().is_terminal() { Format::Table } else { Format::Csv }
}

/// The name of a verdict or a measure, for `--measures`.
pub(crate) fn measure(name: &str) -> Result<String, String> {
    let known = || column_names().any(|known| known == name);
    known().then(|| name.into()).ok_or_else(|| text("sweep", "unknown_measure").into())
}

/// Opens the output of a table.
///
/// # Errors
/// It cannot be written, or an Arrow file would go to a terminal.
pub(crate) fn open(path: Option<&Path>, format: Format) -> io::Result<Output> {
    if format == Format::Arrow && path.is_none() && io::stdout().is_terminal() {
        let advice = "a terminal cannot show arrow: use --out FILE, or --format csv";
        return Err(io::Error::new(io::ErrorKind::InvalidInput, advice));
    }
    Output::open(path)
}

/// Writes the table of cells, and returns how many runs were possible. Cells that a stopped sweep
/// did not reach are left out. With `measures` the table has no other verdicts and measures.
///
/// # Errors
/// It cannot be written.
pub(crate) fn write(
    grid: &Grid,
    cells: &[Partial],
    format: Format,
    measures: &[String],
    out: Output,
) -> io::Result<(Output, u64)> {
    let mut rows = rows(grid, cells);
    rows.retain(|row| row.runs + row.refused > 0);
    let runs = rows.iter().map(|row| row.runs).sum();
    if runs > 0 {
        print_refused(grid, cells, runs);
    }
    let first_error =
        cells.iter().zip(0..).find_map(|(sums, cell)| Some((cell, sums.first_error?)));
    print_errors(grid, first_error, cells.iter().map(|cell| cell.errors).sum(), runs);
    let mut out = out;
    let mut columns = Columns::of(grid, &rows);
    if !measures.is_empty() {
        columns = columns.only(measures);
    }
    match format {
        Format::Table => readable::write(&columns, &rows, measures, &mut out)?,
        Format::Csv => out.write_all(csv(&columns, &rows).as_bytes())?,
        Format::Json => {
            serde_json::to_writer(&mut out, &rows)?;
            writeln!(out)?;
        }
        Format::Arrow => out = arrow(grid, &columns, &rows, out)?,
    }
    Ok((out, runs))
}

/// If some runs were refused, prints how many, and the reason for the first one.
fn print_refused(grid: &Grid, cells: &[Partial], runs: u64) {
    let refused: u64 = cells.iter().map(|cell| cell.refused).sum();
    let Some(place) = cells.iter().position(|cell| cell.refused > 0) else { return };
    let cell = &grid.cells()[place];
    let values = cell.values.iter().map(|(key, value)| format!("{key}={value}"));
    let why = preview(&grid.text(cell, 0), Source::File).errors.first().map(sentences::error);
    let where_and_why: Vec<String> = values.chain(why).collect();
    let all = runs + refused;
    eprintln!("bivouac: {refused} of {all} runs were refused; first: {}", where_and_why.join(", "));
}

/// If the program failed in some runs, prints in how many, and the error of the first one. That run
/// is given by its cell and its number.
pub(crate) fn print_errors(grid: &Grid, first: Option<(usize, u64)>, errors: u64, runs: u64) {
    let Some((cell, run)) = first else { return };
    let cell = &grid.cells()[cell];
    let result = Scenario::parse(&grid.text(cell, run)).ok().and_then(RunResult::of);
    let why = result.and_then(|it| it.verdict.err()).map(|fault| sentences::fault(&fault));
    let values = cell.values.iter().map(|(key, value)| format!("{key}={value}"));
    let seed = format!("seed={}", grid.seed(cell, run));
    let first = values.chain([seed]).chain(why).collect::<Vec<_>>().join(", ");
    eprintln!("bivouac: the program failed in {errors} of {runs} runs; first: {first}");
}

fn arrow(grid: &Grid, of_rows: &Columns, rows: &[Row], out: Output) -> io::Result<Output> {
    let keys = grid.keys();
    let column = |heading: bivouac::sweep::Heading| {
        let kind = match heading.form {
            Form::Key(place) => column_type_of(&keys[place].1),
            Form::Whole => ColumnType::Whole,
            Form::Real => ColumnType::Real,
        };
        Column { name: heading.name, kind, unit: "", help: "" }
    };
    let columns: Vec<Column> = of_rows.headings().into_iter().map(column).collect();
    let note = Header::of(grid, Each::Cell, None).note();
    let mut writer = Writer::begin(out, &columns, &note)?;
    for row in rows {
        let entries = of_rows.entries(row);
        let bits = columns.iter().zip(&entries).map(|(column, entry)| vec![bits(column, entry)]);
        writer.push(bits.collect())?;
    }
    writer.finish()
}

fn bits(column: &Column, entry: &Entry) -> Bits {
    match (entry, &column.kind) {
        (Entry::Nothing, _) => None,
        (Entry::Whole(number), _) => Some(*number),
        (Entry::Real(number), _) => Some(number.to_bits()),
        (Entry::Text(text), ColumnType::Word(words)) => {
            words.iter().position(|word| word == text).map(|place| place as u64)
        }
        (Entry::Text(text), _) => text.parse().ok(),
    }
}

/// Prints an error about the input, and returns its exit code.
pub(crate) fn refuse(message: &str) -> ExitCode {
    eprintln!("bivouac: {message}");
    ExitCode::from(EXIT_INPUT)
}

/// Ends a sweep: if the output is complete, the file gets its name. It is an error if no run was
/// possible, except in a shard.
pub(crate) fn finish(
    written: io::Result<(Output, u64)>,
    grid: &Grid,
    shard: bool,
    done: Option<Done>,
) -> ExitCode {
    let (out, runs) = match written {
        Ok(written) => written,
        Err(error) => return failed(&error),
    };
    if let Some(done) = done.filter(|done| done.stopped()) {
        return match out.keep() {
            Ok(kept) => {
                let kept = kept.map(|path| format!(" in {}", path.display())).unwrap_or_default();
                let Done { blocks, of } = done;
                eprintln!("bivouac: stopped; {blocks} of {of} blocks are complete{kept}");
                ExitCode::from(EXIT_STOPPED)
            }
            Err(error) => failed(&error),
        };
    }
    if runs == 0 && !shard {
        return nothing_ran(grid);
    }
    out.finish().map_or_else(|error| failed(&error), |()| ExitCode::SUCCESS)
}

fn nothing_ran(grid: &Grid) -> ExitCode {
    let text = grid.cells().first().map_or("", |cell| cell.text());
    let preview = preview(text, Source::File);
    for error in &preview.errors {
        eprintln!("bivouac: {}", sentences::error(error));
    }
    refuse("no cell of the sweep is a scenario that runs")
}

/// Prints an error, and returns its exit code. It is no error if the reader of the output stops
/// early.
pub(crate) fn failed(error: &io::Error) -> ExitCode {
    match error.kind() {
        io::ErrorKind::BrokenPipe => ExitCode::SUCCESS,
        io::ErrorKind::InvalidInput => refuse(&error.to_string()),
        _ => {
            eprintln!("bivouac: {error}");
            ExitCode::FAILURE
        }
    }
}
