//! The network between peers: where they are, their bandwidths, when they are offline, and its
//! partition.

use crate::ParamReader;
use crate::allowed::Allowed;
use crate::choices::{Location, Offline, Topology};
use crate::param_types::{ParamType, ParamValue};
use bivouac_sim::NodeId;
use bivouac_sim::network::topology::Graph;
use bivouac_sim::network::{
    Bandwidth, Downtime, Locations, NetworkConfig, Partition, RoundTrip, Validation,
};
use bivouac_sim::rng::{Purpose, below, draw};

impl ParamReader<'_> {
    /// The network between peers; `None` where the protocol has none.
    pub fn network_config(&mut self, n: u32, nodes: u32, seed: u64) -> Option<NetworkConfig> {
        if !self.settings.knows("bandwidth") {
            return None;
        }
        Some(NetworkConfig {
            places: self.places(nodes, seed),
            bandwidth: self.bandwidth(),
            validation: match self.word("validate") {
                "on" => Validation::On,
                "off" => Validation::Off,
                _ => Validation::Skip,
            },
            signed: self.word("sign") == "on",
            downtime: self.downtime(n),
            partition: self.partition(n),
            until: self.int("until"),
        })
    }

    fn bandwidth(&self) -> Bandwidth {
        let sd = self.int("bandwidth_sd") as u32;
        match self.settings.int("bandwidth") {
            Some(mean) => Bandwidth::Lines { mean: mean as u32, sd },
            None => Bandwidth::Free,
        }
    }

    fn places(&mut self, nodes: u32, seed: u64) -> Option<Locations> {
        let location = Location::named(self.word("loc"));
        for (key, needs, useless) in [
            ("lat", &["loc=list"][..], location != Location::List),
            ("places", &["loc=course", "loc=list"], location == Location::None),
        ] {
            if useless {
                let needs: Vec<String> = needs.iter().map(ToString::to_string).collect();
                self.only_with(key, &needs);
            }
        }
        let (names, matrix) = match location {
            Location::None => return None,
            Location::Course => {
                (COURSE_LOCATIONS.iter().map(ToString::to_string).collect(), COURSE_TRIPS.to_vec())
            }
            Location::List => self.listed_trips()?,
        };
        let count = names.len() as u64;
        let drawn = |node| below(count, draw(seed, Purpose::LOCATION, &[u64::from(node)])) as u8;
        let of = self.listed_locations(nodes, count);
        let of = of.unwrap_or_else(|| (0..nodes).map(drawn).collect());
        Some(Locations { names, matrix, of })
    }

    /// The places and round trips as listed. Each two places need one, in either order; else there
    /// are no places.
    fn listed_trips(&mut self) -> Option<(Vec<String>, Vec<RoundTrip>)> {
        let Some(ParamValue::RoundTrips(trips)) = self.settings.get("lat") else {
            self.refuse("lat", Allowed::Type(ParamType::RoundTrips));
            return self.without(&["loc", "places"]);
        };
        let count = trips.iter().map(|&(one, two, _)| one.max(two) + 1).max().unwrap_or(1);
        let between = |one: u8, two: u8| {
            let fits =
                |&&(a, b, _): &&(u8, u8, RoundTrip)| (a, b) == (one, two) || (a, b) == (two, one);
            let mut found = trips.iter().filter(fits).map(|&(_, _, trip)| trip);
            found.next().filter(|_| found.next().is_none())
        };
        let pairs = (0..count).flat_map(|one| (0..count).map(move |two| (one, two)));
        let matrix: Option<Vec<RoundTrip>> = pairs.map(|(one, two)| between(one, two)).collect();
        let Some(matrix) = matrix else {
            self.refuse("lat", Allowed::PlacePairs { max: count - 1 });
            return self.without(&["loc", "places"]);
        };
        Some(((0..count).map(|place| place.to_string()).collect(), matrix))
    }

    /// Returns nothing and sets these keys back to their defaults, because they have no meaning
    /// without the refused one.
    fn without<T>(&mut self, keys: &[&'static str]) -> Option<T> {
        for key in keys {
            self.settings.forget(key);
        }
        None
    }

    fn listed_locations(&mut self, nodes: u32, count: u64) -> Option<Vec<u8>> {
        let places = self.optional_numbers("places")?;
        let known = places.iter().all(|&place| u64::from(place) < count);
        if places.len() != nodes as usize || !known {
            let (first, last) = ("0".into(), (count - 1).to_string());
            self.refuse("places", Allowed::OneEach { count: nodes, first, last });
            return None;
        }
        Some(places.iter().map(|&place| place as u8).collect())
    }

    fn downtime(&mut self, n: u32) -> Downtime {
        let offline = Offline::named(self.word("downtime"));
        if offline != Offline::List {
            self.only_with("down_list", &["downtime=list".into()]);
        }
        match offline {
            Offline::None => Downtime::None,
            Offline::Random => Downtime::Random {
                after: self.normal("down_after", "down_after_sd"),
                up: self.normal("up", "up_sd"),
                down: self.normal("down", "down_sd"),
            },
            Offline::List => self.listed_downtime(n).unwrap_or(Downtime::None),
        }
    }

    fn listed_downtime(&mut self, n: u32) -> Option<Downtime> {
        let Some(ParamValue::Downtimes(mut downtimes)) = self.settings.get("down_list") else {
            self.refuse("down_list", Allowed::Type(ParamType::Downtimes));
            return self.without(&["downtime"]);
        };
        downtimes.sort_unstable();
        let overlap = downtimes.windows(2).any(|two| two[0].0 == two[1].0 && two[0].2 >= two[1].1);
        if overlap || downtimes.iter().any(|&(who, ..)| who >= n) {
            self.refuse("down_list", Allowed::DowntimesUpTo { max: n - 1 });
            return self.without(&["downtime"]);
        }
        Some(Downtime::Listed(downtimes))
    }

    fn partition(&mut self, n: u32) -> Option<Partition> {
        let peers: Vec<NodeId> = self.settings.ids("part")?;
        if peers.iter().any(|&peer| peer >= n) || peers.len() >= n as usize {
            self.refuse("part", Allowed::NotAllIds { max: n - 1 });
            return None;
        }
        if self.int("part_from") >= self.int("part_to") {
            self.refuse("part_to", Allowed::After { key: "part_from" });
            self.settings.forget("part_from");
        }
        Some(Partition { peers, from: self.int("part_from"), to: self.int("part_to") })
    }
}

