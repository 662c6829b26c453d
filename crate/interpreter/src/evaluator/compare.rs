//! Compares and sorts values.

use super::Evaluator;
use super::calls::Keywords;
use crate::ast::Comparison;
use crate::error::{Problem, Result, unsupported};
use crate::heap::{Handle, Object, View};
use crate::value::{Builtin, Value};
use std::cmp::Ordering;

fn is_nan(value: Value) -> bool {
    matches!(value, Value::Float(number) if number.is_nan())
}

impl Evaluator<'_> {
    pub(super) fn compare(&mut self, sign: Comparison, left: Value, right: Value) -> Result<bool> {
        Ok(match sign {
            Comparison::NotEqual if self.has_instance(left, right) => {
                match self.call_operator(["__ne__"; 2], left, right)? {
                    Some(result) => self.truth(result)?,
                    None => !self.instances_equal(left, right)?,
                }
            }
            Comparison::Equal if self.has_instance(left, right) => {
                self.instances_equal(left, right)?
            }
            Comparison::Equal | Comparison::NotEqual if is_nan(left) => {
                sign == Comparison::NotEqual
            }
            Comparison::Equal => self.equal(left, right)?,
            Comparison::NotEqual => !self.equal(left, right)?,
            Comparison::In => self.contains(right, left)?,
            Comparison::NotIn => !self.contains(right, left)?,
            Comparison::Is => self.identical(left, right)?,
            Comparison::IsNot => !self.identical(left, right)?,
            Comparison::Less => self.order(left, right, "<")? == Some(Ordering::Less),
            Comparison::Greater => self.order(left, right, ">")? == Some(Ordering::Greater),
            Comparison::LessEqual => self.order(left, right, "<=")?.is_some_and(Ordering::is_le),
            Comparison::GreaterEqual => self.order(left, right, ">=")?.is_some_and(Ordering::is_ge),
        })
    }

    /// Whether two values are the same object. Python does not say when equal numbers or strings are.
    fn identical(&mut self, left: Value, right: Value) -> Result<bool> {
        let single = |value| matches!(value, Value::None | Value::Bool(_) | Value::Builtin(_));
        let plain = |value| match value {
            Value::Int(_) | Value::Float(_) => true,
            Value::Object(handle) => {
                matches!(self.heap.get(handle), Object::Str(_) | Object::Big(_) | Object::Tuple(_))
            }
            _ => false,
        };
        if single(left) || single(right) || !(plain(left) && plain(right)) {
            // The library only uses `is` where a copy gives the right result.
            let is_program = self.module == self.program.module;
            return if is_program { self.is_same_object(left, right) } else { Ok(left == right) };
        }
        // A string or tuple may serve as a marker, as in `vote is ABSTAIN`.
        if let (Value::Object(one), Value::Object(other)) = (left, right)
            && (one == other || !self.equal(left, right)?)
        {
            self.heap.revealed.identity |= one == other;
            return Ok(one == other);
        }
        self.heap.revealed.identity = true;
        Err(Problem::Identity.into())
    }

    pub(super) fn has_instance(&self, left: Value, right: Value) -> bool {
        self.instance(left).is_some() || self.instance(right).is_some()
    }

    fn instances_equal(&mut self, left: Value, right: Value) -> Result<bool> {
        if let Some(result) = self.call_operator(["__eq__"; 2], left, right)? {
            return self.truth(result);
        }
        let (left, right) = (self.plain(left), self.plain(right));
        if self.has_instance(left, right) {
            self.is_same_object(left, right)
        } else {
            self.nested(|inner| inner.equal(left, right))
        }
    }

    /// An order for which `sign` gives the answer of the special method, if there is one.
    fn instance_order(
        &mut self,
        left: Value,
        right: Value,
        sign: &str,
    ) -> Result<Option<Ordering>> {
        let (names, order) = match sign {
            "<" => (["__lt__", "__gt__"], Ordering::Less),
            "<=" => (["__le__", "__ge__"], Ordering::Less),
            ">" => (["__gt__", "__lt__"], Ordering::Greater),
            _ => (["__ge__", "__le__"], Ordering::Greater),
        };
        let Some(result) = self.call_operator(names, left, right)? else { return Ok(None) };
        Ok(Some(if self.truth(result)? { order } else { order.reverse() }))
    }

    fn dicts_equal(&mut self, left: Value, right: Handle) -> Result<bool> {
        let mut pairs = Vec::new();
        for (key, value) in self.mapping_entries(left)? {
            let key = self.key_in(right, key)?;
            let Some(other) = self.dict(right).get(&key) else { return Ok(false) };
            pairs.push((value, other));
        }
        self.all_equal(pairs)
    }

    /// Whether two values are the same or equal, as collections compare their items.
    pub(super) fn equal(&mut self, left: Value, right: Value) -> Result<bool> {
        self.spend(1)?;
        if let (Value::Int(one), Value::Int(other)) = (left, right) {
            return Ok(one == other);
        }
        if let (Some(Object::Str(one)), Some(Object::Str(other))) =
            (self.object(left), self.object(right))
        {
            return Ok(one == other);
        }
        if self.has_instance(left, right) {
            return Ok(left == right || self.instances_equal(left, right)?);
        }
        if let Some(order) = self.number_order(left, right) {
            // In a list, Python takes NaN as equal to itself only if it is the same object.
            if is_nan(left) && is_nan(right) {
                return Err(unsupported("nan in [nan]").into());
            }
            return Ok(order == Some(Ordering::Equal));
        }
        for (one, other) in [(left, right), (right, left)] {
            if let Some(Object::Method(_, name)) = self.object(one)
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
            (Object::List(one), Object::List(other))
            | (Object::Tuple(one), Object::Tuple(other)) => {
                if one.len() != other.len() {
                    return Ok(false);
                }
                let pairs: Vec<_> = one.iter().copied().zip(other.iter().copied()).collect();
                self.all_equal(pairs)
            }
            (Object::Dict(first), Object::Dict(second)) => {
                Ok(first.len() == second.len() && self.dicts_equal(left, other)?)
            }
            (Object::BoundMethod(one, first), Object::BoundMethod(other, second)) => {
                Ok((one, first) == (other, second))
            }
            (Object::Record(..), Object::Record(..)) => self.is_same_object(left, right),
            (Object::Range(_), Object::Range(_)) => {
                let same = |index| self.item(one, index) == self.item(other, index);
                Ok(self.length(left) == self.length(right) && same(0) && same(1))
            }
            _ if self.is_set_like(left) && self.is_set_like(right) => {
                Ok(self.length(left) == self.length(right) && self.is_subset(left, right)?)
            }
            _ => Ok(false),
        }
    }

    /// Whether it is a set, or the keys or items of a dictionary.
    pub(super) fn is_set_like(&self, value: Value) -> bool {
        matches!(
            self.object(value),
            Some(Object::Set(_) | Object::View(View::Keys | View::Items, _))
        )
    }

    fn is_subset(&mut self, part: Value, superset: Value) -> Result<bool> {
        let items = self.iterator(part)?;
        while let Some(item) = self.next(items)? {
            if !self.nested(|inner| inner.contains(superset, item))? {
                return Ok(false);
            }
        }
        Ok(true)
    }

    fn all_equal(&mut self, pairs: Vec<(Value, Value)>) -> Result<bool> {
        self.spend(pairs.len() / 16)?;
        self.nested(|inner| {
            for (one, other) in pairs {
                if !inner.equal(one, other)? {
                    return Ok(false);
                }
            }
            Ok(true)
        })
    }

    /// The order of two values; `None` if none comes first, as with sets of which neither contains
    /// the other.
    pub(super) fn order(
        &mut self,
        left: Value,
        right: Value,
        sign: &'static str,
    ) -> Result<Option<Ordering>> {
        self.spend(1)?;
        if let (Value::Int(one), Value::Int(other)) = (left, right) {
            return Ok(Some(one.cmp(&other)));
        }
        if self.has_instance(left, right)
            && let Some(order) = self.instance_order(left, right, sign)?
        {
            return Ok(Some(order));
        }
        let (left, right) = (self.plain(left), self.plain(right));
        if let Some(order) = self.number_order(left, right) {
            return Ok(order);
        }
        let wrong = |inner: &Self| {
            let (left, right) = (inner.class_name(left), inner.class_name(right));
            Err(Problem::Operation { sign, left, right }.into())
        };
        let (Value::Object(one), Value::Object(other)) = (left, right) else { return wrong(self) };
        match (self.heap.get(one), self.heap.get(other)) {
            (Object::Str(one), Object::Str(other)) => Ok(Some(one.cmp(other))),
            (Object::List(one), Object::List(other))
            | (Object::Tuple(one), Object::Tuple(other)) => {
                let lengths = one.len().cmp(&other.len());
                let pairs: Vec<_> = one.iter().copied().zip(other.iter().copied()).collect();
                self.first_difference(pairs, sign).map(|found| found.unwrap_or(Some(lengths)))
            }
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

    /// The order of the first two items that differ, if any do.
    #[allow(clippy::option_option, reason = "items that differ may have no order")]
    fn first_difference(
        &mut self,
        pairs: Vec<(Value, Value)>,
        sign: &'static str,
    ) -> Result<Option<Option<Ordering>>> {
        self.spend(pairs.len() / 16)?;
        self.nested(|inner| {
            for (one, other) in pairs {
                if !inner.equal(one, other)? {
                    return inner.order(one, other, sign).map(Some);
                }
            }
            Ok(None)
        })
    }

    /// Whether a value has an item, a key or a part.
    pub(super) fn contains(&mut self, of: Value, item: Value) -> Result<bool> {
        if let Some(result) = self.call_special(of, "__contains__", &[item])? {
            return self.truth(result);
        }
        let of = self.plain(of);
        let Value::Object(handle) = of else { return self.type_error("in", of) };
        match self.heap.get(handle) {
            Object::Str(text) => {
                let text = text.clone();
                self.spend(text.len() / 16)?;
                match self.as_str(item) {
                    Some(part) => Ok(text.contains(&*part)),
                    None => self.type_error("in", item),
                }
            }
            Object::Dict(_) | Object::Set(_) => {
                // Python looks for a set among the frozen sets.
                let is_set = self.type_name(item) == "set" && self.is_set_like(of);
                let item = if is_set {
                    self.builtin(Builtin::Frozenset, &[item], &Vec::new())?
                } else {
                    item
                };
                let key = self.key_in(handle, item)?;
                Ok(self.dict(handle).contains(&key))
            }
            &Object::View(View::Items, dict) => {
                let Some(Object::Tuple(pair)) = self.object(item) else { return Ok(false) };
                let [key, value] = pair[..] else { return Ok(false) };
                let key = self.key_in(dict, key)?;
                self.dict(dict).get(&key).map_or(Ok(false), |own| self.equal(own, value))
            }
            Object::View(View::Keys, dict) => self.contains(Value::Object(*dict), item),
            _ => {
                let iterator = self.iterator(of)?;
                while let Some(other) = self.next(iterator)? {
                    if self.equal(item, other)? {
                        return Ok(true);
                    }
                }
                Ok(false)
            }
        }
    }
}

/// The key by which a value is compared, and the value.
type Keyed = (Value, Value);

impl Evaluator<'_> {
    /// `sorted(values, key=…, reverse=…)`.
    pub(super) fn sorted(&mut self, values: Value, keywords: &Keywords) -> Result<Vec<Value>> {
        let (mut key, mut reverse) = (Value::None, false);
        for (name, value) in keywords {
            match &**name {
                "key" => key = *value,
                "reverse" => match value.as_int() {
                    Some(int) => reverse = int != 0,
                    None => return self.type_error("reverse", *value),
                },
                _ => Self::no_keywords("sorted", &vec![(name.clone(), *value)])?,
            }
        }
        let keyed = self.keyed(values, key)?;
        let sorted = self.merge_sorted(keyed, reverse)?;
        Ok(sorted.into_iter().map(|(_, value)| value).collect())
    }

    /// The values with their keys.
    fn keyed(&mut self, values: Value, key: Value) -> Result<Vec<Keyed>> {
        let items = self.items(values)?;
        if key == Value::None {
            return Ok(items.into_iter().map(|item| (item, item)).collect());
        }
        items.into_iter().map(|item| Ok((self.call(key, vec![item], Vec::new())?, item))).collect()
    }

    /// Merge sort. Equal values keep their order, even if the greatest comes first.
    fn merge_sorted(&mut self, mut keyed: Vec<Keyed>, reverse: bool) -> Result<Vec<Keyed>> {
        if keyed.len() < 2 {
            return Ok(keyed);
        }
        let right = keyed.split_off(keyed.len() / 2);
        let left = self.nested(|inner| inner.merge_sorted(keyed, reverse))?;
        let right = self.nested(|inner| inner.merge_sorted(right, reverse))?;
        let mut merged = Vec::with_capacity(left.len() + right.len());
        let (mut left, mut right) = (left.into_iter().peekable(), right.into_iter().peekable());
        while let (Some(&(one, _)), Some(&(other, _))) = (left.peek(), right.peek()) {
            let (lower, upper) = if reverse { (one, other) } else { (other, one) };
            // Without a total order, the result would depend on the sorting algorithm.
            let swaps = self
                .order(lower, upper, "<")?
                .ok_or_else(|| unsupported("sorted([{1}, {2}])"))?
                .is_lt();
            merged.extend(if swaps { right.next() } else { left.next() });
        }
        merged.extend(left);
        merged.extend(right);
        Ok(merged)
    }

    /// `min` and `max`: of one list, or of several values.
    pub(super) fn min_or_max(
        &mut self,
        function: Builtin,
        args: &[Value],
        keywords: &Keywords,
    ) -> Result<Value> {
        let name = function.name();
        let (mut key, mut default) = (Value::None, None);
        for (argument, value) in keywords {
            match &**argument {
                "key" => key = *value,
                "default" if args.len() == 1 => default = Some(*value),
                _ => return Self::no_keywords(name, keywords).map(|()| Value::None),
            }
        }
        let first = Self::argument(name, args, 0)?;
        let several = args.len() > 1;
        let values = if several { self.add(Object::List(args.to_vec())) } else { first };
        let wanted = if function == Builtin::Max { Comparison::Greater } else { Comparison::Less };
        let mut best: Option<Keyed> = None;
        let items = self.iterator(values)?;
        while let Some(value) = self.next(items)? {
            let by =
                if key == Value::None { value } else { self.call(key, vec![value], Vec::new())? };
            let better = match best {
                Some((before, _)) => self.compare(wanted, by, before)?,
                None => true,
            };
            best = if better { Some((by, value)) } else { best };
        }
        let found = best.map(|(_, value)| value).or(default);
        found.ok_or_else(|| Problem::Empty { function: name.into() }.into())
    }
}
