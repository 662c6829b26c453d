//! The result of a check, and the story of its counterexample. Sentences are codes with parameters.

use super::{Case, Checker};
use bivouac_interpreter::Problem;
use bivouac_protocols::protocol::run::Run;
use bivouac_protocols::protocol::violation::{PropertyKind, Violation};
use bivouac_scenario::{Allowed, InputError};
use bivouac_sim::schedule::{Action, MessageFault, ScheduleEntry};
use bivouac_sim::trace::{EventKind, NONE, Record};
use bivouac_sim::{NO_PROPOSAL, NodeId, Tick, Value};
use serde::Serialize;
use serde_json::Value as Json;

/// The most characters of a message in a sentence.
const MESSAGE_MAX: usize = 160;

/// What a check has found.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub enum CheckResult {
    /// A run violates a property.
    Violated,
    /// None of the runs does. That is no proof.
    NotFound,
}

/// The model of a check, by the names of its keys.
#[derive(Clone, Debug, Serialize)]
#[allow(missing_docs, reason = "the fields are keys of a scenario")]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct ModelReport {
    pub n: u32,
    pub t: u32,
    pub trusted: Vec<NodeId>,
    pub faults: Option<&'static str>,
    pub timing: Option<&'static str>,
    pub channels: Option<&'static str>,
    pub signatures: Option<&'static str>,
    pub problem: Option<&'static str>,
    /// The properties of a built-in algorithm.
    pub properties: Vec<&'static str>,
    pub deadline: Option<Tick>,
    /// The most rounds, if the algorithm has them.
    pub rounds: Option<u64>,
    /// For how many ticks a run of a program goes on after termination.
    pub grace: Option<Tick>,
    /// Whether the algorithm uses chance, so that it might terminate after any deadline.
    pub uses_chance: bool,
}

/// The result of a check.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct CheckReport {
    /// Whether a property is violated.
    pub result: CheckResult,
    /// Which kind.
    pub property: Option<PropertyKind>,
    /// How many runs were tried.
    pub runs: u32,
    /// The fault model.
    pub model: ModelReport,
    /// The entries of the counterexample's schedule.
    pub faults: Vec<String>,
    /// The text of the counterexample.
    pub scenario: Option<String>,
    /// The violation, as a run of that text reports it.
    pub violation: Option<Violation>,
    /// The faults and the decisions that show it, by time.
    pub story: Vec<StoryStep>,
}

/// A sentence about a counterexample.
#[derive(Clone, Debug, Default, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct StoryStep {
    /// The code of the sentence.
    pub code: &'static str,
    /// Its row in the trace; `None` before the start.
    pub row: Option<u32>,
    /// Its tick.
    pub t: Tick,
    /// The node that acts or sends.
    pub node: NodeId,
    /// The receiver of its message, or the sender of the message after which it decides.
    pub peer: Option<NodeId>,
    /// That message, such as `accept(a, ballot=3)`.
    pub message: String,
    /// The decision, the inputs, the strategy or the last receivers.
    pub value: String,
    /// By how many ticks the message is late.
    pub ticks: Tick,
}

impl Checker {
    /// The result after so many runs. The counterexample is run again from its text.
    ///
    /// # Errors
    /// The program uses what the model forbids, or the counterexample is too long for a text.
    ///
    /// # Panics
    /// If the counterexample violates nothing.
    pub fn report(&self, runs: u32, found: Option<&Case>) -> Result<CheckReport, Vec<InputError>> {
        let nothing = CheckReport {
            result: CheckResult::NotFound,
            property: None,
            runs,
            model: self.model_report(),
            faults: Vec::new(),
            scenario: None,
            violation: None,
            story: Vec::new(),
        };
        let Some(case) = found else { return Ok(nothing) };
        let run = Run::of(self.scenario(case)?, Record::Everything).map_err(|error| vec![error])?;
        let run = run.finish();
        let violation = run.report().violation.expect("a counterexample replays from its text");
        if let Some(fault) = &violation.fault
            && let Allowed::Fault { problem: Problem::NeedsModel { .. }, .. } = fault.error.allowed
        {
            return Err(vec![fault.error.clone()]);
        }
        Ok(CheckReport {
            result: CheckResult::Violated,
            property: Some(violation.property),
            faults: self.entries(case),
            scenario: Some(run.scenario().text()),
            story: story(&run, case, &violation),
            violation: Some(violation),
            ..nothing
        })
    }

    fn model_report(&self) -> ModelReport {
        let (base, model, is_program) = (&self.base, self.model(), self.is_program());
        let own = base.protocol.properties(base).iter().filter(|_| !is_program);
        ModelReport {
            n: base.n,
            t: model.t,
            trusted: model.trusted.clone(),
            faults: base.settings.word("faults"),
            timing: base.settings.word("timing"),
            channels: base.settings.word("channels"),
            signatures: base.settings.word("signatures"),
            problem: base.settings.word("problem"),
            properties: own.map(|(verdict, _, name)| name.unwrap_or(verdict)).collect(),
            deadline: is_program.then_some(model.deadline),
            rounds: base.settings.int("rounds").filter(|_| !is_program || self.scale.has_rounds),
            grace: is_program.then(|| model.grace()),
            uses_chance: self.scale.uses_chance,
        }
    }
}

fn story(run: &Run, case: &Case, violation: &Violation) -> Vec<StoryStep> {
    let scenario = run.scenario();
    let order = scenario.protocol.command(scenario).map(|command| command.order);
    let has_sender = scenario
        .settings
        .word("problem")
        .is_some_and(|it| it == "generals" || it.ends_with("broadcast"));
    let step = |code, node, value| StoryStep { code, node, value, ..StoryStep::default() };
    let mut steps = Vec::new();
    if let Some(input) = order.or_else(|| has_sender.then(|| case.inputs[0])) {
        steps.push(step("input", 0, name(run, input)));
    } else if !case.inputs.is_empty() {
        steps.push(step("inputs", 0, joined(case.inputs.iter().map(|&it| name(run, it)))));
    }
    let code = if case.strategy == "honest" { "byzantine" } else { "strategy" };
    steps.extend(case.byzantine.iter().map(|&node| step(code, node, case.strategy.into())));
    let applied = run.faults().outcomes().filter_map(|(entry, it)| Some((entry, it.ok()?.0)));
    steps.extend(applied.filter_map(|(entry, row)| of_fault(run, entry, row)));
    let decisions = run.trace().rows_of(&[EventKind::DECIDE]).map(|(_, row)| of_decision(run, row));
    // If nodes block, it matters whether others have decided.
    let blocks = violation.property == PropertyKind::Termination;
    let matters = |node| violation.nodes.contains(&node) || (blocks && scenario.is_honest(node));
    steps.extend(decisions.filter(|step| matters(step.node) && step.t <= violation.t).take(2));
    steps.sort_by_key(|step| step.row);
    steps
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
