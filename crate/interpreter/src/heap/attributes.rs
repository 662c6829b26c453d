//! The attributes of an object, and the ways to find one by its name.

use crate::value::Value;
use std::sync::Arc;

/// Attributes in the order of their first assignment.
pub(crate) type Attributes = Vec<(Arc<str>, Value)>;

/// Whether two names are equal. Interned names are recognised by their address. Other names are
/// compared in a loop, which is faster than calling `memcmp` for such short strings.
#[inline(always)]
pub(crate) fn same_name(one: &str, other: &str) -> bool {
    if one.len() != other.len() {
        return false;
    }
    if one.as_ptr() == other.as_ptr() {
        return true;
    }
    for index in 0..one.len() {
        if one.as_bytes()[index] != other.as_bytes()[index] {
            return false;
        }
    }
    true
}

/// The value of the attribute `name`.
pub(crate) fn find_attribute(attributes: &[(Arc<str>, Value)], name: &str) -> Option<Value> {
    attributes.iter().find(|(known, _)| same_name(known, name)).map(|(_, value)| *value)
}

const FILTER_WORDS: usize = 4;
const WORD_BITS: usize = u64::BITS as usize;

/// A Bloom filter of names. Most lookups in a class are for special methods that it does not have,
/// and the filter answers most of these without a search.
#[derive(Clone, Debug, Default)]
pub(crate) struct NameFilter([u64; FILTER_WORDS]);

impl NameFilter {
    /// The word and the bit for a name. The hash mixes its length with two bytes that lie between
    /// the underscores of a special name. Its factors are arbitrary primes.
    #[inline(always)]
    fn word_and_bit(name: &str) -> (usize, u64) {
        let byte = |index: usize| name.as_bytes().get(index).map_or(0, |&byte| usize::from(byte));
        let hash = 37 * name.len() + 11 * byte(name.len() / 2) + byte(name.len().saturating_sub(3));
        (hash / WORD_BITS % FILTER_WORDS, 1 << (hash % WORD_BITS))
    }

    pub(crate) fn insert(&mut self, name: &str) {
        let (word, bit) = Self::word_and_bit(name);
        self.0[word] |= bit;
    }

    #[inline(always)]
    pub(super) fn may_contain(&self, name: &str) -> bool {
        let (word, bit) = Self::word_and_bit(name);
        self.0[word] & bit != 0
    }
}
