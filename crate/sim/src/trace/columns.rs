//! The two main tables of a trace, events and messages, stored as one vector per column.

use super::ticks::Ticks;
use crate::{NodeId, Round};

/// The table of events, with one vector per column. An event's index is its row.
#[derive(Debug, Default)]
pub struct Events {
    /// The tick at which the event happened.
    pub time: Ticks,
    /// The number of the event's [`EventKind`].
    pub kind: Vec<u8>,
    /// The node at which the event happened.
    pub node: Vec<NodeId>,
    /// The other node involved, such as the receiver of a send, or [`NONE`].
    pub peer: Vec<NodeId>,
    /// The row in [`Messages`] of the message that the event concerns, or [`NONE`].
    pub message: Vec<u32>,
    /// The index of the event that caused this one, or [`NONE`].
    pub cause: Vec<u32>,
    /// The value that was sent, held or decided, or [`NO_VALUE`].
    pub value: Vec<u8>,
    /// The round of the event, starting at 1, or 0 if it has none. For an event that a protocol
    /// reports, this is its [`number`](crate::node::NodeEvent::number).
    pub round: Vec<Round>,
    /// The payment, block or other subject that the event is about, or [`NONE`]. The column is
    /// empty unless the network has inboxes.
    pub subject_id: Vec<u32>,
}

/// The table of messages, with one vector per column. A message is in transit while
/// `departed <= now < arrived`.
#[derive(Debug, Default)]
pub struct Messages {
    /// The sender.
    pub from: Vec<NodeId>,
    /// The receiver.
    pub to: Vec<NodeId>,
    /// The value that the message really carries.
    pub value: Vec<u8>,
    /// The value that an honest sender would have sent. If it differs from `value`, the message is
    /// a lie.
    pub held: Vec<u8>,
    /// The round to which the message belongs.
    pub round: Vec<Round>,
    /// The tick at which the sender's handler sent the message.
    pub queued: Ticks,
    /// The tick at which the message left, or will leave, its sender.
    pub departed: Ticks,
    /// The tick at which the message arrived, was lost or was cut off. For a message in transit,
    /// the planned arrival.
    pub arrived: Ticks,
    /// What became of the message, as the number of an [`Outcome`].
    pub outcome: Vec<u8>,
    /// The index of the event that made the sender send this message, or [`NONE`].
    pub cause: Vec<u32>,
    /// The phase of the message within its round.
    pub phase: Vec<u8>,
    /// The offset of the message's relay path in [`super::Trace::hops`]. If the key is a path, its
    /// length is `round`.
    pub path: Vec<u32>,
    /// Further columns, such as each message's size. They are filled only if receivers validate
    /// messages, so that arriving messages wait in an inbox.
    pub details: MessageDetails,
}

/// The extra columns of the message table in a network with inboxes.
#[derive(Debug, Default)]
pub struct MessageDetails {
    /// The payment, block or other subject that the message is about, or [`NONE`].
    pub subject_id: Vec<u32>,
    /// The size of the message in bytes.
    pub bytes: Vec<u32>,
    /// The tick at which the receiver took the message from its inbox and handled it.
    pub handled: Ticks,
    /// The offset of the message's bundled subjects in [`super::Trace::contents`].
    pub contents: Vec<u32>,
    /// The number of subjects that the message bundles.
    pub count: Vec<u16>,
}

/// A column of strings, stored as byte ranges into one shared string.
#[derive(Debug, Default)]
pub struct Texts {
    /// The offset in `joined` at which each string starts.
    pub start: Vec<u32>,
    /// The offset in `joined` at which each string ends (exclusive).
    pub end: Vec<u32>,
    /// All strings, concatenated.
    pub joined: String,
}

impl Texts {
    /// The number of rows.
    pub fn count(&self) -> usize {
        self.start.len()
    }

    /// The string in row `index`, or an empty string if there is no such row.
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

/// Appends a value. In WebAssembly, a full column grows by only an eighth, because the usual
/// doubling would briefly need three times the memory, and a page has little.
pub(super) fn append<T>(column: &mut Vec<T>, value: T) {
    if cfg!(target_family = "wasm") && column.len() == column.capacity() {
        column.reserve_exact((column.len() / 8).max(1024));
    }
    column.push(value);
}

impl MessageDetails {
    fn push_zero_row(&mut self) {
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

    /// Appends a row of zeros, also to the optional `details` columns if `network_columns` is set.
    pub(super) fn push_zero_row(&mut self, network_columns: bool) {
        if network_columns {
            self.details.push_zero_row();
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
