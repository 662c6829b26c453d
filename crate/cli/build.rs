//! Embeds files in the CLI: the examples, the English UI texts and, for a release, the built page.

use serde_json::Value;
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::{env, fs};

/// The variable that names the folder of the built page.
const SITE_ENV_VAR: &str = "BIVOUAC_SITE";

fn main() {
    let out = PathBuf::from(env::var_os("OUT_DIR").expect("Cargo names a folder"));
    for (name, code) in [
        ("examples.rs", examples_source()),
        ("en.ftl", english_fluent_source()),
        ("site.rs", site_source()),
    ] {
        fs::write(out.join(name), code).expect("a new file");
    }
}

/// All files below `folder`, sorted. Also tells Cargo to rerun this script when one of them
/// changes.
fn files_below(folder: &Path) -> Vec<PathBuf> {
    println!("cargo::rerun-if-changed={}", folder.display());
    let entries = fs::read_dir(folder).unwrap_or_else(|it| panic!("{}: {it}", folder.display()));
    let paths = entries.map(|entry| entry.expect("an entry of a folder").path());
    let expand = |path: PathBuf| if path.is_dir() { files_below(&path) } else { vec![path] };
    let mut all: Vec<PathBuf> = paths.flat_map(expand).collect();
    all.sort();
    all
}

/// Concatenates the Fluent files with the core's English UI texts: the shared ones, and those of
/// each algorithm.
fn english_fluent_source() -> String {
    let paths = ["../core/translations", "../algorithms/src"]
        .map(Path::new)
        .into_iter()
        .flat_map(files_below);
    paths.filter(|path| path.ends_with("en.ftl")).map(|path| read(&path)).collect()
}

fn read(path: &Path) -> String {
    fs::read_to_string(path).expect("a text")
}

/// Generates the Rust source of a list with the name, English title and scenario text of each
/// example.
fn examples_source() -> String {
    let stem = |path: &Path| path.file_stem().unwrap_or_default().to_string_lossy().into_owned();
    let mut translations = String::new();
    let mut texts = BTreeMap::new();
    for path in
        ["../core/examples", "../programs/library"].map(Path::new).into_iter().flat_map(files_below)
    {
        if path.extension().is_some_and(|end| end == "bivouac") {
            texts.insert(stem(&path), read(&path).trim().to_owned());
        } else if path.ends_with("en.ftl") {
            translations += &read(&path);
        } else if path.ends_with("algorithm.json") {
            let algorithm = stem(path.parent().expect("a folder"));
            let json: Value = serde_json::from_str(&read(&path)).expect("JSON");
            for (key, scenario) in json["scenarios"].as_object().into_iter().flatten() {
                let settings = scenario["settings"].as_str().expect("a scenario has settings");
                texts.insert(
                    format!("{algorithm}-{key}"),
                    format!("v=2&alg={algorithm}&{settings}"),
                );
            }
        }
    }
    let titles =
        translations.lines().filter_map(|line| line.strip_prefix("example-")?.split_once(" = "));
    let entries = titles.map(|(name, title)| (name, title, &texts[name]));
    format!("&{:?}", entries.collect::<Vec<_>>())
}

/// Generates the Rust expression for `Site`: the embedded files of the page for a release, and
/// otherwise the path of the folder in which the page is built.
fn site_source() -> String {
    println!("cargo::rerun-if-env-changed={SITE_ENV_VAR}");
    let Some(folder) = env::var_os(SITE_ENV_VAR).map(PathBuf::from) else {
        let folder = env::current_dir().expect("the package has a folder").join("../../dist");
        return format!("Site {{ files: &[], folder: Some({:?}) }}", folder.to_string_lossy());
    };
    let entry = |path: &PathBuf| {
        let name = path.strip_prefix(&folder).expect("a file of the page").to_string_lossy();
        format!("({:?}, include_bytes!({:?}))", name.replace('\\', "/"), path.to_string_lossy())
    };
    let entries: Vec<String> = files_below(&folder).iter().map(entry).collect();
    format!("Site {{ files: &[{}], folder: None }}", entries.join(", "))
}
