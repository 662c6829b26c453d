//! The report on gossip or a lottery, payment by payment.

use super::config::PaymentsConfig;
use super::decide;
use super::measures::measures;
use crate::ledger::{self, PaymentId, creator, sequence_of};
use crate::lottery::{GossipNode, Miner};
use crate::protocol::monitor::Verdicts;
use crate::protocol::report::{Measures, PaymentReport, names};
use crate::protocol::{ProtocolReport, Scenario};
use bivouac_sim::engine::Engine;
use bivouac_sim::{NodeId, Round, Value};

/// The report on a finished run.
pub(super) fn report(scenario: &Scenario, engine: &Engine) -> ProtocolReport {
    let (nodes, trace) = (&engine.nodes()[..scenario.n as usize], engine.trace());
    let ids = ledger::payments(trace).into_iter().map(|payment| payment.a.id);
    let versions: Vec<Versions> = ids.map(|id| Versions::of(scenario, nodes, id)).collect();
    let mut measures = measures(scenario, nodes, engine);
    add_counts(&mut measures, scenario, &versions);
    let payments: Vec<_> =
        versions.iter().map(|it| it.report(scenario, trace.keeps_all())).collect();
    let rounds = payments.iter().map(|payment| payment.rounds).max().unwrap_or(0);
    let decisions = vec![None; scenario.nodes() as usize];
    ProtocolReport { measures, payments, ..ProtocolReport::of_decisions(decisions, rounds) }
}

/// The versions of one payment at the end of a run.
struct Versions {
    id: PaymentId,
    /// What each node received first.
    held: Vec<Option<Value>>,
    /// The same, or what is confirmed in its chain.
    decided: Vec<Option<Value>>,
    rounds: Round,
}

impl Versions {
    fn of(scenario: &Scenario, nodes: &[GossipNode], id: PaymentId) -> Self {
        let PaymentsConfig { gossip, lottery, .. } = scenario.config();
        let stored = || nodes.iter().map(|node| node.store().get(id));
        let held: Vec<_> = stored().map(|stored| Some(stored?.payment.version)).collect();
        if let Some(lottery) = lottery {
            let chains = || nodes.iter().filter_map(GossipNode::miner).map(Miner::chain);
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

    fn report(&self, scenario: &Scenario, is_for_readers: bool) -> PaymentReport {
        let offers = is_for_readers && scenario.config::<PaymentsConfig>().lottery.is_none();
        let inputs = offers.then(|| decide::inputs(scenario, &self.held)).flatten();
        PaymentReport {
            id: format!("{}_{}", name(scenario, creator(self.id)), sequence_of(self.id)),
            subject: self.id,
            inputs: names(scenario, &self.held),
            decisions: names(scenario, &self.decided),
            verdict: Verdicts::default(),
            rounds: self.rounds,
            decide: inputs.map(|inputs| decide::scenarios(scenario, &inputs)).unwrap_or_default(),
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
fn add_counts(measures: &mut Measures, scenario: &Scenario, payments: &[Versions]) {
    if payments.is_empty() {
        return;
    }
    let is_settled = |payment: &&Versions| {
        let mut versions = scenario.correct_nodes().map(|node| payment.decided[node as usize]);
        versions.next().flatten().is_some_and(|first| versions.all(|it| it == Some(first)))
    };
    let contested = payments.iter().filter(|it| decide::inputs(scenario, &it.held).is_some());
    measures.insert("contested", contested.count() as u64);
    measures.insert("settled", payments.iter().filter(is_settled).count() as u64);
}
