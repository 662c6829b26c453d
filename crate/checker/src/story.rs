//! Builds the "story" of a counterexample: a short list of steps that explains it to the user. It
//! contains the handler calls that most directly led to the violation (module [`causes`]) and every
//! fault (module [`faults`]). Each step is the code of a UI text with its parameters.

mod causes;
mod faults;
mod text;

use bivouac_algorithms::generals;
use bivouac_interpreter::Effects;
use bivouac_programs::ProgramConfig;
use bivouac_protocol::report::as_milliseconds;
use bivouac_protocol::run::Run;
use bivouac_protocol::violation::Violation;
use bivouac_sim::schedule::{MessageFault, ScheduleEntry};
use bivouac_sim::trace::{EventKind, NO_VALUE, Outcome};
use bivouac_sim::{NodeId, Round, Tick, Value};
use causes::{BY_REPEAT, Step};
use serde::Serialize;
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use text::{MessageText, format_name, join_items, message_in};

/// The maximum number of steps in the explanation of a counterexample. The violation itself, and
/// faults that no other step mentions, are shown in addition.
const STEPS_MAX: usize = 14;
/// The maximum number of less important steps that the explanation of a counterexample keeps in its
/// collapsed part.
const FOLDED_MAX: usize = 100;
/// Steps are ranked by their distance from the violation, and the closest are shown. These are the
/// distances for the last fault on a message that no listed step receives. Such a fault rarely
/// explains a safety violation, but often explains why nodes wait.
const FAULT_IF_UNSAFE: u32 = 1_000;
const FAULT_IF_WAITING: u32 = 4;

/// The kinds of event for faults that hit a single message, each with the code of the UI text that
/// describes it.
const MESSAGE_FAULT_KINDS: [(EventKind, &str); 5] = [
    (EventKind::DELAY, "delay"),
    (EventKind::DUPLICATE, "duplicate"),
    (EventKind::DROP, "drop"),
    (EventKind::ALTER, "alter"),
    (EventKind::INJECT, "inject"),
];

/// One step in the explanation of a counterexample, as the code of a UI text and the parameters for
/// its placeholders.
#[derive(Clone, Debug, Default, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct StoryStep {
    /// The code that selects the UI text for this step, such as `receive` or `crash`.
    pub code: &'static str,
    /// The index of the step's event in the trace, if it has one.
    pub event: Option<u32>,
    /// The tick of the step, serialized in milliseconds.
    #[serde(rename = "ms", serialize_with = "as_milliseconds")]
    #[cfg_attr(feature = "types", ts(type = "number"))]
    pub tick: Tick,
    /// The node that acts or sends.
    pub node: NodeId,
    /// The other node: the receiver of a message that `node` sends, or the sender of one that it
    /// receives.
    pub peer: Option<NodeId>,
    /// The string `node` or `client`, according to what the field `node` refers to.
    pub node_kind: &'static str,
    /// The string `node` or `client`, according to what the field `peer` refers to. Empty if there
    /// is no peer.
    pub peer_kind: &'static str,
    /// The message that is sent or received, shortened for display, such as `accept(a, ballot=3)`.
    pub message: String,
    /// The unshortened text of the message, for comparison with the messages of other steps.
    #[serde(skip)]
    whole_message: String,
    /// The round in which the message arrives, counted from 1, or 0 if that is not worth showing.
    /// It is shown only if the program has an `end_round` handler, and the message is signed, was
    /// hit by a fault, or claims another round.
    pub round: Round,
    /// The main parameter of the step's UI text. Depending on `code`, it is a decision, a timer, a
    /// command, a round, the inputs, a strategy or a list of nodes.
    pub value: String,
    /// The code of the fault that hit the received message, or empty.
    pub fault: &'static str,
    /// If `code` is `many`, the number of faults that this step summarises. `fault` is then their
    /// code.
    pub count: u32,
    /// The changes that the step makes to variables, such as `term 3 → 4`.
    pub changes: Vec<String>,
    /// The lines of the program that make these changes.
    pub lines: Vec<u32>,
    /// Selects how the step's UI text ends: `changes` (the changed variables), `line` or `lines`
    /// (the same with source lines), `ignored` (the message had no effect), `model` (a note on how
    /// crashes are modelled), or empty.
    pub ending: &'static str,
}

