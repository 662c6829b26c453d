//! The strategies by which Byzantine nodes lie, and the [`Adversary`] that carries them out.
//!
//! A Byzantine node runs the honest algorithm, and the engine asks the adversary what each of its
//! messages says instead. The adversary sees only the key, the receiver and the true value, so each
//! strategy is written once for all algorithms. [`Adversary::strategy_value`] defines the lies.
//! Each algorithm lists the strategies that it offers, with their names in links, as `STRATEGIES`.

use crate::message_key::MessageKey;
use crate::rng::{DrawState, Purpose, below, draw, start_draw};
use crate::{NO_PROPOSAL, NOTHING, NodeId, TAMPERED, Value};

/// The last round in which a node with [`Strategy::Crash`] may crash.
const CRASH_ROUND_MAX: u64 = 4;

/// What a Byzantine node sends in place of the true value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Strategy {
    /// The true value.
    Honest,
    /// Always this value.
    Constant(Value),
    /// The next value after the true one.
    Flip,
    /// The truth to receivers with an even id, the next value to the others.
    Alternate,
    /// The first value to receivers with an even id, the second to the others.
    Split(Value, Value),
    /// A random value for each key, the same to all receivers.
    Random,
    /// A random value for each key and receiver.
    Equivocate,
    /// One random value for each sender, for the whole run.
    Same,
    /// The value with which the sender has started. It needs [`Adversary::with_inputs`].
    Stubborn,
    /// As in the conflicts notebook: `Same` in phase 1, and `Random` in later phases.
    Course,
    /// The truth, until the node crashes while it sends.
    Crash,
    /// Nothing.
    Silent,
    /// Half of the copies of a message as they are, half changed.
    Tamper,
}

impl Strategy {
    /// `a` to receivers with an even id, `b` to the others.
    pub const SPLIT: Self = Self::Split(Value(0), Value(1));
}

/// Chooses what the Byzantine nodes of a run send. All of them follow one [`Strategy`].
#[derive(Debug)]
pub struct Adversary {
    faulty: Vec<bool>,
    strategy: Strategy,
    values: u8,
    seed: u64,
    /// The starting value of each node. Only [`Strategy::Stubborn`] reads it.
    inputs: Vec<Value>,
}

impl Adversary {
    /// An adversary that controls the nodes marked in `faulty`, and chooses among `values` values.
    pub fn new(faulty: Vec<bool>, strategy: Strategy, values: u8, seed: u64) -> Self {
        Self { faulty, strategy, values, seed, inputs: Vec::new() }
    }

    /// Tells the adversary the starting value of each node, indexed by its id.
    #[must_use]
    pub fn with_inputs(self, inputs: &[Value]) -> Self {
        Self { inputs: inputs.to_vec(), ..self }
    }

    /// Whether a node follows the protocol.
    pub fn is_honest(&self, node: NodeId) -> bool {
        !self.faulty[node as usize]
    }

    /// The value that a node sends to `to` where the protocol says `held`; `None` stands for
    /// silence, also that of a crashed node.
    pub fn value_sent(&self, key: &MessageKey, to: NodeId, held: Value) -> Option<Value> {
        if self.is_honest(key.sender()) {
            Some(held)
        } else if self.crashes() && self.has_crashed(key, to) {
            None
        } else {
            self.strategy_value(key, to, held)
        }
    }

    /// Whether the strategy depends only on the receiver and the true value.
    pub fn ignores_path(&self) -> bool {
        use Strategy::{Alternate, Constant, Flip, Honest, Silent, Split};
        matches!(self.strategy, Honest | Constant(_) | Flip | Alternate | Split(..) | Silent)
    }

    /// The value that the strategy chooses.
    pub fn strategy_value(&self, key: &MessageKey, to: NodeId, held: Value) -> Option<Value> {
        // A message without a value cannot have another one, but it may be withheld.
        if held == NOTHING {
            return (self.strategy != Strategy::Silent).then_some(held);
        }
        let [one, two] = key.counters();
        let from = u64::from(key.sender());
        let to_all = u64::from(to);
        Some(match self.strategy {
            Strategy::Tamper => return Self::tampered(key, held),
            Strategy::Alternate if to.is_multiple_of(2) => held,
            Strategy::Honest | Strategy::Crash => held,
            Strategy::Constant(value) => value,
            Strategy::Flip | Strategy::Alternate => self.next_value(held, &[one, two, to_all]),
            Strategy::Split(even, _) if to.is_multiple_of(2) => even,
            Strategy::Split(_, odd) => odd,
            Strategy::Course if key.phase() == 1 => self.random_value(&[from]),
            Strategy::Random | Strategy::Course => self.random_value(&[one, two]),
            Strategy::Equivocate => self.random_value(&[one, two, to_all]),
            Strategy::Same => self.random_value(&[from]),
            Strategy::Stubborn => self.inputs[key.sender() as usize],
            Strategy::Silent => return None,
        })
    }

    /// Whether faulty nodes crash. Until then they are honest.
    #[inline]
    pub fn crashes(&self) -> bool {
        self.strategy == Strategy::Crash
    }

    /// Whether a Byzantine node crashed before this message. It crashes in a round up to
    /// `CRASH_ROUND_MAX`, in one of two phases, after it has sent to all receivers below a random id.
    pub fn has_crashed(&self, key: &MessageKey, to: NodeId) -> bool {
        let bits = draw(self.seed, Purpose::LIE, &[u64::from(key.sender())]);
        let last = 1 + below(CRASH_ROUND_MAX, bits);
        let phase = 1 + (bits & 1);
        let first_missed = below(self.faulty.len() as u64, bits.rotate_left(32));
        let crash = (last, phase, first_missed);
        (u64::from(key.round()), u64::from(key.phase()), u64::from(to)) >= crash
    }

    /// The strategy of a malicious relay: it sends half of the copies as they are and
    /// half changed. If their number is odd, it does not send the last one.
    fn tampered(key: &MessageKey, held: Value) -> Option<Value> {
        let MessageKey::Sequence(sequence) = key else { return Some(held) };
        let copy = sequence.copy.0;
        let half = sequence.copy.1 / 2;
        if copy < half {
            Some(held)
        } else if copy < 2 * half {
            Some(TAMPERED)
        } else {
            None
        }
    }

    fn random_value(&self, counters: &[u64]) -> Value {
        self.value_of_draw(self.lie_draw().by(counters))
    }

    /// The RNG stream of lies, before the counters of a message are mixed in.
    pub fn lie_draw(&self) -> DrawState {
        start_draw(self.seed, Purpose::LIE)
    }

    /// The value that the draw of a lie chooses.
    pub(crate) fn value_of_draw(&self, lie_draw: DrawState) -> Value {
        Value(below(u64::from(self.values), lie_draw.bits()) as u8)
    }

    /// The next value of the alphabet; of two, the other one. In place of no proposal, a random
    /// value.
    fn next_value(&self, held: Value, counters: &[u64]) -> Value {
        if held == NO_PROPOSAL {
            self.random_value(counters)
        } else {
            Value((held.0 + 1) % self.values)
        }
    }
}
