//! Finds the header of a table, and its two columns of nodes. Only exact names choose columns.
//! Without them, the nodes are in the first two columns after an index.

use super::EdgeListError::{
    self, NodeTable, UnclearColumns, UnclearComment, UnclearHeader, Uneven,
};
use super::refusals::PATTERN_ROWS_MIN;
use super::table::{
    COMMENT_MARKERS, MISSING_VALUES, Row, SPACES, distinct_fields, is_dictionary, is_edge_data,
    is_id, is_number, is_unique, parse_number,
};
use std::cell::LazyCell;
use std::collections::BTreeSet;

/// The names that choose the columns of the nodes, in order of precedence.
const NODE_COLUMNS: [[&str; 2]; 3] = [["source", "target"], ["src", "dst"], ["from", "to"]];
/// Usual names of a first column of nodes. They tell a header from an edge, but choose no column.
const NODE_NAMES: [&str; 10] =
    ["source", "src", "origin", "sender", "parent", "name", "node", "person", "user", "student"];

/// Where the edges of a table are.
pub(super) struct Layout<'a> {
    pub(super) header: Option<Row<'a>>,
    /// The name of each column in lower case, if there is a header. An index has an empty name.
    pub(super) names: Vec<String>,
    /// The columns of the two nodes, from 0 and in ascending order.
    pub(super) columns: [usize; 2],
    /// Whether names chose the columns.
    pub(super) is_named: bool,
}

impl<'a> Layout<'a> {
    pub(super) const PLAIN: Self =
        Self { header: None, names: Vec::new(), columns: [0, 1], is_named: false };

    /// The layout that a table has if its first row is a header.
    ///
    /// # Errors
    ///
    /// If the table lists nodes, or `from` and `to` are times, as in `husband,wife,from,to`.
    pub(super) fn with_header(header: Row<'a>, body: &[Row]) -> Result<Self, EdgeListError> {
        let mut names = Vec::from_iter(lacks_index_name(header, body).then(String::new));
        names.extend(header.fields.iter().map(|it| it.to_ascii_lowercase()));
        let start =
            names.iter().take_while(|it| it.is_empty() || it.starts_with("unnamed: ")).count();
        let found = named_columns(&names);
        let mut columns = found.unwrap_or([start, start + 1]);
        columns.sort_unstable();
        let layout = Self { header: Some(header), names, columns, is_named: found.is_some() };
        match columns.map(|column| layout.name(column)) {
            ["from", _] if columns[0] >= start + 2 => Err(UnclearColumns(header.line())),
            ["id", "label" | "name"] => Err(NodeTable(header.line())),
            _ => Ok(layout),
        }
    }

    pub(super) fn name(&self, column: usize) -> &str {
        self.names.get(column).map_or("", String::as_str)
    }

    /// Whether `column` and the next have names such as `node_1,node_2` or `FromId,ToId`.
    pub(super) fn has_paired_names(&self, column: usize) -> bool {
        let name = self.name(column);
        let mut parts =
            NODE_COLUMNS.iter().chain(&[["1", "2"], ["_a", "_b"], ["sender", "receiver"]]);
        !is_number(name)
            && parts.any(|[one, other]| {
                name.contains(one) && name.replacen(one, other, 1) == self.name(column + 1)
            })
    }

    /// Whether the first columns have names that are usual for nodes.
    pub(super) fn has_usual_names(&self) -> bool {
        self.has_paired_names(0) || NODE_NAMES.contains(&self.name(0))
    }

    /// Whether the `first` row, from which this layout was made, is a header, although it has none
    /// of the exact names.
    ///
    /// # Errors
    ///
    /// If the row could be a header as well as an edge.
    pub(super) fn is_header(
        &self,
        first: Row,
        body: &[Row],
        separator: char,
    ) -> Result<bool, EdgeListError> {
        // The row `,2` is an edge that lacks a node, because an index would leave only one column.
        if body.is_empty() || matches!(first.fields, ["", _]) {
            return Ok(false);
        }
        // The row `n1,n2` is an edge if `n3` is a node.
        let stems = [0, 1].map(|column| stem(first.field(column)));
        let has_node = body.iter().flat_map(first_two).any(|label| stems.contains(&stem(label)));
        // pandas calls columns without names 0, 1 and so on.
        let counts_columns = first.fields.iter().zip(0..).all(|(it, at)| it.parse() == Ok(at));
        if self.columns != [0, 1] || (counts_columns && !has_node) {
            return Ok(true);
        } else if first.fields.iter().any(|field| !field.is_empty() && is_edge_data(field)) {
            return Ok(false);
        }
        let is_above_numbers = (0..first.fields.len()).any(|column| {
            !first.field(column).is_empty() && body.iter().all(|row| is_number(row.field(column)))
        });
        // A CSV file with further columns usually has a header, so there an edge is not assumed.
        let is_plain = first.fields.len() == 2 || separator == SPACES;
        match (has_node, is_above_numbers) {
            (false, true) => Ok(true),
            (true, false) => Ok(false),
            (false, false) if self.has_usual_names() => Ok(true),
            (false, false)
                if is_plain && (body.len() < PATTERN_ROWS_MIN || has_isolated_edge(body)) =>
            {
                Ok(false)
            }
            _ => Err(UnclearHeader(first.line())),
        }
    }

