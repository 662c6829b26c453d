//! Agreement by lottery: from time to time a peer wins the right to make a block of payments. It
//! puts the block on top of the longest chain that it knows (Nakamoto, "Bitcoin", 2008). In the
//! course's lottery of 2020 the waiting times are normally distributed. There are also slots with
//! known winners.
//!
//! Payments and blocks are passed on by the peers of [`super::gossip`].

mod chain;
mod conditions;
mod merchant;
mod miner;
mod params;
mod reachability;
mod time;

pub(super) use conditions::conditions;
pub(super) use miner::{Miner, SharedLottery};
pub use params::{ChainRule, Leader, LotteryConfig, Mining};
pub(super) use params::{PARAMS, configure};
pub(super) use reachability::notice;

use super::gossip::{self, GossipConfig, MESSAGE_STEPS, NetworkRun, PAYMENTS};
use crate::analysis::conditions::Condition;
use crate::analysis::measures::Measure;
use crate::protocol::{
    Algorithm, AlgorithmStep, Analyses, Config, Participants, PaymentTerms, Protocol, ProtocolRun,
    RunTraits, STEP, Speed, ValidDecision,
};
use crate::scenario::cost::Cost;
use crate::scenario::params::Param;
use crate::scenario::params::groups::{ANY_GRAPH, PEER_NETWORK};
use crate::scenario::{Notice, ParamReader, Scenario};
use crate::terms::Alphabet;
use crate::trace::{Record, RowKind};

/// Agreement by lottery.
pub struct Lottery;

const STEPS: &[AlgorithmStep] = &[
    AlgorithmStep { name: "mine", kinds: &[RowKind::Mine], weight: 7, ..STEP },
    AlgorithmStep {
        name: "choose",
        kinds: &[RowKind::Head, RowKind::Reorganise],
        weight: 3,
        ..STEP
    },
    AlgorithmStep {
        name: "confirm",
        kinds: &[RowKind::Confirm, RowKind::Ship, RowKind::Reverse],
        weight: 10,
        ..STEP
    },
    AlgorithmStep { name: "pay", kinds: &[RowKind::Produce, RowKind::Store], ..STEP },
    AlgorithmStep { name: "pay", messages: &["item"], ..STEP },
    MESSAGE_STEPS[1],
    MESSAGE_STEPS[2],
    MESSAGE_STEPS[3],
];

static ALGORITHM: Algorithm = Algorithm {
    name: "lottery",
    settings: &["n", "client", "adv", "mine", "mine_mean", "gossip", "loc", "ship", "seed"],
    alphabet: Alphabet::Letters,
    traits: RunTraits {
        payments: true,
        blocks: true,
        valid: ValidDecision::HeldVersion,
        ..RunTraits::NONE
    },
    tolerance: None,
    speed: Speed::Slow,
    steps: STEPS,
    analyses: Analyses::NONE,
};

impl Protocol for Lottery {
    fn algorithm(&self) -> &'static Algorithm {
        &ALGORITHM
    }

    fn params(&self) -> Vec<Param> {
        [PAYMENTS, PARAMS, params::OWN_PARAMS, ANY_GRAPH, PEER_NETWORK].concat()
    }

    fn measures(&self) -> &'static [Measure] {
        gossip::MEASURES
    }

    fn configure(&self, reader: &mut ParamReader, participants: &Participants) -> Config {
        let lottery = Some(configure(reader, participants));
        Config::new(GossipConfig { lottery, ..gossip::configure(reader, participants) })
    }

    fn cost(&self, scenario: &Scenario) -> Cost {
        Cost::about(gossip::messages(scenario))
    }

    fn start(&self, scenario: &Scenario, record: Record) -> Box<dyn ProtocolRun> {
        Box::new(NetworkRun::new(scenario, record))
    }

    fn conditions(&self, scenario: &Scenario) -> Vec<Condition> {
        let lottery = &scenario.config::<GossipConfig>().lottery;
        lottery.as_ref().map_or_else(Vec::new, |lottery| conditions(scenario, lottery))
    }

    fn notice(&self, scenario: &Scenario) -> Option<Notice> {
        notice(scenario)
    }

    fn payment_terms(&self, scenario: &Scenario) -> Option<PaymentTerms> {
        Some(gossip::payment_terms(scenario))
    }
}
