//! The report on a network, payment by payment.

use super::config::PaymentsConfig;
use super::measures::measures;
use super::run::NetworkRun;
use crate::ledger::{self, ItemId, creator, sequence_of};
use crate::lottery::Peer;
use crate::protocol::monitor::Verdicts;
use crate::protocol::report::{InstanceReport, Measures, names};
use crate::protocol::{Decision, ProtocolReport, ProtocolRun, Scenario};
use bivouac_sim::{NodeId, Round, Value};

/// The report on a finished run.
pub(super) fn report(scenario: &Scenario, run: &NetworkRun) -> ProtocolReport {
    let payments = decided_payments(scenario, run);
    let instances: Vec<InstanceReport> =
        payments.iter().map(|payment| instance(scenario, payment)).collect();
    let mut measures = measures(scenario, run);
    add_decisions(&mut measures, scenario, &payments);
    ProtocolReport {
        decisions: vec![None; scenario.nodes() as usize],
        rounds: instances.iter().map(|instance| instance.rounds).max().unwrap_or(0),
        measures,
        instances,
        generals: None,
        output: run.output(),
    }
}

/// A payment with the versions that the peers held and decided on.
pub(super) struct DecidedPayment {
    pub(super) id: ItemId,
    pub(super) held: Vec<Option<Value>>,
    pub(super) decided: Vec<Decision>,
    messages: u32,
}

/// The decisions about all contested payments; without a vote, those about all payments. Then a
/// peer decides on the version that it holds, or with a lottery on the one in its chain.
pub(super) fn decided_payments(scenario: &Scenario, run: &NetworkRun) -> Vec<DecidedPayment> {
    if let Some(left) = run.left() {
        let payment = left.contested.iter().enumerate().map(|(index, payment)| DecidedPayment {
            id: payment.id,
            held: payment.held.clone(),
            decided: run.decisions(index),
            messages: run.messages(index),
        });
        return payment.collect();
    }
    let trace = run.engine().trace();
    let peers = &run.peers()[..scenario.n as usize];
    let payment = ledger::items(trace).into_iter().map(|item| {
        let id = item.a.id;
        let version = |peer: &Peer| peer.store().get(id).map(|stored| stored.payment.version);
        let held: Vec<Option<Value>> = peers.iter().map(version).collect();
        let decided = if run.lottery().is_some() {
            run.decisions_in_chains(id)
        } else {
            let round = rounds_until_held(scenario, peers, id);
            held.iter().zip(round).map(|(held, round)| held.map(|it| (it, round))).collect()
        };
        DecidedPayment { id, held, decided, messages: trace.sent() }
    });
    payment.collect()
}

/// After how many rounds of gossip each peer held a payment, since the first peer did; 0 where
/// gossip has no rounds.
fn rounds_until_held(scenario: &Scenario, peers: &[Peer], id: ItemId) -> Vec<Round> {
    let PaymentsConfig { gossip, .. } = scenario.config();
    if !gossip.service.has_rounds() {
        return vec![0; peers.len()];
    }
    let round = |peer: &Peer| peer.store().get(id).map(|held| gossip.round_at(held.tick));
    let first = peers.iter().filter_map(round).min().unwrap_or(0);
    let since = |peer: &Peer| round(peer).map_or(0, |round| round - first);
    peers.iter().map(|peer| since(peer).min(Round::MAX.into()) as Round).collect()
}

fn instance(scenario: &Scenario, payment: &DecidedPayment) -> InstanceReport {
    let decisions: Vec<Option<Value>> =
        payment.decided.iter().map(|decided| decided.map(|(value, _)| value)).collect();
    let rounds = payment.decided.iter().flatten().map(|&(_, round)| round).max().unwrap_or(0);
    InstanceReport {
        id: format!("{}_{}", name(scenario, creator(payment.id)), sequence_of(payment.id)),
        payment: payment.id,
        inputs: names(scenario, &payment.held),
        decisions: names(scenario, &decisions),
        verdict: Verdicts::default(),
        rounds,
        messages: payment.messages,
    }
}

/// The name of a node.
fn name(scenario: &Scenario, node: NodeId) -> String {
    let given = scenario.names.get(node as usize).filter(|name| !name.is_empty());
    given.cloned().unwrap_or_else(|| node.to_string())
}

/// Counts the payments for which all loyal peers end with one version, and those of them with a
/// version that one of them held.
fn add_decisions(measures: &mut Measures, scenario: &Scenario, payments: &[DecidedPayment]) {
    if payments.is_empty() {
        return;
    }
    let correct = || scenario.correct_nodes().map(|node| node as usize);
    let settled = payments.iter().filter_map(|payment| {
        let mut versions = correct().map(|node| payment.decided[node].map(|(version, _)| version));
        let first = versions.next()??;
        let was_held = correct().any(|node| payment.held[node] == Some(first));
        versions.all(|it| it == Some(first)).then_some(was_held && first.0 < scenario.values)
    });
    let settled: Vec<bool> = settled.collect();
    measures.insert("decided_about", payments.len() as u64);
    measures.insert("settled", settled.len() as u64);
    measures.insert("settled_valid", settled.iter().filter(|&&is_valid| is_valid).count() as u64);
}
