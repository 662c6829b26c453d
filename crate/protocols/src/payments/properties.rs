//! The properties of gossip, and of a vote that follows it. Each is judged for each payment, and
//! holds for the run if it holds for all.

use super::config::PaymentsConfig;
use super::report::decided_payments;
use super::run::NetworkRun;
use crate::ledger::{self, ItemId};
use crate::lottery;
use crate::protocol::cost::limit;
use crate::protocol::monitor::{Judgement, Outcome, Property, PropertyInfo, listed};
use crate::protocol::properties::{Change, Nodes, Replay};
use crate::protocol::violation::{End, Reason, Violation};
use crate::protocol::{ProtocolRun, Scenario};
use bivouac_scenario::Alphabet;
use bivouac_sim::trace::{EventKind, Trace};
use bivouac_sim::{TAMPERED, Value};
use std::collections::BTreeMap;

/// The version of one payment at each node.
type Versions = Nodes<Value>;

fn name(version: Value) -> String {
    Alphabet::Letters.name(version).into()
}

/// About the versions that nodes have stored.
fn of_gossip() -> Vec<Property<Versions>> {
    vec![
        Property::eventually("delivery", "delivery", |nodes: &Versions, _| {
            nodes.all_have_one(Reason::Missing)
        }),
        Property::eventually("convergence", "payments-convergence", |nodes: &Versions, is_over| {
            nodes.convergence(is_over, &name)
        }),
    ]
}

/// About the versions that nodes have decided, after gossip gave them these.
fn of_vote(held: Vec<Option<Value>>) -> Vec<Property<Versions>> {
    vec![
        Property::always("agreement", "payments-agreement", |nodes: &Versions, is_over| {
            nodes.agreement(is_over, &name)
        }),
        Property::always("validity", "payments-validity", move |nodes: &Versions, is_over| {
            nodes.validity(is_over, |node, version| {
                let was_held = nodes.honest().any(|(it, _)| held[it as usize] == Some(version));
                (!was_held)
                    .then(|| Violation::new(Reason::NotHeld, vec![node], vec![name(version)]))
            })
        }),
        Property::eventually("termination", "payments-termination", |nodes: &Versions, _| {
            nodes.all_have_one(Reason::Undecided)
        }),
    ]
}

/// About the versions that are confirmed in the chains. It is no property of the run, which may end
/// with payments that are too new.
fn of_confirmations() -> Vec<Property<Versions>> {
    vec![Property::eventually("confirmation", "confirmation", |nodes: &Versions, is_over| {
        match nodes.all_have_one(Reason::Missing) {
            Outcome::Held => nodes.convergence(is_over, &name),
            other => other,
        }
    })]
}

/// A vote or a lottery after gossip repairs what gossip leaves. So only its properties are those of
/// the run.
pub(super) fn list(scenario: &Scenario) -> Vec<PropertyInfo> {
    let config: &PaymentsConfig = scenario.config();
    match config.then {
        _ if config.any_lottery().is_some() => lottery::properties::list(),
        Some(_) => listed(of_vote(Vec::new())),
        None => listed(of_gossip()),
    }
}

/// The judgement on a finished run.
pub(super) fn judge(scenario: &Scenario, run: &NetworkRun) -> Judgement {
    let (config, trace) = (scenario.config::<PaymentsConfig>(), run.engine().trace());
    let error = run.output().and_then(|output| output.fault);
    let end = (u128::from(trace.sent()) < limit(scenario)).then_some(End::Stop);
    let replay = Replay::new(scenario, trace, end.filter(|_| error.is_none()));
    let phase = config.then.as_ref().and_then(|_| trace.rows_of(&[ledger::PHASE]).next());
    let gossip = |replay: &Replay| {
        each_payment(scenario, replay, changes(trace, &[ledger::STORE]), of_gossip)
    };
    let mut judgement = if let Some(lottery) = config.any_lottery() {
        // Only readers ask about single payments. In a sweep that would be a sixth of the time.
        let confirmed =
            trace.keeps_all().then(|| changes(trace, &[ledger::CONFIRM, ledger::REVERSE]));
        let each = each_payment(scenario, &replay, confirmed.unwrap_or_default(), of_confirmations);
        lottery::properties::judge(scenario, lottery, trace, &replay).with_subjects(each)
    } else if let Some((_, phase)) = phase {
        Judgement::of_all(list(scenario), each_vote(scenario, run, &replay, phase))
    } else {
        Judgement::of_all(list(scenario), gossip(&replay))
    };
    if let Some((_, phase)) = phase {
        let before = replay.until(trace.rows().time.at(phase), end);
        judgement = judgement.with_subjects(gossip(&before));
    }
    if let Some(error) = error {
        judgement.abandon(error.into());
    }
    judgement
}

/// The changes that the rows of some kinds make, for each payment that was made.
fn changes(trace: &Trace, kinds: &[EventKind]) -> BTreeMap<ItemId, Vec<Change<Value>>> {
    let made = ledger::items(trace).into_iter().map(|item| (item.a.id, Vec::new()));
    let (rows, mut found) = (trace.rows(), made.collect::<BTreeMap<_, _>>());
    for (kind, row) in trace.rows_of(kinds) {
        if let Some(changes) = found.get_mut(&rows.subject_id[row]) {
            let version = (kind != ledger::REVERSE).then_some(Value(rows.value[row]));
            changes.push((row, rows.node[row], version));
        }
    }
    found
}

fn each_payment(
    scenario: &Scenario,
    replay: &Replay,
    changes: BTreeMap<ItemId, Vec<Change<Value>>>,
    properties: fn() -> Vec<Property<Versions>>,
) -> Vec<(ItemId, Judgement)> {
    let judge = |(id, changes)| (id, replay.judge(properties(), Nodes::of(scenario), changes));
    changes.into_iter().map(judge).collect()
}

/// The judgement on each payment that a correct node has received. One that is not contested is
/// decided when the vote begins, in the row `phase`.
fn each_vote(
    scenario: &Scenario,
    run: &NetworkRun,
    replay: &Replay,
    phase: usize,
) -> Vec<(ItemId, Judgement)> {
    let (trace, n) = (run.engine().trace(), scenario.n as usize);
    let contested = decided_payments(scenario, run);
    let judge = |(id, rows): (ItemId, Vec<Change<Value>>)| {
        // A vote may consist of several instances. A node decides with the last of them, or when
        // the observer, which is no node, sees all agree.
        let mut last = vec![phase; n];
        for (row, node, _) in rows {
            match last.get_mut(node as usize) {
                Some(own) => *own = row,
                None => last.fill(row),
            }
        }
        let stored =
            run.peers()[..n].iter().map(|peer| Some(peer.store().get(id)?.payment.version));
        let held: Vec<_> = stored.map(|it| it.filter(|&version| version != TAMPERED)).collect();
        let decided = match contested.iter().find(|payment| payment.id == id) {
            Some(payment) => payment.decided.iter().map(|it| Some((*it)?.0)).collect(),
            None => held.clone(),
        };
        scenario.correct_nodes().find_map(|node| held[node as usize])?;
        let decisions = last.into_iter().zip(0..).zip(decided);
        let mut decisions: Vec<_> = decisions.map(|((row, node), it)| (row, node, it)).collect();
        decisions.sort_unstable();
        Some((id, replay.judge(of_vote(held), Nodes::of(scenario), decisions)))
    };
    changes(trace, &[EventKind::DECIDE, EventKind::UNANIMOUS])
        .into_iter()
        .filter_map(judge)
        .collect()
}
