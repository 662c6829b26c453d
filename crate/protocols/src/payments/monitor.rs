//! The verdicts along a run of a network, on each payment and on all together.
//!
//! Beside agreement, validity and termination there are these properties of the correct peers:
//! * `convergence`: gossip gave them the same version;
//! * `delivery`: it gave each of them some version of every payment;
//! * `same_chain`: their chains end in the same block;
//! * `finality`: no final payment of theirs was reversed;
//! * `no_double_spend`: none of their chains has both versions of a payment, where one could.

use super::config::PaymentsConfig;
use super::report::{
    DecidedPayment, check, check_final_blocks, combine, decided_payments, final_height,
};
use super::run::NetworkRun;
use crate::ledger::{self, Block, BlockId, ItemId};
use crate::lottery::ChainRule;
use crate::protocol::monitor::{Change, check_decisions, replay, statuses};
use crate::protocol::{ProtocolRun, Scenario};
use bivouac_sim::trace::{EventKind, Status, Trace, VerdictEvent, VerdictLog};
use bivouac_sim::{NodeId, Tick, Value};
use std::collections::{BTreeMap, BTreeSet};

/// How the versions of one payment at the peers change.
struct History {
    id: ItemId,
    since: Tick,
    /// The version that gossip gave each peer.
    held: Vec<Option<Value>>,
    changes: Vec<Change<Value>>,
}

struct Monitor<'a> {
    scenario: &'a Scenario,
    trace: &'a Trace,
    correct: Vec<NodeId>,
    /// When what follows gossip began.
    phase: Option<Tick>,
}

/// The verdicts along a finished run.
pub(super) fn verdicts(scenario: &Scenario, run: &NetworkRun) -> VerdictLog {
    let trace = run.engine().trace();
    let phase = trace.rows_of(&[ledger::PHASE]).next().map(|(_, row)| trace.rows().time.at(row));
    let correct = (0..scenario.n).filter(|&id| scenario.is_honest(id)).collect();
    let monitor = Monitor { scenario, trace, correct, phase };
    let payments = decided_payments(scenario, run);
    let mut log = VerdictLog::default();
    if let Some(first) = ledger::items(trace).first() {
        log = monitor.check_payments(phase.unwrap_or(first.tick), monitor.decided(run, &payments));
    }
    if scenario.config::<PaymentsConfig>().lottery.is_none() {
        monitor.check_gossip(&mut log, &payments.iter().map(|payment| payment.id).collect());
    }
    monitor.check_chains(&mut log, run);
    log
}

