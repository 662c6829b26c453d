//! The quantity that a chart shows, and its estimate from the runs of one point.

use crate::sample::ERROR_PLACEHOLDER;
use crate::table::{Share, Z_SCORE_95};
use bivouac_protocol::monitor::Verdict;
use serde::Serialize;
use std::fmt;

/// What a chart shows: the mean of a number such as `rounds`, or the share of runs with a result
/// such as `agreement=held`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Quantity {
    /// The name of a property, `all` for all properties together, or the name of a number.
    pub fact: String,
    /// The result that is counted. Without one, the quantity is the mean.
    pub marked: Option<String>,
}

/// The value of a [`Quantity`] in one cell of a sweep, with its 95 % confidence interval.
#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize)]
pub struct Estimate {
    /// The share or the mean. `None` if no run has a result, or if some run had an error.
    pub value: Option<f64>,
    /// The lower bound of the interval. A mean has none unless there are five numbers.
    pub low: Option<f64>,
    /// The upper bound of the interval.
    pub high: Option<f64>,
}

/// The distinct results of some runs, each with the number of its runs.
pub(crate) type Counts<'a> = [(&'a str, u64)];

impl Quantity {
    /// Reads a text such as `rounds` or `agreement=held`.
    pub fn read(text: &str) -> Self {
        let (fact, marked) = text.split_once('=').unzip();
        Self { fact: fact.unwrap_or(text).into(), marked: marked.map(Into::into) }
    }

    /// The share of runs with the marked result. Runs with the verdict `vacuous` are not counted,
    /// and neither are runs whose `winner` is still `open`.
    pub(crate) fn share(&self, counts: &Counts) -> Option<Share> {
        let total: u64 = counts.iter().map(|(_, count)| count).sum();
        let unfinished =
            if self.fact == "winner" { count(counts, Verdict::Open.name()) } else { 0 };
        let judged = total - count(counts, Verdict::Vacuous.name()) - unfinished;
        let marked = self.marked.as_ref().filter(|_| judged > 0)?;
        Some(Share::with_interval(count(counts, marked), judged))
    }

    /// The point and the interval that a chart draws for these runs.
    pub(crate) fn estimate(&self, counts: &Counts) -> Estimate {
        let found = if self.marked.is_some() {
            self.share(counts).map(|it| (it.share, Some((it.low, it.high))))
        } else {
            mean_with_interval(counts)
        };
        let (value, interval) = found.filter(|_| count(counts, ERROR_PLACEHOLDER) == 0).unzip();
        let (low, high) = interval.flatten().unzip();
        Estimate { value, low, high }
    }
}

impl fmt::Display for Quantity {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        f.write_str(&self.fact)?;
        self.marked.iter().try_for_each(|marked| write!(f, "={marked}"))
    }
}

fn count(counts: &Counts, wanted: &str) -> u64 {
    counts.iter().find(|(result, _)| *result == wanted).map_or(0, |&(_, count)| count)
}

/// The mean of the results that are numbers, and its 95 % confidence interval.
pub(crate) fn mean_with_interval(counts: &Counts) -> Option<(f64, Option<(f64, f64)>)> {
    let number = |&(result, count): &(&str, u64)| Some((result.parse::<u64>().ok()?, count));
    let numbers: Vec<_> = counts.iter().filter_map(number).collect();
    let sum = |term: &dyn Fn(f64) -> f64| -> f64 {
        numbers.iter().map(|&(value, count)| count as f64 * term(value as f64)).sum()
    };
    let n = Some(sum(&|_| 1.0)).filter(|&n| n > 0.0)?;
    let mean = sum(&|value| value) / n;
    let variance = sum(&|value| (value - mean) * (value - mean)) / (n - 1.0);
    // The 97.5 % point of Student's distribution (Abramowitz and Stegun, 26.7.5), to within 0.3 %.
    let freedom = n - 1.0;
    let student = Z_SCORE_95 + (2.372_3 + (2.822_5 + 2.555_8 / freedom) / freedom) / freedom;
    let margin = student * (variance / n).sqrt();
    Some((mean, (n >= 5.0).then_some((mean - margin, mean + margin))))
}
