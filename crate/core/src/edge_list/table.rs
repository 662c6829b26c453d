//! Splits a file into rows and fields, with one separator for the whole file. What the rows mean
//! is decided in the other modules.

use super::{EdgeListError, Line};
use csv::{ReaderBuilder, StringRecord};
use std::borrow::Cow;
use std::collections::BTreeSet;
use std::ops::Range;

/// The characters with which a comment begins.
pub(super) const COMMENT_MARKERS: [char; 2] = ['#', '%'];
/// The separators of CSV besides the tab. The comma is last, because it also occurs in names.
const DELIMITERS: [char; 3] = [';', '|', ','];
/// How R, Python and databases write a missing value.
pub(super) const MISSING_VALUE_SPELLINGS: [&str; 7] =
    ["NA", "nan", "NaN", "None", "null", "NULL", "\\N"];

/// The fields of a file.
pub(super) struct Table<'a> {
    file: &'a str,
    /// The separator of a CSV file, or `None` if any spaces and tabs separate the fields.
    pub(super) delimiter: Option<char>,
    /// The fields of all rows in one buffer, because a file can have a million rows.
    fields: StringRecord,
    /// For each row, its byte offset in the file and its indices in `fields`.
    spans: Vec<(usize, Range<usize>)>,
}

impl<'a> Table<'a> {
    /// Splits a file whose lines end in `\n`. Empty lines are left out.
    ///
    /// # Errors
    ///
    /// If a double quote is never closed, because it would swallow the following edges.
    pub(super) fn split(file: &'a str) -> Result<Self, EdgeListError> {
        let delimiter = detect_delimiter(file);
        let mut table = Self { file, delimiter, fields: StringRecord::new(), spans: Vec::new() };
        if let Some(delimiter) = delimiter {
            table.read_csv(delimiter)?;
        } else {
            let mut offset = 0;
            for line in file.split_inclusive('\n') {
                // Most lines have only ids, and need no search for quotes and brackets.
                if line.bytes().all(|it| it.is_ascii_alphanumeric() || it.is_ascii_whitespace()) {
                    table.push(offset, line.split_ascii_whitespace());
                } else {
                    table.push(offset, split_at_whitespace(line).map(unquote));
                }
                offset += line.len();
            }
        }
        Ok(table)
    }

    fn read_csv(&mut self, delimiter: char) -> Result<(), EdgeListError> {
        let mut reader = ReaderBuilder::new()
            .delimiter(delimiter as u8)
            .has_headers(false)
            .flexible(true)
            .from_reader(self.file.as_bytes());
        let mut record = StringRecord::new();
        let mut end = 0;
        while reader.read_record(&mut record).expect("the file is in memory, and is UTF-8") {
            let start = std::mem::replace(&mut end, reader.position().byte() as usize);
            let text = self.file[start..end].trim_start_matches('\n');
            let offset = end - text.len();
            let spans_lines = text.trim_end().contains('\n');
            if spans_lines && (has_comment_marker(text) || !is_quoted_properly(text, &record)) {
                return Err(EdgeListError::OpenQuote(Line::at_offset(self.file, offset)));
            }
            if needs_lenient_split(text, &record, delimiter) {
                self.push(offset, split_outside_groups(text, |it| it == delimiter).map(unquote));
            } else {
                self.push(offset, record.iter().map(str::trim));
            }
        }
        Ok(())
    }

    fn push(&mut self, offset: usize, fields: impl Iterator<Item = impl AsRef<str>>) {
        let start = self.fields.len();
        self.fields.extend(fields);
        let indices = start..self.fields.len();
        if indices.clone().any(|index| !self.fields[index].is_empty()) {
            self.spans.push((offset, indices));
        }
    }

    /// All rows in the order of the file, including the comments.
    pub(super) fn rows(&self) -> impl Iterator<Item = Row<'_>> {
        (0..self.spans.len()).map(|index| Row { table: self, index })
    }
}

/// One row of a [`Table`].
#[derive(Clone, Copy)]
pub(super) struct Row<'a> {
    table: &'a Table<'a>,
    /// The position among the rows of the table, from 0.
    pub(super) index: usize,
}

impl<'a> Row<'a> {
    fn field_indices(self) -> Range<usize> {
        self.table.spans[self.index].1.clone()
    }

    /// The number of fields.
    pub(super) fn field_count(self) -> usize {
        self.field_indices().len()
    }

    /// The fields, without their quotes and surrounding spaces.
    pub(super) fn fields(self) -> impl Iterator<Item = &'a str> + Clone {
        self.field_indices().map(|index| &self.table.fields[index])
    }

    /// The field in `column`, or an empty text if the row is too short.
    pub(super) fn field(self, column: usize) -> &'a str {
        self.field_indices().nth(column).map_or("", |index| &self.table.fields[index])
    }

    /// The row's first line, as the file has it.
    pub(super) fn text(self) -> &'a str {
        self.table.file[self.table.spans[self.index].0..].lines().next().unwrap_or_default()
    }

    pub(super) fn has_comment_marker(self) -> bool {
        has_comment_marker(&self.table.file[self.table.spans[self.index].0..])
    }

    /// The row's first line, for an error.
    pub(super) fn line(self) -> Line {
        Line::at_offset(self.table.file, self.table.spans[self.index].0)
    }
}

/// The different fields that `rows` have in `columns`.
pub(super) fn distinct_fields<'a>(rows: &[Row<'a>], columns: &[usize]) -> BTreeSet<&'a str> {
    let mut fields = BTreeSet::new();
    fields.extend(rows.iter().flat_map(|row| columns.iter().map(|&column| row.field(column))));
    fields
}

