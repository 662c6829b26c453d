//! Declarations of the parameters that all or several protocols share.

use super::Fallback::{Derived, Nothing, Required, Value};
use super::Role::{Algorithm, Fault, Faulty, Graph, Label, Network, Seed, Size, Text};
use super::{
    DURATION, NODES, NODES_MAX, Param, ROUNDS, SEED, SHARE, TICKS_MAX, VOTERS_MAX, choice, param,
};
use crate::network::{GraphKind, P2PSIMPY};
use crate::param_types::ParamType;

/// The longest `delay`, in ticks.
pub const DELAY_MAX: u64 = 1_000_000_000;

/// The parameter `n`: the number of nodes.
pub const N: Param = param("n", Size, NODES, Required)
    .unit("nodes")
    .prominent()
    .with_misnomers(&["nodes", "generals"]);

/// Declares the parameter `strategy`, which chooses what faulty nodes do, with the given choices
/// and default.
pub const fn strategy_param(names: &'static [&'static str], default: &'static str) -> Param {
    let param = param("strategy", Faulty, choice(names), Value(default));
    param.prominent().with_misnomers(&["adversary", "attack", "behaviour", "behavior"])
}

/// The parameter `until`: the time limit of a run.
pub const UNTIL: Param =
    param("until", Algorithm, DURATION, Nothing).with_misnomers(&["duration", "time", "limit"]);

/// The parameters `n`, `rounds` and `until`: the number of nodes, and the limits of a run.
pub const SIZE_AND_LIMITS: &[Param] =
    &[N, param("rounds", Algorithm, ROUNDS, Value("1000")).unit("rounds"), UNTIL];

/// The parameters `inputs`, `shares` and `counts`, which set each node's input value.
pub const INPUTS: &[Param] = &[
    param("inputs", Algorithm, ParamType::Values, Nothing),
    SHARES,
    param("counts", Algorithm, ParamType::Numbers { max: VOTERS_MAX as u32 }, Nothing),
];

/// The parameter `shares`: the relative probability of each value when inputs are drawn at random.
pub const SHARES: Param =
    param("shares", Algorithm, ParamType::Weights, Nothing).overridden_by("inputs");

/// The parameter `graph` for algorithms that only work on a complete graph.
pub const COMPLETE_GRAPH: &[Param] =
    &[param("graph", Graph, choice(&["complete"]), Value("complete"))];

/// Declares the parameter `graph` for algorithms that work on any topology. Use it together with
/// [`GRAPH_DETAILS`].
pub const fn graph_param(default: &'static str) -> Param {
    let param = param("graph", Graph, choice(GraphKind::NAMES), Value(default));
    param.overridden_by("edges").with_misnomers(&["topology"])
}

/// The parameters that refine `graph`: edge probability, degree, explicit edges and seed.
#[rustfmt::skip]
pub const GRAPH_DETAILS: &[Param] = &[
    param("p", Graph, SHARE, Value("0.4")).defaults_with(&[("graph", "small_world", "0.1")])
        .needs(&[("graph", &["random", "small_world"])]).overridden_by("edges"),
    param("degree", Graph, ParamType::Int { min: 0, max: NODES_MAX }, Derived("min(4, n - 1)"))
        .unit("neighbours").needs(&[("graph", &["regular", "scale_free", "small_world"])])
        .overridden_by("edges"),
    param("edges", Graph, ParamType::Edges, Nothing),
    param("graph_seed", Graph, SEED, Derived("seed")),
];

/// The parameters that are the same for every protocol.
#[rustfmt::skip]
pub(super) const SHARED_PARAMS: &[Param] = &[
    param("v", Text, choice(&["2"]), Value("2")),
    param("c", Text, ParamType::Checksum, Nothing),
    param("t", Faulty, ParamType::Count { max: VOTERS_MAX as u32 }, Nothing).unit("faulty")
        .prominent()
        .with_misnomers(&["traitors", "byzantine"]),
    param("faulty", Faulty, ParamType::IdsOrRandom, Nothing),
    param("delay", Network, ParamType::Time { min: 1, max: DELAY_MAX }, Value("10ms"))
        .needs(&[("network", &["ideal"])]).overridden_by("latency").prominent(),
    param("jitter", Network, ParamType::Share { max: 900_000, step: 1_000 }, Value("0.2")),
    param("network", Network, choice(&["ideal", P2PSIMPY]), Value("ideal")),
    param("regions", Network, ParamType::Numbers { max: 15 }, Nothing),
    param("latency", Network, ParamType::Times, Nothing),
    param("loss", Fault, SHARE, Value("0")).with_misnomers(&["drop"]),
    param("churn", Fault, ParamType::Share { max: 900_000, step: 1 }, Value("0"))
        .with_misnomers(&["offline"]),
    param("schedule", Fault, ParamType::Schedule, Nothing)
        .with_misnomers(&["partition", "crash", "crashes", "lies", "events"]),
    param("seed", Seed, SEED, Value("1")).prominent(),
    param("at", Label, ParamType::Time { min: 0, max: TICKS_MAX }, Nothing),
    param("title", Label, ParamType::Text { max: 80 }, Nothing),
    param("names", Label, ParamType::Labels { max: 24 }, Nothing),
    param("d", Label, ParamType::Digest, Nothing),
];
