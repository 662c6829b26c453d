//! A series of runs that learn from each other. It remembers how a run has reached something new,
//! and later runs go on from there with new chance (Go-Explore; Ecoffet et al. 2021).
//!
//! Series share nothing. So workers may search them in any order, with the same results.

use super::swarm::{self, Random, UNIT_MAX};
use super::{Checker, MESSAGE_STEPS, Origin};
use bivouac_interpreter::Gauge;
use bivouac_protocol::ProtocolRun;
use bivouac_sim::rng::DrawState;
use bivouac_sim::{NodeId, Tick};
use serde::{Deserialize, Serialize};
use std::cmp::Ordering::{Greater, Less};
use std::collections::BTreeMap;
use std::ops::Range;

/// The most runs of a series.
pub const SERIES_RUNS: u32 = 5_000;
/// A series begins no run after this much [work](Series::work): about 15 s of one core.
pub const SERIES_WORK: u64 = 600_000_000;
/// So many runs of a series begin afresh, and after that one in `FRESH_EVERY`.
const FRESH_RUNS: u32 = 100;
const FRESH_EVERY: u32 = 4;
/// The most runs after a finding. If termination is violated, they look for a violation of safety.
/// If safety is, they look for an earlier violation, which has a shorter story. Then there are also
/// at most twice as many of them as runs so far.
const FURTHER_RUNS: u32 = 2_000;
/// How late a run may get new chance, in usual times of a run. Its faults then end within the limit
/// on ticks.
const HORIZON: Tick = 8;
/// How often a run may get new chance.
const FORKS_MAX: usize = 8;
/// Of so many random novelties the least visited is taken.
const CANDIDATES: u32 = 32;
/// A run that has a change counts as so many that go on from it. So rare changes get many runs.
const VISITS_PER_RUN: u32 = 8;
/// The most novelties that are remembered.
const NOVELTIES_MAX: usize = 20_000;

/// A kind of change of a node, and when it has happened in the latest of the runs with the fewest forks.
#[derive(Debug)]
struct Novelty {
    origin: Origin,
    tick: Tick,
    /// How many runs have had it, or have gone on from it.
    visits: u32,
}

/// A search in some runs, which are tried in order until they or [`SERIES_WORK`] are used up. As JSON
/// it is its result so far, without what it has learned.
#[derive(Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Series {
    /// The numbers of the runs that are left.
    runs: Range<u32>,
    /// How many it has tried.
    pub tried: u32,
    /// The work of those runs, in steps of a program. It is the same on every machine.
    #[cfg_attr(feature = "types", ts(type = "number"))]
    pub work: u64,
    /// The share of its runs or of its work that is used up, whichever is greater.
    pub done: f32,
    #[serde(skip)]
    novelties: Vec<Novelty>,
    /// Their indices, by the hash of the change.
    #[serde(skip)]
    indices: BTreeMap<u64, usize>,
    /// The run with the earliest violation of safety so far, or else the first one that blocks.
    pub finding: Option<Origin>,
    /// The tick of that violation of safety, or else the greatest one.
    #[serde(skip)]
    earliest: Tick,
}

/// The changes in one run.
#[derive(Default)]
struct Changes {
    /// The gauges of each node after its last handler.
    nodes: BTreeMap<NodeId, Vec<Gauge>>,
    /// When each kind of change has happened first.
    first: BTreeMap<u64, Tick>,
}

impl Changes {
    /// The kind of a change says which gauge has moved in which direction, whether other nodes now
    /// have lower and higher levels, and how many nodes have decided. After the last decision
    /// no change counts.
    fn note(&mut self, run: &dyn ProtocolRun) {
        let mut gauges = Vec::new();
        let Some(node) = run.gauges(&mut gauges) else { return };
        let (before, engine) = (self.nodes.remove(&node).unwrap_or_default(), run.engine());
        let decided = engine.trace().tally().decided.iter().flatten().count() as u64;
        if decided == engine.trace().tally().decided.len() as u64 {
            return;
        }
        for (_, new) in
            gauges.iter().enumerate().filter(|&(index, new)| before.get(index) != Some(new))
        {
            let order = |all: &Vec<Gauge>| {
                Some(all.iter().find(|it| it.path == new.path)?.level.cmp(&new.level))
            };
            let Some(old) = order(&before).filter(|it| it.is_ne()) else { continue };
            let has = |wanted| self.nodes.values().any(|other| order(other) == Some(wanted));
            let facts = [old == Less, has(Less), has(Greater)].map(u64::from);
            let kind = DrawState::new(new.path, 0).by(&facts).by(&[decided]);
            self.first.entry(kind.bits()).or_insert(engine.now());
        }
        self.nodes.insert(node, gauges);
    }
}

