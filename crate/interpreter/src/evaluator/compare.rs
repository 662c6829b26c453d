//! Compares values: equality, order, identity and membership.

use super::Evaluator;

use crate::ast::Comparison;
use crate::cost;
use crate::error::{Problem, Result, unsupported};
use crate::heap::{Handle, Object, View};
use crate::value::{Builtin, Value};
use std::cmp::Ordering;
use std::sync::Arc;

fn is_nan(value: Value) -> bool {
    matches!(value, Value::Float(number) if number.get().is_nan())
}

/// Compares two integers. Returns `None` for `in`, `is` and their negations.
#[inline(always)]
fn compare_ints(sign: Comparison, left: i64, right: i64) -> Option<bool> {
    Some(match sign {
        Comparison::Equal => left == right,
        Comparison::NotEqual => left != right,
        Comparison::Less => left < right,
        Comparison::LessEqual => left <= right,
        Comparison::Greater => left > right,
        Comparison::GreaterEqual => left >= right,
        Comparison::In | Comparison::NotIn | Comparison::Is | Comparison::IsNot => return None,
    })
}

impl Evaluator<'_> {
    /// `left < right` and the like.
    #[inline(always)]
    pub(super) fn compare(&mut self, sign: Comparison, left: Value, right: Value) -> Result<bool> {
        if let (Value::Int(left), Value::Int(right)) = (left, right)
            && let Some(holds) = compare_ints(sign, left, right)
        {
            self.spend_one()?;
            return Ok(holds);
        }
        if let Comparison::Equal | Comparison::NotEqual = sign
            && let Some(is_equal) = self.scalars_equal(left, right)
        {
            self.spend_one()?;
            return Ok(is_equal == (sign == Comparison::Equal));
        }
        self.general_compare(sign, left, right)
    }

    /// Whether two values are equal, if each is `None`, a small integer or a string.
    #[inline(always)]
    fn scalars_equal(&self, left: Value, right: Value) -> Option<bool> {
        let text = |value| match self.as_object(value)? {
            Object::Str(text) => Some(text),
            _ => None,
        };
        let is_scalar = |value| matches!(value, Value::None | Value::Int(_));
        match (text(left), text(right)) {
            (Some(left), Some(right)) => Some(Arc::ptr_eq(left, right) || left == right),
            (None, _) if !is_scalar(left) => None,
            (_, None) if !is_scalar(right) => None,
            _ => Some(left == right),
        }
    }

    #[inline(never)]
    fn general_compare(&mut self, sign: Comparison, left: Value, right: Value) -> Result<bool> {
        Ok(match sign {
            Comparison::NotEqual if self.has_instance(left, right) => {
                match self.call_operator("__ne__", "__ne__", left, right)? {
                    Some(result) => self.is_truthy(result)?,
                    None => !self.instances_equal(left, right)?,
                }
            }
            Comparison::Equal if self.has_instance(left, right) => {
                self.instances_equal(left, right)?
            }
            Comparison::Equal | Comparison::NotEqual if is_nan(left) => {
                sign == Comparison::NotEqual
            }
            Comparison::Equal => self.is_same_or_equal(left, right)?,
            Comparison::NotEqual => !self.is_same_or_equal(left, right)?,
            Comparison::In => self.contains(right, left)?,
            Comparison::NotIn => !self.contains(right, left)?,
            Comparison::Is => self.is_identical(left, right)?,
            Comparison::IsNot => !self.is_identical(left, right)?,
            Comparison::Less => self.partial_order(left, right, "<")? == Some(Ordering::Less),
            Comparison::Greater => self.partial_order(left, right, ">")? == Some(Ordering::Greater),
            Comparison::LessEqual => {
                self.partial_order(left, right, "<=")?.is_some_and(Ordering::is_le)
            }
            Comparison::GreaterEqual => {
                self.partial_order(left, right, ">=")?.is_some_and(Ordering::is_ge)
            }
        })
    }

    /// Implements `is`. Python leaves the identity of numbers, strings and tuples unspecified, so
    /// comparing two of them is an error unless the answer is certain.
    fn is_identical(&mut self, left: Value, right: Value) -> Result<bool> {
        let single =
            |value| matches!(value, Value::None | Value::False | Value::True | Value::Builtin(_));
        let plain = |value| match value {
            Value::Int(_) | Value::Float(_) => true,
            Value::Object(handle) => {
                matches!(self.heap.get(handle), Object::Str(_) | Object::Big(_) | Object::Tuple(_))
            }
            _ => false,
        };
        if single(left) || single(right) || !(plain(left) && plain(right)) {
            // Only the user's program needs the check for copies in a property. The library uses
            // `is` only where a copy gives the right result too.
            let is_program = self.module == self.program.module;
            return if is_program { self.is_same_object(left, right) } else { Ok(left == right) };
        }
        // A string or tuple may serve as a marker, as in `vote is ABSTAIN`.
        if let (Value::Object(one), Value::Object(other)) = (left, right)
            && (one == other || !self.is_same_or_equal(left, right)?)
        {
            return Ok(one == other);
        }
        Err(Problem::Identity.into())
    }

    #[inline]
    pub(super) fn has_instance(&self, left: Value, right: Value) -> bool {
        self.instance(left).is_some() || self.instance(right).is_some()
    }

    fn instances_equal(&mut self, left: Value, right: Value) -> Result<bool> {
        if let Some(result) = self.call_operator("__eq__", "__eq__", left, right)? {
            return self.is_truthy(result);
        }
        let left = self.underlying_builtin(left);
        let right = self.underlying_builtin(right);
        if self.has_instance(left, right) {
            self.is_same_object(left, right)
        } else {
            self.nested(|inner| inner.is_same_or_equal(left, right))
        }
    }

    /// Calls the special method for the comparison `sign`, such as `__lt__`, and returns an
    /// ordering that gives the same result under `sign`. Returns `None` if neither operand
    /// implements it.
    fn instance_order(
        &mut self,
        left: Value,
        right: Value,
        sign: &str,
    ) -> Result<Option<Ordering>> {
        let (name, reflected, order) = match sign {
            "<" => ("__lt__", "__gt__", Ordering::Less),
            "<=" => ("__le__", "__ge__", Ordering::Less),
            ">" => ("__gt__", "__lt__", Ordering::Greater),
            _ => ("__ge__", "__le__", Ordering::Greater),
        };
        let Some(result) = self.call_operator(name, reflected, left, right)? else {
            return Ok(None);
        };
        Ok(Some(if self.is_truthy(result)? { order } else { order.reverse() }))
    }

    /// Whether the dictionary `right` has all entries of `left`.
    fn has_entries_of(&mut self, right: Handle, left: Value) -> Result<bool> {
        for (key, value) in self.mapping_entries(left)? {
            let Some(other) = self.find_dict_value(right, key)? else { return Ok(false) };
            if !self.nested(|inner| inner.is_same_or_equal(value, other))? {
                return Ok(false);
            }
        }
        Ok(true)
    }

    /// Whether two values are the same or equal, as collections compare their items.
    pub(super) fn is_same_or_equal(&mut self, left: Value, right: Value) -> Result<bool> {
        self.spend_one()?;
        match self.scalars_equal(left, right) {
            Some(is_equal) => Ok(is_equal),
            None => self.general_equal(left, right),
        }
    }

    #[inline(never)]
    fn general_equal(&mut self, left: Value, right: Value) -> Result<bool> {
        if self.has_instance(left, right) {
            return Ok(left == right || self.instances_equal(left, right)?);
        }
        if let Some(order) = self.number_order(left, right) {
            // In a collection, Python treats NaN as equal to NaN only if both are the same object.
            // Floats have no identity here, so the result is unknown.
            if is_nan(left) && is_nan(right) {
                return Err(unsupported("nan in [nan]").into());
            }
            return Ok(order == Some(Ordering::Equal));
        }
        for (one, other) in [(left, right), (right, left)] {
            if let Some(Object::Method(_, name)) = self.as_object(one)
                && other != Value::None
            {
                return Err(Problem::NotCalled { name: name.to_string() }.into());
            }
        }
        let (Value::Object(one), Value::Object(other)) = (left, right) else {
            return Ok(left == right);
        };
        if one == other {
            return Ok(true);
        }
        match (self.heap.get(one), self.heap.get(other)) {
            (Object::List(first), Object::List(second))
            | (Object::Tuple(first), Object::Tuple(second)) => {
                Ok(first.len() == second.len() && self.first_difference(one, other)?.is_none())
            }
            (Object::Dict(first), Object::Dict(second)) => {
                Ok(first.len() == second.len() && self.has_entries_of(other, left)?)
            }
            (Object::BoundMethod(one, first), Object::BoundMethod(other, second)) => {
                Ok((one, first) == (other, second))
            }
            (Object::Record(..), Object::Record(..)) => self.is_same_object(left, right),
            (Object::Range(_), Object::Range(_)) => {
                let same = |index| self.item_at(one, index) == self.item_at(other, index);
                Ok(self.builtin_len(left) == self.builtin_len(right) && same(0) && same(1))
            }
            _ if self.is_set_like(left) && self.is_set_like(right) => Ok(self.builtin_len(left)
                == self.builtin_len(right)
                && self.is_subset(left, right)?),
            _ => Ok(false),
        }
    }

    /// Whether `value` is a set, or a view of a dictionary's keys or items.
    pub(super) fn is_set_like(&self, value: Value) -> bool {
        matches!(
            self.as_object(value),
            Some(Object::Set(_) | Object::View(View::Keys | View::Items, _))
        )
    }

    fn is_subset(&mut self, part: Value, superset: Value) -> Result<bool> {
        let items = self.create_iterator(part)?;
        while let Some(item) = self.next(items)? {
            if !self.nested(|inner| inner.contains(superset, item))? {
                return Ok(false);
            }
        }
        Ok(true)
    }

    /// The order of two values; `None` if none comes first, as with sets of which neither contains
    /// the other.
    #[inline]
    pub(super) fn partial_order(
        &mut self,
        left: Value,
        right: Value,
        sign: &'static str,
    ) -> Result<Option<Ordering>> {
        self.spend_one()?;
        match (left, right) {
            (Value::Int(left), Value::Int(right)) => Ok(Some(left.cmp(&right))),
            _ => self.general_order(left, right, sign),
        }
    }

    fn general_order(
        &mut self,
        left: Value,
        right: Value,
        sign: &'static str,
    ) -> Result<Option<Ordering>> {
        if self.has_instance(left, right)
            && let Some(order) = self.instance_order(left, right, sign)?
        {
            return Ok(Some(order));
        }
        let left = self.underlying_builtin(left);
        let right = self.underlying_builtin(right);
        if let Some(order) = self.number_order(left, right) {
            return Ok(order);
        }
        let wrong = |inner: &Self| {
            let left = inner.class_name(left);
            let right = inner.class_name(right);
            Err(Problem::Operation { sign, left, right }.into())
        };
        let (Value::Object(one), Value::Object(other)) = (left, right) else { return wrong(self) };
        match (self.heap.get(one), self.heap.get(other)) {
            (Object::Str(one), Object::Str(other)) => Ok(Some(one.cmp(other))),
            (Object::List(_), Object::List(_)) | (Object::Tuple(_), Object::Tuple(_)) => match self
                .first_difference(one, other)?
            {
                Some([left, right]) => self.nested(|inner| inner.partial_order(left, right, sign)),
                None => {
                    Ok(Some(self.sequence_items(one).len().cmp(&self.sequence_items(other).len())))
                }
            },
            _ if self.is_set_like(left) && self.is_set_like(right) => {
                Ok(match (self.is_subset(left, right)?, self.is_subset(right, left)?) {
                    (true, true) => Some(Ordering::Equal),
                    (true, false) => Some(Ordering::Less),
                    (false, true) => Some(Ordering::Greater),
                    (false, false) => None,
                })
            }
            _ => wrong(self),
        }
    }

    /// The first pair of items in which two lists or tuples differ. The items are read one at a
    /// time, because an `__eq__` method may change the lists.
    fn first_difference(&mut self, one: Handle, other: Handle) -> Result<Option<[Value; 2]>> {
        self.nested(|inner| {
            let mut index = 0;
            while let Some(&left) = inner.sequence_items(one).get(index)
                && let Some(&right) = inner.sequence_items(other).get(index)
            {
                if !inner.is_same_or_equal(left, right)? {
                    return Ok(Some([left, right]));
                }
                index += 1;
            }
            Ok(None)
        })
    }

    /// The position of the first item of a list or a tuple that equals `item`.
    pub(super) fn find_item(&mut self, container: Handle, item: Value) -> Result<Option<usize>> {
        let mut index = 0;
        while let Some(&other) = self.sequence_items(container).get(index) {
            if self.is_same_or_equal(item, other)? {
                return Ok(Some(index));
            }
            index += 1;
        }
        Ok(None)
    }

    /// Implements `item in container`, for items, keys and substrings.
    pub(super) fn contains(&mut self, container: Value, item: Value) -> Result<bool> {
        if let Some(result) = self.call_special(container, "__contains__", &[item])? {
            return self.is_truthy(result);
        }
        let container = self.underlying_builtin(container);
        let Value::Object(handle) = container else { return self.type_error("in", container) };
        match self.heap.get(handle) {
            Object::Str(text) => {
                let text = text.clone();
                self.spend(text.len() / cost::BYTES_PER_STEP)?;
                match self.as_str(item) {
                    Some(part) => Ok(text.contains(&*part)),
                    None => self.type_error("in", item),
                }
            }
            Object::Dict(_) | Object::Set(_) => {
                // A set is unhashable, but Python allows `set in set` by converting the item to a
                // `frozenset`.
                let is_set =
                    self.builtin_type(item) == Some(Builtin::Set) && self.is_set_like(container);
                let item = if is_set {
                    self.call_builtin(Builtin::Frozenset, &[item], &[])?
                } else {
                    item
                };
                Ok(self.find_dict_value(handle, item)?.is_some())
            }
            Object::List(_) | Object::Tuple(_) => Ok(self.find_item(handle, item)?.is_some()),
            &Object::View(View::Items, dict) => {
                let Some(Object::Tuple(pair)) = self.as_object(item) else { return Ok(false) };
                let [key, value] = pair[..] else { return Ok(false) };
                self.find_dict_value(dict, key)?
                    .map_or(Ok(false), |own| self.is_same_or_equal(own, value))
            }
            Object::View(View::Keys, dict) => self.contains(Value::Object(*dict), item),
            _ => {
                let iterator = self.create_iterator(container)?;
                while let Some(other) = self.next(iterator)? {
                    if self.is_same_or_equal(item, other)? {
                        return Ok(true);
                    }
                }
                Ok(false)
            }
        }
    }
}
