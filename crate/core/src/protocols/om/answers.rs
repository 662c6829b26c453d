//! What each general would decide at a moment of a run, by both rules. The trees of reports are
//! built from the trace, not taken from the nodes.

use super::eig_tree::{EigTree, Received, Votes};
use super::params::OmConfig;
use super::receipts::counted_path;
use crate::analysis::moment::{Reply, Tally};
use crate::scenario::Scenario;
use crate::terms::{NodeId, Tick, Value};
use crate::trace::{RowKind, Trace};

/// The decisions of one general.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Answers {
    /// Every report counts as a vote.
    pub(super) flat: Votes,
    /// OM(m).
    pub(super) recursive: Votes,
}

/// The decisions of all generals at tick `t`.
pub(super) fn answers(scenario: &Scenario, trace: &Trace, t: Tick) -> Vec<Answers> {
    let om: &OmConfig = scenario.config();
    let mut trees: Vec<EigTree> =
        (0..scenario.n).map(|me| EigTree::new(scenario.n, om.m, me)).collect();
    for_each_report((om, trace), t, |node, path, report| {
        trees[node as usize].note(path, report);
    });
    let answers =
        trees.iter().map(|tree| Answers { flat: tree.count(om.tie), recursive: tree.resolve() });
    answers.collect()
}

/// The decisions of one general at tick `t`, with their votes.
pub(super) fn reply(scenario: &Scenario, trace: &Trace, t: Tick, node: NodeId) -> Reply {
    let tree = tree_at(scenario, trace, t, node);
    let tally = |votes: Votes| Tally {
        a: votes.attack,
        r: votes.retreat,
        answer: votes.answer.map(|value| scenario.alphabet().name(value)),
    };
    Reply {
        t,
        node,
        expected: tree.expected(),
        flat: tally(tree.count(scenario.config::<OmConfig>().tie)),
        recursive: tally(tree.resolve()),
    }
}

/// The reports that one general has at tick `t`.
pub(super) fn tree_at(scenario: &Scenario, trace: &Trace, t: Tick, node: NodeId) -> EigTree {
    let om: &OmConfig = scenario.config();
    let mut tree = EigTree::new(scenario.n, om.m, node);
    for_each_report((om, trace), t, |other, path, report| {
        if other == node {
            tree.note(path, report);
        }
    });
    tree
}

/// Calls `note` for each report that reached a general up to tick `t`, and for each silence that
/// one noticed.
fn for_each_report(
    (om, trace): (&OmConfig, &Trace),
    t: Tick,
    mut note: impl FnMut(NodeId, &[u16], Received),
) {
    let mut note = |node: NodeId, path: &[u16], report| {
        if let Some(path) = counted_path(om, path) {
            note(node, path, report);
        }
    };
    let rows = trace.rows();
    let until = rows.time.partition_point(|time| time <= t);
    for row in (0..until).filter(|&row| rows.kind[row] == RowKind::Arrive as u8) {
        let report = Received::Value(Value(rows.value[row]));
        note(rows.node[row], trace.path(rows.message[row]), report);
    }
    for (row, path) in trace.silences().iter().filter(|(row, _)| (*row as usize) < until) {
        note(rows.node[*row as usize], path.hops(), Received::Silence);
    }
}
