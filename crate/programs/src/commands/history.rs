//! The history of a run with clients: each command, when it was requested and answered, and its
//! result. Only clients write it, so no program can change it.

use crate::commands::linearizability::Interval;
use bivouac_interpreter::{Data, shortened_at_differences};
use bivouac_protocol::report::{as_milliseconds, as_optional_milliseconds};
use bivouac_protocol::violation::{Violation, ViolationReason};
use bivouac_sim::{NodeId, Tick};
use serde::Serialize;
use std::collections::BTreeSet;

/// The most characters of an operation or a result in a violation.
const TEXT_MAX: usize = 80;

/// A command of a client.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "ClientCommand"))]
pub struct Command {
    /// The id of its client, from `n`.
    pub client: NodeId,
    /// Its number among the commands of that client, from 1.
    pub number: u32,
    /// What it asks for, such as `('put', 'x', 'kqz')`.
    #[cfg_attr(feature = "types", ts(type = "unknown"))]
    pub operation: Data,
    /// When the client first sent it.
    #[serde(rename = "requested_ms", serialize_with = "as_milliseconds")]
    #[cfg_attr(feature = "types", ts(type = "number"))]
    pub requested: Tick,
    /// When the first reply arrived; `None` while the command is open.
    #[serde(rename = "answered_ms", serialize_with = "as_optional_milliseconds")]
    #[cfg_attr(feature = "types", ts(type = "number | null"))]
    pub answered: Option<Tick>,
    /// The sender of that reply.
    pub answered_by: Option<NodeId>,
    /// The result in that reply; Python's `None` while the command is open.
    #[cfg_attr(feature = "types", ts(type = "unknown"))]
    pub result: Data,
}

impl Command {
    pub(crate) fn interval(&self) -> Interval {
        Interval { start: self.requested, end: self.answered }
    }

    /// As a property gets it.
    fn record(&self) -> Data {
        let fields = [
            ("client", self.client.into()),
            ("number", self.number.into()),
            ("operation", self.operation.clone()),
            ("requested_ms", milliseconds(self.requested)),
            ("answered_ms", self.answered.map_or(Data::None, milliseconds)),
            ("result", self.result.clone()),
        ];
        Data::Record("command", fields.map(|(name, data)| (name.to_owned(), data)).into())
    }

    /// Such as `('get', 'x') → None [client 4, 12.5–40 ms]`. A long operation or result keeps the
    /// places where it differs from those of the latest commands in `history`.
    fn text(&self, history: &[Self]) -> String {
        let short = |part: fn(&Self) -> &Data| {
            let others = history.iter().rev().map(|other| part(other).to_string());
            shortened_at_differences(&part(self).to_string(), others, TEXT_MAX)
        };
        let start = bivouac_sim::milliseconds(self.requested);
        let (result, end) = match self.answered {
            Some(tick) => (short(|it| &it.result), bivouac_sim::milliseconds(tick).to_string()),
            None => ("?".into(), "∞".into()),
        };
        let operation = short(|it| &it.operation);
        format!("{operation} → {result} [client {}, {start}–{end} ms]", self.client)
    }
}

/// What has become of a command outside its client.
#[derive(Debug, Default)]
struct Handling {
    /// The nodes at which a request has arrived.
    reached: BTreeSet<NodeId>,
    /// Whether a node has called `me.reply` for it.
    is_replied: bool,
}

/// The commands of a run so far, and how far the clients are.
#[derive(Debug, Default)]
pub(crate) struct History {
    /// In the order of their first requests.
    pub(crate) commands: Vec<Command>,
    /// For each command.
    handling: Vec<Handling>,
    /// How many clients still wait for an answer, or have further commands.
    pub(crate) busy_clients: u32,
    /// How often `commands` has changed.
    pub(crate) version: u32,
    /// The indices of the commands whose answers were not judged yet.
    pub(crate) unjudged: Vec<usize>,
}

impl History {
    /// Adds an open command.
    pub(crate) fn begin(&mut self, client: NodeId, number: u32, operation: Data, now: Tick) {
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

    /// A request for the command at `index` has arrived at `node`.
    pub(crate) fn reach(&mut self, index: usize, node: NodeId) {
        self.handling[index].reached.insert(node);
    }

    /// A node has called `me.reply` for the command at `index`.
    pub(crate) fn note_reply(&mut self, index: usize) {
        self.handling[index].is_replied = true;
    }

    /// A reply of `node` to the command at `index` has arrived. Only the first one counts.
    pub(crate) fn answer(&mut self, index: usize, node: NodeId, result: Data, now: Tick) {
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
    pub(crate) fn open(&self) -> impl Iterator<Item = usize> {
        (0..self.commands.len()).filter(|&index| self.commands[index].answered.is_none())
    }

    /// Whether the command at `index` has reached a node that `is_correct`, and nobody has replied.
    pub(crate) fn is_ignored(&self, index: usize, is_correct: impl Fn(NodeId) -> bool) -> bool {
        let Handling { reached, is_replied } = &self.handling[index];
        !is_replied && reached.iter().copied().any(is_correct)
    }

    /// The list that a property gets.
    pub(crate) fn data(&self) -> Data {
        Data::List(self.commands.iter().map(Command::record).collect())
    }

    /// A violation by the commands at `indices`. `node` gives the node that shows it for a command.
    pub(crate) fn violation(
        &self,
        reason: ViolationReason,
        indices: &[usize],
        node: fn(&Command) -> Option<NodeId>,
    ) -> Violation {
        let commands = indices.iter().map(|&index| &self.commands[index]);
        let nodes: BTreeSet<NodeId> = commands.clone().filter_map(node).collect();
        let texts: Vec<String> = commands.map(|command| command.text(&self.commands)).collect();
        Violation {
            commands: indices.iter().map(|&index| index as u32).collect(),
            ..Violation::new(reason, nodes.into_iter().collect(), vec![texts.join("; ")])
        }
    }
}

/// Milliseconds, as programs count time.
pub(crate) fn milliseconds(ticks: Tick) -> Data {
    Data::Float(ticks as f64 / 1e3)
}