impl Monitor<'_> {
    /// The rows of some kinds, by payment.
    fn changes(&self, kinds: &[EventKind]) -> BTreeMap<ItemId, Vec<Change<Value>>> {
        let (rows, mut found) = (self.trace.rows(), BTreeMap::<_, Vec<_>>::new());
        for (kind, row) in self.trace.rows_of(kinds) {
            let value = (kind != ledger::REVERSE).then_some(Value(rows.value[row]));
            let change = (rows.time.at(row), rows.node[row], value);
            found.entry(rows.subject_id[row]).or_default().push(change);
        }
        found
    }

    /// How the peers came to the decisions that they have in the end.
    fn decided(&self, run: &NetworkRun, payments: &[DecidedPayment]) -> Vec<History> {
        let votes = self.phase.is_some() && run.lottery().is_none();
        let mut rows = self.changes(match run.lottery() {
            Some(_) => &[ledger::CONFIRM, ledger::REVERSE],
            None if votes => &[EventKind::DECIDE, EventKind::UNANIMOUS],
            None => &[ledger::STORE],
        });
        let history = |(index, payment): (usize, &DecidedPayment)| {
            let mut changes = rows.remove(&payment.id).unwrap_or_default();
            let mut ticks = vec![self.trace.ticks(); payment.decided.len()];
            // A vote may consist of several instances. A peer decides with the last of them, or
            // when the observer, which is no node, sees all agree.
            if votes {
                for (t, node, _) in changes.drain(..) {
                    match ticks.get_mut(node as usize) {
                        Some(tick) => *tick = t,
                        None => ticks.fill(t),
                    }
                }
            }
            let last = ticks.into_iter().zip(0..).zip(&payment.decided);
            changes.extend(last.map(|((t, node), decided)| (t, node, decided.map(|it| it.0))));
            let since = self.phase.unwrap_or(ledger::items(self.trace)[index].tick);
            History { id: payment.id, since, held: payment.held.clone(), changes }
        };
        payments.iter().enumerate().map(history).collect()
    }

    /// Agreement, validity and termination: of each payment, and from `start` on of all together.
    fn check_payments(&self, start: Tick, payments: Vec<History>) -> VerdictLog {
        let end = self.trace.ticks();
        let indices: Vec<u32> = (0..payments.len() as u32).collect();
        let (mut each, mut verdicts) = (VerdictLog::default(), Vec::new());
        for (History { id, since, held, changes }, index) in payments.into_iter().zip(0..) {
            replay(&self.correct, (since, end), changes, |now| {
                let check = |decisions: &[Option<Value>]| check(self.scenario, &held, decisions);
                let verdict = check_decisions(&mut each, Some(id), now, check);
                verdicts.push((now.t, index, Some(verdict)));
            });
        }
        let mut all = VerdictLog::default();
        replay(&indices, (start, end), verdicts, |now| {
            let verdict = combine(&now.distinct().flatten().collect::<Vec<_>>());
            for (property, status) in statuses(verdict, now.is_final) {
                all.note(now.t, (property, None), status, || each.nodes_at(now.t, property));
            }
        });
        all.append(each);
        all
    }

    /// Convergence and delivery are agreement and termination of the stored versions. These also
    /// count as the decisions about payments that are not `contested`.
    fn check_gossip(&self, log: &mut VerdictLog, contested: &BTreeSet<ItemId>) {
        log.note(0, ("convergence", None), Status::Vacuous, Vec::new);
        let Some(first) = ledger::items(self.trace).into_iter().next() else { return };
        log.note(first.tick, ("convergence", None), Status::Undecided, Vec::new);
        let mut rows = self.changes(&[ledger::STORE]);
        let stored = ledger::items(self.trace).into_iter().map(|item| History {
            id: item.a.id,
            since: item.tick,
            held: vec![None; self.scenario.n as usize],
            changes: rows.remove(&item.a.id).unwrap_or_default(),
        });
        for event in self.check_payments(first.tick, stored.collect()).into_events() {
            let VerdictEvent { t, property, subject, status, nodes } = event;
            let (name, shown) = match property {
                // Peers that still have to decide may end up with one version.
                "agreement" if status == Status::Violated && self.phase.is_some() => {
                    ("convergence", Status::Undecided)
                }
                "agreement" => ("convergence", status),
                "termination" => ("delivery", status),
                _ => continue,
            };
            if name == "convergence" || subject.is_none() {
                log.note(t, (name, subject), shown, || nodes.clone());
            }
            if let Some((phase, id)) = self.phase.zip(subject)
                && !contested.contains(&id)
            {
                log.note(t.max(phase), (property, subject), status, || nodes);
            }
        }
    }

    /// The properties of chains. Without payments, the peers have to agree on the final block.
    fn check_chains(&self, log: &mut VerdictLog, run: &NetworkRun) {
        let (trace, rows, lottery) = (self.trace, self.trace.rows(), run.lottery());
        let blocks =
            Blocks(ledger::blocks(trace).into_iter().map(|(_, block)| (block.id, block)).collect());
        let doubles = lottery.filter(|lottery| lottery.rule != ChainRule::OneVersion);
        let doubles = doubles.map(|_| blocks.with_double_spend(trace));
        let heads = trace.rows_of(&[ledger::HEAD, ledger::REORGANISE]);
        let heads =
            heads.map(|(_, at)| (rows.time.at(at), rows.node[at], Some(rows.subject_id[at])));
        replay(&self.correct, (0, trace.ticks()), heads.collect(), |now| {
            let same = lottery.is_some() && now.distinct().count() <= 1;
            let same = if same { Status::Held } else { Status::Undecided };
            log.note(now.t, ("same_chain", None), same, Vec::new);
            if let Some(doubles) = &doubles {
                let nodes = now.nodes_with(|head| head.is_some_and(|id| doubles.contains(&id)));
                let status = if nodes.is_empty() { Status::Held } else { Status::Violated };
                log.note(now.t, ("no_double_spend", None), status, || nodes);
            }
            if ledger::items(trace).is_empty() {
                let height = |head| blocks.back(head).next().map_or(0, |block| block.height);
                let wanted = final_height(run, now.distinct().map(height));
                let block = |head| blocks.back(head).find(|it| it.height == wanted).map(|it| it.id);
                let verdict = check_final_blocks(now.distinct().map(block));
                for (property, status) in statuses(verdict, now.is_final) {
                    log.note(now.t, (property, None), status, || match status {
                        Status::Violated => now.differing(|head| block(Some(head))),
                        _ => now.nodes_with(|head| final_height(run, [height(head)]) == 0),
                    });
                }
            }
        });
        if lottery.is_some() {
            log.note(0, ("finality", None), Status::Held, Vec::new);
        }
        let mut reversals = trace.rows_of(&[ledger::REVERSE]).map(|(_, row)| row);
        if let Some(row) = reversals.find(|&row| self.correct.contains(&rows.node[row])) {
            let nodes = || vec![rows.node[row]];
            log.note(rows.time.at(row), ("finality", None), Status::Violated, nodes);
        }
    }
}

/// All blocks of a run, by id.
struct Blocks<'a>(BTreeMap<BlockId, &'a Block>);

impl Blocks<'_> {
    /// The chain from its last block backwards.
    fn back(&self, head: Option<BlockId>) -> impl Iterator<Item = &Block> {
        let block = |id| self.0.get(&id).copied();
        std::iter::successors(head.and_then(block), move |child| block(child.parent))
    }

    /// The blocks whose chain has a payment twice.
    fn with_double_spend(&self, trace: &Trace) -> BTreeSet<BlockId> {
        let mut found = BTreeSet::new();
        for (_, block) in ledger::blocks(trace) {
            let mut paid = BTreeSet::new();
            let mut payments = self.back(Some(block.id)).flat_map(|block| &block.payments);
            if found.contains(&block.parent)
                || !block.payments.is_empty() && payments.any(|payment| !paid.insert(payment.id))
            {
                found.insert(block.id);
            }
        }
        found
    }
}
