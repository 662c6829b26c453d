//! Small models, each written twice: as a program, and for stateright. The second shares no code
//! with Bivouac, and has one state for each order of events. The file that includes this one sets
//! `NODES`, to at least 3.

use super::NODES as N;
use stateright::{Checker, Model, Property};
use std::collections::BTreeSet;
use std::sync::{Arc, Mutex};

/// The decision of each node: 0 for `a`, and so on.
pub(crate) type Outcomes = BTreeSet<Vec<Option<u8>>>;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
struct Node {
    value: u8,
    heard: [Option<u8>; N],
    count: u8,
    decision: Option<u8>,
    is_faulty: bool,
}

#[derive(Clone, Copy)]
enum Event {
    Start,
    /// The sender and the value.
    Receive(usize, u8),
    EndRound(u8),
}

#[derive(Clone, Copy, PartialEq)]
enum Fault {
    Crash,
    Lie,
    Loss,
}

#[derive(Clone)]
pub(crate) struct Small {
    pub(crate) name: &'static str,
    pub(crate) program: &'static str,
    /// They end with the inputs of the first three nodes.
    settings: &'static str,
    fault: Fault,
    rounds: u8,
    /// Returns the value that the node sends to all others.
    handle: fn(usize, &mut Node, Event) -> Option<u8>,
    seen: Arc<Mutex<Outcomes>>,
}

pub(crate) fn all() -> [Small; 3] {
    [crashes(), lies(), losses()]
}

fn crashes() -> Small {
    Small {
        name: "crashes",
        program: "\
def tell(me):
 for node in me.neighbours: me.send(node, me.value)
def start(me):
 tell(me)
def receive(me, message):
 if me.round == 1: me.value = min(me.value, message.value)
 elif message.sender < me.id: me.value = message.value
def end_round(me, round):
 tell(me) if round == 1 else me.decide(me.value)",
        settings: "f=2 faults=crash timing=sync problem=custom rounds=2 values=3 inputs=c,b,a",
        fault: Fault::Crash,
        rounds: 2,
        seen: Arc::default(),
        handle: |id, node, event| {
            match event {
                Event::Start => node.value = 2_u8.saturating_sub(id as u8),
                Event::Receive(_, value) if node.count == 0 => node.value = node.value.min(value),
                Event::Receive(from, value) if from < id => node.value = value,
                Event::Receive(..) => {}
                Event::EndRound(1) => node.count = 1,
                Event::EndRound(_) => node.decision = Some(node.value),
            }
            matches!(event, Event::Start | Event::EndRound(1)).then_some(node.value)
        },
    }
}

fn lies() -> Small {
    Small {
        name: "lies",
        program: "\
def start(me):
 me.heard = {}
 if me.id == 0: tell(me, me.input)
def tell(me, value):
 for node in me.neighbours: me.send(node, value)
def receive(me, message):
 if message.value and message.sender not in me.heard:
  me.heard[message.sender] = message.value
  if message.sender == 0: tell(me, message.value)
  if len(me.heard) == 2: me.decide(max(me.heard.values()))",
        settings: "f=1 faults=byzantine timing=async problem=custom values=3 inputs=b,a,a",
        fault: Fault::Lie,
        rounds: 0,
        seen: Arc::default(),
        handle: |id, node, event| match event {
            Event::Receive(from, value) if node.heard[from].is_none() => {
                node.heard[from] = Some(value);
                if node.heard.iter().flatten().count() == 2 {
                    node.decision = node.heard.into_iter().max().flatten();
                }
                (from == 0).then_some(value)
            }
            Event::Start => (id == 0).then_some(1),
            _ => None,
        },
    }
}

