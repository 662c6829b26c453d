//! Summarises a value as a few numbers ("gauges"), by which the checker's random search recognises
//! new kinds of state. The summary is cheap and lossy.

use super::{Heap, Instance, Object};
use crate::value::Value;

/// Limits on a summary: the total number of gauges, the nesting depth, and the number of items
/// taken from one tuple or dictionary.
const GAUGES_MAX: usize = 64;
const DEPTH_MAX: u32 = 4;
const PARTS_MAX: usize = 8;
/// Only this many leading bytes of a string are hashed.
const BYTES_MAX: usize = 32;

/// A number that summarises one part of a node's state, such as a counter or the length of a list.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Gauge {
    /// A hash of the names and indices that lead to this part. It is the same on every machine.
    pub path: u64,
    /// The part's number: the value of an integer, the length of a collection, the hash of a
    /// string, or the smallest `i64` for anything else.
    pub level: i64,
}

/// FNV-1a.
fn fnv1a(start: u64, bytes: &[u8]) -> u64 {
    let step = |hash: u64, &byte: &u8| (hash ^ u64::from(byte)).wrapping_mul(0x100_0000_01b3);
    bytes.iter().take(BYTES_MAX).fold(start.rotate_left(7) ^ 0xcbf2_9ce4_8422_2325, step)
}

impl Heap {
    /// Appends the gauges of `root`.
    pub(crate) fn append_gauges(&self, root: Value, out: &mut Vec<Gauge>) {
        out.reserve(GAUGES_MAX);
        self.add_gauges(root, 0, 0, out);
    }

    /// Appends the gauges of a value that has this path and depth.
    fn add_gauges(&self, value: Value, path: u64, depth: u32, out: &mut Vec<Gauge>) {
        if depth > DEPTH_MAX || out.len() >= GAUGES_MAX {
            return;
        }
        let object = value.as_handle().map(|handle| self.get(handle));
        let level = match object {
            Some(Object::Str(text)) => fnv1a(0, text.as_bytes()) as i64,
            Some(Object::List(items) | Object::Tuple(items)) => items.len() as i64,
            Some(Object::Dict(dict) | Object::Set(dict)) => dict.len() as i64,
            Some(_) => 0,
            None => value.as_int().unwrap_or(i64::MIN),
        };
        out.push(Gauge { path, level });
        let mut part = |name: &[u8], it| self.add_gauges(it, fnv1a(path, name), depth + 1, out);
        match object {
            Some(Object::Instance(Instance { plain: Some(plain), .. })) => part(&[], *plain),
            // Skip nested records, which are stored messages. Only the root record, the node
            // itself, is summarised.
            Some(Object::Record(..)) if depth > 0 => {}
            Some(Object::Record(_, attributes) | Object::Instance(Instance { attributes, .. })) => {
                for (name, value) in attributes {
                    part(name.as_bytes(), *value);
                }
            }
            Some(Object::Tuple(items)) => {
                (0..).zip(items).take(PARTS_MAX).for_each(|(index, it)| part(&[index], *it));
            }
            // Summarise only the last item, because lists usually change at their end.
            Some(Object::List(items)) if let Some(last) = items.last() => part(&[], *last),
            Some(Object::Dict(dict)) if dict.indices().len() <= PARTS_MAX => {
                for (key, value) in dict.entries() {
                    if let Some(Object::Str(name)) = key.as_handle().map(|it| self.get(it)) {
                        part(name.as_bytes(), value);
                    }
                }
            }
            _ => {}
        }
    }
}
