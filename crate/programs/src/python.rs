//! Properties in Python: the functions `invariant_…` and `eventually_…` of the program, or those that
//! the scenario gives in their place. They run in a machine of their own, with a budget of its own,
//! and get copies of the nodes. So they cannot change the run, and the program cannot reach them.
//!
//! Most properties are pure. As long as they are, a copy serves until its node changes.

use crate::host::PROGRAM_DRAWS;
use crate::params::KEY;
use bivouac_interpreter::{
    Argument, Budget, Data, Distinctions, Error, Host, Machine, Problem, Program, shortened,
    words_reached,
};
use bivouac_protocol::monitor::Finding;
use bivouac_protocol::violation::{NodeFields, Violation, ViolationReason};
use bivouac_scenario::{Allowed, InputError};
use bivouac_sim::NodeId;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;
use std::sync::Arc;

/// The key of the properties that a scenario gives.
pub(crate) const GIVEN: &str = "properties";
/// How the names of properties begin.
pub(crate) const WORDS: [&str; 2] = ["invariant", "eventually"];
/// The fields of a node that come from the engine.
const OF_THE_ENGINE: [&str; 2] = ["decision", "crashed"];
/// The fields of `me` that no program changes, and that say nothing about a violation.
pub(crate) const CONSTANTS: [&str; 6] = ["id", "n", "f", "values", "neighbours", "rounds"];
/// The most characters of a field or a result in a violation.
const TEXT_MAX: usize = 120;

pub(crate) type Fields = Vec<(String, Data)>;

/// Whether the property with this name must hold only eventually.
pub(crate) fn is_eventual(name: &str) -> bool {
    name.starts_with(WORDS[1])
}

/// A text in Python that has properties.
#[derive(Debug)]
pub(crate) struct Module {
    /// [`GIVEN`], or that of the program.
    key: &'static str,
    text: String,
    program: Arc<Program>,
    pub(crate) names: Vec<String>,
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
        Ok(bivouac_sim::rng::draw(0, PROGRAM_DRAWS, &[self.0]))
    }
}

impl Module {
    /// The program's own properties; `None` if it has none.
    pub(crate) fn own(text: &str, program: &Arc<Program>) -> Result<Option<Self>, InputError> {
        Self::new(KEY, text, program.clone())
    }

    /// The properties of a text that has nothing else, such as those of an assignment.
    pub(crate) fn given(text: &str) -> Result<Option<Self>, InputError> {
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
        let (words, text) = (words_reached(text, &WORDS), text.into());
        Ok((!names.is_empty()).then_some(Self { key, text, program, names, words }))
    }

    /// The words that one of them can reach; `None` if it may read any field.
    pub(crate) fn words_of(&self, name: &str) -> Option<BTreeSet<String>> {
        words_reached(&self.text, &[name])
    }

    /// Whether the scenario gives them.
    pub(crate) fn is_given(&self) -> bool {
        self.key == GIVEN
    }

    /// A copy of the fields of a node that they can read. Given properties do not know the classes
    /// of the program, and must not be told a decision that the engine has not seen.
    pub(crate) fn fields(&self, node: &mut Machine, budget: &Budget) -> Fields {
        let is_read = |name: &str| {
            self.words.as_ref().is_none_or(|words| words.contains(name))
                && !(self.is_given() && OF_THE_ENGINE.contains(&name))
        };
        let fields = node.snapshot(is_read, budget);
        if self.is_given() { node.without_classes(&fields) } else { fields }
    }
}

/// What properties can know of a node.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Node {
    pub(crate) id: usize,
    pub(crate) fields: Rc<Fields>,
    pub(crate) decision: Data,
    pub(crate) crashed: bool,
}

impl Node {
    /// As a property gets it. A variable of the program hides a field of the engine.
    fn data(&self) -> Data {
        let mut fields = Fields::clone(&self.fields);
        let of_the_engine = [self.decision.clone(), Data::Bool(self.crashed)];
        for (name, data) in OF_THE_ENGINE.into_iter().zip(of_the_engine) {
            if fields.iter().all(|(own, _)| own != name) {
                fields.push((name.into(), data));
            }
        }
        Data::Record("node", fields)
    }
}

