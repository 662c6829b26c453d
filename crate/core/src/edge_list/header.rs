//! Recognises the header of a table, by its words or by its shape. `body` is always the rows below
//! the possible header, without the comments.

use super::EdgeListError;
use super::table::{Row, distinct_fields, is_edge_data, is_number};
use std::collections::BTreeSet;

/// Names for source and target that always make a row a header, in any two columns.
const CERTAIN_NAMES: [(&str, &str); 2] = [("source", "target"), ("from", "to")];
/// Words by which the names of the two columns can differ, as in `FromNodeId,ToNodeId`.
const NAME_PARTS: [(&str, &str); 13] = [
    ("source", "target"),
    ("source", "destination"),
    ("src", "dst"),
    ("src", "dest"),
    ("src", "tgt"),
    ("origin", "dest"),
    ("origin", "destination"),
    ("sender", "receiver"),
    ("sender", "recipient"),
    ("parent", "child"),
    ("quelle", "ziel"),
    ("von", "nach"),
    ("from", "to"),
];
/// Names of columns that describe an edge, and so cannot be its source or target.
pub(super) const ATTRIBUTE_NAMES: [&str; 7] =
    ["weight", "time", "timestamp", "date", "year", "type", "label"];
/// Names of columns that number the rows.
pub(super) const INDEX_NAMES: [&str; 5] = ["", "id", "index", "edge", "edgeid"];
/// Usual names of a column of nodes.
const NODE_NAMES: [&str; 8] =
    ["name", "node", "vertex", "person", "user", "student", "character", "friend"];
/// Only this many columns are searched for source and target, because all pairs are compared.
const NAMED_COLUMNS_MAX: usize = 100;
/// Fewer rows than this have a pattern, such as a column without repeats, too often by chance.
pub(super) const PATTERN_ROWS_MIN: usize = 3;

/// The columns that `header` names as source and target, from 0 and in ascending order, if it does.
pub(super) fn find_named_columns(header: Row, body: &[Row]) -> Option<[usize; 2]> {
    let names = column_names(header, body);
    let find = |name: &str| names.iter().position(|it| it == name);
    let certain = |(source, target)| Some([find(source)?, find(target)?]);
    let by_part = |(source, target): (&str, &str)| {
        let candidates = names.iter().enumerate().filter(|(_, name)| name.contains(source));
        candidates
            .filter_map(|(at, name)| Some([at, find(&name.replacen(source, target, 1))?]))
            .find(|&columns| !has_nodes_of(header, body, columns))
    };
    let numbered = |at| are_numbered(&names, body, at).then_some([at, at + 1]);
    // In `person1,person2,from,to`, the last two columns are times.
    let [one, other] = certain(CERTAIN_NAMES[0])
        .or_else(|| numbered(0))
        .or_else(|| certain(CERTAIN_NAMES[1]))
        .or_else(|| NAME_PARTS.into_iter().find_map(by_part))
        .or_else(|| {
            numbered(1).filter(|_| {
                INDEX_NAMES.contains(&&*names[0]) || ATTRIBUTE_NAMES.contains(&&*names[0])
            })
        })?;
    Some([one.min(other), one.max(other)])
}

/// Keeps only letters and digits, in lower case, so that `Node_1` and `node 1` are one name.
pub(super) fn normalise(name: &str) -> String {
    name.chars().filter(|it| it.is_alphanumeric()).map(|it| it.to_ascii_lowercase()).collect()
}

/// The normalised name of each column, if `header` is one.
pub(super) fn column_names(header: Row, body: &[Row]) -> Vec<String> {
    let index = lacks_index_name(header, body).then(String::new);
    index.into_iter().chain(header.fields().map(normalise)).take(NAMED_COLUMNS_MAX).collect()
}

/// Whether the rows begin with an index for which the header has no field. With spaces as
/// separators, pandas indents such a header, and R quotes it.
pub(super) fn lacks_index_name(header: Row, body: &[Row]) -> bool {
    header.text().starts_with([' ', '\t', '"'])
        && !body.is_empty()
        && body
            .iter()
            .all(|row| row.field_count() > header.field_count() && is_number(row.field(0)))
        && distinct_fields(body, &[0]).len() == body.len()
}

/// Whether a label that `row` has in `columns` occurs in these columns of `body`.
fn has_nodes_of(row: Row, body: &[Row], columns: [usize; 2]) -> bool {
    let labels = columns.map(|column| row.field(column));
    body.iter().any(|other| columns.iter().any(|&column| labels.contains(&other.field(column))))
}

