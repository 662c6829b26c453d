//! The output of a subcommand: standard output, or a file that is written under a temporary name
//! and renamed when it is complete. All files are written through [`Output`], which refuses to
//! overwrite the user's own work, and never replaces an earlier result with a partial one.

use crate::error::{Error, Result};
use crate::interrupt::is_interrupted;
use crate::text_file;
use anstream::StripStream;
use same_file::Handle;
use std::ffi::OsString;
use std::fs::{self, File};
use std::io::{self, BufWriter, ErrorKind, Write};
use std::path::{Path, PathBuf};

/// The extensions of programs, assignments and scenarios.
const SOURCE_EXTENSIONS: [&str; 3] = ["py", "toml", "bivouac"];
/// The number of bytes of an existing file that are searched for source code. A table of runs can
/// be huge.
const SEARCHED_BYTES: usize = 1 << 20;

/// Adds the file's path to the message of `error`.
pub(crate) fn file_error(path: &Path, error: &io::Error) -> io::Error {
    io::Error::new(error.kind(), format!("{}: {error}", path.display()))
}

/// Standard output, or a file.
pub(crate) struct Output {
    sink: BufWriter<Box<dyn Write>>,
    /// The file as the user named it, or `None` for standard output.
    name: Option<PathBuf>,
    temp: Option<TempFile>,
}

/// A file that is being written. `temp` is next to the final `path`, and has `.incomplete` in its
/// name.
struct TempFile {
    temp: PathBuf,
    path: PathBuf,
}

impl Output {
    /// Opens the file at `path` for writing, or standard output if there is no path. `inputs` are
    /// the files that the subcommand reads. Call this before the work starts, so that a refusal
    /// costs the user no time.
    ///
    /// # Errors
    ///
    /// If the file cannot be written, or is an input, a program, an assignment or a scenario. The
    /// message names the file.
    pub(crate) fn open(path: Option<&Path>, inputs: &[&Path]) -> Result<Self> {
        let Some(path) = path else {
            let sink = BufWriter::new(Box::new(io::stdout().lock()) as Box<dyn Write>);
            return Ok(Self { sink, name: None, temp: None });
        };
        if let Some(reason) = reason_to_keep(path, inputs) {
            return Err(Error::Usage(format!(
                "--out: {} will not be overwritten. {reason} Choose a different file, such as \
                 results.csv.",
                path.display()
            )));
        }
        let named = |error| file_error(path, &error);
        // Write to a device or pipe directly, and resolve symbolic links, so that the final rename
        // replaces neither.
        let (file, temp) = match fs::metadata(path) {
            Ok(metadata) if !metadata.is_file() => (File::create(path).map_err(named)?, None),
            metadata => {
                let target = metadata.and_then(|_| fs::canonicalize(path)).unwrap_or(path.into());
                let (file, temp) = create_beside(&target).map_err(named)?;
                (file, Some(TempFile { temp, path: target }))
            }
        };
        Ok(Self { sink: BufWriter::new(Box::new(file)), name: Some(path.into()), temp })
    }

    /// Calls `write` to produce coloured text. The colours are stripped unless the output is a
    /// terminal that shows them.
    pub(crate) fn write_styled(
        &mut self,
        write: impl FnOnce(&mut dyn Write) -> io::Result<()>,
    ) -> io::Result<()> {
        if self.name.is_some() {
            return write(&mut StripStream::new(self as &mut dyn Write));
        }
        self.flush()?;
        let mut stdout = BufWriter::new(anstream::stdout());
        write(&mut stdout).and_then(|()| stdout.flush()).map_err(|error| self.named(&error))
    }

    /// Flushes the output and renames the temporary file to its final name. After Ctrl+C, the
    /// temporary file keeps its name instead, which is printed.
    ///
    /// # Errors
    ///
    /// If the last bytes cannot be written, or the file cannot be renamed.
    pub(crate) fn finish(mut self) -> io::Result<()> {
        self.flush()?;
        let Some(TempFile { temp, path }) = self.temp.take() else { return Ok(()) };
        if !is_interrupted() {
            // Renaming fails on Windows while a spreadsheet has the earlier file open.
            return fs::rename(&temp, path).map_err(|error| {
                let error = self.named(&error);
                io::Error::other(format!("{error}. The results are in {}.", temp.display()))
            });
        }
        eprintln!(
            "bivouac: the results so far are in {}. Nothing was written to {}.",
            temp.display(),
            path.display()
        );
        Ok(())
    }

