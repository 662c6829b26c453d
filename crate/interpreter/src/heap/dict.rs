//! Dictionaries and sets. Entries are in the order in which their keys were added, as in Python.

use super::Handle;
use crate::cost;
use crate::value::{Builtin, Value};
use num_bigint::BigInt;
use num_traits::ToPrimitive;
use num_traits::float::FloatCore;
use std::collections::BTreeMap;
use std::ops::{Range, RangeBounds};
use std::sync::Arc;

/// A key. `1`, `1.0` and `True` are the same key.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Key {
    None,
    Int(i64),
    Big(Arc<BigInt>),
    /// The bits of a float that does not equal an integer.
    Float(u64),
    Str(Arc<str>),
    Tuple(Arc<[Key]>),
    Builtin(&'static str),
    Object(Handle),
    /// The sorted keys of a `frozenset`.
    Set(Arc<[Key]>),
    /// The result of a `__hash__` method. Only `__eq__` can tell whether two such values are equal.
    Hash(i64),
    /// The stored form of a key that needs `__eq__`: its hash, and the dictionary's version at the
    /// time of insertion, which distinguishes keys with equal hashes.
    Bucket(i64, u64),
}

/// The smallest `Bucket` key. All stored keys that need no `__eq__` sort before it.
const FIRST_BUCKET: Key = Key::Bucket(i64::MIN, 0);

impl Key {
    /// The same as `==`, with inlined fast paths for integers and strings.
    #[inline(always)]
    fn equals(&self, other: &Self) -> bool {
        match (self, other) {
            (Self::Int(one), Self::Int(other)) => one == other,
            (Self::Str(one), Self::Str(other)) => Arc::ptr_eq(one, other) || one == other,
            _ => self == other,
        }
    }

    #[inline(always)]
    pub(crate) fn needs_eq(&self) -> bool {
        match self {
            Self::Tuple(keys) | Self::Set(keys) => any(keys, Self::needs_eq),
            _ => matches!(self, Self::Hash(_)),
        }
    }

    /// Whether keys of this kind sort in the same order as their Python values, so that a set can
    /// list them in ascending order.
    fn is_sortable(&self) -> bool {
        match self {
            Self::Tuple(keys) => !any(keys, |key| !key.is_sortable()),
            _ => matches!(self, Self::None | Self::Int(_) | Self::Str(_)),
        }
    }

    /// The result of Python's `hash`. For numbers, and for tuples and sets of numbers, it equals
    /// that of 64-bit `CPython`. Other hashes vary between runs in `CPython`, but are deterministic
    /// here, and independent of an object's position in the heap.
    pub(crate) fn hash(&self) -> i64 {
        let hash = match self {
            Self::None | Self::Object(_) | Self::Builtin(_) => 0x2545_f491,
            Self::Hash(hash) | Self::Bucket(hash, _) => *hash,
            Self::Int(int) => int % HASH_MODULUS,
            Self::Big(int) => (&**int % HASH_MODULUS).to_i64().unwrap_or_default(),
            Self::Float(bits) => float_hash(f64::from_bits(*bits)),
            Self::Str(text) => text.bytes().fold(0x4bf2_9ce4_8422_2325, |hash: i64, byte| {
                (hash ^ i64::from(byte)).wrapping_mul(0x100_0000_01b3)
            }),
            Self::Tuple(keys) => tuple_hash(keys),
            Self::Set(keys) => set_hash(keys),
        };
        if hash == -1 { -2 } else { hash }
    }

    /// The steps to charge for hashing this key.
    pub(crate) fn hashing_steps(&self) -> usize {
        1 + match self {
            Self::Str(text) => text.len() / cost::COMPARED_BYTES_PER_STEP,
            Self::Big(int) => int.bits() as usize / cost::BITS_PER_STEP,
            Self::Tuple(keys) | Self::Set(keys) => keys.iter().map(Self::hashing_steps).sum(),
            _ => 0,
        }
    }

    /// The estimated size of the key in bytes. A string's characters are not counted, because the
    /// key shares them with the string object.
    fn bytes(&self) -> usize {
        KEY_BYTES
            + match self {
                Self::Big(int) => int.bits() as usize / 8,
                Self::Tuple(keys) | Self::Set(keys) => bytes_of_keys(keys),
                _ => 0,
            }
    }
}

// Whether `test` holds for any of `keys`. The recursion into tuples goes through this separate
// function, so that its callers can be inlined for simple keys.

#[inline(never)]
fn any(keys: &[Key], test: fn(&Key) -> bool) -> bool {
    keys.iter().any(test)
}

