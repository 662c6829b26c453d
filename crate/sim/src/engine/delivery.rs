//! Message delivery, and the execution of the effects that nodes request.

use super::queued::{Delivery, DeliveryStep, Queued};
use super::{Engine, Input};
use crate::network::Route;
use crate::node::{Effect, MessageView, Randomness};
use crate::schedule::{MessageFault, ScheduleEntry};
use crate::trace::{EventKind, Outcome, Sent};
use crate::{NodeId, Tick, Value};
use std::cmp::Ordering;

impl Engine {
    /// Performs the next step in the delivery of a message: departure, arrival, loss or handling.
    pub(super) fn step(&mut self, delivery: Delivery) {
        let number = delivery.number(&self.trace);
        match delivery.step {
            DeliveryStep::Depart => self.depart(number, delivery),
            DeliveryStep::Arrive => self.arrive(number, delivery),
            DeliveryStep::Lose => self.end_delivery(number, delivery, Outcome::Lost),
            DeliveryStep::Handle | DeliveryStep::Reject => {
                self.handle_message(number, delivery, true);
            }
        }
    }

    /// Lets a queued message leave its sender. If the sender has crashed meanwhile, the message is
    /// lost.
    fn depart(&mut self, number: u32, delivery: Delivery) {
        let from = self.trace.messages().from[number as usize];
        if self.faults.loses_waiting(from) {
            return self.end_delivery(number, delivery, Outcome::Lost);
        }
        let cause = self.trace.depart(self.now, number, delivery.cause);
        self.schedule_arrival(number, Delivery { cause, ..delivery });
    }

    /// The tick at which message `number` arrives or is lost.
    fn arrives(&self, number: u32) -> Tick {
        self.trace.messages().arrived.at(number as usize)
    }

    /// Puts the arrival or the loss of a message into the queue.
    fn schedule_arrival(&mut self, number: u32, delivery: Delivery) {
        let step = if delivery.lost { DeliveryStep::Lose } else { DeliveryStep::Arrive };
        self.queue.push(self.arrives(number), Queued::Message(Delivery { step, ..delivery }));
    }

    /// Processes the arrival of a message. The receiver handles it at once, or later if the message
    /// has to wait in the receiver's inbox.
    fn arrive(&mut self, number: u32, delivery: Delivery) {
        let now = self.now;
        self.settle_delay(number);
        if self.link_is_cut(number) {
            return self.end_delivery(number, delivery, Outcome::Lost);
        }
        let to = self.receiver(number);
        if self.faults.crashed(to) {
            return self.end_delivery(number, delivery, Outcome::Missed);
        }
        let view = self.nodes.view(delivery.slot);
        if !view.meta.skips_links && !self.nodes.listens(to, view.key.sender()) {
            return self.end_delivery(number, delivery, Outcome::Refused);
        }
        let network = &mut self.network;
        let rejected = view.meta.forged || network.rejects(&view.meta, view.value);
        let step = if rejected { DeliveryStep::Reject } else { DeliveryStep::Handle };
        let done = network.enqueue(now, &view.key, to, &view.meta);
        if done > now {
            let cause = self.trace.arrive(now, number, delivery.cause);
            let delivery = Delivery { cause, step, ..delivery };
            return self.queue.push(done, Queued::Message(delivery));
        }
        self.handle_message(number, Delivery { step, ..delivery }, false);
    }

    fn end_delivery(&mut self, number: u32, delivery: Delivery, outcome: Outcome) {
        self.forget_delay(number);
        self.trace.end(self.now, number, outcome, delivery.cause);
        self.nodes.discard(delivery.slot);
    }

    fn link_is_cut(&self, number: u32) -> bool {
        let messages = self.trace.messages();
        let index = number as usize;
        self.faults.is_cut(messages.from[index], messages.to[index])
    }

    /// Passes a message to its receiver, unless the receiver is offline or it is late or invalid.
    /// `waited` says whether the message spent time in the inbox.
    fn handle_message(&mut self, number: u32, delivery: Delivery, waited: bool) {
        let now = self.now;
        let cause = delivery.cause;
        let to = self.receiver(number);
        let outcome = if !self.online(to) {
            Outcome::Missed
        } else if let Some(outcome) = self.outside_its_round(number) {
            outcome
        } else if delivery.step == DeliveryStep::Reject {
            Outcome::Rejected
        } else {
            Outcome::Delivered
        };
        let event = if waited {
            self.trace.handle(now, number, outcome, cause)
        } else {
            self.trace.end(now, number, outcome, cause)
        };
        if outcome == Outcome::Delivered {
            self.run_node(to, event, Input::Receive(delivery.slot));
        } else {
            self.nodes.discard(delivery.slot);
        }
    }

