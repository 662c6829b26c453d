//! The table of `bivouac sweep --each run`, which has a row for each run with its settings, its
//! seed and its result. The columns depend only on the sweep's definition, so all parts of a sweep
//! that is split with `--shard` have the same ones.

use crate::csv_writer::CsvWriter;
use crate::python::is_from_python;
use crate::texts;
use bivouac::sweep::{DURATION_MEASURE, Grid, RunResult, SeedBlock, all_measures};
use bivouac::{Limit, Measure, REGISTRY};
use serde::Serializer;
use serde_json::{Value, json};
use std::io::{self, Write};
use std::iter;

/// A column of the table. `bivouac describe` lists them.
pub(crate) struct RunColumn {
    pub(crate) name: &'static str,
    pub(crate) kind: ColumnType,
    pub(crate) unit: &'static str,
    pub(crate) help: &'static str,
    /// The algorithms whose runs may have this column. Empty means all algorithms.
    pub(crate) algorithms: Vec<&'static str>,
}

impl RunColumn {
    pub(crate) fn new(name: &'static str, kind: ColumnType, help: &'static str) -> Self {
        Self { name, kind, unit: "", help, algorithms: Vec::new() }
    }
}

/// The type of a column's values. Any of them may be missing.
#[derive(Clone, Copy)]
pub(crate) enum ColumnType {
    /// A signed integer, so that differences that users compute from it may be negative.
    Int,
    Seed,
    Bool,
    /// A string, with the list of its possible values if that is the same in every table.
    Text(&'static [&'static str]),
}

impl ColumnType {
    /// The type that the Python package gives to the column.
    pub(crate) fn python_dtype(self) -> &'static str {
        match self {
            Self::Int => "int64",
            Self::Seed => "uint64",
            Self::Bool => "bool",
            Self::Text(_) => "dictionary of strings",
        }
    }
}

