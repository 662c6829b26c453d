//! What a Python program adds to a report: its printed lines, its error, the fields of its
//! messages, and the history of its clients.

use crate::commands::history::Command;
use crate::node::shared::PRINTED_MAX;
use bivouac_protocol::report::{RunError, RunReport, as_milliseconds};
use bivouac_sim::{NodeId, Tick};
use serde::Serialize;

/// What a program adds to a report.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct ProgramExtension {
    /// What the program printed, and the error that stopped it, if any.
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
    /// The lines that the nodes printed, up to a limit.
    pub printed: Vec<Printed>,
    /// The error that stopped the program, if any. After an error in one node, no node runs any
    /// further handler.
    pub error: Option<RunError>,
    /// The fields of each message as JSON: `{"about":2}`. The list ends at the last message that
    /// has fields.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(feature = "types", ts(optional, as = "Option<Vec<String>>"))]
    #[serde(rename = "fields")]
    pub message_fields_json: Vec<String>,
    /// If the list of fields ends early because it would be too long, the first message that it
    /// omits.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    pub fields_omitted_from: Option<u32>,
    /// If the run ended without reaching its goal: the program's constants whose names contain
    /// `TIMEOUT`, such as `TIMEOUT:100`. They need not be the cause.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(feature = "types", ts(optional, as = "Option<Vec<String>>"))]
    #[serde(rename = "timeouts")]
    pub timeout_constants: Vec<String>,
}

/// A line that a node's program printed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Printed {
    /// The node that printed the line.
    pub node: NodeId,
    /// The tick at which the line was printed, serialized in milliseconds.
    #[serde(rename = "ms", serialize_with = "as_milliseconds")]
    #[cfg_attr(feature = "types", ts(type = "number"))]
    pub tick: Tick,
    /// The printed text.
    pub text: String,
}

impl Output {
    /// Extracts the output from `report`, or returns `None` if the report is not about a Python
    /// program.
    pub fn in_report(report: &RunReport) -> Option<&Self> {
        report.extension.get::<ProgramExtension>().map(|fields| &fields.output)
    }

    /// How many printed lines were kept, if the program printed more.
    pub fn printed_before_cut(&self) -> Option<usize> {
        (self.printed.len() > PRINTED_MAX).then_some(PRINTED_MAX)
    }
}

impl Command {
    /// The history in a report, in the order of the requests; empty if the run has no clients.
    pub fn history_in(report: &RunReport) -> &[Self] {
        report.extension.get::<ProgramExtension>().map_or(&[], |fields| &fields.history)
    }
}
