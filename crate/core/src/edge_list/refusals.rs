//! Refuses files that fit the grammar of an edge list, but mean something else. Nothing here
//! changes how a file is read.

use super::layout::{Layout, first_two, stem};
use super::table::{
    Row, distinct_fields, has_comment_marker, is_dictionary, is_edge_data, is_id, is_number,
    is_unique, parse_number,
};
use super::title::TITLE_LINES_MAX;
use super::{EdgeListError, Line};
use std::collections::{BTreeMap, BTreeSet};

/// How a line begins that gives away another format, and the name of that format.
const SIGNATURES: &[(&str, &str)] = &[
    ("*vertices", "Pajek"),
    ("<?xml", "XML"),
    ("<svg", "SVG"),
    ("{\"", "JSON"),
    ("graph [", "GML"),
    ("%%MatrixMarket", "Matrix Market"),
    ("%MatrixMarket", "Matrix Market"),
    ("|--", "Markdown"),
    ("|:-", "Markdown"),
    ("| --", "Markdown"),
    (">>graph6<<", "graph6"),
    (">>sparse6<<", "sparse6"),
    ("╙", "network text"),
    ("# GMT ", "networkx adjlist"),
];
/// Names of columns that describe an edge, and so cannot have its nodes.
const ATTRIBUTE_NAMES: [&str; 7] = ["weight", "time", "timestamp", "date", "year", "type", "label"];
/// Names of a column that may have weights. pandas calls a third column without a name `2`.
const WEIGHT_NAMES: [&str; 4] = ["", "weight", "w", "2"];
/// A pattern, such as a column without repeats, needs this many rows. In fewer, it may be chance.
pub(super) const PATTERN_ROWS_MIN: usize = 3;
/// An edge without a header rarely has more fields than two nodes, a weight and a time.
const USUAL_WIDTH_MAX: usize = 4;

/// Refuses a file that says that it has another format.
pub(super) fn check_signature(number: usize, text: &str) -> Result<(), EdgeListError> {
    let begins =
        |start: &str| text.get(..start.len()).is_some_and(|it| it.eq_ignore_ascii_case(start));
    if begins("% bip ") || text == "% bip" {
        return Err(EdgeListError::Bipartite(Line::new(number, text)));
    }
    match SIGNATURES.iter().find(|(start, _)| begins(start)) {
        Some((_, format)) => Err(EdgeListError::OtherFormat { line: number, format }),
        None => Ok(()),
    }
}

/// Refuses a header below the first row, which would be read as an edge. It may follow a title, or
/// belong to a second table. `first` is the layout that the first of the `rows` gives as a header.
pub(super) fn check_late_header(first: &Layout, rows: &[Row]) -> Result<(), EdgeListError> {
    let has_header = first.is_named || first.has_usual_names();
    let looks_like_header = |at: usize, row: Row| {
        let names_columns =
            |it: Layout| it.is_named || (at <= TITLE_LINES_MAX && it.has_usual_names());
        let may_be_first = || Layout::with_header(row, &[]).is_ok_and(names_columns);
        row.fields.len() > 1
            && !row.fields.iter().any(|it| is_number(it))
            && if has_header { row.fields == rows[0].fields } else { may_be_first() }
    };
    let found = (1..).zip(&rows[1..]).find(|&(at, &row)| looks_like_header(at, row));
    let Some((_, header)) = found else { return Ok(()) };
    // The row `n1,n2` is an edge if `n3` is a node.
    let stems: BTreeSet<_> =
        header.fields.iter().filter(|it| !it.is_empty()).map(|it| stem(it)).collect();
    let others = rows.iter().filter(|row| row.fields != header.fields);
    let mut labels = others.flat_map(|row| row.fields).peekable();
    if labels.peek().is_none() || labels.any(|it| stems.contains(&stem(it))) {
        return Ok(());
    }
    Err(EdgeListError::LateHeader(header.line()))
}

