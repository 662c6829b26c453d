//! How the engine delivers messages, and what it does when nodes ask for something.

use super::event::{Delivery, Event, Step};
use super::{Engine, Input};
use crate::network::{Route, Transfer};
use crate::node::{Effect, MessageView, Randomness};
use crate::trace::{EventKind, Outcome, Sent};
use crate::{NodeId, Tick, Value};

impl Engine {
    /// A message reaches the next step on its way.
    pub(super) fn step(&mut self, it: usize, delivery: Delivery) {
        let number = delivery.number(&self.world.trace);
        match delivery.step {
            Step::Depart => self.depart(it, number, delivery),
            Step::Arrive => self.arrive(it, number, delivery),
            Step::Lose => self.end_delivery(number, delivery, Outcome::Lost),
            Step::Handle | Step::Reject => self.handle_message(it, number, delivery, true),
        }
    }

    /// A message departs, unless its sender has crashed.
    fn depart(&mut self, it: usize, number: u32, delivery: Delivery) {
        let from = self.world.trace.messages().from[number as usize];
        if self.world.faults.loses_waiting(from) {
            return self.end_delivery(number, delivery, Outcome::Lost);
        }
        let cause = self.world.trace.depart(self.world.now, number, delivery.cause);
        self.schedule_arrival(it, number, Delivery { cause, ..delivery });
    }

    /// When a message arrives or is lost.
    fn arrives(&self, number: u32) -> Tick {
        self.world.trace.messages().arrived.at(number as usize)
    }

    /// Puts the arrival or the loss of a message into the queue.
    fn schedule_arrival(&mut self, it: usize, number: u32, delivery: Delivery) {
        let step = if delivery.lost { Step::Lose } else { Step::Arrive };
        self.push(self.arrives(number), it, Event::Message(Delivery { step, ..delivery }));
    }

    /// A message has arrived. Its receiver handles it now, or later if it waits in the inbox.
    fn arrive(&mut self, it: usize, number: u32, delivery: Delivery) {
        let now = self.world.now;
        self.settle_delay(number);
        if self.link_is_cut(number) {
            return self.end_delivery(number, delivery, Outcome::Lost);
        }
        let to = self.receiver(it, number);
        let world_id = self.instances[it].world_id(to);
        if self.world.faults.crashed(world_id) {
            return self.end_delivery(number, delivery, Outcome::Missed);
        }
        let view = self.nodes.view(delivery.slot);
        if !view.meta.skips_links && !self.nodes.listens((it, to), view.key.sender()) {
            return self.end_delivery(number, delivery, Outcome::Refused);
        }
        let network = &mut self.world.network;
        let rejected = view.meta.forged || network.rejects(&view.meta, view.value);
        let step = if rejected { Step::Reject } else { Step::Handle };
        let done = network.enqueue(now, &view.key, world_id, &view.meta);
        if done > now {
            let cause = self.world.trace.arrive(now, number, delivery.cause);
            let delivery = Delivery { cause, step, ..delivery };
            return self.push(done, it, Event::Message(delivery));
        }
        self.handle_message(it, number, Delivery { step, ..delivery }, false);
    }

    fn end_delivery(&mut self, number: u32, delivery: Delivery, outcome: Outcome) {
        self.forget_delay(number);
        self.world.trace.end(self.world.now, number, outcome, delivery.cause);
        self.nodes.discard(delivery.slot);
    }

    fn link_is_cut(&self, number: u32) -> bool {
        let (messages, index) = (self.world.trace.messages(), number as usize);
        self.world.faults.is_cut(messages.from[index], messages.to[index])
    }

    /// A receiver handles a message, unless it is offline or finds the message invalid.
    fn handle_message(&mut self, it: usize, number: u32, delivery: Delivery, waited: bool) {
        let (now, cause) = (self.world.now, delivery.cause);
        let to = self.receiver(it, number);
        let outcome = if !self.world.online(self.instances[it].world_id(to)) {
            Outcome::Missed
        } else if delivery.step == Step::Reject {
            Outcome::Rejected
        } else {
            Outcome::Delivered
        };
        let row = if waited {
            self.world.trace.handle(now, number, outcome, cause)
        } else {
            self.world.trace.end(now, number, outcome, cause)
        };
        if outcome == Outcome::Delivered {
            self.run_node(it, to, row, Input::Receive(delivery.slot));
        } else {
            self.nodes.discard(delivery.slot);
        }
    }

