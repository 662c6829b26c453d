//! Graphs: which nodes can reach each other.
//!
//! A random graph is drawn from its own seed (`graph_seed`), so a user can keep the graph while
//! changing the other random choices of a run. Each node's neighbours are in ascending order.

use super::Neighbourhood;
use crate::rng::{Counter, Draws, Purpose, Stream, below, draw, draws_below, start_draw};
use crate::{MILLION, NodeId};

/// Adjacency lists: for each node id, the ids of its neighbours in ascending order.
pub type Neighbours = Vec<Vec<NodeId>>;

/// The maximum number of attempts to generate a random regular graph.
const ATTEMPTS_MAX: u32 = 1_000;

/// Up to this many nodes, a random graph draws a number for each pair of them.
const PAIRWISE_NODES_MAX: u32 = 10_000;

/// An undirected edge, given by the ids of its two nodes.
type Edge = (NodeId, NodeId);

/// A graph that is being built.
struct GraphBuilder {
    neighbours: Neighbours,
}

impl GraphBuilder {
    /// A graph without edges.
    fn empty(n: u32) -> Self {
        Self { neighbours: vec![Vec::new(); n as usize] }
    }

    /// A graph with these edges.
    fn from_edges(n: u32, pairs: &mut dyn Iterator<Item = Edge>) -> Self {
        let mut graph = Self::empty(n);
        pairs.for_each(|pair| {
            graph.connect(pair);
        });
        graph
    }

    fn index(&self, one: NodeId, other: NodeId) -> Result<usize, usize> {
        self.neighbours[one as usize].binary_search(&other)
    }

    fn has_edge(&self, (one, other): Edge) -> bool {
        self.index(one, other).is_ok()
    }

    /// Adds an edge unless it exists already. Returns whether it was added.
    fn connect(&mut self, (one, other): Edge) -> bool {
        let Err(in_one) = self.index(one, other) else { return false };
        let Err(in_other) = self.index(other, one) else { return false };
        self.neighbours[one as usize].insert(in_one, other);
        self.neighbours[other as usize].insert(in_other, one);
        true
    }

    /// Adds an edge without searching the lists. Each of its nodes must have a greater id than the
    /// other's neighbours so far.
    fn append(&mut self, (one, other): Edge) {
        self.neighbours[one as usize].push(other);
        self.neighbours[other as usize].push(one);
    }

    /// Removes an edge, if it exists.
    fn disconnect(&mut self, (one, other): Edge) {
        for (from, to) in [(one, other), (other, one)] {
            if let Ok(index) = self.index(from, to) {
                self.neighbours[from as usize].remove(index);
            }
        }
    }

    /// Draws one of the other nodes that are not linked to `node`, if there is any.
    fn draw_unlinked(&self, node: NodeId, stream: &mut Stream) -> Option<NodeId> {
        let linked = &self.neighbours[node as usize];
        let count = (self.neighbours.len() - 1 - linked.len()) as u64;
        let rank = (count > 0).then(|| stream.below(count))? as u32;
        let nth_unlinked = |rank: u32| {
            rank + linked.iter().zip(rank..).take_while(|&(&id, next)| id <= next).count() as u32
        };
        Some(nth_unlinked(rank + u32::from(nth_unlinked(rank) >= node)))
    }
}

/// Builds the adjacency lists of a graph of `n` nodes. If `client_links` is not 0, the graph also
/// gets a client with the id `n`, linked to at most `client_links` random nodes. If `client_links`
/// and `n` are both above 1, the client has at least two links.
pub fn adjacency_lists(kind: &Graph, n: u32, client_links: u32, seed: u64) -> Neighbours {
    let mut graph = build(kind, n, seed);
    if client_links > 0 {
        graph.neighbours.push(Vec::new());
        for node in client_neighbours(n, client_links, seed) {
            graph.connect((node, n));
        }
    }
    graph.neighbours
}

/// Returns each node's neighbours, like [`adjacency_lists`], but stores no edges for a complete graph.
pub fn neighbourhoods(kind: &Graph, n: u32, client_links: u32, seed: u64) -> Vec<Neighbourhood> {
    let listed = |list: Vec<NodeId>| Neighbourhood::Listed(list.into());
    if *kind != Graph::Complete {
        return adjacency_lists(kind, n, client_links, seed).into_iter().map(listed).collect();
    }
    let of_client = (client_links > 0).then(|| client_neighbours(n, client_links, seed));
    let has_client = |me| of_client.as_ref().is_some_and(|all| all.binary_search(&me).is_ok());
    let of_node = |me| Neighbourhood::AllOthers { me, end: n + u32::from(has_client(me)) };
    (0..n).map(of_node).chain(of_client.clone().map(listed)).collect()
}

