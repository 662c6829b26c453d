//! The nodes of a majority vote, the order in which they vote, and the observer that ends the run.

use super::params::{Stop, Update, VotingConfig};
use super::records::{CountResult, Turn, TurnLog};
use super::sampling::Sampler;
use super::vote_counts::VoteCounts;
use bivouac_protocol::Scenario;
use bivouac_scenario::Alphabet;
use bivouac_sim::byzantine_strategies::Strategy;
use bivouac_sim::engine::{Observer, RandomTurns};
use bivouac_sim::fields::{Fields, MessageKind};
use bivouac_sim::message_key::{MessageKey, StepKey};
use bivouac_sim::network::Latency;
use bivouac_sim::node::{Context, Message, Node, Timer};
use bivouac_sim::rng::Purpose;
use bivouac_sim::rng::Stream;
use bivouac_sim::schedule::{Action, ScheduleEntry};
use bivouac_sim::sorting::sort_by_number;
use bivouac_sim::trace::{Record, RoundSpan, Trace};
use bivouac_sim::{NodeId, Round, Tick, Value};

/// A voter's only timer.
const ROUND_TIMER: Timer = 0;

/// The message in which a node tells another its value for a round.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Vote {
    step: StepKey,
    value: Value,
}

impl Vote {
    /// A vote for `value` with the round, phase and sender of `step`.
    pub fn new(step: StepKey, value: Value) -> Self {
        Self { step, value }
    }

    /// Builds the vote that a schedule injects; see [`Node::forge`]. Returns `None` unless `key`
    /// has a round and `fields` is empty.
    pub(crate) fn forged(key: MessageKey, value: Value, fields: &str) -> Option<Self> {
        let MessageKey::Step(step) = key else { return None };
        fields.is_empty().then_some(Self { step, value })
    }
}

impl Message for Vote {
    fn key(&self) -> MessageKey {
        MessageKey::Step(self.step)
    }

    fn value(&self) -> Value {
        self.value
    }

    fn with_value(&self, value: Value) -> Self {
        Self { value, ..*self }
    }
}

/// A node in a majority vote.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Voter {
    me: NodeId,
    config: VoterConfig,
    /// The nodes to which this node sends its votes, and whose votes it counts.
    neighbours: Vec<NodeId>,
    value: Value,
    /// The number of turns that this node has taken.
    round: Round,
    /// The last vote of each neighbour.
    last_votes: Vec<Option<Value>>,
    /// The number of rounds for which the node's value has not changed.
    stable_rounds: Round,
    has_decided: bool,
    /// Whether the node counts votes at its next wake-up. If `false`, it sends its own vote then.
    counts_next: bool,
    /// The tick at which the node last counted votes.
    counted_at: Tick,
    /// The log of this node's vote counts, kept only if the full trace is recorded. A node without
    /// neighbours has no log: it sends no messages, so the message limit would not bound the log's
    /// size.
    pub(super) log: Option<TurnLog>,
}

/// What a voter needs to know of the scenario.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
struct VoterConfig {
    voting: VotingConfig,
    seed: u64,
    /// The ticks that it takes for all votes to arrive.
    slot_ticks: Tick,
    /// If nodes vote one after another, this node's position in the order. `turns` is the number of
    /// nodes.
    turn: Tick,
    turns: Tick,
    /// See [`race_margin`].
    race_margin: Option<Tick>,
}

/// The voters of a scenario, by id.
pub fn create_voters(scenario: &Scenario, record: Record) -> Vec<Voter> {
    let voting: &VotingConfig = scenario.config();
    let mut turns = vec![0; scenario.n as usize];
    for (turn, node) in (0..).zip(turn_order(scenario)) {
        turns[node as usize] = turn;
    }
    let neighbours = scenario.neighbours();
    let messages_per_round = neighbours.iter().map(Vec::len).sum::<usize>().max(1);
    let rounds_to_limit = (scenario.message_limit as usize).div_ceil(messages_per_round);
    let rounds_max = rounds_to_limit.min(voting.rounds.into());
    let race_margin = race_margin(scenario);
    let voter = |(me, neighbours): (usize, Vec<NodeId>)| Voter {
        me: me as NodeId,
        config: VoterConfig {
            voting: voting.clone(),
            seed: scenario.seed,
            slot_ticks: scenario.slot_ticks(),
            turn: turns[me],
            turns: Tick::from(scenario.n),
            race_margin,
        },
        log: (record == Record::Everything && !neighbours.is_empty())
            .then(|| TurnLog::new(neighbours.len(), rounds_max)),
        last_votes: vec![None; neighbours.len()],
        neighbours,
        value: scenario.inputs[me],
        round: 0,
        stable_rounds: 0,
        has_decided: false,
        counts_next: true,
        counted_at: 0,
    };
    neighbours.into_iter().enumerate().map(voter).collect()
}

