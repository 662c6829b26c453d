//! Whether an algorithm's theorem applies. Its conditions, such as `n >= 3t + 1`, can be checked
//! before a run. Its assumptions, such as "no message is lost", are checked after the run, up to
//! its last violation. They explain why there was no guarantee, but need not be the cause of the
//! violation.

use crate::Scenario;
use bivouac_scenario::Extension;
use bivouac_sim::trace::{EventKind, NONE, Trace};
use bivouac_sim::{NodeId, Tick};
use serde::Serialize;

/// The premises of the theorem that guarantees an algorithm's properties.
#[derive(Clone, Copy, Debug)]
pub struct Theorem {
    /// Evaluates each condition for a scenario.
    pub conditions: fn(&Scenario) -> Vec<Condition>,
    /// Lists every assumption that a run had broken by [`RunFaults::tick`].
    pub broken_assumptions: fn(&Scenario, &Trace, &RunFaults) -> Vec<Extension>,
}

/// One condition of a theorem: `left` must be at least `right`.
#[derive(Clone, Copy, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Condition {
    /// The inequality as text, such as `n>=3t+1`. The page uses it to select the explanation.
    pub name: &'static str,
    /// The value of the left side in this scenario, such as `n`.
    #[cfg_attr(feature = "types", ts(type = "number"))]
    pub left: u64,
    /// The value of the right side in this scenario, such as `3t + 1`.
    #[cfg_attr(feature = "types", ts(type = "number"))]
    pub right: u64,
    /// Whether `left >= right`.
    pub holds: bool,
}

impl Condition {
    /// The condition that `left` is at least `right`.
    pub fn at_least(name: &'static str, left: u64, right: u64) -> Self {
        Self { name, left, right, holds: left >= right }
    }
}

/// The conditions of the algorithm's theorem, evaluated for `scenario`. The nodes `made_faulty`,
/// which the schedule crashes or corrupts, count as faulty too. Empty if there is no theorem.
pub fn conditions(scenario: &Scenario, made_faulty: &[NodeId]) -> Vec<Condition> {
    let Some(theorem) = scenario.protocol.theorem() else { return Vec::new() };
    (theorem.conditions)(&scenario.with_faulty(made_faulty))
}

/// The assumptions of the algorithm's theorem that the run of `trace` had broken by `tick`.
pub(crate) fn broken_assumptions(scenario: &Scenario, trace: &Trace, tick: Tick) -> Vec<Extension> {
    let Some(theorem) = scenario.protocol.theorem() else { return Vec::new() };
    (theorem.broken_assumptions)(scenario, trace, &RunFaults::new(scenario, trace, tick))
}

/// An assumption that several algorithms make. A variant is reported if a run breaks it, and its
/// fields are the numbers that the page needs to explain that. An algorithm declares further
/// assumptions in its own enum, with the same attributes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(tag = "name", rename_all = "snake_case")]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "SharedAssumption"))]
#[expect(missing_docs, reason = "the description of each variant explains its fields")]
pub enum Assumption {
    /// At most `f` nodes are Byzantine or crashed. The run has `faulty` such nodes.
    FewFaulty { f: u32, faulty: u32 },
    /// The algorithm needs `needed` nodes to tolerate `f` faulty ones.
    EnoughNodes { f: u32, needed: u32 },
    /// Faulty nodes only crash.
    NoLiars,
    /// The numbers of votes that a node needs follow from `n` and `f`.
    DerivedThresholds,
    /// The graph is connected, and no link is cut.
    Connected,
    /// No honest node goes offline, or crashes and restarts.
    Online,
    /// No message of an honest node is lost.
    NoLoss,
    /// No message of an honest node is altered or injected.
    Authentic,
}

