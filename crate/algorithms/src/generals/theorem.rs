//! The conditions under which OM(m) is guaranteed to work (Lamport, Shostak, Pease 1982, Theorem
//! 1), and the check of which assumptions a run has broken.

use super::params::{OmConfig, Rule};
use bivouac_protocol::Scenario;
use bivouac_protocol::theorem::{Condition, RunFaults, Theorem};
use bivouac_scenario::Extension;
use bivouac_sim::trace::{EventKind, Trace};
use serde::Serialize;

pub(super) const THEOREM: Theorem = Theorem { conditions, broken_assumptions };

/// The assumptions of OM(m), other than a reliable network. A variant is reported if a run breaks
/// it.
#[derive(Clone, Copy, Debug, Serialize)]
#[serde(tag = "name", rename_all = "snake_case")]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[expect(missing_docs, reason = "the description of each variant explains its fields")]
pub enum GeneralsAssumption {
    /// The generals decide by the recursive majorities of OM(m), and not by one flat count of all
    /// messages (`rule=flat`).
    RecursiveRule,
    /// OM(m) tolerates at most `m` traitors, but the run has `traitors` of them. `has_crash` is
    /// true if that count includes generals that only crashed.
    FewTraitors { m: u32, traitors: u32, has_crash: bool },
    /// With `traitors` traitors, any algorithm with oral messages needs at least `needed` generals.
    GeneralsForTraitors { traitors: u32, needed: u32, has_crash: bool },
    /// OM(m) with the depth `m` needs at least `needed` generals.
    GeneralsForDepth { m: u32, needed: u32 },
    /// Every message arrives before the time limit.
    Timely,
}

/// The conditions of the theorem, which can be checked before a run.
fn conditions(scenario: &Scenario) -> Vec<Condition> {
    let &OmConfig { m, rule, .. } = scenario.config();
    match rule {
        Rule::Recursive => vec![
            Condition::at_least("n>=3m+1", scenario.n.into(), 3 * u64::from(m) + 1),
            Condition::at_least("m>=traitors", m.into(), scenario.faulty.len() as u64),
        ],
        Rule::Flat => vec![Condition::at_least("rule=recursive", 0, 1)],
    }
}

/// The assumptions that a finished run has broken. Crashed generals count as traitors.
fn broken_assumptions(scenario: &Scenario, trace: &Trace, faults: &RunFaults) -> Vec<Extension> {
    let &OmConfig { m, rule, .. } = scenario.config();
    let traitors = faults.count();
    let has_crash = traitors as usize > faults.byzantine.iter().filter(|&&it| it).count();
    let needed = 3 * m.max(traitors) + 1;
    let enough_generals = if traitors >= m {
        GeneralsAssumption::GeneralsForTraitors { traitors, needed, has_crash }
    } else {
        GeneralsAssumption::GeneralsForDepth { m, needed }
    };
    faults.broken(&[
        (enough_generals, scenario.n >= needed),
        (GeneralsAssumption::FewTraitors { m, traitors, has_crash }, traitors <= m),
        (GeneralsAssumption::RecursiveRule, rule == Rule::Recursive),
        (GeneralsAssumption::Timely, trace.events_of(&[EventKind::CUT]).next().is_none()),
    ])
}
