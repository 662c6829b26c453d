//! Calls the Python properties of a run.
//!
//! Each call records which fields of the nodes it reads. The call's result is cached, and
//! invalidated when one of those fields changes.

use crate::commands::history::History;
use crate::parser::program_error;
use crate::python_properties::copies::{FieldRead, NodeCopies, SharedMachine};
use crate::python_properties::module::{
    APPLY_FUNCTION, LoadingHost, OPERATION_FUNCTION, PropertyModule, is_eventual,
};
use bivouac_interpreter::{
    Argument, Budget, Data, Error, FIELD_NAMES, FieldCopy, Host, Problem, PropertyMachine,
    shortened, shortened_at_differences,
};
use bivouac_protocol::monitor::Finding;
use bivouac_protocol::report::Measures;
use bivouac_protocol::violation::{NodeFields, Violation, ViolationReason};
use bivouac_sim::NodeId;
use bivouac_sim::rng::Draws;
use std::collections::BTreeSet;
use std::rc::Rc;
use std::sync::Arc;

/// The name of the node field `sent`, which counts the node's messages to others. It changes in
/// most handlers, so a Python property is evaluated again for it only if the property reads it by
/// name.
const SENT_FIELD: &str = "sent";
/// The fields of a node that Python properties get from the engine rather than from the program, in
/// addition to `sent`.
const ENGINE_FIELDS: [&str; 2] = ["decision", "crashed"];
/// The fields of `me` that no program changes, and that say nothing about a violation.
pub(crate) const CONSTANT_FIELDS: [&str; 6] = ["id", "n", "f", "values", "neighbours", "rounds"];
/// The initial capacity of a call's list of reads. A property seldom reads more fields.
const USUAL_READS: usize = 16;
/// The maximum length of a field or result in the text of a violation, in characters.
const TEXT_MAX: usize = 120;
/// The largest value of a measure. Up to here, a JavaScript number is exact.
const MEASURE_MAX: i64 = (1 << 53) - 1;

/// The interpreter's host for a call of `operation`. It supplies the random numbers of one command.
struct OperationHost(Draws);

impl Host for OperationHost {
    fn random(&mut self) -> Result<u64, Problem> {
        Ok(self.0.next_u64())
    }
}

/// The facts about a node that the engine supplies to a property, as opposed to the program's own
/// variables.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct NodeStatus {
    pub(crate) id: usize,
    pub(crate) decision: Data,
    pub(crate) crashed: bool,
    pub(crate) sent: u32,
}

impl NodeStatus {
    /// The value of `name`, if it is one of [`ENGINE_FIELDS`].
    fn engine_field(&self, name: &str) -> Option<Data> {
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
    /// Whether the call read `decision` or `crashed` ([`ENGINE_FIELDS`]).
    status: bool,
    /// Whether the call read the field [`SENT_FIELD`].
    sent: bool,
    /// The [`History::version`] at the time of the call, if the property takes the history.
    history: Option<u32>,
}

/// The interpreter's host during a call of a Python property. It supplies the nodes' fields, and
/// records which of them are read.
struct PropertyHost<'a> {
    /// The nodes that the property gets, by ascending id.
    nodes: &'a [NodeStatus],
    copies: &'a mut NodeCopies,
    is_given: bool,
    reads: PropertyReads,
}

impl PropertyHost<'_> {
    /// Reads the field `name` of the program's own `me` in `node`, and records the read.
    fn own_field(&mut self, node: usize, name: &str) -> Result<Rc<FieldCopy>, Problem> {
        let read = self.copies.read(node, name);
        let read = read.ok_or_else(|| Problem::NotCopyable { name: name.into() })?;
        let copy = read.copy.clone();
        self.reads.fields.push(read);
        Ok(copy)
    }
}

