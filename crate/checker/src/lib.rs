//! The checker, which searches the runs that a fault model allows for one that violates a property.
//! It makes no verdicts itself, but reads those of each run. It adds faults only as entries of the
//! schedule, so a counterexample is an ordinary scenario that replays without the checker.
//!
//! A [`Job`] is a whole check: a random search, and then shrinking. A [`Checker`] holds what both
//! share: the fault model, and the means to run one case. A check that finds nothing is no proof.
//!
//! The parts of the random search are:
//!
//! * `random_faults.rs`: the engine's source of faults. It asks `period.rs` for network faults and
//!   `lies.rs` for Byzantine messages.
//! * `late.rs` and `cuts.rs`: a few planned runs with long or late faults.
//! * `series.rs`: batches of runs with a work limit. Later runs fork from the unusual steps that
//!   `novelty.rs` found in earlier ones, which means that they repeat the run up to that step and
//!   then get new faults.
//! * `unjudged.rs`: which runs do not count.
//! * `shrink.rs`: removes the faults that a counterexample does not need.
//! * `story.rs`: explains which handlers led to the violation.
//!
//! [`assignment`] grades the programs of students with the checker.

pub mod assignment;
mod cuts;
mod job;
mod late;
mod lies;
mod novelty;
mod period;
mod random;
mod random_faults;
mod report;
mod series;
mod setup;
mod shrink;
mod story;
mod unjudged;
mod vocabulary;

pub use job::{DEFAULT_RUNS, Job};
pub use report::{CheckReport, CheckResult, Counterexample, ModelReport};
pub use series::{SERIES_RUNS, SERIES_WORK, Series};
pub use setup::{complete_scenario_text, of_run};
pub use shrink::Shrinker;
pub use story::StoryStep;

use bivouac_interpreter::Data;
use bivouac_programs::ProgramConfig;
use bivouac_protocol::monitor::PropertyKind;
use bivouac_protocol::scenario::{FaultSourceFactory, build_scenario};
use bivouac_protocol::violation::{RunEnd, Violation};
use bivouac_protocol::{Scenario, SimulatedRun};
use bivouac_scenario::model::{Model, ProblemKind};
use bivouac_scenario::{Alphabet, InputError, ParamValue, Settings, format_entry};
use bivouac_sim::engine::Engine;
use bivouac_sim::schedule::{Action, ScheduleEntry};
use bivouac_sim::trace::Record;
use bivouac_sim::{NodeId, Tick, Value};
use random_faults::RandomFaultSource;
use serde::{Deserialize, Serialize};
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering::Relaxed};

/// The latest tick at which the checker places a fault, after about eleven days. Its other bounds
/// derive from this, so a change would alter grades.
const TICKS_MAX: bivouac_sim::Tick = 1_000_000_000_000;

/// For measuring work, one message counts as this many interpreter steps, which take about as long.
const MESSAGE_STEPS: u64 = 20;

/// If a test case of an assignment gives a fixed fault schedule, this many runs use it, each with
/// different inputs and a different seed.
const PRESCRIBED_RUNS: u32 = 10;

/// Identifies the random choices of a run of the search. This is all that is needed to repeat the
/// run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "CheckOrigin"))]
pub struct Origin {
    /// The number of the original run, which started from scratch. This run repeats that run's
    /// random choices until the first entry of `forks`.
    first: u32,
    /// The points at which this run stops repeating an earlier run and draws new faults, in
    /// chronological order.
    #[cfg_attr(feature = "types", ts(inline))]
    forks: Vec<Fork>,
}

/// A point at which a run diverges from an earlier run: up to `tick` they are equal, and then it
/// gets new faults.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
struct Fork {
    #[cfg_attr(feature = "types", ts(type = "number"))]
    tick: Tick,
    /// The node that ran a handler at `tick`.
    actor: NodeId,
    /// The run number that seeds the random faults after this point.
    run: u32,
}

impl Origin {
    /// Identifies the run numbered `run` as one that starts from scratch, instead of repeating the
    /// beginning of an earlier run.
    pub fn fresh(run: u32) -> Self {
        Self { first: run, forks: Vec::new() }
    }

