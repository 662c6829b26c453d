//! A message as a story writes it. That is Python, and needs no translation.

use bivouac_interpreter::shortened;
use bivouac_protocol::run::Run;
use bivouac_sim::trace::NONE;
use bivouac_sim::{NO_PROPOSAL, NodeId, Value};
use serde_json::{Value as Json, json};

/// The most characters of a message.
const MESSAGE_MAX: usize = 240;

/// The sender, the receiver and the text of the message of an event.
pub(super) fn message_in(run: &Run, event: usize) -> Option<(NodeId, NodeId, String)> {
    let trace = run.trace();
    let index = *trace.events().message.get(event).filter(|&&it| it != NONE)? as usize;
    let (messages, kind) = (trace.messages(), trace.descriptions().kind(index));
    let fields: Json =
        serde_json::from_str(trace.descriptions().fields.at(index)).unwrap_or_default();
    let fields = fields.as_object().into_iter().flatten();
    let fields = fields.filter(|(name, _)| *name != "kind" || kind.is_empty());
    let value = Some(Value(messages.value[index])).filter(|&value| value < NO_PROPOSAL);
    let parts = fields.map(|(name, value)| format!("{name}={}", literal(value)));
    let parts = joined(value.map(|value| name(run, value)).into_iter().chain(parts));
    let parts = shortened(parts, MESSAGE_MAX);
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
    let is_shown = |pair: &&Json| pair[0] != "round" && pair[0] != "phase" && pair[1] != json!([]);
    match tag.as_str() {
        "tuple" if let Some([only]) = inner.as_array().map(Vec::as_slice) => {
            format!("({},)", literal(only))
        }
        "tuple" => format!("({})", joined(items.map(literal))),
        "set" => format!("{{{}}}", joined(items.map(literal))),
        "dict" => format!("{{{}}}", joined(items.map(pair))),
        "record" => format!("<{}>", joined(items.filter(is_shown).map(pair)).replace('\'', "")),
        _ => inner.as_str().map_or_else(|| json.to_string(), Into::into),
    }
}

pub(super) fn name(run: &Run, value: Value) -> String {
    run.scenario().value_name(&run.value_names(), value).into()
}

pub(super) fn joined(parts: impl Iterator<Item = impl ToString>) -> String {
    parts.map(|part| part.to_string()).collect::<Vec<_>>().join(", ")
}
