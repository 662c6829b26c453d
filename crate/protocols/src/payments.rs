//! Runs in which clients pay: gossip alone, gossip and then a vote or a lottery about contested
//! payments, or a lottery from the start. They share their report, measures and properties.

mod config;
mod cost;
pub mod formulas;
mod measures;
mod properties;
mod report;
mod run;

use super::{lottery, program};
use crate::gossip::PAYMENTS;
use crate::ledger;
use crate::protocol::conditions::Condition;
use crate::protocol::cost::Cost;
use crate::protocol::monitor::PropertyInfo;
use crate::protocol::{
    Algorithm, AlgorithmStep, Capabilities, Config, Participants, Protocol, ProtocolRun, STEP,
    Scenario, Speed,
};
use bivouac_scenario::params::Param;
use bivouac_scenario::params::groups::{ANY_GRAPH, PEER_NETWORK};
use bivouac_scenario::{Alphabet, Notice, ParamReader};
use bivouac_sim::NodeId;
use bivouac_sim::trace::{EventKind, Record};
use config::{PaymentsConfig, Then};
use cost::messages;
use measures::MEASURES;
use run::NetworkRun;

/// Gossip among peers.
pub struct Gossip;

/// The steps that belong to types of message.
const MESSAGE_STEPS: [AlgorithmStep; 4] = [
    AlgorithmStep { name: "pass", messages: &["item"], ..STEP },
    AlgorithmStep { name: "ask", messages: &["known", "news", "request", "response"], ..STEP },
    AlgorithmStep { name: "link", messages: &["hello", "ping", "pong", "bye"], ..STEP },
    AlgorithmStep { name: "spread", messages: &["block", "block_request"], ..STEP },
];

const STEPS: &[AlgorithmStep] = &[
    AlgorithmStep { name: "make", kinds: &[ledger::PRODUCE, ledger::SKIP], weight: 5, ..STEP },
    AlgorithmStep { name: "keep", kinds: &[ledger::STORE, EventKind::REJECT], ..STEP },
    AlgorithmStep { name: "link", kinds: &[ledger::LINK, ledger::UNLINK], ..STEP },
    MESSAGE_STEPS[0],
    MESSAGE_STEPS[1],
    MESSAGE_STEPS[2],
    MESSAGE_STEPS[3],
];

static ALGORITHM: Algorithm = Algorithm {
    name: "gossip",
    settings: &["n", "client", "adv", "gossip", "loc", "downtime", "then", "then_adv", "seed"],
    alphabet: Alphabet::Letters,
    capabilities: Capabilities { payments: true, ..Capabilities::NONE },
    tolerance: None,
    speed: Speed::Slow,
    steps: STEPS,
    title: None,
    event_kinds: ledger::EVENT_KINDS,
    measures: MEASURES,
};

impl Protocol for Gossip {
    fn algorithm(&self) -> &'static Algorithm {
        &ALGORITHM
    }

    fn params(&self) -> Vec<Param> {
        config::params()
    }

    fn configure(&self, reader: &mut ParamReader, participants: &Participants) -> Config {
        Config::new(config::configure(reader, participants, None))
    }

    fn properties(&self, scenario: &Scenario) -> Vec<PropertyInfo> {
        properties::list(scenario)
    }

    fn normalize(&self, reader: &mut ParamReader) {
        program::normalize_then(reader);
    }

    fn cost(&self, scenario: &Scenario) -> Cost {
        Cost::about(messages(scenario))
    }

    fn start(&self, scenario: &Scenario, record: Record) -> Box<dyn ProtocolRun> {
        Box::new(NetworkRun::new(scenario, record))
    }

    fn conditions(&self, scenario: &Scenario) -> Vec<Condition> {
        match &scenario.config::<PaymentsConfig>().then {
            Some(Then::Votes(protocol, _)) => {
                let scenario = run::following_scenario(scenario);
                protocol.payment_votes().map_or_else(Vec::new, |votes| votes.conditions(&scenario))
            }
            Some(Then::Lottery(config)) => lottery::conditions(scenario, config),
            None => Vec::new(),
        }
    }

    fn notice(&self, scenario: &Scenario) -> Option<Notice> {
        unreachable_height(scenario).or_else(|| cost::notice(scenario))
    }

    fn capabilities(&self, scenario: &Scenario) -> Capabilities {
        let blocks = scenario.config::<PaymentsConfig>().any_lottery().is_some();
        let editable = matches!(
            &scenario.config::<PaymentsConfig>().then,
            Some(Then::Votes(protocol, _)) if protocol.algorithm().capabilities.editable
        );
        Capabilities { blocks, editable, ..ALGORITHM.capabilities }
    }

    fn derived(&self, scenario: &Scenario, key: &str) -> Option<String> {
        let Some(Then::Votes(protocol, _)) = &scenario.config::<PaymentsConfig>().then else {
            return None;
        };
        protocol.derived(&run::following_scenario(scenario), key)
    }
}

