//! The reports of one lieutenant at a moment with the majorities that lead to its decision, and
//! which of them would change the decision. The trees are built from the trace.

use super::eig_tree::{EigTree, Received, Votes};
use super::params::{OmConfig, Tie};
use crate::protocol::Scenario;
use crate::protocol::report::Named;
use bivouac_scenario::{ATTACK, RETREAT};
use bivouac_sim::trace::{EventKind, Trace};
use bivouac_sim::{NodeId, Round, Tick, Value};
use serde::Serialize;

/// What a node would decide at a moment, by both rules.
#[derive(Clone, Copy, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Reply {
    /// The moment.
    #[cfg_attr(feature = "types", ts(type = "number"))]
    pub t: Tick,
    /// The node.
    pub node: NodeId,
    /// How many reports it can receive in all.
    pub expected: u32,
    /// Every report counts as a vote.
    pub flat: Tally,
    /// OM(m): the votes of the last majority.
    pub recursive: Tally,
}

/// Votes and their majority.
#[derive(Clone, Copy, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Tally {
    /// Votes for attack.
    pub a: u32,
    /// Votes for retreat.
    pub r: u32,
    /// The answer; `None` without votes.
    pub answer: Named,
}

/// The reports that a lieutenant has at a moment, and their majorities. Each level is a set of
/// columns with one entry for each path.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct ReportTree {
    /// The moment.
    #[cfg_attr(feature = "types", ts(type = "number"))]
    pub t: Tick,
    /// The lieutenant.
    pub node: NodeId,
    /// The count in which every report is a vote.
    pub flat: Count,
    /// The levels; the first is the commander's order. None for the commander.
    pub levels: Vec<Level>,
}

/// Votes and their majority.
#[derive(Clone, Copy, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Count {
    /// Votes for attack.
    pub attack: u32,
    /// Votes for retreat.
    pub retreat: u32,
    /// `a`, `r`, or `-` without a vote.
    #[cfg_attr(feature = "types", ts(type = "string"))]
    pub answer: char,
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
    /// `1` where the decision would change if this majority were the other value.
    pub pivotal: String,
    /// `1` where the decision would change if this report alone were the other value.
    pub alone: String,
    /// `1` where the flat count would change if this report were the other value.
    pub flat: String,
}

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
    for_each_report(trace, t, |node, path, report| {
        trees[node as usize].record(path, report);
    });
    let answers =
        trees.iter().map(|tree| Answers { flat: tree.count(om.tie), recursive: tree.resolve() });
    answers.collect()
}

/// The decisions of one general at tick `t`, with their votes. `None` if the run has no such
/// general.
pub fn reply(scenario: &Scenario, trace: &Trace, t: Tick, node: NodeId) -> Option<Reply> {
    super::config(scenario).filter(|_| node < scenario.n)?;
    let tree = tree_at(scenario, trace, t, node);
    let tally = |votes: Votes| Tally {
        a: votes.attack,
        r: votes.retreat,
        answer: votes.answer.map(|value| scenario.alphabet().name(value)),
    };
    Some(Reply {
        t,
        node,
        expected: tree.expected(),
        flat: tally(tree.count(scenario.config::<OmConfig>().tie)),
        recursive: tally(tree.resolve()),
    })
}

/// The reports that one general has at tick `t`.
fn tree_at(scenario: &Scenario, trace: &Trace, t: Tick, node: NodeId) -> EigTree {
    let om: &OmConfig = scenario.config();
    let mut tree = EigTree::new(scenario.n, om.m, node);
    for_each_report(trace, t, |other, path, report| {
        if other == node {
            tree.record(path, report);
        }
    });
    tree
}

/// Calls `record` for each report that reached a general up to tick `t`, and for each silence that
/// one noticed.
fn for_each_report(trace: &Trace, t: Tick, mut record: impl FnMut(NodeId, &[u16], Received)) {
    let rows = trace.rows();
    let until = rows.time.partition_point(|time| time <= t);
    for row in (0..until).filter(|&row| rows.kind[row] == EventKind::ARRIVE.0) {
        let report = Received::Value(Value(rows.value[row]));
        record(rows.node[row], trace.path(rows.message[row]), report);
    }
    for (row, path) in trace.silences().iter().filter(|(row, _)| (*row as usize) < until) {
        record(rows.node[*row as usize], path.hops(), Received::Silence);
    }
}

