//! A series: a batch of random runs that learn from each other. Later runs fork from the points at
//! which earlier ones did something new.
//!
//! Series share no state, so workers may search them in any order or in parallel with the same
//! results.

use crate::novelty::{Archive, Sightings};
use crate::period::UNIT_MAX;
use crate::random::{Random, Stream};
use crate::random_faults::RandomFaultSource;
use crate::{Checker, MESSAGE_STEPS, Origin, Outcome};
use bivouac_protocol::SimulatedRun;
use bivouac_protocol::violation::{Violation, ViolationReason};
use bivouac_sim::Tick;
use serde::{Deserialize, Serialize};
use std::ops::Range;

/// The maximum number of random runs in one batch (`Series`). Runs within a batch learn from each
/// other, and batches are independent.
pub const SERIES_RUNS: u32 = 5_000;
/// A batch of random runs starts no further run after this much [work](Series::work), which takes
/// 10 to 20 s on one core.
pub const SERIES_WORK: u64 = 160_000_000;
/// The number of runs at the beginning of a batch that start from scratch instead of branching off
/// from an earlier run. They establish which steps are common.
const FRESH_RUNS: u32 = 100;
/// The work limit for the runs at the beginning of a batch that start from scratch. An expensive
/// program gets too few runs in total to spend `FRESH_RUNS` of them that way.
const FRESH_WORK: u64 = SERIES_WORK / 32;
/// Later in a batch, one run in this many starts from scratch, because a run that branches off from
/// an earlier one keeps its inputs and Byzantine nodes.
const FRESH_EVERY: u32 = 4;
/// The maximum number of runs after a violation has been found. After a liveness violation, they
/// look for a safety violation. After a safety violation, they look for an earlier one, which is
/// easier to explain, and are also limited to twice the number of runs so far.
const FURTHER_RUNS: u32 = 2_000;
/// The latest moment at which a run may branch off from an earlier one, as a multiple of a run's
/// usual duration. Branching later costs more, and mostly finds the same bugs.
const LATEST_FORK_MULTIPLE: Tick = 12;
/// The latest tick at which a run may branch off from an earlier one. It ensures that the new
/// faults end within the largest time that a scenario allows.
const HORIZON_MAX: Tick = 8 * UNIT_MAX;
/// The probability (%) that a run continues to its normal end, instead of being stopped soon after
/// its last fault. A program with heartbeats idles for most of a full run, but some bugs only show
/// late.
const FULL_LENGTH_PERCENT: u64 = 6;
/// How long a shortened run continues after its last fault, as a multiple of a run's usual
/// duration: long enough for one recovery, or for several.
const TAIL_DURATION_MULTIPLES: [Tick; 2] = [4, 12];

/// A batch of random runs, which are tried in order until none is left or [`SERIES_WORK`] is used
/// up. Its JSON contains the result so far, but not the moments from which later runs could branch
/// off.
#[derive(Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Series {
    /// The numbers of the runs that are left.
    runs: Range<u32>,
    /// The number of runs tried so far.
    pub tried: u32,
    /// How many of the runs tried so far did not count, for example because a limit stopped them.
    pub unjudged: u32,
    /// The work of the runs so far, in interpreter steps. It is the same on every machine.
    #[cfg_attr(feature = "types", ts(type = "number"))]
    pub work: u64,
    /// The progress from 0 to 1: the share of runs or of the work limit that is used up, whichever
    /// is greater.
    pub done: f32,
    #[serde(skip)]
    archive: Archive,
    /// The run with the earliest safety violation so far or, if there is none, the first run that
    /// violates liveness.
    pub finding: Option<Origin>,
    /// The tick of the safety violation in `finding`, or `Tick::MAX` if there is none.
    #[serde(skip)]
    earliest: Tick,
}

/// The work of a run so far, in steps of a program.
fn steps_so_far(run: &dyn SimulatedRun) -> u64 {
    let messages = u64::from(run.engine().trace().tally().sent);
    run.interpreter_steps() + run.property_steps() + MESSAGE_STEPS * messages
}

