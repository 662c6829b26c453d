//! Bit-sliced counters: 64 small counters stored in a few words. Word d holds binary digit d of
//! every counter, so adding one mask increments up to 64 counters at once.

/// 64 counters of `P` bits each, with the word of the least significant bits first.
#[derive(Clone, Copy, Debug)]
pub(super) struct BitCounters<const P: usize>([u64; P]);

impl<const P: usize> BitCounters<P> {
    /// The threshold at which a counter's top bit is set. Such a counter is called full.
    const FULL_THRESHOLD: u64 = 1 << (P - 1);

    /// Creates counters that all have the value `count`.
    pub(super) fn splat(count: u64) -> Self {
        Self(std::array::from_fn(|digit| (count >> digit & 1).wrapping_neg()))
    }

    /// Creates counters whose top bit becomes set after `threshold` increments. At most `HALF - 1`
    /// further increments may follow, or the counters overflow.
    pub(super) fn with_threshold(threshold: u32) -> Self {
        Self::splat(Self::FULL_THRESHOLD - u64::from(threshold).min(Self::FULL_THRESHOLD))
    }

    /// Adds one to the counters in the mask.
    #[inline]
    pub(super) fn add(&mut self, mask: u64) {
        let mut carry = mask;
        for digit in &mut self.0 {
            (*digit, carry) = (*digit ^ carry, *digit & carry);
        }
    }

    /// Adds one to the counters in `mask`, like [`Self::add`], but stops as soon as no counter
    /// carries into the next bit. That is faster for wide counters.
    #[inline]
    pub(super) fn add_sparse(&mut self, mask: u64) {
        let mut carry = mask;
        for digit in &mut self.0 {
            if carry == 0 {
                return;
            }
            (*digit, carry) = (*digit ^ carry, *digit & carry);
        }
    }

    /// The mask of the counters that are full, which means that they have reached `FULL_THRESHOLD`.
    #[inline]
    pub(super) fn full_mask(&self) -> u64 {
        self.0[P - 1]
    }

    /// The mask of the counters that have not reached `FULL_THRESHOLD`, but could reach it with
    /// `votes` more increments.
    #[inline]
    pub(super) fn can_still_fill(&self, votes: u32) -> u64 {
        self.at_least(Self::FULL_THRESHOLD as u32 - votes) & !self.full_mask()
    }

    /// The mask of the counters whose value is at least `threshold`, which must be below `2 *
    /// HALF`.
    #[inline]
    fn at_least(&self, threshold: u32) -> u64 {
        let digits = self.0.iter().enumerate();
        // Written without a branch, because `threshold` changes from path to path and would be
        // mispredicted.
        digits.fold(u64::MAX, |reached, (index, digit)| {
            let zero = u64::from(threshold >> index & 1).wrapping_sub(1);
            (reached & digit) | ((reached | digit) & zero)
        })
    }

    /// The value of one counter.
    pub(super) fn count(&self, index: u32) -> u64 {
        let digits = self.0.iter().enumerate();
        digits.map(|(digit, word)| (word >> index & 1) << digit).sum()
    }
}

/// The indices of the bits that are set, ascending.
pub(super) fn set_bits(mut mask: u64) -> impl Iterator<Item = u32> {
    std::iter::from_fn(move || {
        let index = (mask != 0).then(|| mask.trailing_zeros())?;
        mask &= mask - 1;
        Some(index)
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_counter_counts_its_own_votes() {
        let masks = [0b1011_u64, 0b0110, u64::MAX, 1 << 63, 0b1010];
        let mut counters = BitCounters::<4>::splat(2);
        for mask in masks {
            counters.add(mask);
        }
        for index in 0..64 {
            let votes = masks.iter().filter(|&mask| mask >> index & 1 == 1).count() as u64;
            assert_eq!(counters.count(index), 2 + votes);
            assert_eq!(counters.full_mask() >> index & 1 == 1, 2 + votes >= 8);
            for threshold in 0..16 {
                let reached = counters.at_least(threshold) >> index & 1 == 1;
                assert_eq!(reached, 2 + votes >= u64::from(threshold));
            }
        }
        assert_eq!(set_bits(0b1001_0010).collect::<Vec<_>>(), [1, 4, 7]);
    }

    #[test]
    fn a_counter_is_full_after_as_many_votes_as_it_needs() {
        for threshold in 0..=9 {
            let mut counters = BitCounters::<4>::with_threshold(threshold);
            for votes in 0..=7 {
                assert_eq!(
                    counters.full_mask() & 1 == 1,
                    votes >= threshold,
                    "{votes} of {threshold}"
                );
                counters.add(1);
            }
        }
    }
}
