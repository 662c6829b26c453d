//! Splits a file into rows and fields. What the rows mean is decided in the other modules.
//!
//! ```text
//! line    = comment | field {separator field}
//! comment = one or more of "#" and "%", then a space or the end of the line
//! field   = text in double quotes, as in CSV
//!         | text up to the next separator outside brackets, since networkx does not quote tuples
//! ```

use super::{EdgeListError, Line};
use std::collections::BTreeSet;

/// The characters with which a comment begins.
pub(super) const COMMENT_MARKERS: [char; 2] = ['#', '%'];
/// The separator that stands for any mix of spaces and tabs.
pub(super) const SPACES: char = ' ';
/// The separators besides white space.
pub(super) const DELIMITERS: [char; 3] = [',', ';', '|'];
/// How R, Python, databases and spreadsheets write a missing value.
pub(super) const MISSING_VALUES: [&str; 10] =
    ["NA", "nan", "NaN", "None", "null", "NULL", "\\N", "n/a", "#N/A", "#NV"];

/// A line with its fields. A comment has none.
#[derive(Clone, Copy)]
pub(super) struct Row<'a> {
    /// The number of the line, from 1.
    pub(super) number: usize,
    pub(super) text: &'a str,
    /// The fields, without the quotes and spaces around them.
    pub(super) fields: &'a [&'a str],
}

impl<'a> Row<'a> {
    /// The field in `column`, or an empty text if the row is too short.
    pub(super) fn field(self, column: usize) -> &'a str {
        self.fields.get(column).unwrap_or(&"")
    }

    pub(super) fn line(self) -> Line {
        Line::new(self.number, self.text)
    }
}

/// Splits a file whose lines end in `\n`, and leaves out empty rows. All rows keep their fields in
/// one `buffer`, because there can be a million.
///
/// # Errors
///
/// If a field begins with a double quote, but does not end with one.
pub(super) fn split<'a>(
    file: &'a str,
    separator: char,
    buffer: &'a mut Vec<&'a str>,
) -> Result<Vec<Row<'a>>, EdgeListError> {
    let mut rows = Vec::new();
    let mut rest = file;
    let mut number = 1;
    while let Some(text) = rest.lines().next() {
        let start = buffer.len();
        let after = if is_comment(text) {
            &rest[text.len()..]
        } else {
            take_row(rest, separator, buffer)
                .ok_or_else(|| EdgeListError::OpenQuote(Line::new(number, text)))?
        };
        if is_comment(text) || buffer[start..].iter().any(|field| !field.is_empty()) {
            rows.push((number, text, start..buffer.len()));
        }
        number += 1 + rest[text.len()..rest.len() - after.len()].matches('\n').count();
        rest = after.strip_prefix('\n').unwrap_or(after);
    }
    let rows = rows.into_iter();
    Ok(rows.map(|(number, text, range)| Row { number, text, fields: &buffer[range] }).collect())
}

/// Appends the fields of the first row of `text`. Returns the text from the end of that row, or
/// `None` if a quote is not closed properly.
fn take_row<'a>(mut text: &'a str, separator: char, fields: &mut Vec<&'a str>) -> Option<&'a str> {
    let is_separator = |it: char| it == separator || (separator == SPACES && it.is_whitespace());
    let is_padding = |it: char| it.is_whitespace() && it != '\n' && (it == ' ' || it != separator);
    // A bracket that is never closed belongs to a label.
    let line = text.lines().next().unwrap_or_default();
    let is_balanced =
        line.matches(['(', '[', '{']).count() == line.matches([')', ']', '}']).count();
    let start = fields.len();
    loop {
        text = text.trim_start_matches(is_padding);
        let has_groups = is_balanced || (text.starts_with('{') && line.ends_with('}'));
        let (field, rest) = match text.strip_prefix('"') {
            Some(quoted) => take_quoted(quoted)?,
            None => take_unquoted(text, is_separator, has_groups),
        };
        if separator == SPACES && field == "#" && fields.len() >= start + 2 {
            return Some(rest.trim_start_matches(|it| it != '\n'));
        }
        fields.push(field.trim());
        let next = rest.trim_start_matches(is_padding);
        if next.is_empty() || next.starts_with('\n') {
            return Some(next);
        }
        text = rest.strip_prefix(is_separator).or_else(|| next.strip_prefix(separator))?;
    }
}

/// Splits `text` around the first double quote that is not doubled.
fn take_quoted(text: &str) -> Option<(&str, &str)> {
    let mut end = text.find('"')?;
    while let Some(rest) = text[end..].strip_prefix("\"\"") {
        end += 2 + rest.find('"')?;
    }
    Some((&text[..end], &text[end + 1..]))
}

