//! Executes calls of the program's functions, of built-in functions and of methods.

use super::expressions::many_arguments;
use super::{Evaluator, Flow};
use crate::ast::{
    Call, Expression, ExpressionKind, Function, INLINE_ITEMS_MAX, ParameterKind, Storage,
};
use crate::cost;
use crate::data::Arguments;
use crate::error::{Problem, Result, raise};
use crate::heap::{Handle, Object, same_name};
use crate::library;
use crate::method::Method;
use crate::value::Value;
use std::collections::BTreeSet;
use std::fmt::Display;
use std::sync::Arc;

/// The keyword arguments of a call.
pub(super) type Keywords = [(Arc<str>, Value)];

/// The target of a call expression. Methods have their own variants, so that `x.f()` does not
/// allocate a method object.
#[derive(Clone, Copy)]
#[repr(u8)]
enum Callee<'c> {
    Value(Value),
    /// A function of a class, and the instance from which it was read.
    Bound {
        function: Handle,
        receiver: Value,
    },
    /// A method of a built-in value.
    Native(Handle, Method),
    /// A method of `me`.
    Host(&'c str),
}

impl Evaluator<'_> {
    /// Evaluates a call.
    #[inline(never)]
    pub(super) fn eval_call(&mut self, call: &Call, frame: Handle) -> Result<Value> {
        let callee = self.callee(call, frame)?;
        let mut inline = [Value::None; INLINE_ITEMS_MAX];
        let allocated;
        let args = if call.has_star || call.arguments.len() > INLINE_ITEMS_MAX {
            allocated = self.eval_all(&call.arguments, frame)?;
            &allocated
        } else {
            self.eval_inline(&call.arguments, &mut inline, frame)?
        };
        let named;
        let keywords: &Keywords = if call.named.is_empty() {
            &[]
        } else {
            named = self.eval_keywords(&call.named, frame)?;
            &named
        };
        match callee {
            Callee::Value(function) => self.call(function, args, keywords),
            Callee::Bound { function, receiver } => {
                self.call_function(function, Some(receiver), args, keywords)
            }
            Callee::Native(object, method) => self.call_native(object, method, args, keywords),
            Callee::Host(name) => self.call_host(name, args, keywords),
        }
    }

    #[inline]
    fn callee<'c>(&mut self, call: &'c Call, frame: Handle) -> Result<Callee<'c>> {
        let ExpressionKind::Attribute(object, name) = &call.function.kind else {
            return self.eval(&call.function, frame).map(Callee::Value);
        };
        let object = self.eval(object, frame)?;
        if let (Value::Object(handle), Some(method)) = (object, call.method)
            && self.builtin_type(object).is_some_and(|kind| method.belongs_to(kind))
        {
            return Ok(Callee::Native(handle, method));
        }
        if self.is_host_method(object, name) {
            return Ok(Callee::Host(name));
        }
        match self.instance_method(object, name) {
            Some(function) => Ok(Callee::Bound { function, receiver: object }),
            None => self.load_attribute(object, name).map(Callee::Value),
        }
    }

    /// Calls a value.
    #[inline(always)]
    pub(crate) fn call(
        &mut self,
        function: Value,
        args: &[Value],
        keywords: &Keywords,
    ) -> Result<Value> {
        match function {
            Value::Builtin(builtin) => {
                self.nested(|inner| inner.call_builtin(builtin, args, keywords))
            }
            Value::Object(handle) if let Object::Function(..) = self.heap.get(handle) => {
                self.call_function(handle, None, args, keywords)
            }
            _ => self.call_object(function, args, keywords),
        }
    }

    /// Calls a method object, a class, or an instance with `__call__`.
    #[inline(never)]
    fn call_object(&mut self, callee: Value, args: &[Value], keywords: &Keywords) -> Result<Value> {
        match (callee, self.as_object(callee)) {
            (_, Some(&Object::Method(Value::Object(object), ref name))) => {
                match Method::named(name) {
                    Some(method) if object != self.me => {
                        self.call_native(object, method, args, keywords)
                    }
                    _ => self.call_host(&name.clone(), args, keywords),
                }
            }
            (_, Some(&Object::BoundMethod(receiver, function))) => {
                self.call_on(function, receiver, args, keywords)
            }
            (_, Some(Object::Initializer(_))) => {
                let receiver = Self::required_argument("__init__", args, 0)?;
                self.call_on(callee, receiver, &args[1..], keywords)
            }
            _ if let Some(function) = self.lookup_special_method(callee, "__call__") => {
                self.call_on(function, callee, args, keywords)
            }
            (Value::Object(class), Some(Object::Class(_))) => {
                self.nested(|inner| inner.instantiate(class, args, keywords))
            }
            _ => Err(Problem::NotCallable { found: self.class_name(callee) }.into()),
        }
    }

    /// Calls `function` with `receiver` before the other arguments.
    pub(super) fn call_on(
        &mut self,
        function: Value,
        receiver: Value,
        args: &[Value],
        keywords: &Keywords,
    ) -> Result<Value> {
        match (function, self.as_object(function)) {
            (Value::Object(handle), Some(Object::Function(..))) => {
                self.call_function(handle, Some(receiver), args, keywords)
            }
            (_, Some(&Object::Initializer(plan))) => {
                self.nested(|inner| inner.initialize(plan, receiver, args, keywords))
            }
            _ => {
                self.spend(1 + args.len() / cost::SLOTS_PER_STEP)?;
                let args = [&[receiver], args].concat();
                self.nested(|inner| inner.call(function, &args, keywords))
            }
        }
    }

    /// Calls a function of `builtins.py`.
    pub(super) fn call_library(&mut self, name: &str, args: &[Value]) -> Result<Value> {
        self.call(library::builtin_definition(name), args, &[])
    }

    #[inline(never)]
    pub(super) fn eval_keywords(
        &mut self,
        named: &[(Arc<str>, Expression)],
        frame: Handle,
    ) -> Result<Vec<(Arc<str>, Value)>> {
        let mut keywords = Vec::with_capacity(named.len());
        let mut unpacked = false;
        for (name, argument) in named {
            let value = self.eval(argument, frame)?;
            if **name != *"**" {
                keywords.push((name.clone(), value));
                continue;
            }
            unpacked = true;
            for (name, value) in self.mapping_entries(value)? {
                keywords.push((self.validate_identifier("**", name)?, value));
            }
        }
        if !unpacked {
            return Ok(keywords);
        }
        let mut seen = BTreeSet::new();
        if let Some((name, _)) = keywords.iter().find(|(name, _)| !seen.insert(name)) {
            return raise(
                "TypeError",
                &format!("got multiple values for keyword argument '{name}'"),
            );
        }
        Ok(keywords)
    }

    /// Calls a function that is written in Python.
    fn call_function(
        &mut self,
        function: Handle,
        receiver: Option<Value>,
        args: &[Value],
        keywords: &Keywords,
    ) -> Result<Value> {
        let &Object::Function(id, outer, ..) = self.heap.get(function) else {
            unreachable!("the type was checked")
        };
        let code = self.function_code(id);
        self.spend(1 + code.variables.len() / cost::SLOTS_PER_STEP)?;
        let base = self.locals.len();
        if receiver.is_some() {
            self.locals.push(receiver);
        }
        for &value in args {
            self.locals.push(Some(value));
        }
        let is_bound = keywords.is_empty() && code.takes_exactly(self.locals.len() - base);
        let bound =
            if is_bound { Ok(()) } else { self.bind_arguments(function, code, base, keywords) };
        let result = bound
            .and_then(|()| self.in_module(id.module, |inner| inner.run_body(code, base, outer)));
        self.locals.truncate(base);
        result
    }

    /// Runs the body of a function whose arguments are on the stack of locals from index `base` on.
    /// `outer` is the frame in which the function was defined.
    #[inline]
    fn run_body(&mut self, code: &Function, base: usize, outer: Handle) -> Result<Value> {
        for _ in code.parameters.len()..code.variables.len() {
            self.locals.push(None);
        }
        let frame = match code.storage {
            Storage::Stack => outer,
            Storage::Frame => {
                self.heap.add(Object::Frame(self.locals[base..].to_vec(), Some(outer)))
            }
        };
        match self.nested(|inner| inner.run_block(&code.body, frame)) {
            Ok(Flow::Return(value)) => Ok(value),
            Ok(_) => Ok(Value::None),
            Err(mut error) => {
                error.add_traceback_entry(&code.name);
                Err(error)
            }
        }
    }

    /// Replaces the positional arguments, which are the locals from `base` on, by the values of all
    /// parameters of `function`.
    #[inline(never)]
    fn bind_arguments(
        &mut self,
        function: Handle,
        code: &Function,
        base: usize,
        keywords: &Keywords,
    ) -> Result<()> {
        let Function { name, parameters, .. } = code;
        let positional_max = parameters
            .iter()
            .take_while(|parameter| parameter.kind <= ParameterKind::Positional)
            .count();
        let positional_count = positional_max.min(self.locals.len() - base);
        if parameters
            .get(positional_max)
            .is_some_and(|parameter| parameter.kind == ParameterKind::VarPositional)
        {
            let extra = self.locals.drain(base + positional_count..).flatten().collect();
            let extra = self.add(Object::Tuple(extra));
            self.locals.resize(base + positional_max, None);
            self.locals.push(Some(extra));
        } else if self.locals.len() > base + positional_max {
            return many_arguments(name, positional_max);
        }
        self.locals.resize(base + parameters.len(), None);

        let mut unknown = Vec::new();
        for keyword in keywords {
            let slot = parameters.iter().position(|parameter| {
                same_name(&parameter.name, &keyword.0)
                    && matches!(
                        parameter.kind,
                        ParameterKind::Positional | ParameterKind::KeywordOnly
                    )
            });
            match slot {
                Some(slot) if slot < positional_count => return wrong_argument(name, &keyword.0),
                Some(slot) => self.locals[base + slot] = Some(keyword.1),
                None => unknown.push(keyword.clone()),
            }
        }
        if parameters.last().is_some_and(|parameter| parameter.kind == ParameterKind::VarKeyword) {
            self.locals[base + parameters.len() - 1] = Some(self.new_namespace(unknown)?);
        } else {
            Self::no_keywords(name, &unknown)?;
        }

        let Object::Function(_, _, defaults, _) = self.heap.get(function) else {
            unreachable!("the type was checked")
        };
        for slot in positional_count..parameters.len() {
            let Some(value) = self.locals[base + slot].or(defaults[slot]) else {
                return missing_argument(name, &parameters[slot].name);
            };
            self.locals[base + slot] = Some(value);
        }
        Ok(())
    }

    /// Calls `method` on a built-in value. The caller has checked that the value's type has this
    /// method.
    #[inline(never)]
    fn call_native(
        &mut self,
        object: Handle,
        method: Method,
        args: &[Value],
        keywords: &Keywords,
    ) -> Result<Value> {
        self.spend(1)?;
        let receiver = Value::Object(object);
        if self.is_general_form(method, args, keywords)
            && let Some(general) = self.library_method(self.type_name(receiver), method.name())
        {
            return self.call_on(general, receiver, args, keywords);
        }
        if method == Method::Sort {
            return self.sort_in_place(object, args, keywords).map(|()| Value::None);
        }
        Self::no_keywords(method.name(), keywords)?;
        match self.heap.get(object) {
            Object::Str(text) => self.str_method(&text.clone(), method.name(), args),
            Object::List(_) => self.list_method(object, method, args),
            Object::Tuple(_) => self.tuple_method(object, method, args),
            Object::Dict(_) => self.dict_method(object, method, args),
            Object::Set(_) => self.set_method(object, method, args),
            _ => unreachable!("no other type has methods in Rust"),
        }
    }

    /// Whether this call needs the method's general implementation in `builtins.py`. For these
    /// methods, Rust implements only the most common arguments.
    #[inline]
    fn is_general_form(&self, method: Method, args: &[Value], keywords: &Keywords) -> bool {
        let is_usual = match method {
            Method::Startswith | Method::Endswith => {
                matches!(args, &[argument] if self.type_name(argument) == "str")
            }
            Method::Count
            | Method::Difference
            | Method::DifferenceUpdate
            | Method::Find
            | Method::Index
            | Method::Intersection
            | Method::IntersectionUpdate
            | Method::Union
            | Method::Update => args.len() == 1,
            Method::Split => args.len() <= 1,
            Method::Replace => args.len() == 2,
            _ => return false,
        };
        !is_usual || !keywords.is_empty()
    }

    /// Calls a method of `me`, which the host implements.
    #[inline(never)]
    fn call_host(&mut self, name: &str, args: &[Value], keywords: &Keywords) -> Result<Value> {
        self.spend(1)?;
        let compares = self.host.only_compares_arguments(name);
        let mut values = Vec::with_capacity(args.len());
        for &value in args {
            values.push(self.export(if compares {
                self.underlying_builtin(value)
            } else {
                value
            })?);
        }
        let mut named = Vec::with_capacity(keywords.len());
        for (keyword, value) in keywords {
            named.push((String::from(&**keyword), self.export(*value)?));
        }
        let answer = self.host.call(name, Arguments { values, named })?;
        self.heap_bytes_max = self.budget.heap_bytes_max(self.counted);
        self.import_data(&answer)
    }

    /// Fails if there are any keyword arguments.
    #[inline]
    pub(super) fn no_keywords(function: &str, keywords: &Keywords) -> Result<()> {
        match keywords.first() {
            Some((name, _)) => wrong_argument(function, name),
            None => Ok(()),
        }
    }

    /// The required positional argument at `index`. Fails if it is missing.
    #[inline]
    pub(super) fn required_argument(function: &str, args: &[Value], index: usize) -> Result<Value> {
        match args.get(index) {
            Some(&value) => Ok(value),
            None => missing_argument(function, &(index + 1)),
        }
    }
}

#[cold]
#[inline(never)]
pub(super) fn wrong_argument<T>(function: &str, name: &str) -> Result<T> {
    Err(Problem::WrongArgument { function: function.into(), name: name.into() }.into())
}

/// The error for an argument that is missing, by its name or its position.
#[cold]
#[inline(never)]
pub(super) fn missing_argument<T>(function: &str, name: &dyn Display) -> Result<T> {
    Err(Problem::MissingArgument { function: function.into(), name: name.to_string() }.into())
}
