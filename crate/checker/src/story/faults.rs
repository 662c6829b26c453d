//! Finds the faults of a counterexample that its explanation does not mention yet. Shrinking has
//! left only the faults that are necessary, so the explanation must show all of them.

use super::text::{join_items, message_in};
use super::{MESSAGE_FAULT_KINDS, StoryStep, of_event};
use bivouac_protocol::run::Run;
use bivouac_sim::trace::{EventKind, NONE};
use std::collections::{BTreeMap, BTreeSet};

/// The most faults of one kind that are shown separately. More are summarised in one step.
const SINGLE_MAX: usize = 2;

/// The kinds of event for faults that do not hit a single message, each with the code of its UI
/// text. Permanent crashes are missing here, because `outline` always includes them.
const OTHER_FAULTS: [(EventKind, &str); 5] = [
    (EventKind::RESTART, "restart"),
    (EventKind::FIRE_EARLY, "early"),
    (EventKind::CUT_LINK, "partition"),
    (EventKind::PARTITION, "partition"),
    (EventKind::HEAL, "heal"),
];

/// Builds steps for all faults of `run` that none of the steps in `told` mentions.
pub(super) fn unmentioned_fault_steps(run: &Run, told: &[&StoryStep]) -> Vec<StoryStep> {
    let events = run.trace().events();
    let mut by_code = BTreeMap::<_, Vec<StoryStep>>::new();
    for (event, &kind) in events.kind.iter().enumerate() {
        let mut kinds = MESSAGE_FAULT_KINDS.iter().chain(&OTHER_FAULTS);
        let Some(&(_, code)) = kinds.find(|(known, _)| known.0 == kind) else { continue };
        let message = events.message[event];
        let mentions = |step: &&StoryStep| {
            let Some(own) = step.event.map(|own| own as usize) else { return false };
            own == event
                || (message != NONE && events.message[own] == message && step.fault == code)
        };
        if !told.iter().any(mentions) {
            let step = fault_step(run, code, event);
            by_code.entry(step.code).or_default().push(step);
        }
    }
    by_code.into_values().flat_map(summary_step).collect()
}

/// Builds the step that describes the fault at `event`.
pub(super) fn fault_step(run: &Run, code: &'static str, event: usize) -> StoryStep {
    let step = of_event(run, code, event);
    let Some(message) = message_in(run, event, None) else { return step };
    let node = message.from;
    let code = if code == "drop" && !run.scenario().is_honest(node) { "withhold" } else { code };
    StoryStep { code, node, peer: Some(message.to), ..step.with_message(message) }
}

/// Summarises many faults of one kind in a single step, at the time of the first. Partitions and
/// heals are never summarised.
fn summary_step(mut steps: Vec<StoryStep>) -> Vec<StoryStep> {
    if matches!(steps[0].code, "partition" | "heal") {
        steps.dedup_by_key(|step| step.tick);
        return steps;
    }
    if steps.len() <= SINGLE_MAX {
        return steps;
    }
    let places: BTreeSet<_> = steps.iter().map(|step| (step.node, step.peer)).collect();
    let text = |(node, peer): (u32, Option<u32>)| match peer {
        Some(peer) => format!("{node} → {peer}"),
        None => node.to_string(),
    };
    let value = join_items(places.into_iter().map(text));
    let count = steps.len() as u32;
    let first = steps.swap_remove(0);
    vec![StoryStep { code: "many", fault: first.code, count, value, ..first }]
}
