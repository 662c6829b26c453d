//! Sets up a check: reads the scenario and its fault model, and measures how long the algorithm
//! takes, so that delays and the deadline can be scaled to it.

use crate::TICKS_MAX;
use crate::unjudged::{EVENTS_MAX, is_out_of_budget};
use crate::vocabulary::Vocabulary;
use crate::{Case, Checker, lies, random_faults};
use bivouac_interpreter::source_text;
use bivouac_programs::SHUFFLED_KEYWORD;
use bivouac_programs::{ProgramConfig, Stop, USUAL_DELAYS};
use bivouac_protocol::Registry;
use bivouac_protocol::rewriting::plain_text;
use bivouac_protocol::run::too_large_for_engine;
use bivouac_protocol::{Scenario, SimulatedRun};
use bivouac_scenario::model::Model;
use bivouac_scenario::params::Role;
use bivouac_scenario::{
    Allowed, InputError, Pairs, ParamValue, Settings, Source, escape, unescape,
};
use bivouac_sim::schedule::{Action, ScheduleEntry};
use bivouac_sim::trace::Record;
use bivouac_sim::{NodeId, Tick};
use std::sync::Arc;

/// How many runs without faults are measured.
const CALIBRATION_RUNS: u32 = 9;
/// To measure how long the algorithm takes to recover from a crash, the checker makes one extra run
/// for each node with an id below this number, and for the last node, with that node crashed.
const CRASHED_MAX: NodeId = 4;
/// The minimum deadline for liveness properties, as a multiple of a run's usual duration. The
/// [extra time](bivouac_programs::grace_period) for which a run continues after all nodes have
/// finished is then one usual duration.
pub(crate) const DEADLINE_USUAL: Tick = 100;
/// The minimum deadline, as a multiple of the slowest measured run, which already includes a
/// timeout.
pub(crate) const DEADLINE_SLOWEST: Tick = 10;
/// The minimum deadline during measurement, as a multiple of the longest timer. A program may count
/// many short timers to make one timeout.
const MEASURING_TIMERS: Tick = 400;
/// The latest deadline that the checker sets. The checker's delays can last just as long, so no
/// program can wait them out.
const DEADLINE_MAX: Tick = TICKS_MAX / 2;

type Errors = Vec<InputError>;

/// The times by which delays and the deadline are scaled.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Scale {
    /// The usual duration of a run in ticks: the longest timer or the time of a run without faults,
    /// whichever is longer.
    pub(crate) usual: Tick,
    /// The longest measured time until termination, including runs in which a node is crashed from
    /// the start. This reveals timeouts that a program counts in many short timers.
    pub(crate) slowest: Tick,
    pub(crate) has_rounds: bool,
}

/// Fills in the scenario text for a check. For a Python program, this adds the settings from its
/// `# bivouac:` line. For a built-in algorithm that has no key `f`, it renames `f` to the
/// algorithm's own key, such as `m`.
pub fn complete_scenario_text(registry: &'static Registry, text: &str) -> String {
    let Some(scenario) = Scenario::read(registry, text, Source::File).scenario else {
        return text.into();
    };
    let algorithm = scenario.protocol.algorithm();
    if algorithm.has_program {
        let pairs = Pairs::of(&plain_text(registry, text));
        // Prefer the program in the text: if that has an error, `scenario` holds a fallback program
        // instead.
        let written = pairs.get("py").and_then(unescape).map(|it| source_text(&it));
        let program = written.as_ref().unwrap_or(&scenario.config::<ProgramConfig>().text);
        return pairs.or_first_line(program).to_string();
    }
    let tolerance = algorithm.tolerance.filter(|&key| key == "f" || !scenario.settings.has(key));
    let renamed = |key| if key == "f" { tolerance.unwrap_or("t_max") } else { key };
    let pairs = Pairs::of(text);
    pairs.iter().map(|(key, value)| (renamed(key), value)).collect::<Pairs>().to_string()
}

fn refuse<T>(settings: &Settings, key: &str, allowed: Allowed) -> Result<T, Errors> {
    let got = settings.get(key).map_or_default(|value| value.to_display_text());
    Err(vec![InputError::bad_value(key, &got, allowed)])
}

