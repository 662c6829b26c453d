//! Payments of clients, and the blocks that contain them.

use bivouac_sim::rng::Purpose;
use bivouac_sim::trace::{EventKind, Trace};
use bivouac_sim::{NodeId, SubjectId, Tick, Value};

/// The RNG stream for the amounts and hashes of payments.
pub(crate) const PAYMENT_DRAWS: Purpose = Purpose(22);

/// The id of a payment: its client and its number. All versions of a payment have the same id.
pub type PaymentId = SubjectId;

/// The id of a block: the node that made it, and its number.
pub type BlockId = SubjectId;

/// The block that every chain starts with.
pub const GENESIS: BlockId = SubjectId::MAX - 1;

/// How many bits of an id are the number.
const NTH_BITS: u32 = 16;

/// The most payments that one client, or blocks that one node, can make.
pub(crate) const NTH_MAX: u32 = (1 << NTH_BITS) - 1;

/// The version of a payment that a cheating client sends to the first half of its neighbours.
pub(crate) const A: Value = Value(0);
/// The version of a payment that a cheating client records, and sends to its other neighbours.
pub(crate) const B: Value = Value(1);

/// The id of a payment or a block.
pub(crate) fn number(creator: NodeId, sequence: u32) -> SubjectId {
    (creator << NTH_BITS) | sequence.min(NTH_MAX)
}

/// The node that made it.
pub(crate) fn creator(subject_id: SubjectId) -> NodeId {
    subject_id >> NTH_BITS
}

/// Its number among those of its creator.
pub(crate) fn sequence_of(subject_id: SubjectId) -> u32 {
    subject_id & NTH_MAX
}

/// The name of a payment or a block: its creator and its number, such as `12_1`.
pub fn name_of(subject_id: SubjectId) -> String {
    format!("{}_{}", creator(subject_id), sequence_of(subject_id))
}

/// One version of a payment.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Payment {
    /// Which payment. All versions have the same id.
    pub id: PaymentId,
    /// Which version: a, b, or changed by a faulty node.
    pub version: Value,
    /// How much is paid.
    pub amount: u32,
    /// What the client has left after it. It is negative if the client has overdrawn its account.
    pub balance: i32,
}

impl Payment {
    /// Whether it is a payment of `Client::Honest`, which costs nothing.
    pub fn is_plain(&self) -> bool {
        self.amount == 0
    }
}

/// A payment with all its versions.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PaymentVersions {
    /// When the client made it.
    pub tick: Tick,
    /// The first version.
    pub a: Payment,
    /// The second version, if there is one.
    pub b: Option<Payment>,
}

impl PaymentVersions {
    /// The version that the client records: the last one.
    pub fn recorded(&self) -> Payment {
        self.b.unwrap_or(self.a)
    }
}

/// A block.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Block {
    /// Its id.
    pub id: BlockId,
    /// The block before it.
    pub parent: BlockId,
    /// How many blocks come before it, the first one included.
    pub height: u32,
    /// Its payments, in order.
    pub payments: Vec<Payment>,
}

bivouac_sim::event_kinds! {
    /// A node makes a link to a node.
    LINK = 17, "link";
    /// A node removes the link to a node.
    UNLINK = 18, "unlink";
    /// A client makes a payment.
    PRODUCE = 19, "produce";
    /// A client does not pay, because its account does not cover the payment.
    SKIP = 20, "skip";
    /// A node keeps a version of a payment.
    STORE = 21, "store";
    /// A node wins the lottery and makes a block.
    MINE = 22, "mine";
    /// A node's chain has a new last block.
    HEAD = 23, "head";
    /// A node's chain has a new last block, and lacks blocks of its old chain. The round says how
    /// many.
    REORGANISE = 24, "reorganise";
    /// A payment is final in a node's chain.
    CONFIRM = 25, "confirm";
    /// A payment that was final is not in its chain any more, or in another version.
    REVERSE = 26, "reverse";
    /// The merchant ships.
    SHIP = 27, "ship";
}

/// The payments that clients made.
pub fn payments(trace: &Trace) -> Vec<PaymentVersions> {
    trace.attachments().map(|(_, payment)| *payment).collect()
}

/// The blocks that were made, and when.
pub fn blocks(trace: &Trace) -> Vec<(Tick, &Block)> {
    trace.attachments().collect()
}
