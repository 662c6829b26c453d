//! A majority vote without an engine: round by round instead of message by message. Sweeps use it
//! for speed, and large runs because their messages would not fit into a trace.
//!
//! It needs a network in which no message gets lost. A round lasts longer than any message takes,
//! so no vote is late. A node votes again only if that can change something: it has heard another
//! value, it had a random tie, or it has still to decide. The values equal those of the engine, at
//! the same ticks.

use super::params::{Stop, Update, VotingConfig};
use super::trace_tables::{Count, Turn};
use super::vote_counts::VoteCounts;
use super::voter::{TIE_BREAK_DRAWS, observer, turn_order};
use bivouac_protocol::Scenario;
use bivouac_protocol::limit::Limit;
use bivouac_sim::byzantine_strategies::Adversary;
use bivouac_sim::engine::{Observation, Observer};
use bivouac_sim::message_key::{MessageKey, StepKey};
use bivouac_sim::network::topology::Neighbours;
use bivouac_sim::rng::{Counter, DrawState};
use bivouac_sim::trace::{EventKind, NONE, Trace};
use bivouac_sim::{NOTHING, NodeId, Round, Tick, Value};
use std::ops::Range;

/// The run ends with the round in which values have changed this often. A longer trace would not
/// fit into the memory of the page.
const CHANGES_MAX: u32 = 1_000_000;
/// The run ends with the round in which this many messages have been sent. That bounds its time.
/// The largest grid stays below this limit even with the greatest allowed `rounds`.
const MESSAGES_MAX: u32 = 500_000_000;

/// A vote in progress.
pub(super) struct VoteEvaluation {
    voting: VotingConfig,
    adversary: Adversary,
    observer: Observer,
    /// The time between the turns of two nodes; in a synchronous vote, the length of a round.
    slot: Tick,
    until: Tick,
    links: Adjacency,
    /// The nodes in the order in which they vote.
    order: Vec<NodeId>,
    voters: Vec<VoterState>,
    /// The worklist: the nodes that must vote again, as indices into `order`.
    due: BitSet,
    /// The round that has begun last, and the tick of the latest event.
    round: Round,
    now: Tick,
    /// How many messages all honest nodes together send in a round.
    honest_links: u64,
    changes: u32,
    correct_decided: u32,
    /// What each node holds.
    held: Vec<Value>,
    /// What each node decided by itself, and in which round.
    pub(super) decided: Vec<Option<(Value, Round)>>,
    /// How many messages were sent. Silence is not a message.
    pub(super) sent: u64,
    /// The limit that has ended the vote, unless it is that of rounds.
    pub(super) limit: Option<Limit>,
    /// The changes of values, the decisions and the crashes, if they are recorded.
    pub(super) trace: Option<Trace>,
    /// The turns in which a value has changed, if there is a trace.
    pub(super) turns: Vec<Turn>,
}

/// What the evaluation keeps of a node beside its value.
struct VoterState {
    /// Its index in the order of votes.
    turn: u32,
    /// How many neighbours it has, and how many of their latest votes equal its own value.
    degree: u32,
    agreeing: u32,
    /// The round in which its value has changed last.
    changed_in: Round,
    is_crashed: bool,
    /// Its RNG stream for ties, before the round is mixed in.
    tie_draw: DrawState,
}

/// The graph in compressed sparse rows. Each edge is two links, one at each of its nodes.
struct Adjacency {
    /// By node, the index of its first link. One more entry ends the last node's links.
    first: Vec<u32>,
    /// By link, the node at its other end.
    neighbour: Vec<NodeId>,
    /// By link, the index of the other link of its edge.
    opposite: Vec<u32>,
    /// By link, the last vote of the neighbour; [`NOTHING`] if there is none.
    heard: Vec<Value>,
}

impl Adjacency {
    fn new(neighbours: &Neighbours) -> Self {
        let mut first = vec![0];
        for list in neighbours {
            first.push(first[first.len() - 1] + list.len() as u32);
        }
        // Neighbours are in ascending order, so each node is the next one in its neighbours' lists.
        let mut next = first.clone();
        let neighbour = neighbours.concat();
        let mut opposite = Vec::with_capacity(neighbour.len());
        for &node in &neighbour {
            opposite.push(next[node as usize]);
            next[node as usize] += 1;
        }
        Self { first, heard: vec![NOTHING; neighbour.len()], neighbour, opposite }
    }

    fn of(&self, node: NodeId) -> Range<usize> {
        self.first[node as usize] as usize..self.first[node as usize + 1] as usize
    }
}

/// A set of small numbers.
struct BitSet(Vec<u64>);

impl BitSet {
    /// The numbers below `size`.
    fn full(size: u32) -> Self {
        let mut set = Self(vec![0; size.div_ceil(u64::BITS) as usize]);
        (0..size).for_each(|number| set.insert(number));
        set
    }

    fn insert(&mut self, number: u32) {
        self.insert_if(true, number);
    }