/// The neighbours of a client, ascending.
fn client_neighbours(n: u32, count: u32, seed: u64) -> Vec<NodeId> {
    let mut drawn = client_draws(n, count, seed);
    if count > 1 && n > 1 && drawn.len() == 1 {
        drawn.push((drawn[0] + 1) % n);
        drawn.sort_unstable();
    }
    drawn
}

/// The random nodes that a client is linked to, ascending. `count - 1` are drawn without
/// replacement, and one more from all nodes. That one may be a duplicate, which is removed.
fn client_draws(n: u32, count: u32, seed: u64) -> Vec<NodeId> {
    let mut draws = Draws::new(seed, Purpose::CLIENT_LINKS, &[u64::from(n), 1]);
    let distinct = draws.distinct(n as usize, count as usize - 1);
    let mut nodes: Vec<NodeId> = distinct.map(|node| node as NodeId).collect();
    nodes.push(below(n.into(), draw(seed, Purpose::CLIENT_LINKS, &[u64::from(n)])) as NodeId);
    nodes.sort_unstable();
    nodes.dedup();
    nodes
}

/// Every pair of `n` nodes.
fn all_pairs(n: u32) -> impl Iterator<Item = Edge> {
    (0..n).flat_map(move |one| (one + 1..n).map(move |other| (one, other)))
}

/// Builds a graph of the given kind with `n` nodes. Only random graphs use `seed`.
fn build(kind: &Graph, n: u32, seed: u64) -> GraphBuilder {
    match kind {
        Graph::Complete => {
            let all_but = |me| (0..me).chain(me + 1..n).collect();
            GraphBuilder { neighbours: (0..n).map(all_but).collect() }
        }
        Graph::Ring => {
            let pairs = (0..n).map(|node| (node, (node + 1) % n));
            GraphBuilder::from_edges(n, &mut pairs.filter(|(one, other)| one != other))
        }
        Graph::Star => GraphBuilder::from_edges(n, &mut (1..n).map(|leaf| (0, leaf))),
        Graph::Grid => build_grid(n),
        Graph::Torus => build_torus(n),
        Graph::ScaleFree { degree } => {
            build_scale_free(n, degree / 2, &mut Stream::new(seed, Purpose::TOPOLOGY))
        }
        Graph::SmallWorld { degree, p } => {
            build_small_world(n, degree / 2, *p, &mut Stream::new(seed, Purpose::TOPOLOGY))
        }
        Graph::Random { p } if n > PAIRWISE_NODES_MAX => {
            build_sparse_random(n, *p, &mut Stream::new(seed, Purpose::TOPOLOGY))
        }
        Graph::Random { p } => build_pairwise_random(n, *p, seed),
        Graph::Regular { degree } => {
            build_random_regular(n, *degree, &mut Stream::new(seed, Purpose::TOPOLOGY))
        }
        Graph::Listed(edges) => GraphBuilder::from_edges(n, &mut edges.iter().copied()),
    }
}

/// Builds a graph in which each pair is linked with probability `p`, given in millionths, with one
/// draw for each pair. The draws share all their hashing except the last step.
fn build_pairwise_random(n: u32, p: u64, seed: u64) -> GraphBuilder {
    let mut graph = GraphBuilder::empty(n);
    let Some(last_linked) = draws_below(MILLION, p).checked_sub(1) else { return graph };
    let last_linked = last_linked as u64;
    let start = start_draw(seed, Purpose::TOPOLOGY);
    let ids: Vec<_> = (0..u64::from(n)).map(Counter::new).collect();
    for one in 0..ids.len() {
        let draw = start.then(ids[one]);
        let is_linked = |&id: &Counter| draw.then(id).bits() <= last_linked;
        let mut other = one;
        while let Some(skipped) = ids[other + 1..].iter().position(is_linked) {
            other += 1 + skipped;
            graph.append((one as NodeId, other as NodeId));
        }
    }
    graph
}

