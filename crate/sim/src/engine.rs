//! The engine takes events in order, passes them to nodes, does what the nodes ask, and records all
//! of it.
//!
//! Several instances of a protocol may run at the same time on one network, each about another
//! subject. A run advances by a budget of events, so it can be stopped and continued.
//!
//! When no event of an instance is left, the engine tells its nodes that no message of round 1 can
//! arrive any more, then the same for round 2, and so on. So nodes notice every missing message
//! (Lamport's assumption A3). With a time-out, all messages that are still on their way at that
//! tick are cut off. Some protocols need an [`Observer`] that ends the run.

mod changes;
mod delivery;
mod event;
mod faults;
mod hooks;
mod instance;
mod nodes;
mod observer;

use event::{Event, Step};
pub use faults::Faults;
use hooks::Hooks;
pub use hooks::{FaultSource, Outgoing, Supervisor, Twin};
pub use instance::Instance;
pub use nodes::{AnyNodes, Input, Nodes};
pub use observer::{Look, Observation, Observer};

use crate::network::Network;
use crate::node::{Effect, Node};
use crate::queue::Queue;
use crate::trace::{Change, EventKind, NONE, Outcome, Trace};
use crate::{NodeId, Tick, Value};
use std::any::Any;

/// What all instances share: the network, the trace, and the time.
#[derive(Debug)]
pub struct World {
    /// The network.
    pub network: Network,
    /// The trace.
    pub trace: Trace,
    /// The tick of the current event.
    pub now: Tick,
    /// The most messages that may be sent.
    pub limit: u32,
    /// The fault schedule.
    pub faults: Faults,
    hooks: Option<Box<Hooks>>,
}

impl World {
    /// The state at the start of a run that sends at most `limit` messages.
    pub fn new(network: Network, faults: Faults, trace: Trace, limit: u32) -> Self {
        let trace = if network.has_inboxes() { trace.with_network_columns() } else { trace };

        Self { network, trace, now: 0, limit, faults, hooks: None }
    }

    /// Whether a node is online now.
    fn online(&self, node: NodeId) -> bool {
        self.faults.omissions.online(node, self.now) && !self.faults.crashed(node)
    }
}

/// A run in progress, with nodes of any protocol.
#[derive(Debug)]
pub struct Engine<T: ?Sized = dyn AnyNodes> {
    world: World,
    instances: Vec<Instance>,
    timeout: Option<Tick>,
    /// Otherwise the rounds that are left end at the time-out, so that nodes stop waiting.
    timeout_ends_rounds: bool,
    /// The events to come, with their instances.
    queue: Queue<(u32, Event)>,
    /// What a node asks for. It is kept between events so that its memory can be used again.
    effects: Vec<Effect>,
    /// Whether anything may still be sent.
    open: bool,
    last_round_end: Option<Tick>,
    nodes: T,
}

impl<N: Node + 'static> Engine<Nodes<N>> {
    /// A run of one instance. Its first messages are in the queue.
    pub fn new(
        world: World,
        instance: Instance,
        nodes: Vec<N>,
        timeout: Option<Tick>,
    ) -> Box<Self> {
        let mut engine = Self::among(world, vec![instance], vec![nodes]);
        engine.timeout = timeout;
        Engine::start(&mut *engine);
        engine
    }

    /// A run of several instances that continues in `world`. Their first messages are in the queue.
    pub fn several(world: World, instances: Vec<Instance>, nodes: Vec<Vec<N>>) -> Box<Self> {
        let mut engine = Self::among(world, instances, nodes);
        Engine::start(&mut *engine);
        engine
    }

    fn among(world: World, mut instances: Vec<Instance>, nodes: Vec<Vec<N>>) -> Box<Self> {
        for (instance, nodes) in instances.iter_mut().zip(&nodes) {
            instance.size = nodes.len() as u32;
        }
        Box::new(Self {
            world,
            instances,
            timeout: None,
            timeout_ends_rounds: false,
            queue: Queue::new(),
            effects: Vec::new(),
            open: true,
            last_round_end: None,
            nodes: Nodes::new(nodes),
        })
    }

    /// The nodes of the first instance.
    pub fn nodes(&self) -> &[N] {
        &self.nodes.nodes[0]
    }

    /// The world and the nodes of the first instance, when the run is over.
    pub fn into_parts(mut self) -> (World, Vec<N>) {
        (self.world, self.nodes.nodes.swap_remove(0))
    }
}

