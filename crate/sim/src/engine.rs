//! The engine takes events in order, passes them to nodes, does what the nodes ask, and records all
//! of it. A run advances by a budget of events, so it can be stopped and continued.
//!
//! When no event is left, the engine tells the nodes that no message of round 1 can arrive any
//! more, then the same for round 2, and so on. So nodes notice every missing message (Lamport's
//! assumption A3). With a time limit, all messages that are still on their way at that tick are cut
//! off. Some protocols need an [`Observer`] that ends the run.

mod changes;
mod delivery;
mod faults;
mod hooks;
mod nodes;
mod observer;
mod queued;

use faults::Deferred;
pub use faults::Faults;
use hooks::Hooks;
pub use hooks::{FaultSource, Outgoing, Supervisor, Twin};
use nodes::TypedNodes;
pub use nodes::{AnyNodes, Input};
pub use observer::{Look, Observation, Observer};
use queued::{DeliveryStep, Queued};

use crate::byzantine_strategies::Adversary;
use crate::network::Network;
use crate::node::{Effect, Node};
use crate::queue::Queue;
use crate::trace::{EventKind, NONE, Outcome, Trace};
use crate::{NodeId, Round, Tick, Value};
use std::any::Any;
use std::collections::BTreeMap;

/// All that a run needs beside its nodes.
#[derive(Debug)]
pub struct Setup {
    /// The network.
    pub network: Network,
    /// An empty trace.
    pub trace: Trace,
    /// The fault schedule.
    pub faults: Faults,
    /// What chooses the messages of Byzantine nodes.
    pub adversary: Adversary,
    /// The seed from which nodes draw.
    pub seed: u64,
    /// The most messages that may be sent.
    pub limit: u32,
    /// The tick before which the run ends, if there is one.
    pub until: Option<Tick>,
    /// How many rounds have an end that nodes are told about.
    pub rounds: Round,
    /// The observer, if the protocol needs one to end the run.
    pub observer: Option<Observer>,
    /// The checker's source of faults.
    pub source: Option<Box<dyn FaultSource>>,
    /// The supervisor, which is called after each step and may end the run.
    pub supervisor: Option<Box<dyn Supervisor>>,
}

/// A run in progress, with nodes of any protocol. [`Setup`] describes the first fields.
#[derive(Debug)]
pub struct Engine<T: ?Sized = dyn AnyNodes> {
    network: Network,
    trace: Trace,
    faults: Faults,
    adversary: Adversary,
    seed: u64,
    limit: u32,
    until: Option<Tick>,
    rounds: Round,
    observer: Option<Observer>,
    hooks: Option<Box<Hooks>>,
    /// The tick of the current event.
    now: Tick,
    /// Whether no round ends once the run is cut off. If `false`, all rounds that are left end at
    /// that moment, so that nodes stop waiting.
    no_rounds_after_cut: bool,
    queue: Queue<Queued>,
    /// What a node asks for. It is kept between events so that its memory can be used again.
    effects: Vec<Effect>,
    /// Whether anything may still be sent.
    open: bool,
    /// The limit of messages, once it has kept one from being sent.
    reached_limit: Option<u32>,
    /// Whether reaching `limit` ends the run at once. Otherwise the messages on their way still
    /// arrive.
    ends_when_full: bool,
    /// The last round that has ended, and when.
    ended: Round,
    last_round_end: Option<Tick>,
    /// How many correct nodes have decided, and which must decide to end the run.
    decided: u32,
    awaited: Option<Vec<NodeId>>,
    /// What crashed nodes catch up on when they restart.
    deferred: BTreeMap<NodeId, Vec<Deferred>>,
    /// See [`Self::sent_by`].
    sent_by: Vec<u32>,
    size: u32,
    nodes: T,
}

