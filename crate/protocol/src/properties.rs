//! Building blocks for the properties of all algorithms: the fault status of nodes, predicates such
//! as agreement and validity, and the replay that shows a monitor each state of a finished run.

use crate::Scenario;
use crate::monitor::{Finding, Judgement, Monitor, Property};
use crate::violation::{RunEnd, Violation, ViolationReason};
use bivouac_sim::byzantine_strategies::Strategy;
use bivouac_sim::trace::{EventKind, Trace};
use bivouac_sim::{NodeId, Value};

/// The fault status of a node at some point of a run, which determines what properties demand of
/// it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FaultStatus {
    /// The node has not failed.
    Correct,
    /// The node has crashed and restarted. Liveness properties still apply to it: like a correct
    /// node, it must eventually decide.
    Restarted,
    /// The node has crashed, or is one of the faulty nodes of a run with `strategy=crash`. It never
    /// lies, so its input and decision still count for properties such as agreement.
    Crashed,
    /// The node may lie, so properties ignore its input and decision.
    Byzantine,
}

/// A snapshot of all nodes except clients: each one's fault status, and the value (such as its
/// decision) that a property is about.
#[derive(Clone, Debug)]
pub struct Nodes<T> {
    /// The fault status of each node, indexed by node id.
    pub roles: Vec<FaultStatus>,
    /// The value of each node, by id; `None` while it has none.
    pub values: Vec<Option<T>>,
    /// True if node 0 is the commander of the generals. The commander decides nothing, so
    /// properties skip that node.
    pub has_commander: bool,
}

/// A function that returns the display name of a value, for use in a violation.
pub type ValueNamer<'a> = &'a dyn Fn(Value) -> String;

impl<T: Copy + PartialEq> Nodes<T> {
    /// The snapshot before the run starts, in which no node has a value yet.
    pub fn of(scenario: &Scenario) -> Self {
        let only_crash = scenario.strategy == Strategy::Crash;
        let mut roles = vec![FaultStatus::Correct; scenario.n as usize];
        for &node in &scenario.faulty {
            roles[node as usize] =
                if only_crash { FaultStatus::Crashed } else { FaultStatus::Byzantine };
        }
        Self { values: vec![None; roles.len()], roles, has_commander: false }
    }

    /// Sets the value of each node, by id. Further values, such as that of a client, are ignored.
    #[must_use]
    pub fn with(mut self, values: impl IntoIterator<Item = Option<T>>) -> Self {
        self.values.iter_mut().zip(values).for_each(|(slot, value)| *slot = value);
        self
    }

    fn with_status(
        &self,
        is_included: impl Fn(FaultStatus) -> bool,
    ) -> impl Iterator<Item = (NodeId, Option<T>)> {
        let all = (0..).zip(self.roles.iter().zip(&self.values)).skip(self.has_commander.into());
        all.filter(move |(_, (role, _))| is_included(**role))
            .map(|(node, (_, value))| (node, *value))
    }

    /// The nodes that are not Byzantine.
    pub fn honest_nodes(&self) -> impl Iterator<Item = (NodeId, Option<T>)> {
        self.with_status(|role| role != FaultStatus::Byzantine)
    }

    /// The id and value of each node that is required to terminate: the correct and the restarted
    /// ones.
    pub fn correct_nodes(&self) -> impl Iterator<Item = (NodeId, Option<T>)> {
        self.with_status(|role| matches!(role, FaultStatus::Correct | FaultStatus::Restarted))
    }

    /// The different values of the correct nodes, each with the first node that has it.
    pub fn distinct_values(&self) -> Vec<(NodeId, Option<T>)> {
        let mut distinct: Vec<(NodeId, Option<T>)> = Vec::new();
        for (node, value) in self.correct_nodes() {
            if distinct.iter().all(|(_, other)| *other != value) {
                distinct.push((node, value));
            }
        }
        distinct
    }

    /// Checks that every correct node has a value. If the values are decisions, this is the
    /// termination property. A violation lists the nodes without a value, and has the reason
    /// `reason`.
    pub fn all_have_value(&self, reason: ViolationReason) -> Finding {
        let waiting =
            self.correct_nodes().filter(|(_, value)| value.is_none()).map(|(node, _)| node);
        match waiting.collect::<Vec<_>>() {
            waiting if !waiting.is_empty() => Violation::new(reason, waiting, Vec::new()).into(),
            _ if self.correct_nodes().next().is_none() => Finding::Vacuous,
            _ => Finding::Held,
        }
    }

