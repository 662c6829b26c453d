//! The report on a run with payments, payment by payment. A lottery makes its report with
//! [`report_with`], too.

use super::ledger::{self, PaymentId, PaymentVersions, creator, sequence_number};
use super::measures::compute_measures;
use super::{GossipConfig, GossipNode, follow_up};
use bivouac_protocol::monitor::{Judgement, Verdicts};
use bivouac_protocol::report::{RunReport, ValueLabel, as_milliseconds, value_labels};
use bivouac_protocol::{ProtocolReport, Scenario};
use bivouac_scenario::Extension;
use bivouac_sim::engine::Engine;
use bivouac_sim::{NodeId, Round, Tick, Value};
use serde::Serialize;
use std::collections::BTreeMap;

/// What gossip and the lottery add to a report.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct PaymentsExtension {
    /// One entry for each payment.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(feature = "types", ts(optional, as = "Option<Vec<PaymentReport>>"))]
    pub payments: Vec<PaymentReport>,
}

/// The outcome of the run for one payment.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct PaymentReport {
    /// The client's name and the payment's number.
    pub id: String,
    /// The payment's id, as it appears in the trace's `subject_id` columns.
    pub subject: PaymentId,
    /// The version that each node received first.
    pub inputs: Vec<ValueLabel>,
    /// The version that each node ends with: in gossip its first, in a lottery the confirmed one.
    pub decisions: Vec<ValueLabel>,
    /// The verdicts on this payment, by property name. A lottery only has them if the full trace is
    /// kept.
    #[cfg_attr(feature = "types", ts(as = "BTreeMap<String, bivouac_protocol::monitor::Verdict>"))]
    pub verdict: Verdicts,
    /// The number of gossip rounds that the payment took to spread or, in a lottery, the height of
    /// the chain.
    pub rounds: u16,
    /// For each suitable consensus algorithm, by name, the text of a scenario that decides between
    /// the conflicting versions of this payment. Empty unless honest gossip nodes hold different
    /// versions and the full trace is kept.
    #[cfg_attr(feature = "types", ts(as = "std::collections::BTreeMap<&'static str, String>"))]
    pub decide: BTreeMap<&'static str, String>,
    /// In a lottery where all correct miners have confirmed the same version of this payment, the
    /// moment from which all their chains contained that version.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    pub settled: Option<Settlement>,
}

/// The moment from which the chains of all correct miners keep one version of a payment.
#[derive(Clone, Copy, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Settlement {
    /// The tick from which all correct miners kept the version, serialized in milliseconds.
    #[serde(rename = "ms", serialize_with = "as_milliseconds")]
    #[cfg_attr(feature = "types", ts(type = "number"))]
    pub tick: Tick,
    /// The number of blocks mined between the payment and `tick`, including stale and secret ones.
    pub blocks: u32,
    /// The name of the version.
    pub version: &'static str,
}

impl PaymentReport {
    /// Extracts the payments from `report`. Empty if the report is about an algorithm without
    /// payments.
    pub fn all_in_report(report: &RunReport) -> &[Self] {
        report.extension.get::<PaymentsExtension>().map_or(&[], |fields| &fields.payments)
    }
}

/// How a run has ended for one payment.
#[derive(Default)]
pub(crate) struct Outcome {
    /// For each node, the version of the payment that it ends with.
    pub(crate) decided: Vec<Option<Value>>,
    // This field and the following two are copied to the `PaymentReport` fields of the same names.
    pub(crate) rounds: Round,
    pub(crate) decide: BTreeMap<&'static str, String>,
    pub(crate) settled: Option<Settlement>,
}

/// The report on a finished run of gossip. Each node ends with the version that it received first.
pub(super) fn build_report(
    scenario: &Scenario,
    engine: &Engine,
    judgement: &Judgement,
) -> ProtocolReport {
    let gossip: &GossipConfig = scenario.config();
    report_with(scenario, engine, judgement, &|nodes, payment| {
        let decided = first_versions(nodes, payment.a.id);
        // Count the rounds that the payment took to spread from the round in which the first node
        // stored it, not from the start of the run.
        let stored = nodes.iter().filter_map(|node| node.store().get(payment.a.id));
        let rounds = stored.map(|stored| gossip.round_at(stored.tick));
        let round_range =
            rounds.clone().max().zip(rounds.min()).filter(|_| gossip.service.has_rounds());
        let rounds =
            round_range.map_or(0, |(last, first)| (last - first).min(Round::MAX.into()) as Round);
        let inputs = follow_up::consensus_inputs(scenario, &decided)
            .filter(|_| engine.trace().keeps_all_events());
        let decide = inputs.map_or_default(|it| follow_up::follow_up_scenarios(scenario, &it));
        Outcome { decided, rounds, decide, settled: None }
    })
}

/// Builds the report on a finished run with payments. `outcome` computes the result for one
/// payment, and is given all nodes except the client.
pub(crate) fn report_with(
    scenario: &Scenario,
    engine: &Engine,
    judgement: &Judgement,
    outcome: &dyn Fn(&[GossipNode], &PaymentVersions) -> Outcome,
) -> ProtocolReport {
    let nodes = &engine.nodes()[..scenario.n as usize];
    let mut measures = compute_measures(scenario, nodes, engine.trace());
    let mut payments = Vec::new();
    for payment in ledger::payments_in_trace(engine.trace()) {
        let id = payment.a.id;
        let versions = first_versions(nodes, id);
        let Outcome { decided, rounds, decide, settled } = outcome(nodes, &payment);
        let is_contested = follow_up::consensus_inputs(scenario, &versions).is_some();
        let is_settled = common_version(scenario, &decided).is_some();
        *measures.entry("contested".into()).or_default() += u64::from(is_contested);
        *measures.entry("settled".into()).or_default() += u64::from(is_settled);
        payments.push(PaymentReport {
            id: format!("{}_{}", node_name(scenario, creator(id)), sequence_number(id)),
            subject: id,
            inputs: value_labels(scenario, &versions),
            decisions: value_labels(scenario, &decided),
            verdict: judgement.subjects.get(&id).cloned().unwrap_or_default(),
            rounds,
            decide,
            settled,
        });
    }
    let rounds = payments.iter().map(|payment| payment.rounds).max().unwrap_or(0);
    let decisions = vec![None; scenario.node_and_client_count() as usize];
    let extension = Extension::new(PaymentsExtension { payments });
    ProtocolReport { measures, extension, ..ProtocolReport::from_decisions(decisions, rounds) }
}

/// For each node, the version of payment `id` that the node received first, if any.
fn first_versions(nodes: &[GossipNode], id: PaymentId) -> Vec<Option<Value>> {
    nodes.iter().map(|node| Some(node.store().get(id)?.payment.version)).collect()
}

/// The version that all correct nodes have in `decided`, if there is one.
pub(crate) fn common_version(scenario: &Scenario, decided: &[Option<Value>]) -> Option<Value> {
    let mut versions = scenario.correct_nodes().map(|node| decided[node as usize]);
    versions.next()?.filter(|&first| versions.all(|version| version == Some(first)))
}

/// The name of a node.
fn node_name(scenario: &Scenario, node: NodeId) -> String {
    let custom = scenario.names.get(node as usize).filter(|name| !name.is_empty());
    custom.cloned().unwrap_or_else(|| node.to_string())
}
