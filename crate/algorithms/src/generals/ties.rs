//! Takes the majority of the generals' votes, and defines the result of a tie.
//! [`super::fast_evaluation`] repeats this rule with bit masks, so any change must be made there as
//! well.

use bivouac_scenario::{ATTACK, RETREAT, choice};
use bivouac_sim::Value;
use std::cmp::Ordering;

/// The result of a tie at any level of OM(m): the paper's default order.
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

/// The order with more votes, or `tie_break` if both have the same number.
pub(super) fn majority(attack: u128, retreat: u128, tie_break: Value) -> Value {
    match attack.cmp(&retreat) {
        Ordering::Greater => ATTACK,
        Ordering::Less => RETREAT,
        Ordering::Equal => tie_break,
    }
}
