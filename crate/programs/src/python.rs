//! Properties in Python: the functions `invariant_…` and `eventually_…` of the program, or those that
//! the scenario gives in their place. They run in a machine of their own, with a budget of its own,
//! and get copies of the nodes. So they cannot change the run, and the program cannot reach them.
//!
//! The reads of each call are recorded. Its result stands until one of them would give another value.

use crate::copies::{FieldRead, NodeCopies, SharedMachine};
use crate::details::{Details, MESSAGE};
use crate::host::PROGRAM_DRAWS;
use crate::params::KEY;
use bivouac_interpreter::{
    Budget, Data, Error, FIELD_NAMES, FieldCopy, Host, Problem, Program, PropertyMachine, shortened,
};
use bivouac_protocol::monitor::Finding;
use bivouac_protocol::violation::{NodeFields, Violation, ViolationReason};
use bivouac_scenario::{Allowed, InputError};
use bivouac_sim::NodeId;
use std::collections::BTreeSet;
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
/// A call of a property seldom reads more fields.
const USUAL_READS: usize = 16;
/// The most characters of a field or a result in a violation.
const TEXT_MAX: usize = 120;

/// Whether the property with this name must hold only eventually.
pub(crate) fn is_eventual(name: &str) -> bool {
    name.starts_with(WORDS[1])
}

/// A text in Python that has properties.
#[derive(Debug)]
pub(crate) struct PropertyModule {
    /// [`GIVEN`], or that of the program.
    key: &'static str,
    text: String,
    program: Arc<Program>,
    pub(crate) names: Vec<String>,
}

/// The rest follows from the text.
impl PartialEq for PropertyModule {
    fn eq(&self, other: &Self) -> bool {
        self.key == other.key && self.text == other.text
    }
}

/// The host while properties are loaded. A program may draw numbers then, so there are some.
#[derive(Default)]
struct LoadingHost {
    draws: u64,
}

impl Host for LoadingHost {
    fn random(&mut self) -> Result<u64, Problem> {
        self.draws += 1;
        Ok(bivouac_sim::rng::draw(0, PROGRAM_DRAWS, &[self.draws]))
    }
}

impl PropertyModule {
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
        let is_property = |name: &str| module.iter().flat_map(|it| &it.names).any(|it| it == name);
        if let Some(name) = program.unused_functions().find(|name| !is_property(name)) {
            return Err(InputError::value(GIVEN, name, Allowed::Properties));
        }
        PropertyMachine::new(program, Budget::default(), &mut LoadingHost::default())
            .map_err(refused)?;
        Ok(module)
    }

    fn new(
        key: &'static str,
        text: &str,
        program: Arc<Program>,
    ) -> Result<Option<Self>, InputError> {
        let refused = |error| InputError::of_program(key, text, error);
        let names = program.properties(&WORDS).map_err(refused)?;
        if names.is_empty() {
            return Ok(None);
        }
        Ok(Some(Self { key, text: text.into(), program, names }))
    }

    /// Whether the scenario gives them.
    pub(crate) fn is_given(&self) -> bool {
        self.key == GIVEN
    }
}

/// What the engine knows of a node that a property gets.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct NodeStatus {
    pub(crate) id: usize,
    pub(crate) decision: Data,
    pub(crate) crashed: bool,
}

impl NodeStatus {
    /// The value of `name`, if it is one of [`OF_THE_ENGINE`].
    fn field(&self, name: &str) -> Option<Data> {
        match name {
            "decision" => Some(self.decision.clone()),
            "crashed" => Some(Data::Bool(self.crashed)),
            _ => None,
        }
    }
}

/// What a call of a property has read.
#[derive(Debug, Default)]
struct PropertyReads {
    fields: Vec<FieldRead>,
    /// Whether it has read one of [`OF_THE_ENGINE`].
    status: bool,
}

/// The host during a call of a property.
struct PropertyHost<'a> {
    /// The nodes that the property gets, by ascending id.
    nodes: &'a [NodeStatus],
    copies: &'a mut NodeCopies,
    details: &'a mut Details,
    is_given: bool,
    reads: PropertyReads,
}

impl PropertyHost<'_> {
    /// A field that the program has.
    fn own_field(&mut self, node: usize, name: &str) -> Result<Rc<FieldCopy>, Problem> {
        let read = self.copies.read(node, name);
        let read = read.ok_or_else(|| Problem::NotCopyable { name: name.into() })?;
        let copy = read.copy.clone();
        self.reads.fields.push(read);
        Ok(copy)
    }
}

