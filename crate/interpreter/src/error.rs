//! What can be wrong with a program, as codes with parameters. Their translations are in
//! `crate/cli/translations`.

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
    /// Where it is. An error in the library is where the program calls the library.
    pub location: Location,
    /// What it is.
    pub problem: Problem,
    /// The calls that led to it, the most recent last. Of many, only the last ones are kept.
    pub traceback: Vec<TracebackEntry>,
    /// The line in the function that it is leaving, or 0.
    line: u32,
    /// The exception object, once there is one.
    pub(crate) exception: Option<Value>,
    /// The argument for the exception object, if that is not a message.
    pub(crate) argument: Option<Value>,
}

/// A call that was running at an error.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct TracebackEntry {
    /// The name of the function.
    pub function: String,
    /// The line that it was running.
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

    /// Notes that the error ends a call of this function.
    pub(crate) fn unwind(&mut self, function: &str) {
        let line = std::mem::take(&mut self.line);
        if line > 0 && self.traceback.len() < TRACEBACK_MAX {
            self.traceback.insert(0, TracebackEntry { function: function.into(), line });
        }
    }
}

/// What is wrong.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(tag = "type", rename_all = "snake_case")]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub enum Problem {
    /// Something else belongs here.
    Expected {
        /// What belongs here.
        wanted: &'static str,
        /// What stands here.
        found: String,
    },
    /// A name belongs here.
    NeedsName {
        /// What stands here.
        found: String,
    },
    /// A value belongs here.
    NeedsValue {
        /// What stands here.
        found: String,
    },
    /// Nothing can begin with this.
    Unexpected {
        /// What stands here.
        found: String,
    },
    /// A character that word processors and web pages put in place of one of Python.
    Lookalike {
        /// Its code point, such as `U+00A0`.
        code: String,
        /// What it looks like: `space`, `quote`, `minus`, or `invisible` if it has no width.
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
    /// Python has it, but this subset does not.
    Unsupported {
        /// What it is.
        feature: String,
    },
    /// Only a name, a field or an entry can get a value.
    NotAssignable,
    /// It belongs into a loop.
    OutsideLoop {
        /// The word.
        word: &'static str,
    },
    /// It belongs into a function.
    OutsideFunction {
        /// The word.
        word: &'static str,
    },
    /// Expressions, blocks or calls are nested too deeply.
    TooDeep,
    /// Nothing has this name.
    UnknownName {
        /// The name.
        name: String,
    },
    /// Nothing has this name, but something has a similar one.
    SimilarName {
        /// The name.
        name: String,
        /// The similar one.
        nearest: String,
    },
    /// The variable has no value yet.
    NoValue {
        /// Its name.
        name: String,
    },
    /// The operation does not exist for these types.
    Operation {
        /// Its sign.
        sign: &'static str,
        /// The left type.
        left: String,
        /// The right type.
        right: String,
    },
    /// The function or operation does not take this.
    Type {
        /// Its name.
        function: String,
        /// The type that it got.
        found: String,
    },
    /// The value cannot be called.
    NotCallable {
        /// Its type.
        found: String,
    },
    /// The value has no such field or method.
    NoAttribute {
        /// Its type.
        of: String,
        /// The name.
        name: String,
    },
    /// A value that can change cannot be a key or an element of a set.
    NotAKey {
        /// Its type.
        found: String,
    },
    /// The dictionary has no such key.
    NoKey {
        /// The key.
        key: String,
    },
    /// The list, tuple or text has no such index.
    NoIndex {
        /// The index.
        index: String,
        /// The length.
        length: String,
    },
    /// The list does not contain it.
    NotFound {
        /// What was looked for.
        value: String,
    },
    /// The function needs another argument.
    MissingArgument {
        /// The function.
        function: String,
        /// The argument.
        name: String,
    },
    /// The function takes fewer arguments.
    ManyArguments {
        /// The function.
        function: String,
        /// How many it takes.
        most: usize,
    },
    /// The function has no argument of this name, or has it already.
    WrongArgument {
        /// The function.
        function: String,
        /// The argument.
        name: String,
    },
    /// There are more or fewer names than values.
    Unpack {
        /// How many names.
        names: usize,
        /// How many values.
        values: usize,
    },
    /// Division by 0.
    Division,
    /// The text is not a number.
    NotANumber {
        /// The text.
        text: String,
    },
    /// The function needs at least one value.
    Empty {
        /// The function.
        function: String,
    },
    /// The number or the text is too large.
    TooLarge,
    /// One call by the host takes too many steps.
    TooManySteps {
        /// The limit.
        most: u32,
    },
    /// The node keeps too many values.
    TooMuchMemory {
        /// The limit.
        megabytes: u32,
    },
    /// An object gets too many attributes.
    TooManyAttributes {
        /// The limit.
        most: u32,
    },
    /// An exception that no other variant describes, such as one from `raise`.
    Exception {
        /// The name of its class.
        name: String,
        /// What `str` returns for it.
        message: String,
    },
    /// The library has no such module.
    UnknownModule {
        /// The name.
        name: String,
        /// The modules that it has.
        known: String,
    },
    /// A module of the library does not have this name.
    UnknownExport {
        /// The module.
        module: &'static str,
        /// The name.
        name: String,
        /// The names that it has.
        known: String,
    },
    /// A `case` matches everything, but is not the last one.
    IrrefutablePattern,
    /// `is` cannot compare numbers, strings or tuples.
    Identity,
    /// A dictionary or set has changed while a loop goes through it.
    Changed,
    /// An `assert` does not hold.
    Assertion {
        /// What it says.
        message: String,
        /// `message`, or `bare` if it says nothing. It selects the sentence.
        form: &'static str,
    },
    /// The node has no such field or method.
    NoNodeAttribute {
        /// The name.
        name: String,
        /// Its methods.
        known: String,
    },
    /// The value has no such field or method, but one with a similar name.
    SimilarAttribute {
        /// Its type.
        of: String,
        /// The name.
        name: String,
        /// The similar one.
        nearest: String,
    },
    /// A program cannot change this attribute of the node.
    ReadOnly {
        /// The name.
        name: String,
    },
    /// A function stands where its result was meant.
    NotCalled {
        /// The name.
        name: String,
    },
    /// A statement only compares with `==`.
    UnusedComparison,
    /// A handler is not defined exactly once, by a `def` at the top level.
    HandlerPlace {
        /// The handler with its parameters.
        wanted: String,
    },
    /// A handler has too few or too many parameters.
    HandlerParameters {
        /// The handler with its parameters.
        wanted: String,
    },
    /// A handler is a generator function, so its body would never run.
    HandlerYields {
        /// The handler with its parameters.
        wanted: String,
    },
    /// Nobody calls this function, and a handler has a similar name.
    SimilarHandler {
        /// The name.
        name: String,
        /// The similar one.
        nearest: String,
    },
    /// Nobody calls this function, and it has the parameters of a handler.
    UnknownHandler {
        /// The name.
        name: String,
        /// The handlers.
        known: String,
    },
    /// A property is defined twice, indented or assigned, so it would not be judged.
    PropertyPlace {
        /// Its name.
        name: String,
    },
    /// A property cannot be called with one argument.
    PropertyParameters {
        /// Its name.
        name: String,
    },
    /// Nobody calls this function, and its name is nearly that of a property.
    SimilarProperty {
        /// The name.
        name: String,
        /// The name that would be judged.
        nearest: String,
    },
    /// A property returns neither `True` nor `False`.
    PropertyResult {
        /// Its name.
        name: String,
        /// What it returns.
        found: String,
    },
    /// A property reads a field of a node that cannot be copied.
    NotCopyable {
        /// The field.
        name: String,
    },
    /// A property reads a global variable or a class attribute that a handler has changed.
    ChangedByHandler {
        /// The variable, or the class and its attribute.
        name: String,
    },
    /// A property compares objects by their identity, which a copy does not keep.
    CopyIdentity {
        /// Their type.
        found: String,
    },
    /// The scenario forbids something.
    NeedsModel {
        /// What the program uses.
        feature: &'static str,
        /// The setting that allows it.
        needs: &'static str,
    },
    /// The function `show` calls a method of the node.
    ShowActs {
        /// The method.
        name: String,
    },
    /// The function `show` returns no dictionary.
    ShowResult {
        /// The type of what it returns.
        found: String,
    },
    /// A timer is set, but there is no handler for it.
    NoTimerHandler,
    /// A field of the node must outlast the program, but cannot be copied.
    NotStorable {
        /// The field.
        name: String,
    },
    /// All nodes together take too many steps.
    RunSteps {
        /// The limit.
        millions: u32,
    },
    /// All nodes and their messages need too much memory.
    RunMemory {
        /// The limit.
        megabytes: u32,
    },
    /// `me.reply` has got something that no client has requested.
    NotACommand {
        /// What it has got.
        found: String,
    },
    /// The function `apply` beside the properties has returned no pair.
    ApplyResult {
        /// What it has returned.
        found: String,
    },
    /// A function `measure_…` has returned neither a whole number from 0 nor `None`.
    MeasureResult {
        /// The name of the function.
        name: String,
        /// What it has returned.
        found: String,
    },
    /// No message can go to this node.
    NotANode {
        /// What was given.
        found: String,
        /// The greatest id.
        most: u32,
    },
    /// A value has the wrong type, or is too long.
    ValueType {
        /// What was given.
        found: String,
        /// The most characters.
        most: u32,
    },
    /// A run has too many different values.
    TooManyValues {
        /// The limit.
        most: u32,
    },
    /// The signature is forged.
    NotSigned {
        /// The value.
        value: String,
        /// The alleged signers.
        signers: String,
    },
    /// A node cannot change its decision.
    Decided {
        /// Its decision.
        before: String,
        /// The new value.
        now: String,
    },
    /// A number outside its range.
    Range {
        /// What it is for.
        name: String,
        /// The least.
        least: u32,
        /// The greatest.
        most: u32,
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
            _ => self.catchable()?.0,
        })
    }

    /// The class and the message of the exception that `except` sees; `None` if it cannot be
    /// caught.
    pub(crate) fn catchable(&self) -> Option<(&str, String)> {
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
            Self::ManyArguments { function, most } => {
                type_error(format!("{function}() takes at most {most} arguments"))
            }
            Self::WrongArgument { function, name } => {
                type_error(format!("{function}() got an unexpected keyword argument '{name}'"))
            }
            _ => return None,
        })
    }
}

/// A result whose error says where it happened.
pub(crate) type Result<T, E = Box<Error>> = std::result::Result<T, E>;

impl From<Problem> for Box<Error> {
    /// An error whose location is not known yet.
    #[cold]
    fn from(problem: Problem) -> Self {
        Box::new(Error::new(Location::default(), problem))
    }
}

/// Gives an error its location, unless it has one.
pub(crate) trait At {
    /// The result, with `location` in its error if that has none.
    #[must_use]
    fn at(self, location: Location) -> Self;
}

impl<T> At for Result<T> {
    #[inline]
    fn at(self, location: Location) -> Self {
        self.map_err(|error| located(error, location))
    }
}

#[cold]
#[inline(never)]
fn located(mut error: Box<Error>, location: Location) -> Box<Error> {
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

/// A feature that is missing.
pub(crate) fn unsupported(feature: &str) -> Problem {
    Problem::Unsupported { feature: feature.into() }
}

/// Raises an exception of a built-in class.
pub(crate) fn raise<T>(class: &str, message: &str) -> Result<T> {
    Err(Problem::Exception { name: class.into(), message: message.into() }.into())
}
