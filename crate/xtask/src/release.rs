//! `cargo xtask release`: makes the files that people download. These are the site as a zip for any
//! web host, the command for this platform, the package for Python, checksums and notes.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result, ensure};

use crate::bindings::Profile;
use crate::shell::text;
use crate::{bindings, build, notices, python, shell};

pub(crate) const PACKAGE: &str = "crate/python";
/// The page in one file, which plays runs in notebooks.
const PAGE: &str = "embed.html";
const LICENCES: &str = "LICENSES.txt";
/// The date of all files in the wheel, in Unix time: the earliest that a zip can store.
const MADE: &str = "315532800";

/// Builds everything and packs it into `target/release-files/`, whose path it returns.
pub(crate) fn files() -> Result<PathBuf> {
    let folder = shell::target_dir()?.join("release-files");
    if folder.exists() {
        fs::remove_dir_all(&folder).context("cannot empty the folder of the release")?;
    }
    fs::create_dir_all(&folder).context("cannot create the folder of the release")?;
    let site = build::site(Profile::Full, None)?;
    let platform = platform()?;
    let program = program()?;
    notices::of_command(&platform, &program.with_file_name(LICENCES))?;
    match python::missing() {
        None => wheel(&site, &program, &folder)?,
        Some(reason) => println!("The Python package is left out: {reason}"),
    }
    let words = [text(&site)?, text(&program)?, &platform, text(&folder)?];
    shell::run(&[&["node", "crate/xtask/build/release.js"], &words[..]].concat())?;
    Ok(folder)
}

/// The compiler's name of this platform, such as `x86_64-unknown-linux-gnu`.
fn platform() -> Result<String> {
    let about = shell::capture(&["rustc", "--version", "--verbose"])?;
    let host = about.lines().find_map(|line| line.strip_prefix("host: "));
    Ok(host.context("rustc does not name its platform")?.to_owned())
}

/// Builds the command with the page in it, and without paths of this machine. Returns its path.
fn program() -> Result<PathBuf> {
    let words = ["cargo", "build", "--quiet", "--release", "--package", "bivouac-cli"];
    run(&mut shell::command(&words))?;
    let folder = target()?.join("release");
    Ok(folder.join("bivouac").with_extension(std::env::consts::EXE_EXTENSION))
}

/// Copies the page into the sources of the Python package. Returns the folder that it is in.
pub(crate) fn copy_page(site: &Path) -> Result<PathBuf> {
    let folder = shell::root().join(PACKAGE).join("bivouac/pkg");
    fs::create_dir_all(&folder).context("cannot create the folder of the package's parts")?;
    fs::copy(site.join(PAGE), folder.join(PAGE)).context("cannot copy the page")?;
    Ok(folder)
}

/// Builds the Python package, which contains the command and the page.
fn wheel(site: &Path, program: &Path, folder: &Path) -> Result<()> {
    fs::copy(program.with_file_name(LICENCES), copy_page(site)?.join(LICENCES))
        .context("cannot copy the licences")?;
    let python = python::with(python::TOOLS)?;
    let mut maturin = Command::new(python);
    maturin.args(["-m", "maturin", "build", "--quiet", "--release", "--out"]).arg(folder);
    run(maturin.current_dir(shell::root().join(PACKAGE)))
}

fn target() -> Result<PathBuf> {
    Ok(shell::target_dir()?.join("release-command"))
}

/// Runs a build of the command. Both builds have the same settings, so that it is compiled only
/// once.
fn run(command: &mut Command) -> Result<()> {
    command.env("CARGO_ENCODED_RUSTFLAGS", bindings::remaps().join("\u{1f}"));
    command.env("BIVOUAC_SITE", shell::root().join("dist"));
    command.env("CARGO_TARGET_DIR", target()?).env("SOURCE_DATE_EPOCH", MADE);
    let status = command.status().context("cannot start the build of the command")?;
    ensure!(status.success(), "the command does not build");
    Ok(())
}