/// By how many ticks the travel times on one link can differ, or `None` if that cannot matter. It
/// matters only after a restart or an early timeout, which puts a node out of step with the others.
fn race_margin(scenario: &Scenario) -> Option<Tick> {
    let desynchronises = |entry: &ScheduleEntry| {
        matches!(entry, ScheduleEntry::At(_, Action::Restart(_) | Action::Timeout(..)))
    };
    let network = &scenario.network;
    let mut latencies = network.regions.iter().flat_map(|regions| &regions.table);
    let margin = if latencies.all(|latency| matches!(latency, Latency::Fixed(_))) {
        (2 * network.delay * network.jitter_pm).div_ceil(1_000)
    } else {
        network.delay
    };
    scenario.schedule.iter().any(desynchronises).then_some(margin)
}

/// The nodes in the order in which they vote: first the honest in a random order, then the faulty.
pub(super) fn turn_order(scenario: &Scenario) -> Vec<NodeId> {
    let mut order: Vec<NodeId> = (0..scenario.n).collect();
    Stream::new(scenario.seed, Purpose::TURN_ORDER).shuffle(&mut order);
    sort_by_number(&mut order, |&node| u64::from(!scenario.is_honest(node)));
    order
}

/// Whether faulty nodes send the same in every round.
fn has_constant_lies(scenario: &Scenario) -> bool {
    let unchanging = [Strategy::Same, Strategy::Stubborn, Strategy::Silent, Strategy::SPLIT];
    unchanging.contains(&scenario.strategy) && !scenario.schedule.iter().any(ScheduleEntry::is_lie)
}

/// Whether the nodes' values in one round determine those in the next, apart from random
/// tie-breaks. If true, a repeated state proves that the vote is stuck in a cycle.
fn can_detect_cycles(scenario: &Scenario) -> bool {
    let constant = has_constant_lies(scenario) || scenario.faulty.is_empty();
    let is_steady = scenario.network.loss == 0 && scenario.network.churn.is_none();
    constant && is_steady && scenario.config::<VotingConfig>().sample.is_none()
}

/// Creates the observer that checks the nodes' values after each round, and ends the vote when they
/// agree, have decided, or are stuck in a cycle.
pub(super) fn create_observer(scenario: &Scenario) -> Observer {
    let voting: &VotingConfig = scenario.config();
    let slot_ticks = scenario.slot_ticks();
    let (first_round_end, round_ticks) = match voting.update {
        Update::Sync => (slot_ticks, slot_ticks),
        Update::InPlace | Update::Random => {
            let round = slot_ticks * Tick::from(scenario.n);
            (slot_ticks + round, round)
        }
    };
    Observer {
        first_round_end,
        // With noise no node decides, so agreement does not end the run, and neither does a cycle.
        until_decided: voting.stop == Stop::Decided || voting.noise.is_some(),
        extra_rounds: if voting.stop == Stop::Agreed { voting.stable } else { 0 },
        detects_cycles: can_detect_cycles(scenario),
        constant_lies: has_constant_lies(scenario),
        random_turns: (voting.update == Update::Random)
            .then(|| RandomTurns::new(scenario.seed, scenario.n, slot_ticks)),
        ..scenario.build_observer(round_ticks, voting.rounds)
    }
}

/// The time span of each round, by the global clock rather than by the voters' own counters, which
/// fall behind after a restart. A round ends one tick before the next begins, and the last round
/// ends with the run.
pub(super) fn round_spans(scenario: &Scenario, trace: &Trace) -> Vec<RoundSpan> {
    let Observer { first_round_end, round_ticks, .. } = create_observer(scenario);
    let round_ends = (0..)
        .map(|round| first_round_end + round * round_ticks)
        .take_while(|&end| end < trace.last_tick());
    trace.round_spans(&round_ends.map(|end| end - 1).chain([trace.last_tick()]).collect::<Vec<_>>())
}

impl Node for Voter {
    type Message = Vote;

    fn forge(&self, key: MessageKey, value: Value, fields: &str) -> Option<Vote> {
        Vote::forged(key, value, fields)
    }

    fn kind_of(_vote: &Vote) -> MessageKind {
        MessageKind::new("vote")
    }

    fn state(&self) -> Option<Fields> {
        let state = Fields::of("value", Alphabet::Letters.name(self.value));
        Some(state.with("round", self.round).with("stable_rounds", self.stable_rounds))
    }

    fn timer_name(&self, _timer: Timer) -> Option<String> {
        (self.config.voting.update != Update::Random).then(|| "round".into())
    }

    fn start(&mut self, cx: &mut Context<Vote>) {
        cx.record_held_value(self.value, 0);
        self.send_vote(cx);
        let config = &self.config;
        let until_first_vote = match config.voting.update {
            Update::Sync => config.slot_ticks - 1,
            Update::InPlace => config.slot_ticks * (1 + config.turn),
            // The engine gives the turns.
            Update::Random => return,
        };
        cx.wake_in(until_first_vote, ROUND_TIMER);
    }

    fn receive(&mut self, from: NodeId, vote: Vote, cx: &mut Context<Vote>) {
        let neighbour = self.neighbours.binary_search(&from).ok();
        if let Some(log) = &mut self.log {
            log.add_message(neighbour);
        }
        if let Some(index) = neighbour {
            let old = self.last_votes[index].replace(vote.value);
            if self.races_with_count(cx.now, old != Some(vote.value)) {
                cx.note_random_choice();
            }
        }
    }

