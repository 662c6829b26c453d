//! The tests of the Python package: from its sources, and as people install it.

use std::path::Path;
use std::process::Command;
use std::{env, fs};

use anyhow::{Context, Result};

use crate::browsers::{self, CHROMIUM};
use crate::release::PACKAGE;
use crate::tally::{self, Counts, Tally};
use crate::{python, release, shell};

/// Tests the sources of the package, with the command that `cargo test` has built and the site in
/// `dist/`.
pub(crate) fn sources() -> Result<Counts> {
    release::copy_page(&shell::root().join("dist"))?;
    let python = python::with(&format!("{PACKAGE}/requirements.txt"))?;
    let mut path = vec![shell::target_dir()?.join("debug")];
    path.extend(env::split_paths(&env::var_os("PATH").unwrap_or_default()));
    let mut test = command(&python, "test_package.py");
    tally::printed(test.env("PATH", env::join_paths(path)?), tally::unittest)
}

/// Installs the wheel of a release, and runs all tests of the package with it.
pub(crate) fn wheel(tally: &mut Tally) {
    tally.count("the wheel", installed);
}

fn installed() -> Result<Counts> {
    let python = python::with(&format!("{PACKAGE}/release-requirements.txt"))?;
    let release = release::files()?;
    let mut files = fs::read_dir(&release)?.flatten().map(|entry| entry.path());
    let wheel = files.find(|path| path.extension().is_some_and(|end| end == "whl"));
    let wheel = wheel.context("the release has no wheel")?;
    let pip = ["-m", "pip", "install", "--quiet", "--no-deps", "--force-reinstall"];
    shell::run(&[&[shell::text(&python)?], &pip[..], &[shell::text(&wheel)?]].concat())?;
    browsers::install()?;
    let run = |script| {
        let mut test = command(&python, script);
        // Without this, Python would use the sources beside the test instead of the package.
        test.env("PYTHONSAFEPATH", "1");
        test.env("RELEASE", &release).env("CHROMIUM", CHROMIUM.program()?);
        tally::printed(&mut test, tally::unittest)
    };
    Ok(run("test_package.py")?.and(run("test_release.py")?))
}

fn command(python: &Path, script: &str) -> Command {
    let mut command = Command::new(python);
    command.arg(script).current_dir(shell::root().join(PACKAGE));
    command
}
