//! Properties that the scenario gives, as those of an assignment. They are a Python module of their
//! own, which the program cannot reach. They get plain copies of the nodes, so none of the program's
//! code runs in them.

use super::properties::{EVENTUALLY, INVARIANT, of_fault, outcome};
use super::run::Shared;
use crate::protocol::report::RunFault;
use crate::protocol::violation::{PropertyKind, Violation};
use bivouac_interpreter::{Argument, Data, Error, Machine, Program};
use bivouac_scenario::{Allowed, InputError, ParamReader};
use bivouac_sim::engine::Engine;
use bivouac_sim::{NodeId, Tick, Value};
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;
use std::sync::Arc;

const KEY: &str = "properties";
/// The fields of a node that come from the engine, whatever the program keeps under these names.
const OF_THE_ENGINE: [&str; 2] = ["decision", "crashed"];

/// The module with the properties.
#[derive(Debug)]
pub(super) struct GivenProperties {
    text: String,
    pub(super) program: Arc<Program>,
    /// How often each word stands in the text.
    words: BTreeMap<String, usize>,
}

/// The rest follows from the text.
impl PartialEq for GivenProperties {
    fn eq(&self, other: &Self) -> bool {
        self.text == other.text
    }
}

impl GivenProperties {
    /// `None` if the scenario gives none, or if they are refused.
    pub(super) fn read(reader: &mut ParamReader) -> Option<Arc<Self>> {
        Self::parse(reader.text(KEY)?).map_err(|error| reader.refuse_with(KEY, error)).ok()
    }

    fn parse(text: String) -> Result<Arc<Self>, InputError> {
        let program = Program::parse(&text).map_err(|it| InputError::of_program(KEY, &text, it))?;
        let mut words = BTreeMap::new();
        for word in text.split(|it: char| !it.is_alphanumeric() && it != '_') {
            *words.entry(word.to_owned()).or_default() += 1;
        }
        // A property with a misspelt name would let every program pass.
        let is_unused = |name: &&str| {
            !name.starts_with(INVARIANT)
                && !name.starts_with(EVENTUALLY)
                && words.get(*name) == Some(&1)
        };
        if let Some(name) = program.function_names().find(is_unused) {
            return Err(InputError::value(KEY, name, Allowed::Properties));
        }
        Ok(Arc::new(Self { text, program: program.into(), words }))
    }

    /// Whether they may read this field of `me`. The others are not copied.
    pub(super) fn mentions(&self, field: &str) -> bool {
        self.words.contains_key(field) && !OF_THE_ENGINE.contains(&field)
    }

    fn functions(&self, prefix: &'static str) -> impl Iterator<Item = &str> {
        self.program.function_names().filter(move |name| name.starts_with(prefix))
    }

    fn fault(&self, node: NodeId, t: Tick, error: Error) -> RunFault {
        RunFault { node, t, error: InputError::of_program(KEY, &self.text, error) }
    }
}

/// What the engine knows of a node.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
struct Status {
    lies: bool,
    crashed: bool,
    correct: bool,
    decision: Option<Value>,
}

/// Calls the properties whenever what they can read has changed. Their global variables last for the
/// whole run, so an invariant can keep a history.
#[derive(Debug)]
pub(super) struct GivenMonitor {
    given: Arc<GivenProperties>,
    shared: Rc<RefCell<Shared>>,
    machine: Option<Machine>,
    /// Each node as they saw it last. It has no fields before it starts.
    seen: Vec<(Status, Option<Data>)>,
    has_eventually: bool,
    /// What would be violated if the deadline were now.
    pending: Option<Violation>,
}

impl GivenMonitor {
    /// `None` if the scenario gives no function that could be called.
    pub(super) fn new(shared: &Rc<RefCell<Shared>>) -> Option<Self> {
        let given = shared.borrow().config.properties.clone()?;
        given.program.function_names().next()?;
        let has_eventually = given.functions(EVENTUALLY).next().is_some();
        let seen = vec![(Status::default(), None); shared.borrow().states.len()];
        let shared = shared.clone();
        Some(Self { given, shared, machine: None, seen, has_eventually, pending: None })
    }

    /// Whether all functions `eventually_` hold now. `None` if there are none.
    pub(super) fn eventually_holds(&self) -> Option<bool> {
        self.has_eventually.then(|| self.machine.is_some() && self.pending.is_none())
    }

    /// What is violated if the run ends at this tick.
    pub(super) fn at_deadline(&self, t: Tick) -> Option<Violation> {
        self.pending.clone().map(|violation| Violation { t, ..violation })
    }