impl Host for PropertyHost<'_> {
    /// A variable of the program hides a field of the engine. That does not hold for given
    /// properties, which must not be told a decision that the engine has not seen.
    fn field(&mut self, node: usize, name: &str) -> Result<Rc<FieldCopy>, Problem> {
        let status = &self.nodes[self.nodes.partition_point(|other| other.id < node)];
        if let Some(data) = status.field(name) {
            self.reads.status = true;
            let own = if self.is_given { None } else { Some(self.own_field(node, name)?) };
            let own = own.filter(|own| **own != FieldCopy::Absent);
            return Ok(own.unwrap_or_else(|| Rc::new(FieldCopy::Value(data))));
        }
        let copy = self.own_field(node, name)?;
        if name == FIELD_NAMES
            && let FieldCopy::Value(Data::List(own)) = &*copy
        {
            let names = own.iter().cloned().chain(OF_THE_ENGINE.map(Data::from));
            return Ok(Rc::new(FieldCopy::Value(Data::List(names.collect()))));
        }
        Ok(copy)
    }

    fn misses_field(&mut self, record: &str, field: &str) {
        if record == MESSAGE {
            self.details.read_field(record, field);
        }
    }

    fn lists_fields(&mut self, record: &str) {
        if record == MESSAGE {
            self.details.read_all(record);
        }
    }
}

/// A call of a property, with all on which its result depends.
#[derive(Debug)]
struct PropertyCall {
    nodes: Vec<NodeStatus>,
    reads: PropertyReads,
    /// [`PropertyMachine::writes`] before the call.
    writes: u64,
    result: Result<bool, Error>,
}

/// The properties of one run. Their global variables last as long, so an invariant can keep a
/// history.
#[derive(Debug)]
pub(crate) struct PythonProperties {
    module: Arc<PropertyModule>,
    machine: Result<PropertyMachine, Error>,
    pub(crate) copies: NodeCopies,
    /// The last call of each property, in the order of the module.
    calls: Vec<Option<PropertyCall>>,
    /// [`PropertyMachine::writes`] at the last [`Self::update`].
    writes: u64,
    /// After it, none of them is called any more.
    pub(crate) error: Option<Violation>,
}

impl PythonProperties {
    /// Loads the properties for a run of `n` nodes.
    pub(crate) fn new(module: Arc<PropertyModule>, n: u32, budget: Budget) -> Self {
        let program = module.program.clone();
        Self {
            machine: PropertyMachine::new(program, budget.clone(), &mut LoadingHost::default()),
            copies: NodeCopies::new(n, module.is_given(), budget),
            calls: module.names.iter().map(|_| None).collect(),
            writes: 0,
            error: None,
            module,
        }
    }

    /// `machine` has started or run a handler of `node`. Says whether a property may have another
    /// result now.
    pub(crate) fn update(&mut self, node: usize, machine: &SharedMachine) -> bool {
        if self.error.is_some() {
            return false;
        }
        let has_changed = self.copies.update(node, machine);
        let Ok(own) = &mut self.machine else { return true };
        // Given properties share no global variable with the program.
        let has_withheld = !self.module.is_given() && own.follow(&mut machine.borrow_mut());
        if has_withheld {
            self.calls.fill_with(|| None);
        }
        // The global variables that a property has written are among what it reads next time.
        let has_written = std::mem::replace(&mut self.writes, own.writes()) != own.writes();
        has_changed || has_withheld || has_written || self.is_exhausted()
    }

    /// Whether their budget is used up. The next call then ends with that error.
    fn is_exhausted(&self) -> bool {
        self.copies.budget.spend(0).is_err()
    }

    /// Whether one of them has changed a global variable.
    pub(crate) fn keeps_history(&self) -> bool {
        self.machine.as_ref().is_ok_and(|machine| machine.writes() > 0)
    }

    /// From now on, their steps and their memory count in `budget`.
    pub(crate) fn charge(&mut self, budget: Budget) {
        if let Ok(machine) = &mut self.machine {
            machine.charge(budget.clone());
        }
        self.copies.budget = budget;
    }

    /// The names of the fields that the property `name` has read in its last call.
    pub(crate) fn fields_read_by(&self, name: &str) -> BTreeSet<String> {
        let index = self.module.names.iter().position(|known| known == name);
        let call = index.and_then(|index| self.calls[index].as_ref());
        call.iter().flat_map(|call| &call.reads.fields).map(|read| read.name().into()).collect()
    }

