//! Decides when a lottery ends, and what is still undecided then. Miners never stop by themselves,
//! so a supervisor outside the nodes ends the run.
//!
//! The run ends when every correct node that can receive blocks has a chain of the height `blocks`.
//! If there were faults, each chain must also be `confirmations` blocks longer than the longest
//! chain that its node could reach at the last fault. That gives the nodes time to recover.
//! With `early_end=on`, the run may end sooner, once its double spend is decided.

use super::chain::Chain;
use super::miner::Miner;
use super::params::{DrawMode, LotteryConfig, MinerPolicy};
use crate::gossip::ledger::{self, creator};
use crate::gossip::{GossipNode, GossipVariant};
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
pub(crate) struct EndCondition {
    blocks: u32,
    confirmations: u32,
    /// How many faults had taken effect when `target_heights` was computed, so that a further fault
    /// can be noticed. `None` while the schedule still has faults to come.
    applied_faults: Option<u32>,
    /// The nodes that the run waits for, each with the height that it has to reach.
    target_heights: BTreeMap<NodeId, u32>,
    /// The chain height at which the next check for an early end is due; `u32::MAX` for never.
    next_check: u32,
}

impl EndCondition {
    pub(crate) fn new(lottery: &LotteryConfig) -> Self {
        Self {
            blocks: lottery.blocks,
            confirmations: lottery.confirmations,
            applied_faults: None,
            target_heights: BTreeMap::new(),
            next_check: if lottery.ends_early { lottery.confirmations + 1 } else { u32::MAX },
        }
    }

    /// The chain height that each correct miner must reach before the run ends, assuming that no
    /// further fault occurs.
    fn required_heights(&self, miners: Miners) -> BTreeMap<NodeId, u32> {
        let faults = miners.engine.faults();
        let has_faults = faults.quiet_from() > 0 || faults.applied_count() > 0;
        let receives_blocks = miners.receives_blocks();
        let mut heights = BTreeMap::new();
        for component in miners.active_miner_components() {
            let longest =
                miners.longest_chain_miner(&component).map_or(0, |miner| miner.chain.height());
            let after_faults = if has_faults { longest + self.confirmations } else { 0 };
            let target_heights =
                miners.correct_nodes(&component).filter(|&node| receives_blocks[node as usize]);
            heights.extend(target_heights.map(|node| (node, self.blocks.max(after_faults))));
        }
        heights
    }

    /// Ends the run if it is over, after a handler of `node` or, with `None`, an entry of the
    /// schedule.
    pub(super) fn observe(&mut self, engine: &mut Engine, node: Option<NodeId>) {
        let miners = Miners { engine };
        let faults = engine.faults();
        if engine.now() < faults.quiet_from() {
            self.applied_faults = None;
        } else if self.applied_faults != Some(faults.applied_count()) {
            self.applied_faults = Some(faults.applied_count());
            self.target_heights = self.required_heights(miners);
        }
        if let Some(node) = node
            && let Some(miner) = miners.get(node)
        {
            if miner.is_exhausted() {
                return engine.halt();
            }
            let height = miner.chain.height();
            if height >= self.next_check && self.applied_faults.is_some() && faults.is_correct(node)
            {
                if miners.have_decided_double_spend() {
                    return engine.halt();
                }
                // A check reads all blocks, so the checks get rarer as the chain grows.
                self.next_check = height + 1 + height / 8;
            }
            // No target is below `blocks`, so most steps need no lookup.
            if height >= self.blocks
                && self.target_heights.get(&node).is_some_and(|&it| height >= it)
            {
                self.target_heights.remove(&node);
            }
        }
        if self.applied_faults.is_some() && self.target_heights.is_empty() {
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
    pub(super) fn all_miners(self) -> impl Iterator<Item = &'a Miner> {
        self.nodes().iter().filter_map(GossipNode::miner)
    }

    fn correct_nodes(self, component: &[NodeId]) -> impl Iterator<Item = NodeId> {
        component.iter().copied().filter(move |&node| self.engine.faults().is_correct(node))
    }

    /// The correct miner of `component` that has the longest chain.
    fn longest_chain_miner(self, component: &[NodeId]) -> Option<&'a Miner> {
        let miners = self.correct_nodes(component).filter_map(|node| self.get(node));
        miners.max_by_key(|miner| miner.chain.height())
    }

    /// Whether `node` is a miner that is neither crashed nor silent.
    fn is_active(self, node: NodeId) -> bool {
        !self.engine.faults().is_crashed(node)
            && self.get(node).is_some_and(|miner| miner.policy != MinerPolicy::Silent)
    }

    /// The ids of the miners that are neither crashed nor silent, in ascending order.
    fn active_nodes(self) -> impl Iterator<Item = NodeId> {
        (0..self.nodes().len() as NodeId).filter(move |&node| self.is_active(node))
    }

    /// The power with which `node` mines blocks that it publishes at once.
    fn public_power(self, node: NodeId) -> u64 {
        self.get(node)
            .filter(|miner| miner.policy == MinerPolicy::Publish)
            .map_or(0, Miner::mining_power)
    }

    /// Breadth-first search from `sources`, over links that work in both directions. Returns the
    /// nodes that are at most `hops` away, and marks them in `seen`.
    fn reachable_from(self, sources: Vec<NodeId>, hops: u32, seen: &mut [bool]) -> Vec<NodeId> {
        let faults = self.engine.faults();
        let link_works =
            |one, other| !faults.loses_all(one, other) && !faults.loses_all(other, one);
        for &node in &sources {
            seen[node as usize] = true;
        }
        let mut reached = sources;
        let mut searched = 0;
        for _ in 0..hops {
            let frontier = searched..reached.len();
            if frontier.is_empty() {
                break;
            }
            searched = frontier.end;
            for index in frontier {
                let node = reached[index];
                for next in self.nodes()[node as usize].neighbours().ids() {
                    if !seen[next as usize] && self.is_active(next) && link_works(node, next) {
                        seen[next as usize] = true;
                        reached.push(next);
                    }
                }
            }
        }
        reached
    }

