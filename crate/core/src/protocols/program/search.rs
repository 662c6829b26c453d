//! Looks for a run that breaks what a program promises: other seeds, and with them other delays and
//! coins, and other lies or crashes of the same faulty nodes. Then it removes needless lies.
//!
//! It tries a limited number of runs. If it finds none, that is no proof.

use super::run::ProgramRun;
use crate::analysis::checks::{Agreement, Termination, Validity, deciders};
use crate::analysis::search::{Goal, SearchProgress, SearchReport, SearchSteps};
use crate::protocol::{ProtocolReport, ProtocolRun};
use crate::scenario::{Allowed, InputError, Lie, Scenario, Strategy, script_text};
use crate::simulation::message_key::{MessageKey, Step};
use crate::simulation::rng::{Purpose, draw};
use crate::terms::{Round, Value};
use crate::trace::{Outcome, Record};

/// The most runs of a search.
const TRIES_MAX: u64 = 100_000;
/// The most events of a run. A longer run is not judged.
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
}

/// A run that breaks the promise.
struct Found {
    seed: u64,
    text: String,
    harm: u32,
    /// The lies that are left, of which the next ones to leave out begin at `place`.
    lies: Vec<Lie>,
    piece: usize,
    place: usize,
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
    if !scenario.interventions.is_empty() {
        let interventions = scenario.interventions_text();
        return Err(InputError::value("do", &interventions, Allowed::Nothing));
    }
    let strategy = scenario.adversary_config.strategy;
    let crashes = matches!(strategy, Strategy::Crash | Strategy::Silent | Strategy::Honest);
    let strategies = if crashes { CRASHES } else { LIES };
    let budget = budget.min(TRIES_MAX);
    let scenario = scenario.clone();
    Ok(Box::new(Search { scenario, goal, strategies, budget, tried: 0, found: None }))
}

impl Search {
    /// The scenario with another seed and other lies.
    fn variant(&self, seed: u64, strategy: &str, lies: &[Lie]) -> Option<Scenario> {
        let left_out = ["adv", "say", "seed", "c", "d", "at", "title"];
        let kept = self.scenario.text_without(&left_out);
        let say = lies.iter().map(script_text).collect::<Vec<_>>().join(".");
        Scenario::parse(&format!("{kept}&adv={strategy}&seed={seed}&say={say}")).ok()
    }

    fn try_next(&mut self) {
        let seed = draw(self.scenario.seed, Purpose::Search, &[self.tried]) >> 32;
        let strategy = self.strategies[self.tried as usize % self.strategies.len()];
        self.tried += 1;
        let Some(scenario) = self.variant(seed, strategy, &[]) else { return };
        let Some((harm, lies)) = outcome(&scenario, self.goal).filter(|(harm, _)| *harm > 0) else {
            return;
        };
        let text = scenario.text();
        let piece = lies.len().div_ceil(2).max(1);
        let mut found = Found { seed, text, harm, lies, piece, place: 0, done: false };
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
        let (harm, _) = outcome(&scenario, self.goal).filter(|(harm, _)| *harm > 0)?;
        Some((scenario.text(), harm))
    }

    /// Tries to leave out some lies: large parts first, then smaller ones.
    fn shrink(&self, mut found: Found) -> Found {
        if found.place >= found.lies.len() {
            found.done = found.piece == 1;
            (found.piece, found.place) = (found.piece.div_ceil(2), 0);
            return found;
        }
        let end = (found.place + found.piece).min(found.lies.len());
        match self.without(&found, found.place, end) {
            Some((text, harm)) => {
                found.lies.drain(found.place..end);
                (found.text, found.harm) = (text, harm);
            }
            None => found.place = end,
        }
        found
    }

    fn done(&self) -> bool {
        self.found.as_ref().map_or(self.tried >= self.budget, |found| found.done)
    }
}

/// How many loyal nodes disagree with most others or do not decide, at least one if the run breaks
/// the promise, and the lies of the run. `None` if the run is too long.
fn outcome(scenario: &Scenario, goal: Goal) -> Option<(u32, Vec<Lie>)> {
    let mut run = ProgramRun::begin(scenario, Record::Everything);
    if !run.advance(EVENTS_MAX) {
        return None;
    }
    let report = run.report(scenario);
    let disagrees = report.verdict.agreement == Agreement::Violated;
    let disobeys = report.verdict.validity == Validity::Violated;
    let stops = report.output.as_ref().is_some_and(|output| output.fault.is_some());
    let breaks = match goal {
        Goal::Agreement => disagrees,
        Goal::Validity => disobeys,
        Goal::Most => {
            disagrees || disobeys || stops || report.verdict.termination == Termination::Capped
        }
    };
    let harm = if breaks { apart(scenario, &report).max(1) } else { 0 };
    Some((harm, lies(scenario, &run)))
}

/// How many loyal nodes did not decide what most of them decided.
fn apart(scenario: &Scenario, report: &ProtocolReport) -> u32 {
    let decisions: Vec<Option<Value>> =
        deciders(scenario).map(|node| report.decisions[node as usize]).collect();
    let same = |one: &Option<Value>| decisions.iter().filter(|other| *other == one).count();
    let most = decisions.iter().filter(|one| one.is_some()).map(same).max().unwrap_or(0);
    (decisions.len() - most) as u32
}

fn lies(scenario: &Scenario, run: &ProgramRun) -> Vec<Lie> {
    let messages = run.engine().trace().messages();
    let lie = |place: usize| {
        let withheld = messages.outcome[place] == Outcome::Withheld as u8;
        let is_lie = withheld || messages.value[place] != messages.held[place];
        let from = messages.from[place];
        let step = Step { round: messages.round[place], phase: messages.phase[place], from };
        (is_lie && !scenario.loyal(from)).then(|| Lie {
            key: MessageKey::Step(step),
            to: messages.to[place],
            says: (!withheld).then(|| Value(messages.value[place])),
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
                None if self.tried >= self.budget => break,
                None => self.try_next(),
            }
        }
        let harm = self.found.as_ref().map_or(0, |found| found.harm);
        SearchProgress { done: self.done(), tried: self.tried, harm }
    }

    fn report(&self) -> SearchReport {
        let found = self.found.as_ref().filter(|found| found.done);
        SearchReport {
            goal: self.goal,
            traitors: Vec::new(),
            loyal_lieutenants: deciders(&self.scenario).count() as u32,
            fewest: false,
            says: Vec::new(),
            scenario: found.map(|found| found.text.clone()),
            lies: found.map_or(0, |found| found.lies.len()),
            harm: found.map_or(0, |found| found.harm),
            tried: self.tried,
            exhausted: false,
        }
    }
}
