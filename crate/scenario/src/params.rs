//! The parameter table, which describes every key of a scenario. It is the single source for the
//! parser, the canonical text, the page's settings editor, the CLI's help and the tables in
//! `docs/scenarios/settings.md`.
//! Each protocol declares its own parameters, and [`ParamTable`] merges them with the shared ones.

pub mod groups;

use crate::param_types::{ParamType, ParamValue};
use crate::python::Python;
use bivouac_sim::{MILLION, Tick};
use rustc_hash::FxHashMap;
use serde::Serialize;
use std::fmt;

/// One parameter of a scenario.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Param {
    /// The key in a scenario's text, such as `n` in `n=7`.
    pub key: &'static str,
    /// The type of the value, including its allowed range.
    pub kind: ParamType,
    /// The value if the key is missing.
    pub default: Fallback,
    /// Defaults that depend on another setting, as `(other key, its value, default)`. The first
    /// entry that matches the scenario is used in place of the field `default`.
    pub defaults_with: &'static [(&'static str, &'static str, &'static str)],
    /// The category of the parameter, such as network or seed. When a scenario is written out, its
    /// keys are ordered by category.
    pub role: Role,
    /// Whether the settings editor shows this parameter among the main settings.
    pub prominent: bool,
    /// What an integer parameter counts, such as `rounds`. Empty for other types.
    pub unit: &'static str,
    /// Another key that takes precedence, as `edges` does over `graph`. If a scenario sets that
    /// key, this parameter has no effect and no default.
    pub overridden_by: Option<&'static str>,
    /// Wrong names that users may try for this parameter, such as `nodes` for `n`. The warning
    /// about such an unknown key suggests the right one.
    #[serde(skip)]
    pub guesses: &'static [&'static str],
    /// The values that other keys must have for this parameter to have an effect.
    pub needs: Needs,
    /// The algorithms that have this parameter. Empty means all algorithms.
    pub algorithms: &'static [&'static str],
}

/// Preconditions of a parameter: each entry is another key, and the values of which it must have
/// one.
pub type Needs = &'static [(&'static str, &'static [&'static str])];

/// The value of a parameter whose key is missing.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(tag = "type", content = "text", rename_all = "snake_case")]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub enum Fallback {
    /// A fixed default. When a scenario is written out, a key that has this value is omitted.
    Value(&'static str),
    /// A default that is computed from other keys. The text documents the formula, such as
    /// `min(t, n - 2)`.
    Derived(&'static str),
    /// There is no default, and the key must be given.
    Required,
    /// There is no default, and the key is optional.
    Nothing,
}

/// The category of a parameter. When a scenario is written out, its keys are grouped by category in
/// the order of these variants.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "ParamRole"))]
pub enum Role {
    /// Metadata of the text itself: version and checksum. These keys are never compressed, and do
    /// not affect the run.
    Text,
    /// An integer on which the number of messages in a run depends, such as `n`. If a run is too
    /// large, smaller values are suggested for these parameters.
    Size,
    /// Which nodes are faulty, and what they do.
    Faulty,
    /// Settings of the algorithm itself, including when a run ends.
    Algorithm,
    /// The topology: which nodes are linked.
    Graph,
    /// Settings of the network's timing, such as the message delay.
    Network,
    /// The fault model for the checker, and the problem that a program must solve.
    Model,
    /// Faults of the network rather than of faulty nodes, such as message loss. A scenario for the
    /// checker must not set them, because the checker chooses the faults.
    Fault,
    /// The random seed.
    Seed,
    /// Display settings, such as the title, which do not affect the run.
    Label,
    /// Source code: a Python program, its properties, or an assignment.
    Code,
}

/// The maximum number of nodes in the page, and in a run whose changes are recorded. At this size,
/// one round of a vote among neighbours may have a million messages.
pub const NODES_MAX: u64 = 10_000;
/// The maximum number of nodes in a vote among neighbours.
pub const VOTERS_MAX: u64 = 1_000_000;
/// The largest time that a setting may have, in ticks: about 31 years. JavaScript's numbers hold
/// it exactly.
pub const TICKS_MAX: Tick = 1_000_000_000_000_000;

/// The parameter type for a number of rounds.
pub const ROUNDS: ParamType = ParamType::Int { min: 1, max: 10_000 };
/// The parameter type for a number of nodes that is at least 1.
pub const NODES: ParamType = ParamType::Int { min: 1, max: NODES_MAX };
/// The parameter type for a number of nodes that may be 0.
pub const NODES_OR_NONE: ParamType = ParamType::Int { min: 0, max: NODES_MAX };
/// The parameter type for a random seed, which may be any 64-bit number.
pub const SEED: ParamType = ParamType::Int { min: 0, max: u64::MAX };
/// The parameter type for a probability from 0 to 1.
pub const SHARE: ParamType = ParamType::Share { max: MILLION as u32, step: 1 };
/// The parameter type for a positive duration.
pub const DURATION: ParamType = ParamType::Time { min: 1, max: TICKS_MAX };
/// The parameter type for a general count that is at least 1.
pub const POSITIVE_COUNT: ParamType = ParamType::Int { min: 1, max: 10_000 };
/// The choices of a parameter that is either on or off.
pub const ON_OFF_CHOICES: &[&str] = &["on", "off"];

/// The parameter type for a choice among the names in `values`.
pub const fn choice(values: &'static [&'static str]) -> ParamType {
    ParamType::Choice { values }
}

