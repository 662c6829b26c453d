//! What "Attacks on the lottery" in `docs/scenarios/lottery.md` says about each strategy and about
//! the merchant, as invariants of the trace.

use bivouac::gossip::ledger::{self, Block, BlockId, GENESIS_BLOCK, PaymentId};
use bivouac::trace::EventKind;
use bivouac::{NodeId, Run, Tick, Value, Verdict};
use std::collections::{BTreeMap, BTreeSet};

use super::random_scenarios::{Generator, SCENARIOS};
use crate::support::level;
use crate::support::scenarios::{choices, finish, with};

const A: Value = Value(0);
const B: Value = Value(1);

#[derive(Clone, Copy, Debug)]
struct Event {
    tick: Tick,
    kind: EventKind,
    node: NodeId,
    subject: u32,
}

impl Event {
    fn is_new_head(self) -> bool {
        self.kind == ledger::HEAD || self.kind == ledger::REORGANISE
    }
}

/// The record of a finished lottery.
struct Lottery {
    text: String,
    run: Run,
    events: Vec<Event>,
    blocks: BTreeMap<BlockId, Block>,
    merchant: NodeId,
}

impl Lottery {
    fn new(text: String) -> Self {
        let run = finish(&text);
        let columns = run.trace().events();
        let event = |row| Event {
            tick: columns.time.at(row),
            kind: EventKind(columns.kind[row]),
            node: columns.node[row],
            subject: columns.subject_id[row],
        };
        let events = (0..columns.kind.len()).map(event).collect();
        let blocks = ledger::blocks_in_trace(run.trace())
            .iter()
            .map(|&(_, it)| (it.id, it.clone()))
            .collect();
        let merchant = run.scenario().correct_nodes().next().expect("an honest miner");
        Self { text, run, events, blocks, merchant }
    }

    /// A lottery with one or two attackers, who are linked to others and never crash.
    fn attacked(strategy: &str, seed: u64) -> Self {
        let mut generator = Generator::new("lottery", seed);
        let text = generator.scenario();
        let Generator { mut pick, n, .. } = generator;
        let count = pick.between(1, 2);
        let settings = format!(
            "strategy={strategy}&faulty={}&client=honest&payments={}&graph={}&{}",
            pick.ids(n, count),
            pick.between(1, 3),
            pick.one_of(&["complete", "ring", "grid"]),
            pick.one_of(&["loss=0", "loss=0.2", "schedule=isolate-1-at-0ms,heal-at-400ms"]),
        );
        Self::new(with(&text, &settings))
    }

    /// The faulty miner with the lowest id.
    fn attacker(&self) -> NodeId {
        self.run.scenario().faulty[0]
    }

    fn of(&self, node: NodeId, kind: EventKind) -> impl Iterator<Item = &Event> {
        self.events.iter().filter(move |it| it.node == node && it.kind == kind)
    }

    /// The tick at which `node` first sends the block or payment `subject`.
    fn first_sent(&self, node: NodeId, subject: u32) -> Option<Tick> {
        self.of(node, EventKind::SEND).find(|it| it.subject == subject).map(|it| it.tick)
    }

    /// The block `head` and its ancestors, newest first.
    fn chain(&self, head: BlockId) -> impl Iterator<Item = &Block> {
        std::iter::successors(self.blocks.get(&head), |block| self.blocks.get(&block.parent))
    }

    fn height(&self, head: BlockId) -> usize {
        self.chain(head).count()
    }

    /// The payments of which the chain up to `head` has `version`, with at least `confirmations`.
    fn payments(&self, head: BlockId, version: Value, confirmations: usize) -> BTreeSet<PaymentId> {
        let all = self.chain(head).skip(confirmations - 1).flat_map(|block| &block.payments);
        all.filter(|it| it.version == version).map(|it| it.id).collect()
    }
}

/// Returns whether the merchant has confirmed a payment to somebody else without being cheated.
fn check_merchant(lottery: &Lottery) -> bool {
    let Lottery { text, run, merchant, .. } = lottery;
    let confirmations = run.scenario().settings.int("confirmations").expect("a default") as usize;
    let mut due = BTreeMap::new();
    let mut is_cheated = false;
    let mut confirms_b = false;
    for head in lottery.events.iter().filter(|it| it.node == *merchant && it.is_new_head()) {
        for payment in lottery.payments(head.subject, A, confirmations) {
            due.entry(payment).or_insert((*merchant, head.tick));
        }
        is_cheated |= lottery.payments(head.subject, B, 1).iter().any(|it| due.contains_key(it));
        confirms_b |= !lottery.payments(head.subject, B, confirmations).is_empty();
    }
    let shipments = lottery.events.iter().filter(|it| it.kind == ledger::SHIP);
    let mut shipments: Vec<_> = shipments.map(|it| (it.subject, (it.node, it.tick))).collect();
    shipments.sort_unstable();
    assert_eq!(shipments, Vec::from_iter(due), "{text}");
    if run.faults().is_correct(*merchant) {
        let is_violated = run.report().verdict["no_double_spend"] == Verdict::Violated;
        assert_eq!(is_violated, is_cheated, "{text}");
    }
    confirms_b && !is_cheated
}

