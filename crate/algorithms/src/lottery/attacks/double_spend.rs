//! The double spend of `strategy=private` (Nakamoto 2008, section 11). The attacker is the
//! customer. It pays the merchant with version A of a payment, and mines a secret chain with
//! version B, which pays somebody else. It publishes that chain once the merchant has shipped and
//! the secret chain is the longer one. The default head start of one block follows Rosenfeld (2014).

use super::Attack;
use crate::gossip::ledger::{B, Block, BlockId, Payment, PaymentId};
use crate::gossip::{GossipMessage, GossipNode, SHIPMENT_TIMER};
use crate::lottery::miner::{Miner, SharedLottery};
use crate::lottery::params::{MinerPolicy, PAYMENTS_PER_BLOCK_MAX};
use bivouac_sim::NodeId;
use bivouac_sim::engine::Engine;
use bivouac_sim::node::Context;
use std::collections::BTreeMap;
use std::rc::Rc;

/// What a double spender knows as the customer, at once and whatever the network does.
#[derive(Debug, Default)]
pub(crate) struct Purchases {
    /// Version B of each payment that the client has made, in the order of their numbers.
    payments: Vec<Payment>,
    /// For each payment for which the merchant has shipped, the height of its chain at that moment.
    pub(crate) shipments: BTreeMap<PaymentId, u32>,
    /// For how many of the shipments the attackers have been woken.
    announced_count: usize,
}

/// Called after each handler of `node`. Notes a new payment of the client, and wakes the double
/// spender after a shipment, so that it can publish in the same tick.
pub(crate) fn inform_double_spender(lottery: &SharedLottery, engine: &mut Engine, node: NodeId) {
    let mut purchases = lottery.purchases.borrow_mut();
    let is_client = node as usize == lottery.config.power.len();
    if is_client {
        let store = engine.nodes::<GossipNode>()[node as usize].store();
        let new_payments = store.payments()[purchases.payments.len()..].iter();
        purchases.payments.extend(new_payments.map(|it| Payment { version: B, ..it.payment }));
    } else if purchases.announced_count < purchases.shipments.len() {
        purchases.announced_count = purchases.shipments.len();
        if let Some(attacker) = lottery.pool.borrow().miner() {
            engine.wake(attacker, SHIPMENT_TIMER);
        }
    }
}

impl Attack {
    /// Appends `block` to the secret chain of a double spender.
    fn keep_secret(&mut self, block: Rc<Block>) {
        if !block.payments.is_empty() {
            self.blocks_with_payments.push(Rc::clone(&block));
        }
        self.private_blocks.push_back(block);
    }
}

impl Miner {
    /// Version B of the payments that the chain on which this double spender mines does not contain
    /// yet, as many as fit into a block.
    pub(crate) fn conflicting_payments(&self) -> Vec<Payment> {
        let payments = &self.lottery.purchases.borrow().payments;
        let included = self.included_payments();
        let missing = included.gaps(payments.len()).map(|index| payments[index]);
        missing.take(PAYMENTS_PER_BLOCK_MAX).collect()
    }

    /// Whether the secret chain has version B of a payment, or can still get one. It cannot if it
    /// forks after the blocks with all payments, or if its own versions are public and have won.
    pub(crate) fn has_payment_to_replace(&self) -> bool {
        let payment_count = self.lottery.purchases.borrow().payments.len();
        payment_count < self.lottery.config.gossip.client.count as usize
            || self
                .attack
                .blocks_with_payments
                .iter()
                .any(|block| !self.chain.is_on_main_chain(block))
            || !self.conflicting_payments().is_empty()
    }

    /// Makes a secret block. It stays out of the miner's own chain until it is published.
    pub(super) fn extend_private_chain(
        &mut self,
        payments: Vec<Payment>,
        cx: &mut Context<GossipMessage>,
    ) {
        let block = self.make_block(payments, cx);
        self.attack.keep_secret(block);
    }

    /// The first secret block that takes back a payment for which the merchant has shipped,
    /// provided that the secret chain is longer than the merchant's was at that shipment, and
    /// longer than every public chain that the attacker knows.
    fn winning_double_spend(&self) -> Option<Rc<Block>> {
        let height = self.attack.private_height();
        if height <= self.chain.height() {
            return None;
        }
        let shipments = &self.lottery.purchases.borrow().shipments;
        let reverses_shipment = |payment: &Payment| {
            payment.version == B
                && shipments.get(&payment.id).is_some_and(|&shipped_at| height > shipped_at)
        };
        self.attack
            .blocks_with_payments
            .iter()
            .find(|block| block.payments.iter().any(reverses_shipment))
            .cloned()
    }

    /// Publishes the secret chain if that cheats the merchant.
    pub(super) fn release_double_spend(
        &mut self,
        node: &mut GossipNode,
        cx: &mut Context<GossipMessage>,
    ) {
        let Some(double_spend) = self.winning_double_spend() else { return };
        self.policy = MinerPolicy::Publish;
        let blocks = Vec::from(std::mem::take(&mut self.attack.private_blocks));
        self.attack.blocks_with_payments.clear();
        self.attack.published_early = None;
        self.publish(node, &blocks, cx);
        self.attack.double_spend = Some(double_spend);
    }

    /// Checks whether the honest chain has overtaken the attacker's published double spend. If so,
    /// the attacker resumes mining in secret on its own branch, which ends in `old_head`, and will
    /// later publish the whole branch again.
    pub(crate) fn resume_double_spend(&mut self, old_head: BlockId) {
        let is_overtaken = |block: &Block| !self.chain.is_on_main_chain(block);
        if self.attack.double_spend.take_if(|block| is_overtaken(block)).is_some() {
            let branch = self.chain.ancestors(old_head).take_while(|block| is_overtaken(block));
            for block in branch.cloned().collect::<Vec<_>>().into_iter().rev() {
                self.attack.keep_secret(block);
            }
            self.policy = MinerPolicy::Private;
        }
    }
}
