//! The types of parameters: how their values are read and written.

use super::allowed::Allowed;
use super::error::{InputError, Reason};
use super::intervals::{self, PlacePair};
use super::labels;
use super::script::{self, Lie};
use super::text::{escape, escape_item, unescape, with_safe_end};
use crate::terms::{Alphabet, NodeId, Tick, VALUES_MAX, Value};
use serde::Serialize;
use std::ops::RangeInclusive;

/// What a parameter's value may be.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(tag = "type", rename_all = "snake_case")]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub enum ParamType {
    /// A whole number.
    Int {
        /// The least.
        #[cfg_attr(feature = "types", ts(type = "number"))]
        min: u64,
        /// The greatest. It is written as text, because JavaScript has no such large numbers.
        #[serde(serialize_with = "as_text")]
        #[cfg_attr(feature = "types", ts(type = "string"))]
        max: u64,
    },
    /// A whole number or one word.
    IntOr {
        /// The least.
        #[cfg_attr(feature = "types", ts(type = "number"))]
        min: u64,
        /// The greatest, as text.
        #[serde(serialize_with = "as_text")]
        #[cfg_attr(feature = "types", ts(type = "string"))]
        max: u64,
        /// The word.
        word: &'static str,
    },
    /// One of a list of names.
    Choice {
        /// The names.
        values: &'static [&'static str],
    },
    /// Node ids, split by dots, each once.
    Ids,
    /// Lies in reports: the path, the receiver and the value.
    Paths,
    /// Lies in votes: the round, the phase, the sender, the receiver and the value.
    Steps,
    /// A fault schedule. Its entries are read when the nodes and values are known.
    Interventions,
    /// Pairs of ids, split by dots.
    Edges,
    /// Round trips between two places, split by dots.
    RoundTrips,
    /// Times offline, split by dots: the peer, the first tick and the tick at which it is back.
    Downtimes,
    /// Values, split by dots.
    Values,
    /// Whole numbers, split by dots.
    Numbers {
        /// The greatest.
        max: u32,
    },
    /// A text for people.
    Text {
        /// The most characters.
        max: usize,
    },
    /// A program.
    Program {
        /// The most characters.
        max: usize,
    },
    /// Labels for people, split by dots.
    Labels {
        /// The most characters in each.
        max: usize,
    },
    /// Four hexadecimal digits.
    Checksum,
    /// 8 to 16 hexadecimal digits.
    Digest,
    /// Feature names, split by dots.
    Tokens,
}

// The signature is serde's.
#[allow(clippy::trivially_copy_pass_by_ref)]
fn as_text<S: serde::Serializer>(number: &u64, out: S) -> Result<S::Ok, S::Error> {
    out.collect_str(number)
}

/// A value of some kind, read and checked.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum ParamValue {
    Int(u64),
    Word(&'static str),
    Ids(Vec<NodeId>),
    Script(Vec<Lie>),
    Edges(Vec<(NodeId, NodeId)>),
    RoundTrips(Vec<PlacePair>),
    Downtimes(Vec<(NodeId, Tick, Tick)>),
    Values(Vec<Value>),
    Numbers(Vec<u32>),
    Text(String),
    Texts(Vec<String>),
}

impl ParamType {
    /// Reads the text after `key=`.
    pub(crate) fn read(&self, key: &str, raw: &str) -> Result<ParamValue, InputError> {
        let pieces: Option<Vec<String>> = match self {
            Self::Labels { .. } | Self::Tokens => raw.split('.').map(unescape).collect(),
            _ => unescape(raw).map(|piece| vec![piece]),
        };
        let pieces =
            pieces.ok_or_else(|| InputError::new(Reason::Unreadable, key, raw, Allowed::Utf8))?;
        self.typed(&pieces).ok_or_else(|| InputError::value(key, raw, self.allowed(raw)))
    }

    fn typed(&self, pieces: &[String]) -> Option<ParamValue> {
        let whole = pieces.first()?.as_str();
        match *self {
            Self::IntOr { word, .. } if whole == word => Some(ParamValue::Word(word)),
            Self::Int { min, max } | Self::IntOr { min, max, .. } => {
                number(whole, min, max).map(ParamValue::Int)
            }
            Self::Choice { values } => {
                values.iter().find(|&&name| name == whole).map(|&name| ParamValue::Word(name))
            }
            Self::Ids => ids(whole).map(ParamValue::Ids),
            Self::Paths => {
                items(whole).map(script::report).collect::<Option<_>>().map(ParamValue::Script)
            }
            Self::Steps => {
                items(whole).map(script::vote).collect::<Option<_>>().map(ParamValue::Script)
            }
            Self::Interventions => Some(ParamValue::Text(whole.into())),
            Self::Edges => items(whole).map(edge).collect::<Option<_>>().map(ParamValue::Edges),
            Self::RoundTrips => items(whole)
                .map(intervals::round_trip)
                .collect::<Option<_>>()
                .map(ParamValue::RoundTrips),
            Self::Downtimes => items(whole)
                .map(intervals::downtime)
                .collect::<Option<_>>()
                .map(ParamValue::Downtimes),
            Self::Values => items(whole).map(value).collect::<Option<_>>().map(ParamValue::Values),
            Self::Numbers { max } => {
                let small = |text| number(text, 0, u64::from(max)).map(|number| number as u32);
                items(whole).map(small).collect::<Option<_>>().map(ParamValue::Numbers)
            }
            Self::Text { max } => labels::checked(whole, max).map(ParamValue::Text),
            Self::Program { max } => program(whole, max),
            Self::Labels { max } => labels(pieces, max).map(ParamValue::Texts),
            Self::Checksum => hexadecimal(whole, 4..=4),
            Self::Digest => hexadecimal(whole, 8..=16),
            Self::Tokens => Some(ParamValue::Texts(pieces.to_vec())),
        }
    }