impl StoryStep {
    fn with_message(self, text: MessageText) -> Self {
        Self { message: text.short, whole_message: text.whole, ..self }
    }
}

/// A step that may be included in the explanation of a counterexample, if it ranks high enough.
struct Candidate {
    /// How indirectly this step contributed to the violation, where 0 is most direct. The steps
    /// with the smallest distances are shown.
    distance: u32,
    /// The number of trace events up to the end of this step, which orders the steps.
    place: u32,
    /// Orders handlers that have the same `place`, because they add no event to the trace.
    index: usize,
    step: StoryStep,
}

impl Candidate {
    /// Wraps `step` so that it is sorted chronologically by its event in the trace. A step without
    /// an event comes after all others.
    fn at_event(distance: u32, step: StoryStep) -> Self {
        Self { distance, place: step.event.map_or(u32::MAX, |event| event + 1), index: 0, step }
    }
}

/// Builds the explanation of a counterexample as `[main steps, collapsed steps]`, each in
/// chronological order.
pub(crate) fn build_story(run: &Run, violation: &Violation) -> [Vec<StoryStep>; 2] {
    let mut all = candidate_steps(run, violation);
    // Among steps at the same distance, prefer the later ones.
    all.sort_by_key(|it| (it.distance, Reverse(it.place)));
    all.truncate(STEPS_MAX + FOLDED_MAX);
    let opening = opening_steps(run);
    let mut folded = all.split_off(all.len().min(STEPS_MAX - opening.len()));
    let untold =
        faults::unmentioned_fault_steps(run, &all.iter().map(|it| &it.step).collect::<Vec<_>>());
    folded.retain(|it| untold.iter().all(|fault| fault.event != it.step.event));
    all.extend(untold.into_iter().map(|step| Candidate::at_event(0, step)));
    all.extend(folded.extract_if(.., |it| it.step.code.starts_with("crash")));
    let told = opening.into_iter().chain(by_time(all));
    let with_kinds = |step| with_kinds(run, step);
    let mut steps = [told.map(with_kinds).collect(), by_time(folded).map(with_kinds).collect()];
    text::distinguish_messages(&mut steps);
    steps
}

/// Fills in whether the step's `node` and `peer` are nodes or clients. Clients have the ids from
/// `n` on.
fn with_kinds(run: &Run, step: StoryStep) -> StoryStep {
    let kind = |id| if id < run.scenario().n { "node" } else { "client" };
    StoryStep { node_kind: kind(step.node), peer_kind: step.peer.map_or("", kind), ..step }
}

fn by_time(mut all: Vec<Candidate>) -> impl Iterator<Item = StoryStep> {
    // A crash within a handler is listed after that handler.
    all.sort_by_key(|it| (it.step.tick, it.place, it.step.code.starts_with("crash"), it.index));
    all.into_iter().map(|it| it.step)
}

/// Collects every step that the explanation of a counterexample might show: the handler calls that
/// led to the violation, the faults on other messages, and the steps that are always shown.
fn candidate_steps(run: &Run, violation: &Violation) -> Vec<Candidate> {
    let mut steps = causes::relevant_steps(run, violation);
    let mut faults = faults_on_messages(run);
    for event in steps.iter().filter_map(|(_, step)| step.trigger) {
        faults.remove(&run.trace().events().message[event]);
    }
    let explains = violation.is_liveness() || steps.is_empty();
    let nearest = if explains { FAULT_IF_WAITING } else { FAULT_IF_UNSAFE };
    let faults = faults.into_values().rev().filter_map(|(code, event)| of_fault(run, code, event));
    // If the same fault hits several equal messages, keep only the last one.
    let mut told = BTreeSet::new();
    let faults = faults.filter(|it| told.insert((it.code, it.node, it.peer, it.message.clone())));
    let mut all: Vec<_> =
        mandatory_steps(run, violation).map(|it| Candidate::at_event(0, it)).collect();
    for (later, fault) in (0..).zip(faults) {
        all.push(Candidate::at_event(nearest + BY_REPEAT * later, fault));
    }
    steps.sort_by_key(|(distance, step)| (*distance, Reverse(step.handler.events)));
    for (distance, step) in steps.into_iter().take(STEPS_MAX + FOLDED_MAX) {
        let place = step.trigger.map_or(step.handler.events.unwrap_or(0), |event| event as u32 + 1);
        all.push(Candidate { distance, place, index: step.index, step: of_handler(run, step) });
    }
    all
}

