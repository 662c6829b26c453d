//! Properties in Python: the functions `invariant_…` and `eventually_…` of the program, or those that
//! the scenario gives in their place. They run in a machine of their own, with a budget of its own,
//! and get copies of the nodes. So they cannot change the run, and the program cannot reach them.

use super::params::KEY;
use super::reachable::words_reached;
use crate::protocol::monitor::Outcome;
use crate::protocol::violation::{NodeFields, Reason, Violation};
use bivouac_interpreter::{
    Argument, Budget, Data, Distinctions, Error, Host, Machine, Problem, Program,
};
use bivouac_scenario::{Allowed, InputError};
use bivouac_sim::NodeId;
use std::collections::BTreeSet;
use std::sync::Arc;

/// The key of the properties that a scenario gives.
pub(super) const GIVEN: &str = "properties";
/// How the names of properties begin.
pub(super) const WORDS: [&str; 2] = ["invariant", "eventually"];
/// The fields of a node that come from the engine.
const OF_THE_ENGINE: [&str; 2] = ["decision", "crashed"];
/// The fields of `me` that no program changes, and that say nothing about a violation.
const CONSTANTS: [&str; 6] = ["id", "n", "f", "values", "neighbours", "rounds"];
/// The most characters of a field or a result in a violation.
const TEXT_MAX: usize = 120;

pub(super) type Fields = Vec<(String, Data)>;

/// Whether the property with this name must hold only eventually.
pub(super) fn is_eventual(name: &str) -> bool {
    name.starts_with(WORDS[1])
}

/// A text in Python that has properties.
#[derive(Debug)]
pub(super) struct Module {
    /// [`GIVEN`], or that of the program.
    key: &'static str,
    text: String,
    program: Arc<Program>,
    pub(super) names: Vec<String>,
    /// They read only fields with these names. `None` if they may read any.
    words: Option<BTreeSet<String>>,
}

/// The rest follows from the text.
impl PartialEq for Module {
    fn eq(&self, other: &Self) -> bool {
        (self.key, &self.text) == (other.key, &other.text)
    }
}

/// The host of the properties. A program may draw numbers when it is loaded, so there are some.
struct NoNode(u64);

impl Host for NoNode {
    fn random(&mut self) -> Result<u64, Problem> {
        self.0 += 1;
        Ok(bivouac_sim::rng::draw(0, crate::protocol::purposes::PROGRAM, &[self.0]))
    }
}

impl Module {
    /// The program's own properties; `None` if it has none.
    pub(super) fn own(text: &str, program: &Arc<Program>) -> Result<Option<Self>, InputError> {
        Self::new(KEY, text, program.clone())
    }

    /// The properties of a text that has nothing else, such as those of an assignment.
    pub(super) fn given(text: &str) -> Result<Option<Self>, InputError> {
        let refused = |error| InputError::of_program(GIVEN, text, error);
        let program = Arc::new(Program::parse(text).map_err(refused)?);
        let module = Self::new(GIVEN, text, program.clone())?;
        // A property with any other name would let every program pass.
        let words = || text.split(|it: char| !it.is_alphanumeric() && it != '_');
        let is_unused = |name: &&str| {
            module.iter().flat_map(|it| &it.names).all(|known| known != name)
                && words().filter(|word| word == name).count() == 1
        };
        if let Some(name) = program.function_names().find(is_unused) {
            return Err(InputError::value(GIVEN, name, Allowed::Properties));
        }
        Machine::new(program, &[], Budget::default(), &mut NoNode(0)).map_err(refused)?;
        Ok(module)
    }

    fn new(
        key: &'static str,
        text: &str,
        program: Arc<Program>,
    ) -> Result<Option<Self>, InputError> {
        let names =
            program.properties(&WORDS).map_err(|it| InputError::of_program(key, text, it))?;
        let words = || words_reached(text, WORDS);
        Ok((!names.is_empty()).then(|| Self {
            key,
            text: text.into(),
            program,
            names,
            words: words(),
        }))
    }

    /// Whether the scenario gives them.
    pub(super) fn is_given(&self) -> bool {
        self.key == GIVEN
    }

    /// A copy of the fields of a node that they can read. Given properties do not know the classes
    /// of the program, and must not be told a decision that the engine has not seen.
    pub(super) fn fields(&self, node: &mut Machine, budget: &Budget) -> Fields {
        let is_read = |name: &str| {
            self.words.as_ref().is_none_or(|words| words.contains(name))
                && !(self.is_given() && OF_THE_ENGINE.contains(&name))
        };
        let fields = node.snapshot(is_read, budget);
        if self.is_given() { plain_fields(&fields, node) } else { fields }
    }
}

/// A node as a property gets it. A variable of the program hides a field of the engine.
pub(super) fn node(mut fields: Fields, decision: Data, has_crashed: bool) -> Data {
    for (name, data) in OF_THE_ENGINE.into_iter().zip([decision, Data::Bool(has_crashed)]) {
        if fields.iter().all(|(own, _)| own != name) {
            fields.push((name.into(), data));
        }
    }
    Data::Record("node", fields)
}

/// The properties of one run. Their global variables last as long, so an invariant can keep a
/// history.
#[derive(Debug)]
pub(super) struct Properties {
    module: Arc<Module>,
    budget: Budget,
    /// `None` before the first call, and after an error.
    machine: Option<Machine>,
    /// After it, none of them is called any more.
    pub(super) error: Option<Violation>,
}

impl Properties {
    pub(super) fn new(module: Arc<Module>, budget: Budget) -> Self {
        Self { module, budget, machine: None, error: None }
    }

