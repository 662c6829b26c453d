//! Runs the statements of a program. Time and memory are counted as steps before they are used, so
//! a run ends at the same step on every machine.

mod attributes;
mod builtins;
mod calls;
mod collections;
mod compare;
mod convert;
mod expressions;
mod format;
mod iterate;
mod numbers;
mod operators;
mod strings;

pub(crate) use format::{float_repr, str_repr};

use crate::ast::{Expression, ExpressionKind, Operator, Program, Statement, StatementKind};
use crate::budget::Budget;
use crate::error::{At, Problem, Result, error, unsupported};
use crate::heap::{Handle, Heap, Object};
use crate::machine::Host;
use crate::value::Value;

/// A call of a function, with everything that it may use.
pub(crate) struct Evaluator<'a> {
    pub(crate) program: &'a Program,
    pub(crate) heap: &'a mut Heap,
    pub(crate) constants: &'a [Value],
    pub(crate) me: Handle,
    pub(crate) host: &'a mut dyn Host,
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

impl Evaluator<'_> {
    /// Counts steps, and checks the memory of the run.
    pub(crate) fn spend(&mut self, steps: usize) -> Result<()> {
        let left = self.steps.checked_sub(steps as u64);
        self.steps = left.ok_or(Problem::TooManySteps)?;
        Ok(self.budget.fits(self.heap.bytes() - self.counted)?)
    }

    /// Does something nested, unless it is nested too deeply.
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
            self.spend(1).at(statement.location)?;
            if let Some(lines) = &mut self.lines
                && lines.len() < LINES_MAX
            {
                lines.push(statement.location.line);
            }
            let flow = self.nested(|inner| inner.statement(&statement.kind, frame));
            match flow.at(statement.location)? {
                Flow::Next => {}
                other => return Ok(other),
            }
        }
        Ok(Flow::Next)
    }

    fn statement(&mut self, statement: &StatementKind, frame: Handle) -> Result<Flow> {
        match statement {
            StatementKind::Expression(value) => self.discard(value, frame)?,
            StatementKind::Assign(targets, value) => {
                let value = self.eval(value, frame)?;
                targets.iter().try_for_each(|target| self.assign(target, value, frame))?;
            }
            StatementKind::AugAssign(target, operator, value) => {
                self.augment(target, *operator, value, frame)?;
            }
            StatementKind::Delete(targets) => {
                targets
                    .iter()
                    .try_for_each(|target| self.delete(target, frame).at(target.location))?;
            }
            StatementKind::If(branches, orelse) => {
                for (condition, body) in branches {
                    if self.test(condition, frame)? {
                        return self.block(body, frame);
                    }
                }
                return self.block(orelse, frame);
            }
            StatementKind::While(condition, body, orelse) => {
                while self.test(condition, frame)? {
                    self.spend(1)?;
                    match self.block(body, frame)? {
                        Flow::Break => return Ok(Flow::Next),
                        Flow::Return(value) => return Ok(Flow::Return(value)),
                        Flow::Next | Flow::Continue => {}
                    }
                }
                return self.block(orelse, frame);
            }
            StatementKind::For(target, source, body, orelse) => {
                let items = self.eval(source, frame)?;
                let items = self.iterator(items).at(source.location)?;
                while let Some(item) = self.next(items).at(source.location)? {
                    self.assign(target, item, frame)?;
                    match self.block(body, frame)? {
                        Flow::Break => return Ok(Flow::Next),
                        Flow::Return(value) => return Ok(Flow::Return(value)),
                        Flow::Next | Flow::Continue => {}
                    }
                }
                return self.block(orelse, frame);
            }
            StatementKind::FunctionDef(target, number) => {
                let function = self.function(*number, frame)?;
                self.assign(target, function, frame)?;
            }
            StatementKind::Return(value) => {
                let value = value.as_ref().map_or(Ok(Value::None), |one| self.eval(one, frame))?;
                return Ok(Flow::Return(value));
            }
            StatementKind::Assert(condition, message) => {
                self.assert(condition, message.as_ref(), frame)?;
            }
            StatementKind::Break => return Ok(Flow::Break),
            StatementKind::Continue => return Ok(Flow::Continue),
            StatementKind::Pass | StatementKind::Global(_) | StatementKind::Nonlocal(_) => {}
        }
        Ok(Flow::Next)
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
        let message = message.map(|message| self.eval(message, frame)).transpose()?;
        let message = message.map_or(Ok(String::new()), |message| self.str(message))?;
        error(condition.location, Problem::Assertion { message })
    }

    /// Whether a condition is true.
    pub(crate) fn test(&mut self, condition: &Expression, frame: Handle) -> Result<bool> {
        let value = self.condition(condition, frame)?;
        Ok(self.truth(value))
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
                let values = self.items(value).at(target.location)?;
                if values.len() != parts.len() {
                    let (names, values) = (parts.len(), values.len());
                    return error(target.location, Problem::Unpack { names, values });
                }
                let pairs = parts.iter().zip(values);
                self.nested(|inner| {
                    pairs.into_iter().try_for_each(|(part, value)| inner.assign(part, value, frame))
                })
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
            ExpressionKind::Attribute(..) | ExpressionKind::Slice(_) => {
                Err(unsupported("del").into())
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
