//! Builds a few runs with a fixed schedule, whose faults last long or come late. Random faults end
//! early to keep runs cheap, so they would not catch a program that gives up after some retries or
//! stops watching after some time.

use crate::period::UNIT_MAX;
use crate::setup::DEADLINE_USUAL;
use crate::{Case, Checker, random_faults};
use bivouac_scenario::model::{FaultKind, ProblemKind};
use bivouac_sim::schedule::{Action, MessageFault, MessageFilter, ScheduleEntry, Selector};
use bivouac_sim::{NodeId, Tick};
use std::ops::Range;

/// The run number of the first run with late faults. Random runs come first, so that a simpler bug
/// is found with a shorter explanation.
pub(crate) const FIRST_RUN: u32 = 40;
/// The time at which the network starts working in a run with late faults, as a multiple of a run's
/// usual duration. It equals the default deadline; if it were much later, a node that catches up
/// would exceed its step limit.
const STABILISATION_MULTIPLE: Tick = DEADLINE_USUAL;
/// How long after stabilisation nodes crash, as a multiple of a run's usual duration. The other
/// nodes have settled by then.
const CRASH_DELAY_MULTIPLE: Tick = 5;
/// The largest number of nodes for which the runs with long or late faults are tried. They need one
/// schedule entry per link and one run per node.
pub(crate) const NODES_MAX: u32 = 10;

/// Builds the run with late faults for the run number `run`, or returns `None` if that number is
/// not reserved for one. Each such run starts with a network blackout, and in all but the first, a
/// different group of nodes then crashes. All share one seed and the same inputs, so a node with a
/// special role, such as the leader, is the same in all of them, and one run crashes it.
pub(crate) fn late_fault_case(checker: &Checker, run: u32) -> Option<Case> {
    let index = run.checked_sub(FIRST_RUN)?;
    if !checker.is_program() || checker.base.n > NODES_MAX || index > checker.base.n {
        return None;
    }
    let usual = checker.scale.usual.min(UNIT_MAX);
    let stable = STABILISATION_MULTIPLE * usual;
    let mut schedule = blackout_entries(checker, stable);
    // If there is no blackout, crash before the deadline, because a run without earlier faults ends
    // there.
    let deadline = checker.program_config()?.deadline?;
    let late = if schedule.is_empty() {
        stable.min(deadline) - 1
    } else {
        stable + CRASH_DELAY_MULTIPLE * usual
    };
    let victims = crash_candidates(checker);
    let mut groups = [&[][..]].into_iter().chain(victims.chunks(checker.model().t.max(1) as usize));
    for &node in groups.nth(index as usize)? {
        schedule.push(ScheduleEntry::At(late, Action::Crash(node)));
        if checker.model().faults == FaultKind::Restart {
            schedule.push(ScheduleEntry::At(late + usual, Action::Restart(node)));
        }
    }
    schedule.sort_by_key(ScheduleEntry::sort_key);
    (!schedule.is_empty())
        .then(|| Case { schedule, ..random_faults::draw_fault_free_case(checker, FIRST_RUN) })
}

/// The entries that keep every message between nodes from arriving before the tick `stable`. Empty
/// if the model does not allow that.
fn blackout_entries(checker: &Checker, stable: Tick) -> Vec<ScheduleEntry> {
    let n = checker.base.n;
    let links = (0..n).flat_map(|from| (0..n).map(move |to| (from, to)));
    outage_entries(checker, links.filter(|(from, to)| from != to), 0..stable).unwrap_or_default()
}

/// The entries that keep every message sent on `links` during `period` from arriving before the
/// period ends. Messages are dropped on lossy channels, and otherwise delayed. Returns `None` if
/// the model allows neither.
pub(crate) fn outage_entries(
    checker: &Checker,
    links: impl IntoIterator<Item = (NodeId, NodeId)>,
    period: Range<Tick>,
) -> Option<Vec<ScheduleEntry>> {
    let fault = if checker.model().lossy {
        MessageFault::Drop
    } else if checker.model().asynchronous {
        MessageFault::Delay(period.end - period.start)
    } else {
        return None;
    };
    let which = MessageFilter::Period(period.start, period.end);
    let entry = |(from, to)| ScheduleEntry::On(Selector { from, to, which }, fault.clone());
    Some(links.into_iter().map(entry).collect())
}

/// The nodes that a run may crash long after the start. Empty unless `problem=custom`, because the
/// built-in problems are solved by then, so only a property written in Python could notice.
fn crash_candidates(checker: &Checker) -> Vec<NodeId> {
    let model = checker.model();
    let may_crash = model.t > 0 && model.faults != FaultKind::Byzantine;
    if !may_crash || checker.problem() != Some(ProblemKind::Custom) {
        return Vec::new();
    }
    checker.possibly_faulty_nodes()
}
