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

/// The paths in a folder of the repository, without hidden files such as the `.DS_Store` of macOS.
pub(crate) fn entries(folder: impl AsRef<Path>) -> Vec<PathBuf> {
    let entries = fs::read_dir(Path::new(ROOT).join(folder)).expect("a folder").flatten();
    let visible = entries.filter(|entry| !entry.file_name().to_string_lossy().starts_with('.'));
    visible.map(|entry| entry.path()).collect()
}
