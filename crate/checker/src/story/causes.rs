//! Finds the handlers that led to a violation, as a dynamic slice (Korel, Laski 1988). A handler
//! depends on the one that sent its message, and on those that last changed the variables that it
//! uses.
//!
//! Each handler call that contributed gets a distance from the violation, and the explanation shows
//! the closest ones. The buggy call is often far back in the chain of causes, but unusual. A call
//! therefore moves closer if it has a rare feature ([`Mark`]), and further away if many others are
//! like it.

use super::faults_on_messages;
use crate::unjudged::is_out_of_budget;
use bivouac_interpreter::Data;
use bivouac_programs::{CallHistory, HandlerCall, ProgramConfig, record_call_history};
use bivouac_protocol::run::Run;
use bivouac_protocol::violation::{Violation, ViolationReason};
use bivouac_sim::trace::EventKind;
use bivouac_sim::{NodeId, Round};
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

/// How much further from the violation a cause is than the step that depends on it. The causes are,
/// in order: the step that sent its message, the step that wrote a variable that it tests or sends,
/// and the step that wrote any other variable that it uses. The sender is closest, because it most
/// often explains the step.
const BY_MESSAGE: u32 = 2;
const BY_VARIABLE: u32 = 3;
const BY_SOURCE: u32 = 6;
/// The distance added for a cause that only passes something on without changing state. Such a step
/// is not shown.
const BY_RELAY: u32 = 1;
/// The distance from the violation for two kinds of step:
/// * the last write to a variable that the violated property reads;
/// * if a node never finishes, each handler call that ignored a message to or from that node.
const BY_PROPERTY: u32 = 2;
/// Ranks unusual steps higher. A step with a notable feature ([`Mark`]) is at most this far from
/// the violation, times the number of steps that share the feature. A unique feature thus ranks
/// like a direct cause, and a common one has no effect.
const BY_MARK: u32 = 2;
/// Ranks repetitive steps lower: this is added to a step's distance from the violation for each
/// closer step that runs the same lines. It keeps many heartbeats or votes from displacing earlier
/// steps.
pub(super) const BY_REPEAT: u32 = 3;
/// The kinds of event that start a handler.
const HANDLER_TRIGGER_KINDS: [EventKind; 4] =
    [EventKind::ARRIVE, EventKind::REQUEST, EventKind::FIRE_EARLY, EventKind::RESTART];

/// One step of a counterexample: a handler call, merged with the calls that handle the node's
/// messages to itself.
#[derive(Debug, Default)]
pub(super) struct Step {
    pub(super) handler: HandlerCall,
    /// The position of this step among all steps of the run.
    pub(super) index: usize,
    /// The index of the trace event that triggered the handler.
    pub(super) trigger: Option<usize>,
    /// The index of the `DECIDE` event, if the node decided in this step.
    pub(super) decision: Option<usize>,
    /// The code of the fault that hit the received message, if any.
    pub(super) fault: Option<&'static str>,
    /// The round in which this step happens, if the program has an `end_round` handler.
    pub(super) round: Option<Round>,
    sends: bool,
    /// Whether this step raises the error that ends the run.
    fails: bool,
    /// The indices of the steps that caused this one, each with how much further from the violation
    /// that cause is ranked.
    causes: Vec<(usize, u32)>,
    /// How indirectly this step contributed to the violation, where 0 is most direct. `None` if it
    /// did not contribute.
    distance: Option<u32>,
}

/// A feature that makes a step worth showing, provided that few other steps of the run have it.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Mark {
    /// The step receives a message that was hit by the fault with this code.
    Fault(&'static str),
    /// A restart, or a timer that fires early.
    NodeFault,
    Decision,
    /// The step decreases or shrinks the variable with this name.
    Loss(String),
}

impl Step {
    /// Whether this step changes no variable, decides nothing and sends no reply. Initial values do
    /// not count as changes.
    fn changes_nothing(&self) -> bool {
        let HandlerCall { effects, function, replies, .. } = &self.handler;
        let is_start = function == "start" && self.trigger.is_none();
        (effects.changes.is_empty() || is_start) && self.decision.is_none() && replies.is_empty()
    }