/// Whether the column `at` and the next have names such as `node_1,node_2` or `userA,userB`. Above
/// a row with `node_3`, these are nodes instead.
pub(super) fn are_numbered(names: &[String], body: &[Row], at: usize) -> bool {
    let Some([one, other]) = names.get(at..at + 2) else { return false };
    let stem = [('1', '2'), ('a', 'b')].into_iter().find_map(|(first, second)| {
        one.strip_suffix(first).filter(|&stem| other.strip_suffix(second) == Some(stem))
    });
    let Some(stem) = stem.filter(|it| it.starts_with(char::is_alphabetic)) else { return false };
    let is_similar = |label: &str| {
        normalise(label).strip_prefix(stem).is_some_and(|rest| rest.len() == 1 || is_number(rest))
    };
    !body.is_empty() && !body.iter().any(|row| row.fields().skip(at).take(2).any(is_similar))
}

/// Decides by its shape whether the `first` row of a table is a header.
///
/// # Errors
///
/// If the row looks like a header, but could be an edge too.
pub(super) fn is_header(first: Row, body: &[Row]) -> Result<bool, EdgeListError> {
    let unclear = || Err(EdgeListError::UnclearHeader(first.line()));
    if body.is_empty() || first.field_count() < 2 {
        return Ok(false);
    }
    if first.field(0).is_empty() || lacks_index_name(first, body) {
        return Ok(true);
    }
    let is_numeric = |column| body.iter().all(|row| is_number(row.field(column)));
    if first.fields().all(is_number) {
        // pandas calls columns without names 0, 1 and so on.
        let counts_columns = first.fields().zip(0..).all(|(field, at)| field.parse() == Ok(at));
        let has_numbers = body.iter().any(|row| row.fields().take(2).any(is_number));
        let Some((nodes, edges)) = stated_sizes(first, body) else {
            return Ok(counts_columns && !has_numbers);
        };
        let is_exact = edges == body.len() && first.field_count() == 2;
        // No node has an id above the number of nodes.
        let is_no_edge = edges > nodes || !has_numbers;
        return if is_exact == is_no_edge { Ok(is_exact) } else { unclear() };
    }
    if first.fields().any(|field| !field.is_empty() && is_edge_data(field)) {
        // As `p tw 5 6` above ids.
        return Ok([0, 1]
            .into_iter()
            .all(|column| !is_edge_data(first.field(column)) && is_numeric(column))
            && first.field_count() != body[0].field_count());
    }
    let names_numbers = |column| !first.field(column).is_empty() && is_numeric(column);
    let names_weights = (2..first.field_count()).any(names_numbers);
    if has_nodes_of(first, body, [0, 1]) {
        return if names_weights { unclear() } else { Ok(false) };
    }
    let names_nodes = first.fields().take(2).any(|name| NODE_NAMES.contains(&&*normalise(name)));
    if names_nodes || names_weights || names_numbers(0) || names_numbers(1) {
        return Ok(true);
    }
    // A first row such as `hero,comic` may be a header: read as an edge, it would be the only one
    // that shares no node with another.
    if body.len() >= PATTERN_ROWS_MIN && !has_isolated_edge(body) { unclear() } else { Ok(false) }
}

/// The numbers of nodes and edges, if `first` states those of `body`, as many exercises do.
/// One more row may follow the edges, such as a query.
fn stated_sizes(first: Row, body: &[Row]) -> Option<(usize, usize)> {
    let nodes: usize = first.field(0).parse().ok()?;
    let edges: usize = first.field(1).parse().ok()?;
    let is_node = |field: &str| field.parse().ok().is_none_or(|id: usize| id <= nodes);
    let fits = edges >= PATTERN_ROWS_MIN
        && matches!(body.len().checked_sub(edges), Some(0 | 1))
        && body.iter().all(|row| row.fields().take(2).all(is_node));
    fits.then_some((nodes, edges))
}

/// Whether the first two columns have an edge whose nodes occur in no other row.
fn has_isolated_edge(rows: &[Row]) -> bool {
    let mut seen = BTreeSet::new();
    let labels = rows.iter().flat_map(|row| row.fields().take(2));
    let repeated: BTreeSet<_> = labels.filter(|&label| !seen.insert(label)).collect();
    rows.iter().any(|row| row.fields().take(2).all(|label| !repeated.contains(label)))
}
