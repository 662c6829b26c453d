//! The heap of one machine, in which objects refer to each other by number.
//!
//! A mark-and-sweep collector removes unreachable objects between two calls, when no temporary
//! value is in use. Objects may therefore contain cycles and be nested to any depth.

mod attributes;
mod dict;
mod encoding;
mod gauges;
mod guard;

pub(crate) use attributes::{Attributes, NameFilter, find_attribute, same_name};
pub(crate) use dict::{Dict, Key};
pub(crate) use encoding::Encoder;
pub use gauges::Gauge;

use crate::ast::{Comprehension, FunctionId};
use crate::library::Module;
use crate::value::{Builtin, Value};
use num_bigint::BigInt;
use std::ops::Range;
use std::sync::Arc;

/// A reference to a heap object. The high bits identify the module that owns the object, and the
/// low bits are its index in that module's heap.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Handle(u64);

impl Handle {
    /// The number of bits for the index. It cannot overflow, because the memory limit allows far
    /// fewer than 2^26 objects.
    const INDEX_BITS: u32 = 26;

    #[inline]
    pub(crate) fn new(module: Module, index: usize) -> Self {
        Self(u64::from(module.0) << Self::INDEX_BITS | index as u64)
    }

    pub(crate) fn module(self) -> Module {
        Module((self.0 >> Self::INDEX_BITS) as u8)
    }

    pub(crate) fn index(self) -> usize {
        (self.0 % (1 << Self::INDEX_BITS)) as usize
    }
}

#[derive(Clone, Debug)]
pub(crate) struct Class {
    pub(crate) name: Arc<str>,
    /// The method resolution order, without the class itself and built-in types.
    pub(crate) ancestors: Vec<Handle>,
    /// The built-in type that the class extends.
    pub(crate) native: Builtin,
    /// A Bloom filter of the names in `attributes`, which speeds up failing lookups.
    pub(crate) filter: NameFilter,
    pub(crate) attributes: Attributes,
}

impl Class {
    /// An attribute of the class itself.
    #[inline(always)]
    pub(crate) fn attribute(&self, name: &str) -> Option<Value> {
        if self.filter.may_contain(name) { find_attribute(&self.attributes, name) } else { None }
    }
}

#[derive(Clone, Debug)]
pub(crate) struct Instance {
    /// The instance's class, or `None` for a plain `object()`.
    pub(crate) class: Option<Handle>,
    /// The underlying built-in value, if the class extends a type such as `dict` or `int`.
    pub(crate) plain: Option<Value>,
    pub(crate) attributes: Attributes,
}

