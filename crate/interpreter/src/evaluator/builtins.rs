//! The functions that every program has.

use super::Evaluator;
use super::calls::Named;
use super::iterate::range_length;
use super::numbers::Number;
use crate::fault::{Outcome, Problem, unsupported};
use crate::heap::{Iter, Object};
use crate::syntax::Operator;
use crate::value::{Builtin, Value};
use num_bigint::BigInt;

impl Evaluator<'_> {
    pub(super) fn builtin(
        &mut self,
        function: Builtin,
        given: &[Value],
        named: &Named,
    ) -> Outcome<Value> {
        use Builtin::{Enumerate, Filter, Map, Max, Min, Print, Reversed, Sorted, Sum, Zip};
        self.spend(1)?;
        let name = function.name();
        match function {
            Min | Max => return self.extreme(function, given, named),
            Print => return self.print(given, named),
            Sorted => {
                Self::at_most(name, given, 1)?;
                let sorted = self.sorted(Self::argument(name, given, 0)?, named)?;
                return Ok(self.add(Object::List(sorted)));
            }
            Sum | Enumerate if named.len() == 1 && *named[0].0 == *"start" && given.len() == 1 => {
                return self.builtin(function, &[given[0], named[0].1], &Named::new());
            }
            _ => Self::no_names(name, named)?,
        }
        match function {
            Enumerate | Filter | Map | Reversed | Zip | Builtin::Iter | Builtin::Next => {
                self.lazy(function, given)
            }
            Builtin::Isinstance | Builtin::Divmod | Builtin::Round | Builtin::Range | Sum => {
                self.of_several(function, given)
            }
            _ => {
                Self::at_most(name, given, 1)?;
                match given.first() {
                    Some(&value) => self.of_one(function, value),
                    None => self.of_nothing(function),
                }
            }
        }
    }

    /// `list()` and the like make something empty.
    fn of_nothing(&mut self, function: Builtin) -> Outcome<Value> {
        Ok(match function {
            Builtin::Bool => Value::Bool(false),
            Builtin::Int => Value::Int(0),
            Builtin::Float => Value::Float(0.0),
            Builtin::Str => self.text("")?,
            Builtin::List => self.add(Object::List(Vec::new())),
            Builtin::Tuple => self.add(Object::Tuple(Vec::new())),
            Builtin::Dict => self.add(Object::Dict(crate::heap::Dict::default())),
            Builtin::Set => self.add(Object::Set(crate::heap::Dict::default())),
            _ => return Self::argument(function.name(), &[], 0),
        })
    }

    fn of_one(&mut self, function: Builtin, value: Value) -> Outcome<Value> {
        let name = function.name();
        match function {
            Builtin::Len => match self.length(value) {
                Some(length) => Ok(Value::Int(length as i64)),
                None => self.wrong_type(name, value),
            },
            Builtin::Abs => match self.number(value) {
                Some(Number::Float(number)) => Ok(Value::Float(number.abs())),
                Some(Number::Whole(whole)) => self.whole(BigInt::from(whole.unsigned_abs())),
                Some(Number::Big(whole)) => self.whole(BigInt::from(whole.magnitude().clone())),
                None => self.wrong_type(name, value),
            },
            Builtin::Any | Builtin::All => {
                let all = function == Builtin::All;
                let items = self.iterator_in_any_order(value)?;
                while let Some(item) = self.next(items)? {
                    if self.truth(item) != all {
                        return Ok(Value::Bool(!all));
                    }
                }
                Ok(Value::Bool(all))
            }
            Builtin::Bool => Ok(Value::Bool(self.truth(value))),
            Builtin::Str => {
                let text = self.text_of(value)?;
                self.text(text)
            }
            Builtin::Repr => {
                let text = self.repr(value)?;
                self.text(text)
            }
            Builtin::Int => self.int_of(value),
            Builtin::Float => self.float_of(value),
            Builtin::List => {
                let items = self.items(value)?;
                Ok(self.add(Object::List(items)))
            }
            Builtin::Tuple => {
                let items = self.items(value)?;
                Ok(self.add(Object::Tuple(items)))
            }
            Builtin::Set => {
                let items = self.items_in_any_order(value)?;
                self.set_of(items)
            }
            _ => {
                let dict = self.heap.add(Object::Dict(crate::heap::Dict::default()));
                self.update(dict, value)?;
                Ok(Value::Object(dict))
            }
        }
    }

    fn int_of(&mut self, value: Value) -> Outcome<Value> {
        match self.number(value) {
            Some(Number::Float(number)) => return self.truncated(number),
            Some(Number::Whole(whole)) => return Ok(Value::Int(whole)),
            Some(Number::Big(_)) => return Ok(value),
            None => {}
        }
        let Some(text) = self.as_text(value) else { return self.wrong_type("int", value) };
        self.spend(text.len())?;
        let digits = text.trim();
        let plain = digits.trim_start_matches(['-', '+']);
        let valid = digits.len() - plain.len() <= 1 && plain.bytes().all(|b| b.is_ascii_digit());
        let whole = valid.then(|| digits.parse::<BigInt>().ok()).flatten();
        let whole = whole.ok_or_else(|| Problem::NotANumber { text: text.to_string() })?;
        self.whole(whole)
    }

    fn float_of(&mut self, value: Value) -> Outcome<Value> {
        let number = match self.number(value) {
            Some(Number::Float(number)) => number,
            Some(Number::Whole(whole)) => whole as f64,
            Some(Number::Big(_)) => return Err(Problem::TooLarge.into()),
            None => {
                let Some(text) = self.as_text(value) else {
                    return self.wrong_type("float", value);
                };
                let number = text.trim().parse();
                number.map_err(|_| Problem::NotANumber { text: text.to_string() })?
            }
        };
        Ok(Value::Float(number))
    }

    fn of_several(&mut self, function: Builtin, given: &[Value]) -> Outcome<Value> {
        let name = function.name();
        Self::at_most(name, given, if function == Builtin::Range { 3 } else { 2 })?;
        let first = Self::argument(name, given, 0)?;
        match function {
            Builtin::Range => self.range(given),
            Builtin::Sum => {
                let mut sum = given.get(1).copied().unwrap_or(Value::Int(0));
                if self.as_text(sum).is_some() {
                    return self.wrong_type(name, sum);
                }
                let items = self.iterator(first)?;
                while let Some(item) = self.next(items)? {
                    sum = self.binary(Operator::Add, sum, item)?;
                }
                Ok(sum)
            }
            Builtin::Isinstance => {
                self.is_instance(first, Self::argument(name, given, 1)?).map(Value::Bool)
            }
            Builtin::Divmod => {
                let second = Self::argument(name, given, 1)?;
                let quotient = self.binary(Operator::Floor, first, second)?;
                let rest = self.binary(Operator::Remainder, first, second)?;
                Ok(self.add(Object::Tuple(vec![quotient, rest])))
            }
            _ => self.round(first, given.get(1).copied().filter(|&one| one != Value::None)),
        }
    }

    fn is_instance(&mut self, value: Value, of: Value) -> Outcome<bool> {
        let kind = self.kind(value);
        match of {
            Value::Builtin(known) if known.is_type() || known == Builtin::Range => {
                Ok(known.name() == kind || (known == Builtin::Int && kind == "bool"))
            }
            Value::Builtin(known) => {
                Err(unsupported(&format!("isinstance(…, {})", known.name())).into())
            }
            _ if self.kind(of) == "tuple" => {
                for one in self.items(of)? {
                    if self.nested(|inner| inner.is_instance(value, one))? {
                        return Ok(true);
                    }
                }
                Ok(false)
            }
            _ => self.wrong_type("isinstance", of),
        }
    }

    fn range(&mut self, given: &[Value]) -> Outcome<Value> {
        let mut wholes = Vec::with_capacity(3);
        for &value in given {
            let (Value::Int(_) | Value::Bool(_)) = value else {
                return self.wrong_type("range", value);
            };
            wholes.extend(value.whole());
        }
        let range = match wholes[..] {
            [to] => [0, to, 1],
            [from, to] => [from, to, 1],
            [from, to, step] if step != 0 => [from, to, step],
            _ => return Err(Problem::Division.into()),
        };
        i64::try_from(range_length(range)).map_err(|_| Problem::TooLarge)?;
        Ok(self.add(Object::Range(range)))
    }

    /// Rounds half to even.
    fn round(&mut self, value: Value, digits: Option<Value>) -> Outcome<Value> {
        match (self.number(value), digits) {
            (Some(Number::Float(number)), None) => self.truncated(number.round_ties_even()),
            (Some(Number::Float(number)), Some(Value::Int(digits @ 0..=100))) => {
                let rounded = format!("{number:.0$}", digits as usize);
                Ok(Value::Float(rounded.parse().unwrap_or(number)))
            }
            (Some(Number::Whole(whole)), None | Some(Value::Int(0..))) => Ok(Value::Int(whole)),
            (Some(Number::Big(_)), None | Some(Value::Int(0..))) => Ok(value),
            (Some(_), Some(_)) => Err(unsupported("round(…, -1)").into()),
            (None, _) => self.wrong_type("round", value),
        }
    }

    /// Functions whose results are computed only when they are used.
    fn lazy(&mut self, function: Builtin, given: &[Value]) -> Outcome<Value> {
        let name = function.name();
        if function == Builtin::Zip {
            let all = given.iter().map(|&one| self.iterator(one)).collect::<Outcome<_>>()?;
            return Ok(self.add(Object::Iterator(Iter::Zip(all))));
        }
        let two = !matches!(function, Builtin::Reversed | Builtin::Iter);
        Self::at_most(name, given, 1 + usize::from(two))?;
        let first = Self::argument(name, given, 0)?;
        let iterator = match function {
            Builtin::Next => {
                let Value::Object(handle) = first else { return self.wrong_type(name, first) };
                if !matches!(self.heap.get(handle), Object::Iterator(_)) {
                    return self.wrong_type(name, first);
                }
                let next = self.next(handle)?.or(given.get(1).copied());
                return next.ok_or_else(|| Problem::Empty { function: name.into() }.into());
            }
            Builtin::Iter => return self.iterator(first).map(Value::Object),
            Builtin::Enumerate => {
                let start = given.get(1).copied().unwrap_or(Value::Int(0));
                let Some(start) = start.whole() else { return self.wrong_type(name, start) };
                Iter::Enumerate(self.iterator(first)?, start)
            }
            Builtin::Reversed => self.reversed(first)?,
            _ => {
                let of = self.iterator(Self::argument(name, given, 1)?)?;
                if function == Builtin::Map {
                    Iter::Map(first, of)
                } else {
                    Iter::Filter(first, of)
                }
            }
        };
        Ok(self.add(Object::Iterator(iterator)))
    }

    fn print(&mut self, given: &[Value], named: &Named) -> Outcome<Value> {
        let mut between = String::from(" ");
        for (name, value) in named {
            match (&**name, self.as_text(*value)) {
                ("sep", Some(text)) => between = text.to_string(),
                _ => Self::no_names("print", &vec![(name.clone(), *value)])?,
            }
        }
        self.spend(between.len() / 16 * given.len())?;
        let words = given.iter().map(|&value| self.text_of(value));
        let line = words.collect::<Outcome<Vec<_>>>()?.join(&between);
        self.host.print(&line)?;
        Ok(Value::None)
    }
}
