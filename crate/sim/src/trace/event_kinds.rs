//! The kinds of event and the outcomes of a message, by number and name.

use serde::Serialize;

/// The kind of an event. Its number is part of the digest. Protocols declare their own kinds, with
/// numbers that the engine does not use.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct EventKind(pub u8);

/// Declares a constant for each kind of event, and `EVENT_KINDS`, which lists them with their
/// names.
#[macro_export]
macro_rules! event_kinds {
    ($($(#[$doc:meta])* $kind:ident = $number:literal, $name:literal;)+) => {
        $($(#[$doc])* pub const $kind: EventKind = EventKind($number);)+
        /// These kinds of event, with their names.
        pub const EVENT_KINDS: &[(EventKind, &str)] = &[$((EventKind($number), $name)),+];
    };
}

impl EventKind {
    event_kinds! {
        /// A message enters its sender's queue.
        SEND = 0, "send";
        /// It departs.
        DEPART = 1, "depart";
        /// It reaches its receiver.
        ARRIVE = 2, "arrive";
        /// It is lost on its way.
        LOSE = 3, "lose";
        /// A faulty node does not send a message that the protocol asks for.
        WITHHOLD = 4, "withhold";
        /// It is cut off, because the run ends or times out.
        CUT = 5, "cut";
        /// A node notices that a message is missing.
        SILENCE = 6, "silence";
        /// A node decides.
        DECIDE = 7, "decide";
        /// A node holds another value from now on.
        HOLD = 8, "hold";
        /// A node tosses a coin.
        TOSS = 9, "toss";
        /// The observer sees all honest nodes hold one value.
        UNANIMOUS = 10, "unanimous";
        /// A receiver handles a message that waited in its inbox.
        HANDLE = 11, "handle";
        /// A message reaches a node that has no link to its sender.
        REFUSE = 12, "refuse";
        /// A receiver is offline or crashed when it should handle a message.
        MISS = 13, "miss";
        /// A receiver rejects an invalid message.
        REJECT = 14, "reject";
        /// A node goes offline.
        OFFLINE = 15, "offline";
        /// It is back online.
        ONLINE = 16, "online";
        /// A node becomes a Byzantine node.
        CORRUPT = 31, "corrupt";
        /// A Byzantine node becomes honest.
        RESTORE = 32, "restore";
        /// The link between two nodes is cut.
        CUT_LINK = 33, "cut_link";
        /// A node crashes.
        CRASH = 34, "crash";
        /// A fault drops a message, so it will not arrive.
        DROP = 35, "drop";
        /// A fault delays a message.
        DELAY = 36, "delay";
        /// A fault changes the value or fields of a message.
        ALTER = 37, "alter";
        /// A crashed node runs again.
        RESTART = 38, "restart";
        /// A fault separates some nodes from all others.
        PARTITION = 39, "partition";
        /// All partitions and cut links end.
        HEAL = 40, "heal";
        /// This message is a copy of another one.
        DUPLICATE = 41, "duplicate";
        /// This message is injected: its sender did not ask for it.
        INJECT = 42, "inject";
        /// A timer expires before its time.
        FIRE_EARLY = 43, "fire_early";
        /// A client gives a node a command.
        REQUEST = 44, "request";
    }
}

/// Why a fault had no effect.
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
    /// The node has crashed, or is offline.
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
    /// Its receiver was offline or crashed.
    Missed = 6,
    /// Its receiver rejected it as invalid.
    Rejected = 7,
}

impl Outcome {
    /// The kind of the event with this outcome.
    pub(super) fn kind(self) -> EventKind {
        match self {
            Self::Delivered => EventKind::ARRIVE,
            Self::Lost => EventKind::LOSE,
            Self::Refused => EventKind::REFUSE,
            Self::Missed => EventKind::MISS,
            Self::Rejected => EventKind::REJECT,
            Self::Withheld | Self::Cut | Self::Pending => EventKind::CUT,
        }
    }
}

/// The names of the outcomes, by number.
pub const OUTCOME_NAMES: [&str; 8] =
    ["delivered", "lost", "withheld", "cut", "pending", "refused", "missed", "rejected"];