/// The strategies for Byzantine nodes from which each run draws one. A built-in algorithm faces its
/// own strategies in half of the runs, because unlike scheduled lies they can go on forever and can
/// mine blocks.
fn strategies(scenario: &Scenario) -> Result<Vec<&'static str>, Errors> {
    let settings = &scenario.settings;
    let declared = settings.choices("strategy");
    match (scenario.has_program(), settings.has("strategy")) {
        (true, true) => refuse(settings, "strategy", Allowed::Unchosen),
        (false, true) => Ok(settings.choice("strategy").into_iter().collect()),
        (false, false) if !declared.is_empty() => {
            Ok(declared.iter().flat_map(|&name| [name, "honest"]).collect())
        }
        _ => Ok(vec!["honest"]),
    }
}

/// Adds the settings that the checker's runs of a Python program need: a deadline for liveness
/// properties and, for a replicated log, a client that sends requests.
fn prepare_program(settings: &mut Settings, scenario: &Scenario) -> Result<(), Errors> {
    let program: &ProgramConfig = scenario.config();
    if program.stop == Stop::Agreed {
        return refuse(settings, "stop", Allowed::Nothing);
    }
    if settings.choice("timing") == Some("async")
        && (program.has_rounds() || program.detects_silence())
    {
        return refuse(settings, "timing", Allowed::Synchronous);
    }
    settings.remove("until");
    // On the page, users set `requests=off` only to hide the client, so the checker ignores that
    // setting. It is respected only if it comes from a program's first line or from an assignment.
    let is_stated =
        settings.has("properties") || Pairs::from_first_line(&program.text).has("requests");
    if !is_stated {
        settings.remove("requests");
    }
    if settings.choice("problem") == Some("log") && !settings.has("requests") {
        settings.set("requests", ParamValue::Word("on"));
    }
    if program.signatures.is_none() {
        settings.set("signatures", ParamValue::Word("off"));
    }
    let deadline = program.deadline.unwrap_or(USUAL_DELAYS * scenario.network.delay);
    settings.set("deadline", ParamValue::Time(deadline));
    Ok(())
}

/// The keys in `settings` that set specific faults, which the checker wants to choose itself.
fn fault_keys(settings: &Settings) -> impl Iterator<Item = &'static str> {
    let faults =
        settings.params().filter(|param| param.role == Role::Fault || param.key == "faulty");
    faults.map(|param| param.key).filter(|key| settings.has(key))
}

/// Whether only the schedule makes blocks. The checker's runs would then have none to judge.
fn is_drawn_by_hand(settings: &Settings) -> bool {
    settings.choice("draw") == Some("manual")
}

/// The nodes that are Byzantine in all runs of a check, and stay so in its counterexample. A check
/// of a built-in algorithm can name them in `faulty`; otherwise there are none.
fn fixed_byzantine(scenario: &Scenario) -> &[NodeId] {
    let may_lie =
        scenario.values_by_key().get("faults").is_some_and(|faults| faults == "byzantine");
    let are_named = scenario.settings.ids("faulty").is_some();
    if are_named && may_lie && !scenario.has_program() { &scenario.faulty } else { &[] }
}

/// Derives from the user's `scenario` the one that all runs of a check start from. It has no faults
/// apart from [`fixed_byzantine`], and explicitly sets everything that must be the same in all runs.
fn base_scenario(scenario: &Scenario) -> Result<Scenario, Errors> {
    let mut settings = scenario.settings.clone();
    if scenario.has_program() {
        prepare_program(&mut settings, scenario)?;
    }
    let fixed = fixed_byzantine(scenario);
    if !fixed.is_empty() {
        settings.remove("faulty");
        settings.set("t", ParamValue::Int(fixed.len() as u64));
        let honest = (0..scenario.n).filter(|node| !fixed.contains(node));
        settings.set("trusted", ParamValue::Ids(honest.collect()));
    }
    let is_count = !settings.has("t") || settings.int("t").is_some();
    if let Some(key) = fault_keys(&settings).next().or((!is_count).then_some("t")) {
        return refuse(&settings, key, Allowed::Unchosen);
    }
    if is_drawn_by_hand(&settings) {
        return refuse(&settings, "draw", Allowed::Nothing);
    }
    let is_election =
        settings.choice("problem") == Some("election") && scenario.named_values.is_none();
    let usual = ["faults", "timing"].into_iter().filter_map(|key| {
        let param = scenario.settings.params().find(|param| param.key == key)?;
        Some((
            key,
            param
                .kind
                .read(key, &scenario.derived_default(key)?, scenario.registry.params.python)
                .ok()?,
        ))
    });
    let defaults = usual.chain([("order", ParamValue::Word("random"))]);
    let inputs = is_election.then(|| ("inputs", ParamValue::Text(SHUFFLED_KEYWORD.into())));
    for (key, value) in defaults.chain(inputs) {
        if settings.has_param(key) && !settings.has(key) {
            settings.set(key, value);
        }
    }
    let is_missing = |key: &&str| settings.has_param(key) && !settings.has(key);
    if let Some(key) = ["faults", "timing", "problem"].into_iter().find(is_missing) {
        return refuse(&settings, key, Allowed::Model);
    }
    let tolerance = scenario.protocol.algorithm().tolerance;
    let t = ["t", "t_max"].into_iter().chain(tolerance).find_map(|key| settings.int(key));
    settings.set("t_max", ParamValue::Int(t.unwrap_or(0)));
    settings.set("t", ParamValue::Int(t.unwrap_or(0)));
    // Set the number of tolerated faults (such as `f` or `m`) explicitly now, because its default
    // depends on the number of faulty nodes, which varies between runs.
    if let Some(key) = tolerance
        && let Some(text) =
            Scenario::of(scenario.registry, settings.clone())?.values_by_key().get(key)
    {
        settings.set(key, ParamValue::Int(text.parse().expect("a tolerance is a number")));
    }
    for key in ["t", "c", "d", "at"] {
        settings.remove(key);
    }
    if !fixed.is_empty() {
        settings.set("faulty", ParamValue::Ids(fixed.to_vec()));
    }
    settings.set("strategy", ParamValue::Word("honest"));
    Scenario::of(scenario.registry, settings)
}

