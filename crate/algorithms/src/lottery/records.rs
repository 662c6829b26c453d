//! What the miners and the merchant record during a run. `trace_tables.rs` turns these records into
//! the tables that the page reads.

use crate::gossip::ledger::{BlockId, PaymentId};
use bivouac_sim::{NodeId, Tick};

/// A record of which chain a miner follows and which block it mines on, valid from `tick` until the
/// miner's next record.
#[derive(Clone, Copy, Debug)]
pub(super) struct Tip {
    pub(super) tick: Tick,
    pub(super) node: NodeId,
    /// The last block of the miner's main chain.
    pub(super) head: BlockId,
    /// The block on which the miner is mining. It can differ from `head` during a double spend, and
    /// with `draw=normal`.
    pub(super) mines_on: BlockId,
    /// The number of blocks of its previous chain that the miner abandoned with this change.
    pub(super) replaced: u32,
}

impl Tip {
    pub(super) fn differs_from(&self, old: &Self) -> bool {
        let state = |tip: &Self| (tip.head, tip.mines_on);
        state(self) != state(old)
    }
}

/// The state of a payment for which the merchant has shipped, from a tick on.
#[derive(Clone, Copy, Debug)]
pub(super) struct Sale {
    pub(super) tick: Tick,
    pub(super) payment: PaymentId,
    /// Whether version A, which pays the merchant, is in the merchant's chain.
    pub(super) is_paid: bool,
    /// The most recent head of the merchant's chain, up to `tick`, at which that chain contained
    /// version A of the payment.
    pub(super) head: BlockId,
}
