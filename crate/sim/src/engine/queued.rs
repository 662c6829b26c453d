//! The events in the queue. They are small, because messages are stored elsewhere.

use crate::NodeId;
use crate::node::Timer;
use crate::trace::Trace;

/// An event that is still to happen.
#[derive(Clone, Copy, Debug)]
pub(super) enum Queued {
    /// A message reaches the next step on its way.
    Message(Delivery),
    /// A node receives a message from itself: the node, the slot, and the event that is its cause.
    Own(NodeId, u32, u32),
    Wake(NodeId, Timer),
    Observe,
}

/// The steps of a message on its way.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum DeliveryStep {
    Depart,
    Arrive,
    Lose,
    /// Its receiver handles it.
    Handle,
    /// Its receiver handles it and finds it invalid.
    Reject,
}

/// A message on its way, without its content.
#[derive(Clone, Copy, Debug)]
pub(super) struct Delivery {
    /// The slot of its content among the messages in transit.
    pub(super) slot: u32,
    /// How many messages came before it.
    pub(super) sequence: u32,
    /// The event that is the cause of its next step.
    pub(super) cause: u32,
    /// Its next step.
    pub(super) step: DeliveryStep,
    /// Whether it gets lost.
    pub(super) lost: bool,
}

impl Delivery {
    /// Its index in the messages of the trace; see [`Trace::number`].
    pub(super) fn number(&self, trace: &Trace) -> u32 {
        trace.number(self.sequence, self.slot)
    }
}

impl Queued {
    /// Its message, if it is about one.
    pub(super) fn delivery(&self) -> Option<&Delivery> {
        if let Self::Message(delivery) = self { Some(delivery) } else { None }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A million of them may wait at once.
    #[test]
    fn an_event_takes_sixteen_bytes() {
        assert_eq!(size_of::<Queued>(), 16);
    }
}
