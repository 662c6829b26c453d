//! The double spend of `strategy=private` (Nakamoto 2008, section 11). The attacker mines a private
//! chain with the other version of each payment, and publishes it once the merchant has shipped and
//! the private chain is the longer one.

use super::Policy;
use crate::gossip::ledger::{Block, BlockId, Payment};
use crate::gossip::{GossipMessage, GossipNode, Store};
use crate::lottery::miner::Miner;
use bivouac_sim::Value;
use bivouac_sim::node::Context;
use std::rc::Rc;

impl Miner {
    /// For each payment that the attacker has received and that is not yet in its private chain,
    /// the conflicting version of that payment.
    pub(super) fn conflicting_payments(&self, store: &Store) -> Vec<Payment> {
        let is_open = |payment: &Payment| {
            let mut earlier = self.attack.private.iter().flat_map(|block| &block.payments);
            earlier.all(|other| other.id != payment.id)
        };
        let other_version = |it: Payment| Payment { version: Value(1 - it.version.0.min(1)), ..it };
        store.payments().filter(is_open).map(other_version).collect()
    }

    /// Makes a secret block. It stays out of the miner's own chain until it is published.
    pub(super) fn extend_private_chain(
        &mut self,
        payments: Vec<Payment>,
        cx: &mut Context<GossipMessage>,
    ) {
        let parent = self.attack.tip();
        let height = self.attack.private_height().max(self.chain.height_of(parent)) + 1;
        let block = self.make_block(parent, height, payments, cx);
        self.attack.private.push(block);
    }

    /// Publishes the private chain if the merchant has shipped and the public chain is shorter.
    pub(super) fn release_double_spend(
        &mut self,
        node: &mut GossipNode,
        cx: &mut Context<GossipMessage>,
    ) {
        let public = self.chain.height();
        let paid = self.chain.included_payments().map(|(_, _, height)| height).min();
        let has_shipped =
            paid.is_some_and(|height| public + 1 >= height + self.lottery.config.confirmations);
        if has_shipped && self.attack.private_height() > public {
            self.policy = Policy::Publish;
            let blocks = std::mem::take(&mut self.attack.private);
            self.publish(node, &blocks, cx);
            let spends = |block: &Rc<Block>| {
                !block.payments.is_empty() && self.chain.is_on_main_chain(block)
            };
            self.attack.double_spend = blocks.into_iter().find(spends);
        }
    }

    /// Checks whether the honest chain has overtaken the attacker's published double spend. If so,
    /// the attacker resumes mining in secret on its own branch, which ends in `old_head`, and will
    /// later publish the whole branch again.
    pub(crate) fn resume_double_spend(&mut self, old_head: BlockId) {
        let is_overtaken = |block: &Block| !self.chain.is_on_main_chain(block);
        if self.attack.double_spend.take_if(|block| is_overtaken(block)).is_some() {
            let branch = self.chain.ancestors(old_head).take_while(|block| is_overtaken(block));
            self.attack.private = branch.cloned().collect();
            self.attack.private.reverse();
            self.policy = Policy::Private;
        }
    }
}
