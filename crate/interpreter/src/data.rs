//! Python values that live outside any program's heap: the content of messages, and the arguments
//! and results of the host's functions.

use crate::error::Problem;
use crate::evaluator::{float_repr, str_repr};
use serde::{Serialize, Serializer};
use std::fmt;

/// The estimated size in bytes of one value, and of one field name without its characters.
const DATA_BYTES: u64 = 48;
const NAME_BYTES: u64 = 32;

/// A self-contained Python value that does not refer to any program's heap. Messages carry such
/// values, so nodes share no memory.
#[derive(Clone, Debug, PartialEq)]
pub enum Data {
    /// `None`.
    None,
    /// A bool.
    Bool(bool),
    /// An integer.
    Int(i64),
    /// A floating-point number.
    Float(f64),
    /// A string.
    Text(String),
    /// A list.
    List(Vec<Data>),
    /// A tuple.
    Tuple(Vec<Data>),
    /// A dictionary.
    Dict(Vec<(Data, Data)>),
    /// A set, in ascending order.
    Set(Vec<Data>),
    /// A record, such as a message: its type and its fields.
    Record(&'static str, Vec<(String, Data)>),
    /// An instance, such as `Ballot(number=1)`: the name of its class, its value as the built-in
    /// type that the class extends, if any, and its attributes. As with `pickle`, no `__init__`
    /// runs.
    Instance(String, Box<Arguments>),
    /// A class, or a member of an enumeration, such as `Role.LEADER`.
    Name(String),
}

impl Data {
    /// Represents a built-in value that has no variant of its own, such as a `range`, as a call of
    /// its type with the arguments `values`.
    pub(crate) fn call_of(class: &str, values: Vec<Self>) -> Self {
        Self::Instance(class.into(), Box::new(Arguments { values, named: Vec::new() }))
    }

    /// An integer that needs more than 64 bits.
    pub(crate) fn big_int(digits: String) -> Self {
        Self::call_of("int", vec![Self::Text(digits)])
    }

    /// Formats the value like Python's `str`, so a string has no quotes.
    pub fn to_text(&self) -> String {
        if let Self::Text(text) = self { text.clone() } else { self.to_string() }
    }

    /// Whether `test` holds for this value or for any value nested in it.
    pub fn any(&self, test: &dyn Fn(&Self) -> bool) -> bool {
        let in_list = |items: &[Self]| items.iter().any(|item| item.any(test));
        let in_fields = |fields: &[(String, Self)]| fields.iter().any(|(_, data)| data.any(test));
        test(self)
            || match self {
                Self::List(items) | Self::Tuple(items) | Self::Set(items) => in_list(items),
                Self::Dict(pairs) => {
                    pairs.iter().any(|(key, value)| key.any(test) || value.any(test))
                }
                Self::Record(_, fields) => in_fields(fields),
                Self::Instance(_, state) => in_list(&state.values) || in_fields(&state.named),
                _ => false,
            }
    }

    /// The values that are directly nested in this one, except the keys of a dictionary.
    pub fn parts_mut(&mut self) -> Vec<&mut Self> {
        match self {
            Self::List(items) | Self::Tuple(items) | Self::Set(items) => items.iter_mut().collect(),
            Self::Dict(pairs) => pairs.iter_mut().map(|(_, value)| value).collect(),
            Self::Record(_, fields) => fields.iter_mut().map(|(_, data)| data).collect(),
            Self::Instance(_, state) => state
                .values
                .iter_mut()
                .chain(state.named.iter_mut().map(|(_, data)| data))
                .collect(),
            _ => Vec::new(),
        }
    }

    /// An estimate of the value's size in bytes. It is computed by fixed rules, so it is the same
    /// on every machine.
    pub fn size_in_bytes(&self) -> u64 {
        DATA_BYTES
            + match self {
                Self::None | Self::Bool(_) | Self::Int(_) | Self::Float(_) => 0,
                Self::Text(text) | Self::Name(text) => text.len() as u64,
                Self::Instance(class, state) => {
                    DATA_BYTES
                        + class.len() as u64
                        + state.values.iter().map(Self::size_in_bytes).sum::<u64>()
                        + Self::bytes_of_fields(&state.named)
                }
                Self::List(items) | Self::Tuple(items) | Self::Set(items) => {
                    items.iter().map(Self::size_in_bytes).sum()
                }
                Self::Dict(pairs) => pairs
                    .iter()
                    .map(|(key, value)| key.size_in_bytes() + value.size_in_bytes())
                    .sum(),
                Self::Record(_, fields) => Self::bytes_of_fields(fields),
            }
    }

    /// An estimate of the size of named `fields` in bytes, including their names.
    pub fn bytes_of_fields(fields: &[(String, Self)]) -> u64 {
        fields
            .iter()
            .map(|(name, data)| NAME_BYTES + name.len() as u64 + data.size_in_bytes())
            .sum()
    }
}

/// The arguments of a call to the host.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Arguments {
    /// The positional arguments, in order.
    pub values: Vec<Data>,
    /// The keyword arguments, in order.
    pub named: Vec<(String, Data)>,
}

impl Arguments {
    /// Removes and returns the keyword argument `name` or, if there is none, the next positional
    /// argument. `function` is only used in the error.
    ///
    /// # Errors
    ///
    /// If the argument is missing.
    pub fn take(&mut self, function: &str, name: &str) -> Result<Data, Problem> {
        if let Some(index) = self.named.iter().position(|(known, _)| known == name) {
            return Ok(self.named.remove(index).1);
        }
        if self.values.is_empty() {
            return Err(Problem::MissingArgument { function: function.into(), name: name.into() });
        }
        Ok(self.values.remove(0))
    }

