//! The report on gossip or a lottery, payment by payment.

use super::config::PaymentsConfig;
use super::follow_up;
use super::measures::measures;
use crate::gossip::ledger::{self, PaymentId, PaymentVersions, creator, sequence_of};
use crate::lottery::{Miner, PaymentNode};
use bivouac_protocol::monitor::{Judgement, Verdicts};
use bivouac_protocol::report::{Measures, Named, Report, as_milliseconds, names};
use bivouac_protocol::{Part, ProtocolReport, Scenario};
use bivouac_sim::engine::Engine;
use bivouac_sim::{NodeId, Round, Tick, Value};
use serde::Serialize;
use std::collections::BTreeMap;

/// What gossip and the lottery add to a report.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct PaymentsPart {
    /// One entry for each payment.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(feature = "types", ts(optional, as = "Option<Vec<PaymentReport>>"))]
    pub payments: Vec<PaymentReport>,
}

/// The decisions about one payment.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct PaymentReport {
    /// The client's name and the payment's number.
    pub id: String,
    /// The payment's number in the trace.
    pub subject: PaymentId,
    /// The version that each node received first.
    pub inputs: Vec<Named>,
    /// The version that each node ends with: in gossip its first, in a lottery the confirmed one.
    pub decisions: Vec<Named>,
    /// The verdicts on this payment, by name. A lottery has them only if its trace is kept.
    #[cfg_attr(feature = "types", ts(as = "BTreeMap<String, bivouac_protocol::monitor::Verdict>"))]
    pub verdict: Verdicts,
    /// How many rounds it took; where payments are put into blocks, the height of the chain.
    pub rounds: u16,
    /// If honest nodes of gossip hold different versions, and the trace is kept: by algorithm, the
    /// scenario in which it decides between them.
    #[cfg_attr(feature = "types", ts(as = "std::collections::BTreeMap<&'static str, String>"))]
    pub decide: BTreeMap<&'static str, String>,
    /// In a lottery, if all correct miners have confirmed one version: how long they took to agree.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    pub settled: Option<Settlement>,
}

/// The moment from which the chains of all correct miners keep one version of a payment.
#[derive(Clone, Copy, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Settlement {
    /// It is written in milliseconds.
    #[serde(rename = "ms", serialize_with = "as_milliseconds")]
    #[cfg_attr(feature = "types", ts(type = "number"))]
    pub tick: Tick,
    /// How many blocks were mined between the payment and that moment, also stale and secret ones.
    pub blocks: u32,
    /// The name of the version.
    pub version: &'static str,
}

impl PaymentReport {
    /// The payments of a report; none if it is one of another family.
    pub fn all(report: &Report) -> &[Self] {
        report.part.get::<PaymentsPart>().map_or(&[], |part| &part.payments)
    }
}

/// The report on a finished run.
pub(super) fn report(
    scenario: &Scenario,
    engine: &Engine,
    judgement: &Judgement,
) -> ProtocolReport {
    let nodes = &engine.nodes()[..scenario.n as usize];
    let trace = engine.trace();
    let made = ledger::payments(trace);
    let versions: Vec<_> =
        made.iter().map(|it| FinalVersions::of(scenario, nodes, it.a.id)).collect();
    let mut measures = measures(scenario, nodes, engine);
    add_counts(&mut measures, scenario, &versions);
    let mined: Vec<Tick> = ledger::blocks(trace).into_iter().map(|(tick, _)| tick).collect();
    let report = |(versions, payment): (&FinalVersions, &PaymentVersions)| PaymentReport {
        settled: versions.settlement(scenario, nodes, payment.tick, &mined),
        ..versions.report(scenario, judgement, trace.keeps_all())
    };
    let payments: Vec<_> = versions.iter().zip(&made).map(report).collect();
    if let Some(blocks) = payments.iter().filter_map(|it| Some(it.settled?.blocks)).max() {
        measures.insert("settled_blocks".into(), blocks.into());
    }
    let rounds = payments.iter().map(|payment| payment.rounds).max().unwrap_or(0);
    let decisions = vec![None; scenario.nodes() as usize];
    let part = Part::new(PaymentsPart { payments });
    ProtocolReport { measures, part, ..ProtocolReport::of_decisions(decisions, rounds) }
}

