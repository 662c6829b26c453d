//! Prints a sweep's results for a terminal, with one row for each combination of settings. It shows
//! the most important columns, with small bar charts.

use crate::style::{BOLD, DIM, paint, write_aligned};
use crate::texts::{static_text, translate};
use bivouac::rounding::{format_decimal, scaled_ratio};
use bivouac::sweep::{Columns, Estimate, Row, Share, Summary};
use serde_json::json;
use std::collections::BTreeMap;
use std::fmt::Display;
use std::io::{self, Write};

/// The length of a full bar (100 % of the runs), in characters.
const BAR_WIDTH: usize = 5;
/// The placeholder that is printed for a missing value.
const MISSING_PLACEHOLDER: &str = "–";

/// Writes `rows` as an aligned table with the verdicts and measures in `names`, or with the default
/// ones if `names` is empty.
///
/// # Errors
///
/// If writing to `out` fails.
pub(crate) fn write(
    columns: &Columns,
    rows: &[Row],
    names: &[String],
    out: &mut dyn Write,
) -> io::Result<()> {
    let is_verdict = |name: &String| columns.share_names().contains(name);
    // Also show the share of open verdicts if there are any. Otherwise, runs that were stopped
    // before a verdict would look like violations.
    let is_open =
        |name: &str| name.ends_with("_open") && rows.iter().any(|row| row.share(name).count > 0);
    let shares =
        columns.share_names().iter().filter(|name| name.ends_with("_held") || is_open(name));
    let winner = ["winner", "winner_pm"].into_iter();
    let winner = winner.filter(|_| rows.iter().any(|row| row.summary("winner_pm").is_some()));
    let numbers = ["rounds", "messages"].into_iter().chain(winner).map(String::from);
    let defaults: Vec<String> = shares.cloned().chain(numbers).collect();
    let names = if names.is_empty() { &defaults[..] } else { names };
    let keys: Vec<String> = columns.keys().iter().map(ToString::to_string).collect();
    let refused = rows.iter().any(|row| row.refused > 0).then(|| "refused".to_owned());
    let errors = rows.iter().any(|row| row.errors > 0).then(|| "errors".to_owned());
    let at_limit = rows.iter().any(|row| !row.limits.is_empty()).then(|| "at_limit".to_owned());
    let head = keys.iter().cloned().chain(columns.shown().map(ToString::to_string));
    let head = head.chain([String::from("runs")]).chain(refused.clone());
    let head = head.chain(errors.clone()).chain(at_limit.clone()).chain(names.iter().cloned());
    let mut lines = vec![head.map(|name| paint(BOLD, name)).collect::<Vec<_>>()];
    for row in rows {
        let mut line: Vec<String> = keys.iter().map(|key| row.cell[key].clone()).collect();
        line.extend(row.chart.map(format_estimate));
        line.push(row.runs.to_string());
        line.extend(refused.as_ref().map(|_| row.refused.to_string()));
        line.extend(errors.as_ref().map(|_| row.errors.to_string()));
        line.extend(at_limit.as_ref().map(|_| format_counts(&row.limits)));
        line.extend(names.iter().map(|name| {
            if is_verdict(name) {
                share(row.share(name), row.runs)
            } else if let Some(letters) = row.values.get(name.as_str()) {
                format_counts(letters)
            } else {
                format_mean_and_p90(row.summary(name))
            }
        }));
        lines.push(line);
    }
    write_aligned(&lines, out)?;
    let shares = names.iter().any(is_verdict).then_some("shares");
    let spreads = names.iter().any(|name| !is_verdict(name)).then_some("spreads");
    let notes = at_limit.as_deref().into_iter().chain(shares).chain(spreads).chain(["more"]);
    notes
        .into_iter()
        .try_for_each(|note| writeln!(out, "{}", paint(DIM, static_text("sweep", note))))
}

/// Formats the point of a chart, followed by its confidence interval in parentheses.
fn format_estimate(Estimate { value, low, high }: Estimate) -> String {
    match [value, low, high].map(|number| number.map(|it| format_decimal(it, 3, &[0.0, 1.0]))) {
        [Some(value), Some(low), Some(high)] => format!("{value} ({low} to {high})"),
        [value, ..] => value.unwrap_or_else(|| MISSING_PLACEHOLDER.into()),
    }
}

/// Numbers of runs by name, such as `a: 52, b: 48`.
fn format_counts(runs: &BTreeMap<impl Display, u64>) -> String {
    let each: Vec<_> = runs.iter().map(|(name, count)| format!("{name}: {count}")).collect();
    if each.is_empty() { MISSING_PLACEHOLDER.into() } else { each.join(", ") }
}

/// Formats a share of runs as a bar, a percentage and its confidence interval. If the share is
/// taken over fewer than all `runs`, the number that it covers is appended.
fn share(Share { count, of, share, low, high }: Share, runs: u64) -> String {
    if of == 0 {
        return MISSING_PLACEHOLDER.into();
    }
    let full = scaled_ratio(count, of, BAR_WIDTH as u64) as usize;
    let bar = "█".repeat(full) + &"░".repeat(BAR_WIDTH - full);
    let [share, low, high] =
        [share, low, high].map(|part| format_decimal(part * 100.0, 0, &[0.0, 100.0]));
    let total = translate("sweep", "judged", &json!({ "count": of }));
    let total = if of < runs { format!(" {total}") } else { String::new() };
    format!("{bar} {share:>3} % ({low}–{high}){total}")
}

/// Formats a distribution as its mean, followed by the 90th percentile in parentheses.
fn format_mean_and_p90(summary: Option<&Summary>) -> String {
    match summary {
        Some(Summary { mean: Some(mean), p90: Some(p90), .. }) => {
            // A mean below 1 is often the share of the runs in which something happened.
            let places = if *mean < 1.0 { 3 } else { usize::from(*mean < 100.0) };
            // Never round to 0, 1 or 1000: for a measure that is 0 or 1, or in thousandths, that
            // would suggest "none" or "all".
            let mean = format_decimal(*mean, places, &[0.0, 1.0, 1_000.0]);
            format!("{mean} ({p90})")
        }
        _ => MISSING_PLACEHOLDER.into(),
    }
}
