//! Parses, validates and writes the text of a scenario. A scenario is a list of `key=value` pairs,
//! such as `v=2&alg=om&n=7&t=2`, that fully determines a run. Links to the page contain this text.
//!
//! Each key is described by a [`params::Param`] with a type, a unit, a default and a role.
//! Validation has two stages: [`Settings::parse`] checks each value on its own against this
//! parameter table, and a [`ParamReader`] then checks the values against each other. The caller
//! supplies the algorithms and their parameters, so this crate depends on none of them.
//!
//! This example parses a text with one invalid value. It then prints the remaining settings in
//! canonical form, which has a fixed order of keys and omits defaults:
//!
//! ```
//! use bivouac_scenario::params::{ParamTable, groups};
//! use bivouac_scenario::{Settings, Source};
//! use std::sync::LazyLock;
//!
//! static TABLE: LazyLock<ParamTable> =
//!     LazyLock::new(|| ParamTable::new(vec![groups::N], &["echo"], vec!["echo"], None));
//!
//! let mut errors = Vec::new();
//! let text = "seed=7&n=4&alg=echo&loss=lots";
//! let settings = Settings::parse(&TABLE, text, Source::File, &mut errors, &mut Vec::new());
//! assert_eq!(settings.unwrap().canonical_text(), "v=2&alg=echo&n=4&seed=7");
//! assert_eq!(errors[0].key, "loss");
//! ```

mod allowed;
mod choices;
mod error;
mod extension;
pub mod labels;
mod link;
pub mod model;
mod network;
mod packed;
mod pairs;
mod param_reader;
mod param_types;
pub mod params;
pub mod python;
pub mod schedule;
mod settings;
mod text;
pub mod unicode;
pub mod units;
mod values;

pub use allowed::{Allowed, nearest_name};
pub use error::{InputError, Notice, Reason, WHOLE_SCENARIO_KEY};
pub use extension::Extension;
pub use link::{Link, PAGE_KEYS};
pub use network::{GraphKind, P2PSIMPY};
pub use pairs::{CONSTANTS_KEY, PROPERTIES_KEY, Pairs, with_settings_line_first};
pub use param_reader::{ParamReader, random_ids};
pub use param_types::{ParamType, ParamValue};
pub use schedule::{Lie, ParsedEntry, format_entry};
pub use settings::Settings;
pub use text::{Source, TEXT_MAX, checksum, escape, repair_link, unescape, without_double_escapes};
pub use values::{ATTACK, Alphabet, DISTINCT_VALUES_MAX, RETREAT, TWO_ORDERS, ValueName};