    /// Lets a node act, and does what it asks.
    pub(super) fn run_node(&mut self, it: usize, id: NodeId, row: u32, input: Input) {
        if self.world.faults.crashed(self.instances[it].world_id(id)) {
            return self.defer(it, id, input);
        }
        let has_hooks = self.world.hooks.is_some();
        if has_hooks {
            self.before_handler(id, &input);
        }
        let mut effects = std::mem::take(&mut self.effects);
        let randomness = Randomness::Seed(self.instances[it].seed);
        let fired = if let Input::Wake(timer) = input { Some(timer) } else { None };
        self.nodes.handle((it, id), input, (self.world.now, randomness), &mut effects);
        if self.world.trace.keeps_changes() {
            self.record_changes((it, id), fired);
        }
        let mut cause = row;
        let mut rest = effects.drain(..);
        while let Some(effect) = rest.next() {
            if has_hooks {
                self.before_effect(it, id, &effect);
            }
            if let Some(source) = self.crash_at(it, id, &effect) {
                let rest = std::iter::once(effect).chain(&mut rest).collect();
                self.crash_while_sending((it, id), source, rest, cause);
            } else {
                cause = self.apply_effect(it, id, effect, cause);
            }
        }
        drop(rest);
        self.effects = effects;
        if has_hooks {
            self.after_step(Some(self.instances[it].world_id(id)));
        }
    }

    /// Does one thing that a node asks for. Returns the row that is the cause of what it asks next.
    pub(super) fn apply_effect(
        &mut self,
        it: usize,
        id: NodeId,
        effect: Effect,
        cause: u32,
    ) -> u32 {
        let (now, world_id) = (self.world.now, self.instances[it].world_id(id));
        let trace = &mut self.world.trace;
        match effect {
            Effect::Send(to, slot) => self.send(it, (id, to), slot, cause),
            Effect::Wake(ticks, timer) if self.open => self.set_timer((it, id), timer, now + ticks),
            Effect::Wake(..) => {}
            Effect::Cancel(timer) => self.cancel_timers((it, id), |_, other| other == timer),
            Effect::Silence(path) => return trace.silence(now, world_id, &path),
            Effect::Hold(value, round) => {
                trace.note(now, EventKind::HOLD, world_id, (value, round), cause);
            }
            Effect::Toss(value, round) => {
                trace.note(now, EventKind::TOSS, world_id, (value, round), cause);
            }
            Effect::Decide(value, round) => {
                let honest = self.world.faults.is_correct(world_id);
                self.instances[it].decided += u32::from(honest);
                trace.note(now, EventKind::DECIDE, world_id, (value, round), cause);
            }
            Effect::Report(event) => trace.report(now, world_id, &event, cause),
            Effect::Attach(data) => trace.attach(now, data),
        }
        cause
    }

    /// Sends a message, or discards it.
    fn send(&mut self, it: usize, between: (NodeId, NodeId), slot: u32, cause: u32) {
        if !(self.may_send(it, between.0) && self.dispatch(it, between, slot, cause)) {
            self.nodes.discard(slot);
        }
    }

    /// Whether a node may send. It may not if the trace is full, if it is offline, or if its
    /// instance has ended.
    pub(super) fn may_send(&mut self, it: usize, from: NodeId) -> bool {
        self.open &= self.world.trace.sent() < self.world.limit;
        let instance = &self.instances[it];
        self.open && instance.open && self.world.online(instance.world_id(from))
    }

    /// Applies all faults to a message: those of the adversary, of the network and of the schedule.
    /// Says whether it is on its way.
    fn dispatch(&mut self, it: usize, (id, to): (NodeId, NodeId), slot: u32, cause: u32) -> bool {
        let now = self.world.now;
        let view = self.nodes.view(slot);
        let MessageView { key, value: held, .. } = &view;
        if to == id {
            let comes = !self.world.faults.omissions.misses(key, to);
            if comes {
                self.push(now, it, Event::Own(id, slot, cause));
            }
            return comes;
        }
        let from = self.instances[it].world_id(id);
        let receiver = self.instances[it].world_id(to);
        let entries = self.world.faults.count(from, receiver);
        let Some(value) = self.value_sent(it, from, to, &view) else {
            self.record_send((from, receiver), (slot, &view), None, cause);
            return false;
        };
        let mut route = self.route(it, (from, receiver), to, &view);
        let mut delivery =
            self.record_send((from, receiver), (slot, &view), Some((value, route)), cause);
        if value != *held {
            self.nodes.alter(slot, value);
            if view.meta.value_in_fields {
                self.describe_again(delivery);
            }
        }
        for index in entries {
            self.change_message(it, index, &mut delivery, &mut route);
        }
        self.launch(it, delivery, route);
        true
    }

