//! Draws the faults of one "period" of a random run, which lasts from the start or from a fork
//! until the next fork. (A fork is the point where a run diverges from the earlier run that it
//! repeats.)
//!
//! Each period enables a random subset of the faults that the model allows, each with a random
//! probability (swarm testing; Groce et al. 2012). That is why most tables here contain zeros: a
//! fault that is always enabled would keep runs away from the states in which another fault
//! matters.

use crate::TICKS_MAX;
use crate::lies::{self, Liars};
use crate::random::{Random, Stream};
use crate::setup::{DEADLINE_SLOWEST, DEADLINE_USUAL};
use crate::{Case, Checker, Fork};
use bivouac_interpreter::Data;
use bivouac_programs::MessageContent;
use bivouac_scenario::model::{FaultKind, Model};
use bivouac_sim::engine::Outgoing;
use bivouac_sim::rng::DrawState;
use bivouac_sim::schedule::{Action, MessageFault, MessageId, ScheduleEntry};
use bivouac_sim::{NodeId, Tick};
use std::collections::BTreeSet;

// Each of the following arrays lists possible probabilities in per cent. One entry of each array is
// drawn at the start of a run, and again wherever it diverges from an earlier run.

/// Possible probabilities (%) that a single message is delayed, which reorders similar messages.
const SINGLE_DELAY_PERCENT_CHOICES: [u64; 4] = [0, 0, 10, 40];
/// Possible probabilities (%) that a whole [group](Grouping) of messages, such as all copies of one
/// broadcast, is delayed. This is usually enabled, because a quorum masks single delays.
const GROUP_DELAY_PERCENT_CHOICES: [u64; 4] = [0, 30, 50, 70];
/// Possible probabilities (%) that a node is cut off when it first sends a message with new
/// content, as a new leader does.
const ISOLATION_PERCENT_CHOICES: [u64; 4] = [0, 0, 15, 40];
/// Possible probabilities (%) that a delayed message is lost instead. They are high, because a node
/// misses a phase only if all its messages are lost.
const LOSS_PERCENT_CHOICES: [u64; 4] = [0, 50, 100, 100];
/// Possible probabilities (%) that a message is duplicated. This is usually disabled, because
/// duplicates multiply the work.
const DUPLICATE_PERCENT_CHOICES: [u64; 3] = [0, 0, 20];
/// Possible probabilities (%) that a faulty node crashes while it sends a message. A low
/// probability gives late crashes.
const CRASH_PERCENT_CHOICES: [u64; 4] = [0, 2, 10, 25];
/// Used instead of `CRASH_PERCENT_CHOICES` if the fault model lets nodes restart. Permanent crashes
/// are then usually disabled, so that the faulty nodes remain available for restarts.
const CRASH_BESIDE_RESTARTS: [u64; 6] = [0, 0, 0, 0, 2, 20];
/// Used instead of `CRASH_PERCENT_CHOICES` if the faulty nodes are Byzantine. Crashes are then
/// rarely enabled, because a crashed node cannot lie.
const CRASH_BESIDE_LIES: [u64; 8] = [0, 0, 0, 0, 0, 0, 0, 10];
/// Possible probabilities (%) that a faulty node crashes and restarts after a handler. A high
/// probability hits the short window after a vote.
const RESTART_PERCENT_CHOICES: [u64; 4] = [0, 0, 5, 30];
/// Possible probabilities (%) that some timer fires early after a handler, which creates rival
/// leaders. This is often disabled, because only a run without early timers can be blamed for
/// missing the deadline.
const EARLY_TIMER_PERCENT_CHOICES: [u64; 5] = [0, 0, 10, 35, 35];
/// The maximum number of timers that fire early in one part of a run. Each one triggers handlers,
/// after which further timers could fire early without end.
const EARLY_MAX: u64 = 8;

/// If the program has clients, the probability (%) that a part of a run delays only few messages. A
/// stale read needs one slow phase or one isolated node while other commands complete, and with
/// frequent delays few commands do.
const RARE_DELAYS_PERCENT: u64 = 60;
/// The possible values of `FaultRates::single`, `class` and `isolation` for a part of a run in which
/// only few messages are delayed.
const RARE_DELAYS: [(u64, u64, u64); 4] = [(0, 15, 0), (5, 15, 0), (0, 0, 4), (0, 10, 2)];

// The following constants are times. Most are multiples of a time unit that is chosen for each part
// of a run, and that is normally the usual duration of a run.

