//! Accumulates the results of a sweep's runs for one combination of settings. All totals are
//! integers, so they do not depend on the order in which runs are added.

use crate::grid::Grid;
use crate::sample::charted_result;
use bivouac_protocol::monitor::Verdict;
use bivouac_protocol::run_result::RunResult;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// How often each whole number occurred.
pub(crate) type Histogram = BTreeMap<u64, u64>;

/// An array with one entry per verdict, in the order of [`Verdict::ALL`].
type ByVerdict<T> = [T; Verdict::ALL.len()];

/// The accumulated results of some of a sweep's runs, all with the same combination of settings.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Sums {
    /// How many runs there were.
    pub runs: u64,
    /// How many runs were not possible: the scenario is not valid, or too large.
    pub refused: u64,
    /// The number of runs in which the program or a property had an error. Such runs count towards
    /// `verdicts`, but not towards rounds, messages or measures.
    pub errors: u64,
    /// The run number of the first run with an error.
    pub first_error: Option<u64>,
    /// How many of the runs ended at each limit, by its code.
    pub limits: BTreeMap<String, u64>,
    /// For each property, how many runs had each verdict.
    pub verdicts: BTreeMap<String, ByVerdict<u64>>,
    /// The histogram of rounds, over the runs that met all liveness properties.
    pub rounds: Histogram,
    /// The histogram of the number of messages sent.
    pub messages: Histogram,
    /// For each measure, its histogram over the runs that have it.
    pub measures: BTreeMap<String, Histogram>,
    /// If the sweep has a chart: for each charted result, how many runs have it, and the number of
    /// the first.
    pub outcomes: BTreeMap<String, (u64, u64)>,
}

impl Sums {
    /// Accumulates the `results` of consecutive runs, where `first` is the number of the first run.
    pub fn of(grid: &Grid, first: u64, results: &[Option<RunResult>]) -> Self {
        let mut sums = Self::default();
        for (index, result) in (first..).zip(results) {
            sums.add(grid, index, result.as_ref());
        }
        sums
    }

    /// Adds the result of the run numbered `index`. `None` means that the run was invalid or too
    /// large.
    pub(crate) fn add(&mut self, grid: &Grid, index: u64, result: Option<&RunResult>) {
        let Some(result) = result else {
            self.refused += 1;
            return;
        };
        self.runs += 1;
        if let Some(shown) = &grid.shown {
            let outcome = charted_result(grid.registry, result, &shown.fact);
            self.outcomes.entry(outcome).or_insert((0, index)).0 += 1;
        }
        for (name, verdict) in &result.verdict.0 {
            entry_or_default(&mut self.verdicts, name)[*verdict as usize] += 1;
        }
        if let Some(limit) = result.limit {
            *entry_or_default(&mut self.limits, limit.code()) += 1;
        }
        if result.error.is_some() {
            self.errors += 1;
            self.first_error.get_or_insert(index);
        }
        for (name, value) in histogram_numbers(result) {
            let histogram = match name {
                "rounds" => &mut self.rounds,
                "messages" => &mut self.messages,
                _ => entry_or_default(&mut self.measures, name),
            };
            *histogram.entry(value).or_default() += 1;
        }
    }

    /// Adds the totals in `other`, which come from further runs with the same settings.
    pub fn merge(&mut self, other: &Self) {
        self.runs += other.runs;
        self.refused += other.refused;
        self.errors += other.errors;
        self.first_error = self.first_error.into_iter().chain(other.first_error).min();
        for (code, count) in &other.limits {
            *entry_or_default(&mut self.limits, code) += count;
        }
        for (name, counts) in &other.verdicts {
            for (sum, count) in entry_or_default(&mut self.verdicts, name).iter_mut().zip(counts) {
                *sum += count;
            }
        }
        for (outcome, &(count, first)) in &other.outcomes {
            let sum = self.outcomes.entry(outcome.clone()).or_insert((0, first));
            *sum = (sum.0 + count, sum.1.min(first));
        }
        add_all(&mut self.rounds, &other.rounds);
        add_all(&mut self.messages, &other.messages);
        for (name, histogram) in &other.measures {
            add_all(entry_or_default(&mut self.measures, name), histogram);
        }
    }
}

/// The named numbers of a run that go into a sweep's histograms: its rounds (if it terminated), its
/// messages and its measures. A run with an error has none.
fn histogram_numbers(result: &RunResult) -> impl Iterator<Item = (&str, u64)> {
    let rounds = result.terminated.then_some(("rounds", result.rounds.into()));
    let measures = result.measures.iter().map(|(name, &value)| (&**name, value));
    let all = rounds.into_iter().chain([("messages", result.sent)]).chain(measures);
    all.filter(move |_| result.error.is_none())
}

/// Returns the entry for `name`, inserting a default if needed. Unlike `BTreeMap::entry`, this
/// allocates the key only for a new entry, which matters because few names are used very often.
fn entry_or_default<'a, V: Default>(map: &'a mut BTreeMap<String, V>, name: &str) -> &'a mut V {
    if !map.contains_key(name) {
        map.insert(name.into(), V::default());
    }
    map.get_mut(name).expect("it was inserted above")
}

fn add_all(sums: &mut Histogram, others: &Histogram) {
    for (&value, count) in others {
        *sums.entry(value).or_default() += count;
    }
}
