//! Computes the state of a node that the page displays: whatever the program's function `show`
//! returns, or else the fields of `me` that have well-known names.

use crate::config::ProgramConfig;
use crate::node::host::METHODS;
use crate::parser::program_error;
use crate::python_properties::module::PROGRAM_KEY;
use bivouac_interpreter::{Arguments, Data, Host, Machine, Problem};
use bivouac_sim::fields::Fields;
use std::collections::BTreeMap;

/// The fields of `me` that are shown if a program has no `show`.
const DEFAULT_NAMES: [&str; 7] = ["value", "role", "term", "view", "ballot", "log", "committed"];

/// The interpreter's host while `show` runs. It rejects every method of `me`, so that `show` cannot
/// affect the run.
struct Spectator;

impl Host for Spectator {
    fn method_names(&self) -> &'static [&'static str] {
        METHODS
    }

    fn call(&mut self, method: &str, _arguments: Arguments) -> Result<Data, Problem> {
        Err(Problem::ShowActs { name: method.into() })
    }
}

/// Computes the displayed state of a node. An error in `show` must not end the run, so the error
/// itself is displayed as the state.
pub(crate) fn shown_state(machine: &Machine, config: &ProgramConfig) -> Fields {
    let (shown, steps) = machine.show(&DEFAULT_NAMES, &mut Spectator);
    let state = Fields { cost: steps as usize, ..Fields::default() };
    match shown {
        Ok(fields) => fields.into_iter().fold(state, |state, (name, value)| match value {
            Ok(data) => state.with(name, data),
            Err(text) => state.with(name, BTreeMap::from([("repr", text)])),
        }),
        Err(error) => {
            let error = program_error(PROGRAM_KEY, &config.text, error);
            state.with("show", BTreeMap::from([("error", error)]))
        }
    }
}
