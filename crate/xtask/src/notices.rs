//! Writes `LICENSES.txt`: every library in the site or in the CLI, with its licence and the text of
//! the licence. Cargo lists the crates that are linked, and Vite the packages that it bundled.
//! Tools of the build are not in the list.

use std::collections::BTreeMap;
use std::fmt::Write;
use std::fs;
use std::path::Path;

use anyhow::{Context, Result};
use serde_json::Value;

use crate::{setup, shell};

const HEAD: &str = "\
Bivouac is licensed under MIT OR Apache-2.0, at your option. It contains the Rust standard library
(MIT OR Apache-2.0, https://www.rust-lang.org) and the libraries below, each under its own terms,
which follow.
";

/// A library, and the texts that its licence requires.
struct Notice {
    library: String,
    texts: Vec<String>,
}

/// Writes the notices into the site: those of what was compiled, of what was bundled, and of the
/// scripts and icons in the guides and decks.
pub(crate) fn of_site(site: &Path) -> Result<()> {
    let list = site.join("packages.json");
    let mut notices = crates("bivouac-wasm", setup::TARGET)?;
    notices.extend(packages(&list)?);
    fs::remove_file(&list).context("cannot remove the list of packages")?;
    let text = page(&notices)? + include_str!("../../book/LICENSES.txt");
    fs::write(site.join("LICENSES.txt"), text).context("cannot write LICENSES.txt")
}

/// Writes the licence notices for the CLI, as built for `platform`, to `file`.
pub(crate) fn of_command(platform: &str, file: &Path) -> Result<()> {
    let notices = crates("bivouac-cli", platform)?;
    fs::write(file, page(&notices)?).context("cannot write the licences of the command")
}

/// Formats `LICENSES.txt`: the list of libraries, then each distinct licence text once, headed by
/// the libraries that use it.
fn page(notices: &[Notice]) -> Result<String> {
    let mut page = HEAD.to_owned();
    let mut terms = BTreeMap::<&str, Vec<&str>>::new();
    for notice in notices {
        write!(page, "\n  {}", notice.library)?;
        for text in &notice.texts {
            terms.entry(text.trim()).or_default().push(&notice.library);
        }
    }
    for (text, libraries) in terms {
        write!(page, "\n\n{}\n{}\n\n{text}\n", "-".repeat(80), libraries.join("\n"))?;
    }
    Ok(page)
}

/// The crates that are linked into what a package builds, without the project's own.
fn crates(package: &str, platform: &str) -> Result<Vec<Notice>> {
    let tree = ["cargo", "tree", "--prefix", "none", "--edges", "normal,no-proc-macro"];
    let linked =
        shell::capture(&[&tree[..], &["--package", package, "--target", platform]].concat())?;
    let words = ["cargo", "metadata", "--format-version", "1", "--filter-platform", platform];
    let metadata: Value = serde_json::from_str(&shell::capture(&words)?)?;
    let mut notices = Vec::new();
    for one in metadata["packages"].as_array().context("Cargo lists no packages")? {
        // The project's own crates never match this line, because `cargo tree` appends their path.
        let line = format!("{} v{}", field(one, "name"), field(one, "version"));
        if linked.lines().any(|other| other == line) {
            let folder = Path::new(field(one, "manifest_path")).with_file_name("");
            notices.push(Notice { library: library(one, "license"), texts: texts(&folder)? });
        }
    }
    Ok(notices)
}

/// The npm packages that the page's bundle contains, from the list that Vite leaves.
fn packages(list: &Path) -> Result<Vec<Notice>> {
    let packages: Vec<Value> = serde_json::from_slice(&fs::read(list)?)?;
    let notice = |package: &Value| Notice {
        library: library(package, "identifier"),
        texts: vec![package["text"].as_str().unwrap_or_default().to_owned()],
    };
    Ok(packages.iter().map(notice).collect())
}

/// Formats a package as `name version (licence)`. `licence` is the JSON key that holds the licence.
fn library(package: &Value, licence: &str) -> String {
    let [name, version, licence] = ["name", "version", licence].map(|key| field(package, key));
    format!("{name} {version} ({licence})")
}

fn field<'a>(package: &'a Value, key: &str) -> &'a str {
    package[key].as_str().unwrap_or("unknown")
}

/// The texts of a crate's licence files, in the order of their names.
fn texts(folder: &Path) -> Result<Vec<String>> {
    let mut texts = BTreeMap::new();
    for entry in fs::read_dir(folder).context("cannot read the sources of a crate")? {
        let path = entry?.path();
        let name = path.file_name().unwrap_or_default().to_string_lossy().to_uppercase();
        if path.is_file() && (name.starts_with("LICEN") || name.starts_with("COPYING")) {
            texts.insert(name, fs::read_to_string(&path)?);
        }
    }
    Ok(texts.into_values().collect())
}