    /// Records the fields of a message that a fault has changed.
    pub(super) fn describe_again(&mut self, Delivery { sequence, slot, .. }: Delivery) {
        if self.world.trace.observes() {
            self.world.trace.describe(sequence, self.nodes.kind(slot), || self.nodes.fields(slot));
        }
    }

    /// The way of a message through the network. `local` is its receiver's id in the instance.
    #[inline]
    pub(super) fn route(
        &mut self,
        it: usize,
        (from, to): (NodeId, NodeId),
        local: NodeId,
        view: &MessageView,
    ) -> Route {
        let instance = if self.instances.len() > 1 { it as u64 + 1 } else { 0 };
        let transfer = Transfer { from, to, bytes: view.meta.bytes, instance };
        let route = self.world.network.route_message(self.world.now, &view.key, local, &transfer);
        let faults = &self.world.faults;
        let lost = faults.is_cut(from, to)
            || faults.omissions.drops(self.world.now, &view.key, local, &transfer);
        Route { lost, ..route }
    }

    /// Adds a message to the trace, with its value and its way. Without them it is withheld.
    #[inline]
    pub(super) fn record_send(
        &mut self,
        (from, to): (NodeId, NodeId),
        (slot, view): (u32, &MessageView),
        way: Option<(Value, Route)>,
        cause: u32,
    ) -> Delivery {
        let (now, value) = (self.world.now, way.map(|(value, _)| value));
        let trace = &mut self.world.trace;

        let lists =
            trace.keeps_all().then(|| (self.nodes.contents(slot), self.nodes.signers(slot)));
        let (contents, signers) = lists.as_ref().map_or((&[][..], &[][..]), |it| (&it.0, &it.1));
        let sequence = trace.numbered();
        if trace.observes() {
            trace.describe(sequence, self.nodes.kind(slot), || self.nodes.fields(slot));
        }
        let sent = Sent { now, from, to, view, value, cause, contents, signers, slot };
        let (cause, lost) = match way {
            Some((_, route)) => (trace.send(&sent, route), route.lost),
            None => (trace.withhold(&sent), true),
        };
        Delivery { slot, sequence, cause, step: Step::Depart, lost }
    }

    /// Puts the first step of a message into the queue.
    #[inline]
    pub(super) fn launch(&mut self, it: usize, delivery: Delivery, route: Route) {
        if self.world.network.has_inboxes() {
            self.schedule_arrival(it, delivery.number(&self.world.trace), delivery);
        } else {
            self.push(route.departs, it, Event::Message(delivery));
        }
    }

    /// The value that a node really sends; `None` stands for silence.
    fn value_sent(&self, it: usize, from: NodeId, to: NodeId, view: &MessageView) -> Option<Value> {
        let adversary = &self.instances[it].adversary;
        if self.is_faulty(it, from, view.key.sender()) {
            let value = adversary.faulty_value(&view.key, to, view.value)?;
            Some(if view.meta.fixed_value { view.value } else { value })
        } else {
            Some(view.value)
        }
    }

    /// Whether the adversary controls a node now. `id` is its id in the instance.
    #[inline]
    pub(super) fn is_faulty(&self, it: usize, node: NodeId, id: NodeId) -> bool {
        let changed = self.world.faults.is_byzantine_now(node);
        changed.unwrap_or_else(|| !self.instances[it].adversary.is_honest(id))
    }

    /// The receiver of a message, by its id in the instance.
    fn receiver(&self, it: usize, number: u32) -> NodeId {
        let to = self.world.trace.messages().to[number as usize];
        let ids = &self.instances[it].world_ids;
        ids.iter().position(|&id| id == to).map_or(to, |index| index as NodeId)
    }
}
