//! What can be wrong with a program, as codes with parameters. Their translations are in
//! `crate/core/translations`.

use crate::value::Value;
use serde::Serialize;

/// A location in the text of a program. Lines and columns begin at 1.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Location {
    /// The line.
    pub line: u32,
    /// The column, in characters.
    pub column: u32,
}

/// An error in a program.
#[derive(Clone, Debug, PartialEq)]
pub struct Error {
    /// Where the error occurred. For an error inside the standard library, this is where the
    /// program calls the library.
    pub location: Location,
    /// The kind of error, with its details.
    pub problem: Problem,
    /// The calls that led to the error, the most recent last. Only the innermost `TRACEBACK_MAX`
    /// calls are kept.
    pub traceback: Vec<TracebackEntry>,
    /// The current line in the function that the error is propagating out of, or 0 if it is not set
    /// yet.
    line: u32,
    /// The Python exception object. For the interpreter's own errors, it is created only when the
    /// program handles the error.
    pub(crate) exception: Option<Value>,
    /// The argument for the exception's constructor, such as the key of a `KeyError`. If `None`,
    /// the message is used.
    pub(crate) argument: Option<Value>,
}

/// One frame of a traceback: a call that was in progress when the error occurred.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct TracebackEntry {
    /// The name of the function.
    pub function: String,
    /// The line that the function was executing.
    pub line: u32,
}

const TRACEBACK_MAX: usize = 10;

impl Error {
    /// An error without a traceback.
    pub fn new(location: Location, problem: Problem) -> Self {
        Self {
            location,
            problem,
            traceback: Vec::new(),
            line: location.line,
            exception: None,
            argument: None,
        }
    }

    /// Adds a traceback entry, because the error propagates out of `function`.
    pub(crate) fn add_traceback_entry(&mut self, function: &str) {
        let line = std::mem::take(&mut self.line);
        if line > 0 && self.traceback.len() < TRACEBACK_MAX {
            self.traceback.insert(0, TracebackEntry { function: function.into(), line });
        }
    }
}