/// Where the value of a column comes from.
#[derive(Clone, Copy)]
pub(crate) enum ColumnSource<'a> {
    Refused,
    Error,
    Limit,
    /// The verdict on the property with this name.
    Verdict(&'a str),
    Number(fn(&RunResult) -> u64),
    Measure(&'static Measure),
    /// The measure with this name that a scenario defines.
    ExtraMeasure(&'a str),
}

impl ColumnSource<'_> {
    fn value(self, result: Option<&RunResult>) -> Option<Value> {
        let successful = result.filter(|result| result.error.is_none());
        match self {
            Self::Refused => Some(result.is_none().into()),
            Self::Error => Some(result?.error.is_some().into()),
            Self::Limit => Some(result?.limit?.code().into()),
            Self::Verdict(name) => Some(result?.verdict.get(name)?.name().into()),
            Self::Number(read) => Some(read(successful?).into()),
            Self::ExtraMeasure(name) => Some((*successful?.measures.get(name)?).into()),
            Self::Measure(measure) => {
                let number = *successful?.measures.get(measure.name)?;
                Some(measure.letter(number).map_or_else(|| number.into(), Value::from))
            }
        }
    }
}

/// The columns that identify a run. In the table, the columns of the varied settings are inserted
/// after the second of these.
pub(crate) fn identity_columns() -> [RunColumn; 4] {
    let cell = "The index of the cell (combination of settings), counting from 0. The last \
                setting varies fastest.";
    let run = "The index of the run within its cell, counting from 0.";
    let scenario = "The scenario of the run's cell. To repeat the run, append `&seed=N`, \
                    where N is the value in the `seed` column.";
    [
        RunColumn::new("cell", ColumnType::Int, cell),
        RunColumn::new("run", ColumnType::Int, run),
        RunColumn::new("scenario", ColumnType::Text(&[]), scenario),
        RunColumn::new("seed", ColumnType::Seed, "The seed of the run."),
    ]
}

/// The columns with a run's results, which follow the identity columns. One placeholder column
/// represents all properties.
pub(crate) fn result_columns() -> Vec<(RunColumn, ColumnSource<'static>)> {
    let refused = "Whether the run was refused because the scenario is invalid or too large. A \
                   refused run has no results.";
    let rounds = "The number of rounds until the run ended or was stopped.";
    let error = "Whether the program or a property raised an error. If so, no measures are \
                 reported for the run.";
    let limit = "The name of the limit that cut off the run, such as `rounds`, `until` or \
                 `messages`. This column is empty if the run ended normally.";
    let property = "The verdict on a property. Each property has its own column, which is empty \
                    if the run does not check that property.";
    let verdict = ColumnType::Text(&["held", "violated", "vacuous", "open"]);
    let programs = REGISTRY.params.all().iter().filter(|param| param.key == "py");
    let algorithms = programs.flat_map(|param| param.algorithms).copied().collect();
    let count_column =
        |name, help| RunColumn { unit: name, ..RunColumn::new(name, ColumnType::Int, help) };
    let mut columns = vec![
        (RunColumn::new("refused", ColumnType::Bool, refused), ColumnSource::Refused),
        (
            RunColumn { algorithms, ..RunColumn::new("error", ColumnType::Bool, error) },
            ColumnSource::Error,
        ),
        (RunColumn::new("PROPERTY", verdict, property), ColumnSource::Verdict("")),
        (count_column("rounds", rounds), ColumnSource::Number(|run| run.rounds.into())),
        (
            count_column("messages", "The number of messages sent."),
            ColumnSource::Number(|run| run.sent),
        ),
        (RunColumn::new("limit", ColumnType::Text(Limit::CODES), limit), ColumnSource::Limit),
    ];
    columns.extend(all_measures(&REGISTRY).map(|measure| {
        let column = count_column(measure.name, texts::static_text("measures", measure.name));
        let column = RunColumn {
            kind: if measure.is_value() { ColumnType::Text(&[]) } else { ColumnType::Int },
            unit: texts::unit_name(measure.unit),
            algorithms: measure.algorithms.to_vec(),
            ..column
        };
        (column, ColumnSource::Measure(measure))
    }));
    columns
}

/// The column name for a key that varies. It gets the prefix `key_` if another column already has
/// that name.
fn key_column_name(key: &str) -> String {
    let results = result_columns().into_iter().map(|(column, _)| column);
    let is_taken = identity_columns().into_iter().chain(results).any(|column| column.name == key);
    if is_taken { format!("key_{key}") } else { key.into() }
}

/// Whether the column of a key has numbers: all its values are integers without leading zeros.
fn is_numeric(values: &[&str]) -> bool {
    values.iter().all(|text| text.parse().is_ok_and(|number: i64| number.to_string() == *text))
}

/// The columns of a sweep's table with one row per run.
pub(crate) struct Schema<'a> {
    grid: &'a Grid,
    pub(crate) names: Vec<String>,
    /// For each key that varies, whether its values are written as numbers.
    numeric: Vec<bool>,
    fields: Vec<ColumnSource<'a>>,
    /// Whether the rows are lines of JSON, instead of CSV.
    is_json: bool,
}

impl<'a> Schema<'a> {
    pub(crate) fn of(grid: &'a Grid, is_json: bool) -> Self {
        let used = grid.algorithm_names();
        let keys = grid.varied_keys();
        let mut results = result_columns();
        let mut all = bivouac::describe().algorithms.into_iter();
        let has_duration = all.any(|it| used.contains(it.name) && grid.has_duration(it));
        results.retain(|(column, _)| has_duration || column.name != DURATION_MEASURE.name);
        results.retain(|(RunColumn { algorithms, .. }, _)| {
            algorithms.is_empty() || algorithms.iter().any(|&name| used.contains(name))
        });
        let mut names = identity_columns().map(|column| column.name.to_owned()).to_vec();
        names.splice(2..2, keys.iter().map(|(key, _)| key_column_name(key)));
        let mut fields = Vec::new();
        for (column, field) in results {
            if let ColumnSource::Verdict(_) = field {
                names.extend(grid.property_names().map(String::from));
                fields.extend(grid.property_names().map(ColumnSource::Verdict));
            } else {
                names.push(column.name.into());
                fields.push(field);
            }
        }
        names.extend(grid.extra_measures().map(String::from));
        fields.extend(grid.extra_measures().map(ColumnSource::ExtraMeasure));
        let numeric = keys.iter().map(|(_, values)| is_numeric(values)).collect();
        Self { grid, names, numeric, fields, is_json }
    }

