//! Looks for a run that breaks what a program promises: other seeds, and with them other delays and
//! coins, and other lies or crashes of the same faulty nodes. Then it removes needless lies.
//!
//! It tries a limited number of runs. If it finds none, that is no proof. It ends at the first run
//! in which the program fails.

use super::run::ProgramRun;
use crate::protocol::analyses::{Goal, SearchProgress, SearchReport, SearchSteps};
use crate::protocol::properties::{Agreement, Termination, Validity, deciders};
use crate::protocol::report::{Report, RunFault, report};
use crate::protocol::scenario::Strategy;
use crate::protocol::{ProtocolRun, Scenario};
use bivouac_scenario::{Allowed, InputError, Lie, script_text};
use bivouac_sim::message_key::{MessageKey, Step};
use bivouac_sim::rng::{Purpose, draw};
use bivouac_sim::trace::{Outcome, Record};
use bivouac_sim::{Round, Value};

/// The most runs of a search.
const TRIES_MAX: u64 = 100_000;
/// Lies are removed only from runs with at most this many events.
const EVENTS_MAX: u32 = 200_000;
/// Lies that go on after this round are not removed one by one, because that takes too long.
const ROUNDS_MAX: Round = 100;
/// How many steps of other searches take as long as a run.
const STEPS_A_RUN: u64 = 100;
/// What liars do, in turn.
const LIES: &[&str] = &["equivocate", "split", "random", "flip", "crash", "silent"];
/// What nodes do that only crash.
const CRASHES: &[&str] = &["crash", "silent"];

struct Search {
    scenario: Scenario,
    goal: Goal,
    strategies: &'static [&'static str],
    budget: u64,
    tried: u64,
    found: Option<Found>,
    /// The scenario in which the program failed, and its error.
    failed: Option<(String, RunFault)>,
}

/// A run that breaks the promise.
struct Found {
    seed: u64,
    text: String,
    harm: u32,
    /// The lies that are left, of which the next ones to leave out begin at `index`.
    lies: Vec<Lie>,
    piece: usize,
    index: usize,
    /// Whether no single lie can be left out.
    done: bool,
}

/// Begins a search with at most `budget` runs. It looks for a run that breaks the promise in the
/// way of `goal`, or in any way.
pub(super) fn begin(
    scenario: &Scenario,
    goal: Goal,
    budget: u64,
) -> Result<Box<dyn SearchSteps>, InputError> {
    if !scenario.schedule.is_empty() {
        let interventions = scenario.schedule_text();
        return Err(InputError::value("do", &interventions, Allowed::Nothing));
    }
    let strategy = scenario.adversary_config.strategy;
    let crashes = matches!(strategy, Strategy::Crash | Strategy::Silent | Strategy::Honest);
    let strategies = if crashes { CRASHES } else { LIES };
    let budget = budget.min(TRIES_MAX);
    let scenario = scenario.clone();
    Ok(Box::new(Search { scenario, goal, strategies, budget, tried: 0, found: None, failed: None }))
}

impl Search {
    /// The scenario with another seed and other lies.
    fn variant(&self, seed: u64, strategy: &str, lies: &[Lie]) -> Option<Scenario> {
        let left_out = ["adv", "say", "seed", "c", "d", "at", "title"];
        let stored = self.scenario.text_without(&left_out);
        let say = lies.iter().map(script_text).collect::<Vec<_>>().join(".");
        Scenario::parse(&format!("{stored}&adv={strategy}&seed={seed}&say={say}")).ok()
    }

    fn try_next(&mut self) {
        let seed = draw(self.scenario.seed, Purpose::SEARCH, &[self.tried]) >> 32;
        let strategy = self.strategies[self.tried as usize % self.strategies.len()];
        self.tried += 1;
        let Some(scenario) = self.variant(seed, strategy, &[]) else { return };
        let mut run = ProgramRun::begin(&scenario, Record::Rows);
        while !run.advance(u32::MAX) {}
        let report = report(&scenario, &run);
        self.failed = report.fault().map(|fault| (scenario.text(), fault.clone()));
        let Some(harm) = harm(&scenario, &report, self.goal) else { return };
        let (text, lies) = (report.scenario, lies(&scenario, &run));
        let piece = lies.len().div_ceil(2).max(1);
        let mut found = Found { seed, text, harm, lies, piece, index: 0, done: false };
        // If the lies of the run, listed one by one, do not break the promise, the strategy stays.
        let is_short = found.lies.iter().all(|lie| lie.key.round() <= ROUNDS_MAX);
        match self.without(&found, 0, 0).filter(|_| is_short) {
            Some((text, harm)) => (found.text, found.harm) = (text, harm),
            None => found.done = true,
        }
        self.found = Some(found);
    }

