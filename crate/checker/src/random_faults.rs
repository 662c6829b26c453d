//! Generates one random run: its inputs, its faulty nodes, and the [`RandomFaultSource`], which
//! supplies faults to the engine while the run is in progress. The `RandomFaultSource` chooses
//! crashes itself, and leaves network faults and lies to the current [`Period`].

use crate::period::{Period, TimedCrash, is_unreliable};
use crate::random::{Random, Stream};
use crate::{Case, Checker, Origin};
use bivouac_programs::SHUFFLED_KEYWORD;
use bivouac_protocol::Speed;
use bivouac_protocol::scenario::FaultSourceFactory;
use bivouac_scenario::model::{FaultKind, ProblemKind};
use bivouac_sim::engine::{FaultSource, Outgoing, Twin};
use bivouac_sim::schedule::{Action, MessageFault, ScheduleEntry};
use bivouac_sim::{NodeId, Tick, Value};
use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;

/// The maximum number of schedule entries that a random run gets.
const ENTRIES_MAX: usize = 2_000;
/// Replaces `ENTRIES_MAX` for slow algorithms, because shrinking takes several runs per entry.
const SLOW_ENTRIES_MAX: usize = 100;
/// The exclusive upper bound on the seed of a run, which keeps links to counterexamples short.
const SEED_BOUND: u64 = 1_000_000_000;

/// The probability (%) that all inputs are equal. Most kinds of validity can only be violated then.
const UNANIMOUS_PERCENT: u64 = 20;
/// With `problem=commit`, the probability (%) that all nodes vote to commit, in a run whose inputs
/// are not already unanimous. With any other inputs, only one decision is valid.
const ALL_COMMIT_PERCENT: u64 = 50;
/// Possible probabilities (%) that each input is drawn independently. With 0, just one node
/// differs, and its value is easily lost.
const INDEPENDENT_INPUT_PERCENT_CHOICES: [u64; 3] = [0, 100, 100];

/// The probability (%) that a run has as many faulty nodes as the model allows. Few bugs need
/// fewer.
const MOST_FAULTY_PERCENT: u64 = 85;
/// The probability (%) that a run with rounds has a [chain](RandomFaultSource::chain) of crashes,
/// in which one node per round crashes after reaching only the next. Independent crashes rarely
/// form such a chain.
const CHAIN_PERCENT: u64 = 10;
/// The probability (%) of a run in which faulty nodes never start. It catches programs that wait
/// for too many nodes.
const ABSENT_RUNS_PERCENT: u64 = 8;
/// In a run in which faulty nodes may never start, the probability (%) that this applies to each
/// faulty node. The others can still fail later.
const ABSENT_PERCENT: u64 = 75;
/// With `problem=custom`, the probability (%) that faulty nodes crash at fixed ticks. A property
/// such as "there is a leader" must also survive a crash while no handler runs.
const CRASH_WHILE_IDLE_PERCENT: u64 = 30;
/// The probability that a crash comes at a random time before an unreliable network stabilises. A
/// crash that is tied to a message comes early, before a partition has set the nodes apart.
const CRASH_BEFORE_STABILISATION_PERCENT: u64 = 30;
/// Possible probabilities (%) that each receiver still gets a broadcast during which the sender
/// crashes: no receiver, or a random half.
const REACHED_PERCENT_CHOICES: [u64; 2] = [0, 50];
/// A crash after a handler is this many times rarer than a crash during a send, because it hides
/// less from the other nodes.
const HANDLER_CRASH_DIVISOR: u64 = 5;

/// The value in [`RandomFaultSource::crashable_from`] for a node that has crashed for good.
const NEVER: Tick = Tick::MAX;

