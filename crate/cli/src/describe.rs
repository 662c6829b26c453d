//! `bivouac describe`: everything that a scenario can contain, and the columns of a sweep's tables.

use crate::sweep_run_table::{ColumnType, RunColumn, identity_columns, result_columns};
use crate::{list, texts};
use bivouac::REGISTRY;
use bivouac::sweep::{DISTRIBUTION_SUFFIXES, SHARE_SUFFIXES};
use serde::Serialize;
use serde_json::{Value, json};
use std::io::{self, Write};

/// The descriptions of the columns in a sweep's two kinds of table.
#[derive(Serialize)]
struct Tables {
    /// The columns of the table with one row for each combination of settings (`--each cell`). Each
    /// entry describes a group of columns that differ in their suffix.
    cell: Vec<ColumnGroup>,
    /// The columns of `--each run`.
    run: Vec<DescribedColumn>,
}

#[derive(Serialize)]
struct ColumnGroup {
    name: &'static str,
    /// The suffixes that are appended to `name` to form the column names, such as `_mean`.
    ends: &'static [&'static str],
    unit: &'static str,
    help: &'static str,
}

#[derive(Serialize)]
struct DescribedColumn {
    name: &'static str,
    #[serde(rename = "type")]
    kind: &'static str,
    /// The words that the column can have, if they are the same in every table.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    words: Vec<&'static str>,
    unit: &'static str,
    help: &'static str,
    /// The algorithms whose runs may have this column. Empty means all algorithms.
    algorithms: Vec<&'static str>,
}

const KEY_HELP: &str = "The value of a varied setting. Each such setting has its own column, \
                        named after the setting.";
const NO_SUFFIX: &[&str] = &[""];

const fn share_group(name: &'static str, help: &'static str) -> ColumnGroup {
    ColumnGroup { name, ends: &SHARE_SUFFIXES, unit: "runs", help }
}

const VERDICTS: [ColumnGroup; 3] = [
    share_group(
        "PROPERTY_held",
        "The number of runs in which the property held. Runs to which the property does not apply \
         are not counted.",
    ),
    share_group("PROPERTY_violated", "The number of runs in which the property was violated."),
    share_group(
        "PROPERTY_open",
        "The number of runs that ended before it was known whether the property held.",
    ),
];

/// Prints all algorithms, parameters, measures and table columns as JSON, with their English help
/// texts.
pub(crate) fn describe() -> io::Result<u8> {
    let described = bivouac::describe();
    let mut json = json!(described);
    for (index, (_, title)) in list::algorithm_titles().into_iter().enumerate() {
        json["algorithms"][index]["title"] = title.into();
    }
    for (index, param) in described.params.iter().enumerate() {
        explain(&mut json["params"][index], texts::param_help(param), param.unit);
    }
    for (index, measure) in described.measures.iter().enumerate() {
        let help = texts::static_text("measures", measure.name);
        explain(&mut json["measures"][index], help, measure.unit);
    }
    json["columns"] = json!(describe_tables());
    writeln!(io::stdout(), "{json:#}").map(|()| 0)
}

fn explain(described: &mut Value, help: &str, unit: &str) {
    described["help"] = help.into();
    described["unit"] = texts::unit_name(unit).into();
}

/// The column suffixes for a measure that identifies one of the run's values, such as a vote's
/// winner. Each column counts the runs with that letter.
const LETTER_SUFFIXES: [&str; 8] = ["_a", "_b", "_c", "_d", "_e", "_f", "_g", "_h"];

fn describe_tables() -> Tables {
    let single = |name, help| ColumnGroup { name, ends: NO_SUFFIX, unit: "runs", help };
    let distribution =
        |name, unit, help| ColumnGroup { name, ends: &DISTRIBUTION_SUFFIXES, unit, help };
    let mut cell = vec![
        ColumnGroup { name: "KEY", ends: NO_SUFFIX, unit: "", help: KEY_HELP },
        single("runs", "The number of runs."),
        single(
            "refused",
            "The number of runs that were refused because the scenario is invalid or too large.",
        ),
        single("errors", "The number of runs in which the program or a property raised an error."),
        single("at_limit", "The number of runs that were cut off by a limit."),
    ];
    cell.extend(VERDICTS);
    let rounds = "The number of rounds per run. These statistics exclude runs in which a liveness \
                  property, such as termination, was violated or had not yet been satisfied when \
                  the run ended.";
    cell.push(distribution("rounds", "rounds", rounds));
    cell.push(distribution("messages", "messages", "The number of messages sent."));
    cell.extend(bivouac::sweep::all_measures(&REGISTRY).map(|measure| {
        let help = texts::static_text("measures", measure.name);
        if measure.is_value() {
            ColumnGroup { name: measure.name, ends: &LETTER_SUFFIXES, unit: "runs", help }
        } else {
            distribution(measure.name, texts::unit_name(measure.unit), help)
        }
    }));
    let key = "The value of a varied setting. Each such setting has its own column, named after \
               the setting. If that name is already taken, it is prefixed with `key_`.";
    let key = run_column(RunColumn::new("KEY", ColumnType::Int, key));
    let key = DescribedColumn { kind: "int64 or dictionary of strings", ..key };
    let [first, second, scenario, seed] = identity_columns().map(run_column);
    let results = result_columns().into_iter().map(|(column, _)| run_column(column));
    Tables { cell, run: [first, second, key, scenario, seed].into_iter().chain(results).collect() }
}

fn run_column(RunColumn { name, kind, unit, help, algorithms }: RunColumn) -> DescribedColumn {
    let words = if let ColumnType::Text(words) = kind { words.to_vec() } else { Vec::new() };
    DescribedColumn { name, kind: kind.python_dtype(), words, unit, help, algorithms }
}
