//! Interactive consistency: every peer has a value of its own, and in the end all loyal peers have
//! the same list of values (Pease, Shostak, Lamport, "Reaching Agreement in the Presence of
//! Faults", JACM 1980, section 2).
//!
//! Round 1: each peer tells all others its value. Round 2, to tolerate one faulty peer: each
//! passes on every value that it heard. Then a peer takes, for every other peer, the value that
//! most reports name, and decides the most common value of this list. A tie is the default, value
//! a, and so is a peer that nobody heard.

use super::neighbours::{Vote, VoteCounts};
use crate::protocol::cost::Cost;
use crate::protocol::properties::{Condition, Validity, deciders, keeps_unanimous_input};
use crate::protocol::{
    Algorithm, AlgorithmStep, Analyses, Capabilities, Config, OF_A_MESSAGE, Participants, Protocol,
    ProtocolRun, STEP, Scenario, Speed, ValidDecision,
};
use bivouac_scenario::params::Group::{Algorithm as Rules, Generals};
use bivouac_scenario::params::groups::{COMPLETE_GRAPH, INPUTS};
use bivouac_scenario::params::{Fallback, Param, choice, param};
use bivouac_scenario::{Allowed, Alphabet, Lie, ParamReader, ParamType, step_lie_error};
use bivouac_sim::fields::{Fields, MessageKind};
use bivouac_sim::message_key::{MessageKey, Step};
use bivouac_sim::node::{Context, Message, Node};
use bivouac_sim::trace::{EventKind, Record};
use bivouac_sim::{NodeId, Round, Value};

/// Interactive consistency.
pub struct Consistency;

/// How many faulty peers it is set up for. There is one round more than that.
#[derive(Clone, Debug, PartialEq, Eq)]
struct ConsistencyConfig {
    f: u32,
}

static ALGORITHM: Algorithm = Algorithm {
    name: "consistency",
    settings: &["n", "values", "f", "adv", "seed"],
    alphabet: Alphabet::Letters,
    capabilities: Capabilities {
        votes: true,
        relays: true,
        synchronous: true,
        valid: ValidDecision::Unanimous,
        ..Capabilities::NONE
    },
    tolerance: Some("f"),
    speed: Speed::Fast,
    steps: &[
        AlgorithmStep { name: "tell", kinds: OF_A_MESSAGE, rounds: (0, 1), ..STEP },
        AlgorithmStep { name: "relay", kinds: OF_A_MESSAGE, rounds: (2, Round::MAX), ..STEP },
        AlgorithmStep { name: "decide", kinds: &[EventKind::DECIDE], weight: 2, ..STEP },
    ],
    analyses: Analyses::NONE,
};

/// What faulty peers may do.
#[rustfmt::skip]
const STRATEGIES: &[&str] = &[
    "honest", "same", "random", "equivocate", "flip", "alternate", "split", "silent", "scripted",
];

/// The value that a tie and silence count as.
const DEFAULT: Value = Value(0);

/// The most peers: about 200,000 messages.
const PEERS_MAX: u64 = 60;

#[rustfmt::skip]
const PARAMS: &[Param] = &[
    param("n", Generals, ParamType::Int { min: 1, max: PEERS_MAX }, Fallback::Required)
        .unit("peers"),
    param("f", Rules, ParamType::Int { min: 0, max: 1 }, Fallback::Value("1")).unit("faulty"),
    param("values", Rules, ParamType::Int { min: 2, max: 8 }, Fallback::Value("2")).unit("values"),
    param("adv", Generals, choice(STRATEGIES), Fallback::Value("alternate")),
    param("say", Generals, ParamType::Steps, Fallback::Nothing),
];

impl Protocol for Consistency {
    fn algorithm(&self) -> &'static Algorithm {
        &ALGORITHM
    }

    fn params(&self) -> Vec<Param> {
        [PARAMS, INPUTS, COMPLETE_GRAPH].concat()
    }

    fn configure(&self, reader: &mut ParamReader, _participants: &Participants) -> Config {
        Config::new(ConsistencyConfig { f: reader.int("f") as u32 })
    }

    fn cost(&self, scenario: &Scenario) -> Cost {
        let (n, f) = (u128::from(scenario.n), u128::from(scenario.config::<ConsistencyConfig>().f));
        Cost::exact(Some(n * (n - 1) * (1 + f * n.saturating_sub(2))))
    }

    fn start(&self, scenario: &Scenario, record: Record) -> Box<dyn ProtocolRun> {
        let rounds = scenario.config::<ConsistencyConfig>().f as Round + 1;
        let instance = scenario.instance().with_rounds(rounds);
        scenario.engine(instance, peers(scenario, rounds), record)
    }

    fn validity(&self, scenario: &Scenario, decisions: &[Option<Value>]) -> Validity {
        let inputs = deciders(scenario).map(|id| scenario.inputs[id as usize]);
        keeps_unanimous_input(scenario, decisions, inputs)
    }

    fn conditions(&self, scenario: &Scenario) -> Vec<Condition> {
        let (n, f) = (u64::from(scenario.n), scenario.config::<ConsistencyConfig>().f.into());
        vec![
            Condition::at_least("n>=3f+1", n, 3 * f + 1),
            Condition::at_least("f>=faulty", f, scenario.faulty.len() as u64),
        ]
    }

    fn lie_error(&self, lie: &Lie, n: u32, _config: &Config) -> Option<Allowed> {
        step_lie_error(lie, n, false)
    }
}

