//! `cargo xtask lint` and `cargo xtask format`: the usual tools of Rust, JavaScript and Python.

use anyhow::Result;

use crate::tally::Tally;
use crate::{python, setup, shell};

/// Checks the format and the lints of Rust.
pub(crate) fn of_rust(tally: &mut Tally) {
    let clippy = |which: &[&str]| {
        shell::run(&[&["cargo", "clippy", "--quiet"], which, &["--", "-D", "warnings"]].concat())
    };
    tally.check("rustfmt", || shell::run(&["cargo", "fmt", "--all", "--check"]));
    tally
        .check("clippy", || clippy(&["--workspace", "--exclude", "bivouac-wasm", "--all-targets"]));
    tally.check("clippy for wasm", || {
        clippy(&["--package", "bivouac-wasm", "--all-features", "--target", setup::TARGET])
    });
}

/// Checks the format and the lints of JavaScript, CSS and Python.
pub(crate) fn of_scripts(tally: &mut Tally) {
    tally.check("Prettier and ESLint", || shell::run(&["npm", "run", "lint"]));
    if let Err(reason) = python::find() {
        return tally.skip("ruff", &reason);
    }
    tally.check("ruff", || ruff(&["format", "--check"]).and(ruff(&["check"])));
}

/// Formats all sources.
pub(crate) fn format() -> Result<()> {
    setup::ready()?;
    shell::run(&["cargo", "fmt", "--all"])?;
    shell::run(&["npm", "run", "format"])?;
    ruff(&["check", "--select", "I", "--fix", "--extend-exclude", "crate/programs/library"])?;
    ruff(&["format"])
}

fn ruff(args: &[&str]) -> Result<()> {
    let python = python::environment(python::TOOLS)?;
    shell::run(&[&[shell::text(&python)?, "-m", "ruff"], args].concat())
}
