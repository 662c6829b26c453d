//! Sets and cancels the timers of nodes. In a recorded run, tells the trace about them, and about
//! the state of a node after each event.

use super::event::Event;
use super::nodes::NodeAddress;
use super::{AnyNodes, Engine};
use crate::Tick;
use crate::node::Timer;
use crate::trace::{Change, Owner};

impl Engine {
    /// Sets a timer of a node for a tick.
    #[inline]
    pub(super) fn set_timer(&mut self, (it, id): NodeAddress, timer: Timer, due: Tick) {
        self.push(due, it, Event::Wake(id, timer));
        if self.world.trace.keeps_changes() {
            self.record_timer((it, id), timer, Change::TimerSet, &due.to_string());
        }
    }

    /// Removes some timers of a node from the queue, so that no round waits for them.
    pub(super) fn cancel_timers(
        &mut self,
        address: NodeAddress,
        which: impl Fn(&dyn AnyNodes, Timer) -> bool,
    ) {
        let mut cancelled = Vec::new();
        self.instances[address.0].pending -= self.queue.remove(|_, &(it, event)| match event {
            Event::Wake(id, timer) if (it as usize, id) == address && which(&self.nodes, timer) => {
                cancelled.push(timer);
                true
            }
            _ => false,
        });
        for timer in cancelled {
            self.record_timer(address, timer, Change::TimerCancelled, "");
        }
    }

    /// Records a change of a timer.
    pub(super) fn record_timer(
        &mut self,
        address: NodeAddress,
        timer: Timer,
        change: Change,
        due: &str,
    ) {
        if self.world.trace.keeps_changes()
            && let Some(name) = self.nodes.timer_name(address, timer)
        {
            self.world.trace.change(self.world.now, self.owner(address), change, &name, due);
        }
    }

    /// Records what an event has changed in a node.
    #[cold]
    pub(super) fn record_changes(&mut self, address: NodeAddress, fired: Option<Timer>) {
        if let Some(timer) = fired {
            self.record_timer(address, timer, Change::TimerFired, "");
        }
        if let Some(state) = self.nodes.state(address) {
            self.world.trace.state(self.world.now, self.owner(address), state);
        }
    }

    fn owner(&self, (it, id): NodeAddress) -> Owner {
        Owner {
            node: self.instances[it].world_id(id),
            instance: if self.stands_apart(it) { it as u32 + 1 } else { 0 },
            subject_id: self.instances[it].subject_id,
        }
    }
}
