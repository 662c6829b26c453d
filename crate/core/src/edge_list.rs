//! Turns an edge list, as SNAP, KONECT, networkx or a spreadsheet writes it, into the settings `n`,
//! `edges` and `names`. `docs/scenarios.md` describes the format.

use crate::scenario::params::NODES_MAX;
use crate::scenario::{ParamType, ParamValue, labels};
use crate::{NodeId, REGISTRY, TEXT_MAX, topology};
use serde::Serialize;
use std::collections::{BTreeMap, BTreeSet};

/// The maximum size of an edge list, in bytes.
pub const FILE_MAX: usize = 10_000_000;
/// Names are kept only if they leave this many bytes of a scenario for its other settings.
const RESERVED_BYTES: usize = 65_536;
/// The maximum number of characters of a line that an error quotes.
const QUOTED_MAX: usize = 60;

/// A simple undirected graph, and what was changed to obtain it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct EdgeList {
    /// Part of a scenario, such as `n=3&edges=0-1,1-2&names=x,y,z`. `names` may be empty.
    pub settings: String,
    /// The numbers that the notice reports.
    pub counts: EdgeCounts,
    /// The sentences of the notice, as attributes of the translation `core-edge-list`.
    pub notice: Vec<&'static str>,
}

/// What an edge list contains.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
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
    /// The pairs that were followed by further columns.
    pub columns: usize,
}

/// Why an edge list is rejected. Lines count from 1, and `max` is the limit that was exceeded.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(tag = "code", rename_all = "snake_case")]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[allow(missing_docs, reason = "the translation `core-edge-list` explains each variant")]
pub enum EdgeListError {
    NoEdges,
    NotText { line: usize },
    NoPair { line: usize, got: String },
    TooManyBytes { max: usize },
    TooManyNodes { max: u64 },
    TooManyEdges { edges: usize, max: usize },
}

impl EdgeList {
    /// Parses the contents of a file.
    ///
    /// # Errors
    ///
    /// If a line is not a pair of labels in UTF-8, or the graph has no edges or exceeds a limit.
    pub fn parse(bytes: &[u8]) -> Result<Self, EdgeListError> {
        if bytes.len() > FILE_MAX {
            return Err(EdgeListError::TooManyBytes { max: FILE_MAX });
        }
        let file = String::from_utf8_lossy(bytes).replace("\r\n", "\n");
        let mut labels = Vec::new();
        let mut indices = BTreeMap::new();
        let mut pairs = Vec::new();
        let mut columns = 0;
        for (line, text) in (1..).zip(file.trim_start_matches('\u{feff}').split(['\n', '\r'])) {
            if text.trim().is_empty() || text.trim().starts_with(['#', '%']) {
                continue;
            }
            let (pair, has_more) = pair_in(text, line)?;
            if pairs.is_empty() && is_header(&pair) {
                continue;
            }
            columns += usize::from(has_more);
            pairs.push(pair.map(|label| {
                *indices.entry(label).or_insert_with_key(|label| {
                    labels.push(label.clone());
                    labels.len() - 1
                })
            }));
            if labels.len() as u64 > NODES_MAX {
                break;
            }
        }
        Self::new(&labels, &pairs, columns)
    }

    /// Numbers the nodes, and drops loops and repeated edges. `pairs` has indices into `labels`,
    /// and `columns` is [`EdgeCounts::columns`].
    ///
    /// # Errors
    ///
    /// If the graph has no edges or exceeds a limit.
    pub fn new(
        labels: &[String],
        pairs: &[[usize; 2]],
        columns: usize,
    ) -> Result<Self, EdgeListError> {
        if labels.len() as u64 > NODES_MAX {
            return Err(EdgeListError::TooManyNodes { max: NODES_MAX });
        }
        let n = labels.len() as u32;
        let (ids, names) = numbered(labels);
        let links = pairs.iter().filter(|[one, two]| one != two);
        let loops = pairs.len() - links.clone().count();
        let mut distinct = BTreeSet::new();
        distinct.extend(links.map(|&[one, two]| (ids[one].min(ids[two]), ids[one].max(ids[two]))));
        let list = Vec::from_iter(distinct);
        let edges = list.len();
        let mut settings = format!("n={n}&edges={}&names=", ParamValue::Edges(list.clone()).text());
        if edges == 0 {
            return Err(EdgeListError::NoEdges);
        } else if settings.len() > TEXT_MAX {
            return Err(EdgeListError::TooManyEdges { edges, max: TEXT_MAX });
        }

        let mut notice = vec!["size"];
        if names.iter().enumerate().any(|(id, name)| *name != id.to_string()) {
            let room = TEXT_MAX.saturating_sub(settings.len() + RESERVED_BYTES);
            let names = names_text(&names).filter(|text| text.len() <= room);
            notice.push(if names.is_some() { "named" } else { "unnamed" });
            settings.extend(names);
        }
        let neighbours = topology::neighbours(&topology::Graph::Listed(list), n, 0, 0);
        let parts = topology::groups(&neighbours, n).len();
        let repeats = pairs.len() - loops - edges;
        let remarks =
            [("parts", parts - 1), ("loops", loops), ("repeats", repeats), ("columns", columns)];
        notice.extend(remarks.iter().filter(|(_, count)| *count > 0).map(|(code, _)| code));
        Ok(Self {
            settings,
            counts: EdgeCounts { n, edges, parts, loops, repeats, columns },
            notice,
        })
    }
}

