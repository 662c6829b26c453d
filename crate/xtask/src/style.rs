//! `cargo xtask lint` and `cargo xtask format`: the usual tools of Rust, JavaScript and Python.

use anyhow::Result;

use crate::tally::Tally;
use crate::{python, setup, shell};

/// Checks the format and the lints of all sources.
pub(crate) fn lint(tally: &mut Tally) {
    tally.parallel(of_rust, of_scripts);
}

/// Checks the format and the lints of Rust.
pub(crate) fn of_rust(tally: &mut Tally) {
    tally.check("rustfmt", || shell::run(&["cargo", "fmt", "--all", "--check"]));
    let all = ["--workspace", "--all-targets", "--all-features"];
    let clippy = [&["cargo", "clippy", "--quiet"], &all[..], &["--", "-D", "warnings"]].concat();
    tally.check("clippy", || shell::run(&clippy));
}

/// Checks the format and the lints of JavaScript, CSS and Python.
pub(crate) fn of_scripts(tally: &mut Tally) {
    tally.check("Prettier and ESLint", || shell::run(&["npm", "run", "lint"]));
    match python::missing() {
        None => tally.check("ruff", || ruff(&["format", "--check"]).and(ruff(&["check"]))),
        Some(reason) => tally.skip("ruff", &reason),
    }
}

/// Formats all sources.
pub(crate) fn format() -> Result<()> {
    setup::ready()?;
    shell::run(&["cargo", "fmt", "--all"])?;
    shell::run(&["npm", "run", "format"])?;
    ruff(&["check", "--select", "I", "--fix", "--extend-exclude", "www/programs"])?;
    ruff(&["format"])
}

fn ruff(args: &[&str]) -> Result<()> {
    let python = python::with(python::TOOLS)?;
    shell::run(&[&[shell::text(&python)?, "-m", "ruff"], args].concat())
}
