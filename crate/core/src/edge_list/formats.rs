//! Recognises graph formats that are not edge lists, so that they are refused by name instead of
//! running as some other network. None of them is parsed: the error has a line of Python that
//! converts the file, and `crate/python/tests/test_network_files.py` runs these lines.

use super::EdgeListError;
use super::table::{
    Row, Table, data_lines, distinct_fields, is_dictionary, is_number, parse_number,
};
use std::collections::BTreeSet;

/// A square of numbers with at least this many columns is a matrix, whatever the numbers are.
const MATRIX_SIZE_MIN: usize = 6;

/// The error for a format that the Python expression `reader` reads into a graph of networkx.
/// `imports` lists the further modules that the expression needs, each after a comma.
fn convertible_format_error(format: &'static str, imports: &str, reader: &str) -> EdgeListError {
    // The attributes are left out, because one of them may be called `source`.
    let write = "nx.to_pandas_edgelist(nx.Graph(g.edges())).to_csv('edges.csv', index=False)";
    let python = format!("import networkx as nx{imports}; g = {reader}; {write}");
    EdgeListError::ConvertibleFormat { format, python }
}

/// The error for a format that is known by its keywords, or `None` if `file` has none of them.
pub(super) fn detect_by_keywords(file: &str) -> Option<EdgeListError> {
    let lines = data_lines(file).filter(|line| !line.starts_with("//"));
    let first = lines.clone().next().unwrap_or_default().to_ascii_lowercase();
    let begins = |keywords: &[&str]| keywords.iter().any(|keyword| first.starts_with(keyword));
    let last = file.trim_end().chars().next_back().unwrap_or_default();
    let has_line = |keyword: &str| {
        let mut starts = lines.clone().filter_map(|line| line.get(..keyword.len()));
        file.contains(&keyword[..1]) && starts.any(|start| start.eq_ignore_ascii_case(keyword))
    };
    let networkx = |format, reader| Some(convertible_format_error(format, "", reader));
    let other = |format| Some(EdgeListError::OtherFormat { format });

    if has_line("*edgeslist") || has_line("*arcslist") {
        // networkx would read only the first neighbour of each node.
        other("Pajek")
    } else if has_line("*vertices") {
        networkx("Pajek", "nx.read_pajek('FILE', encoding='utf-8-sig')")
    } else if last == ']' && has_line("graph") {
        let label = if file.contains("label") { "label" } else { "id" };
        // Many published files repeat an edge, which networkx accepts only in a multigraph.
        let text = "open('FILE').read().replace('[', '[ multigraph 1 ', 1)";
        Some(convertible_format_error("GML", "", &format!("nx.parse_gml({text}, label='{label}')")))
    } else if begins(&["<"]) && file.contains("<graphml") {
        networkx("GraphML", "nx.read_graphml('FILE')")
    } else if begins(&["<"]) && file.contains("<gexf") {
        networkx("GEXF", "nx.read_gexf('FILE')")
    } else if begins(&[">>graph6<<"]) {
        networkx("graph6", "nx.read_graph6('FILE')")
    } else if begins(&[">>sparse6<<"]) {
        networkx("sparse6", "nx.read_sparse6('FILE')")
    } else if begins(&["leda.graph"]) {
        networkx("LEDA", "nx.read_leda('FILE')")
    } else if last == '}' && begins(&["graph", "digraph", "strict", "/*"]) && is_dot(file) {
        networkx("DOT", "nx.nx_pydot.read_dot('FILE')")
    } else if is_matrix_market(file) && !is_coordinate_list(file) {
        Some(convertible_format_error(
            "Matrix Market",
            ", scipy",
            "nx.Graph(scipy.io.mmread('FILE'))",
        ))
    } else if lines.clone().find(|line| !line.starts_with('c')).is_some_and(is_dimacs_problem) {
        networkx("DIMACS", "nx.Graph([s.split()[1:3] for s in open('FILE') if s[0] in 'ae'])")
    } else if is_json(file) {
        Some(json_error(file))
    } else if begins(&["<"]) && file.contains("</") {
        other("HTML/XML")
    } else if begins(&["dl"]) && file.to_ascii_lowercase().contains("data:") {
        other("UCINET DL")
    } else if begins(&["\\documentclass", "\\begin{"]) {
        other("LaTeX")
    } else if begins(&["|"]) && file.contains("--") {
        other("Markdown")
    } else if begins(&["╙", "╟", "+-- "]) {
        other("network text")
    } else if is_tgf(file) {
        other("TGF")
    } else if is_lgl(file) {
        other("LGL")
    } else {
        None
    }
}

