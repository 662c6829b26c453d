//! Iterates over values.

use super::Evaluator;
use crate::cost;
use crate::error::{Problem, Result, unsupported};
use crate::heap::{Handle, Iter, Object, View};
use crate::value::Value;

impl Evaluator<'_> {
    /// An iterator over a value.
    pub(super) fn create_iterator(&mut self, source: Value) -> Result<Handle> {
        if let Some(result) = self.call_special(source, "__iter__", &[])? {
            return self.as_iterator("__iter__", result);
        }
        let source = self.underlying_builtin(source);
        let Value::Object(handle) = source else { return self.type_error("for", source) };
        let iterator = match self.heap.get(handle) {
            Object::Iterator(_) => return Ok(handle),
            Object::List(_) | Object::Tuple(_) => Iter::Sequence(handle, 0),
            &Object::Range(range @ [next, _, step]) => {
                Iter::Range { next, step, left: range_length(range) }
            }
            Object::Str(text) => {
                let text = text.clone();
                let chars = self.split_chars(&text)?;
                Iter::Sequence(self.heap.add(Object::Tuple(chars)), 0)
            }
            Object::Dict(_) => self.entries(View::Keys, handle, false),
            &Object::View(view, source) => self.entries(view, source, false),
            Object::Set(set) => {
                let version = set.version();
                let mut elements = set.first_elements(set.len());
                self.spend(elements.len() / cost::ITEMS_PER_STEP)?;
                elements.reverse();
                Iter::Set(handle, version, elements)
            }
            _ if self.lookup_special_method(source, "__getitem__").is_some() => {
                Iter::Instance(self.call_library("_IndexIterator", &[source])?)
            }
            _ => return self.type_error("for", source),
        };
        Ok(self.heap.add(Object::Iterator(iterator)))
    }

    /// Returns `value` as an iterator, without calling `__iter__`. Fails if it is not one;
    /// `function` is only used in the error.
    pub(super) fn as_iterator(&mut self, function: &str, value: Value) -> Result<Handle> {
        match (value, self.as_object(value)) {
            (Value::Object(handle), Some(Object::Iterator(_))) => Ok(handle),
            _ if self.lookup_special_method(value, "__next__").is_some() => {
                Ok(self.heap.add(Object::Iterator(Iter::Instance(value))))
            }
            _ => self.type_error(function, value),
        }
    }

    /// Creates the iterator for `reversed(source)`.
    pub(super) fn create_reversed_iterator(&mut self, source: Value) -> Result<Iter> {
        let (Value::Object(handle), Some(length)) = (source, self.builtin_len(source)) else {
            return self.type_error("reversed", source);
        };
        Ok(match self.heap.get(handle) {
            Object::Dict(_) => self.entries(View::Keys, handle, true),
            &Object::View(view, source) => self.entries(view, source, true),
            Object::Set(_) => return self.type_error("reversed", source),
            Object::Str(_) => {
                let chars = self.collect_items(source)?;
                Iter::Reversed(self.heap.add(Object::Tuple(chars)), length)
            }
            _ => Iter::Reversed(handle, length),
        })
    }

    fn entries(&self, view: View, source: Handle, reversed: bool) -> Iter {
        let dict = self.dict(source);
        Iter::Dict { view, source, indices: dict.indices(), version: dict.version(), reversed }
    }

    /// Splits a string into strings of one character.
    pub(super) fn split_chars(&mut self, text: &str) -> Result<Vec<Value>> {
        self.spend(text.len())?;
        let chars = text.chars().map(|ch| Object::Str(ch.to_string().into()));
        Ok(chars.map(|ch| Value::Object(self.heap.add(ch))).collect())
    }

    /// Advances an iterator, and charges one step. Returns `None` if it is exhausted.
    pub(super) fn next(&mut self, iterator: Handle) -> Result<Option<Value>> {
        self.spend(1)?;
        let state = self.iterator_mut(iterator);
        match state {
            Iter::Sequence(source, next) => {
                let source = *source;
                let index = std::mem::replace(next, *next + 1);
                let item = self.sequence_items(source).get(index).copied();
                if item.is_none() {
                    *self.iterator_mut(iterator) = Iter::Exhausted;
                }
                Ok(item)
            }
            Iter::Range { left: 0, .. } | Iter::Exhausted => Ok(None),
            Iter::Range { next, step, left } => {
                *left -= 1;
                Ok(Some(Value::Int(std::mem::replace(next, next.wrapping_add(*step)))))
            }
            _ => self.next_nested(iterator),
        }
    }

    #[inline(always)]
    pub(super) fn iterator_mut(&mut self, iterator: Handle) -> &mut Iter {
        match self.heap.get_mut(iterator) {
            Object::Iterator(state) => state,
            _ => unreachable!("only an iterator has a next value"),
        }
    }

    /// Advances an iterator that may run Python code. Its state is moved out of the heap during the
    /// call, so that the evaluator can be borrowed mutably.
    #[inline(never)]
    fn next_nested(&mut self, iterator: Handle) -> Result<Option<Value>> {
        let mut state = std::mem::replace(self.iterator_mut(iterator), Iter::Running);
        let found = self.nested(|inner| inner.step(&mut state));
        let has_ended = match found {
            Ok(item) => item.is_none(),
            // An exception ends a generator, but no other iterator.
            Err(_) => matches!(state, Iter::Generator(..) | Iter::Function(..)),
        };
        *self.iterator_mut(iterator) = if has_ended { Iter::Exhausted } else { state };
        found
    }

    fn step(&mut self, state: &mut Iter) -> Result<Option<Value>> {
        match state {
            Iter::Sequence(..) | Iter::Range { .. } | Iter::Exhausted => {
                unreachable!("`next` advances these")
            }
            Iter::Running => Err(unsupported("g = (next(g) for …)").into()),
            Iter::Delegated(_) => Err(unsupported("next").into()),
            Iter::Generator(code, frame, open) => {
                self.in_module(code.module, |inner| inner.next_element(code, *frame, open))
            }
            Iter::Function(function, frame, path) => {
                Ok(self.resume(*function, *frame, path, Ok(Value::None))?.continue_value())
            }
            Iter::Set(source, version, _) if self.dict(*source).version() != *version => {
                Err(Problem::Changed.into())
            }
            Iter::Set(_, _, left) => Ok(left.pop()),
            Iter::Instance(source) => {
                let item = self.call_special(*source, "__next__", &[]);
                self.suppress("StopIteration", item).map(Option::flatten)
            }

            Iter::Reversed(source, left) => {
                let Some(next) = left.checked_sub(1) else { return Ok(None) };
                *left = next;
                Ok(self.item_at(*source, next))
            }
            Iter::Dict { view, source, indices, version, reversed } => {
                let dict = self.dict(*source);
                let left = indices.len();
                if dict.version() != *version {
                    return Err(Problem::Changed.into());
                }
                let mut entries = indices.filter_map(|index| dict.entry_at(index));
                let entry = if *reversed { entries.next_back() } else { entries.next() };
                // Charge for skipping the gaps that removed entries have left.
                self.spend((left - indices.len()) / cost::ITEMS_PER_STEP)?;
                Ok(entry.map(|(key, value)| match view {
                    View::Keys => key,
                    View::Values => value,
                    View::Items => self.add(Object::Tuple(vec![key, value])),
                }))
            }
            Iter::Enumerate(source, count) => {
                let Some(item) = self.next(*source)? else { return Ok(None) };
                let pair = Object::Tuple(vec![Value::Int(*count), item]);
                *count = count.checked_add(1).ok_or(Problem::TooLarge)?;
                Ok(Some(self.add(pair)))
            }
            Iter::Zip(sources) => {
                let mut items = Vec::with_capacity(sources.len());
                for &source in &*sources {
                    let Some(item) = self.next(source)? else { return Ok(None) };
                    items.push(item);
                }
                Ok((!items.is_empty()).then(|| self.add(Object::Tuple(items))))
            }
            Iter::Map(function, source) => {
                let Some(item) = self.next(*source)? else { return Ok(None) };
                self.call(*function, &[item], &[]).map(Some)
            }
            Iter::Filter(function, source) => loop {
                let Some(item) = self.next(*source)? else { return Ok(None) };
                let accepted = match function {
                    Value::None => item,
                    _ => self.call(*function, &[item], &[])?,
                };
                if self.is_truthy(accepted)? {
                    return Ok(Some(item));
                }
            },
        }
    }

    /// The item of a sequence at an index.
    pub(super) fn item_at(&self, source: Handle, index: u64) -> Option<Value> {
        match self.heap.get(source) {
            Object::List(items) | Object::Tuple(items) => {
                items.get(usize::try_from(index).ok()?).copied()
            }
            Object::Range(range) => range_item(*range, index),
            _ => None,
        }
    }

    /// All items, as a list.
    pub(super) fn collect_items(&mut self, source: Value) -> Result<Vec<Value>> {
        if let Value::Object(handle) = source
            && let Object::List(items) | Object::Tuple(items) = self.heap.get(handle)
        {
            let items = items.clone();
            self.spend(items.len())?;
            return Ok(items);
        }
        let iterator = self.create_iterator(source)?;
        let mut items = Vec::new();
        while let Some(item) = self.next(iterator)? {
            items.push(item);
        }
        Ok(items)
    }
}

/// How many numbers a range has.
pub(super) fn range_length(range: [i64; 3]) -> u64 {
    let [from, to, step] = range;
    let is_empty = if step > 0 { from >= to } else { from <= to };
    if is_empty { 0 } else { from.abs_diff(to).div_ceil(step.unsigned_abs()) }
}

/// The number of a range at an index.
pub(super) fn range_item(range: [i64; 3], index: u64) -> Option<Value> {
    let within = index < range_length(range);
    within.then(|| Value::Int(range[0].wrapping_add((index as i64).wrapping_mul(range[2]))))
}
