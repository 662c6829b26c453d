//! Runs other programs from the root of the repository. An error names the program.

use std::io::{BufRead, BufReader, Write};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use anyhow::{Context, Result, ensure};

/// The root of the repository. The path is read from Cargo's environment at run time, so it is
/// correct even if a checkout was moved or copied together with its `target` folder.
pub(crate) fn root() -> PathBuf {
    let here = std::env::var_os("CARGO_MANIFEST_DIR")
        .map_or_else(|| PathBuf::from(env!("CARGO_MANIFEST_DIR")), PathBuf::from);
    here.ancestors().nth(2).expect("xtask is two folders below the root").to_path_buf()
}

/// The folder for everything that Cargo builds.
pub(crate) fn target_dir() -> Result<PathBuf> {
    let given = std::env::var_os("CARGO_TARGET_DIR").map(PathBuf::from);
    let folder = root().join(given.unwrap_or_else(|| "target".into()));
    std::fs::create_dir_all(&folder).context("cannot create the target folder")?;
    Ok(folder)
}

/// Rust's name for this system, such as `x86_64-unknown-linux-gnu`.
pub(crate) fn platform() -> Result<String> {
    Ok(capture(&["rustc", "--print", "host-tuple"])?.trim().into())
}

/// Converts `path` to a string for use as a command argument. Fails if it is not UTF-8.
pub(crate) fn text(path: &Path) -> Result<&str> {
    path.to_str().with_context(|| format!("the path {} is not UTF-8", path.display()))
}

/// Builds a command that runs in the repository's root. `words` are the program and its arguments.
pub(crate) fn command(words: &[&str]) -> Command {
    let (program, rest) = words.split_first().expect("a command has a program");
    // On Windows, `Command` finds only names that end in .exe, but npm is npm.cmd.
    let path = which::which(program).unwrap_or_else(|_| program.into());
    let mut command = Command::new(path);
    command.args(rest).current_dir(root());
    command
}

/// Runs a program and shows its output. It is an error if the program fails.
pub(crate) fn run(words: &[&str]) -> Result<()> {
    complete(&mut command(words))
}

/// Runs a prepared `command`, for example one with environment variables. It is an error if the
/// command fails.
pub(crate) fn complete(command: &mut Command) -> Result<()> {
    let status = command.status().with_context(|| cannot_start(command))?;
    ensure!(status.success(), "{command:?} failed ({status})");
    Ok(())
}

/// Runs a program and returns its standard output.
pub(crate) fn capture(words: &[&str]) -> Result<String> {
    let mut command = command(words);
    let output =
        command.stderr(Stdio::inherit()).output().with_context(|| cannot_start(&command))?;
    ensure!(output.status.success(), "{command:?} failed ({})", output.status);
    Ok(String::from_utf8(output.stdout)?)
}

/// Runs `command`, echoing its standard output line by line. Returns that output, and whether the
/// command succeeded.
pub(crate) fn tee(command: &mut Command) -> Result<(String, bool)> {
    let mut child =
        command.stdout(Stdio::piped()).spawn().with_context(|| cannot_start(command))?;
    let mut output = String::new();
    let lines = BufReader::new(child.stdout.take().expect("standard output is piped")).split(b'\n');
    for line in lines {
        let line = format!("{}\n", String::from_utf8_lossy(&line?));
        std::io::stdout().write_all(line.as_bytes())?;
        output.push_str(&line);
    }
    Ok((output, child.wait()?.success()))
}

fn cannot_start(command: &Command) -> String {
    format!("cannot start {}: is it installed?", command.get_program().display())
}

/// The files in `folder` whose names end with `ending`, as sorted paths from the repository's root.
/// The list is made here because different versions of Node would find different files.
pub(crate) fn scripts(folder: &str, ending: &str) -> Result<Vec<String>> {
    let entries = root().join(folder).read_dir();
    let mut files = Vec::new();
    for entry in entries.with_context(|| format!("cannot read {folder}"))? {
        files.push(format!("{folder}/{}", entry?.file_name().display()));
    }
    files.retain(|file| file.ends_with(ending));
    files.sort();
    Ok(files)
}
