//! Converts a violating path of the exhaustive search into a fault schedule, and replays it in the
//! engine.
//!
//! The search has no clock, and allows orders of events that the engine's delays do not. A path may
//! therefore have no schedule, and only what the engine confirms is reported.

use super::super::{Case, Checker};
use super::Halt;
use super::sets::{Configuration, Sets};
use super::system::{Change, Path, last_messages};
use super::transitions::{Transitions, is_seen};
use bivouac_interpreter::Data;
use bivouac_programs::steps::{Act, InternedMessage, Steps, Trigger};
use bivouac_programs::write_fields;
use bivouac_protocol::scenario::{SourceFactory, scenario};
use bivouac_scenario::ParamValue;
use bivouac_sim::engine::{FaultSource, Outgoing};
use bivouac_sim::message_key::{MessageKey, StepKey};
use bivouac_sim::network::Network;
use bivouac_sim::node::Timer;
use bivouac_sim::schedule::{Action, MessageFault, MessageId, ScheduleEntry};
use bivouac_sim::{NO_PROPOSAL, NodeId, Round, Tick, VALUES_MAX, Value};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// How many seeds are tried where they matter: for coins, and for the order within a round.
const SEEDS: u64 = 200;
/// The number of seeds that are tried to reproduce a violation whose run only ended at the limit on
/// rounds. Fewer are tried, because it may not be a real violation.
const SEEDS_IF_CUT: u64 = 5;
/// The random delay of a message is derived from its phase number, among other things. To make an
/// injected lie arrive quickly, this many phases are tried and the fastest is used.
const PHASES: u8 = 32;
/// If timers expire too early for the engine to reproduce a violation, it tries again with messages
/// that travel this many times faster.
const SPEED_UP: Tick = 100;
/// The maximum number of messages of Byzantine nodes that a replay withholds.
const WITHHELD_MAX: usize = 2_000;

/// One step of one node in a violating run that the exhaustive search found. If `trigger` is
/// `None`, the step is the node's crash.
#[derive(Clone, Debug)]
struct Event {
    /// The index in `Path::changes` of the change that this step belongs to.
    moment: usize,
    node: NodeId,
    trigger: Option<Trigger>,
    acts: Vec<Act>,
    /// If the node crashes during this step, the index of the first observable action, such as a
    /// send, that no longer happens.
    cut: Option<usize>,
}

/// An entry in the search that reconstructs a node's steps: the node's state with its pending
/// messages, the index of the previous entry, and the step that led from there to here.
type Way = (Configuration, usize, Option<(usize, super::sets::Edge)>);

/// Reconstructs the individual steps that `node` takes in the violating run `path`, including the
/// unobservable steps that the search had merged.
fn events_of(
    node: NodeId,
    path: &Path,
    (sets, transitions): (&mut Sets, &mut Transitions),
) -> Result<Vec<Event>, Halt> {
    let first = sets.single(node);
    let (mut ways, mut last): (Vec<Way>, _) = (vec![(sets.members(first)[0], 0, None)], 0..1);
    let (mut crash, mut cut_at) = (None, None);
    for (moment, &(_, change)) in path.changes.iter().enumerate().filter(|it| it.1.0 == node) {
        let (begin, mut next) = (ways.len(), Vec::new());
        for index in last.clone() {
            let from = ways[index].0;
            match change {
                Change::Crash => crash = Some(moment),
                Change::EndRound => next.extend(sets.emptied(from).map(|to| (to, index, None))),
                Change::Deliver(mail, _) => next.push((sets.put(from, mail)?, index, None)),
                Change::Move(trigger, one, cut) => {
                    cut_at = cut.map(|cut| (moment, cut));
                    let mut edges = sets.steps(transitions, from, trigger)?;
                    edges.retain(|edge| {
                        (edge.label, matches!(edge.trigger, Trigger::Wake(_)))
                            == (one.label, one.is_timer)
                            && sets.members(one.to).binary_search(&edge.to).is_ok()
                    });
                    next.extend(edges.into_iter().map(|it| (it.to, index, Some((moment, it)))));
                }
            }
        }
        if crash.is_some() {
            break;
        }
        let mut seen = BTreeSet::new();
        ways.extend(next.into_iter().filter(|way| seen.insert(way.0)));
        let mut index = begin;
        while matches!(change, Change::Deliver(_, true)) && index < ways.len() {
            let mut edges = sets.steps(transitions, ways[index].0, None)?;
            edges.retain(|edge| sets.is_silent(edge) && seen.insert(edge.to));
            ways.extend(edges.into_iter().map(|edge| (edge.to, index, Some((moment, edge)))));
            index += 1;
        }
        last = begin..ways.len();
        if cut_at.is_some() {
            break;
        }
    }
    let must_rest = path.is_liveness && crash.is_none() && cut_at.is_none();
    let end = last.find(|&it| !must_rest || sets.is_at_rest(transitions, ways[it].0));
    let crash =
        crash.map(|moment| Event { moment, node, trigger: None, acts: Vec::new(), cut: None });
    let (mut events, mut index) = (Vec::from_iter(crash), end.unwrap_or(0));
    while index > 0 {
        let (to, before, step) = ways[index];
        if let Some((moment, edge)) = step {
            let outcomes = transitions.steps.step(sets.local(ways[before].0), edge.trigger)?;
            let label = &transitions.labels[edge.label];
            let outcome = outcomes.into_iter().find(|(after, acts)| {
                *after == sets.local(to) && acts.iter().filter(|act| is_seen(act)).eq(label)
            });
            let (acts, trigger) = (outcome.unwrap_or_default().1, Some(edge.trigger));
            let cut = cut_at.filter(|it| it.0 == moment).map(|(_, cut)| cut);
            events.push(Event { moment, node, trigger, acts, cut });
        }
        index = before;
    }
    events.reverse();
    Ok(events)
}

