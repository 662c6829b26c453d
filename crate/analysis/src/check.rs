//! The checker: searches the runs that a fault model allows for one that violates a property. It
//! judges nothing itself: it reads the verdicts of each run. So a counterexample is an ordinary
//! scenario, with the same verdicts wherever it runs.
//!
//! A [`Job`] is a whole check. A [`Checker`] has what its parts share: the model, and a way to run a case.

mod cuts;
pub mod exhaustive;
mod job;
mod late;
mod lies;
mod novelty;
mod period;
mod random;
mod report;
mod series;
mod setup;
mod shrink;
mod story;
mod swarm;
mod unjudged;
mod vocabulary;

pub use job::{CheckProgress, EXHAUSTIVE, Job, RUNS};
pub use report::{CheckReport, CheckResult, ModelReport};
pub use series::{SERIES_RUNS, SERIES_WORK, Series};
pub use setup::complete;
pub(crate) use setup::of_run;
pub use shrink::Shrinker;
pub use story::StoryStep;

use bivouac_interpreter::Data;
use bivouac_programs::ProgramConfig;
use bivouac_protocol::monitor::PropertyKind;
use bivouac_protocol::scenario::{SourceFactory, scenario};
use bivouac_protocol::violation::{RunEnd, Violation};
use bivouac_protocol::{ProtocolRun, Scenario};
use bivouac_scenario::model::{Model, ProblemKind};
use bivouac_scenario::{InputError, ParamValue, Settings, entry_text};
use bivouac_sim::engine::Engine;
use bivouac_sim::schedule::{Action, ScheduleEntry};
use bivouac_sim::trace::Record;
use bivouac_sim::{NodeId, Tick, Value};
use serde::{Deserialize, Serialize};
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering::Relaxed};
use swarm::Swarm;

/// A message takes about as much time as so many steps of a program.
const MESSAGE_STEPS: u64 = 20;

/// So many runs have the schedule of an assignment's case, each with other inputs and another seed.
const GIVEN_RUNS: u32 = 10;

/// Where the random choices of a run come from: all that is needed to repeat it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "CheckOrigin"))]
pub struct Origin {
    /// It begins like the run with this number.
    first: u32,
    /// Where its faults change, by time.
    #[cfg_attr(feature = "types", ts(inline))]
    forks: Vec<Fork>,
}

/// A moment from which on a run has other faults than the run that it begins like.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
struct Fork {
    #[cfg_attr(feature = "types", ts(type = "number"))]
    tick: Tick,
    /// The node that has run a handler at that tick.
    actor: NodeId,
    /// The number of the run from which the new faults follow.
    run: u32,
}

impl Origin {
    /// The run with this number, if it learns from no other one.
    pub fn fresh(run: u32) -> Self {
        Self { first: run, forks: Vec::new() }
    }

    /// The number of the run, from 0.
    pub fn run(&self) -> u32 {
        self.forks.last().map_or(self.first, |fork| fork.run)
    }
}

/// All that a search chooses for one run.
#[derive(Clone, Debug)]
pub struct Case {
    /// The seed of coins and jitter.
    pub seed: u64,
    /// The input of each node; empty if the algorithm has none.
    pub inputs: Vec<Value>,
    /// The Byzantine nodes, ascending.
    pub byzantine: Vec<NodeId>,
    /// What they do apart from the schedule: a value of `strategy`.
    pub strategy: &'static str,
    /// The faults, sorted.
    pub schedule: Vec<ScheduleEntry>,
}

/// An algorithm with its fault model.
#[derive(Clone, Debug)]
pub struct Checker {
    /// The scenario without faults.
    base: Scenario,
    model: Arc<Model>,
    /// The values of `strategy` that are tried.
    strategies: Vec<&'static str>,
    scale: setup::Scale,
    vocabulary: vocabulary::Vocabulary,
    /// The strings that liars may put into messages.
    words: Arc<[Data]>,
    /// The schedule of an assignment's case, or none.
    given: Vec<ScheduleEntry>,
    steps: Arc<AtomicU64>,
    property_steps: Arc<AtomicU64>,
}

