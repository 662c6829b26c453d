//! Dictionaries and sets. Entries are in the order in which their keys were added, as in Python.

use super::Handle;
use crate::value::{Builtin, Value};
use num_bigint::BigInt;
use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::Arc;

/// A key. `1`, `1.0` and `True` are the same key.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Key {
    None,
    Int(i64),
    Big(BigInt),
    /// The bits of a number that is not whole.
    Float(u64),
    Str(Arc<str>),
    Tuple(Vec<Key>),
    Builtin(&'static str),
    Object(Handle),
}

impl Key {
    /// About how much memory it takes. A string shares its memory with the value.
    fn bytes(&self) -> usize {
        32 + match self {
            Self::Big(int) => int.bits() as usize / 8,
            Self::Tuple(keys) => keys.iter().map(Self::bytes).sum(),
            _ => 0,
        }
    }
}

impl From<Builtin> for Key {
    fn from(builtin: Builtin) -> Self {
        Self::Builtin(builtin.name())
    }
}

/// A dictionary.
#[derive(Clone, Debug, Default)]
pub(crate) struct Dict {
    /// Removed entries leave a gap until there are many.
    entries: Vec<Option<(Value, Value)>>,
    indices: BTreeMap<Key, usize>,
    key_bytes: usize,
    /// It changes whenever a key is added or removed.
    version: u64,
}

impl Dict {
    /// About how much memory it takes. The first entry allocates room for several.
    pub(crate) fn bytes(&self) -> usize {
        if self.version == 0 { 0 } else { 400 + 80 * self.entries.len() + self.key_bytes }
    }

    pub(crate) fn version(&self) -> u64 {
        self.version
    }

    pub(crate) fn clear(&mut self) {
        *self = Self { version: self.version + self.len() as u64, ..Self::default() };
    }

    pub(crate) fn len(&self) -> usize {
        self.indices.len()
    }

    pub(crate) fn get(&self, key: &Key) -> Option<Value> {
        self.entry_of(key).map(|(_, value)| value)
    }

    /// The key as it was first given, and the value.
    pub(crate) fn entry_of(&self, key: &Key) -> Option<(Value, Value)> {
        self.entry(*self.indices.get(key)?)
    }

    pub(crate) fn contains(&self, key: &Key) -> bool {
        self.indices.contains_key(key)
    }

    /// The entry at a position; `None` for a gap or the end.
    pub(crate) fn entry(&self, index: usize) -> Option<(Value, Value)> {
        self.entries.get(index).copied().flatten()
    }

    /// The positions of all entries and gaps.
    pub(crate) fn indices(&self) -> Range<usize> {
        0..self.entries.len()
    }

    pub(crate) fn entries(&self) -> impl DoubleEndedIterator<Item = (Value, Value)> {
        self.entries.iter().flatten().copied()
    }

    pub(crate) fn keys(&self) -> impl Iterator<Item = &Key> {
        self.indices.keys()
    }

    /// Sets an entry. A key that is there keeps its position.
    pub(crate) fn set(&mut self, key: Key, (name, value): (Value, Value)) {
        if let Some(&index) = self.indices.get(&key) {
            self.entries[index] = self.entry(index).map(|(name, _)| (name, value));
        } else {
            self.version += 1;
            self.key_bytes += key.bytes();
            self.indices.insert(key, self.entries.len());
            self.entries.push(Some((name, value)));
        }
    }

    pub(crate) fn remove(&mut self, key: &Key) -> Option<(Value, Value)> {
        let index = self.indices.remove(key)?;
        self.version += 1;
        self.key_bytes -= key.bytes();
        let entry = self.entries[index].take();
        while self.entries.last().is_some_and(Option::is_none) {
            self.entries.pop();
        }
        if self.entries.len() > 16 + 2 * self.indices.len() {
            self.close_gaps();
        }
        if self.entries.capacity() > 3 * self.entries.len() {
            self.entries.shrink_to_fit();
        }
        entry
    }

    fn close_gaps(&mut self) {
        let mut before = 0;
        let moved: Vec<usize> = self
            .entries
            .iter()
            .map(|entry| {
                before += usize::from(entry.is_some());
                before
            })
            .collect();
        for index in self.indices.values_mut() {
            *index = moved[*index] - 1;
        }
        self.entries.retain(Option::is_some);
    }
}