/// For each message that a fault has hit, by its index: the code of the last such fault, and its
/// event.
fn faults_on_messages(run: &Run) -> BTreeMap<u32, (&'static str, usize)> {
    let events = run.trace().events();
    let fault = |event: usize| {
        let &(_, code) =
            MESSAGE_FAULT_KINDS.iter().find(|(kind, _)| kind.0 == events.kind[event])?;
        Some((events.message[event], (code, event)))
    };
    (0..events.kind.len()).filter_map(fault).collect()
}

/// The first steps in the explanation of a counterexample, which state the inputs and the Byzantine
/// nodes.
fn opening_steps(run: &Run) -> Vec<StoryStep> {
    let scenario = run.scenario();
    let order = generals::commander_order(scenario);
    let problem = scenario.settings.choice("problem");
    let has_sender = problem.is_some_and(|it| it == "generals" || it.ends_with("broadcast"));
    let inputs_matter = match problem {
        Some("log" | "store") => false,
        Some("custom") => scenario.config::<ProgramConfig>().mentions_input(),
        _ => !scenario.inputs.is_empty(),
    };
    let step = |code, value| StoryStep { code, value, ..StoryStep::default() };
    let mut steps = Vec::new();
    if let Some(input) = order.or_else(|| has_sender.then(|| scenario.inputs[0])) {
        steps.push(step("input", format_name(run, input)));
    } else if inputs_matter {
        steps.push(step(
            "inputs",
            join_items(scenario.inputs.iter().map(|&it| format_name(run, it))),
        ));
    }
    if let [node, others @ ..] = &scenario.faulty[..] {
        let code = if others.is_empty() { "byzantine" } else { "byzantines" };
        steps.push(StoryStep { node: *node, ..step(code, join_items(scenario.faulty.iter())) });
        let strategy = scenario.settings.get("strategy").map(|value| value.to_display_text());
        let strategy = strategy.filter(|name| name != "honest");
        steps.extend(strategy.map(|name| StoryStep { node: *node, ..step("strategy", name) }));
    } else if scenario.schedule.is_empty() {
        steps.push(step("no_faults", String::new()));
    }
    steps
}

