//! Turns an edge list, as SNAP, KONECT, networkx or a spreadsheet writes it, into the settings `n`,
//! `edges` and `names`. `docs/scenarios/neighbours.md` describes the format.
//!
//! `title` removes what is above the table, `table` splits the rest, `layout` finds the nodes in it,
//! and `refusals` rejects what only looks like an edge list. To support another kind of file, prefer
//! a clearer error to a further rule.

mod layout;
mod refusals;
mod table;
mod title;

use crate::scenario::params::NODES_MAX;
use crate::scenario::{ParamType, ParamValue, labels, unicode};
use crate::{NodeId, REGISTRY, TEXT_MAX, topology};
use layout::Layout;
use serde::Serialize;
use std::collections::{BTreeMap, BTreeSet};
use table::{Row, has_comment_marker, is_id};

/// The maximum size of an edge list, in bytes.
pub const FILE_MAX: usize = 10_000_000;
/// The maximum number of lines, which bounds the memory for a file of very short ones.
const LINES_MAX: usize = 2_000_000;
/// Names are kept only if they leave this many bytes of a scenario for its other settings.
const RESERVED_BYTES: usize = 65_536;
/// The maximum number of characters of a line that an error or a notice quotes.
const QUOTED_MAX: usize = 60;

/// A simple undirected graph, and what was changed to obtain it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct EdgeList {
    /// Part of a scenario, such as `n=3&edges=0-1,1-2&names=x,y,z`. `names` may be empty.
    pub settings: String,
    /// The numbers that the notice reports.
    pub counts: EdgeCounts,
    /// The parts of the file that the notice quotes.
    pub quotes: EdgeQuotes,
    /// The id of each label, in the order in which the labels were given.
    #[serde(skip)]
    pub ids: Vec<NodeId>,
    /// The sentences of the notice, as attributes of the translation `core-edge-list`.
    pub notice: Vec<&'static str>,
}

/// What an edge list contains.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct EdgeCounts {
    /// The nodes, including those that have only loops.
    pub n: u32,
    /// The edges that were kept.
    pub edges: usize,
    /// The connected components.
    pub parts: usize,
    /// The pairs that name one node twice.
    pub loops: usize,
    /// The other pairs that occurred before, in either direction.
    pub repeats: usize,
    /// The pairs whose rows had further columns.
    pub columns: usize,
    /// The pairs that count as edges although a further column has a 0.
    pub zeros: usize,
    /// The lines that were skipped as comments.
    pub comments: usize,
    /// The labels that had to be changed to serve as names.
    pub shortened: usize,
}

/// How a file was read, in its own words.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct EdgeQuotes {
    /// The first line that was skipped as a title, or an empty text.
    pub title: String,
    /// The line that was skipped as the header, or an empty text.
    pub header: String,
    /// One label of the first edge.
    pub source: String,
    /// The other label of the first edge.
    pub target: String,
    /// A label that is almost the same as `twin`, or an empty text.
    pub label: String,
    /// The label of the other node.
    pub twin: String,
}

/// The line of a file that an error is about.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "EdgeListLine"))]
pub struct Line {
    /// Its number, from 1.
    pub line: usize,
    /// The start of its text.
    pub got: String,
}

impl Line {
    fn new(line: usize, text: &str) -> Self {
        Self { line, got: quote(text) }
    }
}

fn quote(text: &str) -> String {
    labels::sanitize(&text.trim().replace('\t', " "), QUOTED_MAX)
}

