//! Which handlers have led to a violation: a dynamic slice (Korel, Laski 1988). A handler depends on
//! the one that sent its message, and on those that last changed the variables that it uses.

use bivouac_interpreter::Data;
use bivouac_programs::{CallHistory, HandlerCall, history};
use bivouac_protocol::run::Run;
use bivouac_protocol::violation::{Violation, ViolationReason};
use bivouac_sim::NodeId;
use bivouac_sim::trace::EventKind;
use std::collections::BTreeMap;

/// How far a step is from the sender of its message, from the writer of a variable that it tests or
/// sends, and from that of another one that it uses.
const BY_MESSAGE: u32 = 2;
const BY_VARIABLE: u32 = 3;
const BY_SOURCE: u32 = 6;
/// How far the violation is from the writer of a variable that the property reads.
const BY_PROPERTY: u32 = 2;
/// The kinds of event that start a handler.
const TRIGGERS: [EventKind; 4] =
    [EventKind::ARRIVE, EventKind::REQUEST, EventKind::FIRE_EARLY, EventKind::RESTART];

/// A handler, together with those for its messages to itself.
#[derive(Debug, Default)]
pub(super) struct Step {
    pub(super) handler: HandlerCall,
    /// The event that has started it, and that of its decision.
    pub(super) trigger: Option<usize>,
    pub(super) decision: Option<usize>,
    /// The indices of the steps on which it depends, each with its distance.
    causes: Vec<(usize, u32)>,
    /// How far it is from the violation, if it has led to it.
    pub(super) distance: Option<u32>,
}

impl Step {
    /// Whether it only passes something on, as a heartbeat does, or sets the first values.
    pub(super) fn is_idle(&self) -> bool {
        let HandlerCall { effects, function, .. } = &self.handler;
        (effects.changes.is_empty() || function == "start")
            && self.decision.or(self.trigger).is_none()
    }
}

/// The steps of a run in their order, with their distances. There are none without a program.
pub(super) fn steps(run: &Run, violation: &Violation) -> Vec<Step> {
    let Some(history) = history(run.scenario(), &violation.property) else { return Vec::new() };
    let CallHistory { handlers, writers, read } = history;
    let (mut steps, indices) = linked(run, handlers);
    let is_read = |(node, name): &(NodeId, String)| match violation.reason {
        ViolationReason::False | ViolationReason::PropertyError => read.contains(name),
        // It is enough to explain why the first one waits.
        ViolationReason::Undecided | ViolationReason::Uncommitted => {
            violation.nodes.first() == Some(node)
        }
        _ => name == "committed" && violation.nodes.contains(node),
    };
    for (_, &handler) in writers.iter().filter(|(variable, _)| is_read(variable)) {
        steps[indices[handler]].distance = Some(BY_PROPERTY);
    }
    let decides =
        |step: &Step| step.decision.is_some() && violation.nodes.contains(&step.handler.node);
    let has_error = violation.reason == ViolationReason::Error;
    let last = indices.iter().copied().rfind(|&index| has_error || !steps[index].is_idle());
    let last =
        last.filter(|_| has_error || !(violation.is_liveness() || steps.iter().any(decides)));
    for index in (0..steps.len()).rev() {
        let step = &mut steps[index];
        step.distance = if decides(step) || last == Some(index) { Some(0) } else { step.distance };
        // What a Byzantine node does has no cause.
        step.distance.take_if(|_| !run.scenario().is_honest(step.handler.node));
        let Some(own) = step.distance else { continue };
        for (cause, further) in std::mem::take(&mut step.causes) {
            let cause = &mut steps[cause];
            let distance = own + if cause.is_idle() { 1 } else { further };
            cause.distance = Some(cause.distance.map_or(distance, |it| it.min(distance)));
        }
    }
    steps
}

/// The steps with their causes, and the index of each handler's step.
fn linked(run: &Run, handlers: Vec<HandlerCall>) -> (Vec<Step>, Vec<usize>) {
    let (events, mut steps, mut indices) = (run.trace().events(), Vec::<Step>::new(), Vec::new());
    let (mut senders, mut start) = (BTreeMap::new(), 0);
    for handler in handlers {
        let (node, end) = (handler.node, handler.events.map_or(start, |it| it as usize));
        let own =
            (std::mem::replace(&mut start, end)..end).filter(|&event| events.node[event] == node);
        let of = |kinds: &'static [EventKind]| {
            own.clone().filter(|&event| kinds.contains(&EventKind(events.kind[event])))
        };
        let mut causes: Vec<_> =
            handler.effects.causes.iter().map(|&it| (indices[it], BY_VARIABLE)).collect();
        causes.extend(handler.effects.sources.iter().map(|&it| (indices[it], BY_SOURCE)));
        let is_own = handler.function == "receive" && handler.argument == Some(Data::from(node));
        let earlier = is_own.then(|| steps.iter().rposition(|it| it.handler.node == node));
        let index = earlier.flatten().unwrap_or(steps.len());
        if let Some(Step { handler: first, .. }) = steps.get_mut(index) {
            first.effects.changes.extend(handler.effects.changes);
            first.effects.lines.extend(handler.effects.lines);
        } else {
            let trigger = of(&TRIGGERS).next_back().filter(|_| handler.function != "end_round");
            let sender = trigger.and_then(|event| senders.get(&events.message[event]));
            causes.extend(sender.map(|&sender| (sender, BY_MESSAGE)));
            steps.push(Step { handler, trigger, ..Step::default() });
        }
        steps[index].causes.extend(causes);
        steps[index].decision = steps[index].decision.or(of(&[EventKind::DECIDE]).next());
        senders.extend(of(&[EventKind::SEND]).map(|event| (events.message[event], index)));
        indices.push(index);
    }
    (steps, indices)
}
