//! Bit-sliced counters: one small counter for each general, stored in a few sets. Set d holds binary
//! digit d of every counter, so adding one set increments 64 counters with each machine word.

use super::id_set::IdSet;
use bivouac_sim::NodeId;

/// 64 × `W` counters of `P` bits each, with the set of the least significant bits first.
#[derive(Clone, Copy, Debug)]
pub(super) struct BitCounters<const W: usize, const P: usize>([IdSet<W>; P]);

impl<const W: usize, const P: usize> BitCounters<W, P> {
    /// The threshold at which a counter's top bit is set. Such a counter is called full.
    const FULL_THRESHOLD: u64 = 1 << (P - 1);

    /// Creates counters that all have the value `count`.
    pub(super) fn splat(count: u64) -> Self {
        Self(std::array::from_fn(|digit| IdSet::ALL.only_if(count >> digit & 1 == 1)))
    }

    /// Creates counters whose top bit becomes set after `threshold` increments. Fewer than
    /// `FULL_THRESHOLD` further increments may follow, or the counters overflow.
    pub(super) fn with_threshold(threshold: u32) -> Self {
        Self::splat(Self::FULL_THRESHOLD - u64::from(threshold).min(Self::FULL_THRESHOLD))
    }

    /// Adds one to the counters in the mask.
    #[inline]
    pub(super) fn add(&mut self, mask: IdSet<W>) {
        let mut carry = mask;
        for digit in &mut self.0 {
            (*digit, carry) = (*digit ^ carry, *digit & carry);
        }
    }

    /// Adds one to the counters in `mask`, like [`Self::add`], but stops as soon as no counter
    /// carries into the next bit. That is faster for wide counters.
    #[inline]
    pub(super) fn add_sparse(&mut self, mask: IdSet<W>) {
        let mut carry = mask;
        for digit in &mut self.0 {
            if carry.is_empty() {
                return;
            }
            (*digit, carry) = (*digit ^ carry, *digit & carry);
        }
    }

    /// The mask of the counters that are full, which means that they have reached `FULL_THRESHOLD`.
    #[inline]
    pub(super) fn full_mask(&self) -> IdSet<W> {
        self.0[P - 1]
    }

    /// The mask of the counters that have not reached `FULL_THRESHOLD`, but could reach it with
    /// `votes` more increments.
    #[inline]
    pub(super) fn can_still_fill(&self, votes: u32) -> IdSet<W> {
        self.at_least(Self::FULL_THRESHOLD as u32 - votes) - self.full_mask()
    }

    /// The mask of the counters whose value is at least `threshold`, which must fit into `P`
    /// bits.
    #[inline]
    fn at_least(&self, threshold: u32) -> IdSet<W> {
        let digits = self.0.iter().enumerate();
        // Written without a branch, because `threshold` changes from path to path and would be
        // mispredicted.
        digits.fold(IdSet::ALL, |reached, (index, &digit)| {
            (reached & digit) | (reached | digit).only_if(threshold >> index & 1 == 0)
        })
    }

    /// The value of the counter of general `id`, which must fit into so many `digits`.
    pub(super) fn count(&self, id: NodeId, digits: usize) -> u64 {
        let digits = self.0[..digits].iter().enumerate();
        digits.map(|(digit, set)| u64::from(set.contains(id)) << digit).sum()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_counter_counts_its_own_votes() {
        let masks = [0b1011_u128, 0b0110 << 62, u128::MAX, 1 << 127, 0b1010];
        let mut counters = BitCounters::<2, 4>::splat(2);
        for mask in masks {
            counters.add(IdSet::ALL.filter(|id| mask >> id & 1 == 1));
        }
        for id in 0..128 {
            let votes = masks.iter().filter(|&mask| mask >> id & 1 == 1).count() as u64;
            assert_eq!(counters.count(id, 4), 2 + votes);
            assert_eq!(counters.full_mask().contains(id), 2 + votes >= 8);
            for threshold in 0..16 {
                let reached = counters.at_least(threshold).contains(id);
                assert_eq!(reached, 2 + votes >= u64::from(threshold));
            }
        }
    }

    #[test]
    fn a_counter_is_full_after_as_many_votes_as_it_needs() {
        for threshold in 0..=9 {
            let mut counters = BitCounters::<1, 4>::with_threshold(threshold);
            for votes in 0..=7 {
                assert_eq!(
                    counters.full_mask().contains(0),
                    votes >= threshold,
                    "{votes} of {threshold}"
                );
                counters.add(IdSet::of(0));
            }
        }
    }
}