/// Builds a graph in which each pair is linked with probability `p`, given in millionths. Instead of
/// tossing a coin for each pair, it draws how many pairs to skip before the next edge (Batagelj and
/// Brandes 2005), which takes linear time.
fn build_sparse_random(n: u32, p: u64, stream: &mut Stream) -> GraphBuilder {
    const STEPS: u64 = 1 << 53;
    let mut graph = GraphBuilder::empty(n);
    let log_miss = libm::log1p(-(p as f64) / MILLION as f64);
    let mut higher = 1;
    let mut lower = 0_u64;
    while p > 0 && higher < n {
        let fraction = stream.below(STEPS) as f64 / STEPS as f64;
        lower += (libm::log1p(-fraction) / log_miss) as u64;
        while lower >= higher.into() && higher < n {
            lower -= u64::from(higher);
            higher += 1;
        }
        if higher < n {
            graph.append((lower as NodeId, higher));
        }
        lower += 1;
    }
    graph
}

/// The number of columns of a grid or torus with `n` nodes, which is as close to a square as
/// possible.
fn grid_width(n: u32) -> u32 {
    n.saturating_sub(1).isqrt() + 1
}

/// Whether `n` nodes fill a grid of at least three rows. With fewer, joining its borders would link
/// some nodes twice.
pub fn is_torus_size(n: u32) -> bool {
    n.is_multiple_of(grid_width(n)) && n / grid_width(n) >= 3
}

/// Builds a grid whose opposite borders are joined. `n` must satisfy [`is_torus_size`].
fn build_torus(n: u32) -> GraphBuilder {
    let width = grid_width(n);
    let right = (0..n).map(|node| (node, node - node % width + (node + 1) % width));
    let below = (0..n).map(|node| (node, (node + width) % n));
    GraphBuilder::from_edges(n, &mut right.chain(below))
}

/// Builds a graph by preferential attachment (Barabási and Albert 1999). It starts as a star with
/// `links` edges. Each further node links to `links` earlier ones, which are drawn in proportion to
/// their degrees.
fn build_scale_free(n: u32, links: u32, stream: &mut Stream) -> GraphBuilder {
    let mut graph = build(&Graph::Star, links + 1, 0);
    graph.neighbours.resize(n as usize, Vec::new());
    // Each node is listed once for each of its edges.
    let mut ends: Vec<NodeId> = (1..=links).flat_map(|leaf| [0, leaf]).collect();
    for node in links + 1..n {
        let earlier_ends = ends.len() as u64;
        let targets = &mut graph.neighbours[node as usize];
        while targets.len() < links as usize {
            let target = ends[stream.below(earlier_ends) as usize];
            if let Err(index) = targets.binary_search(&target) {
                targets.insert(index, target);
                ends.extend([target, node]);
            }
        }
    }
    // The targets are scattered in memory. In a loop of its own, the processor waits for several of
    // them at once.
    for &[target, node] in &ends.as_chunks().0[links as usize..] {
        graph.neighbours[target as usize].push(node);
    }
    graph
}

/// Builds a small world (Watts and Strogatz 1998). It starts as a ring in which each node is linked
/// to the next `reach` nodes. The far end of each edge then moves to a random node, with the
/// probability `p` in millionths.
fn build_small_world(n: u32, reach: u32, p: u64, stream: &mut Stream) -> GraphBuilder {
    let ring = || (1..=reach).flat_map(|step| (0..n).map(move |node| (node, (node + step) % n)));
    let mut graph = GraphBuilder::from_edges(n, &mut ring());
    for (node, far_end) in ring() {
        if stream.below(MILLION) < p
            && let Some(target) = graph.draw_unlinked(node, stream)
        {
            graph.connect((node, target));
            graph.disconnect((node, far_end));
        }
    }
    graph
}

/// Builds a grid. Its last row may be short.
fn build_grid(n: u32) -> GraphBuilder {
    let width = grid_width(n);
    let right = (0..n).filter(|node| (node + 1) % width != 0 && node + 1 < n);
    let below = (0..n).filter(|node| node + width < n);
    let right = right.map(|node| (node, node + 1));
    GraphBuilder::from_edges(n, &mut right.chain(below.map(|node| (node, node + width))))
}

/// Builds a random graph in which every node has `degree` neighbours. Edge ends are paired at
/// random, and those that form loops or double edges are paired again (Steger and Wormald 1999). A
/// dense graph is built as the complement of a sparse one.
fn build_random_regular(n: u32, degree: u32, stream: &mut Stream) -> GraphBuilder {
    if degree > (n - 1) / 2 {
        let complement = build_random_regular(n, n - 1 - degree, stream);
        return GraphBuilder::from_edges(
            n,
            &mut all_pairs(n).filter(|&pair| !complement.has_edge(pair)),
        );
    }
    (0..ATTEMPTS_MAX)
        .find_map(|_| pair_stubs(n, degree, stream))
        .expect("a graph in which every node has at most half of all neighbours is soon found")
}

