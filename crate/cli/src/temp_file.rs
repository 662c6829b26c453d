//! The file in which the output for `--out` is collected until it is complete, so that a partial
//! result never replaces an earlier one.

use crate::interrupt::is_interrupted;
use std::ffi::OsString;
use std::fs::{self, File};
use std::io::{self, ErrorKind, Seek, Write};
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

/// A file next to its target, with `.incomplete` in its name. Clones share the file, so that a
/// second thread can [finish](Self::finish) it while the first is busy.
#[derive(Clone)]
pub(crate) struct TempFile(Arc<Mutex<Option<OpenFile>>>);

struct OpenFile {
    file: File,
    path: PathBuf,
    target: PathBuf,
    /// The length of the file at the last flush, which follows a complete result.
    flushed: u64,
}

impl TempFile {
    /// Creates the file, with a name that no other file has. If `target` exists, it may be private,
    /// so only the user can read the new file.
    pub(crate) fn create(target: &Path) -> io::Result<Self> {
        let mut options = File::options();
        options.read(true).write(true).create_new(true);
        #[cfg(unix)]
        if target.exists() {
            std::os::unix::fs::OpenOptionsExt::mode(&mut options, 0o600);
        }
        for number in 1.. {
            let mut path = OsString::from(target);
            path.push(format!(".incomplete-{number}"));
            let file = match options.open(&path) {
                Err(error) if error.kind() == ErrorKind::AlreadyExists => continue,
                file => file?,
            };
            let open = OpenFile { file, path: path.into(), target: target.into(), flushed: 0 };
            return Ok(Self(Arc::new(Mutex::new(Some(open)))));
        }
        unreachable!("some number is free")
    }

    /// Moves the content to the target. After a signal, the file keeps its own name instead, and
    /// what was written up to the last flush. Further calls do nothing.
    ///
    /// # Errors
    ///
    /// If the target cannot be written. The file then stays, and the message names it.
    pub(crate) fn finish(&self) -> io::Result<()> {
        // Hold the lock to the end, so that no other thread ends the process meanwhile.
        let mut lock = self.lock();
        let Some(mut open) = lock.take() else { return Ok(()) };
        let result = if is_interrupted() { open.keep_partial() } else { open.move_to_target() };
        result.map_err(|error| {
            io::Error::other(format!("{error}. The results are in {}.", open.path.display()))
        })
    }

    /// Removes the file, unless it is finished.
    pub(crate) fn discard(&self) {
        if let Some(open) = self.lock().take() {
            let _ = fs::remove_file(open.path);
        }
    }

    fn lock(&self) -> MutexGuard<'_, Option<OpenFile>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl OpenFile {
    /// An existing target is rewritten, as a shell would do it. Renaming would drop its owner and
    /// its access list, and so change who can read it.
    fn move_to_target(&mut self) -> io::Result<()> {
        if !self.target.exists() {
            return fs::rename(&self.path, &self.target);
        }
        let mut target = File::options().write(true).truncate(true).open(&self.target)?;
        self.file.rewind()?;
        io::copy(&mut self.file, &mut target)?;
        target.sync_data()?;
        fs::remove_file(&self.path)
    }

    fn keep_partial(&self) -> io::Result<()> {
        let (path, target) = (self.path.display(), self.target.display());
        if self.flushed == 0 {
            eprintln!("bivouac: interrupted. Nothing was written to {target}.");
            return fs::remove_file(&self.path);
        }
        self.file.set_len(self.flushed)?;
        eprintln!("bivouac: the results so far are in {path}. Nothing was written to {target}.");
        Ok(())
    }
}

/// Once the file is finished, further output is dropped.
impl Write for TempFile {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.lock().as_mut().map_or(Ok(bytes.len()), |open| open.file.write(bytes))
    }

    fn flush(&mut self) -> io::Result<()> {
        if let Some(open) = &mut *self.lock() {
            open.flushed = open.file.stream_position()?;
        }
        Ok(())
    }
}