    /// Whether this step receives a message and does nothing in response.
    pub(super) fn ignores_message(&self) -> bool {
        self.handler.function == "receive" && self.changes_nothing() && !self.sends && !self.fails
    }

    fn is_node_fault(&self) -> bool {
        self.trigger.is_some() && !["receive", "request"].contains(&&*self.handler.function)
    }

    fn marks(&self) -> BTreeSet<Mark> {
        let losses = self.handler.effects.changes.iter().filter(|change| change.is_loss());
        let mut marks: BTreeSet<_> = losses.map(|loss| Mark::Loss(loss.name.clone())).collect();
        marks.extend(self.fault.map(Mark::Fault));
        marks.extend(self.is_node_fault().then_some(Mark::NodeFault));
        marks.extend(self.decision.map(|_| Mark::Decision));
        marks
    }
}

/// The handler steps that are worth showing, each with its distance from the violation. Empty for a
/// built-in algorithm.
pub(super) fn relevant_steps(run: &Run, violation: &Violation) -> Vec<(u32, Step)> {
    // If the run used up its interpreter steps or memory, no single handler is to blame, and
    // recording all of them would take hundreds of MB.
    if is_out_of_budget(violation) {
        return Vec::new();
    }
    let Some(history) = record_call_history(run.scenario(), &violation.property) else {
        return Vec::new();
    };
    let CallHistory { handlers, writers, read } = history;
    let (mut steps, indices) = link_steps_to_causes(run, handlers);
    if let Some(&last) = indices.last() {
        steps[last].fails = violation.reason == ViolationReason::Error;
    }
    let is_read = |(node, name): &(NodeId, String)| match violation.reason {
        ViolationReason::False | ViolationReason::PropertyError => read.contains(name),
        // It is enough to explain why the first of the waiting nodes waits.
        ViolationReason::Undecided | ViolationReason::Uncommitted => {
            violation.nodes.first() == Some(node)
        }
        _ => name == "committed" && violation.nodes.contains(node),
    };
    for (_, &handler) in writers.iter().filter(|(variable, _)| is_read(variable)) {
        steps[indices[handler]].distance = Some(BY_PROPERTY);
    }
    let is_missed = |step: &Step| {
        let HandlerCall { node, argument: sender, .. } = &step.handler;
        let takes_part = |&waiting: &NodeId| waiting == *node || *sender == Some(waiting.into());
        violation.is_liveness() && step.ignores_message() && violation.nodes.iter().any(takes_part)
    };
    for step in steps.iter_mut().filter(|step| is_missed(step)) {
        step.distance = Some(BY_PROPERTY);
    }
    for index in witness_steps(&steps, &indices, violation) {
        steps[index].distance = Some(0);
    }
    propagate_distances(run, &mut steps);
    steps.retain(|step| {
        let is_fault = step.fault.is_some_and(|it| it != "delay") || step.is_node_fault();
        !step.changes_nothing() || step.distance == Some(0) || is_fault || is_missed(step)
    });
    without_routine(steps)
}

/// The indices of the steps in which the violation becomes visible: the decisions and replies that
/// it names, or else the last step. `indices` maps each handler call to the index of its step.
fn witness_steps(steps: &[Step], indices: &[usize], violation: &Violation) -> Vec<usize> {
    let is_named = |&index: &usize| {
        let Step { handler, decision, .. } = &steps[index];
        let replies =
            handler.replies.iter().any(|(command, _)| violation.commands.contains(command));
        replies || (decision.is_some() && violation.nodes.contains(&handler.node))
    };
    let mut all: Vec<usize> = (0..steps.len()).filter(is_named).collect();
    let mut order = indices.iter().copied();
    if violation.reason == ViolationReason::Error {
        all.extend(order.next_back());
    } else if all.is_empty() && !violation.is_liveness() {
        all.extend(order.rfind(|&index| !steps[index].changes_nothing()));
    }
    all
}

