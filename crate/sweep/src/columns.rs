//! Formats the result table of a sweep as text. The numbers are computed in the module `table`.

use crate::all_measures;
use crate::grid::Grid;
use crate::quantity::{Estimate, Quantity};
use crate::table::{Row, Share, Summary};
use bivouac_protocol::Registry;
use bivouac_protocol::monitor::Verdict;
use bivouac_protocol::rounding;
use std::collections::BTreeSet;

/// The columns of a sweep's result table: the settings that vary, counts of runs, shares of runs
/// with their confidence intervals, and distributions of numbers.
#[derive(Clone, Debug)]
pub struct Columns<'a> {
    registry: &'static Registry,
    keys: Vec<&'a str>,
    shown: Option<&'a Quantity>,
    shares: Vec<String>,
    /// Which of the distributions `rounds` and `messages` are included.
    lengths: Vec<&'a str>,
    measures: BTreeSet<&'a str>,
    /// The measures that the scenarios define themselves, even if no row has a value for them.
    extra_measures: Vec<&'a str>,
    /// For measures that identify one of the run's values, such as a vote's winner: each pair of
    /// measure name and letter that occurs in some run. Each pair gets a column.
    letters: BTreeSet<(&'a str, &'a str)>,
}

/// The names of the two numbers that say how long a run took.
const RUN_LENGTH_COLUMNS: [&str; 2] = ["rounds", "messages"];

/// The columns of a chart's own quantity: its name, its value and the bounds of its 95 % interval.
const CHART_COLUMNS: [&str; 4] = ["chart", "chart_value", "chart_low", "chart_high"];

/// The suffixes of the five columns for a share: the number of matching runs, the number of judged
/// runs, the share, and the bounds of its 95 % Wilson interval.
pub const SHARE_SUFFIXES: [&str; 5] = ["", "_of", "_share", "_low", "_high"];
/// The suffixes of the six columns for a distribution: the number of values, their mean, three
/// quantiles and the maximum.
pub const DISTRIBUTION_SUFFIXES: [&str; 6] = ["_n", "_mean", "_p50", "_p90", "_p99", "_max"];

impl<'a> Columns<'a> {
    /// Whether `name` is a column of the sweep `grid` that [`retain_columns`](Self::retain_columns)
    /// can select: a share of runs such as `agreement_held`, or `rounds`, `messages` or a measure.
    pub fn has(grid: &Grid, name: &str) -> bool {
        Self::is_number(grid, name)
            || grid.property_names().flat_map(Share::share_names).any(|share| share == name)
    }

    /// Whether a chart of the sweep `grid` can show `quantity`: a verdict on a property, the mean of a
    /// number, or one result of a measure.
    pub fn can_show(grid: &Grid, Quantity { fact, marked }: &Quantity) -> bool {
        let is_named = |name: &str| name == fact;
        if is_named("all") || grid.property_names().any(is_named) {
            return Verdict::ALL.iter().any(|verdict| marked.as_deref() == Some(verdict.name()));
        }
        if all_measures(grid.registry).any(|it| is_named(it.name) && it.is_value()) {
            return matches!(marked.as_deref().map(str::as_bytes), Some([b'a'..=b'z']));
        }
        Self::is_number(grid, fact) && marked.iter().all(|it| it.parse::<u64>().is_ok())
    }

    fn is_number(grid: &Grid, name: &str) -> bool {
        RUN_LENGTH_COLUMNS.contains(&name)
            || all_measures(grid.registry).any(|measure| measure.name == name)
            || grid.extra_measures().any(|measure| measure == name)
    }

    /// Chooses the columns for the result table of the sweep `grid`: those for all its properties,
    /// and those for every measure that occurs in `rows`.
    pub fn of(grid: &'a Grid, rows: &'a [Row]) -> Self {
        let values = rows.iter().flat_map(|row| &row.values);
        let letters = values.flat_map(|(&name, counts)| counts.keys().map(move |&it| (name, it)));
        Self {
            registry: grid.registry,
            letters: letters.collect(),
            keys: grid.keys().collect(),
            shown: grid.shown.as_ref(),
            shares: grid.property_names().flat_map(Share::share_names).collect(),
            lengths: RUN_LENGTH_COLUMNS.to_vec(),
            extra_measures: grid.extra_measures().collect(),
            measures: rows.iter().flat_map(|row| row.measures.keys().map(String::as_str)).collect(),
        }
    }

