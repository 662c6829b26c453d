//! The search for lies among generals.
//!
//! Where OM(m) decides, the fewest lies that break agreement or validity are computed, see
//! [`fewest`], and Theorem 1 says where there are none. All else is searched with tables.
//!
//! A table says what every traitor sends to whom. Few tables can matter, see [`tables`]. If the
//! budget allows it, all of them are tried; only then the search may say that no lie breaks the
//! scenario. Else it guesses: it splits the loyal into two groups, and changes the worst table so
//! far. Then needless lies are removed from the worst table, and the rest is written as a scenario.

mod batch;
mod fewest;
mod guess;
mod judge;
mod shrink;
mod tables;

use super::params::{OmConfig, Rule};
use crate::analysis::conditions::conditions_hold;
use crate::analysis::search::{self, SearchProgress, SearchReport, SearchSteps};
use crate::protocols::om::COMMANDER;
use crate::scenario::{Allowed, InputError, Lie, Scenario};
use crate::terms::Value;
use batch::LANES;
use fewest::Fewest;
use guess::Guesser;
use judge::Judge;
use shrink::Shrinker;
use tables::{Count, Layout, TableBatch};

/// What lies are to break.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Goal {
    /// Obedience to a loyal commander; if the commander is a traitor, agreement.
    Obedience,
    /// Agreement, whoever commands.
    Agreement,
}

/// A search in progress.
pub(super) struct Search {
    judge: Judge,
    layout: Layout,
    budget: u64,
    tried: u64,
    method: Method,
    /// The most harm so far, with the table that does it.
    worst: (u32, Vec<Option<Value>>),
    shrinker: Option<Shrinker>,
    /// What a reader asked for.
    asked: search::Goal,
    /// How many more times the lies are removed in another order, to be left with fewer.
    attempts: u32,
}

/// How often a reader's search removes needless lies.
const ATTEMPTS: u32 = 30;

/// How the next tables are chosen.
enum Method {
    /// One after another, until all are tried.
    All(Count),
    /// Guesses that learn from the worst so far.
    Guided(Box<Guesser>),
    /// No table is left to try.
    Over { exhausted: bool },
}

impl Search {
    /// Begins a search for lies that break `goal`, in at most `budget` tables.
    pub(super) fn begin(scenario: &Scenario, goal: Goal, budget: u64) -> Result<Self, InputError> {
        if !scenario.interventions.is_empty() {
            let interventions = scenario.interventions_text();
            return Err(InputError::value("do", &interventions, Allowed::Nothing));
        }
        let refused = |allowed| InputError::value("search", &scenario.text(), allowed);
        let judge = Judge::of(scenario, goal).ok_or_else(|| refused(Allowed::NoLosses))?;
        let layout = Layout::of(&judge)
            .ok_or_else(|| refused(Allowed::Lies { max: tables::VARIABLES_MAX }))?;
        let tables = layout.tables();
        let method = match tables {
            Some(count) if count <= u128::from(budget) => Method::All(Count::new(&layout)),
            _ => Method::Guided(Box::new(Guesser::new(scenario.seed))),
        };
        let worst = (0, Vec::new());
        let asked = search::Goal::Most;
        Ok(Self {
            judge,
            layout,
            budget,
            tried: 0,
            method,
            worst,
            shrinker: None,
            asked,
            attempts: 0,
        })
    }

    /// How many lies are left, of which some may be needless; `None` while tables are tried.
    pub(super) fn lies_left(&self) -> Option<usize> {
        self.shrinker.as_ref().map(Shrinker::left)
    }

    /// Tries the next tables and returns how many they were. A batch is full whatever the slice, so
    /// that guesses do not depend on the slices.
    fn try_batch(&mut self) -> u64 {
        let lanes = (self.budget - self.tried).min(LANES as u64) as u32;
        let mut tables = TableBatch::new(&self.layout);
        let filled = match &mut self.method {
            Method::All(count) => count.fill(&self.layout, &mut tables, lanes),
            Method::Guided(guesser) => {
                guesser.fill(&self.layout, &mut tables, lanes, &self.worst.1)
            }
            Method::Over { .. } => 0,
        };
        let harms = self.judge.harms(&self.layout, &tables);
        for (lane, &harm) in harms.iter().enumerate().take(filled as usize) {
            if harm > self.worst.0 || self.worst.1.is_empty() {
                self.worst = (harm, tables.table(lane as u32));
            }
        }
        self.tried += u64::from(filled);
        let worst_possible = self.worst.0 == self.judge.harm_max();
        let all = matches!(&self.method, Method::All(count) if count.over());
        if worst_possible || all {
            self.method = Method::Over { exhausted: true };
        } else if self.tried >= self.budget {
            self.method = Method::Over { exhausted: false };
        }
        u64::from(filled).max(1)
    }

    fn done(&self) -> bool {
        let tried = matches!(self.method, Method::Over { .. });
        tried && (self.worst.0 == 0 || self.shrinker.as_ref().is_some_and(Shrinker::done))
    }
}

