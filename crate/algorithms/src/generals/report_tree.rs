//! The reports of one lieutenant at a moment with the majorities that lead to its decision.
//! The trees are built from the trace.

use super::eig_tree::{EigTree, Received, Votes};
use super::params::OmConfig;
use bivouac_protocol::Scenario;
use bivouac_scenario::ATTACK;
use bivouac_sim::trace::{EventKind, Trace};
use bivouac_sim::{NodeId, Round, Tick, Value};
use serde::Serialize;

/// The reports that a lieutenant has at a moment, and their majorities. Each level is a set of
/// columns with one entry for each path.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct ReportTree {
    /// The moment.
    #[cfg_attr(feature = "types", ts(type = "number"))]
    pub tick: Tick,
    /// The lieutenant.
    pub node: NodeId,
    /// The levels; the first is the commander's order. None for the commander.
    pub levels: Vec<Level>,
}

/// The paths of one length, with one entry for each in every column.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Level {
    /// How many paths of the next level continue each path of this one; 0 on the last level.
    pub relays: u32,
    /// The sender: the last node of the path.
    pub from: Vec<NodeId>,
    /// The report: `a`, `r`, `s` for silence that was noticed, `-` for nothing yet.
    pub heard: String,
    /// The message that brought it, if there is one.
    pub message: Vec<Option<u32>>,
    /// Votes for attack: the report itself and the majorities of the paths that continue it.
    pub attack: Vec<u32>,
    /// Votes for retreat.
    pub retreat: Vec<u32>,
    /// Their majority: `a`, `r`, or `-` without a vote.
    pub answer: String,
    /// `1` where no report of the path or its continuations is missing.
    pub complete: String,
}

/// The decisions of one general.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct VotesByRule {
    /// Every report counts as a vote.
    pub(super) flat: Votes,
    /// OM(m).
    pub(super) recursive: Votes,
}

/// The decisions of all generals at `tick`.
pub(super) fn answers(scenario: &Scenario, trace: &Trace, tick: Tick) -> Vec<VotesByRule> {
    let om: &OmConfig = scenario.config();
    let mut trees: Vec<EigTree> =
        (0..scenario.n).map(|me| EigTree::new(scenario.n, om.m, me)).collect();
    for_each_report(trace, tick, |_, node, path, report| {
        trees[node as usize].record(path, report);
    });
    let answers = trees
        .iter()
        .map(|tree| VotesByRule { flat: tree.count(om.tie), recursive: tree.resolve() });
    answers.collect()
}

/// The reports that one general has at `tick`.
fn tree_at(scenario: &Scenario, trace: &Trace, tick: Tick, node: NodeId) -> EigTree {
    let om: &OmConfig = scenario.config();
    let mut tree = EigTree::new(scenario.n, om.m, node);
    for_each_report(trace, tick, |_, other, path, report| {
        if other == node {
            tree.record(path, report);
        }
    });
    tree
}

/// Calls `record` for each report that reached a general up to `tick`, and for each silence that
/// one noticed, in the order of the run. Its first argument is the index of the event.
pub(super) fn for_each_report(
    trace: &Trace,
    tick: Tick,
    mut record: impl FnMut(usize, NodeId, &[u16], Received),
) {
    let events = trace.events();
    let mut silences = trace.silences().iter().peekable();
    for event in 0..events.time.partition_point(|time| time <= tick) {
        let node = events.node[event];
        if events.kind[event] == EventKind::ARRIVE.0 {
            let report = Received::Value(Value(events.value[event]));
            record(event, node, trace.path(events.message[event]), report);
        } else if let Some((_, path)) = silences.next_if(|(at, _)| *at as usize == event) {
            record(event, node, path.hops(), Received::Silence);
        }
    }
}

