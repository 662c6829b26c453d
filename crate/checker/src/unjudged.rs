//! Recognises "unjudged" runs, which say nothing about a program because of what the checker chose
//! for them, such as an excessive length. They are counted, but are neither a counterexample nor
//! evidence of correctness.

use crate::Checker;
use bivouac_interpreter::Problem;
use bivouac_programs::problem_of;
use bivouac_protocol::violation::Violation;
use bivouac_protocol::{Scenario, SimulatedRun};
use bivouac_sim::Tick;
use bivouac_sim::engine::Faults;
use bivouac_sim::network::topology;

/// The checker ends a run of a Python program after this many events. Clients retry without using
/// interpreter steps, so the step budget alone does not bound a run, and explaining a longer run
/// would need too much memory.
pub(crate) const EVENTS_MAX: u32 = 150_000;

/// If a program uses up its steps or memory within this many times a run's usual duration, that is
/// reported as its error, as in a message storm. Later it is not, because any program that never
/// rests uses up its budget eventually.
const OWN_LENGTH: Tick = 12;

/// The minimum interpreter steps per event for a run to count as a message storm. With fewer, the
/// events come from clients that wait for the program.
const STORM_STEPS_PER_EVENT: u64 = 20;

/// Whether `violation` is the error that a run used up its steps or its memory.
pub(crate) fn is_out_of_budget(violation: &Violation) -> bool {
    violation.error.as_ref().and_then(problem_of).is_some_and(|problem| {
        matches!(
            problem,
            Problem::RunSteps { .. } | Problem::RunMemory { .. } | Problem::TooMuchMemory { .. }
        )
    })
}

impl Checker {
    /// Whether `run` looks like a message storm: the program itself, rather than waiting clients,
    /// has caused these `events` within [`OWN_LENGTH`] usual durations. Such a run continues until
    /// its step budget ends it.
    pub(crate) fn is_storm(&self, run: &dyn SimulatedRun, events: u32) -> bool {
        run.engine().now() <= OWN_LENGTH * self.scale.usual
            && run.interpreter_steps() >= STORM_STEPS_PER_EVENT * u64::from(events)
    }

    /// Whether the result of `run` counts. It does not if it says nothing about the program, for
    /// example because the run hit the message limit. `violation` is the violation found in the
    /// run, if any.
    pub(crate) fn can_judge(
        &self,
        scenario: &Scenario,
        run: &dyn SimulatedRun,
        violation: Option<&Violation>,
    ) -> bool {
        if self.varies_graph() && !connects_correct_nodes(scenario, run.faults()) {
            return false;
        }
        match violation {
            Some(found) => !is_out_of_budget(found) || found.tick <= OWN_LENGTH * self.scale.usual,
            None => {
                !run.is_linearizability_unknown() && run.engine().reached_message_limit().is_none()
            }
        }
    }
}

/// Whether the network graph still connects all correct nodes when the faulty nodes are removed
/// from it.
fn connects_correct_nodes(scenario: &Scenario, faults: &Faults) -> bool {
    let mut neighbours = scenario.neighbours();
    for (node, others) in (0..).zip(&mut neighbours) {
        others.retain(|&other| faults.is_correct(node) && faults.is_correct(other));
    }
    let groups = topology::connected_components(&neighbours, scenario.n);
    groups.iter().filter(|group| faults.is_correct(group[0])).count() <= 1
}
