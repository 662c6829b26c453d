//! Rewrites the text of a scenario for callers that replace some of its settings, such as sweeps.

use crate::{Registry, Scenario};
use bivouac_scenario::{CONSTANTS_KEY, Pairs, escape, unescape};

/// Rewrites `text` so that its settings can be replaced: uncompressed and without a checksum. A
/// text with errors is returned unchanged.
pub fn plain_text(registry: &'static Registry, text: &str) -> String {
    let pairs = Pairs::of(text);
    let needs_rewriting = pairs.has("c") || pairs.has("z");
    let parsed = needs_rewriting.then(|| Scenario::parse(registry, text).ok()).flatten();
    parsed.map_or_else(|| text.into(), |scenario| scenario.canonical_text())
}

/// Moves pairs such as `TIMEOUT=200` into the key `constants`, where they replace entries of the
/// same name. A `text` whose algorithm runs no program stays as it is.
pub fn with_constants(registry: &'static Registry, text: String) -> String {
    let pairs = Pairs::of(&text);
    let overrides: Pairs = pairs.iter().filter(|(key, _)| is_constant(registry, key)).collect();
    let algorithm = pairs.get("alg").unwrap_or_default();
    if overrides == Pairs::default() || registry.params.find(CONSTANTS_KEY, algorithm).is_none() {
        return text;
    }
    let existing = pairs.get(CONSTANTS_KEY).and_then(unescape).unwrap_or_default();
    let is_replaced =
        |entry: &str| entry.split_once(':').is_some_and(|(name, _)| overrides.has(name));
    let unchanged = existing.split(',').filter(|entry| !entry.is_empty() && !is_replaced(entry));
    let added = overrides.iter().map(|(name, value)| format!("{name}:{value}"));
    let entries: Vec<String> = unchanged.map(escape).chain(added).collect();
    let constants = Pairs::from_iter([(CONSTANTS_KEY, entries.join(","))]);
    pairs.without(|key, _| overrides.has(key)).with(constants).to_string()
}

/// Whether `key` has the form of a program's constant, such as `TIMEOUT`. Always false if the
/// registry has no Python.
pub fn is_constant(registry: &Registry, key: &str) -> bool {
    registry.params.python.is_some_and(|python| python.is_constant_name(key))
}