#[derive(Clone, Debug)]
#[repr(u8)]
pub(crate) enum Object {
    /// An unused slot, which a new object can take.
    Free,
    Str(Arc<str>),
    Big(BigInt),
    Tuple(Vec<Value>),
    List(Vec<Value>),
    Dict(Dict),
    /// A set, stored as a dictionary whose keys are the elements.
    Set(Dict),
    /// The start, the exclusive stop and the step of a `range`.
    Range([i64; 3]),
    /// The keys, values or items of a dictionary.
    View(View, Handle),
    Iterator(Iter),
    /// The variables of a call, and the frame of the function around it.
    Frame(Vec<Option<Value>>, Option<Handle>),
    /// A function, the frame in which it was defined, its defaults, and the
    /// attributes that a decorator gave it.
    Function(FunctionId, Handle, Vec<Option<Value>>, Attributes),
    /// A receiver, and a method that is implemented in Rust.
    Method(Value, Arc<str>),
    /// A receiver, and a method that is written in Python.
    BoundMethod(Value, Value),
    /// The generated `__init__` of a dataclass. It refers to the tuple that describes the fields;
    /// see `evaluator/dataclasses.rs`.
    Initializer(Handle),
    /// An object of the host: its type and its fields.
    Record(&'static str, Attributes),
    Class(Box<Class>),
    Instance(Instance),
    /// `super(class, receiver)`.
    Super(Handle, Value),
    Module(Module),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum View {
    Keys,
    Values,
    Items,
}

/// An iterator.
#[derive(Clone, Debug)]
#[repr(u8)]
pub(crate) enum Iter {
    /// A list or a tuple, and the next index.
    Sequence(Handle, usize),
    /// The numbers of a range that are left.
    Range {
        next: i64,
        step: i64,
        left: u64,
    },
    /// A list, a tuple or a range from its end, and how many items are left.
    Reversed(Handle, u64),
    /// A dictionary, the positions of the entries that are left, and its version at the start.
    Dict {
        view: View,
        source: Handle,
        indices: Range<usize>,
        version: u64,
        reversed: bool,
    },
    /// A set, its version at the start, and the elements that are left, the next one last.
    Set(Handle, u64, Vec<Value>),
    /// An instance with `__next__`.
    Instance(Value),
    Enumerate(Handle, i64),
    Zip(Vec<Handle>),
    Map(Value, Handle),
    Filter(Value, Handle),
    /// A generator expression, its variables, and the iterators of its open `for` clauses.
    Generator(Arc<Comprehension>, Handle, Vec<Handle>),
    /// A generator: its function, its frame, and the position at which it has paused. If closing
    /// the generator would run cleanup code, the last value of the position is the line of the
    /// statement with that code.
    Function(FunctionId, Handle, Vec<Value>),
    /// A generator to which a paused generator delegates with `yield from`. Only the delegating
    /// generator may resume it.
    Delegated(Box<Iter>),
    /// A placeholder while the iterator computes its next value.
    Running,
    /// An exhausted iterator. It stays exhausted even if its source grows.
    Exhausted,
}

impl Iter {
    /// The iterator itself, even if another generator delegates to it.
    fn undelegated(&self) -> &Self {
        if let Self::Delegated(inner) = self { inner } else { self }
    }

    fn cleanup_line(&self) -> Option<u32> {
        let Self::Function(_, _, path) = self.undelegated() else { return None };
        path.last()?.as_int().map(|line| line as u32)
    }
}

/// The objects of one machine, with the state of the garbage collector.
#[derive(Clone, Debug, Default)]
pub(crate) struct Heap {
    /// The handle with index 0, which identifies this heap's module. Objects of other modules are
    /// frozen: shared and immutable.
    first: Handle,
    objects: Vec<Object>,
    free: Vec<u32>,
    /// The estimated size of all objects and gaps.
    bytes: u64,
    /// The size in bytes of the objects that survived the last garbage collection.
    live: usize,
    /// The size of the unused slots between these objects.
    gaps: usize,
    /// Whether some paused generator may have cleanup code, such as a `finally` block.
    pub(crate) has_cleanup: bool,
    guard: guard::Guard,
}

/// The minimum number of bytes that are allocated between two garbage collections.
const COLLECT_BYTES_MIN: usize = 2_048;
/// Estimated sizes in bytes. They are constants, so that the memory limit is reached at the same
/// point on every machine.
const OBJECT_BYTES: usize = 80;
pub(crate) const VALUE_BYTES: usize = 16;
pub(crate) const FIELD_BYTES: usize = 48;

impl Heap {
    pub(crate) fn new(module: Module) -> Self {
        Self { first: Handle::new(module, 0), ..Self::default() }
    }

    pub(crate) fn is_frozen(&self, handle: Handle) -> bool {
        handle.module() != self.first.module()
    }

    /// Collects garbage, and returns the objects that are reachable from `roots`, so that all
    /// machines can share them. Panics if one is a mutable collection or an iterator.
    pub(crate) fn freeze(mut self, roots: Vec<Value>) -> Vec<Object> {
        self.mark_and_sweep(roots);
        let mutable = |object: &Object| {
            matches!(
                object,
                Object::List(_) | Object::Dict(_) | Object::Set(_) | Object::Iterator(_)
            )
        };
        assert!(!self.objects.iter().any(mutable), "a module has no mutable state");
        self.objects
    }

    #[inline]
    pub(crate) fn add(&mut self, mut object: Object) -> Handle {
        shrink(&mut object);
        self.count_growth(object_size(&object));
        if let Some(number) = self.free.pop() {
            // The slot is free, so there is nothing to drop.
            std::mem::forget(std::mem::replace(&mut self.objects[number as usize], object));
            return Handle(self.first.0 + u64::from(number));
        }
        self.objects.push(object);
        Handle(self.first.0 + self.objects.len() as u64 - 1)
    }

    /// The index of `handle` in `objects`. For a frozen object of another module, the result is out
    /// of bounds, so one bounds check also tests ownership.
    #[inline]
    fn own_index(&self, handle: Handle) -> usize {
        (handle.0 ^ self.first.0) as usize
    }

    /// The object for `handle`, or `None` if it is a frozen object of another module.
    #[inline(always)]
    pub(crate) fn get_own(&self, handle: Handle) -> Option<&Object> {
        self.objects.get(self.own_index(handle))
    }

    #[inline(always)]
    pub(crate) fn get(&self, handle: Handle) -> &Object {
        self.get_own(handle).unwrap_or_else(|| frozen_object(handle))
    }

    #[inline(always)]
    pub(crate) fn get_mut(&mut self, handle: Handle) -> &mut Object {
        let index = self.own_index(handle);
        self.guard.mark_borrowed_mutably(index);
        self.objects.get_mut(index).expect("the library does not change")
    }

    /// Counts bytes that were added to an object.
    #[inline]
    pub(crate) fn count_growth(&mut self, bytes: usize) {
        self.bytes += bytes as u64;
    }

    /// The estimated size of the heap in bytes, including garbage that has not been collected yet.
    #[inline]
    pub(crate) fn size_in_bytes(&self) -> u64 {
        self.bytes
    }

    /// How many bytes were left after the last collection.
    pub(crate) fn live_bytes(&self) -> usize {
        self.live
    }

    /// Whether so much was allocated that [`Self::mark_and_sweep`] is worth its time.
    pub(crate) fn needs_collection(&self) -> bool {
        let before = self.live + self.gaps;
        self.bytes >= (before + COLLECT_BYTES_MIN.max(before)) as u64
    }

    /// Collects garbage like [`Self::mark_and_sweep`]. If that drops a paused generator with
    /// cleanup code, returns the line of that code.
    pub(crate) fn dropped_cleanup(&mut self, roots: Vec<Value>) -> Option<u32> {
        let line = |object: &Object| match object {
            Object::Iterator(iterator) => iterator.cleanup_line(),
            _ => None,
        };
        let all = self.objects.iter().enumerate();
        let lines: Vec<_> =
            all.filter_map(|(index, object)| Some((index, line(object)?))).collect();
        self.has_cleanup = !lines.is_empty();
        self.mark_and_sweep(roots);
        let is_dropped = |index: usize| self.objects.get(index).and_then(line).is_none();
        lines.into_iter().filter(|&(index, _)| is_dropped(index)).map(|(_, line)| line).min()
    }

    /// Removes the objects that cannot be reached from `roots`.
    pub(crate) fn mark_and_sweep(&mut self, roots: Vec<Value>) {
        let mut marked = vec![false; self.objects.len()];
        let mut open = roots;
        self.live = 0;
        while let Some(value) = open.pop() {
            let Value::Object(handle) = value else { continue };
            if !self.is_frozen(handle) && !std::mem::replace(&mut marked[handle.index()], true) {
                let object = &mut self.objects[handle.index()];
                shrink(object);
                self.live += object_size(object);
                push_references(object, &mut open);
            }
        }
        self.guard.retain(&marked);
        self.objects.truncate(marked.iter().rposition(|&is| is).map_or(0, |last| last + 1));
        self.objects.shrink_to(2 * self.objects.len());
        self.free = Vec::new();
        // Order the free list so that low indices are reused first. Later collections can then
        // truncate the vector.
        for (number, object) in self.objects.iter_mut().enumerate().rev() {
            if !marked[number] {
                *object = Object::Free;
                self.free.push(number as u32);
            }
        }
        self.gaps = self.free.len() * OBJECT_BYTES;
        self.bytes = (self.live + self.gaps) as u64;
    }
}

#[cold]
fn frozen_object(handle: Handle) -> &'static Object {
    &handle.module().frozen_objects().0[handle.index()]
}

/// Releases spare capacity, which [`object_size`] does not count.
fn shrink(object: &mut Object) {
    if let Object::List(values)
    | Object::Tuple(values)
    | Object::Iterator(Iter::Set(_, _, values)) = object
    {
        values.shrink_to_fit();
    }
}

/// About how many bytes an object takes.
#[inline]
fn object_size(object: &Object) -> usize {
    OBJECT_BYTES
        + match object {
            Object::Str(text) => text.len(),
            Object::Big(int) => int.bits() as usize / 8,
            // A list doubles its memory when it grows.
            Object::List(values) => 2 * VALUE_BYTES * values.len(),
            Object::Tuple(values) => VALUE_BYTES * values.len(),
            Object::Dict(dict) | Object::Set(dict) => dict.bytes(),
            Object::Frame(slots, _) => VALUE_BYTES * slots.len(),
            Object::Function(_, _, defaults, attributes) => {
                VALUE_BYTES * defaults.len() + size_of_attributes(attributes)
            }
            Object::Record(_, attributes) | Object::Instance(Instance { attributes, .. }) => {
                size_of_attributes(attributes)
            }
            Object::Class(class) => {
                OBJECT_BYTES
                    + class.name.len()
                    + 4 * class.ancestors.len()
                    + size_of_attributes(&class.attributes)
            }
            Object::Iterator(iterator) => match iterator.undelegated() {
                Iter::Set(_, _, left) | Iter::Function(_, _, left) => VALUE_BYTES * left.len(),
                Iter::Zip(all) => VALUE_BYTES * all.len(),
                Iter::Generator(code, ..) => VALUE_BYTES * code.clauses.len(),
                _ => 0,
            },
            _ => 0,
        }
}

fn size_of_attributes(attributes: &Attributes) -> usize {
    attributes.iter().map(|(name, _)| FIELD_BYTES + name.len()).sum()
}

/// Appends the values that `object` refers to directly to `out`.
fn push_references(object: &Object, out: &mut Vec<Value>) {
    match object {
        Object::Free | Object::Str(_) | Object::Big(_) | Object::Range(_) | Object::Module(_) => {}
        Object::Tuple(values) | Object::List(values) => out.extend(values),
        Object::Dict(dict) | Object::Set(dict) => {
            out.extend(dict.entries().flat_map(|(key, value)| [key, value]));
        }
        Object::View(_, source) | Object::Initializer(source) => out.push(Value::Object(*source)),
        Object::Iterator(iterator) => match iterator.undelegated() {
            Iter::Sequence(source, _)
            | Iter::Reversed(source, _)
            | Iter::Dict { source, .. }
            | Iter::Enumerate(source, _) => out.push(Value::Object(*source)),
            Iter::Range { .. } | Iter::Running | Iter::Exhausted => {}
            Iter::Delegated(_) => unreachable!("only one generator delegates to another"),
            Iter::Set(source, _, left) | Iter::Function(_, source, left) => {
                out.extend(left.iter().chain([&Value::Object(*source)]));
            }
            Iter::Instance(source) => out.push(*source),
            Iter::Generator(_, frame, open) => {
                out.extend(open.iter().chain([frame]).map(|&handle| Value::Object(handle)));
            }
            Iter::Zip(all) => out.extend(all.iter().map(|&handle| Value::Object(handle))),
            Iter::Map(function, source) | Iter::Filter(function, source) => {
                out.extend([*function, Value::Object(*source)]);
            }
        },
        Object::Frame(slots, parent) => {
            out.extend(slots.iter().flatten());
            out.extend(parent.map(Value::Object));
        }
        Object::Function(_, frame, defaults, attributes) => {
            out.extend(attributes.iter().map(|(_, value)| *value));
            out.push(Value::Object(*frame));
            out.extend(defaults.iter().flatten());
        }
        Object::Method(source, _) => out.push(*source),
        Object::BoundMethod(source, function) => out.extend([source, function]),
        Object::Super(class, source) => out.extend([Value::Object(*class), *source]),
        Object::Class(class) => {
            out.extend(class.ancestors.iter().copied().map(Value::Object));
            out.extend(class.attributes.iter().map(|(_, value)| *value));
        }
        Object::Instance(instance) => {
            out.extend(instance.class.map(Value::Object).into_iter().chain(instance.plain));
            out.extend(instance.attributes.iter().map(|(_, value)| *value));
        }
        Object::Record(_, fields) => out.extend(fields.iter().map(|(_, value)| *value)),
    }
}
