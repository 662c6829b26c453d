//! Runs other programs from the root of the repository. An error names the program.
//!
//! A program shares our output only if that is a terminal. Node makes an inherited pipe
//! non-blocking for all its writers, which then fail whenever the reader of the log falls behind.

use std::io::{self, BufRead, BufReader, IsTerminal, Write};
use std::path::{Path, PathBuf};
use std::process::{Command, ExitStatus, Stdio};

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
    let status = if io::stdout().is_terminal() {
        command.status().with_context(|| cannot_start(command))?
    } else {
        tee(command)?.1
    };
    ensure!(status.success(), "{command:?} failed ({status})");
    Ok(())
}

/// Runs a program and returns its standard output.
pub(crate) fn capture(words: &[&str]) -> Result<String> {
    let mut command = command(words);
    if io::stderr().is_terminal() {
        command.stderr(Stdio::inherit());
    }
    let output = command.output().with_context(|| cannot_start(&command))?;
    io::stderr().write_all(&output.stderr)?;
    ensure!(output.status.success(), "{command:?} failed ({})", output.status);
    Ok(String::from_utf8(output.stdout)?)
}

/// Runs `command`, echoing its standard output and standard error line by line. Returns those lines
/// and its exit status.
pub(crate) fn tee(command: &mut Command) -> Result<(String, ExitStatus)> {
    let (reader, writer) = io::pipe()?;
    command.stdout(writer.try_clone()?).stderr(writer);
    let mut child = command.spawn().with_context(|| cannot_start(command))?;
    // The reader reaches the end only after our own copies of the writer are closed.
    command.stdout(Stdio::null()).stderr(Stdio::null());
    let mut output = String::new();
    for line in BufReader::new(reader).split(b'\n') {
        let line = format!("{}\n", String::from_utf8_lossy(&line?));
        io::stdout().write_all(line.as_bytes())?;
        output.push_str(&line);
    }
    Ok((output, child.wait()?))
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_runner_writes_both_of_its_streams_into_its_own_pipe() {
        let script = "fs.writeSync(1, 'out\\n'); fs.writeSync(2, 'err\\n'); process.exitCode = 1";
        let (text, status) = tee(&mut command(&["node", "--eval", script])).expect("Node starts");
        assert_eq!((text.as_str(), status.code()), ("out\nerr\n", Some(1)));
    }
}
