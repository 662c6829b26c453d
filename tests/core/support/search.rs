//! The checker's random search, as tests need it.

use bivouac::check::{Checker, Origin, Series};
use rayon::prelude::*;

/// The first run that violates anything. It looks for no better one.
pub(crate) fn first(checker: &Checker, runs: u32) -> Option<Origin> {
    Series::all(runs).find_map(|mut series| {
        while !series.advance(checker, 1) && series.finding.is_none() {}
        series.finding
    })
}

/// The same result as [`Checker::search`].
pub(crate) fn on_all_cores(checker: &Checker, runs: u32) -> Option<Origin> {
    Series::all(runs).collect::<Vec<_>>().into_par_iter().find_map_first(|mut series| {
        series.advance(checker, u32::MAX);
        series.finding
    })
}
