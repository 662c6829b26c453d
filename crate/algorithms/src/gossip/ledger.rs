//! Payments of clients, and the blocks that contain them.

use super::PaymentSet;
use bivouac_sim::trace::{EventKind, Trace};
use bivouac_sim::{NodeId, SubjectId, Tick, Value};
use std::rc::Rc;

/// The id of a payment, which combines the client's id and a sequence number. Conflicting versions
/// of a payment share one id.
pub type PaymentId = SubjectId;

/// The id of a block, which combines the miner's id and a sequence number.
pub type BlockId = SubjectId;

/// The block that every chain starts with.
pub const GENESIS_BLOCK: BlockId = SubjectId::MAX - 1;

/// The number of low bits in a payment or block id that hold the sequence number.
const SEQUENCE_BITS: u32 = 16;

/// The largest sequence number, and so the most payments per client or blocks per miner.
pub(crate) const SEQUENCE_MAX: u32 = (1 << SEQUENCE_BITS) - 1;

/// The version of a payment that pays the merchant. An honest client sends only this one, and a
/// cheating client sends it to half of its neighbours.
pub(crate) const A: Value = Value(0);
/// The conflicting version of a payment, which pays somebody else. A cheating client sends it to
/// the neighbours that do not get version `A`, and deducts this version from its own balance.
pub(crate) const B: Value = Value(1);

/// Builds the id of a payment or block from its creator and its sequence number.
pub(crate) fn make_id(creator: NodeId, sequence: u32) -> SubjectId {
    (creator << SEQUENCE_BITS) | sequence.min(SEQUENCE_MAX)
}

/// The client or miner that created the payment or block with this id.
pub(crate) fn creator(subject_id: SubjectId) -> NodeId {
    subject_id >> SEQUENCE_BITS
}

/// The sequence number of a payment or block among those of its creator.
pub(crate) fn sequence_number(subject_id: SubjectId) -> u32 {
    subject_id & SEQUENCE_MAX
}

/// The name of a payment or a block: its creator and its number, such as `12_1`.
pub fn display_name(subject_id: SubjectId) -> String {
    format!("{}_{}", creator(subject_id), sequence_number(subject_id))
}

/// One version of a payment.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Payment {
    /// The payment's id, which all its versions share.
    pub id: PaymentId,
    /// Which version of the payment this is: `A`, the conflicting `B`, or `TAMPERED` if a faulty
    /// node changed it.
    pub version: Value,
    /// The amount in coins.
    pub amount: u32,
    /// The client's balance after this payment. It is negative if the client has overdrawn its
    /// account.
    pub balance: i32,
}

impl Payment {
    /// Whether this is a payment of an honest client. Amounts are simulated only for clients that
    /// cheat, so the amount 0 marks an honest payment.
    pub fn is_plain(&self) -> bool {
        self.amount == 0
    }
}

/// A payment with all its versions.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PaymentVersions {
    /// The tick at which the client made the payment.
    pub tick: Tick,
    /// The first version.
    pub a: Payment,
    /// The conflicting second version, if the client cheats.
    pub b: Option<Payment>,
}

impl PaymentVersions {
    /// The version that the client deducts from its own balance: `b` if there is one, and otherwise
    /// `a`.
    pub fn deducted_version(&self) -> Payment {
        self.b.unwrap_or(self.a)
    }
}

/// A block of payments in the blockchain.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Block {
    /// The block's id.
    pub id: BlockId,
    /// The id of the block that this one extends.
    pub parent: BlockId,
    /// The height of the block. The genesis block has height 0, and its children have height 1.
    pub height: u32,
    /// The payments in the block, in order.
    pub payments: Vec<Payment>,
    /// The payments in this block and its ancestors, in any version.
    pub(crate) chain_payments: Rc<PaymentSet>,
    /// Whether the block contains no payment twice, and none that its ancestors contain. Every miner
    /// would get the same answer, so it is computed only once.
    pub(crate) is_valid: bool,
}

impl Block {
    /// Creates a block that extends `parent`. If `parent` is `None`, it extends the genesis block.
    pub(crate) fn new(id: BlockId, parent: Option<&Self>, payments: Vec<Payment>) -> Self {
        let mut chain_payments = parent.map_or_default(|it| Rc::clone(&it.chain_payments));
        let is_valid = payments.iter().all(|it| Rc::make_mut(&mut chain_payments).insert(it.id));
        let (parent, height) = parent.map_or((GENESIS_BLOCK, 1), |it| (it.id, it.height + 1));
        Self { id, parent, height, payments, chain_payments, is_valid }
    }
}

bivouac_sim::event_kinds! {
    /// A node adds a neighbour to its table of active links.
    LINK = 17, "link";
    /// A node removes a neighbour from its table of active links.
    UNLINK = 18, "unlink";
    /// A client makes a payment.
    PRODUCE = 19, "produce";
    /// A client does not pay, because its account does not cover the payment.
    SKIP = 20, "skip";
    /// A node stores the first version of a payment that it receives.
    STORE = 21, "store";
    /// A node wins the lottery and makes a block. The event's number is the block's height.
    MINE = 22, "mine";
    /// A node's main chain grows and has a new head. The event's number is its height.
    HEAD = 23, "head";
    /// A reorganisation: a node switches to another branch. The event's number is how many
    /// blocks it abandons.
    REORGANISE = 24, "reorganise";
    /// A payment has enough confirmations in a node's chain to count as final. The event's number
    /// is how many it has.
    CONFIRM = 25, "confirm";
    /// A reorganisation removes a final payment from a node's chain, or replaces it with the other
    /// version.
    REVERSE = 26, "reverse";
    /// The merchant ships the goods for a confirmed payment. The event's number is that of `CONFIRM`.
    SHIP = 27, "ship";
}

/// All payments that clients made during the run, each with its versions, read from the trace.
pub fn payments_in_trace(trace: &Trace) -> Vec<PaymentVersions> {
    trace.attachments().map(|(_, payment)| *payment).collect()
}

/// All blocks that were mined during the run, each with the tick of its creation, read from the
/// trace.
pub fn blocks_in_trace(trace: &Trace) -> Vec<(Tick, &Block)> {
    trace.attachments().collect()
}
