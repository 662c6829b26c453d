//! Executes the statements of a program. Time and memory are charged as steps before they are used,
//! so a run ends at the same step on every machine.

mod attributes;
mod builtins;
mod calls;
mod classes;
mod collections;
mod compare;
mod convert;
mod copies;
mod dataclasses;
mod exceptions;
mod expressions;
mod format;
mod generators;
mod intrinsics;
mod iterate;
mod numbers;
mod operands;
mod operators;
mod patterns;
mod repr;
mod slices;
mod sorting;
mod strings;
mod transfer;

pub(crate) use copies::Copies;
pub(crate) use repr::{float_repr, str_repr};

use crate::ast::{
    Binding, Expression, ExpressionKind, Function, FunctionId, INLINE_ITEMS_MAX, Import, Operator,
    Program, Statement, StatementKind,
};
use crate::budget::Budget;

use crate::error::{At, Error, Problem, Result, error};
use crate::heap::{Handle, Heap, Object};
use crate::host::Host;
use crate::library::Module;
use crate::machine::STEPS_MAX;
use crate::value::Value;

/// The state of one call from the host into a program, such as a handler call.
pub(crate) struct Evaluator<'a> {
    pub(crate) program: &'a Program,
    pub(crate) heap: &'a mut Heap,
    /// The module whose code is running.
    pub(crate) module: Module,
    pub(crate) globals: Handle,
    pub(crate) seed: &'a mut Option<i64>,
    /// The errors whose `except` blocks are running, the innermost last.
    pub(crate) handling: Vec<Error>,
    /// Printed text that has not been passed to the host yet, because its line is unfinished.
    pub(crate) output: String,
    pub(crate) me: Handle,
    pub(crate) host: &'a mut dyn Host,
    /// The copies of node fields, if the evaluator runs a property.
    pub(crate) copies: Option<&'a mut Copies>,
    pub(crate) budget: &'a Budget,
    /// How many bytes of the heap have been charged to the budget.
    pub(crate) counted: u64,
    /// The heap size at which the run's memory budget is exhausted. It is recomputed after a host
    /// call, because the host charges the same budget.
    pub(crate) heap_bytes_max: u64,
    /// The variables of the running functions and comprehensions that need no frame.
    pub(crate) locals: Vec<Option<Value>>,
    /// How many steps are left.
    pub(crate) steps: u64,
    /// The current nesting depth of blocks, calls and expressions.
    pub(crate) depth: u32,
    pub(crate) lines: Option<&'a mut Vec<u32>>,
}

/// How a block ends.
pub(crate) enum Flow {
    Next,
    Break,
    Continue,
    Return(Value),
}

/// The maximum nesting depth of blocks, calls and expressions. The evaluator is recursive, so this
/// limit prevents a native stack overflow.
const DEPTH_MAX: u32 = 400;
/// How many lines of a call are recorded for the page.
const LINES_MAX: usize = 10_000;

/// Clamps a Python integer to a count that fits into `usize` on every platform. Clamping is safe,
/// because a greater count would exceed the limit on steps anyway.
fn clamp_count(int: i64) -> usize {
    int.clamp(0, i32::MAX.into()) as usize
}

// This function and the next two build the errors for exceeded limits. They are not inlined, so
// that each check of a limit stays small.

#[cold]
#[inline(never)]
fn too_many_steps() -> Box<Error> {
    Problem::TooManySteps { max: STEPS_MAX as u32 }.into()
}

#[cold]
#[inline(never)]
fn out_of_memory() -> Box<Error> {
    Budget::OUT_OF_MEMORY.into()
}

#[cold]
#[inline(never)]
fn too_deep() -> Box<Error> {
    Problem::TooDeep.into()
}

#[cold]
#[inline(never)]
fn not_called<T>(function: &Expression, name: &str) -> Result<T> {
    error(function.location, Problem::NotCalled { name: name.into() })
}

