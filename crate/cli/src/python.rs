//! What the CLI does differently when the Python package calls it.

use crate::error::{Error, Result};
use crate::text_file::{self, FILE_MAX};
use std::ffi::OsString;
use std::io::{self, Write};
use std::path::Path;
use std::sync::atomic::{AtomicBool, Ordering::Relaxed};

static IS_FROM_PYTHON: AtomicBool = AtomicBool::new(false);

/// Whether the output goes to the Python package, instead of a person or a spreadsheet.
pub(crate) fn is_from_python() -> bool {
    IS_FROM_PYTHON.load(Relaxed)
}

/// Returns the real arguments for the command line `words`. The Python package passes only
/// `--from-python`, and writes its arguments to standard input as a JSON list, because a scenario
/// can be longer than a command line.
pub(crate) fn real_arguments(mut words: Vec<OsString>) -> io::Result<Vec<OsString>> {
    if words.len() == 2 && words.pop_if(|word| word == "--from-python").is_some() {
        IS_FROM_PYTHON.store(true, Relaxed);
        let arguments: Vec<String> = serde_json::from_reader(io::stdin().lock())?;
        words.extend(arguments.into_iter().map(OsString::from));
    }
    Ok(words)
}

/// Prints a text file as UTF-8, so that the package reads files exactly as the CLI does.
pub(crate) fn print_text(path: &Path) -> Result<u8> {
    let text = text_file::read(path, FILE_MAX).map_err(|error| Error::unreadable(path, &error))?;
    io::stdout().write_all(text.as_bytes())?;
    Ok(0)
}
