//! Random faults. Each run switches on a random subset of the kinds that the model allows, each
//! with a random strength (swarm testing; Groce et al. 2012).

use super::lies::Liars;
use super::{Case, Checker};
use bivouac_interpreter::Data;
use bivouac_protocols::program::Content;
use bivouac_protocols::protocol::Speed;
use bivouac_protocols::protocol::scenario::SourceFactory;
use bivouac_scenario::model::{FaultKind, Model, ProblemKind};
use bivouac_scenario::params::TICKS_MAX;
use bivouac_sim::engine::{FaultSource, Outgoing, Twin};
use bivouac_sim::rng::{DrawState, Draws, Purpose, below};
use bivouac_sim::schedule::{Action, MessageFault, MessageId, ScheduleEntry};
use bivouac_sim::{NodeId, Tick, Value};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// After so many entries a run gets no more faults.
const ENTRIES_MAX: usize = 2_000;
/// The same for slow algorithms, because shrinking takes several runs for each entry.
const SLOW_ENTRIES_MAX: usize = 100;

/// How many kinds of message a run can single out: the first ones that are sent.
const KINDS_MAX: usize = 5;

/// Random choices. Probabilities are in per cent.
#[derive(Clone, Debug)]
pub(super) struct Random(Draws);

impl Random {
    /// The same seed and counters give the same choices.
    pub(super) fn new(seed: u64, counters: &[u64]) -> Self {
        Self(Draws::new(seed, Purpose::SEARCH, counters))
    }

    pub(super) fn below(&mut self, limit: u64) -> u64 {
        below(limit, self.0.next_u64())
    }

    pub(super) fn index(&mut self, length: usize) -> usize {
        self.below(length as u64) as usize
    }

    pub(super) fn chance(&mut self, percent: u64) -> bool {
        percent > 0 && self.below(100) < percent
    }

    pub(super) fn one_of<T: Clone>(&mut self, all: &[T]) -> T {
        all[self.index(all.len())].clone()
    }

    fn shuffled<T>(&mut self, mut all: Vec<T>) -> Vec<T> {
        all.sort_by_cached_key(|_| self.0.next_u64());
        all
    }
}

/// The seed and the inputs of a run. Unanimous inputs come first.
pub(super) fn without_faults(checker: &Checker, run: u32) -> Case {
    let base = &checker.base;
    let mut random = Random::new(base.seed, &[run.into(), 0]);
    let given: Vec<Value> = base.inputs.iter().copied().take(base.n as usize).collect();
    let values: Vec<Value> = (0..base.values).map(Value).collect();
    let inputs = if base.settings.string("inputs").is_some_and(|text| text == "shuffled") {
        random.shuffled(given)
    } else if base.settings.has("inputs") {
        given
    } else if let Some(&value) = values.get(run as usize) {
        vec![value; given.len()]
    } else if random.chance(20) {
        vec![random.one_of(&values); given.len()]
    } else if checker.problem() == Some(ProblemKind::Commit) && random.chance(50) {
        // With any other inputs there is only one valid decision.
        vec![values[0]; given.len()]
    } else {
        let (common, others) = (random.one_of(&values), random.one_of(&[0, 100, 100]));
        let mut input = || if random.chance(others) { random.one_of(&values) } else { common };
        let mut inputs: Vec<Value> = given.iter().map(|_| input()).collect();
        if !inputs.is_empty() && inputs.iter().all(|&it| it == inputs[0]) {
            inputs[random.index(given.len())] = Value((inputs[0].0 + 1) % base.values);
        }
        inputs
    };
    let seed = random.below(1_000_000_000);
    Case { seed, inputs, byzantine: Vec::new(), strategy: "honest", schedule: Vec::new() }
}