fn is_matrix_market(file: &str) -> bool {
    file.trim_start_matches(['%', ' ']).starts_with("MatrixMarket")
}

/// Whether `file` is a sparse square matrix of Matrix Market. Below its line of sizes, such a file
/// is an ordinary edge list.
pub(super) fn is_coordinate_list(file: &str) -> bool {
    let sizes: Vec<_> = data_lines(file).take(1).flat_map(str::split_whitespace).take(4).collect();
    is_matrix_market(file) && matches!(sizes[..], [rows, columns, _] if rows == columns)
}

/// The Trivial Graph Format lists each node once, then a line `#`, and then the edges.
fn is_tgf(file: &str) -> bool {
    let Some((nodes, edges)) = file.split_once("\n#\n") else { return false };
    let mut ids = BTreeSet::new();
    let words =
        |text, count| data_lines(text).flat_map(move |line| line.split_whitespace().take(count));
    words(nodes, 1).all(|id| ids.insert(id))
        && data_lines(edges).next().is_some()
        && words(edges, 2).all(|id| ids.contains(id))
}

fn is_dot(file: &str) -> bool {
    file.contains("--") || file.contains("->")
}

/// Whether this is a line such as `p edge 34 78`.
fn is_dimacs_problem(line: &str) -> bool {
    let words: Vec<_> = line.split_whitespace().take(5).collect();
    matches!(words[..], ["p", "edge" | "edges" | "col" | "max" | "min" | "sp", _, _])
}

fn is_json(file: &str) -> bool {
    let start: String = file.chars().filter(|it| !it.is_whitespace()).take(2).collect();
    ["{\"", "[{", "[["].contains(&&*start) && file.trim_end().ends_with(['}', ']'])
}

fn json_error(file: &str) -> EdgeListError {
    let has_key = |key: &&str| file.contains(&format!("\"{key}\""));
    let data = "json.load(open('FILE', 'rb'))";
    let reader = match ["elements", "adjacency", "links", "edges"].into_iter().find(has_key) {
        Some("elements") => format!("nx.cytoscape_graph({data})"),
        Some("adjacency") => format!("nx.adjacency_graph({data})"),
        Some(key) => format!("nx.node_link_graph({data}, edges='{key}')"),
        None => return EdgeListError::OtherFormat { format: "JSON" },
    };
    convertible_format_error("JSON", ", json", &reader)
}

/// In LGL, a line `# a` is followed by the neighbours of a, each with an optional weight. Such a
/// line is no comment if it names one of the neighbours before it.
fn is_lgl(file: &str) -> bool {
    let is_heading = |line: &str| line.starts_with("# ") && line.split_whitespace().count() == 2;
    if !file.lines().next().is_some_and(is_heading) {
        return false;
    }
    let mut neighbours = BTreeSet::new();
    file.lines().any(|line| {
        neighbours.extend(line.split_whitespace().next());
        is_heading(line) && neighbours.contains(line[1..].trim())
    })
}

/// The error for a matrix, or `None` if `table` is not one. `rows` are those without a comment
/// marker, and there is at least one.
pub(super) fn detect_matrix(table: &Table, rows: &[Row]) -> Option<EdgeListError> {
    // The label of a row may begin like a comment.
    let full_rows: Vec<_> =
        table.rows().filter(|row| row.field_count() >= rows[0].field_count()).collect();
    let layouts = [(true, true), (false, false), (true, false), (false, true)];
    let (header, index) = layouts.into_iter().find(|&(header, index)| {
        is_matrix(rows, header, index) || (index && is_matrix(&full_rows, header, index))
    })?;
    let labels = if index { "index" } else { "columns" };
    let [header, index] = [header, index].map(|it| if it { "0" } else { "None" });
    let sep = table.delimiter.map_or(r"r'\s+'".into(), |it| format!("{it:?}"));
    let read = format!("pd.read_csv('FILE', sep={sep}, header={header}, index_col={index})");
    let reader =
        format!("nx.from_numpy_array((m := {read}).fillna(0).values, nodelist=list(m.{labels}))");
    Some(convertible_format_error("matrix", ", pandas as pd", &reader))
}

