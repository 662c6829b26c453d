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

use bivouac_protocol::Registry;
use bivouac_protocol::Scenario;

/// A text in which settings can be replaced: of this version, not packed, and without a checksum.
/// One that has errors stays as it is.
pub fn plain_text(registry: &'static Registry, text: &str) -> String {
    let is_sealed = |pair: &str| pair == "v=1" || pair.starts_with("c=") || pair.starts_with("z=");
    let read =
        text.split('&').any(is_sealed).then(|| Scenario::parse(registry, text).ok()).flatten();
    read.map_or_else(|| text.into(), |scenario| scenario.text())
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