/// The steps that the explanation of a counterexample always includes: permanent crashes, and a
/// node that is left waiting. A built-in algorithm has no Python handlers to show, so its decisions
/// are included too.
fn mandatory_steps(run: &Run, violation: &Violation) -> impl Iterator<Item = StoryStep> {
    let (trace, events) = (run.trace(), run.trace().events());
    let crashes = run.faults().outcomes().filter_map(|(entry, outcome)| {
        let event = outcome.ok()?.0 as usize;
        let ScheduleEntry::On(id, MessageFault::Crash(reached)) = entry else {
            let is_final =
                entry.makes_faulty().is_some() && !run.faults().is_correct(events.node[event]);
            return is_final.then(|| of_event(run, "crash", event));
        };
        let code = if reached.is_empty() { "crash_before" } else { "crash_within" };
        Some(StoryStep {
            peer: Some(id.to),
            value: join_items(reached.iter()),
            // Add a note on how a crash inside a handler is modelled, because a property written in
            // Python may depend on the order of the handler's lines.
            ending: if is_in_python(&violation.property) { "model" } else { "" },
            ..of_event(run, code, event)
        })
    });
    let decisions = trace.events_of(&[EventKind::DECIDE]).map(|(_, event)| event);
    let shows_it = |&event: &usize| {
        events.value[event] != NO_VALUE && violation.nodes.contains(&events.node[event])
    };
    let decisions = decisions.filter(|_| !run.scenario().has_program()).filter(shows_it);
    let decide = |event| StoryStep {
        value: format_name(run, Value(events.value[event])),
        ..of_event(run, "decide", event)
    };
    let waiting = violation.nodes.first().filter(|_| violation.is_liveness()).map(|&node| {
        let arrivals =
            trace.events_of(&[EventKind::ARRIVE]).filter(|&(_, event)| events.node[event] == node);
        let last = arrivals.last().and_then(|(_, event)| message_in(run, event, None));
        let code = if last.is_some() { "waits" } else { "waits_unheard" };
        let peer = last.as_ref().map(|message| message.from);
        StoryStep { code, tick: violation.tick, node, peer, ..StoryStep::default() }
            .with_message(last.unwrap_or_default())
    });
    crashes.chain(decisions.take(2).map(decide)).chain(waiting)
}

fn is_in_python(property: &str) -> bool {
    property.starts_with("invariant_") || property.starts_with("eventually_")
}

fn of_event(run: &Run, code: &'static str, event: usize) -> StoryStep {
    let events = run.trace().events();
    let (tick, node) = (events.time.at(event), events.node[event]);
    StoryStep { code, event: Some(event as u32), tick, node, ..StoryStep::default() }
}

/// Builds the explanation's step for a fault on a message whose arrival no other step describes.
/// For a Python program, returns `None` unless the fault kept the message from arriving.
fn of_fault(run: &Run, code: &'static str, event: usize) -> Option<StoryStep> {
    let message = run.trace().events().message[event];
    let outcome = *run.trace().messages().outcome.get(message as usize)?;
    let is_missing = outcome != Outcome::Delivered as u8 && matches!(code, "drop" | "delay");
    (is_missing || !run.scenario().has_program()).then(|| faults::fault_step(run, code, event))
}

fn of_handler(run: &Run, step: Step) -> StoryStep {
    let ignores = step.ignores_message();
    let Step { handler, trigger, decision, fault, round, .. } = step;
    let code = match (handler.function.as_str(), trigger) {
        ("receive", _) => "receive",
        ("wake", Some(_)) => "fire",
        ("wake", None) => "wake",
        ("request", _) => "request",
        ("end_round", _) => "end_round",
        (_, Some(_)) => "restart",
        (_, None) => "start",
    };
    let effects = if code == "start" { Effects::default() } else { handler.effects };
    let received = trigger.and_then(|event| message_in(run, event, round));
    let peer = received.as_ref().map(|message| message.from);
    let message = received.unwrap_or_default();
    let round_matters = message.has_round_or_signers || fault.is_some();
    let mut changes = text::format_changes(&effects.changes, &message.short);
    let results = handler.replies.iter().map(|(_, result)| text::format_value(result));
    changes.extend(results.map(|result| format!("reply → {result}")));
    let decision = decision.map(|event| format_name(run, Value(run.trace().events().value[event])));
    changes.extend(decision.map(|value| format!("decision → {value}")));
    let ending = match effects.lines.len() {
        _ if ignores => "ignored",
        _ if changes.is_empty() => "",
        0 => "changes",
        1 => "line",
        _ => "lines",
    };
    let argument = handler.argument.filter(|_| code != "receive");
    StoryStep {
        code,
        event: trigger.map(|event| event as u32),
        tick: handler.tick,
        node: handler.node,
        peer,
        round: round.filter(|_| round_matters).unwrap_or(0),
        value: argument.as_ref().map_or_default(text::format_value),
        fault: fault.unwrap_or_default(),
        changes,
        lines: effects.lines.into_iter().collect(),
        ending,
        ..StoryStep::default()
    }
    .with_message(message)
}
