//! The table of parameters. The parser, the canonical text, the editor, the command's help and
//! `docs/scenarios.md` use it. Each protocol declares its own parameters. This file puts them and
//! those that all scenarios share into one table.

pub mod groups;

use crate::param_types::{ParamType, ParamValue};
use serde::Serialize;
use std::fmt;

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
    /// The fault model, for the checker.
    Model,
    /// Seed, moment and title.
    Run,
}

/// The order of keys in a canonical text. Checksums and old links depend on it, so no key may ever
/// change its place. A key that is not listed comes before `seed`, in the order of declaration.
const ORDER: &str = "
    v c e req alg n clients bad t t_pm pick m order values domain inputs share_pm mode f coin
    rule tie update stop stable after rounds adv say topo p_pm p_ppm links degree rewire_pm
    attach edges topo_seed order_seed messengers delay jitter_pm loss_pm miss timeout
    gossip fanout ttl pull_every pull_after pull_after_sd known sign validate client ties
    produce_from produce_every produce_count produce_fanout balance overdraft
    mine mine_mean mine_sd power winners leader valid block_max block_fanout block_ttl confirm shop
    ship lead give_up follow_pm blocks hello ping_every silence loc lat places bandwidth
    bandwidth_sd downtime down_after down_after_sd up up_sd down down_sd down_list part part_from
    part_to
    until then then_adv then_m then_f then_rounds
    faults t_max trusted timing channels signatures problem requests deadline
    seed disk do at title names d";

/// The most peers. With this many, a round of votes among neighbours may have a million messages.
pub const PEERS_MAX: u64 = 10_000;

/// A number of rounds.
pub const ROUNDS: ParamType = ParamType::Int { min: 1, max: 10_000 };
/// A number of nodes, from 1.
pub const NODES: ParamType = ParamType::Int { min: 1, max: PEERS_MAX };
/// A number of nodes, from 0.
pub const NODES_OR_NONE: ParamType = ParamType::Int { min: 0, max: PEERS_MAX };
/// Any 64 bits.
pub const SEED: ParamType = ParamType::Int { min: 0, max: u64::MAX };
pub(crate) const PER_MILLE: ParamType = ParamType::Int { min: 0, max: 1_000 };
/// A time, from 0.
pub const TICKS: ParamType = ParamType::Int { min: 0, max: 1_000_000_000_000 };
/// A time, from 1.
pub const SOME_TICKS: ParamType = ParamType::Int { min: 1, max: 1_000_000_000_000 };
/// A count, from 1.
pub const SOME: ParamType = ParamType::Int { min: 1, max: 10_000 };
/// The names of a switch.
pub const SWITCH: &[&str] = &["on", "off"];

/// One of these names.
pub const fn choice(values: &'static [&'static str]) -> ParamType {
    ParamType::Choice { values }
}

/// A parameter without a unit that always has an effect.
pub const fn param(key: &'static str, group: Group, kind: ParamType, default: Fallback) -> Param {
    Param { key, kind, default, group, unit: "", needs: &[], algorithms: &[] }
}

impl Param {
    /// The same, with what must be chosen for it to have an effect.
    #[must_use]
    pub const fn needs(self, needs: Needs) -> Self {
        Self { needs, ..self }
    }

    /// The same, with what its number counts.
    #[must_use]
    pub const fn unit(self, unit: &'static str) -> Self {
        Self { unit, ..self }
    }

    /// Whether scenarios of `algorithm` have this key.
    pub fn belongs_to(&self, algorithm: &str) -> bool {
        self.algorithms.is_empty() || self.algorithms.contains(&algorithm)
    }
}

/// Lengths are compared first, because that is quick.
fn sort_key(key: &str) -> (usize, &str) {
    (key.len(), key)
}

/// The parameters of all algorithms.
pub struct ParamTable {
    /// In the order of the canonical text.
    params: Vec<Param>,
    /// By [`sort_key`], with their defaults. These are read once: a sweep asks millions of times.
    sorted: Vec<(Param, Option<ParamValue>)>,
    /// The algorithms that errors name.
    suggested: Vec<&'static str>,
}

impl ParamTable {
    /// The table of the parameters that `algorithms` declare, and of those that all share. An error
    /// about a key of another algorithm names only those in `suggested`.
    ///
    /// # Panics
    /// If a default is no value of its parameter's type.
    pub fn new(
        mut params: Vec<Param>,
        algorithms: &'static [&'static str],
        suggested: Vec<&'static str>,
    ) -> Self {
        params.extend(groups::SHARED);
        params.extend(crate::model::PARAMS);
        params.push(param("alg", Group::Algorithm, choice(algorithms), Fallback::Required));
        let position = |key: &str| ORDER.split_whitespace().position(|other| other == key);
        params.sort_by_cached_key(|param| position(param.key).or_else(|| position("seed")));
        let default = |param: &Param| {
            let Fallback::Value(text) = param.default else { return None };
            Some(param.kind.read(param.key, text).expect("a default is a value of its own type"))
        };
        let mut sorted: Vec<_> = params.iter().map(|param| (*param, default(param))).collect();
        sorted.sort_by_key(|(param, _)| sort_key(param.key));
        Self { params, sorted, suggested }
    }

    /// Every parameter, in the order of the canonical text.
    pub fn all(&self) -> &[Param] {
        &self.params
    }

    /// Finds an algorithm's parameter by its key.
    pub fn find(&self, key: &str, algorithm: &str) -> Option<&Param> {
        self.entry(key, algorithm).map(|(param, _)| param)
    }

    /// The key that a pair sets. With a percentage, `loss` stands for `loss_pm`.
    pub fn key_of<'a>(&self, key: &'a str, raw: &str) -> &'a str {
        let mut keys = self.params.iter().map(|param| param.key);
        let share = |_| keys.find(|it| it.strip_suffix("_pm") == Some(key));
        crate::units::percentage(raw).and_then(share).unwrap_or(key)
    }

    pub(super) fn default(&self, key: &str, algorithm: &str) -> Option<&ParamValue> {
        self.entry(key, algorithm)?.1.as_ref()
    }

    fn entry(&self, key: &str, algorithm: &str) -> Option<&(Param, Option<ParamValue>)> {
        let start = self.sorted.partition_point(|(param, _)| sort_key(param.key) < sort_key(key));
        let mut same = self.sorted[start..].iter().take_while(|(param, _)| param.key == key);
        same.find(|(param, _)| param.belongs_to(algorithm))
    }

    /// The suggested algorithms that have a key; `None` if none has it.
    pub(crate) fn algorithms_for(&self, key: &str) -> Option<Vec<&'static str>> {
        let rows = self.params.iter().filter(|param| param.key == key);
        let mut algorithms: Vec<&str> = rows.flat_map(|param| param.algorithms).copied().collect();
        algorithms.retain(|name| self.suggested.contains(name));
        (!algorithms.is_empty()).then_some(algorithms)
    }
}

impl fmt::Debug for ParamTable {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        f.debug_struct("ParamTable").finish_non_exhaustive()
    }
}

impl PartialEq for ParamTable {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self, other)
    }
}

impl Eq for ParamTable {}
