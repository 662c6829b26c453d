//! Gossip among peers: a peer that receives a payment sends it on to a few neighbours (push), or
//! regularly asks a few neighbours for payments that it does not have (pull; Demers et al.,
//! "Epidemic algorithms for replicated database maintenance", PODC 1987). The course's network of
//! 2020 has push, pull, pull with ranges, and push with pull. There are also flooding, and no
//! sending on at all.
//!
//! A peer keeps the first version of a payment that it receives. Clients make payments and receive
//! nothing. Where peers hold different versions in the end, another protocol may decide on one.

mod config;
mod contested;
mod cost;
mod links;
mod measures;
mod message;
mod monitor;
mod params;
mod peer;
mod report;
mod run;
mod store;
mod wallet;

pub use config::{Client, ClientConfig, GossipConfig, KnownMode, Overdraft, Service};
pub(super) use config::{Then, configure};
pub(super) use cost::messages;
pub(super) use measures::MEASURES;
pub(super) use message::{Content, GossipMessage};
pub(super) use params::PAYMENTS;
pub(super) use peer::{Peer, WIN};
pub(super) use run::NetworkRun;
pub(super) use store::Store;

use super::{lottery, program};
use crate::analysis::conditions::Condition;
use crate::analysis::measures::Measure;
use crate::protocol::{
    Algorithm, AlgorithmStep, Config, Participants, PaymentTerms, Protocol, ProtocolRun, RunTraits,
    STEP, Speed, ValidDecision,
};
use crate::scenario::cost::Cost;
use crate::scenario::params::Param;
use crate::scenario::{Notice, ParamReader, Scenario};
use crate::terms::Alphabet;
use crate::trace::{Record, RowKind};

/// Gossip among peers.
pub struct Gossip;

/// The steps that belong to types of message.
pub(super) const MESSAGE_STEPS: [AlgorithmStep; 4] = [
    AlgorithmStep { name: "pass", messages: &["item"], ..STEP },
    AlgorithmStep { name: "ask", messages: &["known", "news", "request", "response"], ..STEP },
    AlgorithmStep { name: "link", messages: &["hello", "ping", "pong", "bye"], ..STEP },
    AlgorithmStep { name: "spread", messages: &["block", "block_request"], ..STEP },
];

const STEPS: &[AlgorithmStep] = &[
    AlgorithmStep { name: "make", kinds: &[RowKind::Produce, RowKind::Skip], weight: 5, ..STEP },
    AlgorithmStep { name: "keep", kinds: &[RowKind::Store, RowKind::Reject], ..STEP },
    AlgorithmStep { name: "link", kinds: &[RowKind::Link, RowKind::Unlink], ..STEP },
    MESSAGE_STEPS[0],
    MESSAGE_STEPS[1],
    MESSAGE_STEPS[2],
    MESSAGE_STEPS[3],
];

static ALGORITHM: Algorithm = Algorithm {
    name: "gossip",
    settings: &["n", "client", "adv", "gossip", "loc", "downtime", "then", "then_adv", "seed"],
    alphabet: Alphabet::Letters,
    traits: RunTraits { payments: true, valid: ValidDecision::HeldVersion, ..RunTraits::NONE },
    tolerance: None,
    speed: Speed::Slow,
    steps: STEPS,
    analyses: program::CALLS,
};

impl Protocol for Gossip {
    fn algorithm(&self) -> &'static Algorithm {
        &ALGORITHM
    }

    fn params(&self) -> Vec<Param> {
        params::params()
    }

    fn measures(&self) -> &'static [Measure] {
        MEASURES
    }

    fn configure(&self, reader: &mut ParamReader, participants: &Participants) -> Config {
        Config::new(configure(reader, participants))
    }

    fn map_config(
        &self,
        config: &Config,
        change: &dyn Fn(&Config) -> Option<Config>,
    ) -> Option<Config> {
        let gossip = config.get::<GossipConfig>()?;
        let Some(Then::Votes(protocol, then)) = &gossip.then else { return None };
        let then = Some(Then::Votes(*protocol, change(then)?));
        Some(Config::new(GossipConfig { then, ..gossip.clone() }))
    }

    fn cost(&self, scenario: &Scenario) -> Cost {
        Cost::about(messages(scenario))
    }

    fn start(&self, scenario: &Scenario, record: Record) -> Box<dyn ProtocolRun> {
        Box::new(NetworkRun::new(scenario, record))
    }

    fn conditions(&self, scenario: &Scenario) -> Vec<Condition> {
        match &scenario.config::<GossipConfig>().then {
            Some(Then::Votes(protocol, _)) => {
                let scenario = run::following_scenario(scenario);
                protocol.payment_votes().map_or_else(Vec::new, |votes| votes.conditions(&scenario))
            }
            Some(Then::Lottery(config)) => lottery::conditions(scenario, config),
            None => Vec::new(),
        }
    }

    fn notice(&self, scenario: &Scenario) -> Option<Notice> {
        lottery::notice(scenario).or_else(|| cost::notice(scenario))
    }

    fn traits(&self, scenario: &Scenario) -> RunTraits {
        let blocks = scenario.config::<GossipConfig>().any_lottery().is_some();
        let editable = matches!(
            &scenario.config::<GossipConfig>().then,
            Some(Then::Votes(protocol, _)) if protocol.algorithm().traits.editable
        );
        RunTraits { blocks, editable, ..ALGORITHM.traits }
    }

    fn derived(&self, scenario: &Scenario, key: &str) -> Option<String> {
        let Some(Then::Votes(protocol, _)) = &scenario.config::<GossipConfig>().then else {
            return None;
        };
        protocol.derived(&run::following_scenario(scenario), key)
    }

    fn payment_terms(&self, scenario: &Scenario) -> Option<PaymentTerms> {
        Some(payment_terms(scenario))
    }
}

/// The terms for clients and merchants.
pub(super) fn payment_terms(scenario: &Scenario) -> PaymentTerms {
    let gossip: &GossipConfig = scenario.config();
    let lottery = gossip.any_lottery();
    let instances = |protocol: &dyn Protocol| {
        protocol.payment_votes().map_or(1, |votes| votes.instances(scenario.n))
    };
    PaymentTerms {
        balance: gossip.client.balance,
        then: gossip.then.as_ref().map(|then| match then {
            Then::Votes(protocol, _) => protocol.name(),
            Then::Lottery(_) => lottery::Lottery.name(),
        }),
        decisions_in_report: matches!(
            &gossip.then,
            Some(Then::Votes(protocol, _)) if instances(*protocol) > 1
        ),
        shop: lottery.map(|lottery| lottery.shop),
        ship: lottery.map_or(0, |lottery| lottery.ship),
        confirm: lottery.map_or(0, |lottery| lottery.confirm),
    }
}
