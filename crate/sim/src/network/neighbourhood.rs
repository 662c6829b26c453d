//! The neighbours of one node, in a form that needs no memory in a complete graph.

use crate::NodeId;
use std::rc::Rc;

/// The neighbours of a node, in ascending order. Clones share their memory.
#[derive(Clone, Debug)]
pub enum Neighbourhood {
    /// All ids below `end` except `me`, which is one of them.
    AllOthers {
        /// The node itself.
        me: NodeId,
        /// The first id that is no neighbour.
        end: NodeId,
    },
    /// These ids.
    Listed(Rc<[NodeId]>),
}

impl Neighbourhood {
    /// The number of neighbours.
    #[inline]
    pub fn degree(&self) -> usize {
        match self {
            Self::AllOthers { end, .. } => *end as usize - 1,
            Self::Listed(ids) => ids.len(),
        }
    }

    /// The neighbour at `index`, which must be less than the degree.
    #[inline]
    pub fn at(&self, index: usize) -> NodeId {
        match self {
            Self::AllOthers { me, .. } => index as NodeId + u32::from(index as NodeId >= *me),
            Self::Listed(ids) => ids[index],
        }
    }

    /// The index of `node`, if it is a neighbour.
    pub fn position(&self, node: NodeId) -> Option<usize> {
        match self {
            Self::AllOthers { me, end } => {
                (node != *me && node < *end).then(|| (node - u32::from(node > *me)) as usize)
            }
            Self::Listed(ids) => ids.binary_search(&node).ok(),
        }
    }

    /// All neighbours.
    #[inline]
    pub fn ids(&self) -> impl ExactSizeIterator<Item = NodeId> {
        (0..self.degree()).map(|index| self.at(index))
    }

    /// The neighbours whose ids are less than `limit`. With `AllOthers`, so must be the node's own.
    #[must_use]
    pub fn below(&self, limit: NodeId) -> Self {
        match self {
            &Self::AllOthers { me, end } => Self::AllOthers { me, end: end.min(limit) },
            Self::Listed(ids) if ids.last().is_none_or(|&last| last < limit) => self.clone(),
            Self::Listed(ids) => Self::Listed(ids[..ids.partition_point(|&id| id < limit)].into()),
        }
    }
}
