//! The fault model, which says what a checker may choose, and the problem that a program must
//! solve. The model only bounds the checker: it changes no event and no verdict of a run. The
//! exception is `channels=fifo`, by which the network keeps messages in order.

use crate::params::Fallback::{Nothing, Value};
use crate::params::{NODES_OR_NONE, Param, Role, choice, param};
use crate::{Allowed, ParamReader, ParamType, Settings};
use bivouac_sim::NodeId;
use bivouac_sim::schedule::{Action, MessageFault, ScheduleEntry};
use std::collections::BTreeSet;

/// The value of `channels` for links that are reliable and keep their messages in order.
pub const FIFO: &str = "fifo";

/// The keys of every algorithm.
pub(crate) const PARAMS: &[Param] = &[
    param("faults", Role::Model, choice(FaultKind::NAMES), Nothing),
    param("t_max", Role::Model, NODES_OR_NONE, Nothing).unit("faulty"),
    param("trusted", Role::Model, ParamType::Ids, Nothing),
    param("timing", Role::Model, choice(&["sync", "async"]), Nothing),
    param("channels", Role::Model, choice(&["reliable", "lossy", FIFO]), Value("reliable")),
];

crate::choice! {
    /// How nodes fail.
    FaultKind {
        /// They stop for ever.
        Crash = "crash",
        /// They stop, and may come back with their disk.
        Restart = "restart",
        /// They send anything.
        Byzantine = "byzantine",
    }
}

crate::choice! {
    /// What a program must achieve.
    ProblemKind {
        /// If all honest nodes have the same input, they decide it.
        Consensus = "consensus",
        /// As consensus, but only nodes that never crash have to agree.
        NonuniformConsensus = "nonuniform-consensus",
        /// They decide any of the values.
        Agreement = "agreement",
        /// If node 0 is correct, they decide its input.
        Broadcast = "broadcast",
        /// As a broadcast, but only node 0 has an input, and only the others decide.
        Generals = "generals",
        /// As a broadcast, but if node 0 is faulty, all decide or none.
        ReliableBroadcast = "reliable-broadcast",
        /// Atomic commit: the first value only if all start with it.
        Commit = "commit",
        /// They decide the largest input of a correct node, or a larger input.
        Election = "election",
        /// They commit all commands of a client in the same order.
        Log = "log",
        /// They answer the commands of clients as one key-value store would.
        Store = "store",
        /// Only the program's own properties count.
        Custom = "custom",
    }
}

/// A fault model.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Model {
    /// How nodes fail.
    pub faults: FaultKind,
    /// The most faulty nodes.
    pub t: u32,
    /// The nodes that are never faulty.
    pub trusted: Vec<NodeId>,
    /// Whether messages may take any time until the network stabilises.
    pub asynchronous: bool,
    /// Whether they may be lost and duplicated until then.
    pub lossy: bool,
}

impl Model {
    /// The model that some settings state; `None` without `faults` or `timing`.
    pub fn of(settings: &Settings) -> Option<Self> {
        Some(Self {
            faults: FaultKind::named(settings.word("faults")?),
            t: settings.int("t_max").unwrap_or(0) as u32,
            trusted: settings.ids("trusted").unwrap_or_default(),
            asynchronous: settings.word("timing")? == "async",
            lossy: settings.word("channels") == Some("lossy"),
        })
    }

    /// The nodes that must be Byzantine for this schedule, ascending.
    pub fn liars_of(&self, schedule: &[ScheduleEntry]) -> Vec<NodeId> {
        let liar = |entry: &ScheduleEntry| match entry {
            _ if self.allows(&[], std::slice::from_ref(entry)) => None,
            ScheduleEntry::On(id, _) => Some(id.from),
            ScheduleEntry::At(_, Action::Inject(key, ..)) => Some(key.sender()),
            ScheduleEntry::At(..) => entry.makes_faulty(),
        };
        let liars: BTreeSet<NodeId> = schedule.iter().filter_map(liar).collect();
        liars.into_iter().collect()
    }

    /// Whether a checker may choose these Byzantine nodes and this schedule. A schedule is finite,
    /// so the network stabilises after it.
    pub fn allows(&self, byzantine: &[NodeId], schedule: &[ScheduleEntry]) -> bool {
        let lies = |node: NodeId| byzantine.contains(&node);
        let may_crash = |node| self.faults != FaultKind::Byzantine || lies(node);
        let heals = |entry: &ScheduleEntry| match entry {
            ScheduleEntry::At(_, Action::Heal) => Some(true),
            ScheduleEntry::At(_, Action::Cut(..) | Action::Isolate(_)) => Some(false),
            _ => None,
        };
        let is_healed = schedule.iter().rev().find_map(heals).unwrap_or(true);
        let is_allowed = |entry: &ScheduleEntry| match entry {
            ScheduleEntry::At(_, Action::Crash(node)) => may_crash(*node),
            ScheduleEntry::At(_, Action::Restart(_)) => self.faults == FaultKind::Restart,
            ScheduleEntry::At(_, Action::Inject(key, ..)) => lies(key.sender()),
            ScheduleEntry::At(_, Action::Timeout(..)) => self.asynchronous,
            ScheduleEntry::At(_, Action::Cut(..) | Action::Isolate(_)) => self.lossy && is_healed,
            ScheduleEntry::At(_, Action::Heal | Action::Request(..)) => true,
            ScheduleEntry::At(_, Action::Corrupt(_) | Action::Restore(_)) => false,
            ScheduleEntry::On(id, fault) => match fault {
                MessageFault::Crash(_) => may_crash(id.from),
                MessageFault::Alter(..) => lies(id.from),
                MessageFault::Delay(_) => self.asynchronous || lies(id.from),
                MessageFault::Drop | MessageFault::Duplicate(_) => self.lossy || lies(id.from),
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
    /// Refuses a model that does not fit `n` nodes.
    pub fn check_model(&mut self, n: u32) {
        if self.settings.has("t_max") {
            self.at_most("t_max", 0, n, "n");
        }
        if self.settings.has("trusted")
            && self.settings.ids("trusted").is_some_and(|ids| ids.iter().any(|&id| id >= n))
        {
            self.refuse("trusted", Allowed::IdsUpTo { max: n - 1 });
        }
    }
}