/// Draws the seed and inputs of the run numbered `run`, without any faults. The first runs have
/// unanimous inputs, one run per value.
pub(crate) fn draw_fault_free_case(checker: &Checker, run: u32) -> Case {
    let base = &checker.base;
    let mut random = Random::of_run(base.seed, run, Stream::Inputs);
    let base_inputs: Vec<Value> = base.inputs.iter().copied().take(base.n as usize).collect();
    let values: Vec<Value> = (0..base.values).map(Value).collect();
    let is_shuffled = base.settings.string("inputs").is_some_and(|text| text == SHUFFLED_KEYWORD);
    let inputs = if is_shuffled || base.settings.has("counts") {
        random.shuffled(base_inputs)
    } else if base.settings.has("inputs") {
        base_inputs
    } else if let Some(&value) = values.get(run as usize) {
        vec![value; base_inputs.len()]
    } else if random.chance(UNANIMOUS_PERCENT) {
        vec![random.one_of(&values); base_inputs.len()]
    } else if checker.problem() == Some(ProblemKind::Commit) && random.chance(ALL_COMMIT_PERCENT) {
        vec![values[0]; base_inputs.len()]
    } else {
        mixed_inputs(&values, base_inputs.len(), &mut random)
    };
    let seed = random.below(SEED_BOUND);
    Case { seed, inputs, byzantine: Vec::new(), strategy: "honest", schedule: Vec::new() }
}

/// `count` inputs that are not all equal.
fn mixed_inputs(values: &[Value], count: usize, random: &mut Random) -> Vec<Value> {
    let common = random.one_of(values);
    let independent = random.one_of(&INDEPENDENT_INPUT_PERCENT_CHOICES);
    let input = |_| if random.chance(independent) { random.one_of(values) } else { common };
    let mut inputs: Vec<Value> = (0..count).map(input).collect();
    if count > 0 && inputs.iter().all(|&input| input == inputs[0]) {
        inputs[random.index(count)] = values[(usize::from(inputs[0].0) + 1) % values.len()];
    }
    inputs
}

/// Chooses the random faults of one run while the engine executes it.
#[derive(Clone, Debug)]
pub(crate) struct RandomFaultSource {
    period: Period,
    /// The fault probabilities for later parts of this run, one entry for each branching point that
    /// has not been reached yet.
    later: VecDeque<Period>,
    /// The number of nodes plus clients.
    members: u32,
    /// For each faulty node, the tick from which it can crash again, or 0 if it has not crashed
    /// yet.
    crashable_from: BTreeMap<NodeId, Tick>,
    /// If not empty, one of these nodes crashes in each round, and its last broadcast reaches only
    /// the next node in the list, as in the proof that consensus takes t + 1 rounds. The last node
    /// does not crash.
    chain: Vec<NodeId>,
    entries_left: usize,
}

impl RandomFaultSource {
    /// Prepares the random run that `origin` identifies. Returns its seed, inputs and initial
    /// schedule as a `Case`, and the source that adds further faults while it runs.
    pub(crate) fn draw(checker: &Checker, origin: &Origin) -> (Case, Self) {
        let base = &checker.base;
        let model = checker.model();
        let planned = checker.planned_case(origin.first);
        let mut case = planned.unwrap_or_else(|| draw_fault_free_case(checker, origin.first));
        let mut random = Random::of_run(base.seed, origin.first, Stream::Faults);
        let mut faulty = random.shuffled(checker.possibly_faulty_nodes());
        let max = model.t as usize;
        let count = if random.chance(MOST_FAULTY_PERCENT) { max } else { random.index(max + 1) };
        let is_fixed = checker.is_fixed(origin.first);
        // Nodes that the check names as Byzantine need not crash, because they can stay silent.
        faulty.truncate(if is_fixed || !base.faulty.is_empty() { 0 } else { count });
        faulty.sort_unstable();
        if model.faults == FaultKind::Byzantine {
            case.byzantine.extend(faulty.iter().chain(&base.faulty));
            case.strategy = random.one_of(&checker.strategies);
        }
        let mut periods = vec![Period::new(checker, &case, 0, case.seed, random)];
        if is_fixed {
            periods[0].stable = 0;
        }
        for &fork in &origin.forks {
            periods.push(Period::of_fork(checker, &case, fork, &periods));
        }
        let mut source = Self {
            period: periods.remove(0),
            later: periods.into(),
            members: base.n + checker.client_count(),
            crashable_from: faulty.iter().map(|&node| (node, 0)).collect(),
            chain: Vec::new(),
            entries_left: match base.protocol.algorithm().speed {
                _ if is_fixed => 0,
                Speed::Slow => SLOW_ENTRIES_MAX,
                _ => ENTRIES_MAX,
            },
        };
        case.schedule.extend(source.plan_crashes(checker, origin.first, faulty));
        (case, source)
    }

