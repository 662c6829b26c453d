//! A model of the protocols' nodes for a model checker. It tries every order of deliveries, every
//! random bit, every lie and every crash that the model allows.

use bivouac::{Context, Effect, Message, Node, NodeId, Randomness, Value};
use stateright::Model;
use std::collections::{BTreeMap, VecDeque};
use std::fmt::Debug;
use std::hash::Hash;

/// What the checker begins with, may do and must check.
pub(crate) struct World<N: CheckedNode> {
    /// The states to begin with: the nodes by id.
    pub(crate) starts: Vec<Vec<N>>,
    /// How many nodes may crash.
    pub(crate) crashes: usize,
    /// The node whose messages may have any value, or be missing.
    pub(crate) traitor: Option<NodeId>,
    /// How many rounds end with a call of `round_ended`. 0 for protocols that do not notice missing
    /// messages.
    pub(crate) rounds: u16,
    /// Whether a state is allowed. Checked in every state.
    pub(crate) safe: fn(&World<N>, &State<N>) -> bool,
    /// The nodes that must be able to decide.
    pub(crate) judged: Vec<NodeId>,
}

/// The nodes, the messages on their way, and the decisions.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct State<N: Node> {
    pub(crate) start: usize,
    pub(crate) nodes: Vec<N>,
    pub(crate) decided: Vec<Option<Value>>,
    crashed: Vec<bool>,
    /// The messages on their way, and how many of each.
    network: BTreeMap<(NodeId, NodeId, Delivery), usize>,
    ended: u16,
}

/// A message in a form that can be sorted: its round, phase, path and value.
type Delivery = (u16, u8, Vec<u16>, Value);

/// One step of the model.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Action {
    /// A message arrives with this value. Its receiver draws these random bits.
    Deliver((NodeId, NodeId, Delivery), Value, u64),
    /// A traitor's message is never sent.
    Withhold((NodeId, NodeId, Delivery)),
    /// A node crashes.
    Crash(NodeId),
    /// All nodes learn that no more messages of the next round will come.
    End,
}

/// A node whose messages can be restored from a [`Delivery`].
pub(crate) trait CheckedNode:
    Node + Clone + Eq + Hash + Debug + Send + Sync + 'static
{
    /// The message that was packed into this delivery.
    fn unpack(from: NodeId, delivery: &Delivery) -> Self::Message;
}

fn pack<M: Message>(message: &M) -> Delivery {
    let key = message.key();
    (key.round(), key.phase(), key.hops().to_vec(), message.value())
}

impl<N: CheckedNode> World<N> {
    /// Calls a node and applies its effects. Its messages to itself arrive at once.
    fn act(
        state: &mut State<N>,
        id: NodeId,
        bits: u64,
        act: impl FnOnce(&mut N, &mut Context<N::Message>),
    ) {
        let mut cx = Context::new(Randomness::Fixed(bits));
        act(&mut state.nodes[id as usize], &mut cx);
        let mut own = Self::apply(state, id, cx);
        while let Some(message) = own.pop_front() {
            let mut cx = Context::new(Randomness::Fixed(bits));
            state.nodes[id as usize].receive(id, message, &mut cx);
            own.extend(Self::apply(state, id, cx));
        }
    }

    /// Applies the effects of a node. Returns its messages to itself.
    fn apply(
        state: &mut State<N>,
        id: NodeId,
        mut cx: Context<N::Message>,
    ) -> VecDeque<N::Message> {
        let mut own = VecDeque::new();
        for effect in std::mem::take(&mut cx.effects) {
            match effect {
                Effect::Send(to, delivery) => {
                    let message = cx.take(delivery).expect("each message is taken once");
                    if to == id {
                        own.push_back(message);
                    } else {
                        *state.network.entry((id, to, pack(&message))).or_default() += 1;
                    }
                }
                Effect::Decide(value, _) => state.decided[id as usize] = Some(value),
                _ => {}
            }
        }
        own
    }

