//! Nodes, their messages, and the context through which nodes ask for something.
//!
//! A node asks to send a message, to be woken, or to decide, and the engine acts. A node does not
//! see the network or the adversary, and it has no clock but the time of the simulation.

use crate::fields::{Fields, MessageKind};
use crate::message_key::{MessageKey, Path};
use crate::rng::{Draws, Purpose, draw};
use crate::trace::EventKind;
use crate::{NodeId, Round, SubjectId, Tick, Value};
use slab::Slab;
use std::any::Any;
use std::rc::Rc;

/// A message. The adversary sees its key and its value, and may change the value.
pub trait Message: Clone {
    /// Its key. No other message from the same sender to the same receiver has that key.
    fn key(&self) -> MessageKey;
    /// Its value.
    fn value(&self) -> Value;
    /// A copy of this message that carries `value`.
    #[must_use]
    fn with_value(&self, value: Value) -> Self;

    /// Sets named fields, such as `term=3`, and returns whether that changed any. `None` if one of
    /// the fields does not exist or cannot be altered.
    fn alter_fields(&mut self, _fields: &str) -> Option<bool> {
        None
    }

    /// Its size and subject, where these matter.
    fn meta(&self) -> MessageMeta {
        MessageMeta::default()
    }

    /// The subjects and values that it contains, where there can be several.
    fn contents(&self) -> Vec<(SubjectId, Value)> {
        Vec::new()
    }

    /// The nodes that signed it, in the order of signing.
    fn signers(&self) -> Vec<NodeId> {
        Vec::new()
    }

    /// What else it contains, beside its key and its value.
    fn fields(&self) -> Fields {
        Fields::default()
    }
}

/// What a receiver checks before it handles a message.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Validated {
    /// Nothing.
    #[default]
    Nothing,
    /// Its signature.
    Signature,
    /// Its signature and its data.
    Data,
}

/// The size and subject of a message.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[allow(clippy::struct_excessive_bools, reason = "they are independent facts")]
pub struct MessageMeta {
    /// The subject that it is about, if it is about one.
    pub subject_id: Option<SubjectId>,
    /// Its size in bytes.
    pub bytes: u32,
    /// What its receiver checks.
    pub validated: Validated,
    /// Whether its data is invalid, which everybody can see.
    pub invalid: bool,
    /// Whether a signature in it is not genuine, which every receiver sees.
    pub forged: bool,
    /// Whether it reaches a node that has no link to its sender.
    pub skips_links: bool,
    /// Whether the adversary cannot change its value. It can still withhold the message.
    pub fixed_value: bool,
    /// Whether its value is among its [fields](Message::fields), so that a lie changes those, too.
    pub value_in_fields: bool,
}

/// What the engine and the adversary see of a message.
#[derive(Clone, Copy, Debug)]
pub struct MessageView {
    /// Its key. No other message from the same sender to the same receiver has that key.
    pub key: MessageKey,
    /// Its value.
    pub value: Value,
    /// Its size and subject.
    pub meta: MessageMeta,
}

/// A node. It always follows the protocol. Byzantine nodes run the same code, and the adversary
/// changes what they send.
pub trait Node {
    /// The messages between these nodes.
    type Message: Message;

    /// The kind of a message. Protocols that share a type of message name its kinds differently.
    fn kind_of(message: &Self::Message) -> MessageKind;

    /// The run begins.
    fn start(&mut self, cx: &mut Context<Self::Message>);

    /// A message has arrived from `from`.
    fn receive(&mut self, from: NodeId, message: Self::Message, cx: &mut Context<Self::Message>);

    /// A timer of this node has expired.
    fn wake(&mut self, _timer: Timer, _cx: &mut Context<Self::Message>) {}

    /// Whether the node accepts messages from `from`.
    fn listens(&self, _from: NodeId) -> bool {
        true
    }

    /// The node becomes a Byzantine node, or honest. The adversary changes its messages; this is
    /// for Byzantine nodes that also act differently.
    fn set_byzantine(&mut self, _now: Tick, _byzantine: bool) {}