impl Checker {
    /// Creates the checker for a scenario's text, whose `seed` becomes the seed of the search. This
    /// already executes a few runs, to measure the algorithm's timing.
    ///
    /// # Errors
    ///
    /// If the text is invalid, states no fault model, sets specific faults, or has too many
    /// messages.
    pub fn new(registry: &'static Registry, text: &str) -> Result<Self, Errors> {
        let scenario = Scenario::parse(registry, &complete_scenario_text(registry, text))?;
        let base = base_scenario(&scenario)?;
        let strategies = strategies(&scenario)?;
        if let Some(error) = too_large_for_engine(&base, Record::Everything) {
            return Err(vec![error]);
        }
        let Some(model) = Model::of(&base.settings).map(Arc::new) else {
            return refuse(&base.settings, "faults", Allowed::Model);
        };
        let mut checker = Self {
            base,
            model,
            strategies,
            scale: Scale::default(),
            vocabulary: Vocabulary::default(),
            words: Arc::default(),
            prescribed_schedule: Vec::new(),
            steps: Arc::default(),
            property_steps: Arc::default(),
        };
        let first = checker.calibration_run(0, None);
        if checker.model().asynchronous && first.engine().announces_rounds() {
            return refuse(&checker.base.settings, "timing", Allowed::Synchronous);
        }
        let sets_deadline = checker.is_program() && !scenario.settings.has("deadline");
        let delays = USUAL_DELAYS * checker.base.network.delay;
        let generous = delays.max(MEASURING_TIMERS * first.engine().longest_timer());
        if sets_deadline {
            checker.set_deadline(generous)?;
        }
        checker.scale = checker.measure(first.engine().announces_rounds());
        checker.words = lies::string_constants(&checker).into();
        if sets_deadline {
            let Scale { usual, slowest, .. } = checker.scale;
            let usual = usual.max(checker.time_without_deadline(generous)?);
            checker.set_deadline((DEADLINE_USUAL * usual).max(DEADLINE_SLOWEST * slowest))?;
        }
        Ok(checker)
    }

    /// Makes the first runs use `schedule` instead of random faults. An empty schedule changes
    /// nothing.
    ///
    /// # Errors
    ///
    /// If the schedule cannot be parsed, or has a fault that the model does not allow.
    pub(crate) fn with_schedule(mut self, schedule: &str) -> Result<Self, Errors> {
        if schedule.is_empty() {
            return Ok(self);
        }
        let text = format!("{}&schedule={}", self.base.canonical_text(), escape(schedule));
        let entries = Scenario::parse(self.base.registry, &text)?.schedule;
        if !self.model.allows(&self.model.required_liars(&entries), &entries) {
            return Err(vec![InputError::bad_value("schedule", schedule, Allowed::WithinModel)]);
        }
        self.prescribed_schedule = entries;
        Ok(self)
    }

    /// Sets the deadline of all runs to `ticks`, rounded up to a whole second.
    fn set_deadline(&mut self, ticks: Tick) -> Result<(), Errors> {
        let mut settings = self.base.settings.clone();
        settings
            .set("deadline", ParamValue::Time(ticks.next_multiple_of(1_000_000).min(DEADLINE_MAX)));
        self.base = Scenario::of(self.base.registry, settings)?;
        Ok(())
    }

