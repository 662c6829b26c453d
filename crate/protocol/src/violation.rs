//! How a property is violated, as codes with parameters. Each language of the user interface has a
//! sentence for each code.

use crate::monitor::Name;
use crate::report::{RunError, as_milliseconds};
use bivouac_scenario::InputError;
use bivouac_sim::{NodeId, Round, Tick};
use serde::Serialize;

/// The violation of a property, or an error that keeps a run from being judged.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Violation {
    /// The name of the property; `error` for an error of the program.
    #[cfg_attr(feature = "types", ts(type = "string"))]
    pub property: Name,
    /// When it is violated. It is written in milliseconds.
    #[serde(rename = "ms", serialize_with = "as_milliseconds")]
    #[cfg_attr(feature = "types", ts(type = "number"))]
    pub tick: Tick,
    /// What is wrong.
    pub reason: ViolationReason,
    /// The nodes that show it. Sentences call them `first` and `last`.
    pub nodes: Vec<NodeId>,
    /// The names of values, or entries of logs. Sentences call them `one` and `other`.
    pub values: Vec<String>,
    /// By when it should have held, if it must hold eventually.
    pub end: Option<RunEnd>,
    /// The error, or the `assert` that has failed in a property in Python.
    pub error: Option<InputError>,
    /// The nodes as a property in Python got them.
    pub states: Vec<NodeFields>,
    /// The commands of clients that show it, as ascending indices into the history of the run.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(feature = "types", ts(optional, as = "Option<Vec<u32>>"))]
    pub commands: Vec<u32>,
}

/// What is wrong, with the meaning of the nodes and values of its [`Violation`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub enum ViolationReason {
    /// `first` has decided `one`, and `last` has decided `other`.
    Disagreement,
    /// `first` has decided `one`, but node 0 is correct and has ordered `other`.
    NotOrder,
    /// `first` has decided `one`, but all honest nodes have started with `other`.
    NotUnanimous,
    /// `first` has decided `one`, which is none of `me.values`.
    NotAValue,
    /// `first` has decided `one`, which commits, but `last` has started with `other`.
    Commit,
    /// `first` has decided `one`, but all have started with `other`, and nothing has failed.
    Abort,
    /// `first` has decided `one`, which is no input, or is less than the input `other`.
    NotLargest,
    /// The correct nodes hold `one`, but `other` was more common among them at the start.
    NotMostCommon,
    /// The nodes have not decided.
    Undecided,
    /// `first` holds `one`, and `last` holds `other`.
    Different,
    /// The nodes do not have a payment.
    Missing,
    /// The chains of `first` and `last` differ in a confirmed block.
    Fork,
    /// `first` has replaced a confirmed block.
    Reversed,
    /// The merchant `first` has shipped for a payment, and its chain has the other version.
    Merchant,
    /// `first` commits the entry `one`, which no client has requested.
    Unrequested,
    /// `last` commits `other` at the index where `first` has committed `one`.
    LogsDiffer,
    /// `first` removes the committed entry `one`.
    Removed,
    /// The nodes have not committed all commands of the client.
    Uncommitted,
    /// No order of the operations explains the results of `commands`. `one` is a text of them, and
    /// the nodes have answered them.
    NotLinearizable,
    /// The `commands` have no answer. `one` is a text of them, and the nodes are their clients.
    Unanswered,
    /// A property in Python returns `False`, or fails an `assert`.
    False,
    /// The program has an error in `first`.
    Error,
    /// A property in Python has an error.
    PropertyError,
}

/// The end of a run, at which all must hold that must hold eventually. A limit of time or of
/// messages is no such end.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(tag = "code", rename_all = "snake_case")]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub enum RunEnd {
    /// No event is left.
    Rest,
    /// The values of the nodes repeat for ever.
    Cycle {
        /// After so many rounds; 1 for a fixed point.
        period: Round,
    },
    /// The last round is over.
    Rounds {
        /// How many there were.
        rounds: Round,
        /// Whether the run uses chance. Then this is only a bound.
        chance: bool,
    },
    /// The deadline has come.
    Deadline {
        /// Whether the run uses chance. Then this is only a bound.
        chance: bool,
    },
    /// The algorithm stops by its own rule.
    Stop,
}

/// The fields of a node at the moment when a property in Python was violated.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct NodeFields {
    /// The node.
    pub node: NodeId,
    /// The fields that the properties can read, as in `term=2`, with `decision` and `crashed` if it
    /// has decided or crashed. Constants such as `n` are left out, and long values are shortened.
    pub fields: Vec<String>,
}

impl Violation {
    /// A violation as a predicate gives it. `reason` says what `nodes` and `values` mean.
    pub fn new(reason: ViolationReason, nodes: Vec<NodeId>, values: Vec<String>) -> Self {
        let property = Name::default();
        let states = Vec::new();
        Self {
            property,
            tick: 0,
            reason,
            nodes,
            values,
            end: None,
            error: None,
            states,
            commands: Vec::new(),
        }
    }

    /// Whether its property must hold only eventually.
    pub fn is_liveness(&self) -> bool {
        self.end.is_some()
    }

    /// Whether both are about the same property, and both or neither are errors in it.
    pub fn is_like(&self, other: &Self) -> bool {
        let is_error = |it: &Self| it.reason == ViolationReason::PropertyError;
        self.property == other.property && is_error(self) == is_error(other)
    }
}

impl From<RunError> for Violation {
    fn from(RunError { node, tick, error }: RunError) -> Self {
        let violation = Self::new(ViolationReason::Error, vec![node], Vec::new());
        Self { property: "error".into(), tick, error: Some(error), ..violation }
    }
}
