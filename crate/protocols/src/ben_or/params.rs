//! The parameters of random agreement.

use crate::neighbours::ROUNDS_OF_VOTES;
use crate::protocol::{Config, Participants};
use bivouac_scenario::params::Fallback::{Derived, Value};
use bivouac_scenario::params::Group::{Algorithm, Generals, Network};
use bivouac_scenario::params::groups::{COMPLETE_GRAPH, INPUTS};
use bivouac_scenario::params::{NODES_OR_NONE, Param, choice, param};
use bivouac_scenario::{ParamReader, choice};
use bivouac_sim::Round;

/// The parameters of random agreement.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct BenOrConfig {
    /// Which version of the protocol.
    pub mode: Mode,
    /// How many faulty peers it is set up for.
    pub f: u32,
    /// Who tosses a coin.
    pub coin: Coin,
    /// The most rounds.
    pub rounds: Round,
}

choice! {
    /// Which version of the protocol.
    Mode {
        /// The course notebook's version, with fixed thresholds.
        Seed = "seed",
        /// Ben-Or's protocol B, against traitors: n > 5f.
        B = "b",
        /// Ben-Or's protocol A, against crashes: n > 2f.
        A = "a",
    }
}

choice! {
    /// Who tosses a coin.
    Coin {
        /// Each node has its own.
        Local = "local",
        /// All nodes share one.
        Common = "common",
    }
}

/// What faulty peers may do.
#[rustfmt::skip]
const STRATEGIES: &[&str] = &[
    "honest", "same", "random", "equivocate", "flip", "split", "cell", "crash", "silent",
    "scripted",
];

#[rustfmt::skip]
const PARAMS: &[Param] = &[
    param("mode", Algorithm, choice(Mode::NAMES), Value("b")),
    param("f", Algorithm, NODES_OR_NONE, Derived("t")).unit("faulty"),
    param("coin", Algorithm, choice(Coin::NAMES), Value("local")),
    param("adv", Generals, choice(STRATEGIES), Value("random")),
    param("miss", Network, NODES_OR_NONE, Value("0")).unit("messages"),
];

/// All parameters.
pub(super) fn params() -> Vec<Param> {
    [PARAMS, ROUNDS_OF_VOTES, INPUTS, COMPLETE_GRAPH].concat()
}

/// Reads the parameters.
pub(super) fn configure(reader: &mut ParamReader, participants: &Participants) -> Config {
    let Participants { n, faulty, .. } = *participants;
    reader.at_most("f", (0, n - 1), "n - 1");
    let f = reader.optional_int("f").map(|f| f as u32);
    Config::new(BenOrConfig {
        mode: Mode::named(reader.word("mode")),
        f: f.unwrap_or((faulty.len() as u32).min(n - 1)),
        coin: Coin::named(reader.word("coin")),
        rounds: reader.int("rounds") as Round,
    })
}