    /// The run without some lies, if it still breaks the promise.
    fn without(&self, found: &Found, from: usize, to: usize) -> Option<(String, u32)> {
        let rest = [&found.lies[..from], &found.lies[to..]].concat();
        let scenario = self.variant(found.seed, "scripted", &rest)?;
        let mut run = ProgramRun::begin(&scenario, Record::Rows);
        let report = run.advance(EVENTS_MAX).then(|| report(&scenario, &run))?;
        harm(&scenario, &report, self.goal).map(|harm| (report.scenario, harm))
    }

    /// Tries to leave out some lies: large parts first, then smaller ones.
    fn shrink(&self, mut found: Found) -> Found {
        if found.index >= found.lies.len() {
            found.done = found.piece == 1;
            (found.piece, found.index) = (found.piece.div_ceil(2), 0);
            return found;
        }
        let end = (found.index + found.piece).min(found.lies.len());
        match self.without(&found, found.index, end) {
            Some((text, harm)) => {
                found.lies.drain(found.index..end);
                (found.text, found.harm) = (text, harm);
            }
            None => found.index = end,
        }
        found
    }

    fn done(&self) -> bool {
        let is_over = self.failed.is_some() || self.tried >= self.budget;
        self.found.as_ref().map_or(is_over, |found| found.done)
    }
}

/// If the run breaks the promise: how many loyal nodes disagree with most others or do not decide,
/// at least one.
fn harm(scenario: &Scenario, report: &Report, goal: Goal) -> Option<u32> {
    let verdict = report.verdict?;
    let disagrees = verdict.agreement == Agreement::Violated;
    let disobeys = verdict.validity == Validity::Violated;
    let breaks = match goal {
        Goal::Agreement => disagrees,
        Goal::Validity => disobeys,
        Goal::Most => disagrees || disobeys || verdict.termination == Termination::Capped,
    };
    breaks.then(|| apart(scenario, report).max(1))
}

/// How many loyal nodes did not decide what most of them decided.
fn apart(scenario: &Scenario, report: &Report) -> u32 {
    let decisions: Vec<Option<&str>> =
        deciders(scenario).map(|node| report.decisions[node as usize].as_deref()).collect();
    let same = |one: &Option<_>| decisions.iter().filter(|other| *other == one).count();
    let most = decisions.iter().filter(|one| one.is_some()).map(same).max().unwrap_or(0);
    (decisions.len() - most) as u32
}

fn lies(scenario: &Scenario, run: &ProgramRun) -> Vec<Lie> {
    let messages = run.engine().trace().messages();
    let lie = |index: usize| {
        let withheld = messages.outcome[index] == Outcome::Withheld as u8;
        let is_lie = withheld || messages.value[index] != messages.held[index];
        let from = messages.from[index];
        let step = Step { round: messages.round[index], phase: messages.phase[index], from };
        (is_lie && !scenario.is_honest(from)).then(|| Lie {
            key: MessageKey::Step(step),
            to: messages.to[index],
            says: (!withheld).then(|| Value(messages.value[index])),
        })
    };
    (0..messages.from.len()).filter_map(lie).collect()
}

impl SearchSteps for Search {
    fn advance(&mut self, steps: u64) -> SearchProgress {
        for _ in 0..steps.div_ceil(STEPS_A_RUN) {
            match self.found.take() {
                Some(found) if found.done => {
                    self.found = Some(found);
                    break;
                }
                Some(found) => self.found = Some(self.shrink(found)),
                None if self.done() => break,
                None => self.try_next(),
            }
        }
        let harm = self.found.as_ref().map_or(0, |found| found.harm);
        SearchProgress { done: self.done(), tried: self.tried, harm }
    }

    fn report(&self) -> SearchReport {
        let found = self.found.as_ref().filter(|found| found.done);
        let (failed, fault) = self.failed.clone().unzip();
        SearchReport {
            goal: self.goal,
            traitors: Vec::new(),
            loyal_lieutenants: deciders(&self.scenario).count() as u32,
            fewest: false,
            says: Vec::new(),
            scenario: found.map(|found| found.text.clone()).or(failed),
            fault,
            lies: found.map_or(0, |found| found.lies.len()),
            harm: found.map_or(0, |found| found.harm),
            tried: self.tried,
            exhausted: false,
        }
    }
}
