//! Builds the tables of an encoded trace. `turns` says when each node counted its votes and with
//! what result, `ballots` says which messages it counted, and `asked` which neighbours it drew in a
//! sampled vote. `www/algorithms/neighbours/turns.js` reads them.

use super::params::VotingConfig;
use super::records::Turn;
use super::sampling::Sampler;
use super::voter::Voter;
use bivouac_protocol::Scenario;
use bivouac_protocol::encode::{Cells, NamedColumn, collect_column};
use bivouac_sim::engine::Engine;
use bivouac_sim::trace::{EventKind, NONE, Trace};

/// Builds the tables `turns` (one row each time a node counts its votes) and `ballots` (the
/// messages counted). Each turn has one ballot per neighbour, in id order, starting at the row that
/// `turns.ballots` gives.
pub(super) fn columns(scenario: &Scenario, engine: &Engine) -> Vec<NamedColumn<'static>> {
    let trace = engine.trace();
    let received = received_messages(scenario, trace);
    let mut turns = Vec::new();
    let mut starts = Vec::new();
    let mut messages = Vec::new();
    for (voter, received) in engine.nodes::<Voter>().iter().zip(received) {
        let Some(log) = &voter.log else { continue };
        let message = |&index: &u32| if index == NONE { NONE } else { received[index as usize] };
        turns.extend(&log.turns);
        for ballots in log.ballots.chunks(log.latest.len()) {
            starts.push(messages.len() as u32);
            messages.extend(ballots.iter().map(message));
        }
    }
    let mut columns = turn_columns(scenario, &turns, trace);
    columns.push(("turns", "ballots", Cells::U32(starts.into())));
    columns.push(("ballots", "message", Cells::U32(messages.into())));
    columns
}

/// For each node, the messages that it has received from other nodes, in the order of arrival.
pub(crate) fn received_messages(scenario: &Scenario, trace: &Trace) -> Vec<Vec<u32>> {
    let mut received = vec![Vec::new(); scenario.n as usize];
    for (_, event) in trace.events_of(&[EventKind::ARRIVE]) {
        received[trace.events().node[event] as usize].push(trace.events().message[event]);
    }
    received
}

/// Builds the columns of the table `turns`, which has one row for each time that a node counted its
/// votes, and of `asked`. The column that links to the counted messages is not included.
pub(super) fn turn_columns(
    scenario: &Scenario,
    turns: &[&Turn],
    trace: &Trace,
) -> Vec<NamedColumn<'static>> {
    let mut columns = vec![
        ("turns", "tick", Cells::from_ticks(turns.iter().map(|turn| turn.tick), trace)),
        ("turns", "node", Cells::Nodes(collect_column(turns, |turn| turn.node))),
        ("turns", "round", Cells::U16(collect_column(turns, |turn| turn.round))),
        ("turns", "before", Cells::U8(collect_column(turns, |turn| turn.before.0))),
        ("turns", "after", Cells::U8(collect_column(turns, |turn| turn.after.0))),
        ("turns", "outcome", Cells::U8(collect_column(turns, |turn| turn.count.outcome as u8))),
        ("turns", "most", Cells::U16(collect_column(turns, |turn| turn.count.leader_votes))),
        ("turns", "total", Cells::U16(collect_column(turns, |turn| turn.count.total))),
    ];
    if let Some(size) = scenario.config::<VotingConfig>().sample {
        columns.extend(asked_columns(scenario, turns, size));
    }
    columns
}

/// Builds the table `asked` by repeating the draws. Each turn has one row per distinct drawn
/// neighbour, in id order, starting at the row that `turns.asked` gives.
fn asked_columns(scenario: &Scenario, turns: &[&Turn], size: u8) -> [NamedColumn<'static>; 3] {
    let graph = scenario.neighbourhoods();
    let mut starts = Vec::new();
    let mut nodes = Vec::new();
    let mut times = Vec::new();
    let mut drawn = Vec::new();
    for turn in turns {
        let neighbours = &graph[turn.node as usize];
        Sampler::new(scenario.seed, turn.node, neighbours.degree())
            .draw(size, turn.round, &mut drawn);
        starts.push(nodes.len() as u32);
        for same in drawn.chunk_by(usize::eq) {
            nodes.push(neighbours.at(same[0]));
            times.push(same.len() as u8);
        }
    }
    [
        ("turns", "asked", Cells::U32(starts.into())),
        ("asked", "node", Cells::Nodes(nodes.into())),
        ("asked", "times", Cells::U8(times.into())),
    ]
}
