//! `cargo xtask bench`: runs the scripts of `tests/bench`, which measure how fast the page and the
//! command are on this machine, also against other tools, and writes `docs/speed.md`.

use std::fs;
use std::process::Command;

use anyhow::{Context, Result, ensure};

use crate::browsers::{self, CHROMIUM};
use crate::{bindings, build, python, setup, shell};

const PEERS: &str = "tests/bench/requirements.txt";

/// Builds the site and the command, runs every bench and writes the page. With a name it runs only
/// that bench and writes no page.
pub(crate) fn all(only: Option<&str>) -> Result<()> {
    setup::ready()?;
    build::site(bindings::Profile::Full, None)?;
    shell::run(&["cargo", "build", "--quiet", "--release", "--package", "bivouac-cli"])?;
    browsers::install()?;
    let target = shell::target_dir()?;
    let python = python::with(PEERS)?;
    let rows = target.join("bench.jsonl");
    let _ = fs::remove_file(&rows);
    let node = || -> Result<Command> {
        let mut node = shell::command(&["node"]);
        node.env("BIVOUAC", target.join("release/bivouac"));
        node.env("PEERS_PYTHON", &python);
        node.env("CHROMIUM", CHROMIUM.program()?).env("BENCH_ROWS", &rows);
        Ok(node)
    };
    let mut ran = 0;
    for script in shell::scripts("tests/bench", ".js")? {
        let name = script.file_stem().context("a script has a name")?.to_string_lossy();
        if only.is_none_or(|only| only == name) {
            println!("\n== {name}");
            let status = node()?.arg(&script).status()?;
            ensure!(status.success(), "{} failed ({status})", script.display());
            ran += 1;
        }
    }
    ensure!(ran > 0, "there is no bench {}", only.unwrap_or_default());
    if only.is_none() {
        let status = node()?.arg("tests/bench/support/page.js").arg(&rows).arg("docs").status()?;
        ensure!(status.success(), "the page of results could not be written ({status})");
    }
    Ok(())
}
