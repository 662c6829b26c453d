//! The checker's searches, as tests need them.

use bivouac::check::{CheckReport, Checker, Job, Origin, Series};
use rayon::prelude::*;

/// The first run that violates anything. It looks for no better one.
pub(crate) fn first(checker: &Checker, runs: u32) -> Option<Origin> {
    Series::split_runs(0..runs).into_iter().find_map(|mut series| {
        while !series.advance(checker, 1) && series.finding.is_none() {}
        series.finding
    })
}

/// The result of a check whose only finding is that of [`first`].
pub(crate) fn first_report(checker: &Checker, runs: u32) -> CheckReport {
    let finding = first(checker, runs).expect("a violation");
    let mut series = Series::new(0..0);
    series.finding = Some(finding);
    Job::new(checker.clone(), vec![series]).finish().unwrap()
}

/// The finding that a check with so many runs tells.
pub(crate) fn best(checker: &Checker, runs: u32) -> Option<Origin> {
    Series::split_runs(0..runs).into_iter().find_map(|series| finding_of(checker, series))
}

/// The same result as [`best`].
pub(crate) fn on_all_cores(checker: &Checker, runs: u32) -> Option<Origin> {
    Series::split_runs(0..runs).into_par_iter().find_map_first(|series| finding_of(checker, series))
}

fn finding_of(checker: &Checker, mut series: Series) -> Option<Origin> {
    series.advance(checker, u32::MAX);
    series.finding
}

/// The result of a check with so many runs.
pub(crate) fn random(checker: &Checker, runs: u32) -> CheckReport {
    Job::new(checker.clone(), Series::split_runs(0..runs)).finish().unwrap()
}
