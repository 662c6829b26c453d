//! The parameters that every scenario has, whatever its protocol.

use super::Fallback::{Nothing, Required, Value};
use super::Group::{Algorithm, Generals, Network, Run, Text};
use super::{PEERS_MAX, PER_MILLE, Param, SEED, choice, param};
use crate::scenario::choices::Pick;
use crate::scenario::param_types::ParamType;

/// The parameters that are the same for every protocol.
#[rustfmt::skip]
pub(super) const PARAMS: &[Param] = &[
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

/// The protocol, by name.
pub(super) fn algorithm(names: &'static [&'static str]) -> Param {
    param("alg", Algorithm, choice(names), Required)
}