/// The upper limit, in ticks, on the time unit by which random delays and fault durations are
/// scaled. It ensures that a run's faults end within the largest time that a scenario allows.
pub(crate) const UNIT_MAX: Tick = TICKS_MAX / 200;
/// The probability (%) that delays are scaled by the duration of the slowest measured run instead
/// of a usual run, so that they can outlast a long timeout.
const SLOWEST_UNIT_PERCENT: u64 = 10;
/// The probability (%) that the time unit for delays and faults is divided by [`BRIEF_DIVISOR`].
/// Such runs are cheap, and their delays reorder the messages within one phase.
const BRIEF_UNIT_PERCENT: u64 = 30;
const BRIEF_DIVISOR: Tick = 3;
/// For how long new faults keep occurring, in multiples of a run's usual duration (the time unit).
/// The choices allow one change of leader, a few, or many.
const FAULT_DURATION_MULTIPLES: [Tick; 3] = [2, 5, 12];
/// Possible maximum delays of a message, in thirds of a time unit: less than one timeout, about
/// one, or several.
const LONGEST_DELAY_THIRDS: [Tick; 3] = [1, 6, 27];
/// The duration of one step of a typical algorithm, in message delays. This is about two round
/// trips.
const STEP_DELAYS: Tick = 4;

/// The probability (%) that a run starts with a partition, so that some nodes fall far behind.
const FIRST_PARTITION_PERCENT: u64 = 12;
/// The probability (%) that an initial partition lasts until the deadline, and so outlasts most
/// timeouts. Such runs are expensive.
const LONG_PARTITION_PERCENT: u64 = 10;
/// The probability (%) that a partition begins at the point where a run branches off from an
/// earlier one. By then the nodes have something to disagree about.
const FORK_PARTITION_PERCENT: u64 = 30;

/// Which messages are grouped together, so that they are either all delayed or all on time.
#[derive(Clone, Copy, Debug)]
enum Grouping {
    /// One sender and one content: a broadcast is late for all.
    Broadcast,
    /// One sender, one content and one receiver: a broadcast is late for some.
    Message,
    /// One content and one receiver: a node misses a whole phase.
    Phase,
    /// One sender and one receiver: a link fails in one direction.
    Link,
}

/// The ways to group messages for delaying, repeated according to how often each should be drawn.
/// `Link` is the rarest, because partitions have a similar effect.
const GROUPINGS: [Grouping; 7] = {
    use Grouping::{Broadcast, Link, Message, Phase};
    [Broadcast, Broadcast, Message, Message, Phase, Phase, Link]
};

/// What happens to the network at the point where a run stops repeating an earlier run (a fork).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum ForkKind {
    /// All faults are drawn anew, including those of the messages that are still in transit.
    Redraw,
    /// The network faults continue unchanged, so that the earlier run's timing is combined with new
    /// lies or a crash.
    Prolong,
    /// Messages in transit are held back, and new ones arrive on time. The nodes then proceed
    /// quickly from what each of them knows, and none learns what has just happened.
    Freeze,
}

/// The kinds of network behaviour after a run branches off from an earlier one, repeated according
/// to how often each should be drawn. `Freeze` is frequent, because most bugs need quick progress
/// after a rare state, which fresh faults seldom allow.
const FORK_KINDS: [ForkKind; 5] = {
    use ForkKind::{Freeze, Prolong, Redraw};
    [Redraw, Redraw, Prolong, Freeze, Freeze]
};

// The following constants concern a fork, the point at which a run stops repeating an earlier run.
// Its "actor" is the node whose handler did something unusual at that point.

/// With `ForkKind::Freeze`, the probability (%) that messages already under way reach only the node
/// whose step the run branches off from, so that this node alone has seen a quorum.
const ONLY_ACTOR_PERCENT: u64 = 60;
/// When a run branches off at some node's unusual step, the probability (%) that this node is cut
/// off before it can inform the others.
const CUT_OFF_ACTOR_PERCENT: u64 = 20;
/// When a run branches off at some node's unusual step, the probability (%) that this node is the
/// first candidate to crash, before it can inform the others.
const SUSPECT_ACTOR_PERCENT: u64 = 50;
/// The probability (%) that a node is crashed after a run branches off from an earlier one. This
/// tests whether the other nodes know enough without it.
const FORK_CRASH_PERCENT: u64 = 50;
/// Used instead of `FORK_CRASH_PERCENT` if new random crashes are enabled anyway, or if the crashed
/// node would be Byzantine.
const RARE_FORK_CRASH_PERCENT: u64 = 25;
/// The probability (%) that a node restarts after being crashed at a run's branching point, if the
/// fault model allows restarts. Other restarts are frequent, so this node usually stays down.
const FORK_RESTART_PERCENT: u64 = 25;
/// The probability (%) that Byzantine nodes keep lying in the same way after a run branches off
/// from an earlier one, so that the same lies are combined with new timing.
const KEEP_LIES_PERCENT: u64 = 25;
/// If no timer has fired early in a run so far, the probability (%) that this stays so after the
/// run branches off. Only such runs can prove a missed deadline; see
/// [`EARLY_TIMER_PERCENT_CHOICES`].
const KEEP_TIMERS_PERCENT: u64 = 70;

