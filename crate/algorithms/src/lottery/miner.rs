//! The part of a node in a lottery: it waits until it wins, makes blocks, and keeps a chain.
//!
//! A node puts its block on top of the longest valid chain that it knows, with payments that are
//! not in that chain yet. With normal times it chooses the place of the block before it waits, as
//! in the lottery of Blockchain Engineering (docs/origins.md), else when it wins.

use super::attacks::pool::Pool;
use super::chain::{Added, Chain};
use super::merchant::Merchant;
use super::params::{Mining, PAYMENTS_PER_BLOCK_MAX};
use super::trace_tables::Tip;
use super::winners;
use crate::gossip::ledger::{self, Block, BlockId, GENESIS, NTH_MAX, Payment, number};
use crate::gossip::{BlockProducer, Content, GossipMessage, Service, Store, WIN};
use crate::lottery::params::LotteryConfig;
use crate::lottery::winners::LOTTERY_DRAWS;
use bivouac_protocol::Scenario;
use bivouac_protocol::scenario::Strategy;
use bivouac_sim::node::{Context, NodeEvent};
use bivouac_sim::trace::Record;
use bivouac_sim::{NOTHING, NodeId, Round, Tick, Value};
use std::cell::RefCell;
use std::rc::Rc;

/// How many times all nodes together may draw. A run ends when one has used up its equal share.
const DRAWS_MAX: u64 = 4_000_000;

/// What a winner does.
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

/// The part of a node in a lottery.
#[derive(Clone, Debug)]
pub(crate) struct Miner {
    pub(super) me: NodeId,
    pub(super) lottery: Rc<SharedLottery>,
    pub(super) policy: Policy,
    /// What it does if it is Byzantine.
    byzantine_policy: Policy,
    pub(super) chain: Chain,
    merchant: Merchant,
    /// With `draw=normal`: the parent of the next block, chosen before the miner waits.
    picked: BlockId,
    /// The blocks of its private chain, and the public block before them.
    pub(super) private: Vec<Rc<Block>>,
    base: BlockId,
    /// The block with its double spend, once that is published, and while it is in its chain.
    double_spend: Option<Rc<Block>>,
    /// The height of the public chain, as far as a selfish miner knows it.
    pub(super) public: u32,
    /// The height at which it last published a chain that was only as long as the public one.
    pub(super) race: Option<u32>,
    /// How many blocks it has made.
    made: u32,
    /// How many times it has drawn.
    drawn: u64,
    /// When its timer for the current draw expires; `None` if the timer only makes it draw again.
    due: Option<Tick>,
    /// In a recorded run: each change of its chain or its tip, and the blocks that it mined in secret.
    pub(super) tips: Vec<Tip>,
    pub(super) secret_blocks: Vec<BlockId>,
}

impl Miner {
    /// The part of `me` at the start.
    pub(crate) fn new(scenario: &Scenario, lottery: &Rc<SharedLottery>, me: NodeId) -> Self {
        let byzantine_policy = match scenario.strategy {
            Strategy::Silent => Policy::Silent,
            Strategy::Withhold => Policy::Withhold,
            Strategy::Private => Policy::Private,
            Strategy::Selfish => Policy::Selfish,
            _ => Policy::Publish,
        };
        let mut miner = Self {
            me,
            policy: Policy::Publish,
            byzantine_policy,
            chain: Chain::new(),
            merchant: Merchant::new(&lottery.config, me),
            lottery: Rc::clone(lottery),
            picked: GENESIS,
            private: Vec::new(),
            base: GENESIS,
            double_spend: None,
            public: 0,
            race: None,
            made: 0,
            drawn: 0,
            due: None,
            tips: Vec::new(),
            secret_blocks: Vec::new(),
        };
        miner.choose_policy(0, !scenario.is_honest(me));
        miner
    }