/// Extracts the names from a table of `(name, meaning)` pairs, for use with [`choice`].
/// [`Settings::choice_value`](crate::Settings::choice_value) maps the chosen name back to its
/// meaning.
pub const fn choice_names<T, const N: usize>(
    choices: &[(&'static str, T); N],
) -> [&'static str; N] {
    let mut names = [""; N];
    let mut index = 0;
    while index < N {
        names[index] = choices[index].0;
        index += 1;
    }
    names
}

/// Declares a parameter with no unit and no preconditions. Refine it with the builder methods of
/// [`Param`].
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
    /// Sets the values that other keys must have for this parameter to have an effect.
    #[must_use]
    pub const fn needs(self, needs: Needs) -> Self {
        Self { needs, ..self }
    }

    /// Sets what the parameter's number counts, such as `rounds`.
    #[must_use]
    pub const fn unit(self, unit: &'static str) -> Self {
        Self { unit, ..self }
    }

    /// Sets defaults that depend on other keys, as `(other key, its value, default)`.
    #[must_use]
    pub const fn defaults_with(
        self,
        defaults_with: &'static [(&'static str, &'static str, &'static str)],
    ) -> Self {
        Self { defaults_with, ..self }
    }

    /// Makes the settings editor show this parameter among the main settings.
    #[must_use]
    pub const fn prominent(self) -> Self {
        Self { prominent: true, ..self }
    }

    /// Declares that this parameter has no effect if `key` is set.
    #[must_use]
    pub const fn overridden_by(self, key: &'static str) -> Self {
        Self { overridden_by: Some(key), ..self }
    }

    /// Sets wrong names that users may try, such as `nodes` for `n`. The warning about such an
    /// unknown key then suggests this parameter.
    #[must_use]
    pub const fn with_misnomers(self, guesses: &'static [&'static str]) -> Self {
        Self { guesses, ..self }
    }

    /// Parses `text`, one of this parameter's defaults. Panics if the default is invalid.
    pub(crate) fn parse_default(&self, text: &str, python: Python) -> ParamValue {
        self.kind.read(self.key, text, python).expect("a default is a value of its own type")
    }

    /// Whether scenarios of `algorithm` have this key.
    pub fn belongs_to(&self, algorithm: &str) -> bool {
        self.algorithms.is_empty() || self.algorithms.contains(&algorithm)
    }
}

/// The parameters of all algorithms.
pub struct ParamTable {
    /// All parameters, in the order in which their keys appear when a scenario is written out.
    params: Vec<Param>,
    /// The declarations of each key, each with its parsed default. Defaults are parsed once,
    /// because a sweep looks them up millions of times.
    by_key: FxHashMap<&'static str, Vec<(Param, Option<ParamValue>)>>,
    /// The algorithms that error messages may suggest.
    suggested: Vec<&'static str>,
    /// The parser for values that are written in Python, if there is one.
    pub python: Python,
}

impl ParamTable {
    /// Builds the table from `params`, which the `algorithms` declare, and adds the shared
    /// parameters. An error about a key of another algorithm mentions only the algorithms in
    /// `suggested`.
    ///
    /// # Panics
    ///
    /// If a default is not a valid value of its parameter's type.
    pub fn new(
        mut params: Vec<Param>,
        algorithms: &'static [&'static str],
        suggested: Vec<&'static str>,
        python: Python,
    ) -> Self {
        params.splice(0..0, groups::SHARED_PARAMS.iter().chain(crate::model::PARAMS).copied());
        let algorithm = param("alg", Role::Algorithm, choice(algorithms), Fallback::Required);
        params.push(algorithm.with_misnomers(&["algorithm", "protocol"]));
        params.sort_by_key(|it| (it.role != Role::Text, it.key != "alg", it.key != "n", it.role));
        let default = |param: &Param| match param.default {
            Fallback::Value(text) => Some(param.parse_default(text, python)),
            _ => None,
        };
        let mut by_key = FxHashMap::<_, Vec<_>>::default();
        for param in &params {
            by_key.entry(param.key).or_default().push((*param, default(param)));
        }
        Self { params, by_key, suggested, python }
    }

    /// Every parameter, in the order in which their keys appear when a scenario is written out.
    pub fn all(&self) -> &[Param] {
        &self.params
    }

    /// Finds an algorithm's parameter by its key.
    pub fn find(&self, key: &str, algorithm: &str) -> Option<&Param> {
        self.find_with_default(key, algorithm).map(|(param, _)| param)
    }

    /// Finds the parameter `key` of `algorithm`, together with its parsed default. Defaults that
    /// depend on other settings are not considered.
    pub(crate) fn find_with_default(
        &self,
        key: &str,
        algorithm: &str,
    ) -> Option<&(Param, Option<ParamValue>)> {
        self.by_key.get(key)?.iter().find(|(param, _)| param.belongs_to(algorithm))
    }

    /// The category of the parameter `key`, or `None` if no algorithm has it. If several algorithms
    /// declare the key, the first declaration is used.
    pub fn role(&self, key: &str) -> Option<Role> {
        self.params.iter().find(|param| param.key == key).map(|param| param.role)
    }

    /// The names of the algorithms that have the parameter `key`, for an error message. Only those
    /// in `suggested` are listed, and the result is `None` if there are none.
    pub(crate) fn algorithms_for(&self, key: &str) -> Option<Vec<&'static str>> {
        let declarations = self.params.iter().filter(|param| param.key == key);
        let mut algorithms: Vec<&str> =
            declarations.flat_map(|param| param.algorithms).copied().collect();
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