/// Splits `text` before the first separator, or at the end of its first line.
fn take_unquoted(
    text: &str,
    is_separator: impl Fn(char) -> bool,
    has_groups: bool,
) -> (&str, &str) {
    let mut depth = 0_u32;
    let end = text.find(|character| {
        match character {
            '(' | '[' | '{' if has_groups => depth += 1,
            ')' | ']' | '}' => depth = depth.saturating_sub(1),
            _ => {}
        }
        character == '\n' || (depth == 0 && is_separator(character))
    });
    text.split_at(end.unwrap_or(text.len()))
}

/// The fields of one line, up to a quote that is not closed.
pub(super) fn fields_of(line: &str, separator: char) -> Vec<&str> {
    let mut fields = Vec::new();
    take_row(line, separator, &mut fields);
    fields
}

/// Finds the separator of a file.
///
/// # Errors
///
/// If two separators fit equally well, as in `a,b;c`.
pub(super) fn find_separator(file: &str) -> Result<char, EdgeListError> {
    let lines = data_lines(file).map(|line| line.split_once(" # ").map_or(line, |(edge, _)| edge));
    // Labels between tabs may contain spaces, but in KONECT's `1 2<tab>5` both separate.
    if lines.clone().all(|line| line.split_whitespace().take(2).all(is_id)) {
        return Ok(SPACES);
    } else if lines.clone().all(|line| line.contains('\t')) {
        return Ok('\t');
    } else if !file.contains(DELIMITERS) || lines.clone().all(is_two_words_and_data) {
        return Ok(SPACES);
    }
    let count = |it| {
        lines.clone().filter(|line| line.contains(it) && fields_of(line, it).len() > 1).count()
    };
    let counts = DELIMITERS.map(|it| (count(it), it));
    let max = counts.iter().map(|&(count, _)| count).max().unwrap_or(0);
    // Half as many lines are enough, so that a broken line gets an error of its own.
    if max == 0 || 2 * max < lines.clone().filter(|line| line.contains([' ', '\t'])).count() {
        return Ok(SPACES);
    }
    let best: Vec<_> = counts.iter().filter(|it| it.0 == max).map(|it| it.1).collect();
    let first = lines.clone().next().unwrap_or_default();
    let is_clean = |label: &&str| best.iter().all(|&it| fields_of(label, it).len() == 1);
    let gives_clean_labels = |it| fields_of(first, it).iter().take(2).all(is_clean);
    let found = best.iter().copied().find(|&it| best.len() == 1 || gives_clean_labels(it));
    found.ok_or_else(|| {
        let before = file.lines().take_while(|line| !line.trim_start().starts_with(first));
        EdgeListError::UnclearSeparator(Line::new(before.count() + 1, first))
    })
}

/// Whether spaces separate the fields of a line in spite of a comma, as in `a b 0,5` or `a,b c {}`.
fn is_two_words_and_data(line: &str) -> bool {
    let [source, target, data] = fields_of(line, SPACES)[..] else { return false };
    (is_dictionary(data) && !target.ends_with(DELIMITERS))
        || (is_number(data) && !source.contains(DELIMITERS) && !target.contains(DELIMITERS))
}

/// The different fields that `rows` have in `columns`.
pub(super) fn distinct_fields<'a>(rows: &[Row<'a>], columns: &[usize]) -> BTreeSet<&'a str> {
    rows.iter().flat_map(|row| columns.iter().map(|&column| row.field(column))).collect()
}

/// Whether no two rows have the same field in `column`.
pub(super) fn is_unique(rows: &[Row], column: usize) -> bool {
    let mut fields = BTreeSet::new();
    rows.iter().all(|row| fields.insert(row.field(column)))
}

pub(super) fn has_comment_marker(line: &str) -> bool {
    line.trim_start().starts_with(COMMENT_MARKERS)
}

fn is_comment(line: &str) -> bool {
    let text = line.trim_start().trim_start_matches(COMMENT_MARKERS);
    has_comment_marker(line) && text.chars().next().is_none_or(char::is_whitespace)
}

/// The lines that are neither empty nor begin like a comment, without surrounding spaces.
pub(super) fn data_lines(file: &str) -> impl Iterator<Item = &str> + Clone {
    file.lines().map(str::trim).filter(|line| !line.is_empty() && !has_comment_marker(line))
}

/// Parses a number with a decimal point or a decimal comma.
pub(super) fn parse_number(field: &str) -> Option<f64> {
    field.parse().or_else(|_| field.replacen(',', ".", 1).parse()).ok()
}

pub(super) fn is_number(field: &str) -> bool {
    parse_number(field).is_some()
}

pub(super) fn is_id(field: &str) -> bool {
    field.parse::<u64>().is_ok()
}

/// Whether this is the dictionary of an edge's attributes, as networkx writes it.
pub(super) fn is_dictionary(field: &str) -> bool {
    field == "{}" || (field.starts_with('{') && field.ends_with('}') && field.contains(": "))
}

/// Whether a field can be the weight or the attributes of an edge, or says that they are missing.
pub(super) fn is_edge_data(field: &str) -> bool {
    is_number(field) || is_dictionary(field) || field.is_empty() || MISSING_VALUES.contains(&field)
}
