//! The strategies by which Byzantine nodes lie, and the [`Adversary`] that carries them out.
//!
//! A Byzantine node runs the honest algorithm, and the engine asks the adversary what each of its
//! messages says instead. The adversary sees only the key, the receiver and the true value, so each
//! strategy is written once for all algorithms. [`Adversary::strategy_value`] defines the lies.
//! A strategy that does not use the key belongs in `ignores_message_key`, which makes sweeps faster.
//! Each algorithm lists the strategies that it offers, with their names in links, as `STRATEGIES`.
//! Attacks that withhold blocks are not lies, and are in the lottery's module `attacks`.

use crate::message_key::MessageKey;
use crate::rng::{DrawState, Purpose, below, draw, start_draw};
use crate::{NO_PROPOSAL, NOTHING, NodeId, TAMPERED, Value};

/// The last round in which a node with [`Strategy::Crash`] may crash.
const CRASH_ROUND_MAX: u64 = 4;

/// What a Byzantine node sends in place of the true value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Strategy {
    /// Sends the true value, like an honest node.
    Honest,
    /// Always sends the given value.
    Constant(Value),
    /// Sends the value that follows the true one in the scenario's list of values. In a run with
    /// two values, that is the opposite of the true value.
    Flip,
    /// Sends the true value to receivers with an even id, and the next value in the list to the
    /// others.
    Alternate,
    /// Like `Alternate`, but lies to the receivers with an even id.
    AlternateEven,
    /// Sends the first value to receivers with an even id, and the second value to the others.
    Split(Value, Value),
    /// Draws one random value for each broadcast (identified by its `MessageKey`), and sends that
    /// same value to all receivers.
    Random,
    /// Draws a separate random value for each message, so that the receivers of one broadcast may
    /// get different values.
    Equivocate,
    /// Each Byzantine node draws one random value and sends it for the whole run.
    Same,
    /// Always sends the sender's own input value. Requires [`Adversary::with_inputs`].
    Stubborn,
    /// Lies like the `Same` strategy in phase 1 of a round, and like `Random` in later phases. This
    /// reproduces a course notebook from which Bivouac originates (see `docs/origins.md`).
    CourseNotebook,
    /// Sends the true value until the node crashes, at a random point in the middle of a broadcast.
    Crash,
    /// Sends no messages.
    Silent,
    /// When a message goes to several receivers, forwards half of the copies unchanged and marks
    /// the other half as tampered.
    Tamper,
}

impl Strategy {
    /// Sends value 0 to receivers with an even id, and value 1 to the others.
    pub const SPLIT: Self = Self::Split(Value(0), Value(1));
}

/// Chooses what the Byzantine nodes of a run send. All of them follow one [`Strategy`].
#[derive(Debug)]
pub struct Adversary {
    faulty: Vec<bool>,
    strategy: Strategy,
    values: u8,
    seed: u64,
    /// The input value of each node, indexed by node id. Only [`Strategy::Stubborn`] needs the
    /// inputs, because it makes each liar repeat its own.
    inputs: Vec<Value>,
}

impl Adversary {
    /// Creates an adversary that controls each node `id` with `faulty[id]` set. `values` is the
    /// number of different values in the run, from which random lies are drawn.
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

    /// The value that the sender of `key` really sends to `to` when the algorithm wants to send
    /// `true_value`. Returns `None` if the sender withholds the message or has crashed.
    pub fn value_sent(&self, key: &MessageKey, to: NodeId, true_value: Value) -> Option<Value> {
        if self.is_honest(key.sender()) {
            Some(true_value)
        } else if self.is_crash() && self.has_crashed(key, to) {
            None
        } else {
            self.strategy_value(key, to, true_value)
        }
    }

    /// Whether the strategy chooses its lie from the receiver and the true value alone. If true,
    /// the lie is the same in every round and for every relay path.
    pub fn ignores_message_key(&self) -> bool {
        use Strategy::{Alternate, AlternateEven, Constant, Flip, Honest, Silent, Split};
        matches!(
            self.strategy,
            Honest | Constant(_) | Flip | Alternate | AlternateEven | Split(..) | Silent
        )
    }

