//! The parts of a scenario that are written in Python: programs, lists of values, and the arguments
//! of schedule entries. This crate has no Python parser, so the caller passes one to
//! [`ParamTable::new`](crate::params::ParamTable::new). Without one, all these parts are refused.

use crate::InputError;
use bivouac_sim::Value;

/// An optional Python parser. With `None`, every part of a scenario that contains Python is
/// rejected.
pub type Python = Option<&'static dyn PythonParser>;

/// Reads the Python in a scenario. `bivouac_programs::Parser` is the implementation.
pub trait PythonParser: Sync {
    /// Parses the text between the parentheses of a call; `None` unless all arguments are literals.
    fn parse_arguments(&self, text: &str) -> Option<Arguments>;

    /// Whether `text` is a valid value of [`ParamType::Literals`](crate::ParamType::Literals).
    fn is_list(&self, text: &str) -> bool;

    /// Whether `name` has the form of a program's constant, such as `TIMEOUT`.
    fn is_constant_name(&self, name: &str) -> bool;

    /// The values of a list such as `a,b` or `['a', 'b']`; `None` unless all are letters.
    fn parse_letters(&self, list: &str) -> Option<Vec<Value>>;

    /// Normalises the source of a program: removes a byte order mark and converts to Unix line
    /// ends.
    ///
    /// # Errors
    ///
    /// If the text contains a control character. The error is about `key` and points to the first
    /// one.
    fn normalize_source(&self, key: &str, text: &str) -> Result<String, InputError>;

    /// Whether `error` is about an invisible character in a program.
    fn is_invisible_character(&self, error: &InputError) -> bool;
}

/// The arguments of a schedule entry, such as `kind='vote'`.
#[derive(Debug, Default)]
pub struct Arguments {
    /// The arguments as normalised Python text, without the surrounding parentheses.
    pub text: String,
    /// The number of positional arguments.
    pub positional: usize,
    /// The number of keyword arguments.
    pub named: usize,
}
