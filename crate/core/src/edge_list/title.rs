//! Removes the title that people put above a table, such as `Friends, class 7b`. It can be told from
//! an edge only if a header with exact names follows it.

use super::layout::named_columns;
use super::table::{DELIMITERS, SPACES, data_lines, fields_of};
use std::collections::BTreeSet;

/// The maximum number of lines in a title, apart from empty lines and comments.
pub(super) const TITLE_LINES_MAX: usize = 5;

/// Returns the first line of the title, and `file` with empty lines above its header, so that the
/// others keep their numbers. Returns `None` if the file has no title.
pub(super) fn split(file: &str) -> Option<(String, String)> {
    let mut lines = data_lines(file).take(TITLE_LINES_MAX + 1).enumerate();
    let (count, header, separator) =
        lines.find_map(|(at, line)| Some((at, line, separator_of_header(line)?)))?;
    let fields = |line| fields_of(line, separator).into_iter().filter(|it| !it.is_empty());
    // A row is an edge, and neither a title nor a header, if one of its labels occurs elsewhere.
    let mut title = data_lines(file).take(count);
    let labels: BTreeSet<_> = title.clone().flat_map(|line| fields(line).take(2)).collect();
    let mut others = data_lines(file).skip(count).flat_map(|line| fields(line).take(2));
    if labels.is_empty() || others.any(|label| labels.contains(label)) {
        return None;
    }
    let first = title.find(|line| fields(line).next().is_some())?.to_owned();
    let above = file.lines().take_while(|line| line.trim() != header).count();
    Some((first, "\n".repeat(above) + file.splitn(above + 1, '\n').last()?))
}

/// The separator with which `line` has the exact names of two columns of nodes, if there is one.
fn separator_of_header(line: &str) -> Option<char> {
    let has_names = |separator: &char| {
        let fields = fields_of(line, *separator);
        // `Friends from class 7b to class 8` is a title.
        let names = fields.iter().take(if *separator == SPACES { 2 } else { fields.len() });
        named_columns(&names.map(|it| it.to_ascii_lowercase()).collect::<Vec<_>>()).is_some()
    };
    DELIMITERS.into_iter().chain(['\t', SPACES]).find(has_names)
}