/// The id for each label, and the label for each id. Numbers come first, in ascending order, and
/// the other labels keep their order.
fn numbered(labels: &[String]) -> (Vec<NodeId>, Vec<&str>) {
    let number = |label: &str| label.parse().ok().filter(|it: &f64| it.is_finite());
    // The integer separates ids of 64 bits, which can round to the same float.
    let key = |label: &String| (number(label).unwrap_or(f64::INFINITY), label.parse::<i128>().ok());
    let mut order: Vec<_> = labels.iter().map(key).zip(0..).collect();
    order.sort_unstable_by(|one, two| one.partial_cmp(two).expect("no key is NaN"));
    let mut ids = vec![0; labels.len()];
    for (id, &(_, index)) in (0..).zip(&order) {
        ids[index] = id;
    }
    (ids, order.iter().map(|&(_, index)| labels[index].as_str()).collect())
}

/// The value of the setting `names`, or `None` if one of the names is not allowed.
fn names_text(names: &[&str]) -> Option<String> {
    let ParamType::Labels { max } = REGISTRY.params.find("names", "neighbours")?.kind else {
        return None;
    };
    let names: Option<_> = names.iter().map(|name| labels::checked(name, max)).collect();
    Some(ParamValue::Texts(names?).text())
}

fn is_header(pair: &[String; 2]) -> bool {
    matches!(&*pair.join(",").to_ascii_lowercase(), "source,target" | "from,to")
}

/// The first two labels of a line, and whether further columns follow.
fn pair_in(text: &str, line: usize) -> Result<([String; 2], bool), EdgeListError> {
    if text.contains(['\0', char::REPLACEMENT_CHARACTER]) {
        return Err(EdgeListError::NotText { line });
    }
    // Labels between tabs or commas may contain spaces. But KONECT mixes spaces and tabs, so
    // two integers at the start are always the pair.
    let is_numeric = text.split_whitespace().take(2).all(|word| word.parse::<u64>().is_ok());
    let separates = |&mark: &char| !is_numeric && fields(text.trim(), Some(mark)).nth(1).is_some();
    let mut fields = fields(text, ['\t', ','].into_iter().find(separates));
    let pair = [fields.next(), fields.next()].map(|field| unquoted(field.unwrap_or_default()));
    if pair.iter().any(String::is_empty) {
        return Err(EdgeListError::NoPair { line, got: labels::shown(text.trim(), QUOTED_MAX) });
    }
    // networkx writes `{}` after an edge without attributes.
    Ok((pair, fields.any(|field| !matches!(field, "" | "{}"))))
}

/// Splits a line at `separator`, or else at white space. Text in double quotes stays together, and
/// so do the tuples and dictionaries that networkx writes.
fn fields(text: &str, separator: Option<char>) -> impl Iterator<Item = &str> {
    let mut is_quoted = false;
    let mut depth = 0_u32;
    let ends_field = move |mark: char| {
        match mark {
            '"' => is_quoted = !is_quoted,
            '(' | '{' if !is_quoted => depth += 1,
            ')' | '}' if !is_quoted => depth = depth.saturating_sub(1),
            _ => {}
        }
        !is_quoted && depth == 0 && separator.map_or(mark.is_whitespace(), |it| it == mark)
    };
    text.split(ends_field).map(str::trim).filter(move |it| separator.is_some() || !it.is_empty())
}

fn unquoted(field: &str) -> String {
    let inner = field.strip_prefix('"').and_then(|rest| rest.strip_suffix('"'));
    inner.map_or_else(|| field.into(), |inner| inner.replace("\"\"", "\""))
}
