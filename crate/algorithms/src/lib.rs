//! The algorithms that are implemented in Rust, one per module. The lottery reuses the nodes of
//! `gossip`, and Ben-Or reuses the vote counting of `neighbours`. `tests/core/architecture.rs`
//! allows no other import between these modules.
//!
//! This example shows that with OM(1), three generals cannot tolerate one traitor:
//!
//! ```
//! use bivouac_algorithms::generals::{GeneralsExtension, OralMessages};
//! use bivouac_protocol::monitor::Verdict;
//! use bivouac_protocol::{Registry, run::Run};
//! use std::sync::LazyLock;
//!
//! static REGISTRY: LazyLock<Registry> =
//!     LazyLock::new(|| Registry::new(&[&OralMessages], &[], None));
//!
//! let report = Run::start_from_text(&REGISTRY, "alg=om&n=3&t=1").unwrap().finish().report();
//! assert_eq!(report.verdict["validity"], Verdict::Violated);
//! assert_eq!(GeneralsExtension::of(&report).unwrap().plan, Some("r"));
//! ```

pub mod ben_or;
pub mod generals;
pub mod gossip;
pub mod lottery;
pub mod neighbours;

/// The registry of the unit tests.
#[cfg(test)]
static REGISTRY: std::sync::LazyLock<bivouac_protocol::Registry> = std::sync::LazyLock::new(|| {
    let protocols: [&dyn bivouac_protocol::Protocol; _] =
        [&generals::OralMessages, &neighbours::NEIGHBOURS, &gossip::Gossip];
    bivouac_protocol::Registry::new(&protocols, &[], None)
});