    /// Takes the policy of an honest or a Byzantine miner, and gives up its private chain. A new one
    /// begins at its head.
    fn choose_policy(&mut self, now: Tick, byzantine: bool) {
        self.policy = match byzantine {
            false => Policy::Publish,
            true if self.lottery.pool.borrow().is_relay(self.me) => Policy::Relay,
            true => self.byzantine_policy,
        };
        self.private.clear();
        self.double_spend = None;
        self.race = None;
        self.base = self.chain.head();
        self.record_tip(now);
    }

    fn keeps_secrets(&self) -> bool {
        !matches!(self.policy, Policy::Publish | Policy::Relay)
    }

    /// Adds an entry to `tips` if its chain, its tip or its role in a pool has changed.
    fn record_tip(&mut self, tick: Tick) {
        if !self.lottery.is_recorded {
            return;
        }
        let head = self.chain.head();
        let old_head = self.tips.last().map_or(GENESIS, |last| last.head);
        let replaced = self.chain.reorg_depth(old_head);
        let new = Tip {
            tick,
            node: self.me,
            head,
            mines_on: self.tip(),
            is_relay: self.policy == Policy::Relay,
            replaced,
        };
        if self.tips.last().is_none_or(|last| new.differs_from(last)) {
            self.tips.push(new);
        }
    }

    /// Its chain.
    pub(crate) fn chain(&self) -> &Chain {
        &self.chain
    }

    /// What it knows about final and shipped payments.
    pub(crate) fn merchant(&self) -> &Merchant {
        &self.merchant
    }

    /// What it does with its blocks now.
    pub(super) fn policy(&self) -> Policy {
        self.policy
    }

    /// Its weight in the lottery.
    pub(super) fn power(&self) -> u64 {
        self.lottery.pool.borrow().power[self.me as usize]
    }

    /// The height of the last block that it has not published yet; 0 if there is none.
    pub(super) fn private_height(&self) -> u32 {
        self.private.last().map_or(0, |block| block.height)
    }

    /// The block with its double spend, if it has published that and still builds on it.
    pub(super) fn double_spend(&self) -> Option<&Block> {
        self.double_spend.as_deref()
    }

    /// Sets its timer for its next win, or for an earlier change of the pool.
    fn wait(&mut self, cx: &mut Context<GossipMessage>) {
        let redraw = self.lottery.pool.borrow().next_redraw(cx.now, self.me);
        self.due = self.draw(cx).filter(|&due| redraw.is_none_or(|redraw| due <= redraw));
        if let Some(tick) = self.due.or(redraw) {
            cx.wake_in(tick - cx.now, WIN);
        }
        self.record_tip(cx.now);
    }

    /// The tick of its next win, or of the next slot. `None` if it has no power.
    fn draw(&mut self, cx: &Context<GossipMessage>) -> Option<Tick> {
        let power = self.power();
        if power == 0 {
            return None;
        }
        let mut draws = cx.draws(LOTTERY_DRAWS, &[u64::from(self.me), self.drawn]);
        self.drawn += 1;
        self.picked = self.chain.head();
        let waits = match self.lottery.config.mining {
            Mining::Normal => winners::normal(&self.lottery.config, power, &mut draws),
            Mining::Slots => {
                self.lottery.config.block_time - cx.now % self.lottery.config.block_time
            }
            Mining::Exponential => winners::exponential(
                self.lottery.config.block_time,
                power,
                self.lottery.total,
                &mut draws,
            ),
        };
        Some(cx.now + waits)
    }

    /// Whether the run has to end, because it has drawn too often or has no id for a further block.
    pub(super) fn is_exhausted(&self) -> bool {
        self.drawn * self.lottery.config.power.len() as u64 > DRAWS_MAX || self.made >= NTH_MAX
    }

    /// Whether it wins now. A timer that is late has expired while the node was crashed.
    fn wins(&self, cx: &Context<GossipMessage>) -> bool {
        if self.due.is_none_or(|due| cx.now > due) {
            return false;
        }
        self.lottery.config.mining != Mining::Slots || {
            let slot = cx.now / self.lottery.config.block_time;
            let seed = cx.draw(LOTTERY_DRAWS, &[]);
            let pool = self.lottery.pool.borrow();
            winners::winners(seed, slot, &pool.power, self.lottery.config.winners)
                .contains(&self.me)
        }
    }

