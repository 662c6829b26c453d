//! Builds two tables of an encoded trace. `turns` says when each node counted its votes and with
//! what result, and `ballots` says which messages it counted. `www/algorithms/neighbours/turns.js`
//! reads them.

use super::params::{VoteRule, VotingConfig};
use super::vote_counts::VoteCounts;
use super::voter::Voter;
use bivouac_protocol::Scenario;
use bivouac_protocol::encode::{Cells, NamedColumn, each};
use bivouac_sim::engine::Engine;
use bivouac_sim::trace::{EventKind, NONE, Trace};
use bivouac_sim::{NodeId, Round, Tick, Value};

/// One turn of a node: it counts its votes and may change its value.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(super) struct Turn {
    pub(super) tick: Tick,
    pub(super) node: NodeId,
    pub(super) round: Round,
    /// The node's value before the turn. `after` is its value after the turn.
    pub(super) before: Value,
    pub(super) after: Value,
    pub(super) count: Count,
}

/// The result of one node counting its neighbours' votes once.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(super) struct Count {
    outcome: Outcome,
    /// The number of votes for the most common value. `total` is the number of all votes.
    most: u16,
    total: u16,
}

/// How a count ended. The numbers are part of the trace table's format.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
enum Outcome {
    NoVotes = 0,
    Winner = 1,
    Tie = 2,
    TooFew = 3,
}

impl Count {
    /// Summarises a count of `votes`. `winner` is the result of [`VoteCounts::winner`].
    pub(super) fn new(votes: &VoteCounts, voting: &VotingConfig, winner: Option<Value>) -> Self {
        let mut leaders = votes.leading();
        let most = leaders.next().map_or(0, |leader| votes.count(leader));
        let outcome = match winner {
            _ if most == 0 => Outcome::NoVotes,
            _ if voting.rule == VoteRule::Plurality && leaders.next().is_some() => Outcome::Tie,
            Some(_) => Outcome::Winner,
            None => Outcome::TooFew,
        };
        Self { outcome, most: most as u16, total: votes.total() as u16 }
    }
}

/// The log of every time that one node counted its votes, from which the trace's tables for the
/// page are built.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(super) struct TurnLog {
    turns: Vec<Turn>,
    /// For each count and each neighbour, the message that was counted, as an index into all
    /// messages that this node has received. [`NONE`] marks a missing vote.
    ballots: Vec<u32>,
    /// For each neighbour, the index of its latest message among all that the voter has received.
    latest: Vec<u32>,
    received: u32,
}

impl TurnLog {
    /// Creates an empty log with memory reserved for `rounds` rounds. Thousands of logs that grow
    /// step by step would fragment the WebAssembly heap.
    pub(super) fn new(neighbours: usize, rounds: usize) -> Self {
        Self {
            turns: Vec::with_capacity(rounds),
            ballots: Vec::with_capacity(rounds * neighbours),
            latest: vec![NONE; neighbours],
            received: 0,
        }
    }

    /// Records the arrival of a message. `neighbour` is the sender's index among the voter's
    /// neighbours, or `None` if the sender is not a neighbour.
    pub(super) fn add_message(&mut self, neighbour: Option<usize>) {
        if let Some(index) = neighbour {
            self.latest[index] = self.received;
        }
        self.received += 1;
    }

    /// Records that the node counted its votes once. `heard` holds the vote that it counted for
    /// each neighbour.
    pub(super) fn add_turn(&mut self, turn: Turn, heard: &[Option<Value>]) {
        self.turns.push(turn);
        let ballots = heard.iter().zip(&self.latest);
        self.ballots.extend(ballots.map(|(vote, &index)| vote.map_or(NONE, |_| index)));
    }
}

/// Builds the tables `turns` (one row each time a node counts its votes) and `ballots` (the
/// messages counted). Each turn has one ballot per neighbour, in id order, starting at the row that
/// `turns.ballots` gives.
pub(super) fn columns(scenario: &Scenario, engine: &Engine) -> Vec<NamedColumn<'static>> {
    let trace = engine.trace();
    let mut received = vec![Vec::new(); scenario.n as usize];
    for (_, event) in trace.events_of(&[EventKind::ARRIVE]) {
        received[trace.events().node[event] as usize].push(trace.events().message[event]);
    }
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
    let mut columns = turn_columns(&turns, trace);
    columns.push(("turns", "ballots", Cells::Numbers(starts.into())));
    columns.push(("ballots", "message", Cells::Numbers(messages.into())));
    columns
}

/// Builds the columns of the table `turns`, which has one row for each time that a node counted its
/// votes. The column that links to the counted messages is not included.
pub(super) fn turn_columns(turns: &[&Turn], trace: &Trace) -> Vec<NamedColumn<'static>> {
    vec![
        ("turns", "tick", Cells::of_ticks(turns.iter().map(|turn| turn.tick), trace)),
        ("turns", "node", Cells::Nodes(each(turns, |turn| turn.node))),
        ("turns", "round", Cells::Shorts(each(turns, |turn| turn.round))),
        ("turns", "before", Cells::Bytes(each(turns, |turn| turn.before.0))),
        ("turns", "after", Cells::Bytes(each(turns, |turn| turn.after.0))),
        ("turns", "outcome", Cells::Bytes(each(turns, |turn| turn.count.outcome as u8))),
        ("turns", "most", Cells::Shorts(each(turns, |turn| turn.count.most))),
        ("turns", "total", Cells::Shorts(each(turns, |turn| turn.count.total))),
    ]
}
