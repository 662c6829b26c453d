//! Takes the majority of the generals' votes, and defines the result of a tie.
//! [`super::fast_evaluation`] repeats the recursive rule with bit masks, so any change to it must be
//! made there as well.

use bivouac_scenario::{RETREAT, choice};
use bivouac_sim::Value;

/// The result at any level of OM(m) if no value has a majority: the paper's default order.
pub(super) const RECURSIVE_TIE: Value = RETREAT;

choice! {
    /// The values of the key `tie`: the decision if the count of `rule=flat` is a tie.
    Tie {
        /// A tie gives the default order, retreat.
        Retreat = "retreat",
        /// A tie gives the order that the lieutenant received directly from the commander.
        First = "first",
    }
}

impl Tie {
    /// The decision in a tie, for a lieutenant that has received `order` from the commander.
    pub(super) fn decision(self, order: Value) -> Value {
        match self {
            Self::Retreat => RETREAT,
            Self::First => order,
        }
    }
}

/// The value that has more than half of the votes, or else `tie_break`. `counts` has the number of
/// votes for each value.
pub(super) fn majority<T: Copy + Into<u128>>(counts: &[T], tie_break: Value) -> Value {
    let total: u128 = counts.iter().map(|&count| count.into()).sum();
    let winner = counts.iter().position(|&count| count.into() > total / 2);
    winner.map_or(tie_break, |index| Value(index as u8))
}
