//! Whether agreement and validity hold for a number of traitors, whoever they are, whatever they
//! send and whatever the order is.
//!
//! Only two things show that a condition holds: the theorem, or a search through every table of
//! lies that can matter. Lieutenants are interchangeable, so two sets of traitors are enough: one
//! with a loyal commander, and one with the commander among the traitors. Lies that break a
//! condition are written as a scenario.

use super::params::{OmConfig, Rule};
use super::search::{self, Property, Search};
use super::{evaluation, report};
use crate::protocol::Scenario;
use crate::protocol::analyses::{Finding, Goal, Ground, SearchReport, SearchSteps, WorstCase};
use crate::protocol::properties::{self, Agreement, Validity, conditions_hold};
use crate::protocol::run_result::RunResult;
use bivouac_scenario::{ATTACK, RETREAT};
use bivouac_sim::Value;

/// The most messages, or paths where most are settled, of one evaluation.
const PATHS_MAX: u128 = 1 << 24;
/// The most lies of which needless ones are removed, and the longest scenario that lists lies.
const LIES_MAX: usize = 500;
const TEXT_MAX: usize = 2_000;
/// How many tables are tried, or parts of a list removed, at a time.
const STEPS: u64 = 64;
/// How many tables are tried for a list of single lies, where a plain strategy breaks a cell.
const MORE_TRIES: u64 = 2_048;

/// Checks a scenario, with at most this many tables of lies for each set of traitors and order.
pub(super) fn check_cell(scenario: &Scenario, tries: u64) -> WorstCase {
    let om: &OmConfig = scenario.config();
    let cell = Cell { faulty_sets: FaultySets::of(scenario), scenario, rule: om.rule, tries };
    let (validity, disobeyed) = cell.validity();
    WorstCase {
        m: om.m,
        traitors: cell.faulty_sets.traitors,
        bound: conditions_hold(scenario) == Some(true),
        agreement: cell.agreement(&disobeyed),
        validity,
    }
}

/// The result of a run of which only the verdict is needed.
pub(super) fn verdict(scenario: &Scenario) -> Option<RunResult> {
    let decisions = decisions(scenario)?;
    Some(report::result_of_decisions(scenario, &decisions))
}

/// One cell of the map.
struct Cell<'a> {
    scenario: &'a Scenario,
    faulty_sets: FaultySets,
    rule: Rule,
    tries: u64,
}

impl Cell<'_> {
    fn finding(ground: Ground, tried: u64) -> Finding {
        Finding { ground, tried, lies: 0, scenario: None }
    }

    /// Whether the theorem guarantees both conditions. It is about OM(m) and messages that all
    /// arrive unchanged.
    fn theorem_applies(&self) -> bool {
        let network = &self.scenario.network;
        let arrives = network.loss_pm == 0 && network.miss == 0 && network.timeout.is_none();
        let untouched = self.scenario.schedule.is_empty();
        let bound = conditions_hold(self.scenario) == Some(true);
        self.rule == Rule::Recursive && arrives && untouched && bound
    }

    /// IC2, and the orders that are disobeyed. A lie can only move votes towards its own value, so
    /// the worst table says the opposite of the order everywhere: one table decides.
    fn validity(&self) -> (Finding, Vec<Value>) {
        if self.faulty_sets.loyal_lieutenants(false) == 0 {
            return (Self::finding(Ground::Vacuous, 0), Vec::new());
        }
        if self.theorem_applies() {
            return (Self::finding(Ground::Theorem, 0), Vec::new());
        }
        let mut disobeyed = Vec::new();
        for (order, opposite) in [(ATTACK, "retreat"), (RETREAT, "attack")] {
            let scenario = self.faulty_sets.scenario(false, order, opposite);
            let Some(decisions) = decisions(&scenario) else {
                return (Self::finding(Ground::Unbroken, 0), vec![ATTACK, RETREAT]);
            };
            if properties::validity(&scenario, &decisions) == Validity::Violated {
                disobeyed.push(order);
            }
        }
        let Some(&order) = disobeyed.first() else {
            return (Self::finding(Ground::Exhausted, 2), disobeyed);
        };
        let opposite = if order == ATTACK { "retreat" } else { "attack" };
        let plain = self.faulty_sets.scenario(false, order, opposite);
        let found = SearchOutcome::of(&plain, Property::Validity, MORE_TRIES);
        (found.violated(&plain, true, 1), disobeyed)
    }

    /// IC1. If a loyal commander is always obeyed, his lieutenants agree.
    fn agreement(&self, disobeyed: &[Value]) -> Finding {
        let applies = |traitor| self.faulty_sets.loyal_lieutenants(traitor) >= 2;
        if !applies(true) && !applies(false) {
            return Self::finding(Ground::Vacuous, 0);
        }
        if self.theorem_applies() {
            return Self::finding(Ground::Theorem, 0);
        }
        let traitor = applies(true).then_some((true, ATTACK));
        let loyal = disobeyed.iter().filter(|_| applies(false)).map(|&order| (false, order));
        let scenario = |(traitor, order)| self.faulty_sets.scenario(traitor, order, "split");
        let scenarios: Vec<Scenario> = traitor.into_iter().chain(loyal).map(scenario).collect();
        let disagrees = |scenario: &Scenario| {
            let decisions = decisions(scenario)?;
            Some(properties::agreement(scenario, &decisions) == Agreement::Violated)
        };
        // The strategy that sends opposite values to two groups is tried first. Where it is enough,
        // only a short list of single lies is searched for.
        let split: Vec<Option<bool>> = scenarios.iter().map(disagrees).collect();
        let mut tried = split.iter().flatten().count() as u64;
        if let Some(index) = split.iter().position(|&disagrees| disagrees == Some(true)) {
            let plain = &scenarios[index];
            let found = SearchOutcome::of(plain, Property::Agreement, MORE_TRIES.min(self.tries));
            tried += found.tried;
            return found.violated(plain, true, tried);
        }
        let mut all = true;
        for scenario in &scenarios {
            let mut found = SearchOutcome::of(scenario, Property::Agreement, self.tries);
            if found.is_too_large
                && let Some(report) = search::known(scenario, Goal::Agreement)
                && report.harm > 0
            {
                found = report.into();
            }
            tried += found.tried;
            all &= found.exhausted;
            if found.is_violated {
                return found.violated(scenario, false, tried);
            }
        }
        Self::finding(if all { Ground::Exhausted } else { Ground::Unbroken }, tried)
    }
}