/// A summary of the faults that occurred in a run up to some tick, for checking assumptions.
#[derive(Debug)]
pub struct RunFaults {
    /// The last tick that counts. A later fault cannot explain a violation at this tick.
    pub tick: Tick,
    is_lockstep: bool,
    /// For each node, whether it has been Byzantine at any time.
    pub byzantine: Vec<bool>,
    /// For each node, whether it is crashed at `tick`.
    pub crashed: Vec<bool>,
    /// The assumptions about the network that this run has broken, such as "no message is lost", in
    /// the order in which they were first broken.
    network: Vec<Assumption>,
}

impl RunFaults {
    fn new(scenario: &Scenario, trace: &Trace, tick: Tick) -> Self {
        let is_split = scenario.connected_components().is_some_and(|groups| groups.len() > 1);
        let mut faults = Self {
            tick,
            is_lockstep: scenario.network.round_ticks().is_some(),
            byzantine: (0..scenario.node_and_client_count())
                .map(|node| !scenario.is_honest(node))
                .collect(),
            crashed: vec![false; scenario.node_and_client_count() as usize],
            network: is_split.then_some(Assumption::Connected).into_iter().collect(),
        };
        // A node may miss its own message, which leaves no event.
        faults.network.extend((scenario.network.miss > 0).then_some(Assumption::NoLoss));
        let events = trace.events();
        for (event, (&kind, &node)) in events.kind.iter().zip(&events.node).enumerate() {
            if faults.includes(trace, event) {
                faults.add(scenario, EventKind(kind), node as usize);
            }
        }
        faults
    }

    /// Whether an event counts by `tick`. In lockstep, a message is already missed when its round
    /// ends, although the trace records only afterwards that it was late, lost or cut off.
    fn includes(&self, trace: &Trace, event: usize) -> bool {
        let message = trace.events().message[event];
        if self.is_lockstep && message != NONE {
            trace.messages().queued.at(message as usize) <= self.tick
        } else {
            trace.events().time.at(event) <= self.tick
        }
    }

    /// The index of each event of these `kinds` that counts by `tick`.
    pub fn events_of(&self, trace: &Trace, kinds: &[EventKind]) -> impl Iterator<Item = usize> {
        trace.events_of(kinds).map(|(_, event)| event).filter(|&event| self.includes(trace, event))
    }

    fn add(&mut self, scenario: &Scenario, kind: EventKind, node: usize) {
        match kind {
            EventKind::CORRUPT => self.byzantine[node] = true,
            EventKind::CRASH | EventKind::RESTART => self.crashed[node] = kind == EventKind::CRASH,
            _ => {}
        }
        let broken = match kind {
            EventKind::PARTITION | EventKind::CUT_LINK => Assumption::Connected,
            _ if self.byzantine.get(node) == Some(&true) => return,
            EventKind::OFFLINE | EventKind::RESTART => Assumption::Online,
            EventKind::DROP => Assumption::NoLoss,
            EventKind::LOSE if scenario.network.loss > 0 => Assumption::NoLoss,
            EventKind::ALTER | EventKind::INJECT => Assumption::Authentic,
            _ => return,
        };
        if !self.network.contains(&broken) {
            self.network.push(broken);
        }
    }

    /// How many nodes are Byzantine or crashed.
    pub fn count(&self) -> u32 {
        let nodes = self.byzantine.iter().zip(&self.crashed);
        nodes.map(|(&is_byzantine, &is_crashed)| u32::from(is_byzantine || is_crashed)).sum()
    }

    /// Lists the broken assumptions. `assumptions` pairs each of the algorithm's assumptions with
    /// whether it holds. Those that do not hold come first, followed by the broken network
    /// assumptions.
    pub fn list_broken_assumptions<T>(&self, assumptions: &[(T, bool)]) -> Vec<Extension>
    where
        T: Copy + Serialize + Send + Sync + 'static,
    {
        let assumptions = assumptions
            .iter()
            .filter(|(_, holds)| !holds)
            .map(|&(broken, _)| Extension::new(broken));
        assumptions.chain(self.network.iter().copied().map(Extension::new)).collect()
    }
}
