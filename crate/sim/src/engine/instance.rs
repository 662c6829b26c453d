//! One instance of a protocol: its adversary, its observer and its progress. The nodes are stored
//! elsewhere.

use super::faults::Deferred;
use super::{Faults, Observer};
use crate::adversary::Adversary;
use crate::trace::NONE;
use crate::{NodeId, Round, SubjectId, Tick, Value};
use std::collections::BTreeMap;

/// One instance of a protocol.
#[derive(Debug)]
pub struct Instance {
    /// How many nodes it has.
    pub(super) size: u32,
    /// The observer, if it ends the run.
    pub observer: Option<Observer>,
    /// The subject that it is about, if it is about one.
    pub subject_id: SubjectId,
    pub(super) adversary: Adversary,
    /// The seed of its randomness.
    pub(super) seed: u64,
    /// How many rounds have an end that nodes are told about.
    pub(super) rounds: Round,
    /// The last of these rounds that has ended.
    pub(super) ended: Round,
    /// The ids of the nodes in the network, if they have other ids here.
    pub(super) world_ids: Vec<NodeId>,
    /// How many honest nodes have decided, and which must decide to end the run.
    pub(super) decided: u32,
    awaited: Option<Vec<NodeId>>,
    /// What crashed nodes catch up on when they restart.
    pub(super) deferred: BTreeMap<NodeId, Vec<Deferred>>,
    /// How many of its events are in the queue.
    pub(super) pending: u32,
    /// Whether it has not ended.
    pub(super) open: bool,
}

/// When the observer looks again, and the value that all nodes hold for the first time.
pub(super) type NextLook = (Option<Tick>, Option<(Value, Round)>);

impl Instance {
    /// An instance whose nodes draw from `seed`.
    pub fn new(adversary: Adversary, seed: u64) -> Self {
        Self {
            size: 0,
            observer: None,
            subject_id: NONE,
            adversary,
            seed,
            rounds: 0,
            ended: 0,
            world_ids: Vec::new(),
            decided: 0,
            awaited: None,
            deferred: BTreeMap::new(),
            pending: 0,
            open: true,
        }
    }

    /// The same, whose nodes are told when this many rounds are over.
    #[must_use]
    pub fn with_rounds(self, rounds: Round) -> Self {
        Self { rounds, ..self }
    }

    /// The same, with an observer that ends it.
    #[must_use]
    pub fn with_observer(self, observer: Observer) -> Self {
        Self { observer: Some(observer), ..self }
    }

    /// The same, about a subject. `world_ids` are the ids of the nodes in the network, if
    /// they have other ids in this instance.
    #[must_use]
    pub fn about(self, subject_id: SubjectId, world_ids: Vec<NodeId>) -> Self {
        Self { subject_id, world_ids, ..self }
    }

    /// Ends when all honest ones of the first `n` nodes have decided.
    pub(super) fn end_when_all_decided(&mut self, n: u32, schedule: &Faults) {
        let honest =
            |&id: &NodeId| self.adversary.is_honest(id) && schedule.is_correct(self.world_id(id));
        self.awaited = Some((0..n).filter(honest).collect());
    }

    /// The run may end without the decision of this node.
    pub(super) fn stop_waiting_for(&mut self, id: NodeId) {
        if let Some(awaited) = &mut self.awaited {
            awaited.retain(|&other| other != id);
        }
    }

    /// After a fault, what the observer saw says nothing about the future.
    pub(super) fn forget_history(&mut self) {
        if let Some(observer) = &mut self.observer {
            observer.forget_history();
        }
    }

    /// The id here of a node of the network, if it takes part.
    pub(super) fn local_id(&self, node: NodeId) -> Option<NodeId> {
        if self.world_ids.is_empty() {
            return (node < self.size).then_some(node);
        }
        self.world_ids.iter().position(|&id| id == node).map(|index| index as NodeId)
    }

    /// The id of a node in the network.
    pub(super) fn world_id(&self, node: NodeId) -> NodeId {
        self.world_ids.get(node as usize).copied().unwrap_or(node)
    }

    pub(super) fn rounds_are_over(&self) -> bool {
        self.ended >= self.rounds
    }

    pub(super) fn all_decided(&self) -> bool {
        self.awaited.as_ref().is_some_and(|awaited| awaited.len() == self.decided as usize)
    }

    /// Lets the observer look at the values of all nodes.
    pub(super) fn look(&mut self, held: &[Option<Value>]) -> Option<NextLook> {
        let look = self.observer.as_mut()?.look(held, self.decided);
        Some((look.again, look.unanimous))
    }
}
