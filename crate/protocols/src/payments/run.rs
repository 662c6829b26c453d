//! A run of gossip, and of what follows it on the same network and clock: a vote for each contested
//! payment, or one lottery for all.
//!
//! When gossip is over, all peers are online and no message gets lost any more.

use super::config::{PaymentsConfig, Then};
use super::{properties, report};
use crate::gossip::{self};
use crate::ledger::{self, ItemId};
use crate::lottery::{LotteryConfig, Miner, Peer, SharedLottery};
use crate::protocol::monitor::Judgement;
use crate::protocol::report::Output;
use crate::protocol::scenario::AdversaryConfig;
use crate::protocol::{
    ContestedPayment, ContestedPayments, Decision, PaymentVotes, ProtocolReport, ProtocolRun,
    Scenario,
};
use bivouac_sim::adversary::Script;
use bivouac_sim::engine::{Engine, Nodes, World};
use bivouac_sim::omissions::Omissions;
use bivouac_sim::trace::{NONE, Record, Trace};
use bivouac_sim::{Round, TAMPERED};

/// A run of gossip, and of what follows it.
pub(crate) struct NetworkRun {
    scenario: Scenario,
    stage: Stage,
    /// What gossip left, when it is over.
    left: Option<AfterGossip>,
}

enum Stage {
    Gossip(Box<Engine<Nodes<Peer>>>),
    Votes(Box<Engine>, &'static dyn PaymentVotes),
    Lottery(Box<Engine<Nodes<Peer>>>),
    /// Between two stages.
    Nothing,
}

/// What gossip left.
pub(super) struct AfterGossip {
    /// The scenario of what follows.
    scenario: Scenario,
    /// The peers and clients.
    peers: Vec<Peer>,
    /// The payments that are contested.
    pub(super) contested: Vec<ContestedPayment>,
    /// How many messages gossip took.
    pub(super) messages: u32,
}

/// A scenario of gossip as what follows it sees it: with its protocol and with its strategy of the
/// faulty.
pub(super) fn following_scenario(scenario: &Scenario) -> Scenario {
    let config: &PaymentsConfig = scenario.config();
    let mut following = scenario.clone();
    following.adversary_config =
        AdversaryConfig { strategy: config.then_strategy, script: Script::new() };
    if let Some(Then::Votes(protocol, config)) = &config.then {
        (following.protocol, following.config) = (*protocol, config.clone());
    }
    following
}

impl NetworkRun {
    /// The run of a scenario, its first messages in the queue.
    pub(crate) fn new(scenario: &Scenario, record: Record) -> Self {
        let config: &PaymentsConfig = scenario.config();
        let lottery = config.lottery.as_ref().map(|lottery| SharedLottery::new(scenario, lottery));
        let miner = |me| Some(Miner::new(scenario, lottery.as_ref()?, me));
        let peers = gossip::peers(scenario, &config.gossip, miner);
        let mut engine = scenario.engine(scenario.instance(), peers, record);
        Engine::end_at(&mut *engine, config.gossip.until);
        if config.lottery.is_some() {
            Engine::end_when_all_decided(&mut *engine, scenario.n);
        }
        Self { scenario: scenario.clone(), stage: Stage::Gossip(engine), left: None }
    }

    fn engine_mut(&mut self) -> &mut Engine {
        match &mut self.stage {
            Stage::Gossip(engine) | Stage::Lottery(engine) => &mut **engine,
            Stage::Votes(engine, _) => engine,
            Stage::Nothing => unreachable!("the next stage begins when one is over"),
        }
    }

    /// The peers and clients, as they are now, or as gossip left them if votes follow.
    pub(super) fn peers(&self) -> &[Peer] {
        match (&self.stage, &self.left) {
            (Stage::Gossip(engine) | Stage::Lottery(engine), _) => engine.nodes(),
            (_, Some(left)) => &left.peers,
            _ => &[],
        }
    }

    /// What gossip left, if something follows it and it is over.
    pub(super) fn left(&self) -> Option<&AfterGossip> {
        self.left.as_ref()
    }

    /// The lottery that is held now, if there is one.
    pub(super) fn lottery(&self) -> Option<&LotteryConfig> {
        let config: &PaymentsConfig = self.scenario.config();
        let held = config.lottery.is_some() || matches!(self.stage, Stage::Lottery(_));
        config.any_lottery().filter(|_| held)
    }

    /// What each peer decides about the contested payment at `index`.
    pub(super) fn decisions(&self, index: usize) -> Vec<Decision> {
        let Some(left) = &self.left else { return Vec::new() };
        let contested = ContestedPayments { scenario: &left.scenario, payments: &left.contested };
        match &self.stage {
            Stage::Votes(engine, votes) => votes.decisions(engine, &contested, index),
            _ => self.decisions_in_chains(left.contested[index].id),
        }
    }

    /// What a reader's program printed, if one follows gossip.
    pub(super) fn output(&self) -> Option<Output> {
        let Stage::Votes(engine, votes) = &self.stage else { return None };
        votes.output(engine)
    }

