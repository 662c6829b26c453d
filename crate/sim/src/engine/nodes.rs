//! The nodes of a run and the messages that nobody has read yet.
//!
//! Their types depend on the protocol. The engine sees them as [`AnyNodes`], so its code is the
//! same for every protocol.

use super::Twin;
use crate::fields::{Fields, MessageKind};
use crate::message_key::MessageKey;
use crate::node::{Context, Effect, Message, MessageView, Node, Randomness, Timer};
use crate::{NodeId, Round, SubjectId, Tick, Value};
use std::any::Any;
use std::fmt;

/// An event for a node.
#[derive(Clone, Debug)]
pub enum Input {
    /// The run begins.
    Start,
    /// The message in this slot has arrived.
    Receive(u32),
    /// One of its timers has expired.
    Wake(Timer),
    /// It has restarted.
    Recover,
    /// It is back online.
    Reconnect,
    /// A client gives it this command.
    Request(Box<str>),
    /// No message of this round or an earlier one can arrive any more.
    RoundEnded(Round),
}

/// The type-erased nodes of a protocol, and their messages in transit. A message is named by its
/// `slot`, which is free again once it is received or discarded.
pub trait AnyNodes: Any {
    /// Runs the handler of the node `id` for `input`. What it asks for is put into `effects`, which
    /// must be empty.
    fn handle(
        &mut self,
        id: NodeId,
        input: Input,
        now: Tick,
        randomness: Randomness,
        effects: &mut Vec<Effect>,
    );
    /// A node becomes a Byzantine node, or honest.
    fn set_byzantine(&mut self, id: NodeId, now: Tick, byzantine: bool);
    /// Whether a node accepts messages from another one.
    fn listens(&self, id: NodeId, from: NodeId) -> bool;
    /// The values that the nodes hold.
    fn held(&self) -> Vec<Option<Value>>;
    /// The fields of a node's state for the trace; see `Node::state`.
    fn state(&self, id: NodeId) -> Option<Fields>;
    /// The name of a node's timer in the trace; `None` if the timer is not recorded.
    fn timer_name(&self, id: NodeId, timer: Timer) -> Option<String>;
    /// What the engine and the adversary may see of a message.
    fn view(&self, slot: u32) -> MessageView;
    /// The subjects and values in a message.
    fn contents(&self, slot: u32) -> Vec<(SubjectId, Value)>;
    /// The nodes that signed a message, in the order of signing.
    fn signers(&self, slot: u32) -> Vec<NodeId>;
    /// The kind of a message.
    fn kind(&self, slot: u32) -> MessageKind;
    /// The fields of a message.
    fn fields(&self, slot: u32) -> Fields;
    /// Changes the value of a message.
    fn alter(&mut self, slot: u32, value: Value);
    /// See [`Message::alter_fields`].
    fn alter_fields(&mut self, slot: u32, fields: &str) -> Option<bool>;
    /// Copies a message, and returns the slot of the copy.
    fn duplicate(&mut self, slot: u32) -> u32;
    /// See [`Node::forge`]. Returns the slot of the message.
    fn forge(&mut self, id: NodeId, key: MessageKey, value: Value, fields: &str) -> Option<u32>;
    /// See [`Node::crash`].
    fn crash(&mut self, id: NodeId, now: Tick, unfinished: &[Effect]) -> bool;
    /// See [`Node::has_timer`].
    fn has_timer(&self, id: NodeId, timer: Timer, name: &str) -> bool;
    /// See [`Node::takes_requests`].
    fn takes_requests(&self, id: NodeId) -> bool;
    /// A message, with the type that its protocol gives it.
    fn message(&self, slot: u32) -> &dyn Any;
    /// Adds a twin, and returns its index; see [`Node::twin`].
    fn add_twin(&mut self, twin: Twin) -> Option<NodeId>;
    /// Removes a message that nobody will read.
    fn discard(&mut self, slot: u32);
}

impl fmt::Debug for dyn AnyNodes {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        f.write_str("nodes")
    }
}

/// The nodes of one protocol.
#[derive(Debug)]
pub(super) struct TypedNodes<N: Node> {
    /// By id.
    pub(super) nodes: Vec<N>,
    /// It is kept between events, because it has the messages.
    context: Context<N::Message>,
}