    /// Checks the invariants, once all nodes have started.
    pub(super) fn observe(&mut self, engine: &Engine) -> Result<(), Violation> {
        let Some(node) = self.update(engine) else { return Ok(()) };
        let is_starting =
            |(it, fields): &(Status, Option<Data>)| fields.is_none() && !it.crashed && !it.lies;
        if self.seen.iter().any(is_starting) {
            return Ok(());
        }
        let (given, t, budget) = (&self.given, engine.now(), self.shared.borrow().budget.clone());
        let check = |machine: &mut Machine, prefix: &'static str, property, nodes: &Data| {
            given.functions(prefix).try_for_each(|function| {
                let result = machine.call(function, vec![Argument::Data(nodes.clone())], &mut ());
                let holds = result.map(|it| it.is_true()).map_err(|it| given.fault(node, t, it));
                outcome(holds, property, &function[prefix.len()..], t)
            })
        };
        let boot = || Machine::new(given.program.clone(), &[], budget.clone(), &mut ());
        let machine = self.machine.take().map_or_else(boot, Ok);
        let mut machine = machine.map_err(|it| of_fault(given.fault(node, t, it)))?;
        check(&mut machine, INVARIANT, PropertyKind::Invariant, &self.nodes(|it| !it.lies))?;
        if self.has_eventually {
            // They are asked early only to measure the program, so they must leave no trace.
            let (mut copy, correct) = (machine.copy(budget), self.nodes(|it| it.correct));
            self.pending = check(&mut copy, EVENTUALLY, PropertyKind::Termination, &correct).err();
            copy.release();
        }
        self.machine = Some(machine);
        Ok(())
    }

    /// Looks at all nodes. Returns one that has changed.
    fn update(&mut self, engine: &Engine) -> Option<NodeId> {
        let (shared, faults, mut changed) = (self.shared.borrow(), engine.faults(), None);
        for ((node, seen), state) in (0..).zip(&mut self.seen).zip(&shared.states) {
            let status = Status {
                lies: faults.lies(node),
                crashed: faults.crashed(node),
                correct: faults.is_correct(node),
                decision: engine.trace().tally().decided[node as usize].map(|(value, _)| value),
            };
            if !(status.lies && seen.0.lies) && (status, &state.fields) != (seen.0, &seen.1) {
                (*seen, changed) = ((status, state.fields.clone()), Some(node));
            }
        }
        changed
    }

    /// The argument of a property: a list of some of the nodes that have started.
    fn nodes(&self, counts: fn(&Status) -> bool) -> Data {
        let values = self.shared.borrow().values.clone();
        let node = |(status, fields): &(Status, Option<Data>)| {
            let Some(Data::Record(kind, fields)) = fields else { return None };
            let decision = status.decision.map_or(Data::None, |it| values.borrow().data(it));
            let own = OF_THE_ENGINE.map(String::from).into_iter();
            let own = own.zip([decision, Data::Bool(status.crashed)]);
            Some(Data::Record(kind, plain_fields(fields).chain(own).collect()))
        };
        Data::List(self.seen.iter().filter(|(status, _)| counts(status)).filter_map(node).collect())
    }
}

fn plain_fields(fields: &[(String, Data)]) -> impl Iterator<Item = (String, Data)> {
    fields.iter().map(|(name, data)| (name.clone(), plain(data, false)))
}

/// A value without the program's classes. A key of a dictionary or an element of a set must stay
/// hashable, so there every collection becomes a tuple.
fn plain(data: &Data, is_key: bool) -> Data {
    let all = |items: &[Data], is_key| items.iter().map(|item| plain(item, is_key)).collect();
    let record = |kind, fields: &[(String, Data)]| {
        if is_key {
            Data::Tuple(fields.iter().map(|(_, data)| plain(data, true)).collect())
        } else {
            Data::Record(kind, plain_fields(fields).collect())
        }
    };
    match data {
        Data::Name(name) => Data::Text(name.clone()),
        Data::Instance(_, state) => match state.values.first() {
            Some(value) => plain(value, is_key),
            None => record("object", &state.named),
        },
        Data::Record(kind, fields) => record(kind, fields),
        Data::List(items) if !is_key => Data::List(all(items, false)),
        Data::Set(items) if !is_key => Data::Set(all(items, true)),
        Data::List(items) | Data::Set(items) | Data::Tuple(items) => {
            Data::Tuple(all(items, is_key))
        }
        Data::Dict(pairs) => Data::Dict(
            pairs.iter().map(|(key, value)| (plain(key, true), plain(value, false))).collect(),
        ),
        _ => data.clone(),
    }
}