    /// The number of this run within the search, starting at 0.
    pub fn run(&self) -> u32 {
        self.forks.last().map_or(self.first, |fork| fork.run)
    }
}

/// One concrete run that a search has chosen: its seed, inputs, Byzantine nodes and fault schedule.
#[derive(Clone, Debug)]
pub struct Case {
    /// The run's random seed, which determines coin tosses and jitter.
    pub seed: u64,
    /// The input of each node; empty if the algorithm has none.
    pub inputs: Vec<Value>,
    /// The ids of the Byzantine nodes, in ascending order.
    pub byzantine: Vec<NodeId>,
    /// The value of the key `strategy`: how the Byzantine nodes lie, in addition to the schedule.
    pub strategy: &'static str,
    /// The faults, sorted.
    pub schedule: Vec<ScheduleEntry>,
}

/// An algorithm together with its fault model, from which a search creates and executes runs.
#[derive(Clone, Debug)]
pub struct Checker {
    /// The scenario without faults. Its faulty nodes, if any, are Byzantine in all runs.
    base: Scenario,
    model: Arc<Model>,
    /// The strategies for Byzantine nodes that the search tries, by their names in a scenario.
    strategies: Vec<&'static str>,
    scale: setup::Scale,
    vocabulary: vocabulary::Vocabulary,
    /// String constants of the program that Byzantine nodes may put into messages.
    words: Arc<[Data]>,
    /// A fault schedule that a test case of an assignment prescribes for the first runs. Empty in
    /// any other check.
    prescribed_schedule: Vec<ScheduleEntry>,
    steps: Arc<AtomicU64>,
    property_steps: Arc<AtomicU64>,
}

/// A finished run of the checker, with its result.
struct Outcome {
    run: Box<dyn SimulatedRun>,
    /// The violation found in the run. `None` if there is none, or if the run does not count, for
    /// example because a limit stopped it.
    violation: Option<Violation>,
    is_judged: bool,
}

impl Checker {
    /// The fault model within which this checker chooses faults.
    pub fn model(&self) -> &Arc<Model> {
        &self.model
    }

    /// The work of all runs so far, in interpreter steps. Messages are counted as steps too.
    pub fn run_steps(&self) -> u64 {
        self.steps.load(Relaxed)
    }

    /// The steps that properties written in Python took in all runs so far. They are not included
    /// in [`Self::run_steps`].
    pub fn property_steps(&self) -> u64 {
        self.property_steps.load(Relaxed)
    }

    /// The total work so far: the steps of the runs plus those of their properties.
    fn total_steps(&self) -> u64 {
        self.run_steps() + self.property_steps()
    }

    /// Executes the random run that `origin` identifies. Returns a `Case` that reproduces the run,
    /// with all its faults written out as a schedule, and the run's violation, if any.
    pub fn execute_random_run(&self, origin: &Origin) -> (Case, Option<Violation>) {
        let (case, source) = RandomFaultSource::draw(self, origin);
        let (run, violation) = self.execute(&case, Some(source.into_factory()));
        let entries = run.engine().faults().outcomes().map(|(entry, _)| entry);
        // Leave out the requests that the built-in client of a replicated log added during the run,
        // because a replay derives them from the seed again.
        let is_chosen =
            |entry: &&ScheduleEntry| !entry.is_request() || case.schedule.contains(entry);
        let schedule = entries.filter(is_chosen).cloned().collect();
        (Case { schedule, ..case }, violation)
    }

    /// Executes the run that `case` describes, and returns its violation, if any.
    pub fn find_violation(&self, case: &Case) -> Option<Violation> {
        self.execute(case, None).1
    }

    /// Converts a run that the search chose into an ordinary scenario that replays it. A run does
    /// not stop at a violation by itself, so a Python program's scenario gets a time limit just
    /// after it.
    ///
    /// # Errors
    ///
    /// If the schedule is too long for a scenario's text.
    pub fn replay_scenario(&self, case: &Case) -> Result<Scenario, Vec<InputError>> {
        let mut settings = self.case_settings(case);
        if let (run, Some(violation)) = self.execute(case, None)
            && run.has_failed()
            && run.engine().is_sending_allowed()
        {
            settings.set("until", ParamValue::Time(violation.tick + 1));
        }
        if !case.schedule.is_empty() {
            settings.set("schedule", ParamValue::Schedule(self.entries(case).join(",")));
        }
        Scenario::parse(self.base.registry, &settings.canonical_text())
    }

