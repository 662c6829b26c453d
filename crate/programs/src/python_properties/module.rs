//! Finds the functions in a Python source that Bivouac calls to judge a run: properties, measures,
//! and `operation` and `apply` for custom clients.

use crate::commands::history::History;
use crate::parser::program_error;
use bivouac_interpreter::{
    Argument, Budget, HISTORY_PARAMETER, Host, Problem, Program, PropertyMachine,
};
use bivouac_scenario::PROPERTIES_KEY;
use bivouac_scenario::{Allowed, InputError};
use bivouac_sim::rng::Purpose;
use std::sync::Arc;

/// The key of the program's text.
pub(crate) const PROGRAM_KEY: &str = "py";
/// The prefixes that make a function a property: `invariant` for safety, and `eventually` for
/// liveness.
const PROPERTY_PREFIXES: [&str; 2] = ["invariant", "eventually"];
/// The prefix that makes a function a measure.
const MEASURE_PREFIX: &str = "measure_";
/// The names of two Python functions for custom clients: `operation` generates their operations,
/// and `apply` specifies the correct results.
pub(crate) const OPERATION_FUNCTION: &str = "operation";
pub(crate) const APPLY_FUNCTION: &str = "apply";

/// Whether the property with this name must hold only eventually.
pub(crate) fn is_eventual(name: &str) -> bool {
    name.starts_with(PROPERTY_PREFIXES[1])
}

/// A parsed Python source that defines properties or measures: the program itself, or a separate
/// text from the scenario.
#[derive(Debug)]
pub(crate) struct PropertyModule {
    /// The scenario key that holds the source: [`PROPERTIES_KEY`] or the program's key.
    pub(crate) key: &'static str,
    pub(crate) text: String,
    pub(crate) program: Arc<Program>,
    pub(crate) names: Vec<String>,
    /// The names of the functions `measure_…`.
    pub(crate) measures: Vec<String>,
    /// `has_operation` is true if the source defines [`OPERATION_FUNCTION`] and the scenario has
    /// clients that use it. `has_apply` says the same for [`APPLY_FUNCTION`].
    pub(crate) has_operation: bool,
    pub(crate) has_apply: bool,
}

/// The other fields are derived from the text, so they need not be compared.
impl PartialEq for PropertyModule {
    fn eq(&self, other: &Self) -> bool {
        self.key == other.key && self.text == other.text
    }
}

/// The interpreter's host while the properties' module is loaded. It supplies random numbers,
/// because a program's top-level code may draw some.
#[derive(Default)]
pub(crate) struct LoadingHost {
    draws: u64,
}

impl Host for LoadingHost {
    fn random(&mut self) -> Result<u64, Problem> {
        self.draws += 1;
        Ok(bivouac_sim::rng::draw(0, Purpose::PROGRAM, &[self.draws]))
    }
}

impl PropertyModule {
    /// Whether Bivouac calls a function named `name` as a property, a measure or a client's
    /// specification. `has_clients` says whether the scenario has `problem=custom` with clients.
    pub(crate) fn is_called_by_bivouac(name: &str, has_clients: bool) -> bool {
        PROPERTY_PREFIXES.iter().chain(&[MEASURE_PREFIX]).any(|word| name.starts_with(word))
            || (has_clients && [OPERATION_FUNCTION, APPLY_FUNCTION].contains(&name))
    }

    /// Finds the properties and measures that `program` defines itself, and returns `None` if there
    /// are none. `has_clients` is true if the scenario has `problem=custom` with clients.
    pub(crate) fn from_program(
        text: &str,
        program: &Arc<Program>,
        has_clients: bool,
    ) -> Result<Option<Self>, InputError> {
        Self::new(PROGRAM_KEY, text, program.clone(), has_clients)
    }

    /// Parses properties that the scenario supplies separately from the program, such as those of
    /// an assignment.
    pub(crate) fn from_scenario(text: &str, has_clients: bool) -> Result<Option<Self>, InputError> {
        let refused = |error| program_error(PROPERTIES_KEY, text, error);
        let program = Arc::new(Program::parse(text).map_err(refused)?);
        let module = Self::new(PROPERTIES_KEY, text, program.clone(), has_clients)?;
        // Reject functions that nothing calls: a misnamed property would silently let every program
        // pass.
        if let Some(name) =
            program.unused_functions().find(|name| !Self::is_called_by_bivouac(name, has_clients))
        {
            return Err(InputError::bad_value(PROPERTIES_KEY, name, Allowed::Properties));
        }
        PropertyMachine::new(program, Budget::default(), &mut LoadingHost::default())
            .map_err(refused)?;
        Ok(module)
    }

    fn new(
        key: &'static str,
        text: &str,
        program: Arc<Program>,
        has_clients: bool,
    ) -> Result<Option<Self>, InputError> {
        let refused = |error| program_error(key, text, error);
        let names = program.property_names(&PROPERTY_PREFIXES).map_err(refused)?;
        // A `measure_…` function that the program calls itself is a helper, not a measure.
        let measures = program.unused_functions().filter(|name| name.starts_with(MEASURE_PREFIX));
        let measures: Vec<String> = measures.map(String::from).collect();
        let has_operation = has_clients && program.defines(OPERATION_FUNCTION);
        let has_apply = has_clients && program.defines(APPLY_FUNCTION);
        if names.is_empty() && measures.is_empty() && !has_operation {
            return Ok(None);
        }
        let text = text.into();
        Ok(Some(Self { key, text, program, names, measures, has_operation, has_apply }))
    }

    /// The arguments of the property or measure `name`: the nodes with these `ids`, and `history`
    /// for a parameter of that name.
    pub(crate) fn arguments<'a>(
        &self,
        name: &str,
        ids: &'a [usize],
        history: &History,
    ) -> Vec<Argument<'a>> {
        match self.program.required_parameters(name)[..] {
            [HISTORY_PARAMETER] => vec![Argument::Data(history.to_python_list())],
            [_, HISTORY_PARAMETER] => {
                vec![Argument::Nodes(ids), Argument::Data(history.to_python_list())]
            }
            _ => vec![Argument::Nodes(ids)],
        }
    }

    /// Whether the scenario supplies these properties in the key `properties`, as opposed to the
    /// program defining them.
    pub(crate) fn is_given(&self) -> bool {
        self.key == PROPERTIES_KEY
    }
}