#[test]
fn the_merchant_ships_exactly_when_version_a_is_confirmed() {
    let mut unsold = 0;
    for seed in level::seeds(SCENARIOS) {
        let mut generator = Generator::new("lottery", seed);
        let text = with(&generator.scenario(), &format!("payments=3&{}", generator.schedule(30)));
        unsold += u32::from(check_merchant(&Lottery::new(text)));
    }
    assert!(unsold > level::choose(0, 10, 10), "{unsold} runs confirm version B");
}

/// What the guide lets the double spender know and do, replayed from the events.
#[derive(Default)]
struct DoubleSpender {
    heads: BTreeMap<NodeId, BlockId>,
    payments: BTreeSet<PaymentId>,
    /// The merchant's height at the shipment for each payment.
    shipments: BTreeMap<PaymentId, usize>,
    /// The tip of the secret chain, or `None` while the published double spend stands.
    secret_tip: Option<BlockId>,
    unpublished: BTreeSet<BlockId>,
    /// The payments that the latest publication has replaced.
    replaced: BTreeSet<PaymentId>,
    publications: u32,
}

impl DoubleSpender {
    fn height_of(&self, lottery: &Lottery, node: NodeId) -> usize {
        self.heads.get(&node).map_or(0, |&head| lottery.height(head))
    }

    /// The payments for which the secret chain must be published now.
    fn due(&self, lottery: &Lottery) -> BTreeSet<PaymentId> {
        let Some(tip) = self.secret_tip else { return BTreeSet::new() };
        let public = self.height_of(lottery, lottery.attacker());
        let is_exceeded = |&height: &usize| lottery.height(tip) > public.max(height);
        let payments = lottery.payments(tip, B, 1).into_iter();
        payments.filter(|it| self.shipments.get(it).is_some_and(is_exceeded)).collect()
    }

    fn mine(&mut self, lottery: &Lottery, block: &Block) {
        let text = &lottery.text;
        assert!(block.payments.iter().all(|it| it.version == B), "it mines version A: {text}");
        let included = &lottery.payments(block.id, A, 1) | &lottery.payments(block.id, B, 1);
        assert_eq!(included, self.payments, "it omits a payment: {text}");
        if let Some(tip) = self.secret_tip {
            assert_eq!(block.parent, tip, "it leaves its secret chain: {text}");
            self.secret_tip = Some(block.id);
            self.unpublished.insert(block.id);
        }
    }

    fn publish(&mut self, lottery: &Lottery, tick: Tick) {
        self.replaced = self.due(lottery);
        assert!(!self.replaced.is_empty(), "it publishes early, at {tick}: {}", lottery.text);
        for block in std::mem::take(&mut self.unpublished) {
            let sent = lottery.first_sent(lottery.attacker(), block);
            assert_eq!(sent, Some(tick), "it keeps a block: {}", lottery.text);
        }
        self.secret_tip = None;
        self.publications += 1;
    }

    fn replay(&mut self, lottery: &Lottery, event: Event) {
        let is_own = event.node == lottery.attacker();
        if self.unpublished.contains(&event.subject) {
            self.publish(lottery, event.tick);
        }
        if event.kind == ledger::PRODUCE {
            self.payments.insert(event.subject);
        } else if event.kind == ledger::SHIP {
            self.shipments.insert(event.subject, self.height_of(lottery, event.node));
        } else if event.kind == ledger::MINE && is_own {
            self.mine(lottery, &lottery.blocks[&event.subject]);
        } else if event.is_new_head() {
            let old = self.heads.insert(event.node, event.subject);
            let stands = |head| !lottery.payments(head, B, 1).is_disjoint(&self.replaced);
            if is_own && old.is_some_and(stands) && !stands(event.subject) {
                self.secret_tip = self.secret_tip.or(old);
            }
        }
    }
}

