//! The errors that end the CLI, and its exit codes.

use crate::output::file_error;
use crate::{text_file, texts};
use bivouac::InputError;
use std::io;
use std::path::Path;

/// The exit code if a file cannot be read or written, or the system refuses something else.
const EXIT_SYSTEM: u8 = 1;
/// The exit code if a run's Python program, or a property written in Python, has an error.
pub(crate) const EXIT_PROGRAM: u8 = 1;
/// The exit code if a check finds a violation.
pub(crate) const EXIT_VIOLATED: u8 = 1;
/// The exit code if a scenario or an option is not valid.
pub(crate) const EXIT_INPUT: u8 = 2;
/// The exit code if a run would have too many messages.
pub(crate) const EXIT_COST: u8 = 3;

/// The errors with which a subcommand can fail.
#[derive(Debug, thiserror::Error)]
pub(crate) enum Error {
    /// An argument is wrong. The text says what is allowed.
    #[error("{0}")]
    Usage(String),
    #[error("{}", texts::error_message(.0))]
    Scenario(#[from] InputError),
    #[error(transparent)]
    System(#[from] io::Error),
}

pub(crate) type Result<T, E = Error> = std::result::Result<T, E>;

impl Error {
    /// The error for an input file that [`text_file`] could not read.
    pub(crate) fn unreadable(path: &Path, error: &io::Error) -> Self {
        let named = file_error(path, error);
        if text_file::is_refusal(error) { Self::Usage(named.to_string()) } else { named.into() }
    }

    pub(crate) fn exit_code(&self) -> u8 {
        match self {
            Self::Usage(_) | Self::Scenario(_) => EXIT_INPUT,
            Self::System(_) => EXIT_SYSTEM,
        }
    }
}

/// Whether `error` means that the process reading the output has exited, as `head` does. The CLI
/// does not treat that as a failure.
pub(crate) fn is_closed_pipe(error: &io::Error) -> bool {
    error.kind() == io::ErrorKind::BrokenPipe
}
