//! The story of a counterexample: its faults, and the messages that led to the violation. Sentences
//! are codes with parameters.

use super::Case;
use bivouac_protocols::om;
use bivouac_protocols::protocol::report::as_milliseconds;
use bivouac_protocols::protocol::run::Run;
use bivouac_protocols::protocol::violation::{Reason, Violation};
use bivouac_sim::schedule::{Action, MessageFault, ScheduleEntry};
use bivouac_sim::trace::{EventKind, NONE};
use bivouac_sim::{NO_PROPOSAL, NodeId, Tick, Value};
use serde::Serialize;
use serde_json::Value as Json;
use std::collections::BTreeSet;

/// The most characters of a message in a sentence.
const MESSAGE_MAX: usize = 160;
/// The most messages in the chain that leads to an event. Paxos takes four to decide.
const CHAIN_MAX: usize = 4;

/// A sentence about a counterexample.
#[derive(Clone, Debug, Default, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct StoryStep {
    /// The code of the sentence.
    pub code: &'static str,
    /// Its row in the trace; `None` before the start.
    pub row: Option<u32>,
    /// Its time.
    #[serde(rename = "ms", serialize_with = "as_milliseconds")]
    #[cfg_attr(feature = "types", ts(type = "number"))]
    pub t: Tick,
    /// The node that acts or sends.
    pub node: NodeId,
    /// The receiver of its message, or the sender of the message that it receives.
    pub peer: Option<NodeId>,
    /// That message, such as `accept(a, ballot=3)`.
    pub message: String,
    /// The decision, the command, the inputs, the strategy or the last receivers.
    pub value: String,
    /// By how much the message is late.
    #[serde(rename = "late_ms", serialize_with = "as_milliseconds")]
    #[cfg_attr(feature = "types", ts(type = "number"))]
    pub ticks: Tick,
}

pub(super) fn story(run: &Run, case: &Case, violation: &Violation) -> Vec<StoryStep> {
    let scenario = run.scenario();
    let order = om::config(scenario).map(|om| om.order);
    let problem = scenario.settings.word("problem");
    let has_sender = problem.is_some_and(|it| it == "generals" || it.ends_with("broadcast"));
    let step = |code, node, value| StoryStep { code, node, value, ..StoryStep::default() };
    let mut steps = Vec::new();
    if let Some(input) = order.or_else(|| has_sender.then(|| case.inputs[0])) {
        steps.push(step("input", 0, name(run, input)));
    } else if !case.inputs.is_empty() && problem != Some("log") {
        steps.push(step("inputs", 0, joined(case.inputs.iter().map(|&it| name(run, it)))));
    }
    let code = if case.strategy == "honest" { "byzantine" } else { "strategy" };
    steps.extend(case.byzantine.iter().map(|&node| step(code, node, case.strategy.into())));
    if case.byzantine.is_empty() && case.schedule.is_empty() {
        steps.push(step("no_faults", 0, String::new()));
    }
    let applied = run.faults().outcomes().filter_map(|(entry, it)| Some((entry, it.ok()?.0)));
    steps.extend(applied.filter_map(|(entry, row)| of_fault(run, entry, row)));
    steps.extend(evidence(run, violation));
    steps.sort_by_key(|step| step.row);
    steps
}

/// The decisions that show a violation, or else the handler in which it happens. Before each of
/// them comes the chain of messages that caused it.
fn evidence(run: &Run, violation: &Violation) -> Vec<StoryStep> {
    let (trace, rows) = (run.trace(), run.trace().rows());
    let decisions = trace.rows_of(&[EventKind::DECIDE]).map(|(_, row)| row);
    let mut decisions = decisions.filter(|&row| rows.time.at(row) <= violation.t);
    if violation.is_liveness() {
        // If nodes block, it matters whether another one has decided.
        let first = decisions.find(|&row| run.scenario().is_honest(rows.node[row]));
        return Vec::from_iter(first.map(|row| of_decision(run, row)));
    }
    let shows_it = |row: &usize| violation.nodes.contains(&rows.node[*row]);
    let by_decisions = !matches!(
        violation.reason,
        Reason::Unrequested | Reason::LogsDiffer | Reason::Removed | Reason::Error
    );
    let decisions: Vec<usize> =
        decisions.filter(|it| by_decisions && shows_it(it)).take(2).collect();
    // The counterexample of a program ends at the tick that violates the property.
    let last = trace.rows_of(&[EventKind::ARRIVE, EventKind::REQUEST]).map(|(_, row)| row).last();
    let last = last.filter(|row| {
        let is_its_node = violation.nodes.last().is_none_or(|&node| node == rows.node[*row]);
        run.scenario().has_program() && is_its_node && rows.time.at(*row) == violation.t
    });
    let causes: Vec<u32> = decisions.iter().map(|&row| rows.cause[row]).collect();
    let ends = causes.iter().copied().chain(last.map(|row| row as u32));
    let chains: BTreeSet<u32> = ends.flat_map(|row| chain(run, row).take(CHAIN_MAX)).collect();
    // The sentence of a decision names the message that caused it.
    let is_told = |row: &u32| causes.contains(row) && message_in(run, *row).is_some();
    let chains = chains.into_iter().filter(|row| !is_told(row)).map(|row| of_cause(run, row));
    chains.chain(decisions.into_iter().map(|row| of_decision(run, row))).collect()
}

/// The arrivals and the request among a row and its causes, the latest first.
fn chain(run: &Run, row: u32) -> impl Iterator<Item = u32> {
    let rows = run.trace().rows();
    let causes = std::iter::successors(Some(row), |&row| rows.cause.get(row as usize).copied());
    let kinds = [EventKind::ARRIVE.0, EventKind::REQUEST.0];
    causes.filter(move |&row| rows.kind.get(row as usize).is_some_and(|it| kinds.contains(it)))
}