    /// Judges `nodes` by the property at `index` of the module. Before the run is over, one that must
    /// hold eventually leaves no trace: neither in the global variables, nor as an error.
    pub(crate) fn judge(
        &mut self,
        index: usize,
        nodes: Vec<NodeStatus>,
        is_over: bool,
        details: &mut Details,
    ) -> Finding {
        if self.error.is_some() || !nodes.iter().all(|node| self.copies.has_started(node.id)) {
            return Finding::Open;
        }
        let last = self.calls[index].take().filter(|last| self.would_repeat(last, &nodes));
        let call = match last {
            Some(last) => PropertyCall { nodes, ..last },
            None => self.call(index, nodes, details),
        };
        let may_wait = is_eventual(&self.module.names[index]) && !is_over && !self.is_exhausted();
        let finding = match call.result {
            Ok(true) => Finding::Held,
            _ if may_wait => Finding::Open,
            _ => self.failure(index, &call),
        };
        self.calls[index] = Some(call);
        finding
    }

    /// Whether a call with `nodes` would read what `last` has read.
    fn would_repeat(&self, last: &PropertyCall, nodes: &[NodeStatus]) -> bool {
        self.machine.as_ref().is_ok_and(|machine| machine.writes() == last.writes)
            && last.nodes.iter().map(|node| node.id).eq(nodes.iter().map(|node| node.id))
            && (!last.reads.status || last.nodes == nodes)
            && last.reads.fields.iter().all(|read| self.copies.is_current(read))
            && !self.is_exhausted()
    }

    fn call(
        &mut self,
        index: usize,
        nodes: Vec<NodeStatus>,
        details: &mut Details,
    ) -> PropertyCall {
        let machine = match &mut self.machine {
            Ok(machine) => machine,
            Err(error) => {
                let result = Err(error.clone());
                return PropertyCall { nodes, reads: PropertyReads::default(), writes: 0, result };
            }
        };
        let name = &self.module.names[index];
        let ids: Vec<usize> = nodes.iter().map(|node| node.id).collect();
        let writes = machine.writes();
        let mut host = PropertyHost {
            nodes: &nodes,
            copies: &mut self.copies,
            details,
            is_given: self.module.is_given(),
            reads: PropertyReads { fields: Vec::with_capacity(USUAL_READS), status: false },
        };
        let result = if is_eventual(name) {
            machine.try_out(name, &ids, &mut host)
        } else {
            machine.call(name, &ids, &mut host)
        };
        let reads = host.reads;
        let result = result.and_then(|data| {
            if let Data::Bool(holds) = data {
                return Ok(holds);
            }
            let found = shortened(data.to_string(), TEXT_MAX);
            let problem = Problem::PropertyResult { name: name.clone(), found };
            Err(Error::new(self.module.program.location_of(name), problem))
        });
        PropertyCall { nodes, reads, writes, result }
    }

    /// A call has returned `False` or failed an `assert`, which is a violation, or it has an error.
    fn failure(&mut self, index: usize, call: &PropertyCall) -> Finding {
        let states = call.nodes.iter().filter_map(|node| self.describe(node)).collect();
        let PropertyModule { key, text, names, .. } = &*self.module;
        let error = call.result.clone().err();
        let is_violation =
            error.as_ref().is_none_or(|error| matches!(error.problem, Problem::Assertion { .. }));
        let violation = Violation {
            error: error.map(|error| InputError::of_program(key, text, error)),
            states,
            ..Violation::new(ViolationReason::False, Vec::new(), Vec::new())
        };
        if is_violation {
            return violation.into();
        }
        self.error = Some(Violation {
            property: names[index].clone().into(),
            reason: ViolationReason::PropertyError,
            ..violation
        });
        Finding::Open
    }

    /// The fields of a node that properties have read. `None` if there is nothing to say about it.
    fn describe(&mut self, node: &NodeStatus) -> Option<NodeFields> {
        let mut fields = self.copies.values(node.id);
        fields.retain(|(name, _)| {
            let is_hidden = self.module.is_given() && OF_THE_ENGINE.contains(&&**name);
            !is_hidden && !CONSTANTS.contains(&&**name)
        });
        for name in OF_THE_ENGINE {
            let is_set = |data: &Data| !matches!(data, Data::None | Data::Bool(false));
            if let Some(data) = node.field(name).filter(is_set)
                && fields.iter().all(|(own, _)| own != name)
            {
                fields.push((name.into(), data));
            }
        }
        if fields.is_empty() {
            return None;
        }
        let text = |(name, data): &(String, Data)| shortened(format!("{name}={data}"), TEXT_MAX);
        Some(NodeFields { node: node.id as NodeId, fields: fields.iter().map(text).collect() })
    }
}
