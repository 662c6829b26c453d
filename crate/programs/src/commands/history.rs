//! The history of a run with clients: each command, when it was requested and answered, and its
//! result. Only the simulated clients write the history, so a Python program cannot tamper with it.

use crate::commands::linearizability::Interval;
use bivouac_interpreter::{Data, shortened_at_differences};
use bivouac_protocol::report::{as_milliseconds, as_optional_milliseconds};
use bivouac_protocol::violation::{Violation, ViolationReason};
use bivouac_sim::{NodeId, Tick};
use serde::Serialize;
use std::collections::BTreeSet;

/// The maximum length of an operation or result in the text of a violation, in characters.
const TEXT_MAX: usize = 80;

/// A command of a client.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "ClientCommand"))]
pub struct Command {
    /// The id of the client. Client ids start at `n`.
    pub client: NodeId,
    /// The command's number among those of its client, starting at 1.
    pub number: u32,
    /// The requested operation, such as `('put', 'x', 'kqz')`.
    #[cfg_attr(feature = "types", ts(type = "unknown"))]
    pub operation: Data,
    /// The tick at which the client first sent the command, serialized in milliseconds.
    #[serde(rename = "requested_ms", serialize_with = "as_milliseconds")]
    #[cfg_attr(feature = "types", ts(type = "number"))]
    pub requested: Tick,
    /// The tick at which the first reply arrived, serialized in milliseconds. `None` while the
    /// command is unanswered.
    #[serde(rename = "answered_ms", serialize_with = "as_optional_milliseconds")]
    #[cfg_attr(feature = "types", ts(type = "number | null"))]
    pub answered: Option<Tick>,
    /// The node that sent the first reply.
    pub answered_by: Option<NodeId>,
    /// The result in the first reply, or Python's `None` while the command is unanswered.
    #[cfg_attr(feature = "types", ts(type = "unknown"))]
    pub result: Data,
}

impl Command {
    pub(crate) fn interval(&self) -> Interval {
        Interval { start: self.requested, end: self.answered }
    }

    /// Converts the command to the record that a property written in Python receives.
    fn record(&self) -> Data {
        let fields = [
            ("client", self.client.into()),
            ("number", self.number.into()),
            ("operation", self.operation.clone()),
            ("requested_ms", python_milliseconds(self.requested)),
            ("answered_ms", self.answered.map_or(Data::None, python_milliseconds)),
            ("result", self.result.clone()),
        ];
        Data::Record("command", fields.map(|(name, data)| (name.to_owned(), data)).into())
    }

    /// Formats the command for a violation, as in `('get', 'x') → None [client 4, 12.5–40 ms]`. A
    /// long operation or result is shortened so that its differences from the latest commands in
    /// `history` stay visible.
    fn describe(&self, history: &[Self]) -> String {
        let short = |part: fn(&Self) -> &Data| {
            let others = history.iter().rev().map(|other| part(other).to_string());
            shortened_at_differences(&part(self).to_string(), others, TEXT_MAX)
        };
        let start = bivouac_sim::to_milliseconds(self.requested);
        let (result, end) = match self.answered {
            Some(tick) => (short(|it| &it.result), bivouac_sim::to_milliseconds(tick).to_string()),
            None => ("?".into(), "∞".into()),
        };
        let operation = short(|it| &it.operation);
        format!("{operation} → {result} [client {}, {start}–{end} ms]", self.client)
    }
}

/// What the nodes have done with a command, which its client cannot see.
#[derive(Debug, Default)]
struct Handling {
    /// The nodes at which a request has arrived.
    reached: BTreeSet<NodeId>,
    /// Whether a node has called `me.reply` for it.
    is_replied: bool,
}

/// All commands that clients have issued in a run so far, and how many clients are still active.
#[derive(Debug, Default)]
pub(crate) struct History {
    /// All commands, in the order of their first requests.
    pub(crate) commands: Vec<Command>,
    /// What the nodes have done with each command, at the same index as in `commands`.
    handling: Vec<Handling>,
    /// How many clients still wait for an answer, or have further commands.
    pub(crate) busy_clients: u32,
    /// A counter that increases whenever `commands` changes, used to invalidate cached property
    /// results.
    pub(crate) version: u32,
    /// The indices of the commands that have been answered since linearizability was last checked.
    pub(crate) unjudged: Vec<usize>,
}

impl History {
    /// Adds a command that has just been requested and has no answer yet.
    pub(crate) fn record_request(
        &mut self,
        client: NodeId,
        number: u32,
        operation: Data,
        now: Tick,
    ) {
        self.commands.push(Command {
            client,
            number,
            operation,
            requested: now,
            answered: None,
            answered_by: None,
            result: Data::None,
        });
        self.handling.push(Handling::default());
        self.version += 1;
    }

    /// The index of the command of `client` with this `number`, if it has begun.
    pub(crate) fn find(&self, client: NodeId, number: u32) -> Option<usize> {
        self.commands.iter().rposition(|it| it.client == client && it.number == number)
    }

    /// Records that a request for the command at `index` has arrived at `node`.
    pub(crate) fn record_arrival(&mut self, index: usize, node: NodeId) {
        self.handling[index].reached.insert(node);
    }

    /// Records that some node has called `me.reply` for the command at `index`.
    pub(crate) fn note_reply(&mut self, index: usize) {
        self.handling[index].is_replied = true;
    }

    /// Records that a reply from `node` to the command at `index` has arrived. Only the first reply
    /// counts.
    pub(crate) fn record_reply(&mut self, index: usize, node: NodeId, result: Data, now: Tick) {
        let command = &mut self.commands[index];
        if command.answered.is_none() {
            command.answered = Some(now);
            command.answered_by = Some(node);
            command.result = result;
            self.version += 1;
            self.unjudged.push(index);
        }
    }

    /// The indices of the commands without an answer.
    pub(crate) fn unanswered_indices(&self) -> impl Iterator<Item = usize> {
        (0..self.commands.len()).filter(|&index| self.commands[index].answered.is_none())
    }

    /// Whether the command at `index` has reached a correct node, but no node has replied.
    pub(crate) fn is_ignored(&self, index: usize, is_correct: impl Fn(NodeId) -> bool) -> bool {
        let Handling { reached, is_replied } = &self.handling[index];
        !is_replied && reached.iter().copied().any(is_correct)
    }

    /// The history as a Python list, which a property receives in its parameter `history`.
    pub(crate) fn to_python_list(&self) -> Data {
        Data::List(self.commands.iter().map(Command::record).collect())
    }

    /// Builds a violation that cites the commands at `indices`. `node` returns the node to name for
    /// each command.
    pub(crate) fn build_violation(
        &self,
        reason: ViolationReason,
        indices: &[usize],
        node: fn(&Command) -> Option<NodeId>,
    ) -> Violation {
        let commands = indices.iter().map(|&index| &self.commands[index]);
        let nodes: BTreeSet<NodeId> = commands.clone().filter_map(node).collect();
        let texts: Vec<String> = commands.map(|command| command.describe(&self.commands)).collect();
        Violation {
            commands: indices.iter().map(|&index| index as u32).collect(),
            ..Violation::new(reason, nodes.into_iter().collect(), vec![texts.join("; ")])
        }
    }
}

/// Converts ticks to a Python float of milliseconds, the unit in which programs see time.
pub(crate) fn python_milliseconds(ticks: Tick) -> Data {
    Data::Float(ticks as f64 / 1e3)
}
