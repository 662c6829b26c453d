//! The kinds of row and the outcomes of a message, by number and name.

use crate::simulation::node::NodeEventKind;
use serde::{Serialize, Serializer};

/// The kind of a row: what happened. The numbers are part of the trace's format.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RowKind {
    /// A message enters its sender's queue.
    Send = 0,
    /// It departs.
    Depart = 1,
    /// It reaches its receiver.
    Arrive = 2,
    /// It is lost on its way.
    Lose = 3,
    /// A faulty node does not send a message that the protocol asks for.
    Withhold = 4,
    /// It is cut off, because the run ends or times out.
    Cut = 5,
    /// A node notices that a message is missing.
    Silence = 6,
    /// A node decides.
    Decide = 7,
    /// A node holds another value from now on.
    Hold = 8,
    /// A node tosses a coin.
    Toss = 9,
    /// The observer sees all loyal nodes hold one value.
    Unanimous = 10,
    /// A receiver handles a message that waited in its inbox.
    Handle = 11,
    /// A message reaches a node that has no link to its sender.
    Refuse = 12,
    /// A receiver is offline when it should handle a message.
    Miss = 13,
    /// A receiver rejects an invalid message.
    Reject = 14,
    /// A node goes offline.
    Crash = 15,
    /// It is back online.
    Return = 16,
    /// A node makes a link to a peer.
    Link = 17,
    /// A node removes the link to a peer.
    Unlink = 18,
    /// A client makes a payment.
    Produce = 19,
    /// A client does not pay, because its account does not cover the payment.
    Skip = 20,
    /// A node keeps a version of a payment.
    Store = 21,
    /// A node wins the lottery and makes a block.
    Mine = 22,
    /// A node's chain has a new last block.
    Head = 23,
    /// The same, and some blocks of its old chain are not in the new one. The round says how many.
    Reorganise = 24,
    /// A payment is final in a node's chain.
    Confirm = 25,
    /// A payment that was final is not in its chain any more, or in another version.
    Reverse = 26,
    /// The merchant ships.
    Ship = 27,
    /// Gossip ends, and the vote about contested payments begins.
    Phase = 28,
    /// A partition begins.
    Part = 29,
    /// A partition ends.
    Join = 30,
    /// A node becomes a traitor.
    Corrupt = 31,
    /// A traitor becomes loyal.
    Restore = 32,
    /// The link between two nodes is cut.
    CutLink = 33,
    /// A node crashes.
    CrashStop = 34,
    /// An intervention drops a message, so it will not arrive.
    Drop = 35,
    /// An intervention delays a message.
    Delay = 36,
    /// An intervention changes the value or fields of a message.
    Alter = 37,
    /// A crashed node runs again.
    Restart = 38,
    /// An intervention separates some nodes from all others.
    Partition = 39,
    /// All such partitions and cut links end.
    Heal = 40,
    /// This message is a copy of another one.
    Duplicate = 41,
    /// This message is injected: its sender did not ask for it.
    Inject = 42,
    /// A timer expires before its time.
    FireEarly = 43,
    /// A client gives a node a command.
    Request = 44,
}

impl Serialize for RowKind {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(ROW_KIND_NAMES[*self as usize])
    }
}

impl From<NodeEventKind> for RowKind {
    fn from(kind: NodeEventKind) -> Self {
        match kind {
            NodeEventKind::Link => Self::Link,
            NodeEventKind::Unlink => Self::Unlink,
            NodeEventKind::Produce => Self::Produce,
            NodeEventKind::Skip => Self::Skip,
            NodeEventKind::Store => Self::Store,
            NodeEventKind::Mine => Self::Mine,
            NodeEventKind::Head => Self::Head,
            NodeEventKind::Reorganise => Self::Reorganise,
            NodeEventKind::Confirm => Self::Confirm,
            NodeEventKind::Reverse => Self::Reverse,
            NodeEventKind::Ship => Self::Ship,
        }
    }
}

/// The names of the kinds, by number.
pub const ROW_KIND_NAMES: [&str; 45] = [
    "send",
    "depart",
    "arrive",
    "lose",
    "withhold",
    "cut",
    "silence",
    "decide",
    "hold",
    "toss",
    "unanimous",
    "handle",
    "refuse",
    "miss",
    "reject",
    "crash",
    "return",
    "link",
    "unlink",
    "produce",
    "skip",
    "store",
    "mine",
    "head",
    "reorganise",
    "confirm",
    "reverse",
    "ship",
    "phase",
    "part",
    "join",
    "corrupt",
    "restore",
    "cut_link",
    "crash_stop",
    "drop",
    "delay",
    "alter",
    "restart",
    "partition",
    "heal",
    "duplicate",
    "inject",
    "fire_early",
    "request",
];

/// Why an intervention had no effect.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub enum Missed {
    /// The run ends before.
    Unreached,
    /// No such message is sent.
    NoMessage,
    /// The message has no such field that can be altered.
    NoField,
    /// The protocol has no such message that can be injected.
    NotInjectable,
    /// The node has no such timer.
    NoTimer,
    /// The node takes no requests.
    NoRequests,
    /// The node has not crashed.
    Running,
    /// The message carries no value.
    NoValue,
    /// It is so already.
    Already,
    /// The node has crashed.
    Crashed,
}

/// What became of a message. The numbers are part of the trace's format.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// It arrived.
    Delivered = 0,
    /// It was lost on its way.
    Lost = 1,
    /// It was never sent.
    Withheld = 2,
    /// It was cut off, because the run ended or timed out.
    Cut = 3,
    /// It is still on its way.
    Pending = 4,
    /// It reached a node that has no link to its sender.
    Refused = 5,
    /// Its receiver was offline.
    Missed = 6,
    /// Its receiver rejected it as invalid.
    Rejected = 7,
}

impl Outcome {
    /// The kind of the row with this outcome.
    pub(super) fn kind(self) -> RowKind {
        match self {
            Self::Delivered => RowKind::Arrive,
            Self::Lost => RowKind::Lose,
            Self::Refused => RowKind::Refuse,
            Self::Missed => RowKind::Miss,
            Self::Rejected => RowKind::Reject,
            Self::Withheld | Self::Cut | Self::Pending => RowKind::Cut,
        }
    }
}

/// The names of the outcomes, by number.
pub const OUTCOME_NAMES: [&str; 8] =
    ["delivered", "lost", "withheld", "cut", "pending", "refused", "missed", "rejected"];
