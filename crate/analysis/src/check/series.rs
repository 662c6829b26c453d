//! A series of runs that learn from each other: later runs fork from where earlier ones have done
//! something new.
//!
//! Series share nothing. So workers may search them in any order, with the same results.

use super::novelty::{Archive, Sightings};
use super::period::UNIT_MAX;
use super::random::{Random, Stream};
use super::swarm::Swarm;
use super::{Checker, MESSAGE_STEPS, Origin, Outcome};
use bivouac_protocol::ProtocolRun;
use bivouac_protocol::violation::{Violation, ViolationReason};
use bivouac_sim::Tick;
use serde::{Deserialize, Serialize};
use std::ops::Range;

/// The most runs of a series.
pub const SERIES_RUNS: u32 = 5_000;
/// A series begins no run after this much [work](Series::work): 10 to 20 s of one core.
pub const SERIES_WORK: u64 = 160_000_000;
/// So many runs of a series begin afresh. They show which steps are usual.
const FRESH_RUNS: u32 = 100;
/// The most work of those runs. A costly program has too few runs to spare so many.
const FRESH_WORK: u64 = SERIES_WORK / 32;
/// After those, one run in so many does. Forks never change the inputs or the Byzantine nodes.
const FRESH_EVERY: u32 = 4;
/// The most runs after a finding. If termination is violated, they look for a violation of safety.
/// If safety is, they look for an earlier violation, which has a shorter story. Then there are also
/// at most twice as many of them as runs so far.
const FURTHER_RUNS: u32 = 2_000;
/// How late a run may fork, in usual times of a run. Later forks cost more, and mostly find the same.
const HORIZON: Tick = 12;
/// The latest tick of a fork. Its faults then end within the limit on ticks.
const HORIZON_MAX: Tick = 8 * UNIT_MAX;
/// How often a run keeps its full length. A program with heartbeats idles for most of that time, but
/// some bugs show only late.
const FULL_LENGTH_PERCENT: u64 = 6;
/// For how long the other runs go on after their last fault, in usual times of a run: for one
/// recovery, or for several.
const TAILS: [Tick; 2] = [4, 12];

/// A search in some runs, which are tried in order until they or [`SERIES_WORK`] are used up. As JSON
/// it is its result so far, without what it has learned.
#[derive(Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Series {
    /// The numbers of the runs that are left.
    runs: Range<u32>,
    /// How many it has tried.
    pub tried: u32,
    /// How many of the tried runs were not judged.
    pub unjudged: u32,
    /// The work of those runs, in steps of a program. It is the same on every machine.
    #[cfg_attr(feature = "types", ts(type = "number"))]
    pub work: u64,
    /// The share of its runs or of its work that is used up, whichever is greater.
    pub done: f32,
    #[serde(skip)]
    archive: Archive,
    /// The run with the earliest violation of safety so far, or else the first one that blocks.
    pub finding: Option<Origin>,
    /// The tick of that violation of safety, or else the greatest one.
    #[serde(skip)]
    earliest: Tick,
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
            unjudged: 0,
            work: 0,
            done: 0.0,
            archive: Archive::default(),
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
            self.archive = Archive::default();
        }
        self.is_over()
    }

    fn try_one(&mut self, checker: &Checker, run: u32) {
        let origin = self.origin(checker, run);
        let Some(violation) = self.execute(checker, &origin) else { return };
        let (tick, further) = if violation.is_liveness() {
            (Tick::MAX, FURTHER_RUNS)
        } else {
            (violation.tick, FURTHER_RUNS.min(2 * self.tried))
        };
        if tick < self.earliest || self.finding.is_none() {
            self.runs.end = self.runs.end.min(self.runs.start.saturating_add(further));
            self.finding = Some(origin);
            self.earliest = tick;
        }
    }

    /// Where the run with the number `run` comes from.
    fn origin(&mut self, checker: &Checker, run: u32) -> Origin {
        let is_early = self.tried < FRESH_RUNS && self.work < FRESH_WORK;
        if is_early || run.is_multiple_of(FRESH_EVERY) || checker.is_fixed(run) {
            return Origin::fresh(run);
        }
        let mut random = Random::of_run(checker.base.seed, run, Stream::Parent);
        self.archive.fork(run, &mut random).unwrap_or_else(|| Origin::fresh(run))
    }

    /// Runs `origin`, counts it and learns from it. Returns what it violates.
    fn execute(&mut self, checker: &Checker, origin: &Origin) -> Option<Violation> {
        let (case, swarm) = Swarm::draw(checker, origin);
        let stable = swarm.stable();
        let tail = tail(checker, origin.run());
        let horizon = (HORIZON * checker.scale.usual).min(HORIZON_MAX);
        let has_goal = checker.has_goal();
        let mut sightings = Sightings::new(has_goal && swarm.has_early_timers());
        let goes_on = |run: &dyn ProtocolRun| {
            let now = run.engine().now();
            if now <= horizon {
                sightings.note(run);
            }
            let last_fault = stable.max(run.engine().faults().stable());
            let is_waiting = has_goal && run.terminated().is_none();
            is_waiting || tail.is_none_or(|tail| now <= last_fault + tail)
        };
        let changes_words = swarm.changes_words();
        let Outcome { run, mut violation, is_judged } =
            checker.observe(&case, Some(swarm.into_factory()), goes_on);
        // A changed word may have been the kind of its message, which then lacks the fields of its
        // new kind. The model promises programs that this does not happen.
        let excused = violation.take_if(|it| changes_words && it.reason == ViolationReason::Error);
        self.unjudged += u32::from(!is_judged || excused.is_some());
        self.tried += 1;
        self.work += work(&*run);
        // The forks of a fixed run would have no faulty nodes to choose.
        if !checker.is_fixed(origin.first) {
            self.archive.remember(origin, sightings);
        }
        violation
    }
}

/// For how many ticks the run with the number `run` goes on after its last fault, if it waits for
/// nothing. `None` if it has its full length.
fn tail(checker: &Checker, run: u32) -> Option<Tick> {
    let mut random = Random::of_run(checker.base.seed, run, Stream::Length);
    if checker.is_fixed(run) || random.chance(FULL_LENGTH_PERCENT) {
        return None;
    }
    Some(checker.scale.usual * random.one_of(&TAILS))
}
