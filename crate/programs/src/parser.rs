//! Connects the interpreter to the scenario parser: parses the Python parts of a scenario, and
//! converts the interpreter's errors into input errors.

use crate::value_table::{SHUFFLED_KEYWORD, parse_letters, parse_list};
use bivouac_interpreter::{Arguments, Error, Location, Problem, is_constant_name, source_text};
use bivouac_scenario::python::{self, PythonParser};
use bivouac_scenario::{Allowed, Extension, InputError, Reason};
use bivouac_sim::Value;

/// The parser for a [`Registry`](bivouac_protocol::Registry) whose scenarios may contain Python.
#[derive(Debug)]
pub struct Parser;

impl PythonParser for Parser {
    fn parse_arguments(&self, text: &str) -> Option<python::Arguments> {
        let all = Arguments::parse(text)?;
        let text = all.to_string();
        Some(python::Arguments { text, positional: all.values.len(), named: all.named.len() })
    }

    fn is_list(&self, text: &str) -> bool {
        ["", SHUFFLED_KEYWORD].contains(&text) || parse_list(text).is_some()
    }

    fn is_constant_name(&self, name: &str) -> bool {
        is_constant_name(name)
    }

    fn parse_letters(&self, list: &str) -> Option<Vec<Value>> {
        parse_letters(&parse_list(list)?)
    }

    fn normalize_source(&self, key: &str, text: &str) -> Result<String, InputError> {
        let source = source_text(text);
        for (line, characters) in (1..).zip(source.lines().map(str::chars)) {
            if let Some((column, found)) =
                (1..).zip(characters).find(|&(_, c)| c.is_control() && c != '\t')
            {
                let problem = Problem::Unexpected { found: format!("U+{:04X}", u32::from(found)) };
                return Err(program_error(
                    key,
                    text,
                    Error::new(Location { line, column }, problem),
                ));
            }
        }
        Ok(source)
    }

    fn is_invisible_character(&self, error: &InputError) -> bool {
        matches!(problem_of(error), Some(Problem::Lookalike { like, .. }) if like == "invisible")
    }
}

/// Converts an interpreter `error` in the program `text` into an input error about `key`, quoting
/// the offending line.
pub(crate) fn program_error(key: &str, text: &str, error: Error) -> InputError {
    let Error { location: Location { line, column }, problem, traceback, .. } = error;
    let allowed = Allowed::ProgramError {
        line,
        column,
        exception: problem.exception_name().map(String::from),
        problem: Extension::new(problem),
        traceback: Extension::new(traceback),
    };
    let quoted = text.lines().nth(line.saturating_sub(1) as usize).unwrap_or_default();
    InputError::new(Reason::ProgramError, key, quoted.trim(), allowed)
}

/// The interpreter's description of the problem, if `error` is an error in a Python program.
pub fn problem_of(error: &InputError) -> Option<&Problem> {
    let Allowed::ProgramError { problem, .. } = &error.allowed else { return None };
    problem.get()
}
