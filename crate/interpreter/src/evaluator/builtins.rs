//! The functions that every program has.

use super::Evaluator;
use super::calls::Keywords;
use super::iterate::range_length;
use super::numbers::Number;
use crate::ast::Operator;
use crate::error::{Problem, Result, unsupported};
use crate::heap::{Iter, Object};
use crate::value::{Builtin, Value};
use num_bigint::BigInt;

impl Evaluator<'_> {
    pub(super) fn builtin(
        &mut self,
        function: Builtin,
        args: &[Value],
        keywords: &Keywords,
    ) -> Result<Value> {
        use Builtin::{Enumerate, Filter, Map, Max, Min, Print, Reversed, Sorted, Sum, Zip};
        self.spend(1)?;
        let name = function.name();
        match function {
            Min | Max => return self.min_or_max(function, args, keywords),
            Print => return self.print(args, keywords),
            Sorted => {
                Self::check_arity(name, args, 1)?;
                let sorted = self.sorted(Self::argument(name, args, 0)?, keywords)?;
                return Ok(self.add(Object::List(sorted)));
            }
            Sum | Enumerate
                if keywords.len() == 1 && *keywords[0].0 == *"start" && args.len() == 1 =>
            {
                return self.builtin(function, &[args[0], keywords[0].1], &Keywords::new());
            }
            _ => Self::no_keywords(name, keywords)?,
        }
        match function {
            Enumerate | Filter | Map | Reversed | Zip | Builtin::Iter | Builtin::Next => {
                self.iterator_builtin(function, args)
            }
            Builtin::Isinstance | Builtin::Divmod | Builtin::Round | Builtin::Range | Sum => {
                self.variadic_builtin(function, args)
            }
            _ => {
                Self::check_arity(name, args, 1)?;
                match args.first() {
                    Some(&value) => self.unary_builtin(function, value),
                    None => self.nullary_builtin(function),
                }
            }
        }
    }

    /// `list()` and the like make something empty.
    fn nullary_builtin(&mut self, function: Builtin) -> Result<Value> {
        Ok(match function {
            Builtin::Bool => Value::Bool(false),
            Builtin::Int => Value::Int(0),
            Builtin::Float => Value::Float(0.0),
            Builtin::Str => self.new_str("")?,
            Builtin::List => self.add(Object::List(Vec::new())),
            Builtin::Tuple => self.add(Object::Tuple(Vec::new())),
            Builtin::Dict => self.add(Object::Dict(crate::heap::Dict::default())),
            Builtin::Set => self.add(Object::Set(crate::heap::Dict::default())),
            _ => return Self::argument(function.name(), &[], 0),
        })
    }

    fn unary_builtin(&mut self, function: Builtin, value: Value) -> Result<Value> {
        let name = function.name();
        match function {
            Builtin::Len => match self.length(value) {
                Some(length) => Ok(Value::Int(length as i64)),
                None => self.type_error(name, value),
            },
            Builtin::Abs => match self.number(value) {
                Some(Number::Float(number)) => Ok(Value::Float(number.abs())),
                Some(Number::Int(int)) => self.new_int(BigInt::from(int.unsigned_abs())),
                Some(Number::Big(int)) => self.new_int(BigInt::from(int.magnitude().clone())),
                None => self.type_error(name, value),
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
                let text = self.str(value)?;
                self.new_str(text)
            }
            Builtin::Repr => {
                let text = self.repr(value)?;
                self.new_str(text)
            }
            Builtin::Int => self.int_from(value),
            Builtin::Float => self.float_from(value),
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
                self.new_set(items)
            }
            _ => {
                let dict = self.heap.add(Object::Dict(crate::heap::Dict::default()));
                self.update(dict, value)?;
                Ok(Value::Object(dict))
            }
        }
    }

    fn int_from(&mut self, value: Value) -> Result<Value> {
        match self.number(value) {
            Some(Number::Float(number)) => return self.truncated(number),
            Some(Number::Int(int)) => return Ok(Value::Int(int)),
            Some(Number::Big(_)) => return Ok(value),
            None => {}
        }
        let Some(text) = self.as_str(value) else { return self.type_error("int", value) };
        self.spend(text.len())?;
        let digits = text.trim();
        let plain = digits.trim_start_matches(['-', '+']);
        let valid = digits.len() - plain.len() <= 1 && plain.bytes().all(|b| b.is_ascii_digit());
        let int = valid.then(|| digits.parse::<BigInt>().ok()).flatten();
        let int = int.ok_or_else(|| Problem::NotANumber { text: text.to_string() })?;
        self.new_int(int)
    }

    fn float_from(&mut self, value: Value) -> Result<Value> {
        let number = match self.number(value) {
            Some(Number::Float(number)) => number,
            Some(Number::Int(int)) => int as f64,
            Some(Number::Big(_)) => return Err(Problem::TooLarge.into()),
            None => {
                let Some(text) = self.as_str(value) else {
                    return self.type_error("float", value);
                };
                let number = text.trim().parse();
                number.map_err(|_| Problem::NotANumber { text: text.to_string() })?
            }
        };
        Ok(Value::Float(number))
    }

    fn variadic_builtin(&mut self, function: Builtin, args: &[Value]) -> Result<Value> {
        let name = function.name();
        Self::check_arity(name, args, if function == Builtin::Range { 3 } else { 2 })?;
        let first = Self::argument(name, args, 0)?;
        match function {
            Builtin::Range => self.range(args),
            Builtin::Sum => {
                let mut sum = args.get(1).copied().unwrap_or(Value::Int(0));
                if self.as_str(sum).is_some() {
                    return self.type_error(name, sum);
                }
                let items = self.iterator(first)?;
                while let Some(item) = self.next(items)? {
                    sum = self.binary(Operator::Add, sum, item)?;
                }
                Ok(sum)
            }
            Builtin::Isinstance => {
                self.is_instance(first, Self::argument(name, args, 1)?).map(Value::Bool)
            }
            Builtin::Divmod => {
                let second = Self::argument(name, args, 1)?;
                let quotient = self.binary(Operator::FloorDivide, first, second)?;
                let rest = self.binary(Operator::Modulo, first, second)?;
                Ok(self.add(Object::Tuple(vec![quotient, rest])))
            }
            _ => self.round(first, args.get(1).copied().filter(|&one| one != Value::None)),
        }
    }

    fn is_instance(&mut self, value: Value, of: Value) -> Result<bool> {
        let kind = self.type_name(value);
        match of {
            Value::Builtin(known) if known.is_type() || known == Builtin::Range => {
                Ok(known.name() == kind || (known == Builtin::Int && kind == "bool"))
            }
            Value::Builtin(known) => {
                Err(unsupported(&format!("isinstance(…, {})", known.name())).into())
            }
            _ if self.type_name(of) == "tuple" => {
                for one in self.items(of)? {
                    if self.nested(|inner| inner.is_instance(value, one))? {
                        return Ok(true);
                    }
                }
                Ok(false)
            }
            _ => self.type_error("isinstance", of),
        }
    }

    fn range(&mut self, args: &[Value]) -> Result<Value> {
        let mut ints = Vec::with_capacity(3);
        for &value in args {
            let (Value::Int(_) | Value::Bool(_)) = value else {
                return self.type_error("range", value);
            };
            ints.extend(value.as_int());
        }
        let range = match ints[..] {
            [to] => [0, to, 1],
            [from, to] => [from, to, 1],
            [from, to, step] if step != 0 => [from, to, step],
            _ => return Err(Problem::Division.into()),
        };
        i64::try_from(range_length(range)).map_err(|_| Problem::TooLarge)?;
        Ok(self.add(Object::Range(range)))
    }

    /// Rounds half to even.
    fn round(&mut self, value: Value, digits: Option<Value>) -> Result<Value> {
        match (self.number(value), digits) {
            (Some(Number::Float(number)), None) => self.truncated(number.round_ties_even()),
            (Some(Number::Float(number)), Some(Value::Int(digits @ 0..=100))) => {
                let rounded = format!("{number:.0$}", digits as usize);
                Ok(Value::Float(rounded.parse().unwrap_or(number)))
            }
            (Some(Number::Int(int)), None | Some(Value::Int(0..))) => Ok(Value::Int(int)),
            (Some(Number::Big(_)), None | Some(Value::Int(0..))) => Ok(value),
            (Some(_), Some(_)) => Err(unsupported("round(…, -1)").into()),
            (None, _) => self.type_error("round", value),
        }
    }

    /// Functions whose results are computed only when they are used.
    fn iterator_builtin(&mut self, function: Builtin, args: &[Value]) -> Result<Value> {
        let name = function.name();
        if function == Builtin::Zip {
            let all = args.iter().map(|&one| self.iterator(one)).collect::<Result<_>>()?;
            return Ok(self.add(Object::Iterator(Iter::Zip(all))));
        }
        let two = !matches!(function, Builtin::Reversed | Builtin::Iter);
        Self::check_arity(name, args, 1 + usize::from(two))?;
        let first = Self::argument(name, args, 0)?;
        let iterator = match function {
            Builtin::Next => {
                let Value::Object(handle) = first else { return self.type_error(name, first) };
                if !matches!(self.heap.get(handle), Object::Iterator(_)) {
                    return self.type_error(name, first);
                }
                let next = self.next(handle)?.or(args.get(1).copied());
                return next.ok_or_else(|| Problem::Empty { function: name.into() }.into());
            }
            Builtin::Iter => return self.iterator(first).map(Value::Object),
            Builtin::Enumerate => {
                let start = args.get(1).copied().unwrap_or(Value::Int(0));
                let Some(start) = start.as_int() else { return self.type_error(name, start) };
                Iter::Enumerate(self.iterator(first)?, start)
            }
            Builtin::Reversed => self.reversed(first)?,
            _ => {
                let of = self.iterator(Self::argument(name, args, 1)?)?;
                if function == Builtin::Map {
                    Iter::Map(first, of)
                } else {
                    Iter::Filter(first, of)
                }
            }
        };
        Ok(self.add(Object::Iterator(iterator)))
    }

    fn print(&mut self, args: &[Value], keywords: &Keywords) -> Result<Value> {
        let mut between = String::from(" ");
        for (name, value) in keywords {
            match (&**name, self.as_str(*value)) {
                ("sep", Some(text)) => between = text.to_string(),
                _ => Self::no_keywords("print", &vec![(name.clone(), *value)])?,
            }
        }
        self.spend(between.len() / 16 * args.len())?;
        let words = args.iter().map(|&value| self.str(value));
        let line = words.collect::<Result<Vec<_>>>()?.join(&between);
        self.host.print(&line)?;
        Ok(Value::None)
    }
}