    /// Measures how many ticks a run without faults or deadline needs to fail or, with
    /// `stop=quiet`, to run out of events. Returns 0 if it does neither within `limit` ticks. The
    /// deadline must cover this time, because with a deadline a run ends soon after the nodes
    /// finish, which could hide the failure.
    fn time_without_deadline(&self, limit: Tick) -> Result<Tick, Errors> {
        let mut settings = self.base.settings.clone();
        settings.remove("deadline");
        let scenario = Scenario::of(self.base.registry, settings)?;
        let mut run = scenario.protocol.start(&scenario, Record::TotalsWithoutDigest);
        let mut ends = |_| run.engine().now() > limit || run.has_failed() || run.advance(1);
        if !(0..EVENTS_MAX).any(&mut ends) {
            return Ok(0);
        }
        let now = run.engine().now();
        let is_at_rest = now <= limit && run.engine().is_sending_allowed();
        let waits_for_rest = scenario.config::<ProgramConfig>().stop == Stop::Quiet;
        let counts = match run.judge(&scenario).failure() {
            Some(violation) if run.has_failed() => !is_out_of_budget(violation),
            _ => is_at_rest && waits_for_rest,
        };
        Ok(if counts { now + 1 } else { 0 })
    }

    /// Executes one run to measure the algorithm's timing, without faults or with the node
    /// `crashed` never starting. A Python program is stopped once its nodes have finished.
    /// Otherwise timers that keep growing would lengthen the deadline, which would let them grow
    /// further.
    fn calibration_run(&self, run: u32, crashed: Option<NodeId>) -> Box<dyn SimulatedRun> {
        let schedule =
            Vec::from_iter(crashed.map(|node| ScheduleEntry::At(0, Action::Crash(node))));
        let case = Case { schedule, ..random_faults::draw_fault_free_case(self, run) };
        let mut run = self
            .start(&case, self.is_program().then(|| self.vocabulary.recording_fault_source()))
            .0;
        let events = if self.is_program() { EVENTS_MAX } else { u32::MAX };
        for _ in 0..events {
            if run.advance(1)
                || run.has_failed()
                || (self.is_program() && run.liveness_met_at().is_some())
            {
                break;
            }
        }
        run
    }

    fn measure(&self, has_rounds: bool) -> Scale {
        let mut times = Vec::new();
        let mut terminates = false;
        for run in (0..CALIBRATION_RUNS).map(|run| self.calibration_run(run, None)) {
            let engine = run.engine();
            let at_rest = (engine.is_sending_allowed() && !run.has_failed()).then(|| engine.now());
            terminates |= run.liveness_met_at().is_some();
            // Add one tick to the longest timer, so that this timer can still fire in the extra
            // time for which a run continues after the nodes have finished.
            times.push(
                run.liveness_met_at().or(at_rest).unwrap_or(0).max(engine.longest_timer() + 1),
            );
            // Stop measuring after an error, because a run that uses up its steps takes seconds.
            // The search will report the error.
            if run.has_failed() && run.judge(&self.base).error.is_some() {
                terminates = false;
                break;
            }
        }
        times.sort_unstable();
        let usual = times[times.len() / 2].max(2 * self.base.network.delay);
        let n = self.base.n;
        let crashed = (0..n).filter(|&node| terminates && (node < CRASHED_MAX || node == n - 1));
        let crashed =
            crashed.filter_map(|node| self.calibration_run(0, Some(node)).liveness_met_at());
        let slowest = crashed.chain(times).fold(usual, Tick::max);
        Scale { usual, slowest, has_rounds }
    }
}

/// Converts the scenario of a single run into the text of a check with as many faulty nodes. If the
/// scenario names its faulty nodes, all others are trusted.
pub fn of_run(run: &Scenario) -> String {
    let mut settings = run.settings.clone();
    if settings.ids("faulty").is_some() {
        let honest = (0..run.n).filter(|&node| run.is_honest(node));
        settings.set("trusted", ParamValue::Ids(honest.collect()));
    }
    settings.set("t_max", ParamValue::Int(run.faulty.len() as u64));
    for key in fault_keys(&run.settings).chain(["t", "strategy", "title"]) {
        settings.remove(key);
    }
    if is_drawn_by_hand(&settings) {
        settings.remove("draw");
    }
    settings.canonical_text()
}