/// The decisions of the loyal; `None` if the scenario is not accepted or takes too long.
fn decisions(scenario: &Scenario) -> Option<Vec<Option<Value>>> {
    evaluation::decisions(scenario, scenario.config::<OmConfig>().rule, PATHS_MAX)
}

/// The result of a search for one cell.
#[derive(Default)]
struct SearchOutcome {
    is_violated: bool,
    /// Whether there are too many tables to try them.
    is_too_large: bool,
    tried: u64,
    exhausted: bool,
    lies: usize,
    scenario: Option<String>,
}

impl From<SearchReport> for SearchOutcome {
    fn from(report: SearchReport) -> Self {
        Self {
            is_violated: report.harm > 0,
            is_too_large: false,
            tried: report.tried,
            exhausted: report.exhausted,
            lies: report.lies,
            scenario: report.scenario.filter(|text| text.len() <= TEXT_MAX),
        }
    }
}

impl SearchOutcome {
    /// Searches for lies. Needless ones are removed only if there are not too many.
    fn of(scenario: &Scenario, goal: Property, tries: u64) -> Self {
        let Ok(mut search) = Search::begin(scenario, goal, tries) else {
            return Self::default();
        };
        while !search.advance(STEPS).done {
            if search.lies_left().is_some_and(|lies| lies > LIES_MAX) {
                break;
            }
        }
        Self { is_too_large: search.is_too_large, ..search.report().into() }
    }

    /// The finding that a cell is broken: by the lies that were found, or by the plain strategy if
    /// that is enough.
    fn violated(self, plain: &Scenario, plain_is_enough: bool, tried: u64) -> Finding {
        let lies = if self.scenario.is_some() { self.lies } else { 0 };
        let scenario = self.scenario.or_else(|| plain_is_enough.then(|| plain.text()));
        Finding { ground: Ground::Violated, tried, lies, scenario }
    }
}

/// The keys that differ between the scenarios of a cell, or do not matter.
const OMITTED_KEYS: &[&str] =
    &["c", "d", "at", "title", "names", "bad", "t", "t_pm", "pick", "adv", "say", "order", "seed"];

/// The numbers of generals and traitors, and what all scenarios of the cell have in common.
#[derive(Debug)]
struct FaultySets {
    shared: String,
    generals: u32,
    /// How many traitors.
    traitors: u32,
}

impl FaultySets {
    fn of(scenario: &Scenario) -> Self {
        Self {
            shared: scenario.text_without(OMITTED_KEYS),
            generals: scenario.n,
            traitors: scenario.faulty.len() as u32,
        }
    }

    /// How many lieutenants are loyal if the commander is a traitor, or if he is not; 0 if that is
    /// impossible.
    fn loyal_lieutenants(&self, commander_is_traitor: bool) -> u32 {
        match commander_is_traitor {
            true if self.traitors == 0 => 0,
            true => self.generals - self.traitors,
            false => (self.generals - self.traitors).saturating_sub(1),
        }
    }

    /// The scenario with one set of traitors, their strategy and an order.
    fn scenario(&self, commander_is_traitor: bool, order: Value, strategy: &str) -> Scenario {
        let first = self.generals - self.traitors;
        let traitors = if commander_is_traitor {
            let ids = std::iter::once(0).chain(first + 1..self.generals);
            let ids: Vec<String> = ids.map(|id| id.to_string()).collect();
            format!("bad={}", ids.join("."))
        } else {
            format!("t={}", self.traitors)
        };
        let order = if order == ATTACK { "a" } else { "r" };
        let text = format!("{}&{traitors}&adv={strategy}&order={order}", self.shared);
        Scenario::parse(&text).expect("a valid scenario with as many traitors as before")
    }
}
