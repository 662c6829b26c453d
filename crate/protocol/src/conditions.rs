//! The conditions under which a theorem guarantees the properties of an algorithm.

use crate::Scenario;
use serde::Serialize;

/// One condition of a theorem: `left` must be at least `right`.
#[derive(Clone, Copy, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Condition {
    /// The inequality as text, such as `n>=3m+1`. The page uses it to select the explanation.
    pub name: &'static str,
    /// The value of the left side in this scenario, such as `n`.
    #[cfg_attr(feature = "types", ts(type = "number"))]
    pub left: u64,
    /// The value of the right side in this scenario, such as `3m + 1`.
    #[cfg_attr(feature = "types", ts(type = "number"))]
    pub right: u64,
    /// Whether `left >= right`.
    pub holds: bool,
}

impl Condition {
    /// The condition that `left` is at least `right`.
    pub fn at_least(name: &'static str, left: u64, right: u64) -> Self {
        Self { name, left, right, holds: left >= right }
    }
}

/// The conditions of the algorithm's correctness theorem, such as `n >= 3m + 1`, evaluated for
/// `scenario`. Nodes that the schedule crashes or corrupts count as faulty.
pub fn conditions(scenario: &Scenario) -> Vec<Condition> {
    let scenario = &scenario.with_faulty(&scenario.made_faulty());
    scenario.protocol.conditions(scenario)
}
