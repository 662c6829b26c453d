//! The parameters of Ben-Or's algorithm.

use bivouac_protocol::{Config, Members};
use bivouac_scenario::params::Fallback::{Derived, Value};
use bivouac_scenario::params::Role::{Algorithm, Fault};
use bivouac_scenario::params::groups::{COMPLETE_GRAPH, INPUTS, SIZE_AND_LIMITS, strategy_param};
use bivouac_scenario::params::{NODES_OR_NONE, Param, choice, choice_names, param};
use bivouac_scenario::{ParamReader, choice};
use bivouac_sim::Round;
use bivouac_sim::byzantine_strategies::Strategy;

/// The validated settings of a scenario with `alg=ben-or`.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct BenOrConfig {
    /// The version of the protocol, which sets the thresholds.
    pub variant: Variant,
    /// The number of faulty nodes that the thresholds are chosen to tolerate.
    pub f: u32,
    /// Whether each node tosses its own coin, or all share one.
    pub coin: Coin,
    /// The maximum number of rounds.
    pub rounds: Round,
}

choice! {
    /// The values of the key `variant`: which version of Ben-Or's algorithm the nodes run.
    Variant {
        /// The version from a course notebook (see `docs/origins.md`), whose thresholds in phase 2
        /// are fixed numbers that do not depend on n or f.
        CourseNotebook = "course",
        /// Ben-Or's protocol B, against Byzantine nodes: n > 5f.
        Byzantine = "byzantine",
        /// Ben-Or's protocol A, against crashes: n > 2f.
        Crash = "crash",
    }
}

choice! {
    /// The values of the key `coin`: where a node's random bit comes from.
    Coin {
        /// Each node tosses its own coin.
        Local = "local",
        /// All nodes see the same coin toss in each round.
        Common = "common",
    }
}

/// The strategies of Byzantine nodes, by their names in links.
pub(super) const STRATEGIES: [(&str, Strategy); 9] = [
    ("honest", Strategy::Honest),
    ("same", Strategy::Same),
    ("random", Strategy::Random),
    ("equivocate", Strategy::Equivocate),
    ("flip", Strategy::Flip),
    ("split", Strategy::SPLIT),
    ("course", Strategy::CourseNotebook),
    ("crash", Strategy::Crash),
    ("silent", Strategy::Silent),
];

#[rustfmt::skip]
const PARAMS: &[Param] = &[
    param("variant", Algorithm, choice(Variant::NAMES), Value("byzantine")).prominent(),
    param("f", Algorithm, NODES_OR_NONE, Derived("t")).unit("faulty").prominent(),
    param("coin", Algorithm, choice(Coin::NAMES), Value("local")).prominent(),
    strategy_param(&choice_names(&STRATEGIES), "random"),
    param("miss", Fault, NODES_OR_NONE, Value("0")).unit("messages"),
];

/// All parameters of Ben-Or's algorithm, including the shared groups.
pub(super) fn params() -> Vec<Param> {
    [PARAMS, SIZE_AND_LIMITS, INPUTS, COMPLETE_GRAPH].concat()
}

/// Validates the settings and builds a [`BenOrConfig`].
pub(super) fn configure(reader: &mut ParamReader, members: &Members) -> Config {
    let Members { n, faulty, .. } = *members;
    reader.at_most("f", 0, n - 1, "n - 1");
    let f = reader.settings.int("f").map(|f| f as u32);
    Config::new(BenOrConfig {
        variant: Variant::from_name(reader.choice("variant")),
        f: f.unwrap_or((faulty.len() as u32).min(n - 1)),
        coin: Coin::from_name(reader.choice("coin")),
        rounds: reader.int("rounds") as Round,
    })
}