    /// What would be allowed in place of `raw`.
    pub(crate) fn allowed(&self, raw: &str) -> Allowed {
        match self {
            Self::Choice { values } => Allowed::one_of(values, raw),
            _ => Allowed::Type(*self),
        }
    }
}

impl ParamValue {
    /// Whether it is an empty list or text. That means the same as no key.
    pub(crate) fn is_empty(&self) -> bool {
        match self {
            Self::Ids(ids) => ids.is_empty(),
            Self::Script(lies) => lies.is_empty(),
            Self::Edges(edges) => edges.is_empty(),
            Self::RoundTrips(trips) => trips.is_empty(),
            Self::Downtimes(downtimes) => downtimes.is_empty(),
            Self::Values(values) => values.is_empty(),
            Self::Numbers(numbers) => numbers.is_empty(),
            Self::Text(text) => text.is_empty(),
            Self::Texts(texts) => texts.is_empty(),
            _ => false,
        }
    }

    /// The value as the scenario's text has it.
    pub(crate) fn text(&self) -> String {
        match self {
            Self::Int(number) => number.to_string(),
            Self::Word(word) => (*word).into(),
            Self::Ids(ids) => joined(ids.iter().map(ToString::to_string)),
            Self::Script(lies) => joined(lies.iter().map(script::text)),
            Self::Edges(edges) => joined(edges.iter().map(|(one, two)| format!("{one}-{two}"))),
            Self::RoundTrips(trips) => joined(trips.iter().map(intervals::text)),
            Self::Downtimes(downtimes) => {
                joined(downtimes.iter().map(|(id, from, to)| format!("{id}-{from}-{to}")))
            }
            Self::Values(values) => {
                joined(values.iter().map(|&value| Alphabet::Letters.name(value).to_string()))
            }
            Self::Numbers(numbers) => joined(numbers.iter().map(ToString::to_string)),
            Self::Text(text) => with_safe_end(escape(text)),
            Self::Texts(texts) => with_safe_end(joined(texts.iter().map(|text| escape_item(text)))),
        }
    }
}

fn joined(items: impl Iterator<Item = String>) -> String {
    items.collect::<Vec<_>>().join(".")
}

fn hexadecimal(text: &str, length: RangeInclusive<usize>) -> Option<ParamValue> {
    let digits = text.bytes().all(|byte| matches!(byte, b'0'..=b'9' | b'a'..=b'f'));
    (digits && length.contains(&text.len())).then(|| ParamValue::Text(text.into()))
}

/// Decimal digits without sign or leading zero, within the range.
pub(crate) fn number(text: &str, min: u64, max: u64) -> Option<u64> {
    let digits = !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit());
    let plain = digits && (text == "0" || !text.starts_with('0'));
    let number = plain.then(|| text.parse::<u64>().ok()).flatten()?;
    (min..=max).contains(&number).then_some(number)
}

fn ids(text: &str) -> Option<Vec<NodeId>> {
    let mut ids = items(text).map(id).collect::<Option<Vec<_>>>()?;
    ids.sort_unstable();
    ids.windows(2).all(|pair| pair[0] != pair[1]).then_some(ids)
}

/// The items of a list; an empty text is an empty list.
fn items(text: &str) -> impl Iterator<Item = &str> {
    text.split('.').filter(move |_| !text.is_empty())
}

pub(crate) fn id(text: &str) -> Option<NodeId> {
    number(text, 0, u64::from(NodeId::MAX)).map(|id| id as NodeId)
}

fn edge(text: &str) -> Option<(NodeId, NodeId)> {
    let (one, two) = text.split_once('-')?;
    let (one, two) = (id(one)?, id(two)?);
    (one != two).then_some((one.min(two), one.max(two)))
}

fn value(text: &str) -> Option<Value> {
    Alphabet::Letters.value(text).filter(|value| value.0 < VALUES_MAX)
}

/// A program without a byte order mark, and with its line ends as Unix writes them.
fn program(text: &str, max: usize) -> Option<ParamValue> {
    let text = bivouac_interpreter::source_text(text);
    let hidden = text.chars().any(|c| c.is_control() && !['\n', '\t'].contains(&c));
    (text.chars().count() <= max && !hidden).then_some(ParamValue::Text(text))
}

/// Valid labels, without the empty ones at the end.
fn labels(pieces: &[String], max: usize) -> Option<Vec<String>> {
    let mut labels =
        pieces.iter().map(|piece| labels::checked(piece, max)).collect::<Option<Vec<_>>>()?;
    let named = labels.iter().rposition(|label| !label.is_empty()).map_or(0, |last| last + 1);
    labels.truncate(named);
    Some(labels)
}
