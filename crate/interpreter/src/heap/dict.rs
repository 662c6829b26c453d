//! Dictionaries and sets. Entries are in the order in which their keys were added, as in Python.

use super::Handle;
use crate::value::{Builtin, Value};
use num_bigint::BigInt;
use num_traits::ToPrimitive;
use num_traits::float::FloatCore;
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
    /// The sorted keys of a `frozenset`.
    Set(Vec<Key>),
    /// The result of a `__hash__` method. Only `__eq__` can tell whether two such values are equal.
    Hash(i64),
    /// How a dictionary stores a key that needs `__eq__`: its hash, and a serial number.
    Bucket(i64, u64),
}

impl Key {
    pub(crate) fn needs_eq(&self) -> bool {
        match self {
            Self::Tuple(keys) | Self::Set(keys) => keys.iter().any(Self::needs_eq),
            _ => matches!(self, Self::Hash(_)),
        }
    }

    /// Whether its order is that of its value.
    fn is_sortable(&self) -> bool {
        match self {
            Self::Tuple(keys) => keys.iter().all(Self::is_sortable),
            _ => matches!(self, Self::None | Self::Int(_) | Self::Str(_)),
        }
    }

    /// The result of `hash`. For numbers, and tuples and sets of them, it is that of `CPython` with 64
    /// bits. Others are random there. Here they do not depend on where an object is in the heap.
    pub(crate) fn hash(&self) -> i64 {
        let hash = match self {
            Self::None | Self::Object(_) | Self::Builtin(_) => 0x2545_f491,
            Self::Hash(hash) | Self::Bucket(hash, _) => *hash,
            Self::Int(int) => int % MODULUS,
            Self::Big(int) => (int % MODULUS).to_i64().unwrap_or_default(),
            Self::Float(bits) => float_hash(f64::from_bits(*bits)),
            Self::Str(text) => text.bytes().fold(0x4bf2_9ce4_8422_2325, |hash: i64, byte| {
                (hash ^ i64::from(byte)).wrapping_mul(0x100_0000_01b3)
            }),
            Self::Tuple(keys) => tuple_hash(keys),
            Self::Set(keys) => set_hash(keys),
        };
        if hash == -1 { -2 } else { hash }
    }

    /// The steps that its hash takes.
    pub(crate) fn steps(&self) -> usize {
        1 + match self {
            Self::Str(text) => text.len() / 64,
            Self::Big(int) => int.bits() as usize / 128,
            Self::Tuple(keys) | Self::Set(keys) => keys.iter().map(Self::steps).sum(),
            _ => 0,
        }
    }

    /// About how much memory it takes. A string shares its memory with the value.
    fn bytes(&self) -> usize {
        32 + match self {
            Self::Big(int) => int.bits() as usize / 8,
            Self::Tuple(keys) | Self::Set(keys) => keys.iter().map(Self::bytes).sum(),
            _ => 0,
        }
    }
}

/// The hash of a number is the number modulo this prime.
const MODULUS: i64 = (1 << 61) - 1;

fn float_hash(number: f64) -> i64 {
    let (mantissa, exponent, sign) = number.integer_decode();
    let hash = (i128::from(mantissa) << exponent.rem_euclid(61)) % i128::from(MODULUS);
    i64::from(sign) * if number.is_finite() { hash as i64 } else { 314_159 }
}

/// `CPython` takes its rounds from xxHash.
fn tuple_hash(keys: &[Key]) -> i64 {
    const PRIMES: [u64; 3] =
        [11_400_714_785_074_694_791, 14_029_467_366_897_019_727, 2_870_177_450_012_600_261];
    let hash = keys.iter().fold(PRIMES[2], |hash, key| {
        let hash = hash.wrapping_add((key.hash() as u64).wrapping_mul(PRIMES[1]));
        hash.rotate_left(31).wrapping_mul(PRIMES[0])
    });
    hash.wrapping_add(keys.len() as u64 ^ PRIMES[2] ^ 0x35_d373) as i64
}

fn set_hash(keys: &[Key]) -> i64 {
    let shuffled = |hash: u64| (hash ^ 0x55b_4db3 ^ (hash << 16)).wrapping_mul(3_644_798_167);
    let length = (keys.len() as u64 + 1).wrapping_mul(1_927_868_237);
    let hash = keys.iter().fold(length, |hash, key| hash ^ shuffled(key.hash() as u64));
    (hash ^ (hash >> 11) ^ (hash >> 25)).wrapping_mul(69_069).wrapping_add(907_133_923) as i64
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
    /// How many gaps come before the first entry. A queue would pass them at each `pop`.
    first: usize,
    indices: BTreeMap<Key, usize>,
    key_bytes: usize,
    /// How many keys are not sortable.
    unsortable: u32,
    /// It changes whenever a key is added or removed.
    version: u64,
    /// Whether it is a `frozenset`.
    pub(crate) immutable: bool,
}