    /// Randomly chooses a pattern of crashes for the `faulty` nodes, or none. Returns the schedule
    /// entries that are known before the run starts.
    fn plan_crashes(
        &mut self,
        checker: &Checker,
        run: u32,
        faulty: Vec<NodeId>,
    ) -> Vec<ScheduleEntry> {
        let period = &mut self.period;
        let mut random = Random::of_run(checker.base.seed, run, Stream::Crashes);
        let is_custom = checker.problem() == Some(ProblemKind::Custom);
        let mut crashes: Vec<(Tick, NodeId)> = Vec::new();
        if checker.scale.has_rounds && random.chance(CHAIN_PERCENT) {
            self.chain = random.shuffled(faulty);
            self.chain.push(random.below(checker.base.n.into()) as NodeId);
            period.rates.crash = 0;
        } else if period.random.chance(ABSENT_RUNS_PERCENT) {
            let absent = faulty.into_iter().filter(|_| period.random.chance(ABSENT_PERCENT));
            crashes.extend(absent.map(|node| (0, node)));
        } else if is_custom && random.chance(CRASH_WHILE_IDLE_PERCENT) {
            crashes.extend(faulty.into_iter().map(|node| (random.below(period.stable), node)));
        } else if is_unreliable(checker.model())
            && random.chance(CRASH_BEFORE_STABILISATION_PERCENT)
        {
            let tick = random.below(period.stable);
            period.timed_crash = Some(TimedCrash { tick, restarts: false });
        }
        crashes.sort_unstable();
        self.crashable_from.extend(crashes.iter().map(|&(_, node)| (node, NEVER)));
        let entry = |(tick, node)| ScheduleEntry::At(tick, Action::Crash(node));
        crashes.into_iter().map(entry).collect()
    }

    /// Wraps this source in a factory that gives each engine run its own copy.
    pub(crate) fn into_factory(self) -> FaultSourceFactory {
        FaultSourceFactory(Arc::new(move || Box::new(self.clone())))
    }

    /// The tick from which on only Byzantine nodes cause new faults.
    pub(crate) fn stabilisation_tick(&self) -> Tick {
        self.later.back().unwrap_or(&self.period).stable
    }

    /// Whether a timer may fire early at any time in this run.
    pub(crate) fn has_early_timers(&self) -> bool {
        self.period.has_early_timers() || self.later.iter().any(Period::has_early_timers)
    }

    /// Whether, at any time in this run, liars may replace strings in messages with other [string
    /// constants](Checker::words) of the program.
    pub(crate) fn may_replace_strings(&self) -> bool {
        self.later.iter().chain([&self.period]).any(|period| period.liars.may_replace_strings())
    }

    /// Switches to the fault probabilities that apply at `now`, and then calls `draw` for new
    /// schedule entries, unless the run already has as many entries as it may have.
    fn draw_within_budget(
        &mut self,
        now: Tick,
        draw: impl FnOnce(&mut Self) -> Vec<ScheduleEntry>,
    ) -> Vec<ScheduleEntry> {
        while let Some(next) = self.later.pop_front_if(|next| next.start <= now) {
            let before = std::mem::replace(&mut self.period, next);
            self.period.inherit(before);
            self.chain.clear();
            self.choose_faulty_again();
        }
        let entries = if self.entries_left > 0 { draw(self) } else { Vec::new() };
        self.entries_left = self.entries_left.saturating_sub(entries.len());
        entries
    }

    /// Changes which nodes are faulty when a new part of the run begins: faulty nodes that have not
    /// crashed yet are replaced with the nodes in `period.suspects`.
    fn choose_faulty_again(&mut self) {
        if self.period.suspects.is_empty() {
            return;
        }
        let count = self.crashable_from.len();
        self.crashable_from.retain(|_, &mut tick| tick > 0);
        for &node in &self.period.suspects {
            if self.crashable_from.len() < count {
                self.crashable_from.entry(node).or_insert(0);
            }
        }
    }

    fn may_crash(&self, now: Tick, node: NodeId) -> bool {
        now < self.period.stable && self.crashable_from.get(&node).is_some_and(|&tick| tick <= now)
    }

