//! Analyses of many runs: the checker, assignments, sweeps, and the questions of lessons. Whatever
//! here reads the text of a scenario takes the [`Registry`] of the protocols.
//!
//! The checker finds out how many generals it takes to tolerate one traitor:
//!
//! ```
//! use bivouac_algorithms::generals::om::OralMessages;
//! use bivouac_analysis::questions::answer;
//! use bivouac_protocol::Registry;
//! use std::sync::LazyLock;
//!
//! static REGISTRY: LazyLock<Registry> = LazyLock::new(|| Registry::new(&[&OralMessages], &[]));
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
use bivouac_scenario::unescape;

/// A text in which settings can be replaced: of this version, not packed, and without a checksum.
/// One that has errors stays as it is.
pub fn plain_text(registry: &'static Registry, text: &str) -> String {
    let is_sealed = |pair: &str| pair == "v=1" || pair.starts_with("c=") || pair.starts_with("z=");
    let read =
        text.split('&').any(is_sealed).then(|| Scenario::parse(registry, text).ok()).flatten();
    read.map_or_else(|| text.into(), |scenario| scenario.text())
}

/// Moves pairs such as `TIMEOUT=200` into the key `constants`, where they replace entries of the
/// same name. A `text` whose algorithm runs no program stays as it is.
pub fn with_constants(registry: &'static Registry, text: String) -> String {
    let key = |pair: &str| pair.split('=').next().unwrap_or_default().to_owned();
    let (set, mut others): (Vec<&str>, Vec<&str>) = text
        .split('&')
        .partition(|pair| pair.split_once('=').is_some_and(|it| is_constant_name(it.0)));
    let algorithm = others.iter().find_map(|pair| pair.strip_prefix("alg=")).unwrap_or_default();
    if set.is_empty() || registry.params.find(CONSTANTS_KEY, algorithm).is_none() {
        return text;
    }
    let given = others.extract_if(.., |pair| key(pair) == CONSTANTS_KEY).last();
    let given = given.and_then(|pair| unescape(pair.split_once('=')?.1)).unwrap_or_default();
    let stays = |entry: &&str| {
        !entry.is_empty() && set.iter().all(|pair| entry.split(':').next() != Some(&key(pair)))
    };
    let kept = given.split(',').filter(stays).map(bivouac_scenario::escape);
    let entries: Vec<String> =
        kept.chain(set.iter().map(|pair| pair.replacen('=', ":", 1))).collect();
    format!("{}&{CONSTANTS_KEY}={}", others.join("&"), entries.join(","))
}

#[cfg(test)]
mod tests {
    use bivouac_algorithms::{generals, payments, votes};
    use bivouac_protocol::{Protocol, Registry};
    use std::sync::LazyLock;

    /// The protocols that the unit tests name.
    pub(crate) static REGISTRY: LazyLock<Registry> = LazyLock::new(|| {
        let protocols: [&dyn Protocol; _] = [
            &generals::om::OralMessages,
            &votes::neighbours::NEIGHBOURS,
            &votes::ben_or::BenOr,
            &payments::gossip::GOSSIP,
            &payments::lottery::LOTTERY,
        ];
        Registry::new(&protocols, &[])
    });
}
