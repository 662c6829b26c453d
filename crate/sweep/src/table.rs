//! Computes the result table of a sweep: the share of runs with each verdict, with confidence
//! intervals, and the distributions of numbers such as rounds, with quantiles.

use crate::all_measures;
use crate::grid::Grid;
use crate::quantity::Estimate;
use crate::sums::{Histogram, Sums};
use bivouac_protocol::monitor::Verdict;
use bivouac_protocol::report::Measure;
use serde::Serialize;
use std::collections::BTreeMap;

/// One row of a sweep's result table: the summary of all runs with one combination of settings.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Row {
    /// The settings that the sweep varies, with the values that they have in this row.
    pub cell: BTreeMap<String, String>,
    /// The scenario, without the seeds of its runs.
    pub scenario: String,
    /// The point of the sweep's chart, if it has one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub chart: Option<Estimate>,
    /// How many runs there were.
    pub runs: u64,
    /// The number of runs that could not start, because the scenario was invalid or too large.
    pub refused: u64,
    /// In how many of the runs the program or a property had an error.
    pub errors: u64,
    /// How many of the runs ended at each limit, by its code.
    pub limits: BTreeMap<String, u64>,
    /// The share of runs with each verdict on each property, keyed by names such as
    /// `agreement_held`; see [`Share::share_names`]. Shares of zero are omitted.
    pub verdicts: BTreeMap<String, Share>,
    /// The distribution of rounds, over the runs that met all liveness properties.
    pub rounds: Summary,
    /// The distribution of the number of messages sent.
    pub messages: Summary,
    /// For each measure that is a quantity, its distribution over the runs that have it.
    pub measures: BTreeMap<String, Summary>,
    /// For each measure that identifies one of the run's values, such as the `winner` of a vote:
    /// the number of runs for each letter.
    pub values: BTreeMap<&'static str, BTreeMap<&'static str, u64>>,
}

/// The share of runs in which a property has a given verdict, among those in which it is not
/// vacuous, with a 95 % Wilson confidence interval (Wilson 1927).
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Share {
    /// The number of runs with this verdict.
    #[cfg_attr(feature = "types", ts(type = "number"))]
    pub count: u64,
    /// In how many runs the property is not vacuous.
    #[cfg_attr(feature = "types", ts(type = "number"))]
    pub of: u64,
    /// The ratio `count / of`, from 0 to 1.
    pub share: f64,
    /// The lower bound of the 95 % confidence interval.
    pub low: f64,
    /// The upper bound of the 95 % confidence interval.
    pub high: f64,
}

/// The distribution of an integer, such as the number of rounds, over many runs. A percentile such
/// as `p90` is the smallest value that at least that share of the runs does not exceed.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Summary {
    /// How many values there are.
    pub n: u64,
    /// The mean; `None` without values.
    pub mean: Option<f64>,
    /// The median.
    pub p50: Option<u64>,
    /// The 90th percentile.
    pub p90: Option<u64>,
    /// The 99th percentile.
    pub p99: Option<u64>,
    /// The maximum.
    pub max: Option<u64>,
    /// How often each value occurred.
    pub histogram: BTreeMap<u64, u64>,
}

/// The 97.5 % point of the normal distribution.
pub(crate) const Z_SCORE_95: f64 = 1.959_963_984_540_054;

/// The verdicts for which a sweep's table reports the share of runs. Runs in which the property is
/// vacuous are left out of these shares.
const REPORTED_VERDICTS: [Verdict; 3] = [Verdict::Held, Verdict::Violated, Verdict::Open];

impl Row {
    /// Summarises the accumulated results of the cell with this `index` in `grid`.
    pub fn new(grid: &Grid, index: usize, sums: &Sums) -> Self {
        let is_value =
            |name: &str| all_measures(grid.registry).any(|it| it.name == name && it.is_value());
        let cell = grid.cell(index);
        let outcomes = Vec::from_iter(sums.outcomes.iter().map(|(it, &(count, _))| (&**it, count)));
        Self {
            scenario: cell.text().into(),
            cell: cell.values.into_iter().collect(),
            chart: grid.shown.as_ref().map(|shown| shown.estimate(&outcomes)),
            runs: sums.runs,
            refused: sums.refused,
            errors: sums.errors,
            limits: sums.limits.clone(),
            verdicts: Share::by_verdict(sums),
            rounds: Summary::of(&sums.rounds),
            messages: Summary::of(&sums.messages),
            measures: (sums.measures.iter())
                .filter(|(name, _)| !is_value(name))
                .map(|(name, histogram)| (name.clone(), Summary::of(histogram)))
                .collect(),
            values: histograms(grid, sums)
                .filter_map(|(measure, histogram)| by_letter(measure, histogram))
                .collect(),
        }
    }