    /// Checks a property of each decision, such as validity. `check_decision` is called with each
    /// non-Byzantine node and its decision, and returns a violation if that decision is not allowed.
    pub fn check_validity(
        &self,
        is_over: bool,
        check_decision: impl Fn(NodeId, T) -> Option<Violation>,
    ) -> Finding {
        let violation = self.honest_nodes().find_map(|(node, value)| check_decision(node, value?));
        violation.map_or_else(|| self.unviolated_finding(is_over), Finding::from)
    }

    /// The result for a safety property that has not been violated so far. It is open while a
    /// correct node may still get a value. After that it is held, or vacuous if no honest node has
    /// a value.
    fn unviolated_finding(&self, is_over: bool) -> Finding {
        if !is_over && self.correct_nodes().any(|(_, value)| value.is_none()) {
            Finding::Open
        } else if self.honest_nodes().any(|(_, value)| value.is_some()) {
            Finding::Held
        } else {
            Finding::Vacuous
        }
    }
}

/// Returns a violation that names the first two of `nodes` with different values, if there are any.
fn first_difference(
    nodes: impl Iterator<Item = (NodeId, Option<Value>)>,
    reason: ViolationReason,
    name: ValueNamer,
) -> Option<Finding> {
    let mut values = nodes.filter_map(|(node, value)| Some((node, value?)));
    let (first, one) = values.next()?;
    let (last, other) = values.find(|&(_, other)| other != one)?;
    Some(Violation::new(reason, vec![first, last], vec![name(one), name(other)]).into())
}

impl Nodes<Value> {
    /// Checks uniform agreement (Lamport's IC1): no two non-Byzantine nodes decide differently,
    /// even if one of them crashes later.
    pub fn check_agreement(&self, is_over: bool, name: ValueNamer) -> Finding {
        first_difference(self.honest_nodes(), ViolationReason::Disagreement, name)
            .unwrap_or_else(|| self.unviolated_finding(is_over))
    }

    /// Checks non-uniform agreement: no two nodes that never crash decide differently. This can
    /// only be violated at the end of the run, when it is known which nodes never crash.
    pub fn nonuniform_agreement(&self, is_over: bool, name: ValueNamer) -> Finding {
        match first_difference(
            self.with_status(|role| role == FaultStatus::Correct),
            ViolationReason::Disagreement,
            name,
        ) {
            Some(_) if !is_over => Finding::Open,
            violation => violation.unwrap_or_else(|| self.unviolated_finding(is_over)),
        }
    }

    /// Checks that all correct nodes that hold a value hold the same one.
    pub fn check_convergence(&self, is_over: bool, name: ValueNamer) -> Finding {
        first_difference(self.correct_nodes(), ViolationReason::Different, name)
            .unwrap_or_else(|| self.unviolated_finding(is_over))
    }

    /// Checks Lamport's IC2: if the commander (node 0) is correct, every decision equals its
    /// `order`.
    pub fn check_commander_obeyed(&self, order: Value, is_over: bool, name: ValueNamer) -> Finding {
        if self.roles[0] != FaultStatus::Correct {
            return Finding::Vacuous;
        }
        self.decides_only(order, ViolationReason::NotOrder, is_over, name)
    }

    /// Checks that if all `inputs` are the same value, no other value is decided.
    pub fn unanimous_validity(
        &self,
        mut inputs: impl Iterator<Item = Value>,
        is_over: bool,
        name: ValueNamer,
    ) -> Finding {
        match inputs.next() {
            Some(first) if inputs.all(|other| other == first) => {
                self.decides_only(first, ViolationReason::NotUnanimous, is_over, name)
            }
            _ => Finding::Vacuous,
        }
    }

    fn decides_only(
        &self,
        wanted: Value,
        reason: ViolationReason,
        is_over: bool,
        name: ValueNamer,
    ) -> Finding {
        self.check_validity(is_over, |node, value| {
            let values = || vec![name(value), name(wanted)];
            (value != wanted).then(|| Violation::new(reason, vec![node], values()))
        })
    }
}

/// Evaluates `properties` on the final `state` of a run only. This is for results that are computed
/// without simulating messages, where no earlier states exist.
pub fn judge_final_state<S>(
    properties: Vec<Property<S>>,
    state: &S,
    end: Option<RunEnd>,
) -> Judgement {
    let mut monitor = Monitor::new(properties);
    monitor.observe(0, state, end);
    monitor.judgement
}

/// A change of one node's value, as `(index of the event, node, value from that event on)`.
pub type ValueChange<T> = (usize, NodeId, Option<T>);

