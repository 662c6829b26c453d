//! Runs the statements of a program. Time and memory are counted as steps before they are used, so
//! a run ends at the same step on every machine.

mod attributes;
mod builtins;
mod calls;
mod classes;
mod collections;
mod compare;
mod convert;
mod copies;
mod exceptions;
mod expressions;
mod format;
mod generators;
mod intrinsics;
mod iterate;
mod numbers;
mod operators;
mod patterns;
mod repr;
mod strings;
mod transfer;

pub(crate) use copies::Copies;
pub(crate) use repr::{float_repr, str_repr};

use crate::ast::{Expression, ExpressionKind, Import, Operator, Program, Statement, StatementKind};
use crate::budget::Budget;
use crate::error::{At, Error, Problem, Result, error};
use crate::heap::{Handle, Heap, Object};
use crate::host::Host;
use crate::library::Module;
use crate::value::Value;

/// A call of a function, with everything that it may use.
pub(crate) struct Evaluator<'a> {
    pub(crate) program: &'a Program,
    pub(crate) heap: &'a mut Heap,
    /// The module whose code is running.
    pub(crate) module: Module,
    pub(crate) globals: Handle,
    pub(crate) seed: &'a mut Option<i64>,
    /// The errors whose `except` blocks are running, the innermost last.
    pub(crate) handling: Vec<Error>,
    /// What was printed since the last end of a line.
    pub(crate) output: String,
    pub(crate) me: Handle,
    pub(crate) host: &'a mut dyn Host,
    /// What it has of the nodes, if it runs a property.
    pub(crate) copies: Option<&'a mut Copies>,
    pub(crate) budget: &'a Budget,
    /// How many bytes of the heap the budget has counted.
    pub(crate) counted: u64,
    /// How many steps are left.
    pub(crate) steps: u64,
    /// How many blocks, calls and expressions are open.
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

/// How many blocks, calls and expressions may be open. Each one needs some of the stack of the
/// process.
const DEPTH_MAX: u32 = 400;
/// How many lines of a call are recorded for the page.
const LINES_MAX: usize = 10_000;

/// A program's number as a count that fits every `usize`. No call has the steps for a greater one.
fn count(int: i64) -> usize {
    int.clamp(0, i32::MAX.into()) as usize
}

