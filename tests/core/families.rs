//! The families of `crate/algorithms` do not import each other, and the modules of `crate/programs`
//! do so in one direction. The other layers need no test: they are crates, and Cargo allows no cycle.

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

/// The order is that of the table in `lib.rs`.
#[test]
fn a_module_of_programs_imports_only_earlier_ones() {
    let sources = Path::new(env!("CARGO_MANIFEST_DIR")).join("crate/programs/src");
    let root = fs::read_to_string(sources.join("lib.rs")).expect("a source file");
    let rows = root.lines().filter_map(|line| line.strip_prefix("//! | `")?.split('`').next());
    let order: Vec<&str> = rows.collect();
    for module in entries(&sources).iter().filter(|path| !path.ends_with("lib.rs")) {
        let name = module.file_stem().expect("a name");
        let rank = order.iter().position(|known| name == *known).expect("a row for each module");
        for file in files_below(module) {
            let source = fs::read_to_string(&file).expect("a source file");
            assert!(!source.contains("super::"), "{} must import by crate::", file.display());
            for path in source.split("crate::").skip(1) {
                let imported = path.split("::").next().unwrap_or_default();
                assert!(order[..=rank].contains(&imported), "{} has {imported}", file.display());
            }
        }
    }
}