    /// The version of a payment in each peer's chain, if it is final there.
    pub(super) fn decisions_in_chains(&self, id: ItemId) -> Vec<Decision> {
        let confirm = self.lottery().map_or(1, |lottery| lottery.confirm);
        let version = |peer: &Peer| {
            let chain = peer.miner().map(Miner::chain)?;
            chain.version(id, confirm).map(|version| (version, chain.height() as Round))
        };
        self.peers().iter().take(self.scenario.n as usize).map(version).collect()
    }

    /// How many messages it took to decide about the contested payment at `index`.
    pub(super) fn messages(&self, index: usize) -> u32 {
        let trace = self.engine().trace();
        match (&self.stage, &self.left) {
            (Stage::Votes(_, votes), _) => {
                let instances = votes.instances(self.scenario.n);
                let tallies = trace.tallies().iter().skip(1 + index * instances).take(instances);
                tallies.map(|tally| tally.sent).sum()
            }
            (_, left) => trace.sent() - left.as_ref().map_or(0, |left| left.messages),
        }
    }

    /// Begins what follows gossip. Returns whether there is nothing to decide.
    fn follow(&mut self, then: &Then) -> bool {
        let Stage::Gossip(engine) = std::mem::replace(&mut self.stage, Stage::Nothing) else {
            unreachable!("only gossip is followed by another stage")
        };
        let (mut world, peers) = engine.into_parts();
        self.scenario = self.scenario.with_faulty(&world.faults.permanently_faulty());
        let mut scenario = following_scenario(&self.scenario);
        let contested = contested(&self.scenario, &peers, &world.trace);
        let messages = world.trace.sent();
        world.faults.omissions = Omissions::default();
        world.trace.add_event(world.now, ledger::PHASE, NONE);
        let nothing = contested.is_empty();
        self.stage = match then {
            Then::Votes(protocol, _) => {
                let votes = protocol.payment_votes().expect("the parameters allow no other");
                let contested = ContestedPayments { scenario: &scenario, payments: &contested };
                Stage::Votes(votes.start(&contested, world), votes)
            }
            Then::Lottery(lottery) => {
                scenario.faulty = world.faults.byzantine();
                Stage::Lottery(hold_lottery(&scenario, lottery, &peers, &contested, world))
            }
        };
        self.left = Some(AfterGossip { scenario, peers, contested, messages });
        nothing
    }
}

/// Begins a lottery among the peers of gossip. It ends when all contested payments are final.
fn hold_lottery(
    scenario: &Scenario,
    lottery: &LotteryConfig,
    peers: &[Peer],
    contested: &[ContestedPayment],
    world: World,
) -> Box<Engine<Nodes<Peer>>> {
    let wanted: Vec<ItemId> = contested.iter().map(|payment| payment.id).collect();
    let lottery = SharedLottery::new(scenario, lottery);
    let miner = |me| Box::new(Miner::new(scenario, &lottery, me).until_final(&wanted));
    let nodes = peers
        .iter()
        .zip(0..)
        .map(|(peer, me)| peer.clone().with_miner((me < scenario.n).then(|| miner(me))));
    let instances = vec![scenario.instance()];
    let mut engine = Engine::several(world, instances, vec![nodes.collect()]);
    Engine::end_when_all_decided(&mut *engine, scenario.n);
    engine
}

impl ProtocolRun for NetworkRun {
    fn engine(&self) -> &Engine {
        match &self.stage {
            Stage::Gossip(engine) | Stage::Lottery(engine) => &**engine,
            Stage::Votes(engine, _) => engine,
            Stage::Nothing => unreachable!("the next stage begins when one is over"),
        }
    }

    fn advance(&mut self, budget: u32) -> bool {
        let over = self.engine_mut().advance(budget);
        if !over || !matches!(self.stage, Stage::Gossip(_)) {
            return over;
        }
        let then = self.scenario.config::<PaymentsConfig>().then.clone();
        then.is_none_or(|then| self.follow(&then))
    }

    fn judge(&self, scenario: &Scenario) -> Judgement {
        properties::judge(scenario, self)
    }

    fn report(&self, scenario: &Scenario) -> ProtocolReport {
        report::report(scenario, self)
    }
}

/// The payments of which loyal peers hold different versions, or not all of them hold one. A
/// version that a faulty peer changed is none.
pub(super) fn contested(
    scenario: &Scenario,
    peers: &[Peer],
    trace: &Trace,
) -> Vec<ContestedPayment> {
    let held = |peer: &Peer, id: ItemId| {
        let version = peer.store().get(id).map(|stored| stored.payment.version);
        version.filter(|&version| version != TAMPERED)
    };
    let n = scenario.n as usize;
    let all = ledger::items(trace).into_iter().map(|item| ContestedPayment {
        id: item.a.id,
        held: peers[..n].iter().map(|peer| held(peer, item.a.id)).collect(),
    });
    let contested = |payment: &ContestedPayment| {
        let mut honest = payment.held.iter().zip(0..).filter(|&(_, id)| scenario.is_honest(id));
        let known = honest.clone().any(|(held, _)| held.is_some());
        let first = honest.next().and_then(|(held, _)| *held);
        known && (first.is_none() || honest.any(|(held, _)| *held != first))
    };
    all.filter(contested).collect()
}
