//! The strategies of Byzantine miners. They do not lie: they choose which block to build on, and
//! when to publish it. `double_spend.rs` and `selfish_mining.rs` have the two attacks from the
//! literature, and `pool.rs` lets several attackers mine as one.

mod double_spend;
pub(super) mod pool;
mod selfish_mining;

use super::miner::Miner;
use crate::gossip::ledger::{Block, BlockId};
use crate::gossip::{Content, GossipMessage, GossipNode, Store};
use bivouac_sim::Tick;
use bivouac_sim::node::Context;
use std::rc::Rc;

/// The strategies of Byzantine miners, by their names in links.
pub(super) const STRATEGIES: [(&str, Policy); 5] = [
    ("withhold", Policy::Withhold),
    ("private", Policy::Private),
    ("selfish", Policy::Selfish),
    ("silent", Policy::Silent),
    ("honest", Policy::Publish),
];

/// What a miner does with the blocks that it wins.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Policy {
    /// It makes a block and sends it.
    Publish,
    /// It acts as an honest node, but the adversary withholds all that it sends.
    Silent,
    /// It makes a block and sends it to nobody.
    Withhold,
    /// It makes a private chain with the other version of each payment. When the merchant has
    /// shipped and the private chain is longer than the public one, it publishes the chain. It
    /// never gives up: if that chain is overtaken, it goes on with it in secret.
    Private,
    /// It keeps its blocks secret until others find one.
    Selfish,
    /// It only passes blocks on. Another member of its pool mines with its power.
    Relay,
}

/// The state of a miner's attack.
#[derive(Debug, Default)]
pub(super) struct Attack {
    /// The blocks that the miner has not published yet, the oldest first.
    private: Vec<Rc<Block>>,
    /// The public block at which a double spend forks.
    base: BlockId,
    /// The block with the double spend, once that is published, and while it is in the chain.
    pub(super) double_spend: Option<Rc<Block>>,
    /// The height of the public chain, as far as a selfish miner knows it.
    public: u32,
    /// The height at which a selfish miner last published a chain that only tied with the public one.
    race: Option<u32>,
}

impl Attack {
    /// The last block of the private chain.
    pub(super) fn tip(&self) -> BlockId {
        self.private.last().map_or(self.base, |block| block.id)
    }

    /// The height of the last block that is not published yet; 0 if there is none.
    pub(super) fn private_height(&self) -> u32 {
        self.private.last().map_or(0, |block| block.height)
    }

    /// Whether the block `id` is secret, so that a request for it gets no answer.
    pub(super) fn hides(&self, id: BlockId) -> bool {
        self.private.iter().any(|block| block.id == id)
    }

    /// Notes that another miner has sent `block`.
    pub(super) fn note_public(&mut self, block: &Block) {
        self.public = self.public.max(block.height);
    }
}

impl Miner {
    /// Takes the policy of an honest or a Byzantine miner, and gives up the private chain. A new one
    /// begins at the miner's head.
    pub(super) fn choose_policy(&mut self, now: Tick, byzantine: bool) {
        self.policy = match byzantine {
            false => Policy::Publish,
            true if self.lottery.pool.borrow().is_relay(self.me) => Policy::Relay,
            true => self.lottery.config.strategy,
        };
        self.attack =
            Attack { base: self.chain.head(), public: self.attack.public, ..Attack::default() };
        self.record_tip(now);
    }

    /// Chooses the policy again, because the schedule may have changed the pool before the start. A
    /// double spend has one block from the start.
    pub(super) fn begin_attack(&mut self, cx: &mut Context<GossipMessage>) {
        self.choose_policy(cx.now, self.policy != Policy::Publish);
        if self.policy == Policy::Private {
            self.extend_private_chain(Vec::new(), cx);
        }
    }

    /// Makes a block without sending it, if the policy says so. Returns whether it has.
    pub(super) fn mine_in_secret(
        &mut self,
        store: &Store,
        cx: &mut Context<GossipMessage>,
    ) -> bool {
        match self.policy {
            Policy::Private => self.extend_private_chain(self.conflicting_payments(store), cx),
            Policy::Withhold => drop(self.mine(store, cx)),
            Policy::Selfish => {
                let block = self.mine(store, cx);
                self.attack.private.push(block);
            }
            Policy::Publish | Policy::Silent | Policy::Relay => return false,
        }
        true
    }

    /// Publishes the secret blocks whose time has come. An honest miner has none.
    pub(super) fn release_secret_blocks(
        &mut self,
        node: &mut GossipNode,
        cx: &mut Context<GossipMessage>,
    ) {
        match self.policy {
            Policy::Private => self.release_double_spend(node, cx),
            Policy::Selfish => {
                let blocks = self.release_selfish();
                self.publish(node, &blocks, cx);
            }
            _ => {}
        }
    }

    /// Adds `blocks` to the miner's own chain, and sends them to all its neighbours.
    fn publish(
        &mut self,
        node: &mut GossipNode,
        blocks: &[Rc<Block>],
        cx: &mut Context<GossipMessage>,
    ) {
        for block in blocks {
            self.add(block, cx);
            let content = Content::Block(Rc::clone(block), node.gossip().ttl);
            node.send(&node.all_links(None), 1, &content, cx);
        }
    }
}