/// The kind of error in a Python program. Each variant has a translation, and its fields are the
/// parameters.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(tag = "type", rename_all = "snake_case")]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub enum Problem {
    /// A syntax error: the parser expected a particular token and found another.
    Expected {
        /// The token that was expected.
        wanted: &'static str,
        /// The source text that was found instead.
        found: String,
    },
    /// A syntax error: the parser expected a name.
    NeedsName {
        /// The source text that was found instead of a name.
        found: String,
    },
    /// A syntax error: the parser expected an expression.
    NeedsValue {
        /// The source text that was found instead of an expression.
        found: String,
    },
    /// A syntax error: a character or token that cannot appear here.
    Unexpected {
        /// The unexpected character or token.
        found: String,
    },
    /// A character that looks like Python syntax but is not, such as a curly quote from a word
    /// processor.
    Lookalike {
        /// The character's code point, such as `U+00A0`.
        code: String,
        /// What the character looks like: `space`, `quote`, `minus`, or `invisible` if it has no
        /// width.
        like: String,
    },
    /// The line is indented differently from those above it.
    Indentation,
    /// A line that ends with a colon needs indented lines below it.
    NoBlock,
    /// The meaning of the indentation depends on the width of a tab.
    Tab,
    /// A string without a closing quote.
    OpenText,
    /// The program uses a Python feature that this interpreter does not support.
    Unsupported {
        /// The name of the unsupported feature.
        feature: String,
    },
    /// The target of an assignment is not a name, an attribute or a subscript.
    NotAssignable,
    /// A statement such as `break` or `continue` is used outside a loop.
    OutsideLoop {
        /// The misplaced keyword.
        word: &'static str,
    },
    /// A statement such as `return` is used outside a function.
    OutsideFunction {
        /// The misplaced keyword.
        word: &'static str,
    },
    /// Expressions, blocks or calls are nested too deeply.
    TooDeep,
    /// The program uses a name that is not defined.
    UnknownName {
        /// The undefined name.
        name: String,
    },
    /// The program uses a name that is not defined, but a similar name is.
    SimilarName {
        /// The undefined name.
        name: String,
        /// The similar name that was probably meant.
        nearest: String,
    },
    /// A variable is read before it has been assigned.
    NoValue {
        /// The name of the variable.
        name: String,
    },
    /// A binary operator does not support the types of its operands.
    Operation {
        /// The operator, such as `+`.
        sign: &'static str,
        /// The type of the left operand.
        left: String,
        /// The type of the right operand.
        right: String,
    },
    /// A function or operation got an argument of the wrong type.
    Type {
        /// The name of the function or operation.
        function: String,
        /// The type of the argument.
        found: String,
    },
    /// The value cannot be called.
    NotCallable {
        /// The type of the value that was called.
        found: String,
    },
    /// The value has no such field or method.
    NoAttribute {
        /// The type of the value.
        of: String,
        /// The name of the missing attribute.
        name: String,
    },
    /// A mutable value is used as a dictionary key or as a set element.
    NotAKey {
        /// The type of the unhashable value.
        found: String,
    },
    /// The dictionary has no such key.
    NoKey {
        /// The missing key.
        key: String,
    },
    /// The list, tuple or text has no such index.
    NoIndex {
        /// The index that is out of range.
        index: String,
        /// The length of the sequence.
        length: String,
    },
    /// A value that was searched for is not in the list.
    NotFound {
        /// The value that was searched for.
        value: String,
    },
    /// A call lacks a required argument.
    MissingArgument {
        /// The name of the function that was called.
        function: String,
        /// The name of the missing argument.
        name: String,
    },
    /// A call has too many arguments.
    ManyArguments {
        /// The name of the function that was called.
        function: String,
        /// The maximum number of arguments that the function takes.
        max: usize,
    },
    /// A call has a keyword argument that the function does not take, or that was already given.
    WrongArgument {
        /// The name of the function that was called.
        function: String,
        /// The name of the offending argument.
        name: String,
    },
    /// An unpacking assignment has a different number of targets and values.
    Unpack {
        /// The number of targets.
        names: usize,
        /// The number of values.
        values: usize,
    },
    /// Division by 0.
    Division,
    /// A string cannot be converted to a number.
    NotANumber {
        /// The string that is not a number.
        text: String,
    },
    /// A function such as `min` got an empty collection.
    Empty {
        /// The name of the function.
        function: String,
    },
    /// The number or the text is too large.
    TooLarge,
    /// A single call by the host, such as one handler, takes too many steps.
    TooManySteps {
        /// The maximum number of steps per call.
        max: u32,
    },
    /// A node keeps too much data between calls.
    TooMuchMemory {
        /// The memory limit per node, in megabytes.
        megabytes: u32,
    },
    /// An object gets too many attributes.
    TooManyAttributes {
        /// The maximum number of attributes.
        max: u32,
    },
    /// An exception that no other variant describes, such as one from `raise`.
    Exception {
        /// The name of the exception's class.
        name: String,
        /// The exception's message, as `str` returns it.
        message: String,
    },
    /// The program imports a module that the standard library here does not have.
    UnknownModule {
        /// The name of the unknown module.
        name: String,
        /// The names of the available modules.
        known: String,
    },
    /// The program uses a name that a module of the library does not have.
    UnknownExport {
        /// The name of the module.
        module: &'static str,
        /// The name that the module does not have.
        name: String,
        /// The names that the module does have.
        known: String,
    },
    /// A `case` matches everything, but is not the last one.
    IrrefutablePattern,
    /// `is` cannot compare numbers, strings or tuples.
    Identity,
    /// A dictionary or set was changed while a loop iterated over it.
    Changed,
    /// An `assert` does not hold.
    Assertion {
        /// The message of the `assert`.
        message: String,
        /// Selects the translation: `message`, or `bare` if the `assert` has no message.
        form: &'static str,
    },
    /// The node `me` has no such field or method.
    NoNodeAttribute {
        /// The name of the missing attribute.
        name: String,
        /// The names of the node's methods.
        known: String,
    },
    /// The value has no such field or method, but one with a similar name.
    SimilarAttribute {
        /// The type of the value.
        of: String,
        /// The name of the missing attribute.
        name: String,
        /// The similar name that was probably meant.
        nearest: String,
    },
    /// A program cannot change this attribute of the node.
    ReadOnly {
        /// The name of the read-only attribute.
        name: String,
    },
    /// A function is used without calling it, where its result was probably meant.
    NotCalled {
        /// The name of the function.
        name: String,
    },
    /// A statement consists only of a comparison with `==`, where an assignment was probably meant.
    UnusedComparison,
    /// A handler is not defined exactly once, by a `def` at the top level.
    HandlerPlace {
        /// The expected signature, such as `receive(me, message)`.
        wanted: String,
    },
    /// A handler has too few or too many parameters.
    HandlerParameters {
        /// The expected signature, such as `receive(me, message)`.
        wanted: String,
    },
    /// A handler is a generator function, so its body would never run.
    HandlerYields {
        /// The handler's signature, such as `receive(me, message)`.
        wanted: String,
    },
    /// A function is never called and its name resembles a handler's, so it is probably misspelt.
    SimilarHandler {
        /// The name of the function.
        name: String,
        /// The handler that was probably meant.
        nearest: String,
    },
    /// A function is never called and has the parameters of a handler, so it was probably meant as
    /// one.
    UnknownHandler {
        /// The name of the function.
        name: String,
        /// The signatures of the valid handlers.
        known: String,
    },
    /// A property is defined twice, in a nested block or by assignment, so it would not be checked.
    PropertyPlace {
        /// The name of the property.
        name: String,
    },
    /// A property cannot be called with one argument.
    PropertyParameters {
        /// The name of the property.
        name: String,
    },
    /// A function is never called and its name resembles a property's, so it is probably misspelt.
    SimilarProperty {
        /// The name of the function.
        name: String,
        /// The name under which the function would be checked as a property.
        nearest: String,
    },
    /// A property returns neither `True` nor `False`.
    PropertyResult {
        /// The name of the property.
        name: String,
        /// The value that the property returned.
        found: String,
    },
    /// A property reads a field of a node that cannot be copied.
    NotCopyable {
        /// The name of the field.
        name: String,
    },
    /// A property reads a global variable or a class attribute that a handler has changed.
    ChangedByHandler {
        /// The variable, or the class and its attribute.
        name: String,
    },
    /// A property compares objects by their identity, which a copy does not keep.
    CopyIdentity {
        /// The type of the compared objects.
        found: String,
    },
    /// The program uses a feature that the scenario forbids.
    NeedsModel {
        /// The feature that the program uses, such as `me.sign`.
        feature: &'static str,
        /// The setting that would allow the feature, such as `signatures=on`.
        needs: &'static str,
    },
    /// The function `show` calls a method of the node.
    ShowActs {
        /// The name of the method that `show` called.
        name: String,
    },
    /// The function `show` returns no dictionary.
    ShowResult {
        /// The type of the value that `show` returned.
        found: String,
    },
    /// The program sets a timer, but defines no `wake` handler.
    NoTimerHandler,
    /// A field of the node that must survive a crash, such as `me.disk`, cannot be copied.
    NotStorable {
        /// The name of the field.
        name: String,
    },
    /// All nodes together take too many steps.
    RunSteps {
        /// The run's limit on steps, in millions.
        millions: u32,
    },
    /// All nodes and their messages need too much memory.
    RunMemory {
        /// The run's memory limit, in megabytes.
        megabytes: u32,
    },
    /// `me.reply` was called with something that is not a command of a client.
    NotACommand {
        /// The argument that was passed to `me.reply`.
        found: String,
    },
    /// The specification function `apply` did not return a pair of state and result.
    ApplyResult {
        /// The value that `apply` returned.
        found: String,
    },
    /// A function `measure_…` has returned neither a whole number from 0 nor `None`.
    MeasureResult {
        /// The name of the function.
        name: String,
        /// The value that the function returned.
        found: String,
    },
    /// The receiver of a message is not the id of a node that the sender can reach.
    NotANode {
        /// The receiver that the program gave.
        found: String,
        /// The largest valid node id.
        max: u32,
    },
    /// A value that a node holds, decides or signs has an unsupported type, or is too long.
    ValueType {
        /// The value that the program gave.
        found: String,
        /// The maximum length of a value, in characters.
        max: u32,
    },
    /// A run has too many different values.
    TooManyValues {
        /// The maximum number of different values.
        max: u32,
    },
    /// The signature is forged.
    NotSigned {
        /// The value that is claimed to be signed.
        value: String,
        /// The alleged signers.
        signers: String,
    },
    /// A node cannot change its decision.
    Decided {
        /// The value that the node decided first.
        before: String,
        /// The different value that it now tries to decide.
        now: String,
    },
    /// A number outside its range.
    Range {
        /// The name of the function or argument that the number is for.
        name: String,
        /// The smallest allowed value.
        min: u32,
        /// The largest allowed value.
        max: u32,
    },
}

