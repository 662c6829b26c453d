//! Finds the properties, the measures and the specification in a text of Python.

use crate::commands::history::History;
use crate::parser::program_error;
use bivouac_interpreter::{Argument, Budget, HISTORY, Host, Problem, Program, PropertyMachine};
use bivouac_scenario::PROPERTIES_KEY;
use bivouac_scenario::{Allowed, InputError};
use bivouac_sim::rng::Purpose;
use std::sync::Arc;

/// The key of the program's text.
pub(crate) const PROGRAM_KEY: &str = "py";
/// How the names of properties begin.
const WORDS: [&str; 2] = ["invariant", "eventually"];
/// How the names of measures begin.
const MEASURE: &str = "measure_";
/// The functions that draw the operations of clients, and that specify their results.
pub(crate) const OPERATION: &str = "operation";
pub(crate) const APPLY: &str = "apply";

/// The RNG stream of a program's module `random`.
pub(crate) const PROGRAM_DRAWS: Purpose = Purpose(26);

/// Whether the property with this name must hold only eventually.
pub(crate) fn is_eventual(name: &str) -> bool {
    name.starts_with(WORDS[1])
}

/// A text in Python that has properties.
#[derive(Debug)]
pub(crate) struct PropertyModule {
    /// [`PROPERTIES_KEY`], or that of the program.
    pub(crate) key: &'static str,
    pub(crate) text: String,
    pub(crate) program: Arc<Program>,
    pub(crate) names: Vec<String>,
    /// The names of its functions `measure_…`.
    pub(crate) measures: Vec<String>,
    /// Whether it has [`OPERATION`] and [`APPLY`], and the scenario has clients that use them.
    pub(crate) has_operation: bool,
    pub(crate) has_apply: bool,
}

/// The rest follows from the text.
impl PartialEq for PropertyModule {
    fn eq(&self, other: &Self) -> bool {
        self.key == other.key && self.text == other.text
    }
}

/// The host while properties are loaded. A program may draw numbers then, so there are some.
#[derive(Default)]
pub(crate) struct LoadingHost {
    draws: u64,
}

impl Host for LoadingHost {
    fn random(&mut self) -> Result<u64, Problem> {
        self.draws += 1;
        Ok(bivouac_sim::rng::draw(0, PROGRAM_DRAWS, &[self.draws]))
    }
}

impl PropertyModule {
    /// Whether a module calls the function `name`. `has_clients` says whether the scenario has
    /// `problem=custom` with clients.
    pub(crate) fn calls(name: &str, has_clients: bool) -> bool {
        WORDS.iter().chain(&[MEASURE]).any(|word| name.starts_with(word))
            || (has_clients && [OPERATION, APPLY].contains(&name))
    }

    /// The program's own properties; `None` if it has none. See [`Self::calls`] for `has_clients`.
    pub(crate) fn own(
        text: &str,
        program: &Arc<Program>,
        has_clients: bool,
    ) -> Result<Option<Self>, InputError> {
        Self::new(PROGRAM_KEY, text, program.clone(), has_clients)
    }

    /// The properties of a text that has nothing else, such as those of an assignment.
    pub(crate) fn given(text: &str, has_clients: bool) -> Result<Option<Self>, InputError> {
        let refused = |error| program_error(PROPERTIES_KEY, text, error);
        let program = Arc::new(Program::parse(text).map_err(refused)?);
        let module = Self::new(PROPERTIES_KEY, text, program.clone(), has_clients)?;
        // A property with any other name would let every program pass.
        if let Some(name) = program.unused_functions().find(|name| !Self::calls(name, has_clients))
        {
            return Err(InputError::value(PROPERTIES_KEY, name, Allowed::Properties));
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
        let names = program.properties(&WORDS).map_err(refused)?;
        // A function of such a name that the program calls itself is a helper.
        let measures = program.unused_functions().filter(|name| name.starts_with(MEASURE));
        let measures: Vec<String> = measures.map(String::from).collect();
        let has_operation = has_clients && program.defines(OPERATION);
        let has_apply = has_clients && program.defines(APPLY);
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
            [HISTORY] => vec![Argument::Data(history.data())],
            [_, HISTORY] => vec![Argument::Nodes(ids), Argument::Data(history.data())],
            _ => vec![Argument::Nodes(ids)],
        }
    }

    /// Whether the scenario gives them.
    pub(crate) fn is_given(&self) -> bool {
        self.key == PROPERTIES_KEY
    }
}
