//! `cargo xtask bench`: runs the scripts of `tests/bench`, which measure how fast the page and the
//! CLI are on this machine, also against other tools, and writes `docs/speed.md`.

use std::fs;

use anyhow::Result;

use crate::{bindings, build, python, setup, shell};

const PEERS: &str = "tests/bench/requirements.txt";

/// Builds the site and the CLI, runs every benchmark and writes `docs/speed.md`. If `only` names a
/// benchmark, runs just that one and writes no file.
pub(crate) fn all(only: Option<&str>) -> Result<()> {
    build::site(bindings::Profile::Full, None)?;
    shell::run(&["cargo", "build", "--quiet", "--release", "--package", "bivouac-cli"])?;
    setup::browser("chromium")?;
    let target = shell::target_dir()?;
    let python = python::environment(PEERS)?;
    let rows = target.join("bench.jsonl");
    let _ = fs::remove_file(&rows);
    let node = |words: &[&str]| {
        let mut node = shell::command(&["node"]);
        node.env("BIVOUAC", target.join("release/bivouac")).env("PEERS_PYTHON", &python);
        shell::complete(node.env("BENCH_ROWS", &rows).args(words))
    };
    if let Some(name) = only {
        return node(&[&format!("tests/bench/{name}.js")]);
    }
    for script in shell::scripts("tests/bench", ".js")? {
        println!("\n== {script}");
        node(&[&script])?;
    }
    node(&["tests/bench/support/page.js", shell::text(&rows)?, "docs"])
}
