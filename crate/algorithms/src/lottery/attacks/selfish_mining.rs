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
        if attack.private.last().is_none_or(|last| last.id != self.chain.head()) {
            // The public chain has overtaken the private one, so the miner abandons its secret
            // blocks.
            attack.private.clear();
            return Vec::new();
        }
        let all = match height.saturating_sub(attack.public) {
            0 => {
                attack.race = Some(height);
                true
            }
            1 => attack.private.len() > 1 || attack.race == Some(attack.public),
            _ => false,
        };
        if all {
            attack.public = height;
        }
        let known = attack.private.iter().take_while(|block| block.height <= attack.public).count();
        attack.private.drain(..known).collect()
    }
}
