//! The links of a node: the nodes that sent a hello, in that order, and when each sent its last
//! message.

use bivouac_sim::{NodeId, Tick};

/// A node's links, in the order in which they were made.
#[derive(Clone, Debug, Default)]
pub(crate) struct Links {
    order: Vec<NodeId>,
    /// By node. A node has few links, so a sorted list is faster than a map.
    last_message: Vec<(NodeId, Tick)>,
    /// Whether links are given from the start and never checked.
    given: bool,
}

impl Links {
    /// Links to all these nodes for the whole run, without a hello.
    pub(crate) fn given(neighbours: &[NodeId]) -> Self {
        Self { order: neighbours.to_vec(), last_message: Vec::new(), given: true }
    }

    /// The linked nodes, in the order in which the links were made.
    pub(crate) fn neighbours(&self) -> &[NodeId] {
        &self.order
    }

    /// Whether there is a link to a node that can be reached.
    pub(crate) fn has(&self, neighbour: NodeId) -> bool {
        self.given || self.index(neighbour).is_ok()
    }

    /// Whether links have to be checked.
    pub(crate) fn are_kept(&self) -> bool {
        !self.given
    }

    /// Makes a link, unless there is one, and says whether it is new.
    pub(crate) fn add(&mut self, neighbour: NodeId, now: Tick) -> bool {
        let Err(index) = self.index(neighbour) else { return false };
        if !self.given {
            self.order.push(neighbour);
            self.last_message.insert(index, (neighbour, now));
        }
        !self.given
    }

    /// Removes a link, and says whether there was one.
    pub(crate) fn remove(&mut self, neighbour: NodeId) -> bool {
        let Ok(index) = self.index(neighbour) else { return false };
        self.last_message.remove(index);
        self.order.retain(|&other| other != neighbour);
        true
    }

    /// Notes a message from a node.
    pub(crate) fn note_message(&mut self, neighbour: NodeId, now: Tick) {
        if let Ok(index) = self.index(neighbour) {
            self.last_message[index].1 = now;
        }
    }

    /// The nodes that have sent nothing for more than this many ticks, in the order of the links.
    pub(crate) fn silent_for(&self, ticks: Tick, now: Tick) -> Vec<NodeId> {
        let silent = |neighbour: &NodeId| {
            self.index(*neighbour).is_ok_and(|index| now - self.last_message[index].1 > ticks)
        };
        self.order.iter().copied().filter(silent).collect()
    }

    /// Where the last message of a node is, or would be.
    fn index(&self, neighbour: NodeId) -> Result<usize, usize> {
        self.last_message.binary_search_by_key(&neighbour, |&(other, _)| other)
    }
}
