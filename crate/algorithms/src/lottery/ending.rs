//! Decides when a lottery ends, and what is still undecided then. Miners never stop by themselves,
//! so a supervisor outside the nodes ends the run.
//!
//! The run ends when every correct node that can receive blocks has a chain of the height `blocks`.
//! If there were faults, each chain must also be `confirmations` blocks longer than the longest
//! chain that its node could reach at the last fault. That gives the nodes time to recover.

use super::chain::Chain;
use super::miner::Miner;
use super::params::{LotteryConfig, Policy};
use crate::gossip::ledger::{self, creator};
use crate::gossip::{GossipNode, Service};
use bivouac_sim::NodeId;
use bivouac_sim::engine::Engine;
use std::collections::BTreeMap;

/// An attacker's race against the public chain counts as undecided while the attacker's probability
/// of catching up exceeds this value.
const CATCH_UP_CHANCE_MAX: f64 = 0.001;
/// A hop limit that allows a block to be forwarded any number of times.
const ANY_HOPS: u32 = u32::MAX;

/// Watches a lottery from outside the nodes, and ends the run when the miners' chains are long
/// enough. Miners never stop by themselves.
#[derive(Debug)]
pub(crate) struct Ending {
    blocks: u32,
    confirmations: u32,
    /// How many faults had taken effect when `awaited` was computed, so that a further fault can be
    /// noticed. `None` while the schedule still has faults to come.
    faults: Option<u32>,
    /// The nodes that the run waits for, each with the height that it has to reach.
    awaited: BTreeMap<NodeId, u32>,
}

impl Ending {
    pub(crate) fn new(lottery: &LotteryConfig) -> Self {
        Self {
            blocks: lottery.blocks,
            confirmations: lottery.confirmations,
            faults: None,
            awaited: BTreeMap::new(),
        }
    }

    /// The chain height that each correct miner must reach before the run ends, assuming that no
    /// further fault occurs.
    fn heights(&self, miners: Miners) -> BTreeMap<NodeId, u32> {
        let faults = miners.engine.faults();
        let has_faults = faults.quiet_from() > 0 || faults.applied() > 0;
        let gets_blocks = miners.gets_blocks();
        let mut heights = BTreeMap::new();
        for group in miners.groups() {
            let longest = miners.longest(&group).map_or(0, |miner| miner.chain.height());
            let after_faults = if has_faults { longest + self.confirmations } else { 0 };
            let awaited = miners.correct(&group).filter(|&node| gets_blocks[node as usize]);
            heights.extend(awaited.map(|node| (node, self.blocks.max(after_faults))));
        }
        heights
    }

    /// Ends the run if it is over, after a handler of `node` or, with `None`, an entry of the schedule.
    pub(super) fn observe(&mut self, engine: &mut Engine, node: Option<NodeId>) {
        let miners = Miners { engine };
        let faults = engine.faults();
        if engine.now() < faults.quiet_from() {
            self.faults = None;
        } else if self.faults != Some(faults.applied()) {
            self.faults = Some(faults.applied());
            self.awaited = self.heights(miners);
        }
        if let Some(node) = node
            && let Some(miner) = miners.get(node)
        {
            if miner.is_exhausted() {
                return engine.halt();
            }
            if self.awaited.get(&node).is_some_and(|&height| miner.chain.height() >= height) {
                self.awaited.remove(&node);
            }
        }
        if self.faults.is_some() && self.awaited.is_empty() {
            engine.halt();
        }
    }
}

/// A view of a run's miners and of the links between them, taking the current faults into account.
#[derive(Clone, Copy)]
pub(super) struct Miners<'a> {
    pub(super) engine: &'a Engine,
}