/// A peer with its value and the reports about the values of all.
#[derive(Clone, Debug)]
struct Peer {
    me: NodeId,
    rounds: Round,
    value: Value,
    /// The value that each peer sent of itself.
    heard: Vec<Option<Value>>,
    /// The reports about each peer.
    reports: Vec<VoteCounts>,
    /// For each peer and sender, whether that report has been counted.
    counted: Vec<bool>,
    /// The last round that is over.
    ended: Round,
}

fn peers(scenario: &Scenario, rounds: Round) -> Vec<Peer> {
    let n = scenario.n as usize;
    let peer = |me: NodeId| Peer {
        me,
        rounds,
        value: scenario.inputs[me as usize],
        heard: vec![None; n],
        reports: vec![VoteCounts::default(); n],
        counted: vec![false; n * n],
        ended: 0,
    };
    (0..scenario.n).map(peer).collect()
}

impl Node for Peer {
    type Message = Vote;

    fn forge(&self, key: MessageKey, value: Value, fields: &str) -> Option<Vote> {
        let phases = if key.round() == 1 { 1 } else { self.heard.len() };
        let exists = key.round() <= self.rounds && usize::from(key.phase()) <= phases;
        Vote::forged(key, value, fields).filter(|_| exists)
    }

    fn kind_of(vote: &Vote) -> MessageKind {
        MessageKind::new(if vote.key().round() == 1 { "vote" } else { "relay" })
    }

    fn state(&self) -> Option<Fields> {
        let name = |heard: &Option<Value>| heard.map(|value| Alphabet::Letters.name(value));
        Some(Fields::of("heard", self.heard.iter().map(name).collect::<Vec<_>>()))
    }

    fn start(&mut self, cx: &mut Context<Vote>) {
        cx.hold(self.value, 0);
        self.reports[self.me as usize].add(self.value);
        self.tell((1, 1), self.me, self.value, cx);
    }

    fn receive(&mut self, from: NodeId, vote: Vote, _cx: &mut Context<Vote>) {
        let MessageKey::Step(Step { round, phase, .. }) = vote.key() else { return };
        let about = if round == 1 { from as usize } else { usize::from(phase) - 1 };
        // Nobody relays its own value, or that of the receiver.
        let is_expected =
            round > self.ended && (round == 1 || ![from, self.me].contains(&(about as NodeId)));
        let counted = &mut self.counted[about * self.heard.len() + from as usize];
        if !is_expected || std::mem::replace(counted, true) {
            return;
        }
        self.reports[about].add(vote.value());
        if round == 1 {
            self.heard[about] = Some(vote.value());
        }
    }

    fn round_ended(&mut self, round: Round, cx: &mut Context<Vote>) {
        self.ended = round;
        if round < self.rounds {
            for about in 0..self.heard.len() {
                if let Some(value) = self.heard[about] {
                    self.tell((2, about as u8 + 1), about as NodeId, value, cx);
                }
            }
            return;
        }
        let values = self.reports.iter().map(most_common);
        let decision = most_common(&VoteCounts::of(values));
        cx.hold(decision, round);
        cx.decide(decision, round);
    }
}

impl Peer {
    /// Tells the value of the peer `about` to all others. In round 2, the phase says whose value it
    /// is.
    fn tell(
        &self,
        (round, phase): (Round, u8),
        about: NodeId,
        value: Value,
        cx: &mut Context<Vote>,
    ) {
        for to in (0..self.heard.len() as NodeId).filter(|&to| to != self.me && to != about) {
            cx.send(to, Vote::new(Step { round, phase, from: self.me }, value));
        }
    }
}

/// The value with the most votes; the default if several have as many.
fn most_common(votes: &VoteCounts) -> Value {
    match votes.leaders()[..] {
        [value] => value,
        _ => DEFAULT,
    }
}
