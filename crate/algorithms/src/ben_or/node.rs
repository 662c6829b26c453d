//! The honest node of Ben-Or's algorithm.
//!
//! Messages carry their round and phase, and those that arrive early are buffered. A node that has
//! decided takes part in one more round. It then stays silent unless it hears from a node that is
//! still running. This way no node waits forever, and the run ends once all have decided.

use super::params::{BenOrConfig, Coin, Variant};
use super::trace_tables::ProposalLog;
use crate::neighbours::{Vote, VoteCounts};
use bivouac_protocol::Scenario;
use bivouac_scenario::Alphabet;
use bivouac_sim::fields::{Fields, MessageKind};
use bivouac_sim::message_key::{MessageKey, StepKey};
use bivouac_sim::node::{Context, Message, Node};
use bivouac_sim::{NO_PROPOSAL, NodeId, Round, Value};
use std::collections::BTreeMap;

/// The messages of one phase of one round. Only the first of each sender counts.
#[derive(Clone, Default, PartialEq, Eq, Hash, Debug)]
struct PhaseMessages {
    /// The values of the messages, in the order of their arrival.
    values: Vec<Value>,
    /// For each node id, whether a message from that node has been counted.
    senders: Vec<bool>,
}

/// The fixed thresholds for phase 2 with `variant=course`, which reproduces a course notebook
/// (`docs/origins.md`). A node adopts a value that has more than `COURSE_ADOPT` proposals, and
/// decides one that has more than `COURSE_DECIDE`.
const COURSE_ADOPT: u32 = 5;
const COURSE_DECIDE: u32 = 15;

/// A node that runs Ben-Or's algorithm.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct BenOrNode {
    me: NodeId,
    n: u32,
    config: BenOrConfig,
    /// The number of messages that the node waits for in each phase, normally n - f.
    waits_for: usize,
    value: Value,
    round: Round,
    phase: u8,
    /// The messages received for the current phase and for later ones, by round and phase.
    heard: BTreeMap<(Round, u8), PhaseMessages>,
    decided: Option<Round>,
    /// Whether the node has stopped sending, because it has decided and no other node needs its
    /// messages.
    silent: bool,
    /// The proposals that the node has counted, for the page. `None` unless the full trace is
    /// recorded.
    pub(super) log: Option<Box<ProposalLog>>,
}

/// The nodes of a scenario, by id.
pub fn create_nodes(scenario: &Scenario) -> Vec<BenOrNode> {
    let config: &BenOrConfig = scenario.config();
    let missing = match config.variant {
        Variant::CourseNotebook => scenario.network.miss,
        Variant::Crash | Variant::Byzantine => config.f,
    };
    let node = |me: NodeId| BenOrNode {
        me,
        n: scenario.n,
        config: config.clone(),
        waits_for: (scenario.n - missing).max(1) as usize,
        value: scenario.inputs[me as usize],
        round: 1,
        phase: 1,
        heard: BTreeMap::new(),
        decided: None,
        silent: false,
        log: None,
    };
    (0..scenario.n).map(node).collect()
}

impl Node for BenOrNode {
    type Message = Vote;

    fn forge(&self, key: MessageKey, value: Value, fields: &str) -> Option<Vote> {
        Vote::forged(key, value, fields)
    }

    fn kind_of(vote: &Vote) -> MessageKind {
        MessageKind::new(if vote.key().phase() == 1 { "report" } else { "proposal" })
    }

    fn state(&self) -> Option<Fields> {
        let state = Fields::of("value", Alphabet::Letters.name(self.value));
        Some(state.with("round", self.round).with("phase", self.phase))
    }

    fn start(&mut self, cx: &mut Context<Vote>) {
        cx.record_held_value(self.value, 0);
        self.send(self.value, cx);
    }

    fn receive(&mut self, from: NodeId, vote: Vote, cx: &mut Context<Vote>) {
        if let Some(log) = &mut self.log
            && from != self.me
        {
            log.add_message();
        }
        let key = vote.key();
        let index = (key.round(), key.phase());
        if index < (self.round, self.phase) || self.is_out_of_rounds() {
            return;
        }
        let n = self.n as usize;
        let none = || PhaseMessages { values: Vec::with_capacity(n), senders: vec![false; n] };
        let received = self.heard.entry(index).or_insert_with(none);
        if std::mem::replace(&mut received.senders[from as usize], true) {
            return;
        }
        received.values.push(vote.value());
        if let Some(log) = &mut self.log
            && key.phase() == 2
        {
            log.add_proposal(key.round(), vote.value(), from == self.me);
        }
        if std::mem::take(&mut self.silent) {
            self.send(self.value, cx);
        }
        while self
            .heard
            .get(&(self.round, self.phase))
            .is_some_and(|h| h.values.len() >= self.waits_for)
        {
            let heard = self.heard.remove(&(self.round, self.phase)).unwrap_or_default();
            self.end_phase(&heard.values, cx);
        }
    }

