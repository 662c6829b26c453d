//! Installs what a build needs besides Rust and Node: the wasm target, the npm packages of
//! `package-lock.json`, and browsers. Only what is missing is installed, so a second build does not
//! use the network.

use anyhow::{Context, Result, ensure};

use crate::shell;

pub(crate) const TARGET: &str = "wasm32-unknown-unknown";

/// Installs Rust's wasm target and the npm packages of `package-lock.json`, if they are missing.
pub(crate) fn ready() -> Result<()> {
    target()?;
    packages()
}

/// Adds the wasm target if it is missing.
pub(crate) fn target() -> Result<()> {
    // Without rustup, assume that the system's Rust installation includes the target.
    let Ok(installed) = shell::capture(&["rustup", "target", "list", "--installed"]) else {
        return Ok(());
    };
    if installed.lines().any(|line| line.trim() == TARGET) {
        return Ok(());
    }
    shell::run(&["rustup", "target", "add", TARGET])
        .context("the page needs Rust's wasm target, which could not be added")
}

/// Installs the npm packages of `package-lock.json` if they are missing or out of date.
pub(crate) fn packages() -> Result<()> {
    if fresh().unwrap_or(false) {
        return Ok(());
    }
    shell::run(&["npm", "ci", "--no-audit", "--no-fund"])
        .context("the page needs the packages of package-lock.json, which could not be installed")
}

/// The path of the browser or tool `name` from `crate/xtask/scripts/browsers.js`, which is
/// installed first if it is missing. The error says what went wrong and how to fix it.
pub(crate) fn browser(name: &str) -> Result<String> {
    let mut script = shell::command(&["node", "crate/xtask/scripts/get-browser.js", name]);
    let (output, status) = shell::tee(&mut script)?;
    // Any earlier lines are those of an installer.
    let answer = output.lines().last().unwrap_or_default().to_owned();
    ensure!(status.success(), answer);
    Ok(answer)
}

/// Whether the installed packages are as new as the lock file. npm keeps its own copy of that file.
fn fresh() -> Result<bool> {
    let modified =
        |path: &str| -> Result<_> { Ok(shell::root().join(path).metadata()?.modified()?) };
    Ok(modified("node_modules/.package-lock.json")? >= modified("package-lock.json")?)
}
