//! The two tables of a trace, events and messages, column by column.

use super::ticks::Ticks;
use crate::{NodeId, Round};

/// The events, column by column.
#[derive(Debug, Default)]
pub struct Events {
    /// The tick.
    pub time: Ticks,
    /// The kind, see [`EventKind`].
    pub kind: Vec<u8>,
    /// The node to which it happened.
    pub node: Vec<NodeId>,
    /// The other node, or [`NONE`].
    pub peer: Vec<NodeId>,
    /// The message, or [`NONE`].
    pub message: Vec<u32>,
    /// The event that caused it, or [`NONE`].
    pub cause: Vec<u32>,
    /// The value, or [`NO_VALUE`].
    pub value: Vec<u8>,
    /// The round, the first being 1; 0 where there is none.
    pub round: Vec<Round>,
    /// The subject that it is about, or [`NONE`]; empty unless the network has inboxes.
    pub subject_id: Vec<u32>,
}

/// The messages, column by column. A message is on its way while `departed <= now < arrived`.
#[derive(Debug, Default)]
pub struct Messages {
    /// The sender.
    pub from: Vec<NodeId>,
    /// The receiver.
    pub to: Vec<NodeId>,
    /// Its value.
    pub value: Vec<u8>,
    /// The value that the protocol asks for. If it differs from the value, the message is a lie.
    pub held: Vec<u8>,
    /// Its round.
    pub round: Vec<Round>,
    /// When it entered the queue.
    pub queued: Ticks,
    /// When it departed, or will.
    pub departed: Ticks,
    /// When it arrived, was lost or was cut off, or will be.
    pub arrived: Ticks,
    /// See [`Outcome`].
    pub outcome: Vec<u8>,
    /// The event that caused it, or [`NONE`].
    pub cause: Vec<u32>,
    /// Its phase within the round.
    pub phase: Vec<u8>,
    /// Where its path starts in [`super::Trace::hops`]. If its key is a path, the length is
    /// `round`.
    pub path: Vec<u32>,
    /// Further columns; empty unless the network has inboxes.
    pub details: MessageDetails,
}

/// Details of the messages of a network with inboxes, column by column.
#[derive(Debug, Default)]
pub struct MessageDetails {
    /// The subject that it is about, or [`NONE`].
    pub subject_id: Vec<u32>,
    /// Its size in bytes.
    pub bytes: Vec<u32>,
    /// When its receiver handled it. Until then it waited in the inbox.
    pub handled: Ticks,
    /// Where its subjects start in [`super::Trace::contents`].
    pub contents: Vec<u32>,
    /// How many subjects it contains.
    pub count: Vec<u16>,
}

/// A column of texts: where each one starts and ends in one string.
#[derive(Debug, Default)]
pub struct Texts {
    /// The first byte of each.
    pub start: Vec<u32>,
    /// The byte after each.
    pub end: Vec<u32>,
    /// All texts.
    pub joined: String,
}

impl Texts {
    /// How many there are.
    pub fn count(&self) -> usize {
        self.start.len()
    }

    /// The text at an index; empty if there is none.
    pub fn at(&self, index: usize) -> &str {
        let text = |&start: &u32| &self.joined[start as usize..self.end[index] as usize];
        self.start.get(index).map_or("", text)
    }

    pub(super) fn set(&mut self, index: usize, text: &str) {
        while self.count() <= index {
            append(&mut self.start, 0);
            append(&mut self.end, 0);
        }
        self.start[index] = self.joined.len() as u32;
        self.joined.push_str(text);
        self.end[index] = self.joined.len() as u32;
    }
}

/// Appends a value, and reserves only a little more memory. A column that doubles its size would
/// for a moment need three times as much.
pub(super) fn append<T>(column: &mut Vec<T>, value: T) {
    if column.len() == column.capacity() {
        column.reserve_exact((column.len() / 8).max(1024));
    }
    column.push(value);
}

impl MessageDetails {
    fn lengthen(&mut self) {
        append(&mut self.subject_id, 0);
        append(&mut self.bytes, 0);
        self.handled.push(0);
        append(&mut self.contents, 0);
        append(&mut self.count, 0);
    }
}

impl Events {
    /// Reserves memory for this many events.
    pub(super) fn reserve(&mut self, events: usize) {
        self.time.reserve_exact(events);
        self.kind.reserve_exact(events);
        self.node.reserve_exact(events);
        self.peer.reserve_exact(events);
        self.message.reserve_exact(events);
        self.cause.reserve_exact(events);
        self.value.reserve_exact(events);
        self.round.reserve_exact(events);
    }
}

impl Messages {
    /// Reserves memory for this many messages.
    pub(super) fn reserve(&mut self, messages: usize) {
        self.from.reserve_exact(messages);
        self.to.reserve_exact(messages);
        self.value.reserve_exact(messages);
        self.held.reserve_exact(messages);
        self.round.reserve_exact(messages);
        self.phase.reserve_exact(messages);
        self.queued.reserve_exact(messages);
        self.departed.reserve_exact(messages);
        self.arrived.reserve_exact(messages);
        self.outcome.reserve_exact(messages);
        self.cause.reserve_exact(messages);
        self.path.reserve_exact(messages);
    }

    /// Adds an empty message, with details or without.
    pub(super) fn lengthen(&mut self, network_columns: bool) {
        if network_columns {
            self.details.lengthen();
        }
        append(&mut self.from, 0);
        append(&mut self.to, 0);
        append(&mut self.value, 0);
        append(&mut self.held, 0);
        append(&mut self.round, 0);
        append(&mut self.phase, 0);
        self.queued.push(0);
        self.departed.push(0);
        self.arrived.push(0);
        append(&mut self.outcome, 0);
        append(&mut self.cause, 0);
        append(&mut self.path, 0);
    }
}