/// The probability of each kind of fault, in per cent, for one part of a run. [`Self::new`] draws
/// each of them from one of the arrays above.
#[derive(Clone, Debug, Default)]
pub(crate) struct FaultRates {
    single: u64,
    class: u64,
    isolation: u64,
    loss: u64,
    duplicate: u64,
    pub(crate) crash: u64,
    pub(crate) restart: u64,
    early: u64,
    /// If true, messages from and to clients are neither delayed nor lost.
    spares_clients: bool,
}

impl FaultRates {
    fn new(checker: &Checker, random: &mut Random) -> Self {
        let model = checker.model();
        let crash: &[u64] = match model.faults {
            FaultKind::Crash => &CRASH_PERCENT_CHOICES,
            FaultKind::Restart => &CRASH_BESIDE_RESTARTS,
            FaultKind::Byzantine => &CRASH_BESIDE_LIES,
        };
        let mut draw = |allowed, table: &[u64]| if allowed { random.one_of(table) } else { 0 };
        let mut rates = Self {
            single: draw(is_unreliable(model), &SINGLE_DELAY_PERCENT_CHOICES),
            class: draw(is_unreliable(model), &GROUP_DELAY_PERCENT_CHOICES),
            isolation: draw(is_unreliable(model), &ISOLATION_PERCENT_CHOICES),
            // A synchronous network can lose a message, but not delay it.
            loss: if model.asynchronous { draw(model.lossy, &LOSS_PERCENT_CHOICES) } else { 100 },
            duplicate: draw(model.lossy, &DUPLICATE_PERCENT_CHOICES),
            crash: draw(true, crash),
            restart: draw(model.faults == FaultKind::Restart, &RESTART_PERCENT_CHOICES),
            // The schedule can make a timer fire early only in a Python program, not in a built-in
            // algorithm.
            early: draw(model.asynchronous && checker.is_program(), &EARLY_TIMER_PERCENT_CHOICES),
            spares_clients: false,
        };
        let has_clients = checker.client_count() > 0 && checker.base.n > 1;
        if has_clients && is_unreliable(model) && random.chance(RARE_DELAYS_PERCENT) {
            (rates.single, rates.class, rates.isolation) = random.one_of(&RARE_DELAYS);
            rates.spares_clients = true;
        }
        rates
    }
}

/// Whether the network may delay or lose messages.
pub(crate) fn is_unreliable(model: &Model) -> bool {
    model.asynchronous || model.lossy
}

/// A partition that separates the nodes in `side` from the others until the tick `until`.
#[derive(Clone, Debug, Default)]
struct Partition {
    side: Vec<NodeId>,
    until: Tick,
}

/// What happens to the messages that are still in transit at the point where a run stops repeating
/// an earlier run.
#[derive(Clone, Copy, Debug)]
enum Pending {
    /// The messages get new random faults, as if they were sent at the moment when the run branches
    /// off.
    Redrawn,
    /// The messages are held back until the network becomes stable.
    Held,
    Lost,
}

/// A crash that is planned for a tick instead of a message. Its victim is any node that may crash
/// then.
#[derive(Clone, Copy, Debug)]
pub(crate) struct TimedCrash {
    pub(crate) tick: Tick,
    pub(crate) restarts: bool,
}