    fn entries(&self, case: &Case) -> Vec<String> {
        case.schedule.iter().map(|entry| format_entry(entry, self.base.alphabet())).collect()
    }

    /// The configuration of the Python program, or `None` for a built-in algorithm.
    fn program_config(&self) -> Option<&ProgramConfig> {
        self.base.has_program().then(|| self.base.config())
    }

    /// Whether the fault model is synchronous and limits `rounds`, but the Python program has no
    /// `end_round` handler, so that the limit cannot apply to it.
    fn ignores_round_limit(&self) -> bool {
        let limits_rounds = self.base.settings.has("rounds") && !self.model.asynchronous;
        limits_rounds && self.program_config().is_some_and(|program| !program.has_rounds())
    }

    fn is_program(&self) -> bool {
        self.program_config().is_some()
    }

    fn problem(&self) -> Option<ProblemKind> {
        self.program_config().map(|program| program.problem)
    }

    /// The number of clients of a Python program, or 0 for a built-in algorithm.
    fn client_count(&self) -> u32 {
        if self.is_program() { self.base.client_count() } else { 0 }
    }

    /// The nodes that may be faulty, ascending.
    fn possibly_faulty_nodes(&self) -> Vec<NodeId> {
        (0..self.base.n).filter(|node| !self.model.trusted.contains(node)).collect()
    }

    /// Whether the scenario has any liveness property.
    fn has_goal(&self) -> bool {
        self.base.properties().iter().any(|property| property.kind == PropertyKind::Eventually)
    }

    /// Whether run number `run` of the search has no random faults. The first runs, one for each
    /// input value, have no faults at all, and a few others have a [fixed
    /// schedule](Self::planned_case).
    fn is_fixed(&self, run: u32) -> bool {
        run < self.base.values.into() || self.planned_case(run).is_some()
    }

    /// Some run numbers of the search are reserved for a schedule that is fixed before the run
    /// starts, such as a long partition. Returns that run if `run` is such a number.
    fn planned_case(&self, run: u32) -> Option<Case> {
        if run < PRESCRIBED_RUNS && !self.prescribed_schedule.is_empty() {
            let byzantine = self.model.required_liars(&self.prescribed_schedule);
            let schedule = self.prescribed_schedule.clone();
            return Some(Case {
                byzantine,
                schedule,
                ..random_faults::draw_fault_free_case(self, run)
            });
        }
        late::late_fault_case(self, run).or_else(|| cuts::long_cut_case(self, run))
    }

    /// Whether each run gets a different random graph, because the scenario does not fix
    /// `graph_seed`.
    fn varies_graph(&self) -> bool {
        self.base.graph.is_random() && !self.base.settings.has("graph_seed")
    }

    /// The scenario settings for the run that `case` describes: the base scenario with the case's
    /// seed, inputs and Byzantine nodes. The fault schedule is not included.
    fn case_settings(&self, case: &Case) -> Settings {
        let mut settings = self.base.settings.clone();
        settings.set("seed", ParamValue::Int(case.seed));
        if case.byzantine.is_empty() {
            settings.remove("strategy");
        } else {
            settings.set("strategy", ParamValue::Word(case.strategy));
            settings.set("faulty", ParamValue::Ids(case.byzantine.clone()));
        }
        if self.is_program() && self.base.named_values.is_some() {
            let table = bivouac_programs::value_table(&self.base);
            let list = |values: Vec<Value>| {
                let items = values.into_iter().map(|value| table.data(value)).collect();
                ParamValue::Text(Data::List(items).to_string())
            };
            settings.set("values", list((0..self.base.values).map(Value).collect()));
            settings.set("inputs", list(case.inputs.clone()));
        } else if !case.inputs.is_empty() {
            let inputs = match self.base.alphabet() {
                Alphabet::Letters => ParamValue::Values(case.inputs.clone()),
                orders @ Alphabet::Orders(_) => ParamValue::Texts(
                    case.inputs.iter().map(|&it| orders.name(it).into()).collect(),
                ),
            };
            settings.remove("counts");
            settings.set("inputs", inputs);
        }
        settings
    }

