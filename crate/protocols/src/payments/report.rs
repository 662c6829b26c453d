//! The report on a network, payment by payment.

use super::config::PaymentsConfig;
use super::measures::measures;
use super::run::NetworkRun;
use crate::ledger::{self, BlockId, ItemId, creator, sequence_of};
use crate::lottery::{Miner, Peer};
use crate::protocol::properties::{Agreement, Termination, Validity};
use crate::protocol::report::{InstanceReport, Measures, Verdict, names};
use crate::protocol::{Decision, ProtocolReport, ProtocolRun, Scenario};
use bivouac_sim::{NodeId, Round, Value};

/// The report on a finished run.
pub(super) fn report(scenario: &Scenario, run: &NetworkRun) -> ProtocolReport {
    let payments = decided_payments(scenario, run);
    let instances: Vec<InstanceReport> =
        payments.iter().map(|payment| instance(scenario, payment)).collect();
    let mut measures = measures(scenario, run);
    add_decisions(&mut measures, &instances);
    ProtocolReport {
        decisions: vec![None; scenario.nodes() as usize],
        rounds: instances.iter().map(|instance| instance.rounds).max().unwrap_or(0),
        verdict: verdict(scenario, run, &instances),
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
        verdict: Some(check(scenario, &payment.held, &decisions)),
        rounds,
        messages: payment.messages,
    }
}

/// The name of a node.
fn name(scenario: &Scenario, node: NodeId) -> String {
    let given = scenario.names.get(node as usize).filter(|name| !name.is_empty());
    given.cloned().unwrap_or_else(|| node.to_string())
}

/// Whether the loyal agree on a version that one of them held.
pub(super) fn check(
    scenario: &Scenario,
    held: &[Option<Value>],
    decisions: &[Option<Value>],
) -> Verdict {
    let honest = || (0..scenario.n).filter(|&id| scenario.is_honest(id)).map(|id| id as usize);
    let first = honest().find_map(|id| decisions[id]);
    let differs = |id: usize| decisions[id].is_some() && decisions[id] != first;
    let missing = honest().any(|id| decisions[id].is_none());
    let agreement = match (honest().any(differs), missing) {
        (true, _) => Agreement::Violated,
        (false, true) => Agreement::Undecided,
        (false, false) => Agreement::Held,
    };
    let held = |value: Value| honest().any(|id| held[id] == Some(value));
    let valid = |value: Value| value.0 < scenario.values && held(value);
    let validity = match (agreement, first) {
        (Agreement::Held, Some(value)) if valid(value) => Validity::Held,
        (Agreement::Held, Some(_)) => Validity::Violated,
        _ => Validity::Vacuous,
    };
    let termination = if missing { Termination::Capped } else { Termination::Reached };
    Verdict { agreement, validity, termination }
}

/// Counts the payments on which all loyal peers agree, and those with a valid version.
fn add_decisions(measures: &mut Measures, instances: &[InstanceReport]) {
    if instances.is_empty() {
        return;
    }
    let verdicts = || instances.iter().filter_map(|one| one.verdict);
    let agreed = || verdicts().filter(|one| one.agreement == Agreement::Held);
    let valid = agreed().filter(|one| one.validity == Validity::Held).count();
    measures.insert("decided_about", instances.len() as u64);
    measures.insert("settled", agreed().count() as u64);
    measures.insert("settled_valid", valid as u64);
}

/// The verdict on all payments together: that of the worst one. If there are no payments, it says
/// whether the chains of loyal peers agree up to the block that is final.
fn verdict(scenario: &Scenario, run: &NetworkRun, instances: &[InstanceReport]) -> Verdict {
    if instances.is_empty() && ledger::items(run.engine().trace()).is_empty() {
        return verdict_on_chains(scenario, run);
    }
    combine(&instances.iter().filter_map(|instance| instance.verdict).collect::<Vec<_>>())
}

/// The worst of some verdicts.
pub(super) fn combine(verdicts: &[Verdict]) -> Verdict {
    let all = || verdicts.iter();
    let agreement = if all().any(|one| one.agreement == Agreement::Violated) {
        Agreement::Violated
    } else if all().any(|one| one.agreement == Agreement::Undecided) {
        Agreement::Undecided
    } else {
        Agreement::Held
    };
    let validity = if all().any(|one| one.validity == Validity::Violated) {
        Validity::Violated
    } else if agreement == Agreement::Held {
        Validity::Held
    } else {
        Validity::Vacuous
    };
    let capped = all().any(|one| one.termination == Termination::Capped);
    let termination = if capped { Termination::Capped } else { Termination::Reached };
    Verdict { agreement, validity, termination }
}

fn verdict_on_chains(scenario: &Scenario, run: &NetworkRun) -> Verdict {
    let peers = run.peers().iter().zip(0..).filter(|&(_, id)| scenario.is_honest(id));
    let chains: Vec<_> = peers.filter_map(|(peer, _)| peer.miner()).map(Miner::chain).collect();
    let height = final_height(run, chains.iter().map(|chain| chain.height()));
    check_final_blocks(chains.iter().map(|chain| chain.at(height)))
}

/// The greatest height that is final in all chains of these heights.
pub(super) fn final_height(run: &NetworkRun, heights: impl IntoIterator<Item = u32>) -> u32 {
    let confirm = run.lottery().map_or(1, |lottery| lottery.confirm);
    (heights.into_iter().min().unwrap_or(0) + 1).saturating_sub(confirm)
}

/// Whether all chains have the same block at that height.
pub(super) fn check_final_blocks(mut at: impl Iterator<Item = Option<BlockId>>) -> Verdict {
    let first = at.next().flatten();
    let agreement = if first.is_none() {
        Agreement::Undecided
    } else if at.all(|block| block == first) {
        Agreement::Held
    } else {
        Agreement::Violated
    };
    let termination = if first.is_none() { Termination::Capped } else { Termination::Reached };
    Verdict { agreement, validity: Validity::Vacuous, termination }
}
