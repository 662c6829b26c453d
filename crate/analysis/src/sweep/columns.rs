//! The table of a sweep as columns of plain values, and as CSV, for other programs. The values come
//! from `table`.

use super::grid::Grid;
use super::partial::verdicts;
use super::table::{Row, Share, Summary};
use bivouac_protocols::MEASURES;
use bivouac_protocols::protocol::rounding;
use std::collections::BTreeSet;

/// A column of the table.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Heading {
    /// Its name.
    pub name: String,
    /// The type of its entries.
    pub form: Form,
}

/// The type of the entries of a column.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Form {
    /// The value of the key that varies with this number.
    Key(usize),
    /// Whole numbers.
    Whole,
    /// Reals: shares and means.
    Real,
}

/// One entry of the table.
#[derive(Clone, Debug, PartialEq)]
pub enum Entry {
    /// The column does not apply to the row.
    Nothing,
    /// A value of a key.
    Text(String),
    /// A whole number.
    Whole(u64),
    /// A real.
    Real(f64),
}

/// The table as columns: the keys that vary, counts, shares with their intervals, and
/// distributions.
#[derive(Clone, Debug)]
pub struct Columns<'a> {
    keys: Vec<&'a str>,
    verdicts: BTreeSet<&'a str>,
    /// Rounds and messages.
    lengths: Vec<&'a str>,
    measures: BTreeSet<&'a str>,
}

/// How long a run took.
const LENGTHS: [&str; 2] = ["rounds", "messages"];

/// The names by which columns can be chosen.
pub fn column_names() -> impl Iterator<Item = &'static str> {
    let measures = MEASURES.iter().map(|measure| measure.name);
    verdicts().chain(LENGTHS).chain(measures)
}

/// The columns of a share, by the ends of their names.
const SHARE: [(&str, Form); 5] = [
    ("", Form::Whole),
    ("_of", Form::Whole),
    ("_share", Form::Real),
    ("_low", Form::Real),
    ("_high", Form::Real),
];
/// The columns of a distribution, by the ends of their names.
const DISTRIBUTION: [(&str, Form); 6] = [
    ("_n", Form::Whole),
    ("_mean", Form::Real),
    ("_p50", Form::Whole),
    ("_p90", Form::Whole),
    ("_p99", Form::Whole),
    ("_max", Form::Whole),
];

impl<'a> Columns<'a> {
    /// The columns that these rows of a grid need.
    pub fn of(grid: &'a Grid, rows: &'a [Row]) -> Self {
        let first = grid.cells().first();
        let keys = first.map(|cell| cell.values.iter().map(|(key, _)| key.as_str()).collect());
        Self {
            keys: keys.unwrap_or_default(),
            verdicts: rows.iter().flat_map(|row| row.verdicts.keys().map(String::as_str)).collect(),
            lengths: LENGTHS.to_vec(),
            measures: rows.iter().flat_map(|row| row.measures.keys().map(String::as_str)).collect(),
        }
    }

    /// Only the columns with these names, see [`column_names`].
    #[must_use]
    pub fn only(self, names: &'a [String]) -> Self {
        let chosen = |name: &&str| names.iter().any(|other| other == name);
        Self {
            keys: self.keys,
            verdicts: verdicts().filter(chosen).collect(),
            lengths: LENGTHS.into_iter().filter(chosen).collect(),
            measures: MEASURES.iter().map(|measure| measure.name).filter(chosen).collect(),
        }
    }

    /// Their names, in order.
    pub fn headings(&self) -> Vec<Heading> {
        let keys = self.keys.iter().enumerate();
        let mut headings: Vec<Heading> = keys
            .map(|(index, &key)| Heading { name: key.into(), form: Form::Key(index) })
            .collect();
        let mut add = |name: &str, ends: &[(&str, Form)]| {
            let named =
                |&(end, form): &(&str, Form)| Heading { name: format!("{name}{end}"), form };
            headings.extend(ends.iter().map(named));
        };
        for name in ["runs", "refused", "errors"] {
            add(name, &SHARE[..1]);
        }
        for name in &self.verdicts {
            add(name, &SHARE);
        }
        for name in self.lengths.iter().chain(&self.measures) {
            add(name, &DISTRIBUTION);
        }
        headings
    }

    /// The entries of one row.
    pub fn entries(&self, row: &Row) -> Vec<Entry> {
        let mut entries: Vec<Entry> =
            self.keys.iter().map(|&key| Entry::Text(row.cell[key].clone())).collect();
        entries.extend([row.runs, row.refused, row.errors].map(Entry::Whole));
        for &name in &self.verdicts {
            let Share { count, of, share, low, high } = row.share(name);
            entries.extend([count, of].map(Entry::Whole));
            let real = |number| if of == 0 { Entry::Nothing } else { Entry::Real(number) };
            entries.extend([share, low, high].map(real));
        }
        entries.extend(self.lengths.iter().flat_map(|&name| summary(row.summary(name))));
        entries.extend(self.measures.iter().flat_map(|&name| summary(row.summary(name))));
        entries
    }
}

fn summary(summary: Option<&Summary>) -> [Entry; 6] {
    let Some(summary) = summary else { return [const { Entry::Nothing }; 6] };
    let whole = |number: Option<u64>| number.map_or(Entry::Nothing, Entry::Whole);
    let mean = summary.mean.map_or(Entry::Nothing, Entry::Real);
    let Summary { p50, p90, p99, max, .. } = *summary;
    [Entry::Whole(summary.n), mean, whole(p50), whole(p90), whole(p99), whole(max)]
}

/// The table as CSV, reals with at least six places. What does not apply is empty.
pub fn csv(columns: &Columns, rows: &[Row]) -> String {
    let head = columns.headings().into_iter().map(|heading| heading.name);
    let mut text = head.collect::<Vec<_>>().join(",") + "\n";
    for row in rows {
        let entries = columns.entries(row);
        let fields: Vec<String> = entries.iter().map(Entry::csv).collect();
        text += &fields.join(",");
        text.push('\n');
    }
    text
}

impl Entry {
    fn csv(&self) -> String {
        match self {
            Self::Nothing => String::new(),
            Self::Text(text) => quoted(text),
            Self::Whole(number) => number.to_string(),
            Self::Real(number) => rounding::decimal(*number, 6, &[0.0, 1.0]),
        }
    }
}

/// A text as one field of CSV. If a spreadsheet would take it for a formula, it gets an apostrophe
/// in front. Numbers stay as they are.
pub fn quoted(text: &str) -> String {
    let number = text.parse::<f64>().is_ok_and(f64::is_finite);
    let formula = !number && text.starts_with(['=', '+', '-', '@', '\t', '\r']);
    let text = if formula { format!("'{text}") } else { text.into() };
    if text.contains([',', '"', '\n', '\r']) {
        return format!("\"{}\"", text.replace('"', "\"\""));
    }
    text
}

#[cfg(test)]
mod tests {
    use super::quoted;

    #[test]
    fn no_field_becomes_a_formula_or_several_fields() {
        for (text, field) in [
            ("=cmd|'/C calc'!A0", "'=cmd|'/C calc'!A0"),
            ("+1+1", "'+1+1"),
            ("-1+1", "'-1+1"),
            ("@SUM(1)", "'@SUM(1)"),
            ("\t=1", "'\t=1"),
            ("=1,2", "\"'=1,2\""),
            ("-5.25", "-5.25"),
            ("a=b", "a=b"),
            ("a \"b\"", "\"a \"\"b\"\"\""),
            ("", ""),
        ] {
            assert_eq!(quoted(text), field);
        }
    }
}
