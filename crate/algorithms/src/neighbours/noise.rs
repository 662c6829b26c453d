//! Noise: now and then a node takes a random value instead of voting (de Oliveira, "Isotropic
//! majority-vote model on a square lattice", 1992). The random value may be the one that the vote
//! would have given, so with two values the paper's q is half of the setting `noise`.

use bivouac_sim::rng::{Purpose, below, draw};
use bivouac_sim::{MILLION, NodeId, Round, Value};

/// The noise of a vote.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Noise {
    /// The probability that it replaces a node's vote in one turn, in millionths.
    pub(super) probability: u64,
    /// The number of values to draw from.
    pub(super) values: u64,
    pub(super) seed: u64,
}

impl Noise {
    /// The value that `node` takes in its turn number `turn`, or `None` if it votes.
    pub(super) fn value(self, node: NodeId, turn: Round) -> Option<Value> {
        let bits = draw(self.seed, Purpose::NOISE, &[node.into(), turn.into()]);
        let lot = below(MILLION * self.values, bits);
        (lot / self.values < self.probability).then_some(Value((lot % self.values) as u8))
    }
}