    /// The block on top of which it puts its next one.
    fn tip(&self) -> BlockId {
        match self.policy {
            Policy::Private => self.private.last().map_or(self.base, |block| block.id),
            _ if self.lottery.config.mining == Mining::Normal && self.power() > 0 => self.picked,
            _ => self.chain.head(),
        }
    }

    /// The payments that it keeps and that are not in the chain up to `parent`.
    fn open_payments(&self, store: &Store, parent: BlockId) -> Vec<Payment> {
        if self.policy == Policy::Private {
            let included = |payment: &Payment| {
                let mut earlier = self.private.iter().flat_map(|block| &block.payments);
                earlier.any(|other| other.id == payment.id)
            };
            let stored =
                store.ids().iter().filter_map(|&id| store.get(id)).map(|stored| stored.payment);
            return other_versions(
                &stored.filter(|payment| !included(payment)).collect::<Vec<_>>(),
            );
        }
        let elsewhere = parent != self.chain.head();
        let before = |payment: &Payment| {
            let mut earlier = self.chain.ancestors(parent).flat_map(|block| &block.payments);
            earlier.any(|other| other.id == payment.id)
        };
        let stored =
            store.ids().iter().filter_map(|&id| store.get(id)).map(|stored| stored.payment);
        let included =
            |payment: &Payment| if elsewhere { before(payment) } else { self.chain.has(payment) };
        stored.filter(|payment| !included(payment)).take(PAYMENTS_PER_BLOCK_MAX).collect()
    }

    fn make(
        &mut self,
        parent: BlockId,
        payments: Vec<Payment>,
        cx: &mut Context<GossipMessage>,
    ) -> Rc<Block> {
        self.made += 1;
        let own = self.private.last().filter(|block| block.id == parent).map(|block| block.height);
        let height = own.unwrap_or_else(|| self.chain.height_of(parent)) + 1;
        let id = number(self.me, self.made);
        let block = Rc::new(Block { id, parent, height, payments });
        cx.report(NodeEvent::new(ledger::MINE).about(id).value(NOTHING).round(height));
        cx.attach(block.clone());
        if self.lottery.is_recorded && self.keeps_secrets() {
            self.secret_blocks.push(id);
        }
        block
    }

    /// Adds a block to the chain and reports what changes.
    fn add(&mut self, block: &Rc<Block>, cx: &mut Context<GossipMessage>) {
        let old_head = self.chain.head();
        if let Added::Grown(Some(depth)) = self.add_or_follow(block, cx) {
            let kind = if depth > 0 { ledger::REORGANISE } else { ledger::HEAD };
            let number = if depth > 0 { depth } else { self.chain.height() };
            cx.report(NodeEvent::new(kind).about(self.chain.head()).round(number));
            self.merchant.check(&self.chain, old_head, cx);
            if self.double_spend.take_if(|block| !self.chain.is_on_main_chain(block)).is_some() {
                self.resume_attack(old_head);
            }
        }
    }

    /// The chain that it has published is overtaken. It goes on with that branch, which ends in
    /// `last`, and will publish all of it again.
    fn resume_attack(&mut self, last: BlockId) {
        let branch =
            self.chain.ancestors(last).take_while(|block| !self.chain.is_on_main_chain(block));
        self.private = branch.cloned().collect();
        self.private.reverse();
        self.policy = Policy::Private;
    }

