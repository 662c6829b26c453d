//! The search for lies among generals.
//!
//! Where OM(m) decides, the fewest lies that break agreement or validity are computed, see
//! [`exact`], and Theorem 1 says where there are none. All else is searched with tables.
//!
//! A table says what every traitor sends to whom. Few tables can matter, see [`tables`]. All of them
//! are tried, or none if they exceed the budget: random lies are the checker's task. Then needless
//! lies are removed from the worst table, and the rest is written as a scenario.

mod exact;
mod tables;

use super::COMMANDER;
use super::evaluation::Evaluator;
use super::lies::{Lies, ScenarioLies};
use super::params::{OmConfig, Rule};
use crate::protocol::Scenario;
use crate::protocol::analyses::{Goal, SearchProgress, SearchReport, SearchSteps};
use crate::protocol::properties::conditions_hold;
use crate::protocol::scenario::Strategy;
use bivouac_scenario::{ATTACK, Allowed, InputError, Lie, RETREAT, script_text};
use bivouac_sim::Value;
use bivouac_sim::rng::{Purpose, Stream};
use exact::ExactSearch;
use tables::{Enumeration, Layout, Table, TableLies};

/// The most paths of one evaluation.
const PATHS_MAX: u128 = 1 << 16;

/// What lies are to break.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Property {
    /// Validity; if the commander is a traitor, agreement.
    Validity,
    /// Agreement, whoever commands.
    Agreement,
}

impl From<Goal> for Property {
    fn from(goal: Goal) -> Self {
        if goal == Goal::Agreement { Self::Agreement } else { Self::Validity }
    }
}

/// A search in progress.
pub(super) struct Search {
    objective: Objective,
    layout: Layout,
    tried: u64,
    /// The tables that are left to try.
    tables: Option<Enumeration>,
    /// Whether the tables exceed the budget.
    pub(super) is_too_large: bool,
    /// The most harm so far, with the table that does it.
    worst: (u32, Table),
    shrinker: Option<Shrinker>,
    /// What a reader asked for.
    goal: Goal,
    /// How many more times the lies are removed in another order, to be left with fewer.
    attempts: u32,
}

/// How often a reader's search removes needless lies.
const ATTEMPTS: u32 = 30;

impl Search {
    /// Begins a search for lies that violate `property`, in at most `budget` tables.
    pub(super) fn begin(
        scenario: &Scenario,
        property: Property,
        budget: u64,
    ) -> Result<Self, InputError> {
        if !scenario.schedule.is_empty() {
            let interventions = scenario.schedule_text();
            return Err(InputError::value("do", &interventions, Allowed::Nothing));
        }
        let refused = |allowed| InputError::value("search", &scenario.text(), allowed);
        let objective =
            Objective::of(scenario, property).ok_or_else(|| refused(Allowed::NoLosses))?;
        let layout = Layout::of(&objective)
            .ok_or_else(|| refused(Allowed::Lies { max: tables::VARIABLES_MAX }))?;
        let is_too_large = layout.tables().is_none_or(|count| count > u128::from(budget));
        Ok(Self {
            objective,
            tried: 0,
            tables: (!is_too_large).then(|| Enumeration::new(&layout)),
            is_too_large,
            layout,
            worst: (0, Vec::new()),
            shrinker: None,
            goal: Goal::Most,
            attempts: 0,
        })
    }

    /// How many lies are left, of which some may be needless; `None` while tables are tried.
    pub(super) fn lies_left(&self) -> Option<usize> {
        self.shrinker.as_ref().map(|shrinker| shrinker.lies.len())
    }

    /// Tries the next table. After the last one, or the worst possible, lies are removed.
    fn try_next(&mut self) {
        let Some(tables) = &mut self.tables else { return };
        let table = tables.next(&self.layout);
        let harm = self.objective.harm(&TableLies::new(&self.layout, &table));
        if harm > self.worst.0 {
            self.worst = (harm, table);
        }
        self.tried += 1;
        if !tables.done && self.worst.0 < self.objective.harm_max() {
            return;
        }
        self.tables = None;
        if self.worst.0 > 0 {
            // One misled lieutenant is enough, unless as many as possible were asked for.
            let harm = if self.goal == Goal::Most { self.worst.0 } else { 1 };
            let lies = self.layout.lies(&self.worst.1);
            self.shrinker = Some(Shrinker::new(lies, harm, self.attempts));
        }
    }

    fn done(&self) -> bool {
        self.tables.is_none() && self.shrinker.as_ref().is_none_or(|shrinker| shrinker.done)
    }
}