impl Series {
    /// Splits the run numbers `runs` into series of at most [`SERIES_RUNS`] runs.
    pub fn split_runs(runs: Range<u32>) -> Vec<Self> {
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

    /// The number of the first run in this series.
    pub fn first_run(&self) -> u32 {
        self.runs.start - self.tried
    }

    /// Whether this series has no runs left to try.
    pub fn is_over(&self) -> bool {
        self.runs.is_empty()
    }

    /// Tries at most `runs` more runs. Returns `true` when the series is over.
    pub fn advance(&mut self, checker: &Checker, runs: u32) -> bool {
        for _ in 0..runs {
            let Some(run) = self.runs.next() else { break };
            self.try_one(checker, run);
            if self.work >= SERIES_WORK {
                self.runs.end = self.runs.start;
            }
            let of_runs = self.tried as f32 / (self.runs.end - self.first_run()) as f32;
            self.done = of_runs.max(self.work as f32 / SERIES_WORK as f32).min(1.0);
        }
        if self.is_over() {
            // Free the remembered steps of this batch's runs, because a long search keeps thousands
            // of finished batches.
            self.archive = Archive::default();
        }
        self.is_over()
    }

    fn try_one(&mut self, checker: &Checker, run: u32) {
        let origin = self.choose_origin(checker, run);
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

    /// Chooses whether the run numbered `run` starts from scratch, or repeats an earlier run up to
    /// some moment and then gets new faults.
    fn choose_origin(&mut self, checker: &Checker, run: u32) -> Origin {
        let is_early = self.tried < FRESH_RUNS && self.work < FRESH_WORK;
        if is_early || run.is_multiple_of(FRESH_EVERY) || checker.is_fixed(run) {
            return Origin::fresh(run);
        }
        let mut random = Random::of_run(checker.base.seed, run, Stream::Parent);
        self.archive.fork(run, &mut random).unwrap_or_else(|| Origin::fresh(run))
    }

    /// Executes the run that `origin` identifies, counts its work, and remembers its steps so that
    /// later runs can branch off from them. Returns its violation, if any.
    fn execute(&mut self, checker: &Checker, origin: &Origin) -> Option<Violation> {
        let (case, source) = RandomFaultSource::draw(checker, origin);
        let stable = source.stabilisation_tick();
        let tail = tail(checker, origin.run());
        let horizon = (LATEST_FORK_MULTIPLE * checker.scale.usual).min(HORIZON_MAX);
        let has_goal = checker.has_goal();
        let mut sightings = Sightings::new(has_goal && source.has_early_timers());
        let goes_on = |run: &dyn SimulatedRun| {
            let now = run.engine().now();
            if now <= horizon {
                sightings.record_step_kinds(run);
            }
            let last_fault = stable.max(run.engine().faults().stabilisation_tick());
            let is_waiting = has_goal && run.liveness_met_at().is_none();
            is_waiting || tail.is_none_or(|tail| now <= last_fault + tail)
        };
        let may_replace_strings = source.may_replace_strings();
        let Outcome { run, mut violation, is_judged } =
            checker.run_case(&case, Some(source.into_factory()), goes_on);
        // Do not blame the program for an error if liars replaced strings in this run. A replaced
        // string may have named the message's kind, leaving a message without the fields of its new
        // kind, and programs are promised that this never happens.
        let excused =
            violation.take_if(|it| may_replace_strings && it.reason == ViolationReason::Error);
        self.unjudged += u32::from(!is_judged || excused.is_some());
        self.tried += 1;
        self.work += steps_so_far(&*run);
        // Do not let later runs branch off from a run with a fixed schedule, because it has no
        // faulty nodes that new faults could use.
        if !checker.is_fixed(origin.first) {
            self.archive.remember(origin, sightings);
        }
        violation
    }
}

/// Most random runs are stopped early to save work. Returns for how many ticks run number `run`
/// continues after its last fault once no node is waiting, or `None` if it runs to its normal end.
fn tail(checker: &Checker, run: u32) -> Option<Tick> {
    let mut random = Random::of_run(checker.base.seed, run, Stream::Length);
    if checker.is_fixed(run) || random.chance(FULL_LENGTH_PERCENT) {
        return None;
    }
    Some(checker.scale.usual * random.one_of(&TAIL_DURATION_MULTIPLES))
}
