//! Values outside the memory of a program: the content of messages, and the arguments and results
//! of the host's functions.

use crate::evaluator::{float_text, quoted};
use std::fmt;

/// A value that does not refer to the memory of a program. Messages contain such values, so nodes
/// share no memory.
#[derive(Clone, Debug, PartialEq)]
pub enum Data {
    /// `None`.
    None,
    /// A truth value.
    Bool(bool),
    /// A whole number.
    Int(i64),
    /// A number with a fraction.
    Float(f64),
    /// A text.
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
}

impl Data {
    /// About how much memory it takes. The number is the same on every machine.
    pub fn bytes(&self) -> u64 {
        48 + match self {
            Self::None | Self::Bool(_) | Self::Int(_) | Self::Float(_) => 0,
            Self::Text(text) => text.len() as u64,
            Self::List(items) | Self::Tuple(items) | Self::Set(items) => {
                items.iter().map(Self::bytes).sum()
            }
            Self::Dict(pairs) => pairs.iter().map(|(key, value)| key.bytes() + value.bytes()).sum(),
            Self::Record(_, fields) => Self::bytes_of_fields(fields),
        }
    }

    /// The same for values with names.
    pub fn bytes_of_fields(fields: &[(String, Self)]) -> u64 {
        fields.iter().map(|(name, data)| 32 + name.len() as u64 + data.bytes()).sum()
    }
}

impl fmt::Display for Data {
    /// As Python writes it.
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        let list =
            |items: &[Self]| items.iter().map(Self::to_string).collect::<Vec<_>>().join(", ");
        match self {
            Self::None => f.write_str("None"),
            Self::Bool(truth) => f.write_str(if *truth { "True" } else { "False" }),
            Self::Int(whole) => write!(f, "{whole}"),
            Self::Float(number) => f.write_str(&float_text(*number)),
            Self::Text(text) => f.write_str(&quoted(text)),
            Self::List(items) => write!(f, "[{}]", list(items)),
            Self::Tuple(items) if items.len() == 1 => write!(f, "({},)", items[0]),
            Self::Tuple(items) => write!(f, "({})", list(items)),
            Self::Set(items) if items.is_empty() => f.write_str("set()"),
            Self::Set(items) => write!(f, "{{{}}}", list(items)),
            Self::Record(kind, _) => f.write_str(kind),
            Self::Dict(pairs) => {
                let pairs = pairs.iter().map(|(key, value)| format!("{key}: {value}"));
                write!(f, "{{{}}}", pairs.collect::<Vec<_>>().join(", "))
            }
        }
    }
}

impl From<&str> for Data {
    fn from(text: &str) -> Self {
        Self::Text(text.into())
    }
}

impl From<u32> for Data {
    fn from(whole: u32) -> Self {
        Self::Int(whole.into())
    }
}