impl Host for PropertyHost<'_> {
    /// Reads a field of a node for a Python property. The program's own variable takes precedence
    /// over a field of the same name from the engine, such as `decision`. For properties that the
    /// scenario supplies it is the other way round, so that a program cannot fake a decision.
    fn field(&mut self, node: usize, name: &str) -> Result<Rc<FieldCopy>, Problem> {
        let nodes = self.nodes;
        let status = &nodes[nodes.partition_point(|other| other.id < node)];
        if let Some(data) = status.engine_field(name) {
            self.reads.status = true;
            let own = if self.is_given { None } else { Some(self.own_field(node, name)?) };
            let own = own.filter(|own| **own != FieldCopy::Absent);
            return Ok(own.unwrap_or_else(|| Rc::new(FieldCopy::Value(data))));
        }
        if name == SENT_FIELD
            && (self.is_given || *self.own_field(node, name)? == FieldCopy::Absent)
        {
            self.reads.sent = true;
            return Ok(Rc::new(FieldCopy::Value(status.sent.into())));
        }
        let copy = self.own_field(node, name)?;
        if name == FIELD_NAMES
            && let FieldCopy::Value(Data::List(own)) = &*copy
        {
            let names = own.iter().cloned().chain(ENGINE_FIELDS.map(Data::from));
            return Ok(Rc::new(FieldCopy::Value(Data::List(names.collect()))));
        }
        Ok(copy)
    }
}

/// The cached result of a property's call, with everything on which that result depends.
#[derive(Debug)]
struct PropertyCall {
    nodes: Vec<NodeStatus>,
    reads: PropertyReads,
    /// The count of writes to global variables ([`PropertyMachine::write_count`]) before the call.
    writes: u64,
    result: Result<bool, Error>,
}

/// The Python properties of one run. Their global variables last for the whole run, so an invariant
/// can remember earlier states.
#[derive(Debug)]
pub(crate) struct PythonProperties {
    module: Arc<PropertyModule>,
    machine: Result<PropertyMachine, Error>,
    pub(crate) copies: NodeCopies,
    /// The cached last call of each Python property, in the same order as `module.names`.
    calls: Vec<Option<PropertyCall>>,
    /// The count of writes to global variables ([`PropertyMachine::write_count`]) at the last
    /// [`Self::update`].
    writes: u64,
    /// The first error that a property raised. After it, no property is called again.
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

    /// Called after the interpreter `machine` of `node` has started or run a handler. Returns
    /// whether the result of any Python property may have changed.
    pub(crate) fn update(&mut self, node: usize, machine: &SharedMachine) -> bool {
        if self.error.is_some() {
            return false;
        }
        let has_changed = self.copies.update(node, machine);
        let Ok(own) = &mut self.machine else { return true };
        // Properties that the scenario supplies share no global variables with the program.
        let has_withheld =
            !self.module.is_given() && own.track_global_changes(&mut machine.borrow_mut());
        if has_withheld {
            self.calls.fill_with(|| None);
        }
        // If a property has written a global variable, its next call may read that and give another
        // result.
        let has_written =
            std::mem::replace(&mut self.writes, own.write_count()) != own.write_count();
        has_changed || has_withheld || has_written || self.is_exhausted()
    }

    /// Whether the properties' budget is used up. Their next call then fails with that error.
    fn is_exhausted(&self) -> bool {
        self.copies.budget.spend(0).is_err()
    }

    /// Whether the last call of a property has read how many messages a node has sent.
    pub(crate) fn reads_sent(&self) -> bool {
        self.calls.iter().flatten().any(|call| call.reads.sent)
    }

    /// The names of the fields that the property `name` has read in its last call.
    pub(crate) fn fields_read_by(&self, name: &str) -> BTreeSet<String> {
        let index = self.module.names.iter().position(|known| known == name);
        let call = index.and_then(|index| self.calls[index].as_ref());
        call.iter().flat_map(|call| &call.reads.fields).map(|read| read.name().into()).collect()
    }

    /// Evaluates the Python property number `index` on `nodes`, using the cached result if
    /// possible. Before the run is over, a call of an `eventually_` property has no lasting effect:
    /// its writes to global variables and its errors are discarded.
    pub(crate) fn judge(
        &mut self,
        index: usize,
        nodes: Vec<NodeStatus>,
        is_over: bool,
        history: &History,
    ) -> Finding {
        if self.error.is_some() || !nodes.iter().all(|node| self.copies.has_started(node.id)) {
            return Finding::Open;
        }
        let last = self.calls[index].take().filter(|last| self.would_repeat(last, &nodes, history));
        let call = match last {
            Some(last) => PropertyCall { nodes, ..last },
            None => self.call(index, nodes, history),
        };
        let may_wait = is_eventual(&self.module.names[index]) && !is_over && !self.is_exhausted();
        let finding = match call.result {
            Ok(true) => Finding::Held,
            _ if may_wait => Finding::Open,
            _ => self.finding_from_failure(index, &call),
        };
        self.calls[index] = Some(call);
        finding
    }

