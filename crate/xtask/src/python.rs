//! Python environments with their own packages, in a folder below `target/`. The machine's own
//! Python packages do not change.

use std::path::PathBuf;

use anyhow::{Context, Result, ensure};

use crate::shell;

/// The requirements file of maturin and ruff.
pub(crate) const TOOLS: &str = "crate/xtask/requirements.txt";
/// Why Python cannot be used, if it cannot.
pub(crate) const MISSING: &str = "there is no python3 of version 3.11 or newer, with venv and pip";

/// Whether this machine has a Python that the packages support.
pub(crate) fn is_present() -> bool {
    let check = "import ensurepip, sys, venv; sys.exit(sys.version_info < (3, 11))";
    shell::command(&["python3", "-c", check]).output().is_ok_and(|it| it.status.success())
}

/// A Python with the packages that a file of the repository lists. pip uses the network only if
/// one is missing.
pub(crate) fn with(requirements: &str) -> Result<PathBuf> {
    ensure!(is_present(), MISSING);
    let name = requirements.replace(['/', '.'], "-");
    let folder = shell::target_dir()?.join("python").join(name);
    let python = folder.join(if cfg!(windows) { "Scripts/python.exe" } else { "bin/python" });
    // pip is added last. Without it, an earlier attempt was interrupted.
    let pip = python.with_file_name("pip").with_extension(std::env::consts::EXE_EXTENSION);
    if !python.exists() || !pip.exists() {
        println!("installing the packages of {requirements}");
        shell::run(&["python3", "-m", "venv", "--clear", shell::text(&folder)?])?;
    }
    let pip = ["-m", "pip", "install", "--quiet", "--no-compile", "--disable-pip-version-check"];
    shell::run(&[&[shell::text(&python)?], &pip[..], &["--requirement", requirements]].concat())
        .with_context(|| format!("the packages of {requirements} could not be installed"))?;
    Ok(python)
}