/// The random faults and the state of the network for one part of a run. A new part begins wherever
/// the run stops repeating an earlier run.
#[derive(Clone, Debug)]
pub(crate) struct Period {
    /// The source of random choices, reseeded for each message and each handler. One choice
    /// therefore does not shift later ones, and a run that branches off stays like the earlier run
    /// wherever it changes nothing.
    pub(crate) random: Random,
    pub(crate) seed: u64,
    n: u32,
    /// How many clients a program has. They never fail, and no partition cuts them off.
    clients: u32,
    pub(crate) asynchronous: bool,
    /// How long a message usually takes.
    usual_delay: Tick,
    pub(crate) rates: FaultRates,
    pub(crate) start: Tick,
    /// The stabilisation time (GST). From then on, only Byzantine nodes cause new faults.
    pub(crate) stable: Tick,
    longest_delay: Tick,
    /// The longest time until a restart.
    pub(crate) downtime: Tick,
    grouping: Grouping,
    /// Each pair of a node and the hash of a message content that it has sent. This tells when a
    /// node sends something new, as a new leader does.
    sent: BTreeSet<(NodeId, u64)>,
    partition: Partition,
    /// If true, a partition from the previous part of the run continues in this part.
    keeps_partition: bool,
    pending: Pending,
    /// For each node, a time span in ticks. Messages that reached the node within that span before
    /// `start` are treated as still in transit, so they can be delayed or lost after all.
    lags: Vec<Tick>,
    /// The nodes that should become the faulty ones in this part of the run, in order of
    /// preference. They take the place of faulty nodes that have not crashed yet.
    pub(crate) suspects: Vec<NodeId>,
    pub(crate) timed_crash: Option<TimedCrash>,
    early_left: u64,
    pub(crate) liars: Liars,
}

impl Period {
    /// Draws new fault probabilities for the part of a run that begins at the tick `start`. `seed`
    /// determines which groups of messages are delayed, and how the liars act.
    pub(crate) fn new(
        checker: &Checker,
        case: &Case,
        start: Tick,
        seed: u64,
        mut random: Random,
    ) -> Self {
        let n = checker.base.n;
        let usual_delay = checker.base.network.delay;
        let is_unreliable = is_unreliable(checker.model());
        let rates = FaultRates::new(checker, &mut random);
        let is_slowest = random.chance(SLOWEST_UNIT_PERCENT);
        let unit = if is_slowest { checker.scale.slowest } else { checker.scale.usual };
        let is_brief = is_unreliable && random.chance(BRIEF_UNIT_PERCENT);
        let unit = unit.min(UNIT_MAX).div_ceil(if is_brief { BRIEF_DIVISOR } else { 1 });
        let mut stable = start + unit * random.one_of(&FAULT_DURATION_MULTIPLES);
        let longest_delay = (unit * random.one_of(&LONGEST_DELAY_THIRDS)).div_ceil(3);

        let mut partition = Partition::default();
        let percent = if start == 0 { FIRST_PARTITION_PERCENT } else { FORK_PARTITION_PERCENT };
        if is_unreliable && random.chance(percent) {
            // Occasionally let the partition last until about the deadline. If it lasted much
            // longer, a node that catches up afterwards would exceed its step limit.
            if start == 0 && random.chance(LONG_PARTITION_PERCENT) {
                let usual = checker.scale.usual.min(UNIT_MAX);
                stable = (DEADLINE_USUAL * usual).max(DEADLINE_SLOWEST * unit);
            }
            let side = (0..n).filter(|_| random.toss_coin()).collect();
            partition = Partition { side, until: stable };
        }

        // In half of the cases, let one node lag behind: the messages that it received during the
        // last protocol step or time unit are treated as not yet delivered.
        let lag_max = random.one_of(&[1, 1, STEP_DELAYS * usual_delay, unit]);
        let mut lags = vec![0; n as usize];
        let lagging = random.index(lags.len());
        lags[lagging] = random.below(lag_max);
        Self {
            seed,
            n,
            clients: checker.client_count(),
            asynchronous: checker.model().asynchronous,
            usual_delay,
            rates,
            start,
            stable,
            longest_delay,
            // Most crashed nodes restart at once, so that they still receive the answers to what
            // they sent before the crash.
            downtime: random.one_of(&[1, 1, longest_delay]),
            grouping: random.one_of(&GROUPINGS),
            sent: BTreeSet::new(),
            partition,
            keeps_partition: false,
            pending: Pending::Redrawn,
            lags,
            suspects: Vec::new(),
            timed_crash: None,
            early_left: 1 + seed % EARLY_MAX,
            liars: Liars::new(checker, case, seed, lies::COHERENT_PERCENT),
            random,
        }
    }

