//! Formats messages and variable changes for the explanation of a counterexample. They are written
//! in Python syntax, and so are the same in every language. An ellipsis marks what is left out.

use super::StoryStep;
use bivouac_interpreter::{Arguments, Change, Data, shortened, shortened_at_differences};
use bivouac_programs::{COMMAND_CLASS, ProgramConfig};
use bivouac_protocol::run::Run;
use bivouac_sim::trace::NONE;
use bivouac_sim::{NO_PROPOSAL, NodeId, Round, Value};
use serde_json::Value as Json;
use std::collections::{BTreeMap, BTreeSet};

/// The maximum length of a message's text, in characters. A certificate of three signed messages
/// fits.
const MESSAGE_MAX: usize = 210;
/// The maximum length of a value's text and of a variable's path, in characters.
const VALUE_MAX: usize = 50;
/// The maximum combined length of one step's message and changes, in characters.
const STEP_MAX: usize = 270;
/// The deepest nesting of collections in a text that is shortened.
const DEPTH_MAX: usize = 5;
/// The maximum number of items of a list, set or dictionary that a shortened text shows.
const ITEMS_MAX: usize = 3;
const ELLIPSIS: &str = "…";

/// A message as the explanation of a counterexample shows it, such as
/// `message(b, round=1, signers=[0])`.
#[derive(Debug, Default)]
pub(super) struct MessageText {
    pub(super) from: NodeId,
    pub(super) to: NodeId,
    /// The text, shortened to [`MESSAGE_MAX`] characters.
    pub(super) short: String,
    /// The text with nothing left out.
    pub(super) whole: String,
    /// Whether the text shows the message's signers or round. If so, the round in which it arrives
    /// matters too.
    pub(super) has_round_or_signers: bool,
}

/// Formats the message of `event`, if the event has one. `arrival` is the round in which the
/// message arrives, if the step mentions it. The round that the message claims is then only shown
/// if it differs.
pub(super) fn message_in(run: &Run, event: usize, arrival: Option<Round>) -> Option<MessageText> {
    let trace = run.trace();
    let index = *trace.events().message.get(event).filter(|&&it| it != NONE)? as usize;
    let messages = trace.messages();
    let kind = trace.descriptions().kind(index);
    let fields: Json =
        serde_json::from_str(trace.descriptions().fields.at(index)).unwrap_or_default();
    let fields = fields.as_object().into_iter().flatten();
    let fields = fields.filter(|(name, _)| *name != "kind" || kind.is_empty());
    let value = Some(Value(messages.value[index])).filter(|&value| value < NO_PROPOSAL);
    let mut arguments = Arguments {
        values: Vec::from_iter(value.map(|value| Data::Name(format_name(run, value)))),
        named: fields.map(|(name, json)| (name.clone(), data_from_json(json))).collect(),
    };
    let own_fields = arguments.named.len();
    let round = messages.round[index];
    // If the message has its own field `round`, the receiver cannot see the engine's round, so do
    // not show that.
    let is_hidden = arguments.named.iter().any(|(name, _)| name == "round");
    if uses_rounds(run) && arrival != Some(round) && !is_hidden {
        arguments.named.push(("round".into(), u32::from(round).into()));
    }
    let (signed, signers) = trace.signatures();
    let signers = signed.iter().zip(signers).filter(|&(&message, _)| message as usize == index);
    let signers: Vec<Data> = signers.map(|(_, &signer)| signer.into()).collect();
    if !signers.is_empty() {
        arguments.named.push(("signers".into(), Data::List(signers)));
    }
    let has_round_or_signers = arguments.named.len() > own_fields;
    let kind = if kind.is_empty() { "message" } else { kind };
    let call = Data::Instance(kind.into(), arguments.into());
    Some(MessageText {
        from: messages.from[index],
        to: messages.to[index],
        short: format_to_fit(&call, MESSAGE_MAX),
        whole: format_as_python(&call, None),
        has_round_or_signers,
    })
}

/// Whether the run has a program whose behaviour can depend on the round of a message.
fn uses_rounds(run: &Run) -> bool {
    run.scenario().config.get::<ProgramConfig>().is_some_and(|program| {
        program.has_rounds() || (run.trace().tally().rounds > 1 && program.mentions_round())
    })
}

/// Where different long messages have been shortened to the same text, shortens them again so that
/// the places where they differ are visible.
pub(super) fn distinguish_messages(steps: &mut [Vec<StoryStep>]) {
    let mut alike = BTreeMap::<String, BTreeSet<String>>::new();
    for step in steps.iter().flatten() {
        alike.entry(step.message.clone()).or_default().insert(step.whole_message.clone());
    }
    for step in steps.iter_mut().flatten() {
        let others = &alike[&step.message];
        if others.len() > 1 {
            step.message = shortened_at_differences(&step.whole_message, others, MESSAGE_MAX);
        }
    }
}