/// Refuses a table without named columns that is a matrix, begins with its size, or has a row with
/// one field. `rows` is not empty.
pub(super) fn check_shape(rows: &[Row]) -> Result<(), EdgeListError> {
    let first = rows[0];
    let body = &rows[1..];
    let last_names = first.fields.iter().rev().take(body.len()).rev().copied();
    let is_labelled_matrix = body.len() > 1
        && !(first.fields.len() > body.len() && is_number(first.field(0)))
        && body[0].fields.len() == body.len() + 1
        && last_names.eq(body.iter().map(|row| row.field(0)));
    if is_labelled_matrix || [rows, body].iter().any(|it| is_matrix(it, 0) || is_matrix(it, 1)) {
        Err(EdgeListError::Matrix(first.line()))
    } else if states_size(first, body) {
        Err(EdgeListError::UnclearHeader(first.line()))
    } else if let Some(row) = rows.iter().find(|row| row.fields.len() < 2) {
        Err(EdgeListError::NoPair(row.line()))
    } else {
        Ok(())
    }
}

/// Whether the columns from `start` are a matrix. Three weighted edges are a square of numbers too,
/// so a small square must have an empty diagonal, or be symmetric.
fn is_matrix(rows: &[Row], start: usize) -> bool {
    let size = rows.len();
    if size < PATTERN_ROWS_MIN {
        return false;
    }
    let cell = |row: usize, column: usize| match rows[row].field(start + column) {
        "" => Some(0.0),
        field => parse_number(field),
    };
    let is_bits = |row: &Row| row.fields.len() > 2 && row.fields.iter().all(|it| is_bit(it));
    let mut positions = (0..size).flat_map(|i| (0..size).map(move |j| (i, j)));
    let is_square = rows.iter().all(|row| row.fields.len() == start + size)
        && positions.clone().all(|(i, j)| cell(i, j).is_some());
    rows.iter().all(is_bits)
        || (is_square
            && (size > USUAL_WIDTH_MAX
                || (0..size).all(|i| cell(i, i) == Some(0.0))
                || (size > PATTERN_ROWS_MIN && positions.all(|(i, j)| cell(i, j) == cell(j, i)))))
}

fn is_bit(field: &str) -> bool {
    matches!(parse_number(field), Some(0.0 | 1.0))
}

/// Whether `first` has the numbers of nodes and edges of `body`, as in many exercises.
fn states_size(first: Row, body: &[Row]) -> bool {
    let [.., nodes, edges] = first.fields else { return false };
    let (Ok(nodes), Ok(edges)) = (nodes.parse::<usize>(), edges.parse::<usize>()) else {
        return false;
    };
    edges == body.len()
        && edges >= PATTERN_ROWS_MIN
        && (first.fields.len() == 2 || first.fields.len() != body[0].fields.len())
        && body.iter().flat_map(first_two).all(|it| it.parse().unwrap_or(0) <= nodes)
}

/// Refuses a table without named columns whose first two do not seem to have the nodes. `body` is
/// not empty.
pub(super) fn check_columns(layout: &Layout, body: &[Row]) -> Result<(), EdgeListError> {
    let [source, target] = layout.columns;
    let first = layout.header.unwrap_or(body[0]).line();
    let joins_bits = |row: &Row| is_bit(row.field(source)) && is_bit(row.field(target));
    if body.len() >= PATTERN_ROWS_MIN && body.iter().all(joins_bits) {
        return Err(EdgeListError::Matrix(first));
    }
    let are_apart =
        || distinct_fields(body, &[source]).is_disjoint(&distinct_fields(body, &[target]));
    let is_unclear = if layout.header.is_none() {
        let is_padded = |row: &Row| row.fields.last() == Some(&"");
        let has_third_label = |row: &Row| is_id(row.field(2)) || !is_edge_data(row.field(2));
        let is_adjacency_list = body.iter().any(is_padded) && body.iter().any(has_third_label);
        (body.len() < PATTERN_ROWS_MIN && body[0].fields.len() > USUAL_WIDTH_MAX)
            || ((is_adjacency_list || body.iter().all(is_pair_and_weight)) && is_unique(body, 0))
    } else if layout.has_paired_names(source) {
        return Ok(());
    } else {
        let has_keys = body.len() >= PATTERN_ROWS_MIN && is_unique(body, source);
        let has_third = !WEIGHT_NAMES.contains(&layout.name(target + 1));
        // As `time,i,j`, `pair,friend1,friend2`, `id,u,v` and `name,age`.
        layout.columns.iter().any(|&column| ATTRIBUTE_NAMES.contains(&layout.name(column)))
            || layout.has_paired_names(target)
            || (has_keys && has_third && is_id(body[0].field(source)))
            || (has_keys && are_apart() && distinct_fields(body, &[target]).len() > 1)
    };
    if is_unclear
        || body.iter().all(has_punctuation)
        || (body[0].fields.len() > 2 && has_label_in_two_columns(layout, body) && are_apart())
    {
        return Err(EdgeListError::UnclearColumns(first));
    }
    Ok(())
}