impl Engine {
    /// Ends the run at a tick. Until then nodes go offline and a partition may happen, as the
    /// scenario says.
    pub fn end_at(&mut self, until: Tick) {
        for (tick, node, recovered) in self.world.faults.omissions.changes() {
            self.queue.push(tick, (0, Event::Online(node, recovered)));
        }
        if let Some(partition) = &self.world.faults.omissions.partition {
            self.queue.push(partition.from, (0, Event::Partition(true)));
            self.queue.push(partition.to, (0, Event::Partition(false)));
        }
        self.queue.push(until, (0, Event::Until));
    }

    /// Ends the run when all honest ones of the first `n` nodes have decided. For protocols whose
    /// nodes never stop.
    pub fn end_when_all_decided(&mut self, n: u32) {
        for instance in &mut self.instances {
            instance.end_when_all_decided(n, &self.world.faults);
        }
    }

    fn start(&mut self) {
        self.add_twins();
        self.apply_before_start();
        for it in 0..self.instances.len() {
            self.enter(it);
            if let Some(first) = self.instances[it].observer.as_ref().map(Observer::first) {
                self.push(self.world.now + first, it, Event::Observe);
            }
            for node in 0..self.instances[it].size {
                self.run_node(it, node, NONE, Input::Start);
            }
        }
    }

    /// Handles at most `budget` events, and says whether the run is over.
    pub fn advance(&mut self, budget: u32) -> bool {
        for _ in 0..budget {
            if self.action_is_due() {
                self.apply_next_action();
                self.after_step(None);
                (0..self.instances.len()).for_each(|it| self.end_what_is_over(it));
                continue;
            }
            if self.times_out() {
                self.world.now = self.timeout.unwrap_or(self.world.now);
                self.cut();
            }
            match self.queue.next_tick() {
                Some(tick) => self.handle(tick),
                None if self.end_rounds() => {}
                None => return true,
            }
        }
        self.queue.is_empty()
            && self.instances.iter().all(Instance::rounds_are_over)
            && !self.action_is_due()
    }

    /// The faults and their effects.
    pub fn faults(&self) -> &Faults {
        &self.world.faults
    }

    /// The tick of the current event.
    pub fn now(&self) -> Tick {
        self.world.now
    }

    /// The trace so far.
    pub fn trace(&self) -> &Trace {
        &self.world.trace
    }

