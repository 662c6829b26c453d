//! Runs of one scenario with many seeds, and their results: shares and histograms, each with the
//! seed of the first run that shows it. Parts can be added in any order.

use super::grid::{Block, Grid};
use super::results;
use super::sums::{ByVerdict, Histogram, Sums, entry, numbers};
use super::table::{self, SHARED, Share};
use bivouac_protocols::protocol::Scenario;
use bivouac_protocols::protocol::conditions::conditions_hold;
use bivouac_protocols::protocol::run_result::RunResult;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::ops::Range;

/// The most bars of a histogram.
const BARS_MAX: u64 = 12;

/// Some runs: their sums, and which was the first of each kind.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Sample {
    sums: Sums,
    firsts: Firsts,
}

/// The number of the first run with each verdict of a property, and with each value of a measure.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Firsts {
    verdicts: BTreeMap<String, ByVerdict<Option<u64>>>,
    values: BTreeMap<String, BTreeMap<u64, u64>>,
}

/// The results of the runs of a cell.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Outcome {
    /// The scenario, without the seeds of its runs.
    pub scenario: String,
    /// How many runs there were.
    #[cfg_attr(feature = "types", ts(type = "number"))]
    pub runs: u64,
    /// How many runs were not possible: the scenario is not valid, or too large.
    #[cfg_attr(feature = "types", ts(type = "number"))]
    pub refused: u64,
    /// In how many of the runs the program or a property had an error.
    #[cfg_attr(feature = "types", ts(type = "number"))]
    pub errors: u64,
    /// Whether the conditions hold under which the algorithm has its properties; `None` where none
    /// is known.
    pub bound: Option<bool>,
    /// The shares that are not 0: `NAME_held`, `NAME_violated` and `NAME_open` for each property.
    pub verdicts: BTreeMap<String, Share>,
    /// The seed of the first run of each share, and with an `error`, as text.
    pub seeds: BTreeMap<String, String>,
    /// The distributions of the rounds, the messages and each further measure.
    pub distributions: BTreeMap<String, Distribution>,
}

/// The distribution of a whole number, in few bars. A quantile is the least value that at least so
/// many runs do not exceed.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Distribution {
    /// How many runs have it.
    #[cfg_attr(feature = "types", ts(type = "number"))]
    pub n: u64,
    /// All values together.
    #[cfg_attr(feature = "types", ts(type = "number"))]
    pub sum: u64,
    /// The mean.
    pub mean: Option<f64>,
    /// The median.
    #[cfg_attr(feature = "types", ts(type = "number | null"))]
    pub p50: Option<u64>,
    /// Nine in ten do not exceed it.
    #[cfg_attr(feature = "types", ts(type = "number | null"))]
    pub p90: Option<u64>,
    /// The greatest.
    #[cfg_attr(feature = "types", ts(type = "number | null"))]
    pub max: Option<u64>,
    /// The bars, from the least value to the greatest; those between may be empty.
    pub bins: Vec<Bin>,
}

/// A bar of a histogram.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Bin {
    /// The least value that it counts.
    #[cfg_attr(feature = "types", ts(type = "number"))]
    pub from: u64,
    /// The greatest.
    #[cfg_attr(feature = "types", ts(type = "number"))]
    pub to: u64,
    /// How many runs.
    #[cfg_attr(feature = "types", ts(type = "number"))]
    pub count: u64,
    /// The seed of the first of them, as text.
    pub seed: Option<String>,
}

/// Runs a scenario with the seeds of these numbers.
pub fn sample(scenario: &str, seeds: Range<u64>) -> Sample {
    let grid = cell_of(scenario);
    let block = Block { cell: 0, seeds };
    let results = results(&grid, &block);
    let mut firsts = Firsts::default();
    for (index, result) in block.seeds.clone().zip(&results) {
        if let Some(result) = result {
            firsts.note(index, result);
        }
    }
    Sample { sums: Sums::of(block.seeds.start, &results), firsts }
}

/// A grid of one cell. It has a seed for every number, however many runs there are.
fn cell_of(scenario: &str) -> Grid {
    Grid::new(scenario, &[], 1).expect("a grid of one cell")
}

/// The results of all samples of a scenario. Their order does not matter.
pub fn outcome(scenario: &str, samples: &[Sample]) -> Outcome {
    let mut whole = Sample::default();
    for sample in samples {
        whole.merge(sample);
    }
    let Sample { sums, firsts } = whole;
    let grid = cell_of(scenario);
    let cell = &grid.cells()[0];
    let seed = |index: u64| grid.seed(cell, index).to_string();
    let measures = sums.measures.iter().map(|(name, histogram)| (name.as_str(), histogram));
    let fixed = [("rounds", &sums.rounds), ("messages", &sums.messages)];
    let summary = |(name, histogram): (&str, &Histogram)| {
        let first = |value| firsts.values.get(name)?.get(&value).copied();
        (name.to_string(), Distribution::of(histogram, first, seed))
    };
    let of_shares = firsts.verdicts.iter().flat_map(|(property, firsts)| {
        Share::names(property).into_iter().zip(SHARED.map(|verdict| firsts[verdict as usize]))
    });
    let seeds = of_shares.chain([("error".into(), sums.first_error)]);
    Outcome {
        scenario: cell.text().into(),
        runs: sums.runs,
        refused: sums.refused,
        errors: sums.errors,
        bound: bound(cell.text()),
        verdicts: Share::all(&sums),
        seeds: seeds.filter_map(|(name, first)| Some((name, seed(first?)))).collect(),
        distributions: fixed.into_iter().chain(measures).map(summary).collect(),
    }
}

