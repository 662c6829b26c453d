//! Graphs: which nodes can reach each other.
//!
//! Random graphs have a seed of their own, so that a graph can stay the same while the rest
//! changes. Neighbours are in ascending order.

use crate::NodeId;
use crate::rng::{Draws, Purpose, Stream, below, draw};

/// The neighbours of every node, ascending.
pub type Neighbours = Vec<Vec<NodeId>>;

/// How many times a random regular graph is tried.
const TRIES: u32 = 1_000;

/// Two nodes.
type Pair = (NodeId, NodeId);

/// A graph that is being built.
struct GraphBuilder {
    neighbours: Neighbours,
    edges: u64,
}

impl GraphBuilder {
    /// A graph without edges.
    fn none(n: u32) -> Self {
        Self { neighbours: vec![Vec::new(); n as usize], edges: 0 }
    }

    /// A graph with these edges.
    fn of(n: u32, pairs: &mut dyn Iterator<Item = Pair>) -> Self {
        let mut graph = Self::none(n);
        pairs.for_each(|pair| {
            graph.connect(pair);
        });
        graph
    }

    fn index(&self, one: NodeId, two: NodeId) -> Result<usize, usize> {
        self.neighbours[one as usize].binary_search(&two)
    }

    fn has(&self, (one, two): Pair) -> bool {
        self.index(one, two).is_ok()
    }

    /// Adds an edge, and says whether it is new.
    fn connect(&mut self, (one, two): Pair) -> bool {
        let (Err(in_one), Err(in_two)) = (self.index(one, two), self.index(two, one)) else {
            return false;
        };
        self.neighbours[one as usize].insert(in_one, two);
        self.neighbours[two as usize].insert(in_two, one);
        self.edges += 1;
        true
    }

    fn disconnect(&mut self, (one, two): Pair) {
        if let (Ok(in_one), Ok(in_two)) = (self.index(one, two), self.index(two, one)) {
            self.neighbours[one as usize].remove(in_one);
            self.neighbours[two as usize].remove(in_two);
            self.edges -= 1;
        }
    }
}

/// The graph of `n` peers. Clients come after them, each with edges to at most `links` random peers.
pub fn neighbours(kind: &Graph, n: u32, (clients, links): (u32, u32), seed: u64) -> Neighbours {
    let mut graph = build(kind, n, seed);
    graph.neighbours.resize((n + clients) as usize, Vec::new());
    for client in n..n + clients {
        let bits = draw(seed, Purpose::CLIENT_LINKS, &[u64::from(client)]);
        graph.connect((below(u64::from(n), bits) as NodeId, client));
        for peer in sample(n, links - 1, seed, client) {
            graph.connect((peer, client));
        }
    }
    graph.neighbours
}

/// A number of different random peers for a client.
fn sample(n: u32, count: u32, seed: u64, client: NodeId) -> Vec<NodeId> {
    let mut peers: Vec<NodeId> = (0..n).collect();
    let count = peers.len().min(count as usize);
    let mut draws = Draws::new(seed, Purpose::CLIENT_LINKS, &[u64::from(client), 1]);
    for index in 0..count {
        let left = (peers.len() - index) as u64;
        peers.swap(index, index + below(left, draws.next_u64()) as usize);
    }
    peers.truncate(count);
    peers
}

/// Every pair of `n` nodes.
fn pairs(n: u32) -> impl Iterator<Item = Pair> {
    (0..n).flat_map(move |one| (one + 1..n).map(move |two| (one, two)))
}

/// The graph of `n` peers.
fn build(kind: &Graph, n: u32, seed: u64) -> GraphBuilder {
    let mut stream = Stream::new(seed, Purpose::TOPOLOGY);
    match kind {
        Graph::Complete => GraphBuilder::of(n, &mut pairs(n)),
        Graph::Ring => lattice(n, 2),
        Graph::Star => GraphBuilder::of(n, &mut (1..n).map(|leaf| (0, leaf))),
        Graph::Grid => grid(n),
        Graph::ErdosRenyi { p_ppm } => {
            let edge = |one, two| draw(seed, Purpose::TOPOLOGY, &[u64::from(one), u64::from(two)]);
            let chosen = |&(one, two): &Pair| below(1_000_000, edge(one, two)) < *p_ppm;
            GraphBuilder::of(n, &mut pairs(n).filter(chosen))
        }
        Graph::RandomEdges { links } => random_edges(n, *links, &mut stream),
        Graph::WattsStrogatz { degree, rewire_pm } => {
            watts_strogatz(n, *degree, *rewire_pm, &mut stream)
        }
        Graph::BarabasiAlbert { attach } => barabasi_albert(n, *attach, &mut stream),
        Graph::Regular { degree } => regular(n, *degree, &mut stream),
        Graph::Listed(edges) => GraphBuilder::of(n, &mut edges.iter().copied()),
    }
}

