//! Analyses of many runs: the checker, assignments, sweeps, and the questions of lessons. They know
//! protocols only by their interface.

pub mod assignment;
pub mod check;
pub mod questions;
pub mod sweep;

use bivouac_protocols::protocol::Scenario;

/// A text in which settings can be replaced: of this version, not packed, and without a checksum.
/// One that has errors stays as it is.
pub fn plain_text(text: &str) -> String {
    let is_sealed = |pair: &str| pair == "v=1" || pair.starts_with("c=") || pair.starts_with("z=");
    let read = text.split('&').any(is_sealed).then(|| Scenario::parse(text).ok()).flatten();
    read.map_or_else(|| text.into(), |scenario| scenario.text())
}
