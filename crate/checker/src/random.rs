//! The random choices of the checker's search. All of them derive from the search's seed.

use bivouac_sim::rng::{Draws, Purpose, below};

/// The independent sequences of random numbers from which the checker builds a run. An additional
/// draw from one of them does not change the others.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Stream {
    Inputs,
    Faults,
    /// The crashes that are planned before the run begins.
    Crashes,
    /// Chooses the earlier run, and the moment in it, from which this run branches off.
    Parent,
    Fork,
    Length,
    Cut,
}

/// A stream of choices. Probabilities are in per cent.
#[derive(Clone, Debug)]
pub(crate) struct Random(Draws);

impl Random {
    /// Creates a sequence of random choices. The same `seed` and `counters` always give the same
    /// sequence.
    pub(crate) fn new(seed: u64, counters: &[u64]) -> Self {
        Self(Draws::new(seed, Purpose::SEARCH, counters))
    }

    /// Creates the sequence of random choices for one purpose (`stream`) in run number `run` of the
    /// search with this `seed`.
    pub(crate) fn of_run(seed: u64, run: u32, stream: Stream) -> Self {
        Self::new(seed, &[run.into(), stream as u64])
    }

    pub(crate) fn below(&mut self, limit: u64) -> u64 {
        below(limit, self.0.next_u64())
    }

    pub(crate) fn index(&mut self, length: usize) -> usize {
        self.below(length as u64) as usize
    }

    pub(crate) fn chance(&mut self, percent: u64) -> bool {
        percent > 0 && self.below(100) < percent
    }

    /// A fair coin.
    pub(crate) fn toss_coin(&mut self) -> bool {
        self.chance(50)
    }

    /// Draws an entry of `table` uniformly. To make a value more likely, a table repeats it.
    pub(crate) fn one_of<T: Clone>(&mut self, table: &[T]) -> T {
        table[self.index(table.len())].clone()
    }

    pub(crate) fn shuffled<T>(&mut self, mut all: Vec<T>) -> Vec<T> {
        all.sort_by_cached_key(|_| self.0.next_u64());
        all
    }
}
