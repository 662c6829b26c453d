//! The strategies that liars can follow. `bivouac_sim::byzantine_strategies` defines what each one
//! sends. The engine and the fast evaluation both ask its `Adversary`.

use bivouac_sim::byzantine_strategies::Strategy;

/// The strategies of liars, by their names in links.
pub(super) const STRATEGIES: [(&str, Strategy); 10] = [
    ("honest", Strategy::Honest),
    ("same", Strategy::Same),
    ("random", Strategy::Random),
    ("equivocate", Strategy::Equivocate),
    ("flip", Strategy::Flip),
    ("alternate", Strategy::Alternate),
    ("split", Strategy::SPLIT),
    ("crash", Strategy::Crash),
    ("silent", Strategy::Silent),
    ("stubborn", Strategy::Stubborn),
];
