//! Describes how a property was violated, as a code with parameters. The CLI and the page turn each
//! code into a sentence in the user's language.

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
    /// The tick of the violation, serialized in milliseconds.
    #[serde(rename = "ms", serialize_with = "as_milliseconds")]
    #[cfg_attr(feature = "types", ts(type = "number"))]
    pub tick: Tick,
    /// The kind of violation, which also defines what `nodes` and `values` mean.
    pub reason: ViolationReason,
    /// The nodes involved in the violation. The UI text that describes it refers to the first and
    /// last of them as `first` and `last`.
    pub nodes: Vec<NodeId>,
    /// The names of the values or log entries involved. The UI text that describes the violation
    /// refers to them as `one` and `other`.
    pub values: Vec<String>,
    /// For a liveness property, how the run ended without meeting it. `None` for a safety property.
    pub end: Option<RunEnd>,
    /// The Python error, or the `assert` that failed in a property written in Python.
    pub error: Option<InputError>,
    /// The state of each node as a property written in Python saw it.
    pub states: Vec<NodeFields>,
    /// The client commands involved in the violation, as ascending indices into the list of all
    /// commands that clients issued in the run.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(feature = "types", ts(optional, as = "Option<Vec<u32>>"))]
    pub commands: Vec<u32>,
    /// If the property is judged separately for several items, such as payments: the number, from
    /// 1, of the item for which it is violated.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    pub item: Option<u32>,
}

/// The kind of a [`Violation`]. In the descriptions below, `first` and `last` are the first and
/// last of its `nodes`, and `one` and `other` are its `values`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub enum ViolationReason {
    /// Node `first` decided the value `one`, and node `last` decided the different value `other`.
    Disagreement,
    /// Node `first` decided the value `one`, although node 0 is correct and ordered `other`.
    NotOrder,
    /// The vector of general `first` has `one` for the general `about`, but that of general `last`
    /// has `other`. `about` is the second of the three nodes.
    VectorsDiffer,
    /// The vector of general `first` has `one` for the correct general `last`, who observed `other`.
    NotObserved,
    /// Node `first` decided the value `one`, although all honest nodes started with `other`.
    NotUnanimous,
    /// Node `first` decided `one`, which is not among the scenario's values (`me.values`).
    NotAValue,
    /// Node `first` decided to commit (`one`), although node `last` voted to abort (`other`).
    Commit,
    /// Node `first` decided to abort (`one`), although all nodes voted to commit (`other`) and
    /// nothing failed.
    Abort,
    /// Node `first` elected `one`, which is not an input or is less than the input `other`.
    NotLargest,
    /// The correct nodes ended with the value `one`, although `other` was more common among their
    /// inputs.
    NotMostCommon,
    /// The correct nodes ended with the value `one`, with which none of them started.
    NotAnInput,
    /// The listed nodes have not decided.
    Undecided,
    /// Node `first` holds the value `one`, and node `last` holds the different value `other`.
    Different,
    /// The payment `item` has not reached the listed nodes.
    Missing,
    /// The chains of the nodes `first` and `last` differ in a confirmed block.
    Fork,
    /// Node `first` replaced a confirmed block in a reorganisation.
    Reversed,
    /// The merchant, node `first`, shipped goods for a payment, but its chain now has the
    /// conflicting payment.
    Merchant,
    /// Node `first` committed the log entry `one`, which no client requested.
    Unrequested,
    /// Node `last` committed `other` at the log index where node `first` committed `one`.
    LogsDiffer,
    /// Node `first` removed the committed log entry `one`.
    Removed,
    /// The listed nodes have not committed all of the client's commands.
    Uncommitted,
    /// No sequential order of the operations explains the results of `commands`. `one` describes
    /// these commands, and the listed nodes answered them.
    NotLinearizable,
    /// The `commands` were never answered. `one` describes them, and the listed nodes are their
    /// clients.
    Unanswered,
    /// A property written in Python returned `False`, or failed an `assert`.
    False,
    /// The Python program raised an error in node `first`.
    Error,
    /// A property written in Python raised an error.
    PropertyError,
}

/// How a run ended, for those endings at which an unmet liveness property counts as violated. A run
/// that is stopped by a message or time limit has no such ending, unless its algorithm treats the
/// time limit as a deadline.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(tag = "code", rename_all = "snake_case")]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub enum RunEnd {
    /// No event is left to handle.
    #[serde(rename = "rest")]
    Quiescent,
    /// The nodes' values have entered a cycle, and would repeat forever.
    Cycle {
        /// The length of the cycle in rounds, which is 1 for a fixed point.
        period: Round,
    },
    /// The last round that the scenario allows is over.
    Rounds {
        /// The number of rounds.
        rounds: Round,
        /// True if the run uses randomness. Reaching the round limit then does not prove that the
        /// algorithm would never terminate. Majority votes never set it.
        chance: bool,
    },
    /// The run reached its time limit, by which this algorithm is required to have met its liveness
    /// properties.
    Deadline {
        /// True if the run uses randomness. Missing the deadline then does not prove that the
        /// algorithm would never terminate.
        chance: bool,
    },
    /// The run ended by the algorithm's own stopping rule, for example when an observer saw
    /// agreement.
    Stop,
}

/// The fields of a node at the moment when a property in Python was violated.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct NodeFields {
    /// The node's id.
    pub node: NodeId,
    /// The node's variables that Python properties can read, as text such as `term=2`. `decision`
    /// and `crashed` are added where they apply. Constants such as `n` are omitted, and long values
    /// shortened.
    pub fields: Vec<String>,
}

impl Violation {
    /// Creates a violation for a predicate to return; the monitor fills in the property and the
    /// tick. `reason` defines what `nodes` and `values` mean.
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
            item: None,
        }
    }

    /// Whether the violated property is a liveness property.
    pub fn is_liveness(&self) -> bool {
        self.end.is_some()
    }

    /// Whether `self` and `other` are the same kind of failure: they concern the same property, and
    /// either both or neither are exceptions raised by that property's Python code.
    pub fn is_same_failure(&self, other: &Self) -> bool {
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