/// Why an edge list is rejected. `max` is the limit that was exceeded.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(tag = "code", rename_all = "snake_case")]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[allow(missing_docs, reason = "the translation `core-edge-list` explains each variant")]
pub enum EdgeListError {
    NoEdges,
    NotText { line: usize },
    NoPair(Line),
    MissingValue(Line),
    Uneven(Line),
    OpenQuote(Line),
    UnclearHeader(Line),
    LateHeader(Line),
    UnclearColumns(Line),
    UnclearComment(Line),
    UnclearSeparator(Line),
    Matrix(Line),
    Bipartite(Line),
    NodeTable(Line),
    OtherFormat { line: usize, format: &'static str },
    TooManyLines { max: usize },
    TooManyBytes { max: usize },
    TooManyNodes { max: u64 },
    TooManyEdges { edges: usize, max: usize },
}

impl EdgeList {
    /// Parses the text of a file, in which U+FFFD stands for bytes that could not be decoded.
    ///
    /// # Errors
    ///
    /// If the file is not clearly an edge list, or the graph has no edges or exceeds a limit.
    pub fn parse(text: &str) -> Result<Self, EdgeListError> {
        let file = normalize(text)?;
        let (title, file) = title::split(&file).unwrap_or((String::new(), file));
        let separator = table::find_separator(&file)?;
        let mut buffer = Vec::new();
        let mut rows = table::split(&file, separator, &mut buffer)?;
        let marked: Vec<_> = rows.extract_if(.., |row| has_comment_marker(row.text)).collect();
        let (&first, body) = rows.split_first().ok_or(EdgeListError::NoEdges)?;
        let mut layout = Layout::with_header(first, body)?;
        refusals::check_late_header(&layout, &rows)?;
        if !layout.is_named {
            refusals::check_sections(&marked, &rows)?;
            refusals::check_shape(&rows)?;
            if !layout.is_header(first, body, separator)? {
                layout = Layout::PLAIN;
            }
        }
        rows.drain(..usize::from(layout.header.is_some()));
        layout.check_widths(&rows)?;
        let marked_edges = layout.marked_edges(&marked, &rows, separator)?;
        rows.extend(&marked_edges);
        rows.sort_unstable_by_key(|row| row.number);
        if !layout.is_named {
            // The rows with a marker may have completed a matrix.
            refusals::check_shape(&[layout.header.as_slice(), &rows].concat())?;
            refusals::check_columns(&layout, &rows)?;
        }
        if layout.header.is_none() {
            refusals::check_lengths(&rows)?;
        }

        let mut list = Self::from_rows(&rows, &layout)?;
        let [source, target] = layout.labels(rows[0])?.map(|it| quote(&unescape(it)));
        let header = layout.header.map_or_default(|row| quote(row.text));
        list.quotes = EdgeQuotes { title: quote(&title), header, source, target, ..list.quotes };
        list.counts.columns =
            rows.iter().filter_map(|&row| layout.further_columns(row).next()).count();
        list.counts.zeros = rows.iter().filter(|&&row| layout.has_zero(row)).count();
        list.counts.comments = marked.len() - marked_edges.len();
        let remarks = [
            ("twins", !list.quotes.twin.is_empty()),
            ("title", !list.quotes.title.is_empty()),
            ("header", layout.header.is_some()),
            ("first_columns", !layout.is_named && layout.columns == [0, 1]),
            ("first_edge", true),
            ("columns", list.counts.columns > 0),
            ("zeros", list.counts.zeros > 0),
            ("comments", list.counts.comments > 0),
        ];
        list.notice.extend(remarks.iter().filter(|(_, applies)| *applies).map(|(code, _)| code));
        Ok(list)
    }

    fn from_rows<'a>(rows: &[Row<'a>], layout: &Layout<'a>) -> Result<Self, EdgeListError> {
        let mut labels = Vec::new();
        let mut indices = BTreeMap::new();
        let mut pairs = Vec::new();
        // pandas writes the id 2 as `2.0` in a column that once had a missing value.
        let is_float_id = |label: &str| label.strip_suffix(".0").is_some_and(is_id);
        let float_columns =
            layout.columns.map(|column| rows.iter().all(|row| is_float_id(row.field(column))));
        for &row in rows {
            pairs.push(layout.labels(row)?.map(|mut label| {
                if float_columns[0] != float_columns[1] && is_float_id(label) {
                    label = label.trim_end_matches(".0");
                }
                *indices.entry(label).or_insert_with(|| {
                    labels.push(unescape(label));
                    labels.len() - 1
                })
            }));
            if labels.len() as u64 > NODES_MAX {
                break;
            }
        }
        let mut list = Self::new(&labels, &pairs)?;
        [list.quotes.label, list.quotes.twin] = find_twins(&labels).unwrap_or_default().map(quote);
        Ok(list)
    }

    /// Numbers the nodes, and drops loops and repeated edges. `pairs` has indices into `labels`.
    ///
    /// # Errors
    ///
    /// If the graph has no edges or exceeds a limit.
    pub fn new(labels: &[String], pairs: &[[usize; 2]]) -> Result<Self, EdgeListError> {
        if labels.len() as u64 > NODES_MAX {
            return Err(EdgeListError::TooManyNodes { max: NODES_MAX });
        }
        let n = labels.len() as u32;
        let (ids, labels) = assign_ids(labels);
        let links = pairs.iter().filter(|[one, other]| one != other);
        let loops = pairs.len() - links.clone().count();
        let mut distinct = BTreeSet::new();
        distinct.extend(
            links.map(|&[one, other]| (ids[one].min(ids[other]), ids[one].max(ids[other]))),
        );
        let list = Vec::from_iter(distinct);
        let edges = list.len();
        let mut settings =
            format!("n={n}&edges={}&names=", ParamValue::Edges(list.clone()).to_escaped_text());
        if edges == 0 {
            return Err(EdgeListError::NoEdges);
        } else if settings.len() > TEXT_MAX {
            return Err(EdgeListError::TooManyEdges { edges, max: TEXT_MAX });
        }

        let mut notice = vec!["size"];
        let mut shortened = 0;
        if labels.iter().enumerate().any(|(id, label)| *label != id.to_string()) {
            let (names, changed) = fit_names(&labels);
            let names = ParamValue::Texts(names).to_escaped_text();
            if settings.len() + names.len() + RESERVED_BYTES <= TEXT_MAX {
                notice.push("named");
                settings += &names;
                shortened = changed;
            } else {
                notice.push("unnamed");
            }
        }
        let neighbours = topology::adjacency_lists(&topology::Graph::Listed(list), n, 0, 0);
        let parts = topology::connected_components(&neighbours, n).len();
        let repeats = pairs.len() - loops - edges;
        let remarks = [
            ("shortened", shortened),
            ("parts", parts - 1),
            ("loops", loops),
            ("repeats", repeats),
        ];
        notice.extend(remarks.iter().filter(|(_, count)| *count > 0).map(|(code, _)| code));
        let counts =
            EdgeCounts { n, edges, parts, loops, repeats, shortened, ..EdgeCounts::default() };
        Ok(Self { settings, counts, quotes: EdgeQuotes::default(), ids, notice })
    }
}

