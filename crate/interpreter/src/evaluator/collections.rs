//! Entries, slices and methods of lists, tuples, dictionaries and sets.

use super::Evaluator;
use super::calls::Named;
use crate::fault::{Outcome, Problem};
use crate::heap::{Dict, Handle, Object, VALUE_BYTES, View};
use crate::syntax::Operator;
use crate::value::Value;

impl Evaluator<'_> {
    /// `of[index]`.
    pub(super) fn entry(&mut self, of: Value, index: Value) -> Outcome<Value> {
        let Value::Object(handle) = of else { return self.wrong_type("[]", of) };
        if let Object::Dict(_) = self.heap.get(handle) {
            let key = self.key(index)?;
            let found = self.dict(handle).get(&key);
            return match found {
                Some(value) => Ok(value),
                None => Err(Problem::NoKey { key: self.shown(index) }.into()),
            };
        }
        let Some(length) = self.length(of) else { return self.wrong_type("[]", of) };
        match self.heap.get(handle) {
            Object::Text(text) => {
                let text = text.clone();
                let place = self.index(index, length as usize)?;
                self.spend(place / 16)?;
                self.text(text.chars().nth(place).map(String::from).unwrap_or_default())
            }
            Object::List(_) | Object::Tuple(_) | Object::Range(_) => {
                Ok(self.item(handle, self.position(index, length)?).unwrap_or(Value::None))
            }
            _ => self.wrong_type("[]", of),
        }
    }

    /// The place that an index names; a negative one counts from the end.
    fn position(&self, index: Value, length: u64) -> Outcome<u64> {
        let Some(whole) = index.whole() else { return self.wrong_type("[]", index) };
        let place = if whole < 0 { whole.saturating_add(length as i64) } else { whole };
        let place = u64::try_from(place).ok().filter(|&place| place < length);
        place.ok_or_else(|| {
            Problem::NoIndex { index: whole.to_string(), length: length.to_string() }.into()
        })
    }

    /// The same in a list or a text. Only a range can be longer than a `usize` counts.
    fn index(&self, index: Value, length: usize) -> Outcome<usize> {
        self.position(index, length as u64).map(|place| place as usize)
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
        self.heap.grown(2 * VALUE_BYTES);
        self.sequence(list).push(item);
    }

    /// Adds items to a list. An iterator sees those that it has added.
    pub(super) fn extend(&mut self, list: Handle, more: Value) -> Outcome<()> {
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

    pub(super) fn set_item(&mut self, dict: Handle, name: Value, value: Value) -> Outcome<()> {
        let key = self.key(name)?;
        let dict = self.dict(dict);
        let before = dict.bytes();
        dict.set(key, (name, value));
        let added = dict.bytes() - before;
        self.heap.grown(added);
        Ok(())
    }

    /// `of[index] = value`.
    pub(super) fn set_entry(&mut self, of: Value, index: Value, value: Value) -> Outcome<()> {
        let Value::Object(handle) = of else { return self.wrong_type("[] =", of) };
        match self.heap.get(handle) {
            Object::Dict(_) => self.set_item(handle, index, value),
            Object::List(items) => {
                self.may_change(of)?;
                let place = self.index(index, items.len())?;
                self.sequence(handle)[place] = value;
                Ok(())
            }
            _ => self.wrong_type("[] =", of),
        }
    }

    /// `del of[index]`.
    pub(super) fn remove_entry(&mut self, of: Value, index: Value) -> Outcome<()> {
        let Value::Object(handle) = of else { return self.wrong_type("del", of) };
        match self.heap.get(handle) {
            Object::Dict(_) => {
                let key = self.key(index)?;
                let removed = self.dict(handle).remove(&key).map(drop);
                removed.ok_or_else(|| Problem::NoKey { key: self.shown(index) }.into())
            }
            Object::List(items) => {
                self.may_change(of)?;
                let (place, length) = (self.index(index, items.len())?, items.len());
                self.spend((length - place) / 16)?;
                self.sequence(handle).remove(place);
                Ok(())
            }
            _ => self.wrong_type("del", of),
        }
    }

    pub(super) fn list_method(
        &mut self,
        list: Handle,
        name: &str,
        given: &[Value],
        named: &Named,
    ) -> Outcome<Value> {
        let value = Value::Object(list);
        if !["count", "index", "copy"].contains(&name) {
            self.may_change(value)?;
        }
        if name == "sort" {
            Self::at_most(name, given, 0)?;
            // As in CPython, a key function sees an empty list.
            let items = Object::List(std::mem::take(self.sequence(list)));
            let items = self.add(items);
            let sorted = self.sorted(items, named)?;
            if !self.sequence(list).is_empty() {
                return Err(Problem::Changed.into());
            }
            *self.sequence(list) = sorted;
            return Ok(Value::None);
        }
        Self::no_names(name, named)?;
        let length = self.sequence(list).len();
        let arguments = match name {
            "append" | "extend" | "remove" | "pop" | "count" | "index" => 1,
            "insert" => 2,
            "clear" | "reverse" | "copy" => 0,
            _ => return self.no_attribute(value, name),
        };
        Self::at_most(name, given, arguments)?;
        let first = || Self::argument(name, given, 0);
        match name {
            "append" => self.append(list, first()?),
            "extend" => self.extend(list, first()?)?,
            "insert" => {
                let Some(place) = first()?.whole() else { return self.wrong_type(name, first()?) };
                let place = if place < 0 { place.saturating_add(length as i64) } else { place };
                let item = Self::argument(name, given, 1)?;
                self.spend(length / 16)?;
                self.heap.grown(2 * VALUE_BYTES);
                self.sequence(list).insert(place.clamp(0, length as i64) as usize, item);
            }
            "remove" => {
                let place = self.place_of(list, first()?)?;
                self.sequence(list).remove(place);
            }
            "pop" => {
                if length == 0 {
                    return Err(Problem::Empty { function: name.into() }.into());
                }
                let place = given.first().map_or(Ok(length - 1), |&at| self.index(at, length))?;
                self.spend((length - place) / 16)?;
                return Ok(self.sequence(list).remove(place));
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
            _ => return self.tuple_method(list, name, given, named),
        }
        Ok(Value::None)
    }

    /// What lists and tuples have in common.
    pub(super) fn tuple_method(
        &mut self,
        of: Handle,
        name: &str,
        given: &[Value],
        named: &Named,
    ) -> Outcome<Value> {
        Self::no_names(name, named)?;
        Self::at_most(name, given, 1)?;
        let item = Self::argument(name, given, 0)?;
        if name == "index" {
            return self.place_of(of, item).map(|place| Value::Int(place as i64));
        }
        let mut count = 0;
        for other in self.items(Value::Object(of))? {
            count += i64::from(self.equal(item, other)?);
        }
        Ok(Value::Int(count))
    }

    /// Where an item is.
    fn place_of(&mut self, of: Handle, item: Value) -> Outcome<usize> {
        for (place, other) in self.items(Value::Object(of))?.into_iter().enumerate() {
            if self.equal(item, other)? {
                return Ok(place);
            }
        }
        Err(Problem::NotFound { value: self.shown(item) }.into())
    }

    pub(super) fn dict_method(
        &mut self,
        dict: Handle,
        name: &str,
        given: &[Value],
        named: &Named,
    ) -> Outcome<Value> {
        let most = match name {
            "get" | "pop" | "setdefault" => 2,
            "update" => 1,
            "keys" | "values" | "items" | "copy" | "clear" | "popitem" => 0,
            _ => return self.no_attribute(Value::Object(dict), name),
        };
        Self::no_names(name, named)?;
        Self::at_most(name, given, most)?;
        let view = match name {
            "keys" => Some(View::Keys),
            "values" => Some(View::Values),
            "items" => Some(View::Items),
            _ => None,
        };
        if let Some(view) = view {
            return Ok(self.add(Object::View(view, dict)));
        }
        match name {
            "copy" => return self.copy(dict).map(Value::Object),
            "clear" => self.dict(dict).clear(),
            "popitem" => {
                let last = self.dict(dict).entries().next_back();
                let (key, value) = last.ok_or(Problem::Empty { function: name.into() })?;
                self.remove_entry(Value::Object(dict), key)?;
                return Ok(self.add(Object::Tuple(vec![key, value])));
            }
            "update" => self.update(dict, Self::argument(name, given, 0)?)?,
            _ => return self.dict_lookup(dict, name, given),
        }
        Ok(Value::None)
    }

    /// `get`, `pop` and `setdefault`.
    fn dict_lookup(&mut self, dict: Handle, name: &str, given: &[Value]) -> Outcome<Value> {
        let index = Self::argument(name, given, 0)?;
        let key = self.key(index)?;
        let found = match name {
            "pop" => self.dict(dict).remove(&key).map(|(_, value)| value),
            _ => self.dict(dict).get(&key),
        };
        let default = given.get(1).copied();
        match (found, name) {
            (Some(value), _) => Ok(value),
            (None, "pop") if default.is_none() => {
                Err(Problem::NoKey { key: self.shown(index) }.into())
            }
            (None, "setdefault") => {
                let value = default.unwrap_or(Value::None);
                self.set_item(dict, index, value)?;
                Ok(value)
            }
            _ => Ok(default.unwrap_or(Value::None)),
        }
    }

    /// Adds the entries of another dictionary, or pairs. An iterator sees those that it has added.
    pub(super) fn update(&mut self, dict: Handle, more: Value) -> Outcome<()> {
        if let Some(Object::Dict(more)) = self.object(more) {
            let entries: Vec<_> = more.entries().collect();
            return entries
                .into_iter()
                .try_for_each(|(key, value)| self.set_item(dict, key, value));
        }
        let pairs = self.iterator(more)?;
        while let Some(pair) = self.next(pairs)? {
            let [name, value] = self.items(pair)?[..] else { return self.wrong_type("dict", pair) };
            self.set_item(dict, name, value)?;
        }
        Ok(())
    }

    /// A copy of a dictionary or a set.
    pub(super) fn copy(&mut self, of: Handle) -> Outcome<Handle> {
        let steps = self.dict(of).len();
        self.spend(steps)?;
        Ok(self.heap.add(self.heap.get(of).clone()))
    }

    pub(super) fn set_method(
        &mut self,
        set: Handle,
        name: &str,
        given: &[Value],
        named: &Named,
    ) -> Outcome<Value> {
        Self::no_names(name, named)?;
        let value = Value::Object(set);
        let most = usize::from(!["copy", "clear", "pop"].contains(&name));
        Self::at_most(name, given, most)?;
        let other = || Self::argument(name, given, 0);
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
                let items = self.items(value)?;
                let &item = items.first().ok_or(Problem::Empty { function: name.into() })?;
                self.dict(set).clear();
                return Ok(item);
            }
            "isdisjoint" => {
                let items = self.iterator_in_any_order(other()?)?;
                while let Some(item) = self.next(items)? {
                    if self.contains(value, item)? {
                        return Ok(Value::Bool(false));
                    }
                }
                return Ok(Value::Bool(true));
            }
            _ => return self.set_element(set, name, given),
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
    ) -> Outcome<()> {
        if operator == Operator::And {
            return self.intersect(set, other);
        }
        if operator == Operator::Xor || other == Value::Object(set) {
            let items = self.items_in_any_order(other)?;
            other = self.set_of(items)?;
        }
        let items = self.iterator_in_any_order(other)?;
        while let Some(item) = self.next(items)? {
            let removed = operator != Operator::Or && {
                let key = self.key(item)?;
                self.dict(set).remove(&key).is_some()
            };
            if !removed && operator != Operator::Subtract {
                self.set_item(set, item, Value::None)?;
            }
        }
        Ok(())
    }

    /// Of equal elements, such as `1` and `True`, Python keeps that of the smaller set.
    fn intersect(&mut self, set: Handle, other: Value) -> Outcome<()> {
        let own = Value::Object(set);
        let larger = self.kind(other) == "set" && self.length(other) > self.length(own);
        let (source, filter) = if larger { (own, other) } else { (other, own) };
        let mut common = Vec::new();
        for item in self.items_in_any_order(source)? {
            if self.contains(filter, item)? {
                common.push(item);
            }
        }
        self.dict(set).clear();
        common.into_iter().try_for_each(|item| self.set_item(set, item, Value::None))
    }

    fn set_element(&mut self, set: Handle, name: &str, given: &[Value]) -> Outcome<Value> {
        let item = Self::argument(name, given, 0)?;
        if name == "add" {
            return self.set_item(set, item, Value::None).map(|()| Value::None);
        }
        let key = self.key(item)?;
        let removed = self.dict(set).remove(&key).is_some();
        if name == "remove" && !removed {
            return Err(Problem::NoKey { key: self.shown(item) }.into());
        }
        Ok(Value::None)
    }
}