    /// The connected components of the miners that are neither crashed nor silent.
    fn active_miner_components(self) -> Vec<Vec<NodeId>> {
        let mut seen = vec![false; self.nodes().len()];
        let mut components = Vec::new();
        for node in self.active_nodes() {
            if !seen[node as usize] {
                components.push(self.reachable_from(vec![node], ANY_HOPS, &mut seen));
            }
        }
        components
    }

    /// For each node, whether it mines public blocks or is within forwarding distance of a node
    /// that does.
    fn receives_blocks(self) -> Vec<bool> {
        let gossip = self.nodes()[0].gossip_config();
        let hops = match gossip.service {
            GossipVariant::Direct => 1,
            GossipVariant::Flood => ANY_HOPS,
            _ => gossip.ttl + 1,
        };
        let sources = self.active_nodes().filter(|&node| self.public_power(node) > 0).collect();
        let mut seen = vec![false; self.nodes().len()];
        self.reachable_from(sources, hops, &mut seen);
        seen
    }

    /// Whether the correct nodes would converge on one chain if the run continued. That requires
    /// that they are all connected, and that each can receive blocks.
    pub(super) fn can_agree(self) -> bool {
        let receives_blocks = self.receives_blocks();
        let mut components = self.active_miner_components();
        components.retain(|component| self.correct_nodes(component).next().is_some());
        match &components[..] {
            [component] => self.correct_nodes(component).all(|node| receives_blocks[node as usize]),
            _ => false,
        }
    }

    /// Whether the client has made all its payments, they are final for all correct miners, and no
    /// attacker has a realistic chance to replace one.
    fn have_decided_double_spend(self) -> bool {
        let client = self.nodes().last().expect("a double spend has a client");
        let paid = client.store().payments().len();
        let mut correct = self.all_miners().filter(|it| self.engine.faults().is_correct(it.me));
        paid >= client.gossip_config().client.count as usize
            && correct.all(|miner| miner.merchant.confirmed_count() == paid)
            && !self.undecided_races().iter().any(Race::may_double_spend)
    }

    /// Lists the attacks that are still undecided. Each attacker whose chain is secret, or not yet
    /// accepted by all, races against the correct nodes that it is connected to.
    pub(super) fn undecided_races(self) -> Vec<Race<'a>> {
        let mut races = Vec::new();
        if self
            .all_miners()
            .all(|miner| !miner.has_secret_branch() && miner.attack.published_block().is_none())
        {
            return races;
        }
        for component in self.active_miner_components() {
            let Some(public) = self.longest_chain_miner(&component).map(|miner| &miner.chain)
            else {
                continue;
            };
            let is_contested = |block| {
                let mut correct = self.correct_nodes(&component).filter_map(|node| self.get(node));
                correct.any(|miner| !miner.chain.is_on_main_chain(block))
            };
            let public_power = self.effective_power(&component);
            let attackers = component.iter().filter_map(|&node| self.get(node)).filter(|miner| {
                miner.has_secret_branch()
                    || miner.attack.published_block().is_some_and(is_contested)
            });
            races.extend(attackers.map(|attacker| Race { attacker, public, public_power }));
        }
        races
    }

    /// The mining power with which `component` extends the public chain. A second block at the same
    /// height adds nothing, so the power is reduced by the share of such blocks so far.
    fn effective_power(self, component: &[NodeId]) -> f64 {
        let mut power = vec![0; self.nodes().len()];
        for &node in component {
            power[node as usize] = self.public_power(node);
        }
        let blocks =
            ledger::blocks_in_trace(self.engine.trace()).into_iter().map(|(_, block)| block);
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
    /// ruin (Nakamoto 2008, section 11). If the user chooses the winners, any lead can be overtaken.
    pub(super) fn may_double_spend(&self) -> bool {
        if self.attacker.policy != MinerPolicy::Private {
            return self.attacker.attack.double_spend.is_some();
        }
        let needed =
            (self.public.height() + 1).saturating_sub(self.attacker.attack.branch_height());
        let ratio = self.attacker.mining_power() as f64 / self.public_power;
        let is_directed = self.attacker.lottery.config.mining == DrawMode::Manual;
        self.attacker.has_payment_to_replace()
            && (is_directed || libm::pow(ratio, needed.into()) > CATCH_UP_CHANCE_MAX)
    }

    /// Whether the attacker is a selfish miner whose secret chain is ahead. It would publish that
    /// chain before the others catch up.
    fn is_led_by_selfish_miner(&self) -> bool {
        self.attacker.policy == MinerPolicy::Selfish
            && self.attacker.attack.private_height() > self.public.height()
    }

    /// Whether the attacker may still replace a block that is `confirmations` deep.
    pub(super) fn may_reverse(&self, confirmations: u32) -> bool {
        let confirmed = self.public.ancestors(self.public.head()).nth(confirmations as usize - 1);
        let lacks_confirmed =
            confirmed.is_some_and(|block| !self.attacker.chain.is_on_main_chain(block));
        self.may_double_spend() || (self.is_led_by_selfish_miner() && lacks_confirmed)
    }
}

/// The longest chain of a selfish miner that is ahead of the correct nodes, if there is one.
pub(crate) fn leading_secret_chain(engine: &Engine) -> Option<&Chain> {
    let races =
        Miners { engine }.undecided_races().into_iter().filter(Race::is_led_by_selfish_miner);
    races.map(|race| &race.attacker.chain).max_by_key(|chain| chain.height())
}
