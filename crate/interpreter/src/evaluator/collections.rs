//! Subscripts and methods of lists, tuples, dictionaries and sets.

use super::Evaluator;
use super::calls::Keywords;
use crate::ast::Operator;
use crate::cost;
use crate::error::{Problem, Result, raise};
use crate::heap::{Dict, Handle, Object, VALUE_BYTES, View};
use crate::method::Method;
use crate::value::Value;

impl Evaluator<'_> {
    /// `container[index]`.
    pub(super) fn get_item(&mut self, container: Value, index: Value) -> Result<Value> {
        match (container, self.as_object(container), index) {
            (_, Some(Object::List(items) | Object::Tuple(items)), Value::Int(int)) => {
                Ok(items[normalize_position(int, items.len() as u64)? as usize])
            }
            (Value::Object(dict), Some(Object::Dict(_)), _) => {
                self.find_dict_value(dict, index)?.ok_or_else(|| self.key_error(index))
            }
            _ => self.general_item(container, index),
        }
    }

    #[inline(never)]
    fn general_item(&mut self, container: Value, index: Value) -> Result<Value> {
        if let Some(item) = self.call_special(container, "__getitem__", &[index])? {
            return Ok(item);
        }
        if self.native_type(container).is_some() {
            return self.call_library("_subscript_class", &[container, index]);
        }
        let receiver = container;
        let container = self.underlying_builtin(container);
        let Value::Object(handle) = container else { return self.type_error("[]", container) };
        if let Object::Dict(_) = self.heap.get(handle) {
            return match self.find_dict_value(handle, index)? {
                Some(value) => Ok(value),
                None => self
                    .call_special(receiver, "__missing__", &[index])?
                    .ok_or_else(|| self.key_error(index)),
            };
        }
        if let Some(ends) = self.as_slice(index) {
            return self.slice(container, ends);
        }
        let Some(length) = self.builtin_len(container) else {
            return self.type_error("[]", container);
        };
        match self.heap.get(handle) {
            Object::Str(text) => {
                let text = text.clone();
                let position = self.resolve_index(index, length as usize)?;
                self.spend(position / cost::BYTES_PER_STEP)?;
                self.new_str(text.chars().nth(position).map_or_default(String::from))
            }
            Object::List(_) | Object::Tuple(_) | Object::Range(_) => Ok(self
                .item_at(handle, self.resolve_position(index, length)?)
                .unwrap_or(Value::None)),
            _ => self.type_error("[]", container),
        }
    }

    /// Converts a Python index to a position in a sequence of `length` items.
    fn resolve_position(&self, index: Value, length: u64) -> Result<u64> {
        match self.underlying_builtin(index).as_int() {
            Some(int) => normalize_position(int, length),
            None => self.type_error("[]", index),
        }
    }

    /// Like [`Self::resolve_position`], but as a `usize`. That suffices for lists and strings,
    /// because only a range can be longer.
    fn resolve_index(&self, index: Value, length: usize) -> Result<usize> {
        self.resolve_position(index, length as u64).map(|position| position as usize)
    }

    /// The entries of a dictionary or a set.
    #[inline(always)]
    pub(super) fn dict(&self, handle: Handle) -> &Dict {
        match self.heap.get(handle) {
            Object::Dict(dict) | Object::Set(dict) => dict,
            _ => unreachable!("the type was checked"),
        }
    }

    #[inline(always)]
    pub(super) fn dict_mut(&mut self, handle: Handle) -> &mut Dict {
        match self.heap.get_mut(handle) {
            Object::Dict(dict) | Object::Set(dict) => dict,
            _ => unreachable!("the type was checked"),
        }
    }

    /// The value that a dictionary has for `key`. For an element of a set, it is Python's `None`.
    #[inline]
    pub(super) fn find_dict_value(&mut self, dict: Handle, key: Value) -> Result<Option<Value>> {
        if let Some(value) = self.dict(dict).get_identical(key) {
            self.spend_one()?;
            return Ok(Some(value));
        }
        let key = self.key_in(dict, key)?;
        Ok(self.dict(dict).get(&key))
    }

    /// The items of a list or a tuple.
    #[inline(always)]
    pub(super) fn sequence_items(&self, handle: Handle) -> &[Value] {
        match self.heap.get(handle) {
            Object::List(items) | Object::Tuple(items) => items,
            _ => unreachable!("the type was checked"),
        }
    }

    #[inline(always)]
    pub(super) fn sequence_mut(&mut self, list: Handle) -> &mut Vec<Value> {
        match self.heap.get_mut(list) {
            Object::List(items) => items,
            _ => unreachable!("the type was checked"),
        }
    }

    pub(super) fn append(&mut self, list: Handle, item: Value) {
        self.heap.count_growth(2 * VALUE_BYTES);
        self.sequence_mut(list).push(item);
    }

    /// Appends the items of `more` to a list. An iterator is consumed item by item, so its code
    /// sees the items that were already appended.
    pub(super) fn extend(&mut self, list: Handle, more: Value) -> Result<()> {
        if let (Value::Object(more), Some(Object::Iterator(_))) = (more, self.as_object(more)) {
            while let Some(item) = self.next(more)? {
                self.append(list, item);
            }
        } else {
            for item in self.collect_items(more)? {
                self.append(list, item);
            }
        }
        Ok(())
    }

    pub(super) fn insert(&mut self, dict: Handle, name: Value, value: Value) -> Result<()> {
        let key = self.key_in(dict, name)?;
        let (Object::Dict(dict) | Object::Set(dict)) = self.heap.get_mut(dict) else {
            unreachable!("the type was checked")
        };
        let added = dict.set(key, name, value);
        self.heap.count_growth(added);
        Ok(())
    }

    /// `container[index] = value`.
    pub(super) fn set_item(&mut self, container: Value, index: Value, value: Value) -> Result<()> {
        if self.call_special(container, "__setitem__", &[index, value])?.is_some() {
            return Ok(());
        }
        let container = self.underlying_builtin(container);
        if let Some(ends) = self.as_slice(index) {
            return self.set_slice(container, ends, Some(value));
        }
        let Value::Object(handle) = container else { return self.type_error("[] =", container) };
        match self.heap.get(handle) {
            Object::Dict(_) => self.insert(handle, index, value),
            Object::List(items) => {
                self.check_mutable(container)?;
                let position = self.resolve_index(index, items.len())?;
                self.sequence_mut(handle)[position] = value;
                Ok(())
            }
            _ => self.type_error("[] =", container),
        }
    }

    /// `del container[index]`.
    pub(super) fn del_item(&mut self, container: Value, index: Value) -> Result<()> {
        if self.call_special(container, "__delitem__", &[index])?.is_some() {
            return Ok(());
        }
        let container = self.underlying_builtin(container);
        if let Some(ends) = self.as_slice(index) {
            return self.set_slice(container, ends, None);
        }
        let Value::Object(handle) = container else { return self.type_error("del", container) };
        match self.heap.get(handle) {
            Object::Dict(_) => {
                self.remove(handle, index)?.map(drop).ok_or_else(|| self.key_error(index))
            }
            Object::List(items) => {
                self.check_mutable(container)?;
                let length = items.len();
                let position = self.resolve_index(index, length)?;
                self.spend((length - position) / cost::ITEMS_PER_STEP)?;
                self.sequence_mut(handle).remove(position);
                Ok(())
            }
            _ => self.type_error("del", container),
        }
    }

    pub(super) fn list_method(
        &mut self,
        list: Handle,
        method: Method,
        args: &[Value],
    ) -> Result<Value> {
        let name = method.name();
        let value = Value::Object(list);
        if !matches!(method, Method::Count | Method::Index | Method::Copy) {
            self.check_mutable(value)?;
        }

        let length = self.sequence_items(list).len();
        let max = match method {
            Method::Clear | Method::Reverse | Method::Copy => 0,
            Method::Insert => 2,
            _ => 1,
        };
        Self::check_arity(name, args, max)?;
        let first = || Self::required_argument(name, args, 0);
        match method {
            Method::Append => self.append(list, first()?),
            Method::Extend => self.extend(list, first()?)?,
            Method::Insert => {
                let Some(position) = self.underlying_builtin(first()?).as_int() else {
                    return self.type_error(name, first()?);
                };
                let position =
                    if position < 0 { position.saturating_add(length as i64) } else { position };
                let item = Self::required_argument(name, args, 1)?;
                self.spend(length / cost::ITEMS_PER_STEP)?;
                self.heap.count_growth(2 * VALUE_BYTES);
                self.sequence_mut(list).insert(position.clamp(0, length as i64) as usize, item);
            }
            Method::Remove => {
                let position = self.find_index(list, first()?)?;
                self.spend(length / cost::ITEMS_PER_STEP)?;
                // An `__eq__` method may have shortened the list.
                if position < self.sequence_items(list).len() {
                    self.sequence_mut(list).remove(position);
                }
            }
            Method::Pop => {
                if length == 0 {
                    return raise("IndexError", "pop from empty list");
                }
                let position =
                    args.first().map_or(Ok(length - 1), |&at| self.resolve_index(at, length))?;
                self.spend((length - position) / cost::ITEMS_PER_STEP)?;
                return Ok(self.sequence_mut(list).remove(position));
            }
            Method::Clear => self.sequence_mut(list).clear(),
            Method::Reverse => {
                self.spend(length / cost::ITEMS_PER_STEP)?;
                self.sequence_mut(list).reverse();
            }
            Method::Copy => {
                let items = self.collect_items(value)?;
                return Ok(self.add(Object::List(items)));
            }
            _ => return self.tuple_method(list, method, args),
        }
        Ok(Value::None)
    }

    /// Implements `list.sort`. As in Python, the list appears empty while it is being sorted. After
    /// an error it keeps its original order.
    pub(super) fn sort_in_place(
        &mut self,
        list: Handle,
        args: &[Value],
        keywords: &Keywords,
    ) -> Result<()> {
        self.check_mutable(Value::Object(list))?;
        Self::check_arity("sort", args, 0)?;
        let items = std::mem::take(self.sequence_mut(list));
        let items = self.heap.add(Object::List(items));
        let sorted = self
            .sorted(Value::Object(items), keywords)
            .map(|sorted| *self.sequence_mut(items) = sorted);
        let changed = !self.sequence_items(list).is_empty();
        *self.sequence_mut(list) = std::mem::take(self.sequence_mut(items));
        if changed && sorted.is_ok() {
            raise("ValueError", "list modified during sort")
        } else {
            sorted
        }
    }

    /// Implements `index` and `count`, which both lists and tuples have.
    pub(super) fn tuple_method(
        &mut self,
        container: Handle,
        method: Method,
        args: &[Value],
    ) -> Result<Value> {
        let name = method.name();

        Self::check_arity(name, args, 1)?;
        let item = Self::required_argument(name, args, 0)?;
        if method == Method::Index {
            return self.find_index(container, item).map(|position| Value::Int(position as i64));
        }
        let mut count = 0;
        for other in self.collect_items(Value::Object(container))? {
            count += i64::from(self.is_same_or_equal(item, other)?);
        }
        Ok(Value::Int(count))
    }

    /// The position of the first item that equals `item`. Raises `ValueError` if there is none.
    fn find_index(&mut self, container: Handle, item: Value) -> Result<usize> {
        self.find_item(container, item)?
            .ok_or_else(|| Problem::NotFound { value: self.preview(item) }.into())
    }

    pub(super) fn dict_method(
        &mut self,
        dict: Handle,
        method: Method,
        args: &[Value],
    ) -> Result<Value> {
        let name = method.name();
        let max = match method {
            Method::Get | Method::Pop | Method::Setdefault => 2,
            Method::Update => 1,
            _ => 0,
        };

        Self::check_arity(name, args, max)?;
        match method {
            Method::Keys => return Ok(self.add(Object::View(View::Keys, dict))),
            Method::Values => return Ok(self.add(Object::View(View::Values, dict))),
            Method::Items => return Ok(self.add(Object::View(View::Items, dict))),
            Method::Copy => return self.copy_dict(dict).map(Value::Object),
            Method::Clear => self.dict_mut(dict).clear(),
            Method::Popitem => {
                let last = self.dict(dict).entries().next_back();
                let Some((key, value)) = last else {
                    return raise("KeyError", "popitem(): dictionary is empty");
                };
                self.del_item(Value::Object(dict), key)?;
                return Ok(self.add(Object::Tuple(vec![key, value])));
            }
            Method::Update => self.update(dict, Self::required_argument(name, args, 0)?)?,
            _ => return self.dict_lookup(dict, method, args),
        }
        Ok(Value::None)
    }

    /// `get`, `pop` and `setdefault`.
    fn dict_lookup(&mut self, dict: Handle, method: Method, args: &[Value]) -> Result<Value> {
        let index = Self::required_argument(method.name(), args, 0)?;
        let found = if method == Method::Pop {
            self.remove(dict, index)?
        } else {
            self.find_dict_value(dict, index)?
        };
        let default = args.get(1).copied();
        match (found, method) {
            (Some(value), _) => Ok(value),
            (None, Method::Pop) if default.is_none() => Err(self.key_error(index)),
            (None, Method::Setdefault) => {
                let value = default.unwrap_or(Value::None);
                self.insert(dict, index, value)?;
                Ok(value)
            }
            _ => Ok(default.unwrap_or(Value::None)),
        }
    }

    /// Removes a key of a dictionary or an element of a set. Returns its value, if it was there.
    pub(super) fn remove(&mut self, dict: Handle, key: Value) -> Result<Option<Value>> {
        let key = self.key_in(dict, key)?;
        Ok(self.dict_mut(dict).remove(&key))
    }

    /// Adds the entries of a mapping, or an iterable of pairs, to `dict`. An iterator is consumed
    /// pair by pair, so its code sees the entries that were already added.
    pub(super) fn update(&mut self, dict: Handle, more: Value) -> Result<()> {
        let plain = self.plain_mapping(more)?;
        if let Some(Object::Dict(more)) = self.as_object(plain) {
            let entries: Vec<_> = more.entries().collect();
            return entries.into_iter().try_for_each(|(key, value)| self.insert(dict, key, value));
        }
        let pairs = self.create_iterator(more)?;
        while let Some(pair) = self.next(pairs)? {
            let [name, value] = self.collect_items(pair)?[..] else {
                return raise(
                    "ValueError",
                    "dictionary update sequence element must have length 2",
                );
            };
            self.insert(dict, name, value)?;
        }
        Ok(())
    }

    /// The entries of the operand of `**`.
    pub(super) fn mapping_entries(&mut self, container: Value) -> Result<Vec<(Value, Value)>> {
        let plain = self.plain_mapping(container)?;
        let Some(Object::Dict(dict)) = self.as_object(plain) else {
            return self.type_error("**", container);
        };
        let entries: Vec<_> = dict.entries().collect();
        self.spend(entries.len()).map(|()| entries)
    }

    /// A copy of a dictionary or a set.
    pub(super) fn copy_dict(&mut self, container: Handle) -> Result<Handle> {
        let steps = self.dict(container).len();
        self.spend(steps)?;
        Ok(self.heap.add(self.heap.get(container).clone()))
    }

    pub(super) fn set_method(
        &mut self,
        set: Handle,
        method: Method,
        args: &[Value],
    ) -> Result<Value> {
        let name = method.name();

        let value = Value::Object(set);
        let max = usize::from(!matches!(method, Method::Copy | Method::Clear | Method::Pop));
        Self::check_arity(name, args, max)?;
        let other = || Self::required_argument(name, args, 0);
        let operator = match method {
            Method::Union | Method::Update => Operator::Or,
            Method::Intersection | Method::IntersectionUpdate => Operator::And,
            Method::Difference | Method::DifferenceUpdate | Method::Issubset => Operator::Subtract,
            Method::SymmetricDifference => Operator::Xor,
            Method::Copy => return self.copy_dict(set).map(Value::Object),
            Method::Clear => {
                self.dict_mut(set).clear();
                return Ok(Value::None);
            }
            Method::Pop => {
                let Some(item) = self.dict(set).first_elements(1).pop() else {
                    return raise("KeyError", "pop from an empty set");
                };
                self.remove(set, item)?;
                return Ok(item);
            }
            Method::Isdisjoint => {
                let items = self.create_iterator(other()?)?;
                while let Some(item) = self.next(items)? {
                    if self.contains(value, item)? {
                        return Ok(Value::False);
                    }
                }
                return Ok(Value::True);
            }
            _ => return self.set_element(set, method, other()?).map(|()| Value::None),
        };
        let is_in_place = matches!(
            method,
            Method::Update | Method::IntersectionUpdate | Method::DifferenceUpdate
        );
        let result = if is_in_place { set } else { self.copy_dict(set)? };
        self.change_set(result, operator, other()?)?;
        Ok(match method {
            Method::Issubset => Value::from(self.dict(result).len() == 0),
            _ if result == set => Value::None,
            _ => Value::Object(result),
        })
    }

    /// Executes `set |= other` and the other in-place operators. For `|` and `-`, an iterator is
    /// consumed item by item, so its code sees the changes so far.
    pub(super) fn change_set(
        &mut self,
        set: Handle,
        operator: Operator,
        mut other: Value,
    ) -> Result<()> {
        if operator == Operator::And {
            return self.intersect(set, other);
        }
        if operator == Operator::Xor || self.underlying_builtin(other) == Value::Object(set) {
            let items = self.collect_items(other)?;
            other = self.new_set(items)?;
        }
        let items = self.create_iterator(other)?;
        while let Some(item) = self.next(items)? {
            let removed = operator != Operator::Or && self.remove(set, item)?.is_some();
            if !removed && operator != Operator::Subtract {
                self.insert(set, item, Value::None)?;
            }
        }
        Ok(())
    }

    /// Intersects `set` with `other` in place. Of two equal elements, such as `1` and `True`, the
    /// one from the smaller set is kept, as in Python.
    fn intersect(&mut self, set: Handle, other: Value) -> Result<()> {
        let own = Value::Object(set);
        let larger =
            self.type_name(other) == "set" && self.builtin_len(other) > self.builtin_len(own);
        let (source, filter) = if larger { (own, other) } else { (other, own) };
        let mut common = Vec::new();
        for item in self.collect_items(source)? {
            if self.contains(filter, item)? {
                common.push(item);
            }
        }
        self.dict_mut(set).clear();
        common.into_iter().try_for_each(|item| self.insert(set, item, Value::None))
    }

    /// `add`, `remove` and `discard`.
    fn set_element(&mut self, set: Handle, method: Method, item: Value) -> Result<()> {
        if method == Method::Add {
            return self.insert(set, item, Value::None);
        }
        if self.remove(set, item)?.is_none() && method == Method::Remove {
            return Err(self.key_error(item));
        }
        Ok(())
    }
}

/// The position that `index` names in a sequence of `length` items. A negative one counts from the
/// end.
#[inline]
fn normalize_position(index: i64, length: u64) -> Result<u64> {
    let position = if index < 0 { index + length as i64 } else { index };
    match u64::try_from(position) {
        Ok(position) if position < length => Ok(position),
        _ => no_index(index, length),
    }
}

#[cold]
#[inline(never)]
fn no_index(index: i64, length: u64) -> Result<u64> {
    Err(Problem::NoIndex { index: index.to_string(), length: length.to_string() }.into())
}