/// A ring in which every node has edges to its `degree` nearest nodes.
fn lattice(n: u32, degree: u32) -> GraphBuilder {
    let near = |node: u32| (1..=degree / 2).map(move |step| (node, (node + step) % n));
    GraphBuilder::of(n, &mut (0..n).flat_map(near).filter(|(one, two)| one != two))
}

/// Rows and columns, as close to a square as `n` allows. The last row may be short.
fn grid(n: u32) -> GraphBuilder {
    let width = (1..=n).find(|width| width * width >= n).unwrap_or(1);
    let right = (0..n).filter(|node| (node + 1) % width != 0 && node + 1 < n);
    let below = (0..n).filter(|node| node + width < n);
    let right = right.map(|node| (node, node + 1));
    GraphBuilder::of(n, &mut right.chain(below.map(|node| (node, node + width))))
}

/// A number of different random edges (the model G(n, M)).
fn random_edges(n: u32, links: u64, stream: &mut Stream) -> GraphBuilder {
    let mut graph = GraphBuilder::none(n);
    while graph.edges < links {
        let (one, two) = (stream.below(u64::from(n)), stream.below(u64::from(n)));
        if one != two {
            graph.connect((one as NodeId, two as NodeId));
        }
    }
    graph
}

/// A ring in which each edge is moved to a random node with the given probability (Watts and
/// Strogatz 1998).
fn watts_strogatz(n: u32, degree: u32, rewire_pm: u64, stream: &mut Stream) -> GraphBuilder {
    let mut graph = lattice(n, degree);
    for step in 1..=degree / 2 {
        for node in 0..n {
            let edge = (node, (node + step) % n);
            if stream.below(1_000) >= rewire_pm || !graph.has(edge) {
                continue;
            }
            let free = |other: u32| other != node && !graph.has((node, other));
            let choices: Vec<NodeId> = (0..n).filter(|&other| free(other)).collect();
            if !choices.is_empty() {
                let other = choices[stream.below(choices.len() as u64) as usize];
                graph.disconnect(edge);
                graph.connect((node, other));
            }
        }
    }
    graph
}

/// Each new node gets edges to `attach` nodes, and prefers nodes with many edges (Barabási and
/// Albert 1999). The first `attach` nodes are linked to the next one.
fn barabasi_albert(n: u32, attach: u32, stream: &mut Stream) -> GraphBuilder {
    let mut graph = GraphBuilder::none(n);
    let mut ends: Vec<NodeId> = Vec::new();
    for newcomer in attach..n {
        let mut chosen = 0;
        while chosen < attach {
            let node = if newcomer == attach {
                chosen
            } else {
                ends[stream.below(ends.len() as u64) as usize]
            };
            chosen += u32::from(graph.connect((node, newcomer)));
        }
        for &node in &graph.neighbours[newcomer as usize] {
            ends.extend([node, newcomer]);
        }
    }
    graph
}

/// A random graph in which every node has the same degree. The ends of edges are paired at random;
/// loops and double edges are paired again (Steger and Wormald 1999). For a dense graph, the
/// missing edges are drawn.
fn regular(n: u32, degree: u32, stream: &mut Stream) -> GraphBuilder {
    if degree > (n - 1) / 2 {
        let gaps = regular(n, n - 1 - degree, stream);
        return GraphBuilder::of(n, &mut pairs(n).filter(|&pair| !gaps.has(pair)));
    }
    (0..TRIES)
        .find_map(|_| pair_stubs(n, degree, stream))
        .expect("a graph in which every node has at most half of all neighbours is soon found")
}