    fn execute(
        &self,
        case: &Case,
        source: Option<FaultSourceFactory>,
    ) -> (Box<dyn SimulatedRun>, Option<Violation>) {
        let Outcome { run, violation, .. } = self.run_case(case, source, |_| true);
        (run, violation)
    }

    /// Runs `case`, with further faults from `source`. For a Python program, `goes_on` is called
    /// after each event, and can end the run by returning `false`.
    fn run_case(
        &self,
        case: &Case,
        source: Option<FaultSourceFactory>,
        mut goes_on: impl FnMut(&dyn SimulatedRun) -> bool,
    ) -> Outcome {
        let is_random = source.is_some();
        let (mut run, scenario) = self.start(case, source);
        let events = if self.is_program() { 1 } else { u32::MAX };
        let mut count = 0;
        let has_ended = loop {
            if run.has_failed() || run.advance(events) || !goes_on(&*run) {
                break true;
            }
            count += 1;
            if count >= unjudged::EVENTS_MAX && !self.is_storm(&*run, count) {
                break false;
            }
        };
        let violation = run.judge(&scenario).failure().cloned();
        let is_judged = has_ended && self.can_judge(&scenario, &*run, violation.as_ref());
        let violation = violation.filter(|it| is_judged && !holds_up_client(it, case));
        let violation = violation.filter(|it| self.is_program() || had_time(it, run.engine()));
        let violation = violation.filter(|it| !(is_random && may_be_slow(it, run.engine())));
        let messages = u64::from(run.engine().trace().tally().sent);
        self.steps.fetch_add(run.interpreter_steps() + MESSAGE_STEPS * messages, Relaxed);
        self.property_steps.fetch_add(run.property_steps(), Relaxed);
        Outcome { run, violation, is_judged }
    }

    fn start(
        &self,
        case: &Case,
        source: Option<FaultSourceFactory>,
    ) -> (Box<dyn SimulatedRun>, Scenario) {
        // Clone the base scenario instead of rebuilding it, so that the Python program is parsed
        // only once.
        let mut scenario = if self.is_program() {
            let mut scenario = self.base.clone();
            scenario.seed = case.seed;
            if self.varies_graph() {
                scenario.graph_seed = case.seed;
            }
            scenario.inputs.clone_from(&case.inputs);
            scenario.faulty.clone_from(&case.byzantine);
            scenario
        } else {
            build_scenario(self.base.registry, self.case_settings(case), &mut Vec::new())
        };
        scenario.schedule.clone_from(&case.schedule);
        scenario.fault_source = source;
        (scenario.protocol.start(&scenario, Record::TotalsWithoutDigest), scenario)
    }
}

/// Whether a liveness violation may have been caused by the checker itself. The built-in client of
/// a replicated log waits for any requests that the checker scheduled, and may miss its deadline as
/// a result.
fn holds_up_client(violation: &Violation, case: &Case) -> bool {
    violation.is_liveness() && case.schedule.iter().any(ScheduleEntry::is_request)
}

/// Whether a missed deadline may be due to timers that the checker fired early. They desynchronise
/// the nodes' clocks, and the deadline allows no extra time to recover from that.
fn may_be_slow(violation: &Violation, engine: &Engine) -> bool {
    let is_early = |entry: &_| matches!(entry, &ScheduleEntry::At(_, Action::Timeout(..)));
    matches!(violation.end, Some(RunEnd::Deadline { .. }))
        && engine.faults().outcomes().any(|(entry, _)| is_early(entry))
}

/// Whether a run of a built-in algorithm lasted long enough for `violation` to count. A run that is
/// stopped soon after its last fault does not show that the algorithm would never terminate.
fn had_time(violation: &Violation, engine: &Engine) -> bool {
    matches!(violation.end, None | Some(RunEnd::Cycle { .. }))
        || engine.is_sending_allowed()
        || 2 * engine.faults().stabilisation_tick() <= engine.now()
}