#[inline(never)]
fn bytes_of_keys(keys: &[Key]) -> usize {
    keys.iter().map(Key::bytes).sum()
}

/// The hash of a number is the number modulo this prime.
const HASH_MODULUS: i64 = (1 << 61) - 1;

fn float_hash(number: f64) -> i64 {
    let (mantissa, exponent, sign) = number.integer_decode();
    let hash = (i128::from(mantissa) << exponent.rem_euclid(61)) % i128::from(HASH_MODULUS);
    i64::from(sign) * if number.is_finite() { hash as i64 } else { 314_159 }
}

/// The hash of a tuple, computed as in `CPython` with a variant of xxHash.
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

/// Up to this many entries, a linear scan is faster than an index.
const SCANNED_MAX: usize = 8;
/// Removed keys leave gaps. A dict is compacted once its gaps exceed its entries plus this number.
const GAPS_MIN: usize = 16;
/// Estimated sizes in bytes. The first entry is expensive, because it allocates room for several.
const FIRST_ENTRY_BYTES: usize = 400;
const ENTRY_BYTES: usize = 80;
const KEY_BYTES: usize = 32;

#[derive(Clone, Debug)]
struct Entry {
    key: Key,
    /// The key as a Python value, which iteration returns.
    name: Value,
    value: Value,
}

/// A dictionary.
#[derive(Clone, Debug, Default)]
pub(crate) struct Dict {
    /// The entries in insertion order. A removed entry leaves a gap (`None`) until the vector is
    /// compacted.
    entries: Vec<Option<Entry>>,
    /// The position of the first entry. Without it, a dictionary that is used as a queue would
    /// rescan the leading gaps at each `pop`.
    first: usize,
    len: usize,
    /// The position of each key, once there have been more than [`SCANNED_MAX`] positions.
    #[allow(clippy::box_collection, reason = "every object has the size of the largest kind")]
    index: Option<Box<BTreeMap<Key, usize>>>,
    key_bytes: usize,
    /// How many keys are not sortable.
    unsortable: u32,
    /// A counter that increases whenever a key is added or removed, so that iterators can detect
    /// the change.
    version: u64,
    /// Whether this is a `frozenset`.
    pub(crate) immutable: bool,
}

impl Dict {
    /// The estimated size of the dictionary in bytes.
    #[inline]
    pub(crate) fn bytes(&self) -> usize {
        if self.version == 0 {
            return 0;
        }
        FIRST_ENTRY_BYTES + ENTRY_BYTES * self.entries.len() + self.key_bytes
    }

    pub(crate) fn version(&self) -> u64 {
        self.version
    }

    pub(crate) fn clear(&mut self) {
        *self = Self {
            version: self.version + self.len as u64,
            immutable: self.immutable,
            ..Self::default()
        };
    }

    pub(crate) fn len(&self) -> usize {
        self.len
    }

    #[inline(always)]
    fn position(&self, key: &Key) -> Option<usize> {
        if let Some(index) = &self.index {
            return index.get(key).copied();
        }
        for (position, entry) in self.entries.iter().enumerate() {
            if let Some(entry) = entry
                && entry.key.equals(key)
            {
                return Some(position);
            }
        }
        None
    }

    #[inline]
    pub(crate) fn get(&self, key: &Key) -> Option<Value> {
        self.entry_at(self.position(key)?).map(|(_, value)| value)
    }

    /// A fast lookup by identity that avoids building a [`Key`]. It finds integer keys, and string
    /// keys that are the same object as `name`, such as constants. It skips dictionaries with an
    /// index, so after `None` the caller must still try [`Self::get`].
    #[inline(always)]
    pub(crate) fn get_identical(&self, name: Value) -> Option<Value> {
        if self.index.is_some() {
            return None;
        }
        let mut entries = self.entries.iter();
        let entry = entries.find_map(|entry| entry.as_ref().filter(|entry| entry.name == name))?;
        matches!(entry.key, Key::Int(_) | Key::Str(_)).then_some(entry.value)
    }

    /// The key and the value at a position; `None` for a gap or the end.
    #[inline]
    pub(crate) fn entry_at(&self, position: usize) -> Option<(Value, Value)> {
        self.entries.get(position)?.as_ref().map(|entry| (entry.name, entry.value))
    }

    /// The positions of all entries, and of the gaps between them.
    pub(crate) fn indices(&self) -> Range<usize> {
        self.first..self.entries.len()
    }

    pub(crate) fn entries(&self) -> impl DoubleEndedIterator<Item = (Value, Value)> {
        self.entries[self.first..].iter().flatten().map(|entry| (entry.name, entry.value))
    }

