//! The fault model, which says which faults the checker may choose, and the problem that a program
//! must solve. The model only restricts the checker, and changes no event or verdict of a run. The
//! one exception is `channels=fifo`, which makes the network deliver messages in order.

use crate::params::Fallback::{Nothing, Value};
use crate::params::{NODES_OR_NONE, Param, Role, choice, param};
use crate::{Allowed, ParamReader, ParamType, Settings};
use bivouac_sim::NodeId;
use bivouac_sim::schedule::{Action, MessageFault, ScheduleEntry};
use std::collections::BTreeSet;

/// The value of `channels` for links that are reliable and keep their messages in order.
pub const FIFO: &str = "fifo";

/// The parameters of the fault model, which says which faults the checker may choose. Every
/// algorithm has these parameters.
pub(crate) const PARAMS: &[Param] = &[
    param("faults", Role::Model, choice(FaultKind::NAMES), Nothing),
    param("t_max", Role::Model, NODES_OR_NONE, Nothing).unit("faulty"),
    param("trusted", Role::Model, ParamType::Ids, Nothing),
    param("timing", Role::Model, choice(&["sync", "async"]), Nothing),
    param("channels", Role::Model, choice(&["reliable", "lossy", FIFO]), Value("reliable")),
];

crate::choice! {
    /// The values of the key `faults`: how faulty nodes may fail.
    FaultKind {
        /// Faulty nodes crash and never come back.
        Crash = "crash",
        /// Faulty nodes crash, and may restart with the contents of their disk.
        Restart = "restart",
        /// Faulty nodes may send arbitrary messages.
        Byzantine = "byzantine",
    }
}

crate::choice! {
    /// The problem that a program must solve, which selects the properties by which it is judged.
    ProblemKind {
        /// Nodes agree on one value. If all honest nodes have the same input, they must decide it.
        Consensus = "consensus",
        /// Like `Consensus`, but only nodes that never crash have to agree.
        NonuniformConsensus = "nonuniform-consensus",
        /// Nodes agree on one value, which may be any of the scenario's values.
        Agreement = "agreement",
        /// Nodes agree on one value. If node 0 is correct, that value must be its input.
        Broadcast = "broadcast",
        /// Like `Broadcast`, but only node 0 has an input, and only the other nodes decide.
        Generals = "generals",
        /// Like `Broadcast`, but if node 0 is faulty, either all correct nodes decide or none does.
        ReliableBroadcast = "reliable-broadcast",
        /// Atomic commit: nodes may decide the first value (commit) only if all of them start with
        /// it.
        Commit = "commit",
        /// Leader election: nodes decide an input that is at least as large as that of every
        /// correct node.
        Election = "election",
        /// Replicated log: nodes commit all commands of a client in the same order.
        Log = "log",
        /// Replicated store: nodes answer client commands as a single key-value store would.
        Store = "store",
        /// No standard problem applies, and the run is judged only by the properties written in
        /// Python.
        Custom = "custom",
    }
}

/// A fault model: the limits within which the checker may choose faults.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Model {
    /// How faulty nodes may fail: by crashing, by crashing and restarting, or by lying.
    pub faults: FaultKind,
    /// The maximum number of faulty nodes.
    pub t: u32,
    /// The nodes that are never faulty.
    pub trusted: Vec<NodeId>,
    /// If true, the checker may delay messages arbitrarily until the network stabilises.
    pub asynchronous: bool,
    /// If true, the checker may drop and duplicate messages until the network stabilises.
    pub lossy: bool,
}

impl Model {
    /// Reads the fault model from `settings`. Returns `None` if `faults` or `timing` is missing.
    pub fn of(settings: &Settings) -> Option<Self> {
        Some(Self {
            faults: FaultKind::from_name(settings.choice("faults")?),
            t: settings.int("t_max").unwrap_or(0) as u32,
            trusted: settings.ids("trusted").unwrap_or_default(),
            asynchronous: settings.choice("timing")? == "async",
            lossy: settings.choice("channels") == Some("lossy"),
        })
    }

    /// The nodes, in ascending order, that would have to be Byzantine for this model to allow
    /// `schedule`.
    pub fn required_liars(&self, schedule: &[ScheduleEntry]) -> Vec<NodeId> {
        let liar = |entry: &ScheduleEntry| match entry {
            _ if self.allows(&[], std::slice::from_ref(entry)) => None,
            ScheduleEntry::On(id, _) => Some(id.from),
            ScheduleEntry::At(_, Action::Inject(key, ..)) => Some(key.sender()),
            ScheduleEntry::At(..) => entry.makes_faulty(),
        };
        let liars: BTreeSet<NodeId> = schedule.iter().filter_map(liar).collect();
        liars.into_iter().collect()
    }

    /// Whether this model allows the checker to choose these `byzantine` nodes and this `schedule`.
    /// A schedule is finite, so the network counts as stable after its last entry.
    pub fn allows(&self, byzantine: &[NodeId], schedule: &[ScheduleEntry]) -> bool {
        let is_byzantine = |node: NodeId| byzantine.contains(&node);
        let may_crash = |node| self.faults != FaultKind::Byzantine || is_byzantine(node);
        let heals = |entry: &ScheduleEntry| match entry {
            ScheduleEntry::At(_, Action::Heal) => Some(true),
            ScheduleEntry::At(_, Action::Cut(..) | Action::Isolate(_)) => Some(false),
            _ => None,
        };
        let is_healed = schedule.iter().rev().find_map(heals).unwrap_or(true);
        let is_allowed = |entry: &ScheduleEntry| match entry {
            ScheduleEntry::At(_, Action::Crash(node)) => may_crash(*node),
            ScheduleEntry::At(_, Action::Restart(_)) => self.faults == FaultKind::Restart,
            ScheduleEntry::At(_, Action::Inject(key, ..)) => is_byzantine(key.sender()),
            ScheduleEntry::At(_, Action::Timeout(..)) => self.asynchronous,
            ScheduleEntry::At(_, Action::Cut(..) | Action::Isolate(_)) => self.lossy && is_healed,
            ScheduleEntry::At(_, Action::Heal | Action::Request(..)) => true,
            ScheduleEntry::At(_, Action::Corrupt(_) | Action::Restore(_) | Action::Miner(..)) => {
                false
            }
            ScheduleEntry::On(id, fault) => match fault {
                MessageFault::Crash(_) => may_crash(id.from),
                MessageFault::Alter(..) => is_byzantine(id.from),
                MessageFault::Delay(_) => self.asynchronous || is_byzantine(id.from),
                MessageFault::Drop | MessageFault::Duplicate(_) => {
                    self.lossy || is_byzantine(id.from)
                }
            },
        };
        let crashed = schedule.iter().filter_map(ScheduleEntry::makes_faulty);
        let faulty: BTreeSet<NodeId> = crashed.chain(byzantine.iter().copied()).collect();
        (byzantine.is_empty() || self.faults == FaultKind::Byzantine)
            && faulty.len() <= self.t as usize
            && !self.trusted.iter().any(|node| faulty.contains(node))
            && schedule.iter().all(is_allowed)
    }
}

impl ParamReader<'_> {
    /// Reports an error if `t_max` exceeds `n`, or if `trusted` names a node that does not exist.
    pub fn check_model(&mut self, n: u32) {
        if self.settings.has("t_max") {
            self.at_most("t_max", 0, n, "n");
        }
        if self.settings.has("trusted")
            && self.settings.ids("trusted").is_some_and(|ids| ids.iter().any(|&id| id >= n))
        {
            self.reject_value("trusted", Allowed::IdsUpTo { max: n - 1 });
        }
    }
}