impl<'a> Evaluator<'a> {
    #[inline]
    fn code(&self, module: Module) -> &'a Program {
        if module == self.program.module { self.program } else { module.program() }
    }

    #[inline]
    fn function_code(&self, id: FunctionId) -> &'a Function {
        &self.code(id.module).functions[id.number]
    }

    /// Calls `run` with `module` as the current module.
    #[inline]
    fn in_module<T>(&mut self, module: Module, run: impl FnOnce(&mut Self) -> T) -> T {
        let outer = std::mem::replace(&mut self.module, module);
        let result = run(self);
        self.module = outer;
        result
    }

    /// Charges `steps` to this call. Fails if no steps are left, or if the heap has exhausted the
    /// run's memory budget.
    #[inline(always)]
    pub(crate) fn spend(&mut self, steps: usize) -> Result<()> {
        let Some(left) = self.steps.checked_sub(steps as u64) else {
            return Err(too_many_steps());
        };
        self.steps = left;
        if self.heap.size_in_bytes() > self.heap_bytes_max {
            return Err(out_of_memory());
        }
        Ok(())
    }

    /// Charges one step without checking the memory, for operations that allocate nothing.
    #[inline(always)]
    fn spend_one(&mut self) -> Result<()> {
        self.steps = self.steps.checked_sub(1).ok_or_else(too_many_steps)?;
        Ok(())
    }

    /// Calls `inner` one nesting level deeper. Fails if that exceeds `DEPTH_MAX`.
    #[inline(always)]
    pub(crate) fn nested<T>(&mut self, inner: impl FnOnce(&mut Self) -> Result<T>) -> Result<T> {
        if self.depth >= DEPTH_MAX {
            return Err(too_deep());
        }
        self.depth += 1;
        let result = inner(self);
        self.depth -= 1;
        result
    }

    /// Runs the statements of a block, whose variables are in `frame`.
    pub(crate) fn run_block(&mut self, block: &[Statement], frame: Handle) -> Result<Flow> {
        for statement in block {
            self.enter_statement(statement)?;
            let flow = self.nested(|inner| inner.run_statement(&statement.kind, frame));
            match flow.with_default_location(statement.location)? {
                Flow::Next => {}
                other => return Ok(other),
            }
        }
        Ok(Flow::Next)
    }

    /// Charges the step for starting `statement`, and records its line.
    #[inline(always)]
    fn enter_statement(&mut self, statement: &Statement) -> Result<()> {
        self.spend(1).with_default_location(statement.location)?;
        if let Some(lines) = &mut self.lines
            && lines.len() < LINES_MAX
            && self.module == Module::MAIN
        {
            lines.push(statement.location.line);
        }
        Ok(())
    }

    /// Runs the frequent kinds of statements. The others are out of line, which keeps the stack
    /// frame of [`Self::run_block`] small.
    #[inline(always)]
    fn run_statement(&mut self, statement: &StatementKind, frame: Handle) -> Result<Flow> {
        match statement {
            StatementKind::Expression(value) => self.eval_and_discard(value, frame)?,
            StatementKind::Assign(targets, value)
                if let Some(values) = value.short_tuple_items()
                    && let [target] = &targets[..]
                    && let Some(targets) = target.short_tuple_items()
                    && targets.len() == values.len() =>
            {
                self.assign_pairwise(targets, values, frame)?;
            }
            StatementKind::Assign(targets, value) => {
                let value = self.eval(value, frame)?;
                for target in targets {
                    self.assign(target, value, frame)?;
                }
            }
            StatementKind::AugAssign(target, operator, value) => {
                self.augmented_assign(target, *operator, value, frame)?;
            }
            StatementKind::If(branches, orelse) => {
                for (condition, body) in branches {
                    if self.is_condition_true(condition, frame)? {
                        return self.run_block(body, frame);
                    }
                }
                if !orelse.is_empty() {
                    return self.run_block(orelse, frame);
                }
            }
            StatementKind::Return(Some(value)) => return self.eval(value, frame).map(Flow::Return),
            StatementKind::Return(None) => return Ok(Flow::Return(Value::None)),
            StatementKind::Break => return Ok(Flow::Break),
            StatementKind::Continue => return Ok(Flow::Continue),
            StatementKind::Pass | StatementKind::Global(_) | StatementKind::Nonlocal(_) => {}
            _ => return self.other_statement(statement, frame),
        }
        Ok(Flow::Next)
    }

    #[inline(never)]
    fn other_statement(&mut self, statement: &StatementKind, frame: Handle) -> Result<Flow> {
        match statement {
            StatementKind::Delete(targets) => {
                for target in targets {
                    self.delete(target, frame).with_default_location(target.location)?;
                }
            }
            StatementKind::FunctionDef(target, number) => {
                self.define(target, *number, frame, |inner| inner.create_function(*number, frame))?;
            }
            StatementKind::ClassDef(class) => {
                let create = |inner: &mut Self| inner.class_body(class, frame);
                self.define(&class.target, class.body, frame, create)?;
            }
            StatementKind::Import(imports) => {
                imports.iter().try_for_each(|import| self.import(import, frame))?;
            }
            StatementKind::Assert(condition, message) => {
                self.assert(condition, message.as_ref(), frame)?;
            }
            StatementKind::Raise(parts) => self.raise_statement(parts, frame)?,
            StatementKind::While(condition, body, orelse) => {
                let advance = |inner: &mut Self| inner.advance_while(condition, frame);
                return self.run_loop(body, orelse, frame, advance);
            }
            StatementKind::For(target, source, body, orelse) => {
                let items = self.eval_iterator(source, frame)?;
                return self.run_loop(body, orelse, frame, |inner| {
                    inner.advance_for(target, items, frame).with_default_location(source.location)
                });
            }
            StatementKind::Try(statement) => return self.try_statement(statement, frame),
            StatementKind::Match(subject, cases) => {
                let case = self.matching_case(subject, cases, frame)?;
                return self.run_block(cases.get(case).map_or(&[], |case| &case.body), frame);
            }
            StatementKind::With(manager, target, body) => {
                return self.with_statement(manager, target.as_ref(), body, frame);
            }
            StatementKind::Generator(number, _) => {
                return Ok(Flow::Return(self.new_generator(*number, frame)));
            }
            _ => unreachable!("`statement` or the generator runs the others"),
        }
        Ok(Flow::Next)
    }

    /// Whether a `while` loop runs once more.
    fn advance_while(&mut self, condition: &Expression, frame: Handle) -> Result<bool> {
        let holds = self.is_condition_true(condition, frame)?;
        self.spend(holds.into())?;
        Ok(holds)
    }

    /// Assigns the next item of a `for` loop to its target. Returns whether there is one.
    #[inline]
    fn advance_for(&mut self, target: &Expression, items: Handle, frame: Handle) -> Result<bool> {
        let Some(item) = self.next(items)? else { return Ok(false) };
        self.assign(target, item, frame)?;
        Ok(true)
    }

    /// Evaluates `source`, and returns an iterator over the result.
    fn eval_iterator(&mut self, source: &Expression, frame: Handle) -> Result<Handle> {
        let items = self.eval(source, frame)?;
        self.create_iterator(items).with_default_location(source.location)
    }

    fn run_loop(
        &mut self,
        body: &[Statement],
        orelse: &[Statement],
        frame: Handle,
        advance: impl Fn(&mut Self) -> Result<bool>,
    ) -> Result<Flow> {
        while advance(self)? {
            match self.run_block(body, frame)? {
                Flow::Break => return Ok(Flow::Next),
                Flow::Return(value) => return Ok(Flow::Return(value)),
                Flow::Next | Flow::Continue => {}
            }
        }
        self.run_block(orelse, frame)
    }

    /// Creates a function or a class, applies its decorators, and assigns it.
    fn define(
        &mut self,
        target: &Expression,
        number: usize,
        frame: Handle,
        create: impl FnOnce(&mut Self) -> Result<Value>,
    ) -> Result<()> {
        let decorators =
            self.eval_all(&self.code(self.module).functions[number].decorators, frame)?;
        let mut value = create(self)?;
        for decorator in decorators.into_iter().rev() {
            value = self.call(decorator, &[value], &[])?;
        }
        self.assign(target, value, frame)
    }

    fn import(&mut self, import: &Import, frame: Handle) -> Result<()> {
        let value = match import.slot {
            Some(slot) => import.module.value(slot),
            None => self.add(Object::Module(import.module)),
        };
        self.assign(&import.target, value, frame)
    }

    /// Executes an assignment such as `a, b = b, a` without allocating the tuple.
    #[inline(never)]
    fn assign_pairwise(
        &mut self,
        targets: &[Expression],
        values: &[Expression],
        frame: Handle,
    ) -> Result<()> {
        self.spend(values.len())?;
        let mut buffer = [Value::None; INLINE_ITEMS_MAX];
        for (target, &value) in targets.iter().zip(self.eval_inline(values, &mut buffer, frame)?) {
            self.assign(target, value, frame)?;
        }
        Ok(())
    }

    /// Executes an unpacking assignment such as `first, *rest = value`.
    #[inline(never)]
    fn unpack(&mut self, targets: &[Expression], value: Value, frame: Handle) -> Result<()> {
        let star = targets.iter().position(Expression::is_starred);
        // A tuple is immutable, so its items can be assigned without copying them first.
        if star.is_none() && self.as_tuple(value).is_some_and(|items| items.len() == targets.len())
        {
            self.spend(targets.len())?;
            for (index, target) in targets.iter().enumerate() {
                let item = self.as_tuple(value).expect("it stays a tuple")[index];
                self.assign(target, item, frame)?;
            }
            return Ok(());
        }
        let mut values = self.collect_items(value)?;
        if !self.gather_starred(&mut values, targets.len(), star) {
            return Err(Problem::Unpack { names: targets.len(), values: values.len() }.into());
        }
        targets.iter().zip(values).try_for_each(|(target, value)| self.assign(target, value, frame))
    }

    /// Collects the values for the starred target at index `star` into one list. Returns whether
    /// there is then exactly one value for each of the `count` targets.
    fn gather_starred(
        &mut self,
        values: &mut Vec<Value>,
        count: usize,
        star: Option<usize>,
    ) -> bool {
        if let (Some(star), Some(taken)) = (star, (values.len() + 1).checked_sub(count)) {
            let list = Object::List(values.drain(star..star + taken).collect());
            values.insert(star, self.add(list));
        }
        values.len() == count
    }

    /// Evaluates an expression statement, and discards its value. A bare function name is an error,
    /// because the author has probably forgotten to call it.
    fn eval_and_discard(&mut self, expression: &Expression, frame: Handle) -> Result<()> {
        let value = self.eval(expression, frame)?;
        match &expression.kind {
            ExpressionKind::Name(name, _) | ExpressionKind::Attribute(_, name)
                if self.type_name(value) == "function" =>
            {
                not_called(expression, name)
            }
            _ => Ok(()),
        }
    }

    /// Evaluates a condition. An uncalled method, as in `if me.toss:`, is an error, because it
    /// would always be true.
    #[inline]
    fn eval_condition(&mut self, condition: &Expression, frame: Handle) -> Result<Value> {
        let value = self.eval(condition, frame)?;
        if let ExpressionKind::Attribute(_, name) = &condition.kind
            && let Some(Object::Method(_, method)) = self.as_object(value)
            && name == method
        {
            return not_called(condition, name);
        }
        Ok(value)
    }

    fn assert(
        &mut self,
        condition: &Expression,
        message: Option<&Expression>,
        frame: Handle,
    ) -> Result<()> {
        if self.is_condition_true(condition, frame)? {
            return Ok(());
        }
        let argument = message.map(|message| self.eval(message, frame)).transpose()?;
        let message = argument.map_or(Ok(String::new()), |message| self.str(message))?;
        let form = if message.is_empty() { "bare" } else { "message" };
        let mut error = Error::new(condition.location, Problem::Assertion { message, form });
        error.argument = argument;
        Err(error.into())
    }

    /// Whether a condition is true.
    #[inline(always)]
    pub(crate) fn is_condition_true(
        &mut self,
        condition: &Expression,
        frame: Handle,
    ) -> Result<bool> {
        match &condition.kind {
            ExpressionKind::Compare(..) => self.eval_comparison(condition, frame),
            _ => self.test_value(condition, frame),
        }
    }

    #[inline(never)]
    fn test_value(&mut self, condition: &Expression, frame: Handle) -> Result<bool> {
        let value = self.eval_condition(condition, frame)?;
        self.is_truthy(value)
    }

    /// Assigns a value to a variable, a field or an entry, or its items to several of them.
    #[inline(always)]
    pub(crate) fn assign(
        &mut self,
        target: &Expression,
        value: Value,
        frame: Handle,
    ) -> Result<()> {
        match &target.kind {
            ExpressionKind::Name(_, binding) => {
                *self.variable_slot(*binding, frame) = Some(value);
                Ok(())
            }
            _ => self.assign_compound(target, value, frame).with_default_location(target.location),
        }
    }

    #[inline(never)]
    fn assign_compound(&mut self, target: &Expression, value: Value, frame: Handle) -> Result<()> {
        match &target.kind {
            ExpressionKind::Attribute(object, name) => {
                let object = self.eval(object, frame)?;
                self.set_attribute(object, name, value, &target.cache)
            }
            ExpressionKind::Subscript(parts) => {
                let [object, index] = &**parts;
                let object = self.eval(object, frame)?;
                let index = self.eval(index, frame)?;
                self.set_item(object, index, value)
            }
            ExpressionKind::Tuple(parts) | ExpressionKind::List(parts) => {
                self.nested(|inner| inner.unpack(parts, value, frame))
            }
            ExpressionKind::Starred(inner) => self.assign(inner, value, frame),
            ExpressionKind::Slice(parts) => {
                let (object, ends) = self.eval_slice_parts(parts, frame)?;
                self.set_slice(object, ends, Some(value))
            }
            _ => Err(Problem::NotAssignable.into()),
        }
    }

    /// `target += value` and the like. The parts of the target are evaluated once.
    #[inline(never)]
    fn augmented_assign(
        &mut self,
        target: &Expression,
        operator: Operator,
        value: &Expression,
        frame: Handle,
    ) -> Result<()> {
        let location = target.location;
        match &target.kind {
            ExpressionKind::Attribute(object, name) => {
                let object = self.eval(object, frame)?;
                let old = self
                    .cached_attribute(object, name, &target.cache)
                    .with_default_location(location)?;
                let value = self.eval(value, frame)?;
                let new = self.in_place(operator, old, value).with_default_location(location)?;
                self.set_attribute(object, name, new, &target.cache).with_default_location(location)
            }
            ExpressionKind::Subscript(parts) => {
                let [object, index] = &**parts;
                let object = self.eval(object, frame)?;
                let index = self.eval(index, frame)?;
                let old = self.get_item(object, index).with_default_location(location)?;
                let value = self.eval(value, frame)?;
                let new = self.in_place(operator, old, value).with_default_location(location)?;
                self.set_item(object, index, new).with_default_location(location)
            }
            _ => {
                let old = self.eval(target, frame)?;
                let value = self.eval(value, frame)?;
                let new = self.in_place(operator, old, value).with_default_location(location)?;
                self.assign(target, new, frame)
            }
        }
    }

    fn delete(&mut self, target: &Expression, frame: Handle) -> Result<()> {
        match &target.kind {
            ExpressionKind::Name(name, binding) => {
                let variable = self.variable_slot(*binding, frame);
                let removed = variable.take();
                removed.map(drop).ok_or_else(|| Problem::NoValue { name: name.to_string() }.into())
            }
            ExpressionKind::Subscript(parts) => {
                let [object, index] = &**parts;
                let object = self.eval(object, frame)?;
                let index = self.eval(index, frame)?;
                self.del_item(object, index)
            }
            ExpressionKind::Attribute(object, name) => {
                let object = self.eval(object, frame)?;
                self.del_attribute(object, name)
            }
            ExpressionKind::Slice(parts) => {
                let (object, ends) = self.eval_slice_parts(parts, frame)?;
                self.set_slice(object, ends, None)
            }
            _ => Err(Problem::NotAssignable.into()),
        }
    }

    /// The storage of the variable that `binding` refers to. It holds `None` while the variable is
    /// unassigned.
    #[inline(always)]
    pub(crate) fn variable_slot(&mut self, binding: Binding, frame: Handle) -> &mut Option<Value> {
        match binding {
            Binding::Local(distance) => {
                let index = self.locals.len() - distance as usize;
                &mut self.locals[index]
            }
            Binding::Variable(levels, slot) => self.frame_variable(frame, levels, slot),
            _ => unreachable!("a name that is assigned is a variable"),
        }
    }

    #[inline(never)]
    fn frame_variable(&mut self, frame: Handle, levels: u32, slot: u32) -> &mut Option<Value> {
        let frame = self.enclosing_frame(frame, levels);
        match self.heap.get_mut(frame) {
            Object::Frame(slots, _) => &mut slots[slot as usize],
            _ => unreachable!("variables are in frames"),
        }
    }

    /// The frame that encloses `frame` at a distance of `levels`.
    #[inline(always)]
    pub(crate) fn enclosing_frame(&self, mut frame: Handle, levels: u32) -> Handle {
        for _ in 0..levels {
            if let Object::Frame(_, Some(parent)) = self.heap.get(frame) {
                frame = *parent;
            }
        }
        frame
    }
}