/// The error for an adjacency list, or `None` if `table` is not one. `rows` is as in
/// [`detect_matrix`].
pub(super) fn detect_adjacency_list(table: &Table, rows: &[Row]) -> Option<EdgeListError> {
    let delimiter = table.delimiter.map(|it| format!(", delimiter={it:?}")).unwrap_or_default();
    // networkx puts this comment into both kinds of adjacency list, and not into edge lists.
    let is_from_networkx = table.rows().take(2).any(|row| row.text().starts_with("# GMT "));
    let reader = if is_number(rows[0].field(1)) && rows.iter().any(|it| is_dictionary(it.field(1)))
    {
        format!("nx.read_multiline_adjlist('FILE'{delimiter})")
    } else if is_list_with_colons(rows) {
        "nx.parse_adjlist(s.replace(':', ' ').replace(',', ' ') for s in open('FILE'))".into()
    } else if is_metis(rows) {
        return Some(EdgeListError::OtherFormat { format: "METIS" });
    } else if is_from_networkx || is_adjacency_list(rows) {
        format!("nx.read_adjlist('FILE'{delimiter})")
    } else {
        return None;
    };
    Some(convertible_format_error("adjacency_list", "", &reader))
}

/// Whether `rows` are a matrix, with labels in the first row (`has_header`) and in the first column
/// (`has_index`). Three weighted edges are a square of numbers too, so a small square needs more
/// evidence.
fn is_matrix(rows: &[Row], has_header: bool, has_index: bool) -> bool {
    let body = &rows[usize::from(has_header)..];
    let size = body.len();
    let start = usize::from(has_index);
    let Some(width) = body.first().map(|row| row.field_count() - start) else { return false };
    let cell = |row: usize, column: usize| match body[row].field(start + column) {
        "" => Some(0.0),
        field => parse_number(field),
    };
    let mut positions = (0..size).flat_map(|row| (0..width).map(move |column| (row, column)));
    if size < 2 || body.iter().any(|row| row.field_count() != start + width) {
        return false;
    }
    if has_header && has_index && width == size {
        // With a number in the corner, the first row and column belong to a larger matrix.
        if rows[0].field_count() > size && is_number(rows[0].field(0)) {
            return false;
        }
        let labels = rows[0].fields().skip(rows[0].field_count().saturating_sub(size));
        if labels.eq(body.iter().map(|row| row.field(0))) {
            return true;
        }
    }
    if size < 3 || width < 3 {
        return false;
    }
    if !has_index && positions.clone().all(|(i, j)| matches!(cell(i, j), Some(0.0 | 1.0))) {
        return true;
    }
    let is_square = width == size && positions.clone().all(|(i, j)| cell(i, j).is_some());
    is_square
        && (size >= MATRIX_SIZE_MIN
            || (0..size).all(|i| cell(i, i) == Some(0.0))
            || (size > 3 && positions.all(|(i, j)| cell(i, j) == cell(j, i))))
}

/// The number of fields that are not empty. A spreadsheet pads short rows with empty ones.
fn filled_width(row: &Row) -> usize {
    row.fields().filter(|field| !field.is_empty()).count()
}

/// Whether the rows differ in length, and some of them are longer than an edge.
fn has_ragged_rows(rows: &[Row]) -> bool {
    let width = filled_width(&rows[0]);
    rows.iter().any(|row| row.field_count() > 2)
        && rows.iter().any(|row| filled_width(row) != width)
}

/// Whether each row has a node of its own, followed by any number of neighbours.
fn is_adjacency_list(rows: &[Row]) -> bool {
    let is_id = |field: &str| field.parse::<u64>().is_ok();
    let is_like_labels = |row: &Row| {
        let mut further = row.fields().skip(2).filter(|field| !field.is_empty());
        if is_id(row.field(0)) {
            further.all(is_id)
        } else {
            further.all(|field| !is_number(field) && !is_dictionary(field))
        }
    };
    has_ragged_rows(rows)
        && rows.iter().all(is_like_labels)
        && distinct_fields(rows, &[0]).len() == rows.len()
}

/// Whether the rows are like `a: b, c`, where some neighbour has a row of its own.
fn is_list_with_colons(rows: &[Row]) -> bool {
    let parts = rows.iter().map(|row| row.text().split_once(':'));
    let Some(parts) = parts.collect::<Option<Vec<_>>>() else { return false };
    let nodes: BTreeSet<_> = parts.iter().map(|(node, _)| node.trim()).collect();
    let mut neighbours = parts.iter().flat_map(|(_, list)| list.split([',', ' ']));
    parts.iter().all(|(_, list)| !list.contains(':')) && neighbours.any(|it| nodes.contains(it))
}

/// METIS gives the numbers of nodes and edges, and then a row with the neighbours of each node.
fn is_metis(rows: &[Row]) -> bool {
    let body = &rows[1..];
    let counts = || [body.len(), body.iter().map(filled_width).sum::<usize>() / 2];
    has_ragged_rows(rows) && rows[0].fields().take(2).eq(counts().map(|count| count.to_string()))
}
