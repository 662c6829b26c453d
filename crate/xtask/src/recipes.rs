//! The tests in Python: the recipes of `docs/`, with the packages that they need, and the Python
//! package, from its sources and as people install it.

use std::path::Path;
use std::process::Command;
use std::{env, fs};

use anyhow::{Context, Result};

use crate::browsers::{self, CHROMIUM};
use crate::release::PACKAGE;
use crate::tally::{self, Counts, Tally};
use crate::{python, release, shell};

const DASK: &str = "docs/recipes/dask";
/// A name, and the script in that folder.
const RECIPES: [(&str, &str); 2] = [
    ("the recipe for Dask", "test_dask_sweep.py"),
    ("the Python of docs/sweeps.md", "test_page.py"),
];

/// Tests the recipes and the files of a release.
pub(crate) fn all(tally: &mut Tally) {
    for (name, script) in RECIPES {
        tally.count(name, || recipe(script));
    }
    tally.count("the wheel and its notebook", wheel);
}

/// Tests the sources of the package, with the command that `cargo test` has built and the site in
/// `dist/`.
pub(crate) fn package() -> Result<Counts> {
    release::copy_page(&shell::root().join("dist"))?;
    let python = python::with(&format!("{PACKAGE}/requirements.txt"))?;
    let mut path = vec![shell::target_dir()?.join("debug")];
    path.extend(env::split_paths(&env::var_os("PATH").unwrap_or_default()));
    let mut test = command(&python, PACKAGE, "test_package.py");
    tally::printed(test.env("PATH", env::join_paths(path)?), tally::unittest)
}

fn recipe(script: &str) -> Result<Counts> {
    let python = python::with(&format!("{DASK}/requirements.txt"))?;
    // `cargo build` would choose other features than the tests, and compile everything again.
    shell::run(&["cargo", "test", "--quiet", "--no-run", "--test", "command"])?;
    let bivouac = shell::target_dir()?.join("debug/bivouac");
    tally::printed(command(&python, DASK, script).env("BIVOUAC", bivouac), tally::unittest)
}

/// Installs the wheel of a release, and runs all tests of the package with it.
fn wheel() -> Result<Counts> {
    let python = python::with(&format!("{PACKAGE}/release-requirements.txt"))?;
    let release = release::files()?;
    let mut files = fs::read_dir(&release)?.flatten().map(|entry| entry.path());
    let wheel = files.find(|path| path.extension().is_some_and(|end| end == "whl"));
    let wheel = wheel.context("the release has no wheel")?;
    let pip = ["-m", "pip", "install", "--quiet", "--no-deps", "--force-reinstall"];
    shell::run(&[&[shell::text(&python)?], &pip[..], &[shell::text(&wheel)?]].concat())?;
    browsers::install()?;
    let run = |script| {
        let mut test = command(&python, PACKAGE, script);
        // Without this, Python would use the sources beside the test instead of the package.
        test.env("PYTHONSAFEPATH", "1");
        test.env("RELEASE", &release).env("CHROMIUM", CHROMIUM.program()?);
        tally::printed(&mut test, tally::unittest)
    };
    Ok(run("test_package.py")?.and(run("test_release.py")?))
}

fn command(python: &Path, folder: &str, script: &str) -> Command {
    let mut command = Command::new(python);
    command.arg(script).current_dir(shell::root().join(folder));
    command
}
