//! The search for the worst lie: what the faulty would have to send so that the loyal disagree or
//! disobey, and how few lies are enough. It is exact, and only OM(m) offers it.

use bivouac_protocols::protocol::Scenario;
use bivouac_protocols::protocol::analyses::SearchSteps;
pub use bivouac_protocols::protocol::analyses::{Goal, SearchProgress, SearchReport};
use bivouac_scenario::InputError;
use std::fmt;

/// How many tables of lies are tried if the caller names no number.
pub const BUDGET: u64 = 10_000_000;

/// A search in progress. It advances in slices, so that it can be stopped.
pub struct Search(Box<dyn SearchSteps>);

impl Search {
    /// Begins a search with at most `budget` tries. The scenario's own strategy and lies do not
    /// matter.
    ///
    /// # Errors
    /// An error for a protocol that cannot be searched, for lost messages, for interventions, and
    /// for more messages than can be searched.
    pub fn begin(scenario: &Scenario, goal: Goal, budget: u64) -> Result<Self, InputError> {
        super::offered(scenario, |analyses| analyses.search)?(scenario, goal, budget).map(Self)
    }

    /// Makes about this many tries, or removes needless lies from what was found.
    pub fn advance(&mut self, steps: u64) -> SearchProgress {
        self.0.advance(steps)
    }

    /// The result so far. It has a scenario only when the search is over.
    pub fn report(&self) -> SearchReport {
        let report = self.0.report();
        SearchReport { says: report.sentences(), ..report }
    }
}

impl fmt::Debug for Search {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        f.debug_tuple("Search").field(&self.report()).finish()
    }
}