fn pair_stubs(n: u32, degree: u32, stream: &mut Stream) -> Option<GraphBuilder> {
    let mut stubs: Vec<NodeId> = (0..n).flat_map(|node| (0..degree).map(move |_| node)).collect();
    let mut graph = GraphBuilder::empty(n);
    while !stubs.is_empty() {
        let mut unpaired = Vec::new();
        stream.shuffle(&mut stubs);
        for pair in stubs.as_chunks::<2>().0 {
            if pair[0] == pair[1] || !graph.connect((pair[0], pair[1])) {
                unpaired.extend_from_slice(pair);
            }
        }
        let suitable = |pair: Edge| pair.0 != pair.1 && !graph.has_edge(pair);
        let free_pair = |(i, j): Edge| suitable((unpaired[i as usize], unpaired[j as usize]));
        if !unpaired.is_empty() && !all_pairs(unpaired.len() as u32).any(free_pair) {
            return None;
        }
        stubs = unpaired;
    }
    Some(graph)
}

/// The topology of the network: which pairs of nodes have a link.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Graph {
    /// Every node is linked to every other node.
    Complete,
    /// Each node is linked to the next one, and the last node to the first.
    Ring,
    /// Node 0 is linked to every other node.
    Star,
    /// A nearly square grid, in which each node is linked to up to four adjacent nodes.
    Grid,
    /// A full grid whose opposite borders are joined, so that each node has four neighbours.
    Torus,
    /// A random graph with a few hubs, grown by preferential attachment (Barabási and Albert).
    ScaleFree {
        /// Twice the number of edges that each new node adds. The mean degree is slightly lower.
        degree: u32,
    },
    /// A ring lattice in which some edges are rewired at random (Watts and Strogatz).
    SmallWorld {
        /// The mean number of neighbours, which is even.
        degree: u32,
        /// The probability that an edge is rewired, in millionths.
        p: u64,
    },
    /// Each pair of nodes is linked independently with probability `p` (Erdős and Rényi).
    Random {
        /// The probability, in millionths.
        p: u64,
    },
    /// A random graph in which all nodes have the same number of neighbours.
    Regular {
        /// The number of neighbours of each node.
        degree: u32,
    },
    /// An explicit list of undirected edges.
    Listed(Vec<(NodeId, NodeId)>),
}

impl Graph {
    /// Whether the graph's edges depend on the seed.
    pub fn is_random(&self) -> bool {
        matches!(self, Self::Random { .. }) || self.degree().is_some()
    }

    /// The setting `degree`, if this kind of graph has it.
    pub fn degree(&self) -> Option<u32> {
        match *self {
            Self::Regular { degree }
            | Self::ScaleFree { degree }
            | Self::SmallWorld { degree, .. } => Some(degree),
            _ => None,
        }
    }

    /// An upper bound on the number of edges among `n` nodes. For `Random`, the expected number.
    pub fn max_edge_count(&self, n: u32) -> u128 {
        let n = u128::from(n);
        let pairs = n * (n - 1) / 2;
        match self {
            Self::Complete => pairs,
            Self::Ring | Self::Star => n,
            Self::Grid | Self::Torus => 2 * n,
            Self::Random { p } => pairs * u128::from(*p) / u128::from(MILLION),
            Self::Regular { degree }
            | Self::ScaleFree { degree }
            | Self::SmallWorld { degree, .. } => n * u128::from(*degree) / 2,
            Self::Listed(edges) => edges.len() as u128,
        }
    }
}

/// The connected components of the first `n` nodes, each in ascending order.
pub fn connected_components(neighbours: &Neighbours, n: u32) -> Vec<Vec<NodeId>> {
    let mut seen = vec![false; neighbours.len()];
    // Mark the clients as seen: they do not relay messages, so they cannot connect two components.
    seen[n as usize..].fill(true);
    let mut components = Vec::new();
    for first in 0..n {
        let mut component = Vec::new();
        let mut next = vec![first];
        while let Some(node) = next.pop() {
            if !std::mem::replace(&mut seen[node as usize], true) {
                component.push(node);
                next.extend(&neighbours[node as usize]);
            }
        }
        component.sort_unstable();
        components.push(component);
    }
    components.retain(|component| !component.is_empty());
    components
}

/// Estimates the work of building `graph` with `n` nodes, as the number of random draws or edges.
pub fn build_cost(graph: &Graph, n: u32) -> u64 {
    let n = u64::from(n);
    match *graph {
        Graph::Complete | Graph::Random { .. } => n * (n - 1) / 2,
        _ => n * graph.degree().map_or(1, u64::from),
    }
}