/// A run that the checker has made.
struct Outcome {
    run: Box<dyn ProtocolRun>,
    /// `None` if the run is not judged.
    violation: Option<Violation>,
    is_judged: bool,
}

impl Checker {
    /// The fault model.
    pub fn model(&self) -> &Arc<Model> {
        &self.model
    }

    /// The work of all its runs so far, in steps of a program.
    pub fn steps(&self) -> u64 {
        self.steps.load(Relaxed)
    }

    /// The steps of the properties in Python in all its runs so far. [`Self::steps`] has none of them.
    pub fn property_steps(&self) -> u64 {
        self.property_steps.load(Relaxed)
    }

    /// The work of all its runs so far, with that of their properties.
    fn work(&self) -> u64 {
        self.steps() + self.property_steps()
    }

    /// A run with its faults written down, and what it violates.
    pub fn case(&self, origin: &Origin) -> (Case, Option<Violation>) {
        let (case, swarm) = Swarm::draw(self, origin);
        let (run, violation) = self.execute(&case, Some(swarm.into_factory()));
        let entries = run.engine().faults().outcomes().map(|(entry, _)| entry);
        // The requests of the log's client follow from the seed.
        let is_chosen =
            |entry: &&ScheduleEntry| !entry.is_request() || case.schedule.contains(entry);
        let schedule = entries.filter(is_chosen).cloned().collect();
        (Case { schedule, ..case }, violation)
    }

    /// What a case violates.
    pub fn violation(&self, case: &Case) -> Option<Violation> {
        self.execute(case, None).1
    }

    /// The scenario of a case, as it is read from its text. A violation does not end a run, so that
    /// of a program gets a time limit after it.
    ///
    /// # Errors
    /// The schedule is too long for a text.
    pub fn scenario(&self, case: &Case) -> Result<Scenario, Vec<InputError>> {
        let mut settings = self.settings(case);
        if let (run, Some(violation)) = self.execute(case, None)
            && run.has_failed()
            && run.engine().is_open()
        {
            settings.put("until", ParamValue::Time(violation.tick + 1));
        }
        if !case.schedule.is_empty() {
            settings.put("schedule", ParamValue::Schedule(self.entries(case).join(",")));
        }
        Scenario::parse(self.base.registry, &settings.canonical())
    }

    fn entries(&self, case: &Case) -> Vec<String> {
        case.schedule.iter().map(|entry| entry_text(entry, self.base.alphabet())).collect()
    }

    /// The parameters of the program, if the algorithm is one.
    fn program(&self) -> Option<&ProgramConfig> {
        self.base.has_program().then(|| self.base.config())
    }

    /// Whether a synchronous model states `rounds`, but the program has no `end_round`.
    pub(crate) fn ignores_round_limit(&self) -> bool {
        let limits_rounds = self.base.settings.has("rounds") && !self.model.asynchronous;
        limits_rounds && self.program().is_some_and(|program| !program.has_rounds())
    }

    fn is_program(&self) -> bool {
        self.program().is_some()
    }

    fn problem(&self) -> Option<ProblemKind> {
        self.program().map(|program| program.problem)
    }

    /// How many clients a program has.
    fn clients(&self) -> u32 {
        if self.is_program() { self.base.clients() } else { 0 }
    }

    /// The nodes that may be faulty, ascending.
    fn untrusted(&self) -> Vec<NodeId> {
        (0..self.base.n).filter(|node| !self.model.trusted.contains(node)).collect()
    }

    /// Whether something must hold eventually.
    fn has_goal(&self) -> bool {
        self.base.properties().iter().any(|property| property.kind == PropertyKind::Eventually)
    }

    /// Whether the run with the number `run` has no random faults. One run for each value has no faults
    /// at all, and a few are [planned](Self::planned_case).
    fn is_fixed(&self, run: u32) -> bool {
        run < self.base.values.into() || self.planned_case(run).is_some()
    }