    /// Whether the cached call `last` is still valid, because a new call with `nodes` would read
    /// the same values.
    fn would_repeat(&self, last: &PropertyCall, nodes: &[NodeStatus], history: &History) -> bool {
        let both = || last.nodes.iter().zip(nodes);
        self.machine.as_ref().is_ok_and(|machine| machine.write_count() == last.writes)
            && last.nodes.iter().map(|node| node.id).eq(nodes.iter().map(|node| node.id))
            && (!last.reads.status
                || both()
                    .all(|(old, new)| old.decision == new.decision && old.crashed == new.crashed))
            && (!last.reads.sent || both().all(|(old, new)| old.sent == new.sent))
            && last.reads.history.is_none_or(|version| version == history.version)
            && last.reads.fields.iter().all(|read| self.copies.is_current(read))
            && !self.is_exhausted()
    }

    fn call(&mut self, index: usize, nodes: Vec<NodeStatus>, history: &History) -> PropertyCall {
        let machine = match &mut self.machine {
            Ok(machine) => machine,
            Err(error) => {
                let result = Err(error.clone());
                return PropertyCall { nodes, reads: PropertyReads::default(), writes: 0, result };
            }
        };
        let name = &self.module.names[index];
        let ids: Vec<usize> = nodes.iter().map(|node| node.id).collect();
        let writes = machine.write_count();
        let arguments = self.module.arguments(name, &ids, history);
        let has_history = matches!(arguments.last(), Some(Argument::Data(_)));
        let mut host = PropertyHost {
            nodes: &nodes,
            copies: &mut self.copies,
            is_given: self.module.is_given(),
            reads: PropertyReads {
                fields: Vec::with_capacity(USUAL_READS),
                history: has_history.then_some(history.version),
                ..PropertyReads::default()
            },
        };
        let result = if is_eventual(name) {
            machine.try_out(name, arguments, &mut host)
        } else {
            machine.call(name, arguments, &mut host)
        };
        let reads = host.reads;
        let result = result.and_then(|data| {
            if let Data::Bool(holds) = data {
                return Ok(holds);
            }
            let problem =
                Problem::PropertyResult { name: name.clone(), found: format_shortened(&data) };
            Err(Error::new(self.module.program.location_of(name), problem))
        });
        PropertyCall { nodes, reads, writes, result }
    }

