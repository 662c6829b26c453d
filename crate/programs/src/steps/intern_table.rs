//! Interns sequences: gives each distinct sequence a number, in the order of first appearance.
//! Sequences are compared exactly, so hash collisions do no harm.

use hashbrown::HashTable;
use rustc_hash::FxBuildHasher;
use std::hash::{BuildHasher, Hash};
use std::ops::Index;

/// About how much memory a sequence takes beside its items.
const SEQUENCE_BYTES: u64 = 36;

/// Interns sequences: equal ones get the same number.
#[derive(Debug)]
pub struct InternTable<T> {
    items: Vec<T>,
    /// Where each sequence begins, and where the last one ends.
    starts: Vec<usize>,
    /// The number of each sequence, and a part of its hash.
    numbers: HashTable<(u32, u32)>,
}

impl<T> Default for InternTable<T> {
    fn default() -> Self {
        Self { items: Vec::new(), starts: vec![0], numbers: HashTable::new() }
    }
}

impl<T> Index<u32> for InternTable<T> {
    type Output = [T];

    fn index(&self, number: u32) -> &[T] {
        &self.items[self.starts[number as usize]..self.starts[number as usize + 1]]
    }
}

impl<T: Copy + Eq + Hash> InternTable<T> {
    /// Interns `sequence`. Returns its number, and whether it was new.
    pub fn insert(&mut self, sequence: &[T]) -> (u32, bool) {
        let hash = FxBuildHasher.hash_one(sequence) as u32;
        let spread = |hash: u32| u64::from(hash) << 32 | u64::from(hash);
        let is_it = |&(number, other): &(u32, u32)| other == hash && self[number] == *sequence;
        if let Some(&(number, _)) = self.numbers.find(spread(hash), is_it) {
            return (number, false);
        }
        let number = self.count();
        self.items.extend_from_slice(sequence);
        self.starts.push(self.items.len());
        self.numbers.insert_unique(spread(hash), (number, hash), |it| spread(it.1));
        (number, true)
    }

    /// Interns `sequence` and returns its number.
    pub fn number(&mut self, sequence: &[T]) -> u32 {
        self.insert(sequence).0
    }

    /// The number of distinct sequences in the table.
    pub fn count(&self) -> u32 {
        self.starts.len() as u32 - 1
    }

    /// An estimate of the table's memory in bytes. It is computed from the contents, so it is the
    /// same on every machine.
    pub fn bytes(&self) -> u64 {
        2 * (self.items.len() * size_of::<T>()) as u64 + SEQUENCE_BYTES * self.starts.len() as u64
    }
}
