//! The families of `crate/algorithms` do not import each other. The other layers need no test:
//! they are crates, and Cargo allows no cycle.

use std::fs;
use std::path::{Path, PathBuf};

fn entries(folder: &Path) -> Vec<PathBuf> {
    let entries = fs::read_dir(folder).expect("a folder");
    entries.map(|entry| entry.expect("an entry").path()).collect()
}

fn files_below(path: &Path) -> Vec<PathBuf> {
    if path.is_file() {
        return vec![path.into()];
    }
    entries(path).iter().flat_map(|entry| files_below(entry)).collect()
}

/// A path into another family has that family's name before or after `::`.
#[test]
fn no_family_imports_another() {
    let sources = Path::new(env!("CARGO_MANIFEST_DIR")).join("crate/algorithms/src");
    let families: Vec<_> = entries(&sources).into_iter().filter(|path| path.is_dir()).collect();
    assert!(families.len() >= 3, "{families:?}");
    for family in &families {
        for file in files_below(family) {
            let source = fs::read_to_string(&file).expect("a source file");
            for other in families.iter().filter(|other| *other != family) {
                let name = other.file_name().expect("a name").display();
                for path in [format!("::{name}"), format!("{name}::")] {
                    assert!(!source.contains(&path), "{} has {path}", file.display());
                }
            }
        }
    }
}