    /// A message in the name of this node, for the fault schedule. `None` if the protocol has no
    /// such message, or if the message cannot be forged.
    fn forge(&self, _key: MessageKey, _value: Value, _fields: &str) -> Option<Self::Message> {
        None
    }

    /// A twin (Bano et al. 2021): a copy of this node before its start, which believes that its id
    /// is `role` and its input `input`. Running it must not affect other nodes. `None` if the
    /// protocol needs no twins, because changing the values of messages already gives every
    /// possible lie.
    fn twin(&self, _role: NodeId, _input: Value) -> Option<Self>
    where
        Self: Sized,
    {
        None
    }

    /// Whether `name`, as the fault schedule writes it, refers to the given timer. An empty name
    /// stands for any timer.
    fn has_timer(&self, _timer: Timer, name: &str) -> bool {
        name.is_empty()
    }

    /// Whether clients can give it commands.
    fn takes_requests(&self) -> bool {
        false
    }

    /// A client gives it a command.
    fn request(&mut self, _command: &str, _cx: &mut Context<Self::Message>) {}

    /// The node crashes, and the `unfinished` effects of its handler have not happened. Returns
    /// whether it loses its state, and with it these effects and its timers. Otherwise they wait
    /// for its restart.
    fn crash(&mut self, _now: Tick, _unfinished: &[Effect]) -> bool {
        false
    }

    /// The node has restarted.
    fn recover(&mut self, _cx: &mut Context<Self::Message>) {}

    /// The node is back online.
    fn reconnect(&mut self, _cx: &mut Context<Self::Message>) {}

    /// No message of `round` or an earlier one can arrive any more. Missing ones count as silence.
    fn round_ended(&mut self, _round: Round, _cx: &mut Context<Self::Message>) {}

    /// The fields of its state, as the page shows them; `None` if they have not changed or there
    /// are none.
    fn state(&self) -> Option<Fields> {
        None
    }

    /// The name of a timer in the trace; `None` if it is not recorded.
    fn timer_name(&self, _timer: Timer) -> Option<String> {
        None
    }

    /// The value that the node holds, for the observer.
    fn held(&self) -> Option<Value> {
        None
    }
}

/// The name of one of a node's timers.
pub type Timer = u32;

/// An event that a node reports.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NodeEvent {
    /// What happens.
    pub kind: EventKind,
    /// The subject.
    pub subject_id: Option<SubjectId>,
    /// The value.
    pub value: Option<Value>,
    /// A round, or another number that the kind of event defines.
    pub round: Round,
    /// The other node.
    pub peer: Option<NodeId>,
}

impl NodeEvent {
    /// An event without details.
    pub fn new(kind: EventKind) -> Self {
        Self { kind, subject_id: None, value: None, round: 0, peer: None }
    }

    /// Sets the subject of the event.
    #[must_use]
    pub fn about(self, subject_id: SubjectId) -> Self {
        Self { subject_id: Some(subject_id), ..self }
    }

    /// Sets the value of the event.
    #[must_use]
    pub fn value(self, value: Value) -> Self {
        Self { value: Some(value), ..self }
    }

    /// Sets the round of the event. It saturates at `Round::MAX`.
    #[must_use]
    pub fn round(self, round: u32) -> Self {
        Self { round: round.min(u32::from(Round::MAX)) as Round, ..self }
    }

    /// Sets the other node of the event.
    #[must_use]
    pub fn peer(self, peer: NodeId) -> Self {
        Self { peer: Some(peer), ..self }
    }
}

/// What a node asks the engine to do.
#[derive(Clone, Debug)]
pub enum Effect {
    /// Send the message in this slot of [`Context::messages`] to a node. A message to itself
    /// arrives at once.
    Send(NodeId, u32),
    /// Wake the node after this many ticks.
    Wake(Tick, Timer),
    /// Do not wake the node for this timer, however often it was set.
    Cancel(Timer),
    /// Record that the message with this relay path has not arrived, as in OM(m).
    Silence(Path),
    /// Record that the node holds a value from this round on.
    Hold(Value, Round),
    /// Record the result of a coin toss in this round.
    Toss(Value, Round),
    /// Tell the observer that the node's value was chosen at random. The trace does not record it.
    Chance,
    /// Decide on a value in this round.
    Decide(Value, Round),
    /// Record an event.
    Report(NodeEvent),
    /// Attach data of the protocol to the trace.
    Attach(Rc<dyn Any>),
}

