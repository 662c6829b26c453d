//! Groups of parameters that several protocols have: inputs, a graph, or a network with places,
//! bandwidths and downtimes.

use super::Fallback::{Derived, Nothing, Value};
use super::Group::{Algorithm, Generals, Network, Run, Text};
use super::{PEERS_MAX, PER_MILLE, Param, SEED, SOME_TICKS, SWITCH, TICKS, choice, param};
use crate::choices::{Location, Offline, Pick, Topology};
use crate::param_types::ParamType;

/// What each peer holds at the start.
pub const INPUTS: &[Param] = &[param("inputs", Generals, ParamType::Values, Nothing), SHARES];

/// How likely each value is as a random input.
pub const SHARES: Param = param("share_pm", Generals, ParamType::Numbers { max: 1_000 }, Nothing);

/// A graph in which everybody reaches everybody.
#[rustfmt::skip]
pub const COMPLETE_GRAPH: &[Param] = &[
    param("topo", Network, choice(&["complete"]), Value("complete")),
];

/// Any graph.
#[rustfmt::skip]
pub const ANY_GRAPH: &[Param] = &[
    param("topo", Network, choice(Topology::NAMES), Value("er")),
    param("p_pm", Network, PER_MILLE, Value("400")).unit("per_mille").needs(&[("topo", &["er"])]),
    param("p_ppm", Network, ParamType::Int { min: 0, max: 1_000_000 }, Nothing).unit("per_million")
        .needs(&[("topo", &["er"])]),
    param("links", Network, ParamType::Int { min: 0, max: 1_000_000 }, Derived("2n"))
        .unit("connections").needs(&[("topo", &["gnm"])]),
    param("degree", Network, ParamType::Int { min: 0, max: PEERS_MAX }, Value("4"))
        .unit("neighbours").needs(&[("topo", &["ws", "regular"])]),
    param("rewire_pm", Network, PER_MILLE, Value("100")).unit("per_mille")
        .needs(&[("topo", &["ws"])]),
    param("attach", Network, ParamType::Int { min: 1, max: PEERS_MAX }, Value("2"))
        .unit("neighbours").needs(&[("topo", &["ba"])]),
    param("edges", Network, ParamType::Edges, Nothing).needs(&[("topo", &["edges"])]),
    param("topo_seed", Network, SEED, Derived("seed")),
];

/// The network between peers.
#[rustfmt::skip]
pub const PEER_NETWORK: &[Param] = &[
    param("sign", Algorithm, choice(SWITCH), Value("on")),
    param("validate", Algorithm, choice(&["on", "off", "skip"]), Value("on")),
    param("loc", Network, choice(Location::NAMES), Value("none")),
    param("lat", Network, ParamType::RoundTrips, Nothing).needs(&[("loc", &["list"])]),
    param("places", Network, ParamType::Numbers { max: 15 }, Nothing)
        .needs(&[("loc", &["course", "list"])]),
    param("bandwidth", Network, ParamType::IntOr { min: 1, max: 1_000_000, word: "free" },
        Value("50")).unit("mebibits_per_second"),
    param("bandwidth_sd", Network, ParamType::Int { min: 0, max: 1_000_000 }, Value("10"))
        .unit("mebibits_per_second"),
    param("downtime", Network, choice(Offline::NAMES), Value("none")),
    param("down_after", Network, TICKS, Value("1500000")).unit("ticks")
        .needs(&[("downtime", &["random"])]),
    param("down_after_sd", Network, TICKS, Value("200000")).unit("ticks")
        .needs(&[("downtime", &["random"])]),
    param("up", Network, TICKS, Value("800000")).unit("ticks").needs(&[("downtime", &["random"])]),
    param("up_sd", Network, TICKS, Value("200000")).unit("ticks")
        .needs(&[("downtime", &["random"])]),
    param("down", Network, TICKS, Value("200000")).unit("ticks")
        .needs(&[("downtime", &["random"])]),
    param("down_sd", Network, TICKS, Value("100000")).unit("ticks")
        .needs(&[("downtime", &["random"])]),
    param("down_list", Network, ParamType::Downtimes, Nothing).needs(&[("downtime", &["list"])]),
    param("part", Network, ParamType::Ids, Nothing),
    param("part_from", Network, TICKS, Value("1000000")).unit("ticks"),
    param("part_to", Network, SOME_TICKS, Value("3000000")).unit("ticks"),
];

/// The parameters that are the same for every protocol.
#[rustfmt::skip]
pub(super) const SHARED: &[Param] = &[
    param("v", Text, choice(&["1"]), Value("1")),
    param("c", Text, ParamType::Checksum, Nothing),
    param("req", Text, ParamType::Tokens, Nothing),
    param("bad", Generals, ParamType::Ids, Nothing),
    param("t", Generals, ParamType::IntOr { min: 0, max: PEERS_MAX, word: "random" }, Nothing)
        .unit("faulty"),
    param("t_pm", Generals, PER_MILLE, Nothing).unit("per_mille"),
    param("pick", Generals, choice(Pick::NAMES), Value("last")),
    param("delay", Network, ParamType::Int { min: 1, max: 1_000_000_000 }, Value("10000"))
        .unit("ticks"),
    param("jitter_pm", Network, ParamType::Int { min: 0, max: 900 }, Value("200"))
        .unit("per_mille"),
    param("loss_pm", Network, PER_MILLE, Value("0")).unit("per_mille"),
    param("seed", Run, SEED, Value("1")),
    param("at", Run, SEED, Nothing).unit("ticks"),
    param("title", Run, ParamType::Text { max: 80 }, Nothing),
    param("names", Run, ParamType::Labels { max: 24 }, Nothing),
    param("do", Run, ParamType::Interventions, Nothing),
    param("d", Run, ParamType::Digest, Nothing),
];
