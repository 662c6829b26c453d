//! A majority vote without an engine: round by round instead of message by message.
//!
//! A round lasts longer than any message takes, so no vote is late. The last vote of an honest
//! neighbour is the value that it holds now, and only the votes of faulty neighbours have to be
//! kept.
//!
//! It accepts votes in which no message gets lost, and gives up a vote that would send more
//! messages than a trace can hold. The result equals that of the engine.

use super::params::{NeighbourTie, Stop, Update, VotingConfig};
use super::vote_counts::VoteCounts;
use super::voter::{in_turn, observer, turns};
use crate::protocol::cost::MESSAGES_MAX;
use crate::protocol::{Scenario, purposes};
use bivouac_sim::adversary::Adversary;
use bivouac_sim::engine::Observation;
use bivouac_sim::message_key::{MessageKey, Step};
use bivouac_sim::network::topology::Neighbours;
use bivouac_sim::rng::draw;
use bivouac_sim::{NodeId, Round, Value};

/// The result of a vote.
#[derive(Clone, Debug)]
pub struct Evaluation {
    /// What the observer saw.
    pub observation: Observation,
    /// What each node holds in the end.
    pub held: Vec<Option<Value>>,
    /// What each node decided by itself, and in which round.
    pub decided: Vec<Option<(Value, Round)>>,
    /// How many messages were sent. Silence is not a message.
    pub sent: u64,
}

/// The result of a scenario's vote; `None` if the scenario is not accepted.
pub fn evaluate(scenario: &Scenario) -> Option<Evaluation> {
    if !scenario.is_reliable() || scenario.until.is_some() {
        return None;
    }
    let mut observer = observer(scenario);
    let mut vote = Vote::new(scenario);
    let nodes = 0..scenario.n as usize;
    nodes.clone().try_for_each(|node| vote.send(node))?;
    let order = in_turn(&turns(scenario));
    loop {
        match vote.voting.update {
            Update::Sync => {
                let values: Vec<_> = nodes.clone().map(|node| vote.winner(node)).collect();
                values.into_iter().enumerate().for_each(|(node, value)| vote.adopt(node, value));
            }
            Update::InPlace => order.iter().try_for_each(|&node| {
                vote.adopt(node, vote.winner(node));
                vote.send(node)
            })?,
        }
        if observer.look(&vote.held, vote.correct_decided).again.is_none() {
            break;
        }
        if vote.voting.update == Update::Sync {
            nodes.clone().try_for_each(|node| vote.send(node))?;
        }
    }
    let Vote { held, decided, sent, .. } = vote;
    Some(Evaluation { observation: observer.observation, held, decided, sent })
}

/// A vote in progress.
struct Vote<'a> {
    scenario: &'a Scenario,
    voting: &'a VotingConfig,
    adversary: Adversary,
    neighbours: Neighbours,
    held: Vec<Option<Value>>,
    /// The last votes of faulty neighbours, by receiver and place among its neighbours.
    lies: Vec<Vec<Option<Value>>>,
    /// In how many rounds each node has voted, and for how many its value has been the same.
    rounds: Vec<Round>,
    stable: Vec<Round>,
    decided: Vec<Option<(Value, Round)>>,
    correct_decided: u32,
    crashed: Vec<bool>,
    /// How many messages were sent, and how many with those that were withheld.
    sent: u64,
    numbered: u64,
}

impl<'a> Vote<'a> {
    fn new(scenario: &'a Scenario) -> Self {
        let (neighbours, nodes) = (scenario.neighbours(), scenario.n as usize);
        Self {
            scenario,
            voting: scenario.config(),
            adversary: scenario.adversary(),
            held: scenario.inputs.iter().copied().map(Some).collect(),
            lies: neighbours.iter().map(|list| vec![None; list.len()]).collect(),
            neighbours,
            rounds: vec![0; nodes],
            stable: vec![0; nodes],
            decided: vec![None; nodes],
            correct_decided: 0,
            crashed: vec![false; nodes],
            sent: 0,
            numbered: 0,
        }
    }

    /// Sends a node's vote to its neighbours; `None` if there are too many messages.
    fn send(&mut self, node: usize) -> Option<()> {
        let (from, to_all) = (node as NodeId, &self.neighbours[node]);
        self.numbered += to_all.len() as u64;
        if self.adversary.is_honest(from) {
            self.sent += to_all.len() as u64;
        } else if let Some(held) = self.held[node] {
            let key = MessageKey::Step(Step { round: self.rounds[node] + 1, phase: 1, from });
            for &to in to_all {
                let vote = self.adversary.value_sent(&key, to, held);
                self.crashed[node] |=
                    self.adversary.crashes() && self.adversary.has_crashed(&key, to);
                self.sent += u64::from(vote.is_some());
                // Where nodes vote one after another, silence leaves the last vote in force.
                if self.voting.update == Update::Sync || vote.is_some() {
                    let index = self.neighbours[to as usize].binary_search(&from);
                    self.lies[to as usize][index.expect("links have two ends")] = vote;
                }
            }
        }
        (u128::from(self.numbered) <= MESSAGES_MAX).then_some(())
    }

    /// The value that a node holds after its next vote.
    fn winner(&self, node: usize) -> Option<Value> {
        let own = self.held[node]?;
        let vote = |(&neighbour, lie): (&NodeId, &Option<Value>)| {
            if self.adversary.is_honest(neighbour) { self.held[neighbour as usize] } else { *lie }
        };
        let neighbours = self.neighbours[node].iter().zip(&self.lies[node]);
        let counts =
            VoteCounts::of(neighbours.filter_map(vote).chain(self.voting.own_vote.then_some(own)));
        let counters = [node as u64, u64::from(self.rounds[node] + 1)];
        let random = self.voting.tie == NeighbourTie::Random;
        let chance =
            if random { draw(self.scenario.seed, purposes::TIE_BREAK, &counters) } else { 0 };
        Some(counts.winner(self.voting, chance).unwrap_or(own))
    }

    /// A node takes a value, and may decide.
    fn adopt(&mut self, node: usize, value: Option<Value>) {
        self.rounds[node] += 1;
        if self.decided[node].is_some() || self.crashed[node] {
            return;
        }
        let same = self.held[node] == value;
        self.stable[node] = if same { self.stable[node] + 1 } else { 0 };
        self.held[node] = value;
        if self.voting.stop == Stop::Decided && self.stable[node] >= self.voting.stable {
            self.decided[node] = value.map(|value| (value, self.rounds[node]));
            self.correct_decided += u32::from(self.adversary.is_honest(node as NodeId));
        }
    }
}
