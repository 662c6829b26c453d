//! Turns the core's codes for errors, notices and violations into English text. The page uses the
//! same Fluent files.

use bivouac::edge_list::EdgeListError;
use bivouac::scenario::params::Param;
use bivouac::{FaultReport, InputError, Limit, Notice, Violation, to_milliseconds};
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
    // As on the page, treat a line break in a UI text as a space.
    bundle.set_transform(Some(|text| text.replace('\n', " ").into()));
    bundle.add_resource(resource).expect("no id is defined twice");
    bundle
});

/// The English message for an input error: what is wrong and what would be allowed, with any Python
/// traceback.
pub(crate) fn error_message(error: &InputError) -> String {
    let text = translate_tagged("errors", "reason", error);
    let allowed = json!(error.allowed);
    let Some(calls) = allowed["traceback"].as_array().filter(|calls| calls.len() > 1) else {
        return text;
    };
    let calls: Vec<_> = calls.iter().map(|call| translate("traceback", "call", call)).collect();
    format!("{text} {}", translate("traceback", "calls", &json!({ "calls": calls })))
}

/// The English message that says why an edge list is rejected.
pub(crate) fn edge_list_error(error: &EdgeListError) -> String {
    translate_tagged("edge-list", "code", error)
}

/// The title of the property with this name.
pub(crate) fn property_title(name: &str) -> String {
    if find_attribute("property", name).is_some() {
        return translate("property", name, &Value::Null);
    }
    let specific = name.strip_prefix("invariant_").or(name.strip_prefix("eventually_"));
    specific.unwrap_or(name).replace('_', " ")
}

/// The English message that says how a property was violated, or which error a run had.
pub(crate) fn violation_message(violation: &Violation) -> String {
    let Violation { nodes, values, .. } = violation;
    let ms = to_milliseconds(violation.tick);
    let placeholders = json!({
        "reason": violation.reason,
        "ms": ms,
        "name": property_title(&violation.property),
        "nodes": nodes,
        "first": nodes.first(),
        "about": nodes.get(1),
        "last": nodes.last(),
        "one": values.first(),
        "other": values.last(),
        "item": violation.item,
        "error": violation.error.as_ref().map_or_default(error_message),
    });
    let mut text = translate_tagged("violation", "reason", &placeholders).trim_end().to_owned();
    if let Some(end) = violation.end {
        let mut placeholders = json!(end);
        placeholders["ms"] = ms.into();
        text = format!("{text} {}", translate_tagged("end", "code", &placeholders));
    }
    strip_control_characters(&text)
}

/// The English message that says which limit ended a run.
pub(crate) fn limit_message(limit: Limit) -> String {
    translate_tagged("limit", "code", &limit)
}

/// Replaces control characters in a program's text, other than line breaks and tabs, so that it
/// cannot send escape sequences to the terminal.
pub(crate) fn strip_control_characters(text: &str) -> String {
    text.replace(|it: char| it.is_control() && !matches!(it, '\n' | '\t'), "\u{fffd}")
}

/// Like [`strip_control_characters`], but with spaces in place of line breaks and tabs.
pub(crate) fn one_line(text: &str) -> String {
    strip_control_characters(text).replace(['\n', '\t'], " ")
}

/// A notice as JSON for scripts: its code, its parameters, and the English message.
pub(crate) fn notice_json(item: &Notice) -> Value {
    let mut json = json!(item);
    json["message"] = notice_message(item).into();
    json
}

/// The English message for a notice.
pub(crate) fn notice_message(notice: &Notice) -> String {
    translate_tagged("notices", "code", notice)
}

/// The English message that says why a schedule entry had no effect.
pub(crate) fn not_applied_message(entry: &FaultReport) -> String {
    translate_tagged("missed", "missed", entry)
}

/// An error as JSON for scripts: its stable code, its key, and the English messages.
pub(crate) fn error_json(item: &InputError) -> Value {
    let InputError { code, key, got, allowed, .. } = item;
    let allowed = translate_tagged("allowed", "type", allowed);
    json!({ "code": code, "key": key, "got": got, "allowed": allowed, "message": error_message(item) })
}

/// The English help text for a parameter. An algorithm can override the general text for a key.
pub(crate) fn param_help(param: &Param) -> &'static str {
    let specific = param.algorithms.first().and_then(|algorithm| {
        ENGLISH.get_message(&format!("{algorithm}-help"))?.get_attribute(param.key)
    });
    specific.map_or_else(
        || static_text("help", param.key),
        |specific| format(&specific, &Value::Null).leak(),
    )
}

/// The English UI text for `code` in the Fluent message `section`, for a text without placeholders.
/// The string is leaked, so use this for headings and descriptions, not once per run.
pub(crate) fn static_text(section: &str, code: &str) -> &'static str {
    translate(section, code, &Value::Null).leak()
}

/// The English word for the unit `code`, or an empty string if there is no unit.
pub(crate) fn unit_name(code: &str) -> &'static str {
    if code.is_empty() { "" } else { static_text("units", code) }
}

/// Turns `message` into English text. Its field named `tag` selects the UI text within the Fluent
/// message `section`, and its other fields fill in the placeholders.
fn translate_tagged(section: &str, tag: &str, message: &impl Serialize) -> String {
    let placeholders = serde_json::to_value(message).expect("a message is plain data");
    let code = placeholders[tag].as_str().expect("a message has a code");
    translate(section, code, &placeholders)
}

/// Formats the English UI text for `code` in the Fluent message `section`, with the fields of
/// `record` in its placeholders.
pub(crate) fn translate(section: &str, code: &str, record: &Value) -> String {
    format(&find_attribute(section, code).expect("every code has a translation"), record)
}

fn format(translation: &FluentAttribute<'static>, record: &Value) -> String {
    let fields = record.as_object().into_iter().flatten();
    // Pass integers as numbers, not strings, so that Fluent can select plural forms.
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

fn find_attribute(section: &str, code: &str) -> Option<FluentAttribute<'static>> {
    ENGLISH.get_message(&format!("core-{section}"))?.get_attribute(code)
}

/// Formats a JSON value for a placeholder in a UI text. Returns `None` if it has no textual form.
fn field_text(value: &Value) -> Option<String> {
    match value {
        Value::Null => None,
        Value::String(text) => Some(text.clone()),
        Value::Array(items) => {
            Some(items.iter().filter_map(field_text).collect::<Vec<_>>().join(", "))
        }
        Value::Object(_) => {
            let code = value["type"].as_str()?;
            find_attribute("allowed", code).map(|_| translate("allowed", code, value))
        }
        // Format floats without a trailing `.0`, so that whole milliseconds look like integers.
        Value::Number(number) if number.is_f64() => number.as_f64().map(|it| it.to_string()),
        number => Some(number.to_string()),
    }
}
