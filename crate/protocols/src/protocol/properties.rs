//! Agreement, validity and termination, judged by what the loyal participants decided.

use super::Scenario;
use bivouac_sim::{NodeId, Value};
use serde::Serialize;

/// Whether all loyal participants decided on the same value (Lamport's IC1).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub enum Agreement {
    /// They did.
    Held,
    /// Two of them differ.
    Violated,
    /// None differ, but some have no value.
    Undecided,
}

/// Whether the decision is valid. Each protocol has its own rule: generals have to obey a loyal
/// commander (Lamport's IC2); a vote has to end with a value that was among the most common ones of
/// the loyal at the start; random agreement has to keep a value that all start with.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub enum Validity {
    /// It is.
    Held,
    /// It is not.
    Violated,
    /// The rule says nothing here: the commander is a traitor, the loyal do not agree on a value,
    /// or they started with different ones.
    Vacuous,
}

/// Whether all decided.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub enum Termination {
    /// Every loyal participant decided.
    Reached,
    /// A limit ended the run before that.
    Capped,
}

/// The loyal participants that have to decide.
pub fn deciders(scenario: &Scenario) -> impl Iterator<Item = NodeId> + '_ {
    (0..scenario.n).filter(move |&node| {
        scenario.is_honest(node) && scenario.protocol.must_decide(scenario, node)
    })
}

fn decided<'a>(
    scenario: &'a Scenario,
    decisions: &'a [Option<Value>],
) -> impl Iterator<Item = Option<Value>> + 'a {
    deciders(scenario).map(|node| decisions[node as usize])
}

/// IC1: all loyal participants decide on the same value.
pub fn agreement(scenario: &Scenario, decisions: &[Option<Value>]) -> Agreement {
    let mut values = decided(scenario, decisions).flatten();
    let first = values.next();
    if values.any(|value| Some(value) != first) {
        Agreement::Violated
    } else if decided(scenario, decisions).any(|value| value.is_none()) {
        Agreement::Undecided
    } else {
        Agreement::Held
    }
}

/// Whether the decision of the loyal is valid. Each protocol says what that means.
pub fn validity(scenario: &Scenario, decisions: &[Option<Value>]) -> Validity {
    scenario.protocol.validity(scenario, decisions)
}

/// Validity where only some values are allowed.
pub(crate) fn decided_among(
    scenario: &Scenario,
    decisions: &[Option<Value>],
    allowed: &[Value],
) -> Validity {
    let all = decided(scenario, decisions).flatten().all(|value| allowed.contains(&value));
    if all { Validity::Held } else { Validity::Violated }
}

/// Validity where a value that all of `inputs` have must be decided. Vacuous if they differ.
pub(crate) fn keeps_unanimous_input(
    scenario: &Scenario,
    decisions: &[Option<Value>],
    mut inputs: impl Iterator<Item = Value>,
) -> Validity {
    match inputs.next() {
        Some(first) if inputs.all(|input| input == first) => {
            decided_among(scenario, decisions, &[first])
        }
        _ => Validity::Vacuous,
    }
}

/// Whether every loyal participant decided.
pub fn termination(scenario: &Scenario, decisions: &[Option<Value>]) -> Termination {
    let all = decided(scenario, decisions).all(|value| value.is_some());
    if all { Termination::Reached } else { Termination::Capped }
}

/// The value of all loyal participants that decided, if it is the same one.
pub fn plan(scenario: &Scenario, decisions: &[Option<Value>]) -> Option<Value> {
    let mut values = decided(scenario, decisions).flatten();
    let first = values.next()?;
    values.all(|value| value == first).then_some(first)
}

/// One condition under which an algorithm keeps its promise: `left` must be at least `right`
/// (Lamport 1982, Theorem 1; Ben-Or 1983; Nakamoto 2008, section 11).
#[derive(Clone, Copy, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Condition {
    /// `n>=3m+1`, `m>=traitors`, `n>=3f+1`, `n>=5f+1`, `n>=2f+1` or `f>=faulty`; `same_to_all`,
    /// whether the faulty say the same to all; `honest_power>faulty_power`; `block_gap>=10*delay`,
    /// in ticks.
    pub name: &'static str,
    /// The greater side.
    #[cfg_attr(feature = "types", ts(type = "number"))]
    pub left: u64,
    /// The lesser side.
    #[cfg_attr(feature = "types", ts(type = "number"))]
    pub right: u64,
    /// Whether it holds.
    pub holds: bool,
}

impl Condition {
    /// The condition that `left` is at least `right`.
    pub(crate) fn at_least(name: &'static str, left: u64, right: u64) -> Self {
        Self { name, left, right, holds: left >= right }
    }
}

/// The conditions under which a scenario's protocol keeps its promise. Nodes that interventions
/// make faulty count as faulty.
pub(crate) fn conditions(scenario: &Scenario) -> Vec<Condition> {
    let scenario = &scenario.with_faulty(&scenario.made_faulty());
    scenario.protocol.conditions(scenario)
}

/// Whether all conditions hold; `None` where there are none.
pub fn conditions_hold(scenario: &Scenario) -> Option<bool> {
    let conditions = conditions(scenario);
    (!conditions.is_empty()).then(|| conditions.iter().all(|condition| condition.holds))
}
