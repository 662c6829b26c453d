//! The table of parameters. The parser, the canonical text, the editor, the command's help and
//! `docs/scenarios.md` use it. Each protocol declares its own parameters. This file puts them and
//! those that all scenarios share into one table.

pub(crate) mod groups;
mod shared;

use super::param_types::{ParamType, ParamValue};
use crate::protocol::{PROTOCOLS, declared};
use serde::Serialize;
use std::sync::LazyLock;

/// One parameter of a scenario.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Param {
    /// Its key in the text.
    pub key: &'static str,
    /// What its value may be.
    pub kind: ParamType,
    /// The value if the key is missing.
    pub default: Fallback,
    /// The part of the editor that shows it.
    pub group: Group,
    /// What a number counts, such as `per_mille`; empty for anything else.
    pub unit: &'static str,
    /// What must be chosen for the parameter to have an effect.
    pub needs: Needs,
    /// The algorithms that have it; empty for all.
    pub algorithms: &'static [&'static str],
}

/// Other keys, each with the values of which one is needed.
pub type Needs = &'static [(&'static str, &'static [&'static str])];

/// The value of a parameter whose key is missing.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(tag = "type", content = "text", rename_all = "snake_case")]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub enum Fallback {
    /// This value, which the canonical text therefore omits.
    Value(&'static str),
    /// A value that follows from others, as a formula such as `min(t, n - 2)`.
    Derived(&'static str),
    /// Nothing: the key must be given.
    Required,
    /// Nothing: the scenario needs no value.
    Nothing,
}

/// A part of the editor.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub enum Group {
    /// The text itself: versions and checks.
    Text,
    /// The participants and the faulty among them.
    Generals,
    /// What the algorithm does.
    Algorithm,
    /// How messages travel.
    Network,
    /// Seed, moment and title.
    Run,
}

/// The order of keys in a canonical text. Checksums and old links depend on it, so no key may ever
/// change its place. A key that is not listed comes before `seed`, in the order of declaration.
const ORDER: &str = "
    v c e req alg n clients bad t t_pm pick m order values inputs share_pm mode f coin rule tie
    update stop stable after rounds adv say topo p_pm p_ppm links degree rewire_pm attach edges
    topo_seed order_seed messengers delay jitter_pm loss_pm miss timeout
    gossip fanout ttl pull_every pull_after pull_after_sd known sign validate client ties
    produce_from produce_every produce_count produce_fanout balance overdraft
    mine mine_mean mine_sd power winners leader valid block_max block_fanout block_ttl confirm shop
    ship lead give_up follow_pm blocks hello ping_every silence loc lat places bandwidth
    bandwidth_sd downtime down_after down_after_sd up up_sd down down_sd down_list part part_from
    part_to
    until then then_adv then_m then_f then_rounds
    seed disk do at title names d";

/// Every parameter, in the order of the canonical text.
pub static PARAMS: LazyLock<Vec<Param>> = LazyLock::new(table);

fn table() -> Vec<Param> {
    let own = declared(|protocol| protocol.params());
    let own = own.into_iter().map(|(param, algorithms)| Param { algorithms, ..param });
    let names: Vec<&str> = PROTOCOLS.iter().map(|protocol| protocol.name()).collect();
    let shared = shared::PARAMS.iter().copied().chain([shared::algorithm(names.leak())]);
    let mut table: Vec<Param> = own.chain(shared).collect();
    let order: Vec<&str> = ORDER.split_whitespace().collect();
    let place = |key: &str| order.iter().position(|&other| other == key);
    table.sort_by_key(|param| place(param.key).or_else(|| place("seed")));
    table
}

/// The most peers. With this many, a round of votes among neighbours may have a million messages.
pub(crate) const PEERS_MAX: u64 = 10_000;

pub(crate) const ROUNDS: ParamType = ParamType::Int { min: 1, max: 10_000 };
pub(crate) const NODES: ParamType = ParamType::Int { min: 1, max: PEERS_MAX };
pub(crate) const NODES_OR_NONE: ParamType = ParamType::Int { min: 0, max: PEERS_MAX };
pub(crate) const SEED: ParamType = ParamType::Int { min: 0, max: u64::MAX };
pub(crate) const PER_MILLE: ParamType = ParamType::Int { min: 0, max: 1_000 };
pub(crate) const TICKS: ParamType = ParamType::Int { min: 0, max: 1_000_000_000_000 };
pub(crate) const SOME_TICKS: ParamType = ParamType::Int { min: 1, max: 1_000_000_000_000 };
pub(crate) const SOME: ParamType = ParamType::Int { min: 1, max: 10_000 };
pub(crate) const SWITCH: &[&str] = &["on", "off"];

pub(crate) const fn choice(values: &'static [&'static str]) -> ParamType {
    ParamType::Choice { values }
}

pub(crate) const fn param(
    key: &'static str,
    group: Group,
    kind: ParamType,
    default: Fallback,
) -> Param {
    Param { key, kind, default, group, unit: "", needs: &[], algorithms: &[] }
}

impl Param {
    pub(crate) const fn needs(self, needs: Needs) -> Self {
        Self { needs, ..self }
    }

    pub(crate) const fn unit(self, unit: &'static str) -> Self {
        Self { unit, ..self }
    }

    /// Whether scenarios of `algorithm` have this key.
    pub fn belongs_to(&self, algorithm: &str) -> bool {
        self.algorithms.is_empty() || self.algorithms.contains(&algorithm)
    }
}

/// Finds an algorithm's parameter by its key.
pub fn find(key: &str, algorithm: &str) -> Option<&'static Param> {
    known(key, algorithm).map(|known| known.param)
}

/// A parameter with its default value.
#[derive(Debug)]
pub(crate) struct KnownParam {
    param: &'static Param,
    pub(crate) default: Option<ParamValue>,
}

/// Finds a parameter with its default value. Defaults are read once: a sweep asks millions of
/// times.
pub(crate) fn known(key: &str, algorithm: &str) -> Option<&'static KnownParam> {
    static SORTED: LazyLock<Vec<KnownParam>> = LazyLock::new(|| {
        let read = |param: &'static Param| {
            let Fallback::Value(text) = param.default else { return None };
            Some(param.kind.read(param.key, text).expect("a default is a value of its own type"))
        };
        let known = |param| KnownParam { param, default: read(param) };
        let mut sorted: Vec<KnownParam> = PARAMS.iter().map(known).collect();
        sorted.sort_by_key(|known| sort_key(known.param.key));
        sorted
    });
    let start = SORTED.partition_point(|known| sort_key(known.param.key) < sort_key(key));
    let same = SORTED[start..].iter().take_while(|known| known.param.key == key);
    same.into_iter().find(|known| known.param.belongs_to(algorithm))
}

/// Lengths are compared first, because that is quick.
fn sort_key(key: &str) -> (usize, &str) {
    (key.len(), key)
}

/// The built-in algorithms that have a key; `None` if none has it. The library has no other keys.
pub(crate) fn algorithms_for(key: &str) -> Option<Vec<&'static str>> {
    let rows = PARAMS.iter().filter(|param| param.key == key);
    let mut algorithms: Vec<&str> = rows.flat_map(|param| param.algorithms).copied().collect();
    algorithms.retain(|&name| {
        PROTOCOLS.iter().any(|it| it.name() == name && it.library_title().is_none())
    });
    (!algorithms.is_empty()).then_some(algorithms)
}
