//! Checks the licences and origins of all crates, and whether two builds of the same sources give
//! the same release.

use std::fs;
use std::path::Path;
use std::process::Command;

use anyhow::{Context, Result, ensure};

use crate::{release, setup, shell};

/// The tool that reads deny.toml.
const TOOL: (&str, &str) = ("cargo-deny", "0.20.2");

/// Checks all crates, those of the fuzz targets too. Security advisories are not checked, because
/// they need a database from the network.
pub(crate) fn deny() -> Result<()> {
    let tool = setup::cargo_tool(TOOL)?;
    let tool = shell::text(&tool)?;
    for manifest in ["Cargo.toml", "tests/fuzz/Cargo.toml"] {
        let config = ["--manifest-path", manifest, "--config", "deny.toml"];
        // One of the two manifests may need an exception that the other does not.
        let loose = ["--allow", "unused-wrapper", "--allow", "license-not-encountered"];
        let which = ["bans", "licenses", "sources"];
        shell::run(&[&[tool], &config[..], &["check"], &loose, &which].concat())?;
    }
    Ok(())
}

/// Makes the release here, and in another folder from a copy of the sources. Fails unless all
/// files have the same bytes.
pub(crate) fn reproduce() -> Result<()> {
    let here = sums(&release::files()?)?;
    let elsewhere = shell::target_dir()?.join("reproduce/elsewhere");
    if elsewhere.exists() {
        fs::remove_dir_all(&elsewhere).context("cannot clear the folder of the second build")?;
    }
    copy(&elsewhere)?;
    let mut again = Command::new("cargo");
    again.args(["xtask", "release"]).current_dir(&elsewhere).env_remove("CARGO_TARGET_DIR");
    ensure!(again.status()?.success(), "the release cannot be made elsewhere");
    let there = sums(&elsewhere.join("target/release-files"))?;
    let differ = here.lines().filter(|line| !there.contains(line)).collect::<Vec<_>>();
    println!("{} of {} files differ.", differ.len(), here.lines().count());
    for line in &differ {
        println!("{line}");
    }
    ensure!(here == there, "the two releases differ");
    Ok(())
}

fn sums(release: &Path) -> Result<String> {
    fs::read_to_string(release.join("SHA256SUMS")).context("the release has no checksums")
}

/// Copies all files that git knows, with their present content.
fn copy(to: &Path) -> Result<()> {
    for file in shell::capture(&["git", "ls-files"])?.lines() {
        let path = to.join(file);
        fs::create_dir_all(path.parent().context("a file has a folder")?)?;
        fs::copy(shell::root().join(file), path).with_context(|| format!("cannot copy {file}"))?;
    }
    Ok(())
}
