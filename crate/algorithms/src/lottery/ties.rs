//! Which chain a miner follows if a fork has two branches of the same length. As in Bitcoin, it
//! stays with the branch that it saw first. The key `gamma` makes a share of the honest miners
//! change to an attacker's branch instead (Eyal, Sirer, "Majority is not enough", 2014).

use super::miner::Miner;
use super::params::MinerPolicy;
use crate::gossip::GossipMessage;
use crate::gossip::ledger::{Block, creator};
use bivouac_sim::MILLION;
use bivouac_sim::node::Context;
use bivouac_sim::rng::{Purpose, below};

impl Miner {
    /// Whether the miner switches to `block`, an attacker's block at the same height as its own
    /// head. An honest miner does so with probability `gamma`.
    pub(super) fn switches_on_tie(&self, block: &Block, cx: &Context<GossipMessage>) -> bool {
        let config = &self.lottery.config;
        let chance = || cx.draw(Purpose::LOTTERY, &[u64::from(self.me), u64::from(block.id), 1]);
        block.height == self.chain.height()
            && self.policy == MinerPolicy::Publish
            && config.faulty.binary_search(&creator(block.id)).is_ok()
            && below(MILLION, chance()) < config.gamma
    }
}
