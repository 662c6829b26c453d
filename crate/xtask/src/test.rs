//! `cargo xtask test`: style, types, and every test from the core to the three browsers. Each
//! runner's tests are counted, and the last line is the sum: `N passed, N failed`.

use std::process::Command;

use anyhow::Result;

use crate::bindings::{self, Profile};
use crate::browsers::{self, CHROMIUM, FIREFOX, WEBKIT};
use crate::tally::{self, Counts, Tally};
use crate::{build, package, python, shell, style};

/// Runs every step, also after a failure. Two sequences of steps run at a time, because many steps
/// use only one core. Without `long` some tests run a sample of their cases, the site is the quick
/// build, and the wheel is left out.
pub(crate) fn everything(tally: &mut Tally, long: bool) {
    let profile = if long { Profile::Full } else { Profile::Preview };
    tally.parallel(
        |tally| {
            style::of_rust(tally);
            native(tally, long);
            tally.check("the types of the core", bindings::types);
        },
        |tally| {
            tally.check("the browsers can be installed", browsers::install);
            tally.check("the site builds", || build::site(profile, None).map(drop));
            tally.check("a core that fails on purpose builds", bindings::sabotaged);
            style::of_scripts(tally);
            tally.count("tests in WebKit", || webkit(long));
        },
    );
    tally.check("types of the page", || shell::run(&["npm", "run", "typecheck"]));
    tally.parallel(
        |tally| tally.count("tests under Node", || under_node(long)),
        |tally| match python::missing() {
            None => tally.count("the Python package", package::sources),
            Some(reason) => tally.skip("tests in Python", &reason),
        },
    );
    tally.count("tests in Chromium and Firefox", || playwright(long));
    if long && python::missing().is_none() {
        package::wheel(tally);
    }
}

fn native(tally: &mut Tally, long: bool) {
    tally.count("tests of the core and the command", || {
        tally::printed(&mut cargo(&[]), tally::cargo)
    });
    tally.count("tests of the build driver", || {
        tally::printed(&mut cargo(&["--package", "xtask", "--profile", "dev"]), tally::cargo)
    });
    if long {
        tally.count("the same with all cases", || {
            tally::printed(all_cases(&mut cargo(&["--profile", "long"]), long), tally::cargo)
        });
        // The digests must be the same in a release build, which the compiler optimises more.
        let release = ["--release", "--package", "bivouac-cli", "--test", "core", "determinism"];
        tally.count("digests in a release build", || {
            tally::printed(&mut cargo(&release), tally::cargo)
        });
    }
}

fn under_node(long: bool) -> Result<Counts> {
    let files = shell::scripts("tests/page", ".test.js")?;
    let mut command = shell::command(&["node"]);
    // By itself, Node leaves one core unused.
    let cores = std::thread::available_parallelism()?;
    node(all_cases(&mut command, long)).arg(format!("--test-concurrency={cores}"));
    tally::printed(command.args(files), tally::node)
}

/// Sets the variable that makes long tests run all their cases instead of a sample.
fn all_cases(command: &mut Command, long: bool) -> &mut Command {
    if long { command.env("LONG_TESTS", "1") } else { command }
}

fn cargo(words: &[&str]) -> Command {
    shell::command(&[&["cargo", "test", "--quiet", "--no-fail-fast"], words].concat())
}

/// Runs the specs. The config reads the paths of the browsers from variables.
fn playwright(long: bool) -> Result<Counts> {
    let report = shell::target_dir()?.join("playwright/report.json");
    // Without this, the report of an earlier run could be read for this one.
    let _ = std::fs::remove_file(&report);
    let mut command = shell::command(&["npm", "run", "test:browser"]);
    command.env("CHROMIUM", CHROMIUM.program()?).env("FIREFOX", FIREFOX.program()?);
    all_cases(&mut command, long).env("PLAYWRIGHT_JSON_OUTPUT_FILE", &report);
    tally::reported(english(&mut command), &report)
}

fn webkit(long: bool) -> Result<Counts> {
    WEBKIT.present()?;
    let mut command = shell::command(&["xvfb-run", "--auto-servernum", "node"]);
    node(all_cases(english(&mut command), long)).arg("tests/browser/webkit.test.js");
    tally::printed(&mut command, tally::node)
}

fn node(command: &mut Command) -> &mut Command {
    command.args(["--test", "--test-reporter", "spec"])
}

/// Under the locale C one browser reports a language that its own number formats refuse.
fn english(command: &mut Command) -> &mut Command {
    command.env("LANG", "en_US.UTF-8")
}
