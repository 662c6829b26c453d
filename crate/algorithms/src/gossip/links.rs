//! A gossip node's table of active links: which neighbours it currently exchanges messages with,
//! and when it last heard from each.

use bivouac_sim::network::Neighbourhood;
use bivouac_sim::{NodeId, Tick};

/// A node's links, in the order in which they were made.
#[derive(Clone, Debug, Default)]
pub(crate) struct Links {
    order: Vec<NodeId>,
    /// The tick of each neighbour's last message, sorted by node id. A node has few links, so a
    /// sorted list is faster than a map.
    last_message: Vec<(NodeId, Tick)>,
    /// True if the links are fixed for the whole run. If false, they are created by hello messages
    /// and kept alive by pings.
    is_fixed: bool,
}

impl Links {
    /// Creates fixed links to all neighbours, which last for the whole run and need no hello.
    pub(crate) fn fixed() -> Self {
        Self { is_fixed: true, ..Self::default() }
    }

    /// The linked nodes, in the order in which the links were made. Fixed links are those of `graph`.
    pub(crate) fn neighbours(&self, graph: &Neighbourhood) -> Vec<NodeId> {
        if self.is_fixed { graph.ids().collect() } else { self.order.clone() }
    }

    /// The number of [`Self::neighbours`].
    pub(crate) fn count(&self, graph: &Neighbourhood) -> usize {
        if self.is_fixed { graph.degree() } else { self.order.len() }
    }

    /// Whether there is currently a link to `neighbour`, which must be a neighbour in the graph.
    pub(crate) fn has(&self, neighbour: NodeId) -> bool {
        self.is_fixed || self.index(neighbour).is_ok()
    }

    /// Whether the links must be maintained with hellos and pings, instead of being fixed.
    pub(crate) fn need_maintenance(&self) -> bool {
        !self.is_fixed
    }

    /// Adds a link to `neighbour` unless there is one already. Returns whether it was added.
    pub(crate) fn add(&mut self, neighbour: NodeId, now: Tick) -> bool {
        let Err(index) = self.index(neighbour) else { return false };
        if !self.is_fixed {
            self.order.push(neighbour);
            self.last_message.insert(index, (neighbour, now));
        }
        !self.is_fixed
    }

    /// Removes the link to `neighbour`. Returns whether there was one.
    pub(crate) fn remove(&mut self, neighbour: NodeId) -> bool {
        let Ok(index) = self.index(neighbour) else { return false };
        self.last_message.remove(index);
        self.order.retain(|&other| other != neighbour);
        true
    }

    /// Records that a message from `neighbour` arrived at `now`, which keeps the link alive.
    pub(crate) fn note_message(&mut self, neighbour: NodeId, now: Tick) {
        if let Ok(index) = self.index(neighbour) {
            self.last_message[index].1 = now;
        }
    }

    /// The linked neighbours from which no message has arrived for more than `ticks`, in the order
    /// in which their links were made.
    pub(crate) fn silent_for(&self, ticks: Tick, now: Tick) -> Vec<NodeId> {
        let silent = |neighbour: &NodeId| {
            self.index(*neighbour).is_ok_and(|index| now - self.last_message[index].1 > ticks)
        };
        self.order.iter().copied().filter(silent).collect()
    }

    /// The position of `neighbour` in `last_message`, or the position at which to insert it.
    fn index(&self, neighbour: NodeId) -> Result<usize, usize> {
        self.last_message.binary_search_by_key(&neighbour, |&(other, _)| other)
    }
}
