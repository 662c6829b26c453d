//! The English sentence for each code of the core. The page uses the same file.

use bivouac::scenario::params::Param;
use bivouac::{InputError, InterventionReport, Notice, RunFault};
use serde::Serialize;
use serde_json::{Value, json};
use std::sync::LazyLock;

static ENGLISH: LazyLock<Value> = LazyLock::new(|| {
    let text = include_str!("../../../www/i18n/en/core.json");
    serde_json::from_str(text).expect("the sentences are JSON")
});

/// What is wrong, and what would be allowed.
pub(crate) fn error(error: &InputError) -> String {
    sentence("errors", "reason", error)
}

/// Where and when a program failed, and why.
pub(crate) fn fault(fault: &RunFault) -> String {
    format!("node {}, tick {}: {}", fault.node, fault.t, visible(&error(&fault.error)))
}

/// A text of a program without control characters, which a terminal would obey.
pub(crate) fn visible(text: &str) -> String {
    text.replace(|it: char| it.is_control() && !matches!(it, '\n' | '\t'), "\u{fffd}")
}

/// A notice for programs: its code, its parameters, and its sentence.
pub(crate) fn notice_json(one: &Notice) -> Value {
    let mut json = json!(one);
    json["message"] = notice(one).into();
    json
}

/// The sentence of a notice.
pub(crate) fn notice(notice: &Notice) -> String {
    sentence("notices", "code", notice)
}

/// Why an intervention had no effect.
pub(crate) fn missed(intervention: &InterventionReport) -> String {
    sentence("missed", "missed", intervention)
}

/// An error for programs: its stable code, its key, and sentences for people.
pub(crate) fn error_json(one: &InputError) -> Value {
    let InputError { code, key, got, allowed, .. } = one;
    let allowed = sentence("allowed", "type", allowed);
    json!({ "code": code, "key": key, "got": got, "allowed": allowed, "message": error(one) })
}

/// What a parameter means. An algorithm can have a sentence of its own for a key.
pub(crate) fn help(param: &Param) -> &'static str {
    let own = param.algorithms.first().map(|algorithm| format!("{algorithm}.{}", param.key));
    let own = own.and_then(|key| ENGLISH["help"][key].as_str());
    own.unwrap_or_else(|| text("help", param.key))
}

/// The text of a section for a code that has no parameters.
pub(crate) fn text(section: &str, code: &str) -> &'static str {
    ENGLISH[section][code].as_str().expect("every code has a text")
}

/// The word for a unit; empty for none.
pub(crate) fn unit(code: &str) -> &'static str {
    if code.is_empty() { "" } else { text("units", code) }
}

/// The sentence of a section for a message whose code is in the field `tag`.
fn sentence(section: &str, tag: &str, message: &impl Serialize) -> String {
    let given = serde_json::to_value(message).expect("a message is plain data");
    let code = given[tag].as_str().expect("a message has a code");
    filled(text(section, code), &given)
}

/// A sentence with values in place of its `{parameters}`.
pub(crate) fn filled(sentence: &str, given: &Value) -> String {
    let mut pieces = sentence.split('{');
    let mut text = pieces.next().unwrap_or_default().to_owned();
    for piece in pieces {
        let (name, rest) = piece.split_once('}').expect("each { has its }");
        text += &words(&given[name]);
        text += rest;
    }
    text
}

fn words(value: &Value) -> String {
    match value {
        Value::String(text) => text.clone(),
        Value::Array(items) => items.iter().map(words).collect::<Vec<_>>().join(", "),
        Value::Object(_) => sentence("allowed", "type", value),
        number => number.to_string(),
    }
}