    /// Draws the faults for the part of a run that begins at `fork`, where it stops repeating an
    /// earlier run. `earlier` holds the parts before that point.
    pub(crate) fn of_fork(checker: &Checker, case: &Case, fork: Fork, earlier: &[Self]) -> Self {
        let model = checker.model();
        let before = earlier.last().expect("a run has a first period");
        let mut random = Random::of_run(checker.base.seed, fork.run, Stream::Fork);
        let kind = if is_unreliable(model) { random.one_of(&FORK_KINDS) } else { ForkKind::Redraw };
        let seed = random.below(u64::MAX);
        let mut period = Self::new(checker, case, fork.tick, seed, Random::new(seed, &[fork.tick]));
        match kind {
            ForkKind::Redraw => {}
            ForkKind::Prolong => period.prolong(before),
            ForkKind::Freeze => period.freeze(checker, case, fork.actor, &mut random),
        }
        if kind != ForkKind::Redraw {
            let loses = model.lossy && random.toss_coin();
            period.pending = if loses { Pending::Lost } else { Pending::Held };
        }
        if is_unreliable(model) && random.chance(CUT_OFF_ACTOR_PERCENT) {
            period.partition = Partition { side: vec![fork.actor], until: period.stable };
        }
        if !earlier.iter().any(Self::has_early_timers) && random.chance(KEEP_TIMERS_PERCENT) {
            period.rates.early = 0;
        }
        if random.chance(KEEP_LIES_PERCENT) {
            period.liars = before.liars.clone();
        }
        let is_rare = kind == ForkKind::Redraw || model.faults == FaultKind::Byzantine;
        if random.chance(if is_rare { RARE_FORK_CRASH_PERCENT } else { FORK_CRASH_PERCENT }) {
            period.plan_crash(model, &mut random);
        }
        if model.faults != FaultKind::Byzantine {
            period.suspects = random.shuffled(checker.possibly_faulty_nodes());
            if random.chance(SUSPECT_ACTOR_PERCENT) {
                period.suspects.sort_by_key(|&node| node != fork.actor);
            }
        }
        period
    }

    /// Continues the network faults from `before`, the previous part of the run; see
    /// [`ForkKind::Prolong`].
    fn prolong(&mut self, before: &Self) {
        self.seed = before.seed;
        self.rates = before.rates.clone();
        self.grouping = before.grouping;
        self.longest_delay = before.longest_delay;
        self.partition = Partition::default();
        self.keeps_partition = true;
    }

    /// Holds back the messages in transit and switches off new network faults; see
    /// [`ForkKind::Freeze`].
    fn freeze(&mut self, checker: &Checker, case: &Case, actor: NodeId, random: &mut Random) {
        // Start one tick later, so that the messages that `actor` sends in its current handler
        // count as already in transit, and can be held back.
        self.start += 1;
        self.rates = FaultRates { loss: self.rates.loss, ..FaultRates::default() };
        self.partition = Partition::default();
        self.keeps_partition = random.toss_coin();
        self.liars = Liars::new(checker, case, self.seed, lies::FROZEN_COHERENT_PERCENT);
        if random.chance(ONLY_ACTOR_PERCENT) {
            let in_flight = self.usual_delay * (1_000 + checker.base.network.jitter_pm) / 1_000;
            for (node, lag) in (0..).zip(&mut self.lags) {
                *lag = if node == actor { 0 } else { in_flight.max(*lag) };
            }
        }
    }

    /// Plans the crash of a node: at once, within the algorithm's next step, or at any time in the
    /// period.
    fn plan_crash(&mut self, model: &Model, random: &mut Random) {
        let within = random.one_of(&[1, STEP_DELAYS * self.usual_delay, self.stable - self.start]);
        self.timed_crash = Some(TimedCrash {
            tick: self.start + random.below(within),
            restarts: model.faults == FaultKind::Restart && random.chance(FORK_RESTART_PERCENT),
        });
    }

    /// Called when this part of the run begins. Takes over the messages that the liars remember,
    /// and possibly the partition, from the previous part, `before`.
    pub(crate) fn inherit(&mut self, before: Self) {
        if self.keeps_partition && before.partition.until > self.start {
            self.partition = Partition { until: self.stable, ..before.partition };
        }
        self.liars.inherit(before.liars);
    }

    pub(crate) fn has_early_timers(&self) -> bool {
        self.rates.early > 0
    }

