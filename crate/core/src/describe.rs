//! A machine-readable description of all algorithms, parameters and measures. The page's settings
//! editor and the CLI's help are built from it.

use crate::REGISTRY;
use bivouac_algorithms::generals::{REPORTS_GENERALS_MAX, SIGNED_DEPTH_MAX, SIGNED_GENERALS_MAX};
use bivouac_algorithms::lottery::proof_of_work::HEIGHT_MAX;
use bivouac_protocol::report::Measure;
use bivouac_protocol::{Algorithm, Registry};
use bivouac_scenario::params::Param;
use bivouac_sim::sorting::collect_map;
use serde::Serialize;
use std::collections::BTreeMap;

/// All algorithms, parameters and measures that a scenario or report can contain.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Description {
    /// The major version of Bivouac.
    pub engine: u32,
    /// The algorithms.
    pub algorithms: Vec<&'static Algorithm>,
    /// The English title of each algorithm of the library, by its name.
    pub library: BTreeMap<&'static str, &'static str>,
    /// All parameters, in the order in which their keys appear when a scenario is written out.
    pub params: &'static [Param],
    /// The algorithm-specific measures that a report may contain.
    pub measures: &'static [Measure],
    /// The limits that the page's controls and views must respect.
    pub limits: DeclaredLimits,
}

/// Limits of the built-in algorithms. The page's build copies them to `pkg/limits.json`.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct DeclaredLimits {
    /// The most generals that SM(m) can have.
    pub signed_generals: u64,
    /// The greatest m of SM(m).
    pub signed_depth: u64,
    /// The most generals whose trace has the table `reports`.
    pub reported_generals: u32,
    /// The greatest height at which a block of a lottery gets a hash.
    pub hashed_height: u32,
}

impl Description {
    /// Describes the scenarios of the protocols in `registry`.
    pub fn of(registry: &'static Registry) -> Self {
        let protocols = || registry.protocols.iter();
        Self {
            engine: crate::MAJOR_VERSION,
            algorithms: protocols().map(|protocol| protocol.algorithm()).collect(),
            library: collect_map(
                protocols().filter_map(|it| Some((it.name(), it.algorithm().title?))),
            ),
            params: registry.params.all(),
            measures: &registry.measures,
            limits: DeclaredLimits {
                signed_generals: SIGNED_GENERALS_MAX,
                reported_generals: REPORTS_GENERALS_MAX,
                signed_depth: SIGNED_DEPTH_MAX,
                hashed_height: HEIGHT_MAX,
            },
        }
    }
}

/// Describes everything that a scenario can contain.
pub fn describe() -> Description {
    Description::of(&REGISTRY)
}