/// Refuses rows without a header that differ in length, if one is longer than an edge with a weight.
/// Such rows are probably groups of nodes, as in `1,2,3,4` and `1,5,6`. `rows` is not empty.
pub(super) fn check_lengths(rows: &[Row]) -> Result<(), EdgeListError> {
    let further_fields = |row: &Row| {
        let fields = row.fields.iter().skip(2).take_while(|it| !has_comment_marker(it));
        fields.filter(|it| !it.is_empty() && !is_dictionary(it)).count()
    };
    let first = further_fields(&rows[0]);
    match rows.iter().find(|row| further_fields(row) != first) {
        Some(other) if rows.iter().any(|row| further_fields(row) > 1) => {
            Err(EdgeListError::Uneven(other.line()))
        }
        _ => Ok(()),
    }
}

/// Refuses a file in which `#` begins a section. In TGF, `#` alone follows a list of all nodes, and
/// in LGL, `# a` precedes the neighbours of a.
pub(super) fn check_sections(comments: &[Row], rows: &[Row]) -> Result<(), EdgeListError> {
    let heading = match comments {
        [only] if only.text == "#" => {
            let (above, below) = rows.split_at(rows.partition_point(|it| it.number < only.number));
            let nodes = distinct_fields(above, &[0]);
            let has_all = !below.is_empty() && distinct_fields(below, &[0, 1]).is_subset(&nodes);
            has_all.then_some(only)
        }
        [first, others @ ..] if first.text.split(' ').count() == 2 => {
            let nodes = distinct_fields(rows, &[0]);
            others.iter().find(|it| nodes.contains(it.text.trim_start_matches("# ")))
        }
        _ => None,
    };
    heading.map_or(Ok(()), |row| {
        Err(EdgeListError::OtherFormat { line: row.number, format: "TGF/LGL" })
    })
}

/// Whether a row is like `a-b 4`.
fn is_pair_and_weight(row: &Row) -> bool {
    let [pair, weight] = first_two(row);
    pair.contains(['-', ' ']) && !is_number(pair) && is_number(weight)
}

/// Whether a row is like `a -> b` or `a: b c`.
fn has_punctuation(row: &Row) -> bool {
    let is_arrow = |it: &&str| !it.is_empty() && it.chars().all(|it| "-–—<>=→↔".contains(it));
    row.fields.iter().rev().skip(1).any(is_arrow)
        || first_two(row).iter().any(|it| it.ends_with(':'))
}

/// Whether a label occurs in two columns, as `y` does in `x knows y` and `y likes z`.
fn has_label_in_two_columns(layout: &Layout, body: &[Row]) -> bool {
    let mut columns = BTreeMap::new();
    let is_weight = |at, field| WEIGHT_NAMES.contains(&layout.name(at)) && is_edge_data(field);
    body.iter()
        .flat_map(|row| row.fields.iter().enumerate().skip(layout.columns[0]))
        .filter(|&(at, field)| !field.is_empty() && !is_weight(at, field))
        .any(|(at, field)| *columns.entry(field).or_insert(at) != at)
}
