//! Runs generator functions (PEP 255, 342 and 380).
//!
//! `yield` is a statement here, so a generator only pauses between statements. When it pauses, each
//! enclosing block records its position, and resuming follows those positions back in.

use super::{Evaluator, Flow};
use crate::ast::{
    Except, Expression, ExpressionKind, FunctionId, Statement, StatementKind, Try, Yield,
};
use crate::cost;
use crate::error::{At, Error, Problem, Result, raise, unsupported};
use crate::heap::{Handle, Iter, Object};
use crate::library;
use crate::value::Value;
use std::ops::ControlFlow::{self, Break, Continue};

/// The result of resuming a generator: `Break` with its return value, or `Continue` with the value
/// that it yields.
type Step = ControlFlow<Value, Value>;

/// The note in [`Resumption::path`] which says that the generator paused in the `else` block of a
/// loop.
const LOOP_ELSE: Value = Value::False;

/// The parts of a `try` statement, other than its body, in which a generator can pause. The
/// statement's note in [`Resumption::path`] is a tuple of one of these numbers and a value.
mod part {
    pub(super) const ELSE: usize = 0;
    /// The next five all mean the `finally` block, and say how the statement continues after it.
    /// The note's value is the pending return value or exception.
    pub(super) const FINALLY_THEN_NEXT: usize = 1;
    pub(super) const FINALLY_THEN_BREAK: usize = 2;
    pub(super) const FINALLY_THEN_CONTINUE: usize = 3;
    pub(super) const FINALLY_THEN_RETURN: usize = 4;
    pub(super) const FINALLY_THEN_RAISE: usize = 5;
    /// The first `except` clause. Later clauses have the following numbers, and the note's value is
    /// the exception.
    pub(super) const FIRST_EXCEPT: usize = 6;
}

/// What the caller sends to a paused `yield`: a value, or an exception to raise there.
pub(super) type Sent = std::result::Result<Value, Value>;

/// The state of a generator between its resumption and its next pause.
struct Resumption<'p> {
    frame: Handle,
    /// The position at which the generator has paused. Each enclosing block, the outermost last,
    /// has two entries: the index of its current statement, and a "note" with the state of the
    /// statement that owns the block, such as the chosen branch or a loop's iterator. Resuming pops
    /// these entries, so the path is empty again at the `yield`.
    path: &'p mut Vec<Value>,
    sent: Sent,
    paused: bool,
    /// Set while a pause propagates out of a statement that has cleanup code, such as a `finally`
    /// block, which closing the generator would run.
    has_cleanup: bool,
    /// The line of the outermost statement with such cleanup code.
    cleanup_line: Option<u32>,
}

fn index_of(value: Value) -> usize {
    value.as_int().expect("a path has an index here") as usize
}

