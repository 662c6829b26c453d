//! Entries, slices and methods of lists, tuples, dictionaries and sets.

use super::Evaluator;
use super::calls::Keywords;
use crate::ast::Operator;
use crate::error::{Problem, Result, raise, unsupported};
use crate::heap::{Dict, Handle, Object, VALUE_BYTES, View};
use crate::library;
use crate::value::Value;

impl Evaluator<'_> {
    /// `of[index]`.
    pub(super) fn get_item(&mut self, of: Value, index: Value) -> Result<Value> {
        if let Some(item) = self.call_special(of, "__getitem__", &[index])? {
            return Ok(item);
        }
        if self.native_type(of).is_some() {
            return self.call_library("_subscript_class", &[of, index]);
        }
        let (receiver, of) = (of, self.plain(of));
        let Value::Object(handle) = of else { return self.type_error("[]", of) };
        if let Object::Dict(_) = self.heap.get(handle) {
            let key = self.key_in(handle, index)?;
            return match self.dict(handle).get(&key) {
                Some(value) => Ok(value),
                None => self
                    .call_special(receiver, "__missing__", &[index])?
                    .ok_or_else(|| self.key_error(index)),
            };
        }
        if let Some(ends) = self.as_slice(index) {
            return self.slice(of, &ends);
        }
        let Some(length) = self.length(of) else { return self.type_error("[]", of) };
        match self.heap.get(handle) {
            Object::Str(text) => {
                let text = text.clone();
                let position = self.index(index, length as usize)?;
                self.spend(position / 16)?;
                self.new_str(text.chars().nth(position).map(String::from).unwrap_or_default())
            }
            Object::List(_) | Object::Tuple(_) | Object::Range(_) => {
                Ok(self.item(handle, self.position(index, length)?).unwrap_or(Value::None))
            }
            _ => self.type_error("[]", of),
        }
    }

    /// The position that an index names; a negative one counts from the end.
    fn position(&self, index: Value, length: u64) -> Result<u64> {
        let Some(int) = self.plain(index).as_int() else { return self.type_error("[]", index) };
        let position = if int < 0 { int.saturating_add(length as i64) } else { int };
        let position = u64::try_from(position).ok().filter(|&position| position < length);
        position.ok_or_else(|| {
            Problem::NoIndex { index: int.to_string(), length: length.to_string() }.into()
        })
    }

    /// The same in a list or a string. Only a range can be longer than a `usize` counts.
    fn index(&self, index: Value, length: usize) -> Result<usize> {
        self.position(index, length as u64).map(|position| position as usize)
    }

    pub(super) fn dict(&mut self, handle: Handle) -> &mut Dict {
        match self.heap.get_mut(handle) {
            Object::Dict(dict) | Object::Set(dict) => dict,
            _ => unreachable!("the type was looked at"),
        }
    }

    fn sequence(&mut self, handle: Handle) -> &mut Vec<Value> {
        match self.heap.get_mut(handle) {
            Object::List(items) | Object::Tuple(items) => items,
            _ => unreachable!("the type was looked at"),
        }
    }

    pub(super) fn append(&mut self, list: Handle, item: Value) {
        self.heap.count_growth(2 * VALUE_BYTES);
        self.sequence(list).push(item);
    }

    /// Adds items to a list. An iterator sees those that it has added.
    pub(super) fn extend(&mut self, list: Handle, more: Value) -> Result<()> {
        if let (Value::Object(more), Some(Object::Iterator(_))) = (more, self.object(more)) {
            while let Some(item) = self.next(more)? {
                self.append(list, item);
            }
        } else {
            for item in self.items(more)? {
                self.append(list, item);
            }
        }
        Ok(())
    }

    pub(super) fn insert(&mut self, dict: Handle, name: Value, value: Value) -> Result<()> {
        let key = self.key_in(dict, name)?;
        self.heap.revealed.set_order |=
            matches!(self.heap.get(dict), Object::Set(set) if set.is_unsorted_by(&key));
        let dict = self.dict(dict);
        let before = dict.bytes();
        dict.set(key, (name, value));
        let added = dict.bytes() - before;
        self.heap.count_growth(added);
        Ok(())
    }

    /// `of[index] = value`.
    pub(super) fn set_item(&mut self, of: Value, index: Value, value: Value) -> Result<()> {
        if self.call_special(of, "__setitem__", &[index, value])?.is_some() {
            return Ok(());
        }
        let of = self.plain(of);
        if let Some(ends) = self.as_slice(index) {
            return self.set_slice(of, &ends, Some(value));
        }
        let Value::Object(handle) = of else { return self.type_error("[] =", of) };
        match self.heap.get(handle) {
            Object::Dict(_) => self.insert(handle, index, value),
            Object::List(items) => {
                self.check_mutable(of)?;
                let position = self.index(index, items.len())?;
                self.sequence(handle)[position] = value;
                Ok(())
            }
            _ => self.type_error("[] =", of),
        }
    }

    /// `del of[index]`.
    pub(super) fn del_item(&mut self, of: Value, index: Value) -> Result<()> {
        if self.call_special(of, "__delitem__", &[index])?.is_some() {
            return Ok(());
        }
        let of = self.plain(of);
        if let Some(ends) = self.as_slice(index) {
            return self.set_slice(of, &ends, None);
        }
        let Value::Object(handle) = of else { return self.type_error("del", of) };
        match self.heap.get(handle) {
            Object::Dict(_) => {
                let key = self.key_in(handle, index)?;
                let removed = self.dict(handle).remove(&key).map(drop);
                removed.ok_or_else(|| self.key_error(index))
            }
            Object::List(items) => {
                self.check_mutable(of)?;
                let (position, length) = (self.index(index, items.len())?, items.len());
                self.spend((length - position) / 16)?;
                self.sequence(handle).remove(position);
                Ok(())
            }
            _ => self.type_error("del", of),
        }
    }

    pub(super) fn list_method(
        &mut self,
        list: Handle,
        name: &str,
        args: &[Value],
        keywords: &Keywords,
    ) -> Result<Value> {
        let value = Value::Object(list);
        if !["count", "index", "copy"].contains(&name) {
            self.check_mutable(value)?;
        }
        if name == "sort" {
            Self::check_arity(name, args, 0)?;
            return self.sort_in_place(list, keywords).map(|()| Value::None);
        }
        Self::no_keywords(name, keywords)?;
        let length = self.sequence(list).len();
        let arguments = match name {
            "append" | "extend" | "remove" | "pop" | "count" | "index" => 1,
            "insert" => 2,
            "clear" | "reverse" | "copy" => 0,
            _ => return self.attribute_error(value, name),
        };
        Self::check_arity(name, args, arguments)?;
        let first = || Self::argument(name, args, 0);
        match name {
            "append" => self.append(list, first()?),
            "extend" => self.extend(list, first()?)?,
            "insert" => {
                let Some(position) = self.plain(first()?).as_int() else {
                    return self.type_error(name, first()?);
                };
                let position =
                    if position < 0 { position.saturating_add(length as i64) } else { position };
                let item = Self::argument(name, args, 1)?;
                self.spend(length / 16)?;
                self.heap.count_growth(2 * VALUE_BYTES);
                self.sequence(list).insert(position.clamp(0, length as i64) as usize, item);
            }
            "remove" => {
                let position = self.index_of(list, first()?)?;
                // An `__eq__` method may have shortened the list.
                if position < self.sequence(list).len() {
                    self.sequence(list).remove(position);
                }
            }
            "pop" => {
                if length == 0 {
                    return raise("IndexError", "pop from empty list");
                }
                let position = args.first().map_or(Ok(length - 1), |&at| self.index(at, length))?;
                self.spend((length - position) / 16)?;
                return Ok(self.sequence(list).remove(position));
            }
            "clear" => self.sequence(list).clear(),
            "reverse" => {
                self.spend(length / 16)?;
                self.sequence(list).reverse();
            }
            "copy" => {
                let items = self.items(value)?;
                return Ok(self.add(Object::List(items)));
            }
            _ => return self.tuple_method(list, name, args, keywords),
        }
        Ok(Value::None)
    }

    /// As in Python, a key function sees an empty list. After an error the list is as it was.
    fn sort_in_place(&mut self, list: Handle, keywords: &Keywords) -> Result<()> {
        let items = std::mem::take(self.sequence(list));
        let items = self.heap.add(Object::List(items));
        let sorted = self
            .sorted(Value::Object(items), keywords)
            .map(|sorted| *self.sequence(items) = sorted);
        let changed = !self.sequence(list).is_empty();
        *self.sequence(list) = std::mem::take(self.sequence(items));
        if changed && sorted.is_ok() {
            raise("ValueError", "list modified during sort")
        } else {
            sorted
        }
    }

    /// What lists and tuples have in common.
    pub(super) fn tuple_method(
        &mut self,
        of: Handle,
        name: &str,
        args: &[Value],
        keywords: &Keywords,
    ) -> Result<Value> {
        Self::no_keywords(name, keywords)?;
        Self::check_arity(name, args, 1)?;
        let item = Self::argument(name, args, 0)?;
        if name == "index" {
            return self.index_of(of, item).map(|position| Value::Int(position as i64));
        }
        let mut count = 0;
        for other in self.items(Value::Object(of))? {
            count += i64::from(self.equal(item, other)?);
        }
        Ok(Value::Int(count))
    }

    /// Where an item is.
    fn index_of(&mut self, of: Handle, item: Value) -> Result<usize> {
        for (position, other) in self.items(Value::Object(of))?.into_iter().enumerate() {
            if self.equal(item, other)? {
                return Ok(position);
            }
        }
        Err(Problem::NotFound { value: self.preview(item) }.into())
    }

    pub(super) fn dict_method(
        &mut self,
        dict: Handle,
        name: &str,
        args: &[Value],
        keywords: &Keywords,
    ) -> Result<Value> {
        let most = match name {
            "get" | "pop" | "setdefault" => 2,
            "update" => 1,
            "keys" | "values" | "items" | "copy" | "clear" | "popitem" => 0,
            _ => return self.attribute_error(Value::Object(dict), name),
        };
        Self::no_keywords(name, keywords)?;
        Self::check_arity(name, args, most)?;
        match name {
            "keys" => return Ok(self.add(Object::View(View::Keys, dict))),
            "values" => return Ok(self.add(Object::View(View::Values, dict))),
            "items" => return Ok(self.add(Object::View(View::Items, dict))),
            "copy" => return self.copy(dict).map(Value::Object),
            "clear" => self.dict(dict).clear(),
            "popitem" => {
                let last = self.dict(dict).entries().next_back();
                let Some((key, value)) = last else {
                    return raise("KeyError", "popitem(): dictionary is empty");
                };
                self.del_item(Value::Object(dict), key)?;
                return Ok(self.add(Object::Tuple(vec![key, value])));
            }
            "update" => self.update(dict, Self::argument(name, args, 0)?)?,
            _ => return self.dict_lookup(dict, name, args),
        }
        Ok(Value::None)
    }

    /// `get`, `pop` and `setdefault`.
    fn dict_lookup(&mut self, dict: Handle, name: &str, args: &[Value]) -> Result<Value> {
        let index = Self::argument(name, args, 0)?;
        let key = self.key_in(dict, index)?;
        let found = match name {
            "pop" => self.dict(dict).remove(&key).map(|(_, value)| value),
            _ => self.dict(dict).get(&key),
        };
        let default = args.get(1).copied();
        match (found, name) {
            (Some(value), _) => Ok(value),
            (None, "pop") if default.is_none() => Err(self.key_error(index)),
            (None, "setdefault") => {
                let value = default.unwrap_or(Value::None);
                self.insert(dict, index, value)?;
                Ok(value)
            }
            _ => Ok(default.unwrap_or(Value::None)),
        }
    }

    /// Adds the entries of another dictionary, or pairs. An iterator sees those that it has added.
    pub(super) fn update(&mut self, dict: Handle, more: Value) -> Result<()> {
        let plain = self.plain_mapping(more)?;
        if let Some(Object::Dict(more)) = self.object(plain) {
            let entries: Vec<_> = more.entries().collect();
            return entries.into_iter().try_for_each(|(key, value)| self.insert(dict, key, value));
        }
        let pairs = self.iterator(more)?;
        while let Some(pair) = self.next(pairs)? {
            let [name, value] = self.items(pair)?[..] else {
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
    pub(super) fn mapping_entries(&mut self, of: Value) -> Result<Vec<(Value, Value)>> {
        let plain = self.plain_mapping(of)?;
        let Some(Object::Dict(dict)) = self.object(plain) else {
            return self.type_error("**", of);
        };
        let entries: Vec<_> = dict.entries().collect();
        self.spend(entries.len()).map(|()| entries)
    }

    /// A copy of a dictionary or a set.
    pub(super) fn copy(&mut self, of: Handle) -> Result<Handle> {
        let steps = self.dict(of).len();
        self.spend(steps)?;
        Ok(self.heap.add(self.heap.get(of).clone()))
    }

    pub(super) fn set_method(
        &mut self,
        set: Handle,
        name: &str,
        args: &[Value],
        keywords: &Keywords,
    ) -> Result<Value> {
        Self::no_keywords(name, keywords)?;
        let value = Value::Object(set);
        let most = usize::from(!["copy", "clear", "pop"].contains(&name));
        Self::check_arity(name, args, most)?;
        let other = || Self::argument(name, args, 0);
        let operator = match name {
            "union" | "update" => Operator::Or,
            "intersection" | "intersection_update" => Operator::And,
            "difference" | "difference_update" | "issubset" => Operator::Subtract,
            "symmetric_difference" => Operator::Xor,
            "copy" => return self.copy(set).map(Value::Object),
            "clear" => {
                self.dict(set).clear();
                return Ok(Value::None);
            }
            "pop" => {
                let Some(item) = self.dict(set).elements(1).pop() else {
                    return raise("KeyError", "pop from an empty set");
                };
                self.set_element(set, "discard", &[item])?;
                return Ok(item);
            }
            "isdisjoint" => {
                let items = self.iterator(other()?)?;
                while let Some(item) = self.next(items)? {
                    if self.contains(value, item)? {
                        return Ok(Value::Bool(false));
                    }
                }
                return Ok(Value::Bool(true));
            }
            _ => return self.set_element(set, name, args),
        };
        let result = if name.ends_with("update") { set } else { self.copy(set)? };
        self.change_set(result, operator, other()?)?;
        Ok(match name {
            "issubset" => Value::Bool(self.dict(result).len() == 0),
            _ if result == set => Value::None,
            _ => Value::Object(result),
        })
    }

    /// `set |= other` and the like. An iterator sees what it has added or removed.
    pub(super) fn change_set(
        &mut self,
        set: Handle,
        operator: Operator,
        mut other: Value,
    ) -> Result<()> {
        if operator == Operator::And {
            return self.intersect(set, other);
        }
        if operator == Operator::Xor || self.plain(other) == Value::Object(set) {
            let items = self.items(other)?;
            other = self.new_set(items)?;
        }
        let items = self.iterator(other)?;
        while let Some(item) = self.next(items)? {
            let removed = operator != Operator::Or && {
                let key = self.key_in(set, item)?;
                self.dict(set).remove(&key).is_some()
            };
            if !removed && operator != Operator::Subtract {
                self.insert(set, item, Value::None)?;
            }
        }
        Ok(())
    }

    /// Of equal elements, such as `1` and `True`, Python keeps that of the smaller set.
    fn intersect(&mut self, set: Handle, other: Value) -> Result<()> {
        let own = Value::Object(set);
        let larger = self.type_name(other) == "set" && self.length(other) > self.length(own);
        let (source, filter) = if larger { (own, other) } else { (other, own) };
        let mut common = Vec::new();
        for item in self.items(source)? {
            if self.contains(filter, item)? {
                common.push(item);
            }
        }
        self.dict(set).clear();
        common.into_iter().try_for_each(|item| self.insert(set, item, Value::None))
    }

    fn set_element(&mut self, set: Handle, name: &str, args: &[Value]) -> Result<Value> {
        let item = Self::argument(name, args, 0)?;
        if name == "add" {
            return self.insert(set, item, Value::None).map(|()| Value::None);
        }
        let key = self.key_in(set, item)?;
        let removed = self.dict(set).remove(&key).is_some();
        if name == "remove" && !removed {
            return Err(self.key_error(item));
        }
        Ok(Value::None)
    }
}

impl Evaluator<'_> {
    /// `of[first:end:step]`.
    pub(super) fn slice(&mut self, of: Value, ends: &[Value]) -> Result<Value> {
        if self.special(of, "__getitem__").is_some() {
            let slice = self.call_library("slice", ends)?;
            return self.get_item(of, slice);
        }
        let of = self.plain(of);
        let Some(length) = self.length(of) else { return self.type_error("[:]", of) };
        if self.type_name(of) == "range" {
            return Err(unsupported("range(…)[:]").into());
        }
        let (_, indices) = self.slice_indices(ends, length)?;
        self.spend(indices.len())?;
        let Value::Object(handle) = of else { return self.type_error("[:]", of) };
        let object = match self.heap.get(handle) {
            Object::Str(text) => {
                let chars: Vec<char> = text.chars().collect();
                self.spend(chars.len() / 8)?;
                return self
                    .new_str(indices.iter().map(|&position| chars[position]).collect::<String>());
            }
            Object::List(items) => Object::List(indices.iter().map(|&at| items[at]).collect()),
            Object::Tuple(items) => Object::Tuple(indices.iter().map(|&at| items[at]).collect()),
            _ => return self.type_error("[:]", of),
        };
        Ok(self.add(object))
    }

    /// The start, stop and step of a `slice` object.
    fn as_slice(&self, value: Value) -> Option<Vec<Value>> {
        self.instance(value)?
            .class
            .filter(|&class| Value::Object(class) == library::builtin("slice"))?;
        ["start", "stop", "step"].iter().map(|name| self.own_attribute(value, name)).collect()
    }

    /// `of[first:end:step] = value`, or `del` without a value.
    pub(super) fn set_slice(
        &mut self,
        of: Value,
        ends: &[Value],
        value: Option<Value>,
    ) -> Result<()> {
        let method = if value.is_some() { "__setitem__" } else { "__delitem__" };
        if self.special(of, method).is_some() {
            let slice = self.call_library("slice", ends)?;
            return self.call_special(of, method, &[&[slice], value.as_slice()].concat()).map(drop);
        }
        let of = self.plain(of);
        let (Value::Object(list), Some(Object::List(_))) = (of, self.object(of)) else {
            return self.type_error("[:] =", of);
        };
        self.check_mutable(of)?;
        let new = value.map_or(Ok(Vec::new()), |value| self.items(value))?;
        let length = self.sequence(list).len();
        self.spend(length / 16)?;
        self.heap.count_growth(2 * VALUE_BYTES * new.len());
        let (first, mut indices) = self.slice_indices(ends, length as u64)?;
        let contiguous = self.plain(ends[2]).as_int().is_none_or(|step| step == 1);
        let items = self.sequence(list);
        if contiguous {
            items.splice(first..first + indices.len(), new);
        } else if value.is_none() {
            indices.sort_unstable();
            let remaining = (0..length).filter(|index| indices.binary_search(index).is_err());
            *items = remaining.map(|index| items[index]).collect();
        } else if indices.len() == new.len() {
            indices.into_iter().zip(new).for_each(|(index, item)| items[index] = item);
        } else {
            return raise("ValueError", "the sequence and the extended slice differ in size");
        }
        Ok(())
    }

    /// Where a slice begins, and its indices.
    fn slice_indices(&mut self, ends: &[Value], length: u64) -> Result<(usize, Vec<usize>)> {
        let mut ints = [None; 3];
        for (int, &end) in ints.iter_mut().zip(ends) {
            *int = self.plain(end).as_int();
            if end != Value::None && int.is_none() {
                return self.type_error("[:]", end);
            }
        }
        let [first, end, step] = ints;
        let (step, length) = (step.unwrap_or(1), length as i64);
        if step == 0 {
            return raise("ValueError", "slice step cannot be zero");
        }
        let from_end =
            |position: i64| if position < 0 { position.saturating_add(length) } else { position };
        let (low, high) = if step > 0 { (0, length) } else { (-1, length - 1) };
        let (start, after) = if step > 0 { (low, high) } else { (high, low) };
        let first = first.map_or(start, |position| from_end(position).clamp(low, high));
        let end = end.map_or(after, |position| from_end(position).clamp(low, high));
        let before_end = |&position: &i64| if step > 0 { position < end } else { position > end };
        let next = |&position: &i64| position.checked_add(step);
        let indices = std::iter::successors(Some(first), next).take_while(before_end);
        Ok((first.max(0) as usize, indices.map(|position| position as usize).collect()))
    }
}