    /// The value that a Byzantine sender sends to `to` in place of the true value `true_value`, or
    /// `None` if the strategy withholds the message.
    pub fn strategy_value(&self, key: &MessageKey, to: NodeId, true_value: Value) -> Option<Value> {
        // A message without a value cannot be falsified, only withheld.
        if true_value == NOTHING {
            return (self.strategy != Strategy::Silent).then_some(true_value);
        }
        let [key_high, key_low] = key.counters();
        let from = u64::from(key.sender());
        let receiver = u64::from(to);
        Some(match self.strategy {
            Strategy::Tamper => return Self::tampered_value(key, true_value),
            Strategy::Alternate if to.is_multiple_of(2) => true_value,
            Strategy::AlternateEven if !to.is_multiple_of(2) => true_value,
            Strategy::Honest | Strategy::Crash => true_value,
            Strategy::Constant(value) => value,
            Strategy::Flip | Strategy::Alternate | Strategy::AlternateEven => {
                self.next_value(true_value, &[key_high, key_low, receiver])
            }
            Strategy::Split(even, _) if to.is_multiple_of(2) => even,
            Strategy::Split(_, odd) => odd,
            Strategy::CourseNotebook if key.phase() == 1 => self.random_value(&[from]),
            Strategy::Random | Strategy::CourseNotebook => self.random_value(&[key_high, key_low]),
            Strategy::Equivocate => self.random_value(&[key_high, key_low, receiver]),
            Strategy::Same => self.random_value(&[from]),
            Strategy::Stubborn => self.inputs[key.sender() as usize],
            Strategy::Silent => return None,
        })
    }

    /// Whether the strategy is `Crash`, under which faulty nodes act honestly until they crash.
    #[inline]
    pub fn is_crash(&self) -> bool {
        self.strategy == Strategy::Crash
    }

    /// Whether the sender has crashed before sending this message, under `Strategy::Crash`. The
    /// crash point is drawn from the seed: a round up to `CRASH_ROUND_MAX`, one of two phases, and
    /// the first receiver that no longer gets the broadcast.
    pub fn has_crashed(&self, key: &MessageKey, to: NodeId) -> bool {
        let bits = draw(self.seed, Purpose::LIE, &[u64::from(key.sender())]);
        let round = 1 + below(CRASH_ROUND_MAX, bits);
        let phase = 1 + (bits & 1);
        let first_missed = below(self.faulty.len() as u64, bits.rotate_left(32));
        let crash = (round, phase, first_missed);
        (u64::from(key.round()), u64::from(key.phase()), u64::from(to)) >= crash
    }

    /// Implements `Strategy::Tamper`: the first half of the copies keep their value, and the second
    /// half become `TAMPERED`. If the number of copies is odd, the last one is withheld.
    fn tampered_value(key: &MessageKey, true_value: Value) -> Option<Value> {
        let MessageKey::Sequence(sequence) = key else { return Some(true_value) };
        let copy = sequence.copy.0;
        let half = sequence.copy.1 / 2;
        if copy < half {
            Some(true_value)
        } else if copy < 2 * half {
            Some(TAMPERED)
        } else {
            None
        }
    }

    fn random_value(&self, counters: &[u64]) -> Value {
        self.draw_to_value(self.lie_draw().then_all(counters))
    }

    /// The partly computed hash from which random lies are drawn. The caller finishes the draw by
    /// mixing in the numbers that identify a message.
    pub fn lie_draw(&self) -> DrawState {
        start_draw(self.seed, Purpose::LIE)
    }

    /// Maps a random draw to one of the run's values, uniformly.
    pub(crate) fn draw_to_value(&self, lie_draw: DrawState) -> Value {
        Value(below(u64::from(self.values), lie_draw.bits()) as u8)
    }

    /// The value after `true_value` in the list of values, wrapping around. `NO_PROPOSAL` has no
    /// successor, so it is replaced with a random value.
    fn next_value(&self, true_value: Value, counters: &[u64]) -> Value {
        if true_value == NO_PROPOSAL {
            self.random_value(counters)
        } else {
            Value((true_value.0 + 1) % self.values)
        }
    }
}
