//! Builds the graph and the network configuration from a scenario's settings.

use crate::allowed::Allowed;
use crate::param_types::ParamValue;
use crate::{ParamReader, choice};
use bivouac_sim::network::topology::{Graph, is_torus_size};
use bivouac_sim::network::{Churn, Latency, Messengers, NetworkConfig, Normal, Regions};
use bivouac_sim::rng::{Purpose, below, draw};
use bivouac_sim::{MILLION, Tick};

/// The value of the key `network` that selects the three regions and measured latencies of the
/// simulator p2psimpy (see `docs/origins.md`).
pub const P2PSIMPY: &str = "p2psimpy";

/// How many neighbours a node has by default in a graph with a `degree`, if there are enough nodes.
const DEFAULT_DEGREE: u32 = 4;

/// The maximum number of regions in a latency table.
const REGIONS_MAX: usize = 16;

/// The three regions of p2psimpy's network.
const P2PSIMPY_REGIONS: [&str; 3] = ["Ohio", "Ireland", "Tokyo"];

/// The round-trip times between the three regions as measured in 2020, in row-major order.
const P2PSIMPY_LATENCIES: [Latency; 9] = {
    let ohio = Latency::InverseGamma { shape: 5.5409, min: 0.333_305, scale: 0.987_249 };
    let ireland = Latency::InverseGamma { shape: 6.436_046, min: 0.831_275, scale: 1.086_192 };
    let tokyo = Latency::InverseGamma { shape: 11.104_508, min: 0.337_194, scale: 2.0259 };
    let ohio_ireland = Latency::Normal { mean: 73.6995, sd: 1.1958 };
    let ohio_tokyo = Latency::Normal { mean: 156.009, sd: 0.0947 };
    let ireland_tokyo = Latency::Normal { mean: 131.0275, sd: 0.2583 };
    [
        ohio,
        ohio_ireland,
        ohio_tokyo,
        ohio_ireland,
        ireland,
        ireland_tokyo,
        ohio_tokyo,
        ireland_tokyo,
        tokyo,
    ]
};

/// With `network=p2psimpy`, nodes start going offline (churn) only after this warm-up time. Each
/// cycle of going offline and coming back then takes about `P2PSIMPY_CYCLE` ticks, or one second.
const P2PSIMPY_WARM_UP: Normal = Normal { mean: 1_500_000, sd: 200_000 };
const P2PSIMPY_CYCLE: Tick = 1_000_000;
/// Unless `network=p2psimpy`, one cycle in which a node is online and then offline lasts about this
/// many times the message delay.
const CYCLE_DELAYS: Tick = 10;

choice! {
    /// The values of the key `graph`, which chooses the topology of the network.
    GraphKind {
        /// Every node is linked to every other node.
        Complete = "complete",
        /// Each node is linked to the next one, and the last node to the first.
        Ring = "ring",
        /// A nearly square grid, in which each node is linked to up to four adjacent nodes.
        Grid = "grid",
        /// Each pair of nodes is linked independently with the same probability (Erdős and Rényi).
        Random = "random",
        /// A random graph in which all nodes have the same number of neighbours.
        Regular = "regular",
        /// Node 0 is linked to every other node.
        Star = "star",
        /// A full grid whose opposite borders are joined.
        Torus = "torus",
        /// A random graph with a few hubs (Barabási and Albert).
        ScaleFree = "scale_free",
        /// A ring lattice in which some edges are rewired at random (Watts and Strogatz).
        SmallWorld = "small_world",
    }
}

