//! Calls: of the program's functions, of built-in functions, and of methods.

use super::{Evaluator, Flow};
use crate::ast::{Call, ExpressionKind};
use crate::error::{At, Problem, Result};
use crate::heap::{Handle, Object};
use crate::machine::Arguments;
use crate::value::Value;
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
            Some((of, name)) => self.field(of, name)?,
            None => Some(self.eval(&call.function, frame)?),
        };
        let arguments = self.eval_all(&call.arguments, frame)?;
        let mut keywords = Keywords::new();
        for (name, argument) in &call.named {
            if keywords.iter().any(|(other, _)| other == name) {
                return Err(Problem::Unexpected { found: name.to_string() }.into());
            }
            keywords.push((name.clone(), self.eval(argument, frame)?));
        }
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
        arguments: Vec<Value>,
        keywords: Keywords,
    ) -> Result<Value> {
        if let Value::Builtin(builtin) = function {
            return self.builtin(builtin, &arguments, &keywords);
        }
        let Value::Object(handle) = function else {
            return Err(Problem::NotCallable { found: self.type_name(function) }.into());
        };
        match self.heap.get(handle) {
            Object::Function(number, frame, defaults) => {
                let (number, frame, defaults) = (*number, *frame, defaults.clone());
                self.call_function(number, frame, (arguments, keywords, defaults))
            }
            Object::Method(of, name) => {
                let (of, name) = (*of, name.clone());
                self.method(of, &name, arguments, keywords)
            }
            _ => Err(Problem::NotCallable { found: self.type_name(function) }.into()),
        }
    }

    fn call_function(
        &mut self,
        number: usize,
        outer: Handle,
        (mut slots, keywords, defaults): (Vec<Value>, Keywords, Vec<Option<Value>>),
    ) -> Result<Value> {
        let program = self.program;
        let function = &program.functions[number];
        let name = || function.name.to_string();
        if slots.len() > function.parameters.len() {
            let most = function.parameters.len();
            return Err(Problem::ManyArguments { function: name(), most }.into());
        }
        let args = slots.len();
        let mut slots: Vec<Option<Value>> = slots.drain(..).map(Some).collect();
        slots.resize(function.slots, None);
        for (argument, value) in keywords {
            let index = function.parameters.iter().position(|one| one.name == argument);
            let Some(index) = index.filter(|&index| index >= args) else {
                let name = argument.to_string();
                return Err(
                    Problem::WrongArgument { function: function.name.to_string(), name }.into()
                );
            };
            slots[index] = Some(value);
        }
        for (index, parameter) in function.parameters.iter().enumerate() {
            slots[index] = slots[index].or(defaults[index]);
            if slots[index].is_none() {
                let missing = parameter.name.to_string();
                return Err(Problem::MissingArgument { function: name(), name: missing }.into());
            }
        }
        self.spend(1 + function.slots / 8)?;
        let frame = self.heap.add(Object::Frame(slots, Some(outer)));
        let flow = self.nested(|inner| inner.block(&function.body, frame))?;
        Ok(if let Flow::Return(value) = flow { value } else { Value::None })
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

    /// Asks the host for something.
    fn call_host(
        &mut self,
        name: &str,
        arguments: Vec<Value>,
        keywords: Keywords,
    ) -> Result<Value> {
        let values = arguments.into_iter().map(|value| self.export(value));
        let values = values.collect::<Result<Vec<_>>>()?;
        let keywords = keywords.into_iter();
        let keywords = keywords.map(|(name, value)| Ok((name.to_string(), self.export(value)?)));
        let keywords = keywords.collect::<Result<Vec<_>>>()?;
        let answer = self.host.call(name, Arguments { values, named: keywords })?;
        Ok(self.import_data(&answer))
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
        args.get(index)
            .copied()
            .ok_or_else(|| missing().into())
            .at(crate::error::Location::default())
    }
}
