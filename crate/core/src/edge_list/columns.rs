//! Finds the two columns of a table that have the edges. Where the file suggests that the obvious
//! reading is wrong, it is refused, and the error says how to make it clear.

use super::EdgeListError;
use super::header::{
    self, ATTRIBUTE_NAMES, INDEX_NAMES, PATTERN_ROWS_MIN, are_numbered, column_names, is_header,
    lacks_index_name, normalise,
};
use super::table::{
    MISSING_VALUE_SPELLINGS, Row, distinct_fields, is_dictionary, is_edge_data, is_number,
};
use std::collections::BTreeSet;

/// An edge without a header rarely has more fields than two nodes, a weight and a time.
const USUAL_WIDTH_MAX: usize = 4;

/// Where the edges of a table are.
#[derive(Clone, Copy)]
pub(super) struct Layout<'a> {
    pub(super) header: Option<Row<'a>>,
    /// The columns of the two nodes, from 0 and in ascending order.
    pub(super) columns: [usize; 2],
}

impl<'a> Layout<'a> {
    /// The layout of a table whose first row names the source and the target, if it does. `rows`
    /// has no comments, and is not empty.
    pub(super) fn from_names(rows: &[Row<'a>]) -> Option<Self> {
        let (&header, body) = rows.split_first()?;
        Some(Self { header: Some(header), columns: header::find_named_columns(header, body)? })
    }

    /// The layout of a table that does not name source and target. They are its first two columns,
    /// apart from an index or an arrow. `rows` has no comments, and is not empty.
    ///
    /// # Errors
    ///
    /// If the first row may or may not be an edge, or other columns seem to have the nodes.
    pub(super) fn from_shape(rows: &[Row<'a>]) -> Result<Self, EdgeListError> {
        if rows.iter().all(|row| is_arrow(row.field(1)) && row.fields().skip(3).all(is_edge_data)) {
            return Ok(Self { header: None, columns: [0, 2] });
        }
        let header = is_header(rows[0], &rows[1..])?.then_some(rows[0]);
        let body = &rows[usize::from(header.is_some())..];
        let names = header.map(|it| column_names(it, body)).unwrap_or_default();
        let start =
            names.iter().take_while(|it| it.is_empty() || it.starts_with("unnamed")).count();
        let layout = Self { header, columns: [start, start + 1] };
        let names_attribute =
            names.iter().skip(start).take(2).any(|it| ATTRIBUTE_NAMES.contains(&&**it));
        // `name,friend1,friend2` has two edges in a row, but `pair,friend1,friend2` has one.
        if names_attribute
            || are_numbered(&names, body, 1)
            || layout.is_other_notation(body)
            || layout.has_nodes_elsewhere(body)
        {
            return Err(EdgeListError::UnclearColumns(rows[0].line()));
        }
        Ok(layout)
    }

    /// Whether the rows are like `Ann Lee - Bob Ray`, `a b: 4` or `a-b 4`, or all edges are in one
    /// or two rows.
    fn is_other_notation(self, body: &[Row]) -> bool {
        let [source, target] = self.columns;
        let has_marks = |row: &Row| {
            row.fields().take(row.field_count() - 1).any(is_arrow)
                || self.columns.iter().any(|&column| row.field(column).ends_with(':'))
        };
        let is_pair_and_weight = |row: &Row| {
            let pair = row.field(source);
            pair.contains(['-', ' ']) && !is_number(pair) && is_number(row.field(target))
        };
        body.iter().all(has_marks)
            || (body.iter().all(is_pair_and_weight)
                && distinct_fields(body, &[source]).len() == body.len())
            || (self.header.is_none()
                && body.len() < PATTERN_ROWS_MIN
                && body[0].field_count() > USUAL_WIDTH_MAX)
    }

    /// Whether the table looks like `1,x,y` (an id first), `x knows y` (a relation in the middle),
    /// `id,name,age` (nodes instead of edges) or `x,"y,z"` (a list of neighbours).
    fn has_nodes_elsewhere(self, body: &[Row]) -> bool {
        let [source, target] = self.columns;
        let has_third = body.iter().all(|row| !row.field(target + 1).is_empty());
        let has_third_label =
            has_third && body.iter().any(|row| !is_edge_data(row.field(target + 1)));
        if !has_third_label && self.header.is_none() {
            return false;
        }
        let [sources, targets, thirds] =
            [source, target, target + 1].map(|it| distinct_fields(body, &[it]));
        let are_apart = sources.is_disjoint(&targets);
        let is_key = self.header.is_some() && sources.len() == body.len();
        let is_shared = |label: &&str| sources.contains(label) || targets.contains(label);
        let is_id =
            self.header.is_some_and(|it| INDEX_NAMES.contains(&&*normalise(it.field(source))));
        let is_list = |field: &&str| {
            field.contains([',', ';'])
                && field.split([',', ';']).any(|it| sources.contains(it.trim()))
        };
        (is_key && is_id && has_third)
            || (is_key && targets.iter().any(is_list))
            || (is_key && are_apart && body.len() >= PATTERN_ROWS_MIN && targets.len() > 1)
            || (are_apart && has_third_label && thirds.iter().any(is_shared))
    }

    /// The two labels of a row.
    ///
    /// # Errors
    ///
    /// If one of them is missing.
    pub(super) fn edge_labels(self, row: Row<'a>) -> Result<[&'a str; 2], EdgeListError> {
        let labels = self.columns.map(|column| row.field(column));
        if labels.iter().any(|label| label.is_empty() || is_dictionary(label)) {
            return Err(EdgeListError::NoPair(row.line()));
        }
        // Beside another code of two capitals, NA is a country or a continent.
        let is_code =
            |label: &&str| label.len() == 2 && label.bytes().all(|it| it.is_ascii_uppercase());
        let is_missing = |label: &&str| {
            MISSING_VALUE_SPELLINGS.contains(label) && !row.text().contains(&format!("\"{label}\""))
        };
        if labels.iter().any(is_missing) && !labels.iter().all(is_code) {
            return Err(EdgeListError::MissingValue(row.line()));
        }
        Ok(labels)
    }

    /// Whether a row has more than its two labels. networkx writes `{}` for no attributes.
    pub(super) fn has_further_fields(self, row: Row) -> bool {
        let mut fields = row.fields().enumerate();
        row.field_count() > 2
            && fields.any(|(column, field)| {
                !self.columns.contains(&column) && !matches!(field, "" | "{}") && !is_arrow(field)
            })
    }

    /// Verifies that the rows line up. If they do not, a label probably contains the separator.
    ///
    /// # Errors
    ///
    /// If a row of `body` lacks a label, or has fields that are unlike those of the other rows.
    pub(super) fn check_widths(self, body: &[Row<'a>]) -> Result<(), EdgeListError> {
        let widths: BTreeSet<_> = body.iter().map(|row| row.field_count()).collect();
        let Some(&shortest) = widths.first() else { return Ok(()) };
        if let Some(row) = body.iter().find(|row| row.field_count() <= self.columns[1]) {
            return Err(EdgeListError::NoPair(row.line()));
        }
        let named = self
            .header
            .filter(|it| !it.fields().all(is_number) || self.columns != [0, 1])
            .map(|it| it.field_count() + usize::from(lacks_index_name(it, body)));
        let width = named.unwrap_or(shortest);
        // Below `from to`, the row `1 2 3` could have a row number or a weight.
        let has_three_ids = |row: &Row| row.field(2).parse::<u64>().is_ok();
        if shortest > width
            && body.iter().all(has_three_ids)
            && distinct_fields(body, &[0]).len() == body.len()
        {
            return Err(EdgeListError::Uneven(body[0].line()));
        }
        let is_uneven = |row: &&Row| {
            let is_weight =
                |field: &str| self.columns == [0, 1] && widths.len() <= 2 && is_edge_data(field);
            let has_late_dictionary = named.is_none() && row.fields().skip(3).any(is_dictionary);
            let is_padding = |field: &str| field.is_empty();
            has_late_dictionary
                || (row.field_count() < width && self.columns != [0, 1])
                || !row.fields().skip(width).all(|field| is_padding(field) || is_weight(field))
        };
        body.iter().find(is_uneven).map_or(Ok(()), |row| Err(EdgeListError::Uneven(row.line())))
    }
}

/// Whether a field only connects two labels, as in `a -> b`.
fn is_arrow(field: &str) -> bool {
    !field.is_empty() && field.chars().all(|it| "-–—<>=→↔".contains(it))
}
