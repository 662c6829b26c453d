//! What a node does if several values have the most votes. Both the engine and the fast evaluation
//! use this rule, through [`VoteCounts::winner`](super::VoteCounts::winner).

use bivouac_scenario::choice;
use bivouac_sim::Value;
use bivouac_sim::rng::below;

choice! {
    /// The values of the key `tie`: which value a node adopts if several have the most votes.
    Tie {
        /// Among the tied values, the value whose sender has the lowest id.
        First = "first",
        /// The node keeps the value that it holds.
        Own = "own",
        /// One of the tied values, drawn at random.
        Random = "random",
        /// The tied value whose letter comes first, such as `a` rather than `b`.
        Lowest = "lowest",
    }
}

impl Tie {
    /// The winner among the `tied` values, which are in the order in which they first came up.
    /// `None` means that the node keeps its value. `draw` gives random bits.
    pub(super) fn winner(
        self,
        mut tied: impl Iterator<Item = Value> + Clone,
        draw: impl FnOnce() -> u64,
    ) -> Option<Value> {
        match self {
            Self::First => tied.next(),
            Self::Lowest => tied.min(),
            Self::Own => None,
            Self::Random => tied.nth(below(tied.clone().count() as u64, draw()) as usize),
        }
    }
}