    /// Checks that no argument is left after the calls of [`Self::take`].
    ///
    /// # Errors
    ///
    /// If one is left. The error names it.
    pub fn expect_end(&self, function: &str) -> Result<(), Problem> {
        let extra = (!self.values.is_empty()).then(|| self.values[0].to_string());
        let left = self.named.first().map(|(name, _)| name.clone()).or(extra);
        match left {
            Some(name) => Err(Problem::WrongArgument { function: function.into(), name }),
            None => Ok(()),
        }
    }
}

/// Truncates `text` after `max` characters, and marks the cut with an ellipsis.
pub fn shortened(mut text: String, max: usize) -> String {
    if let Some((end, _)) = text.char_indices().nth(max) {
        text.replace_range(end.., "…");
    }
    text
}

/// Shortens `text` to about `max` characters, and keeps the places where it first differs from
/// each of `others`. An ellipsis replaces each omitted part. Use it for values that a user has to
/// compare, which [`shortened`] could cut to the same text.
///
/// To bound the work and the length, it reads `others` only if `text` is too long, compares with at
/// most 16 of them, and keeps only the last 3 places, which are those of the most similar texts.
pub fn shortened_at_differences(
    text: &str,
    others: impl IntoIterator<Item = impl AsRef<str>>,
    max: usize,
) -> String {
    const OTHERS_MAX: usize = 16;
    const PLACES_MAX: usize = 3;
    if text.chars().nth(max).is_none() {
        return text.into();
    }
    let others = others.into_iter().take(OTHERS_MAX).filter(|other| other.as_ref() != text);
    let common = |other: &str| text.chars().zip(other.chars()).take_while(|(a, b)| a == b).count();
    let mut places: Vec<usize> = others.map(|other| common(other.as_ref())).collect();
    places.sort_unstable_by(|one, other| other.cmp(one));
    places.dedup();
    places.truncate(PLACES_MAX);
    // The beginning of the text and each place get an equal share of the characters.
    let share = max / (places.len() + 1);
    if places.iter().all(|place| place + share / 2 < max) {
        return shortened(text.into(), max);
    }
    let mut result = String::new();
    for (index, letter) in text.chars().enumerate() {
        if index < share || places.iter().any(|place| place.abs_diff(index) <= share / 2) {
            result.push(letter);
        } else if !result.ends_with('…') {
            result.push('…');
        }
    }
    result
}

impl fmt::Display for Data {
    /// Formats the value like Python's `repr`.
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        let list =
            |items: &[Self]| items.iter().map(Self::to_string).collect::<Vec<_>>().join(", ");
        match self {
            Self::None => f.write_str("None"),
            Self::Bool(truth) => f.write_str(if *truth { "True" } else { "False" }),
            Self::Int(int) => write!(f, "{int}"),
            Self::Float(number) => f.write_str(&float_repr(*number)),
            Self::Text(text) => f.write_str(&str_repr(text)),
            Self::List(items) => write!(f, "[{}]", list(items)),
            Self::Tuple(items) if items.len() == 1 => write!(f, "({},)", items[0]),
            Self::Tuple(items) => write!(f, "({})", list(items)),
            Self::Set(items) if items.is_empty() => f.write_str("set()"),
            Self::Set(items) => write!(f, "{{{}}}", list(items)),
            Self::Instance(class, state)
                if let ("int", [Self::Text(digits)]) = (&**class, &state.values[..]) =>
            {
                f.write_str(digits)
            }
            Self::Instance(class, state) => write!(f, "{class}({state})"),
            Self::Name(name) => f.write_str(name),
            Self::Record(kind, _) => f.write_str(kind),
            Self::Dict(pairs) => {
                let pairs = pairs.iter().map(|(key, value)| format!("{key}: {value}"));
                write!(f, "{{{}}}", pairs.collect::<Vec<_>>().join(", "))
            }
        }
    }
}

impl Serialize for Data {
    /// As JSON. A type that JSON lacks is an object with one key, such as `{"tuple":[1,2]}`. A
    /// number that JavaScript cannot hold, an instance or a name is a string under the key `repr`.
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        match self {
            Self::None => to.serialize_none(),
            Self::Bool(truth) => truth.serialize(to),
            Self::Int(int) if int.unsigned_abs() < 1 << 53 => int.serialize(to),
            Self::Float(number) if number.is_finite() => number.serialize(to),
            Self::Int(_) | Self::Float(_) | Self::Instance(..) | Self::Name(_) => {
                to.collect_map([("repr", self.to_string())])
            }
            Self::Text(text) => text.serialize(to),
            Self::List(items) => items.serialize(to),
            Self::Tuple(items) => to.collect_map([("tuple", items)]),
            Self::Set(items) => to.collect_map([("set", items)]),
            Self::Dict(pairs) => to.collect_map([("dict", pairs)]),
            Self::Record(_, fields) => to.collect_map([("record", fields)]),
        }
    }
}

impl From<&str> for Data {
    fn from(text: &str) -> Self {
        Self::Text(text.into())
    }
}

impl From<u32> for Data {
    fn from(int: u32) -> Self {
        Self::Int(int.into())
    }
}