    /// Inserts `number` if `condition` holds. It has no branch, which the processor would
    /// mispredict.
    fn insert_if(&mut self, condition: bool, number: u32) {
        self.0[(number / u64::BITS) as usize] |= u64::from(condition) << (number % u64::BITS);
    }

    /// Removes the least number that is at least `from`, and returns it.
    fn take_next(&mut self, from: u32) -> Option<u32> {
        let mut index = from / u64::BITS;
        let mut word = self.0.get(index as usize)? & (u64::MAX << (from % u64::BITS));
        while word == 0 {
            index += 1;
            word = *self.0.get(index as usize)?;
        }
        self.0[index as usize] &= !(1 << word.trailing_zeros());
        Some(index * u64::BITS + word.trailing_zeros())
    }
}

impl VoteEvaluation {
    /// The vote of a reliable scenario, after all nodes have sent their first value.
    pub(super) fn new(scenario: &Scenario, trace: Option<Trace>) -> Self {
        let voting: &VotingConfig = scenario.config();
        let order = match voting.update {
            Update::InPlace => turn_order(scenario),
            Update::Sync => (0..scenario.n).collect(),
        };
        let links = Adjacency::new(&scenario.neighbours());
        let tie_draw = DrawState::new(scenario.seed, TIE_BREAK_DRAWS.0);
        let voter = |node: NodeId| VoterState {
            turn: 0,
            degree: links.of(node).len() as u32,
            agreeing: 0,
            changed_in: 0,
            is_crashed: false,
            tie_draw: tie_draw.then(Counter::new(node.into())),
        };
        let mut voters: Vec<VoterState> = (0..scenario.n).map(voter).collect();
        for (turn, &node) in (0..).zip(&order) {
            voters[node as usize].turn = turn;
        }
        let mut vote = Self {
            voting: voting.clone(),
            adversary: scenario.adversary(),
            observer: observer(scenario),
            slot: scenario.slot_ticks(),
            until: scenario.until.unwrap_or(Tick::MAX),
            links,
            order,
            voters,
            due: BitSet::full(scenario.n),
            round: 0,
            now: 0,
            honest_links: 0,
            changes: 0,
            correct_decided: 0,
            held: scenario.inputs.clone(),
            decided: vec![None; scenario.n as usize],
            sent: 0,
            limit: None,
            trace,
            turns: Vec::new(),
        };
        vote.honest_links = vote.links_of_honest(&vote.order);
        vote.sent = vote.honest_links;
        for (node, &input) in (0..).zip(&scenario.inputs) {
            vote.note(EventKind::HOLD, node, input);
            vote.send(node);
        }
        vote
    }

    /// What the observer has seen.
    pub(super) fn observation(&self) -> &Observation {
        &self.observer.observation
    }

    /// What each node holds, in the form in which an engine gives it.
    pub(super) fn held_by_nodes(&self) -> Vec<Option<Value>> {
        self.held.iter().copied().map(Some).collect()
    }

    /// Computes the next round, and says whether the vote is over.
    pub(super) fn next_round(&mut self) -> bool {
        let is_over = self.take_turns();
        if let Some(trace) = &mut self.trace {
            trace.count_messages(self.now, self.sent as u32, self.round);
        }
        is_over
    }

    fn take_turns(&mut self) -> bool {
        let begin = Tick::from(self.round) * self.observer.every;
        self.round += 1;
        // In a synchronous vote, these nodes send when all have voted.
        let mut senders = Vec::new();
        let mut from = 0;
        while let Some(turn) = self.due.take_next(from) {
            from = turn + 1;
            self.now = self.tick_of(turn, begin);
            if self.now >= self.until {
                break;
            }
            let node = self.order[turn as usize];
            let has_news = self.vote(node) || !self.adversary.is_honest(node);
            match self.voting.update {
                Update::InPlace if has_news => self.send(node),
                Update::Sync if has_news => senders.push(node),
                _ => {}
            }
        }
        self.now = begin + self.observer.first;
        if self.now >= self.until {
            self.end_at_until(begin);
            return true;
        }
        let is_over = self.observe();
        if self.voting.update == Update::InPlace || !is_over {
            self.sent += self.honest_links;
            for node in senders {
                self.send(node);
            }
        }
        if is_over {
            return true;
        }
        if self.changes >= CHANGES_MAX {
            self.limit = Some(Limit::Changes { max: CHANGES_MAX });
        } else if self.sent >= MESSAGES_MAX.into() {
            self.limit = Some(Limit::Messages { max: MESSAGES_MAX });
        }
        self.limit.is_some()
    }

    /// When the node with this turn votes, in the round that begins at the tick `begin`.
    fn tick_of(&self, turn: u32, begin: Tick) -> Tick {
        match self.voting.update {
            Update::InPlace => begin + self.slot * Tick::from(turn + 1),
            Update::Sync => begin + self.slot - 1,
        }
    }

