//! The types of parameters: how their values are read and written.

use crate::allowed::Allowed;
use crate::error::{InputError, Reason};
use crate::script::{self, Lie};
use crate::text::{escape, escape_item, unescape, with_safe_end};
use crate::value_table::{SHUFFLED, parse_list};
use crate::{Alphabet, labels};
use bivouac_sim::network::RoundTrip;
use bivouac_sim::{NodeId, Tick, VALUES_MAX, Value};
use serde::Serialize;
use std::ops::RangeInclusive;

/// The most characters of a list of values.
const LITERALS_MAX: usize = 40_000;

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
    /// Values of a program: letters or integers split by dots, a list of Python, or `shuffled`.
    Literals,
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
pub enum ParamValue {
    /// A whole number.
    Int(u64),
    /// The name of a choice.
    Word(&'static str),
    /// Ids, ascending.
    Ids(Vec<NodeId>),
    /// Lies.
    Script(Vec<Lie>),
    /// Pairs of ids, the smaller first.
    Edges(Vec<(NodeId, NodeId)>),
    /// Round trips between locations.
    RoundTrips(Vec<LocationPair>),
    /// Nodes, each with the start and the end of a downtime.
    Downtimes(Vec<(NodeId, Tick, Tick)>),
    /// Values.
    Values(Vec<Value>),
    /// Whole numbers.
    Numbers(Vec<u32>),
    /// A text, without escapes.
    Text(String),
    /// Several texts.
    Texts(Vec<String>),
}

impl ParamType {
    /// Reads the text after `key=`.
    ///
    /// # Errors
    /// If it is badly escaped, or no value of this type.
    pub fn read(&self, key: &str, raw: &str) -> Result<ParamValue, InputError> {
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
            Self::RoundTrips => {
                items(whole).map(round_trip).collect::<Option<_>>().map(ParamValue::RoundTrips)
            }
            Self::Downtimes => {
                items(whole).map(downtime).collect::<Option<_>>().map(ParamValue::Downtimes)
            }
            Self::Values => items(whole).map(value).collect::<Option<_>>().map(ParamValue::Values),
            Self::Literals => labels::checked(whole, LITERALS_MAX)
                .filter(|text| ["", SHUFFLED].contains(&&**text) || parse_list(text).is_some())
                .map(ParamValue::Text),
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
    pub fn allowed(&self, raw: &str) -> Allowed {
        match self {
            Self::Choice { values } => Allowed::one_of(values, raw),
            _ => Allowed::Type(*self),
        }
    }
}

impl ParamValue {
    /// Whether it is an empty list or text. That means the same as no key.
    pub fn is_empty(&self) -> bool {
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
    pub fn text(&self) -> String {
        match self {
            Self::Int(number) => number.to_string(),
            Self::Word(word) => (*word).into(),
            Self::Ids(ids) => joined(ids.iter().map(ToString::to_string)),
            Self::Script(lies) => joined(lies.iter().map(script::text)),
            Self::Edges(edges) => joined(edges.iter().map(|(one, two)| format!("{one}-{two}"))),
            Self::RoundTrips(trips) => joined(trips.iter().map(round_trip_text)),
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

/// Two places and the round trips between them.
pub(crate) type LocationPair = (u8, u8, RoundTrip);

/// The most places.
pub(crate) const LOCATIONS_MAX: u64 = 16;
/// The greatest parameter of a distribution: a thousand seconds in millionths of a millisecond.
const PARAMETER_MAX: u64 = 1_000_000_000_000;
/// The greatest shape; the least is a tenth.
const SHAPES: (u64, u64) = (100_000, 1_000_000_000);
/// The last tick of a time offline.
const TICK_MAX: u64 = 1_000_000_000_000;

/// Reads two places and a distribution.
pub(crate) fn round_trip(text: &str) -> Option<LocationPair> {
    let pieces: Vec<&str> = text.split('-').collect();
    let index = |text| number(text, 0, LOCATIONS_MAX - 1).map(|index| index as u8);
    let millionths = |text| number(text, 0, PARAMETER_MAX);
    match pieces[..] {
        [one, two, "n", mean, sd] => {
            let trip = RoundTrip::Normal { mean_e6: millionths(mean)?, sd_e6: millionths(sd)? };
            Some((index(one)?, index(two)?, trip))
        }
        [one, two, "g", shape, loc, scale] => {
            let trip = RoundTrip::InverseGamma {
                shape_e6: number(shape, SHAPES.0, SHAPES.1)?,
                loc_e6: millionths(loc)?,
                scale_e6: millionths(scale)?,
            };
            Some((index(one)?, index(two)?, trip))
        }
        _ => None,
    }
}

/// The text of two places and a distribution.
pub(crate) fn round_trip_text((one, two, trip): &LocationPair) -> String {
    match trip {
        RoundTrip::Normal { mean_e6, sd_e6 } => format!("{one}-{two}-n-{mean_e6}-{sd_e6}"),
        RoundTrip::InverseGamma { shape_e6, loc_e6, scale_e6 } => {
            format!("{one}-{two}-g-{shape_e6}-{loc_e6}-{scale_e6}")
        }
    }
}

/// Reads who is offline from when to when.
pub(crate) fn downtime(text: &str) -> Option<(NodeId, Tick, Tick)> {
    let pieces: Vec<&str> = text.split('-').collect();
    let [who, from, to] = pieces[..] else { return None };
    let (from, to) = (number(from, 0, TICK_MAX)?, number(to, 0, TICK_MAX)?);
    (from < to).then_some((id(who)?, from, to))
}
