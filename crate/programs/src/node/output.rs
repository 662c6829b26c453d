//! What a program adds to a report: the lines that it printed, its error, its messages, and the
//! history of its clients.

use crate::commands::history::Command;
use bivouac_protocol::report::{Report, RunError, as_milliseconds};
use bivouac_sim::{NodeId, Tick};
use serde::Serialize;

/// What a program adds to a report.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct ProgramExtension {
    /// What the program printed, and why it broke off.
    pub output: Output,
    /// The commands of the clients, in the order of their requests.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(feature = "types", ts(optional, as = "Option<Vec<Command>>"))]
    pub history: Vec<Command>,
}

/// What a program printed, and how it ended.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Output {
    /// The first lines that its nodes printed.
    pub printed: Vec<Printed>,
    /// Why it broke off, if it did. Nodes do nothing after that.
    pub error: Option<RunError>,
    /// The fields of each message as JSON: `{"about":2}`. The list ends at the last message that
    /// has fields.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(feature = "types", ts(optional, as = "Option<Vec<String>>"))]
    pub fields: Vec<String>,
}

/// A line that a node's program printed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Printed {
    /// The node.
    pub node: NodeId,
    /// The moment.
    #[serde(rename = "ms", serialize_with = "as_milliseconds")]
    #[cfg_attr(feature = "types", ts(type = "number"))]
    pub tick: Tick,
    /// The text.
    pub text: String,
}

impl Output {
    /// The output in a report, if it is one of a program.
    pub fn of(report: &Report) -> Option<&Self> {
        report.extension.get::<ProgramExtension>().map(|fields| &fields.output)
    }
}

impl Command {
    /// The history in a report, in the order of the requests; empty if the run has no clients.
    pub fn all_of(report: &Report) -> &[Self] {
        report.extension.get::<ProgramExtension>().map_or(&[], |fields| &fields.history)
    }
}
