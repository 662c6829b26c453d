//! The fault schedule: one list of faults, for every protocol.
//!
//! An entry names a tick or a message, and never another entry. So each part of a schedule is a
//! schedule, too, and a search can shrink one by removing entries.

use crate::message_key::MessageKey;
use crate::{NodeId, Tick, Value};

/// An entry of the fault schedule.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ScheduleEntry {
    /// It comes after all other events of this tick. At tick 0 the nodes start only before the
    /// first entry that needs a running node.
    At(Tick, Action),
    /// It comes when this message is sent.
    On(MessageId, MessageFault),
}

/// The name of a message in a schedule.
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
    /// An honest node becomes Byzantine, or a Byzantine one honest.
    ToggleFaulty(NodeId),
    /// No message passes between these nodes, ascending, and all others.
    Partition(Vec<NodeId>),
    /// No message passes between these two, the smaller id first.
    Cut(NodeId, NodeId),
    /// All partitions and cuts end.
    Heal,
    /// A message that no node asked for is sent to this receiver, with this value and these fields.
    Inject(MessageKey, NodeId, Value, Payload),
    /// The next timer of the node expires now; with a payload, the next one of this name.
    Fire(NodeId, Payload),
    /// A client gives the node a command.
    Request(NodeId, Payload),
}

/// What happens to a message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum MessageFault {
    /// Its sender crashes. Of this message and those that directly follow it, only the first one to
    /// each of these receivers is still sent.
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
        matches!(self, Self::Restart(_) | Self::Inject(..) | Self::Fire(..) | Self::Request(..))
    }
}

impl ScheduleEntry {
    /// The key by which a schedule is sorted: first the entries with a tick, then those on
    /// messages. Entries with equal keys are applied in the order in which they were given.
    pub fn order(&self) -> (Option<MessageId>, Tick) {
        match self {
            Self::At(tick, _) => (None, *tick),
            Self::On(message, _) => (Some(*message), 0),
        }
    }

    /// The node that it makes crash or change sides.
    pub fn makes_faulty(&self) -> Option<NodeId> {
        match self {
            Self::At(_, Action::ToggleFaulty(node) | Action::Crash(node)) => Some(*node),
            Self::On(message, MessageFault::Crash(_)) => Some(message.from),
            _ => None,
        }
    }

    /// Whether it is a client's request, which is no fault.
    pub fn is_request(&self) -> bool {
        matches!(self, Self::At(_, Action::Request(..)))
    }

    /// Whether a node receives something that the sender's protocol did not say.
    pub fn is_lie(&self) -> bool {
        matches!(self, Self::At(_, Action::Inject(..)) | Self::On(_, MessageFault::Alter(..)))
    }
}
