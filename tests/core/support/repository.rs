//! Finds the files of the repository. Cargo runs the tests in `crate/cli`, so a relative path would
//! not lead to them.

use std::fs;
use std::path::{Path, PathBuf};

/// The top folder of the repository.
pub(crate) const ROOT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../..");

/// The absolute path for a path such as `tests/data/golden/links.tsv`.
pub(crate) fn path(name: &str) -> PathBuf {
    Path::new(ROOT).join(name)
}

/// The text of a file of the repository. Panics with the name if the file cannot be read.
pub(crate) fn read(name: &str) -> String {
    fs::read_to_string(path(name)).unwrap_or_else(|error| panic!("{name}: {error}"))
}