/// Extracts the value changes that events of `kind` make, for example all decisions.
pub fn value_changes(trace: &Trace, kind: EventKind) -> Vec<ValueChange<Value>> {
    let events = trace.events();
    let change =
        |(_, event): (_, usize)| (event, events.node[event], Some(Value(events.value[event])));
    trace.events_of(&[kind]).map(change).collect()
}

/// A finished run of a built-in algorithm, prepared so that its states can be reconstructed one by
/// one and the properties evaluated on each.
pub struct Replay<'a> {
    trace: &'a Trace,
    /// The changes of fault status, as `(event index, node, new status)`.
    faults: Vec<(usize, NodeId, FaultStatus)>,
    end: Option<RunEnd>,
}

impl<'a> Replay<'a> {
    /// Prepares the replay of `trace`. `end` is `None` if a limit stopped the run before its end.
    pub fn new(scenario: &Scenario, trace: &'a Trace, end: Option<RunEnd>) -> Self {
        let kinds = [EventKind::CRASH, EventKind::RESTART, EventKind::CORRUPT, EventKind::RESTORE];
        let fault = |(kind, event): (EventKind, usize)| {
            let node = trace.events().node[event];
            let role = match kind {
                EventKind::CRASH => FaultStatus::Crashed,
                EventKind::RESTART if scenario.is_honest(node) => FaultStatus::Restarted,
                EventKind::RESTART => return None,
                _ => FaultStatus::Byzantine,
            };
            (node < scenario.n).then_some((event, node, role))
        };
        let faults = trace.events_of(&kinds).filter_map(fault).collect();
        Self { trace, faults, end }
    }

    /// Replays the run and evaluates `properties` on each state. The first state is `nodes`, and
    /// `changes`, which must be sorted by event, lead to the later ones.
    pub fn judge<T: Copy + PartialEq>(
        &self,
        properties: Vec<Property<Nodes<T>>>,
        mut nodes: Nodes<T>,
        changes: Vec<ValueChange<T>>,
    ) -> Judgement {
        let mut monitor = Monitor::new(properties);
        let tick = |event: usize| self.trace.events().time.at(event);
        let mut faults = self.faults.iter().peekable();
        let mut changes = changes.into_iter();
        monitor.observe(0, &nodes, None);
        let mut counts = ValueCounts::of(&nodes);
        loop {
            let change = changes.next();
            let is_earlier = |fault: &&(usize, _, _)| change.is_none_or(|it| fault.0 < it.0);
            while let Some(&(event, node, role)) = faults.next_if(is_earlier) {
                if nodes.roles[node as usize] != FaultStatus::Byzantine {
                    nodes.roles[node as usize] = role;
                    counts = ValueCounts::of(&nodes);
                    monitor.observe(tick(event), &nodes, None);
                }
            }
            let Some((event, node, value)) = change else { break };
            let Some(slot) = nodes.values.get_mut(node as usize) else { continue };
            let before = std::mem::replace(slot, value);
            let matters = match nodes.roles[node as usize] {
                _ if nodes.has_commander && node == 0 => false,
                FaultStatus::Correct | FaultStatus::Restarted => {
                    counts.record_value_change(before, value)
                }
                role => role == FaultStatus::Crashed,
            };
            if matters {
                monitor.observe(tick(event), &nodes, None);
            }
        }
        monitor.observe(self.trace.last_tick(), &nodes, self.end);
        monitor.judgement
    }
}

/// How many correct nodes have each value. Properties depend only on which values occur, so they
/// need not be evaluated again after a change that leaves the set of values the same.
struct ValueCounts<T>(Vec<(Option<T>, usize)>);

impl<T: Copy + PartialEq> ValueCounts<T> {
    fn of(nodes: &Nodes<T>) -> Self {
        let mut counts = Self(Vec::new());
        nodes.correct_nodes().for_each(|(_, value)| _ = counts.add(value));
        counts
    }

    /// Counts one more node with `value`, and returns whether it is the first.
    fn add(&mut self, value: Option<T>) -> bool {
        let Some((_, count)) = self.0.iter_mut().find(|entry| entry.0 == value) else {
            self.0.push((value, 1));
            return true;
        };
        *count += 1;
        false
    }

    /// Records that one node changed its value from `before` to `value`. Returns `true` if a value
    /// thereby appeared for the first time or disappeared.
    fn record_value_change(&mut self, before: Option<T>, value: Option<T>) -> bool {
        let is_new = self.add(value);
        let length = self.0.len();
        self.0.retain_mut(|(other, count)| {
            *count -= usize::from(*other == before);
            *count > 0
        });
        is_new || self.0.len() < length
    }
}