/// The properties of one run. Their global variables last as long, so an invariant can keep a
/// history.
#[derive(Debug)]
pub(crate) struct Properties {
    module: Arc<Module>,
    budget: Budget,
    /// `None` before the first call, and after an error.
    machine: Option<Machine>,
    /// The nodes of which the machine keeps unchanged copies, by id.
    kept: BTreeMap<usize, Node>,
    /// After it, none of them is called any more.
    pub(crate) error: Option<Violation>,
}

impl Properties {
    pub(crate) fn new(module: Arc<Module>, budget: Budget) -> Self {
        Self { module, budget, machine: None, kept: BTreeMap::new(), error: None }
    }

    fn machine(&mut self) -> Result<Machine, Error> {
        let program = self.module.program.clone();
        let load = || Machine::new(program, &[], self.budget.clone(), &mut NoNode(0));
        self.machine.take().map_or_else(load, Ok)
    }

    /// Calls a property with a list of nodes. Before the run is over, one that must hold eventually
    /// leaves no trace: neither in the global variables, nor as an error.
    pub(crate) fn call(&mut self, name: &str, nodes: &[Node], is_over: bool) -> Finding {
        if self.error.is_some() {
            return Finding::Open;
        }
        let failure = match self.result(name, nodes) {
            Ok(true) => return Finding::Held,
            Ok(false) => None,
            Err(error) => Some(error),
        };
        if is_eventual(name) && !is_over && self.budget.spend(0).is_ok() {
            return Finding::Open;
        }
        let is_error =
            failure.as_ref().is_some_and(|it| !matches!(it.problem, Problem::Assertion { .. }));
        let error =
            failure.map(|it| InputError::of_program(self.module.key, &self.module.text, it));
        let states = nodes.iter().map(Node::data).filter_map(state_of).collect();
        let violation =
            Violation { error, states, ..Violation::new(ViolationReason::False, vec![], vec![]) };
        if !is_error {
            return violation.into();
        }
        let (property, reason) = (name.to_owned().into(), ViolationReason::PropertyError);
        self.error = Some(Violation { property, reason, ..violation });
        Finding::Open
    }

    fn result(&mut self, name: &str, nodes: &[Node]) -> Result<bool, Error> {
        let machine = self.machine()?;
        let machine = self.machine.insert(machine);
        for node in nodes {
            if self.kept.get(&node.id) != Some(node) {
                machine.keep(name, node.id, &node.data())?;
                self.kept.insert(node.id, node.clone());
            }
        }
        let ids: Vec<usize> = nodes.iter().map(|node| node.id).collect();
        let arguments = vec![Argument::Kept(&ids)];
        let result = if is_eventual(name) {
            let mut copy = machine.duplicate();
            let result = copy.query(name, arguments);
            copy.release();
            result.map(|(data, _)| (data, true))
        } else {
            machine.query(name, arguments)
        };
        if !matches!(result, Ok((_, true))) {
            self.kept.clear();
        }
        match result?.0 {
            Data::Bool(holds) => Ok(holds),
            other => {
                let (name, found) = (name.to_owned(), shortened(other.to_string(), TEXT_MAX));
                Err(Error::new(machine.location_of(&name), Problem::PropertyResult { name, found }))
            }
        }
    }

    /// Their global variables as bytes, for the exhaustive search; `None` if they cannot be written.
    /// The next calls have a new budget.
    pub(crate) fn globals(&mut self) -> Option<Vec<u8>> {
        let (mut machine, mut bytes) = (self.machine().ok()?, Vec::new());
        self.budget = Budget::default();
        machine.charge(self.budget.clone());
        let is_whole = machine.encode(Distinctions { identity: true, set_order: true }, &mut bytes);
        self.machine = Some(machine);
        is_whole.then_some(bytes)
    }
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
    let texts: Vec<String> = texts.map(|text| shortened(text, TEXT_MAX)).collect();
    (!texts.is_empty()).then_some(NodeFields { node: *id as NodeId, fields: texts })
}