/// The versions of one payment at the end of a run.
struct FinalVersions {
    id: PaymentId,
    /// What each node received first.
    held: Vec<Option<Value>>,
    /// What each node ends with: in gossip `held`, in a lottery what is confirmed in its chain.
    decided: Vec<Option<Value>>,
    rounds: Round,
}

impl FinalVersions {
    fn of(scenario: &Scenario, nodes: &[PaymentNode], id: PaymentId) -> Self {
        let PaymentsConfig { gossip, lottery, .. } = scenario.config();
        let stored = || nodes.iter().map(|node| node.store().get(id));
        let held: Vec<_> = stored().map(|stored| Some(stored?.payment.version)).collect();
        if let Some(lottery) = lottery {
            let chains = || nodes.iter().filter_map(PaymentNode::miner).map(Miner::chain);
            let decided = chains().map(|chain| chain.version(id, lottery.confirmations));
            let with_it = chains().filter(|it| it.version(id, lottery.confirmations).is_some());
            let height = with_it.fold(0, |height, chain| chain.height().max(height));
            let rounds = Round::try_from(height).unwrap_or(Round::MAX);
            return Self { id, held, decided: decided.collect(), rounds };
        }
        // The rounds of gossip count from the first node that has the payment.
        let rounds = || stored().flatten().map(|stored| gossip.round_at(stored.tick));
        let taken = rounds().max().zip(rounds().min()).filter(|_| gossip.service.has_rounds());
        let rounds =
            taken.map_or(0, |(last, first)| (last - first).min(Round::MAX.into()) as Round);
        Self { id, decided: held.clone(), held, rounds }
    }

    /// The version with which all correct nodes end, if there is one.
    fn common(&self, scenario: &Scenario) -> Option<Value> {
        let mut versions = scenario.correct_nodes().map(|node| self.decided[node as usize]);
        versions.next()?.filter(|&first| versions.all(|version| version == Some(first)))
    }

    /// The payment was made at the tick `made`. `mined` has the tick of each block, ascending.
    fn settlement(
        &self,
        scenario: &Scenario,
        nodes: &[PaymentNode],
        made: Tick,
        mined: &[Tick],
    ) -> Option<Settlement> {
        let version = scenario.alphabet().name(self.common(scenario)?);
        let miners = scenario.correct_nodes().filter_map(|node| nodes[node as usize].miner());
        let tick = miners.filter_map(|miner| miner.merchant().kept_since(self.id)).max()?;
        let mined_until = |end: Tick| mined.partition_point(|&tick| tick <= end) as u32;
        Some(Settlement { tick, blocks: mined_until(tick) - mined_until(made), version })
    }

    fn report(
        &self,
        scenario: &Scenario,
        judgement: &Judgement,
        is_for_readers: bool,
    ) -> PaymentReport {
        let offers = is_for_readers && scenario.config::<PaymentsConfig>().lottery.is_none();
        let inputs = offers.then(|| follow_up::inputs(scenario, &self.held)).flatten();
        PaymentReport {
            id: format!("{}_{}", name(scenario, creator(self.id)), sequence_of(self.id)),
            subject: self.id,
            inputs: names(scenario, &self.held),
            decisions: names(scenario, &self.decided),
            verdict: judgement.subjects.get(&self.id).cloned().unwrap_or_default(),
            rounds: self.rounds,
            decide: inputs
                .map(|inputs| follow_up::scenarios(scenario, &inputs))
                .unwrap_or_default(),
            settled: None,
        }
    }
}

/// The name of a node.
fn name(scenario: &Scenario, node: NodeId) -> String {
    let given = scenario.names.get(node as usize).filter(|name| !name.is_empty());
    given.cloned().unwrap_or_else(|| node.to_string())
}

/// Counts the payments of which correct nodes received both versions first, and those for which
/// they all end with one version.
fn add_counts(measures: &mut Measures, scenario: &Scenario, payments: &[FinalVersions]) {
    if payments.is_empty() {
        return;
    }
    let is_settled = |payment: &&FinalVersions| payment.common(scenario).is_some();
    let contested = payments.iter().filter(|it| follow_up::inputs(scenario, &it.held).is_some());
    measures.insert("contested".into(), contested.count() as u64);
    measures.insert("settled".into(), payments.iter().filter(is_settled).count() as u64);
}