    /// In lockstep, the outcome of message `number` if it does not belong to the current round. Only
    /// an injected message can be early.
    fn outside_its_round(&self, number: u32) -> Option<Outcome> {
        self.network.round_ticks?;
        match self.trace.messages().round[number as usize].cmp(&(self.ended + 1)) {
            Ordering::Less => Some(Outcome::Late),
            Ordering::Equal => None,
            Ordering::Greater => Some(Outcome::Rejected),
        }
    }

    /// Runs the handler of node `id` for `input`, and carries out the effects that it requests.
    /// `cause` is the index of the event that triggered the handler.
    pub(super) fn run_node(&mut self, id: NodeId, mut cause: u32, input: Input) {
        if self.faults.crashed(id) {
            return self.defer(id, input);
        }
        let has_hooks = self.hooks.is_some();
        if has_hooks {
            self.before_handler(id, &input);
        }
        let mut effects = std::mem::take(&mut self.effects);
        let randomness = Randomness::Seed(self.seed);
        let fired = if let Input::Wake(timer) = input { Some(timer) } else { None };
        self.nodes.handle(id, input, self.now, randomness, &mut effects);
        if self.trace.keeps_changes() {
            self.record_changes(id, fired);
        }

        let mut rest = effects.drain(..);
        while let Some(effect) = rest.next() {
            if has_hooks {
                self.before_effect(id, &effect);
            }
            if let Some(source) = self.crash_at(id, &effect) {
                let rest = std::iter::once(effect).chain(&mut rest).collect();
                self.crash_while_sending(id, source, rest, cause);
            } else {
                cause = self.apply_effect(id, effect, cause);
            }
        }
        drop(rest);
        self.effects = effects;
        if has_hooks {
            self.after_step(Some(id));
        }
    }

    /// Carries out one effect that node `id` requested. Returns the index of the event to record as
    /// the cause of the handler's next effect.
    pub(super) fn apply_effect(&mut self, id: NodeId, effect: Effect, cause: u32) -> u32 {
        let now = self.now;
        let trace = &mut self.trace;
        match effect {
            Effect::Send(to, slot) => self.send(id, to, slot, cause),
            Effect::Wake(ticks, timer) if self.open => self.set_timer(id, timer, now + ticks),
            Effect::Wake(..) => {}
            Effect::Cancel(timer) => self.cancel_timers(id, |_, other| other == timer),
            Effect::Silence(path) => return trace.silence(now, id, &path),
            Effect::Hold(value, round) => {
                trace.note(now, EventKind::HOLD, id, value, round, cause);
            }
            Effect::Toss(value, round) => {
                trace.note(now, EventKind::TOSS, id, value, round, cause);
            }
            Effect::Chance => self.note_chance(id),
            Effect::Decide(value, round) => {
                self.decided += u32::from(self.faults.is_correct(id));
                trace.note(now, EventKind::DECIDE, id, value, round, cause);
            }
            Effect::Report(event) => trace.report(now, id, &event, cause),
            Effect::Attach(data) => trace.attach(now, data),
        }
        cause
    }

    /// Sends the message that is stored at index `slot` of the messages in transit. If the message
    /// is blocked or withheld, it is removed from that storage instead.
    fn send(&mut self, from: NodeId, to: NodeId, slot: u32, cause: u32) {
        if !(self.may_send(from) && self.dispatch(from, to, slot, cause)) {
            self.nodes.discard(slot);
        }
    }

    /// Whether a node may send. It may not if the limit of messages is reached, if it is offline or
    /// crashed, or if the run has ended.
    pub(super) fn may_send(&mut self, from: NodeId) -> bool {
        if self.open && self.trace.tally().sent >= self.limit {
            self.reached_limit = Some(self.limit);
            self.open = false;
        }
        self.open && self.online(from)
    }

    /// Applies the adversary's lies, the network's losses and the scheduled faults to a message,
    /// then records and queues it. Returns `false` if nothing was queued, in which case the caller
    /// must discard the stored message in `slot`.
    fn dispatch(&mut self, from: NodeId, to: NodeId, slot: u32, cause: u32) -> bool {
        let view = self.nodes.view(slot);
        if to == from {
            let comes = !self.faults.omissions.misses(&view.key, to);
            if comes {
                self.queue.push(self.now, Queued::Own(from, slot, cause));
            }
            return comes;
        }
        let mut entries = self.faults.count(from, to, &view.key, self.now);
        let (value, lie) = self.value_sent(from, to, &view, &mut entries);
        let way = value.map(|value| (value, self.route(from, to, &view)));
        let mut delivery = self.record_send(from, to, slot, &view, way, cause);
        if let Some(index) = lie {
            self.faults.note_outcome(index, Ok((delivery.cause, self.now)));
        }
        let Some((value, mut route)) = way else { return false };
        self.sent_by[from as usize] += 1;
        if value != view.value {
            self.nodes.alter(slot, value);
            if view.meta.fields_depend_on_value {
                self.describe_again(delivery);
            }
        }
        for index in entries {
            self.change_message(index, &mut delivery, &mut route);
        }
        self.launch(delivery, route);
        true
    }

