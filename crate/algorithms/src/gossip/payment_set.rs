//! A set of payments with one bit for each. A run has only one client, which numbers its payments
//! from 1, so the number identifies a payment.

use super::ledger::{PaymentId, sequence_number};

const WORD_BITS: usize = u64::BITS as usize;

/// The position of a payment among those that the client has made, from 0.
pub(crate) fn payment_index(id: PaymentId) -> usize {
    sequence_number(id) as usize - 1
}

/// A set of payments. Its iterators return each [`payment_index`] in ascending order.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct PaymentSet {
    words: Vec<u64>,
    /// The number of words at the start in which every bit is set. Comparisons skip them.
    full_words: usize,
}

impl PaymentSet {
    /// Adds the payment `id`, and returns whether it is new.
    pub(crate) fn insert(&mut self, id: PaymentId) -> bool {
        let index = payment_index(id);
        let word = index / WORD_BITS;
        let bit = 1 << (index % WORD_BITS);
        self.words.resize(self.words.len().max(word + 1), 0);
        let is_new = self.words[word] & bit == 0;
        self.words[word] |= bit;
        while self.words.get(self.full_words) == Some(&u64::MAX) {
            self.full_words += 1;
        }
        is_new
    }

    /// The payments of this set that `other` lacks.
    pub(crate) fn without(&self, other: &Self) -> impl Iterator<Item = usize> {
        other.lacking(self.words.len(), |word| self.words[word])
    }

    /// Returns the indices below `count` of the payments that are missing from this set.
    pub(crate) fn gaps(&self, count: usize) -> impl Iterator<Item = usize> {
        let all = self.lacking(count.div_ceil(WORD_BITS), |_| u64::MAX);
        all.take_while(move |&index| index < count)
    }

    /// The payments that this set lacks, among those in `word_count` words that `wanted` returns.
    fn lacking(
        &self,
        word_count: usize,
        wanted: impl Fn(usize) -> u64,
    ) -> impl Iterator<Item = usize> {
        (self.full_words..word_count).flat_map(move |word| {
            let mut bits = wanted(word) & !self.words.get(word).unwrap_or(&0);
            std::iter::from_fn(move || {
                let lowest = (bits != 0).then(|| bits.trailing_zeros() as usize)?;
                bits &= bits - 1;
                Some(word * WORD_BITS + lowest)
            })
        })
    }
}
