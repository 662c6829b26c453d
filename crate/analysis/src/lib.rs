//! Analyses of many runs: the checker, assignments, sweeps, the map, the search for lies, and the
//! questions of lessons. They know protocols only by their interface.

pub mod assignment;
pub mod check;
pub mod map;
pub mod questions;
pub mod search;
pub mod sweep;

use bivouac_protocols::PROTOCOLS;
use bivouac_protocols::protocol::{Analyses, Scenario};
use bivouac_scenario::{Allowed, InputError};
use std::slice;

/// The analysis that `of` chooses, for the scenario's protocol.
///
/// # Errors
/// An error that names a protocol which offers it, if this one does not.
fn offered<T>(scenario: &Scenario, of: fn(&Analyses) -> Option<T>) -> Result<T, InputError> {
    of(&scenario.protocol.algorithm().analyses).ok_or_else(|| {
        let mut algorithms = PROTOCOLS.iter().map(|protocol| protocol.algorithm());
        let offers = algorithms.find(|algorithm| of(&algorithm.analyses).is_some());
        let names = offers.map_or(&[][..], |algorithm| slice::from_ref(&algorithm.name));
        let got = scenario.algorithm_name();
        InputError::value("alg", got, Allowed::one_of(names, got))
    })
}
