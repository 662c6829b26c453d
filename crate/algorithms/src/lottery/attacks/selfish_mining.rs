//! Selfish mining (Eyal, Sirer, "Majority is not enough", 2014, algorithm 1): a miner keeps its
//! blocks secret and publishes them when others find one, so that the work of others is lost.

use crate::gossip::GossipMessage;
use crate::gossip::ledger::{Block, creator};
use crate::lottery::chain::Added;
use crate::lottery::miner::{Miner, Policy};
use crate::lottery::winners::LOTTERY_DRAWS;
use bivouac_sim::MILLION;
use bivouac_sim::node::Context;
use bivouac_sim::rng::below;
use std::rc::Rc;

impl Miner {
    /// The blocks that a selfish miner publishes now. The choice depends on the miner's lead over
    /// the public chain.
    /// - Lead 0: publish all blocks. A race between two equally long chains begins.
    /// - Lead 1: publish all blocks if the lead was 2, or if the miner has just won a race.
    ///   Otherwise wait.
    /// - Lead 2 or more: publish the blocks up to the public height.
    pub(crate) fn release_selfish(&mut self) -> Vec<Rc<Block>> {
        let height = self.chain.height();
        if self.private.last().is_none_or(|last| last.id != self.chain.head()) {
            // The chain of the others is longer.
            self.private.clear();
            return Vec::new();
        }
        let all = match height.saturating_sub(self.public) {
            0 => {
                self.race = Some(height);
                true
            }
            1 => self.private.len() > 1 || self.race == Some(self.public),
            _ => false,
        };
        if all {
            self.public = height;
        }
        let known = self.private.iter().take_while(|block| block.height <= self.public).count();
        self.private.drain(..known).collect()
    }

    /// Adds a block to the chain. Honest miners go on with the first block that they saw; where two
    /// chains are equally long, some of them change to the block of a faulty miner.
    pub(crate) fn add_or_follow(
        &mut self,
        block: &Rc<Block>,
        cx: &Context<GossipMessage>,
    ) -> Added {
        let added = self.chain.add(block);
        let gamma = self.lottery.config.gamma;
        let ties = added == Added::Grown(None) && block.height == self.chain.height();
        if gamma == 0 || !ties || self.policy != Policy::Publish {
            return added;
        }
        let bits = cx.draw(LOTTERY_DRAWS, &[u64::from(self.me), u64::from(block.id), 1]);
        let faulty = self.lottery.config.faulty.contains(&creator(block.id));
        if faulty && below(MILLION, bits) < gamma { self.chain.change_to(block.id) } else { added }
    }
}
