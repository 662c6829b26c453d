//! `cargo xtask test`: style, types, and every test from the core to the three browsers. Each
//! runner's tests are counted, and the last line is the sum: `N passed, N failed`.

use std::process::Command;

use anyhow::Result;

use crate::bindings::{self, Profile};
use crate::browsers::{self, CHROMIUM, FIREFOX, WEBKIT, XVFB};
use crate::tally::{self, Counts, Tally};
use crate::{build, package, python, release, shell, style};

/// Runs every step, also after a failure. Two sequences of steps run at a time, because many steps
/// use only one core. Without `long` some tests run a sample of their cases, the site is the quick
/// build, and no release is made.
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
            tally.check("the site builds", || build::site(profile, None));
            tally.check("a core that fails on purpose builds", bindings::sabotaged);
            style::of_scripts(tally);
            tally.count("tests in WebKit", || webkit(long));
        },
    );
    tally.check("types of the page", || shell::run(&["npm", "run", "typecheck"]));
    tally.parallel(
        |tally| tally.count("tests under Node", || under_node(long)),
        |tally| match (python::is_present(), long) {
            (false, _) => tally.skip("tests in Python", python::MISSING),
            (true, false) => tally.count("the Python package", package::test_sources),
            (true, true) => release::make(tally),
        },
    );
    tally.count("tests in Chromium and Firefox", || playwright(long));
}

fn native(tally: &mut Tally, long: bool) {
    let profile = if long { "long" } else { "test" };
    tally.count("tests of the core and the command", || {
        tally::printed(all_cases(&mut cargo(&["--profile", profile]), long), tally::cargo)
    });
    tally.count("tests of the build driver", || {
        tally::printed(&mut cargo(&["--package", "xtask", "--profile", "dev"]), tally::cargo)
    });
    if long {
        // The later tests start it. With the example, the types need no further build.
        let build = ["cargo", "build", "--profile=test", "--bin=bivouac", "--example=types"];
        tally.check("the command builds", || shell::run(&build));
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
    command.env("CHROMIUM", CHROMIUM.path()?).env("FIREFOX", FIREFOX.path()?);
    all_cases(&mut command, long).env("PLAYWRIGHT_JSON_OUTPUT_FILE", &report);
    tally::reported(english(&mut command), &report)
}

fn webkit(long: bool) -> Result<Counts> {
    WEBKIT.path()?;
    let mut command = shell::command(&[shell::text(&XVFB.path()?)?, "--auto-servernum", "node"]);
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
