//! What a node records each time that it counts its votes. `trace_tables.rs` turns these records
//! into the tables that the page reads.

use super::params::{VoteRule, VotingConfig};
use super::vote_counts::VoteCounts;
use bivouac_sim::trace::NONE;
use bivouac_sim::{NodeId, Round, Tick, Value};

/// One turn of a node: it counts its votes and may change its value.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(super) struct Turn {
    pub(super) tick: Tick,
    pub(super) node: NodeId,
    /// The node's own count of turns.
    pub(super) round: Round,
    /// The node's value before the turn. `after` is its value after the turn.
    pub(super) before: Value,
    pub(super) after: Value,
    pub(super) count: CountResult,
}

/// The result of one node counting its neighbours' votes once.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(super) struct CountResult {
    pub(super) outcome: CountOutcome,
    /// The number of votes for the most common value. `total` is the number of all votes.
    pub(super) leader_votes: u16,
    pub(super) total: u16,
}

/// How a count ended. The numbers are part of the trace table's format.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(super) enum CountOutcome {
    NoVotes = 0,
    Winner = 1,
    Tie = 2,
    TooFew = 3,
    /// The node took a random value instead of counting.
    Noise = 4,
}

impl CountResult {
    /// The result of a turn in which noise replaced the count.
    pub(super) const NOISE: Self = Self { outcome: CountOutcome::Noise, leader_votes: 0, total: 0 };

    /// Summarises a count of `votes`. `winner` is the result of [`VoteCounts::winner`].
    pub(super) fn new(votes: &VoteCounts, voting: &VotingConfig, winner: Option<Value>) -> Self {
        let mut leaders = votes.iter_leaders();
        let leader_votes = leaders.next().map_or(0, |leader| votes.count(leader));
        let outcome = match winner {
            _ if leader_votes == 0 => CountOutcome::NoVotes,
            _ if voting.rule == VoteRule::Plurality && leaders.next().is_some() => {
                CountOutcome::Tie
            }
            Some(_) => CountOutcome::Winner,
            None => CountOutcome::TooFew,
        };
        Self { outcome, leader_votes: leader_votes as u16, total: votes.total() as u16 }
    }
}

/// The log of every time that one node counted its votes, from which the trace's tables for the
/// page are built.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(super) struct TurnLog {
    pub(super) turns: Vec<Turn>,
    /// For each count and each neighbour, the message that was counted, as an index into all
    /// messages that this node has received. [`NONE`] marks a vote that is missing or was not
    /// drawn.
    pub(super) ballots: Vec<u32>,
    /// For each neighbour, the index of its latest message among all that the voter has received.
    pub(super) latest: Vec<u32>,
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

    /// Records that the node counted its votes once. `is_counted` says whether the vote of the
    /// neighbour with a given index was among them.
    pub(super) fn add_turn(&mut self, turn: Turn, is_counted: impl Fn(usize) -> bool) {
        self.turns.push(turn);
        let ballot = |(neighbour, &message)| if is_counted(neighbour) { message } else { NONE };
        self.ballots.extend(self.latest.iter().enumerate().map(ballot));
    }
}
