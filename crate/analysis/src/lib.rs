//! Analyses of many runs: the checker, assignments, sweeps, and the questions of lessons. Every
//! function here that parses a scenario takes the [`Registry`] of protocols.
//!
//! In this example, the checker finds out how many generals it takes to tolerate one traitor:
//!
//! ```
//! use bivouac_algorithms::generals::OralMessages;
//! use bivouac_analysis::questions::answer;
//! use bivouac_protocol::Registry;
//! use std::sync::LazyLock;
//!
//! static REGISTRY: LazyLock<Registry> =
//!     LazyLock::new(|| Registry::new(&[&OralMessages], &[], None));
//!
//! let question = "smallest n where breaks in 100 tries is no";
//! let found = answer(&REGISTRY, question, "v=2&alg=om&n=3&t=1&m=1").unwrap();
//! assert_eq!(found.answer, "4");
//! ```

pub mod assignment;
pub mod check;
pub mod questions;
pub mod sweep;

use bivouac_interpreter::is_constant_name;
use bivouac_programs::CONSTANTS_KEY;
use bivouac_protocol::Registry;
use bivouac_protocol::Scenario;
use bivouac_scenario::{Pairs, escape, unescape};

/// Rewrites `text` so that its settings can be replaced: in the current version, uncompressed and
/// without a checksum. A text with errors is returned unchanged.
pub fn plain_text(registry: &'static Registry, text: &str) -> String {
    let pairs = Pairs::of(text);
    let is_sealed = pairs.get("v") == Some("1") || pairs.has("c") || pairs.has("z");
    let read = is_sealed.then(|| Scenario::parse(registry, text).ok()).flatten();
    read.map_or_else(|| text.into(), |scenario| scenario.text())
}

/// Moves pairs such as `TIMEOUT=200` into the key `constants`, where they replace entries of the
/// same name. A `text` whose algorithm runs no program stays as it is.
pub fn with_constants(registry: &'static Registry, text: String) -> String {
    let pairs = Pairs::of(&text);
    let set: Pairs = pairs.iter().filter(|(key, _)| is_constant_name(key)).collect();
    let algorithm = pairs.get("alg").unwrap_or_default();
    if set == Pairs::default() || registry.params.find(CONSTANTS_KEY, algorithm).is_none() {
        return text;
    }
    let given = pairs.get(CONSTANTS_KEY).and_then(unescape).unwrap_or_default();
    let is_replaced = |entry: &str| entry.split_once(':').is_some_and(|(name, _)| set.has(name));
    let kept = given.split(',').filter(|entry| !entry.is_empty() && !is_replaced(entry));
    let added = set.iter().map(|(name, value)| format!("{name}:{value}"));
    let entries: Vec<String> = kept.map(escape).chain(added).collect();
    let constants = Pairs::from_iter([(CONSTANTS_KEY, entries.join(","))]);
    pairs.without(|key, _| set.has(key)).with(constants).to_string()
}

#[cfg(test)]
mod tests {
    use bivouac_algorithms::{ben_or, generals, gossip, lottery, neighbours};
    use bivouac_protocol::{Protocol, Registry};
    use std::sync::LazyLock;

    /// The registry of the protocols that the unit tests use.
    pub(crate) static REGISTRY: LazyLock<Registry> = LazyLock::new(|| {
        let protocols: [&dyn Protocol; _] = [
            &generals::OralMessages,
            &neighbours::NEIGHBOURS,
            &ben_or::BenOr,
            &gossip::Gossip,
            &lottery::Lottery,
        ];
        Registry::new(&protocols, &[], Some(&bivouac_programs::Parser))
    });
}