impl<'a> Evaluator<'a> {
    fn code(&self, module: Module) -> &'a Program {
        if module == self.program.module { self.program } else { module.program() }
    }

    /// Runs code of a module.
    fn in_module<T>(&mut self, module: Module, run: impl FnOnce(&mut Self) -> T) -> T {
        let outer = std::mem::replace(&mut self.module, module);
        let result = run(self);
        self.module = outer;
        result
    }

    /// Counts steps, and checks the memory of the run.
    #[inline]
    pub(crate) fn spend(&mut self, steps: usize) -> Result<()> {
        let Some(left) = self.steps.checked_sub(steps as u64) else {
            return Err(Problem::TooManySteps.into());
        };
        self.steps = left;
        Ok(self.budget.fits(self.heap.bytes() - self.counted)?)
    }

    /// Does something nested, unless it is nested too deeply.
    #[inline]
    pub(crate) fn nested<T>(&mut self, inner: impl FnOnce(&mut Self) -> Result<T>) -> Result<T> {
        if self.depth >= DEPTH_MAX {
            return Err(Problem::TooDeep.into());
        }
        self.depth += 1;
        let result = inner(self);
        self.depth -= 1;
        result
    }

    /// Runs the statements of a block, whose variables are in `frame`.
    pub(crate) fn block(&mut self, block: &[Statement], frame: Handle) -> Result<Flow> {
        for statement in block {
            self.enter(statement)?;
            let flow = self.nested(|inner| inner.statement(&statement.kind, frame));
            match flow.at(statement.location)? {
                Flow::Next => {}
                other => return Ok(other),
            }
        }
        Ok(Flow::Next)
    }

    /// Counts a statement that begins, and records its line.
    #[inline]
    fn enter(&mut self, statement: &Statement) -> Result<()> {
        self.spend(1).at(statement.location)?;
        if let Some(lines) = &mut self.lines
            && lines.len() < LINES_MAX
            && self.module == Module::MAIN
        {
            lines.push(statement.location.line);
        }
        Ok(())
    }

    /// Each kind has its own function, which keeps the stack frames of a deep recursion small.
    fn statement(&mut self, statement: &StatementKind, frame: Handle) -> Result<Flow> {
        let done = match statement {
            StatementKind::Expression(value) => self.discard(value, frame),
            StatementKind::Assign(targets, value) => self.eval(value, frame).and_then(|value| {
                targets.iter().try_for_each(|target| self.assign(target, value, frame))
            }),
            StatementKind::AugAssign(target, operator, value) => {
                self.augment(target, *operator, value, frame)
            }
            StatementKind::Delete(targets) => {
                targets.iter().try_for_each(|target| self.delete(target, frame).at(target.location))
            }
            StatementKind::FunctionDef(target, number) => {
                self.define(target, *number, frame, |inner| inner.function(*number, frame))
            }
            StatementKind::ClassDef(class) => {
                self.define(&class.target, class.body, frame, |inner| {
                    inner.class_body(class, frame)
                })
            }
            StatementKind::Import(imports) => {
                imports.iter().try_for_each(|import| self.import(import, frame))
            }
            StatementKind::Assert(condition, message) => {
                self.assert(condition, message.as_ref(), frame)
            }
            StatementKind::Raise(parts) => self.raise_statement(parts, frame),
            StatementKind::Pass | StatementKind::Global(_) | StatementKind::Nonlocal(_) => Ok(()),
            StatementKind::If(branches, orelse) => {
                for (condition, body) in branches {
                    if self.test(condition, frame)? {
                        return self.block(body, frame);
                    }
                }
                return self.block(orelse, frame);
            }
            StatementKind::While(condition, body, orelse) => {
                return self.run_loop(body, orelse, frame, |inner| {
                    Ok(inner.test(condition, frame)? && inner.spend(1).map(|()| true)?)
                });
            }
            StatementKind::For(target, source, body, orelse) => {
                let items = self
                    .eval(source, frame)
                    .and_then(|items| self.iterator(items))
                    .at(source.location)?;
                return self.run_loop(body, orelse, frame, |inner| {
                    let item = inner.next(items).at(source.location)?;
                    item.map_or(Ok(false), |item| inner.assign(target, item, frame).map(|()| true))
                });
            }
            StatementKind::Try(statement) => return self.try_statement(statement, frame),
            StatementKind::Match(subject, cases) => {
                let case = self.matching_case(subject, cases, frame)?;
                return self.block(cases.get(case).map_or(&[], |case| &case.body), frame);
            }
            StatementKind::With(manager, target, body) => {
                return self.with_statement(manager, target.as_ref(), body, frame);
            }
            StatementKind::Generator(number, _) => {
                return Ok(Flow::Return(self.new_generator(*number, frame)));
            }
            StatementKind::Yield(_) => unreachable!("only the body of a generator has it"),
            StatementKind::Return(Some(value)) => return self.eval(value, frame).map(Flow::Return),
            StatementKind::Return(None) => return Ok(Flow::Return(Value::None)),
            StatementKind::Break => return Ok(Flow::Break),
            StatementKind::Continue => return Ok(Flow::Continue),
        };
        done.map(|()| Flow::Next)
    }

    fn run_loop(
        &mut self,
        body: &[Statement],
        orelse: &[Statement],
        frame: Handle,
        advance: impl Fn(&mut Self) -> Result<bool>,
    ) -> Result<Flow> {
        while advance(self)? {
            match self.block(body, frame)? {
                Flow::Break => return Ok(Flow::Next),
                Flow::Return(value) => return Ok(Flow::Return(value)),
                Flow::Next | Flow::Continue => {}
            }
        }
        self.block(orelse, frame)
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
            value = self.call(decorator, vec![value], Vec::new())?;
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

    /// `first, *rest = value`.
    fn unpack(&mut self, targets: &[Expression], value: Value, frame: Handle) -> Result<()> {
        let mut values = self.items(value)?;
        let star = targets.iter().position(|one| matches!(one.kind, ExpressionKind::Starred(_)));
        if !self.gather(&mut values, targets.len(), star) {
            return Err(Problem::Unpack { names: targets.len(), values: values.len() }.into());
        }
        targets.iter().zip(values).try_for_each(|(target, value)| self.assign(target, value, frame))
    }

    /// Replaces the values that a starred target takes by a list. Says whether `count` are left.
    fn gather(&mut self, values: &mut Vec<Value>, count: usize, star: Option<usize>) -> bool {
        if let (Some(star), Some(taken)) = (star, (values.len() + 1).checked_sub(count)) {
            let list = Object::List(values.drain(star..star + taken).collect());
            values.insert(star, self.add(list));
        }
        values.len() == count
    }

    /// An expression as a statement. The name of a function alone is a mistake.
    fn discard(&mut self, expression: &Expression, frame: Handle) -> Result<()> {
        let value = self.eval(expression, frame)?;
        match &expression.kind {
            ExpressionKind::Name(name, _) | ExpressionKind::Attribute(_, name)
                if self.type_name(value) == "function" =>
            {
                error(expression.location, Problem::NotCalled { name: name.to_string() })
            }
            _ => Ok(()),
        }
    }

    /// The value of a condition. A method, as in `if me.toss:`, would always be true.
    fn condition(&mut self, condition: &Expression, frame: Handle) -> Result<Value> {
        let value = self.eval(condition, frame)?;
        match (&condition.kind, self.object(value)) {
            (ExpressionKind::Attribute(_, name), Some(Object::Method(_, method)))
                if name == method =>
            {
                error(condition.location, Problem::NotCalled { name: name.to_string() })
            }
            _ => Ok(value),
        }
    }

    fn assert(
        &mut self,
        condition: &Expression,
        message: Option<&Expression>,
        frame: Handle,
    ) -> Result<()> {
        if self.test(condition, frame)? {
            return Ok(());
        }
        let argument = message.map(|message| self.eval(message, frame)).transpose()?;
        let message = argument.map_or(Ok(String::new()), |message| self.str(message))?;
        let mut error = Error::new(condition.location, Problem::Assertion { message });
        error.argument = argument;
        Err(error.into())
    }

    /// Whether a condition is true.
    pub(crate) fn test(&mut self, condition: &Expression, frame: Handle) -> Result<bool> {
        let value = self.condition(condition, frame)?;
        self.truth(value)
    }

    /// Assigns a value to a variable, a field or an entry, or its items to several of them.
    pub(crate) fn assign(
        &mut self,
        target: &Expression,
        value: Value,
        frame: Handle,
    ) -> Result<()> {
        match &target.kind {
            ExpressionKind::Name(_, binding) => {
                *self.variable(*binding, frame) = Some(value);
                Ok(())
            }
            ExpressionKind::Attribute(of, name) => {
                let of = self.eval(of, frame)?;
                self.set_attribute(of, name, value).at(target.location)
            }
            ExpressionKind::Subscript(two) => {
                let of = self.eval(&two[0], frame)?;
                let index = self.eval(&two[1], frame)?;
                self.set_item(of, index, value).at(target.location)
            }
            ExpressionKind::Tuple(parts) | ExpressionKind::List(parts) => {
                self.nested(|inner| inner.unpack(parts, value, frame)).at(target.location)
            }
            ExpressionKind::Starred(inner) => self.assign(inner, value, frame),
            ExpressionKind::Slice(four) => {
                let parts = self.eval_all(&four[..], frame)?;
                self.set_slice(parts[0], &parts[1..], Some(value)).at(target.location)
            }
            _ => error(target.location, Problem::NotAssignable),
        }
    }

    /// `target += value` and the like. The parts of the target are evaluated once.
    fn augment(
        &mut self,
        target: &Expression,
        operator: Operator,
        value: &Expression,
        frame: Handle,
    ) -> Result<()> {
        let location = target.location;
        match &target.kind {
            ExpressionKind::Attribute(of, name) => {
                let of = self.eval(of, frame)?;
                let old = self.attribute(of, name).at(location)?;
                let value = self.eval(value, frame)?;
                let new = self.in_place(operator, old, value).at(location)?;
                self.set_attribute(of, name, new).at(location)
            }
            ExpressionKind::Subscript(two) => {
                let of = self.eval(&two[0], frame)?;
                let index = self.eval(&two[1], frame)?;
                let old = self.get_item(of, index).at(location)?;
                let value = self.eval(value, frame)?;
                let new = self.in_place(operator, old, value).at(location)?;
                self.set_item(of, index, new).at(location)
            }
            _ => {
                let old = self.eval(target, frame)?;
                let value = self.eval(value, frame)?;
                let new = self.in_place(operator, old, value).at(location)?;
                self.assign(target, new, frame)
            }
        }
    }

    fn delete(&mut self, target: &Expression, frame: Handle) -> Result<()> {
        match &target.kind {
            ExpressionKind::Name(name, binding) => {
                let variable = self.variable(*binding, frame);
                let removed = variable.take();
                removed.map(drop).ok_or_else(|| Problem::NoValue { name: name.to_string() }.into())
            }
            ExpressionKind::Subscript(two) => {
                let of = self.eval(&two[0], frame)?;
                let index = self.eval(&two[1], frame)?;
                self.del_item(of, index)
            }
            ExpressionKind::Attribute(of, name) => {
                let of = self.eval(of, frame)?;
                self.del_attribute(of, name)
            }
            ExpressionKind::Slice(four) => {
                let parts = self.eval_all(&four[..], frame)?;
                self.set_slice(parts[0], &parts[1..], None)
            }
            _ => Err(Problem::NotAssignable.into()),
        }
    }

    /// The variable of a binding.
    pub(crate) fn variable(
        &mut self,
        binding: crate::ast::Binding,
        frame: Handle,
    ) -> &mut Option<Value> {
        let crate::ast::Binding::Variable(levels, slot) = binding else {
            unreachable!("a name that is assigned is a variable")
        };
        let frame = self.frame(frame, levels);
        match self.heap.get_mut(frame) {
            Object::Frame(slots, _) => &mut slots[slot as usize],
            _ => unreachable!("variables are in frames"),
        }
    }

    /// The frame this many levels out.
    pub(crate) fn frame(&self, mut frame: Handle, levels: u32) -> Handle {
        for _ in 0..levels {
            if let Object::Frame(_, Some(parent)) = self.heap.get(frame) {
                frame = *parent;
            }
        }
        frame
    }
}