impl SearchSteps for Search {
    fn advance(&mut self, steps: u64) -> SearchProgress {
        for _ in 0..steps.max(1) {
            match &mut self.shrinker {
                Some(shrinker) if !shrinker.done => shrinker.step(&mut self.objective),
                None if self.tables.is_some() => self.try_next(),
                _ => break,
            }
        }
        SearchProgress { done: self.done(), tried: self.tried, harm: self.worst.0 }
    }

    fn report(&self) -> SearchReport {
        let shrunk = self.shrinker.as_ref().filter(|shrinker| shrinker.done);
        SearchReport {
            scenario: shrunk
                .map(|shrinker| scripted_text(&self.objective.scenario, &shrinker.shortest)),
            lies: shrunk.map_or(0, |shrinker| shrinker.shortest.len()),
            harm: shrunk.map_or(self.worst.0, |shrinker| shrinker.harm),
            tried: self.tried,
            exhausted: self.tables.is_none() && !self.is_too_large,
            ..empty_report(&self.objective.scenario, self.goal)
        }
    }
}

/// The most lies that are written down.
const LIES_MAX: u128 = 20_000;

/// A report that nothing breaks a scenario, for certain.
fn empty_report(scenario: &Scenario, goal: Goal) -> SearchReport {
    let loyal = (1..scenario.n).filter(|&id| scenario.is_honest(id)).count() as u32;
    SearchReport {
        goal,
        traitors: scenario.faulty.clone(),
        loyal_lieutenants: loyal,
        scenario: None,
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
    goal: Goal,
    budget: u64,
) -> Result<Box<dyn SearchSteps>, InputError> {
    let plain = scenario.schedule.is_empty() && scenario.network.loss_pm == 0;
    let search = Search::begin(scenario, goal.into(), budget);
    // Only tables show how many lieutenants can be misled.
    let has_tables = goal == Goal::Most && search.as_ref().is_ok_and(|it| !it.is_too_large);
    let known = plain.then(|| known(scenario, goal)).flatten();
    Ok(match known.filter(|report| report.harm == 0 || !has_tables) {
        Some(report) => Box::new(Known(report)),
        None => Box::new(Search { goal, attempts: ATTEMPTS, ..search? }),
    })
}

/// What is known without tables; `None` if they are needed.
pub(super) fn known(scenario: &Scenario, goal: Goal) -> Option<SearchReport> {
    let none = empty_report(scenario, goal);
    let loyal_commander = scenario.is_honest(COMMANDER);
    let nothing_to_break = none.has_too_few_loyal() || (goal == Goal::Validity && !loyal_commander);
    let proven = is_recursive(scenario) && conditions_hold(scenario) == Some(true);
    if nothing_to_break || proven {
        return Some(none);
    }
    let mut exact = ExactSearch::of(scenario).filter(|_| is_recursive(scenario))?;
    let (lieutenants, found) = match goal {
        Goal::Validity => (1, exact.against_validity()),
        Goal::Most if loyal_commander => (1, exact.against_validity()),
        _ => (2, exact.against_agreement()),
    };
    let Some((count, decisions)) = found else { return Some(none) };
    let lies = if count <= LIES_MAX { exact.lies(lieutenants, decisions) } else { Vec::new() };
    // More lies may mislead more lieutenants.
    let is_certain = goal != Goal::Most;
    let report = SearchReport { fewest: is_certain, exhausted: is_certain, harm: 1, ..none };
    Some(if lies.is_empty() { report } else { with_lies(scenario, &lies, report) })
}

/// The report with lies that were computed, and the harm that they do.
fn with_lies(scenario: &Scenario, lies: &[Lie], report: SearchReport) -> SearchReport {
    let harm = Objective::of(scenario, report.goal.into())
        .map_or(1, |mut objective| objective.harm_of(lies));
    let text = scripted_text(scenario, lies);
    SearchReport { scenario: Some(text), lies: lies.len(), harm, ..report }
}

/// Whether OM(m) decides, rather than the flat count.
fn is_recursive(scenario: &Scenario) -> bool {
    scenario.config::<OmConfig>().rule == Rule::Recursive
}

/// A scenario's canonical text with these lies in place of its own.
fn scripted_text(scenario: &Scenario, lies: &[Lie]) -> String {
    let base = scenario.text_without(&["adv", "say", "c", "d", "at"]);
    let say: Vec<String> = lies.iter().map(script_text).collect();
    let text = format!("{base}&adv=scripted&say={}", say.join("."));
    Scenario::parse(&text).map_or(text, |scenario| scenario.text())
}

/// What the search maximizes: the harm of lies, which is how many loyal lieutenants they mislead.
struct Objective {
    /// The scenario, in which traitors lie only as its script says.
    scenario: Scenario,
    evaluator: Evaluator,
    rule: Rule,
    property: Property,
}

impl Objective {
    /// `None` if the scenario cannot be evaluated, or has too many paths.
    fn of(scenario: &Scenario, property: Property) -> Option<Self> {
        let rule = scenario.config::<OmConfig>().rule;
        let evaluator = Evaluator::new(scenario).filter(|it| it.cost(rule) <= PATHS_MAX)?;
        let mut scenario = scenario.clone();
        scenario.adversary_config.strategy = Strategy::Scripted;
        Some(Self { scenario, evaluator, rule, property })
    }

    /// The opposite of a loyal commander's order, if validity is to be violated. Then one table is
    /// the worst: a lie can only move votes towards its own value, so all lies say the opposite.
    fn invalid_value(&self) -> Option<Value> {
        let applies = self.property == Property::Validity && !self.evaluator.is_traitor(COMMANDER);
        applies.then_some(if self.evaluator.attack { RETREAT } else { ATTACK })
    }

    /// The most lieutenants that can be misled.
    fn harm_max(&self) -> u32 {
        let loyal = self.evaluator.loyal_lieutenants().count_ones();
        if self.invalid_value().is_some() { loyal } else { loyal / 2 }
    }

    fn harm(&self, lies: &impl Lies) -> u32 {
        let attack = self.evaluator.loyal_attackers(self.rule, lies).count_ones();
        let retreat = self.evaluator.loyal_lieutenants().count_ones() - attack;
        match self.invalid_value() {
            Some(ATTACK) => attack,
            Some(_) => retreat,
            None => attack.min(retreat),
        }
    }

    /// The harm if the traitors tell these lies, and else the truth.
    fn harm_of(&mut self, lies: &[Lie]) -> u32 {
        self.scenario.adversary_config.script =
            lies.iter().map(|lie| ((lie.key, lie.to), lie.says)).collect();
        self.harm(&ScenarioLies::new(&self.scenario))
    }
}

/// Lists with more lies are shortened only once.
const SHUFFLED_MAX: usize = 400;

/// Removes needless lies: large parts first, then smaller ones, as long as the rest misleads as
/// many. What is left depends on the order, so other orders are tried, too.
struct Shrinker {
    lies: Vec<Lie>,
    harm: u32,
    /// How many lies are removed at once, and the first of them.
    chunk: usize,
    start: usize,
    /// Whether anything was removed since the start of the list.
    shrunk: bool,
    /// How many more orders are tried, all lies in the last order, and the shortest list so far.
    attempts: u32,
    shuffled: bool,
    all: Vec<Lie>,
    shortest: Vec<Lie>,
    order: Stream,
    done: bool,
}

impl Shrinker {
    /// A list of lies that misleads `harm` lieutenants. After it is shortened, there are `attempts`
    /// more with other orders of the lies.
    fn new(lies: Vec<Lie>, harm: u32, attempts: u32) -> Self {
        let few = lies.len() <= SHUFFLED_MAX;
        Self {
            done: lies.is_empty(),
            harm,
            chunk: lies.len().div_ceil(2),
            start: 0,
            shrunk: false,
            attempts: if few { attempts } else { 0 },
            shuffled: false,
            all: lies.clone(),
            shortest: lies.clone(),
            order: Stream::new(0, Purpose::SEARCH),
            lies,
        }
    }

    /// Tries to remove one part.
    fn step(&mut self, objective: &mut Objective) {
        if self.start >= self.lies.len() {
            self.next_pass();
            return;
        }
        let end = (self.start + self.chunk).min(self.lies.len());
        let mut rest = self.lies[..self.start].to_vec();
        rest.extend_from_slice(&self.lies[end..]);
        if objective.harm_of(&rest) >= self.harm {
            self.lies = rest;
            self.shrunk = true;
        } else {
            self.start = end;
        }
    }

    /// Begins again with smaller parts, until no single lie can be removed.
    fn next_pass(&mut self) {
        let minimal = self.chunk == 1 && !self.shrunk;
        self.chunk = self.chunk.div_ceil(2).max(1);
        (self.start, self.shrunk) = (0, false);
        if self.lies.len() < self.shortest.len() {
            self.shortest.clone_from(&self.lies);
            if self.shuffled {
                self.shortest.sort_by_key(|lie| (lie.key, lie.to));
            }
        }
        if minimal && self.attempts > 0 {
            self.attempts -= 1;
            self.order.shuffle(&mut self.all);
            self.lies.clone_from(&self.all);
            (self.chunk, self.shuffled) = (1, true);
        } else {
            self.done = minimal;
        }
    }
}