    fn held_value(&self) -> Option<Value> {
        Some(self.value)
    }
}

impl BenOrNode {
    /// Whether the node has finished the last round that the scenario allows.
    pub(super) fn is_out_of_rounds(&self) -> bool {
        self.round > self.config.rounds
    }

    /// Broadcasts `value` for the current round and phase to all nodes, including this one.
    fn send(&self, value: Value, cx: &mut Context<Vote>) {
        let step = StepKey { round: self.round, phase: self.phase, from: self.me };
        for to in 0..self.n {
            cx.send(to, Vote::new(step, value));
        }
    }

    /// Completes the current phase with the values in `heard`, and starts the next phase.
    fn end_phase(&mut self, heard: &[Value], cx: &mut Context<Vote>) {
        if self.phase == 1 {
            let proposal = self.choose_proposal(heard);
            self.phase = 2;
            self.send(proposal, cx);
            return;
        }
        if self.decided.is_none() || self.config.variant != Variant::CourseNotebook {
            self.conclude_round(heard, cx);
        }
        let done = self.decided.is_some_and(|decided| self.round > decided);
        self.round += 1;
        self.phase = 1;
        let alone = self.heard.is_empty();
        self.silent = done && alone && self.config.variant != Variant::CourseNotebook;
        if !self.silent && self.round <= self.config.rounds {
            self.send(self.value, cx);
        }
    }

    /// Evaluates phase 1 and returns the value to propose. A value needs more than n/2 messages in
    /// the crash-tolerant variant, and more than (n + f)/2 in the others. Returns `NO_PROPOSAL` if
    /// no value has that many.
    fn choose_proposal(&self, heard: &[Value]) -> Value {
        let counts = count_votes(heard);
        let enough = match self.config.variant {
            Variant::Crash => self.n,
            Variant::Byzantine | Variant::CourseNotebook => self.n + self.config.f,
        };
        let leader = counts.leading_values().first().copied();
        leader.filter(|&value| 2 * counts.count(value) > enough).unwrap_or(NO_PROPOSAL)
    }

    /// Evaluates phase 2. The node adopts the most proposed value if its count reaches a first
    /// threshold, and decides it at a higher one. Below the first threshold, it tosses a coin for
    /// its next value.
    fn conclude_round(&mut self, heard: &[Value], cx: &mut Context<Vote>) {
        let counts = count_votes(heard);
        let unsure = heard.len() as u32 - counts.total();
        let leader = counts.leading_values().first().copied().unwrap_or(NO_PROPOSAL);
        let votes = if leader == NO_PROPOSAL { 0 } else { counts.count(leader) };
        let f = self.config.f;
        let (adopts, decides) = match self.config.variant {
            Variant::Byzantine => (votes > f, 2 * votes > self.n + f),
            Variant::Crash => (votes > 0, votes > f),
            Variant::CourseNotebook if no_proposal_leads(heard, unsure, votes, leader) => {
                (false, false)
            }
            Variant::CourseNotebook => (votes > COURSE_ADOPT, votes > COURSE_DECIDE),
        };
        let before = self.value;
        self.value = if adopts { leader } else { self.toss(cx) };
        if self.value != before {
            cx.record_held_value(self.value, self.round);
        }
        if decides && self.decided.is_none() {
            self.decided = Some(self.round);
            cx.decide(self.value, self.round);
        }
    }

    fn toss(&self, cx: &mut Context<Vote>) -> Value {
        let round = u64::from(self.round);
        match self.config.coin {
            Coin::Local => cx.toss_coin(&[round, u64::from(self.me)], self.round),
            Coin::Common => cx.toss_coin(&[round], self.round),
        }
    }
}

/// Counts the values in `heard`, ignoring messages that propose nothing.
fn count_votes(heard: &[Value]) -> VoteCounts {
    VoteCounts::of(heard.iter().copied().filter(|&value| value != NO_PROPOSAL))
}

/// Whether "no proposal" (`unsure` messages) is more common in `heard` than the value `leader`
/// (`votes` messages). On a tie, whichever arrived first wins. Only `variant=course` uses this
/// rule.
fn no_proposal_leads(heard: &[Value], unsure: u32, votes: u32, leader: Value) -> bool {
    let first = heard.iter().find(|&&value| value == NO_PROPOSAL || value == leader);
    unsure > votes || (unsure == votes && first == Some(&NO_PROPOSAL))
}
