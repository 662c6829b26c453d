//! What would be allowed in place of something that is refused, as codes with parameters.

use crate::Extension;
use crate::param_types::ParamType;
use serde::Serialize;

/// What is allowed: all that a parameter's type allows, or less where other values limit it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(tag = "type", rename_all = "snake_case")]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub enum Allowed {
    /// A whole number whose greatest value follows from others.
    IntUpTo {
        /// The least.
        min: u32,
        /// The greatest.
        max: u32,
        /// How the greatest follows from other parameters, such as `n - 2`.
        formula: &'static str,
    },
    /// An even number from 0.
    EvenUpTo {
        /// The greatest.
        max: u32,
    },
    /// One of several names.
    Nearest {
        /// The names.
        values: &'static [&'static str],
        /// The one that is most similar to what was given.
        nearest: &'static str,
    },
    /// One of several names that depend on the scenario.
    OneOf {
        /// The names.
        values: Vec<String>,
    },
    /// Ids from 0.
    IdsUpTo {
        /// The greatest.
        max: u32,
    },
    /// Two different ids from 0.
    TwoIds {
        /// The greatest.
        max: u32,
    },
    /// Ids from 0, but not all of them.
    NotAllIds {
        /// The greatest.
        max: u32,
    },
    /// A path from the commander to the sender that fits the number of generals and the depth.
    PathsUpTo {
        /// The greatest id.
        max: u32,
        /// The most ids before the receiver.
        hops: u32,
    },
    /// A square table of times, row by row.
    Square {
        /// The most rows.
        max: u32,
    },
    /// Values from a.
    ValuesUpTo {
        /// The last.
        last: &'static str,
    },
    /// A list with one entry for each node.
    OneEach {
        /// How many nodes.
        count: u32,
        /// The least entry.
        first: String,
        /// The greatest entry.
        last: String,
    },
    /// A list with two coordinates for each node.
    Points {
        /// How many nodes.
        count: u32,
        /// The most nodes.
        max: u32,
    },
    /// A list with one value for each node.
    OneValueEach {
        /// How many nodes.
        count: u32,
    },
    /// So many numbers, not all of them 0.
    Shares {
        /// How many.
        count: u32,
    },
    /// An entry of the fault schedule.
    Form {
        /// The forms of entries with its verb.
        form: &'static str,
    },
    /// A dictionary from ids to literals of Python.
    Disks {
        /// The greatest id.
        max: u32,
    },
    /// Pairs such as `TIMEOUT:200` that name constants of the program.
    Constants {
        /// The names of its constants.
        names: Vec<String>,
    },
    /// Pairs such as `TIMEOUT:200`, but the program has no constants.
    NoConstants,
    /// Clients only with a function `operation` beside the properties.
    OperationFunction,
    /// A key, an equals sign and a value.
    Pair,
    /// The version of the grammar as the first pair.
    First,
    /// No repetition.
    Once,
    /// One of two keys, but not both.
    Either {
        /// The key that is refused.
        one: &'static str,
        /// The key that stays.
        other: &'static str,
    },
    /// The key only where one of these is set.
    OnlyWith {
        /// Pairs such as `problem=generals`.
        needs: Vec<String>,
    },
    /// Only the complete graph, because the algorithm needs all links.
    AllLinks,
    /// Another key in place of one of version 1.
    Renamed {
        /// The new key.
        to: &'static str,
    },
    /// UTF-8 with valid percent-encoding.
    Utf8,
    /// A list that is not longer than this.
    Entries {
        /// The most entries.
        max: usize,
    },
    /// A text that is not longer than this.
    Bytes {
        /// The most bytes.
        max: usize,
    },
    /// The packed part of a link, whole.
    WholeLink,
    /// The packed part beside the few keys that must be read before it, which are not in it.
    UnpackedKeys,
    /// A program without this error.
    ProgramError {
        /// Its line, from 1.
        line: u32,
        /// Its column, from 1.
        column: u32,
        /// What is wrong: a `Problem` of the interpreter.
        #[cfg_attr(feature = "types", ts(type = "Problem"))]
        problem: Extension,
        /// The name of the exception in Python, unless a limit or a rule of Bivouac is broken.
        exception: Option<String>,
        /// The calls that led to it, the most recent last.
        #[cfg_attr(feature = "types", ts(type = "TracebackEntry[]"))]
        traceback: Extension,
    },
    /// So many messages.
    Messages {
        /// The most.
        max: u32,
    },
    /// So many messages, for which other values would do.
    MessagesOr {
        /// The most.
        max: u32,
        /// The nearest pairs that would run.
        nearest: Vec<String>,
    },
    /// A whole fault model.
    Model,
    /// Synchronous timing, because the ends of rounds detect failures.
    Synchronous,
    /// The scenario without a key that sets faults, because the checker chooses them.
    Unchosen,
    /// A schedule with only such faults as the fault model allows.
    WithinModel,
    /// A message without a path, because those of this algorithm have none.
    NoPath,
    /// The scenario without the key.
    Nothing,
    /// Functions that are properties, or that are called.
    Properties,
    /// Valid TOML.
    Toml {
        /// What the parser says, in English.
        problem: String,
    },
    /// A string of TOML.
    TomlString,
    /// The cases of an assignment.
    Cases {
        /// The most.
        max: usize,
    },
    /// The values of keys that vary in a sweep.
    Axis,
    /// All that the parameter's type allows.
    #[serde(untagged)]
    Type(ParamType),
}

impl Allowed {
    /// One of these names. If one is similar to what was given, it is named.
    pub fn one_of(values: &'static [&'static str], got: &str) -> Self {
        match nearest(got, values.iter().copied()) {
            Some(nearest) if values.len() > 1 => Self::Nearest { values, nearest },
            _ => Self::Type(ParamType::Choice { values }),
        }
    }
}

/// The name that is most similar to what was given: the one with the fewest letters to change.
/// `None` if more than half of the letters would have to change.
pub fn nearest(got: &str, names: impl Iterator<Item = &'static str>) -> Option<&'static str> {
    let distance = |name: &&str| strsim::osa_distance(got, name);
    names.min_by_key(distance).filter(|name| 2 * distance(name) <= got.len().max(name.len()))
}