    /// Formats a line for each run in `block` with the end of its row, from the seed on. An entry
    /// of `results` is `None` if that run was invalid or too large.
    ///
    /// Thousands of these lines wait in memory, so they lack the scenario, which may have a megabyte.
    pub(crate) fn format_ends(
        &self,
        block: &SeedBlock,
        results: &[Option<RunResult>],
    ) -> io::Result<Vec<u8>> {
        let cell = &self.grid.cell(block.cell);
        let rows = block.seeds.clone().zip(results).map(|(run, result)| {
            let fields = self.fields.iter().map(|field| field.value(result.as_ref()));
            iter::once(json!(self.grid.seed(cell, run)))
                .chain(fields.map(Option::unwrap_or_default))
        });
        self.format_lines(self.names.len() - self.fields.len() - 1, rows)
    }

    /// Writes the rows of `block` that have the `ends` from [`Self::format_ends`]. The Python
    /// package gets the texts of a cell only in the row of its first run, and repeats them itself.
    pub(crate) fn write_rows(
        &self,
        block: &SeedBlock,
        ends: &[u8],
        out: &mut impl Write,
    ) -> io::Result<()> {
        let cell = &self.grid.cell(block.cell);
        let keys = cell.values.iter().zip(&self.numeric).map(|((_, text), &numeric)| {
            if numeric { json!(text.parse::<i64>().ok()) } else { json!(text) }
        });
        let values: Vec<Value> = keys.chain([json!(cell.text())]).collect();
        let is_repeated = |value: &Value| !(value.is_string() && self.is_json && is_from_python());
        let repeated =
            values.iter().map(|it| if is_repeated(it) { it.clone() } else { Value::Null });
        let later = self.format_lines(2, [repeated])?;
        let first = self.format_lines(2, [values])?;
        for (run, end) in block.seeds.clone().zip(ends.split_inclusive(|&byte| byte == b'\n')) {
            let middle = if run == 0 { &first } else { &later };
            let middle = &middle[..middle.len() - 1];
            if self.is_json {
                write!(out, r#"{{"cell":{},"run":{run},"#, block.cell)?;
            } else {
                write!(out, "{},{run},", block.cell)?;
            }
            // Each line of JSON is an object of its own, so remove the braces where they meet.
            let brace = usize::from(self.is_json);
            for part in [&middle[brace..middle.len() - brace], b",", &end[brace..]] {
                out.write_all(part)?;
            }
        }
        Ok(())
    }

    /// Formats each of the `rows` as a line. Their first value belongs to the column number `start`.
    fn format_lines(
        &self,
        start: usize,
        rows: impl IntoIterator<Item = impl IntoIterator<Item = Value>>,
    ) -> io::Result<Vec<u8>> {
        let mut lines = Vec::new();
        if self.is_json {
            for row in rows {
                let entries = self.names[start..].iter().zip(row);
                serde_json::Serializer::new(&mut lines).collect_map(entries)?;
                lines.push(b'\n');
            }
        } else {
            let mut csv = CsvWriter::new(&mut lines);
            rows.into_iter().try_for_each(|row| csv.write_row(row.into_iter().map(field_text)))?;
            csv.finish()?;
        }
        Ok(lines)
    }
}

fn field_text(value: Value) -> String {
    match value {
        Value::Null => String::new(),
        Value::String(text) => text,
        other => other.to_string(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_key_with_the_name_of_a_column_gets_another_name() {
        let names = ["blocks", "seed", "rounds", "n"].map(key_column_name);
        assert_eq!(names, ["key_blocks", "key_seed", "key_rounds", "n"]);
    }

    #[test]
    fn a_key_is_a_number_only_if_all_its_values_are() {
        assert!(is_numeric(&["4", "16"]));
        assert!(!is_numeric(&["4", "random"]) && !is_numeric(&["04"]));
    }
}
