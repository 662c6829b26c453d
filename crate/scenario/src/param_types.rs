//! The types that the parameters of a scenario can have, and how values of each type are parsed and
//! written.

use crate::allowed::Allowed;
use crate::error::GOT_MAX;
use crate::error::{InputError, Reason};
use crate::python::Python;
use crate::text::{escape, escape_item, escape_schedule, unescape, with_safe_end};
use crate::units::{millionths_text, other_readings, parse_duration, parse_millionths, time_text};
use crate::{Alphabet, labels};
use bivouac_sim::{MILLION, NodeId, Tick, VALUES_MAX, Value};
use serde::Serialize;
use std::ops::RangeInclusive;
use std::slice;

/// The keyword that lets the seed choose a count or ids, as in `t=random`.
pub(crate) const RANDOM_KEYWORD: &str = "random";
/// The largest allowed latency in ticks (1,000 seconds).
const LATENCY_MAX: Tick = 1_000_000_000;
/// The maximum length of a list of Python literals, in characters.
const LITERALS_MAX: usize = 40_000;
/// The maximum length of the name of one of the generals' values, which must fit on a flag.
const VALUE_NAME_MAX: usize = 3;

/// The type of a parameter, which determines the syntax and the range of its values.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(tag = "type", rename_all = "snake_case")]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub enum ParamType {
    /// A whole number.
    Int {
        /// The smallest allowed value.
        #[cfg_attr(feature = "types", ts(type = "number"))]
        min: u64,
        /// The largest allowed value. Serialized as a string, because it may exceed JavaScript's
        /// integers.
        #[serde(serialize_with = "as_text")]
        #[cfg_attr(feature = "types", ts(type = "string"))]
        max: u64,
    },
    /// A duration with a unit, such as `10ms` or `1.5s`.
    Time {
        /// The shortest allowed duration, in ticks.
        #[serde(serialize_with = "as_time")]
        #[cfg_attr(feature = "types", ts(type = "string"))]
        min: Tick,
        /// The longest allowed duration, in ticks.
        #[serde(serialize_with = "as_time")]
        #[cfg_attr(feature = "types", ts(type = "string"))]
        max: Tick,
    },
    /// A fraction or probability from 0 to `max`, such as `0.05` or `5%`.
    Share {
        /// The largest allowed value, in millionths.
        #[serde(serialize_with = "as_share")]
        #[cfg_attr(feature = "types", ts(type = "string"))]
        max: u32,
        /// Values must be multiples of this step, in millionths.
        #[serde(serialize_with = "as_share")]
        #[cfg_attr(feature = "types", ts(type = "string"))]
        step: u32,
    },
    /// A number of nodes, a share of them, or `random`.
    Count {
        /// The largest allowed number of nodes.
        max: u32,
    },
    /// One of a list of names.
    Choice {
        /// The allowed names.
        values: &'static [&'static str],
    },
    /// One of a list of names, or the name of one of the scenario's values, which is validated in a
    /// later step.
    ChoiceOrValue {
        /// The allowed names if the scenario names no values.
        values: &'static [&'static str],
    },
    /// The names of the generals' values, such as `x,y,z`.
    ValueNames,
    /// One of the generals' values for each of them, such as `attack,retreat,attack`.
    Observations,
    /// A comma-separated list of distinct node ids.
    Ids,
    /// Node ids, or `random`.
    IdsOrRandom,
    /// The type of a fault schedule. Its entries are parsed in a later step, once the scenario's
    /// nodes and values are known.
    Schedule,
    /// A list of graph edges, each a pair of node ids such as `0-1`.
    Edges,
    /// A comma-separated list of durations, such as `10ms,1s`.
    Times,
    /// Decimal numbers or percentages, of which only the ratios count.
    Weights,
    /// A comma-separated list of values written as letters, such as `a,b,a`.
    Values,
    /// Values for a Python program: letters, integers, a Python list literal, or `shuffled`.
    Literals,
    /// A list of values for a Python program, as for `Literals`. In addition, a single number `k`
    /// stands for the first `k` letters.
    CountOrLiterals,
    /// A comma-separated list of integers from 0 to `max`.
    Numbers {
        /// The largest allowed entry.
        max: u32,
    },
    /// Free text that is shown to the user, such as a title.
    Text {
        /// The maximum length in characters.
        max: usize,
    },
    /// The source code of a Python program.
    Program {
        /// The maximum length in characters.
        max: usize,
    },
    /// A comma-separated list of display names.
    Labels {
        /// The maximum length of each name, in characters.
        max: usize,
    },
    /// The checksum of a link: four hexadecimal digits.
    Checksum,
    /// The digest of a run, or a prefix of it: 8 to 16 hexadecimal digits.
    Digest,
}

