//! The memory of one node: objects that refer to each other by number.
//!
//! Objects that are not reachable any more are removed between two calls, when no value is in use.
//! So objects may contain themselves, and may be nested to any depth.

mod dict;

pub(crate) use dict::{Dict, Key};

use crate::ast::Comprehension;
use crate::value::Value;
use num_bigint::BigInt;
use std::ops::Range;
use std::sync::Arc;

/// The number of an object.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Handle(u32);

#[derive(Clone, Debug)]
pub(crate) enum Object {
    /// Nothing: its number can be used again.
    Free,
    Str(Arc<str>),
    Big(BigInt),
    Tuple(Vec<Value>),
    List(Vec<Value>),
    Dict(Dict),
    /// The keys are its elements.
    Set(Dict),
    /// From, up to but not including, and the step.
    Range([i64; 3]),
    /// The keys, values or items of a dictionary.
    View(View, Handle),
    Iterator(Iter),
    /// The variables of a call, and the frame of the function around it.
    Frame(Vec<Option<Value>>, Option<Handle>),
    /// The number of a function, the frame in which it was defined, and its defaults.
    Function(usize, Handle, Vec<Option<Value>>),
    Method(Value, Arc<str>),
    /// A node or a message: its type and its fields.
    Record(&'static str, Vec<(Arc<str>, Value)>),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum View {
    Keys,
    Values,
    Items,
}

/// An iterator.
#[derive(Clone, Debug)]
pub(crate) enum Iter {
    /// A list, tuple, text or range, and the next index.
    Sequence(Handle, u64),
    /// The same from the end: how many are left.
    Reversed(Handle, u64),
    /// A dictionary, the locations of the entries that are left, and its version at the start.
    Dict {
        view: View,
        of: Handle,
        indices: Range<usize>,
        version: u64,
        reversed: bool,
    },
    Enumerate(Handle, i64),
    Zip(Vec<Handle>),
    Map(Value, Handle),
    Filter(Value, Handle),
    /// A generator expression, its variables, and the iterators of its open `for` clauses.
    Generator(Arc<Comprehension>, Handle, Vec<Handle>),
    /// It is computing its next value.
    Running,
    /// It stays at its end, even if its source grows.
    Exhausted,
}

/// The objects.
#[derive(Clone, Debug, Default)]
pub(crate) struct Heap {
    objects: Vec<Object>,
    free: Vec<u32>,
    /// The size of all objects that were allocated since the last collection, in bytes.
    allocated: usize,
    /// The size of all objects that were left after it.
    live: usize,
    /// The size of the unused slots between these objects.
    gaps: usize,
}

/// How many bytes may be allocated before a collection.
const COLLECT_BYTES_MIN: usize = 2_048;
/// Estimates of sizes. They do not depend on the machine.
const OBJECT_BYTES: usize = 80;
pub(crate) const VALUE_BYTES: usize = 16;
pub(crate) const FIELD_BYTES: usize = 48;

impl Heap {
    pub(crate) fn add(&mut self, mut object: Object) -> Handle {
        shrink(&mut object);
        self.allocated += size(&object);
        if let Some(number) = self.free.pop() {
            self.objects[number as usize] = object;
            return Handle(number);
        }
        self.objects.push(object);
        Handle(self.objects.len() as u32 - 1)
    }

    pub(crate) fn get(&self, handle: Handle) -> &Object {
        &self.objects[handle.0 as usize]
    }

    pub(crate) fn get_mut(&mut self, handle: Handle) -> &mut Object {
        &mut self.objects[handle.0 as usize]
    }

    /// Counts bytes that were added to an object.
    pub(crate) fn count_growth(&mut self, bytes: usize) {
        self.allocated += bytes;
    }

    /// About how much memory it takes, with the objects that are not removed yet.
    pub(crate) fn bytes(&self) -> u64 {
        (self.live + self.gaps + self.allocated) as u64
    }

