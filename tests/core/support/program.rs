//! Scenarios of programs that readers write.

use std::fmt::Write;
use std::fs;
use std::path::PathBuf;

/// Where a file of the repository is.
pub(crate) fn path(name: &str) -> PathBuf {
    PathBuf::from(env!("CARGO_MANIFEST_DIR")).join(name)
}

/// The text of a file of the repository.
pub(crate) fn read(name: &str) -> String {
    fs::read_to_string(path(name)).expect("a readable file")
}

/// The scenario of a program with some settings.
pub(crate) fn scenario(program: &str, settings: &str) -> String {
    let escaped = program.bytes().fold(String::new(), |mut text, byte| {
        write!(text, "%{byte:02X}").expect("a string takes all");
        text
    });
    format!("v=2&alg=program&{settings}&py={escaped}")
}
