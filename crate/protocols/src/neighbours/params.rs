//! The parameters of votes.

use crate::protocol::{Config, Participants};
use bivouac_scenario::params::Fallback::{Derived, Nothing, Required, Value};
use bivouac_scenario::params::Group::{Algorithm, Generals, Network};
use bivouac_scenario::params::{NODES, Param, ROUNDS, SEED, choice, param};
use bivouac_scenario::{ParamReader, ParamType, choice};
use bivouac_sim::Round;

/// The parameters of a majority vote, among all or among neighbours.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct VotingConfig {
    /// How many votes a value needs to be adopted.
    pub rule: VoteRule,
    /// Which value wins a tie.
    pub tie: NeighbourTie,
    /// When nodes vote.
    pub update: Update,
    /// Whether a node's own value counts as a vote.
    pub own_vote: bool,
    /// Who ends the run.
    pub stop: Stop,
    /// For how many rounds a value must be stable before a node decides by itself.
    pub stable: Round,
    /// How many rounds to go on after all loyal nodes hold one value.
    pub after: Round,
    /// The most rounds.
    pub rounds: Round,
    /// The seed of the order in which nodes vote one after another.
    pub order_seed: u64,
}

choice! {
    /// How many votes a value needs.
    VoteRule {
        /// More than half of the votes.
        Strict = "strict",
        /// More than any other value.
        Plurality = "plurality",
        /// At least two thirds of the votes.
        TwoThirds = "two_thirds",
    }
}

choice! {
    /// Which value wins if several have the most votes.
    NeighbourTie {
        /// The value of the neighbour with the lowest id.
        First = "first",
        /// The value the node holds.
        Own = "own",
        /// A random one of them.
        Random = "random",
        /// The first one in the alphabet.
        Lowest = "lowest",
    }
}

choice! {
    /// When nodes vote.
    Update {
        /// One after another: later nodes see the new values of the earlier ones.
        InPlace = "in_place",
        /// All at the same time.
        Sync = "sync",
    }
}

choice! {
    /// Who ends the run.
    Stop {
        /// An observer that sees what all loyal nodes hold.
        Oracle = "oracle",
        /// Each node decides by itself when its value has been stable for some rounds.
        Local = "local",
    }
}

/// The parameters that all votes in rounds have.
#[rustfmt::skip]
pub(crate) const ROUNDS_OF_VOTES: &[Param] = &[
    param("n", Generals, NODES, Required).unit("peers"),
    param("rounds", Algorithm, ROUNDS, Value("1000")).unit("rounds"),
    param("say", Generals, ParamType::Steps, Nothing),
];

/// What faulty voters may do.
#[rustfmt::skip]
const STRATEGIES: &[&str] = &[
    "honest", "same", "random", "equivocate", "flip", "alternate", "split", "crash", "silent",
    "scripted",
];

/// The parameters of majority votes, among all or among neighbours.
#[rustfmt::skip]
pub(crate) const MAJORITY_VOTES: &[Param] = &[
    param("values", Algorithm, ParamType::Int { min: 2, max: 8 }, Value("2")).unit("values"),
    param("stop", Algorithm, choice(Stop::NAMES), Value("oracle")),
    param("stable", Algorithm, ROUNDS, Value("3")).unit("rounds").needs(&[("stop", &["local"])]),
    param("after", Algorithm, ParamType::Int { min: 0, max: 1_000 }, Value("0")).unit("rounds"),
    param("adv", Generals, choice(STRATEGIES), Value("random")),
];

/// The parameters of votes among neighbours alone.
#[rustfmt::skip]
pub(super) const PARAMS: &[Param] = &[
    param("clients", Generals, ParamType::Int { min: 0, max: 100 }, Value("0")).unit("clients"),
    param("rule", Algorithm, choice(VoteRule::NAMES), Value("plurality")),
    param("tie", Algorithm, choice(NeighbourTie::NAMES), Value("first"))
        .needs(&[("rule", &["plurality"])]),
    param("update", Algorithm, choice(Update::NAMES), Value("in_place")),
    param("order_seed", Network, SEED, Derived("seed")).needs(&[("update", &["in_place"])]),
];

/// Reads the parameters. `among_all` says that everybody votes with everybody.
pub(crate) fn configure(
    reader: &ParamReader,
    participants: &Participants,
    among_all: bool,
) -> Config {
    Config::new(VotingConfig {
        rule: VoteRule::named(reader.word("rule")),
        tie: NeighbourTie::named(reader.word("tie")),
        update: if among_all { Update::Sync } else { Update::named(reader.word("update")) },
        own_vote: among_all,
        stop: Stop::named(reader.word("stop")),
        stable: reader.int("stable") as Round,
        after: reader.int("after") as Round,
        rounds: reader.int("rounds") as Round,
        order_seed: reader.optional_int("order_seed").unwrap_or(participants.seed),
    })
}

/// The parameters of a vote about contested payments.
pub(crate) fn configure_for_payments(
    reader: &ParamReader,
    participants: &Participants,
    among_all: bool,
) -> Config {
    Config::new(VotingConfig {
        rule: VoteRule::Plurality,
        tie: if among_all { NeighbourTie::Lowest } else { NeighbourTie::First },
        update: if among_all { Update::Sync } else { Update::InPlace },
        own_vote: among_all,
        stop: Stop::Oracle,
        stable: 3,
        after: 0,
        rounds: reader.int("then_rounds") as Round,
        order_seed: participants.seed,
    })
}