/// Returns `text` with `\n` at the ends of its lines, and in NFC, so that an accented letter is
/// always written in the same way.
///
/// # Errors
///
/// If the file is too large, has the keywords of another format, or has invalid bytes outside
/// its comments.
fn normalize(text: &str) -> Result<String, EdgeListError> {
    if text.len() > FILE_MAX {
        return Err(EdgeListError::TooManyBytes { max: FILE_MAX });
    }
    let file = unicode::to_nfc(text).replace("\r\n", "\n").replace('\r', "\n");
    for (number, text) in (1..).zip(file.lines()) {
        refusals::check_signature(number, text.trim())?;
        if text.contains(['\0', char::REPLACEMENT_CHARACTER]) && !has_comment_marker(text) {
            return Err(EdgeListError::NotText { line: number });
        } else if number > LINES_MAX {
            return Err(EdgeListError::TooManyLines { max: LINES_MAX });
        }
    }
    Ok(file)
}

/// The first two labels that are almost the same, and so may be meant as one node.
fn find_twins(labels: &[String]) -> Option<[&str; 2]> {
    let mut seen = BTreeMap::new();
    labels.iter().find_map(|label| Some([seen.insert(fold(label), label.as_str())?, label]))
}

/// Removes from a label what is easily typed in two ways: case, spaces, quotation marks, a final
/// full stop, the width of letters, and the notation of a number.
fn fold(label: &str) -> String {
    let narrow = |it: char| match it {
        '！'..='～' => char::from((it as u32 - 0xFEE0) as u8),
        _ => it,
    };
    let mut text: String = label.chars().map(narrow).collect();
    text.retain(|it| !it.is_whitespace() && !"\"'“”„‘’‚«»‹›".contains(it));
    let text = text.trim_end_matches('.').to_lowercase();
    // Long integers stay as they are, because different ones can round to the same float.
    text.parse().ok().filter(|it: &f64| it.abs() < 1e15).map_or(text, |it| it.to_string())
}

/// CSV doubles a quote within a field.
fn unescape(field: &str) -> String {
    field.replace("\"\"", "\"")
}

/// The id for each label, and the label for each id. Numbers come first, in ascending order, and
/// the other labels keep their order.
fn assign_ids(labels: &[String]) -> (Vec<NodeId>, Vec<&str>) {
    let number = |label: &str| label.parse().ok().filter(|it: &f64| it.is_finite());
    // The integer separates ids of 64 bits, which can round to the same float.
    let key = |label: &String| (number(label).unwrap_or(f64::INFINITY), label.parse::<i128>().ok());
    let mut order: Vec<_> = labels.iter().map(key).zip(0..).collect();
    order.sort_unstable_by(|one, other| one.partial_cmp(other).expect("no key is NaN"));
    let mut ids = vec![0; labels.len()];
    for (id, &(_, index)) in (0..).zip(&order) {
        ids[index] = id;
    }
    (ids, order.iter().map(|&(_, index)| labels[index].as_str()).collect())
}

/// Returns a different name for each label, and how many labels had to be changed. A label that is
/// too long is cut, and ends in a number if it would otherwise equal another name.
fn fit_names(labels: &[&str]) -> (Vec<String>, usize) {
    let kind = REGISTRY.params.find("names", "neighbours").map(|param| param.kind);
    let Some(ParamType::Labels { max }) = kind else { unreachable!("names are labels") };
    let mut taken = BTreeSet::new();
    let mut claim = |name: &str| labels::validate(name, max).filter(|it| taken.insert(it.clone()));
    // Labels that fit come first, so that a shortened one cannot take their name.
    let fitting: Vec<_> = labels.iter().map(|label| claim(label)).collect();
    let changed = fitting.iter().filter(|name| name.is_none()).count();
    let mut number = 1;
    let mut shorten = |label: &str| {
        let mut name = labels::sanitize(label, max);
        let mut length = max;
        loop {
            if let Some(name) = claim(&name) {
                return name;
            }
            number += 1;
            let suffix = format!(" {number}");
            length = length.saturating_sub(suffix.len());
            name = labels::sanitize(label, length) + &suffix;
        }
    };
    let names =
        fitting.into_iter().zip(labels).map(|(name, label)| name.unwrap_or_else(|| shorten(label)));
    (names.collect(), changed)
}