const fn normal(mean_e6: u64, sd_e6: u64) -> RoundTrip {
    RoundTrip::Normal { mean_e6, sd_e6 }
}

const fn inverse_gamma(shape_e6: u64, loc_e6: u64, scale_e6: u64) -> RoundTrip {
    RoundTrip::InverseGamma { shape_e6, loc_e6, scale_e6 }
}

/// The three places of the course's network, with the round trips that were measured in 2020.
const COURSE_LOCATIONS: [&str; 3] = ["Ohio", "Ireland", "Tokyo"];

/// The course's round trips, row by row.
#[rustfmt::skip]
const COURSE_TRIPS: [RoundTrip; 9] = [
    inverse_gamma(5_540_900, 333_305, 987_249), normal(73_699_500, 1_195_800),
    normal(156_009_000, 94_700),
    normal(73_699_500, 1_195_800), inverse_gamma(6_436_046, 831_275, 1_086_192),
    normal(131_027_500, 258_300),
    normal(156_009_000, 94_700), normal(131_027_500, 258_300),
    inverse_gamma(11_104_508, 337_194, 2_025_900),
];

/// The graph that the settings describe. An impossible one becomes an error and a circle.
pub(super) fn graph(reader: &mut ParamReader, n: u32) -> Graph {
    let topology = reader.settings.word("topo").unwrap_or("complete");
    let degree = reader.settings.int("degree").unwrap_or(0) as u32;
    match Topology::named(topology) {
        Topology::Complete => Graph::Complete,
        Topology::Ring => Graph::Ring,
        Topology::Grid => Graph::Grid,
        Topology::Star => Graph::Star,
        Topology::ErdosRenyi => {
            let per_mille = reader.int("p_pm") * 1_000;
            Graph::ErdosRenyi { p_ppm: reader.settings.int("p_ppm").unwrap_or(per_mille) }
        }
        Topology::RandomEdges => random_edges(reader, n),
        Topology::WattsStrogatz if !degree.is_multiple_of(2) || degree >= n.max(1) => {
            circle(reader, "degree", Allowed::EvenUpTo { max: n.saturating_sub(1) & !1 })
        }
        Topology::WattsStrogatz => {
            Graph::WattsStrogatz { degree, rewire_pm: reader.int("rewire_pm") }
        }
        Topology::BarabasiAlbert => {
            let attach = reader.int("attach") as u32;
            if attach >= n {
                let allowed = Allowed::IntUpTo { min: 1, max: n - 1, formula: "n - 1" };
                return circle(reader, "attach", allowed);
            }
            Graph::BarabasiAlbert { attach }
        }
        Topology::Regular if degree >= n || !(degree * n).is_multiple_of(2) => {
            let odd = !n.is_multiple_of(2);
            let below = Allowed::IntUpTo { min: 0, max: n - 1, formula: "n - 1" };
            circle(reader, "degree", if odd { Allowed::EvenUpTo { max: n - 1 } } else { below })
        }
        Topology::Regular => Graph::Regular { degree },
        Topology::Edges => listed(reader, n),
    }
}

/// A circle, because it needs no parameter. The default of the refused one may be wrong, too.
fn circle(reader: &mut ParamReader, key: &'static str, allowed: Allowed) -> Graph {
    reader.refuse(key, allowed);
    reader.settings.put("topo", ParamValue::Word("ring"));
    Graph::Ring
}

fn random_edges(reader: &mut ParamReader, n: u32) -> Graph {
    let pairs = n * (n - 1) / 2;
    reader.at_most("links", (0, pairs), "n(n - 1)/2");
    let links = reader.settings.int("links").unwrap_or(2 * u64::from(n));
    Graph::RandomEdges { links: links.min(pairs.into()) }
}

fn listed(reader: &mut ParamReader, n: u32) -> Graph {
    let Some(ParamValue::Edges(edges)) = reader.settings.get("edges") else {
        return Graph::Listed(Vec::new());
    };
    if edges.iter().any(|&(_, two)| two >= n) {
        reader.refuse("edges", Allowed::IdsUpTo { max: n - 1 });
        return Graph::Listed(Vec::new());
    }
    Graph::Listed(edges)
}
