//! The set in which the fast evaluation of a vote keeps the nodes that may change.

/// A set of small integers, stored as one bit each.
pub(super) struct BitSet(Vec<u64>);

impl BitSet {
    /// Creates the set of all numbers below `size`.
    pub(super) fn full(size: u32) -> Self {
        let mut set = Self(vec![0; size.div_ceil(u64::BITS) as usize]);
        (0..size).for_each(|number| set.insert(number));
        set
    }

    pub(super) fn insert(&mut self, number: u32) {
        self.insert_if(true, number);
    }

    /// Inserts `number` if `condition` holds. Written without a branch, which the processor would
    /// often mispredict.
    pub(super) fn insert_if(&mut self, condition: bool, number: u32) {
        self.0[(number / u64::BITS) as usize] |= u64::from(condition) << (number % u64::BITS);
    }

    /// Removes `number`, and returns whether it was in the set.
    pub(super) fn remove(&mut self, number: u32) -> bool {
        let word = &mut self.0[(number / u64::BITS) as usize];
        let bit = *word & (1 << (number % u64::BITS));
        *word ^= bit;
        bit != 0
    }

    /// Inserts or removes `number`, without a branch.
    pub(super) fn set(&mut self, number: u32, is_member: bool) {
        self.0[(number / u64::BITS) as usize] &= !(1 << (number % u64::BITS));
        self.insert_if(is_member, number);
    }

    /// The least number that is at least `from`.
    pub(super) fn next(&self, from: u32) -> Option<u32> {
        let mut index = from / u64::BITS;
        let mut word = self.0.get(index as usize)? & (u64::MAX << (from % u64::BITS));
        while word == 0 {
            index += 1;
            word = *self.0.get(index as usize)?;
        }
        Some(index * u64::BITS + word.trailing_zeros())
    }
}
