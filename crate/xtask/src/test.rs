//! `cargo xtask test`: style, types, and every test from the core to the three browsers. Each
//! runner's tests are counted, and the last line is the sum: `N passed, N failed`.

use std::process::Command;
use std::thread;

use anyhow::{Result, anyhow};

use crate::browsers::{self, Browser, CHROMIUM, FIREFOX, WEBKIT};
use crate::tally::{self, Counts, Tally};
use crate::{bindings, build, recipes, setup, shell};

/// Runs every step, also after a failure, and returns whether all passed. Without `long` some tests
/// run a sample of their cases, and the recipes are left out.
pub(crate) fn everything(long: bool) -> Result<bool> {
    setup::ready()?;
    let mut tally = Tally::default();
    style(&mut tally);
    native(&mut tally, long);
    if long {
        recipes::count(&mut tally);
    }
    tally.check("the site builds", || build::site(None).map(drop));
    page(&mut tally, long);
    tally.check("a core that fails on purpose builds", || bindings::sabotaged().map(drop));
    tally.check("the browsers can be installed", browsers::install);
    tally.count("tests in Chromium, and beside them those in Firefox and WebKit", || {
        side_by_side(long)
    });
    Ok(tally.finish())
}

fn style(tally: &mut Tally) {
    let lint = ["cargo", "clippy", "--quiet"];
    let host = ["--workspace", "--exclude", "bivouac-wasm", "--all-targets"];
    let wasm = ["--package", "bivouac-wasm", "--all-features", "--target", setup::TARGET];
    let deny = ["--", "-D", "warnings"];
    tally.check("format", || shell::run(&["cargo", "fmt", "--all", "--check"]));
    tally.check("lints", || shell::run(&[&lint[..], &host, &deny].concat()));
    tally.check("lints of the wasm crate", || shell::run(&[&lint[..], &wasm, &deny].concat()));
}

fn native(tally: &mut Tally, long: bool) {
    tally.count("tests of the core and the command", || {
        tally::printed(all_cases(&mut cargo(&[]), long), tally::cargo)
    });
    tally.count("tests of the build driver", || {
        tally::printed(&mut cargo(&["--package", "xtask", "--profile", "dev"]), tally::cargo)
    });
    if long {
        // The digests must be the same in a release build, which the compiler optimises more.
        let release = ["--release", "--package", "bivouac-cli", "--test", "determinism"];
        tally.count("digests in a release build", || {
            tally::printed(&mut cargo(&release), tally::cargo)
        });
    }
}

fn page(tally: &mut Tally, long: bool) {
    let tsc = "node_modules/typescript/bin/tsc";
    tally.check("types of the page", || shell::run(&["node", tsc, "--project", "tsconfig.json"]));
    tally.count("tests under Node", || {
        let files = shell::scripts("tests/web", ".test.js")?;
        let mut command = shell::command(&["node"]);
        tally::printed(node(all_cases(&mut command, long)).args(files), tally::node)
    });
}

/// Sets the variable that makes long tests run all their cases instead of a sample.
fn all_cases(command: &mut Command, long: bool) -> &mut Command {
    if long { command.env("LONG_TESTS", "1") } else { command }
}

fn cargo(words: &[&str]) -> Command {
    shell::command(&[&["cargo", "test", "--quiet", "--no-fail-fast"], words].concat())
}

/// Runs two browsers at a time. Chromium has the most tests, so the other two take turns beside it.
fn side_by_side(long: bool) -> Result<Counts> {
    let (chromium, others) = thread::scope(|scope| {
        let others = scope.spawn(|| (playwright(&FIREFOX, "FIREFOX", long), webkit(long)));
        (playwright(&CHROMIUM, "CHROMIUM", long), others.join())
    });
    let (firefox, webkit) =
        others.map_err(|_| anyhow!("the run in Firefox or WebKit broke off"))?;
    Ok(chromium?.and(firefox?).and(webkit?))
}

/// Runs the specs in one browser. The config reads the path of its program from a variable.
fn playwright(browser: &Browser, variable: &str, long: bool) -> Result<Counts> {
    browser.present()?;
    let project = browser.name.to_lowercase();
    let report = shell::target_dir()?.join(format!("playwright/{project}.json"));
    // Without this, the report of an earlier run could be read for this one.
    let _ = std::fs::remove_file(&report);
    let config = "--config=tests/browser/playwright.config.js";
    let cli = "node_modules/@playwright/test/cli.js";
    let kept = shell::target_dir()?.join(format!("playwright/{project}"));
    let mut command = shell::command(&["node", cli, "test", config, "--project", &project]);
    all_cases(&mut command, long).arg("--output").arg(kept);
    command.env(variable, browser.program()?).env("PLAYWRIGHT_JSON_OUTPUT_FILE", &report);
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