    /// Randomly decides whether the sender of `message` crashes while sending it. If so, returns
    /// the nodes that still get the rest of the broadcast.
    fn draw_crash_during_send(&mut self, message: &Outgoing) -> Option<Vec<NodeId>> {
        let sender = message.id.from;
        if !self.may_crash(message.now, sender) {
            return None;
        }
        let round = usize::from(message.view.key.round());
        if let Some(&[node, next]) = self.chain.array_windows().nth(round.saturating_sub(1))
            && node == sender
            && next != sender
        {
            return Some(vec![next]);
        }
        let Period { random, rates, .. } = &mut self.period;
        if !random.chance(rates.crash) {
            return None;
        }
        let reached = random.one_of(&REACHED_PERCENT_CHOICES);
        Some((0..self.members).filter(|&node| node != sender && random.chance(reached)).collect())
    }

    fn draw_message_faults(&mut self, message: &Outgoing) -> Vec<ScheduleEntry> {
        let id = message.id;
        let on = |fault| ScheduleEntry::On(id.into(), fault);
        let counters = [id.from.into(), id.to.into(), id.count.into()];
        self.period.random = Random::new(self.period.seed, &counters);
        if let Some(reached) = self.draw_crash_during_send(message) {
            self.crashable_from.insert(id.from, NEVER);
            return vec![on(MessageFault::Crash(reached))];
        }
        let mut entries = self.period.liars.on_send(message);
        if entries.contains(&on(MessageFault::Drop)) {
            return entries;
        }
        entries.extend(self.period.draw_duplicate(message.now).map(on));
        let fate = self.period.draw_delay_or_loss(message);
        match self
            .later
            .iter_mut()
            .fold(fate, |fate, period| period.revise_delay_or_loss(message, fate))
        {
            Some(0) => {}
            Some(ticks) => entries.push(on(MessageFault::Delay(ticks))),
            None => entries.push(on(MessageFault::Drop)),
        }
        entries
    }

    /// Draws the crashes that follow a handler of `node`. A node that will restart only crashes
    /// between handlers, because within one the engine does not know what the node has written to
    /// its disk.
    fn draw_node_faults(&mut self, now: Tick, node: NodeId) -> Vec<ScheduleEntry> {
        if let Some(crash) = self.period.timed_crash.take_if(|crash| crash.tick <= now) {
            let mut up: Vec<NodeId> = self.crashable_from.keys().copied().collect();
            up.retain(|&faulty| self.may_crash(now, faulty));
            if !up.is_empty() {
                let victim = self.period.random.one_of(&up);
                return self.crash_entries(now, victim, crash.restarts);
            }
        }
        if !self.may_crash(now, node) {
            return Vec::new();
        }
        let Period { random, rates, .. } = &mut self.period;
        let restarts = random.chance(rates.restart);
        if restarts || random.chance(rates.crash / HANDLER_CRASH_DIVISOR) {
            return self.crash_entries(now, node, restarts);
        }
        Vec::new()
    }

    /// The entries that crash `node` at the tick after `now`.
    fn crash_entries(&mut self, now: Tick, node: NodeId, restarts: bool) -> Vec<ScheduleEntry> {
        let crash = ScheduleEntry::At(now + 1, Action::Crash(node));
        if !restarts {
            self.crashable_from.insert(node, NEVER);
            return vec![crash];
        }
        let back = now + 2 + self.period.random.below(self.period.downtime);
        self.crashable_from.insert(node, back + 1);
        vec![crash, ScheduleEntry::At(back, Action::Restart(node))]
    }
}

impl FaultSource for RandomFaultSource {
    fn twins(&mut self) -> Vec<Twin> {
        self.period.liars.twins.clone()
    }

    fn on_send(&mut self, message: &Outgoing) -> Vec<ScheduleEntry> {
        self.draw_within_budget(message.now, |source| source.draw_message_faults(message))
    }

    fn on_twin_send(&mut self, message: &Outgoing) -> Vec<ScheduleEntry> {
        self.draw_within_budget(message.now, |Self { period, .. }| {
            let delay = if period.asynchronous { period.draw_delay(message) } else { 0 };
            period.liars.on_twin_send(message, delay)
        })
    }

    fn on_handler(&mut self, now: Tick, node: NodeId) -> Vec<ScheduleEntry> {
        self.draw_within_budget(now, |source| {
            source.period.random = Random::new(source.period.seed, &[now, node.into(), 0, 0]);
            let mut entries = source.draw_node_faults(now, node);
            entries.extend(source.period.draw_early_timer(now));
            entries
        })
    }
}