    fn named(&self, error: &io::Error) -> io::Error {
        file_error(self.name.as_deref().unwrap_or(Path::new("standard output")), error)
    }
}

/// A sentence that says why `path` must not be overwritten, or `None` if it may be.
///
/// Comparing with the inputs is not enough: the shell expands `--out *.py` to `--out a.py b.py`,
/// and then `a.py` is not an input.
fn reason_to_keep(path: &Path, inputs: &[&Path]) -> Option<&'static str> {
    if is_input(path, inputs) {
        return Some("This command uses the file as input.");
    }
    let target = fs::canonicalize(path).unwrap_or(path.into());
    (has_source_extension(path) || has_source_extension(&target) || has_source_line(path))
        .then_some("The file looks like a program, an assignment or a scenario.")
}

/// Whether `path` is the same file as one of `inputs` or as standard input, also through a link.
fn is_input(path: &Path, inputs: &[&Path]) -> bool {
    // Only regular files are opened, because opening a named pipe would wait for its writer.
    let handle = |path: &Path| path.is_file().then(|| Handle::from_path(path).ok()).flatten();
    let Some(output) = handle(path) else { return false };
    let inputs = inputs.iter().filter_map(|input| handle(input));
    inputs.chain(Handle::stdin()).any(|input| input == output)
}

fn has_source_extension(path: &Path) -> bool {
    let extension = path.extension().unwrap_or_default();
    SOURCE_EXTENSIONS.iter().any(|source| extension.eq_ignore_ascii_case(source))
}

fn has_source_line(path: &Path) -> bool {
    let start = || text_file::read_start(path, SEARCHED_BYTES);
    path.is_file() && start().is_ok_and(|bytes| text_file::is_source(&text_file::decode(&bytes).0))
}

/// Creates a temporary file next to `path`, with a name that no other file has.
fn create_beside(path: &Path) -> io::Result<(File, PathBuf)> {
    for number in 1.. {
        let mut name = OsString::from(path);
        name.push(format!(".incomplete-{number}"));
        match create_like(path, Path::new(&name)) {
            Err(error) if error.kind() == ErrorKind::AlreadyExists => {}
            created => return created.map(|file| (file, name.into())),
        }
    }
    unreachable!("some number is free")
}

/// Creates the file `new`, which is never open to more users than the file `earlier`, if that
/// exists.
#[cfg(unix)]
fn create_like(earlier: &Path, new: &Path) -> io::Result<File> {
    use std::os::unix::fs::{MetadataExt, OpenOptionsExt, PermissionsExt, fchown};
    let Ok(earlier) = fs::metadata(earlier) else { return File::create_new(new) };
    let file = File::options().write(true).create_new(true).mode(0o600).open(new)?;
    // The rights of the earlier file's group must not pass to another group.
    let kept_bits = if fchown(&file, None, Some(earlier.gid())).is_ok() { 0o777 } else { 0o707 };
    // Ignore an error, because file systems such as FAT have no permissions to set.
    let _ = file.set_permissions(fs::Permissions::from_mode(earlier.mode() & kept_bits));
    Ok(file)
}

/// Creates the file `new`, with the permissions of its folder.
#[cfg(not(unix))]
fn create_like(_earlier: &Path, new: &Path) -> io::Result<File> {
    File::create_new(new)
}

impl Write for Output {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.sink.write(bytes).map_err(|error| self.named(&error))
    }

    fn flush(&mut self) -> io::Result<()> {
        self.sink.flush().map_err(|error| self.named(&error))
    }
}

/// Removes the incomplete file after an error.
impl Drop for Output {
    fn drop(&mut self) {
        if let Some(temp) = &self.temp {
            let _ = fs::remove_file(&temp.temp);
        }
    }
}