impl Dict {
    /// About how much memory it takes. The first entry allocates room for several.
    pub(crate) fn bytes(&self) -> usize {
        if self.version == 0 { 0 } else { 400 + 80 * self.entries.len() + self.key_bytes }
    }

    /// Whether adding this key makes [`Self::elements`] show an order that they have hidden.
    pub(crate) fn is_unsorted_by(&self, key: &Key) -> bool {
        !key.is_sortable() && self.unsortable == 0 && self.len() > 1
    }

    pub(crate) fn version(&self) -> u64 {
        self.version
    }

    pub(crate) fn clear(&mut self) {
        *self = Self {
            version: self.version + self.len() as u64,
            immutable: self.immutable,
            ..Self::default()
        };
    }

    pub(crate) fn len(&self) -> usize {
        self.indices.len()
    }

    pub(crate) fn get(&self, key: &Key) -> Option<Value> {
        self.entry(*self.indices.get(key)?).map(|(_, value)| value)
    }

    pub(crate) fn contains(&self, key: &Key) -> bool {
        self.indices.contains_key(key)
    }

    /// The entry at a position; `None` for a gap or the end.
    pub(crate) fn entry(&self, index: usize) -> Option<(Value, Value)> {
        self.entries.get(index).copied().flatten()
    }

    /// The positions of all entries, and of the gaps between them.
    pub(crate) fn indices(&self) -> Range<usize> {
        self.first..self.entries.len()
    }

    pub(crate) fn entries(&self) -> impl DoubleEndedIterator<Item = (Value, Value)> {
        self.entries[self.first..].iter().flatten().copied()
    }

    /// The keys with this hash that need `__eq__`, each with the value from which it was made.
    pub(crate) fn bucket(&self, hash: i64) -> Vec<(Key, Value)> {
        let bucket = self.indices.range(Key::Bucket(hash, 0)..=Key::Bucket(hash, u64::MAX));
        bucket.filter_map(|(key, &index)| Some((key.clone(), self.entry(index)?.0))).collect()
    }

    /// Whether any key needs `__eq__`.
    pub(crate) fn has_buckets(&self) -> bool {
        self.unsortable > 0 && matches!(self.indices.last_key_value(), Some((Key::Bucket(..), _)))
    }

    /// The keys that need no `__eq__`, each with its Python value.
    pub(crate) fn plain_keys(&self) -> Vec<(Key, Value)> {
        let plain = self.indices.range(..Key::Bucket(i64::MIN, 0));
        plain.filter_map(|(key, &index)| Some((key.clone(), self.entry(index)?.0))).collect()
    }

    /// The first elements of a set: ascending if all are `None`, integers, strings or tuples of
    /// these, and else in the order in which they were added.
    pub(crate) fn elements(&self, most: usize) -> Vec<Value> {
        if self.unsortable == 0 {
            self.indices
                .values()
                .take(most)
                .filter_map(|&index| Some(self.entry(index)?.0))
                .collect()
        } else {
            self.entries().take(most).map(|(element, _)| element).collect()
        }
    }

    /// Sets an entry. A key that is there keeps its position.
    pub(crate) fn set(&mut self, key: Key, (name, value): (Value, Value)) {
        if let Some(&index) = self.indices.get(&key) {
            self.entries[index] = self.entry(index).map(|(name, _)| (name, value));
        } else {
            self.version += 1;
            self.key_bytes += key.bytes();
            self.unsortable += u32::from(!key.is_sortable());
            self.indices.insert(key, self.entries.len());
            self.entries.push(Some((name, value)));
        }
    }

    pub(crate) fn remove(&mut self, key: &Key) -> Option<(Value, Value)> {
        let index = self.indices.remove(key)?;
        self.version += 1;
        self.key_bytes -= key.bytes();
        self.unsortable -= u32::from(!key.is_sortable());
        let entry = self.entries[index].take();
        while self.entries.last().is_some_and(Option::is_none) {
            self.entries.pop();
        }
        self.first = self.indices().find(|&index| self.entries[index].is_some()).unwrap_or(0);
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
        self.first = 0;
    }
}