    /// The first node of the first instance, if there is one of this type.
    pub fn first_node<N: Node + 'static>(&self) -> Option<&N> {
        (&self.nodes as &dyn Any).downcast_ref::<Nodes<N>>()?.nodes.first()?.first()
    }

    /// What every node of an instance holds.
    pub fn held(&self, instance: usize) -> Vec<Option<Value>> {
        self.nodes.held(instance)
    }

    /// What the observer of an instance has seen, if there is an observer.
    pub fn observation(&self, instance: usize) -> Option<&Observation> {
        self.instances[instance].observer.as_ref().map(Observer::observation)
    }

    /// Whether an instance has sums of its own: if there are several, or if it is about one
    /// subject.
    fn stands_apart(&self, it: usize) -> bool {
        self.instances.len() > 1 || self.instances[it].subject_id != NONE
    }

    /// The next rows belong to this instance.
    fn enter(&mut self, it: usize) {
        if self.stands_apart(it) {
            self.world.trace.enter(it + 1, self.instances[it].subject_id);
        }
    }

    #[inline]
    fn push(&mut self, tick: Tick, it: usize, event: Event) {
        self.instances[it].pending += u32::from(event.counts());
        self.queue.push(tick, (it as u32, event));
    }

    /// Handles the next event.
    fn handle(&mut self, tick: Tick) {
        self.world.now = tick;
        let Some((_, (it, event))) = self.queue.pop() else { return };
        let it = it as usize;
        self.instances[it].pending -= u32::from(event.counts());
        self.enter(it);
        match event {
            Event::Message(delivery) => self.step(it, delivery),
            Event::Own(id, slot, row) => self.run_node(it, id, row, Input::Receive(slot)),
            Event::Wake(id, timer) => self.run_node(it, id, NONE, Input::Wake(timer)),
            Event::Observe => self.observe(it),
            Event::Online(id, recovered) => self.go_online(it, id, recovered),
            Event::Partition(begins) => {
                let kind =
                    if begins { EventKind::PARTITION_START } else { EventKind::PARTITION_END };
                self.world.trace.add_event(tick, kind, NONE);
            }
            Event::Until => self.cut(),
        }
        if self.instances[it].pending == 0 || self.instances[it].all_decided() {
            self.end_what_is_over(it);
        }
    }

    /// A node goes offline or comes back, unless a fault made it crash.
    fn go_online(&mut self, it: usize, id: NodeId, recovered: bool) {
        if self.world.faults.crashed(id) {
            return;
        }
        let kind = if recovered { EventKind::ONLINE } else { EventKind::OFFLINE };
        self.world.trace.add_event(self.world.now, kind, id);
        if recovered {
            self.run_node(it, id, NONE, Input::Recover);
        }
    }

    /// Ends an instance whose nodes have decided, and tells its nodes about rounds that are over.
    fn end_what_is_over(&mut self, it: usize) {
        let instance = &self.instances[it];
        if self.open && instance.open && instance.all_decided() {
            self.close(it);
        }
        while self.instances[it].pending == 0 && self.end_round(it) {}
    }

    /// Ends the next round of every instance, and says whether any had one.
    fn end_rounds(&mut self) -> bool {
        (0..self.instances.len()).filter(|&it| self.end_round(it)).count() > 0
    }

    /// Tells every node that no message of the next round can arrive any more. Says whether there
    /// is such a round.
    fn end_round(&mut self, it: usize) -> bool {
        if self.instances[it].rounds_are_over() || self.rounds_wait() {
            return false;
        }
        self.last_round_end = Some(self.world.now);
        let instance = &mut self.instances[it];
        instance.ended += 1;
        let round = instance.ended;
        self.enter(it);
        self.world.trace.announce_round_end(self.world.now);
        for node in 0..self.instances[it].size {
            self.run_node(it, node, NONE, Input::RoundEnded(round));
        }
        true
    }

    /// Lets the observer look at the values of all nodes. When no message may be sent any more,
    /// nothing can change, so the observer would draw wrong conclusions.
    fn observe(&mut self, it: usize) {
        if !self.open {
            return self.cut();
        }
        if self.world.faults.awaits_recovery() {
            self.instances[it].forget_history();
        }
        let held = self.nodes.held(it);
        let Some((look, round)) = self.instances[it].look(&held) else { return };
        if let Some((value, first)) = round {
            self.world.trace.note(self.world.now, EventKind::UNANIMOUS, NONE, (value, first), NONE);
        }
        match look {
            Some(ticks) => self.push(self.world.now + ticks, it, Event::Observe),
            None => self.close(it),
        }
    }

    fn times_out(&mut self) -> bool {
        let Some(timeout) = self.timeout.filter(|_| self.open) else { return false };
        self.queue.next_tick().is_some_and(|next| next >= timeout)
    }

    /// Ends an instance, and with the last one the run.
    fn close(&mut self, it: usize) {
        self.instances[it].open = false;
        if self.instances.iter().all(|instance| !instance.open) {
            self.cut();
        }
    }

    /// Cuts off all messages that are on their way. No more are sent.
    fn cut(&mut self) {
        self.open = false;
        if self.timeout_ends_rounds {
            self.limit_rounds(0);
        }
        let mut left = self.queue.drain();
        // Messages are cut off in the order in which they were sent.
        let sequence =
            |event: &Event| -> u32 { event.delivery().map_or(0, |delivery| delivery.sequence) };
        left.sort_by_key(|(_, (_, event))| sequence(event));
        for (_, (it, event)) in left {
            self.instances[it as usize].pending -= u32::from(event.counts());
            if let Event::Wake(id, timer) = event {
                self.record_timer((it as usize, id), timer, Change::TimerCancelled, "");
            }
            let Event::Message(delivery) = event else { continue };
            self.enter(it as usize);
            let (trace, now) = (&mut self.world.trace, self.world.now);
            let number = delivery.number(trace);
            match delivery.step {
                Step::Handle | Step::Reject => trace.handle(now, number, Outcome::Cut, NONE),
                _ => trace.end(now, number, Outcome::Cut, NONE),
            };
            self.nodes.discard(delivery.slot);
        }
    }
}