/// Whether the conditions hold, where there are any.
fn bound(text: &str) -> Option<bool> {
    conditions_hold(&Scenario::parse(text).ok()?)
}

impl Sample {
    fn merge(&mut self, other: &Self) {
        self.sums.merge(&other.sums);
        for (name, firsts) in &other.firsts.verdicts {
            for (mine, &first) in entry(&mut self.firsts.verdicts, name).iter_mut().zip(firsts) {
                *mine = mine.iter().copied().chain(first).min();
            }
        }
        for (name, values) in &other.firsts.values {
            let mine = entry(&mut self.firsts.values, name);
            for (&value, &first) in values {
                mine.entry(value).and_modify(|mine| *mine = first.min(*mine)).or_insert(first);
            }
        }
    }
}

impl Firsts {
    /// Notes a run. Runs come in the order of their numbers.
    fn note(&mut self, index: u64, result: &RunResult) {
        for (name, verdict) in &result.verdict.0 {
            entry(&mut self.verdicts, name)[*verdict as usize].get_or_insert(index);
        }
        for (name, value) in numbers(result) {
            entry(&mut self.values, name).entry(value).or_insert(index);
        }
    }
}

impl Distribution {
    fn of(
        histogram: &Histogram,
        first: impl Fn(u64) -> Option<u64>,
        seed: impl Fn(u64) -> String,
    ) -> Self {
        let whole = table::Summary::of(histogram);
        let least = histogram.keys().next().copied().unwrap_or(0);
        let range = whole.max.map_or(0, |max| (max - least).saturating_add(1));
        let width = range.div_ceil(BARS_MAX).max(1);
        let bin = |index: u64| {
            let from = least + index * width;
            let to = from.saturating_add(width - 1);
            let firsts = histogram.range(from..=to).filter_map(|(&value, _)| first(value));
            Bin {
                from,
                to,
                count: histogram.range(from..=to).map(|(_, count)| count).sum(),
                seed: firsts.min().map(&seed),
            }
        };
        Self {
            n: whole.n,
            sum: histogram.iter().fold(0, |sum, (value, count)| {
                u64::saturating_add(sum, value.saturating_mul(*count))
            }),
            mean: whole.mean,
            p50: whole.p50,
            p90: whole.p90,
            max: whole.max,
            bins: (0..range.div_ceil(width)).map(bin).collect(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const VOTE: &str = "v=2&alg=ben-or&n=6&t=1&strategy=random&seed=7";

    #[test]
    fn the_result_does_not_depend_on_the_size_and_order_of_the_parts() {
        let whole = outcome(VOTE, &[sample(VOTE, 0..40)]);
        let mut parts: Vec<Sample> = (0..8).map(|k| sample(VOTE, 5 * k..5 * k + 5)).collect();
        parts.reverse();
        assert_eq!(outcome(VOTE, &parts), whole);
        assert_eq!(whole.runs, 40);
    }

    /// The seed that a bar names runs for as many rounds as the bar counts.
    #[test]
    fn the_seed_of_a_bar_belongs_to_a_run_that_it_counts() {
        let whole = outcome(VOTE, &[sample(VOTE, 0..60)]);
        let rounds = &whole.distributions["rounds"];
        assert_eq!(rounds.bins.iter().map(|bin| bin.count).sum::<u64>(), rounds.n);
        for bin in rounds.bins.iter().filter(|bin| bin.count > 0) {
            let seed = bin.seed.as_ref().expect("a run of the bar");
            let scenario = Scenario::parse(&format!("{}&seed={seed}", whole.scenario));
            let results = RunResult::of(scenario.expect("a valid scenario")).expect("a run");
            assert!((bin.from..=bin.to).contains(&u64::from(results.rounds)), "{bin:?}");
        }
    }

    #[test]
    fn many_values_share_few_bars() {
        let histogram: Histogram = (0..1_000).map(|value| (value * 3, 1)).collect();
        let summary = Distribution::of(&histogram, Some, |index| index.to_string());
        assert!(summary.bins.len() as u64 <= BARS_MAX);
        assert_eq!(summary.bins.iter().map(|bin| bin.count).sum::<u64>(), 1_000);
        assert_eq!(summary.bins[0].seed.as_deref(), Some("0"));
    }

    #[test]
    fn an_invalid_scenario_is_refused_and_the_bound_is_given_if_there_is_one() {
        let none = outcome("v=2&alg=om&n=3&t=4", &[sample("v=2&alg=om&n=3&t=4", 0..5)]);
        assert_eq!((none.runs, none.refused, none.bound), (0, 5, None));
        assert_eq!(outcome("v=2&alg=om&n=4&t=1", &[]).bound, Some(true));
        assert_eq!(outcome("v=2&alg=om&n=3&t=1", &[]).bound, Some(false));
        assert_eq!(outcome("v=2&alg=majority&n=5", &[]).bound, None);
    }
}
