//! The search for the worst lie: what the faulty would have to send so that the loyal disagree or
//! disobey, and how few lies are enough. Each protocol that offers it searches in its own way.

use super::report::RunFault;
use crate::scenario::{InputError, Scenario};
use crate::terms::NodeId;
use serde::{Deserialize, Serialize};
use std::fmt;

/// How many tables of lies are tried if the caller names no number.
pub const BUDGET: u64 = 10_000_000;

/// What the lies must achieve.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub enum Goal {
    /// Mislead as many loyal lieutenants as possible.
    #[default]
    Most,
    /// Make two loyal lieutenants decide differently.
    Agreement,
    /// Make a loyal lieutenant disobey a loyal commander.
    Validity,
}

/// A search in progress. It advances in slices, so that it can be stopped.
pub struct Search(Box<dyn SearchSteps>);

/// A search as the protocol carries it out.
pub(crate) trait SearchSteps {
    /// Makes about this many tries or steps.
    fn advance(&mut self, steps: u64) -> SearchProgress;
    /// The result so far. It has a scenario only when the search is over.
    fn report(&self) -> SearchReport;
}

/// How far a search has come.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct SearchProgress {
    /// Whether it is over.
    pub done: bool,
    /// How many tables of lies were tried.
    #[cfg_attr(feature = "types", ts(type = "number"))]
    pub tried: u64,
    /// How many loyal lieutenants the worst lies so far mislead.
    pub harm: u32,
}

/// The result of a search.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct SearchReport {
    /// What was searched for.
    pub goal: Goal,
    /// The faulty generals for whom the result holds, ascending.
    pub traitors: Vec<NodeId>,
    /// How many loyal lieutenants there are. Without one there is nothing to break.
    pub loyal_lieutenants: u32,
    /// The scenario with the lies that break it; `None` if none were found, or too many to write.
    pub scenario: Option<String>,
    /// The error that ended the search, if the program failed. Then `scenario` is that run.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    pub fault: Option<RunFault>,
    /// How many lies it has. Each of them is necessary.
    pub lies: usize,
    /// Whether fewer lies never do as much. Else they are the fewest that were found.
    pub fewest: bool,
    /// How many loyal lieutenants they mislead: those who disobey a loyal commander, or the smaller
    /// group if the commander is a traitor.
    pub harm: u32,
    /// How many tables of lies were tried.
    #[cfg_attr(feature = "types", ts(type = "number"))]
    pub tried: u64,
    /// Whether the result is certain, because every table that can matter was tried, or by a proof.
    /// Then nothing does more harm, and if nothing was found, no lie breaks the scenario.
    pub exhausted: bool,
    /// The codes of the sentences that say all this.
    pub says: Vec<&'static str>,
}

impl SearchReport {
    /// The sentences about the result: what the lies do or that there are none, and for whom that
    /// holds.
    fn sentences(&self) -> Vec<&'static str> {
        let commander_lies = self.traitors.contains(&0);
        let fewest = if self.fewest { "fewest" } else { "fewest_found" };
        let worst = if self.exhausted { "worst" } else { "perhaps_worse" };
        let mut sentences = match (self.scenario.is_some(), self.goal) {
            _ if self.fault.is_some() => vec!["fault"],
            (true, Goal::Most) => vec!["most", worst, fewest],
            (true, Goal::Agreement) => vec!["agreement", fewest],
            (true, Goal::Validity) => vec!["validity", fewest],
            (false, _) if self.harm > 0 => vec!["too_many"],
            (false, Goal::Validity) if commander_lies => vec!["nobody_obeys"],
            (false, _) if self.has_too_few_loyal() => vec!["few_loyal"],
            (false, _) if self.exhausted => vec!["none"],
            (false, _) => vec!["none_found"],
        };
        if !self.traitors.is_empty() {
            let holds = if commander_lies { "traitor_commander" } else { "loyal_commander" };
            sentences.push(holds);
        }
        sentences.extend((self.tried > 0).then_some("tried"));
        sentences
    }

    /// Whether there are too few loyal lieutenants for anything to be broken.
    pub(crate) fn has_too_few_loyal(&self) -> bool {
        let alone = self.goal == Goal::Agreement || self.traitors.contains(&0);
        self.loyal_lieutenants < 1 + u32::from(alone)
    }
}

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