impl<'a> Miners<'a> {
    fn nodes(self) -> &'a [GossipNode] {
        self.engine.nodes()
    }

    /// The miner of `node`, or `None` if `node` is the client.
    fn get(self, node: NodeId) -> Option<&'a Miner> {
        self.nodes()[node as usize].miner()
    }

    /// All miners, also the crashed and Byzantine ones.
    pub(super) fn all(self) -> impl Iterator<Item = &'a Miner> {
        self.nodes().iter().filter_map(GossipNode::miner)
    }

    fn correct(self, group: &[NodeId]) -> impl Iterator<Item = NodeId> {
        group.iter().copied().filter(move |&node| self.engine.faults().is_correct(node))
    }

    /// The correct miner of `group` that has the longest chain.
    fn longest(self, group: &[NodeId]) -> Option<&'a Miner> {
        let miners = self.correct(group).filter_map(|node| self.get(node));
        miners.max_by_key(|miner| miner.chain.height())
    }

    /// Whether `node` is a miner that is neither crashed nor silent.
    fn takes_part(self, node: NodeId) -> bool {
        !self.engine.faults().crashed(node)
            && self.get(node).is_some_and(|miner| miner.policy != Policy::Silent)
    }

    /// The ids of the miners that are neither crashed nor silent, in ascending order.
    fn taking_part(self) -> impl Iterator<Item = NodeId> {
        (0..self.nodes().len() as NodeId).filter(move |&node| self.takes_part(node))
    }

    /// The power with which `node` mines blocks that it publishes at once.
    fn public_power(self, node: NodeId) -> u64 {
        self.get(node).filter(|miner| miner.policy == Policy::Publish).map_or(0, Miner::power)
    }

    /// Breadth-first search from `sources`, over links that work in both directions. Returns the
    /// nodes that are at most `hops` away, and marks them in `seen`.
    fn search(self, sources: Vec<NodeId>, hops: u32, seen: &mut [bool]) -> Vec<NodeId> {
        let faults = self.engine.faults();
        let works = |one, two| !faults.loses_all(one, two) && !faults.loses_all(two, one);
        for &node in &sources {
            seen[node as usize] = true;
        }
        let mut found = sources;
        let mut searched = 0;
        for _ in 0..hops {
            let frontier = searched..found.len();
            if frontier.is_empty() {
                break;
            }
            searched = frontier.end;
            for index in frontier {
                let node = found[index];
                for &next in self.nodes()[node as usize].neighbours() {
                    if !seen[next as usize] && self.takes_part(next) && works(node, next) {
                        seen[next as usize] = true;
                        found.push(next);
                    }
                }
            }
        }
        found
    }

    /// The connected components of the miners that are neither crashed nor silent.
    fn groups(self) -> Vec<Vec<NodeId>> {
        let mut seen = vec![false; self.nodes().len()];
        let mut groups = Vec::new();
        for node in self.taking_part() {
            if !seen[node as usize] {
                groups.push(self.search(vec![node], ANY_HOPS, &mut seen));
            }
        }
        groups
    }

    /// For each node, whether it mines public blocks or is within forwarding distance of a node
    /// that does.
    fn gets_blocks(self) -> Vec<bool> {
        let gossip = self.nodes()[0].gossip();
        let hops = match gossip.service {
            Service::Direct => 1,
            Service::Flood => ANY_HOPS,
            _ => gossip.ttl + 1,
        };
        let sources = self.taking_part().filter(|&node| self.public_power(node) > 0).collect();
        let mut seen = vec![false; self.nodes().len()];
        self.search(sources, hops, &mut seen);
        seen
    }

    /// Whether the correct nodes would converge on one chain if the run continued. That requires
    /// that they are all connected, and that each can receive blocks.
    pub(super) fn can_agree(self) -> bool {
        let gets_blocks = self.gets_blocks();
        let mut groups = self.groups();
        groups.retain(|group| self.correct(group).next().is_some());
        match &groups[..] {
            [group] => self.correct(group).all(|node| gets_blocks[node as usize]),
            _ => false,
        }
    }

    /// Lists the attacks that are still undecided. Each attacker whose chain is secret, or not yet
    /// accepted by all, races against the correct nodes that it is connected to.
    pub(super) fn races(self) -> Vec<Race<'a>> {
        let mut races = Vec::new();
        if self
            .all()
            .all(|miner| miner.attack.private_height() == 0 && miner.attack.published().is_none())
        {
            return races;
        }
        for group in self.groups() {
            let Some(public) = self.longest(&group).map(|miner| &miner.chain) else { continue };
            let is_contested = |block| {
                let mut correct = self.correct(&group).filter_map(|node| self.get(node));
                correct.any(|miner| !miner.chain.is_on_main_chain(block))
            };
            let public_power = self.effective_power(&group);
            let attackers = group.iter().filter_map(|&node| self.get(node)).filter(|miner| {
                miner.attack.private_height() > 0
                    || miner.attack.published().is_some_and(is_contested)
            });
            races.extend(attackers.map(|attacker| Race { attacker, public, public_power }));
        }
        races
    }

    /// The mining power with which `group` extends the public chain. A second block at the same
    /// height adds nothing, so the power is reduced by the share of such blocks so far.
    fn effective_power(self, group: &[NodeId]) -> f64 {
        let mut power = vec![0; self.nodes().len()];
        for &node in group {
            power[node as usize] = self.public_power(node);
        }
        let blocks = ledger::blocks(self.engine.trace()).into_iter().map(|(_, block)| block);
        let public = blocks.filter(|block| power[creator(block.id) as usize] > 0);
        let mut heights: Vec<u32> = public.map(|block| block.height).collect();
        let mined = heights.len();
        heights.sort_unstable();
        heights.dedup();
        power.iter().sum::<u64>() as f64 * heights.len() as f64 / mined.max(1) as f64
    }
}