// `serialize_with` requires these functions to take their argument by reference.
#[allow(clippy::trivially_copy_pass_by_ref)]
fn as_text<S: serde::Serializer>(number: &u64, out: S) -> Result<S::Ok, S::Error> {
    out.collect_str(number)
}

#[allow(clippy::trivially_copy_pass_by_ref)]
fn as_time<S: serde::Serializer>(ticks: &Tick, out: S) -> Result<S::Ok, S::Error> {
    out.serialize_str(&time_text(*ticks))
}

#[allow(clippy::trivially_copy_pass_by_ref)]
fn as_share<S: serde::Serializer>(share: &u32, out: S) -> Result<S::Ok, S::Error> {
    out.serialize_str(&millionths_text((*share).into()))
}

/// The parsed and validated value of a parameter.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ParamValue {
    /// A whole number.
    Int(u64),
    /// A duration in ticks.
    Time(Tick),
    /// A share, in millionths.
    Share(u64),
    /// The name of a choice.
    Word(&'static str),
    /// Node ids in ascending order.
    Ids(Vec<NodeId>),
    /// The text of a fault schedule, percent-decoded but not yet parsed into entries.
    Schedule(String),
    /// Graph edges, each with the smaller node id first.
    Edges(Vec<(NodeId, NodeId)>),
    /// A list of durations in ticks.
    Times(Vec<Tick>),
    /// Weights, in millionths.
    Weights(Vec<u64>),
    /// A list of values that the text gave as letters.
    Values(Vec<Value>),
    /// Whole numbers.
    Numbers(Vec<u32>),
    /// A text, percent-decoded.
    Text(String),
    /// A list of texts, such as the names of the nodes.
    Texts(Vec<String>),
}

impl ParamType {
    /// Parses `raw`, the percent-encoded text after `key=`, as a value of this type.
    ///
    /// # Errors
    ///
    /// If `raw` is badly escaped, or is not a valid value of this type.
    pub fn read(&self, key: &str, raw: &str, python: Python) -> Result<ParamValue, InputError> {
        let pieces: Option<Vec<String>> = match self {
            Self::Labels { .. } => raw.split(',').map(unescape).collect(),
            // Users write `5%` without escaping the `%`, so fall back to the raw text.
            _ if self.is_number() || *self == Self::Weights => {
                Some(vec![unescape(raw).as_deref().unwrap_or(raw).trim().into()])
            }
            _ => unescape(raw).map(|piece| vec![piece]),
        };
        let pieces =
            pieces.ok_or_else(|| InputError::new(Reason::Unreadable, key, raw, Allowed::Utf8))?;
        let value = match (*self, python) {
            (Self::Program { max }, Some(python)) => {
                let source = python.normalize_source(key, &pieces[0])?;
                InputError::check_program_length(key, &source, max)?;
                Some(ParamValue::Text(source))
            }
            _ => self.parse_pieces(&pieces, python),
        };
        value.ok_or_else(|| {
            let got = pieces.join(",");
            InputError::bad_value(
                key,
                self.first_invalid_entry(&got, python).unwrap_or(&got),
                self.allowed_values(&got),
            )
        })
    }

    /// Whether a value of this type is a single number, which may have a unit.
    pub(crate) fn is_number(&self) -> bool {
        matches!(
            self,
            Self::Int { .. } | Self::Time { .. } | Self::Share { .. } | Self::Count { .. }
        )
    }

    /// The valid numbers that `text` stands for if it has grouped digits or a decimal comma.
    pub(crate) fn valid_readings(&self, text: &str) -> Vec<String> {
        let is_valid = |text: &String| self.parse_pieces(slice::from_ref(text), None).is_some();
        other_readings(text).into_iter().filter(|it| self.is_number() && is_valid(it)).collect()
    }

