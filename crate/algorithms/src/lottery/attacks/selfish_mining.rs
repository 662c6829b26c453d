//! Selfish mining (Eyal, Sirer, "Majority is not enough", 2014, algorithm 1): a miner keeps its
//! blocks secret and publishes them when others find one, so that the work of others is lost.

use crate::gossip::ledger::Block;
use crate::lottery::miner::Miner;
use std::rc::Rc;

impl Miner {
    /// The blocks that a selfish miner publishes now. The choice depends on the miner's lead over
    /// the public chain.
    /// - Lead 0: publish all blocks. A race between two equally long chains begins.
    /// - Lead 1: publish all blocks if the lead was 2, or if the miner has just won a race.
    ///   Otherwise wait.
    /// - Lead 2 or more: publish the blocks up to the public height.
    pub(super) fn release_selfish(&mut self) -> Vec<Rc<Block>> {
        let attack = &mut self.attack;
        let height = self.chain.height();
        if attack.last_secret().is_none_or(|last| last.id != self.chain.head()) {
            // The public chain has overtaken the private one, so the miner abandons its secret
            // blocks.
            attack.private_blocks.clear();
            return Vec::new();
        }
        let publishes_all = match height.saturating_sub(attack.public_height) {
            0 => {
                attack.race_height = Some(height);
                true
            }
            1 => {
                attack.private_blocks.len() > 1 || attack.race_height == Some(attack.public_height)
            }
            _ => false,
        };
        if publishes_all {
            attack.public_height = height;
        }
        let publish_count = attack
            .private_blocks
            .iter()
            .take_while(|block| block.height <= attack.public_height)
            .count();
        attack.private_blocks.drain(..publish_count).collect()
    }
}
