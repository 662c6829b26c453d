//! What is known about scenarios and runs: verdicts, measures, sweeps, the map, the search for the
//! worst lie, and answers about single messages and moments. Analyses that depend on a protocol are
//! in its folder; here are the types of their results.

pub mod checks;
pub(crate) mod conditions;
pub(crate) mod forecast;
pub mod map;
pub(crate) mod measures;
pub(crate) mod moment;
pub(crate) mod monitor;
pub(crate) mod report;
pub mod rounding;
pub mod search;
pub mod sweep;

use crate::protocol::Analyses;
use crate::protocol::PROTOCOLS;
use crate::scenario::{Allowed, InputError, Scenario};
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
