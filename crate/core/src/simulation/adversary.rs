//! Chooses what faulty nodes send. It sees the key, the receiver and the true value of each
//! message. It does not know the protocol, so each strategy is written once for all protocols.

use crate::scenario::{AdversaryConfig, Scenario, Strategy};
use crate::simulation::message_key::MessageKey;
use crate::simulation::rng::{DrawState, Purpose, below, draw, start_draw};
use crate::terms::{ATTACK, Alphabet, NO_PROPOSAL, NOTHING, NodeId, RETREAT, TAMPERED, Value};

/// Chooses what faulty nodes send.
#[derive(Debug)]
pub struct Adversary {
    faulty: Vec<bool>,
    config: AdversaryConfig,
    alphabet: Alphabet,
    values: u8,
    seed: u64,
}

impl Adversary {
    /// The adversary of a scenario.
    pub fn new(scenario: &Scenario) -> Self {
        Self {
            faulty: (0..scenario.nodes()).map(|node| !scenario.loyal(node)).collect(),
            config: scenario.adversary_config.clone(),
            alphabet: scenario.alphabet(),
            values: scenario.values,
            seed: scenario.seed,
        }
    }

    /// Whether a node follows the protocol.
    pub fn loyal(&self, node: NodeId) -> bool {
        !self.faulty[node as usize]
    }

    /// The value that a node sends to `to` where the protocol says `held`; `None` stands for
    /// silence, also that of a crashed node.
    pub fn value_sent(&self, key: &MessageKey, to: NodeId, held: Value) -> Option<Value> {
        if self.loyal(key.sender()) {
            Some(held)
        } else if self.crashes() && self.has_crashed(key, to) {
            None
        } else {
            self.faulty_value(key, to, held)
        }
    }

    /// The value that a traitor sends. The listed lies take precedence over the strategy.
    pub(crate) fn faulty_value(&self, key: &MessageKey, to: NodeId, held: Value) -> Option<Value> {
        let scripted = self.config.script.get(&(*key, to));
        scripted.copied().unwrap_or_else(|| self.strategy_value(key, to, held))
    }

    /// Whether the strategy depends only on the receiver and the true value.
    pub(crate) fn ignores_path(&self) -> bool {
        use Strategy::{Alternate, Attack, Flip, Honest, Retreat, Scripted, Silent, Split};
        let plain = [Honest, Retreat, Attack, Flip, Alternate, Split, Silent, Scripted];
        self.alphabet == Alphabet::Orders && plain.contains(&self.config.strategy)
    }

    /// The value that the strategy chooses.
    pub(crate) fn strategy_value(
        &self,
        key: &MessageKey,
        to: NodeId,
        held: Value,
    ) -> Option<Value> {
        // A message without a value cannot have another one, but it may be withheld.
        if held == NOTHING {
            return (self.config.strategy != Strategy::Silent).then_some(held);
        }
        let [one, two] = key.counters();
        let (from, to_all) = (u64::from(key.sender()), u64::from(to));
        Some(match self.config.strategy {
            Strategy::Tamper => return Self::tampered(key, held),
            Strategy::Alternate if to.is_multiple_of(2) => held,
            // The other strategies are carried out by the nodes themselves.
            Strategy::Honest
            | Strategy::Scripted
            | Strategy::Crash
            | Strategy::Withhold
            | Strategy::TwoBlocks
            | Strategy::Censor
            | Strategy::Private
            | Strategy::Selfish => held,
            Strategy::Retreat => RETREAT,
            Strategy::Attack => ATTACK,
            Strategy::Flip | Strategy::Alternate => self.next_value(held, &[one, two, to_all]),
            Strategy::Split => self.by_parity(to),
            Strategy::Random if self.alphabet == Alphabet::Orders => {
                self.random_value(&[one, two, to_all])
            }
            Strategy::Cell if key.phase() == 1 => self.random_value(&[from]),
            Strategy::Random | Strategy::Cell => self.random_value(&[one, two]),
            Strategy::Equivocate => self.random_value(&[one, two, to_all]),
            Strategy::Same => self.random_value(&[from]),
            Strategy::Silent => return None,
        })
    }

    /// Whether faulty nodes crash. Until then they are honest, apart from the listed lies.
    #[inline]
    pub(crate) fn crashes(&self) -> bool {
        self.config.strategy == Strategy::Crash
    }

    /// Whether a traitor crashed before this message. It crashes in one of the first four rounds,
    /// in one of two phases, after it has sent to all receivers below a random id.
    pub(crate) fn has_crashed(&self, key: &MessageKey, to: NodeId) -> bool {
        let bits = draw(self.seed, Purpose::Lie, &[u64::from(key.sender())]);
        let (last, phase) = (1 + below(4, bits), 1 + (bits & 1));
        let first_missed = below(self.faulty.len() as u64, bits.rotate_left(32));
        let crash = (last, phase, first_missed);
        (u64::from(key.round()), u64::from(key.phase()), u64::from(to)) >= crash
    }

    /// The strategy of the course's malicious relay: it sends half of the copies as they are and
    /// half changed. If their number is odd, it does not send the last one.
    fn tampered(key: &MessageKey, held: Value) -> Option<Value> {
        let MessageKey::Sequence(sequence) = key else { return Some(held) };
        let (copy, half) = (sequence.copy.0, sequence.copy.1 / 2);
        match () {
            () if copy < half => Some(held),
            () if copy < 2 * half => Some(TAMPERED),
            () => None,
        }
    }

    fn random_value(&self, counters: &[u64]) -> Value {
        self.value_of_draw(self.lie_draw().by(counters))
    }

    /// The draw of a lie, without its counters.
    pub(crate) fn lie_draw(&self) -> DrawState {
        start_draw(self.seed, Purpose::Lie)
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

    /// ATTACK or `a` for receivers with an even id, RETREAT or `b` for the others.
    fn by_parity(&self, to: NodeId) -> Value {
        let even = to.is_multiple_of(2);
        match self.alphabet {
            Alphabet::Orders if even => ATTACK,
            Alphabet::Orders => RETREAT,
            Alphabet::Letters => Value(u8::from(!even)),
        }
    }
}