/// Converts a JSON field of the trace back into [`Data`], undoing its serialization.
fn data_from_json(json: &Json) -> Data {
    let items = |list: &Json| list.as_array().into_iter().flatten().map(data_from_json).collect();
    let (tag, inner) = match json {
        Json::Null => return Data::None,
        Json::Bool(truth) => return Data::Bool(*truth),
        Json::String(text) => return Data::Text(text.clone()),
        Json::Array(_) => return Data::List(items(json)),
        Json::Object(object) if let Some(only) = object.iter().next() => only,
        _ => return Data::Name(json.to_string()),
    };
    let pairs = inner.as_array().into_iter().flatten();
    let pairs = pairs.map(|pair| (data_from_json(&pair[0]), data_from_json(&pair[1])));
    match (tag.as_str(), inner.as_str()) {
        ("tuple", _) => Data::Tuple(items(inner)),
        ("set", _) => Data::Set(items(inner)),
        ("dict", _) => Data::Dict(pairs.collect()),
        ("record", _) => {
            Data::Record("message", pairs.map(|(name, data)| (name.to_text(), data)).collect())
        }
        (_, Some(repr)) => {
            let parsed = Arguments::parse(repr).and_then(|mut all| all.values.pop());
            parsed.unwrap_or_else(|| Data::Name(repr.into()))
        }
        _ => Data::Name(json.to_string()),
    }
}

/// Formats the variable changes of a step that receives `message`, such as `term 3 → 4`. If they do
/// not all fit, changes that decrease or shrink a variable take priority.
pub(super) fn format_changes(all: &[Change], message: &str) -> Vec<String> {
    // A change to `me.disk` usually just saves a change to another variable, so leave out such
    // duplicates.
    let is_on_disk = |change: &Change| change.path.split(['.', '[']).next() == Some("disk");
    let others: Vec<_> = all.iter().filter(|it| !is_on_disk(it)).map(difference).collect();
    let is_repeated = |change: &Change| {
        let is_whole_disk = change.path == "disk" && !others.is_empty();
        is_whole_disk || (is_on_disk(change) && others.contains(&difference(change)))
    };
    let mut wanted: Vec<_> = all.iter().enumerate().filter(|(_, it)| !is_repeated(it)).collect();
    wanted.sort_by_key(|(_, change)| !change.is_loss());
    let mut texts = BTreeMap::new();
    let mut length = message.chars().count();
    for (index, change) in wanted {
        let path = shortened_at_differences(&change.path, all.iter().map(|it| &it.path), VALUE_MAX);
        let text = format!("{path} {}", difference(change));
        length += text.chars().count();
        if length > STEP_MAX && !texts.is_empty() {
            texts.insert(all.len(), ELLIPSIS.into());
            break;
        }
        texts.insert(index, text);
    }
    texts.into_values().collect()
}

/// Formats the change of a variable without the variable's name, such as `3 → 4` or `+= [5]`.
fn difference(Change { old, new, .. }: &Change) -> String {
    match (old, new) {
        (None, _) => format!("→ {}", format_value(new)),
        (Some(Data::List(old)), Data::List(new)) if new.starts_with(old) => {
            format!("+= {}", format_value(&Data::List(new[old.len()..].into())))
        }
        (Some(old), _) if fits(old) && fits(new) => {
            format!("{} → {}", format_value(old), format_value(new))
        }
        (Some(old), _) => {
            let both = [elide_common_items(old, new), elide_common_items(new, old)]
                .map(|data| format_as_python(&data, None));
            both.each_ref().map(|text| shortened_at_differences(text, &both, VALUE_MAX)).join(" → ")
        }
    }
}

/// Returns `data` with an ellipsis in place of the items that it has in common with `other`, so
/// that only the differences remain.
fn elide_common_items(data: &Data, other: &Data) -> Data {
    let ellipsis = || Data::Name(ELLIPSIS.into());
    let own = |items: &[Data], is_common: &dyn Fn(usize) -> bool| {
        let item = |index| if is_common(index) { ellipsis() } else { items[index].clone() };
        let mut items: Vec<_> = (0..items.len()).map(item).collect();
        items.dedup_by(|one, two| *one == ellipsis() && one == two);
        items
    };
    match (data, other) {
        (Data::List(items), Data::List(others)) => {
            Data::List(own(items, &|index| others.get(index) == items.get(index)))
        }
        (Data::Tuple(items), Data::Tuple(others)) => {
            Data::Tuple(own(items, &|index| others.get(index) == items.get(index)))
        }
        (Data::Set(items), Data::Set(others)) => {
            Data::Set(own(items, &|index| others.contains(&items[index])))
        }
        (Data::Dict(pairs), Data::Dict(others)) if !pairs.is_empty() => {
            let entries: Vec<_> =
                pairs.iter().map(|pair| Data::Name(format_entry(pair, None))).collect();
            Data::Set(own(&entries, &|index| others.contains(&pairs[index])))
        }
        _ => data.clone(),
    }
}

