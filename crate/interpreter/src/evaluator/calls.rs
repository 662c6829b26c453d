//! Calls: of the program's functions, of built-in functions, and of methods.

use super::{Evaluator, Flow};
use crate::fault::{At, Outcome, Problem};
use crate::heap::{Handle, Object};
use crate::machine::Arguments;
use crate::syntax::{Call, Kind};
use crate::value::Value;
use std::sync::Arc;

/// Arguments with names.
pub(super) type Named = Vec<(Arc<str>, Value)>;

impl Evaluator<'_> {
    /// Evaluates a call.
    pub(super) fn called(&mut self, call: &Call, frame: Handle) -> Outcome<Value> {
        // A method that is called at once needs no value of its own.
        let method = match &call.function.kind {
            Kind::Attribute(of, name) => Some((self.eval(of, frame)?, name)),
            _ => None,
        };
        let function = match method {
            Some((of, name)) => self.field(of, name)?,
            None => Some(self.eval(&call.function, frame)?),
        };
        let arguments = self.all(&call.arguments, frame)?;
        let mut named = Named::new();
        for (name, argument) in &call.named {
            if named.iter().any(|(other, _)| other == name) {
                return Err(Problem::Unexpected { found: name.to_string() }.into());
            }
            named.push((name.clone(), self.eval(argument, frame)?));
        }
        match (function, method) {
            (Some(function), _) => self.call(function, arguments, named),
            (None, Some((of, name))) => self.method(of, name, arguments, named),
            (None, None) => unreachable!("a call has a function or a method"),
        }
    }

    /// Calls a value.
    pub(crate) fn call(
        &mut self,
        function: Value,
        arguments: Vec<Value>,
        named: Named,
    ) -> Outcome<Value> {
        if let Value::Builtin(builtin) = function {
            return self.builtin(builtin, &arguments, &named);
        }
        let Value::Object(handle) = function else {
            return Err(Problem::NotCallable { found: self.kind(function) }.into());
        };
        match self.heap.get(handle) {
            Object::Function(number, frame, defaults) => {
                let (number, frame, defaults) = (*number, *frame, defaults.clone());
                self.own_function(number, frame, (arguments, named, defaults))
            }
            Object::Method(of, name) => {
                let (of, name) = (*of, name.clone());
                self.method(of, &name, arguments, named)
            }
            _ => Err(Problem::NotCallable { found: self.kind(function) }.into()),
        }
    }

    fn own_function(
        &mut self,
        number: usize,
        outer: Handle,
        (mut slots, named, defaults): (Vec<Value>, Named, Vec<Option<Value>>),
    ) -> Outcome<Value> {
        let program = self.program;
        let function = &program.functions[number];
        let name = || function.name.to_string();
        if slots.len() > function.parameters.len() {
            let most = function.parameters.len();
            return Err(Problem::ManyArguments { function: name(), most }.into());
        }
        let given = slots.len();
        let mut slots: Vec<Option<Value>> = slots.drain(..).map(Some).collect();
        slots.resize(function.slots, None);
        for (argument, value) in named {
            let place = function.parameters.iter().position(|one| one.name == argument);
            let Some(place) = place.filter(|&place| place >= given) else {
                let name = argument.to_string();
                return Err(
                    Problem::WrongArgument { function: function.name.to_string(), name }.into()
                );
            };
            slots[place] = Some(value);
        }
        for (place, parameter) in function.parameters.iter().enumerate() {
            slots[place] = slots[place].or(defaults[place]);
            if slots[place].is_none() {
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
        named: Named,
    ) -> Outcome<Value> {
        self.spend(1)?;
        let Value::Object(handle) = of else { return self.no_attribute(of, name) };
        if handle == self.me {
            return self.asked(name, arguments, named);
        }
        match self.heap.get(handle) {
            Object::Text(text) => {
                let text = text.clone();
                self.text_method(&text, name, &arguments, &named)
            }
            Object::List(_) => self.list_method(handle, name, &arguments, &named),
            Object::Tuple(_) => self.tuple_method(handle, name, &arguments, &named),
            Object::Dict(_) => self.dict_method(handle, name, &arguments, &named),
            Object::Set(_) => self.set_method(handle, name, &arguments, &named),
            _ => self.no_attribute(of, name),
        }
    }

    /// Asks the host for something.
    fn asked(&mut self, name: &str, arguments: Vec<Value>, named: Named) -> Outcome<Value> {
        let values = arguments.into_iter().map(|value| self.data_of(value));
        let values = values.collect::<Outcome<Vec<_>>>()?;
        let named = named.into_iter();
        let named = named.map(|(name, value)| Ok((name.to_string(), self.data_of(value)?)));
        let named = named.collect::<Outcome<Vec<_>>>()?;
        let answer = self.host.call(name, Arguments { values, named })?;
        Ok(self.value_of(&answer))
    }

    /// Refuses arguments with names.
    pub(super) fn no_names(function: &str, named: &Named) -> Outcome<()> {
        let Some((name, _)) = named.first() else { return Ok(()) };
        let name = name.to_string();
        Err(Problem::WrongArgument { function: function.into(), name }.into())
    }

    /// The argument at a place, which must be there.
    pub(super) fn argument(function: &str, given: &[Value], place: usize) -> Outcome<Value> {
        let missing = || Problem::MissingArgument {
            function: function.into(),
            name: (place + 1).to_string(),
        };
        given.get(place).copied().ok_or_else(|| missing().into()).at(crate::fault::Place::default())
    }
}