/// Returns how often the double spender has published a secret chain.
fn check_double_spender(lottery: &Lottery) -> u32 {
    let text = &lottery.text;
    let pre_mined = lottery.of(lottery.attacker(), ledger::MINE).filter(|it| it.tick == 0);
    let head_start = lottery.run.scenario().settings.int("head_start");
    assert_eq!(Some(pre_mined.count() as u64), head_start, "{text}");
    let mut model = DoubleSpender { secret_tip: Some(GENESIS_BLOCK), ..DoubleSpender::default() };
    for events in lottery.events.chunk_by(|one, two| one.tick == two.tick) {
        assert!(model.due(lottery).is_empty(), "it still waits at {}: {text}", events[0].tick);
        for &event in events {
            model.replay(lottery, event);
        }
    }
    model.publications
}

/// Once it has received a block of some height, a selfish miner keeps no block of its own chain
/// secret up to that height. It publishes a block at once only to win a race.
fn check_selfish_miner(lottery: &Lottery) {
    let text = &lottery.text;
    let attacker = lottery.attacker();
    let mut own = BTreeSet::new();
    let mut public = 0;
    let mut head = GENESIS_BLOCK;
    for event in lottery.events.iter().filter(|it| it.node == attacker) {
        let height = lottery.height(event.subject);
        let is_sent =
            |block| lottery.first_sent(attacker, block).is_some_and(|it| it <= event.tick);
        if event.kind == ledger::MINE {
            own.insert(event.subject);
            assert!(!is_sent(event.subject) || height <= public + 1, "{event:?}: {text}");
            assert!(!is_sent(event.subject) || public > 0, "{event:?}: {text}");
        } else if event.is_new_head() {
            head = event.subject;
        } else if event.kind == EventKind::ARRIVE && !own.contains(&event.subject) {
            public = public.max(height);
            let rival = lottery.chain(head).find(|it| it.height as usize == height);
            assert!(
                rival.is_none_or(|it| !own.contains(&it.id) || is_sent(it.id)),
                "{event:?}: {text}"
            );
        }
    }
}

/// With flooding, `node` passes on each payment that it stores, and each block that it adopts.
fn check_relaying(lottery: &Lottery, node: NodeId) {
    let scenario = lottery.run.scenario();
    let miners = scenario.neighbours()[node as usize].iter().filter(|&&it| it < scenario.n).count();
    if scenario.settings.choice("gossip") != Some("flood") || miners < 2 {
        return;
    }
    for event in lottery.of(node, ledger::STORE).chain(lottery.of(node, ledger::HEAD)) {
        let is_own = lottery.of(node, ledger::MINE).any(|it| it.subject == event.subject);
        assert!(is_own || lottery.first_sent(node, event.subject).is_some(), "{}", lottery.text);
    }
}

#[test]
fn each_attacker_does_what_the_guide_says_about_its_strategy() {
    let mut resumed = 0;
    for &strategy in choices("lottery", "strategy") {
        for seed in level::seeds(SCENARIOS) {
            let lottery = Lottery::attacked(strategy, seed);
            let text = &lottery.text;
            let attacker = lottery.attacker();
            let mut mined = lottery.of(attacker, ledger::MINE);
            let sent = |block: &Event| lottery.first_sent(attacker, block.subject);
            match strategy {
                "honest" => assert!(mined.all(|it| sent(it) == Some(it.tick)), "{text}"),
                "silent" => assert_eq!(lottery.of(attacker, EventKind::SEND).count(), 0, "{text}"),
                "withhold" => assert!(mined.all(|it| sent(it).is_none()), "{text}"),
                "private" => resumed += u32::from(check_double_spender(&lottery) > 1),
                "selfish" => check_selfish_miner(&lottery),
                _ => panic!("state here what the guide says about the strategy {strategy}"),
            }
            for &node in lottery.run.scenario().faulty.iter().filter(|_| strategy != "silent") {
                check_relaying(&lottery, node);
                let is_relay = node != attacker && matches!(strategy, "private" | "selfish");
                assert!(!is_relay || lottery.of(node, ledger::MINE).count() == 0, "{text}");
            }
        }
    }
    assert!(resumed > 0, "no double spender was overtaken and published again");
}

#[test]
fn a_double_spender_that_leads_from_the_start_publishes_only_after_the_shipment() {
    for graph in ["complete", "ring"] {
        let keys = "alg=lottery&n=8&t=1&strategy=private&power=0.4&confirmations=2";
        let lottery = Lottery::new(format!("{keys}&graph={graph}"));
        check_merchant(&lottery);
        assert_eq!(check_double_spender(&lottery), 1, "{graph}");
        assert_eq!(lottery.run.report().verdict["no_double_spend"], Verdict::Violated, "{graph}");
    }
}