/// Formats the value of a variable, argument or result, shortened to `VALUE_MAX` characters.
pub(super) fn format_value(data: &Data) -> String {
    format_to_fit(data, VALUE_MAX)
}

fn fits(data: &Data) -> bool {
    format_as_python(data, None).chars().count() <= VALUE_MAX
}

/// The most detailed text of `data` that has at most `max` characters.
fn format_to_fit(data: &Data, max: usize) -> String {
    let depths = [None].into_iter().chain((2..=DEPTH_MAX).rev().map(Some));
    let fitting =
        depths.map(|depth| format_as_python(data, depth)).find(|it| it.chars().count() <= max);
    fitting.unwrap_or_else(|| shortened(format_as_python(data, Some(1)), max))
}

/// Formats `data` in Python syntax. If `depth` is set, only that many levels of nested collections
/// are written, and long collections show only their first and last item.
fn format_as_python(data: &Data, depth: Option<usize>) -> String {
    let inner = depth.map(|depth| depth.saturating_sub(1));
    let item = |data: &Data| format_as_python(data, inner);
    let field = |(name, data): &(String, Data)| format!("{name}={}", item(data));
    let ends = |mut items: Vec<String>| {
        if depth.is_some() && items.len() > ITEMS_MAX {
            items.splice(1..items.len() - 1, [ELLIPSIS.into()]);
        }
        items
    };
    let (open, items, close): (String, Vec<String>, _) = match data {
        Data::List(items) => ("[".into(), ends(items.iter().map(item).collect()), "]"),
        Data::Set(items) if !items.is_empty() => {
            ("{".into(), ends(items.iter().map(item).collect()), "}")
        }
        Data::Dict(pairs) => {
            ("{".into(), ends(pairs.iter().map(|pair| format_entry(pair, inner)).collect()), "}")
        }
        Data::Tuple(items) => {
            let close = if items.len() == 1 { ",)" } else { ")" };
            ("(".into(), items.iter().map(item).collect(), close)
        }
        // Write a client command without its field names. An explanation mentions so many commands
        // that the names would crowd out everything else.
        Data::Instance(class, state) if class == COMMAND_CLASS => {
            ("(".into(), state.named.iter().map(|(_, data)| item(data)).collect(), ")")
        }
        Data::Instance(class, state)
            if class == "defaultdict"
                && let [entries] = &state.values[..] =>
        {
            return format_as_python(entries, depth);
        }
        Data::Instance(class, state) if class != "int" => {
            let items = state.values.iter().map(item).chain(state.named.iter().map(field));
            (format!("{class}("), items.collect(), ")")
        }
        Data::Record(_, fields) => ("<".into(), of_message(fields, inner), ">"),
        _ => return data.to_string(),
    };
    let is_too_deep = depth == Some(0) && items.iter().any(|it| it.ends_with([')', ']', '}', '>']));
    format!("{open}{}{close}", if is_too_deep { ELLIPSIS.into() } else { items.join(", ") })
}

fn format_entry((key, data): &(Data, Data), depth: Option<usize>) -> String {
    format!("{}: {}", format_as_python(key, depth), format_as_python(data, depth))
}

/// Formats the fields of a message that is nested in a value, leaving out those that rarely matter.
/// The message's own value is written without a name.
fn of_message(fields: &[(String, Data)], depth: Option<usize>) -> Vec<String> {
    let is_empty = |data: &Data| *data == Data::List(Vec::new());
    let is_signed = fields.iter().any(|(name, data)| name == "signers" && !is_empty(data));
    let text = |(name, data): &(String, Data)| match name.as_str() {
        "round" | "phase" => None,
        "sender" if is_signed => None,
        "signers" if !is_signed => None,
        "value" if *data == Data::None => None,
        "value" => Some(format_as_python(data, depth)),
        _ => Some(format!("{name}={}", format_as_python(data, depth))),
    };
    fields.iter().filter_map(text).collect()
}

pub(super) fn format_name(run: &Run, value: Value) -> String {
    run.scenario().value_name(&run.value_names(), value).into()
}

pub(super) fn join_items(parts: impl Iterator<Item = impl ToString>) -> String {
    parts.map(|part| part.to_string()).collect::<Vec<_>>().join(", ")
}