    /// If `list` is too long to quote in an error message, finds the first invalid entry to quote
    /// instead.
    fn first_invalid_entry<'a>(&self, list: &'a str, python: Python) -> Option<&'a str> {
        let has_entries = match self {
            Self::Ids
            | Self::IdsOrRandom
            | Self::Edges
            | Self::Times
            | Self::Weights
            | Self::Values
            | Self::Numbers { .. }
            | Self::Labels { .. } => true,
            Self::Literals => !list.starts_with('['),
            _ => false,
        };
        if !has_entries || list.len() <= GOT_MAX {
            return None;
        }
        list.split(',').find(|&entry| self.parse_pieces(&[entry.into()], python).is_none())
    }

    fn parse_pieces(&self, pieces: &[String], python: Python) -> Option<ParamValue> {
        let input = pieces.first()?.as_str();
        let share = |max: u64| parse_millionths(input).filter(|&share| share <= max);
        match *self {
            Self::Int { min, max } => parse_int(input, min, max).map(ParamValue::Int),
            Self::Time { min, max } => parse_duration(input)
                .filter(|ticks| (min..=max).contains(ticks))
                .map(ParamValue::Time),
            Self::Share { max, step } => {
                share(max.into()).filter(|it| it.is_multiple_of(step.into())).map(ParamValue::Share)
            }
            Self::Count { .. } | Self::IdsOrRandom if input == RANDOM_KEYWORD => {
                Some(ParamValue::Word(RANDOM_KEYWORD))
            }
            Self::Count { .. } if input.contains(['.', '%']) => share(MILLION)
                .map(|it| if it == 0 { ParamValue::Int(0) } else { ParamValue::Share(it) }),
            Self::Count { max } => parse_int(input, 0, max.into()).map(ParamValue::Int),
            Self::Choice { values } => {
                values.iter().find(|&&name| name == input).map(|&name| ParamValue::Word(name))
            }
            Self::ChoiceOrValue { values } => Self::Choice { values }
                .parse_pieces(pieces, python)
                .or_else(|| is_word(input).then(|| ParamValue::Text(input.into()))),
            Self::ValueNames => {
                parse_words(input).filter(|names| are_value_names(names)).map(ParamValue::Texts)
            }
            Self::Observations => parse_words(input).map(ParamValue::Texts),
            Self::Ids | Self::IdsOrRandom => parse_ids(input).map(ParamValue::Ids),
            Self::Schedule => Some(ParamValue::Schedule(input.into())),
            Self::Edges => parse_list(input, parse_edge).map(ParamValue::Edges),
            Self::Times => {
                let latency =
                    |text: &str| parse_duration(text).filter(|it| (1..=LATENCY_MAX).contains(it));
                parse_list(input, latency).map(ParamValue::Times)
            }
            Self::Weights => {
                let weight =
                    |text: &str| parse_millionths(text).filter(|&it| it <= MILLION * MILLION);
                parse_list(input, weight).map(ParamValue::Weights)
            }
            Self::Values => parse_list(input, parse_value_letter).map(ParamValue::Values),
            // Ignore spaces when testing for a number, because they are dropped when the scenario
            // is written out. Otherwise `1 2` could be accepted as a list now, and be read back as
            // the count 12.
            Self::CountOrLiterals if input.replace(' ', "").parse::<i64>().is_ok() => {
                parse_int(input.trim(), 2, VALUES_MAX.into()).map(ParamValue::Int)
            }
            Self::Literals | Self::CountOrLiterals => labels::validate(input, LITERALS_MAX)
                .filter(|text| python.is_some_and(|python| python.is_list(text)))
                .map(|text| if text.starts_with('[') { text } else { text.replace(' ', "") })
                .map(ParamValue::Text),
            Self::Numbers { max } => {
                let bounded =
                    |text: &str| parse_int(text, 0, max.into()).map(|number| number as u32);
                parse_list(input, bounded).map(ParamValue::Numbers)
            }
            Self::Text { max } => labels::validate(input, max).map(ParamValue::Text),
            // A Python program is handled by `read` if a Python parser is available. Reaching this
            // arm means that there is none, so the program is rejected.
            Self::Program { .. } => None,
            Self::Labels { max } => validate_labels(pieces, max).map(ParamValue::Texts),
            Self::Checksum => parse_hexadecimal(input, 4..=4),
            Self::Digest => parse_hexadecimal(input, 8..=16),
        }
    }

    /// Describes the valid values of this type, for an error about the input `raw`.
    pub fn allowed_values(&self, raw: &str) -> Allowed {
        let meant = self.valid_readings(raw);
        let percentage = [format!("{raw}%")];
        match self {
            Self::Choice { values } | Self::ChoiceOrValue { values } => {
                Allowed::one_of(values, raw)
            }
            _ if !meant.is_empty() => Allowed::Notation { meant },
            Self::Share { .. } if self.parse_pieces(&percentage, None).is_some() => {
                Allowed::Percentage { number: raw.into() }
            }
            _ => Allowed::Type(*self),
        }
    }
}

impl ParamValue {
    /// Whether the value is an empty list or text, which is treated as if the key were missing.
    pub fn is_empty(&self) -> bool {
        match self {
            Self::Int(_) | Self::Time(_) | Self::Share(_) | Self::Word(_) => false,
            Self::Text(text) | Self::Schedule(text) => text.is_empty(),
            list => list.to_display_text().is_empty(),
        }
    }

    /// Formats the value for a scenario's text, with percent-encoding.
    pub fn to_escaped_text(&self) -> String {
        match self {
            Self::Schedule(text) => escape_schedule(text),
            Self::Text(text) => with_safe_end(escape(text)),
            Self::Texts(texts) => with_safe_end(join_items(texts, |text| escape_item(text))),
            _ => self.to_display_text(),
        }
    }