    /// The first `max` entries with keys in `range`, in ascending order of the keys.
    fn ascending_entries(&self, range: impl RangeBounds<Key>, max: usize) -> Vec<&Entry> {
        if let Some(index) = &self.index {
            let positions = index.range(range).take(max);
            return positions.filter_map(|(_, &at)| self.entries[at].as_ref()).collect();
        }
        let entries = self.entries.iter().flatten();
        let mut entries: Vec<_> = entries.filter(|entry| range.contains(&entry.key)).collect();
        entries.sort_unstable_by_key(|entry| &entry.key);
        entries.truncate(max);
        entries
    }

    /// The keys in `range`, each with the value from which it was made.
    fn keys_in(&self, range: impl RangeBounds<Key>) -> Vec<(Key, Value)> {
        let entries = self.ascending_entries(range, self.len);
        entries.into_iter().map(|entry| (entry.key.clone(), entry.name)).collect()
    }

    /// The keys with this hash that need `__eq__`.
    pub(crate) fn bucket(&self, hash: i64) -> Vec<(Key, Value)> {
        self.keys_in(Key::Bucket(hash, 0)..=Key::Bucket(hash, u64::MAX))
    }

    /// Whether any key needs `__eq__`.
    #[inline(always)]
    pub(crate) fn has_buckets(&self) -> bool {
        self.unsortable > 0 && !self.ascending_entries(FIRST_BUCKET.., 1).is_empty()
    }

    /// The keys that need no `__eq__`.
    pub(crate) fn plain_keys(&self) -> Vec<(Key, Value)> {
        self.keys_in(..FIRST_BUCKET)
    }

    /// The first elements of a set: ascending if all are `None`, integers, strings or tuples of
    /// these, and else in the order in which they were added.
    pub(crate) fn first_elements(&self, max: usize) -> Vec<Value> {
        if self.unsortable == 0 {
            self.ascending_entries(.., max).into_iter().map(|entry| entry.name).collect()
        } else {
            self.entries().take(max).map(|(element, _)| element).collect()
        }
    }

    /// Sets the value of `key`, whose Python value is `name`. An existing key keeps its position
    /// and its original Python value. Returns by how much [`Self::bytes`] has grown.
    #[inline]
    pub(crate) fn set(&mut self, key: Key, name: Value, value: Value) -> usize {
        if let Some(position) = self.position(&key) {
            self.entries[position].as_mut().expect("a key is not in a gap").value = value;
            return 0;
        }
        let before = self.bytes();
        self.version += 1;
        self.len += 1;
        self.key_bytes += key.bytes();
        self.unsortable += u32::from(!key.is_sortable());
        if let Some(index) = &mut self.index {
            index.insert(key.clone(), self.entries.len());
        }
        self.entries.push(Some(Entry { key, name, value }));
        if self.index.is_none() && self.entries.len() > SCANNED_MAX {
            self.build_index();
        }
        self.bytes() - before
    }

    #[cold]
    fn build_index(&mut self) {
        let mut index = BTreeMap::new();
        for (position, entry) in self.entries.iter().enumerate() {
            index.extend(entry.as_ref().map(|entry| (entry.key.clone(), position)));
        }
        self.index = Some(Box::new(index));
    }

    /// Removes an entry, and returns its value.
    pub(crate) fn remove(&mut self, key: &Key) -> Option<Value> {
        let position = match &mut self.index {
            Some(index) => index.remove(key)?,
            None => self.position(key)?,
        };
        let entry = self.entries[position].take()?;
        self.version += 1;
        self.len -= 1;
        self.key_bytes -= key.bytes();
        self.unsortable -= u32::from(!key.is_sortable());
        while self.entries.last().is_some_and(Option::is_none) {
            self.entries.pop();
        }
        self.first = self.indices().find(|&at| self.entries[at].is_some()).unwrap_or(0);
        if self.entries.len() > GAPS_MIN + 2 * self.len {
            self.close_gaps();
        }
        if self.entries.capacity() > 3 * self.entries.len() {
            self.entries.shrink_to_fit();
        }
        Some(entry.value)
    }

    fn close_gaps(&mut self) {
        let mut new_positions = Vec::with_capacity(self.entries.len());
        let mut next = 0;
        for entry in &self.entries {
            new_positions.push(next);
            next += usize::from(entry.is_some());
        }
        for position in self.index.iter_mut().flat_map(|index| index.values_mut()) {
            *position = new_positions[*position];
        }
        self.entries.retain(Option::is_some);
        self.first = 0;
    }
}