    fn machine(&mut self) -> Result<Machine, Error> {
        let program = self.module.program.clone();
        let load = || Machine::new(program, &[], self.budget.clone(), &mut NoNode(0));
        self.machine.take().map_or_else(load, Ok)
    }

    /// Calls a property with a list of nodes. Before the run is over, one that must hold eventually
    /// leaves no trace: neither in the global variables, nor as an error.
    pub(super) fn call(
        &mut self,
        name: &str,
        nodes: &dyn Fn() -> Vec<Data>,
        is_over: bool,
    ) -> Outcome {
        if self.error.is_some() {
            return Outcome::Open;
        }
        let failure = match self.result(name, nodes()) {
            Ok(true) => return Outcome::Held,
            Ok(false) => None,
            Err(error) => Some(error),
        };
        if is_eventual(name) && !is_over && self.budget.spend(0).is_ok() {
            return Outcome::Open;
        }
        let is_error =
            failure.as_ref().is_some_and(|it| !matches!(it.problem, Problem::Assertion { .. }));
        let error =
            failure.map(|it| InputError::of_program(self.module.key, &self.module.text, it));
        let states = nodes().into_iter().filter_map(state_of).collect();
        let violation =
            Violation { error, states, ..Violation::new(Reason::False, vec![], vec![]) };
        if !is_error {
            return violation.into();
        }
        let (property, reason) = (name.to_owned().into(), Reason::PropertyError);
        self.error = Some(Violation { property, reason, ..violation });
        Outcome::Open
    }

    fn result(&mut self, name: &str, nodes: Vec<Data>) -> Result<bool, Error> {
        let (machine, arguments) = (self.machine()?, vec![Argument::Data(Data::List(nodes))]);
        let machine = self.machine.insert(machine);
        let result = if is_eventual(name) {
            let mut copy = machine.duplicate();
            let result = copy.call(name, arguments, &mut ());
            copy.release();
            result
        } else {
            machine.call(name, arguments, &mut ())
        };
        match result? {
            Data::Bool(holds) => Ok(holds),
            other => {
                let (name, found) = (name.to_owned(), shortened(other.to_string()));
                Err(Error::new(machine.location_of(&name), Problem::PropertyResult { name, found }))
            }
        }
    }

    /// Their global variables as bytes, for the exhaustive search; `None` if they cannot be written.
    /// The next calls have a new budget.
    pub(super) fn globals(&mut self) -> Option<Vec<u8>> {
        let (mut machine, mut bytes) = (self.machine().ok()?, Vec::new());
        self.budget = Budget::default();
        machine.charge(self.budget.clone());
        let is_whole = machine.encode(Distinctions { identity: true, set_order: true }, &mut bytes);
        self.machine = Some(machine);
        is_whole.then_some(bytes)
    }
}

fn shortened(mut text: String) -> String {
    if let Some((end, _)) = text.char_indices().nth(TEXT_MAX) {
        text.replace_range(end.., "…");
    }
    text
}

/// `None` if there is nothing to say about the node.
fn state_of(node: Data) -> Option<NodeFields> {
    let Data::Record(_, fields) = node else { return None };
    let Some((_, Data::Int(id))) = fields.iter().find(|(name, _)| name == "id") else {
        return None;
    };
    let says_something = |(name, data): &&(String, Data)| {
        let is_unset =
            OF_THE_ENGINE.contains(&&**name) && matches!(data, Data::None | Data::Bool(false));
        !is_unset && !CONSTANTS.contains(&&**name)
    };
    let texts = fields.iter().filter(says_something).map(|(name, data)| format!("{name}={data}"));
    let texts: Vec<String> = texts.map(shortened).collect();
    (!texts.is_empty()).then_some(NodeFields { node: *id as NodeId, fields: texts })
}

fn plain_fields(fields: &[(String, Data)], node: &mut Machine) -> Fields {
    fields.iter().map(|(name, data)| (name.clone(), plain(data, false, node))).collect()
}

/// A value of a node without the program's classes. A key of a dictionary or an element of a set
/// must stay hashable, so there every collection becomes a tuple.
fn plain(data: &Data, is_key: bool, node: &mut Machine) -> Data {
    let mut all = |items: &[Data], is_key| items.iter().map(|it| plain(it, is_key, node)).collect();
    let record = |kind, fields: &[(String, Data)], node: &mut Machine| {
        if is_key {
            Data::Tuple(fields.iter().map(|(_, data)| plain(data, true, node)).collect())
        } else {
            Data::Record(kind, plain_fields(fields, node))
        }
    };
    match data {
        Data::List(items) if !is_key => Data::List(all(items, false)),
        Data::Set(items) if !is_key => Data::Set(all(items, true)),
        Data::List(items) | Data::Set(items) | Data::Tuple(items) => {
            Data::Tuple(all(items, is_key))
        }
        Data::Name(name) => match node.value_of_member(name) {
            Some(value @ (Data::Text(_) | Data::Int(_) | Data::Float(_))) => value,
            _ => Data::Text(name.clone()),
        },
        Data::Instance(_, state) => match state.values.first() {
            Some(value) => plain(value, is_key, node),
            None => record("object", &state.named, node),
        },
        Data::Record(kind, fields) => record(kind, fields, node),
        Data::Dict(pairs) => {
            let pair = |(key, value): &_| (plain(key, true, node), plain(value, false, node));
            Data::Dict(pairs.iter().map(pair).collect())
        }
        _ => data.clone(),
    }
}