/// The work of a run so far, in steps of a program.
fn work(run: &dyn ProtocolRun) -> u64 {
    let messages = u64::from(run.engine().trace().tally().sent);
    run.steps() + run.property_steps() + MESSAGE_STEPS * messages
}

impl Series {
    /// The series of a search in the runs with these numbers.
    pub fn all(runs: Range<u32>) -> Vec<Self> {
        let series = |start: u32| Self::new(start..runs.end.min(start.saturating_add(SERIES_RUNS)));
        runs.clone().step_by(SERIES_RUNS as usize).map(series).collect()
    }

    /// A series of the runs with these numbers.
    pub fn new(runs: Range<u32>) -> Self {
        Self {
            runs,
            tried: 0,
            work: 0,
            done: 0.0,
            novelties: Vec::new(),
            indices: BTreeMap::new(),
            finding: None,
            earliest: Tick::MAX,
        }
    }

    /// The number of its first run.
    pub fn first(&self) -> u32 {
        self.runs.start - self.tried
    }

    /// Whether it has no runs left.
    pub fn is_over(&self) -> bool {
        self.runs.is_empty()
    }

    /// Tries at most so many runs. Says whether it is over.
    pub fn advance(&mut self, checker: &Checker, runs: u32) -> bool {
        for _ in 0..runs {
            let Some(run) = self.runs.next() else { break };
            self.try_one(checker, run);
            if self.work >= SERIES_WORK {
                self.runs.end = self.runs.start;
            }
            let of_runs = self.tried as f32 / (self.runs.end - self.first()) as f32;
            self.done = of_runs.max(self.work as f32 / SERIES_WORK as f32).min(1.0);
        }
        if self.is_over() {
            // A long search keeps thousands of series.
            self.novelties = Vec::new();
            self.indices.clear();
        }
        self.is_over()
    }

    fn try_one(&mut self, checker: &Checker, run: u32) {
        let origin = self.continuation(checker, run).unwrap_or_else(|| Origin::fresh(run));
        let (case, source) = swarm::draw(checker, &origin);
        let (mut changes, horizon) =
            (Changes::default(), HORIZON * checker.scale.usual.min(UNIT_MAX));
        let note = |run: &dyn ProtocolRun| {
            if run.engine().now() <= horizon {
                changes.note(run);
            }
        };
        let (run, violation) = checker.observe(&case, Some(source), note);
        self.tried += 1;
        self.work += work(&*run);
        self.remember(&origin, changes);
        let Some(violation) = violation else { return };
        let (tick, further) = if violation.is_liveness() {
            (Tick::MAX, FURTHER_RUNS)
        } else {
            (violation.tick, FURTHER_RUNS.min(2 * self.tried))
        };
        if tick < self.earliest || self.finding.is_none() {
            self.runs.end = self.runs.end.min(self.runs.start.saturating_add(further));
            (self.finding, self.earliest) = (Some(origin), tick);
        }
    }

    /// A run that goes on from a novelty.
    fn continuation(&mut self, checker: &Checker, run: u32) -> Option<Origin> {
        if self.tried < FRESH_RUNS || self.novelties.is_empty() || run.is_multiple_of(FRESH_EVERY) {
            return None;
        }
        let mut random = Random::new(checker.base.seed, &[run.into(), 3]);
        let some = (0..CANDIDATES).map(|_| random.index(self.novelties.len()));
        let index = some.min_by_key(|&index| self.novelties[index].visits)?;
        let Novelty { origin, tick, visits } = &mut self.novelties[index];
        *visits += 1;
        let forks = origin.forks.iter().copied().filter(|fork| fork.0 < *tick);
        Some(Origin { first: origin.first, forks: forks.chain([(*tick, run)]).collect() })
    }

    /// A run that has a change after its last fork visits it.
    fn remember(&mut self, origin: &Origin, changes: Changes) {
        let start = origin.forks.last().map_or(0, |fork| fork.0);
        let may_fork = origin.forks.len() < FORKS_MAX;
        for (kind, tick) in changes.first.into_iter().filter(|&(_, tick)| tick > start) {
            if let Some(&index) = self.indices.get(&kind) {
                let known = &mut self.novelties[index];
                known.visits += VISITS_PER_RUN;
                if origin.forks.len() <= known.origin.forks.len() {
                    (known.origin, known.tick) = (origin.clone(), tick);
                }
            } else if may_fork && self.novelties.len() < NOVELTIES_MAX {
                self.indices.insert(kind, self.novelties.len());
                self.novelties.push(Novelty { origin: origin.clone(), tick, visits: 0 });
            }
        }
    }
}
