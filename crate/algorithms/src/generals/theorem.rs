//! The conditions under which OM(m) and SM(m) are guaranteed to work (Lamport, Shostak, Pease 1982,
//! Theorems 1 and 2), and the check of which assumptions a run has broken.
//!
//! Theorem 1 asks for more than 3m generals, because it allows for m traitors. With t <= m traitors,
//! its induction over Lemma 1 needs only more than 2t + m generals. That bound is exact: with fewer
//! generals, traitors who always say "retreat" outvote a loyal commander's order to attack.

use super::params::{OmConfig, Rule, SmConfig};
use bivouac_protocol::Scenario;
use bivouac_protocol::theorem::{Condition, RunFaults, Theorem};
use bivouac_scenario::Extension;
use bivouac_sim::trace::{EventKind, Trace};
use serde::Serialize;

pub(super) const ORAL_THEOREM: Theorem =
    Theorem { conditions: oral_conditions, broken_assumptions: broken_oral_assumptions };

pub(super) const SIGNED_THEOREM: Theorem = Theorem {
    conditions: |scenario| vec![depth_condition(scenario, scenario.config::<SmConfig>().m)],
    broken_assumptions: broken_signed_assumptions,
};

/// The assumptions of OM(m) and SM(m), other than a reliable network. A variant is reported if a
/// run breaks it.
#[derive(Clone, Copy, Debug, Serialize)]
#[serde(tag = "name", rename_all = "snake_case")]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[expect(missing_docs, reason = "the description of each variant explains its fields")]
pub enum GeneralsAssumption {
    /// The generals decide by the recursive majorities of OM(m), and not by one flat count of all
    /// messages (`rule=flat`).
    RecursiveRule,
    /// The depth `m` tolerates at most `m` traitors, but the run has `traitors` of them.
    /// `has_crash` is true if that count includes generals that only crashed.
    FewTraitors { m: u32, traitors: u32, has_crash: bool },
    /// With `traitors` traitors, any algorithm with oral messages needs at least `needed` generals.
    GeneralsForTraitors { traitors: u32, needed: u32, has_crash: bool },
    /// OM(m) needs at least `needed` generals to tolerate `traitors` traitors, who are fewer than
    /// `m`. A smaller depth would need fewer generals.
    GeneralsForDepth { m: u32, traitors: u32, needed: u32, has_crash: bool },
    /// Every message arrives before the time limit.
    Timely,
    /// In lockstep, every message of a loyal general arrives within its round.
    InRound,
}

/// The conditions of the theorem, which can be checked before a run.
fn oral_conditions(scenario: &Scenario) -> Vec<Condition> {
    let &OmConfig { m, rule, .. } = scenario.config();
    match rule {
        Rule::Recursive => vec![
            generals_condition(scenario, m, scenario.faulty.len() as u32),
            depth_condition(scenario, m),
        ],
        Rule::Flat => vec![Condition::at_least("rule=recursive", 0, 1)],
    }
}

/// The condition that there are enough generals for `traitors` traitors at the depth `m`.
fn generals_condition(scenario: &Scenario, m: u32, traitors: u32) -> Condition {
    let (name, needed) = if traitors < m {
        ("n>=2t+m+1", 2 * traitors + m + 1)
    } else {
        ("n>=3t+1", 3 * traitors + 1)
    };
    Condition::at_least(name, scenario.n.into(), needed.into())
}

fn depth_condition(scenario: &Scenario, m: u32) -> Condition {
    Condition::at_least("m>=traitors", m.into(), scenario.faulty.len() as u64)
}

/// The assumptions that a run has broken. Crashed generals count as traitors.
fn broken_oral_assumptions(
    scenario: &Scenario,
    trace: &Trace,
    faults: &RunFaults,
) -> Vec<Extension> {
    let &OmConfig { m, rule, .. } = scenario.config();
    let traitors = faults.count();
    let has_crash = has_crash(faults);
    // Lemma 1 says nothing about the flat rule, so only the bound for all algorithms applies to it.
    let depth = if rule == Rule::Recursive { m } else { traitors };
    let condition = generals_condition(scenario, depth, traitors);
    let needed = condition.right as u32;
    let enough_generals = if traitors < depth {
        GeneralsAssumption::GeneralsForDepth { m, traitors, needed, has_crash }
    } else {
        GeneralsAssumption::GeneralsForTraitors { traitors, needed, has_crash }
    };
    faults.list_broken_assumptions(&[
        (enough_generals, condition.holds),
        check_few_traitors(m, faults),
        (GeneralsAssumption::RecursiveRule, rule == Rule::Recursive),
        check_timely(scenario, m, trace, faults),
        check_in_round(trace, faults),
    ])
}

fn broken_signed_assumptions(
    scenario: &Scenario,
    trace: &Trace,
    faults: &RunFaults,
) -> Vec<Extension> {
    let &SmConfig { m, .. } = scenario.config();
    faults.list_broken_assumptions(&[
        check_few_traitors(m, faults),
        check_timely(scenario, m, trace, faults),
        check_in_round(trace, faults),
    ])
}

/// An assumption, and whether it holds.
type CheckedAssumption = (GeneralsAssumption, bool);

fn has_crash(faults: &RunFaults) -> bool {
    faults.count() as usize > faults.byzantine.iter().filter(|&&it| it).count()
}

fn check_few_traitors(m: u32, faults: &RunFaults) -> CheckedAssumption {
    let traitors = faults.count();
    (GeneralsAssumption::FewTraitors { m, traitors, has_crash: has_crash(faults) }, traitors <= m)
}

/// In lockstep, the time limit can fall between two rounds. It then cuts off no message, but
/// prevents all later ones.
fn check_timely(
    scenario: &Scenario,
    m: u32,
    trace: &Trace,
    faults: &RunFaults,
) -> CheckedAssumption {
    let last_departure = scenario.network.round_ticks().map(|ticks| ticks * u64::from(m));
    let all_depart = last_departure.zip(scenario.until).is_none_or(|(last, until)| last < until);
    let all_arrive = faults.events_of(trace, &[EventKind::CUT]).next().is_none();
    (GeneralsAssumption::Timely, all_depart && all_arrive)
}

fn check_in_round(trace: &Trace, faults: &RunFaults) -> CheckedAssumption {
    let mut late = faults.events_of(trace, &[EventKind::LATE]);
    let is_from_traitor = |event: usize| faults.byzantine[trace.events().peer[event] as usize];
    (GeneralsAssumption::InRound, late.all(is_from_traitor))
}
