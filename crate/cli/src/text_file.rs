//! Reads the user's files as text. Every file that the CLI or the Python package reads is decoded
//! here.

use crate::texts::translate;
use serde_json::json;
use std::borrow::Cow;
use std::fs::File;
use std::io::{self, ErrorKind, Read};
use std::path::Path;

/// The maximum size of a program or an assignment, in bytes. The core has lower limits for their
/// text.
pub(crate) const FILE_MAX: usize = 1 << 20;
/// A file with a line that starts with one of these is taken to be a program or an assignment,
/// whatever its extension. A result only has such a line if a program printed it.
const SOURCE_LINES: [&str; 3] = ["def ", "# bivouac:", "[[case]]"];

/// Decodes UTF-8, or UTF-16 with a byte order mark, and removes that mark. Also returns whether
/// some bytes were invalid, and so were replaced with U+FFFD.
pub(crate) fn decode(bytes: &[u8]) -> (Cow<'_, str>, bool) {
    let (text, _, has_errors) = encoding_rs::UTF_8.decode(bytes);
    (text, has_errors)
}

/// Reads a text file of at most `max` bytes, and converts its line ends to `\n`.
///
/// # Errors
///
/// If the file cannot be read, is empty or too large, is not plain text, or has another encoding. The
/// message does not name the file.
pub(crate) fn read(path: &Path, max: usize) -> io::Result<String> {
    let (text, has_errors) = read_lossy(path, max)?;
    if has_errors {
        let line = text.lines().take_while(|it| !it.contains(char::REPLACEMENT_CHARACTER)).count();
        return Err(refusal(ErrorKind::InvalidData, "encoding", &json!({ "line": line + 1 })));
    }
    if text.trim().is_empty() {
        return Err(refusal(ErrorKind::InvalidData, "empty", &json!({})));
    }
    Ok(text)
}

/// Like [`read`], but accepts an empty file, and replaces invalid bytes. Also returns whether there
/// were any.
pub(crate) fn read_lossy(path: &Path, max: usize) -> io::Result<(String, bool)> {
    let bytes = read_start(path, max + 1)?;
    if bytes.len() > max {
        return Err(refusal(ErrorKind::FileTooLarge, "too_large", &json!({ "max": max })));
    }
    let (text, has_errors) = decode(&bytes);
    if text.contains('\0') || text.starts_with(r"{\rtf") {
        return Err(refusal(ErrorKind::InvalidData, "not_text", &json!({})));
    }
    Ok((text.replace("\r\n", "\n").replace('\r', "\n"), has_errors))
}

/// Reads at most `limit` bytes of a file.
pub(crate) fn read_start(path: &Path, limit: usize) -> io::Result<Vec<u8>> {
    let mut bytes = Vec::new();
    File::open(path)?.take(limit as u64).read_to_end(&mut bytes)?;
    Ok(bytes)
}

fn refusal(kind: ErrorKind, code: &str, placeholders: &serde_json::Value) -> io::Error {
    io::Error::new(kind, translate("file", code, placeholders))
}

/// Whether an error of [`read`] is about the content of the file, and so is a whole sentence.
pub(crate) fn is_refusal(error: &io::Error) -> bool {
    matches!(error.kind(), ErrorKind::InvalidData | ErrorKind::FileTooLarge)
}

/// Whether `text` looks like a program or an assignment.
pub(crate) fn is_source(text: &str) -> bool {
    text.lines().any(|line| SOURCE_LINES.iter().any(|start| line.starts_with(start)))
}

/// The extension of a file in lower case, ignoring the `.txt` that Notepad adds to `a.py`.
pub(crate) fn extension(file: &str) -> String {
    let name = file.to_lowercase();
    let extension = Path::new(name.trim_end_matches(".txt")).extension().unwrap_or_default();
    extension.to_string_lossy().into()
}
