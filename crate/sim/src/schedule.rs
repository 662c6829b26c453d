//! The fault schedule: the list of faults in a run, in the same format for every protocol. A click
//! on the page, a link and the checker all write such entries.
//!
//! An entry refers to a tick or to messages, and never to another entry. Any subset of a schedule
//! is therefore a valid schedule, which lets the checker shrink a counterexample by removing
//! entries.

use crate::message_key::{MessageKey, Path};
use crate::{NodeId, Round, Tick, Value};

/// An entry of the fault schedule.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ScheduleEntry {
    /// An action that is applied after all other events of its tick. At tick 0, entries are applied
    /// before the nodes start, until one of them needs a running node.
    At(Tick, Action),
    /// A fault that is applied to each message that the `Selector` matches, at the moment it is
    /// sent.
    On(Selector, MessageFault),
}

/// Selects some of the messages from one sender to one receiver.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Selector {
    /// The sender.
    pub from: NodeId,
    /// The receiver.
    pub to: NodeId,
    /// Which messages on this link are selected.
    pub which: MessageFilter,
}

/// The ways in which a schedule entry can select messages on a link.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum MessageFilter {
    /// The single message with this number on the link; see [`MessageId::count`].
    Number(u32),
    /// All messages of this round or, if a phase is given, of that phase of the round.
    Round(Round, Option<u8>),
    /// The OM(m) message with this relay path, which ends with the sender.
    Path(Path),
    /// All messages that are sent at or after the first tick, and before the second.
    Period(Tick, Tick),
}

impl MessageFilter {
    /// Selects every message on the link.
    pub const ALL: Self = Self::Period(0, Tick::MAX);

    /// Whether this selects the message that has `number` on its link, has `key`, and is sent at
    /// `now`.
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
        Self { from, to, which: MessageFilter::Number(count) }
    }
}

/// Identifies one message by its sender, its receiver and its number on that link.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct MessageId {
    /// The sender.
    pub from: NodeId,
    /// The receiver.
    pub to: NodeId,
    /// The position of the message among those from `from` to `to`, starting at 1. Withheld
    /// messages are counted, but duplicates and injected messages are not.
    pub count: u32,
}

/// Data for a node, such as `term=3`. The engine passes it on without reading it.
pub(crate) type Payload = String;

/// A fault or client request that the schedule applies at a given tick.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Action {
    /// Crashes the node, which then does nothing until it is restarted.
    Crash(NodeId),
    /// A crashed node runs again.
    Restart(NodeId),
    /// An honest node becomes Byzantine.
    Corrupt(NodeId),
    /// A Byzantine node becomes honest.
    Restore(NodeId),
    /// Partitions the network into the listed nodes (in ascending order) and all the others.
    Isolate(Vec<NodeId>),
    /// Cuts the link between two nodes in both directions. The smaller id comes first.
    Cut(NodeId, NodeId),
    /// All partitions and cuts end.
    Heal,
    /// Injects a message that the algorithm did not send, given by its key, receiver, value and
    /// fields.
    Inject(MessageKey, NodeId, Value, Payload),
    /// Makes the node's next timer expire now. If the payload is not empty, it names the timer.
    Timeout(NodeId, Payload),
    /// A client gives the node a command.
    Request(NodeId, Payload),
    /// Makes a miner act now, whatever chance and its strategy say.
    Miner(NodeId, MinerAction),
}

/// What the schedule can make a miner do.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MinerAction {
    /// The miner wins a block, in addition to those that it wins by chance.
    Win,
    /// The miner publishes its secret blocks.
    Publish,
}

/// A fault that the schedule applies to a selected message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum MessageFault {
    /// The sender crashes in the middle of the broadcast that starts with this message. Each listed
    /// receiver still gets its first message of that broadcast, and no other node gets any.
    Crash(Vec<NodeId>),
    /// Replaces the message's value, some of its fields, or both.
    Alter(Option<Value>, Payload),
    /// Delivers an extra copy this many ticks after the original.
    Duplicate(Tick),
    /// Delays the message by this many ticks.
    Delay(Tick),
    /// Drops the message, so that it never arrives.
    Drop,
}

impl Action {
    /// Whether the action can only be applied after the nodes have started.
    pub(crate) fn needs_running_node(&self) -> bool {
        matches!(
            self,
            Self::Restart(_)
                | Self::Inject(..)
                | Self::Timeout(..)
                | Self::Request(..)
                | Self::Miner(..)
        )
    }
}

impl ScheduleEntry {
    /// Whether the entry names a time or a duration, as `crash-2-at-5ms` does and
    /// `drop-1-to-2-round-1` does not.
    pub fn is_timed(&self) -> bool {
        match self {
            Self::At(..) | Self::On(_, MessageFault::Delay(_) | MessageFault::Duplicate(_)) => true,
            Self::On(Selector { which, .. }, _) => {
                matches!(which, MessageFilter::Period(..)) && *which != MessageFilter::ALL
            }
        }
    }

    /// The key by which a schedule is sorted: first the timed entries by tick, then the entries
    /// that select messages. Entries with equal keys are applied in the order in which they were
    /// given.
    pub fn sort_key(&self) -> (Option<Selector>, Tick) {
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

    /// Whether this entry is a client request rather than a fault.
    pub fn is_request(&self) -> bool {
        matches!(self, Self::At(_, Action::Request(..)))
    }

    /// Whether this entry injects or alters a message, so that a node receives something that the
    /// sender's algorithm did not send.
    pub fn is_forgery(&self) -> bool {
        matches!(self, Self::At(_, Action::Inject(..)) | Self::On(_, MessageFault::Alter(..)))
    }

    /// Whether this entry is a scripted lie: it sets the value of, or drops, the messages of a
    /// round or path. If the sender is Byzantine, such an entry overrides the sender's strategy.
    pub fn is_lie(&self) -> bool {
        let Self::On(
            Selector { which: MessageFilter::Round(..) | MessageFilter::Path(_), .. },
            fault,
        ) = self
        else {
            return false;
        };
        match fault {
            MessageFault::Alter(_, fields) => fields.is_empty(),
            _ => *fault == MessageFault::Drop,
        }
    }

    /// Whether this entry applies to all messages on a link from some tick on, without an end, as
    /// `drop-0-to-1` does.
    pub(crate) fn is_endless(&self) -> bool {
        matches!(self, Self::On(Selector { which: MessageFilter::Period(_, Tick::MAX), .. }, _))
    }
}

/// The latest tick that any of the entries mentions, or 0 if there is none. A period without an end
/// counts with its start.
pub fn last_tick(entries: &[ScheduleEntry]) -> Tick {
    let tick = |entry: &ScheduleEntry| match *entry {
        ScheduleEntry::At(tick, _) => tick,
        ScheduleEntry::On(Selector { which, .. }, _) => match which {
            MessageFilter::Period(from, Tick::MAX) => from,
            MessageFilter::Period(_, until) => until,
            _ => 0,
        },
    };
    entries.iter().map(tick).max().unwrap_or(0)
}