    /// Formats the value for display, without percent-encoding.
    pub fn to_display_text(&self) -> String {
        match self {
            Self::Int(number) => number.to_string(),
            Self::Time(ticks) => time_text(*ticks),
            // Keep the decimal point: `t=1` would mean one node, not all of them.
            Self::Share(MILLION) => "1.0".into(),
            Self::Share(share) => millionths_text(*share),
            Self::Word(word) => (*word).into(),
            Self::Ids(numbers) | Self::Numbers(numbers) => join_items(numbers, ToString::to_string),
            Self::Edges(edges) => join_items(edges, |(one, other)| format!("{one}-{other}")),
            Self::Times(times) => join_items(times, |&ticks| time_text(ticks)),
            Self::Weights(weights) => join_items(weights, |&weight| millionths_text(weight)),
            Self::Values(values) => {
                join_items(values, |&value| Alphabet::Letters.name(value).into())
            }
            Self::Text(text) | Self::Schedule(text) => text.clone(),
            Self::Texts(texts) => texts.join(","),
        }
    }
}

fn join_items<T>(items: &[T], text: impl Fn(&T) -> String) -> String {
    items.iter().map(text).collect::<Vec<_>>().join(",")
}

fn parse_hexadecimal(text: &str, length: RangeInclusive<usize>) -> Option<ParamValue> {
    let is_all_digits = text.bytes().all(|byte| matches!(byte, b'0'..=b'9' | b'a'..=b'f'));
    (is_all_digits && length.contains(&text.len())).then(|| ParamValue::Text(text.into()))
}

/// Parses a decimal integer in `min..=max`. Signs and leading zeros are rejected.
pub(crate) fn parse_int(text: &str, min: u64, max: u64) -> Option<u64> {
    let is_all_digits = !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit());
    let is_canonical = is_all_digits && (text == "0" || !text.starts_with('0'));
    let number = is_canonical.then(|| text.parse::<u64>().ok()).flatten()?;
    (min..=max).contains(&number).then_some(number)
}

fn parse_ids(text: &str) -> Option<Vec<NodeId>> {
    let mut ids = parse_list(text, parse_id)?;
    ids.sort_unstable();
    ids.array_windows().all(|[id, next]| id != next).then_some(ids)
}

/// Reads each item of a list, without the spaces around it. An empty text is an empty list.
fn parse_list<T>(text: &str, read: impl Fn(&str) -> Option<T>) -> Option<Vec<T>> {
    text.split(',').filter(|_| !text.is_empty()).map(|item| read(item.trim())).collect()
}

pub(crate) fn parse_id(text: &str) -> Option<NodeId> {
    parse_int(text, 0, u64::from(NodeId::MAX)).map(|id| id as NodeId)
}

fn parse_edge(text: &str) -> Option<(NodeId, NodeId)> {
    let (one, other) = text.split_once('-')?;
    let one = parse_id(one)?;
    let other = parse_id(other)?;
    (one != other).then_some((one.min(other), one.max(other)))
}

fn parse_value_letter(text: &str) -> Option<Value> {
    Alphabet::Letters.value(text).filter(|value| value.0 < VALUES_MAX)
}

fn is_word(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_alphanumeric())
}

/// Parses a list of words, which may have the brackets and quotes of a Python list.
fn parse_words(text: &str) -> Option<Vec<String>> {
    let list = text.trim().strip_prefix('[').and_then(|it| it.strip_suffix(']')).unwrap_or(text);
    let word =
        |item: &str| Some(item.trim_matches(['\'', '"'])).filter(|it| is_word(it)).map(Into::into);
    parse_list(list, word)
}

/// Whether generals can have values with these names. A single name is refused, because `values=3`
/// is a count in other algorithms. The reserved names mean attack and retreat.
fn are_value_names(names: &[String]) -> bool {
    let is_valid = |(index, name): (usize, &String)| {
        name.len() <= VALUE_NAME_MAX
            && !["a", "r", "R"].contains(&name.as_str())
            && !names[..index].contains(name)
    };
    names.len() != 1 && names.len() <= VALUES_MAX.into() && names.iter().enumerate().all(is_valid)
}

/// Validates each label and drops empty ones from the end. Returns `None` if any label is invalid.
fn validate_labels(pieces: &[String], max: usize) -> Option<Vec<String>> {
    let mut labels =
        pieces.iter().map(|piece| labels::validate(piece, max)).collect::<Option<Vec<_>>>()?;
    let named_count = labels.iter().rposition(|label| !label.is_empty()).map_or(0, |last| last + 1);
    labels.truncate(named_count);
    Some(labels)
}
