//! The English text for each code of the core. The page uses the same Fluent files.

use bivouac::scenario::params::Param;
use bivouac::{FaultReport, InputError, Limit, Notice, Violation, milliseconds};
use fluent_bundle::concurrent::FluentBundle;
use fluent_bundle::{FluentArgs, FluentAttribute, FluentResource, FluentValue};
use serde::Serialize;
use serde_json::{Value, json};
use std::sync::LazyLock;

static ENGLISH: LazyLock<FluentBundle<FluentResource>> = LazyLock::new(|| {
    let text = include_str!(concat!(env!("OUT_DIR"), "/en.ftl"));
    let resource = FluentResource::try_new(text.into()).expect("the sentences are Fluent");
    let mut bundle = FluentBundle::new_concurrent(vec!["en".parse().expect("a language tag")]);
    bundle.set_use_isolating(false);
    // As on the page, a line break in a sentence is a space.
    bundle.set_transform(Some(|text| text.replace('\n', " ").into()));
    bundle.add_resource(resource).expect("no id is defined twice");
    bundle
});

/// What is wrong, and what would be allowed.
pub(crate) fn error(error: &InputError) -> String {
    let text = sentence("errors", "reason", error);
    let allowed = json!(error.allowed);
    let Some(calls) = allowed["traceback"].as_array().filter(|calls| calls.len() > 1) else {
        return text;
    };
    let calls: Vec<_> = calls.iter().map(|call| filled("traceback", "call", call)).collect();
    format!("{text} {}", filled("traceback", "calls", &json!({ "calls": calls })))
}

/// The title of the property with this name.
pub(crate) fn property(name: &str) -> String {
    if attribute("property", name).is_some() {
        return filled("property", name, &Value::Null);
    }
    let own = name.strip_prefix("invariant_").or(name.strip_prefix("eventually_"));
    own.unwrap_or(name).replace('_', " ")
}

/// How a property is violated, or which error a run has.
pub(crate) fn violation(violation: &Violation) -> String {
    let Violation { nodes, values, .. } = violation;
    let ms = milliseconds(violation.tick);
    let given = json!({
        "reason": violation.reason,
        "ms": ms,
        "name": property(&violation.property),
        "nodes": nodes,
        "first": nodes.first(),
        "last": nodes.last(),
        "one": values.first(),
        "other": values.last(),
        "error": violation.error.as_ref().map(error).unwrap_or_default(),
    });
    let mut text = sentence("violation", "reason", &given).trim_end().to_owned();
    if let Some(end) = violation.end {
        let mut given = json!(end);
        given["ms"] = ms.into();
        text = format!("{text} {}", sentence("end", "code", &given));
    }
    visible(&text)
}

/// At which limit a run has ended.
pub(crate) fn limit(limit: Limit) -> String {
    sentence("limit", "code", &limit)
}

/// A text of a program without control characters, which a terminal would obey.
pub(crate) fn visible(text: &str) -> String {
    text.replace(|it: char| it.is_control() && !matches!(it, '\n' | '\t'), "\u{fffd}")
}

/// As [`visible`], with spaces in place of line breaks and tabs.
pub(crate) fn one_line(text: &str) -> String {
    visible(text).replace(['\n', '\t'], " ")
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

/// Why an entry of the schedule had no effect.
pub(crate) fn missed(entry: &FaultReport) -> String {
    sentence("missed", "missed", entry)
}

/// An error for programs: its stable code, its key, and sentences for people.
pub(crate) fn error_json(one: &InputError) -> Value {
    let InputError { code, key, got, allowed, .. } = one;
    let allowed = sentence("allowed", "type", allowed);
    json!({ "code": code, "key": key, "got": got, "allowed": allowed, "message": error(one) })
}

/// What a parameter means. An algorithm can have a sentence of its own for a key.
pub(crate) fn help(param: &Param) -> &'static str {
    let own = param.algorithms.first().and_then(|algorithm| {
        ENGLISH.get_message(&format!("{algorithm}-help"))?.get_attribute(param.key)
    });
    own.map_or_else(|| text("help", param.key), |own| format(own, &Value::Null).leak())
}

/// The text of a section for a code that has no parameters. It is never freed, so it is for
/// headings and descriptions, not for each run.
pub(crate) fn text(section: &str, code: &str) -> &'static str {
    filled(section, code, &Value::Null).leak()
}

/// The word for a unit; empty for none.
pub(crate) fn unit(code: &str) -> &'static str {
    if code.is_empty() { "" } else { text("units", code) }
}

/// The sentence of a section for a message whose code is in the field `tag`.
fn sentence(section: &str, tag: &str, message: &impl Serialize) -> String {
    let given = serde_json::to_value(message).expect("a message is plain data");
    let code = given[tag].as_str().expect("a message has a code");
    filled(section, code, &given)
}

/// The sentence of a section for a code. Its variables are the fields of `record`.
pub(crate) fn filled(section: &str, code: &str, record: &Value) -> String {
    format(attribute(section, code).expect("every code has a translation"), record)
}

fn format(translation: FluentAttribute<'static>, record: &Value) -> String {
    let fields = record.as_object().into_iter().flatten();
    // A sentence can choose its form by a number, but not by the text of one.
    let argument = |value: &Value| match value.as_u64().map(u32::try_from) {
        Some(Ok(number)) => Some(FluentValue::from(number)),
        _ => field_text(value).map(FluentValue::from),
    };
    let args: FluentArgs =
        fields.filter_map(|(name, value)| Some((name, argument(value)?))).collect();
    let mut errors = Vec::new();
    let text = ENGLISH.format_pattern(translation.value(), Some(&args), &mut errors);
    debug_assert!(errors.is_empty(), "{}: {errors:?}", translation.id());
    text.into_owned()
}

fn attribute(section: &str, code: &str) -> Option<FluentAttribute<'static>> {
    ENGLISH.get_message(&format!("core-{section}"))?.get_attribute(code)
}

/// `None` if no sentence can show the value.
fn field_text(value: &Value) -> Option<String> {
    match value {
        Value::Null => None,
        Value::String(text) => Some(text.clone()),
        Value::Array(items) => {
            Some(items.iter().filter_map(field_text).collect::<Vec<_>>().join(", "))
        }
        Value::Object(_) => {
            let code = value["type"].as_str()?;
            attribute("allowed", code).map(|_| filled("allowed", code, value))
        }
        // A whole number of milliseconds has no point.
        Value::Number(number) if number.is_f64() => number.as_f64().map(|it| it.to_string()),
        number => Some(number.to_string()),
    }
}
