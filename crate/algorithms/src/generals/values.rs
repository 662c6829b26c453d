//! The values of OM(m): attack and retreat, or up to eight named ones (`values=x,y,z`), as in figure 4
//! of the paper.
//!
//! Value 0 is always the default, which stands in for a missing message and a missing majority. It
//! is retreat, or unknown with `default=unknown`. The named values are numbered from 1, so the first
//! of them takes the place of attack.

use bivouac_protocol::Members;
use bivouac_scenario::params::Fallback;
use bivouac_scenario::params::Role::Algorithm;
use bivouac_scenario::params::{Param, choice, param};
use bivouac_scenario::{
    ATTACK, Allowed, ParamReader, ParamType, ParamValue, RETREAT, TWO_ORDERS, ValueName,
};
use bivouac_sim::Value;
use bivouac_sim::rng::{Purpose, below, draw};

/// The values of the key `order` if the scenario names no values.
pub(super) const ORDER_WORDS: &[&str] = &["attack", "retreat", "random"];

/// The name of the default value with `default=unknown`.
pub const UNKNOWN: &str = "unknown";

/// The keys that replace attack and retreat by other values.
pub(super) const PARAMS: [Param; 2] = [
    param("values", Algorithm, ParamType::ValueNames, Fallback::Nothing),
    param("default", Algorithm, choice(&["retreat", UNKNOWN]), Fallback::Value("retreat")),
];

/// The name of each value, by its number. Empty if the values are attack and retreat.
pub(super) fn read_names(reader: &mut ParamReader) -> Vec<ValueName> {
    if reader.settings.has("values") && reader.settings.choice("rule") == Some("flat") {
        reader.only_with("values", &["rule=recursive".into()]);
    }
    let is_unknown = reader.settings.has("default") && reader.choice("default") == UNKNOWN;
    if !reader.settings.has("values") {
        if is_unknown {
            reader.only_with("default", &["values".into()]);
        }
        return Vec::new();
    }
    let default = if is_unknown { UNKNOWN } else { "r" };
    let named = reader.settings.strings("values").into_iter().map(Into::into);
    [default.into()].into_iter().chain(named).collect()
}

/// The word for the value with this name, such as `attack` for `a`.
pub fn word(name: &str) -> &str {
    match name {
        "a" => "attack",
        "r" => "retreat",
        _ => name,
    }
}

/// The words for the values, with the default last.
fn words(names: &[ValueName]) -> Vec<String> {
    names[1..].iter().chain(&names[..1]).map(|name| word(name).into()).collect()
}

/// The value that `text` stands for. Attack and retreat may be abbreviated and in any case, as in
/// `A`, but named values must match exactly.
fn find(names: &[ValueName], text: &str) -> Option<Value> {
    let is_meant = |name: &ValueName| match word(name) {
        word if word == name => word == text,
        word => text.eq_ignore_ascii_case(word) || text.eq_ignore_ascii_case(name),
    };
    names.iter().position(is_meant).map(|index| Value(index as u8))
}

/// Uses the random `bits` to pick attack or retreat, or else one of the named values.
fn pick(names: &[ValueName], bits: u64) -> Value {
    Value(if names.is_empty() { bits & 1 } else { 1 + below(names.len() as u64 - 1, bits) } as u8)
}

/// Reads the commander's order. `names` is the result of [`read_names`].
pub(super) fn read_order(
    reader: &mut ParamReader,
    names: &[ValueName],
    members: &Members,
) -> Value {
    let order = reader.settings.get("order").filter(|_| reader.settings.has("order"));
    match order {
        None => ATTACK,
        Some(ParamValue::Word("random")) => {
            pick(names, draw(members.seed(), Purpose::COMMANDER_ORDER, &[]))
        }
        Some(ParamValue::Word("attack")) if names.is_empty() => ATTACK,
        Some(ParamValue::Word("retreat")) if names.is_empty() => RETREAT,
        Some(other) => {
            let text = other.to_display_text();
            find(names, &text).unwrap_or_else(|| {
                let allowed = if names.is_empty() {
                    Allowed::one_of(ORDER_WORDS, &text)
                } else {
                    Allowed::OneOf { values: [words(names), vec!["random".into()]].concat() }
                };
                reader.reject_value("order", allowed);
                ATTACK
            })
        }
    }
}

/// Reads what each general observes from the key `inputs`, or else draws it from the seed.
pub(super) fn read_observations(
    reader: &mut ParamReader,
    names: &[ValueName],
    members: &Members,
) -> Vec<Value> {
    let n = members.n;
    if reader.settings.has("inputs") {
        let names = if names.is_empty() { &TWO_ORDERS } else { names };
        let texts = reader.settings.strings("inputs");
        let listed: Option<Vec<_>> = texts.iter().map(|text| find(names, text)).collect();
        if let Some(listed) = listed.filter(|it| it.len() == n as usize) {
            let words = listed.iter().map(|value| word(&names[usize::from(value.0)]).into());
            reader.settings.set("inputs", ParamValue::Texts(words.collect()));
            return listed;
        }
        let allowed = Allowed::OneObservationEach { count: n, values: words(names) };
        reader.reject_value("inputs", allowed);
    }
    (0..n).map(|node| pick(names, draw(members.seed(), Purpose::INPUT, &[node.into()]))).collect()
}
