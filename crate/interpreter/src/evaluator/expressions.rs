//! Evaluates expressions.

use super::Evaluator;
use super::slices::SliceEnds;
use crate::ast::{
    Binding, Comparison, Comprehension, ComprehensionKind, Expression, ExpressionKind, FormatPart,
    FunctionId, INLINE_ITEMS_MAX, Storage,
};
use crate::cost;
use crate::error::{At, Problem, Result};
use crate::heap::{Attributes, Dict, Handle, Iter, Object};

use crate::library::Module;
use crate::value::Value;
use std::sync::Arc;

impl Evaluator<'_> {
    /// The value of an expression, whose variables are in `frame` and on the stack of locals.
    #[inline(always)]
    pub(crate) fn eval(&mut self, expression: &Expression, frame: Handle) -> Result<Value> {
        match self.read_operand(expression, frame) {
            Some(value) => Ok(value),
            None => self.eval_by_kind(expression, frame),
        }
    }

    /// Evaluates the frequent kinds of expressions. The others are out of line, so that these do
    /// not pay for their stack frames.
    #[inline(never)]
    fn eval_by_kind(&mut self, expression: &Expression, frame: Handle) -> Result<Value> {
        match &expression.kind {
            ExpressionKind::Name(name, binding) => {
                self.load(name, *binding, frame).with_default_location(expression.location)
            }
            ExpressionKind::Attribute(object, name) => {
                self.nested_with_step(expression, move |inner| {
                    let object = inner.eval(object, frame)?;
                    inner.cached_attribute(object, name, &expression.cache)
                })
            }
            ExpressionKind::Subscript(parts) => self.nested_with_step(expression, move |inner| {
                let [object, index] = &**parts;
                let object = inner.eval(object, frame)?;
                let index = inner.eval(index, frame)?;
                inner.get_item(object, index)
            }),
            ExpressionKind::Binary(operator, operands) => {
                self.nested_with_step(expression, move |inner| {
                    let [left, right] = &**operands;
                    let left = inner.eval(left, frame)?;
                    let right = inner.eval(right, frame)?;
                    inner.apply_binary(*operator, left, right)
                })
            }
            ExpressionKind::Compare(..) => self.eval_comparison(expression, frame).map(Value::from),
            ExpressionKind::Call(call) => {
                self.nested_with_step(expression, move |inner| inner.eval_call(call, frame))
            }
            kind => self.nested_with_step(expression, move |inner| inner.compound(kind, frame)),
        }
    }

    /// Calls `evaluate` one nesting level deeper, and charges one step. An error without a location
    /// gets that of `expression`.
    #[inline(always)]
    fn nested_with_step<T>(
        &mut self,
        expression: &Expression,
        evaluate: impl FnOnce(&mut Self) -> Result<T>,
    ) -> Result<T> {
        self.spend_one().with_default_location(expression.location)?;
        self.nested(evaluate).with_default_location(expression.location)
    }

    /// Reads a name for which the fast path has failed, because the name belongs to the library or
    /// its variable is unassigned.
    #[inline(never)]
    fn load(&mut self, name: &str, binding: Binding, frame: Handle) -> Result<Value> {
        match binding {
            Binding::Variable(levels, slot) => {
                let frame = self.enclosing_frame(frame, levels);
                match self.heap.get(frame) {
                    Object::Frame(slots, _) if let Some(value) = slots[slot as usize] => Ok(value),
                    _ if frame == self.globals => self.missing_global(name),
                    _ => unbound_local_error(name),
                }
            }
            Binding::Local(_) => unbound_local_error(name),
            Binding::Builtin(builtin) => Ok(Value::Builtin(builtin)),
            Binding::Library(slot) => Ok(Module::BUILTINS.value(slot as usize)),
            Binding::Unresolved => unreachable!("the resolver has run"),
        }
    }

    #[inline(never)]
    fn compound(&mut self, kind: &ExpressionKind, frame: Handle) -> Result<Value> {
        Ok(match kind {
            ExpressionKind::Tuple(parts) => {
                let parts = self.eval_all(parts, frame)?;
                self.add(Object::Tuple(parts))
            }
            ExpressionKind::List(parts) => {
                let parts = self.eval_all(parts, frame)?;
                self.add(Object::List(parts))
            }
            ExpressionKind::Set(parts) => {
                let parts = self.eval_all(parts, frame)?;
                self.new_set(parts)?
            }
            ExpressionKind::Dict(parts) => self.dict_display(parts, frame)?,
            ExpressionKind::Walrus(parts) => {
                let [target, value] = &**parts;
                let value = self.eval(value, frame)?;
                self.assign(target, value, frame)?;
                value
            }
            ExpressionKind::Format(pieces) => self.formatted(pieces, frame)?,
            ExpressionKind::Not(operand) => Value::from(!self.is_condition_true(operand, frame)?),
            ExpressionKind::Negative(operand)
            | ExpressionKind::Positive(operand)
            | ExpressionKind::Invert(operand) => {
                let value = self.eval(operand, frame)?;
                self.apply_unary(kind, value)?
            }
            ExpressionKind::And(operands) => {
                let [left, right] = &**operands;
                let left = self.eval_condition(left, frame)?;
                if self.is_truthy(left)? { self.eval_condition(right, frame)? } else { left }
            }
            ExpressionKind::Or(operands) => {
                let [left, right] = &**operands;
                let left = self.eval_condition(left, frame)?;
                if self.is_truthy(left)? { left } else { self.eval(right, frame)? }
            }
            ExpressionKind::If(parts) => {
                let [condition, if_true, if_false] = &**parts;
                let chosen =
                    if self.is_condition_true(condition, frame)? { if_true } else { if_false };
                self.eval(chosen, frame)?
            }
            ExpressionKind::Slice(parts) => {
                let (object, ends) = self.eval_slice_parts(parts, frame)?;
                self.slice(object, ends)?
            }
            ExpressionKind::Comprehension(code) => self.eval_comprehension(code, frame)?,
            ExpressionKind::Lambda(number) => self.create_function(*number, frame)?,
            ExpressionKind::Starred(_) => {
                unreachable!("the resolver allows a star only among items")
            }
            ExpressionKind::Yield { .. } => unreachable!("the resolver allows only the statement"),
            _ => unreachable!("`eval` and `dispatch` evaluate the others"),
        })
    }

    /// Evaluates the four parts of `sequence[start:stop:step]`.
    pub(super) fn eval_slice_parts(
        &mut self,
        parts: &[Expression; 4],
        frame: Handle,
    ) -> Result<(Value, SliceEnds)> {
        let sequence = self.eval(&parts[0], frame)?;
        let mut ends = [Value::None; 3];
        for (end, part) in ends.iter_mut().zip(&parts[1..]) {
            *end = self.eval(part, frame)?;
        }
        Ok((sequence, ends))
    }

    /// Whether an expression that is a comparison holds.
    #[inline(never)]
    pub(super) fn eval_comparison(
        &mut self,
        expression: &Expression,
        frame: Handle,
    ) -> Result<bool> {
        let ExpressionKind::Compare(operands, signs) = &expression.kind else {
            unreachable!("the kind was checked")
        };
        self.nested_with_step(expression, move |inner| {
            let ([left, right], &[sign]) = (&operands[..], &signs[..]) else {
                return inner.eval_comparison_chain(operands, signs, frame);
            };
            let left = inner.eval(left, frame)?;
            if let Comparison::In | Comparison::NotIn = sign
                && let Some(items) = right.short_tuple_items()
            {
                return Ok(inner.is_among(left, items, frame)? == (sign == Comparison::In));
            }
            let right = inner.eval(right, frame)?;
            inner.compare(sign, left, right)
        })
    }

    /// Evaluates `item in (a, b)` without allocating the tuple.
    #[inline(never)]
    fn is_among(&mut self, item: Value, items: &[Expression], frame: Handle) -> Result<bool> {
        let mut values = [Value::None; INLINE_ITEMS_MAX];
        for &other in self.eval_inline(items, &mut values, frame)? {
            if self.is_same_or_equal(item, other)? {
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// Evaluates at most [`INLINE_ITEMS_MAX`] expressions without a star into `buffer`.
    #[inline(always)]
    pub(super) fn eval_inline<'b>(
        &mut self,
        parts: &[Expression],
        buffer: &'b mut [Value; INLINE_ITEMS_MAX],
        frame: Handle,
    ) -> Result<&'b [Value]> {
        for (value, part) in buffer.iter_mut().zip(parts) {
            *value = self.eval(part, frame)?;
        }
        Ok(&buffer[..parts.len()])
    }

    /// Evaluates a chained comparison such as `0 < x < 5`, stopping at the first comparison that is
    /// false.
    #[inline(never)]
    fn eval_comparison_chain(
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
        self.spend(parts.len() / cost::SLOTS_PER_STEP)?;
        let mut values = Vec::with_capacity(parts.len());
        for part in parts {
            if let ExpressionKind::Starred(inner) = &part.kind {
                let items = self.eval(inner, frame)?;
                values.extend(self.collect_items(items)?);
            } else {
                values.push(self.eval(part, frame)?);
            }
        }
        Ok(values)
    }

    #[inline(never)]
    fn dict_display(&mut self, parts: &[Expression], frame: Handle) -> Result<Value> {
        let dict = self.heap.add(Object::Dict(Dict::default()));
        for pair in parts.chunks(2) {
            if let ExpressionKind::Starred(other) = &pair[0].kind {
                let other = self.eval(other, frame)?;
                for (key, value) in self.mapping_entries(other)? {
                    self.insert(dict, key, value)?;
                }
            } else {
                let key = self.eval(&pair[0], frame)?;
                let value = self.eval(&pair[1], frame)?;
                self.insert(dict, key, value).with_default_location(pair[0].location)?;
            }
        }
        Ok(Value::Object(dict))
    }

    /// The object that a value refers to.
    #[inline(always)]
    pub(crate) fn as_object(&self, value: Value) -> Option<&Object> {
        if let Value::Object(handle) = value { Some(self.heap.get(handle)) } else { None }
    }

    /// The items of a value that is a tuple.
    #[inline]
    pub(super) fn as_tuple(&self, value: Value) -> Option<&[Value]> {
        if let Object::Tuple(items) = self.as_object(value)? { Some(items) } else { None }
    }

    /// Puts an object into the heap.
    #[inline(always)]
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

    #[inline(never)]
    fn formatted(&mut self, pieces: &[FormatPart], frame: Handle) -> Result<Value> {
        let mut text = String::new();
        for piece in pieces {
            match piece {
                FormatPart::Text(plain) => text.push_str(plain),
                FormatPart::Value { value, conversion, format } => {
                    let location = value.location;
                    let mut value = self.eval(value, frame)?;
                    if let Some(conversion) = conversion {
                        value = self
                            .call_builtin(*conversion, &[value], &[])
                            .with_default_location(location)?;
                    }
                    let format =
                        format.as_ref().map(|format| self.eval(format, frame)).transpose()?;
                    let format = format.and_then(|format| self.as_str(format));
                    let format = format.as_deref().unwrap_or("");
                    text.push_str(&self.format(value, format).with_default_location(location)?);
                }
            }
        }
        self.new_str(text)
    }

    /// Evaluates a comprehension or creates a generator expression. As in Python, the iterable of
    /// the first `for` is evaluated at once, even if the rest is lazy.
    #[inline(never)]
    fn eval_comprehension(&mut self, code: &Arc<Comprehension>, outer: Handle) -> Result<Value> {
        let open = vec![self.eval_iterator(&code.clauses[0].source, outer)?];
        if code.storage == Storage::Stack {
            let base = self.locals.len();
            self.spend(code.slots / cost::SLOTS_PER_STEP)?;
            self.locals.resize(base + code.slots, None);
            let result = self.collect_elements(code, outer, open);
            self.locals.truncate(base);
            return result;
        }
        let frame = self.heap.add(Object::Frame(vec![None; code.slots], Some(outer)));
        if code.kind == ComprehensionKind::Generator {
            return Ok(self.add(Object::Iterator(Iter::Generator(code.clone(), frame, open))));
        }
        self.collect_elements(code, frame, open)
    }

    /// Runs a comprehension to its end, and returns its list, set or dictionary.
    fn collect_elements(
        &mut self,
        code: &Comprehension,
        frame: Handle,
        mut open: Vec<Handle>,
    ) -> Result<Value> {
        let result = self.heap.add(match code.kind {
            ComprehensionKind::Set => Object::Set(Dict::default()),
            ComprehensionKind::Dict => Object::Dict(Dict::default()),
            ComprehensionKind::List | ComprehensionKind::Generator => Object::List(Vec::new()),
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

    /// Computes the next element of a comprehension, or the next key for a dictionary. `open` holds
    /// the iterators of the `for` clauses that are in progress, the outermost first.
    pub(super) fn next_element(
        &mut self,
        code: &Comprehension,
        frame: Handle,
        open: &mut Vec<Handle>,
    ) -> Result<Option<Value>> {
        'items: while let Some(&source) = open.last() {
            let clause = &code.clauses[open.len() - 1];
            let Some(item) = self.next(source).with_default_location(clause.source.location)?
            else {
                open.pop();
                continue;
            };
            self.assign(&clause.target, item, frame)?;
            for condition in &clause.conditions {
                if !self.is_condition_true(condition, frame)? {
                    continue 'items;
                }
            }
            let Some(inner) = code.clauses.get(open.len()) else {
                return self.eval(&code.elements[0], frame).map(Some);
            };
            open.push(self.eval_iterator(&inner.source, frame)?);
        }
        Ok(None)
    }

    /// Creates the function object for a `def` or a lambda, and evaluates its default arguments.
    pub(super) fn create_function(&mut self, number: usize, frame: Handle) -> Result<Value> {
        let id = FunctionId { module: self.module, number };
        let mut defaults = Vec::new();
        for parameter in &self.function_code(id).parameters {
            let default = parameter.default.as_ref();
            defaults.push(default.map(|default| self.eval(default, frame)).transpose()?);
        }
        Ok(self.add(Object::Function(id, frame, defaults, Attributes::new())))
    }

    /// The error that `function` does not accept the type of `value`.
    #[cold]
    pub(super) fn type_error<T>(&self, function: &str, value: Value) -> Result<T> {
        Err(Problem::Type { function: function.into(), found: self.class_name(value) }.into())
    }

    /// Refuses more arguments than a function takes.
    #[inline]
    pub(super) fn check_arity(function: &str, args: &[Value], max: usize) -> Result<()> {
        if args.len() <= max {
            return Ok(());
        }
        many_arguments(function, max)
    }
}

#[cold]
#[inline(never)]
pub(super) fn many_arguments(function: &str, max: usize) -> Result<()> {
    Err(Problem::ManyArguments { function: function.into(), max }.into())
}

/// The error for a local variable without a value.
#[cold]
#[inline(never)]
fn unbound_local_error(name: &str) -> Result<Value> {
    Err(Problem::NoValue { name: name.into() }.into())
}