    /// Removes objects that cannot be reached from `roots`, if much was allocated. Returns how many
    /// bytes were left after the last collection.
    pub(crate) fn collect(&mut self, roots: impl Iterator<Item = Value>) -> usize {
        if self.allocated < COLLECT_BYTES_MIN.max(self.live + self.gaps) {
            return self.live;
        }
        let mut marked = vec![false; self.objects.len()];
        let mut open: Vec<Value> = roots.collect();
        (self.live, self.allocated) = (0, 0);
        while let Some(value) = open.pop() {
            let Value::Object(Handle(number)) = value else { continue };
            if !std::mem::replace(&mut marked[number as usize], true) {
                let object = &mut self.objects[number as usize];
                shrink(object);
                self.live += size(object);
                trace(object, &mut open);
            }
        }
        self.objects.truncate(marked.iter().rposition(|&is| is).map_or(0, |last| last + 1));
        self.objects.shrink_to(2 * self.objects.len());
        self.free = Vec::new();
        // Low numbers are used first, so that the end can be cut off.
        for (number, object) in self.objects.iter_mut().enumerate().rev() {
            if !marked[number] {
                *object = Object::Free;
                self.free.push(number as u32);
            }
        }
        self.gaps = self.free.len() * OBJECT_BYTES;
        self.live
    }
}

/// Gives back memory that [`size`] does not count.
fn shrink(object: &mut Object) {
    if let Object::List(values) | Object::Tuple(values) = object {
        values.shrink_to_fit();
    }
}

/// About how many bytes an object takes.
fn size(object: &Object) -> usize {
    OBJECT_BYTES
        + match object {
            Object::Str(text) => text.len(),
            Object::Big(int) => int.bits() as usize / 8,
            // A list doubles its memory when it grows.
            Object::List(values) => 2 * VALUE_BYTES * values.len(),
            Object::Tuple(values) => VALUE_BYTES * values.len(),
            Object::Dict(dict) | Object::Set(dict) => dict.bytes(),
            Object::Frame(slots, _) | Object::Function(_, _, slots) => VALUE_BYTES * slots.len(),
            Object::Record(_, fields) => {
                fields.iter().map(|(name, _)| FIELD_BYTES + name.len()).sum()
            }
            Object::Iterator(Iter::Zip(all)) => VALUE_BYTES * all.len(),
            Object::Iterator(Iter::Generator(code, ..)) => VALUE_BYTES * code.clauses.len(),
            _ => 0,
        }
}

/// Adds the values that an object refers to.
fn trace(object: &Object, out: &mut Vec<Value>) {
    match object {
        Object::Free | Object::Str(_) | Object::Big(_) | Object::Range(_) => {}
        Object::Tuple(values) | Object::List(values) => out.extend(values),
        Object::Dict(dict) | Object::Set(dict) => {
            out.extend(dict.entries().flat_map(|(key, value)| [key, value]));
        }
        Object::View(_, dict) => out.push(Value::Object(*dict)),
        Object::Iterator(iterator) => match iterator {
            Iter::Sequence(of, _)
            | Iter::Reversed(of, _)
            | Iter::Dict { of, .. }
            | Iter::Enumerate(of, _) => out.push(Value::Object(*of)),
            Iter::Running | Iter::Exhausted => {}
            Iter::Generator(_, frame, open) => {
                out.extend(open.iter().chain([frame]).map(|&one| Value::Object(one)));
            }
            Iter::Zip(all) => out.extend(all.iter().map(|&one| Value::Object(one))),
            Iter::Map(function, of) | Iter::Filter(function, of) => {
                out.extend([*function, Value::Object(*of)]);
            }
        },
        Object::Frame(slots, parent) => {
            out.extend(slots.iter().flatten());
            out.extend(parent.map(Value::Object));
        }
        Object::Function(_, frame, defaults) => {
            out.push(Value::Object(*frame));
            out.extend(defaults.iter().flatten());
        }
        Object::Method(of, _) => out.push(*of),
        Object::Record(_, fields) => out.extend(fields.iter().map(|(_, value)| *value)),
    }
}