    /// Converts a failed call into a finding. Returning `False` or failing an `assert` is a
    /// violation. Any other exception is an error in the property, and leaves the verdict open.
    fn finding_from_failure(&mut self, index: usize, call: &PropertyCall) -> Finding {
        let states: Vec<_> = call.nodes.iter().filter_map(|node| self.describe(node)).collect();
        let states = states.iter().map(|state| with_short_fields(state, &states)).collect();
        let PropertyModule { key, text, names, .. } = &*self.module;
        let error = call.result.clone().err();
        let is_violation =
            error.as_ref().is_none_or(|error| matches!(error.problem, Problem::Assertion { .. }));
        let violation = Violation {
            error: error.map(|error| program_error(key, text, error)),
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

    /// Calls the Python functions `measure_…` on `nodes` and returns their values. A function that
    /// returns `None` is left out.
    pub(crate) fn evaluate_measures(
        &mut self,
        nodes: &[NodeStatus],
        history: &History,
    ) -> Measures {
        let module = self.module.clone();
        let ids: Vec<usize> = nodes.iter().map(|node| node.id).collect();
        let mut measures = Measures::new();
        for name in &module.measures {
            let mut host = PropertyHost {
                nodes,
                copies: &mut self.copies,
                is_given: module.is_given(),
                reads: PropertyReads::default(),
            };
            let result =
                try_out(&self.machine, name, module.arguments(name, &ids, history), &mut host);
            let read = |data: Data| match data {
                Data::None => Ok(None),
                Data::Bool(truth) => Ok(Some(u64::from(truth))),
                Data::Int(count @ 0..=MEASURE_MAX) => Ok(Some(count.unsigned_abs())),
                other => Err(Problem::MeasureResult {
                    name: name.clone(),
                    found: format_shortened(&other),
                }),
            };
            if let Some(Some(value)) = self.read_result(name, result, read) {
                measures.insert(name.clone().into(), value);
            }
        }
        measures
    }

    /// Calls the Python function `operation` to generate a client's next command, possibly at
    /// random. The argument `number` counts that client's commands. Returns `None` after an error.
    pub(crate) fn generate_operation(
        &mut self,
        client: NodeId,
        number: u32,
        draws: Draws,
    ) -> Option<Data> {
        let arguments = [client, number].map(|it| Argument::Data(it.into())).into();
        let result =
            try_out(&self.machine, OPERATION_FUNCTION, arguments, &mut OperationHost(draws));
        self.read_result(OPERATION_FUNCTION, result, |operation| Ok(operation.without_classes()))
    }

    /// Calls the Python function `apply`, which specifies the clients' object. Returns the next
    /// state and the result of `operation` in `state`, or `None` after an error.
    pub(crate) fn apply(&mut self, state: &Data, operation: &Data) -> Option<(Data, Data)> {
        if self.error.is_some() {
            return None;
        }
        let arguments = [state, operation].map(|it| Argument::Data(it.clone())).into();
        let result = try_out(&self.machine, APPLY_FUNCTION, arguments, &mut ());
        let (state, result) = self.read_result(APPLY_FUNCTION, result, |pair| match &pair {
            Data::Tuple(items) if let [state, result] = &items[..] => {
                Ok((state.clone(), result.clone()))
            }
            other => Err(Problem::ApplyResult { found: format_shortened(other) }),
        })?;
        Some((state, self.machine.as_mut().ok()?.without_classes(&result)))
    }

    /// Converts the `result` of the Python function `name` with `read`. If either fails, this
    /// stores the error as the properties' error and returns `None`.
    fn read_result<T>(
        &mut self,
        name: &str,
        result: Result<Data, Error>,
        read: impl FnOnce(Data) -> Result<T, Problem>,
    ) -> Option<T> {
        let PropertyModule { key, text, program, .. } = &*self.module;
        let located = |problem| Error::new(program.location_of(name), problem);
        let error = match result.and_then(|data| read(data).map_err(located)) {
            Ok(value) => return Some(value),
            Err(error) => error,
        };
        self.error.get_or_insert_with(|| Violation {
            property: name.to_owned().into(),
            error: Some(program_error(key, text, error)),
            ..Violation::new(ViolationReason::PropertyError, Vec::new(), Vec::new())
        });
        None
    }

    /// Describes `node` for a violation, by the fields that properties have read. Returns `None` if
    /// there are none.
    fn describe(&mut self, node: &NodeStatus) -> Option<NodeFields> {
        let mut fields = self.copies.watched_field_values(node.id);
        fields.retain(|(name, _)| {
            let is_hidden =
                self.module.is_given() && (name == SENT_FIELD || ENGINE_FIELDS.contains(&&**name));
            !is_hidden && !CONSTANT_FIELDS.contains(&&**name)
        });
        for name in ENGINE_FIELDS {
            let is_set = |data: &Data| !matches!(data, Data::None | Data::Bool(false));
            if let Some(data) = node.engine_field(name).filter(is_set)
                && fields.iter().all(|(own, _)| own != name)
            {
                fields.push((name.into(), data));
            }
        }
        if self.reads_sent() && fields.iter().all(|(own, _)| own != SENT_FIELD) {
            fields.push((SENT_FIELD.into(), node.sent.into()));
        }
        if fields.is_empty() {
            return None;
        }
        let text = |(name, data): &(String, Data)| format!("{name}={data}");
        Some(NodeFields { node: node.id as NodeId, fields: fields.iter().map(text).collect() })
    }
}

/// Calls the function `name` with [`PropertyMachine::try_out`], or returns the error with which the
/// properties failed to load.
fn try_out(
    machine: &Result<PropertyMachine, Error>,
    name: &str,
    arguments: Vec<Argument>,
    host: &mut dyn Host,
) -> Result<Data, Error> {
    machine.as_ref().map_err(Error::clone)?.try_out(name, arguments, host)
}

/// Shortens the long fields of `state`, and keeps the places where they differ from the fields of
/// the same name in `all` nodes.
fn with_short_fields(state: &NodeFields, all: &[NodeFields]) -> NodeFields {
    let short = |field: &String| {
        let name = field.split_inclusive('=').next().unwrap_or_default();
        let others = all.iter().flat_map(|it| &it.fields).filter(|it| it.starts_with(name));
        shortened_at_differences(field, others, TEXT_MAX)
    };
    NodeFields { node: state.node, fields: state.fields.iter().map(short).collect() }
}

/// Formats an invalid result for an error message, shortened to `TEXT_MAX` characters.
fn format_shortened(data: &Data) -> String {
    shortened(data.to_string(), TEXT_MAX)
}