/// An arrival or a request.
fn of_cause(run: &Run, row: u32) -> StoryStep {
    if let Some((from, _, message)) = message_in(run, row) {
        return StoryStep { peer: Some(from), message, ..of_row(run, "receive", row as usize) };
    }
    let command = run.faults().outcomes().find_map(|(entry, outcome)| match entry {
        ScheduleEntry::At(_, Action::Request(_, command)) if outcome.ok()?.0 == row => {
            Some(command)
        }
        _ => None,
    });
    StoryStep {
        value: command.cloned().unwrap_or_default(),
        ..of_row(run, "request", row as usize)
    }
}

fn of_row(run: &Run, code: &'static str, row: usize) -> StoryStep {
    let rows = run.trace().rows();
    let (t, node) = (rows.time.at(row), rows.node[row]);
    StoryStep { code, row: Some(row as u32), t, node, ..StoryStep::default() }
}

fn of_fault(run: &Run, entry: &ScheduleEntry, row: u32) -> Option<StoryStep> {
    let step = |code| of_row(run, code, row as usize);
    let on_message = |code, ticks| {
        let (node, to, message) = message_in(run, row)?;
        Some(StoryStep { node, peer: Some(to), message, ticks, ..step(code) })
    };
    match entry {
        ScheduleEntry::At(_, Action::Crash(_)) => Some(step("crash")),
        ScheduleEntry::At(_, Action::Restart(_)) => Some(step("restart")),
        ScheduleEntry::At(_, Action::Inject(..)) => on_message("inject", 0),
        ScheduleEntry::At(_, Action::Timeout(_, name)) => {
            Some(StoryStep { value: name.clone(), ..step("fire") })
        }
        ScheduleEntry::At(..) => None,
        ScheduleEntry::On(id, fault) => match fault {
            MessageFault::Crash(reached) => Some(StoryStep {
                peer: Some(id.to),
                value: joined(reached.iter().map(ToString::to_string)),
                ..step(if reached.is_empty() { "crash_before" } else { "crash_within" })
            }),
            MessageFault::Alter(..) => on_message("alter", 0),
            MessageFault::Duplicate(ticks) => on_message("duplicate", *ticks),
            MessageFault::Delay(ticks) => on_message("delay", *ticks),
            MessageFault::Drop if run.scenario().is_honest(id.from) => on_message("drop", 0),
            MessageFault::Drop => on_message("withhold", 0),
        },
    }
}

fn of_decision(run: &Run, row: usize) -> StoryStep {
    let rows = run.trace().rows();
    let step = StoryStep { value: name(run, Value(rows.value[row])), ..of_row(run, "decide", row) };
    match message_in(run, rows.cause[row]) {
        Some((from, _, message)) => {
            StoryStep { code: "decide_on", peer: Some(from), message, ..step }
        }
        None => step,
    }
}

/// The sender, the receiver and the text of the message in a row.
fn message_in(run: &Run, row: u32) -> Option<(NodeId, NodeId, String)> {
    let trace = run.trace();
    let index = *trace.rows().message.get(row as usize).filter(|&&it| it != NONE)? as usize;
    let (messages, kind) = (trace.messages(), trace.descriptions().kind(index));
    let fields: Json =
        serde_json::from_str(trace.descriptions().fields.at(index)).unwrap_or_default();
    let fields = fields.as_object().into_iter().flatten();
    let fields = fields.filter(|(name, _)| *name != "kind" || kind.is_empty());
    let value = Some(Value(messages.value[index])).filter(|&value| value < NO_PROPOSAL);
    let parts = fields.map(|(name, value)| format!("{name}={}", literal(value)));
    let mut parts = joined(value.map(|value| name(run, value)).into_iter().chain(parts));
    if let Some((end, _)) = parts.char_indices().nth(MESSAGE_MAX) {
        parts.replace_range(end.., "…");
    }
    let kind = if kind.is_empty() { "message" } else { kind };
    Some((messages.from[index], messages.to[index], format!("{kind}({parts})")))
}

/// A field of a trace, about as Python writes it.
fn literal(json: &Json) -> String {
    let Some((tag, inner)) = json.as_object().and_then(|object| object.iter().next()) else {
        return match json {
            Json::Null => "None".into(),
            Json::Bool(truth) => if *truth { "True" } else { "False" }.into(),
            Json::String(text) => format!("'{text}'"),
            Json::Array(items) => format!("[{}]", joined(items.iter().map(literal))),
            other => other.to_string(),
        };
    };
    let items = inner.as_array().into_iter().flatten();
    let pair = |pair: &Json| format!("{}: {}", literal(&pair[0]), literal(&pair[1]));
    let is_shown = |pair: &&Json| pair[0] != "round" && pair[0] != "phase";
    match tag.as_str() {
        "tuple" => format!("({})", joined(items.map(literal))),
        "set" => format!("{{{}}}", joined(items.map(literal))),
        "dict" => format!("{{{}}}", joined(items.map(pair))),
        "record" => format!("<{}>", joined(items.filter(is_shown).map(pair)).replace('\'', "")),
        _ => inner.as_str().map_or_else(|| json.to_string(), Into::into),
    }
}

fn name(run: &Run, value: Value) -> String {
    run.scenario().value_name(&run.value_names(), value).into()
}

fn joined(parts: impl Iterator<Item = String>) -> String {
    parts.collect::<Vec<_>>().join(", ")
}
