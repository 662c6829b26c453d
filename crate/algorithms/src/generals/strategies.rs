//! The strategies that traitors can follow. `bivouac_sim::byzantine_strategies` defines what each one
//! sends. [`super::fast_evaluation`] computes the same lies for many receivers at once.

use bivouac_scenario::{ATTACK, RETREAT};
use bivouac_sim::byzantine_strategies::Strategy;

/// The strategies of traitors, by their names in links.
pub(super) const STRATEGIES: [(&str, Strategy); 9] = [
    ("honest", Strategy::Honest),
    ("retreat", Strategy::Constant(RETREAT)),
    ("attack", Strategy::Constant(ATTACK)),
    ("flip", Strategy::Flip),
    ("alternate", Strategy::Alternate),
    ("split", Strategy::Split(ATTACK, RETREAT)),
    ("equivocate", Strategy::Equivocate),
    ("silent", Strategy::Silent),
    ("random", Strategy::Random),
];