    /// Records the fields of a message that a fault has changed.
    pub(super) fn describe_again(&mut self, Delivery { sequence, slot, .. }: Delivery) {
        if self.trace.observes() {
            self.trace.describe(sequence, self.nodes.kind(slot), || self.nodes.fields(slot));
        }
    }

    /// Computes when a message departs and arrives, and whether a partition or a random omission
    /// makes it get lost.
    #[inline]
    pub(super) fn route(&mut self, from: NodeId, to: NodeId, view: &MessageView) -> Route {
        let route = self.network.route_message(self.now, &view.key, to);
        let lost = self.faults.is_cut(from, to) || self.faults.omissions.drops(&view.key, to);
        Route { lost, ..route }
    }

    /// Adds a message to the trace. `way` holds the value that is really sent and the route, or is
    /// `None` if the message is withheld.
    #[inline]
    pub(super) fn record_send(
        &mut self,
        from: NodeId,
        to: NodeId,
        slot: u32,
        view: &MessageView,
        way: Option<(Value, Route)>,
        cause: u32,
    ) -> Delivery {
        let now = self.now;
        let value = way.map(|(value, _)| value);
        let trace = &mut self.trace;
        let contents = &if trace.keeps_all() { self.nodes.contents(slot) } else { Vec::new() };
        let signers = &if trace.keeps_all() { self.nodes.signers(slot) } else { Vec::new() };
        let sequence = trace.numbered();
        if trace.observes() {
            trace.describe(sequence, self.nodes.kind(slot), || self.nodes.fields(slot));
        }
        let sent = Sent { now, from, to, view, value, cause, contents, signers, slot };
        let cause = match way {
            Some((_, route)) => trace.send(&sent, route),
            None => trace.withhold(&sent),
        };
        let lost = way.is_none_or(|(_, route)| route.lost);
        Delivery { slot, sequence, cause, step: DeliveryStep::Depart, lost }
    }

    /// Queues the first delivery step of a message: its departure, or its arrival if the network
    /// has inboxes.
    #[inline]
    pub(super) fn launch(&mut self, delivery: Delivery, route: Route) {
        if self.network.is_fifo() && !delivery.lost {
            self.keep_order(delivery.number(&self.trace));
        }
        if self.network.has_inboxes() {
            self.schedule_arrival(delivery.number(&self.trace), delivery);
        } else {
            self.queue.push(route.departs, Queued::Message(delivery));
        }
    }

    /// Delays the message `number` until the earlier ones on its link have arrived.
    #[cold]
    fn keep_order(&mut self, number: u32) {
        let from = self.trace.messages().from[number as usize];
        let ticks = self.network.wait_in_line(from, self.receiver(number), self.arrives(number));
        self.trace.delay(number, ticks);
    }

    /// Returns the value that `from` really sends (`None` if it stays silent), and the index of the
    /// schedule entry that dictated this lie, if any. `entries` lists the schedule entries that
    /// select the message. For a Byzantine sender, the scripted lies among them are removed from
    /// the list, and the last of them overrides the sender's strategy.
    #[inline]
    fn value_sent(
        &self,
        from: NodeId,
        to: NodeId,
        view: &MessageView,
        entries: &mut Vec<usize>,
    ) -> (Option<Value>, Option<usize>) {
        if !self.is_byzantine(from) {
            return (Some(view.value), None);
        }
        let lie = entries.extract_if(.., |index| self.faults.entry(*index).is_lie()).last();
        let value = match lie.map(|index| self.faults.entry(index)) {
            Some(ScheduleEntry::On(_, MessageFault::Alter(value, _))) => *value,
            Some(_) => None,
            None => self.adversary.strategy_value(&view.key, to, view.value),
        };
        (value.map(|value| if view.meta.fixed_value { view.value } else { value }), lie)
    }

    /// Whether the adversary controls a node now.
    #[inline]
    pub(super) fn is_byzantine(&self, node: NodeId) -> bool {
        self.faults.is_byzantine_now(node).unwrap_or_else(|| !self.adversary.is_honest(node))
    }

    fn receiver(&self, number: u32) -> NodeId {
        self.trace.messages().to[number as usize]
    }
}
