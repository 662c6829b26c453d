//! Implements `sorted`, `min` and `max`. A comparison may run Python code and fail, so Rust's own
//! sort is only used for integers.

use super::Evaluator;
use super::calls::{Keywords, wrong_argument};
use crate::ast::Comparison;
use crate::error::{Problem, Result, unsupported};
use crate::value::{Builtin, Value};

/// A value with the key by which it is compared.
#[derive(Clone, Copy)]
struct Keyed {
    key: Value,
    value: Value,
}

impl Evaluator<'_> {
    /// `sorted(values, key=…, reverse=…)`.
    pub(super) fn sorted(&mut self, values: Value, keywords: &Keywords) -> Result<Vec<Value>> {
        let mut key = Value::None;
        let mut reverse = false;
        for (name, value) in keywords {
            match &**name {
                "key" => key = *value,
                "reverse" => match value.as_int() {
                    Some(int) => reverse = int != 0,
                    None => return self.type_error("reverse", *value),
                },
                _ => return wrong_argument("sorted", name),
            }
        }
        let mut values = self.collect_items(values)?;
        if key == Value::None && values.iter().all(|value| matches!(value, Value::Int(_))) {
            self.spend(values.len() * values.len().max(1).ilog2() as usize)?;
            values.sort_unstable_by_key(|value| value.as_int());
            if reverse {
                values.reverse();
            }
            return Ok(values);
        }
        let mut keyed = Vec::with_capacity(values.len());
        for &value in &values {
            keyed.push(self.with_sort_key(value, key)?);
        }
        self.merge_sort(&mut keyed, &mut Vec::with_capacity(values.len() / 2), reverse)?;
        for (value, sorted) in values.iter_mut().zip(keyed) {
            *value = sorted.value;
        }
        Ok(values)
    }

    /// A value with the result of the function `key`, which may be `None`.
    #[inline]
    fn with_sort_key(&mut self, value: Value, key: Value) -> Result<Keyed> {
        let key = if key == Value::None { value } else { self.call(key, &[value], &[])? };
        Ok(Keyed { key, value })
    }

    /// A stable merge sort. `spare` holds the left half during a merge.
    fn merge_sort(
        &mut self,
        items: &mut [Keyed],
        spare: &mut Vec<Keyed>,
        reverse: bool,
    ) -> Result<()> {
        let middle = items.len() / 2;
        let (left, right) = items.split_at_mut(middle);
        for half in [left, right] {
            if half.len() > 1 {
                self.nested(|inner| inner.merge_sort(half, spare, reverse))?;
            }
        }
        spare.clear();
        spare.extend_from_slice(&items[..middle]);
        let mut next_right = middle;
        for (taken, &left) in spare.iter().enumerate() {
            while let Some(&right) = items.get(next_right)
                && self.comes_before(right, left, reverse)?
            {
                items[taken + next_right - middle] = right;
                next_right += 1;
            }
            items[taken + next_right - middle] = left;
        }
        Ok(())
    }

    #[inline]
    fn comes_before(&mut self, one: Keyed, other: Keyed, reverse: bool) -> Result<bool> {
        let order = if reverse {
            self.partial_order(other.key, one.key, "<")?
        } else {
            self.partial_order(one.key, other.key, "<")?
        };
        // Without a total order, the result would depend on the sorting algorithm.
        Ok(order.ok_or_else(|| unsupported("sorted([{1}, {2}])"))?.is_lt())
    }

    /// `min` and `max`: of one iterable, or of several values.
    pub(super) fn min_or_max(
        &mut self,
        function: Builtin,
        args: &[Value],
        keywords: &Keywords,
    ) -> Result<Value> {
        let name = function.name();
        let mut key = Value::None;
        let mut default = None;
        for (argument, value) in keywords {
            match &**argument {
                "key" => key = *value,
                "default" if args.len() == 1 => default = Some(*value),
                _ => return wrong_argument(name, argument),
            }
        }
        let first = Self::required_argument(name, args, 0)?;
        let iterator = if args.len() == 1 { Some(self.create_iterator(first)?) } else { None };
        let mut several = args.iter().copied();
        let wanted = if function == Builtin::Max { Comparison::Greater } else { Comparison::Less };
        let mut best: Option<Keyed> = None;
        while let Some(value) = match iterator {
            Some(iterator) => self.next(iterator)?,
            None => several.next(),
        } {
            let candidate = self.with_sort_key(value, key)?;
            if best.map_or(Ok(true), |best| self.compare(wanted, candidate.key, best.key))? {
                best = Some(candidate);
            }
        }
        let found = best.map(|best| best.value).or(default);
        found.ok_or_else(|| Problem::Empty { function: name.into() }.into())
    }
}
