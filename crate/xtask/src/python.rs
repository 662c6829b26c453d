//! Finds the machine's Python, and creates virtual environments below `target/`, so that the
//! machine's own Python packages are never changed.

use std::ops::RangeInclusive;
use std::path::PathBuf;

use anyhow::{Context, Result, ensure};

use crate::shell;

/// The requirements file of maturin and ruff.
pub(crate) const TOOLS: &str = "crate/xtask/requirements.txt";

/// The minor versions of Python 3 whose behaviour our interpreter follows. Python 3.15 differs: it
/// accepts `[*x for x in y]`. The first version is also the oldest that the package supports.
const FOLLOWED_VERSIONS: RangeInclusive<u32> = 11..=14;

/// An installed Python 3.
#[derive(Clone, Copy)]
pub(crate) struct Python {
    pub(crate) command: &'static str,
    minor_version: u32,
}

impl Python {
    /// Returns this Python if our interpreter follows its version, so that tests can compare the
    /// two. Otherwise, the error names the versions that the interpreter follows.
    pub(crate) fn as_reference(self) -> Result<Self> {
        let (oldest, newest) = FOLLOWED_VERSIONS.into_inner();
        ensure!(
            FOLLOWED_VERSIONS.contains(&self.minor_version),
            "the interpreter follows Python 3.{oldest} to 3.{newest}, but 3.{} is installed",
            self.minor_version
        );
        Ok(self)
    }
}

/// Finds a supported Python. The error says how to install one.
pub(crate) fn find() -> Result<Python> {
    let oldest = *FOLLOWED_VERSIONS.start();
    let script = "import ensurepip, sys, venv; print(sys.version_info.minor)";
    let probe = |command| {
        let output = shell::command(&[command, "-c", script]).output().ok()?;
        let minor_version = String::from_utf8(output.stdout).ok()?.trim().parse().ok()?;
        (minor_version >= oldest).then_some(Python { command, minor_version })
    };
    ["python3", "python", "py"].into_iter().find_map(probe).with_context(|| {
        format!(
            "no Python 3.{oldest} or newer with venv and pip was found. \
             Install one; on Debian: apt-get install python3-venv"
        )
    })
}

/// The path of a Python whose environment has the packages in the file `requirements`. pip only
/// uses the network if a package is missing. It installs only wheels, because compiling a package
/// such as numpy takes many minutes: a package without a wheel for this Python is an error.
pub(crate) fn environment(requirements: &str) -> Result<PathBuf> {
    let Python { command, minor_version } = find()?;
    let name = requirements.replace(['/', '.'], "-");
    let folder = shell::target_dir()?.join(format!("python/3.{minor_version}/{name}"));
    let python = folder.join(if cfg!(windows) { "Scripts/python.exe" } else { "bin/python" });
    // `venv` installs pip last, so a missing pip means that an earlier attempt was interrupted.
    let pip = python.with_file_name("pip").with_extension(std::env::consts::EXE_EXTENSION);
    if !python.exists() || !pip.exists() {
        println!("installing the packages of {requirements}");
        shell::run(&[command, "-m", "venv", "--clear", shell::text(&folder)?])?;
    }
    let install = [shell::text(&python)?, "-m", "pip", "install", "--requirement", requirements];
    let flags = ["--only-binary=:all:", "--quiet", "--disable-pip-version-check", "--no-compile"];
    shell::run(&[&install[..], &flags].concat()).with_context(|| {
        format!(
            "the packages of {requirements} could not be installed for Python 3.{minor_version}"
        )
    })?;
    Ok(python)
}

#[cfg(test)]
mod tests {
    use super::Python;

    #[test]
    fn a_python_that_is_newer_than_the_interpreter_is_no_reference() {
        let python = |minor_version| Python { command: "python3", minor_version };
        assert!(python(11).as_reference().is_ok() && python(14).as_reference().is_ok());
        let error = python(15).as_reference().err().expect("an error").to_string();
        assert_eq!(error, "the interpreter follows Python 3.11 to 3.14, but 3.15 is installed");
    }
}
