//! The table of a sweep's cells for people: the columns that matter most, with small bars.

use crate::sentences::{filled, text};
use bivouac::rounding::{decimal, scaled};
use bivouac::sweep::{Columns, Form, Row, Share, Summary};
use serde_json::json;
use std::io::{self, Write};

/// The columns that are shown if none are named.
const USUAL: [&str; 4] = ["agreed", "valid", "rounds", "messages"];
/// The length of a bar that stands for all runs.
const BAR: usize = 5;
/// Stands for a missing value.
const NOTHING: &str = "–";

/// Writes the rows with these verdicts and measures; with the usual ones if none are given.
///
/// # Errors
/// They cannot be written.
pub(crate) fn write(
    columns: &Columns,
    rows: &[Row],
    names: &[String],
    out: &mut dyn Write,
) -> io::Result<()> {
    let usual = USUAL.map(String::from);
    let names = if names.is_empty() { &usual[..] } else { names };
    let headings = columns.headings().into_iter();
    let keys = headings.filter(|heading| matches!(heading.form, Form::Key(_)));
    let keys: Vec<String> = keys.map(|heading| heading.name).collect();
    let refused = rows.iter().any(|row| row.refused > 0).then(|| "refused".to_owned());
    let errors = rows.iter().any(|row| row.errors > 0).then(|| "errors".to_owned());
    let head = keys.iter().cloned().chain([String::from("runs")]).chain(refused.clone());
    let mut lines =
        vec![head.chain(errors.clone()).chain(names.iter().cloned()).collect::<Vec<_>>()];
    for row in rows {
        let mut line: Vec<String> = keys.iter().map(|key| row.cell[key].clone()).collect();
        line.push(row.runs.to_string());
        line.extend(refused.as_ref().map(|_| row.refused.to_string()));
        line.extend(errors.as_ref().map(|_| row.errors.to_string()));
        line.extend(names.iter().map(|name| cell(row, name)));
        lines.push(line);
    }
    align(&lines, out)?;
    let shares = names.iter().any(|name| is_verdict(name)).then_some("shares");
    let spreads = names.iter().any(|name| !is_verdict(name)).then_some("spreads");
    let notes = shares.into_iter().chain(spreads).chain(["more"]);
    notes.into_iter().try_for_each(|note| writeln!(out, "{}", text("sweep", note)))
}

fn is_verdict(name: &str) -> bool {
    bivouac::sweep::verdicts().any(|verdict| verdict == name)
}

fn cell(row: &Row, name: &str) -> String {
    if is_verdict(name) { share(row.share(name), row.runs) } else { mean(row.summary(name)) }
}

/// A bar, the share with its interval, and how many runs could be judged if not all could.
fn share(Share { count, of, share, low, high }: Share, runs: u64) -> String {
    if of == 0 {
        return NOTHING.into();
    }
    let full = scaled(count, of, BAR as u64) as usize;
    let bar = "█".repeat(full) + &"░".repeat(BAR - full);
    let [share, low, high] = [share, low, high].map(|part| decimal(part * 100.0, 0, &[0.0, 100.0]));
    let judged = filled("sweep", "judged", &json!({ "count": of }));
    let judged = if of < runs { format!(" {judged}") } else { String::new() };
    format!("{bar} {share:>3} % ({low}–{high}){judged}")
}

/// The mean, and what nine in ten runs do not exceed.
fn mean(summary: Option<&Summary>) -> String {
    match summary {
        Some(Summary { mean: Some(mean), p90: Some(most), .. }) => {
            // A mean is a share, too, if the measure is 0 or 1, or is per mille.
            let mean = decimal(*mean, usize::from(*mean < 100.0), &[0.0, 1.0, 1_000.0]);
            format!("{mean} ({most})")
        }
        _ => NOTHING.into(),
    }
}

/// Writes lines with aligned columns.
fn align(lines: &[Vec<String>], out: &mut dyn Write) -> io::Result<()> {
    let width = |column: usize| lines.iter().map(|line| line[column].chars().count()).max();
    let widths: Vec<usize> = (0..lines[0].len()).filter_map(width).collect();
    for line in lines {
        let cells = line.iter().zip(&widths).map(|(cell, &width)| format!("{cell:<width$}"));
        writeln!(out, "{}", cells.collect::<Vec<_>>().join("  ").trim_end())?;
    }
    Ok(())
}
