//! The rules for imports that Cargo does not enforce by itself.

use crate::support::repository::{self, entries};
use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

fn files_below(path: &Path) -> Vec<PathBuf> {
    if path.is_file() {
        return vec![path.into()];
    }
    entries(path).iter().flat_map(|entry| files_below(entry)).collect()
}

/// Each folder of `crate/algorithms/src`, with the other folders that it may import.
const ALGORITHM_IMPORTS: [(&str, &[&str]); 5] = [
    ("generals", &[]),
    ("neighbours", &[]),
    ("ben_or", &["neighbours"]),
    ("gossip", &[]),
    ("lottery", &["gossip"]),
];

/// The first segment of each path in `source` that begins with `crate::`.
fn imported_modules(source: &str) -> impl Iterator<Item = &str> {
    let is_end = |c: char| !c.is_alphanumeric() && c != '_';
    source.split("crate::").skip(1).filter_map(move |path| path.split(is_end).next())
}

#[test]
fn an_algorithm_imports_only_the_algorithms_that_it_builds_on() {
    let sources = repository::path("crate/algorithms/src");
    for folder in entries(&sources).iter().filter(|path| !path.ends_with("lib.rs")) {
        let row = ALGORITHM_IMPORTS.iter().find(|(name, _)| folder.ends_with(name));
        let (name, allowed) = row.expect("a row for each folder");
        for file in files_below(folder) {
            let source = fs::read_to_string(&file).expect("a source file");
            let leaves_folder = file == folder.join("mod.rs") && source.contains("\nuse super::");
            assert!(!leaves_folder, "{} must import by crate::", file.display());
            for imported in imported_modules(&source) {
                let is_allowed =
                    [*name, "REGISTRY"].contains(&imported) || allowed.contains(&imported);
                assert!(is_allowed, "{} imports crate::{imported}", file.display());
            }
        }
    }
}

/// So the visualization can be read, built and tested without Python, and the page's small core
/// needs none. The tree includes all features, and the dependencies of tests.
#[test]
fn no_crate_of_the_visualization_depends_on_a_crate_for_python_programs() {
    let visualization = ["sim", "scenario", "protocol", "algorithms", "sweep"];
    let tree = Command::new(env!("CARGO"))
        .args(["tree", "--offline", "--all-features", "--prefix", "none"])
        .args(visualization.map(|name| format!("--package=bivouac-{name}")))
        .output()
        .expect("Cargo runs");
    let lines = String::from_utf8_lossy(&tree.stdout);
    let ours = lines.lines().filter_map(|line| line.strip_prefix("bivouac-")?.split(' ').next());
    assert_eq!(ours.collect::<BTreeSet<_>>(), visualization.into(), "{tree:?}");
}

/// Nearly all files of an algorithm import these, so anything else that they import makes a cycle.
#[test]
fn parameters_and_records_import_nothing_from_nodes_attacks_or_evaluations() {
    let basics = [
        ("generals", &["ties", "values", "params"][..]),
        ("neighbours", &["ties", "noise", "params", "vote_counts", "records"]),
        ("lottery", &["params", "records"]),
    ];
    for (algorithm, order) in basics {
        for (rank, module) in order.iter().enumerate() {
            let file = format!("crate/algorithms/src/{algorithm}/{module}.rs");
            let source = fs::read_to_string(repository::path(&file)).expect("a source file");
            let source = source.replace(&format!("crate::{algorithm}::"), "super::");
            for path in source.lines().filter_map(|line| line.strip_prefix("use super::")) {
                assert!(order[..rank].iter().any(|it| path.starts_with(it)), "{file} has {path}");
            }
        }
    }
}

#[test]
fn the_page_reads_nothing_from_the_cli() {
    let files = files_below(&repository::path("www"));
    for file in files.iter().filter(|file| file.extension().is_some_and(|it| it == "js")) {
        let source = fs::read_to_string(file).expect("a source file");
        assert!(!source.contains("crate/cli"), "{}", file.display());
    }
}

/// The page's build reads the crates, never the reverse. The CLI embeds only a built site, whose
/// folder it gets from the variable `BIVOUAC_SITE`. `xtask` and `book` are build tools, not products.
#[test]
fn no_crate_reads_the_sources_of_the_page() {
    let crates = entries("crate");
    let products = crates.iter().filter(|path| !path.ends_with("xtask") && !path.ends_with("book"));
    let files = products.flat_map(|path| files_below(path));
    for file in files.filter(|file| file.extension().is_some_and(|it| it == "rs" || it == "toml")) {
        let source = fs::read_to_string(&file).expect("a source file");
        for code in source.lines().filter(|line| !line.trim_start().starts_with(['/', '#'])) {
            assert!(!code.contains("www"), "{}: {code}", file.display());
        }
    }
}

/// The order is that of the table in `lib.rs`.
#[test]
fn a_module_of_programs_imports_only_earlier_ones() {
    let sources = repository::path("crate/programs/src");
    let root = fs::read_to_string(sources.join("lib.rs")).expect("a source file");
    let rows = root.lines().filter_map(|line| line.strip_prefix("//! | `")?.split('`').next());
    let order: Vec<&str> = rows.collect();
    for module in entries(&sources).iter().filter(|path| !path.ends_with("lib.rs")) {
        let name = module.file_stem().expect("a name");
        let rank = order.iter().position(|known| name == *known).expect("a row for each module");
        for file in files_below(module) {
            let source = fs::read_to_string(&file).expect("a source file");
            assert!(!source.contains("super::"), "{} must import by crate::", file.display());
            for imported in imported_modules(&source) {
                assert!(order[..=rank].contains(&imported), "{} has {imported}", file.display());
            }
        }
    }
}