pub(super) fn has_comment_marker(line: &str) -> bool {
    line.trim_start().starts_with(COMMENT_MARKERS)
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

/// Whether this is the dictionary of an edge's attributes, as networkx writes it.
pub(super) fn is_dictionary(field: &str) -> bool {
    field == "{}" || (field.starts_with('{') && field.ends_with('}') && field.contains(": "))
}

/// Whether a field can be the weight or the attributes of an edge, or says that they are missing.
pub(super) fn is_edge_data(field: &str) -> bool {
    is_number(field)
        || is_dictionary(field)
        || field.is_empty()
        || MISSING_VALUE_SPELLINGS.contains(&field)
}

/// Chooses the separator of a file. Returns `None` for any mix of spaces and tabs.
fn detect_delimiter(file: &str) -> Option<char> {
    let lines = data_lines(file);
    // Labels between tabs may contain spaces, but in KONECT's `1 2<tab>5` both separate.
    let starts_with_ids =
        |line: &str| line.split_ascii_whitespace().take(2).all(|word| word.parse::<u64>().is_ok());
    if lines.clone().all(starts_with_ids) {
        return None;
    }
    if lines.clone().all(|line| line.contains('\t')) {
        return Some('\t');
    }
    let count_lines =
        |delimiter| lines.clone().filter(|line| is_separator_in(delimiter, line)).count();
    let counts = DELIMITERS.map(|it| (it, if file.contains(it) { count_lines(it) } else { 0 }));
    let max_count = counts.iter().map(|&(_, count)| count).max().filter(|&count| count > 0)?;
    // Half of the lines are enough, so that a broken line gets an error of its own.
    let is_split = |line: &&str| line.contains(DELIMITERS) || line.contains([' ', '\t']);
    if 2 * max_count < lines.clone().filter(is_split).count() {
        return None;
    }
    // The wrong separator glues fields together, and so makes more labels than the right one.
    let count_labels = |&delimiter: &char| {
        let pair = |line| split_outside_groups(line, move |it| it == delimiter).take(2);
        lines.clone().flat_map(pair).collect::<BTreeSet<_>>().len()
    };
    let best =
        counts.iter().filter(|&&(_, count)| count == max_count).map(|&(delimiter, _)| delimiter);
    best.min_by(|one, other| count_labels(one).cmp(&count_labels(other)))
}

/// Whether `delimiter` seems to separate the fields of `line`, instead of being part of a field.
fn is_separator_in(delimiter: char, line: &str) -> bool {
    let line = line.split_once(" # ").map_or(line, |(edge, _comment)| edge);
    let mut fields = split_outside_groups(line, |it| it == delimiter);
    let (Some(first), Some(last)) = (fields.next(), fields.last()) else { return false };
    // As in `a b 0,5` and `a;b;0,5`.
    let is_in_weight = [' ', ';'].into_iter().any(|other| {
        first.split(other).nth(2).is_some() && line.split(other).skip(2).all(is_number)
    });
    // As in `a,b c {}`.
    let is_in_label = last.ends_with('}') && split_at_whitespace(last).skip(1).any(is_dictionary);
    !(is_in_weight || is_in_label)
}

/// Whether each field of `record` that has a line break is enclosed in quotes in `text`.
fn is_quoted_properly(text: &str, record: &StringRecord) -> bool {
    let mut rest = text;
    record.iter().filter(|field| field.contains('\n')).all(|field| {
        let quoted = format!("\"{}\"", field.replace('"', "\"\""));
        rest.split_once(&quoted).map(|(_, after)| rest = after).is_some()
    })
}

/// Whether a line needs more than the rules of CSV: networkx writes tuples and dictionaries without
/// quotes, and people type a space before a quoted label.
fn needs_lenient_split(text: &str, record: &StringRecord, delimiter: char) -> bool {
    let splits_bracket_group = |(field, next): (&str, &str)| {
        field.trim_start().starts_with(['(', '[', '{'])
            && !field.ends_with([')', ']', '}'])
            && next.starts_with(|it: char| it == ' ' || it.is_ascii_digit())
    };
    let has_split_group =
        delimiter == ',' && record.iter().zip(record.iter().skip(1)).any(splits_bracket_group);
    (has_split_group && text.contains([')', ']', '}']))
        || record.iter().any(|field| field.starts_with(' ') && field.trim_start().starts_with('"'))
}

/// Splits a line at white space, up to a comment that follows an edge.
fn split_at_whitespace(line: &str) -> impl Iterator<Item = &str> {
    let words = split_outside_groups(line, char::is_whitespace).filter(|word| !word.is_empty());
    words.enumerate().map_while(|(column, word)| (column < 2 || word != "#").then_some(word))
}

/// Splits a line into trimmed fields. Text in double quotes or in brackets stays together.
fn split_outside_groups(
    line: &str,
    is_separator: impl Fn(char) -> bool,
) -> impl Iterator<Item = &str> {
    // A quote or a bracket that is never closed belongs to a label, as in `12"`.
    let quotes_are_balanced = line.matches('"').count().is_multiple_of(2);
    let has_brackets = line.contains([')', ']', '}']);
    let mut is_quoted = false;
    let mut depth = 0_u32;
    let ends_field = move |character: char| {
        match character {
            '"' if quotes_are_balanced => is_quoted = !is_quoted,
            '(' | '[' | '{' if has_brackets && !is_quoted => depth += 1,
            ')' | ']' | '}' if !is_quoted => depth = depth.saturating_sub(1),
            _ => {}
        }
        !is_quoted && depth == 0 && is_separator(character)
    };
    line.split(ends_field).map(str::trim)
}

fn unquote(field: &str) -> Cow<'_, str> {
    let inner = field.strip_prefix('"').and_then(|rest| rest.strip_suffix('"'));
    inner.map_or(field.into(), |inner| inner.replace("\"\"", "\"").into())
}