/// A race between an attacker's chain and the longest chain of a correct node.
pub(super) struct Race<'a> {
    attacker: &'a Miner,
    public: &'a Chain,
    /// The honest mining power that effectively extends the public chain; see
    /// [`Miners::effective_power`].
    public_power: f64,
}

impl Race<'_> {
    /// Whether the attacker still has a realistic chance to replace the payment with its
    /// conflicting version. The chance of overtaking the public chain is computed as a gambler's
    /// ruin (Nakamoto 2008, section 11).
    pub(super) fn may_spend_twice(&self) -> bool {
        if self.attacker.policy != Policy::Private {
            return self.attacker.attack.double_spend.is_some();
        }
        let needed =
            (self.public.height() + 1).saturating_sub(self.attacker.attack.branch_height());
        let ratio = self.attacker.power() as f64 / self.public_power;
        self.attacker.has_payment_to_replace()
            && libm::pow(ratio, needed.into()) > CATCH_UP_CHANCE_MAX
    }

    /// Whether the attacker is a selfish miner whose secret chain is ahead. It would publish that
    /// chain before the others catch up.
    fn is_led_by_selfish_miner(&self) -> bool {
        self.attacker.policy == Policy::Selfish
            && self.attacker.attack.private_height() > self.public.height()
    }

    /// Whether the attacker may still replace a block that is `confirmations` deep.
    pub(super) fn may_reverse(&self, confirmations: u32) -> bool {
        let confirmed = self.public.ancestors(self.public.head()).nth(confirmations as usize - 1);
        let lacks_confirmed =
            confirmed.is_some_and(|block| !self.attacker.chain.is_on_main_chain(block));
        self.may_spend_twice() || (self.is_led_by_selfish_miner() && lacks_confirmed)
    }
}

/// The longest chain of a selfish miner that is ahead of the correct nodes, if there is one.
pub(crate) fn leading_secret_chain(engine: &Engine) -> Option<&Chain> {
    let races = Miners { engine }.races().into_iter().filter(Race::is_led_by_selfish_miner);
    races.map(|race| &race.attacker.chain).max_by_key(|chain| chain.height())
}
