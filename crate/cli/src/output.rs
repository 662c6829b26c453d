//! The output of a subcommand: standard output, or a file that is written under a temporary name
//! until it is complete. All files are written through [`Output`], which refuses to overwrite the
//! user's own work, or a file that is protected against writing.

use crate::error::{Error, Result};
use crate::temp_file::TempFile;
use crate::text_file;
use anstream::StripStream;
use same_file::Handle;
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

impl Output {
    /// Opens the file at `path` for writing, or standard output if there is no path. `inputs` are
    /// the files that the subcommand reads. Call this before the work starts, so that a refusal
    /// costs the user no time.
    ///
    /// # Errors
    ///
    /// If the file cannot be written, is write-protected, or is an input, a program, an assignment
    /// or a scenario. The message names the file.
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
        // Write to a device or pipe directly.
        let is_special = fs::metadata(path).is_ok_and(|metadata| !metadata.is_file());
        let target =
            fs::canonicalize(path).ok().filter(|_| path.is_symlink()).unwrap_or(path.into());
        let temp = (!is_special).then(|| TempFile::create(&target)).transpose().map_err(named)?;
        let sink: Box<dyn Write> = match &temp {
            Some(temp) => Box::new(temp.clone()),
            None => Box::new(File::create(path).map_err(named)?),
        };
        Ok(Self { sink: BufWriter::new(sink), name: Some(path.into()), temp })
    }

    /// The file that collects the output, unless that goes to standard output, a device or a pipe.
    pub(crate) fn temp_file(&self) -> Option<TempFile> {
        self.temp.clone()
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

    /// Flushes the output, and [finishes](TempFile::finish) the temporary file.
    ///
    /// # Errors
    ///
    /// If the output cannot be written, as on Windows while a spreadsheet has the earlier file open.
    pub(crate) fn finish(mut self) -> io::Result<()> {
        self.flush()?;
        self.temp.as_ref().map_or(Ok(()), TempFile::finish).map_err(|error| self.named(&error))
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
    if has_source_extension(path) || has_source_extension(&target) || has_source_line(path) {
        return Some("The file looks like a program, an assignment or a scenario.");
    }
    is_write_protected(path).then_some("The file is write-protected.")
}

/// Whether `path` is a file that the user may not write, or that is read-only even if root could.
fn is_write_protected(path: &Path) -> bool {
    let is_denied = |error: io::Error| error.kind() == ErrorKind::PermissionDenied;
    fs::metadata(path).is_ok_and(|it| {
        it.is_file()
            && (it.permissions().readonly()
                || File::options().write(true).open(path).is_err_and(is_denied))
    })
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
            temp.discard();
        }
    }
}