impl ParamReader<'_> {
    /// Builds the network configuration for `n` nodes and `clients` clients. Message validation is
    /// left off; a protocol that needs it sets it afterwards.
    pub fn read_network(&mut self, n: u32, clients: u32, seed: u64) -> NetworkConfig {
        self.at_most("miss", 0, n, "n");
        let regions = self.read_regions(n, clients, seed);
        let slowest = regions.iter().flat_map(|it| &it.table).map(|it| it.max_travel_time()).max();
        let delay = slowest.or(self.settings.time("delay")).unwrap_or_default();
        let share = |key| self.settings.share(key).unwrap_or(0);
        let is_p2psimpy = self.choice("network") == P2PSIMPY;
        let cycle = if is_p2psimpy { P2PSIMPY_CYCLE } else { CYCLE_DELAYS * delay };
        let down = cycle * share("churn") / MILLION;
        NetworkConfig {
            delay,
            jitter_pm: share("jitter") / 1_000,
            loss: share("loss"),
            miss: self.settings.int("miss").unwrap_or(0) as u32,
            fifo: self.settings.choice("channels") == Some(crate::model::FIFO),
            messengers: match self.settings.choice("messengers") {
                Some("own") => Some(Messengers::Own),
                Some("each") => Some(Messengers::Each),
                Some("lockstep") => Some(Messengers::Lockstep),
                _ => None,
            },
            regions,
            churn: (share("churn") > 0).then(|| Churn {
                warm_up: is_p2psimpy.then_some(P2PSIMPY_WARM_UP),
                up: Normal { mean: cycle - down, sd: (cycle - down) / 4 },
                down: Normal { mean: down, sd: down / 2 },
            }),
            validation: None,
        }
    }

    /// Builds the regions from the key `latency`, or else from the p2psimpy network. If the key
    /// `regions` lists the region of each node, clients are placed in the region of node 0.
    fn read_regions(&mut self, n: u32, clients: u32, seed: u64) -> Option<Regions> {
        let p2psimpy =
            || (P2PSIMPY_REGIONS.map(String::from).to_vec(), P2PSIMPY_LATENCIES.to_vec());
        let Some((names, table)) =
            self.read_latencies().or_else(|| (self.choice("network") == P2PSIMPY).then(p2psimpy))
        else {
            if self.errors.iter().any(|error| error.key == "latency") {
                self.settings.remove("regions");
            }
            self.only_with("regions", &["latency".into(), format!("network={P2PSIMPY}")]);
            return None;
        };
        let count = names.len() as u32;
        if let Some(ParamValue::Numbers(listed)) = self.settings.get("regions") {
            if listed.len() == n as usize && listed.iter().all(|&region| region < count) {
                let all = listed.iter().chain(std::iter::repeat_n(&listed[0], clients as usize));
                return Some(Regions { names, table, of: all.map(|&it| it as u8).collect() });
            }
            let first = "0".into();
            let last = (count - 1).to_string();
            self.reject_value("regions", Allowed::OneEach { count: n, first, last });
        }
        let random_region =
            |node: u32| below(count.into(), draw(seed, Purpose::REGION, &[node.into()]));
        Some(Regions {
            names,
            table,
            of: (0..n + clients).map(|node| random_region(node) as u8).collect(),
        })
    }

    /// Reads the key `latency` as region names and a latency matrix. Returns `None` if the key is
    /// missing, or if the matrix is not square or too large, which is reported as an error.
    fn read_latencies(&mut self) -> Option<(Vec<String>, Vec<Latency>)> {
        let ParamValue::Times(times) = self.settings.get("latency")? else { return None };
        let count = times.len().isqrt();
        if count * count != times.len() || count > REGIONS_MAX {
            self.reject_value("latency", Allowed::Square { max: REGIONS_MAX as u32 });
            return None;
        }
        let names = (0..count).map(|region| region.to_string()).collect();
        Some((names, times.into_iter().map(Latency::Fixed).collect()))
    }

    /// Reads the topology for `n` nodes. An impossible graph is reported as an error, and replaced
    /// with the default.
    pub fn read_graph(&mut self, n: u32) -> Graph {
        if let Some(ParamValue::Edges(edges)) = self.settings.get("edges") {
            if edges.iter().any(|&(_, higher)| higher >= n) {
                self.reject_value("edges", Allowed::IdsUpTo { max: n - 1 });
            } else {
                if self.settings.has("graph") {
                    self.reject_value("graph", Allowed::Either { one: "graph", other: "edges" });
                }
                return Graph::Listed(edges);
            }
        }
        let p = self.settings.share("p").unwrap_or(0);
        match self.settings.choice("graph").map_or(GraphKind::Complete, GraphKind::from_name) {
            GraphKind::Complete => Graph::Complete,
            GraphKind::Ring => Graph::Ring,
            GraphKind::Star => Graph::Star,
            GraphKind::Grid => Graph::Grid,
            GraphKind::Random => Graph::Random { p },
            GraphKind::Regular => self.regular(n),
            GraphKind::Torus if is_torus_size(n) => Graph::Torus,
            GraphKind::Torus => {
                let smaller = (1..n).rfind(|&size| is_torus_size(size));
                let larger = (n..=2 * n + 9).find(|&size| is_torus_size(size));
                let nearest = [smaller, larger].into_iter().flatten().map(|it| format!("n={it}"));
                self.reject_value("graph", Allowed::Torus { nearest: nearest.collect() });
                self.read_graph(n)
            }
            GraphKind::ScaleFree => Graph::ScaleFree { degree: self.even_degree(n) },
            GraphKind::SmallWorld => Graph::SmallWorld { degree: self.even_degree(n), p },
        }
    }

    /// Reads `degree` for a graph in which each node brings half as many edges.
    fn even_degree(&mut self, n: u32) -> u32 {
        let max = (n - 1) / 2 * 2;
        if self.settings.int("degree").is_some_and(|it| it > max.into() || !it.is_multiple_of(2)) {
            self.reject_value("degree", Allowed::EvenUpTo { max });
        }
        self.settings.int("degree").map_or(DEFAULT_DEGREE.min(max), |degree| degree as u32)
    }

    fn regular(&mut self, n: u32) -> Graph {
        let default_degree = DEFAULT_DEGREE.min(n - 1);
        let degree = self.settings.int("degree").map_or(default_degree, |degree| degree as u32);
        if degree < n && (degree.is_multiple_of(2) || n.is_multiple_of(2)) {
            return Graph::Regular { degree };
        }
        let up_to_max = Allowed::IntUpTo { min: 0, max: n - 1, formula: "n - 1" };
        self.reject_value(
            "degree",
            if n.is_multiple_of(2) { up_to_max } else { Allowed::EvenUpTo { max: n - 1 } },
        );
        Graph::Regular { degree: default_degree }
    }
}