    /// The time is over in the round that begins at the tick `begin`.
    fn end_at_until(&mut self, begin: Tick) {
        if self.voting.update == Update::InPlace {
            let turns = (0..self.order.len() as u32).map(|turn| self.tick_of(turn, begin));
            let taken = turns.take_while(|&tick| tick < self.until).count();
            self.sent += self.links_of_honest(&self.order[..taken]);
        }
        self.now = self.until;
        self.limit = Some(Limit::Until { tick: self.until });
    }

    fn links_of_honest(&self, nodes: &[NodeId]) -> u64 {
        let honest = nodes.iter().filter(|&&node| self.adversary.is_honest(node));
        honest.map(|&node| self.links.of(node).len() as u64).sum()
    }

    /// Lets the observer look at the values, and says whether it ends the vote.
    fn observe(&mut self) -> bool {
        let look = self.observer.look(&self.held, self.correct_decided);
        if let Some((value, _)) = look.unanimous {
            self.note(EventKind::UNANIMOUS, NONE, value);
        }
        look.again.is_none()
    }

    /// A node takes the value that wins, and may decide. Says whether its value has changed.
    fn vote(&mut self, node: NodeId) -> bool {
        let index = node as usize;
        let voter = &mut self.voters[index];
        if voter.is_crashed || self.decided[index].is_some() {
            return false;
        }
        let own = self.held[index];
        let mut is_random = false;
        let heard = &self.links.heard[self.links.of(node)];
        let mut counts = VoteCounts::default();
        heard.iter().filter(|&&vote| vote != NOTHING).for_each(|&vote| counts.add(vote));
        if self.voting.own_vote {
            counts.add(own);
        }
        let winner = counts.winner(&self.voting, || {
            is_random = true;
            voter.tie_draw.then(Counter::new(self.round.into())).bits()
        });
        let value = winner.unwrap_or(own);
        let has_changed = value != own;
        if has_changed {
            voter.changed_in = self.round;
            voter.agreeing = counts.count(value);
        }
        let may_decide = self.voting.stop == Stop::Decided;
        let decides = may_decide && self.round - voter.changed_in >= self.voting.stable;
        if is_random || may_decide || (has_changed && self.voting.own_vote) {
            self.due.insert(voter.turn);
        }
        let is_honest = self.adversary.is_honest(node);
        if is_random && is_honest {
            self.observer.forget_history();
        }
        if has_changed {
            self.held[index] = value;
            self.changes += 1;
            self.note(EventKind::HOLD, node, value);
            if self.trace.is_some() {
                self.turns.push(Turn {
                    tick: self.now,
                    node,
                    round: self.round,
                    before: own,
                    after: value,
                    count: Count::new(&counts, &self.voting, winner),
                });
            }
        }
        if decides {
            self.decided[index] = Some((value, self.round));
            self.correct_decided += u32::from(is_honest);
            self.note(EventKind::DECIDE, node, value);
        }
        has_changed
    }

    /// Sends a node's value to its neighbours. The caller counts the messages of honest nodes.
    fn send(&mut self, from: NodeId) {
        let held = self.held[from as usize];
        if self.adversary.is_honest(from) {
            self.links.of(from).for_each(|link| self.deliver(link, held));
        } else {
            self.send_lies(from, held);
        }
    }

    fn send_lies(&mut self, from: NodeId, held: Value) {
        let key = MessageKey::Step(StepKey { round: self.round + 1, phase: 1, from });
        let sent_before = self.sent;
        for link in self.links.of(from) {
            let vote = self.adversary.value_sent(&key, self.links.neighbour[link], held);
            self.sent += u64::from(vote.is_some());
            // Where nodes vote one after another, silence leaves the last vote in force.
            if vote.is_some() || self.voting.update == Update::Sync {
                self.deliver(link, vote.unwrap_or(NOTHING));
            }
            let voter = &mut self.voters[from as usize];
            if vote.is_none() && self.adversary.crashes() && !voter.is_crashed {
                voter.is_crashed = true;
                self.note(EventKind::CRASH, from, NOTHING);
            }
        }
        // A faulty node may send other values next round. Once it sends nothing, it stays silent.
        if self.sent > sent_before {
            self.due.insert(self.voters[from as usize].turn);
        }
    }

    /// The node at the other end of `link` hears this vote.
    #[inline]
    fn deliver(&mut self, link: usize, vote: Value) {
        let before =
            std::mem::replace(&mut self.links.heard[self.links.opposite[link] as usize], vote);
        let receiver = self.links.neighbour[link] as usize;
        let own = self.held[receiver];
        let voter = &mut self.voters[receiver];
        voter.agreeing = voter.agreeing + u32::from(vote == own) - u32::from(before == own);
        // A node that agrees with most of its neighbours keeps its value, by every rule.
        let may_change = 2 * voter.agreeing <= voter.degree;
        self.due.insert_if(may_change && vote != before, voter.turn);
    }

    fn note(&mut self, kind: EventKind, node: NodeId, value: Value) {
        if let Some(trace) = &mut self.trace {
            trace.note(self.now, kind, node, value, self.round, NONE);
        }
    }
}
