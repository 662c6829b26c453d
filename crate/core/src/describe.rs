//! Everything that a scenario can contain, as data: for the editor, and for people who write
//! scenarios.

use bivouac_protocols::protocol::Algorithm;
use bivouac_protocols::protocol::report::Measure;
use bivouac_protocols::{EVENT_NAMES, MEASURES, PARAMS, PROTOCOLS};
use bivouac_scenario::Alphabet;
use bivouac_scenario::params::Param;
use bivouac_sim::trace::OUTCOME_NAMES;
use serde::Serialize;
use std::collections::BTreeMap;

/// Everything that a scenario can contain.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Description {
    /// The version of the text's grammar.
    pub grammar: u32,
    /// The major version of Bivouac.
    pub engine: u32,
    /// The algorithms.
    pub algorithms: Vec<&'static Algorithm>,
    /// The English title of each algorithm of the library, by its name.
    pub library: BTreeMap<&'static str, &'static str>,
    /// The parameters, in the order of the canonical text.
    pub params: &'static [Param],
    /// The names of the generals' orders, by number.
    pub orders: &'static [&'static str],
    /// The names of the values of all other algorithms, by number.
    pub values: &'static [&'static str],
    /// The names of the kinds of row, by number.
    pub kinds: &'static [&'static str],
    /// The names of the outcomes of a message, by number.
    pub outcomes: &'static [&'static str],
    /// Further measures that a report may have.
    pub measures: &'static [Measure],
}

/// Describes everything that a scenario can contain.
pub fn describe() -> Description {
    Description {
        grammar: 2,
        engine: crate::MAJOR_VERSION,
        algorithms: PROTOCOLS.iter().map(|protocol| protocol.algorithm()).collect(),
        library: PROTOCOLS
            .iter()
            .filter_map(|it| Some((it.name(), it.algorithm().title?)))
            .collect(),
        params: PARAMS.all(),
        orders: Alphabet::Orders.names(),
        values: Alphabet::Letters.names(),
        kinds: &EVENT_NAMES,
        outcomes: &OUTCOME_NAMES,
        measures: &MEASURES,
    }
}
