//! Applies the definitions that give the report's verdicts to each moment of a recorded run.
//!
//! It reads the rows when the run is over, because only then is it known which nodes are correct: a
//! node may become Byzantine later, and a crashed one may restart.

use super::Scenario;
use super::properties::{self, Agreement, Termination, Validity};
use super::report::Verdict;
use bivouac_sim::trace::{EventKind, Status, Trace, VerdictLog};
use bivouac_sim::{NO_PROPOSAL, NodeId, SubjectId, Tick, Value};

/// From this tick on, this node has this value.
pub(crate) type Change<T> = (Tick, NodeId, Option<T>);

/// What the correct nodes have at a moment.
pub(crate) struct Snapshot<'a, T> {
    pub(crate) t: Tick,
    /// Whether the run is over.
    pub(crate) is_final: bool,
    /// By id, up to the last correct node.
    pub values: Vec<Option<T>>,
    correct: &'a [NodeId],
    counts: Vec<(Option<T>, usize)>,
}

impl<T: Copy + PartialEq> Snapshot<'_, T> {
    /// The different values of the correct nodes.
    pub(crate) fn distinct(&self) -> impl Iterator<Item = Option<T>> + Clone + '_ {
        self.counts.iter().map(|&(value, _)| value)
    }

    /// The correct nodes whose value passes a test.
    pub(crate) fn nodes_with(&self, test: impl Fn(Option<T>) -> bool) -> Vec<NodeId> {
        let passed: Vec<_> = self.distinct().filter(|&value| test(value)).collect();
        let nodes = self.correct.iter().copied();
        nodes.filter(|&node| passed.contains(&self.values[node as usize])).collect()
    }

    /// The first correct node with a value, and the first whose value has another `key`.
    pub(crate) fn differing<K: PartialEq>(&self, key: impl Fn(T) -> K) -> Vec<NodeId> {
        let keyed = |&node: &NodeId| Some((node, key(self.values[node as usize]?)));
        let mut nodes = self.correct.iter().filter_map(keyed);
        let Some((one, first)) = nodes.next() else { return Vec::new() };
        nodes.find(|(_, other)| *other != first).map_or(Vec::new(), |(two, _)| vec![one, two])
    }

    /// Returns whether the set of different values has changed.
    fn set(&mut self, node: NodeId, value: Option<T>) -> bool {
        let old = std::mem::replace(&mut self.values[node as usize], value);
        let before = self.counts.len();
        match self.counts.iter_mut().find(|entry| entry.0 == value) {
            Some(entry) => entry.1 += 1,
            None => self.counts.push((value, 1)),
        }
        let is_new = self.counts.len() > before;
        self.counts.retain_mut(|entry| {
            entry.1 -= usize::from(entry.0 == old);
            entry.1 > 0
        });
        is_new || self.counts.len() < before
    }
}

/// Applies changes by time, and calls `check` at the start, at the end, and whenever the set of
/// different values changes. No verdict depends on more. `correct` is ascending.
pub(crate) fn replay<T: Copy + PartialEq>(
    correct: &[NodeId],
    (start, end): (Tick, Tick),
    mut changes: Vec<Change<T>>,
    mut check: impl FnMut(&Snapshot<T>),
) {
    let values = vec![None; correct.last().map_or(0, |&last| last as usize + 1)];
    let counts = if correct.is_empty() { Vec::new() } else { vec![(None, correct.len())] };
    let mut now = Snapshot { t: start, is_final: false, values, correct, counts };
    check(&now);
    changes.sort_by_key(|change| change.0);
    for (t, node, value) in changes {
        if correct.binary_search(&node).is_ok() && now.set(node, value) {
            now.t = t.max(start);
            check(&now);
        }
    }
    check(&Snapshot { t: end, is_final: true, ..now });
}

/// Agreement, validity and termination by name. While decisions can still come, they may be
/// invalid, and termination has not failed.
pub(crate) fn statuses(verdict: Verdict, is_final: bool) -> [(&'static str, Status); 3] {
    let termination = match verdict.termination {
        Termination::Reached => Status::Reached,
        Termination::Capped if is_final => Status::Capped,
        Termination::Capped => Status::Undecided,
    };
    let agreement = match verdict.agreement {
        Agreement::Held => Status::Held,
        Agreement::Violated => Status::Violated,
        Agreement::Undecided => Status::Undecided,
    };
    let validity = match verdict.validity {
        Validity::Violated => Status::Violated,
        _ if termination == Status::Undecided => Status::Undecided,
        Validity::Held => Status::Held,
        Validity::Vacuous => Status::Vacuous,
    };
    [("agreement", agreement), ("validity", validity), ("termination", termination)]
}

/// Notes and returns the verdict of `judge` on the decisions at a moment.
pub(crate) fn check_decisions(
    log: &mut VerdictLog,
    subject: Option<SubjectId>,
    now: &Snapshot<Value>,
    judge: impl Fn(&[Option<Value>]) -> Verdict,
) -> Verdict {
    let verdict = judge(&now.values);
    let if_all_decide = |value| judge(&vec![value; now.values.len()]).validity;
    let [agreement, mut validity, termination] = statuses(verdict, now.is_final);
    // If even a unanimous decision is neither valid nor invalid, no decision to come will be valid.
    if validity.1 != Status::Violated && if_all_decide(Some(Value(0))) == Validity::Vacuous {
        validity.1 = Status::Vacuous;
    }
    let invalid = || now.nodes_with(|value| if_all_decide(value) == Validity::Violated);
    log.note(now.t, (agreement.0, subject), agreement.1, || now.differing(|value| value));
    log.note(now.t, (validity.0, subject), validity.1, invalid);
    log.note(now.t, (termination.0, subject), termination.1, || now.nodes_with(|it| it.is_none()));
    verdict
}

/// The verdicts along a run in which nodes decide one value.
pub fn verdicts(scenario: &Scenario, trace: &Trace) -> VerdictLog {
    let correct: Vec<NodeId> = properties::deciders(scenario).collect();
    let mut log = VerdictLog::default();
    replay(&correct, (0, trace.ticks()), decisions(scenario, trace), |now| {
        check_decisions(&mut log, None, now, |decisions| Verdict::of(scenario, decisions));
    });
    log
}

/// The decisions in a trace. Once an observer has seen all nodes agree, the value of a node that
/// has not decided counts as its decision.
fn decisions(scenario: &Scenario, trace: &Trace) -> Vec<Change<Value>> {
    let rows = trace.rows();
    let agreed =
        trace.rows_of(&[EventKind::UNANIMOUS]).next().filter(|_| scenario.capabilities().observer);
    let agreed = agreed.map(|(_, row)| rows.time.at(row));
    let mut decided_at = vec![Tick::MAX; scenario.nodes() as usize];
    let change = |(_, row): (EventKind, usize)| {
        let value = Some(Value(rows.value[row])).filter(|&value| value != NO_PROPOSAL);
        (rows.time.at(row), rows.node[row], value)
    };
    let mut changes: Vec<_> = trace.rows_of(&[EventKind::DECIDE]).map(change).collect();
    let Some(agreed) = agreed else { return changes };
    for &(t, node, _) in changes.iter().rev() {
        decided_at[node as usize] = t;
    }
    let held = trace.rows_of(&[EventKind::HOLD]).map(change);
    let held = held.map(|(t, node, value)| (t.max(agreed), node, value));
    changes.extend(held.filter(|&(t, node, _)| t < decided_at[node as usize]));
    changes
}