    /// The run with this number, if its whole schedule is known before it begins.
    fn planned_case(&self, run: u32) -> Option<Case> {
        if run < GIVEN_RUNS && !self.given.is_empty() {
            let byzantine = self.model.liars_of(&self.given);
            let schedule = self.given.clone();
            return Some(Case { byzantine, schedule, ..swarm::without_faults(self, run) });
        }
        late::case(self, run).or_else(|| cuts::case(self, run))
    }

    /// Whether each run has another random graph.
    fn varies_graph(&self) -> bool {
        self.base.graph.is_random() && !self.base.settings.has("graph_seed")
    }

    /// The settings of a case, without its schedule.
    fn settings(&self, case: &Case) -> Settings {
        let mut settings = self.base.settings.clone();
        settings.put("seed", ParamValue::Int(case.seed));
        if case.byzantine.is_empty() {
            settings.forget("strategy");
        } else {
            settings.put("strategy", ParamValue::Word(case.strategy));
            settings.put("faulty", ParamValue::Ids(case.byzantine.clone()));
        }
        if self.base.literals.is_some() {
            let table = bivouac_programs::value_table(&self.base);
            let list = |values: Vec<Value>| {
                let items = values.into_iter().map(|value| table.data(value)).collect();
                ParamValue::Text(Data::List(items).to_string())
            };
            settings.put("values", list((0..self.base.values).map(Value).collect()));
            settings.put("inputs", list(case.inputs.clone()));
        } else if !case.inputs.is_empty() {
            settings.put("inputs", ParamValue::Values(case.inputs.clone()));
        }
        settings
    }

    fn execute(
        &self,
        case: &Case,
        source: Option<SourceFactory>,
    ) -> (Box<dyn ProtocolRun>, Option<Violation>) {
        let Outcome { run, violation, .. } = self.observe(case, source, |_| true);
        (run, violation)
    }

    /// Runs a case, and asks `goes_on` after each event of a program whether the run should go on.
    fn observe(
        &self,
        case: &Case,
        source: Option<SourceFactory>,
        mut goes_on: impl FnMut(&dyn ProtocolRun) -> bool,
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
        let is_judged = has_ended && self.judges(&scenario, &*run, violation.as_ref());
        let violation = violation.filter(|it| is_judged && !holds_up_client(it, case));
        let violation = violation.filter(|it| self.is_program() || had_time(it, run.engine()));
        let violation = violation.filter(|it| !(is_random && may_be_slow(it, run.engine())));
        let messages = u64::from(run.engine().trace().tally().sent);
        self.steps.fetch_add(run.steps() + MESSAGE_STEPS * messages, Relaxed);
        self.property_steps.fetch_add(run.property_steps(), Relaxed);
        Outcome { run, violation, is_judged }
    }

    fn start(
        &self,
        case: &Case,
        source: Option<SourceFactory>,
    ) -> (Box<dyn ProtocolRun>, Scenario) {
        // A program is parsed once.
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
            scenario(self.base.registry, self.settings(case), &mut Vec::new())
        };
        scenario.schedule.clone_from(&case.schedule);
        scenario.fault_source = source;
        (scenario.protocol.start(&scenario, Record::SumsOnly), scenario)
    }
}

/// The client of a log waits for the requests of the schedule, so it may miss the deadline.
fn holds_up_client(violation: &Violation, case: &Case) -> bool {
    violation.is_liveness() && case.schedule.iter().any(ScheduleEntry::is_request)
}

/// Timers that fire early put clocks apart, and the deadline gives nodes no time to make up for that.
fn may_be_slow(violation: &Violation, engine: &Engine) -> bool {
    let is_early = |entry: &_| matches!(entry, &ScheduleEntry::At(_, Action::Timeout(..)));
    matches!(violation.end, Some(RunEnd::Deadline { .. }))
        && engine.faults().outcomes().any(|(entry, _)| is_early(entry))
}

/// A built-in algorithm has no deadline. Its run may end too soon after the last fault to show that
/// it does not terminate, so such a run is no counterexample.
fn had_time(violation: &Violation, engine: &Engine) -> bool {
    matches!(violation.end, None | Some(RunEnd::Cycle { .. }))
        || engine.is_open()
        || 2 * engine.faults().stable() <= engine.now()
}