/// The start of the run with a number, and the source of its further faults.
pub(super) fn draw(checker: &Checker, run: u32) -> (Case, SourceFactory) {
    let (base, model) = (&checker.base, checker.model());
    let mut case = without_faults(checker, run);
    let mut random = Random::new(base.seed, &[run.into(), 1]);
    let mut faulty =
        random.shuffled((0..base.n).filter(|it| !model.trusted.contains(it)).collect());
    let most = model.t as usize;
    faulty.truncate(if random.chance(85) { most } else { random.index(most + 1) });
    let is_plain = run < base.values.into();
    if is_plain {
        faulty.clear();
    }
    faulty.sort_unstable();
    if model.faults == FaultKind::Byzantine {
        case.byzantine.clone_from(&faulty);
        case.strategy = random.one_of(&checker.strategies);
    }
    let mut swarm = Swarm::new(checker, &case, &faulty, random);
    if is_plain {
        swarm.stable = 0;
    }
    let mut random = Random::new(base.seed, &[run.into(), 2]);
    if checker.scale.has_rounds && random.chance(10) {
        swarm.chain = random.shuffled(faulty);
        swarm.chain.push(random.below(base.n.into()) as NodeId);
        swarm.strengths.crash = 0;
    } else if swarm.random.chance(8) {
        faulty.retain(|_| swarm.random.chance(75));
        for node in faulty {
            swarm.up_from.remove(&node);
            case.schedule.push(ScheduleEntry::At(0, Action::Crash(node)));
        }
    } else if checker.problem() == Some(ProblemKind::Custom) && random.chance(30) {
        // A property such as "there is a leader" must also survive a crash when all is quiet.
        swarm.up_from.clear();
        let crash = |node| ScheduleEntry::At(random.below(swarm.stable), Action::Crash(node));
        case.schedule.extend(faulty.into_iter().map(crash));
        case.schedule.sort_by_key(ScheduleEntry::order);
    }
    (case, SourceFactory(Arc::new(move || Box::new(swarm.clone()))))
}

/// How likely each kind of fault is in one run.
#[derive(Clone, Debug)]
struct Strengths {
    /// That a message is held up by itself, or together with its class.
    single: u64,
    class: u64,
    /// That a node is cut off when it sends its first message of a class.
    isolation: u64,
    /// That the first node to decide is cut off, so that the others must decide without it.
    decider: u64,
    /// That a message that is held up is lost.
    loss: u64,
    duplicate: u64,
    crash: u64,
    restart: u64,
}

impl Strengths {
    fn new(model: &Model, random: &mut Random) -> Self {
        let unreliable = model.asynchronous || model.lossy;
        let mut strength = |allowed, all: &[u64]| if allowed { random.one_of(all) } else { 0 };
        Self {
            single: strength(unreliable, &[0, 0, 10, 40]),
            class: strength(unreliable, &[0, 30, 50, 70]),
            isolation: strength(unreliable, &[0, 0, 15, 40]),
            decider: strength(unreliable, &[0, 100]),
            loss: if model.asynchronous { strength(model.lossy, &[0, 50, 100]) } else { 100 },
            duplicate: strength(model.lossy, &[0, 0, 20]),
            crash: match model.faults {
                FaultKind::Crash => strength(true, &[0, 2, 10, 25]),
                FaultKind::Restart => strength(true, &[0, 0, 0, 0, 2, 20]),
                FaultKind::Byzantine => strength(true, &[0, 0, 0, 0, 0, 0, 0, 10]),
            },
            restart: strength(model.faults == FaultKind::Restart, &[0, 0, 5, 30]),
        }
    }
}

#[derive(Clone, Debug)]
struct Swarm {
    random: Random,
    seed: u64,
    n: u32,
    asynchronous: bool,
    strengths: Strengths,
    /// From this tick on, only Byzantine nodes cause new faults.
    stable: Tick,
    /// The longest delay, and the longest time until a restart.
    longest: Tick,
    downtime: Tick,
    /// Whether messages of one class to different receivers have different fates.
    by_receiver: bool,
    classes: BTreeSet<u64>,
    kinds: Vec<u64>,
    /// The index of the only kind that is disturbed, if there is one.
    target: Option<usize>,
    /// The only node that gets this kind in time, and until when.
    witness: Option<(NodeId, Tick)>,
    /// The nodes that are cut off from the others, and until when.
    isolated: (Vec<NodeId>, Tick),
    /// The nodes that may still crash, and from when.
    up_from: BTreeMap<NodeId, Tick>,
    /// If not empty: one of these nodes crashes in each round, and reaches only the next one, as in
    /// the proof that consensus takes t + 1 rounds. The last one does not crash.
    chain: Vec<NodeId>,
    liars: Liars,
    entries_left: usize,
}