    /// Takes a message off the network.
    fn take(state: &mut State<N>, delivery: &(NodeId, NodeId, Delivery)) {
        match state.network.get_mut(delivery) {
            Some(1) | None => {
                state.network.remove(delivery);
            }
            Some(count) => *count -= 1,
        }
    }

    /// Removes messages to crashed nodes and messages that their receiver would ignore. That leaves
    /// fewer states to check.
    fn drop_ignored(state: &mut State<N>) {
        let ignored = |state: &State<N>, (from, to, delivery): &(NodeId, NodeId, Delivery)| {
            let mut node = state.nodes[*to as usize].clone();
            let mut cx = Context::new(Randomness::Fixed(0));
            node.receive(*from, N::unpack(*from, delivery), &mut cx);
            cx.effects.is_empty() && node == state.nodes[*to as usize]
        };
        let keep: Vec<_> = (state.network.keys())
            .filter(|delivery| !state.crashed[delivery.1 as usize] && !ignored(state, delivery))
            .cloned()
            .collect();
        state.network.retain(|delivery, _| keep.binary_search(delivery).is_ok());
    }
}

impl<N: CheckedNode> Model for World<N> {
    type State = State<N>;
    type Action = Action;

    fn init_states(&self) -> Vec<State<N>> {
        let begin = |(start, nodes): (usize, &Vec<N>)| {
            let n = nodes.len();
            let mut state = State {
                start,
                nodes: nodes.clone(),
                decided: vec![None; n],
                crashed: vec![false; n],
                network: BTreeMap::new(),
                ended: 0,
            };
            for id in 0..n as NodeId {
                Self::act(&mut state, id, 0, N::start);
            }
            state
        };
        self.starts.iter().enumerate().map(begin).collect()
    }

    fn actions(&self, state: &State<N>, actions: &mut Vec<Action>) {
        for delivery in state.network.keys() {
            let lies = self.traitor == Some(delivery.0);
            let said = if lies { vec![Value(0), Value(1)] } else { vec![delivery.2.3] };
            for value in said {
                actions.extend([0, 1].map(|bits| Action::Deliver(delivery.clone(), value, bits)));
            }
            if lies {
                actions.push(Action::Withhold(delivery.clone()));
            }
        }
        let crashed = state.crashed.iter().filter(|&&crashed| crashed).count();
        if crashed < self.crashes {
            actions.extend((0..state.nodes.len() as NodeId).map(Action::Crash));
        }
        if state.network.is_empty() && state.ended < self.rounds {
            actions.push(Action::End);
        }
    }

    fn next_state(&self, state: &State<N>, action: Action) -> Option<State<N>> {
        let mut next = state.clone();
        match action {
            Action::Deliver(delivery, value, bits) => {
                Self::take(&mut next, &delivery);
                let (from, to, delivery) = delivery;
                let message = N::unpack(from, &delivery).with_value(value);
                Self::act(&mut next, to, bits, |node, cx| node.receive(from, message, cx));
            }
            Action::Withhold(delivery) => Self::take(&mut next, &delivery),
            Action::Crash(id) => next.crashed[id as usize] = true,
            Action::End => {
                next.ended += 1;
                let round = next.ended;
                for id in 0..next.nodes.len() as NodeId {
                    Self::act(&mut next, id, 0, |node, cx| node.round_ended(round, cx));
                }
            }
        }
        Self::drop_ignored(&mut next);
        (next != *state).then_some(next)
    }

    fn properties(&self) -> Vec<stateright::Property<Self>> {
        vec![
            stateright::Property::always("safe", |world: &Self, state| (world.safe)(world, state)),
            stateright::Property::sometimes("all decide", |world: &Self, state: &State<N>| {
                world.judged.iter().all(|&id| state.decided[id as usize].is_some())
            }),
        ]
    }
}