impl<N: Node> TypedNodes<N> {
    pub(super) fn new(nodes: Vec<N>) -> Self {
        Self { nodes, context: Context::new(Randomness::Seed(0)) }
    }

    fn slot(&self, slot: u32) -> &N::Message {
        self.context
            .messages
            .get(slot as usize)
            .expect("a message stays until it is read or discarded")
    }
}

impl<N: Node + 'static> AnyNodes for TypedNodes<N> {
    fn handle(
        &mut self,
        id: NodeId,
        input: Input,
        now: Tick,
        randomness: Randomness,
        effects: &mut Vec<Effect>,
    ) {
        let node = &mut self.nodes[id as usize];
        let cx = &mut self.context;
        cx.set(now, randomness);
        std::mem::swap(&mut cx.effects, effects);
        match input {
            Input::Start => node.start(cx),
            Input::Receive(slot) => {
                if let Some(message) = cx.messages.try_remove(slot as usize) {
                    node.receive(message.key().sender(), message, cx);
                }
            }
            Input::Wake(timer) => node.wake(timer, cx),
            Input::Request(command) => node.request(&command, cx),
            Input::Recover => node.recover(cx),
            Input::Reconnect => node.reconnect(cx),
            Input::RoundEnded(round) => node.round_ended(round, cx),
        }
        std::mem::swap(&mut cx.effects, effects);
    }

    fn set_byzantine(&mut self, id: NodeId, now: Tick, byzantine: bool) {
        self.nodes[id as usize].set_byzantine(now, byzantine);
    }

    fn listens(&self, id: NodeId, from: NodeId) -> bool {
        self.nodes[id as usize].listens(from)
    }

    fn held(&self) -> Vec<Option<Value>> {
        self.nodes.iter().map(Node::held).collect()
    }

    fn state(&self, id: NodeId) -> Option<Fields> {
        self.nodes[id as usize].state()
    }

    fn timer_name(&self, id: NodeId, timer: Timer) -> Option<String> {
        self.nodes[id as usize].timer_name(timer)
    }

    fn view(&self, slot: u32) -> MessageView {
        let message = self.slot(slot);
        MessageView { key: message.key(), value: message.value(), meta: message.meta() }
    }

    fn contents(&self, slot: u32) -> Vec<(SubjectId, Value)> {
        self.slot(slot).contents()
    }

    fn signers(&self, slot: u32) -> Vec<NodeId> {
        self.slot(slot).signers()
    }

    fn kind(&self, slot: u32) -> MessageKind {
        N::kind_of(self.slot(slot))
    }

    fn fields(&self, slot: u32) -> Fields {
        self.slot(slot).fields()
    }

    fn alter(&mut self, slot: u32, value: Value) {
        if let Some(message) = self.context.messages.get_mut(slot as usize) {
            *message = message.with_value(value);
        }
    }

    fn alter_fields(&mut self, slot: u32, fields: &str) -> Option<bool> {
        self.context.messages.get_mut(slot as usize)?.alter_fields(fields)
    }

    fn duplicate(&mut self, slot: u32) -> u32 {
        self.context.messages.insert(self.slot(slot).clone()) as u32
    }

    fn forge(&mut self, id: NodeId, key: MessageKey, value: Value, fields: &str) -> Option<u32> {
        let message = self.nodes[id as usize].forge(key, value, fields)?;
        Some(self.context.messages.insert(message) as u32)
    }

    fn crash(&mut self, id: NodeId, now: Tick, unfinished: &[Effect]) -> bool {
        self.nodes[id as usize].crash(now, unfinished)
    }

    fn has_timer(&self, id: NodeId, timer: Timer, name: &str) -> bool {
        self.nodes[id as usize].has_timer(timer, name)
    }

    fn takes_requests(&self, id: NodeId) -> bool {
        self.nodes[id as usize].takes_requests()
    }

    fn message(&self, slot: u32) -> &dyn Any {
        self.slot(slot)
    }

    fn add_twin(&mut self, twin: Twin) -> Option<NodeId> {
        let nodes = &mut self.nodes;
        nodes.push(nodes[twin.node as usize].twin(twin.role, twin.input)?);
        Some(nodes.len() as NodeId - 1)
    }

    fn discard(&mut self, slot: u32) {
        self.context.messages.try_remove(slot as usize);
    }
}
