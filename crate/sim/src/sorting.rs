//! Sorting with little code. Each call of `sort_by_key`, and each `collect` into a `BTreeMap`,
//! compiles its own copy of the standard sort, which the page must download. These functions do
//! not.

use std::collections::BTreeMap;

/// Sorts `items` by a number. Items with equal numbers keep their order.
pub fn sort_by_number<T>(items: &mut [T], number: impl FnMut(&T) -> u64) {
    // This sorts pairs of key and index, whose type is the same for all callers.
    items.sort_by_cached_key(number);
}

/// Collects `entries` into a map. Of entries with equal keys, the last one counts.
pub fn collect_map<K: Ord, V>(entries: impl Iterator<Item = (K, V)>) -> BTreeMap<K, V> {
    let mut map = BTreeMap::new();
    map.extend(entries);
    map
}