/// The source of a node's randomness.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Randomness {
    /// Draws from this seed.
    Seed(u64),
    /// These bits for every draw, so that a model checker can try every outcome.
    Fixed(u64),
}

/// What a node sees while it handles an event.
#[derive(Debug)]
pub struct Context<M> {
    /// What the node has asked for so far.
    pub effects: Vec<Effect>,
    /// The messages that are sent and not yet received. The index of one is its slot.
    pub messages: Slab<M>,
    /// The time of the simulation.
    pub now: Tick,
    randomness: Randomness,
}

impl<M> Context<M> {
    /// A context for the first event.
    pub fn new(randomness: Randomness) -> Self {
        Self { effects: Vec::new(), messages: Slab::new(), now: 0, randomness }
    }

    /// A sequence of draws, for samplers that need an unknown number of them.
    pub fn draws(&self, purpose: Purpose, counters: &[u64]) -> Draws {
        match self.randomness {
            Randomness::Seed(seed) => Draws::new(seed, purpose, counters),
            Randomness::Fixed(bits) => Draws::new(bits, purpose, counters),
        }
    }

    /// Prepares the context for the next event, at the tick `now`.
    pub fn set(&mut self, now: Tick, randomness: Randomness) {
        self.now = now;
        self.randomness = randomness;
    }

    /// 64 random bits from the RNG stream `purpose`. The same `counters` give the same bits.
    pub fn draw(&self, purpose: Purpose, counters: &[u64]) -> u64 {
        match self.randomness {
            Randomness::Seed(seed) => draw(seed, purpose, counters),
            Randomness::Fixed(bits) => bits,
        }
    }

    /// Sends a message.
    pub fn send(&mut self, to: NodeId, message: M) {
        let slot = self.messages.insert(message) as u32;
        self.effects.push(Effect::Send(to, slot));
    }

    /// Removes the message in `slot`, and returns it.
    pub fn take(&mut self, slot: u32) -> Option<M> {
        self.messages.try_remove(slot as usize)
    }

    /// Asks to be woken after this many ticks.
    pub fn wake_in(&mut self, ticks: Tick, timer: Timer) {
        self.effects.push(Effect::Wake(ticks, timer));
    }

    /// Cancels a timer.
    pub fn cancel(&mut self, timer: Timer) {
        self.effects.push(Effect::Cancel(timer));
    }

    /// Attaches data to the trace, such as a new subject. It is kept even if no events are.
    pub fn attach(&mut self, data: Rc<dyn Any>) {
        self.effects.push(Effect::Attach(data));
    }

    /// Records an event.
    pub fn report(&mut self, event: NodeEvent) {
        self.effects.push(Effect::Report(event));
    }

    /// Records that the message with the relay path `path` has not arrived, as in OM(m).
    pub fn report_silence(&mut self, path: Path) {
        self.effects.push(Effect::Silence(path));
    }

    /// Records that the node holds `value` from `round` on.
    pub fn hold(&mut self, value: Value, round: Round) {
        self.effects.push(Effect::Hold(value, round));
    }

    /// Tells the observer that the node's value is chosen at random, so the same state may have
    /// another successor next time.
    pub fn note_chance(&mut self) {
        self.effects.push(Effect::Chance);
    }

    /// Tosses a fair coin in `round` and returns one of two values.
    pub fn toss(&mut self, counters: &[u64], round: Round) -> Value {
        let side = Value((self.draw(Purpose::COIN, counters) & 1) as u8);
        self.effects.push(Effect::Toss(side, round));
        side
    }

    /// Decides on `value` in `round`; 0 where there are no rounds. A node decides once.
    pub fn decide(&mut self, value: Value, round: Round) {
        self.effects.push(Effect::Decide(value, round));
    }
}
