//! The algorithms that are written in Rust, in one folder for each family of the page. The families
//! do not import each other; `tests/core/families.rs` checks that.

pub mod generals;
pub mod payments;
pub mod votes;

/// The registry of the unit tests.
#[cfg(test)]
static REGISTRY: std::sync::LazyLock<bivouac_protocol::Registry> = std::sync::LazyLock::new(|| {
    let protocols: [&dyn bivouac_protocol::Protocol; _] =
        [&generals::om::OralMessages, &votes::neighbours::NEIGHBOURS, &payments::gossip::GOSSIP];
    bivouac_protocol::Registry::new(&protocols, &[])
});
