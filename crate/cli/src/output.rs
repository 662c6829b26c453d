//! The output of a subcommand: standard output, or a file that gets its name when it is complete.

use anstream::{AutoStream, ColorChoice, StripStream};
use std::ffi::OsString;
use std::fs::{self, File};
use std::io::{self, BufWriter, ErrorKind, Write};
use std::path::{Path, PathBuf};
use std::process;

/// The error with the name of its file.
pub(crate) fn file_error(path: &Path, error: &io::Error) -> io::Error {
    io::Error::new(error.kind(), format!("{}: {error}", path.display()))
}

/// Standard output, or a file.
pub(crate) struct Output {
    sink: BufWriter<Box<dyn Write>>,
    temp: Option<TempFile>,
    has_colours: bool,
}

/// An incomplete file. It is beside the one that was asked for, and its name says that it is
/// incomplete.
struct TempFile {
    temp: PathBuf,
    path: PathBuf,
}

impl Output {
    /// Begins to write to a file, or to standard output.
    ///
    /// # Errors
    /// The file cannot be written; the message names it.
    pub(crate) fn open(path: Option<&Path>) -> io::Result<Self> {
        let Some(path) = path else {
            let has_colours = AutoStream::choice(&io::stdout()) != ColorChoice::Never;
            let sink = BufWriter::new(Box::new(io::stdout().lock()) as Box<dyn Write>);
            return Ok(Self { sink, temp: None, has_colours });
        };
        let named = |error| file_error(path, &error);
        // A device or a pipe must not be replaced by a file, nor a symbolic link by its target.
        let (file, temp) = match fs::metadata(path) {
            Ok(found) if !found.is_file() => (File::create(path).map_err(named)?, None),
            found => {
                let target = found.and_then(|_| fs::canonicalize(path)).unwrap_or(path.into());
                let (file, temp) = create_beside(&target).map_err(named)?;
                (file, Some(TempFile { temp, path: target }))
            }
        };
        Ok(Self { sink: BufWriter::new(Box::new(file)), temp, has_colours: false })
    }

    /// Writes a text for people. Its colours are removed, unless a terminal shows them.
    pub(crate) fn styled(
        &mut self,
        write: impl FnOnce(&mut dyn Write) -> io::Result<()>,
    ) -> io::Result<()> {
        if self.has_colours {
            return write(self);
        }
        write(&mut StripStream::new(self as &mut dyn Write))
    }

    /// Gives the complete file its name.
    ///
    /// # Errors
    /// The last bytes cannot be written, or the file cannot be named.
    pub(crate) fn finish(mut self) -> io::Result<()> {
        self.flush()?;
        match self.temp.take() {
            Some(TempFile { temp, path }) => fs::rename(temp, path),
            None => Ok(()),
        }
    }
}

/// Creates a new file beside the path. No other process uses it.
fn create_beside(path: &Path) -> io::Result<(File, PathBuf)> {
    for number in 0.. {
        let mut name = OsString::from(path);
        name.push(format!(".incomplete-{}-{number}", process::id()));
        match File::create_new(&name) {
            Err(error) if error.kind() == ErrorKind::AlreadyExists => {}
            made => return made.map(|file| (file, name.into())),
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
