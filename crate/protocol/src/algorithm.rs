//! The static description of an algorithm, which the settings editor and the page's views read.

use crate::report::Measure;
use bivouac_scenario::Alphabet;
use bivouac_sim::byzantine_strategies::Strategy;
use bivouac_sim::trace::EventKind;
use serde::Serialize;

/// The static description of an algorithm: everything that does not depend on the scenario.
#[derive(Clone, Copy, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Algorithm {
    /// The algorithm's name, which is the value of `alg` in a scenario.
    pub name: &'static str,
    /// How the algorithm's values are written: as orders or as letters.
    #[serde(skip)]
    pub alphabet: Alphabet<'static>,
    /// The group of algorithms to which this one belongs, which selects the page's UI for its runs.
    pub family: Family,
    /// Whether the nodes run a Python program.
    pub has_program: bool,
    /// Whether a message may carry the value `u`, which means that its sender proposes no value.
    #[serde(skip)]
    pub proposals: bool,
    /// The key that sets how many faulty nodes the algorithm is configured to tolerate, such as
    /// `f`.
    pub tolerance: Option<&'static str>,
    /// The values of the key `strategy`, each with what the engine does to the messages of
    /// Byzantine nodes. With a value that is not listed, the nodes themselves carry out the
    /// strategy.
    #[serde(skip)]
    pub strategies: &'static [(&'static str, Strategy)],
    /// A rough class of how much computing time one run takes.
    pub speed: Speed,
    /// The English title, for an algorithm from the library of Python programs.
    #[serde(skip)]
    pub title: Option<&'static str>,
    /// The protocol-specific event kinds that the nodes report, with their names.
    #[serde(skip)]
    pub event_kinds: &'static [(EventKind, &'static str)],
    /// The numbers that this algorithm's reports may contain in addition to rounds and messages.
    /// They are given as several slices, so that algorithms can share some.
    #[serde(skip)]
    pub measures: &'static [&'static [Measure]],
}

/// A group of algorithms whose runs the page shows with the same UI module.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub enum Family {
    /// The nodes are generals. If they have a commander, that is node 0.
    Generals,
    /// Nodes hold values and vote about them in rounds.
    Votes,
    /// Clients make payments, and nodes pass them on.
    Payments,
    /// The nodes run a program, and show its variables.
    Programs,
}

/// How much computing time one run of an algorithm takes, as a rough class.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub enum Speed {
    /// Less than a millisecond: a sweep runs thousands.
    Fast,
    /// A few milliseconds per run.
    Medium,
    /// Up to several seconds per run.
    Slow,
}
