//! Finds the library's algorithms, one per folder of `crate/programs/library`, and generates their
//! list as Rust source. The programs are thereby compiled in, and the core reads no files at run
//! time.

use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::{env, fs};

const LIBRARY: &str = "library";

fn main() {
    println!("cargo::rerun-if-changed={LIBRARY}");
    let entries = fs::read_dir(LIBRARY).expect("the folder of the library");
    let paths = entries.map(|entry| entry.expect("an entry of the library").path());
    let folders: BTreeSet<PathBuf> = paths.filter(|path| path.is_dir()).collect();
    let list: Vec<String> = folders.iter().map(|folder| protocol(folder)).collect();
    let out = PathBuf::from(env::var_os("OUT_DIR").expect("Cargo names a folder"));
    fs::write(out.join("library.rs"), format!("&[{}]", list.join(",\n"))).expect("a new file");
}

/// The Rust expression that constructs the `InPython` protocol for the algorithm in `folder`.
fn protocol(folder: &Path) -> String {
    let name = folder.file_name().unwrap_or_default().to_string_lossy();
    let is_plain = name.bytes().all(|byte| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'-'));
    assert!(is_plain, "{name}: the name of an algorithm may only have a to z, digits and -");
    let read = |file: &str| {
        fs::read_to_string(folder.join(file))
            .unwrap_or_else(|error| panic!("{name}/{file}: {error}"))
    };
    let json = |file: &str| -> Value {
        serde_json::from_str(&read(file)).unwrap_or_else(|error| panic!("{name}/{file}: {error}"))
    };
    let (texts, start) = (read("en.ftl"), format!("about-{name} = "));
    let title = texts.lines().find_map(|line| line.strip_prefix(&start));
    let title = title.unwrap_or_else(|| panic!("{name}/en.ftl needs a line: {start}The title"));
    let defaults: BTreeMap<String, String> =
        serde_json::from_value(json("algorithm.json")["defaults"].take())
            .unwrap_or_else(|error| panic!("{name}/algorithm.json, defaults: {error}"));
    let defaults = Vec::from_iter(defaults);
    let text = read("program.py").replace("\r\n", "\n");
    let like = if json("algorithm.json")["generals"] == true { "OF_GENERALS" } else { "ALGORITHM" };
    format!(
        "InPython {{ algorithm: &Algorithm {{ name: {name:?}, title: Some({title:?}), ..{like} }}, \
         defaults: &{defaults:?}, text: {text:?} }}"
    )
}
