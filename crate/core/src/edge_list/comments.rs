//! Tells comments from edges whose first label begins like one.

use super::EdgeListError;
use super::columns::Layout;
use super::table::{COMMENT_MARKERS, Row, distinct_fields, is_edge_data, is_number};
use std::cell::LazyCell;
use std::collections::BTreeSet;

/// Returns those of the `marked` rows, which begin with `#` or `%`, that are edges with a label
/// such as a hashtag. The others are comments. `body` has the edges without a marker.
///
/// # Errors
///
/// If a row could well be either.
pub(super) fn find_edges<'a>(
    layout: Layout<'a>,
    marked: &[Row<'a>],
    body: &[Row<'a>],
    is_csv: bool,
) -> Result<Vec<Row<'a>>, EdgeListError> {
    let widths: BTreeSet<_> =
        body.iter().chain(&layout.header).map(|row| row.field_count()).collect();
    let labels = LazyCell::new(|| distinct_fields(body, &layout.columns));
    let is_numeric = LazyCell::new(|| labels.iter().all(|label| is_number(label)));
    let is_below_header = |row: &&Row| layout.header.is_none_or(|it| it.index < row.index);
    let mut first_words = BTreeSet::new();
    let mut edges = Vec::new();
    for &row in marked.iter().filter(is_below_header) {
        if !widths.contains(&row.field_count())
            || layout.columns.iter().any(|&column| row.field(column).is_empty())
        {
            continue;
        }
        let [first, second] = [0, 1].map(|column| row.field(column));
        let bare = first.trim_start_matches(COMMENT_MARKERS);
        let is_prose = bare.is_empty() || bare.starts_with(' ');
        let is_disabled_edge =
            labels.contains(bare.trim()) || (*is_numeric && is_number(bare.trim()));
        let is_in_csv_body = is_csv && layout.header.is_some();
        // As `#my network` above the edges. A first word that repeats is more likely a node.
        let is_title = body.first().is_some_and(|it| row.index < it.index)
            && !row.fields().any(is_edge_data)
            && !labels.contains(second)
            && (*is_numeric || first_words.insert(first));
        let is_comment = if is_prose {
            is_disabled_edge || !is_csv || !(is_in_csv_body || labels.contains(second))
        } else {
            !is_in_csv_body && (is_disabled_edge || is_title)
        };
        if labels.contains(first) || (is_in_csv_body && !is_prose && !is_disabled_edge) {
            edges.push(row);
        } else if !is_comment {
            return Err(EdgeListError::UnclearComment(row.line()));
        }
    }
    Ok(edges)
}