    /// The blocks of the private chain that it publishes now: all, if the chain is longer than the
    /// public one and the merchant has shipped.
    fn release(&mut self) -> Vec<Rc<Block>> {
        if self.policy == Policy::Selfish {
            return self.release_selfish();
        }
        if self.policy != Policy::Private {
            return Vec::new();
        }
        let private = self.private_height();
        let public = self.chain.height();
        let paid = self.chain.included_payments().map(|(_, _, height)| height).min();
        let shipped =
            paid.is_some_and(|height| public + 1 >= height + self.lottery.config.confirmations);
        if !shipped || private <= public {
            return Vec::new();
        }
        self.policy = Policy::Publish;
        std::mem::take(&mut self.private)
    }
}

/// A node of gossip that may take part in a lottery.
pub(crate) type PaymentNode = crate::gossip::GossipNode<Miner>;

impl PaymentNode {
    /// The time that a node had to wait is over. If it wins, it makes a block.
    pub(crate) fn finish_mining(&mut self, cx: &mut Context<GossipMessage>) {
        let Some(mut miner) = self.miner.take() else { return };
        if miner.policy == Policy::Relay {
            // The member that has mined for it may have left the pool.
            miner.choose_policy(cx.now, true);
        } else if miner.wins(cx) {
            let parent = miner.tip();
            let payments = miner.open_payments(self.store(), parent);
            let block = miner.make(parent, payments, cx);
            match miner.policy {
                Policy::Private => miner.private.push(block),
                Policy::Withhold => {
                    miner.add(&block, cx);
                }
                Policy::Selfish => {
                    miner.add(&block, cx);
                    miner.private.push(block);
                }
                Policy::Publish | Policy::Silent | Policy::Relay => {
                    miner.add(&block, cx);
                    let receivers = self.block_receivers(None, cx);
                    self.send_block(&receivers, &block, cx);
                }
            }
            self.release_blocks(&mut miner, cx);
        }
        miner.wait(cx);
        self.miner = Some(miner);
    }

    /// Adds a block to the chain, sends it on, and asks for its ancestors if they are missing.
    /// Most blocks are known already; then only a private chain may react.
    pub(crate) fn receive_block(
        &mut self,
        from: NodeId,
        block: &Rc<Block>,
        hop: Round,
        ttl: u32,
        cx: &mut Context<GossipMessage>,
    ) {
        let Some(miner) = &self.miner else { return };
        let attached = miner.chain.block(block.id).is_some();
        let new = !miner.chain.has_seen(block.id);
        let onward = match self.gossip().service {
            Service::Direct => false,
            Service::Flood => new,
            _ => ttl > 0,
        };
        if attached && !onward && miner.policy != Policy::Private {
            return;
        }
        let Some(mut miner) = self.miner.take() else { return };
        miner.public = miner.public.max(block.height);
        if new {
            miner.add(block, cx);
        }
        if miner.chain.lacks_parent(block) {
            let request = Content::BlockRequest(block.parent, miner.chain.locator());
            self.send(&[from], 1, &request, cx);
        }
        if onward {
            let receivers = self.block_receivers(Some(from), cx);
            let content = Content::Block(Rc::clone(block), ttl.saturating_sub(1));
            self.send(&receivers, hop.saturating_add(1), &content, cx);
        }
        self.release_blocks(&mut miner, cx);
        miner.record_tip(cx.now);
        self.miner = Some(miner);
    }

    /// Adds the blocks that it has asked for, the newest first. If it changes to another chain, it
    /// passes the last block on, because its neighbours may have missed the same blocks.
    fn catch_up(&mut self, from: NodeId, blocks: &[Rc<Block>], cx: &mut Context<GossipMessage>) {
        let Some(mut miner) = self.miner.take() else { return };
        let old_head = miner.chain.head();
        for block in blocks {
            miner.add(block, cx);
        }
        if let Some(head) = miner.chain.block(miner.chain.head())
            && head.id != old_head
            && self.gossip().service != Service::Direct
        {
            let receivers = self.block_receivers(Some(from), cx);
            self.send(&receivers, 1, &Content::Block(Rc::clone(head), 0), cx);
        }
        self.release_blocks(&mut miner, cx);
        miner.record_tip(cx.now);
        self.miner = Some(miner);
    }

