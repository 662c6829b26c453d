//! Implements `raise`, `try` and `with`. An interpreter error only gets an exception object when an
//! `except` clause inspects it. Exceeded limits, unsupported features and violations of the host's
//! rules cannot be caught, and pass through `except` and `finally`.

use super::{Evaluator, Flow};
use crate::ast::{Except, Expression, ExpressionKind, Statement, Try};
use crate::error::{Error, Problem, Result, raise};
use crate::heap::Handle;
use crate::library;
use crate::value::Value;

/// The maximum length, in characters, of an exception's message that is reported to the host.
const MESSAGE_MAX: usize = 500;

impl Evaluator<'_> {
    #[allow(clippy::unnecessary_box_returns, reason = "every result has its error in a box")]
    pub(super) fn key_error(&mut self, key: Value) -> Box<Error> {
        let mut error: Box<Error> = Problem::NoKey { key: self.preview(key) }.into();
        error.argument = Some(key);
        error
    }

    pub(super) fn raise_statement(&mut self, parts: &[Expression], frame: Handle) -> Result<()> {
        let parts = self.eval_all(parts, frame)?;
        let Some(&(mut exception)) = parts.first() else {
            return match self.handling.last() {
                Some(error) => Err(error.clone().into()),
                None => raise("RuntimeError", "No active exception to reraise"),
            };
        };
        if self.class(exception).is_some() {
            exception = self.call(exception, &[], &[])?;
        }
        if !self.is_instance(exception, library::builtin_definition("BaseException"))? {
            return raise("TypeError", "exceptions must derive from BaseException");
        }
        if let Some(&cause) = parts.get(1) {
            self.store_attribute(exception, &"__cause__".into(), cause)?;
        }
        self.raise_exception(exception)
    }

    /// Raises the exception object `exception`. The message stays empty until [`Self::finish`],
    /// because `__str__` must not run for an exception that is caught.
    pub(super) fn raise_exception<T>(&self, exception: Value) -> Result<T> {
        let mut error: Box<Error> =
            Problem::Exception { name: self.class_name(exception), message: String::new() }.into();
        error.exception = Some(exception);
        Err(error)
    }

    pub(super) fn try_statement(&mut self, statement: &Try, frame: Handle) -> Result<Flow> {
        let result = match self.run_block(&statement.body, frame) {
            Ok(Flow::Next) => self.run_block(&statement.orelse, frame),
            Err(error) => self.handle(error, &statement.handlers, frame),
            jump => jump,
        };
        if result.as_ref().is_err_and(|error| error.problem.catchable_exception().is_none()) {
            return result;
        }
        match self.run_block(&statement.finally, frame)? {
            Flow::Next => result,
            jump => Ok(jump),
        }
    }

    pub(super) fn with_statement(
        &mut self,
        manager: &Expression,
        target: Option<&Expression>,
        body: &[Statement],
        frame: Handle,
    ) -> Result<Flow> {
        let manager = self.eval(manager, frame)?;
        let value = self.enter_context(manager)?;
        let assigned = target.map_or(Ok(()), |target| self.assign(target, value, frame));
        let result = assigned.and_then(|()| self.run_block(body, frame));
        self.exit_context(manager, result)
    }

    pub(super) fn enter_context(&mut self, manager: Value) -> Result<Value> {
        let entered = match self.lookup_special_method(manager, "__exit__") {
            Some(_) => self.call_special(manager, "__enter__", &[])?,
            None => None,
        };
        entered.map_or_else(|| self.type_error("with", manager), Ok)
    }

    pub(super) fn exit_context(&mut self, manager: Value, body: Result<Flow>) -> Result<Flow> {
        match body {
            Ok(flow) => self.call_special(manager, "__exit__", &[Value::None; 3]).map(|_| flow),
            Err(mut error) => {
                let Some(exception) = self.make_exception_object(&mut error)? else {
                    return Err(error);
                };
                let arguments = [self.type_of(exception)?, exception, Value::None];
                let handled = self.call_special(manager, "__exit__", &arguments)?;
                if self.is_truthy(handled.unwrap_or(Value::None))? {
                    Ok(Flow::Next)
                } else {
                    Err(error)
                }
            }
        }
    }

    fn handle(
        &mut self,
        mut error: Box<Error>,
        handlers: &[Except],
        frame: Handle,
    ) -> Result<Flow> {
        let Some(exception) = self.make_exception_object(&mut error)? else { return Err(error) };
        let Some(index) = self.matching_handler(exception, handlers, frame)? else {
            return Err(error);
        };
        self.handling.push(*error);
        let result = self.run_block(&handlers[index].body, frame);
        self.handling.pop();
        self.unbind_exception(&handlers[index], frame);
        result
    }

    /// Finds the first `except` clause that matches `exception`, binds the variable after its `as`,
    /// and returns the clause's index.
    pub(super) fn matching_handler(
        &mut self,
        exception: Value,
        handlers: &[Except],
        frame: Handle,
    ) -> Result<Option<usize>> {
        for (index, Except { class, target, .. }) in handlers.iter().enumerate() {
            if let Some(class) = class {
                self.spend(1)?;
                let class = self.eval(class, frame)?;
                if !self.is_instance(exception, class)? {
                    continue;
                }
            }
            if let Some(target) = target {
                self.assign(target, exception, frame)?;
            }
            return Ok(Some(index));
        }
        Ok(None)
    }

    pub(super) fn unbind_exception(&mut self, handler: &Except, frame: Handle) {
        if let Some(Expression { kind: ExpressionKind::Name(_, binding), .. }) = &handler.target {
            *self.variable_slot(*binding, frame) = None;
        }
    }

    /// The exception object of an error; `None` if the error cannot be caught.
    pub(super) fn make_exception_object(&mut self, error: &mut Error) -> Result<Option<Value>> {
        if error.exception.is_none()
            && let Some((class, message)) = error.problem.catchable_exception()
        {
            let argument = match error.argument {
                None if !message.is_empty() => Some(self.new_str(message)?),
                argument => argument,
            };
            error.exception = Some(self.call_library(class, argument.as_slice())?);
        }
        Ok(error.exception)
    }

    /// Catches an exception of the built-in class named `class`, and returns `None` in its place.
    /// Other errors propagate.
    pub(super) fn suppress<T>(&mut self, class: &str, result: Result<T>) -> Result<Option<T>> {
        result.map(Some).or_else(|mut error| match self.make_exception_object(&mut error)? {
            Some(exception)
                if self.is_instance(exception, library::builtin_definition(class))? =>
            {
                Ok(None)
            }
            _ => Err(error),
        })
    }

    /// Ends a call from the host: adds the message and the last traceback entry to an uncaught
    /// error, and flushes any unfinished line of output.
    pub(crate) fn finish<T>(&mut self, mut result: Result<T>) -> Result<T> {
        if let Err(error) = &mut result {
            error.add_traceback_entry("<module>");
            if let (Some(exception), Problem::Exception { message, .. }) =
                (error.exception.take(), &mut error.problem)
            {
                *message =
                    self.str(exception).unwrap_or_default().chars().take(MESSAGE_MAX).collect();
            }
        }
        if !self.output.is_empty() {
            self.host.print(&std::mem::take(&mut self.output))?;
        }
        result
    }
}
