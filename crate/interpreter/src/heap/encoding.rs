//! Encodes the objects of a heap as bytes that do not depend on their positions in the heap. The
//! machine of the properties compares these bytes to see which global variables have changed.

use super::{Attributes, Handle, Heap, Iter, Object, push_references};
use crate::value::Value;

/// The maximum size of an encoding. A shared tuple is written once for each reference, so nested
/// tuples could otherwise make the encoding grow exponentially.
const BYTES_MAX: usize = 1 << 20;

fn write_varint(mut number: u64, out: &mut Vec<u8>) {
    while number > 127 {
        out.push(number as u8 | 128);
        number >>= 7;
    }
    out.push(number as u8);
}

fn write_tag(tag: u8, count: usize, out: &mut Vec<u8>) {
    out.push(tag);
    write_varint(count as u64, out);
}

fn write_text(tag: u8, text: &str, out: &mut Vec<u8>) {
    write_tag(tag, text.len(), out);
    out.extend_from_slice(text.as_bytes());
}

fn write_names(attributes: &Attributes, out: &mut Vec<u8>) {
    for (name, _) in attributes {
        write_text(b'.', name, out);
    }
    out.push(b';');
}

/// Writes values of one heap.
pub(crate) struct Encoder<'a> {
    heap: &'a Heap,
    /// The number of constants. They are the first objects of the heap, and are the same in every
    /// heap of the program.
    constants: usize,
    /// For each heap index, the number by which later references to that object are written,
    /// starting at 1. It is 0 for an object that has not been written or skipped.
    numbers: Vec<u32>,
    /// The indices of the objects that have a number, in the order of these numbers.
    numbered: Vec<usize>,
}

impl<'a> Encoder<'a> {
    pub(crate) fn new(heap: &'a Heap, constants: usize) -> Self {
        let numbers = vec![0; heap.objects.len()];
        let numbered = Vec::with_capacity(heap.objects.len());
        Self { heap, constants, numbers, numbered }
    }

    /// Assigns `object` a number. From now on, references to it are written as that number, without
    /// the object's content.
    pub(crate) fn skip(&mut self, object: Handle) {
        self.numbered.push(object.index());
        self.numbers[object.index()] = self.numbered.len() as u32;
    }

    /// Appends the encoding of everything that is reachable from `roots`, including objects that
    /// earlier calls have written. Returns `false` if a value is too large or cannot be encoded.
    pub(crate) fn write(&mut self, roots: &[Value], out: &mut Vec<u8>) -> bool {
        let skipped = self.numbered.len();
        let is_complete = self.write_reachable(roots, out);
        for index in self.numbered.drain(skipped..) {
            self.numbers[index] = 0;
        }
        is_complete
    }

    fn write_reachable(&mut self, roots: &[Value], out: &mut Vec<u8>) -> bool {
        let mut open = Vec::with_capacity(64);
        open.extend(roots);
        while let Some(value) = open.pop() {
            let handle = match value {
                Value::Object(handle) => handle,
                scalar => {
                    encode_scalar(scalar, out);
                    continue;
                }
            };
            let object = self.heap.get(handle);
            let has_identity =
                !matches!(object, Object::Str(_) | Object::Big(_) | Object::Tuple(_));
            if has_identity {
                if self.heap.is_frozen(handle) || handle.index() < self.constants {
                    write_tag(b'!', handle.0 as usize, out);
                    continue;
                } else if let seen @ 1.. = self.numbers[handle.index()] {
                    write_tag(b'@', seen as usize, out);
                    continue;
                }
                self.skip(handle);
            }
            if !encode_object(object, &mut open, out) || out.len() > BYTES_MAX {
                return false;
            }
        }
        true
    }
}

fn encode_scalar(value: Value, out: &mut Vec<u8>) {
    let (tag, bits) = match value {
        Value::None => return out.push(b'N'),
        Value::False => return out.push(b'F'),
        Value::True => return out.push(b'T'),
        Value::Int(int) => (b'i', int.cast_unsigned()),
        Value::Float(float) => (b'f', float.get().to_bits()),
        Value::Builtin(builtin) => (b'b', builtin as u64),
        Value::Object(_) => unreachable!("an object is no scalar"),
    };
    out.push(tag);
    write_varint(bits, out);
}

/// Writes the object's type and own data, and pushes the values that it refers to onto the worklist
/// `open`. Returns `false` if the object cannot be encoded.
fn encode_object(object: &Object, open: &mut Vec<Value>, out: &mut Vec<u8>) -> bool {
    let before = open.len();
    match object {
        Object::Set(set) => open.extend(set.first_elements(set.len())),
        _ => push_references(object, open),
    }
    write_tag(b'(', open.len() - before, out);
    let is_bound = |slot: &Option<Value>| u8::from(slot.is_some());
    match object {
        Object::Str(string) => write_text(b's', string, out),
        Object::Tuple(_) => out.push(b't'),
        Object::List(_) => out.push(b'l'),
        Object::Dict(_) => out.push(b'd'),
        Object::Set(set) => out.push(if set.immutable { b'z' } else { b'e' }),
        Object::Frame(slots, _) => {
            write_tag(b'v', slots.len(), out);
            out.extend(slots.iter().map(is_bound));
        }
        Object::Function(id, _, defaults, attributes) => {
            write_tag(b'p', id.number, out);
            out.push(id.module.0);
            out.extend(defaults.iter().map(is_bound));
            write_names(attributes, out);
        }
        Object::Record(kind, fields) => {
            write_text(b'r', kind, out);
            write_names(fields, out);
        }
        Object::Class(class) => {
            write_text(b'c', &class.name, out);
            out.push(class.native as u8);
            write_names(&class.attributes, out);
        }
        Object::Instance(instance) => {
            out.extend([b'o', instance.class.is_some().into(), instance.plain.is_some().into()]);
            write_names(&instance.attributes, out);
        }
        Object::Method(_, name) => write_text(b'm', name, out),
        Object::BoundMethod(..) => out.push(b'n'),
        Object::Initializer(_) => out.push(b'I'),
        // These iterators cannot be encoded, because their state depends on the history of their
        // collection, and not only on its content.
        Object::Iterator(Iter::Dict { .. } | Iter::Set(..)) => return false,
        // Rare kinds of object are written in their debug form, which includes handles. At worst,
        // an unchanged object is then reported as changed.
        other => write_text(b'?', &format!("{other:?}"), out),
    }
    true
}
