//! Calls: of the program's functions, of built-in functions, and of methods.

use super::{Evaluator, Flow};
use crate::ast::{Call, Expression, ExpressionKind, Function, ParameterKind};
use crate::data::Arguments;
use crate::error::{Problem, Result, raise};
use crate::heap::{Handle, Object, same_name};
use crate::library::{self, Module};
use crate::value::Value;
use std::collections::BTreeSet;
use std::sync::Arc;

/// Arguments with names.
pub(super) type Keywords = Vec<(Arc<str>, Value)>;

impl Evaluator<'_> {
    /// Evaluates a call.
    pub(super) fn eval_call(&mut self, call: &Call, frame: Handle) -> Result<Value> {
        // A method that is called at once needs no value of its own.
        let method = match &call.function.kind {
            ExpressionKind::Attribute(of, name) => Some((self.eval(of, frame)?, name)),
            _ => None,
        };
        let function = match method {
            Some((of, name)) if self.methods(of).iter().any(|it| same_name(it, name)) => None,
            Some((of, name)) => Some(self.attribute(of, name)?),
            None => Some(self.eval(&call.function, frame)?),
        };
        let arguments = self.eval_all(&call.arguments, frame)?;
        let keywords = self.eval_keywords(&call.named, frame)?;
        match (function, method) {
            (Some(function), _) => self.call(function, arguments, keywords),
            (None, Some((of, name))) => self.method(of, name, arguments, keywords),
            (None, None) => unreachable!("a call has a function or a method"),
        }
    }

    /// Calls a value.
    pub(crate) fn call(
        &mut self,
        function: Value,
        mut arguments: Vec<Value>,
        keywords: Keywords,
    ) -> Result<Value> {
        let (receiver, method) = match (function, self.object(function)) {
            (Value::Builtin(builtin), _) => {
                return self.nested(|inner| inner.builtin(builtin, &arguments, &keywords));
            }
            (_, Some(&Object::Function(id, frame, ref defaults, _))) => {
                let code = &self.code(id.0).functions[id.1];
                let mut slots = Vec::with_capacity(code.variables.len());
                slots.extend(defaults);
                let slots = self.bind_arguments(code, slots, &arguments, keywords)?;
                return self.call_function(id, frame, slots);
            }
            (_, Some(Object::Method(of, name))) => {
                return self.method(*of, &name.clone(), arguments, keywords);
            }
            (_, Some(&Object::BoundMethod(receiver, method))) => (receiver, method),
            _ if let Some(method) = self.special(function, "__call__") => (function, method),
            (Value::Object(class), Some(Object::Class(_))) => {
                return self.nested(|inner| inner.instantiate(class, arguments, keywords));
            }
            _ => return Err(Problem::NotCallable { found: self.class_name(function) }.into()),
        };
        self.spend(1 + arguments.len() / 8)?;
        arguments.insert(0, receiver);
        self.nested(|inner| inner.call(method, arguments, keywords))
    }

    /// Calls a function of `builtins.py`.
    pub(super) fn call_library(&mut self, name: &str, arguments: &[Value]) -> Result<Value> {
        self.call(library::builtin(name), arguments.to_vec(), Keywords::new())
    }

    pub(super) fn eval_keywords(
        &mut self,
        named: &[(Arc<str>, Expression)],
        frame: Handle,
    ) -> Result<Keywords> {
        let (mut keywords, mut unpacked) = (Keywords::new(), false);
        for (name, argument) in named {
            let value = self.eval(argument, frame)?;
            if **name != *"**" {
                keywords.push((name.clone(), value));
                continue;
            }
            unpacked = true;
            for (name, value) in self.mapping_entries(value)? {
                keywords.push((self.identifier("**", name)?, value));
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

    fn call_function(
        &mut self,
        (module, number): (Module, usize),
        outer: Handle,
        slots: Vec<Option<Value>>,
    ) -> Result<Value> {
        let function = &self.code(module).functions[number];
        self.spend(1 + slots.len() / 8)?;
        let frame = self.heap.add(Object::Frame(slots, Some(outer)));
        match self
            .in_module(module, |inner| inner.nested(|inner| inner.block(&function.body, frame)))
        {
            Ok(Flow::Return(value)) => Ok(value),
            Ok(_) => Ok(Value::None),
            Err(mut error) => {
                error.unwind(&function.name);
                Err(error)
            }
        }
    }

    /// The variables of a function at the start of a call. `slots` has its defaults.
    fn bind_arguments(
        &mut self,
        function: &Function,
        mut slots: Vec<Option<Value>>,
        arguments: &[Value],
        keywords: Keywords,
    ) -> Result<Vec<Option<Value>>> {
        let Function { name, parameters, variables, .. } = function;
        let slot_of = |kind| parameters.iter().position(|one| one.kind == kind);
        let most = parameters.partition_point(|one| one.kind <= ParameterKind::Positional);
        let (positional, extra) = arguments.split_at(most.min(arguments.len()));
        for (slot, &value) in slots.iter_mut().zip(positional) {
            *slot = Some(value);
        }
        match slot_of(ParameterKind::VarPositional) {
            Some(slot) => slots[slot] = Some(self.add(Object::Tuple(extra.to_vec()))),
            None => Self::check_arity(name, arguments, most)?,
        }
        let mut unknown = Keywords::new();
        for (keyword, value) in keywords {
            let slot = parameters.iter().position(|one| {
                one.name == keyword
                    && matches!(one.kind, ParameterKind::Positional | ParameterKind::KeywordOnly)
            });
            match slot {
                Some(slot) if slot < positional.len() => {
                    Self::no_keywords(name, &vec![(keyword, value)])?;
                }
                Some(slot) => slots[slot] = Some(value),
                None => unknown.push((keyword, value)),
            }
        }
        match slot_of(ParameterKind::VarKeyword) {
            Some(slot) => slots[slot] = Some(self.new_namespace(unknown)?),
            None => Self::no_keywords(name, &unknown)?,
        }
        if let Some(slot) = slots.iter().position(Option::is_none) {
            return Err(Problem::MissingArgument {
                function: name.to_string(),
                name: parameters[slot].name.to_string(),
            }
            .into());
        }
        slots.resize(variables.len(), None);
        Ok(slots)
    }

    /// Calls a method of a value, or asks the host where the value is the node.
    fn method(
        &mut self,
        of: Value,
        name: &Arc<str>,
        arguments: Vec<Value>,
        keywords: Keywords,
    ) -> Result<Value> {
        self.spend(1)?;
        let Value::Object(handle) = of else { return self.attribute_error(of, name) };
        if handle == self.me {
            return self.call_host(name, arguments, keywords);
        }
        if self.is_general_form(name, &arguments, &keywords)
            && let Some(method) = self.library_method(self.type_name(of), name)
        {
            return self.call(method, [&[of], &arguments[..]].concat(), keywords);
        }
        match self.heap.get(handle) {
            Object::Str(text) => {
                let text = text.clone();
                self.str_method(&text, name, &arguments, &keywords)
            }
            Object::List(_) => self.list_method(handle, name, &arguments, &keywords),
            Object::Tuple(_) => self.tuple_method(handle, name, &arguments, &keywords),
            Object::Dict(_) => self.dict_method(handle, name, &arguments, &keywords),
            Object::Set(_) => self.set_method(handle, name, &arguments, &keywords),
            _ => self.attribute_error(of, name),
        }
    }

    /// Rust implements the usual form of these methods, and `builtins.py` the general one.
    fn is_general_form(&self, name: &str, args: &[Value], keywords: &Keywords) -> bool {
        let usual = match name {
            "startswith" | "endswith" => matches!(args, &[one] if self.type_name(one) == "str"),
            "count"
            | "difference"
            | "difference_update"
            | "find"
            | "index"
            | "intersection"
            | "intersection_update"
            | "union"
            | "update" => args.len() == 1,
            "split" => args.len() <= 1,
            "replace" => args.len() == 2,
            _ => return false,
        };
        !usual || !keywords.is_empty()
    }

    /// Asks the host for something.
    fn call_host(
        &mut self,
        name: &str,
        arguments: Vec<Value>,
        keywords: Keywords,
    ) -> Result<Value> {
        let compares = self.host.compares(name);
        let values =
            arguments.into_iter().map(|it| self.export(if compares { self.plain(it) } else { it }));
        let values = values.collect::<Result<Vec<_>>>()?;
        let keywords = keywords.into_iter();
        let keywords =
            keywords.map(|(name, value)| Ok((String::from(&*name), self.export(value)?)));
        let keywords = keywords.collect::<Result<Vec<_>>>()?;
        let answer = self.host.call(name, Arguments { values, named: keywords })?;
        self.import_data(&answer)
    }

    /// Refuses arguments with names.
    pub(super) fn no_keywords(function: &str, keywords: &Keywords) -> Result<()> {
        let Some((name, _)) = keywords.first() else { return Ok(()) };
        let name = name.to_string();
        Err(Problem::WrongArgument { function: function.into(), name }.into())
    }

    /// The argument at a position, which must be there.
    pub(super) fn argument(function: &str, args: &[Value], index: usize) -> Result<Value> {
        let missing = || Problem::MissingArgument {
            function: function.into(),
            name: (index + 1).to_string(),
        };
        args.get(index).copied().ok_or_else(|| missing().into())
    }
}