    /// Keeps only the result columns that are listed in `names`, such as `agreement_held` or
    /// `rounds`. The columns of the varied settings stay.
    #[must_use]
    pub fn retain_columns(self, names: &'a [String]) -> Self {
        let is_chosen = |name: &&str| names.iter().any(|other| other == name);
        let quantities = all_measures(self.registry).filter(|measure| !measure.is_value());
        let declared = quantities.map(|measure| -> &'a str { measure.name });
        Self {
            registry: self.registry,
            keys: self.keys,
            shown: self.shown,
            shares: self.shares.into_iter().filter(|share| names.contains(share)).collect(),
            lengths: RUN_LENGTH_COLUMNS.into_iter().filter(is_chosen).collect(),
            measures: declared
                .chain(self.extra_measures.iter().copied())
                .filter(is_chosen)
                .collect(),
            extra_measures: self.extra_measures,
            letters: self.letters.into_iter().filter(|(name, _)| is_chosen(name)).collect(),
        }
    }

    /// The keys of the settings that the sweep varies, which are the first columns.
    pub fn keys(&self) -> &[&str] {
        &self.keys
    }

    /// What the sweep's chart shows, if it has one.
    pub const fn shown(&self) -> Option<&Quantity> {
        self.shown
    }

    /// The names of the columns that give a share of the runs, such as `agreement_held`.
    pub fn share_names(&self) -> &[String] {
        &self.shares
    }

    /// The names of all columns, for the header of the table.
    pub fn names(&self) -> Vec<String> {
        let chart = CHART_COLUMNS.iter().filter(|_| self.shown.is_some());
        let first = self.keys.iter().chain(chart).chain(&["runs", "refused", "errors", "at_limit"]);
        let mut names: Vec<String> = first.map(ToString::to_string).collect();
        for name in &self.shares {
            names.extend(SHARE_SUFFIXES.map(|suffix| format!("{name}{suffix}")));
        }
        for name in self.lengths.iter().chain(&self.measures) {
            names.extend(DISTRIBUTION_SUFFIXES.map(|suffix| format!("{name}{suffix}")));
        }
        names.extend(self.letters.iter().map(|(name, letter)| format!("{name}_{letter}")));
        names
    }

    /// The text of `row` in each column. Real numbers have at least six decimal places, and fields
    /// that do not apply are empty.
    pub fn fields(&self, row: &Row) -> Vec<String> {
        let mut fields: Vec<String> = self.keys.iter().map(|&key| row.cell[key].clone()).collect();
        if let Some((shown, Estimate { value, low, high })) = self.shown.zip(row.chart) {
            fields.push(shown.to_string());
            fields.extend([value, low, high].map(format_real));
        }
        let at_limit = row.limits.values().sum();
        fields.extend([row.runs, row.refused, row.errors, at_limit].map(|count| count.to_string()));
        for name in &self.shares {
            let Share { count, of, share, low, high } = row.share(name);
            fields.extend([count.to_string(), of.to_string()]);
            fields.extend([share, low, high].map(|number| format_real((of > 0).then_some(number))));
        }
        for name in self.lengths.iter().chain(&self.measures) {
            fields.extend(row.summary(name).map_or_default(summary));
        }
        for (name, letter) in &self.letters {
            let count = row.values.get(name).and_then(|counts| counts.get(letter));
            fields.push(count.unwrap_or(&0).to_string());
        }
        fields
    }
}

fn summary(&Summary { n, mean, p50, p90, p99, max, .. }: &Summary) -> [String; 6] {
    let int = |number: Option<u64>| number.map_or_default(|it| it.to_string());
    [n.to_string(), format_real(mean), int(p50), int(p90), int(p99), int(max)]
}

fn format_real(number: Option<f64>) -> String {
    number.map_or_default(|it| rounding::format_decimal(it, 6, &[0.0, 1.0]))
}
