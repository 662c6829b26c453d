//! An optimisation of the fast evaluation: what a traitor sends to all its receivers, as bit masks
//! over their ids. The lies themselves are defined in `bivouac_sim::byzantine_strategies`.

use super::bit_counters::set_bits;
use bivouac_protocol::Scenario;
use bivouac_scenario::{ATTACK, RETREAT};
use bivouac_sim::byzantine_strategies::Adversary;
use bivouac_sim::byzantine_strategies::Strategy;
use bivouac_sim::message_key::{MessageKey, Path};
use bivouac_sim::rng::{Counter, DrawState};
use bivouac_sim::{NodeId, Value};

/// What one sender sends to each receiver, as bit masks over ids. A receiver in neither mask gets
/// RETREAT.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct ReceiverMasks {
    /// The receivers that get ATTACK.
    pub(super) attack: u64,
    /// The receivers that get nothing.
    pub(super) silence: u64,
}

impl ReceiverMasks {
    /// Keeps only the messages to the receivers in the mask `to`.
    #[must_use]
    fn restricted_to(self, to: u64) -> Self {
        Self { attack: self.attack & to, silence: self.silence & to }
    }

    /// Replaces the message to one receiver.
    fn set(&mut self, receiver: NodeId, value: Option<Value>) {
        let others = self.restricted_to(!(1 << receiver));
        self.attack = others.attack | u64::from(value == Some(ATTACK)) << receiver;
        self.silence = others.silence | u64::from(value.is_none()) << receiver;
    }

    /// Builds the masks by calling `value` for each receiver in the mask `to`.
    fn from_fn(to: u64, value: impl Fn(NodeId) -> Option<Value>) -> Self {
        let mut masks = Self::default();
        set_bits(to).for_each(|receiver| masks.set(receiver, value(receiver)));
        masks
    }
}

/// The fastest way to compute a strategy's lies for many receivers.
#[derive(Debug)]
enum LieSource {
    /// The lie depends only on the receiver and the true value, so the masks are precomputed: first
    /// for a sender that holds RETREAT, then for one that holds ATTACK.
    ByValue([ReceiverMasks; 2]),
    /// Each lie is a separate random draw. The variant holds the partly computed hash for these
    /// draws, and the already hashed id of each receiver.
    Random(DrawState, Vec<Counter>),
    /// There is no shortcut, so the adversary is asked about each message.
    ByMessage,
}

/// Computes the traitors' lies as bit masks, for a scenario with at most 64 generals.
#[derive(Debug)]
pub(super) struct StrategyMasks {
    adversary: Adversary,
    source: LieSource,
}

impl StrategyMasks {
    pub(super) fn new(scenario: &Scenario) -> Self {
        let adversary = scenario.build_adversary();
        let all = u64::MAX >> (64 - scenario.n);
        let key = MessageKey::Path(Path::from_origin(0));
        let masks = |true_value| {
            ReceiverMasks::from_fn(all, |to| adversary.strategy_value(&key, to, true_value))
        };
        let source = if adversary.ignores_message_key() {
            LieSource::ByValue([masks(RETREAT), masks(ATTACK)])
        } else if scenario.strategy == Strategy::Equivocate {
            let receivers = (0..u64::from(scenario.n)).map(Counter::new);
            LieSource::Random(adversary.lie_draw(), receivers.collect())
        } else {
            LieSource::ByMessage
        };
        Self { adversary, source }
    }

    /// What the traitor `sender` sends to each general in the mask `to`, after receiving a value
    /// along the path `before` (`None` for the commander). `attack` says whether that value was
    /// ATTACK.
    #[inline]
    pub(super) fn sent(
        &self,
        before: Option<&Path>,
        sender: NodeId,
        attack: bool,
        to: u64,
    ) -> ReceiverMasks {
        let path = || before.map_or_else(|| Path::from_origin(sender), |path| path.then(sender));
        match &self.source {
            LieSource::ByValue(masks) => masks[usize::from(attack)].restricted_to(to),
            LieSource::Random(draw, receivers) => {
                let draw = draw.then_all(&path().counters());
                // The highest bit chooses one of the two values.
                let value = |to: NodeId| draw.then(receivers[to as usize]).bits() >> 63 << to;
                ReceiverMasks { attack: set_bits(to).map(value).sum(), silence: 0 }
            }
            LieSource::ByMessage => {
                let key = MessageKey::Path(path());
                let true_value = if attack { ATTACK } else { RETREAT };
                ReceiverMasks::from_fn(to, |to| self.adversary.strategy_value(&key, to, true_value))
            }
        }
    }

    /// The masks of receivers that get ATTACK from a traitor that holds RETREAT, and from one that
    /// holds ATTACK. Returns `None` if the lie also depends on the path.
    #[inline]
    pub(super) fn attack_receivers_by_value(&self) -> Option<[u64; 2]> {
        match &self.source {
            LieSource::ByValue(masks) => Some(masks.map(|masks| masks.attack)),
            _ => None,
        }
    }
}
