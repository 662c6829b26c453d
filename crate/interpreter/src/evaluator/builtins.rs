//! The built-in functions, which every program can use without an import.

use super::Evaluator;
use super::calls::{Keywords, wrong_argument};
use super::iterate::range_length;
use super::numbers::Number;
use crate::ast::{InlineCache, Operator};
use crate::cost;
use crate::error::{Problem, Result, raise, unsupported};
use crate::heap::{Iter, Object};
use crate::library;
use crate::value::{Builtin, Category, Value};
use num_bigint::BigInt;

impl Evaluator<'_> {
    /// Calls a function that is implemented in Rust.
    #[inline]
    pub(super) fn call_builtin(
        &mut self,
        function: Builtin,
        args: &[Value],
        keywords: &Keywords,
    ) -> Result<Value> {
        self.spend(1)?;
        match (function, args, keywords) {
            (Builtin::Len, &[value], []) => self.len(value).map(Value::Int),
            (Builtin::Min | Builtin::Max, ..) => self.min_or_max(function, args, keywords),
            _ => self.other_builtin(function, args, keywords),
        }
    }

    #[inline(never)]
    fn other_builtin(
        &mut self,
        function: Builtin,
        args: &[Value],
        keywords: &Keywords,
    ) -> Result<Value> {
        use Builtin::{Enumerate, Filter, Map, Print, Reversed, Sorted, Sum, Zip};
        let name = function.name();
        if let Some(general) = self.general_form(function, args, keywords) {
            return self.call(library::builtin_definition(general), args, keywords);
        }
        match function {
            _ if function.category() == Category::Intrinsic => {
                return self.intrinsic(function, args);
            }
            _ if function.category() == Category::Constant => {
                return Err(Problem::NotCallable { found: name.into() }.into());
            }

            Print => return self.print(args, keywords),
            Sorted => {
                Self::check_arity(name, args, 1)?;
                let sorted = self.sorted(Self::required_argument(name, args, 0)?, keywords)?;
                return Ok(self.add(Object::List(sorted)));
            }
            Builtin::Round
                if let ([number], [(name, digits)]) = (args, keywords)
                    && **name == *"ndigits" =>
            {
                return self.variadic_builtin(function, &[*number, *digits]);
            }
            Sum | Enumerate
                if keywords.len() == 1 && *keywords[0].0 == *"start" && args.len() == 1 =>
            {
                return self.call_builtin(function, &[args[0], keywords[0].1], &[]);
            }
            _ => Self::no_keywords(name, keywords)?,
        }
        match function {
            Enumerate | Filter | Map | Reversed | Zip | Builtin::Iter | Builtin::Next => {
                self.iterator_builtin(function, args)
            }
            Builtin::Getattr | Builtin::Hasattr | Builtin::Setattr | Builtin::Delattr => {
                self.attribute_builtin(function, args)
            }
            Builtin::Type if let &[name, bases, namespace] = args => {
                self.dynamic_class(name, bases, namespace)
            }
            Builtin::Issubclass
            | Builtin::Super
            | Builtin::Format
            | Builtin::Isinstance
            | Builtin::Divmod
            | Builtin::Round
            | Builtin::Range
            | Sum => self.variadic_builtin(function, args),
            _ => {
                Self::check_arity(name, args, 1)?;
                match args.first() {
                    Some(&value) => self.unary_builtin(function, value),
                    None => self.nullary_builtin(function),
                }
            }
        }
    }

    /// Rust implements only the common form of some built-in functions. For any other call, such as
    /// `int(text, base)`, returns the name of the function in `builtins.py` that handles it.
    fn general_form(
        &self,
        function: Builtin,
        args: &[Value],
        keywords: &Keywords,
    ) -> Option<&'static str> {
        let has_keywords = !keywords.is_empty();
        Some(match function {
            Builtin::Dict if has_keywords => "_dict_with_keywords",
            Builtin::Int if has_keywords || args.len() == 2 => "_int_with_base",
            Builtin::Iter if args.len() == 2 => "_CallIterator",
            Builtin::Map if args.len() > 2 => "_map_several",
            Builtin::Print if keywords.iter().any(|(name, _)| **name == *"file") => "_print_to",
            Builtin::Zip if has_keywords => "_zip_strict",
            Builtin::Reversed
                if self
                    .lookup_special_method(*args.first()?, "__reversed__")
                    .or(self.lookup_special_method(args[0], "__getitem__"))
                    .is_some() =>
            {
                "_reversed_instance"
            }
            _ => return None,
        })
    }

    fn attribute_builtin(&mut self, function: Builtin, args: &[Value]) -> Result<Value> {
        let name = self.validate_identifier(
            function.name(),
            Self::required_argument(function.name(), args, 1)?,
        )?;
        match (function, args) {
            (Builtin::Getattr, &[object, _]) => self.load_attribute(object, &name),
            (Builtin::Getattr, &[object, _, default]) => {
                Ok(self.optional_attribute(object, &name)?.unwrap_or(default))
            }
            (Builtin::Hasattr, &[object, _]) => {
                Ok(Value::from(self.optional_attribute(object, &name)?.is_some()))
            }
            (Builtin::Setattr, &[object, _, value]) => self
                .set_attribute(object, &name, value, &InlineCache::default())
                .map(|()| Value::None),
            (Builtin::Delattr, &[object, _]) => {
                self.del_attribute(object, &name).map(|()| Value::None)
            }
            _ => {
                raise("TypeError", &format!("wrong number of arguments for {}()", function.name()))
            }
        }
    }

    /// Calls a built-in function that takes one number or one character, such as `abs` or `ord`.
    fn scalar_builtin(&mut self, function: Builtin, value: Value) -> Result<Value> {
        let name = function.name();
        if self.instance(value).is_some()
            && let Some(result) = self.call_special(value, &format!("__{name}__"), &[])?
        {
            return Ok(result);
        }
        let value = self.underlying_builtin(value);
        match (function, self.as_number(value)) {
            (Builtin::Int, _) => self.int_from(value),
            (Builtin::Float, _) => self.float_from(value),
            (Builtin::Abs, Some(Number::Float(number))) => Ok(Value::from(number.abs())),
            (Builtin::Abs, Some(Number::Int(int))) => self.new_int(int.unsigned_abs().into()),
            (Builtin::Abs, Some(Number::Big(int))) => self.new_int(int.magnitude().clone().into()),
            (Builtin::Chr, Some(Number::Int(code))) => {
                match u32::try_from(code).ok().and_then(char::from_u32) {
                    Some(ch) => self.new_str(ch.to_string()),
                    None => raise("ValueError", "chr() arg not in range(0x110000)"),
                }
            }
            (Builtin::Ord, _)
                if let Some(Ok(ch)) = self.as_str(value).map(|text| text.parse::<char>()) =>
            {
                Ok(Value::Int(u32::from(ch).into()))
            }
            _ => self.type_error(name, value),
        }
    }

    fn new_frozenset(&mut self, items: Vec<Value>) -> Result<Value> {
        let set = self.new_set(items)?;
        if let Value::Object(set) = set {
            self.dict_mut(set).immutable = true;
        }
        Ok(set)
    }

    /// Calls a built-in type without arguments, as in `list()`, which gives its empty or zero
    /// value.
    fn nullary_builtin(&mut self, function: Builtin) -> Result<Value> {
        Ok(match function {
            Builtin::Bool => Value::False,
            Builtin::NoneType => Value::None,
            Builtin::Object => self.new_instance(Value::Builtin(function), None)?,
            Builtin::Frozenset => self.new_frozenset(Vec::new())?,
            Builtin::Int => Value::Int(0),
            Builtin::Float => Value::from(0.0),
            Builtin::Str => self.new_str("")?,
            Builtin::List => self.add(Object::List(Vec::new())),
            Builtin::Tuple => self.add(Object::Tuple(Vec::new())),
            Builtin::Dict => self.add(Object::Dict(crate::heap::Dict::default())),
            Builtin::Set => self.add(Object::Set(crate::heap::Dict::default())),
            _ => return Self::required_argument(function.name(), &[], 0),
        })
    }

    fn unary_builtin(&mut self, function: Builtin, value: Value) -> Result<Value> {
        match function {
            Builtin::Type => self.type_of(value),
            Builtin::Hash => Ok(Value::Int(self.make_key(value)?.hash())),
            Builtin::Callable => Ok(Value::from(
                ["function", "type"].contains(&self.type_name(value))
                    || self.lookup_special_method(value, "__call__").is_some(),
            )),
            Builtin::Frozenset => {
                self.collect_items(value).and_then(|items| self.new_frozenset(items))
            }
            Builtin::Any | Builtin::All => {
                let is_all = function == Builtin::All;
                let items = self.create_iterator(value)?;
                while let Some(item) = self.next(items)? {
                    if self.is_truthy(item)? != is_all {
                        return Ok(Value::from(!is_all));
                    }
                }
                Ok(Value::from(is_all))
            }
            Builtin::Bool => Ok(Value::from(self.is_truthy(value)?)),
            Builtin::Str => {
                let text = self.str(value)?;
                self.new_str(text)
            }
            Builtin::Repr => {
                let text = self.repr(value)?;
                self.new_str(text)
            }

            Builtin::List => {
                let items = self.collect_items(value)?;
                Ok(self.add(Object::List(items)))
            }
            Builtin::Tuple => {
                let items = self.collect_items(value)?;
                Ok(self.add(Object::Tuple(items)))
            }
            Builtin::Set => {
                let items = self.collect_items(value)?;
                self.new_set(items)
            }
            Builtin::Dict => {
                let dict = self.heap.add(Object::Dict(crate::heap::Dict::default()));
                self.update(dict, value)?;
                Ok(Value::Object(dict))
            }
            _ => self.scalar_builtin(function, value),
        }
    }

    fn int_from(&mut self, value: Value) -> Result<Value> {
        match self.as_number(value) {
            Some(Number::Float(number)) => return self.truncate_float(number),
            Some(Number::Int(int)) => return Ok(Value::Int(int)),
            Some(Number::Big(_)) => return Ok(value),
            None => {}
        }
        let Some(text) = self.as_str(value) else { return self.type_error("int", value) };
        self.spend(text.len())?;
        if text.contains('_') {
            return self.call_library("_int_with_base", &[value, Value::Int(10)]);
        }
        let digits = text.trim();
        let plain = digits.trim_start_matches(['-', '+']);
        let is_valid = digits.len() - plain.len() <= 1 && plain.bytes().all(|b| b.is_ascii_digit());
        let int = is_valid.then(|| digits.parse::<BigInt>().ok()).flatten();
        let int = int.ok_or_else(|| Problem::NotANumber { text: text.to_string() })?;
        self.new_int(int)
    }

    fn float_from(&mut self, value: Value) -> Result<Value> {
        if let Some(number) = self.as_number(value) {
            return number.to_float().map(Value::from);
        }
        let text = self.str_argument("float", &[value], 0)?;
        text.trim().parse::<f64>().map(Value::from).or_else(|_| {
            raise(
                "ValueError",
                &format!("could not convert string to float: {}", self.preview(value)),
            )
        })
    }

    fn variadic_builtin(&mut self, function: Builtin, args: &[Value]) -> Result<Value> {
        let name = function.name();
        Self::check_arity(name, args, if function == Builtin::Range { 3 } else { 2 })?;
        let first = Self::required_argument(name, args, 0)?;
        match function {
            Builtin::Range => self.range(args),
            Builtin::Sum => {
                let mut sum = args.get(1).copied().unwrap_or(Value::Int(0));
                if self.builtin_type(self.underlying_builtin(sum)) == Some(Builtin::Str) {
                    return self.type_error(name, sum);
                }
                let items = self.create_iterator(first)?;
                while let Some(item) = self.next(items)? {
                    sum = self.apply_binary(Operator::Add, sum, item)?;
                }
                Ok(sum)
            }
            Builtin::Isinstance => {
                self.is_instance(first, Self::required_argument(name, args, 1)?).map(Value::from)
            }
            Builtin::Issubclass => {
                let base = Self::required_argument(name, args, 1)?;
                let found = self.is_subclass(first, base)?;
                if !found && !self.structural_tests(base).is_empty() {
                    return Err(crate::error::unsupported(&format!(
                        "issubclass(…, {})",
                        self.preview(base)
                    ))
                    .into());
                }
                Ok(Value::from(found))
            }
            Builtin::Super => match first {
                Value::Object(class) if self.class(first).is_some() => {
                    Ok(self.add(Object::Super(class, Self::required_argument(name, args, 1)?)))
                }
                _ => self.type_error(name, first),
            },
            Builtin::Format => {
                let format =
                    if args.len() > 1 { self.str_argument(name, args, 1)? } else { String::new() };
                let text = self.format(first, &format)?;
                self.new_str(text)
            }
            Builtin::Divmod => {
                let second = Self::required_argument(name, args, 1)?;
                let quotient = self.apply_binary(Operator::FloorDivide, first, second)?;
                let rest = self.apply_binary(Operator::Modulo, first, second)?;
                Ok(self.add(Object::Tuple(vec![quotient, rest])))
            }
            _ if let Some(result) = self.call_special(first, "__round__", &args[1..])? => {
                Ok(result)
            }
            _ => self.round(
                self.underlying_builtin(first),
                args.get(1).copied().filter(|&argument| argument != Value::None),
            ),
        }
    }

    fn range(&mut self, args: &[Value]) -> Result<Value> {
        let mut ints = [0; 3];
        for (int, &value) in ints.iter_mut().zip(args) {
            let value = self.underlying_builtin(value);
            *int = value.as_int().map_or_else(|| self.type_error("range", value), Ok)?;
        }
        let range = match ints[..args.len()] {
            [to] => [0, to, 1],
            [from, to] => [from, to, 1],
            [from, to, step] if step != 0 => [from, to, step],
            _ => return raise("ValueError", "range() arg 3 must not be zero"),
        };
        i64::try_from(range_length(range)).map_err(|_| Problem::TooLarge)?;
        Ok(self.add(Object::Range(range)))
    }

    /// Rounds half to even.
    fn round(&mut self, value: Value, digits: Option<Value>) -> Result<Value> {
        match (self.as_number(value), digits) {
            (Some(Number::Float(number)), None) => self.truncate_float(number.round_ties_even()),
            (Some(Number::Float(number)), Some(Value::Int(digits @ 0..=100))) => {
                let rounded = format!("{number:.0$}", digits as usize);
                Ok(Value::from(rounded.parse().unwrap_or(number)))
            }
            (Some(Number::Int(int)), None | Some(Value::Int(0..))) => Ok(Value::Int(int)),
            (Some(Number::Big(_)), None | Some(Value::Int(0..))) => Ok(value),
            (Some(_), Some(_)) => Err(unsupported("round(…, -1)").into()),
            (None, _) => self.type_error("round", value),
        }
    }

    /// Calls `next`, or a built-in function that returns a lazy iterator, such as `zip` or `map`.
    fn iterator_builtin(&mut self, function: Builtin, args: &[Value]) -> Result<Value> {
        let name = function.name();
        if function == Builtin::Zip {
            let iterators = args
                .iter()
                .map(|&argument| self.create_iterator(argument))
                .collect::<Result<_>>()?;
            return Ok(self.add(Object::Iterator(Iter::Zip(iterators))));
        }
        let takes_second = !matches!(function, Builtin::Reversed | Builtin::Iter);
        Self::check_arity(name, args, 1 + usize::from(takes_second))?;
        let first = Self::required_argument(name, args, 0)?;
        let iterator = match function {
            Builtin::Next => {
                let handle = self.as_iterator(name, first)?;
                return match args.get(1) {
                    Some(&default) => Ok(self.next(handle)?.unwrap_or(default)),
                    None => self.send_or_stop(handle, Ok(Value::None)),
                };
            }
            Builtin::Iter if let Some(result) = self.call_special(first, "__iter__", &[])? => {
                return self.as_iterator(name, result).map(|_| result);
            }
            Builtin::Iter => return self.create_iterator(first).map(Value::Object),
            Builtin::Enumerate => {
                let start = args.get(1).copied().unwrap_or(Value::Int(0));
                let Some(start) = start.as_int() else { return self.type_error(name, start) };
                Iter::Enumerate(self.create_iterator(first)?, start)
            }
            Builtin::Reversed => self.create_reversed_iterator(self.underlying_builtin(first))?,
            _ => {
                let source = self.create_iterator(Self::required_argument(name, args, 1)?)?;
                if function == Builtin::Map {
                    Iter::Map(first, source)
                } else {
                    Iter::Filter(first, source)
                }
            }
        };
        Ok(self.add(Object::Iterator(iterator)))
    }

    fn print(&mut self, args: &[Value], keywords: &Keywords) -> Result<Value> {
        let mut between = String::from(" ");
        let mut end = String::from("\n");
        for (name, value) in keywords {
            match (&**name, self.as_str(*value)) {
                ("sep", Some(text)) => between = text.to_string(),
                ("end", Some(text)) => end = text.to_string(),
                ("flush", _) => {}
                ("sep" | "end", _) if *value == Value::None => {}
                _ => return wrong_argument("print", name),
            }
        }
        self.spend(
            between.len() / cost::BYTES_PER_STEP * args.len() + end.len() / cost::BYTES_PER_STEP,
        )?;
        let words = args.iter().map(|&value| self.str(value));
        let line = words.collect::<Result<Vec<_>>>()?.join(&between);
        self.output.extend([line, end]);
        if self.output.ends_with('\n') {
            self.output.pop();
            self.host.print(&std::mem::take(&mut self.output))?;
            self.heap_bytes_max = self.budget.heap_bytes_max(self.counted);
        }
        Ok(Value::None)
    }
}
