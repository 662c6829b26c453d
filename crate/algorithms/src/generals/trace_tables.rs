//! Builds the table `votes` of an encoded trace. It lists the votes on which each lieutenant bases
//! its decision, each at the event that makes it final. `www/algorithms/generals/votes.js` reads
//! it.
//!
//! In OM(m), a lieutenant counts one vote for the commander's order, and one for each other
//! lieutenant: the recursive majority of all that came through that lieutenant, once nothing of it
//! is missing. With `rule=flat`, each received message is a vote.

use super::eig_tree::{EigTree, Received};
use super::params::{OmConfig, Rule};
use super::report_tree::for_each_report;
use bivouac_protocol::Scenario;
use bivouac_protocol::encode::{Cells, NamedColumn, collect_column};
use bivouac_sim::Value;
use bivouac_sim::engine::Engine;
use bivouac_sim::trace::Trace;

struct Vote {
    /// The index of the `ARRIVE` or `SILENCE` event that makes this vote certain. The event's node
    /// is the lieutenant that counts the vote.
    event: u32,
    /// The general whose vote this is.
    from: u16,
    value: Value,
    /// True if this vote is the default order, counted in place of a single message that never
    /// arrived.
    is_missing: bool,
}

pub(super) fn columns(scenario: &Scenario, engine: &Engine) -> Vec<NamedColumn<'static>> {
    let trace = engine.trace();
    let events = trace.events();
    let votes = collect_votes(scenario, trace);
    let ticks = votes.iter().map(|vote| events.time.at(vote.event as usize));
    vec![
        ("votes", "tick", Cells::from_ticks(ticks, trace)),
        (
            "votes",
            "node",
            Cells::Nodes(collect_column(&votes, |vote| events.node[vote.event as usize])),
        ),
        ("votes", "from", Cells::U16(collect_column(&votes, |vote| vote.from))),
        ("votes", "value", Cells::U8(collect_column(&votes, |vote| vote.value.0))),
        ("votes", "missing", Cells::U8(collect_column(&votes, |vote| vote.is_missing.into()))),
    ]
}

/// The votes of all lieutenants, in the order of the run.
fn collect_votes(scenario: &Scenario, trace: &Trace) -> Vec<Vote> {
    let om: &OmConfig = scenario.config();
    let mut trees: Vec<_> = (0..scenario.n).map(|me| EigTree::new(scenario.n, om.m, me)).collect();
    let mut votes = Vec::new();
    // For each lieutenant, and each first relay after the commander, the number of relay paths
    // recorded so far. That relay's vote is final when all of its paths are recorded.
    let mut recorded = vec![vec![0_u32; trees.len()]; trees.len()];
    for_each_report(trace, trace.last_tick(), |event, node, path, report| {
        let tree = &mut trees[node as usize];
        let is_missing = report == Received::Silence;
        if !tree.record(path, report) || (om.rule == Rule::Flat && is_missing) {
            return;
        }
        let event = event as u32;
        match *path {
            [_, from, ..] if om.rule == Rule::Recursive && om.m > 1 => {
                let count = &mut recorded[node as usize][usize::from(from)];
                *count += 1;
                if *count == tree.branch_size() {
                    let value = tree
                        .resolve_path(1, tree.index(&path[..2]))
                        .majority
                        .expect("a complete branch has votes");
                    votes.push(Vote { event, from, value, is_missing: false });
                }
            }
            [.., from] => votes.push(Vote { event, from, value: report.counts_as(), is_missing }),
            [] => unreachable!("a path begins with the commander"),
        }
    });
    votes
}
