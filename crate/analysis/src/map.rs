//! The map: whether agreement and validity hold in a scenario, whoever the faulty are and whatever
//! they send. Each protocol that offers it judges in its own way.

use crate::sweep::{self, Sample};
use bivouac_protocols::protocol::Scenario;
pub use bivouac_protocols::protocol::analyses::{Finding, Ground, WorstCase};
use bivouac_protocols::protocol::run::refusal;
use bivouac_protocols::protocol::run_result::RunResult;
use bivouac_scenario::InputError;
use bivouac_sim::trace::Record;
use std::ops::Range;

/// Judges a cell, with at most this many tables of lies for each choice of traitors and order.
///
/// # Errors
/// The errors of the text, or one for a protocol that cannot be judged.
pub fn judge(text: &str, tries: u64) -> Result<WorstCase, Vec<InputError>> {
    let scenario = Scenario::parse(text)?;
    let judge =
        super::offered(&scenario, |analyses| analyses.judge).map_err(|error| vec![error])?;
    Ok(judge(&scenario, tries))
}

/// Runs a scenario with the seeds of these numbers and keeps only the verdicts. Some protocols can
/// compute a verdict faster than a whole run.
pub fn verdicts(text: &str, seeds: Range<u64>) -> Sample {
    sweep::sample_by(text, seeds, |scenario| {
        refusal(&scenario, Record::Sums).is_none().then_some(())?;
        let verdict = scenario.protocol.algorithm().analyses.verdict;
        verdict.and_then(|verdict| verdict(&scenario)).or_else(|| RunResult::of(scenario))
    })
}