    /// Verifies that the rows line up. If they do not, a label probably contains the separator.
    ///
    /// # Errors
    ///
    /// If a row lacks a label, or differs from the others by more than a weight.
    pub(super) fn check_widths(&self, body: &[Row<'a>]) -> Result<(), EdgeListError> {
        body.iter().try_for_each(|&row| self.labels(row).map(drop))?;
        let shortest = body.iter().map(|row| row.fields.len()).min().unwrap_or(0);
        let width = if self.header.is_some() { self.names.len() } else { shortest };
        // Then `1 2 3` may be a row number and an edge, or a node and its two neighbours.
        let has_keys =
            LazyCell::new(|| body.iter().all(|it| is_id(it.field(0))) && is_unique(body, 0));
        let is_weight = |it| self.names.len() <= 2 && is_edge_data(it) && !(is_id(it) && *has_keys);
        let is_uneven = |row: &&Row<'a>| {
            (self.header.is_none() && row.fields.iter().skip(3).any(|it| is_dictionary(it)))
                || (row.fields.len() < width && self.columns != [0, 1])
                || !row.fields.iter().skip(width).all(|it| it.is_empty() || is_weight(it))
        };
        body.iter().find(is_uneven).map_or(Ok(()), |row| Err(Uneven(row.line())))
    }

    /// Returns those of the `marked` rows, which begin with `#` or `%`, that are edges with a label
    /// such as a hashtag. `body` has the other edges.
    ///
    /// # Errors
    ///
    /// If a row could be a comment as well as an edge.
    pub(super) fn marked_edges(
        &self,
        marked: &[Row<'a>],
        body: &[Row<'a>],
        separator: char,
    ) -> Result<Vec<Row<'a>>, EdgeListError> {
        let nodes = LazyCell::new(|| distinct_fields(body, &self.columns));
        let first = self.header.unwrap_or_else(|| body[0]);
        let is_csv = self.header.is_some() && separator != SPACES;
        let widths: BTreeSet<_> = body.iter().chain([&first]).map(|row| row.fields.len()).collect();
        let mut edges = Vec::new();
        for &row in marked.iter().filter(|row| widths.contains(&row.fields.len())) {
            let bare = row.field(0).trim_start_matches(COMMENT_MARKERS);
            let is_disabled_edge = nodes.contains(bare) || is_id(bare);
            let is_title = row.number < first.number
                && !row.fields.iter().any(|it| nodes.contains(it) || is_edge_data(it));
            if nodes.contains(row.field(0)) || (is_csv && !is_title && !is_disabled_edge) {
                edges.push(row);
            } else if !is_title && (is_csv || !is_disabled_edge) {
                return Err(UnclearComment(row.line()));
            }
        }
        Ok(edges)
    }

    /// The two labels of a row.
    ///
    /// # Errors
    ///
    /// If one of them is missing.
    pub(super) fn labels(&self, row: Row<'a>) -> Result<[&'a str; 2], EdgeListError> {
        let labels = self.columns.map(|column| row.field(column));
        if labels.iter().any(|label| label.is_empty() || is_dictionary(label)) {
            return Err(EdgeListError::NoPair(row.line()));
        }
        // Beside another code of two capitals, NA is a country or a continent.
        let is_code =
            |label: &&str| label.len() == 2 && label.bytes().all(|it| it.is_ascii_uppercase());
        let is_missing = |label: &&str| {
            MISSING_VALUES.contains(label) && !row.text.contains(&format!("\"{label}\""))
        };
        if labels.iter().any(is_missing) && !labels.iter().all(is_code) {
            return Err(EdgeListError::MissingValue(row.line()));
        }
        Ok(labels)
    }

    /// The columns in which a row has more than its labels. networkx writes `{}` for no attributes.
    pub(super) fn further_columns(&self, row: Row) -> impl Iterator<Item = usize> {
        (0..row.fields.len())
            .filter(move |at| !self.columns.contains(at) && !matches!(row.field(*at), "" | "{}"))
    }

    /// Whether a row joins two nodes although it has a 0, by which its author may mean "no edge".
    pub(super) fn has_zero(&self, row: Row) -> bool {
        let [source, target] = self.columns;
        let is_index = |at| self.name(at) == "id" || (at < source && self.name(at).is_empty());
        let is_zero = |at| !is_index(at) && parse_number(row.field(at)) == Some(0.0);
        row.field(source) != row.field(target) && self.further_columns(row).any(is_zero)
    }
}

/// The two columns that exact `names` choose. The names are in lower case.
pub(super) fn named_columns(names: &[String]) -> Option<[usize; 2]> {
    let find = |name| names.iter().position(|it| it == name);
    NODE_COLUMNS.iter().find_map(|[one, other]| Some([find(one)?, find(other)?]))
}

/// Whether the rows begin with an index for which the header has no field. With spaces as
/// separators, pandas indents such a header, and R quotes it.
fn lacks_index_name(header: Row, body: &[Row]) -> bool {
    header.text.starts_with([' ', '\t', '"'])
        && !body.is_empty()
        && body.iter().all(|row| row.fields.len() > header.fields.len() && is_id(row.field(0)))
        && is_unique(body, 0)
}

pub(super) fn first_two<'a>(row: &Row<'a>) -> [&'a str; 2] {
    [row.field(0), row.field(1)]
}

/// A label without the digits at its end, and whether it had any.
pub(super) fn stem(label: &str) -> (&str, bool) {
    let stem = label.trim_end_matches(|it: char| it.is_ascii_digit());
    (stem, stem != label)
}

/// Whether there is an edge whose nodes occur in no other row.
fn has_isolated_edge(rows: &[Row]) -> bool {
    let mut seen = BTreeSet::new();
    let repeated: BTreeSet<_> =
        rows.iter().flat_map(first_two).filter(|&label| !seen.insert(label)).collect();
    rows.iter().any(|row| first_two(row).iter().all(|label| !repeated.contains(label)))
}
