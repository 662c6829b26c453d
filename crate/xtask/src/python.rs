//! Creates Python virtual environments below `target/`, so that the machine's own Python packages
//! are never changed.

use std::path::PathBuf;

use anyhow::{Context, Result};

use crate::shell;

/// The requirements file of maturin and ruff.
pub(crate) const TOOLS: &str = "crate/xtask/requirements.txt";

/// Finds the command name of a supported Python (3.11 or newer). The error says how to install one.
pub(crate) fn find() -> Result<&'static str> {
    let check = "import ensurepip, sys, venv; sys.exit(sys.version_info < (3, 11))";
    let is_supported = |name: &&str| {
        shell::command(&[name, "-c", check]).output().is_ok_and(|it| it.status.success())
    };
    ["python3", "python", "py"].into_iter().find(is_supported).context(
        "no Python 3.11 or newer with venv and pip was found. \
         Install one; on Debian: apt-get install python3-venv",
    )
}

/// The path of a Python whose environment has the packages in the file `requirements`. pip only
/// uses the network if a package is missing.
pub(crate) fn with(requirements: &str) -> Result<PathBuf> {
    let name = requirements.replace(['/', '.'], "-");
    let folder = shell::target_dir()?.join("python").join(name);
    let python = folder.join(if cfg!(windows) { "Scripts/python.exe" } else { "bin/python" });
    // `venv` installs pip last, so a missing pip means that an earlier attempt was interrupted.
    let pip = python.with_file_name("pip").with_extension(std::env::consts::EXE_EXTENSION);
    if !python.exists() || !pip.exists() {
        println!("installing the packages of {requirements}");
        shell::run(&[find()?, "-m", "venv", "--clear", shell::text(&folder)?])?;
    }
    let pip = ["-m", "pip", "install", "--quiet", "--no-compile", "--disable-pip-version-check"];
    shell::run(&[&[shell::text(&python)?], &pip[..], &["--requirement", requirements]].concat())
        .with_context(|| format!("the packages of {requirements} could not be installed"))?;
    Ok(python)
}
