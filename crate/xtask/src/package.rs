//! Builds the Python package's wheel, and runs its tests either from the sources or from the
//! installed wheel.

use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fs};

use anyhow::{Context, Result};

use crate::tally::{self, Tally};
use crate::{bindings, notices, python, setup, shell};

const SOURCES: &str = "crate/python";
/// Tests run in their own folder, where Python cannot take the sources for the installed package.
const TESTS: &str = "crate/python/tests";
/// The requirements file of the package and its tests.
pub(crate) const REQUIREMENTS: &str = "crate/python/requirements.txt";
const TOOLS_WITH_ZIG: &str = "crate/xtask/zig-requirements.txt";
/// The date of all files in the wheel, in Unix time: the earliest that a zip can store.
const MADE: &str = "315532800";

/// Copies a file into the package, beside its sources.
fn add(file: &Path) -> Result<()> {
    let folder = shell::root().join(SOURCES).join("bivouac/pkg");
    fs::create_dir_all(&folder)?;
    let copied = fs::copy(file, folder.join(file.file_name().unwrap_or_default()));
    copied.map(drop).with_context(|| format!("cannot copy {}", file.display()))
}

/// The machines on which a wheel must run.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Audience {
    /// This machine.
    Local,
    /// Also older versions of this system: on Linux, all with glibc 2.28 or newer.
    Release,
}

/// `cargo xtask wheel`: builds the wheel without testing it, and prints how to install it.
pub(crate) fn local_wheel() -> Result<()> {
    let wheel = wheel(Audience::Local, &shell::target_dir()?.join("wheel"))?;
    println!("Install it in your Python environment with:");
    println!("pip install \"{}[figures]\"", wheel.display());
    Ok(())
}

/// Empties `folder`, builds the wheel into it, and returns the wheel's path. The wheel contains the
/// CLI, which embeds the site from `dist/` and contains no local paths.
pub(crate) fn wheel(audience: Audience, folder: &Path) -> Result<PathBuf> {
    println!("Compiling the CLI");
    if folder.exists() {
        fs::remove_dir_all(folder).with_context(|| format!("cannot empty {}", folder.display()))?;
    }
    let site = shell::root().join("dist");
    let licences = shell::target_dir()?.join("LICENSES.txt");
    notices::of_command(&shell::platform()?, &licences)?;
    add(&site.join("embed.html"))?;
    add(&licences)?;
    // Use a separate target folder. This build has different flags, and would otherwise force other
    // builds to recompile.
    let target = shell::target_dir()?.join("release-command");
    let mut maturin = maturin(audience)?;
    maturin.env("CARGO_ENCODED_RUSTFLAGS", bindings::remaps().join("\u{1f}"));
    // pip reaches maturin through our own backend, `build_backend.py`.
    maturin.env("MATURIN_NO_MISSING_BUILD_BACKEND_WARNING", "1");
    maturin.env("BIVOUAC_SITE", site).env("CARGO_TARGET_DIR", &target);
    shell::complete(maturin.env("SOURCE_DATE_EPOCH", MADE).arg("--out").arg(folder))?;
    Ok(folder.read_dir()?.next().context("maturin wrote no wheel")??.path())
}

/// The command that builds the wheel. Only a release for Linux needs zig, which is a large download.
fn maturin(audience: Audience) -> Result<Command> {
    let needs_zig = audience == Audience::Release && cfg!(target_os = "linux");
    let mut command = in_python(if needs_zig { TOOLS_WITH_ZIG } else { python::TOOLS })?;
    command.current_dir(shell::root().join(SOURCES)).args(["-m", "maturin", "build", "--release"]);
    if needs_zig {
        let python = command.get_program().to_owned();
        command.args(["--zig", "--compatibility", "manylinux_2_28"]);
        command.env("CARGO_ZIGBUILD_PYTHON_PATH", python);
    }
    Ok(command)
}

/// A command that starts Python with the package importable from its sources. The package uses the
/// last debug build of the CLI, and the site in `dist/`.
pub(crate) fn from_sources() -> Result<Command> {
    add(&shell::root().join("dist/embed.html"))?;
    let mut path = vec![shell::target_dir()?.join("debug")];
    path.extend(env::split_paths(&env::var_os("PATH").unwrap_or_default()));
    let mut python = in_python(REQUIREMENTS)?;
    python.env("PATH", env::join_paths(path)?).env("PYTHONPATH", shell::root().join(SOURCES));
    Ok(python)
}

/// Runs the package's tests. `python` creates a command for a Python that can import the package.
/// Unless `words` is empty, a test runs only if its name has one of them, or `every_algorithm`.
pub(crate) fn test(tally: &mut Tally, words: &[&str], python: impl Fn() -> Result<Command>) {
    tally.count("the Python package", || {
        let mut command = python()?;
        command.args(["-m", "unittest", "test_package", "test_network_files"]);
        if !words.is_empty() {
            command.args(words.iter().chain(&["every_algorithm"]).flat_map(|word| ["-k", word]));
        }
        tally::printed(&mut command, tally::unittest)
    });
}

/// Runs the tests of figures and animations, which need a browser. `python` is as in [`test()`].
pub(crate) fn test_figures(tally: &mut Tally, python: impl Fn() -> Result<Command>) {
    let name = "figures from Python";
    match setup::browser("chromium") {
        Err(reason) => tally.skip(name, &reason),
        Ok(path) => tally.count(name, || {
            let mut test = python()?;
            test.arg("test_figures.py").env("BIVOUAC_BROWSER", path);
            tally::printed(&mut test, tally::unittest)
        }),
    }
}

/// Installs the wheel from `folder` into the environment for release tests, and returns a command
/// that starts its Python.
pub(crate) fn installed(folder: &Path) -> Result<Command> {
    let requirements = "crate/python/release-requirements.txt";
    let mut pip = in_python(requirements)?;
    pip.args(["-m", "pip", "install", "--quiet", "--force-reinstall", "--no-deps", "--no-index"]);
    shell::complete(pip.arg("--find-links").arg(folder).arg("bivouac"))?;
    let mut python = in_python(requirements)?;
    python.env("RELEASE", folder);
    Ok(python)
}

/// A command that starts Python in the tests' folder, in an environment with the given
/// `requirements`.
fn in_python(requirements: &str) -> Result<Command> {
    let mut command = Command::new(python::environment(requirements)?);
    command.current_dir(shell::root().join(TESTS));
    Ok(command)
}
