//! Runs generator functions (PEP 255, 342 and 380).
//!
//! `yield` is a statement here, so a generator only pauses between statements. On the way out, each
//! open block notes where it was. The next call follows this path back in.

use super::{Evaluator, Flow};
use crate::ast::{Statement, StatementKind, Yield};
use crate::error::{At, Error, Problem, Result, raise};
use crate::heap::{Handle, Iter, Object};
use crate::library::Module;
use crate::value::Value;
use std::ops::ControlFlow::{self, Break, Continue};

/// What a generator returns, or what it yields.
type Step = ControlFlow<Value, Value>;

/// In a path, it stands for the `else` block of a loop.
const LOOP_ELSE: Value = Value::Bool(false);

/// What a paused `yield` gets: a value, or an exception to raise.
type Sent = std::result::Result<Value, Value>;

/// A generator while it runs.
struct Resumption<'p> {
    frame: Handle,
    /// For each open block, the outermost last: the index of its statement, then what its owner must
    /// know, such as the number of a branch or the iterator of a loop. It is empty once the generator
    /// is back at its `yield`.
    path: &'p mut Vec<Value>,
    sent: Sent,
    paused: bool,
}

fn index_of(value: Value) -> usize {
    value.as_int().expect("a path has an index here") as usize
}

impl Evaluator<'_> {
    /// `next(iterator)` and `generator.send(value)`.
    pub(super) fn send_or_stop(&mut self, iterator: Handle, sent: Value) -> Result<Value> {
        let result = match self.send(iterator, Ok(sent))? {
            Continue(value) => return Ok(value),
            Break(result) => result,
        };
        let stop = Problem::Exception { name: "StopIteration".into(), message: String::new() };
        let mut error: Box<Error> = stop.into();
        error.argument = (result != Value::None).then_some(result);
        Err(error)
    }

    /// Raises an exception where a generator has paused. Says whether it yields again.
    pub(super) fn throw(&mut self, generator: Handle, exception: Value) -> Result<Value> {
        Ok(Value::Bool(self.send(generator, Err(exception))?.is_continue()))
    }

    fn send(&mut self, iterator: Handle, sent: Sent) -> Result<Step> {
        let Object::Iterator(state) = self.heap.get_mut(iterator) else {
            unreachable!("only an iterator has a next value")
        };
        let Iter::Function(function, frame, ref mut path) = *state else {
            sent.or_else(|exception| self.raise_exception(exception))?;
            return Ok(self.next(iterator)?.map_or(Break(Value::None), Continue));
        };
        if path.is_empty() && sent != Ok(Value::None) {
            return raise("TypeError", "can't send non-None value to a just-started generator");
        }
        let mut path = std::mem::take(path);
        *state = Iter::Running;
        let step = self.nested(|inner| inner.resume(function, frame, &mut path, sent));
        *self.heap.get_mut(iterator) = Object::Iterator(match step {
            Ok(Continue(_)) => Iter::Function(function, frame, path),
            _ => Iter::Exhausted,
        });
        step
    }

    /// Runs a generator up to its next `yield`, or to its end.
    pub(super) fn resume(
        &mut self,
        (module, number): (Module, usize),
        frame: Handle,
        path: &mut Vec<Value>,
        sent: Sent,
    ) -> Result<Step> {
        let function = &self.code(module).functions[number];
        let StatementKind::Generator(_, body) = &function.body[0].kind else {
            unreachable!("this statement made the generator")
        };
        self.spend(1 + path.len() / 4)?;
        path.pop();
        let mut at = Resumption { frame, path, sent, paused: false };
        let mut flow =
            self.in_module(module, |inner| inner.resume_block(Value::None, body, &mut at));
        if let Err(error) = &mut flow {
            error.unwind(&function.name);
        }
        match self.suppress("StopIteration", flow)? {
            Some(Flow::Return(value)) => Ok(if at.paused { Continue(value) } else { Break(value) }),
            Some(_) => Ok(Break(Value::None)),
            None => raise("RuntimeError", "generator raised StopIteration"),
        }
    }

    /// Runs a block, or the rest of it. A pause leaves it like `return`, and adds `note` to the path.
    fn resume_block(
        &mut self,
        note: Value,
        block: &[Statement],
        at: &mut Resumption,
    ) -> Result<Flow> {
        let first = at.path.pop().map_or(0, index_of);
        for (index, statement) in block.iter().enumerate().skip(first) {
            let flow = self.nested(|inner| inner.resume_statement(statement, at));
            let flow = flow.at(statement.location)?;
            if at.paused {
                at.path.extend([Value::Int(index as i64), note]);
            }
            if !matches!(flow, Flow::Next) {
                return Ok(flow);
            }
        }
        Ok(Flow::Next)
    }

    fn resume_statement(&mut self, statement: &Statement, at: &mut Resumption) -> Result<Flow> {
        use StatementKind::{For, If, Match, Try, While};
        let (frame, note) = (at.frame, at.path.pop());
        if !matches!(
            statement.kind,
            If(..) | Match(..) | While(..) | For(..) | Try(_) | StatementKind::Yield(_)
        ) {
            return self.block(std::slice::from_ref(statement), frame);
        }
        self.enter(statement)?;
        match &statement.kind {
            If(branches, orelse) => {
                let mut index = note.map_or(0, index_of);
                while note.is_none()
                    && index < branches.len()
                    && !self.test(&branches[index].0, frame)?
                {
                    index += 1;
                }
                let body = branches.get(index).map_or(orelse, |branch| &branch.1);
                self.resume_block(Value::Int(index as i64), body, at)
            }
            Match(subject, cases) => {
                let index = match note {
                    Some(index) => index_of(index),
                    None => self.matching_case(subject, cases, frame)?,
                };
                let body = cases.get(index).map_or(&[][..], |case| &case.body);
                self.resume_block(Value::Int(index as i64), body, at)
            }
            While(_, _, orelse) | For(_, _, _, orelse) if note == Some(LOOP_ELSE) => {
                self.resume_block(LOOP_ELSE, orelse, at)
            }
            While(condition, body, orelse) => {
                self.resume_loop(Value::None, [body, orelse], at, |inner| {
                    Ok(inner.test(condition, frame)? && inner.spend(1).map(|()| true)?)
                })
            }
            For(target, source, body, orelse) => {
                let items = match note {
                    Some(Value::Object(items)) => items,
                    _ => self.eval(source, frame).and_then(|items| self.iterator(items))?,
                };
                self.resume_loop(Value::Object(items), [body, orelse], at, |inner| {
                    let item = inner.next(items)?;
                    item.map_or(Ok(false), |item| inner.assign(target, item, frame).map(|()| true))
                })
            }
            Try(statement) => {
                let result = self.resume_block(Value::None, &statement.body, at);
                if at.paused { result } else { self.after_try(result, statement, frame) }
            }
            StatementKind::Yield(statement) => self.resume_yield(statement, note, at),
            _ => unreachable!("other statements cannot pause"),
        }
    }

    fn resume_loop(
        &mut self,
        note: Value,
        [body, orelse]: [&[Statement]; 2],
        at: &mut Resumption,
        advance: impl Fn(&mut Self) -> Result<bool>,
    ) -> Result<Flow> {
        while !at.path.is_empty() || advance(self)? {
            match self.resume_block(note, body, at)? {
                Flow::Break => return Ok(Flow::Next),
                Flow::Return(value) => return Ok(Flow::Return(value)),
                Flow::Next | Flow::Continue => {}
            }
        }
        self.resume_block(LOOP_ELSE, orelse, at)
    }

    /// Its note is the iterator of `yield from`, or else `None`.
    fn resume_yield(
        &mut self,
        statement: &Yield,
        note: Option<Value>,
        at: &mut Resumption,
    ) -> Result<Flow> {
        let (note, step) = match note {
            Some(Value::Object(source)) => (Value::Object(source), self.send(source, at.sent)?),
            Some(_) => (Value::None, Break(at.sent.or_else(|it| self.raise_exception(it))?)),
            None if statement.delegates => {
                let source = self.eval(&statement.value, at.frame)?;
                let source = self.iterator(source)?;
                (Value::Object(source), self.send(source, Ok(Value::None))?)
            }
            None => (Value::None, Continue(self.eval(&statement.value, at.frame)?)),
        };
        match (step, &statement.target) {
            (Continue(value), _) => {
                at.path.push(note);
                at.paused = true;
                Ok(Flow::Return(value))
            }
            (Break(value), Some(target)) => {
                self.assign(target, value, at.frame).map(|()| Flow::Next)
            }
            (Break(_), None) => Ok(Flow::Next),
        }
    }
}
