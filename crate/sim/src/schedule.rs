//! The fault schedule: one list of faults, for every protocol.
//!
//! An entry names a tick or some messages, and never another entry. So each part of a schedule is a
//! schedule, too, and a search can shrink one by removing entries.

use crate::message_key::{MessageKey, Path};
use crate::{NodeId, Round, Tick, Value};

/// An entry of the fault schedule.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ScheduleEntry {
    /// An action that is applied after all other events of its tick. At tick 0, entries are applied
    /// before the nodes start, until one of them needs a running node.
    At(Tick, Action),
    /// A fault that is applied whenever a selected message is sent.
    On(Selector, MessageFault),
}

/// Some messages of one link.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Selector {
    /// The sender.
    pub from: NodeId,
    /// The receiver.
    pub to: NodeId,
    /// Which of their messages.
    pub which: Which,
}

/// Which messages of a link are meant.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Which {
    /// The one with this [`MessageId::count`].
    Number(u32),
    /// Those of a round, or of one of its phases.
    Round(Round, Option<u8>),
    /// The report of OM(m) with this path. It ends with the sender.
    Path(Path),
    /// Those that are sent from the first tick on, and before the second.
    Period(Tick, Tick),
}

impl Which {
    /// All messages.
    pub const ALL: Self = Self::Period(0, Tick::MAX);

    /// Whether it means the message with this number and key, which is sent now.
    pub(crate) fn includes(self, number: u32, key: &MessageKey, now: Tick) -> bool {
        match self {
            Self::Number(wanted) => number == wanted,
            Self::Round(round, phase) => {
                key.round() == round && phase.is_none_or(|phase| key.phase() == phase)
            }
            Self::Path(path) => *key == MessageKey::Path(path),
            Self::Period(from, until) => (from..until).contains(&now),
        }
    }
}

impl From<MessageId> for Selector {
    fn from(MessageId { from, to, count }: MessageId) -> Self {
        Self { from, to, which: Which::Number(count) }
    }
}

/// One message, by its number on its link.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct MessageId {
    /// The sender.
    pub from: NodeId,
    /// The receiver.
    pub to: NodeId,
    /// Which of the messages from the sender to this receiver it is, from 1. Withheld messages
    /// count. Duplicates and injected messages do not.
    pub count: u32,
}

/// Data for a node, such as `term=3`. The engine passes it on without reading it.
pub(crate) type Payload = String;

/// What happens at a tick.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Action {
    /// The node does nothing until it restarts.
    Crash(NodeId),
    /// A crashed node runs again.
    Restart(NodeId),
    /// An honest node becomes Byzantine.
    Corrupt(NodeId),
    /// A Byzantine node becomes honest.
    Restore(NodeId),
    /// No message passes between these nodes, ascending, and all others.
    Isolate(Vec<NodeId>),
    /// No message passes between these two, the smaller id first.
    Cut(NodeId, NodeId),
    /// All partitions and cuts end.
    Heal,
    /// A message that no node asked for is sent to this receiver, with this value and these fields.
    Inject(MessageKey, NodeId, Value, Payload),
    /// The next timer of the node expires now; with a payload, the next one of this name.
    Timeout(NodeId, Payload),
    /// A client gives the node a command.
    Request(NodeId, Payload),
}

/// What happens to a message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum MessageFault {
    /// Its sender crashes during a broadcast: this message and the sends that directly follow it in
    /// the handler. Each listed receiver still gets its first one of those; nobody else gets any.
    Crash(Vec<NodeId>),
    /// It gets another value, other fields, or both.
    Alter(Option<Value>, Payload),
    /// A copy arrives this many ticks after it.
    Duplicate(Tick),
    /// It arrives this many ticks later.
    Delay(Tick),
    /// It is lost.
    Drop,
}

impl Action {
    /// Whether it can happen only after the nodes have started.
    pub(crate) fn needs_running_node(&self) -> bool {
        matches!(self, Self::Restart(_) | Self::Inject(..) | Self::Timeout(..) | Self::Request(..))
    }
}

impl ScheduleEntry {
    /// The key by which a schedule is sorted: first the entries with a tick, then those on
    /// messages. Entries with equal keys are applied in the order in which they were given.
    pub fn order(&self) -> (Option<Selector>, Tick) {
        match self {
            Self::At(tick, _) => (None, *tick),
            Self::On(message, _) => (Some(*message), 0),
        }
    }

    /// The node that the entry crashes, corrupts or restores.
    pub fn makes_faulty(&self) -> Option<NodeId> {
        match self {
            Self::At(_, Action::Corrupt(node) | Action::Restore(node) | Action::Crash(node)) => {
                Some(*node)
            }
            Self::On(message, MessageFault::Crash(_)) => Some(message.from),
            _ => None,
        }
    }

    /// Whether it is a client's request, which is no fault.
    pub fn is_request(&self) -> bool {
        matches!(self, Self::At(_, Action::Request(..)))
    }

    /// Whether a node receives something that the sender's protocol did not say.
    pub fn forges(&self) -> bool {
        matches!(self, Self::At(_, Action::Inject(..)) | Self::On(_, MessageFault::Alter(..)))
    }

    /// Whether it takes the place of the strategy if its sender is Byzantine: it says what the node
    /// sends in a round or along a path, or that it sends nothing.
    pub fn is_lie(&self) -> bool {
        let Self::On(Selector { which: Which::Round(..) | Which::Path(_), .. }, fault) = self
        else {
            return false;
        };
        match fault {
            MessageFault::Alter(_, fields) => fields.is_empty(),
            _ => *fault == MessageFault::Drop,
        }
    }

    /// Whether it applies to messages for ever.
    pub(crate) fn is_endless(&self) -> bool {
        matches!(self, Self::On(Selector { which: Which::Period(_, Tick::MAX), .. }, _))
    }
}

/// The latest tick that some entries name; 0 if none names any. A period without an end counts with
/// its beginning.
pub fn last_tick(entries: &[ScheduleEntry]) -> Tick {
    let tick = |entry: &ScheduleEntry| match *entry {
        ScheduleEntry::At(tick, _) => tick,
        ScheduleEntry::On(Selector { which, .. }, _) => match which {
            Which::Period(from, Tick::MAX) => from,
            Which::Period(_, until) => until,
            _ => 0,
        },
    };
    entries.iter().map(tick).max().unwrap_or(0)
}