/// Two hashes of a message. Its kind is its strings. Its class also has its sender, its round and
/// its whole numbers.
fn kind_and_class(message: &Outgoing) -> (u64, u64) {
    let mut kind = DrawState::new(0, 0);
    let mut class = DrawState::new(message.id.from.into(), message.view.key.round().into());
    for (_, data) in Content::fields_of(message.message) {
        match data {
            Data::Int(int) => class = class.by(&[int.cast_unsigned()]),
            Data::Text(text) | Data::Name(text) | Data::Instance(text, _) => {
                kind = text.bytes().fold(kind, |hash, byte| hash.by(&[byte.into()]));
            }
            _ => {}
        }
    }
    (kind.bits(), class.by(&[kind.bits()]).bits())
}

impl Swarm {
    fn new(checker: &Checker, case: &Case, faulty: &[NodeId], mut random: Random) -> Self {
        let (model, n) = (checker.model(), checker.base.n);
        let unreliable = model.asynchronous || model.lossy;
        let mut strengths = Strengths::new(model, &mut random);
        let unit = if random.chance(10) { checker.scale.slowest } else { checker.scale.usual };
        let unit = unit.min(TICKS_MAX / 200);
        let mut stable = unit * random.one_of(&[2, 5, 12]);
        let mut longest = random.one_of(&[unit.div_ceil(3), 2 * unit, 9 * unit]);
        // Some runs disturb only one step of the algorithm.
        let target = (unreliable && random.chance(35)).then(|| random.index(KINDS_MAX));
        let mut witness = None;
        if target.is_some() {
            let isolation = random.one_of(&[0, 0, 35, 60]);
            witness =
                (isolation == 0).then(|| (random.below(n.into()) as NodeId, random.below(unit)));
            strengths = Strengths { single: 0, class: 0, crash: 0, isolation, ..strengths };
            (stable, longest) = (12 * unit, 9 * unit);
        }
        // Some runs start with a partition, and a few with one that outlasts most time-outs.
        let mut isolated = (Vec::new(), 0);
        if unreliable && random.chance(5) {
            // That is the deadline. Much later, a node that catches up would use up its steps.
            let deadline = (100 * checker.scale.usual.min(unit)).max(10 * unit);
            stable = if random.chance(10) { deadline } else { stable };
            isolated = ((0..n).filter(|_| random.chance(50)).collect(), stable);
        }
        Self {
            seed: case.seed,
            n,
            asynchronous: model.asynchronous,
            strengths,
            stable,
            longest,
            downtime: random.one_of(&[1, 1, longest]),
            by_receiver: random.chance(50),
            classes: BTreeSet::new(),
            kinds: Vec::new(),
            target,
            witness,
            isolated,
            up_from: faulty.iter().map(|&node| (node, 0)).collect(),
            chain: Vec::new(),
            liars: Liars::new(checker, case),
            entries_left: match checker.base.protocol.algorithm().speed {
                Speed::Slow => SLOW_ENTRIES_MAX,
                _ => ENTRIES_MAX,
            },
            random,
        }
    }

    fn limited(
        &mut self,
        draw: impl FnOnce(&mut Self) -> Vec<ScheduleEntry>,
    ) -> Vec<ScheduleEntry> {
        let entries = if self.entries_left > 0 { draw(self) } else { Vec::new() };
        self.entries_left = self.entries_left.saturating_sub(entries.len());
        entries
    }

    fn may_crash(&self, now: Tick, node: NodeId) -> bool {
        now < self.stable && self.up_from.get(&node).is_some_and(|&tick| tick <= now)
    }