/// Changes the parameters of the vote that follows gossip. `None` if there is none, or if `change`
/// does not apply to them.
pub(crate) fn map_votes(
    config: &Config,
    change: impl Fn(&Config) -> Option<Config>,
) -> Option<Config> {
    let config = config.get::<PaymentsConfig>()?;
    let Some(Then::Votes(protocol, then)) = &config.then else { return None };
    let then = Some(Then::Votes(*protocol, change(then)?));
    Some(Config::new(PaymentsConfig { then, ..config.clone() }))
}

/// The terms for clients and merchants.
pub(crate) struct PaymentTerms {
    /// What a client has at first.
    pub(crate) balance: u32,
    /// The protocol that decides about contested payments, if one does.
    pub(crate) then: Option<&'static str>,
    /// Whether the decisions of that protocol are only in the report, not in the trace.
    pub(crate) decisions_in_report: bool,
    /// The merchant, if payments are put into blocks.
    pub(crate) shop: Option<NodeId>,
    /// How many blocks deep a payment is when the merchant ships.
    pub(crate) ship: u32,
    /// How many blocks deep it is final.
    pub(crate) confirm: u32,
}

/// Those of a scenario of gossip or of a lottery.
pub(crate) fn terms(scenario: &Scenario) -> PaymentTerms {
    let config: &PaymentsConfig = scenario.config();
    let lottery = config.any_lottery();
    let instances = |protocol: &dyn Protocol| {
        protocol.payment_votes().map_or(1, |votes| votes.instances(scenario.n))
    };
    PaymentTerms {
        balance: config.gossip.client.balance,
        then: config.then.as_ref().map(|then| match then {
            Then::Votes(protocol, _) => protocol.name(),
            Then::Lottery(_) => LOTTERY_ALGORITHM.name,
        }),
        decisions_in_report: matches!(
            &config.then,
            Some(Then::Votes(protocol, _)) if instances(*protocol) > 1
        ),
        shop: lottery.map(|lottery| lottery.shop),
        ship: lottery.map_or(0, |lottery| lottery.ship),
        confirm: lottery.map_or(0, |lottery| lottery.confirm),
    }
}

/// Agreement by lottery.
pub struct Lottery;

const LOTTERY_STEPS: &[AlgorithmStep] = &[
    AlgorithmStep { name: "mine", kinds: &[ledger::MINE], weight: 7, ..STEP },
    AlgorithmStep { name: "choose", kinds: &[ledger::HEAD, ledger::REORGANISE], weight: 3, ..STEP },
    AlgorithmStep {
        name: "confirm",
        kinds: &[ledger::CONFIRM, ledger::SHIP, ledger::REVERSE],
        weight: 10,
        ..STEP
    },
    AlgorithmStep { name: "pay", kinds: &[ledger::PRODUCE, ledger::STORE], ..STEP },
    AlgorithmStep { name: "pay", messages: &["item"], ..STEP },
    MESSAGE_STEPS[1],
    MESSAGE_STEPS[2],
    MESSAGE_STEPS[3],
];

static LOTTERY_ALGORITHM: Algorithm = Algorithm {
    name: "lottery",
    settings: &["n", "client", "adv", "mine", "mine_mean", "gossip", "loc", "ship", "seed"],
    alphabet: Alphabet::Letters,
    capabilities: Capabilities { payments: true, blocks: true, ..Capabilities::NONE },
    tolerance: None,
    speed: Speed::Slow,
    steps: LOTTERY_STEPS,
    title: None,
    event_kinds: ledger::EVENT_KINDS,
    measures: MEASURES,
};

impl Protocol for Lottery {
    fn algorithm(&self) -> &'static Algorithm {
        &LOTTERY_ALGORITHM
    }

    fn properties(&self, scenario: &Scenario) -> Vec<PropertyInfo> {
        properties::list(scenario)
    }

    fn params(&self) -> Vec<Param> {
        [PAYMENTS, lottery::PARAMS, lottery::OWN_PARAMS, ANY_GRAPH, PEER_NETWORK].concat()
    }

    fn configure(&self, reader: &mut ParamReader, participants: &Participants) -> Config {
        let lottery = Some(lottery::configure(reader, participants));
        Config::new(config::configure(reader, participants, lottery))
    }

    fn cost(&self, scenario: &Scenario) -> Cost {
        Cost::about(messages(scenario))
    }

    fn start(&self, scenario: &Scenario, record: Record) -> Box<dyn ProtocolRun> {
        Box::new(NetworkRun::new(scenario, record))
    }

    fn conditions(&self, scenario: &Scenario) -> Vec<Condition> {
        let lottery = &scenario.config::<PaymentsConfig>().lottery;
        lottery.as_ref().map_or_else(Vec::new, |lottery| lottery::conditions(scenario, lottery))
    }

    fn notice(&self, scenario: &Scenario) -> Option<Notice> {
        unreachable_height(scenario)
    }
}

/// The notice that some peers cannot reach the height at which a lottery ends.
fn unreachable_height(scenario: &Scenario) -> Option<Notice> {
    lottery::notice(scenario, scenario.config::<PaymentsConfig>().any_lottery()?)
}