/// A counterexample that has been reproduced in the engine, with the `Checker` whose settings it
/// needs.
#[derive(Debug)]
pub(super) struct Confirmed {
    pub(super) checker: Checker,
    pub(super) case: Case,
    pub(super) is_liveness: bool,
}

/// Tries to reproduce `path` in the engine. Returns the confirmed counterexample, or `None` if no
/// attempt violates a property.
pub(super) fn confirm(
    checker: &Checker,
    path: &Path,
    byzantine: &[NodeId],
    sets: &mut Sets,
    transitions: &mut Transitions,
) -> Result<Option<Confirmed>, Halt> {
    let mut events = Vec::new();
    for node in (0..checker.base.n).filter(|node| !byzantine.contains(node)) {
        events.extend(events_of(node, path, (sets, transitions))?);
    }
    events.sort_by_key(|event| event.moment);
    let (steps, asynchronous) = (&transitions.steps, checker.model().asynchronous);
    let mut attempts = vec![(checker.clone(), false)];
    if asynchronous && events.iter().flat_map(|it| &it.acts).any(|it| matches!(it, Act::Set(..))) {
        let mut fast = checker.clone();
        let delay = ParamValue::Time(checker.base.network.delay.div_ceil(SPEED_UP));
        fast.base.settings.put("delay", delay);
        fast.base = scenario(fast.base.registry, fast.base.settings, &mut Vec::new());
        attempts.extend([(checker.clone(), true), (fast, true)]);
    }
    let seeds = if path.is_cut { SEEDS_IF_CUT } else { SEEDS };
    let mut blocked = None;
    for seed in 0..if asynchronous && !steps.has_tossed { 1 } else { seeds } {
        for (checker, hurries) in &attempts {
            let (inputs, byzantine) = (path.inputs.clone(), byzantine.to_vec());
            let case = Case { seed, inputs, byzantine, strategy: "honest", schedule: Vec::new() };
            let mut case = Planner::new(checker, steps, case, *hurries).plan(&events);
            let (run, violation) = checker.execute(&case, Some(silence(&case)));
            case.schedule = run.engine().faults().outcomes().map(|it| it.0.clone()).collect();
            let violation =
                violation.filter(|_| checker.model().allows(&case.byzantine, &case.schedule));
            let Some(violation) = violation.and_then(|_| checker.violation(&case)) else {
                continue;
            };
            let is_liveness = violation.is_liveness();
            let found = Confirmed { checker: checker.clone(), case, is_liveness };
            if path.is_liveness || !is_liveness {
                return Ok(Some(found));
            }
            blocked.get_or_insert(found);
        }
    }
    Ok(blocked)
}

/// A fault source that drops every message of the Byzantine nodes. In the engine they run the
/// honest program, but in a replay they must send only the injected lies.
#[derive(Debug)]
struct Silence {
    nodes: Vec<NodeId>,
    left: usize,
}

fn silence(case: &Case) -> SourceFactory {
    let nodes = case.byzantine.clone();
    SourceFactory(Arc::new(move || Box::new(Silence { nodes: nodes.clone(), left: WITHHELD_MAX })))
}

impl FaultSource for Silence {
    fn on_send(&mut self, message: &Outgoing) -> Vec<ScheduleEntry> {
        let withholds = self.left > 0 && self.nodes.contains(&message.id.from);
        self.left -= usize::from(withholds);
        Vec::from_iter(
            withholds.then_some(ScheduleEntry::On(message.id.into(), MessageFault::Drop)),
        )
    }
}