/// The tree of one general at `tick`. `None` if the run has no such general.
pub fn report_tree(
    scenario: &Scenario,
    trace: &Trace,
    tick: Tick,
    node: NodeId,
) -> Option<ReportTree> {
    super::config(scenario).filter(|_| node < scenario.n)?;
    let tree = tree_at(scenario, trace, tick, node);
    let votes = tree.resolved_levels();
    let messages = messages(&tree, trace, tick, node);
    let complete = complete(&tree);
    let levels = (0..votes.len()).map(|depth| {
        let heard = &tree.levels()[depth];
        let last = depth + 1 == votes.len();
        let indices = 0..heard.len();
        Level {
            relays: if last { 0 } else { tree.relays(depth) as u32 },
            from: indices.map(|index| tree.path(depth as Round + 1, index).sender()).collect(),
            heard: heard.iter().map(|&heard| symbol(heard)).collect(),
            message: messages[depth].clone(),
            attack: votes[depth].iter().map(|votes| votes.attack).collect(),
            retreat: votes[depth].iter().map(|votes| votes.retreat).collect(),
            answer: votes[depth].iter().map(|votes| letter(votes.answer)).collect(),
            complete: flags(complete[depth].iter().copied()),
        }
    });
    Some(ReportTree { tick, node, levels: levels.collect() })
}

fn letter(value: Option<Value>) -> char {
    value.map_or('-', |value| if value == ATTACK { 'a' } else { 'r' })
}

fn symbol(heard: Received) -> char {
    match heard {
        Received::Nothing => '-',
        Received::Silence => 's',
        Received::Value(value) => letter(Some(value)),
    }
}

fn flags(flags: impl Iterator<Item = bool>) -> String {
    flags.map(|flag| if flag { '1' } else { '0' }).collect()
}

/// The message that came along each path up to `tick`.
fn messages(tree: &EigTree, trace: &Trace, tick: Tick, node: NodeId) -> Vec<Vec<Option<u32>>> {
    let mut found: Vec<_> = tree.levels().iter().map(|level| vec![None; level.len()]).collect();
    let events = trace.events();
    let until = events.time.partition_point(|time| time <= tick);
    for event in 0..until {
        let arrives = events.kind[event] == EventKind::ARRIVE.0 && events.node[event] == node;
        if arrives {
            let path = trace.path(events.message[event]);
            found[path.len() - 1][tree.index(path)].get_or_insert(events.message[event]);
        }
    }
    found
}

/// Whether neither the path nor one that continues it misses a report.
fn complete(tree: &EigTree) -> Vec<Vec<bool>> {
    let mut levels: Vec<Vec<bool>> = Vec::new();
    for (depth, level) in tree.levels().iter().enumerate().rev() {
        let below = levels.last();
        let complete = level.iter().enumerate().map(|(index, &own)| {
            let rest = below.is_none_or(|below| {
                let relays = tree.relays(depth);
                below[index * relays..(index + 1) * relays].iter().all(|&complete| complete)
            });
            own != Received::Nothing && rest
        });
        let complete = complete.collect();
        levels.push(complete);
    }
    levels.reverse();
    levels
}

#[cfg(test)]
mod tests {
    use super::*;
    use bivouac_protocol::run::Run;

    fn finished(text: &str) -> Run {
        Run::begin(&crate::REGISTRY, text).expect("a valid scenario").finish()
    }

    #[test]
    fn a_path_is_complete_when_no_report_that_continues_it_is_missing() {
        let run = finished("v=2&alg=om&n=5&m=2&t=1");
        let at = |tick| report_tree(run.scenario(), run.trace(), tick, 2).unwrap();
        assert!(at(0).levels.iter().all(|level| !level.complete.contains('1')));
        let end = at(run.trace().ticks());
        assert!(end.levels.iter().all(|level| !level.complete.contains('0')));
        assert!(end.levels.iter().all(|level| level.message.iter().all(Option::is_some)));
        assert_eq!(end.levels.iter().map(|level| level.from.len()).collect::<Vec<_>>(), [1, 3, 6]);
    }
}
