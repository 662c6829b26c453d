//! Gossip: Demers et al., "Epidemic algorithms for replicated database maintenance", PODC 1987.
//! Start reading at `node.rs`, which implements the honest node.
//!
//! A node that receives a payment sends it on to a few neighbours (push), or regularly asks a few
//! neighbours for payments that it does not have (pull). `params.rs` lists all variants, including
//! flooding and those of p2psimpy (`docs/origins.md`).
//!
//! A node keeps the first version of a payment that it receives. Clients make payments and receive
//! nothing. If nodes end up with different versions, `follow_up.rs` builds a consensus scenario
//! that decides between them. The lottery reuses these nodes to carry its payments and blocks.

pub(crate) mod cost;
mod follow_up;
pub mod ledger;
mod links;
pub(crate) mod measures;
mod message;
mod node;
mod notices;
mod params;
mod payment_set;
pub(crate) mod properties;
pub(crate) mod report;
mod store;
pub(crate) mod trace_tables;
mod wallet;

pub(crate) use message::{Content, GossipMessage};
pub(crate) use node::{
    BlockProducer, GossipNode, PUBLICATION_TIMER, SCHEDULED_WIN_TIMER, SHIPMENT_TIMER, WIN_TIMER,
    create_nodes,
};
pub(crate) use params::{
    BALANCE, Client, GossipConfig, GossipVariant, PAYMENT_PARAMS, adjust_scenario, configure,
    run_time_limit,
};
pub(crate) use payment_set::PaymentSet;
pub use report::{PaymentReport, PaymentsExtension, Settlement};
pub(crate) use store::{Store, StoredPayment};

use bivouac_protocol::churn::DurationBounds;
use bivouac_protocol::cost::Cost;
use bivouac_protocol::monitor::PropertyInfo;
use bivouac_protocol::{
    Algorithm, BasicSimulatedRun, Config, Family, Members, Protocol, ProtocolHeader,
    ProtocolPreview, Scenario, SimulatedRun, Speed,
};
use bivouac_scenario::params::Param;
use bivouac_scenario::params::groups::GRAPH_DETAILS;
use bivouac_scenario::{Alphabet, Extension, ParamReader, units};
use bivouac_sim::NodeId;
use bivouac_sim::engine::Engine;
use bivouac_sim::trace::{Record, Trace};
use serde::Serialize;

/// The [`Protocol`] for gossip (`alg=gossip`).
pub struct Gossip;

pub(crate) const ALGORITHM: Algorithm = Algorithm {
    name: "gossip",
    alphabet: Alphabet::Letters,
    family: Family::Payments,
    has_program: false,
    proposals: false,
    tolerance: None,
    strategies: &params::STRATEGIES,
    speed: Speed::Slow,
    title: None,
    event_kinds: ledger::EVENT_KINDS,
    measures: &[measures::PAYMENT_MEASURES],
};

impl Protocol for Gossip {
    fn algorithm(&self) -> &'static Algorithm {
        &ALGORITHM
    }

    fn params(&self) -> Vec<Param> {
        [PAYMENT_PARAMS, params::PARAMS, GRAPH_DETAILS].concat()
    }

    fn configure(&self, reader: &mut ParamReader, _: &Members) -> Config {
        let gossip = configure(reader);
        Config::with_clients(gossip.clients(), gossip)
    }

    fn properties(&self, _: &Scenario) -> Vec<PropertyInfo> {
        properties::list_properties()
    }

    fn cost(&self, scenario: &Scenario) -> Cost {
        cost::cost_from_estimate(cost::estimate_message_count(scenario))
    }

    fn duration(&self, scenario: &Scenario) -> DurationBounds {
        cost::duration(scenario)
    }

    fn start(&self, scenario: &Scenario, record: Record) -> Box<dyn SimulatedRun> {
        let gossip: &GossipConfig = scenario.config();
        let mut engine =
            Engine::new(scenario.engine_setup(record), create_nodes(scenario, gossip, &|_| None));
        if gossip.ends_when_delivered {
            engine.end_when_all_decided(scenario.n);
        }
        Box::new(BasicSimulatedRun {
            engine,
            judge: properties::judge,
            report: report::build_report,
            columns: trace_tables::columns,
        })
    }

    fn adjust_scenario(&self, scenario: &mut Scenario) {
        let gossip: &GossipConfig = scenario.config();
        adjust_scenario(scenario, gossip.validation, gossip.time_limit());
    }

    fn preview(&self, scenario: &Scenario) -> ProtocolPreview {
        ProtocolPreview { notices: notices::notices(scenario), ..Default::default() }
    }

    fn derived_default(&self, scenario: &Scenario, key: &str) -> Option<String> {
        (key == "until").then(|| units::time_text(run_time_limit(scenario)))
    }

    fn header(&self, _: &Scenario, _: &Trace) -> ProtocolHeader {
        let payments = PaymentTerms { balance: BALANCE, merchant: None, confirmations: 0 };
        let extension = Extension::new(PaymentsHeader { payments });
        ProtocolHeader { extension, ..Default::default() }
    }
}

/// What gossip and the lottery add to the header of an encoded trace.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct PaymentsHeader {
    /// The client's starting balance and the merchant's rules.
    pub payments: PaymentTerms,
}

/// The fixed conditions of the payments in a run, which the page needs to explain them.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct PaymentTerms {
    /// The client's starting balance in coins.
    pub balance: u32,
    /// The miner that acts as the merchant, who ships goods once a payment is confirmed. `None` in
    /// plain gossip.
    pub merchant: Option<NodeId>,
    /// How many confirmations a payment needs before the merchant ships; 0 without a lottery.
    pub confirmations: u32,
}
