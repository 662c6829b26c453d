//! Evaluates expressions.

use super::Evaluator;
use crate::fault::{At, Outcome, Problem, fault};
use crate::heap::{Dict, Handle, Iter, Object};
use crate::syntax::{Binding, Comparison, Comprehension, Expression, Kind, Makes, Piece};
use crate::value::Value;
use std::sync::Arc;

impl Evaluator<'_> {
    /// The value of an expression, whose variables are in `frame`.
    pub(crate) fn eval(&mut self, expression: &Expression, frame: Handle) -> Outcome<Value> {
        match &expression.kind {
            Kind::Value(value) => Ok(*value),
            Kind::Constant(number) => Ok(self.constants[*number]),
            Kind::Name(name, binding) => self.named(name, *binding, frame).at(expression.place),
            _ => {
                self.spend(1).at(expression.place)?;
                self.nested(|inner| inner.compound(&expression.kind, frame)).at(expression.place)
            }
        }
    }

    fn named(&mut self, name: &Arc<str>, binding: Binding, frame: Handle) -> Outcome<Value> {
        if let Binding::Builtin(builtin) = binding {
            return Ok(Value::Builtin(builtin));
        }
        let value = *self.variable(binding, frame);
        value.ok_or_else(|| Problem::NoValue { name: name.to_string() }.into())
    }

    fn compound(&mut self, kind: &Kind, frame: Handle) -> Outcome<Value> {
        Ok(match kind {
            Kind::Value(_) | Kind::Constant(_) | Kind::Name(..) => {
                unreachable!("these have no parts")
            }
            Kind::Tuple(parts) => {
                let parts = self.all(parts, frame)?;
                self.add(Object::Tuple(parts))
            }
            Kind::List(parts) => {
                let parts = self.all(parts, frame)?;
                self.add(Object::List(parts))
            }
            Kind::Set(parts) => {
                let parts = self.all(parts, frame)?;
                self.set_of(parts)?
            }
            Kind::Dict(parts) => {
                let mut dict = Dict::default();
                for pair in parts.chunks(2) {
                    let (name, value) = (self.eval(&pair[0], frame)?, self.eval(&pair[1], frame)?);
                    dict.set(self.key(name).at(pair[0].place)?, (name, value));
                }
                self.add(Object::Dict(dict))
            }
            Kind::Format(pieces) => self.formatted(pieces, frame)?,
            Kind::Not(one) => Value::Bool(!self.holds(one, frame)?),
            Kind::Negative(one) | Kind::Positive(one) | Kind::Invert(one) => {
                let value = self.eval(one, frame)?;
                self.unary(kind, value)?
            }
            Kind::And(two) => {
                let left = self.condition(&two[0], frame)?;
                if self.truth(left) { self.condition(&two[1], frame)? } else { left }
            }
            Kind::Or(two) => {
                let left = self.condition(&two[0], frame)?;
                if self.truth(left) { left } else { self.eval(&two[1], frame)? }
            }
            Kind::If(three) => {
                let way = if self.holds(&three[0], frame)? { 1 } else { 2 };
                self.eval(&three[way], frame)?
            }
            Kind::Binary(operator, two) => {
                let (left, right) = (self.eval(&two[0], frame)?, self.eval(&two[1], frame)?);
                self.binary(*operator, left, right)?
            }
            Kind::Compare(operands, signs) => Value::Bool(self.chain(operands, signs, frame)?),
            Kind::Attribute(of, name) => {
                let of = self.eval(of, frame)?;
                self.attribute(of, name)?
            }
            Kind::Index(two) => {
                let (of, index) = (self.eval(&two[0], frame)?, self.eval(&two[1], frame)?);
                self.entry(of, index)?
            }
            Kind::Slice(four) => {
                let of = self.eval(&four[0], frame)?;
                let ends = self.all(&four[1..], frame)?;
                self.slice(of, &ends)?
            }
            Kind::Call(call) => self.called(call, frame)?,
            Kind::Comprehension(comprehension) => self.comprehension(comprehension, frame)?,
            Kind::Lambda(number) => self.function(*number, frame)?,
        })
    }

    /// A chain such as `0 < x < 5`, which ends at the first part that is false.
    fn chain(
        &mut self,
        operands: &[Expression],
        signs: &[Comparison],
        frame: Handle,
    ) -> Outcome<bool> {
        let mut left = self.eval(&operands[0], frame)?;
        for (sign, right) in signs.iter().zip(&operands[1..]) {
            let right = self.eval(right, frame)?;
            if !self.compare(*sign, left, right)? {
                return Ok(false);
            }
            left = right;
        }
        Ok(true)
    }

    pub(super) fn all(&mut self, parts: &[Expression], frame: Handle) -> Outcome<Vec<Value>> {
        self.spend(parts.len() / 8)?;
        parts.iter().map(|part| self.eval(part, frame)).collect()
    }

    /// The object that a value refers to.
    pub(crate) fn object(&self, value: Value) -> Option<&Object> {
        if let Value::Object(handle) = value { Some(self.heap.get(handle)) } else { None }
    }

    /// Puts an object into the heap.
    pub(super) fn add(&mut self, object: Object) -> Value {
        Value::Object(self.heap.add(object))
    }

    pub(super) fn set_of(&mut self, values: Vec<Value>) -> Outcome<Value> {
        let mut set = Dict::default();
        for value in values {
            set.set(self.key(value)?, (value, Value::None));
        }
        Ok(self.add(Object::Set(set)))
    }

    fn formatted(&mut self, pieces: &[Piece], frame: Handle) -> Outcome<Value> {
        let mut text = String::new();
        for piece in pieces {
            match piece {
                Piece::Text(plain) => text.push_str(plain),
                Piece::Value { value, repr, format } => {
                    let place = value.place;
                    let mut value = self.eval(value, frame)?;
                    if *repr {
                        let written = self.repr(value).at(place)?;
                        value = self.text(written).at(place)?;
                    }
                    text.push_str(&self.format(value, format).at(place)?);
                }
            }
        }
        self.text(text)
    }

    /// The first source is evaluated at once. A generator evaluates the rest when it is used.
    fn comprehension(&mut self, code: &Arc<Comprehension>, outer: Handle) -> Outcome<Value> {
        let first = &code.clauses[0].source;
        let source = self.eval(first, outer)?;
        let mut open = vec![self.iterator(source).at(first.place)?];
        let frame = self.heap.add(Object::Frame(vec![None; code.slots], Some(outer)));
        let made = self.heap.add(match code.makes {
            Makes::List => Object::List(Vec::new()),
            Makes::Set => Object::Set(Dict::default()),
            Makes::Dict => Object::Dict(Dict::default()),
            Makes::Generator => {
                return Ok(self.add(Object::Iterator(Iter::Generator(code.clone(), frame, open))));
            }
        });
        while let Some(element) = self.next_element(code, frame, &mut open)? {
            if code.makes == Makes::List {
                self.append(made, element);
            } else {
                let value =
                    code.elements.get(1).map(|value| self.eval(value, frame)).transpose()?;
                self.set_item(made, element, value.unwrap_or(Value::None))?;
            }
        }
        Ok(Value::Object(made))
    }

    /// The next element or key of a comprehension. `open` has an iterator for each open clause.
    pub(super) fn next_element(
        &mut self,
        code: &Comprehension,
        frame: Handle,
        open: &mut Vec<Handle>,
    ) -> Outcome<Option<Value>> {
        'items: while let Some(&source) = open.last() {
            let clause = &code.clauses[open.len() - 1];
            let Some(item) = self.next(source).at(clause.source.place)? else {
                open.pop();
                continue;
            };
            self.assign(&clause.target, item, frame)?;
            for condition in &clause.conditions {
                if !self.holds(condition, frame)? {
                    continue 'items;
                }
            }
            let Some(inner) = code.clauses.get(open.len()) else {
                return self.eval(&code.elements[0], frame).map(Some);
            };
            let source = self.eval(&inner.source, frame)?;
            open.push(self.iterator(source).at(inner.source.place)?);
        }
        Ok(None)
    }

    /// The function of a definition, with its defaults.
    pub(super) fn function(&mut self, number: usize, frame: Handle) -> Outcome<Value> {
        let program = self.program;
        let mut defaults = Vec::new();
        for parameter in &program.functions[number].parameters {
            let default = parameter.default.as_ref();
            defaults.push(default.map(|default| self.eval(default, frame)).transpose()?);
        }
        Ok(self.add(Object::Function(number, frame, defaults)))
    }

    /// A fault about an argument of a function.
    pub(super) fn wrong_type<T>(&self, function: &str, value: Value) -> Outcome<T> {
        Err(Problem::Type { function: function.into(), found: self.kind(value) }.into())
    }

    /// Refuses more arguments than a function takes.
    pub(super) fn at_most(function: &str, given: &[Value], most: usize) -> Outcome<()> {
        if given.len() <= most {
            return Ok(());
        }
        fault(
            crate::fault::Place::default(),
            Problem::ManyArguments { function: function.into(), most },
        )
    }
}
