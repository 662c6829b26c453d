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
        /// The event kinds declared here, each with its name in the trace.
        pub const EVENT_KINDS: &[(EventKind, &str)] = &[$((EventKind($number), $name)),+];
    };
}

impl EventKind {
    event_kinds! {
        /// A node sends a message. The message may depart later, if the node has a single messenger
        /// who is still delivering an earlier one.
        SEND = 0, "send";
        /// A message leaves its sender.
        DEPART = 1, "depart";
        /// A message reaches its receiver.
        ARRIVE = 2, "arrive";
        /// A message is lost in transit.
        LOSE = 3, "lose";
        /// A faulty node does not send a message that the protocol asks for.
        WITHHOLD = 4, "withhold";
        /// A message is still in transit when the run ends or times out, so it never arrives. Not
        /// to be confused with [`Self::CUT_LINK`], which is a fault.
        CUT = 5, "cut";
        /// A node notices that a message is missing.
        SILENCE = 6, "silence";
        /// A node decides.
        DECIDE = 7, "decide";
        /// A node changes its current value (its preference), which is not a decision yet.
        HOLD = 8, "hold";
        /// A node tosses a coin.
        TOSS = 9, "toss";
        /// At the end of a round, all correct nodes hold the same value for the first time.
        UNANIMOUS = 10, "unanimous";
        /// A receiver handles a message that waited in its inbox.
        HANDLE = 11, "handle";
        /// A message is discarded because its receiver has no link to its sender.
        REFUSE = 12, "refuse";
        /// A message is discarded because its receiver is offline or crashed.
        MISS = 13, "miss";
        /// A message is discarded because its receiver finds it invalid.
        REJECT = 14, "reject";
        /// A node goes offline.
        OFFLINE = 15, "offline";
        /// A node comes back online.
        ONLINE = 16, "online";
        /// A node becomes a Byzantine node.
        CORRUPT = 31, "corrupt";
        /// A Byzantine node becomes honest, which undoes [`Self::CORRUPT`]. For the end of a crash,
        /// see [`Self::RESTART`].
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
        /// A fault creates a duplicate of a message. The event refers to the copy.
        DUPLICATE = 41, "duplicate";
        /// A fault injects a message that the sender's algorithm did not send.
        INJECT = 42, "inject";
        /// A fault makes a timer expire early.
        FIRE_EARLY = 43, "fire_early";
        /// A client gives a node a command.
        REQUEST = 44, "request";
        /// In lockstep, a message arrives after its round, and is ignored.
        LATE = 45, "late";
        /// The schedule makes a miner win a block.
        WIN = 47, "win";
        /// The schedule makes a miner publish its secret blocks.
        PUBLISH = 48, "publish";
    }
}

/// The reason why an entry of the fault schedule had no effect.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub enum NotAppliedReason {
    /// The run ended before the entry could be applied.
    Unreached,
    /// No message that matches the entry was sent.
    NoMessage,
    /// The entry names a field that the message does not have, or that cannot be altered.
    NoField,
    /// The protocol cannot build the message that the entry wants to inject.
    NotInjectable,
    /// The node has no pending timer that matches the entry.
    NoTimer,
    /// The entry is a client request, but the node does not accept requests.
    NoRequests,
    /// The entry needs a miner, but the node is none.
    NoMiner,
    /// The entry publishes a secret chain, but the miner has none.
    NoSecret,
    /// The entry names a member of a pool, but the member that mines for the pool has crashed.
    PoolCrashed,
    /// The entry restarts a node that has not crashed.
    #[serde(rename = "running")]
    NotCrashed,
    /// The entry changes the value of a message that carries none.
    NoValue,
    /// The entry would change nothing, for example because it crashes a node that has already
    /// crashed.
    #[serde(rename = "already")]
    NoChange,
    /// The entry needs a running node, but the node has crashed or is offline.
    Crashed,
}

/// What became of a message. The numbers are part of the trace's format.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// The message was delivered to its receiver.
    Delivered = 0,
    /// The message was lost in transit.
    Lost = 1,
    /// A Byzantine sender did not send the message.
    Withheld = 2,
    /// The message was still in transit when the run ended or timed out.
    Cut = 3,
    /// The message is still in transit.
    Pending = 4,
    /// The message reached a node that has no link to the sender.
    Refused = 5,
    /// The receiver was offline or crashed.
    Missed = 6,
    /// The receiver rejected the message as invalid.
    Rejected = 7,
    /// In lockstep, the message arrived after its round.
    Late = 8,
}

impl Outcome {
    /// The kind of the event that is recorded when a message ends with this outcome.
    pub(super) fn event_kind(self) -> EventKind {
        match self {
            Self::Delivered => EventKind::ARRIVE,
            Self::Lost => EventKind::LOSE,
            Self::Refused => EventKind::REFUSE,
            Self::Missed => EventKind::MISS,
            Self::Rejected => EventKind::REJECT,
            Self::Late => EventKind::LATE,
            Self::Withheld | Self::Cut | Self::Pending => EventKind::CUT,
        }
    }
}

/// The names of the outcomes, by number.
pub const OUTCOME_NAMES: [&str; 9] =
    ["delivered", "lost", "withheld", "cut", "pending", "refused", "missed", "rejected", "late"];
