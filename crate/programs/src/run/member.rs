//! The engine needs a single node type, so this enum combines a program's nodes and its clients.

use crate::clients::client::Client;
use crate::messages::message::ProgramMessage;
use crate::node::ProgramNode;
use bivouac_sim::fields::{Fields, MessageKind};
use bivouac_sim::message_key::MessageKey;
use bivouac_sim::node::{Context, Effect, Node, Timer};
use bivouac_sim::{NodeId, Round, Tick, Value};

/// A node that runs the program, or a client.
#[derive(Debug)]
#[allow(clippy::large_enum_variant, reason = "most are nodes, and a box would slow each handler")]
pub(crate) enum Member {
    Node(ProgramNode),
    Client(Client),
}

impl Member {
    /// The program's node, or `None` if this member is a client.
    pub(crate) fn node(&self) -> Option<&ProgramNode> {
        if let Self::Node(node) = self { Some(node) } else { None }
    }

    fn node_mut(&mut self) -> Option<&mut ProgramNode> {
        if let Self::Node(node) = self { Some(node) } else { None }
    }
}

/// Forwards each handler to the node or client. A client only implements `start`, `receive` and
/// `wake`.
impl Node for Member {
    type Message = ProgramMessage;

    fn kind_of(message: &ProgramMessage) -> MessageKind {
        ProgramNode::kind_of(message)
    }

    fn start(&mut self, cx: &mut Context<ProgramMessage>) {
        match self {
            Self::Node(node) => node.start(cx),
            Self::Client(client) => client.go_on(cx),
        }
    }

    fn receive(&mut self, from: NodeId, message: ProgramMessage, cx: &mut Context<ProgramMessage>) {
        match self {
            Self::Node(node) => node.receive(from, message, cx),
            Self::Client(client) => client.receive(from, &message, cx),
        }
    }

    fn wake(&mut self, timer: Timer, cx: &mut Context<ProgramMessage>) {
        match self {
            Self::Node(node) => node.wake(timer, cx),
            Self::Client(client) => client.wake(timer, cx),
        }
    }

    fn set_byzantine(&mut self, now: Tick, byzantine: bool) {
        if let Self::Node(node) = self {
            node.set_byzantine(now, byzantine);
        }
    }

    fn forge(&self, key: MessageKey, value: Value, fields: &str) -> Option<ProgramMessage> {
        self.node()?.forge(key, value, fields)
    }

    fn twin(&self, role: NodeId, input: Value) -> Option<Self> {
        self.node()?.twin(role, input).map(Self::Node)
    }

    fn has_timer(&self, timer: Timer, name: &str) -> bool {
        self.node().is_some_and(|node| node.has_timer(timer, name))
    }

    fn takes_requests(&self) -> bool {
        self.node().is_some_and(Node::takes_requests)
    }

    fn request(&mut self, command: &str, cx: &mut Context<ProgramMessage>) {
        if let Self::Node(node) = self {
            node.request(command, cx);
        }
    }

    fn crash(&mut self, now: Tick, unfinished: &[Effect]) -> bool {
        self.node_mut().is_some_and(|node| node.crash(now, unfinished))
    }

    fn recover(&mut self, cx: &mut Context<ProgramMessage>) {
        if let Self::Node(node) = self {
            node.recover(cx);
        }
    }

    fn round_ended(&mut self, round: Round, cx: &mut Context<ProgramMessage>) {
        if let Self::Node(node) = self {
            node.round_ended(round, cx);
        }
    }

    fn state(&self) -> Option<Fields> {
        self.node()?.state()
    }

    fn timer_name(&self, timer: Timer) -> Option<String> {
        self.node()?.timer_name(timer)
    }

    fn held_value(&self) -> Option<Value> {
        self.node()?.held_value()
    }
}