fn pair_stubs(n: u32, degree: u32, stream: &mut Stream) -> Option<GraphBuilder> {
    let mut stubs: Vec<NodeId> = (0..n).flat_map(|node| (0..degree).map(move |_| node)).collect();
    let mut graph = GraphBuilder::none(n);
    while !stubs.is_empty() {
        let mut left = Vec::new();
        stream.shuffle(&mut stubs);
        for pair in stubs.chunks_exact(2) {
            if pair[0] == pair[1] || !graph.connect((pair[0], pair[1])) {
                left.extend_from_slice(pair);
            }
        }
        let suitable = |pair: Pair| pair.0 != pair.1 && !graph.has(pair);
        let free_pair = |(i, j): Pair| suitable((left[i as usize], left[j as usize]));
        if !left.is_empty() && !pairs(left.len() as u32).any(free_pair) {
            return None;
        }
        stubs = left;
    }
    Some(graph)
}

/// Who can reach whom.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Graph {
    /// Everybody reaches everybody.
    Complete,
    /// A circle.
    Ring,
    /// Rows and columns.
    Grid,
    /// Node 0 in the middle.
    Star,
    /// Each pair with the same probability.
    ErdosRenyi {
        /// The probability, per million.
        p_ppm: u64,
    },
    /// A number of random pairs.
    RandomEdges {
        /// How many.
        links: u64,
    },
    /// A circle with shortcuts.
    WattsStrogatz {
        /// How many neighbours.
        degree: u32,
        /// The probability that an edge becomes a shortcut, per mille.
        rewire_pm: u64,
    },
    /// New nodes prefer those with many links.
    BarabasiAlbert {
        /// How many links a new node makes.
        attach: u32,
    },
    /// The same number of random neighbours for all.
    Regular {
        /// How many.
        degree: u32,
    },
    /// As listed.
    Listed(Vec<(NodeId, NodeId)>),
}

impl Graph {
    /// How many edges it has among `n` nodes, at most; of a random graph, the expected number.
    pub fn edges(&self, n: u32) -> u128 {
        let n = u128::from(n);
        let pairs = n * (n - 1) / 2;
        match self {
            Self::Complete => pairs,
            Self::Ring | Self::Star => n,
            Self::Grid => 2 * n,
            Self::ErdosRenyi { p_ppm } => pairs * u128::from(*p_ppm) / 1_000_000,
            Self::RandomEdges { links } => u128::from(*links),
            Self::WattsStrogatz { degree, .. } | Self::Regular { degree } => {
                n * u128::from(*degree) / 2
            }
            Self::BarabasiAlbert { attach } => n * u128::from(*attach),
            Self::Listed(edges) => edges.len() as u128,
        }
    }
}

/// The peers in groups, each in ascending order. Those of one group can reach one another and
/// nobody else.
pub fn groups(neighbours: &Neighbours, n: u32) -> Vec<Vec<NodeId>> {
    let mut seen = vec![false; neighbours.len()];
    // Clients do not send anything on.
    seen[n as usize..].fill(true);
    let mut groups = Vec::new();
    for first in 0..n {
        let (mut group, mut next) = (Vec::new(), vec![first]);
        while let Some(node) = next.pop() {
            if !std::mem::replace(&mut seen[node as usize], true) {
                group.push(node);
                next.extend(&neighbours[node as usize]);
            }
        }
        group.sort_unstable();
        groups.push(group);
    }
    groups.retain(|group| !group.is_empty());
    groups
}

/// About how many random draws the graph takes.
pub fn draws(graph: &Graph, n: u32, clients: u32) -> u64 {
    let n = u64::from(n);
    let among_peers = match *graph {
        Graph::Complete | Graph::ErdosRenyi { .. } => n * (n - 1) / 2,
        Graph::RandomEdges { links } => links,
        Graph::WattsStrogatz { degree, .. } | Graph::Regular { degree } => n * u64::from(degree),
        Graph::BarabasiAlbert { attach } => n * u64::from(attach),
        Graph::Ring | Graph::Grid | Graph::Star | Graph::Listed(_) => n,
    };
    among_peers + u64::from(clients) * n
}