    /// The nodes to which it sends a block.
    fn block_receivers(&self, from: Option<NodeId>, cx: &Context<GossipMessage>) -> Vec<NodeId> {
        match self.gossip().service {
            Service::Direct | Service::Flood => self.all_links(from),
            _ => self.some_links(self.gossip().fanout, from, cx),
        }
    }

    fn send_block(&mut self, to: &[NodeId], block: &Rc<Block>, cx: &mut Context<GossipMessage>) {
        self.send(to, 1, &Content::Block(Rc::clone(block), self.gossip().ttl), cx);
    }

    fn release_blocks(&mut self, miner: &mut Miner, cx: &mut Context<GossipMessage>) {
        let is_private = miner.policy == Policy::Private;
        let blocks = miner.release();
        for block in &blocks {
            miner.add(block, cx);
            let receivers = self.all_links(None);
            self.send_block(&receivers, block, cx);
        }
        if is_private {
            let spends = |block: &Rc<Block>| {
                !block.payments.is_empty() && miner.chain.is_on_main_chain(block)
            };
            miner.double_spend = blocks.into_iter().find(spends);
        }
    }
}

/// The other version of each payment.
fn other_versions(payments: &[Payment]) -> Vec<Payment> {
    let other =
        |payment: &Payment| Payment { version: Value(1 - payment.version.0.min(1)), ..*payment };
    payments.iter().map(other).collect()
}

/// What all nodes of a lottery share.
#[derive(Debug)]
pub(crate) struct SharedLottery {
    pub(super) config: LotteryConfig,
    pub(super) pool: RefCell<Pool>,
    /// The power of all miners together.
    pub(super) total: u64,
    /// Whether the miners keep the facts of [`super::trace_tables`].
    is_recorded: bool,
}

impl SharedLottery {
    /// The lottery of a scenario.
    pub(crate) fn new(scenario: &Scenario, config: &LotteryConfig, record: Record) -> Rc<Self> {
        Rc::new(Self {
            config: config.clone(),
            pool: Pool::new(scenario, config).into(),
            total: config.power.iter().sum(),
            is_recorded: record == Record::Everything,
        })
    }
}

impl BlockProducer for Miner {
    /// Begins. A private chain has one block from the start.
    fn start(&mut self, cx: &mut Context<GossipMessage>) {
        // The schedule may have changed the pool before the start.
        self.choose_policy(cx.now, self.policy != Policy::Publish);
        if self.policy == Policy::Private {
            let block = self.make(self.base, Vec::new(), cx);
            self.private.push(block);
        }
        self.wait(cx);
    }

    fn set_byzantine(&mut self, now: Tick, byzantine: bool) {
        self.lottery.pool.borrow_mut().set_member(now, self.me, byzantine);
        self.choose_policy(now, byzantine);
    }

    /// Answers a block request with `id` and its ancestors, stopping before a block in `locator`.
    /// The answer is empty if `id` is in the private chain.
    fn missing(&self, id: BlockId, locator: &[BlockId]) -> Rc<[Rc<Block>]> {
        if self.private.iter().any(|block| block.id == id) {
            return Rc::default();
        }
        self.chain.ancestors(id).take_while(|block| !locator.contains(&block.id)).cloned().collect()
    }

    fn height(&self) -> u32 {
        self.chain.height()
    }

    fn wake(node: &mut PaymentNode, cx: &mut Context<GossipMessage>) {
        node.finish_mining(cx);
    }

    fn receive(
        node: &mut PaymentNode,
        from: NodeId,
        block: &Rc<Block>,
        hop: Round,
        ttl: u32,
        cx: &mut Context<GossipMessage>,
    ) {
        node.receive_block(from, block, hop, ttl, cx);
    }

    fn receive_missing(
        node: &mut PaymentNode,
        from: NodeId,
        blocks: &[Rc<Block>],
        cx: &mut Context<GossipMessage>,
    ) {
        node.catch_up(from, blocks, cx);
    }
}