impl Engine {
    /// A run whose first messages are in the queue.
    pub fn new<N: Node + 'static>(setup: Setup, nodes: Vec<N>) -> Box<Self> {
        let Setup { network, trace, faults, adversary, seed, limit, until, rounds, .. } = setup;
        let mut engine: Box<Self> = Box::new(Engine {
            trace: if network.has_inboxes() { trace.with_network_columns() } else { trace },
            network,
            faults,
            adversary,
            seed,
            limit,
            until,
            rounds,
            observer: setup.observer,
            hooks: Hooks::new(setup.source, setup.supervisor),
            now: 0,
            no_rounds_after_cut: false,
            queue: Queue::new(),
            effects: Vec::new(),
            open: true,
            reached_limit: None,
            ends_when_full: false,
            ended: 0,
            last_round_end: None,
            decided: 0,
            awaited: None,
            deferred: BTreeMap::new(),
            sent_by: vec![0; nodes.len()],
            size: nodes.len() as u32,
            nodes: TypedNodes::new(nodes),
        });
        engine.start();
        engine
    }

    /// Ends the run when all correct ones of the first `n` nodes have decided. For protocols whose
    /// nodes never stop.
    pub fn end_when_all_decided(&mut self, n: u32) {
        self.awaited = Some((0..n).filter(|&id| self.faults.is_correct(id)).collect());
    }

    /// Ends the run as soon as a message is not sent because of the limit. For protocols whose
    /// nodes act on timers, and would take that message for silence.
    pub fn end_at_message_limit(&mut self) {
        self.ends_when_full = true;
        self.end_if_full();
    }

    /// The limit of messages, if it has kept one from being sent.
    pub fn reached_message_limit(&self) -> Option<u32> {
        self.reached_limit
    }

    #[inline]
    fn end_if_full(&mut self) {
        if self.ends_when_full && self.reached_limit.is_some() {
            self.cut();
        }
    }

    fn start(&mut self) {
        self.add_twins();
        self.apply_before_start();
        if let Some(first) = self.observer.as_ref().map(|observer| observer.first) {
            self.queue.push(first, Queued::Observe);
        }
        for node in 0..self.size {
            self.run_node(node, NONE, Input::Start);
        }
    }

    /// Handles at most `budget` events, and says whether the run is over.
    pub fn advance(&mut self, budget: u32) -> bool {
        for _ in 0..budget {
            if self.churn_is_due() {
                self.apply_churn();
                continue;
            }
            if self.action_is_due() {
                self.apply_next_action();
                self.after_step(None);
                self.end_what_is_over();
                continue;
            }
            if self.reaches_until() {
                self.now = self.until.unwrap_or(self.now);
                self.cut();
            }
            match self.queue.pop() {
                Some((tick, event)) => self.handle(tick, event),
                None if self.end_round() => {}
                None => return true,
            }
        }
        self.queue.is_empty() && self.rounds_are_over() && !self.action_is_due()
    }

    /// The faults and their effects.
    pub fn faults(&self) -> &Faults {
        &self.faults
    }

    /// The tick of the current event.
    pub fn now(&self) -> Tick {
        self.now
    }

    /// How many messages `node` has sent to others. Injected messages and duplicates do not count.
    pub fn sent_by(&self, node: NodeId) -> u32 {
        self.sent_by[node as usize]
    }

    /// The trace so far.
    pub fn trace(&self) -> &Trace {
        &self.trace
    }

    /// The nodes, by id.
    ///
    /// # Panics
    /// If they have another type.
    pub fn nodes<N: Node + 'static>(&self) -> &[N] {
        let nodes = (&self.nodes as &dyn Any).downcast_ref::<TypedNodes<N>>();
        &nodes.expect("a protocol asks only for its own nodes").nodes
    }

    /// What every node holds.
    pub fn held(&self) -> Vec<Option<Value>> {
        self.nodes.held()
    }

    /// What the observer has seen, if there is one.
    pub fn observation(&self) -> Option<&Observation> {
        self.observer.as_ref().map(|observer| &observer.observation)
    }

    /// Whether a node is neither offline nor crashed.
    fn online(&self, node: NodeId) -> bool {
        self.faults.omissions.online(node) && !self.faults.crashed(node)
    }

    fn handle(&mut self, tick: Tick, event: Queued) {
        self.now = tick;
        match event {
            Queued::Message(delivery) => self.step(delivery),
            Queued::Own(id, slot, cause) => self.run_node(id, cause, Input::Receive(slot)),
            Queued::Wake(id, timer) => self.run_node(id, NONE, Input::Wake(timer)),
            Queued::Observe => self.observe(),
        }
        self.end_what_is_over();
    }

    /// Ends a run whose nodes have decided, and tells the nodes about rounds that are over.
    #[inline]
    fn end_what_is_over(&mut self) {
        self.end_if_full();
        if self.open && self.awaited.as_ref().is_some_and(|it| it.len() == self.decided as usize) {
            self.cut();
        }
        while !self.rounds_are_over() && self.queue.is_empty() && self.end_round() {}
    }

    fn rounds_are_over(&self) -> bool {
        self.ended >= self.rounds
    }

    /// Tells every node that no message of the next round can arrive any more. Says whether there
    /// is such a round.
    fn end_round(&mut self) -> bool {
        if self.rounds_are_over() || self.rounds_wait() {
            return false;
        }
        self.last_round_end = Some(self.now);
        self.ended += 1;
        let round = self.ended;
        self.trace.announce_round_end(self.now);
        for node in 0..self.size {
            self.run_node(node, NONE, Input::RoundEnded(round));
        }
        true
    }

    /// Lets the observer look at the values of all nodes. If no message may be sent any more, the
    /// run ends instead: the observer would take the unchanged values for a fixed point.
    fn observe(&mut self) {
        if !self.open {
            return self.cut();
        }
        if self.faults.awaits_recovery() {
            self.forget_history();
        }
        let Some(observer) = &mut self.observer else { return };
        let held = self.nodes.held().into_iter().map(|held| held.unwrap_or(observer::ABSENT));
        let Look { unanimous, again } = observer.look(&held.collect::<Vec<_>>(), self.decided);
        if let Some((value, round)) = unanimous {
            self.trace.note(self.now, EventKind::UNANIMOUS, NONE, value, round, NONE);
        }
        match again {
            Some(ticks) => self.queue.push(self.now + ticks, Queued::Observe),
            None => self.cut(),
        }
    }

    /// Resets the cycle detection of the observer. After a fault, a repeated state is no cycle.
    fn forget_history(&mut self) {
        if let Some(observer) = &mut self.observer {
            observer.forget_history();
        }
    }

    /// The value of `node` is random, so a repeated state is no cycle. A Byzantine node is not
    /// observed.
    fn note_chance(&mut self, node: NodeId) {
        if !self.is_byzantine(node) {
            self.forget_history();
        }
    }

    fn reaches_until(&mut self) -> bool {
        let Some(until) = self.until.filter(|_| self.open) else { return false };
        self.queue.next_tick().is_some_and(|next| next >= until)
    }

    /// Cuts off all messages that are on their way. No more are sent.
    fn cut(&mut self) {
        self.open = false;
        if self.no_rounds_after_cut {
            self.limit_rounds(0);
        }
        let mut left = self.queue.drain();
        // Messages are cut off in the order in which they were sent.
        left.sort_by_key(|(_, event)| event.delivery().map_or(0, |delivery| delivery.sequence));
        for (_, event) in left {
            let Queued::Message(delivery) = event else { continue };
            let trace = &mut self.trace;
            let now = self.now;
            let number = delivery.number(trace);
            match delivery.step {
                DeliveryStep::Handle | DeliveryStep::Reject => {
                    trace.handle(now, number, Outcome::Cut, NONE)
                }
                _ => trace.end(now, number, Outcome::Cut, NONE),
            };
            self.nodes.discard(delivery.slot);
        }
    }
}
