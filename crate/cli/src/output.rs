//! The output of a subcommand: standard output, or a file that is written under a temporary name
//! and renamed when it is complete. All files are written through [`Output`], which refuses to
//! overwrite the user's own work.

use crate::error::{Error, Result};
use anstream::{AutoStream, ColorChoice, StripStream};
use same_file::Handle;
use std::ffi::OsString;
use std::fs::{self, File};
use std::io::{self, BufWriter, ErrorKind, Read, Write};
use std::path::{Path, PathBuf};
use std::process;

/// The extensions of programs, assignments and scenarios.
const SOURCE_EXTENSIONS: [&str; 3] = ["py", "toml", "bivouac"];
/// An existing file with a line that starts with one of these is taken to be a program or an
/// assignment, whatever its extension. A result only has such a line if a program printed it.
const SOURCE_LINES: [&str; 3] = ["def ", "# bivouac:", "[[case]]"];
/// The number of bytes of an existing file that are searched for `SOURCE_LINES`. A table of runs
/// can be huge.
const SEARCHED_BYTES: u64 = 1 << 20;

/// Adds the file's path to the message of `error`.
pub(crate) fn file_error(path: &Path, error: &io::Error) -> io::Error {
    io::Error::new(error.kind(), format!("{}: {error}", path.display()))
}

/// Standard output, or a file.
pub(crate) struct Output {
    sink: BufWriter<Box<dyn Write>>,
    temp: Option<TempFile>,
    has_colours: bool,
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
            let has_colours = AutoStream::choice(&io::stdout()) != ColorChoice::Never;
            let sink = BufWriter::new(Box::new(io::stdout().lock()) as Box<dyn Write>);
            return Ok(Self { sink, temp: None, has_colours });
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
        Ok(Self { sink: BufWriter::new(Box::new(file)), temp, has_colours: false })
    }

    /// Calls `write` to produce coloured text. The colours are stripped unless the output is a
    /// terminal that shows them.
    pub(crate) fn write_styled(
        &mut self,
        write: impl FnOnce(&mut dyn Write) -> io::Result<()>,
    ) -> io::Result<()> {
        if self.has_colours {
            return write(self);
        }
        write(&mut StripStream::new(self as &mut dyn Write))
    }

    /// Flushes the output and renames the temporary file to its final name.
    ///
    /// # Errors
    ///
    /// If the last bytes cannot be written, or the file cannot be renamed.
    pub(crate) fn finish(mut self) -> io::Result<()> {
        self.flush()?;
        match self.temp.take() {
            Some(TempFile { temp, path }) => fs::rename(temp, path),
            None => Ok(()),
        }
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
    let mut bytes = Vec::new();
    let read = |file: File| file.take(SEARCHED_BYTES).read_to_end(&mut bytes);
    let is_source = |line: &str| SOURCE_LINES.iter().any(|start| line.starts_with(start));
    path.is_file()
        && File::open(path).and_then(read).is_ok()
        && String::from_utf8_lossy(&bytes).trim_start_matches('\u{feff}').lines().any(is_source)
}

/// Creates a temporary file next to `path`, with a name that no other process uses.
fn create_beside(path: &Path) -> io::Result<(File, PathBuf)> {
    for number in 0.. {
        let mut name = OsString::from(path);
        name.push(format!(".incomplete-{}-{number}", process::id()));
        match File::create_new(&name) {
            Err(error) if error.kind() == ErrorKind::AlreadyExists => {}
            created => return created.map(|file| (file, name.into())),
        }
    }
    unreachable!("some number is free")
}

impl Write for Output {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.sink.write(bytes)
    }

    fn flush(&mut self) -> io::Result<()> {
        self.sink.flush()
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
