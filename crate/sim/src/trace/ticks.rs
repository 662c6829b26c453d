//! A column of ticks that uses four bytes per tick where possible. The first tick that does not fit
//! adds a second column for the upper 32 bits. With eight bytes per tick from the start, a run with
//! a million messages would not fit into the page's memory.

use super::columns::append;
use crate::Tick;

/// A compact vector of ticks. [`Tick::MAX`] means "never", and is stored in four bytes too.
#[derive(Clone, Debug, Default)]
pub struct Ticks {
    low: Vec<u32>,
    /// The upper 32 bits of each tick. Stays empty as long as every tick fits into `low`.
    high: Vec<u32>,
}

impl Ticks {
    /// The number of ticks in the column.
    pub fn len(&self) -> usize {
        self.low.len()
    }

    /// Whether the column has no ticks.
    pub fn is_empty(&self) -> bool {
        self.low.is_empty()
    }

    /// The tick in row `index`.
    ///
    /// # Panics
    ///
    /// If `index` is out of bounds.
    pub fn at(&self, index: usize) -> Tick {
        let low = self.low[index];
        match self.high.get(index) {
            Some(&high) => Tick::from(high) << 32 | Tick::from(low),
            None if low == u32::MAX => Tick::MAX,
            None => Tick::from(low),
        }
    }

    /// Iterates over all ticks in row order.
    pub fn iter(&self) -> impl Iterator<Item = Tick> {
        (0..self.len()).map(|index| self.at(index))
    }

    /// The index of the first tick for which `is_before` is false. The ticks must be ascending.
    pub fn partition_point(&self, is_before: impl Fn(Tick) -> bool) -> usize {
        let mut low = 0;
        let mut high = self.len();
        while low < high {
            let middle = low + (high - low) / 2;
            if is_before(self.at(middle)) { low = middle + 1 } else { high = middle }
        }
        low
    }

    pub(super) fn reserve_exact(&mut self, count: usize) {
        self.low.reserve_exact(count);
    }

    /// Appends a tick.
    #[inline]
    pub fn push(&mut self, tick: Tick) {
        append(&mut self.low, 0);
        if !self.high.is_empty() {
            append(&mut self.high, 0);
        }
        self.set(self.low.len() - 1, tick);
    }

    #[inline]
    pub(super) fn set(&mut self, index: usize, tick: Tick) {
        let fits = tick < Tick::from(u32::MAX) || tick == Tick::MAX;
        if !fits && self.high.is_empty() {
            let high_bits = |&low: &u32| if low == u32::MAX { u32::MAX } else { 0 };
            self.high = self.low.iter().map(high_bits).collect();
        }
        self.low[index] = tick as u32;
        if let Some(high) = self.high.get_mut(index) {
            *high = (tick >> 32) as u32;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::Ticks;

    fn column(all: &[u64]) -> Ticks {
        let mut ticks = Ticks::default();
        for &tick in all {
            ticks.push(tick);
        }
        ticks
    }

    #[test]
    fn ticks_of_any_size_come_back() {
        let wide = u64::from(u32::MAX);
        for all in [vec![0, 7, u64::MAX], vec![1, u64::MAX, wide, 3, wide + 5], vec![wide - 1]] {
            let mut ticks = column(&all);
            assert_eq!(ticks.iter().collect::<Vec<_>>(), all);
            ticks.set(0, wide << 8);
            assert_eq!(ticks.iter().skip(1).collect::<Vec<_>>(), all[1..]);
            assert_eq!(ticks.at(0), wide << 8);
        }
    }

    #[test]
    fn the_first_later_tick_is_found() {
        let ticks = column(&[1, 3, 3, 9]);
        assert_eq!([0, 3, 9].map(|t| ticks.partition_point(|tick| tick <= t)), [0, 3, 4]);
    }
}
