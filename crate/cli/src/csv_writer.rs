//! Writes all of the CLI's CSV. Fields can come from untrusted programs and file names, so they are
//! made safe for spreadsheets and terminals, unless the Python package reads them. The crate `csv`
//! does the quoting.

use crate::python::is_from_python;
use std::borrow::Cow;
use std::io::{self, Write};

/// A spreadsheet takes a cell that begins with one of these for a formula.
const FORMULA_STARTS: [char; 4] = ['=', '+', '-', '@'];

/// Writes rows of CSV through a buffer. Call [`finish`](Self::finish) after the last row.
pub(crate) struct CsvWriter<W: Write>(csv::Writer<W>);

impl<W: Write> CsvWriter<W> {
    pub(crate) fn new(out: W) -> Self {
        Self(csv::Writer::from_writer(out))
    }

    /// Writes one row.
    ///
    /// # Panics
    ///
    /// If the row has another number of fields than the first one.
    pub(crate) fn write_row(
        &mut self,
        fields: impl IntoIterator<Item = impl AsRef<str>>,
    ) -> io::Result<()> {
        for field in fields {
            let text = field.as_ref();
            let text = if is_from_python() { text.into() } else { sanitize(text) };
            self.0.write_field(text.as_bytes()).map_err(to_io_error)?;
        }
        self.0.write_record(None::<&[u8]>).map_err(to_io_error)
    }

    /// Writes what is left in the buffer.
    pub(crate) fn finish(mut self) -> io::Result<()> {
        self.0.flush()
    }
}

/// The crate's own conversion loses the kind of the error, by which the CLI detects a closed pipe.
fn to_io_error(error: csv::Error) -> io::Error {
    match error.into_kind() {
        csv::ErrorKind::Io(error) => error,
        other => panic!("all rows must have the same length: {other:?}"),
    }
}

/// Puts an apostrophe before text that a spreadsheet would take for a formula. Numbers stay as they
/// are. Control characters are escaped as in JSON, and so is a semicolon before a formula, because
/// in many countries a spreadsheet begins a new cell there. `www/trace/csv.js` does the same.
fn sanitize(text: &str) -> Cow<'_, str> {
    let is_formula = begins_formula(text) && text.parse::<f64>().is_err();
    if !is_formula && !text.contains(|it: char| it == ';' || it.is_control()) {
        return text.into();
    }
    let mut field = String::from(if is_formula { "'" } else { "" });
    for (at, character) in text.char_indices() {
        if character.is_control()
            || (character == ';' && begins_formula(text[at + 1..].trim_start_matches([' ', '"'])))
        {
            field.push_str(&format!("\\u{:04x}", character as u32));
        } else {
            field.push(character);
        }
    }
    field.into()
}

/// Whether `text` begins like a formula. A spreadsheet may trim the spaces before it.
fn begins_formula(text: &str) -> bool {
    text.trim_start_matches(' ').starts_with(FORMULA_STARTS)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_field_becomes_a_formula_or_several_fields() {
        let table = include_str!("../../../tests/data/formats.json");
        let table: serde_json::Value = serde_json::from_str(table).expect("a table of cases");
        for case in table["cells"].as_array().expect("a list of cases") {
            let [text, field] = ["text", "cell"].map(|key| case[key].as_str().expect("a text"));
            let mut bytes = Vec::new();
            let mut csv = CsvWriter::new(&mut bytes);
            csv.write_row([text, "next"]).expect("a vector takes any row");
            csv.finish().expect("a vector takes any row");
            assert_eq!(String::from_utf8_lossy(&bytes), format!("{field},next\n"));
        }
    }

    #[test]
    fn an_error_of_the_output_keeps_its_kind() {
        let mut no_room = [0; 0];
        let mut csv = CsvWriter::new(&mut no_room[..]);
        let error = csv.write_row(["x".repeat(100_000)]).expect_err("more than a buffer");
        assert_eq!(error.kind(), io::ErrorKind::WriteZero);
    }
}