/// A message of an honest node.
#[derive(Debug)]
struct Sent {
    id: MessageId,
    interned: u32,
    arrives: Tick,
    has_arrived: bool,
    /// True if the sender crashes at or just before this message. The message is then delivered
    /// only if the violating run needs it.
    is_last: bool,
}

/// Turns a violating run of the exhaustive search, which has no clock, into a fault schedule. It
/// gives each step its earliest possible tick, and writes the entries that make the engine follow
/// that order.
struct Planner<'a> {
    checker: &'a Checker,
    steps: &'a Steps,
    case: Case,
    network: Network,
    /// Whether timers fire as early as they can.
    hurries: bool,
    /// The last round that has ended. `round_end` is the tick at which it ended.
    round: Round,
    round_end: Tick,
    /// For each node, the tick of its latest step so far.
    times: Vec<Tick>,
    /// The tick of the latest planned step, which the next step must come after. It is updated only
    /// if an asynchronous program defines its own properties, which can see the order of steps
    /// across nodes.
    seen: Tick,
    timers: Vec<PendingTimer>,
    sent: Vec<Sent>,
    /// The state of each link, keyed by sender and receiver.
    links: BTreeMap<(NodeId, NodeId), LinkState>,
}

#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct PendingTimer {
    due: Tick,
    node: NodeId,
    timer: Timer,
}

/// How many messages a link has had, and the round and phase of the last one.
#[derive(Default)]
struct LinkState {
    count: u32,
    round: Round,
    phase: u8,
}

impl<'a> Planner<'a> {
    fn new(checker: &'a Checker, steps: &'a Steps, case: Case, hurries: bool) -> Self {
        let base = &checker.base;
        Self {
            network: Network::new(&base.network, base.n, case.seed),
            checker,
            steps,
            case,
            hurries,
            round: 0,
            round_end: 0,
            times: vec![0; base.n as usize],
            seen: 0,
            timers: Vec::new(),
            sent: Vec::new(),
            links: BTreeMap::new(),
        }
    }

    fn plan(mut self, events: &[Event]) -> Case {
        let mut started = BTreeSet::new();
        let needs_times =
            !self.case.byzantine.is_empty() || events.iter().any(|it| it.trigger.is_none());
        for event in events {
            let node = event.node;
            let earliest = self.times[node as usize].max(self.seen) + 1;
            let now = match event.trigger {
                None => {
                    let tick = if started.contains(&node) { earliest } else { 0 };
                    self.case.schedule.push(ScheduleEntry::At(tick, Action::Crash(node)));
                    tick
                }
                Some(Trigger::Receive(interned)) => self.receive(node, interned, earliest),
                Some(Trigger::Wake(timer)) => self.wake(node, timer, earliest),
                Some(Trigger::EndRound(round)) if round > self.round => {
                    self.end_round(round, needs_times);
                    self.round_end
                }
                Some(_) => self.round_end,
            };
            started.insert(node);
            self.times[node as usize] = now.max(self.times[node as usize]);
            if self.steps.has_properties() && self.checker.model().asynchronous {
                self.seen = now;
            }
            self.act(event, now);
        }
        self.hold_back();
        self.case
    }

    fn travel(&mut self, step: StepKey, to: NodeId) -> Tick {
        self.network.route_message(0, &MessageKey::Step(step), to).arrives
    }

    fn act(&mut self, event: &Event, now: Tick) {
        let node = event.node;
        let seen: Vec<Act> = event.acts.iter().copied().filter(is_seen).collect();
        for act in &event.acts {
            match *act {
                Act::Set(timer, ticks) => {
                    self.timers.push(PendingTimer { due: now + ticks, node, timer });
                }
                Act::Cancel(timer) => self.timers.retain(|it| (it.node, it.timer) != (node, timer)),
                _ => {}
            }
        }
        let cut = event.cut.unwrap_or(seen.len());
        for index in (0..cut).chain(last_messages(&seen, cut)) {
            let Act::Send(to, interned) = seen[index] else { continue };
            let step = self.steps.message(interned).step;
            let LinkState { count, round, phase } = self.links.entry((node, to)).or_default();
            *phase = if *round == step.round { phase.checked_add(1).unwrap_or(1) } else { 1 };
            *count += 1;
            *round = step.round;
            let (id, step) =
                (MessageId { from: node, to, count: *count }, StepKey { phase: *phase, ..step });
            let arrives = now + self.travel(step, to);
            self.sent.push(Sent {
                id,
                interned,
                arrives,
                has_arrived: false,
                is_last: index >= cut,
            });
        }
    }

