//! Random faults. Each run switches on a random subset of the kinds that the model allows, each
//! with a random strength (swarm testing; Groce et al. 2012).

use super::lies::Liars;
use super::{Case, Checker, Origin, late};
use bivouac_interpreter::Data;
use bivouac_programs::MessageContent;
use bivouac_protocol::Speed;
use bivouac_protocol::scenario::SourceFactory;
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

/// The longest time of which delays are multiples.
pub(super) const UNIT_MAX: Tick = TICKS_MAX / 200;

/// The most timers that fire early until a fork. Each causes handlers, which would fire further ones.
const EARLY_MAX: u64 = 8;

/// In so many per cent of the runs with clients, delays are rare.
const RARE_DELAYS_PERCENT: u64 = 60;
/// The strengths `single`, `class` and `isolation` of such a run. One entry is drawn.
const RARE_DELAYS: [(u64, u64, u64); 4] = [(0, 15, 0), (5, 15, 0), (0, 0, 4), (0, 10, 2)];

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

/// The start of a run, and the source of its further faults.
pub(super) fn draw(checker: &Checker, origin: &Origin) -> (Case, SourceFactory) {
    let (base, model, run) = (&checker.base, checker.model(), origin.first);
    let late = late::case(checker, run);
    let is_plain = run < base.values.into() || late.is_some();
    let mut case = late.unwrap_or_else(|| without_faults(checker, run));
    let mut random = Random::new(base.seed, &[run.into(), 1]);
    let mut faulty =
        random.shuffled((0..base.n).filter(|it| !model.trusted.contains(it)).collect());
    let most = model.t as usize;
    faulty.truncate(if random.chance(85) { most } else { random.index(most + 1) });
    if is_plain {
        faulty.clear();
    }
    faulty.sort_unstable();
    if model.faults == FaultKind::Byzantine {
        case.byzantine.clone_from(&faulty);
        case.strategy = random.one_of(&checker.strategies);
    }
    let mut swarm = Swarm::new(checker, &case, (0, case.seed), random);
    swarm.up_from = faulty.iter().map(|&node| (node, 0)).collect();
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
    for &(start, run) in origin.forks.iter().rev() {
        let mut random = Random::new(base.seed, &[run.into(), 4]);
        swarm.forks.push(Swarm::new(checker, &case, (start, random.below(u64::MAX)), random));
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
    /// That a message that is held up is lost.
    loss: u64,
    duplicate: u64,
    crash: u64,
    restart: u64,
    /// That after a handler the next timer of some node fires early.
    early: u64,
    /// Whether requests and replies are neither held up nor lost.
    spares_clients: bool,
}

impl Strengths {
    fn new(model: &Model, random: &mut Random) -> Self {
        let unreliable = model.asynchronous || model.lossy;
        let mut strength = |allowed, all: &[u64]| if allowed { random.one_of(all) } else { 0 };
        Self {
            single: strength(unreliable, &[0, 0, 10, 40]),
            class: strength(unreliable, &[0, 30, 50, 70]),
            isolation: strength(unreliable, &[0, 0, 15, 40]),
            loss: if model.asynchronous { strength(model.lossy, &[0, 50, 100]) } else { 100 },
            duplicate: strength(model.lossy, &[0, 0, 20]),
            crash: match model.faults {
                FaultKind::Crash => strength(true, &[0, 2, 10, 25]),
                FaultKind::Restart => strength(true, &[0, 0, 0, 0, 2, 20]),
                FaultKind::Byzantine => strength(true, &[0, 0, 0, 0, 0, 0, 0, 10]),
            },
            restart: strength(model.faults == FaultKind::Restart, &[0, 0, 5, 30]),
            early: strength(model.asynchronous, &[0, 10, 35, 35]),
            spares_clients: false,
        }
    }

    /// Makes delays and losses rare, and spares the messages of clients. A stale read needs one slow
    /// phase or one isolated node while other commands complete. With frequent delays, few do.
    fn thin_out(&mut self, random: &mut Random) {
        (self.single, self.class, self.isolation) = random.one_of(&RARE_DELAYS);
        self.spares_clients = true;
    }
}

#[derive(Clone, Debug)]
struct Swarm {
    /// Each message and each handler begins it anew. So one choice does not shift the later ones, and
    /// the nodes that do not lag repeat the run that a fork goes on from.
    random: Random,
    seed: u64,
    n: u32,
    /// How many clients a program has. They never fail, and no partition cuts them off.
    clients: u32,
    asynchronous: bool,
    strengths: Strengths,
    /// When it takes over, and those that follow it, the next one last.
    start: Tick,
    forks: Vec<Self>,
    /// A node that lags when it takes over, and by how much. What it was sent that lately is missing.
    lag: (NodeId, Tick),
    /// How long a message usually takes.
    delay: Tick,
    /// From this tick on, only Byzantine nodes cause new faults.
    stable: Tick,
    /// The longest delay, and the longest time until a restart.
    longest: Tick,
    downtime: Tick,
    /// Whether messages of one class to different receivers have different fates.
    by_receiver: bool,
    classes: BTreeSet<u64>,
    /// The nodes that are cut off from the others, and until when.
    isolated: (Vec<NodeId>, Tick),
    /// The nodes that may still crash, and from when.
    up_from: BTreeMap<NodeId, Tick>,
    /// If not empty: one of these nodes crashes in each round, and reaches only the next one, as in
    /// the proof that consensus takes t + 1 rounds. The last one does not crash.
    chain: Vec<NodeId>,
    liars: Liars,
    entries_left: usize,
    early_left: u64,
}

/// A hash of a message's sender, round, strings and whole numbers, also those in a ballot.
fn class_of(message: &Outgoing) -> u64 {
    let start = DrawState::new(message.id.from.into(), message.view.key.round().into());
    let text =
        |hash, text: &str| text.bytes().fold(hash, |hash: DrawState, it| hash.by(&[it.into()]));
    let field = |hash: DrawState, (_, data): &(String, Data)| match data {
        Data::Int(int) => hash.by(&[int.cast_unsigned()]),
        Data::Text(name) | Data::Name(name) => text(hash, name),
        Data::Tuple(_) | Data::Instance(..) => text(hash, &data.to_string()),
        _ => hash,
    };
    MessageContent::fields_of(message.message).iter().fold(start, field).bits()
}

impl Swarm {
    /// The faults from a tick on. The seed is that of the classes and the liars.
    fn new(checker: &Checker, case: &Case, (start, seed): (Tick, u64), mut random: Random) -> Self {
        let (model, n) = (checker.model(), checker.base.n);
        let unreliable = model.asynchronous || model.lossy;
        let mut strengths = Strengths::new(model, &mut random);
        let clients = if checker.is_program() { checker.base.clients() } else { 0 };
        if clients > 0 && n > 1 && unreliable && random.chance(RARE_DELAYS_PERCENT) {
            strengths.thin_out(&mut random);
        }
        // Only the timers of programs can be fired.
        strengths.early *= u64::from(checker.is_program());
        let unit = if random.chance(10) { checker.scale.slowest } else { checker.scale.usual };
        let unit = unit.min(UNIT_MAX);
        let mut stable = unit * random.one_of(&[2, 5, 12]);
        let longest = random.one_of(&[unit.div_ceil(3), 2 * unit, 9 * unit]);
        // Some runs start with a partition, and a few with one that outlasts most time-outs.
        let mut isolated = (Vec::new(), 0);
        if unreliable && random.chance(if start > 0 { 30 } else { 5 }) {
            // That is the deadline. Much later, a node that catches up would use up its steps.
            let deadline = (100 * checker.scale.usual.min(unit)).max(10 * unit);
            stable = if random.chance(10) && start == 0 { deadline } else { stable };
            isolated = ((0..n).filter(|_| random.chance(50)).collect(), start + stable);
        }
        let delay = checker.base.network.delay;
        let lag_max = random.one_of(&[1, 1, 4 * delay, unit]);
        Self {
            seed,
            n,
            clients,
            asynchronous: model.asynchronous,
            strengths,
            start,
            forks: Vec::new(),
            lag: (random.below(n.into()) as NodeId, random.below(lag_max)),
            delay,
            stable: start + stable,
            longest,
            downtime: random.one_of(&[1, 1, longest]),
            by_receiver: random.chance(50),
            classes: BTreeSet::new(),
            isolated,
            up_from: BTreeMap::new(),
            chain: Vec::new(),
            early_left: 1 + seed % EARLY_MAX,
            liars: Liars::new(checker, case, seed),
            entries_left: match checker.base.protocol.algorithm().speed {
                Speed::Slow => SLOW_ENTRIES_MAX,
                _ => ENTRIES_MAX,
            },
            random,
        }
    }

    /// Draws entries, unless there are too many. Before, it hands over to the forks that are due.
    fn limited(
        &mut self,
        now: Tick,
        draw: impl FnOnce(&mut Self) -> Vec<ScheduleEntry>,
    ) -> Vec<ScheduleEntry> {
        while let Some(next) = self.forks.pop_if(|next| next.start <= now) {
            let Self { forks, up_from, entries_left, liars, .. } = std::mem::replace(self, next);
            (self.forks, self.up_from, self.entries_left) = (forks, up_from, entries_left);
            self.liars.inherit(liars);
        }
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
        let class = class_of(message);
        let is_client = |node| (self.n..self.n + self.clients).contains(&node);
        let is_between_nodes = !is_client(from) && !is_client(to);
        if !is_between_nodes && self.strengths.spares_clients {
            return 0;
        }
        if !is_client(from)
            && self.classes.insert(class)
            && self.random.chance(self.strengths.isolation)
        {
            self.isolated = (vec![from], now + self.random.below(self.longest));
        }
        let (side, until) = &self.isolated;
        let receiver = if self.by_receiver { to } else { from };
        let mut fate = Random::new(self.seed, &[class, receiver.into()]);
        if is_between_nodes && now < *until && side.contains(&from) != side.contains(&to) {
            until - now
        } else if fate.chance(self.strengths.class) {
            fate.below(self.longest)
        } else if self.random.chance(self.strengths.single) {
            self.random.below(self.longest)
        } else {
            0
        }
    }

    /// The same, or `None` if it is lost.
    fn fate(&mut self, message: &Outgoing) -> Option<Tick> {
        Some(self.delay(message)).filter(|&it| it == 0 || !self.random.chance(self.strengths.loss))
    }

    fn message_faults(&mut self, message: &Outgoing) -> Vec<ScheduleEntry> {
        let Outgoing { now, id, .. } = *message;
        let on = |fault| ScheduleEntry::On(id.into(), fault);
        self.random = Random::new(self.seed, &[id.from.into(), id.to.into(), id.count.into()]);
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
            let all = 0..self.n + self.clients;
            let reached = all.filter(|&node| node != id.from && self.random.chance(share));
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
        let mut delay = self.fate(message);
        // A message that has not arrived when a fork begins counts as sent at that moment.
        for fork in self.forks.iter_mut().rev().filter(|fork| fork.asynchronous) {
            let lag = if fork.lag.0 == id.to { fork.lag.1 } else { 0 };
            if delay.is_none_or(|ticks| now + ticks + lag >= fork.start) {
                let again = Outgoing { now: fork.start, ..*message };
                delay = fork.fate(&again).map(|ticks| fork.start - now + ticks);
            }
        }
        match delay {
            Some(0) => {}
            Some(ticks) => entries.push(on(MessageFault::Delay(ticks))),
            None => entries.push(on(MessageFault::Drop)),
        }
        entries
    }

    /// Until stabilisation, clocks run at any speed.
    fn early_timer(&mut self, now: Tick) -> Option<ScheduleEntry> {
        let is_allowed = now < self.stable && self.early_left > 0;
        (is_allowed && self.random.chance(self.strengths.early)).then(|| {
            self.early_left -= 1;
            let node = self.random.below(self.n.into()) as NodeId;
            let tick = now + 1 + self.random.below(2 * self.delay);
            ScheduleEntry::At(tick, Action::Timeout(node, String::new()))
        })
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
        self.limited(message.now, |swarm| swarm.message_faults(message))
    }

    fn on_twin_send(&mut self, message: &Outgoing) -> Vec<ScheduleEntry> {
        self.limited(message.now, |swarm| {
            let is_slow = swarm.asynchronous && message.now < swarm.stable;
            let delay = if is_slow { swarm.delay(message) } else { 0 };
            swarm.liars.on_twin_send(message, delay)
        })
    }

    fn on_handler(&mut self, now: Tick, node: NodeId) -> Vec<ScheduleEntry> {
        self.limited(now, |swarm| {
            swarm.random = Random::new(swarm.seed, &[now, node.into(), 0, 0]);
            swarm.node_faults(now, node).into_iter().chain(swarm.early_timer(now)).collect()
        })
    }
}