impl Problem {
    /// The name of the exception in Python; `None` for limits and rules that Python does not have.
    pub fn exception_name(&self) -> Option<&str> {
        Some(match self {
            Self::Expected { .. }
            | Self::NeedsName { .. }
            | Self::NeedsValue { .. }
            | Self::Unexpected { .. }
            | Self::Lookalike { .. }
            | Self::OpenText
            | Self::NotAssignable
            | Self::OutsideLoop { .. }
            | Self::OutsideFunction { .. }
            | Self::IrrefutablePattern => "SyntaxError",
            Self::Indentation | Self::NoBlock => "IndentationError",
            Self::Tab => "TabError",
            Self::TooDeep => "RecursionError",
            Self::Changed => "RuntimeError",
            Self::UnknownName { .. } | Self::SimilarName { .. } => "NameError",
            _ => self.catchable_exception()?.0,
        })
    }

    /// The class and the message of the exception that `except` sees; `None` if it cannot be
    /// caught.
    pub(crate) fn catchable_exception(&self) -> Option<(&str, String)> {
        let type_error = |message| ("TypeError", message);
        Some(match self {
            Self::Exception { name, message } => (name, message.clone()),
            Self::Assertion { message, .. } => ("AssertionError", message.clone()),
            Self::NoValue { name } => ("UnboundLocalError", format!("'{name}' has no value")),
            Self::NoKey { key } => ("KeyError", key.clone()),
            Self::NoIndex { .. } => ("IndexError", "list index out of range".into()),
            Self::Division => ("ZeroDivisionError", "division by zero".into()),
            Self::NoAttribute { of, name } | Self::SimilarAttribute { of, name, .. } => {
                ("AttributeError", format!("'{of}' object has no attribute '{name}'"))
            }
            Self::NoNodeAttribute { name, .. } => {
                ("AttributeError", format!("'me' has no attribute '{name}'"))
            }
            Self::NotFound { value } => ("ValueError", format!("{value} is not in list")),
            Self::NotANumber { text } => {
                ("ValueError", format!("invalid literal for int() with base 10: '{text}'"))
            }
            Self::Empty { function } => {
                ("ValueError", format!("{function}() arg is an empty sequence"))
            }
            Self::Unpack { names, values } if values > names => {
                ("ValueError", format!("too many values to unpack (expected {names})"))
            }
            Self::Unpack { names, values } => (
                "ValueError",
                format!("not enough values to unpack (expected {names}, got {values})"),
            ),
            Self::Operation { sign: sign @ ("<" | "<=" | ">" | ">="), left, right } => type_error(
                format!("'{sign}' not supported between instances of '{left}' and '{right}'"),
            ),
            Self::Operation { sign, left, right } => type_error(format!(
                "unsupported operand type(s) for {sign}: '{left}' and '{right}'"
            )),
            Self::Type { function, found } => {
                type_error(format!("bad type for {function}: '{found}'"))
            }
            Self::NotCallable { found } => type_error(format!("'{found}' object is not callable")),
            Self::NotAKey { found } => type_error(format!("unhashable type: '{found}'")),
            Self::MissingArgument { function, name } => {
                type_error(format!("{function}() missing required argument: '{name}'"))
            }
            Self::ManyArguments { function, max } => {
                type_error(format!("{function}() takes at most {max} arguments"))
            }
            Self::WrongArgument { function, name } => {
                type_error(format!("{function}() got an unexpected keyword argument '{name}'"))
            }
            _ => return None,
        })
    }
}