fn losses() -> Small {
    Small {
        name: "losses",
        program: "\
def start(me):
 me.count = 0
 tell(me)
def tell(me):
 for node in me.neighbours: me.send(node, me.value)
def receive(me, message):
 me.count = min(me.count + 1, 4)
 if me.count == 1:
  me.value = min(me.value, message.value)
  tell(me)
 if me.count == 3: me.decide(min(me.value, message.value))",
        settings: "f=0 faults=crash timing=async channels=lossy problem=custom values=3 inputs=c,b,a",
        fault: Fault::Loss,
        rounds: 0,
        seen: Arc::default(),
        handle: |id, node, event| {
            let Event::Receive(_, value) = event else {
                node.value = 2_u8.saturating_sub(id as u8);
                return Some(node.value);
            };
            node.count = 4.min(node.count + 1);
            match node.count {
                1 => node.value = node.value.min(value),
                3 => node.decision = Some(node.value.min(value)),
                _ => {}
            }
            (node.count == 1).then_some(node.value)
        },
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct State {
    nodes: [Node; N],
    /// The sender, the receiver and the value.
    messages: BTreeSet<(usize, usize, u8)>,
    round: u8,
}

impl Small {
    /// The settings of the program. Nodes after the third start with `a`.
    pub(crate) fn settings(&self) -> String {
        format!("n={N} {}{}", self.settings, ",a".repeat(N - 3))
    }

    fn run(&self, state: &mut State, id: usize, event: Event) {
        if !state.nodes[id].is_faulty
            && let Some(value) = (self.handle)(id, &mut state.nodes[id], event)
        {
            state.messages.extend((0..N).filter(|&to| to != id).map(|to| (id, to, value)));
        }
    }

    /// The outcomes that are not the beginning of another one.
    pub(crate) fn outcomes(&self) -> Outcomes {
        self.clone().checker().spawn_bfs().join();
        greatest(&self.seen.lock().unwrap())
    }
}

pub(crate) fn greatest(all: &Outcomes) -> Outcomes {
    let begins = |one: &Vec<Option<u8>>, two: &Vec<Option<u8>>| {
        one != two && one.iter().zip(two).all(|(one, two)| one.is_none() || one == two)
    };
    all.iter().filter(|one| !all.iter().any(|two| begins(one, two))).cloned().collect()
}

/// An action is the state that it leads to.
impl Model for Small {
    type State = State;
    type Action = State;

    fn init_states(&self) -> Vec<State> {
        let start = |liar| {
            let mut state = State::default();
            for id in 0..N {
                state.nodes[id].is_faulty = id == liar;
                self.run(&mut state, id, Event::Start);
            }
            state
        };
        (if self.fault == Fault::Lie { 0 } else { N }..=N).map(start).collect()
    }

    fn actions(&self, state: &State, next: &mut Vec<State>) {
        let mut add = |change: &dyn Fn(&mut State)| {
            let mut after = state.clone();
            change(&mut after);
            next.push(after);
        };
        for message @ &(from, to, value) in &state.messages {
            add(&|state| {
                // On a lossy channel, a message may arrive any number of times.
                state.messages.retain(|other| other != message || self.fault == Fault::Loss);
                self.run(state, to, Event::Receive(from, value));
            });
            if state.nodes[from].is_faulty {
                add(&|state| _ = state.messages.remove(message));
            }
        }
        let faulty = state.nodes.iter().filter(|node| node.is_faulty).count();
        for id in 0..N {
            if self.fault == Fault::Crash && faulty < 2 {
                add(&|state| state.nodes[id].is_faulty = true);
            } else if self.fault == Fault::Lie && state.nodes[id].is_faulty {
                for lie in 0..3 * N {
                    add(&|state| self.run(state, lie / 3, Event::Receive(id, lie as u8 % 3)));
                }
            }
        }
        if state.messages.is_empty() && state.round < self.rounds {
            add(&|state| {
                state.round += 1;
                let event = Event::EndRound(state.round);
                (0..N).for_each(|id| self.run(state, id, event));
            });
        }
    }

    fn next_state(&self, _before: &State, after: State) -> Option<State> {
        Some(after)
    }

    /// Notes the decisions of each state. A visitor would be much slower: it gets the whole path.
    fn properties(&self) -> Vec<Property<Self>> {
        vec![Property::always("anything", |model: &Self, state: &State| {
            model.seen.lock().unwrap().insert(state.nodes.map(|node| node.decision).into());
            true
        })]
    }
}
