//! Reads, assigns and deletes slices.

use super::Evaluator;
use super::iterate::range_length;
use crate::cost;
use crate::error::{Result, raise, unsupported};
use crate::heap::{Object, VALUE_BYTES};
use crate::library;
use crate::value::Value;

/// The start, the stop and the step of a slice. One that is left out is `None`.
pub(super) type SliceEnds = [Value; 3];

/// The positions that a slice selects.
#[derive(Clone, Copy)]
struct Slice {
    first: usize,
    step: i64,
    count: usize,
}

impl Slice {
    fn positions(self) -> impl Iterator<Item = usize> {
        (0..self.count).map(move |index| (self.first as i64 + index as i64 * self.step) as usize)
    }
}

impl Evaluator<'_> {
    /// `container[first:end:step]`.
    pub(super) fn slice(&mut self, container: Value, ends: SliceEnds) -> Result<Value> {
        if self.lookup_special_method(container, "__getitem__").is_some() {
            let slice = self.call_library("slice", &ends)?;
            return self.get_item(container, slice);
        }
        let container = self.underlying_builtin(container);
        let Some(length) = self.builtin_len(container) else {
            return self.type_error("[:]", container);
        };
        if let Some(Object::Range(_)) = self.as_object(container) {
            return Err(unsupported("range(…)[:]").into());
        }
        let slice = self.resolve_slice(ends, length)?;
        self.spend(slice.count)?;
        let object = match self.as_object(container) {
            Some(Object::Str(text)) => {
                let chars: Vec<char> = text.chars().collect();
                self.spend(chars.len() / cost::CHARS_PER_STEP)?;
                return self.new_str(slice.positions().map(|at| chars[at]).collect::<String>());
            }
            Some(Object::List(items)) => {
                Object::List(slice.positions().map(|at| items[at]).collect())
            }
            Some(Object::Tuple(items)) => {
                Object::Tuple(slice.positions().map(|at| items[at]).collect())
            }
            _ => return self.type_error("[:]", container),
        };
        Ok(self.add(object))
    }

    /// The start, stop and step of a `slice` object.
    #[inline]
    pub(super) fn as_slice(&self, value: Value) -> Option<SliceEnds> {
        self.instance(value)?
            .class
            .filter(|&class| Value::Object(class) == library::builtin_definition("slice"))?;
        let end = |name| self.own_attribute(value, name);
        Some([end("start")?, end("stop")?, end("step")?])
    }

    /// `container[first:end:step] = value`, or `del` without a value.
    pub(super) fn set_slice(
        &mut self,
        container: Value,
        ends: SliceEnds,
        value: Option<Value>,
    ) -> Result<()> {
        let method = if value.is_some() { "__setitem__" } else { "__delitem__" };
        if self.lookup_special_method(container, method).is_some() {
            let slice = self.call_library("slice", &ends)?;
            return self
                .call_special(container, method, &[&[slice], value.as_slice()].concat())
                .map(drop);
        }
        let container = self.underlying_builtin(container);
        let (Value::Object(list), Some(Object::List(_))) = (container, self.as_object(container))
        else {
            return self.type_error("[:] =", container);
        };
        self.check_mutable(container)?;
        let new = value.map_or(Ok(Vec::new()), |value| self.collect_items(value))?;
        let length = self.sequence_items(list).len();
        self.spend(length / cost::ITEMS_PER_STEP)?;
        self.heap.count_growth(2 * VALUE_BYTES * new.len());
        let slice = self.resolve_slice(ends, length as u64)?;
        let items = self.sequence_mut(list);
        if slice.step == 1 {
            items.splice(slice.first..slice.first + slice.count, new);
        } else if value.is_none() {
            let mut removed: Vec<usize> = slice.positions().collect();
            removed.sort_unstable();
            let remaining = (0..length).filter(|index| removed.binary_search(index).is_err());
            *items = remaining.map(|index| items[index]).collect();
        } else if slice.count == new.len() {
            slice.positions().zip(new).for_each(|(index, item)| items[index] = item);
        } else {
            return raise("ValueError", "the sequence and the extended slice differ in size");
        }
        Ok(())
    }

    /// The positions that a slice selects in a sequence of `length` items.
    fn resolve_slice(&self, ends: SliceEnds, length: u64) -> Result<Slice> {
        let int = |end: Value| match self.underlying_builtin(end).as_int() {
            None if end != Value::None => self.type_error("[:]", end),
            int => Ok(int),
        };
        let start = int(ends[0])?;
        let limit = int(ends[1])?;
        let step = int(ends[2])?.unwrap_or(1);
        if step == 0 {
            return raise("ValueError", "slice step cannot be zero");
        }
        let length = length as i64;
        let bounds = if step > 0 { 0..=length } else { -1..=length - 1 };
        let clamped = |index: i64| {
            let position = if index < 0 { index + length } else { index };
            position.clamp(*bounds.start(), *bounds.end())
        };
        let first = clamped(start.unwrap_or(if step > 0 { i64::MIN } else { i64::MAX }));
        let end = clamped(limit.unwrap_or(if step > 0 { i64::MAX } else { i64::MIN }));
        let count = range_length([first, end, step]) as usize;
        Ok(Slice { first: first.max(0) as usize, step, count })
    }
}
