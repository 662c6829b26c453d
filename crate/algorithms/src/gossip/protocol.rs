//! The family of payments: a client pays, and nodes pass its payments on, by [`gossip`] alone or
//! with a [`lottery`]. Both share the files of this folder: their run, properties and report.

use super::config::PaymentsConfig;
use super::{cost, properties, run};
use crate::gossip;
use crate::lottery::{self, formulas};
use bivouac_protocol::Clients;
use bivouac_protocol::assumptions::{Assumption, RunFaults};
use bivouac_protocol::conditions::Condition;
use bivouac_protocol::cost::Cost;
use bivouac_protocol::monitor::PropertyInfo;
use bivouac_protocol::{
    Algorithm, AlgorithmStep, Config, Members, Part, Protocol, ProtocolRun, STEP, Scenario,
};
use bivouac_scenario::params::Param;
use bivouac_scenario::params::groups::GRAPH_DETAILS;
use bivouac_scenario::{Notice, ParamReader, units};
use bivouac_sim::NodeId;
use bivouac_sim::trace::{Record, RoundSpan, Trace};
use serde::Serialize;

/// The most messages of a run. It may send more than was estimated, up to this limit.
const NETWORK_MESSAGES_MAX: u128 = 4_000_000;

/// The steps that belong to types of message.
pub(crate) const MESSAGE_STEPS: [AlgorithmStep; 4] = [
    AlgorithmStep { name: "pass", messages: &["item"], ..STEP },
    AlgorithmStep { name: "ask", messages: &["known", "news", "request", "response"], ..STEP },
    AlgorithmStep { name: "link", messages: &["hello", "ping", "pong", "bye"], ..STEP },
    AlgorithmStep { name: "spread", messages: &["block", "block_request"], ..STEP },
];

/// A protocol of this family.
pub struct PaymentProtocol {
    pub(crate) algorithm: &'static Algorithm,
    /// Its parameters, beside those of the client and the graph.
    pub(crate) params: &'static [Param],
    pub(crate) configure: fn(&mut ParamReader, &Members) -> PaymentsConfig,
}

impl Protocol for PaymentProtocol {
    fn algorithm(&self) -> &'static Algorithm {
        self.algorithm
    }

    fn params(&self) -> Vec<Param> {
        [gossip::PAYMENTS, self.params, GRAPH_DETAILS].concat()
    }

    fn configure(&self, reader: &mut ParamReader, members: &Members) -> Config {
        Config::new((self.configure)(reader, members))
    }

    fn properties(&self, scenario: &Scenario) -> Vec<PropertyInfo> {
        properties::list(scenario)
    }

    fn cost(&self, scenario: &Scenario) -> Cost {
        Cost::about(cost::messages(scenario))
    }

    fn start(&self, scenario: &Scenario, record: Record) -> Box<dyn ProtocolRun> {
        run::start(scenario, record)
    }

    fn clients(&self, config: &Config) -> Clients {
        let links = config.get::<PaymentsConfig>().map_or(0, |config| config.gossip.client.links);
        Clients { count: u32::from(links > 0), links }
    }

    fn adjust(&self, scenario: &mut Scenario) {
        let config: &PaymentsConfig = scenario.config();
        let validation = config.gossip.validation;
        scenario.until = Some(config.until(&scenario.schedule));
        scenario.network.validation = Some(validation);
        scenario.message_limit = NETWORK_MESSAGES_MAX;
    }

    fn conditions(&self, scenario: &Scenario) -> Vec<Condition> {
        match &scenario.config::<PaymentsConfig>().lottery {
            Some(lottery) => lottery::conditions(scenario, lottery),
            None => Vec::new(),
        }
    }

    fn notices(&self, scenario: &Scenario) -> Vec<Notice> {
        let config: &PaymentsConfig = scenario.config();
        match &config.lottery {
            Some(lottery) => lottery::notices(scenario, lottery, &config.gossip),
            None => Vec::new(),
        }
    }

    fn broken_assumptions(
        &self,
        scenario: &Scenario,
        _: &Trace,
        faults: &RunFaults,
    ) -> Vec<Assumption> {
        match &scenario.config::<PaymentsConfig>().lottery {
            Some(lottery) => lottery::broken_assumptions(scenario, lottery, faults),
            None => Vec::new(),
        }
    }

    fn derived(&self, scenario: &Scenario, key: &str) -> Option<String> {
        let config: &PaymentsConfig = scenario.config();
        match key {
            "until" => Some(units::time_text(config.until(&scenario.schedule))),
            "blocks" => Some(config.lottery.as_ref()?.blocks.to_string()),
            _ => None,
        }
    }

    fn rounds(&self, _scenario: &Scenario, _trace: &Trace) -> Vec<RoundSpan> {
        Vec::new()
    }

    fn preview_part(&self, scenario: &Scenario) -> Part {
        Part::new(PaymentsPreview { safe_confirmations: formulas::safe_confirmations(scenario) })
    }

    fn header_part(&self, scenario: &Scenario) -> Part {
        let lottery = scenario.config::<PaymentsConfig>().lottery.as_ref();
        let payments = PaymentTerms {
            balance: gossip::BALANCE,
            merchant: lottery.map(|lottery| lottery.merchant),
            confirmations: lottery.map_or(0, |lottery| lottery.confirmations),
        };
        Part::new(PaymentsHeader { payments })
    }
}

/// What gossip and the lottery add to the preview of a scenario.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct PaymentsPreview {
    /// The result of [`formulas::safe_confirmations`].
    pub safe_confirmations: Option<u32>,
}

/// What gossip and the lottery add to the header of an encoded trace.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct PaymentsHeader {
    /// The terms of payments.
    pub payments: PaymentTerms,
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