/// The tree of one general at tick `t`. `None` if the run has no such general.
pub fn report_tree(
    scenario: &Scenario,
    trace: &Trace,
    t: Tick,
    node: NodeId,
) -> Option<ReportTree> {
    let tie = super::config(scenario).filter(|_| node < scenario.n)?.tie;
    let tree = tree_at(scenario, trace, t, node);
    let votes = tree.resolved_levels();
    let messages = messages(&tree, trace, (t, node));
    let complete = complete(&tree);
    let (pivotal, alone) = pivots(&tree, &votes);
    let flat = FlatPivots::of(&tree, tie);
    let levels = (0..votes.len()).map(|depth| {
        let heard = &tree.levels()[depth];
        let last = depth + 1 == votes.len();
        let indices = 0..heard.len();
        let flat = heard.iter().map(|&own| flat.has(depth, own));
        Level {
            relays: if last { 0 } else { tree.relays(depth) as u32 },
            from: indices.map(|index| tree.path(depth as Round + 1, index).sender()).collect(),
            heard: heard.iter().map(|&heard| symbol(heard)).collect(),
            message: messages[depth].clone(),
            attack: votes[depth].iter().map(|votes| votes.attack).collect(),
            retreat: votes[depth].iter().map(|votes| votes.retreat).collect(),
            answer: votes[depth].iter().map(|votes| letter(votes.answer)).collect(),
            complete: flags(complete[depth].iter().copied()),
            pivotal: flags(pivotal[depth].iter().copied()),
            alone: flags(alone[depth].iter().copied()),
            flat: flags(flat),
        }
    });
    let Votes { attack, retreat, answer } = tree.count(tie);
    let flat = Count { attack, retreat, answer: letter(answer) };
    Some(ReportTree { t, node, flat, levels: levels.collect() })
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

fn other(value: Value) -> Value {
    if value == ATTACK { RETREAT } else { ATTACK }
}

/// The message that came along each path up to tick `t`.
fn messages(tree: &EigTree, trace: &Trace, (t, node): (Tick, NodeId)) -> Vec<Vec<Option<u32>>> {
    let mut found: Vec<_> = tree.levels().iter().map(|level| vec![None; level.len()]).collect();
    let rows = trace.rows();
    let until = rows.time.partition_point(|time| time <= t);
    for row in 0..until {
        let arrives = rows.kind[row] == EventKind::ARRIVE.0 && rows.node[row] == node;
        if arrives {
            let path = trace.path(rows.message[row]);
            found[path.len() - 1][tree.index(path)].get_or_insert(rows.message[row]);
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

/// Which majorities, and which reports, would change the decision if they alone were different. A
/// vote changes the decision if it changes its majority, and that majority changes the decision.
fn pivots(tree: &EigTree, votes: &[Vec<Votes>]) -> (Vec<Vec<bool>>, Vec<Vec<bool>>) {
    let mut pivotal: Vec<Vec<bool>> = Vec::new();
    let mut alone: Vec<Vec<bool>> = Vec::new();
    for (depth, level) in tree.levels().iter().enumerate() {
        let here = votes[depth].iter().enumerate().map(|(index, own)| match depth.checked_sub(1) {
            None => own.answer.is_some(),
            Some(above) => {
                let parent = index / tree.relays(above);
                pivotal[above][parent]
                    && own.answer.is_some_and(|answer| votes[above][parent].depends_on(answer))
            }
        });
        let here: Vec<bool> = here.collect();
        let reports = level.iter().zip(&votes[depth]).zip(&here).map(|((&own, votes), &here)| {
            here && matches!(own, Received::Value(value) if votes.depends_on(value))
        });
        alone.push(reports.collect());
        pivotal.push(here);
    }
    (pivotal, alone)
}

/// Which reports would change the flat count. All relayed reports with the same value are alike;
/// the commander's order is different, because it may decide a tie.
struct FlatPivots {
    direct: bool,
    relayed: [bool; 2],
}

impl FlatPivots {
    fn of(tree: &EigTree, tie: Tie) -> Self {
        let answer = tree.count(tie).answer;
        let flips = |depth: usize, index: usize, value: Value| {
            tree.with_report(depth, index, other(value)).count(tie).answer != answer
        };
        let first = |value: Value| {
            let mut relayed = tree.levels().iter().enumerate().skip(1);
            relayed.find_map(|(depth, level)| {
                let index = level.iter().position(|&heard| heard == Received::Value(value))?;
                Some(flips(depth, index, value))
            })
        };
        let direct = match tree.levels().first().map(|level| level[0]) {
            Some(Received::Value(value)) => flips(0, 0, value),
            _ => false,
        };
        Self { direct, relayed: [RETREAT, ATTACK].map(|value| first(value).unwrap_or(false)) }
    }

    fn has(&self, depth: usize, own: Received) -> bool {
        match own {
            Received::Value(_) if depth == 0 => self.direct,
            Received::Value(value) => self.relayed[usize::from(value.0)],
            Received::Nothing | Received::Silence => false,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::protocol::run::Run;

    fn finished(text: &str) -> Run {
        Run::begin(text).expect("a valid scenario").finish()
    }

    /// Changes each report in a copy of the tree and decides again by both rules.
    #[test]
    fn a_report_is_pivotal_if_the_decision_changes_with_it() {
        for text in [
            "v=2&alg=om&n=7&t=2",
            "v=2&alg=om&n=4&m=2&faulty=2,3",
            "v=2&alg=om&n=6&m=2&faulty=0,4&strategy=split",
            "v=2&alg=om&n=5&m=1&t=1&strategy=silent&tie=first",
            "v=2&alg=om&n=3&faulty=2&tie=first",
            "v=2&alg=om&n=2&m=0",
        ] {
            let run = finished(text);
            let (scenario, trace) = (run.scenario(), run.trace());
            for t in [trace.ticks() / 3, trace.ticks()] {
                for node in 1..scenario.n {
                    check(scenario, trace, &report_tree(scenario, trace, t, node).unwrap());
                }
            }
        }
    }

    fn check(scenario: &Scenario, trace: &Trace, shown: &ReportTree) {
        let tie = scenario.config::<OmConfig>().tie;
        let tree = tree_at(scenario, trace, shown.t, shown.node);
        for (depth, level) in tree.levels().iter().enumerate() {
            for (index, &report) in level.iter().enumerate() {
                let flag = |flags: &str| flags.as_bytes()[index] == b'1';
                let shown = &shown.levels[depth];
                let changes = |rule: &dyn Fn(&EigTree) -> Option<Value>| match report {
                    Received::Value(value) => {
                        rule(&tree.with_report(depth, index, other(value))) != rule(&tree)
                    }
                    _ => false,
                };
                let what = format!("{}, level {depth}, index {index}", scenario.text());
                assert_eq!(flag(&shown.alone), changes(&|tree| tree.resolve().answer), "{what}");
                assert_eq!(flag(&shown.flat), changes(&|tree| tree.count(tie).answer), "{what}");
                assert_eq!(shown.message[index].is_some(), matches!(report, Received::Value(_)));
            }
        }
    }

    #[test]
    fn a_path_is_complete_when_no_report_that_continues_it_is_missing() {
        let run = finished("v=2&alg=om&n=5&m=2&t=1");
        let at = |t| report_tree(run.scenario(), run.trace(), t, 2).unwrap();
        assert!(at(0).levels.iter().all(|level| !level.complete.contains('1')));
        let end = at(run.trace().ticks());
        assert!(end.levels.iter().all(|level| !level.complete.contains('0')));
        assert_eq!(end.levels.iter().map(|level| level.from.len()).collect::<Vec<_>>(), [1, 3, 6]);
    }
}