/// Computes how far each step is from the violation, by working backwards from the steps that
/// already have a distance to the steps that caused them.
fn propagate_distances(run: &Run, steps: &mut [Step]) {
    let mut counts = BTreeMap::<Mark, u32>::new();
    for mark in steps.iter().flat_map(Step::marks) {
        *counts.entry(mark).or_default() += 1;
    }
    for index in (0..steps.len()).rev() {
        let step = &mut steps[index];
        // Stop at Byzantine nodes: they may do anything, so their steps need no explanation.
        step.distance.take_if(|_| !run.scenario().is_honest(step.handler.node));
        let Some(by_causes) = step.distance else { continue };
        let own = step.marks().iter().map(|mark| BY_MARK * counts[mark]).fold(by_causes, u32::min);
        step.distance = Some(own);
        for (cause, further) in std::mem::take(&mut step.causes) {
            let cause = &mut steps[cause];
            let distance = own + if cause.changes_nothing() { BY_RELAY } else { further };
            cause.distance = Some(cause.distance.map_or(distance, |it| it.min(distance)));
        }
    }
}

/// Returns the steps that led to the violation with their distances from it, after ranking
/// repetitive steps lower. Among steps that run the same lines, each is moved away for every closer
/// one, and by the binary logarithm of their number. Ignored messages are spared the second
/// penalty, because a node may wait precisely because it is ignored again and again.
fn without_routine(steps: Vec<Step>) -> Vec<(u32, Step)> {
    let mut slice: Vec<_> = steps.into_iter().filter_map(|it| Some((it.distance?, it))).collect();
    slice.sort_by_key(|(distance, step)| (*distance, Reverse(step.handler.events)));
    let mut alike = BTreeMap::<_, Vec<&mut u32>>::new();
    for (distance, step) in slice.iter_mut().filter(|(distance, _)| *distance > 0) {
        alike
            .entry((&step.handler.effects.executed, step.ignores_message()))
            .or_default()
            .push(distance);
    }
    for ((_, ignores), distances) in alike {
        let routine = if ignores { 0 } else { distances.len().ilog2() };
        for (nearer, distance) in (0..).zip(distances) {
            *distance += routine + BY_REPEAT * nearer;
        }
    }
    slice
}

/// Groups the `handlers` into steps, and links each step to the steps that caused it. Also returns,
/// for each handler call, the index of its step.
fn link_steps_to_causes(run: &Run, handlers: Vec<HandlerCall>) -> (Vec<Step>, Vec<usize>) {
    let events = run.trace().events();
    let faults = faults_on_messages(run);
    let mut steps = Vec::<Step>::new();
    let mut indices = Vec::new();
    // The step that has sent each message.
    let mut senders = BTreeMap::new();
    let mut start = 0;
    let mut round: Option<Round> =
        run.scenario().config::<ProgramConfig>().has_rounds().then_some(1);
    for handler in handlers {
        if let ("end_round", Some(Data::Int(ended))) = (&*handler.function, &handler.argument) {
            round = Round::try_from(ended + 1).ok();
        }
        let node = handler.node;
        let end = handler.events.map_or(start, |it| it as usize);
        let own = (start..end).filter(|&event| events.node[event] == node);
        start = end;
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
            first.replies.extend(handler.replies);
        } else {
            let trigger =
                of(&HANDLER_TRIGGER_KINDS).next_back().filter(|_| handler.function != "end_round");
            let message = trigger.map(|event| events.message[event]);
            let sender = message.and_then(|message| senders.get(&message));
            causes.extend(sender.map(|&sender| (sender, BY_MESSAGE)));
            let fault = message.and_then(|message| faults.get(&message)).map(|&(code, _)| code);
            steps.push(Step { handler, index, trigger, fault, round, ..Step::default() });
        }
        let step = &mut steps[index];
        step.causes.extend(causes);
        step.decision = step.decision.or(of(&[EventKind::DECIDE]).next());
        step.sends |= of(&[EventKind::SEND]).next().is_some();
        senders.extend(of(&[EventKind::SEND]).map(|event| (events.message[event], index)));
        indices.push(index);
    }
    (steps, indices)
}
