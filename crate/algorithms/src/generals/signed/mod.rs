//! Signed messages, SM(m): Lamport, Shostak, Pease, "The Byzantine Generals Problem", TOPLAS 1982,
//! section 4. Start reading at `general.rs`, which implements the loyal general.
//!
//! SM(m) tolerates m traitors among any number of generals (Theorem 2). It shares the strategies,
//! the properties and most settings of OM(m), and always runs in lockstep.

mod general;
mod signatures;

use super::{COMMANDER, GeneralsPreview, params, properties, report, theorem};
use bivouac_protocol::cost::Cost;
use bivouac_protocol::monitor::{Judgement, PropertyInfo, property_infos};
use bivouac_protocol::report::ValueLabel;
use bivouac_protocol::{
    Algorithm, BasicSimulatedRun, Config, Members, Protocol, ProtocolHeader, ProtocolPreview,
    ProtocolReport, Scenario, SimulatedRun, Theorem,
};
use bivouac_scenario::params::Param;
use bivouac_scenario::{Allowed, Alphabet, Extension, ParamReader};
use bivouac_sim::engine::{Engine, Setup};
use bivouac_sim::message_key::MessageKey;
use bivouac_sim::trace::{EventKind, Record, Trace};
use bivouac_sim::{NodeId, Round};
use general::General;
use params::SmConfig;
use serde::Serialize;

bivouac_sim::event_kinds! {
    /// A lieutenant adds an order to its set V. The event's peer has sent that order.
    ADD_ORDER = 46, "add_order";
}

/// The [`Protocol`] for the signed messages algorithm SM(m) (`alg=sm`).
pub struct SignedMessages;

static ALGORITHM: Algorithm =
    Algorithm { name: "sm", event_kinds: EVENT_KINDS, ..super::ALGORITHM };

impl Protocol for SignedMessages {
    fn algorithm(&self) -> &'static Algorithm {
        &ALGORITHM
    }

    fn params(&self) -> Vec<Param> {
        params::signed_params()
    }

    fn properties(&self, scenario: &Scenario) -> Vec<PropertyInfo> {
        property_infos(properties::properties(scenario))
    }

    fn configure(&self, reader: &mut ParamReader, members: &Members) -> Config {
        params::configure_signed(reader, members)
    }

    /// Each lieutenant passes on each order at most once, and only a traitor signs two orders.
    fn cost(&self, scenario: &Scenario) -> Cost {
        let m = scenario.config::<SmConfig>().m;
        let orders = if scenario.is_honest(COMMANDER) { 1 } else { 2 };
        let receivers: u32 = (0..m.min(orders)).map(|earlier| scenario.n - 2 - earlier).sum();
        let messages = Some(((scenario.n - 1) * (1 + receivers)).into());
        Cost { messages, exact: orders == 1 && scenario.is_reliable() }
    }

    fn start(&self, scenario: &Scenario, record: Record) -> Box<dyn SimulatedRun> {
        let rounds = scenario.config::<SmConfig>().m as Round + 1;
        let engine = Engine::new(
            Setup { rounds, ..scenario.engine_setup(record) },
            General::create_all(scenario),
        );
        Box::new(BasicSimulatedRun {
            engine,
            judge: properties::judge,
            report: build_report,
            columns: |_, _| Vec::new(),
        })
    }

    fn theorem(&self) -> Option<Theorem> {
        Some(theorem::SIGNED_THEOREM)
    }

    fn derived_default(&self, scenario: &Scenario, key: &str) -> Option<String> {
        (key == "m").then(|| scenario.config::<SmConfig>().m.to_string())
    }

    fn message_error(
        &self,
        key: &MessageKey,
        to: NodeId,
        n: u32,
        config: &Config,
    ) -> Option<Allowed> {
        params::path_error(key.hops(), to, n, config)
    }

    fn preview(&self, scenario: &Scenario) -> ProtocolPreview {
        let &SmConfig { m, order } = scenario.config();
        let order = Some(Alphabet::ORDERS.name(order).into());
        let extension = Extension::new(GeneralsPreview { m, order, ..Default::default() });
        ProtocolPreview { extension, notices: params::notices(scenario, m) }
    }

    fn header(&self, _: &Scenario, trace: &Trace) -> ProtocolHeader {
        ProtocolHeader { rounds: trace.lockstep_round_spans(), ..Default::default() }
    }
}

/// The fields that SM(m) adds to a run's report.
#[derive(Clone, Debug, Serialize)]
pub struct SignedExtension {
    /// The depth of SM(m).
    pub m: u32,
    /// The commander's order before any lie.
    pub order: &'static str,
    /// The common decision of the loyal lieutenants, or `None` if they disagree.
    pub plan: ValueLabel,
    /// The final set V of each general, by id. The commander's is empty.
    pub orders: Vec<Vec<&'static str>>,
}

fn build_report(scenario: &Scenario, engine: &Engine, _: &Judgement) -> ProtocolReport {
    let &SmConfig { m, order } = scenario.config();
    let name = |value| Alphabet::ORDERS.name(value);
    let report = report::common_report(scenario, engine.trace());
    let extension = Extension::new(SignedExtension {
        m,
        order: name(order),
        plan: report::common_decision(scenario, &report.decisions).map(name),
        orders: engine.nodes().iter().map(General::order_names).collect(),
    });
    // Lieutenants wait through all rounds, even if the last ones have no messages.
    ProtocolReport { rounds: engine.rounds_ended(), extension, ..report }
}