    /// For how long the network holds up a message.
    fn delay(&mut self, message: &Outgoing) -> Tick {
        let Outgoing { now, id: MessageId { from, to, .. }, .. } = *message;
        let (kind, class) = kind_and_class(message);
        if self.kinds.len() < KINDS_MAX && !self.kinds.contains(&kind) {
            self.kinds.push(kind);
        }
        let is_target = self.target.is_none_or(|index| self.kinds.get(index) == Some(&kind));
        if is_target && self.classes.insert(class) && self.random.chance(self.strengths.isolation) {
            self.isolated = (vec![from], now + self.random.below(self.longest));
        }
        let (side, until) = &self.isolated;
        let receiver = if self.by_receiver { to } else { from };
        let mut fate = Random::new(self.seed, &[class, receiver.into()]);
        if is_target && self.witness.is_some_and(|(node, until)| to != node && now < until) {
            self.longest
        } else if now < *until && side.contains(&from) != side.contains(&to) {
            until - now
        } else if fate.chance(self.strengths.class) {
            fate.below(self.longest)
        } else if self.random.chance(self.strengths.single) {
            self.random.below(self.longest)
        } else {
            0
        }
    }

    fn message_faults(&mut self, message: &Outgoing) -> Vec<ScheduleEntry> {
        let Outgoing { now, id, .. } = *message;
        let on = |fault| ScheduleEntry::On(id.into(), fault);
        let link =
            self.chain.windows(2).nth(usize::from(message.view.key.round().saturating_sub(1)));
        if let Some(&[node, next]) = link
            && node == id.from
            && next != node
            && self.may_crash(now, node)
        {
            self.up_from.remove(&node);
            return vec![on(MessageFault::Crash(vec![next]))];
        }
        if self.may_crash(now, id.from) && self.random.chance(self.strengths.crash) {
            self.up_from.remove(&id.from);
            let share = self.random.one_of(&[0, 50]);
            let reached = (0..self.n).filter(|&node| node != id.from && self.random.chance(share));
            return vec![on(MessageFault::Crash(reached.collect()))];
        }
        let mut entries = self.liars.on_send(message);
        if now >= self.stable || entries.contains(&on(MessageFault::Drop)) {
            return entries;
        }
        if self.random.chance(self.strengths.duplicate) {
            let latest = if self.asynchronous { self.random.one_of(&[1, self.longest]) } else { 1 };
            entries.push(on(MessageFault::Duplicate(1 + self.random.below(latest))));
        }
        match self.delay(message) {
            0 => {}
            _ if self.random.chance(self.strengths.loss) => entries.push(on(MessageFault::Drop)),
            ticks => entries.push(on(MessageFault::Delay(ticks))),
        }
        entries
    }

    /// A node that restarts crashes only between handlers. Within one, the engine does not know
    /// what it has written to its disk so far.
    fn node_faults(&mut self, now: Tick, node: NodeId) -> Vec<ScheduleEntry> {
        let crash = ScheduleEntry::At(now + 1, Action::Crash(node));
        if !self.may_crash(now, node) {
            Vec::new()
        } else if self.random.chance(self.strengths.restart) {
            let back = now + 2 + self.random.below(self.downtime);
            self.up_from.insert(node, back + 1);
            vec![crash, ScheduleEntry::At(back, Action::Restart(node))]
        } else if self.random.chance(self.strengths.crash / 5) {
            self.up_from.remove(&node);
            vec![crash]
        } else {
            Vec::new()
        }
    }
}

impl FaultSource for Swarm {
    fn twins(&mut self) -> Vec<Twin> {
        self.liars.twins.clone()
    }

    fn on_send(&mut self, message: &Outgoing) -> Vec<ScheduleEntry> {
        self.limited(|swarm| swarm.message_faults(message))
    }

    fn on_twin_send(&mut self, message: &Outgoing) -> Vec<ScheduleEntry> {
        self.limited(|swarm| {
            let is_slow = swarm.asynchronous && message.now < swarm.stable;
            let delay = if is_slow { swarm.delay(message) } else { 0 };
            swarm.liars.on_twin_send(message, delay)
        })
    }

    fn on_decide(&mut self, now: Tick, node: NodeId) {
        if now < self.stable && self.random.chance(std::mem::take(&mut self.strengths.decider)) {
            self.isolated = (vec![node], now + self.random.below(self.longest));
            self.stable = self.stable.max(self.isolated.1);
            self.strengths.isolation = 0;
        }
    }

    fn on_handler(&mut self, now: Tick, node: NodeId) -> Vec<ScheduleEntry> {
        self.limited(|swarm| swarm.node_faults(now, node))
    }
}
