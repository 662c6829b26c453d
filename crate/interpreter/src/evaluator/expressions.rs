//! Evaluates expressions.

use super::Evaluator;
use crate::ast::{
    Binding, Comparison, Comprehension, ComprehensionKind, Expression, ExpressionKind, FormatPart,
};
use crate::error::{At, Problem, Result};
use crate::heap::{Attributes, Dict, Handle, Iter, Object};
use crate::library::Module;
use crate::value::Value;
use std::sync::Arc;

impl Evaluator<'_> {
    /// The value of an expression, whose variables are in `frame`.
    #[inline]
    pub(crate) fn eval(&mut self, expression: &Expression, frame: Handle) -> Result<Value> {
        match &expression.kind {
            ExpressionKind::Value(value) => Ok(*value),
            ExpressionKind::Constant(number) => {
                Ok(Value::Object(Handle::new(self.module, *number)))
            }
            ExpressionKind::Name(name, binding) => {
                self.load(name, *binding, frame).at(expression.location)
            }
            // It has its own function, because the frame of `compound` is large.
            ExpressionKind::Attribute(of, name) => {
                self.eval_attribute(of, name, frame).at(expression.location)
            }
            kind => self.eval_compound(kind, frame).at(expression.location),
        }
    }

    #[inline(never)]
    fn eval_attribute(&mut self, of: &Expression, name: &Arc<str>, frame: Handle) -> Result<Value> {
        self.spend(1)?;
        self.nested(|inner| inner.eval(of, frame).and_then(|of| inner.attribute(of, name)))
    }

    #[inline(never)]
    fn eval_compound(&mut self, kind: &ExpressionKind, frame: Handle) -> Result<Value> {
        self.spend(1)?;
        self.nested(|inner| inner.compound(kind, frame))
    }

    fn load(&self, name: &Arc<str>, binding: Binding, frame: Handle) -> Result<Value> {
        let (frame, slot) = match binding {
            Binding::Variable(levels, slot) => (self.frame(frame, levels), slot as usize),
            Binding::Builtin(builtin) => return Ok(Value::Builtin(builtin)),
            Binding::Library(slot) => return Ok(Module::BUILTINS.value(slot as usize)),
            Binding::Unresolved => unreachable!("the resolver has run"),
        };
        match self.heap.get(frame) {
            Object::Frame(slots, _) if let Some(value) = slots[slot] => Ok(value),
            _ if frame == self.globals => self.missing_global(name),
            _ => Err(Problem::NoValue { name: name.to_string() }.into()),
        }
    }

    fn compound(&mut self, kind: &ExpressionKind, frame: Handle) -> Result<Value> {
        Ok(match kind {
            ExpressionKind::Value(_)
            | ExpressionKind::Constant(_)
            | ExpressionKind::Name(..)
            | ExpressionKind::Attribute(..) => unreachable!("`eval` evaluates these"),
            ExpressionKind::Tuple(parts) => {
                let parts = self.eval_all(parts, frame)?;
                self.add(Object::Tuple(parts))
            }
            ExpressionKind::List(parts) => {
                let parts = self.eval_all(parts, frame)?;
                self.add(Object::List(parts))
            }
            ExpressionKind::Set(parts) => {
                self.eval_all(parts, frame).and_then(|parts| self.new_set(parts))?
            }
            ExpressionKind::Dict(parts) => self.dict_display(parts, frame)?,
            ExpressionKind::Starred(_) => {
                unreachable!("the resolver allows a star only among items")
            }
            ExpressionKind::Yield { .. } => unreachable!("the resolver allows only the statement"),
            ExpressionKind::Walrus(two) => {
                let value = self.eval(&two[1], frame)?;
                self.assign(&two[0], value, frame)?;
                value
            }
            ExpressionKind::Format(pieces) => self.formatted(pieces, frame)?,
            ExpressionKind::Not(one) => Value::Bool(!self.test(one, frame)?),
            ExpressionKind::Negative(one)
            | ExpressionKind::Positive(one)
            | ExpressionKind::Invert(one) => {
                let value = self.eval(one, frame)?;
                self.unary(kind, value)?
            }
            ExpressionKind::And(two) => {
                let left = self.condition(&two[0], frame)?;
                if self.truth(left)? { self.condition(&two[1], frame)? } else { left }
            }
            ExpressionKind::Or(two) => {
                let left = self.condition(&two[0], frame)?;
                if self.truth(left)? { left } else { self.eval(&two[1], frame)? }
            }
            ExpressionKind::If(three) => {
                let way = if self.test(&three[0], frame)? { 1 } else { 2 };
                self.eval(&three[way], frame)?
            }
            ExpressionKind::Binary(operator, two) => {
                let (left, right) = (self.eval(&two[0], frame)?, self.eval(&two[1], frame)?);
                self.binary(*operator, left, right)?
            }
            ExpressionKind::Compare(operands, signs) => {
                Value::Bool(self.chain(operands, signs, frame)?)
            }
            ExpressionKind::Subscript(two) => {
                let (of, index) = (self.eval(&two[0], frame)?, self.eval(&two[1], frame)?);
                self.get_item(of, index)?
            }
            ExpressionKind::Slice(four) => {
                let parts = self.eval_all(&four[..], frame)?;
                self.slice(parts[0], &parts[1..])?
            }
            ExpressionKind::Call(call) => self.eval_call(call, frame)?,
            ExpressionKind::Comprehension(comprehension) => {
                self.comprehension(comprehension, frame)?
            }
            ExpressionKind::Lambda(number) => self.function(*number, frame)?,
        })
    }

    /// A chain such as `0 < x < 5`, which ends at the first part that is false.
    fn chain(
        &mut self,
        operands: &[Expression],
        signs: &[Comparison],
        frame: Handle,
    ) -> Result<bool> {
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

    pub(super) fn eval_all(&mut self, parts: &[Expression], frame: Handle) -> Result<Vec<Value>> {
        self.spend(parts.len() / 8)?;
        let mut values = Vec::with_capacity(parts.len());
        for part in parts {
            if let ExpressionKind::Starred(inner) = &part.kind {
                let items = self.eval(inner, frame)?;
                values.extend(self.items(items)?);
            } else {
                values.push(self.eval(part, frame)?);
            }
        }
        Ok(values)
    }

    fn dict_display(&mut self, parts: &[Expression], frame: Handle) -> Result<Value> {
        let dict = self.heap.add(Object::Dict(Dict::default()));
        for pair in parts.chunks(2) {
            if let ExpressionKind::Starred(other) = &pair[0].kind {
                let other = self.eval(other, frame)?;
                for (key, value) in self.mapping_entries(other)? {
                    self.insert(dict, key, value)?;
                }
            } else {
                let (key, value) = (self.eval(&pair[0], frame)?, self.eval(&pair[1], frame)?);
                self.insert(dict, key, value).at(pair[0].location)?;
            }
        }
        Ok(Value::Object(dict))
    }

    /// The object that a value refers to.
    pub(crate) fn object(&self, value: Value) -> Option<&Object> {
        if let Value::Object(handle) = value { Some(self.heap.get(handle)) } else { None }
    }

    /// Puts an object into the heap.
    pub(super) fn add(&mut self, object: Object) -> Value {
        Value::Object(self.heap.add(object))
    }

    pub(super) fn new_set(&mut self, values: Vec<Value>) -> Result<Value> {
        let set = self.heap.add(Object::Set(Dict::default()));
        values.into_iter().try_for_each(|value| self.insert(set, value, Value::None))?;
        Ok(Value::Object(set))
    }

    /// A dictionary whose keys are names.
    pub(super) fn new_namespace(&mut self, entries: Attributes) -> Result<Value> {
        let dict = self.heap.add(Object::Dict(Dict::default()));
        for (name, value) in entries {
            let name = self.new_str(name)?;
            self.insert(dict, name, value)?;
        }
        Ok(Value::Object(dict))
    }

    fn formatted(&mut self, pieces: &[FormatPart], frame: Handle) -> Result<Value> {
        let mut text = String::new();
        for piece in pieces {
            match piece {
                FormatPart::Text(plain) => text.push_str(plain),
                FormatPart::Value { value, conversion, format } => {
                    let location = value.location;
                    let mut value = self.eval(value, frame)?;
                    if let Some(conversion) = conversion {
                        value = self.builtin(*conversion, &[value], &Vec::new()).at(location)?;
                    }
                    let format =
                        format.as_ref().map(|format| self.eval(format, frame)).transpose()?;
                    let format = format.and_then(|format| self.as_str(format));
                    let format = format.as_deref().unwrap_or("");
                    text.push_str(&self.format(value, format).at(location)?);
                }
            }
        }
        self.new_str(text)
    }

    /// The first source is evaluated at once. A generator evaluates the rest when it is used.
    fn comprehension(&mut self, code: &Arc<Comprehension>, outer: Handle) -> Result<Value> {
        let first = &code.clauses[0].source;
        let source = self.eval(first, outer)?;
        let mut open = vec![self.iterator(source).at(first.location)?];
        let frame = self.heap.add(Object::Frame(vec![None; code.slots], Some(outer)));
        let result = self.heap.add(match code.kind {
            ComprehensionKind::List => Object::List(Vec::new()),
            ComprehensionKind::Set => Object::Set(Dict::default()),
            ComprehensionKind::Dict => Object::Dict(Dict::default()),
            ComprehensionKind::Generator => {
                return Ok(self.add(Object::Iterator(Iter::Generator(code.clone(), frame, open))));
            }
        });
        while let Some(element) = self.next_element(code, frame, &mut open)? {
            if code.kind == ComprehensionKind::List {
                self.append(result, element);
            } else {
                let value =
                    code.elements.get(1).map(|value| self.eval(value, frame)).transpose()?;
                self.insert(result, element, value.unwrap_or(Value::None))?;
            }
        }
        Ok(Value::Object(result))
    }

    /// The next element or key of a comprehension. `open` has an iterator for each open clause.
    pub(super) fn next_element(
        &mut self,
        code: &Comprehension,
        frame: Handle,
        open: &mut Vec<Handle>,
    ) -> Result<Option<Value>> {
        'items: while let Some(&source) = open.last() {
            let clause = &code.clauses[open.len() - 1];
            let Some(item) = self.next(source).at(clause.source.location)? else {
                open.pop();
                continue;
            };
            self.assign(&clause.target, item, frame)?;
            for condition in &clause.conditions {
                if !self.test(condition, frame)? {
                    continue 'items;
                }
            }
            let Some(inner) = code.clauses.get(open.len()) else {
                return self.eval(&code.elements[0], frame).map(Some);
            };
            let source = self.eval(&inner.source, frame)?;
            open.push(self.iterator(source).at(inner.source.location)?);
        }
        Ok(None)
    }

    /// The function of a definition, with its defaults.
    pub(super) fn function(&mut self, number: usize, frame: Handle) -> Result<Value> {
        let program = self.code(self.module);
        let mut defaults = Vec::new();
        for parameter in &program.functions[number].parameters {
            let default = parameter.default.as_ref();
            defaults.push(default.map(|default| self.eval(default, frame)).transpose()?);
        }
        Ok(self.add(Object::Function((self.module, number), frame, defaults, Attributes::new())))
    }

    /// An error about an argument of a function.
    pub(super) fn type_error<T>(&self, function: &str, value: Value) -> Result<T> {
        Err(Problem::Type { function: function.into(), found: self.class_name(value) }.into())
    }

    /// Refuses more arguments than a function takes.
    pub(super) fn check_arity(function: &str, args: &[Value], most: usize) -> Result<()> {
        if args.len() <= most {
            return Ok(());
        }
        Err(Problem::ManyArguments { function: function.into(), most }.into())
    }
}