    fn wake(&mut self, node: NodeId, timer: Timer, earliest: Tick) -> Tick {
        self.timers.sort_unstable();
        let index = self.timers.iter().position(|it| (it.node, it.timer) == (node, timer));
        let due = index.map_or(earliest, |index| self.timers.remove(index).due);
        if !self.hurries || due <= earliest {
            return due;
        }
        let fire = Action::Timeout(node, self.steps.timer_name(node, timer));
        self.case.schedule.push(ScheduleEntry::At(earliest, fire));
        earliest
    }

    fn receive(&mut self, to: NodeId, interned: u32, earliest: Tick) -> Tick {
        if self.case.byzantine.contains(&self.steps.message(interned).step.from) {
            return self.inject(to, self.steps.message(interned), earliest);
        }
        let copies = self.sent.iter_mut().filter(|it| (it.id.to, it.interned) == (to, interned));
        let Some(sent) = copies.min_by_key(|it| it.has_arrived) else { return earliest };
        let late = earliest.saturating_sub(sent.arrives);
        if std::mem::replace(&mut sent.has_arrived, true) {
            self.case
                .schedule
                .push(ScheduleEntry::On(sent.id.into(), MessageFault::Duplicate(late.max(1))));
            return sent.arrives + late.max(1);
        } else if late > 0 && self.checker.model().asynchronous {
            self.case.schedule.push(ScheduleEntry::On(sent.id.into(), MessageFault::Delay(late)));
            sent.arrives = earliest;
        }
        sent.arrives
    }

    fn inject(&mut self, to: NodeId, interned: &InternedMessage, earliest: Tick) -> Tick {
        let InternedMessage { mut step, value, mut fields } = interned.clone();
        if !self.steps.reads_phases() {
            let fastest =
                (1..=PHASES).min_by_key(|&phase| self.travel(StepKey { phase, ..step }, to));
            step.phase = fastest.unwrap_or(1);
        }
        let values = self.steps.values();
        let index = values.iter().take(VALUES_MAX.into()).position(|known| *known == value);
        if index.is_none() && value != Data::None {
            fields.push(("value".into(), value));
        }
        let value = index.map_or(NO_PROPOSAL, |index| Value(index as u8));
        // Inject the message only after the tick at which the previous round ended. A schedule
        // entry for that same tick would be applied before the round ends.
        let travel = self.travel(step, to);
        let begin = self.round_end + Tick::from(self.round > 0);
        let tick = earliest.saturating_sub(travel).max(begin);
        let inject = Action::Inject(MessageKey::Step(step), to, value, write_fields(fields));
        self.case.schedule.push(ScheduleEntry::At(tick, inject));
        tick + travel
    }

    /// Adds drops, delays and crashes to the schedule, so that the messages that never arrive in
    /// the violating run do not arrive in time in the engine either.
    fn hold_back(&mut self) {
        let (model, end) = (self.checker.model(), self.times.iter().max().map_or(0, |it| it + 1));
        let mut crashes: BTreeMap<NodeId, (MessageId, BTreeSet<NodeId>)> = BTreeMap::new();
        for Sent { id, arrives, has_arrived, is_last, .. } in self.sent.drain(..) {
            if is_last {
                let (_, reached) = crashes.entry(id.from).or_insert((id, BTreeSet::new()));
                reached.extend(has_arrived.then_some(id.to));
            } else if has_arrived || self.case.byzantine.contains(&id.to) {
            } else if model.lossy {
                self.case.schedule.push(ScheduleEntry::On(id.into(), MessageFault::Drop));
            } else if model.asynchronous && arrives < end {
                self.case
                    .schedule
                    .push(ScheduleEntry::On(id.into(), MessageFault::Delay(end - arrives)));
            }
        }
        let crash = |(id, to): (MessageId, _)| {
            ScheduleEntry::On(id.into(), MessageFault::Crash(Vec::from_iter(to)))
        };
        self.case.schedule.extend(crashes.into_values().map(crash));
        self.case.schedule.sort_by_key(ScheduleEntry::order);
    }

    /// Ends `round` in the plan. If `needs_time` is set, this runs the engine to find the tick at
    /// which the round ends, because that depends on the messages that Byzantine nodes withhold.
    fn end_round(&mut self, round: Round, needs_time: bool) {
        self.hold_back();
        self.round = round;
        if needs_time {
            let mut run = self.checker.start(&self.case, Some(silence(&self.case))).0;
            while run.engine().rounds_ended() < round && !run.advance(1) {}
            self.round_end = run.engine().now();
        }
        self.times.fill(self.round_end);
    }
}
