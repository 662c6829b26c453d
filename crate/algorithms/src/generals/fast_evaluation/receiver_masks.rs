//! An optimisation of the fast evaluation: which of its receivers a traitor sends one value, as bit
//! masks over their ids. The lies themselves are defined in `bivouac_sim::byzantine_strategies`.

use super::id_set::IdSet;
use bivouac_protocol::Scenario;
use bivouac_sim::byzantine_strategies::{Adversary, Strategy};
use bivouac_sim::message_key::{MessageKey, Path};
use bivouac_sim::rng::{Counter, DrawState, below};
use bivouac_sim::{NodeId, VALUES_MAX, Value};

/// What one sender sends to each receiver. A receiver in neither set gets another value.
#[derive(Clone, Copy, Debug)]
pub(super) struct ReceiverMasks<const W: usize> {
    /// The receivers that get the value in question.
    pub(super) value: IdSet<W>,
    /// The receivers that get nothing.
    pub(super) silence: IdSet<W>,
}

impl<const W: usize> ReceiverMasks<W> {
    /// Returns the masks for a sender that sends a message to every receiver.
    pub(super) fn without_silence(value: IdSet<W>) -> Self {
        Self { value, silence: IdSet::EMPTY }
    }
}

/// The fastest way to compute a strategy's lies for many receivers.
#[derive(Debug)]
enum LieSource<const W: usize> {
    /// The lie depends only on the receiver and the true value, so the masks are precomputed for
    /// each true value.
    ByValue([ReceiverMasks<W>; VALUES_MAX as usize + 1]),
    /// Each lie is a separate random draw. The variant holds the partly computed hash for these
    /// draws, and the already hashed id of each receiver.
    Random(DrawState, Vec<Counter>),
    /// There is no shortcut, so the adversary is asked about each message.
    ByMessage,
}

/// Computes to which generals the traitors send one value.
#[derive(Debug)]
pub(super) struct StrategyMasks<'a, const W: usize> {
    pub(super) adversary: &'a Adversary,
    /// The value in question, which is not the default.
    pub(super) value: Value,
    /// How many values there are, the default included.
    pub(super) value_count: u8,
    source: LieSource<W>,
}

impl<'a, const W: usize> StrategyMasks<'a, W> {
    pub(super) fn new(scenario: &Scenario, adversary: &'a Adversary, value: Value) -> Self {
        let value_count = scenario.values;
        let mut lies = Self { adversary, value, value_count, source: LieSource::ByMessage };
        if adversary.ignores_message_key() {
            let mut masks = [ReceiverMasks::without_silence(IdSet::EMPTY); _];
            for (true_value, masks) in (0..value_count).map(Value).zip(&mut masks) {
                *masks = lies.ask(Path::from_origin(0), true_value, IdSet::below(scenario.n));
            }
            lies.source = LieSource::ByValue(masks);
        } else if scenario.strategy == Strategy::Equivocate {
            let receivers = (0..u64::from(scenario.n)).map(Counter::new);
            lies.source = LieSource::Random(adversary.lie_draw(), receivers.collect());
        }
        lies
    }

    /// What the traitor `sender` sends to the generals `to`, after receiving `true_value` along
    /// `path`. That path is empty for a commander, and is the same again after the call.
    #[inline]
    pub(super) fn sent(
        &self,
        path: &mut Path,
        sender: NodeId,
        true_value: Value,
        to: IdSet<W>,
    ) -> ReceiverMasks<W> {
        if let LieSource::ByValue(masks) = &self.source {
            let all = &masks[usize::from(true_value.0)];
            return ReceiverMasks { value: all.value & to, silence: all.silence & to };
        }
        path.push(sender);
        let masks = self.sent_along(path, true_value, to);
        path.pop();
        masks
    }

    /// Like [`Self::sent`], for lies that depend on the `path`, which ends with the sender. Inlining
    /// this would slow down the other strategies.
    #[inline(never)]
    fn sent_along(&self, path: &Path, true_value: Value, to: IdSet<W>) -> ReceiverMasks<W> {
        let LieSource::Random(draw, receivers) = &self.source else {
            return self.ask(*path, true_value, to);
        };
        let draw = draw.then_all(&path.counters());
        let bits = |to: NodeId| draw.then(receivers[to as usize]).bits();
        ReceiverMasks::without_silence(if self.value_count == 2 {
            // The highest bit chooses one of two values.
            to.filter(|to| bits(to) >> 63 == 1)
        } else {
            to.filter(|to| below(self.value_count.into(), bits(to)) == u64::from(self.value.0))
        })
    }

    /// Asks the adversary about the message to each general in `to`.
    fn ask(&self, path: Path, true_value: Value, to: IdSet<W>) -> ReceiverMasks<W> {
        let key = MessageKey::Path(path);
        let mut silence = IdSet::EMPTY;
        let value = to.filter(|to| {
            let lie = self.adversary.strategy_value(&key, to, true_value);
            if lie.is_none() {
                silence = silence | IdSet::of(to);
            }
            lie == Some(self.value)
        });
        ReceiverMasks { value, silence }
    }

    /// The receivers that get ATTACK from a traitor that holds RETREAT, and from one that holds
    /// ATTACK. Returns `None` if there are other values, or if the lie also depends on the path.
    #[inline]
    pub(super) fn attack_receivers_by_value(&self) -> Option<[IdSet<W>; 2]> {
        match &self.source {
            LieSource::ByValue(masks) if self.value_count == 2 => {
                Some([masks[0].value, masks[1].value])
            }
            _ => None,
        }
    }
}
