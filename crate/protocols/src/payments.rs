//! Runs in which a client pays: gossip alone, or with a lottery. They share their report and
//! measures.

mod config;
mod cost;
mod decide;
pub mod formulas;
mod measures;
mod properties;
mod report;
mod run;

use super::lottery;
use crate::gossip::{self, BALANCE, PAYMENTS};
use crate::ledger;
use crate::protocol::conditions::Condition;
use crate::protocol::cost::Cost;
use crate::protocol::monitor::PropertyInfo;
use crate::protocol::{
    Algorithm, AlgorithmStep, Config, Family, Members, Protocol, ProtocolRun, STEP, Scenario, Speed,
};
use bivouac_scenario::params::Param;
use bivouac_scenario::params::groups::GRAPH_DETAILS;
use bivouac_scenario::{Alphabet, ParamReader, units};
use bivouac_sim::NodeId;
use bivouac_sim::trace::{EventKind, Record};
pub(crate) use config::PaymentsConfig;
use cost::messages;
use serde::Serialize;

/// Gossip among nodes.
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
    alphabet: Alphabet::Letters,
    family: Family::Payments,
    has_program: false,
    proposals: false,
    tolerance: None,
    speed: Speed::Slow,
    steps: STEPS,
    title: None,
    event_kinds: ledger::EVENT_KINDS,
    measures: &[measures::OF_PAYMENTS],
};

impl Protocol for Gossip {
    fn algorithm(&self) -> &'static Algorithm {
        &ALGORITHM
    }

    fn params(&self) -> Vec<Param> {
        [PAYMENTS, gossip::PARAMS, GRAPH_DETAILS].concat()
    }

    fn configure(&self, reader: &mut ParamReader, _members: &Members) -> Config {
        Config::new(config::configure(reader, None))
    }

    fn properties(&self, scenario: &Scenario) -> Vec<PropertyInfo> {
        properties::list(scenario)
    }

    fn cost(&self, scenario: &Scenario) -> Cost {
        Cost::about(messages(scenario))
    }

    fn start(&self, scenario: &Scenario, record: Record) -> Box<dyn ProtocolRun> {
        run::start(scenario, record)
    }

    fn derived(&self, scenario: &Scenario, key: &str) -> Option<String> {
        derived(scenario, key)
    }
}

fn derived(scenario: &Scenario, key: &str) -> Option<String> {
    let config: &PaymentsConfig = scenario.config();
    match key {
        "until" => Some(units::time_text(config.until(&scenario.schedule))),
        "blocks" => Some(config.lottery.as_ref()?.blocks.to_string()),
        _ => None,
    }
}

/// The terms for the client and the merchant.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct PaymentTerms {
    /// What the client has at first.
    pub balance: u32,
    /// The merchant, in a lottery.
    pub merchant: Option<NodeId>,
    /// How many confirmations a payment needs before the merchant ships; 0 without a lottery.
    pub confirmations: u32,
}

/// Those of a scenario of gossip or of a lottery.
pub(crate) fn terms(scenario: &Scenario) -> Option<PaymentTerms> {
    let lottery = scenario.config.get::<PaymentsConfig>()?.lottery.as_ref();
    Some(PaymentTerms {
        balance: BALANCE,
        merchant: lottery.map(|lottery| lottery.merchant),
        confirmations: lottery.map_or(0, |lottery| lottery.confirmations),
    })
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
    alphabet: Alphabet::Letters,
    family: Family::Payments,
    has_program: false,
    proposals: false,
    tolerance: None,
    speed: Speed::Slow,
    steps: LOTTERY_STEPS,
    title: None,
    event_kinds: ledger::EVENT_KINDS,
    measures: &[measures::OF_PAYMENTS, measures::OF_CHAINS],
};

impl Protocol for Lottery {
    fn algorithm(&self) -> &'static Algorithm {
        &LOTTERY_ALGORITHM
    }

    fn properties(&self, scenario: &Scenario) -> Vec<PropertyInfo> {
        properties::list(scenario)
    }

    fn params(&self) -> Vec<Param> {
        [PAYMENTS, lottery::PARAMS, GRAPH_DETAILS].concat()
    }

    fn configure(&self, reader: &mut ParamReader, members: &Members) -> Config {
        let lottery = Some(lottery::configure(reader, members));
        Config::new(config::configure(reader, lottery))
    }

    fn cost(&self, scenario: &Scenario) -> Cost {
        Cost::about(messages(scenario))
    }

    fn start(&self, scenario: &Scenario, record: Record) -> Box<dyn ProtocolRun> {
        run::start(scenario, record)
    }

    fn conditions(&self, scenario: &Scenario) -> Vec<Condition> {
        let lottery = &scenario.config::<PaymentsConfig>().lottery;
        lottery.as_ref().map_or_else(Vec::new, |lottery| lottery::conditions(scenario, lottery))
    }

    fn derived(&self, scenario: &Scenario, key: &str) -> Option<String> {
        derived(scenario, key)
    }
}