impl Evaluator<'_> {
    /// The result of a call of a generator function.
    pub(super) fn new_generator(&mut self, number: usize, frame: Handle) -> Value {
        let generator =
            Iter::Function(FunctionId { module: self.module, number }, frame, Vec::new());
        self.add(Object::Iterator(generator))
    }

    /// `next(iterator)`, `generator.send(value)` and `generator.throw(exception)`.
    pub(super) fn send_or_stop(&mut self, iterator: Handle, sent: Sent) -> Result<Value> {
        let result = match self.send(iterator, sent)? {
            Continue(value) => return Ok(value),
            Break(result) => result,
        };
        let stop = Problem::Exception { name: "StopIteration".into(), message: String::new() };
        let mut error: Box<Error> = stop.into();
        error.argument = (result != Value::None).then_some(result);
        Err(error)
    }

    fn send(&mut self, iterator: Handle, sent: Sent) -> Result<Step> {
        let state = self.iterator_mut(iterator);
        if let Iter::Delegated(_) = state {
            return Err(unsupported("next").into());
        }
        let is_new = matches!(state, Iter::Function(_, _, path) if path.is_empty());
        if sent.is_err() && (is_new || matches!(state, Iter::Generator(..))) {
            *state = Iter::Exhausted;
        }
        if let Iter::Instance(instance) = *state {
            let (Ok(value) | Err(value)) = sent;
            let step =
                self.call_library("_delegate", &[instance, value, Value::from(sent.is_err())])?;
            let step = self.collect_items(step)?;
            return Ok(if step[0] == Value::True { Break(step[1]) } else { Continue(step[1]) });
        }
        let Iter::Function(function, frame, ref mut path) = *state else {
            sent.or_else(|exception| self.raise_exception(exception))?;
            return Ok(self.next(iterator)?.map_or(Break(Value::None), Continue));
        };
        if is_new && sent != Ok(Value::None) {
            return raise("TypeError", "can't send non-None value to a just-started generator");
        }
        let mut path = std::mem::take(path);
        *state = Iter::Running;
        let step = self.nested(|inner| inner.resume(function, frame, &mut path, sent));
        *self.iterator_mut(iterator) = match step {
            Ok(Continue(_)) => Iter::Function(function, frame, path),
            _ => Iter::Exhausted,
        };
        step
    }

    /// Runs a generator up to its next `yield`, or to its end.
    pub(super) fn resume(
        &mut self,
        id: FunctionId,
        frame: Handle,
        path: &mut Vec<Value>,
        sent: Sent,
    ) -> Result<Step> {
        let function = self.function_code(id);
        let StatementKind::Generator(_, body) = &function.body[0].kind else {
            unreachable!("this statement made the generator")
        };
        self.spend(1 + path.len() / cost::LEVELS_PER_STEP)?;
        path.pop();
        let mut resumption =
            Resumption { frame, path, sent, paused: false, has_cleanup: false, cleanup_line: None };
        let mut flow = self
            .in_module(id.module, |inner| inner.resume_block(Value::None, body, &mut resumption));
        if let (Some(line), Some(note)) = (resumption.cleanup_line, resumption.path.last_mut()) {
            *note = Value::Int(line.into());
            self.heap.has_cleanup = true;
        }
        if let Err(error) = &mut flow {
            error.add_traceback_entry(&function.name);
        }
        match self.suppress("StopIteration", flow)? {
            Some(Flow::Return(value)) => {
                Ok(if resumption.paused { Continue(value) } else { Break(value) })
            }
            Some(_) => Ok(Break(Value::None)),
            None => raise("RuntimeError", "generator raised StopIteration"),
        }
    }

    /// Runs a block, starting at the statement at which it paused, if any. A pause propagates like
    /// `return`, and pushes the statement's index and `note` onto the path.
    fn resume_block(
        &mut self,
        note: Value,
        block: &[Statement],
        resumption: &mut Resumption,
    ) -> Result<Flow> {
        let first = resumption.path.pop().map_or(0, index_of);
        for (index, statement) in block.iter().enumerate().skip(first) {
            let flow = self.nested(|inner| inner.resume_statement(statement, resumption));
            let flow = flow.with_default_location(statement.location)?;
            if resumption.paused {
                resumption.path.extend([Value::Int(index as i64), note]);
                if std::mem::take(&mut resumption.has_cleanup) {
                    resumption.cleanup_line = Some(statement.location.line);
                }
            }
            if !matches!(flow, Flow::Next) {
                return Ok(flow);
            }
        }
        Ok(Flow::Next)
    }

    fn resume_statement(
        &mut self,
        statement: &Statement,
        resumption: &mut Resumption,
    ) -> Result<Flow> {
        use StatementKind::{For, If, Match, Try, While, With};
        let frame = resumption.frame;
        let note = resumption.path.pop();
        if !matches!(
            statement.kind,
            If(..) | Match(..) | While(..) | For(..) | Try(_) | With(..) | StatementKind::Yield(_)
        ) {
            return self.run_block(std::slice::from_ref(statement), frame);
        }
        self.enter_statement(statement)?;
        match &statement.kind {
            If(branches, orelse) => {
                let mut index = note.map_or(0, index_of);
                while note.is_none()
                    && index < branches.len()
                    && !self.is_condition_true(&branches[index].0, frame)?
                {
                    index += 1;
                }
                let body = branches.get(index).map_or(orelse, |branch| &branch.1);
                self.resume_block(Value::Int(index as i64), body, resumption)
            }
            Match(subject, cases) => {
                let index = match note {
                    Some(index) => index_of(index),
                    None => self.matching_case(subject, cases, frame)?,
                };
                let body = cases.get(index).map_or(&[][..], |case| &case.body);
                self.resume_block(Value::Int(index as i64), body, resumption)
            }
            While(_, _, orelse) | For(_, _, _, orelse) if note == Some(LOOP_ELSE) => {
                self.resume_block(LOOP_ELSE, orelse, resumption)
            }
            While(condition, body, orelse) => {
                self.resume_loop(Value::None, body, orelse, resumption, |inner| {
                    inner.advance_while(condition, frame)
                })
            }
            For(target, source, body, orelse) => {
                let items = match note {
                    Some(Value::Object(items)) => items,
                    _ => self.eval(source, frame).and_then(|items| self.create_iterator(items))?,
                };
                self.resume_loop(Value::Object(items), body, orelse, resumption, |inner| {
                    inner.advance_for(target, items, frame)
                })
            }
            Try(statement) => self.resume_try(statement, note, resumption),
            With(manager, target, body) => {
                let (manager, assigned) = if let Some(manager) = note {
                    (manager, Ok(()))
                } else {
                    let manager = self.eval(manager, frame)?;
                    let value = self.enter_context(manager)?;
                    (manager, target.iter().try_for_each(|it| self.assign(it, value, frame)))
                };
                let result = assigned.and_then(|()| self.resume_block(manager, body, resumption));
                resumption.has_cleanup = resumption.paused;
                if resumption.paused { result } else { self.exit_context(manager, result) }
            }
            StatementKind::Yield(statement) => self.resume_yield(statement, note, resumption),
            _ => unreachable!("other statements cannot pause"),
        }
    }

    fn resume_try(
        &mut self,
        statement: &Try,
        note: Option<Value>,
        resumption: &mut Resumption,
    ) -> Result<Flow> {
        let paused = match note.and_then(|note| self.as_object(note)) {
            Some(Object::Tuple(pair)) => Some((index_of(pair[0]), pair[1])),
            _ => None,
        };
        let mut result = match paused {
            None => self.resume_block(Value::None, &statement.body, resumption).inspect(|_| {
                let mut classes = statement.handlers.iter().map(|handler| handler.class.as_ref());
                resumption.has_cleanup = resumption.paused
                    && classes.any(|class| {
                        class.is_none_or(|class| self.may_catch_exit(class, resumption.frame))
                    });
            }),
            Some((part::ELSE | part::FINALLY_THEN_NEXT, _)) => Ok(Flow::Next),
            Some((part::FINALLY_THEN_BREAK, _)) => Ok(Flow::Break),
            Some((part::FINALLY_THEN_CONTINUE, _)) => Ok(Flow::Continue),
            Some((part::FINALLY_THEN_RETURN, value)) => Ok(Flow::Return(value)),
            Some((_, exception)) => self.raise_exception(exception),
        };
        if !matches!(paused, Some((part::FINALLY_THEN_NEXT..=part::FINALLY_THEN_RAISE, _))) {
            result = match result {
                Ok(Flow::Next) => {
                    self.resume_part(part::ELSE, Value::None, &statement.orelse, resumption)
                }
                Err(error) => {
                    let index = paused.map(|(number, _)| number - part::FIRST_EXCEPT);
                    self.resume_handler(error, &statement.handlers, index, resumption)
                }
                jump => jump,
            };
        }
        if resumption.paused {
            resumption.has_cleanup |= !statement.finally.is_empty();
            return result;
        }
        let (number, value) = match &mut result {
            Ok(Flow::Next) => (part::FINALLY_THEN_NEXT, Value::None),
            Ok(Flow::Break) => (part::FINALLY_THEN_BREAK, Value::None),
            Ok(Flow::Continue) => (part::FINALLY_THEN_CONTINUE, Value::None),
            Ok(Flow::Return(value)) => (part::FINALLY_THEN_RETURN, *value),
            Err(error) => match self.make_exception_object(error)? {
                Some(exception) => (part::FINALLY_THEN_RAISE, exception),
                None => return result,
            },
        };
        match self.resume_part(number, value, &statement.finally, resumption)? {
            Flow::Next => result,
            jump => Ok(jump),
        }
    }

    /// Whether `except class` may catch `GeneratorExit`.
    fn may_catch_exit(&mut self, class: &Expression, frame: Handle) -> bool {
        match &class.kind {
            ExpressionKind::Tuple(members) => {
                members.iter().any(|member| self.may_catch_exit(member, frame))
            }
            ExpressionKind::Name(..) | ExpressionKind::Attribute(..) => self
                .eval(class, frame)
                .and_then(|class| {
                    self.is_subclass(library::builtin_definition("GeneratorExit"), class)
                })
                .unwrap_or(true),
            _ => true,
        }
    }

    fn resume_part(
        &mut self,
        number: usize,
        value: Value,
        block: &[Statement],
        resumption: &mut Resumption,
    ) -> Result<Flow> {
        let note = self.add(Object::Tuple(vec![Value::Int(number as i64), value]));
        self.resume_block(note, block, resumption)
    }

    /// Runs the `except` clause that matches `error`. If `index` is set, the generator had paused
    /// in that clause, and resumes there.
    fn resume_handler(
        &mut self,
        mut error: Box<Error>,
        handlers: &[Except],
        mut index: Option<usize>,
        resumption: &mut Resumption,
    ) -> Result<Flow> {
        let Some(exception) = self.make_exception_object(&mut error)? else { return Err(error) };
        if index.is_none() {
            index = self.matching_handler(exception, handlers, resumption.frame)?;
        }
        let Some(index) = index else { return Err(error) };
        self.handling.push(*error);
        let result = self.resume_part(
            part::FIRST_EXCEPT + index,
            exception,
            &handlers[index].body,
            resumption,
        );
        self.handling.pop();
        if !resumption.paused {
            self.unbind_exception(&handlers[index], resumption.frame);
        }
        result
    }

    fn resume_loop(
        &mut self,
        note: Value,
        body: &[Statement],
        orelse: &[Statement],
        resumption: &mut Resumption,
        advance: impl Fn(&mut Self) -> Result<bool>,
    ) -> Result<Flow> {
        while !resumption.path.is_empty() || advance(self)? {
            match self.resume_block(note, body, resumption)? {
                Flow::Break => return Ok(Flow::Next),
                Flow::Return(value) => return Ok(Flow::Return(value)),
                Flow::Next | Flow::Continue => {}
            }
        }
        self.resume_block(LOOP_ELSE, orelse, resumption)
    }

    /// Marks `source` as delegated when a generator pauses in `yield from source`. Python would
    /// close the source together with the generator, so no other code may resume it. Returns
    /// whether closing the source would call a `close` method that is written in Python.
    fn delegate(&mut self, source: Handle) -> bool {
        match self.heap.get_mut(source) {
            Object::Iterator(state @ (Iter::Function(..) | Iter::Generator(..))) => {
                *state = Iter::Delegated(std::mem::replace(state, Iter::Running).into());
                false
            }
            &mut Object::Iterator(Iter::Instance(instance)) => {
                self.lookup_special_method(instance, "close").is_some()
            }
            _ => false,
        }
    }

    /// Runs or resumes a `yield` statement. On resumption, `note` holds the iterator of a
    /// `yield from`, or Python's `None` for a plain `yield`.
    fn resume_yield(
        &mut self,
        statement: &Yield,
        note: Option<Value>,
        resumption: &mut Resumption,
    ) -> Result<Flow> {
        if let Some(Value::Object(source)) = note
            && let Object::Iterator(state) = self.heap.get_mut(source)
            && let Iter::Delegated(inner) = state
        {
            *state = std::mem::replace(inner, Iter::Running);
        }
        if let (Some(source @ Value::Object(_)), Err(exception)) = (note, resumption.sent)
            && self.is_instance(exception, library::builtin_definition("GeneratorExit"))?
        {
            self.call_library("_close", &[source])?;
            return self.raise_exception(exception);
        }
        let (note, step) = match note {
            Some(Value::Object(source)) => {
                (Value::Object(source), self.send(source, resumption.sent)?)
            }
            Some(_) => {
                (Value::None, Break(resumption.sent.or_else(|it| self.raise_exception(it))?))
            }
            None if statement.delegates => {
                let source = self.eval(&statement.value, resumption.frame)?;
                let source = self.create_iterator(source)?;
                (Value::Object(source), self.send(source, Ok(Value::None))?)
            }
            None => (Value::None, Continue(self.eval(&statement.value, resumption.frame)?)),
        };
        match (step, &statement.target) {
            (Continue(value), _) => {
                resumption.has_cleanup =
                    note.as_handle().is_some_and(|source| self.delegate(source));
                resumption.path.push(note);
                resumption.paused = true;
                Ok(Flow::Return(value))
            }
            (Break(value), Some(target)) => {
                self.assign(target, value, resumption.frame).map(|()| Flow::Next)
            }
            (Break(_), None) => Ok(Flow::Next),
        }
    }
}