impl SearchSteps for Search {
    fn advance(&mut self, steps: u64) -> SearchProgress {
        let mut left = steps.max(1);
        while left > 0 && !self.done() {
            if let Some(shrinker) = &mut self.shrinker {
                shrinker.step(&self.judge);
                left -= 1;
                continue;
            }
            left = left.saturating_sub(self.try_batch());
            if matches!(self.method, Method::Over { .. }) && self.worst.0 > 0 {
                let lies = self.layout.lies(&self.worst.1);
                // One misled lieutenant is enough, unless as many as possible were asked for.
                let harm = if self.asked == search::Goal::Most { self.worst.0 } else { 1 };
                self.shrinker = Some(Shrinker::new(lies, harm, self.attempts));
            }
        }
        SearchProgress { done: self.done(), tried: self.tried, harm: self.worst.0 }
    }

    fn report(&self) -> SearchReport {
        let shrunk = self.shrinker.as_ref().filter(|shrinker| shrinker.done());
        SearchReport {
            scenario: shrunk.map(|shrinker| self.judge.text(shrinker.shortest())),
            lies: shrunk.map_or(0, |shrinker| shrinker.shortest().len()),
            harm: shrunk.map_or(self.worst.0, Shrinker::harm),
            tried: self.tried,
            exhausted: matches!(self.method, Method::Over { exhausted: true }),
            ..blank(self.judge.scenario(), self.asked)
        }
    }
}

/// The most lies that are written down.
const LIES_MAX: u128 = 20_000;

/// A report that nothing breaks a scenario, for certain.
fn blank(scenario: &Scenario, goal: search::Goal) -> SearchReport {
    let loyal = (1..scenario.n).filter(|&id| scenario.loyal(id)).count() as u32;
    SearchReport {
        goal,
        traitors: scenario.bad.clone(),
        loyal_lieutenants: loyal,
        scenario: None,
        fault: None,
        lies: 0,
        fewest: false,
        harm: 0,
        tried: 0,
        exhausted: true,
        says: Vec::new(),
    }
}

/// A result that took no search.
struct Known(SearchReport);

impl SearchSteps for Known {
    fn advance(&mut self, _steps: u64) -> SearchProgress {
        SearchProgress { done: true, tried: 0, harm: self.0.harm }
    }

    fn report(&self) -> SearchReport {
        self.0.clone()
    }
}

/// Begins a search with the goal that a reader asks for.
pub(super) fn begin(
    scenario: &Scenario,
    asked: search::Goal,
    budget: u64,
) -> Result<Box<dyn SearchSteps>, InputError> {
    let goal = match asked {
        search::Goal::Agreement => Goal::Agreement,
        _ => Goal::Obedience,
    };
    let plain = scenario.interventions.is_empty() && scenario.network.loss_pm == 0;
    if plain && let Some(report) = known(scenario, asked) {
        return Ok(Box::new(Known(report)));
    }
    let mut search = Search::begin(scenario, goal, budget)?;
    (search.asked, search.attempts) = (asked, ATTEMPTS);
    Ok(Box::new(search))
}

/// What is known without a search; `None` if it has to be searched.
fn known(scenario: &Scenario, goal: search::Goal) -> Option<SearchReport> {
    let none = blank(scenario, goal);
    let loyal_commander = scenario.loyal(COMMANDER);
    let nothing_to_break =
        none.has_too_few_loyal() || (goal == search::Goal::Validity && !loyal_commander);
    let proven = is_recursive(scenario) && conditions_hold(scenario) == Some(true);
    if nothing_to_break || proven {
        return Some(none);
    }
    let mut fewest = Fewest::of(scenario).filter(|_| is_recursive(scenario))?;
    let (lieutenants, found) = match goal {
        search::Goal::Validity => (1, fewest.against_validity()),
        search::Goal::Most if loyal_commander => (1, fewest.against_validity()),
        _ => (2, fewest.against_agreement()),
    };
    let Some((count, decisions)) = found else { return Some(none) };
    if goal == search::Goal::Most {
        return None;
    }
    let lies = if count <= LIES_MAX { fewest.lies(lieutenants, decisions) } else { Vec::new() };
    let report = SearchReport { fewest: true, harm: 1, ..none };
    Some(if lies.is_empty() { report } else { with_lies(scenario, &lies, report) })
}

/// The report with lies that were computed, and the harm that they do.
fn with_lies(scenario: &Scenario, lies: &[Lie], report: SearchReport) -> SearchReport {
    let goal =
        if report.goal == search::Goal::Agreement { Goal::Agreement } else { Goal::Obedience };
    let harm = Judge::of(scenario, goal).map_or(1, |judge| judge.harm_of(lies));
    let text = judge::text(scenario, lies);
    SearchReport { scenario: Some(text), lies: lies.len(), harm, ..report }
}

/// Whether OM(m) decides, rather than the flat count.
fn is_recursive(scenario: &Scenario) -> bool {
    scenario.config::<OmConfig>().rule == Rule::Recursive
}
