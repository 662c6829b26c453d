//! The table of parameters. The parser, the canonical text, the editor, the command's help and
//! `docs/scenarios.md` use it. Each protocol declares its own parameters. This file puts them and
//! those that all scenarios share into one table.

pub mod groups;

use crate::param_types::{ParamType, ParamValue};
use crate::python::Python;
use bivouac_sim::{MILLION, Tick};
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
    /// Other defaults. Of each, the third text is the default if the first key has the second
    /// value.
    pub defaults_with: &'static [(&'static str, &'static str, &'static str)],
    /// What it is about.
    pub role: Role,
    /// Whether the editor shows it at first.
    pub prominent: bool,
    /// What a whole number counts, such as `rounds`; empty for anything else.
    pub unit: &'static str,
    /// The key that leaves it without an effect, and without a default.
    pub overridden_by: Option<&'static str>,
    /// Words that people try in place of its key. An error about them suggests it.
    #[serde(skip)]
    pub guesses: &'static [&'static str],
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

/// What a parameter is about. A canonical text has its keys in this order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "ParamRole"))]
pub enum Role {
    /// The text itself. These keys are never packed, and change no run.
    Text,
    /// A whole number on which the cost of a run depends.
    Size,
    /// Which nodes are faulty, and what they do.
    Faulty,
    /// What the algorithm does, and when it ends.
    Algorithm,
    /// Who can reach whom.
    Graph,
    /// How long messages take.
    Network,
    /// The fault model and the problem.
    Model,
    /// Faults beside those of the faulty nodes. A checker chooses them itself.
    Fault,
    /// The random seed.
    Seed,
    /// What is only shown, and changes no run.
    Label,
    /// A program or an assignment.
    Code,
}

/// The most nodes. With this many, a round of votes among neighbours may have a million messages.
pub const NODES_MAX: u64 = 10_000;
/// The latest time of a setting: about eleven days.
pub const TICKS_MAX: Tick = 1_000_000_000_000;

/// A number of rounds.
pub const ROUNDS: ParamType = ParamType::Int { min: 1, max: 10_000 };
/// A number of nodes, from 1.
pub const NODES: ParamType = ParamType::Int { min: 1, max: NODES_MAX };
/// A number of nodes, from 0.
pub const NODES_OR_NONE: ParamType = ParamType::Int { min: 0, max: NODES_MAX };
/// Any 64 bits.
pub const SEED: ParamType = ParamType::Int { min: 0, max: u64::MAX };
/// A probability.
pub const SHARE: ParamType = ParamType::Share { max: MILLION as u32, step: 1 };
/// A time, more than 0.
pub const DURATION: ParamType = ParamType::Time { min: 1, max: TICKS_MAX };
/// A count, from 1.
pub const SOME: ParamType = ParamType::Int { min: 1, max: 10_000 };
/// The names of a switch.
pub const SWITCH: &[&str] = &["on", "off"];

/// One of these names.
pub const fn choice(values: &'static [&'static str]) -> ParamType {
    ParamType::Choice { values }
}

/// The names in a table of choices, for [`choice`]. [`Settings::chosen`](crate::Settings::chosen)
/// looks a name up again.
pub const fn names<T, const N: usize>(choices: &[(&'static str, T); N]) -> [&'static str; N] {
    let mut names = [""; N];
    let mut index = 0;
    while index < N {
        names[index] = choices[index].0;
        index += 1;
    }
    names
}

/// A parameter without a unit that always has an effect.
pub const fn param(key: &'static str, role: Role, kind: ParamType, default: Fallback) -> Param {
    Param {
        key,
        kind,
        default,
        defaults_with: &[],
        role,
        prominent: false,
        unit: "",
        overridden_by: None,
        guesses: &[],
        needs: &[],
        algorithms: &[],
    }
}

impl Param {
    /// Sets what must be chosen for it to have an effect.
    #[must_use]
    pub const fn needs(self, needs: Needs) -> Self {
        Self { needs, ..self }
    }

    /// Sets what its number counts.
    #[must_use]
    pub const fn unit(self, unit: &'static str) -> Self {
        Self { unit, ..self }
    }

    /// Sets [other defaults](Self::defaults_with).
    #[must_use]
    pub const fn defaults_with(
        self,
        defaults_with: &'static [(&'static str, &'static str, &'static str)],
    ) -> Self {
        Self { defaults_with, ..self }
    }

    /// Makes it one of the settings that are shown at first.
    #[must_use]
    pub const fn prominent(self) -> Self {
        Self { prominent: true, ..self }
    }

    /// Sets the key beside which it has no effect.
    #[must_use]
    pub const fn overridden_by(self, key: &'static str) -> Self {
        Self { overridden_by: Some(key), ..self }
    }

    /// Sets the unknown keys for which it is suggested.
    #[must_use]
    pub const fn guesses(self, guesses: &'static [&'static str]) -> Self {
        Self { guesses, ..self }
    }

    /// The value of a text in the table.
    pub(crate) fn value(&self, text: &str, python: Python) -> ParamValue {
        self.kind.read(self.key, text, python).expect("a default is a value of its own type")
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
    /// Reads the values that are written in Python.
    pub python: Python,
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
        python: Python,
    ) -> Self {
        params.splice(0..0, groups::SHARED.iter().chain(crate::model::PARAMS).copied());
        let algorithm = param("alg", Role::Algorithm, choice(algorithms), Fallback::Required);
        params.push(algorithm.guesses(&["algorithm", "protocol"]));
        params.sort_by_key(|it| (it.role != Role::Text, it.key != "alg", it.key != "n", it.role));
        let default = |param: &Param| match param.default {
            Fallback::Value(text) => Some(param.value(text, python)),
            _ => None,
        };
        let mut sorted: Vec<_> = params.iter().map(|param| (*param, default(param))).collect();
        sorted.sort_by_key(|(param, _)| sort_key(param.key));
        Self { params, sorted, suggested, python }
    }

    /// Every parameter, in the order of the canonical text.
    pub fn all(&self) -> &[Param] {
        &self.params
    }

    /// Finds an algorithm's parameter by its key.
    pub fn find(&self, key: &str, algorithm: &str) -> Option<&Param> {
        self.entry(key, algorithm).map(|(param, _)| param)
    }

    /// A parameter with its usual default.
    pub(crate) fn entry(&self, key: &str, algorithm: &str) -> Option<&(Param, Option<ParamValue>)> {
        let start = self.sorted.partition_point(|(param, _)| sort_key(param.key) < sort_key(key));
        let mut same = self.sorted[start..].iter().take_while(|(param, _)| param.key == key);
        same.find(|(param, _)| param.belongs_to(algorithm))
    }

    /// The role of a key of any algorithm.
    pub fn role(&self, key: &str) -> Option<Role> {
        self.params.iter().find(|param| param.key == key).map(|param| param.role)
    }

    /// The suggested algorithms that have a key; `None` if none has it.
    pub(crate) fn algorithms_for(&self, key: &str) -> Option<Vec<&'static str>> {
        let same = self.params.iter().filter(|param| param.key == key);
        let mut algorithms: Vec<&str> = same.flat_map(|param| param.algorithms).copied().collect();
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
