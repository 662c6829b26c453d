//! A shortcut for sweeps of protocols that flood. Among eight miners, six of seven messages bring a
//! block that the receiver already has. If the engine can tell that when such a copy is sent, it
//! only counts the copy, at the tick at which it arrives. All totals of the run stay the same.

use super::Engine;
use super::queued::QueuedEvent;
use crate::network::Route;
use crate::node::MessageView;
use crate::{NodeId, SubjectId, Tick};

/// The id of the block that was last sent to a node, and the tick at which its first copy arrives.
pub(super) type FirstCopy = Option<(SubjectId, Tick)>;

impl Engine {
    /// Whether copies may be counted instead of delivered: nothing records them, and a message that
    /// is not lost on its way is certain to be handled when it arrives.
    pub(super) fn may_count_copies(&self) -> bool {
        self.trace.keeps_only_totals()
            && self.network.handles_on_arrival()
            && self.faults.outcomes().next().is_none()
            && self.faults.omissions.next_change().is_none()
            && !self.adversary.is_crash()
            && !self.has_fault_source()
    }

    /// Counts the message in `slot` as sent, if its receiver will have no use for it. Returns
    /// `false` if it has to be delivered.
    #[inline]
    pub(super) fn count_if_copy(
        &mut self,
        to: NodeId,
        slot: u32,
        view: &MessageView,
        route: Route,
    ) -> bool {
        let Some(first) = self.first_copies.get_mut(to as usize) else { return false };
        let subject = view.meta.subject_id.filter(|_| view.meta.is_flooded && !route.lost);
        let Some(subject) = subject else { return false };
        if first.is_some_and(|(known, tick)| known == subject && tick <= route.arrives) {
            self.trace.count_sent_copy(self.now, view.key.round());
            self.queue.push(route.arrives, QueuedEvent::Copy(to, view.meta.bytes));
            return true;
        }
        if self.nodes.ignores_copies(to, slot) {
            *first = Some((subject, route.arrives));
        }
        false
    }
}
