//! Sets of generals as bit masks.

use bivouac_sim::NodeId;
use std::ops::{BitAnd, BitOr, BitXor, Sub};

/// A set of generals whose ids are below 64 × `W`. Bit i of word w stands for the id 64w + i.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct IdSet<const W: usize>([u64; W]);

impl<const W: usize> IdSet<W> {
    pub(super) const EMPTY: Self = Self([0; W]);
    pub(super) const ALL: Self = Self([u64::MAX; W]);

    /// The set of the ids below `n`.
    pub(super) fn below(n: u32) -> Self {
        let word = |index| !u64::MAX.unbounded_shl(n.saturating_sub(index as u32 * u64::BITS));
        Self(std::array::from_fn(word))
    }

    /// The set that contains only `id`.
    #[inline]
    pub(super) fn of(id: NodeId) -> Self {
        let mut set = Self::EMPTY;
        set.0[Self::word_index(id)] = 1 << (id % u64::BITS);
        set
    }

    /// The remainder changes no valid index, but saves the bounds check.
    #[inline]
    fn word_index(id: NodeId) -> usize {
        (id / u64::BITS) as usize % W
    }

    #[inline]
    pub(super) fn contains(&self, id: NodeId) -> bool {
        self.0[Self::word_index(id)] >> (id % u64::BITS) & 1 == 1
    }

    #[inline]
    pub(super) fn is_empty(&self) -> bool {
        *self == Self::EMPTY
    }

    #[inline]
    pub(super) fn len(&self) -> u32 {
        self.0.iter().map(|word| word.count_ones()).sum()
    }

    /// The lowest id in the set.
    #[inline]
    pub(super) fn first(&self) -> Option<NodeId> {
        let index = self.0.iter().position(|&word| word != 0)?;
        Some(index as u32 * u64::BITS + self.0[index].trailing_zeros())
    }

    /// Returns this set if `condition` holds, and otherwise the empty set. It uses a bit mask, because
    /// a branch would be slower.
    #[inline]
    pub(super) fn only_if(self, condition: bool) -> Self {
        self & Self([u64::from(condition).wrapping_neg(); W])
    }

    /// The members for which `is_kept` is true.
    #[inline]
    pub(super) fn filter(mut self, mut is_kept: impl FnMut(NodeId) -> bool) -> Self {
        for (index, word) in (0..).zip(&mut self.0) {
            let mut left = std::mem::take(word);
            while left != 0 {
                let bit = left.trailing_zeros();
                left &= left - 1;
                *word |= u64::from(is_kept(index * u64::BITS + bit)) << bit;
            }
        }
        self
    }
}

/// Implements an operator of sets word by word.
macro_rules! operator {
    ($name:ident, $method:ident, $combine:expr) => {
        impl<const W: usize> $name for IdSet<W> {
            type Output = Self;

            #[inline]
            fn $method(mut self, other: Self) -> Self {
                for index in 0..W {
                    self.0[index] = $combine(self.0[index], other.0[index]);
                }
                self
            }
        }
    };
}

operator!(BitAnd, bitand, u64::bitand);
operator!(BitOr, bitor, u64::bitor);
operator!(BitXor, bitxor, u64::bitxor);
operator!(Sub, sub, |one: u64, other: u64| one & !other);