    /// The share with this name, such as `agreement_held`. Unlike `verdicts`, this also gives
    /// shares that are 0.
    pub fn share(&self, name: &str) -> Share {
        let property = name.rsplit_once('_').map_or(name, |(property, _)| property);
        let count = |name: &str| self.verdicts.get(name).map_or(0, |share| share.count);
        let of = Share::share_names(property).iter().map(|name| count(name)).sum();
        Share::with_interval(count(name), of)
    }

    /// The distribution of the rounds, the messages or a measure; `None` for a measure that no run
    /// has.
    pub fn summary(&self, name: &str) -> Option<&Summary> {
        match name {
            "rounds" => Some(&self.rounds),
            "messages" => Some(&self.messages),
            _ => self.measures.get(name),
        }
    }
}

impl Share {
    /// The names of a property's shares: `NAME_held`, `NAME_violated` and `NAME_open`.
    pub fn share_names(property: &str) -> [String; 3] {
        REPORTED_VERDICTS.map(|verdict| format!("{property}_{}", verdict.name()))
    }

    /// Computes the share of runs for each property and verdict from the totals in `sums`, keyed by
    /// names such as `agreement_held`. Shares of zero are omitted.
    fn by_verdict(sums: &Sums) -> BTreeMap<String, Self> {
        let shares = sums.verdicts.iter().flat_map(|(property, counts)| {
            let counts = REPORTED_VERDICTS.map(|verdict| counts[verdict as usize]);
            let shares = counts.map(|count| Self::with_interval(count, counts.iter().sum()));
            Self::share_names(property).into_iter().zip(shares)
        });
        shares.filter(|(_, share)| share.count > 0).collect()
    }

    /// The share of `count` runs among `of`, with its 95 % confidence interval.
    pub fn with_interval(count: u64, of: u64) -> Self {
        let n = of as f64;
        let share = count as f64 / of as f64;
        let centre = share + Z_SCORE_95 * Z_SCORE_95 / (2.0 * n);
        let variance = share * (1.0 - share) / n;
        let margin = Z_SCORE_95 * (variance + Z_SCORE_95 * Z_SCORE_95 / (4.0 * n * n)).sqrt();
        let denominator = 1.0 + Z_SCORE_95 * Z_SCORE_95 / n;
        let low = if count == 0 { 0.0 } else { (centre - margin) / denominator };
        let high = if count == of { 1.0 } else { (centre + margin) / denominator };
        Self { count, of, share, low, high }
    }
}

impl Summary {
    fn of(histogram: &Histogram) -> Self {
        let n: u64 = histogram.values().sum();
        let sum: u128 =
            histogram.iter().map(|(&value, &count)| u128::from(value) * u128::from(count)).sum();
        let quantile = |per_cent: u64| {
            let rank = (u128::from(n) * u128::from(per_cent)).div_ceil(100) as u64;
            let mut below = 0;
            histogram.iter().find_map(|(&value, &count)| {
                below += count;
                (below >= rank).then_some(value)
            })
        };
        Self {
            n,
            mean: (n > 0).then(|| sum as f64 / n as f64),
            p50: quantile(50),
            p90: quantile(90),
            p99: quantile(99),
            max: histogram.keys().next_back().copied(),
            histogram: histogram.clone(),
        }
    }
}

/// The measures that some run has, with their histograms.
fn histograms<'a>(
    grid: &Grid,
    sums: &'a Sums,
) -> impl Iterator<Item = (&'static Measure, &'a Histogram)> {
    all_measures(grid.registry)
        .filter_map(|measure| Some((measure, sums.measures.get(measure.name)?)))
}

/// If `measure` identifies one of the run's values, such as a vote's winner, returns its name and
/// its histogram keyed by the value's letter. Returns `None` for a measure that is a quantity.
fn by_letter(
    measure: &Measure,
    histogram: &Histogram,
) -> Option<(&'static str, BTreeMap<&'static str, u64>)> {
    let counts = histogram.iter().map(|(&number, &count)| Some((measure.letter(number)?, count)));
    Some((measure.name, counts.collect::<Option<_>>()?))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn wilsons_interval_is_the_textbooks() {
        let share = Share::with_interval(7, 10);
        assert!((share.low - 0.396_8).abs() < 1e-4 && (share.high - 0.892_2).abs() < 1e-4);
        assert_eq!(
            (Share::with_interval(0, 10).low, Share::with_interval(10, 10).high),
            (0.0, 1.0)
        );
    }

    #[test]
    fn quantiles_are_values_that_occurred() {
        let summary = Summary::of(&BTreeMap::from([(1, 50), (2, 40), (7, 9), (30, 1)]));
        let quantiles = (summary.p50, summary.p90, summary.p99, summary.max);
        assert_eq!(quantiles, (Some(1), Some(2), Some(7), Some(30)));
        assert_eq!(summary.mean, Some(2.23));
        assert_eq!(Summary::of(&BTreeMap::new()).p50, None);
    }
}
