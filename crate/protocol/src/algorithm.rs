//! What a protocol declares about itself as data, for the editor and for the views.

use crate::report::Measure;
use bivouac_scenario::Alphabet;
use bivouac_sim::Round;
use bivouac_sim::byzantine_strategies::Strategy;
use bivouac_sim::trace::EventKind;
use serde::Serialize;

/// An algorithm by which the nodes try to agree.
#[derive(Clone, Copy, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Algorithm {
    /// Its name in the text.
    pub name: &'static str,
    /// The names of its values.
    #[serde(skip)]
    pub alphabet: Alphabet,
    /// The family, which decides how the page shows its runs.
    pub family: Family,
    /// Whether its nodes run a program in Python.
    pub has_program: bool,
    /// Whether a message may say `u`: its sender proposes no value.
    #[serde(skip)]
    pub proposals: bool,
    /// The key that says how many faulty nodes the protocol is set up for, if there is one.
    pub tolerance: Option<&'static str>,
    /// The values of the key `strategy`, each with what the engine does to the messages of
    /// Byzantine nodes. With a value that is not listed, the nodes themselves carry out the strategy.
    #[serde(skip)]
    pub strategies: &'static [(&'static str, Strategy)],
    /// How long its runs take.
    pub speed: Speed,
    /// Its steps. An event belongs to the first one that fits it.
    pub steps: &'static [AlgorithmStep],
    /// Its English title, if it is an algorithm of the library.
    #[serde(skip)]
    pub title: Option<&'static str>,
    /// The kinds of event that its nodes report, with their names.
    #[serde(skip)]
    pub event_kinds: &'static [(EventKind, &'static str)],
    /// What its reports may measure beside rounds and messages, in groups.
    #[serde(skip)]
    pub measures: &'static [&'static [Measure]],
}

/// Algorithms whose runs are shown in the same way. The page has a folder for each family.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub enum Family {
    /// The nodes are generals, and node 0 is their commander.
    Generals,
    /// Nodes hold values and vote about them in rounds.
    Votes,
    /// Clients make payments, and nodes pass them on.
    Payments,
    /// The nodes run a program, and show its variables.
    Programs,
}

/// How long a run takes, compared with other algorithms.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub enum Speed {
    /// Less than a millisecond: a sweep runs thousands.
    Fast,
    /// Some milliseconds.
    Medium,
    /// Up to seconds.
    Slow,
}

/// A step of an algorithm, and the events that belong to it.
#[derive(Clone, Copy, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct AlgorithmStep {
    /// Its name. Each language has a sentence for it.
    pub name: &'static str,
    /// The names of the kinds of event that belong to it; empty for all.
    pub kinds: &'static [&'static str],
    /// The kinds of message that belong to it; empty for all, and for events without a message.
    pub messages: &'static [&'static str],
    /// The first and the last round whose events belong to it.
    pub rounds: (Round, Round),
    /// The phase whose messages belong to it; 0 for all.
    pub phase: u8,
    /// A key and the value that it must have for the step to exist.
    pub only_with: Option<(&'static str, &'static str)>,
    /// Of two steps at about the same time, the one with the greater weight is shown.
    pub weight: u8,
}

/// A step that matches every event. Others begin from it: `AlgorithmStep { name, ..STEP }`.
pub const STEP: AlgorithmStep = AlgorithmStep {
    name: "",
    kinds: &[],
    messages: &[],
    rounds: ANY_ROUND,
    phase: 0,
    only_with: None,
    weight: 0,
};

const ANY_ROUND: (Round, Round) = (0, Round::MAX);

/// The kinds of event that are about a message on its way.
pub const OF_A_MESSAGE: &[&str] =
    &["send", "depart", "arrive", "handle", "lose", "withhold", "cut", "silence"];