    fn wake(&mut self, _timer: Timer, cx: &mut Context<Vote>) {
        let slot_ticks = self.config.slot_ticks;
        let turns = self.config.turns;
        match self.config.voting.update {
            Update::InPlace => {
                self.vote(cx);
                self.send_vote(cx);
                cx.wake_in(slot_ticks * turns, ROUND_TIMER);
            }
            Update::Random => {
                self.vote(cx);
                self.send_vote(cx);
            }
            Update::Sync if self.counts_next => {
                self.vote(cx);
                self.last_votes.iter_mut().for_each(|last_votes| *last_votes = None);
                cx.wake_in(1, ROUND_TIMER);
                self.counts_next = false;
            }
            Update::Sync => {
                self.send_vote(cx);
                cx.wake_in(slot_ticks - 1, ROUND_TIMER);
                self.counts_next = true;
            }
        }
    }

    fn held_value(&self) -> Option<Value> {
        Some(self.value)
    }

    fn remembered_values(&self) -> &[Option<Value>] {
        &self.last_votes
    }
}

impl Voter {
    /// Whether a vote arrives so close to a count that jitter decides in which round it is counted.
    /// Nodes that vote one after another remember votes, so there it matters only if the vote
    /// `is_changed`. With random turns, chance always decides when a changed vote is counted.
    fn races_with_count(&self, now: Tick, is_changed: bool) -> bool {
        let round = match self.config.voting.update {
            Update::Sync => self.config.slot_ticks,
            Update::InPlace if is_changed => self.config.slot_ticks * self.config.turns,
            Update::InPlace => return false,
            Update::Random => return is_changed,
        };
        let Some(margin) = self.config.race_margin else { return false };
        let since_count = now - self.counted_at;
        since_count <= margin || since_count + margin >= round
    }

    /// Sends this node's value to its neighbours, as its vote for the next round.
    fn send_vote(&self, cx: &mut Context<Vote>) {
        let step = StepKey { round: self.round + 1, phase: 1, from: self.me };
        for &to in &self.neighbours {
            cx.send(to, Vote { step, value: self.value });
        }
    }

    /// Performs one turn: counts the votes and adopts the winning value. A node that has decided
    /// keeps its value.
    fn vote(&mut self, cx: &mut Context<Vote>) {
        self.round += 1;
        self.counted_at = cx.now;
        if self.has_decided {
            return;
        }
        let voting = &self.config.voting;
        let drawn = self.draw_sample();
        let mut votes = match &drawn {
            Some(drawn) => VoteCounts::of(drawn.iter().filter_map(|&index| self.last_votes[index])),
            None => VoteCounts::of(self.last_votes.iter().flatten().copied()),
        };
        if voting.own_vote {
            votes.add(self.value);
        }
        let noise = voting.noisy_value(self.me, self.neighbours.len(), self.round);
        let winner = noise.or_else(|| {
            votes.winner(voting, || {
                cx.note_random_choice();
                cx.draw(Purpose::TIE_BREAK, &[u64::from(self.me), u64::from(self.round)])
            })
        });
        let value = winner.unwrap_or(self.value);
        if let Some(log) = &mut self.log {
            let turn = Turn {
                tick: cx.now,
                node: self.me,
                round: self.round,
                before: self.value,
                after: value,
                count: noise.map_or_else(
                    || CountResult::new(&votes, voting, winner),
                    |_| CountResult::NOISE,
                ),
            };
            let is_asked = |index| drawn.as_ref().is_none_or(|drawn| drawn.contains(&index));
            let is_counted = |index: usize| self.last_votes[index].is_some() && is_asked(index);
            log.add_turn(turn, |index| noise.is_none() && is_counted(index));
        }
        if value == self.value {
            self.stable_rounds += 1;
        } else {
            self.value = value;
            self.stable_rounds = 0;
            cx.record_held_value(value, self.recorded_round(cx.now));
            if voting.update == Update::Random {
                cx.note_random_choice();
            }
        }
        if voting.stop == Stop::Decided && self.stable_rounds >= voting.stable {
            self.has_decided = true;
            cx.decide(value, self.recorded_round(cx.now));
        }
    }

    /// The round that the trace gives for a turn at the tick `now`.
    fn recorded_round(&self, now: Tick) -> Round {
        let VoterConfig { voting, slot_ticks, turns, .. } = &self.config;
        if voting.update == Update::Random {
            (now / slot_ticks).div_ceil(*turns) as Round
        } else {
            self.round
        }
    }

    /// In a sampled vote, the neighbours that this node asks now, as indices into `neighbours`.
    fn draw_sample(&self) -> Option<Vec<usize>> {
        let size = self.config.voting.sample?;
        let sampler = Sampler::new(self.config.seed, self.me, self.neighbours.len());
        let mut drawn = Vec::new();
        sampler.draw(size, self.round, &mut drawn);
        Some(drawn)
    }
}