/// A result whose error carries its location in the program.
pub(crate) type Result<T, E = Box<Error>> = std::result::Result<T, E>;

impl From<Problem> for Box<Error> {
    /// An error whose location is not known yet.
    #[cold]
    fn from(problem: Problem) -> Self {
        Box::new(Error::new(Location::default(), problem))
    }
}

/// Attaches a location to an error that does not have one yet.
pub(crate) trait At {
    /// Sets the location of the error, if this is an error without one.
    #[must_use]
    fn with_default_location(self, location: Location) -> Self;
}

impl<T> At for Result<T> {
    #[inline]
    fn with_default_location(self, location: Location) -> Self {
        self.map_err(|error| located_error(error, location))
    }
}

#[cold]
#[inline(never)]
fn located_error(mut error: Box<Error>, location: Location) -> Box<Error> {
    if error.line == 0 {
        error.line = location.line;
        if error.location.line == 0 {
            error.location = location;
        }
    }
    error
}

/// An error at a location.
pub(crate) fn error<T>(location: Location, problem: Problem) -> Result<T> {
    Err(Box::new(Error::new(location, problem)))
}

/// The problem that the program uses the unsupported `feature`.
pub(crate) fn unsupported(feature: &str) -> Problem {
    Problem::Unsupported { feature: feature.into() }
}

/// Raises an exception of a built-in class.
pub(crate) fn raise<T>(class: &str, message: &str) -> Result<T> {
    Err(Problem::Exception { name: class.into(), message: message.into() }.into())
}
