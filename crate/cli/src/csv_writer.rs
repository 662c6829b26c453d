//! Writes all of the CLI's CSV. Fields can come from untrusted programs and file names, so they are
//! made safe for spreadsheets and terminals. The crate `csv` does the quoting.

use std::borrow::Cow;
use std::io::{self, Write};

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
            self.0.write_field(sanitize(field.as_ref()).as_bytes()).map_err(to_io_error)?;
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

/// Puts an apostrophe before text that a spreadsheet would take for a formula, and escapes control
/// characters as JSON does. Numbers stay as they are.
fn sanitize(text: &str) -> Cow<'_, str> {
    let is_formula = text.starts_with(['=', '+', '-', '@']) && text.parse::<f64>().is_err();
    if !is_formula && !text.contains(char::is_control) {
        return text.into();
    }
    let mut field = String::from(if is_formula { "'" } else { "" });
    for character in text.chars() {
        if character.is_control() {
            field.push_str(&format!("\\u{:04x}", character as u32));
        } else {
            field.push(character);
        }
    }
    field.into()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_field_becomes_a_formula_or_several_fields() {
        for (text, field) in [
            ("=cmd|'/C calc'!A0", "'=cmd|'/C calc'!A0"),
            ("+1+1", "'+1+1"),
            ("-1+1", "'-1+1"),
            ("-inf", "-inf"),
            ("@SUM(1)", "'@SUM(1)"),
            ("\t=1", "\\u0009=1"),
            ("a\r\nb", "a\\u000d\\u000ab"),
            ("=1,2", "\"'=1,2\""),
            ("-5.25", "-5.25"),
            ("a=b", "a=b"),
            ("a \"b\"", "\"a \"\"b\"\"\""),
            ("", ""),
        ] {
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
