//! The graph of a vote in the compact form that `fast_evaluation.rs` works on.

use super::fast_evaluation::needs_no_links;
use bivouac_protocol::Scenario;
use bivouac_sim::NodeId;
use bivouac_sim::network::topology::{Graph, Neighbours};
use std::cell::RefCell;
use std::ops::Range;
use std::sync::Arc;

/// What determines a graph: its kind, the number of nodes, and the seed if it is random.
type GraphKey = (Graph, u32, Option<u64>);

thread_local! {
    /// The runs of a sweep mostly share their graph, and building it takes longer than a short vote.
    static LAST_GRAPH: RefCell<Option<(GraphKey, Adjacency)>> = const { RefCell::new(None) };
}

/// The network graph in compressed sparse row form. Each undirected edge is stored as two directed
/// links, one at each of its nodes.
#[derive(Clone)]
pub(super) struct Adjacency {
    /// For each node, the index of its first link. A final extra entry marks the end of the last
    /// node's links.
    pub(super) link_offsets: Arc<[u32]>,
    /// For each link, the node at its other end.
    pub(super) neighbour: Arc<[NodeId]>,
    /// For each link, the index of the link in the opposite direction.
    pub(super) opposite: Arc<[u32]>,
    pub(super) max_degree: usize,
    /// The number of nodes if the graph is complete and no links are stored.
    implicit: Option<u32>,
}

impl Adjacency {
    /// The graph of `scenario`.
    pub(super) fn of(scenario: &Scenario) -> Self {
        if needs_no_links(scenario) {
            let max_degree = scenario.n as usize - 1;
            return Self { implicit: Some(scenario.n), max_degree, ..Self::new(&Vec::new()) };
        }
        let seed = scenario.graph.is_random().then_some(scenario.graph_seed);
        let key = (scenario.graph.clone(), scenario.n, seed);
        LAST_GRAPH.with_borrow_mut(|last| {
            last.take_if(|(last_key, _)| *last_key != key);
            last.get_or_insert_with(|| (key, Self::new(&scenario.neighbours()))).1.clone()
        })
    }

    fn new(neighbours: &Neighbours) -> Self {
        let mut link_offsets = vec![0];
        for list in neighbours {
            link_offsets.push(link_offsets[link_offsets.len() - 1] + list.len() as u32);
        }
        // Adjacency lists are sorted, so visiting nodes in id order meets the opposite links in
        // order too.
        let mut next = link_offsets.clone();
        let neighbour = neighbours.concat();
        let mut opposite = Vec::with_capacity(neighbour.len());
        for &node in &neighbour {
            opposite.push(next[node as usize]);
            next[node as usize] += 1;
        }
        Self {
            link_offsets: link_offsets.into(),
            neighbour: neighbour.into(),
            opposite: opposite.into(),
            max_degree: neighbours.iter().map(Vec::len).max().unwrap_or(0),
            implicit: None,
        }
    }

    /// Whether the links are stored. If not, only `degree` and `neighbour_at` describe the graph.
    pub(super) fn has_links(&self) -> bool {
        self.implicit.is_none()
    }

    pub(super) fn node_count(&self) -> usize {
        self.implicit.map_or(self.link_offsets.len() - 1, |n| n as usize)
    }

    #[inline]
    pub(super) fn degree(&self, node: NodeId) -> usize {
        if self.has_links() { self.range(node).len() } else { self.max_degree }
    }

    /// The neighbour of `node` with this `index`, in ascending order.
    #[inline]
    pub(super) fn neighbour_at(&self, node: NodeId, index: usize) -> NodeId {
        if self.has_links() {
            self.neighbour[self.link_offsets[node as usize] as usize + index]
        } else {
            index as NodeId + u32::from(index as NodeId >= node)
        }
    }

    /// The links of `node`.
    #[inline]
    pub(super) fn range(&self, node: NodeId) -> Range<usize> {
        self.link_offsets[node as usize] as usize..self.link_offsets[node as usize + 1] as usize
    }
}