    /// Draws the extra delay of `message` in ticks, on top of its usual travel time.
    pub(crate) fn draw_delay(&mut self, message: &Outgoing) -> Tick {
        let Outgoing { now, id: MessageId { from, to, .. }, .. } = *message;
        let is_client = |node| (self.n..self.n + self.clients).contains(&node);
        let is_between_nodes = !is_client(from) && !is_client(to);
        if now >= self.stable || (!is_between_nodes && self.rates.spares_clients) {
            return 0;
        }
        let content = content_hash(message);
        if !is_client(from)
            && self.sent.insert((from, content))
            && self.random.chance(self.rates.isolation)
        {
            let until = now + self.random.below(self.longest_delay);
            self.partition = Partition { side: vec![from], until };
        }
        let class = match self.grouping {
            Grouping::Broadcast => [content, from.into(), 0],
            Grouping::Message => [content, from.into(), to.into()],
            Grouping::Phase => [content, 0, to.into()],
            Grouping::Link => [0, from.into(), to.into()],
        };
        let mut of_class = Random::new(!self.seed, &class);
        let Partition { side, until } = &self.partition;
        if is_between_nodes && now < *until && side.contains(&from) != side.contains(&to) {
            until - now
        } else if of_class.chance(self.rates.class) {
            of_class.below(self.longest_delay)
        } else if self.random.chance(self.rates.single) {
            self.random.below(self.longest_delay)
        } else {
            0
        }
    }

    /// Draws the fate of `message`: its extra delay in ticks, or `None` if it is lost.
    pub(crate) fn draw_delay_or_loss(&mut self, message: &Outgoing) -> Option<Tick> {
        let delay = self.draw_delay(message);
        let is_lost = delay > 0 && self.random.chance(self.rates.loss);
        (!is_lost).then_some(delay)
    }

    /// Reconsiders the [delay or loss](Self::draw_delay_or_loss) of a `message` that was sent
    /// before this part of the run begins. If the message is still in transit then, it gets new
    /// faults, is held back or is lost.
    pub(crate) fn revise_delay_or_loss(
        &mut self,
        message: &Outgoing,
        fate: Option<Tick>,
    ) -> Option<Tick> {
        let lag = self.lags.get(message.id.to as usize).copied().unwrap_or(0);
        let has_arrived = fate.is_some_and(|delay| message.now + delay + lag < self.start);
        if has_arrived || !self.asynchronous {
            return fate;
        }
        match self.pending {
            Pending::Redrawn => {
                let delay = self.draw_delay_or_loss(&Outgoing { now: self.start, ..*message })?;
                Some(self.start - message.now + delay)
            }
            Pending::Held => fate.map(|_| self.stable - message.now),
            Pending::Lost => None,
        }
    }

    /// Randomly decides to duplicate a message that is sent at `now`. The copy arrives right after
    /// the original, or much later.
    pub(crate) fn draw_duplicate(&mut self, now: Tick) -> Option<MessageFault> {
        if now >= self.stable || !self.random.chance(self.rates.duplicate) {
            return None;
        }
        let is_late = self.asynchronous && self.random.toss_coin();
        let delay = if is_late { self.random.below(self.longest_delay) } else { 0 };
        Some(MessageFault::Duplicate(1 + delay))
    }

    /// Randomly decides to fire some node's timer early, within a round trip from `now`. Before
    /// stabilisation, clocks may run at any speed.
    pub(crate) fn draw_early_timer(&mut self, now: Tick) -> Option<ScheduleEntry> {
        if now >= self.stable || self.early_left == 0 || !self.random.chance(self.rates.early) {
            return None;
        }
        self.early_left -= 1;
        let node = self.random.below(self.n.into()) as NodeId;
        let tick = now + 1 + self.random.below(2 * self.usual_delay);
        Some(ScheduleEntry::At(tick, Action::Timeout(node, String::new())))
    }
}

/// Hashes the round and value of `message`, and the strings, integers and tuples (such as ballots)
/// in its fields. Messages with equal hashes count as having the same content.
fn content_hash(message: &Outgoing) -> u64 {
    let start = DrawState::new(message.view.value.0.into(), message.view.key.round().into());
    let text = |hash, text: &str| {
        text.bytes().fold(hash, |hash: DrawState, byte| hash.then_all(&[byte.into()]))
    };
    let field = |hash: DrawState, (_, data): &(String, Data)| match data {
        Data::Int(int) => hash.then_all(&[int.cast_unsigned()]),
        Data::Text(name) | Data::Name(name) => text(hash, name),
        Data::Tuple(_) | Data::Instance(..) => text(hash, &data.to_string()),
        _ => hash,
    };
    MessageContent::fields_of(message.message).iter().fold(start, field).bits()
}
