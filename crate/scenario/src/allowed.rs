//! The part of an input error that says what would have been valid, as a code with parameters. The
//! CLI and the page translate it into a hint such as "a whole number from 0 to 5".

use crate::Extension;
use crate::param_types::ParamType;
use serde::Serialize;

/// Describes what the user could have written in place of a rejected value, for the hint in an
/// error message. Each variant stands for the valid input, not for the mistake.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(tag = "type", rename_all = "snake_case")]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub enum Allowed {
    /// An integer whose upper bound depends on other settings.
    IntUpTo {
        /// The smallest allowed value.
        min: u32,
        /// The largest allowed value.
        max: u32,
        /// How `max` is computed from other parameters, such as `n - 2`.
        formula: &'static str,
    },
    /// The depth m of SM(m), where its default, the number of traitors, is too great.
    SignedDepth {
        /// The greatest depth.
        max: u32,
    },
    /// An even number from 0 to `max`.
    EvenUpTo {
        /// The largest allowed value.
        max: u32,
    },
    /// No more nodes than the page can show. The CLI and Python allow more.
    PageNodes {
        /// The largest number of nodes that the page can show.
        max: u32,
    },
    /// The setting is possible only in a vote among at most `max` nodes.
    HugeVote {
        /// The largest such number of nodes.
        max: u32,
    },
    /// A graph with at most `max` edges.
    HugeGraph {
        /// The largest number of edges.
        max: u32,
        /// `complete` if the graph would need no edges with the key `sample`, and otherwise `other`.
        graph: &'static str,
    },
    /// A torus only if the nodes fill a grid of at least three rows.
    Torus {
        /// The closest sizes that do, such as `n=12`.
        nearest: Vec<String>,
    },
    /// The number of nodes that start with the first value, or with each value.
    Counts {
        /// The number of values.
        count: u32,
        /// The number of nodes, which the list must add up to.
        total: u32,
    },
    /// One of a fixed list of names, with a suggestion for what was probably meant.
    Nearest {
        /// The allowed names.
        values: &'static [&'static str],
        /// The allowed name that is most similar to the input.
        nearest: &'static str,
    },
    /// One of several names that depend on the scenario.
    OneOf {
        /// The allowed names.
        values: Vec<String>,
    },
    /// Node ids from 0 to `max`.
    IdsUpTo {
        /// The largest valid node id.
        max: u32,
    },
    /// Two different node ids from 0 to `max`.
    TwoIds {
        /// The largest valid node id.
        max: u32,
    },
    /// Some, but not all, of the node ids from 0 to `max`, as for one side of a partition.
    NotAllIds {
        /// The largest valid node id.
        max: u32,
    },
    /// The valid input is an OM(m) relay path that ends with the sender, and is possible with the
    /// scenario's number of generals and depth `m`.
    PathsUpTo {
        /// `commander` if the path must begin with general 0, and otherwise `any`.
        origin: &'static str,
        /// The largest valid node id.
        max: u32,
        /// The maximum number of nodes on the path, not counting the receiver.
        hops: u32,
    },
    /// The valid input is a square matrix of latencies between regions, written row by row.
    Square {
        /// The maximum number of rows.
        max: u32,
    },
    /// Values from `a` up to the letter `last`.
    ValuesUpTo {
        /// The name of the last allowed value.
        last: &'static str,
    },
    /// A list with one entry for each node.
    OneEach {
        /// The number of nodes, and so the required length of the list.
        count: u32,
        /// The smallest value that an entry of the list may have.
        first: String,
        /// The largest value that an entry of the list may have.
        last: String,
    },
    /// A list with two coordinates for each node.
    Points {
        /// The number of nodes in the scenario.
        count: u32,
        /// The maximum number of nodes.
        max: u32,
    },
    /// A list with one value for each node.
    OneValueEach {
        /// The number of nodes, and so the required length of the list.
        count: u32,
    },
    /// One of the generals' values for each of them.
    OneObservationEach {
        /// The number of generals.
        count: u32,
        /// The words for the values.
        values: Vec<String>,
    },
    /// A list of `count` weights, of which at least one is not 0.
    Shares {
        /// The required length of the list.
        count: u32,
    },
    /// A well-formed entry of the fault schedule.
    Form {
        /// Examples of valid entries with the same verb as the rejected one.
        form: &'static str,
    },
    /// The valid input is a Python dictionary that maps node ids to literals. Each literal is what
    /// that node's persistent storage (its disk) holds at the start.
    Disks {
        /// The largest valid node id.
        max: u32,
    },
    /// The valid input is a list of pairs such as `TIMEOUT:200`, each of which overrides a constant
    /// that the Python program defines.
    Constants {
        /// The names of the constants that the program defines.
        names: Vec<String>,
    },
    /// No value is valid: the key overrides constants, as in `TIMEOUT:200`, but the program has
    /// none.
    NoConstants,
    /// The scenario may have clients only if the Python code that defines its properties also
    /// defines a function `operation`.
    OperationFunction,
    /// A well-formed `key=value` pair.
    Pair,
    /// The format version (`v=2`) must be the first pair.
    First,
    /// The key may appear only once.
    Once,
    /// Two keys conflict, so only one of them may be set.
    Either {
        /// The key that is rejected.
        one: &'static str,
        /// The conflicting key that stays in effect, while `one` is rejected.
        other: &'static str,
    },
    /// The key is only valid together with one of the settings in `needs`.
    OnlyWith {
        /// The settings that would make the key valid, such as `problem=generals`.
        needs: Vec<String>,
    },
    /// The algorithm needs a link between every two nodes, so only the complete graph is valid.
    AllLinks,
    /// UTF-8 with valid percent-encoding.
    Utf8,
    /// A list with at most `max` entries.
    Entries {
        /// The maximum number of entries.
        max: usize,
    },
    /// An axis of a chart with at most `max` values.
    ChartAxis {
        /// The maximum number of values on any axis.
        max: usize,
    },
    /// An axis of a chart with at most `max` values, because the other axis leaves no more room.
    ChartPoints {
        /// The maximum number of values on this axis.
        max: usize,
        /// The number of values on the other axis.
        others: usize,
        /// The maximum number of points of a chart.
        points: usize,
    },
    /// A scenario with at most `max` keys that no algorithm has.
    UnknownKeys {
        /// The maximum number of such keys.
        max: usize,
    },
    /// A text of at most `max` bytes.
    Bytes {
        /// The maximum length in bytes.
        max: usize,
    },
    /// The link must be complete, but its compressed part (`z=…`) is cut off or corrupt.
    WholeLink,
    /// In a compressed link, the version and the checksum must be outside the compressed part
    /// (`z=…`), and all other keys inside it.
    UnpackedKeys,
    /// A Python program that does not have the error described here.
    ProgramError {
        /// The line of the error, starting at 1.
        line: u32,
        /// The column of the error, starting at 1.
        column: u32,
        /// What is wrong: a `Problem` of the interpreter.
        #[cfg_attr(feature = "types", ts(type = "Problem"))]
        problem: Extension,
        /// The name of the Python exception. `None` if the program broke a limit or a rule of
        /// Bivouac.
        exception: Option<String>,
        /// The calls that led to the error, with the most recent call last.
        #[cfg_attr(feature = "types", ts(type = "TracebackEntry[]"))]
        traceback: Extension,
    },
    /// A run with at most `max` messages.
    Messages {
        /// The maximum number of messages.
        max: u32,
    },
    /// A run with at most `max` messages, with suggestions for smaller settings.
    MessagesOr {
        /// The maximum number of messages.
        max: u32,
        /// The closest `key=value` changes with which the run would be small enough.
        nearest: Vec<String>,
    },
    /// The checker needs a complete fault model, which says which faults it may choose, and the
    /// scenario lacks some of the model's keys.
    Model,
    /// The fault model must have `timing=sync`, because the algorithm relies on the ends of rounds
    /// to detect missing messages.
    Synchronous,
    /// The scenario must not set this fault itself, because the checker chooses the faults.
    Unchosen,
    /// The schedule may contain only faults that the scenario's fault model (`faults`, `t_max`,
    /// `timing` and so on) allows.
    WithinModel,
    /// A message selector without a relay path, because this algorithm's messages have no paths.
    NoPath,
    /// No value is valid, so the key must be removed.
    Nothing,
    /// Each Python function in the code of the properties must either be a property itself or be
    /// called from somewhere.
    Properties,
    /// A syntactically valid TOML file.
    Toml {
        /// The TOML parser's error message, in English.
        problem: String,
    },
    /// TOML without the special spaces and curly quotes that word processors insert.
    TomlCharacters {
        /// The first such character, as in `U+00A0`.
        code: String,
    },
    /// A TOML string.
    TomlString,
    /// A list of at most `max` cases in an assignment.
    Cases {
        /// The maximum number of cases.
        max: usize,
    },
    /// A valid sweep axis: a key with the list or range of values over which it varies.
    Axis,
    /// A rising range with a step, of numbers with at most six decimal places.
    SteppedRange,
    /// Two neighbouring values of an axis must be written as one number, or be set apart by a space.
    OneNumberOrTwo {
        /// The two values with their comma, such as `1,500`.
        got: String,
        /// What they may mean as one number.
        meant: Vec<String>,
    },
    /// An axis may have either numbers of nodes or shares of them, because `1` could be both.
    CountsOrShares,
    /// The same number with a decimal point, and without separators between its digits.
    Notation {
        /// What the number may mean.
        meant: Vec<String>,
    },
    /// The same number with a per cent sign, because it is too large for a fraction.
    Percentage {
        /// The number, without the sign.
        number: String,
    },
    /// Any value of the parameter's type.
    #[serde(untagged)]
    Type(ParamType),
}

impl Allowed {
    /// Describes a choice among `values`. If one of them resembles the input `got`, it is
    /// suggested.
    pub fn one_of(values: &'static [&'static str], got: &str) -> Self {
        match nearest_name(got, values.iter().copied()) {
            Some(nearest) if values.len() > 1 => Self::Nearest { values, nearest },
            _ => Self::Type(ParamType::Choice { values }),
        }
    }
}

/// The name with the smallest edit distance to `got`, for a "did you mean" hint. Returns `None` if
/// more than half of the letters would have to change.
pub fn nearest_name(got: &str, names: impl Iterator<Item = &'static str>) -> Option<&'static str> {
    let distance = |name: &&str| strsim::osa_distance(got, name);
    names.min_by_key(distance).filter(|name| 2 * distance(name) <= got.len().max(name.len()))
}
