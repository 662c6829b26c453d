//! The assumptions of an algorithm that a run has broken before a violation. They say why no theorem
//! applies to the run. They do not prove what has caused the violation.

use crate::Scenario;
use crate::monitor::Judgement;
use bivouac_sim::NodeId;
use bivouac_sim::trace::{EventKind, Trace};
use serde::Serialize;

/// What an algorithm assumes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub enum Assumption {
    /// The generals decide by the recursive majorities of OM(m).
    RecursiveRule,
    /// There are at most m traitors among more than 3m generals. A crashed general counts as one.
    FewTraitors,
    /// At most f nodes are Byzantine or crashed.
    FewFaulty,
    /// The honest miners have more power than the attacker.
    HonestMajority,
    /// A block usually reaches all miners before the next one is mined.
    RareForks,
    /// No node is Byzantine.
    NoLiars,
    /// The graph is connected, and no link is cut.
    Connected,
    /// No honest node is offline for a while.
    Online,
    /// No message of an honest node is lost.
    NoLoss,
    /// No message of an honest node is altered or injected.
    Authentic,
    /// Each message arrives in time.
    Timely,
}

/// The faults of a run up to its last violation.
#[derive(Debug)]
pub struct FaultsBefore {
    /// By node, whether it has been Byzantine.
    pub byzantine: Vec<bool>,
    /// By node, whether it is crashed.
    pub crashed: Vec<bool>,
    /// The broken assumptions about the network, the earliest first.
    network: Vec<Assumption>,
}

impl FaultsBefore {
    /// `None` without a violation.
    pub(crate) fn violation(
        scenario: &Scenario,
        trace: &Trace,
        judgement: &Judgement,
    ) -> Option<Self> {
        let tick = judgement.violations().last()?.tick;
        let is_split = scenario.groups().is_some_and(|groups| groups.len() > 1);
        let mut faults = Self {
            byzantine: (0..scenario.nodes()).map(|node| !scenario.is_honest(node)).collect(),
            crashed: vec![false; scenario.nodes() as usize],
            network: is_split.then_some(Assumption::Connected).into_iter().collect(),
        };
        let events = trace.events();
        for event in 0..events.time.partition_point(|time| time <= tick) {
            faults.add(scenario, EventKind(events.kind[event]), events.node[event]);
        }
        Some(faults)
    }

    fn add(&mut self, scenario: &Scenario, kind: EventKind, node: NodeId) {
        let node = node as usize;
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
    pub fn count(&self) -> usize {
        let nodes = self.byzantine.iter().zip(&self.crashed);
        nodes.filter(|&(&is_byzantine, &is_crashed)| is_byzantine || is_crashed).count()
    }

    /// The broken assumptions. `own` has those of the algorithm, each with whether it holds.
    pub fn broken(&self, own: &[(Assumption, bool)]) -> Vec<Assumption> {
        let own = own.iter().filter(|(_, holds)| !holds).map(|&(assumption, _)| assumption);
        own.chain(self.network.iter().copied()).collect()
    }
}
