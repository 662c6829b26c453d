//! Python environments with their own packages, in a folder below `target/`. The machine's own
//! Python packages do not change.

use std::path::PathBuf;
use std::process::{Command, Stdio};

use anyhow::{Context, Result, bail};

use crate::shell;

/// The requirements file of maturin and ruff.
pub(crate) const TOOLS: &str = "crate/xtask/requirements.txt";
/// The oldest version that the packages support.
const VERSION: (u32, u32) = (3, 11);

/// Why Python cannot be used here; `None` if it can.
pub(crate) fn missing() -> Option<String> {
    let (major, minor) = VERSION;
    let check =
        format!("import ensurepip, sys, venv; sys.exit(sys.version_info < ({major}, {minor}))");
    let mut python = Command::new("python3");
    let status = python.args(["-c", &check]).stdout(Stdio::null()).stderr(Stdio::null()).status();
    match status {
        Ok(status) if status.success() => None,
        Ok(_) => Some(format!("python3 is older than {major}.{minor}, or has no venv and pip")),
        Err(_) => {
            Some(format!("there is no python3; {major}.{minor} or newer is needed, with pip"))
        }
    }
}

/// A Python with the packages that a file of the repository lists. pip uses the network only if
/// one is missing.
pub(crate) fn with(requirements: &str) -> Result<PathBuf> {
    if let Some(reason) = missing() {
        bail!(reason);
    }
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
