//! What a protocol declares about itself as data, for the editor and for the views.

use super::report::Measure;
use bivouac_scenario::Alphabet;
use bivouac_sim::Round;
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
    /// What kind of runs it has. A scenario's own capabilities may differ: see `Valid`.
    pub capabilities: Capabilities,
    /// The key that says how many faulty nodes the protocol is set up for, if there is one.
    pub tolerance: Option<&'static str>,
    /// How long its runs take.
    pub speed: Speed,
    /// Its steps. An event belongs to the first one that fits it.
    pub steps: &'static [AlgorithmStep],
    /// Its English title, if it is an algorithm of the library.
    #[serde(skip)]
    pub title: Option<&'static str>,
    /// The kinds of event that its nodes report, with their names.
    #[serde(skip)]
    pub(crate) event_kinds: &'static [(EventKind, &'static str)],
    /// What its reports may measure beside rounds and messages.
    #[serde(skip)]
    pub(crate) measures: &'static [Measure],
}

/// What kind of run a scenario makes.
#[allow(
    clippy::struct_excessive_bools,
    reason = "each trait is there or not, whatever the others are"
)]
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Capabilities {
    /// The nodes are generals, and node 0 is their commander.
    pub commander: bool,
    /// Nodes hold values and vote about them in rounds.
    pub votes: bool,
    /// Clients make payments, and nodes pass them on.
    pub payments: bool,
    /// Nodes put payments into blocks.
    pub blocks: bool,
    /// The nodes run a program that a reader writes.
    pub editable: bool,
    /// All vote at the same time, and nobody sends a message of the next round before that.
    pub synchronous: bool,
    /// Generals pass the order on as in OM(m). Each message has the path that the order took.
    pub relays: bool,
    /// An observer ends the run; no node decides by itself.
    pub observer: bool,
    /// A message may say `u`: its sender proposes no value.
    pub proposals: bool,
    /// The nodes' program sets timers.
    pub timers: bool,
    /// The nodes' program takes requests of clients.
    pub requests: bool,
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
    /// The kinds of row that belong to it; empty for all.
    #[cfg_attr(feature = "types", ts(as = "Vec<&'static str>"))]
    #[serde(serialize_with = "event_names")]
    pub kinds: &'static [EventKind],
    /// The kinds of message that belong to it; empty for all, and for rows without a message.
    pub messages: &'static [&'static str],
    /// The first and the last round whose rows belong to it.
    pub rounds: (Round, Round),
    /// The phase whose messages belong to it; 0 for all.
    pub phase: u8,
    /// A key and the value that it must have for the step to exist.
    pub only_with: Option<(&'static str, &'static str)>,
    /// Of two steps at about the same time, the one with the greater weight is shown.
    pub weight: u8,
}

/// A step to which any event belongs, as a start for others.
pub(crate) const STEP: AlgorithmStep = AlgorithmStep {
    name: "",
    kinds: &[],
    messages: &[],
    rounds: ANY_ROUND,
    phase: 0,
    only_with: None,
    weight: 0,
};

const ANY_ROUND: (Round, Round) = (0, Round::MAX);

/// The kinds of row that are about a message on its way.
pub(crate) const OF_A_MESSAGE: &[EventKind] = &[
    EventKind::SEND,
    EventKind::DEPART,
    EventKind::ARRIVE,
    EventKind::HANDLE,
    EventKind::LOSE,
    EventKind::WITHHOLD,
    EventKind::CUT,
    EventKind::SILENCE,
];

impl Capabilities {
    /// None of the capabilities, as a start for others.
    pub(crate) const NONE: Self = Self {
        commander: false,
        votes: false,
        payments: false,
        blocks: false,
        editable: false,
        synchronous: false,
        relays: false,
        observer: false,
        proposals: false,
        timers: false,
        requests: false,
    };
}

fn event_names<S: serde::Serializer>(kinds: &[EventKind], out: S) -> Result<S::Ok, S::Error> {
    out.collect_seq(kinds.iter().map(|kind| crate::EVENT_NAMES[usize::from(kind.0)]))
}
