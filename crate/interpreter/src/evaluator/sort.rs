//! Sorts values, and finds the least and the greatest.

use super::Evaluator;
use super::calls::Named;
use crate::fault::{Outcome, Problem};
use crate::heap::Object;
use crate::value::{Builtin, Value};
use std::cmp::Ordering;

/// The key by which a value is compared, and the value.
type Keyed = (Value, Value);

impl Evaluator<'_> {
    /// `sorted(values, key=…, reverse=…)`.
    pub(super) fn sorted(&mut self, values: Value, named: &Named) -> Outcome<Vec<Value>> {
        let (mut key, mut reverse) = (Value::None, false);
        for (name, value) in named {
            match &**name {
                "key" => key = *value,
                "reverse" => match value.whole() {
                    Some(whole) => reverse = whole != 0,
                    None => return self.wrong_type("reverse", *value),
                },
                _ => Self::no_names("sorted", &vec![(name.clone(), *value)])?,
            }
        }
        let keyed = self.keyed(values, key)?;
        let sorted = self.merge_sorted(keyed, reverse)?;
        Ok(sorted.into_iter().map(|(_, value)| value).collect())
    }

    /// The values with their keys. With keys, the order of equal ones matters, and a set has none.
    fn keyed(&mut self, values: Value, key: Value) -> Outcome<Vec<Keyed>> {
        if key == Value::None {
            let items = self.items_in_any_order(values)?;
            return Ok(items.into_iter().map(|item| (item, item)).collect());
        }
        let items = self.items(values)?;
        items.into_iter().map(|item| Ok((self.call(key, vec![item], Vec::new())?, item))).collect()
    }

    /// Merge sort. Equal values keep their order, even if the greatest comes first.
    fn merge_sorted(&mut self, mut keyed: Vec<Keyed>, reverse: bool) -> Outcome<Vec<Keyed>> {
        if keyed.len() < 2 {
            return Ok(keyed);
        }
        let right = keyed.split_off(keyed.len() / 2);
        let left = self.merge_sorted(keyed, reverse)?;
        let right = self.merge_sorted(right, reverse)?;
        let mut merged = Vec::with_capacity(left.len() + right.len());
        let (mut left, mut right) = (left.into_iter().peekable(), right.into_iter().peekable());
        while let (Some(&(one, _)), Some(&(other, _))) = (left.peek(), right.peek()) {
            let order = self.full_order(one, other)?;
            let swaps = order == if reverse { Ordering::Less } else { Ordering::Greater };
            merged.extend(if swaps { right.next() } else { left.next() });
        }
        merged.extend(left);
        merged.extend(right);
        Ok(merged)
    }

    /// The order of two values that must have one.
    fn full_order(&mut self, one: Value, other: Value) -> Outcome<Ordering> {
        let order = self.order(one, other, "<")?;
        let (left, right) = (self.kind(one), self.kind(other));
        order.ok_or_else(|| Problem::Operation { sign: "<", left, right }.into())
    }

    /// `min` and `max`: of one list, or of several values.
    pub(super) fn extreme(
        &mut self,
        function: Builtin,
        given: &[Value],
        named: &Named,
    ) -> Outcome<Value> {
        let name = function.name();
        let (mut key, mut default) = (Value::None, None);
        for (argument, value) in named {
            match &**argument {
                "key" => key = *value,
                "default" if given.len() == 1 => default = Some(*value),
                _ => return Self::no_names(name, named).map(|()| Value::None),
            }
        }
        let first = Self::argument(name, given, 0)?;
        let several = given.len() > 1;
        let values = if several { self.add(Object::List(given.to_vec())) } else { first };
        let wanted = if function == Builtin::Max { Ordering::Greater } else { Ordering::Less };
        let mut best: Option<Keyed> = None;
        let items = if key == Value::None {
            self.iterator_in_any_order(values)?
        } else {
            self.iterator(values)?
        };
        while let Some(value) = self.next(items)? {
            let by =
                if key == Value::None { value } else { self.call(key, vec![value], Vec::new())? };
            let better = match best {
                Some((before, _)) => self.full_order(by, before)? == wanted,
                None => true,
            };
            best = if better { Some((by, value)) } else { best };
        }
        let found = best.map(|(_, value)| value).or(default);
        found.ok_or_else(|| Problem::Empty { function: name.into() }.into())
    }
}
