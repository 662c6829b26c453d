//! The properties of a program: those of its problem, then those in Python. `docs/programs.md` has the
//! table of problems.

use crate::log::{self, Committed, History};
use crate::params::ProgramConfig;
use crate::python::{self, Fields, is_eventual};
use crate::run::Shared;
use crate::{COMMIT, SENDER};
use bivouac_interpreter::Data;
use bivouac_protocol::Scenario;
use bivouac_protocol::monitor::{Finding, Property};
use bivouac_protocol::properties::{FaultStatus, Nodes};
use bivouac_protocol::violation::{Violation, ViolationReason};
use bivouac_scenario::model::ProblemKind;
use bivouac_sim::{NodeId, Value};
use std::cell::RefCell;
use std::rc::Rc;

/// What properties read of the variables of a node, as they were after its last handler.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct NodeState {
    pub(crate) committed: Committed,
    /// What properties in Python can read; `None` before the start, and if there are none.
    pub(crate) fields: Option<Rc<Fields>>,
}

/// A moment of a run.
#[derive(Debug)]
pub(crate) struct State {
    pub(crate) decisions: Nodes<Value>,
    pub(crate) inputs: Vec<Value>,
    /// The commands that the scenario gives to nodes. They count as further inputs.
    proposed: Vec<Data>,
    /// Whether each node is crashed now.
    pub(crate) crashed: Vec<bool>,
    /// Whether there has been any fault.
    pub(crate) is_disturbed: bool,
    pub(crate) log: History,
    /// It has the [`NodeState`] of each node, and the table of values.
    pub(crate) shared: Rc<RefCell<Shared>>,
    pub(crate) python: Option<RefCell<python::Properties>>,
}

impl State {
    /// The state before the first event of a run.
    pub(crate) fn new(scenario: &Scenario, shared: &Rc<RefCell<Shared>>) -> Self {
        let config: &ProgramConfig = scenario.config();
        let budget = || shared.borrow().judging.clone();
        let python = config.properties.clone().map(|it| python::Properties::new(it, budget()));
        Self {
            decisions: Nodes {
                has_commander: config.problem == ProblemKind::Generals,
                ..Nodes::of(scenario)
            },
            inputs: scenario.inputs.clone(),
            proposed: scenario.schedule.iter().filter_map(log::command_in).collect(),
            crashed: vec![false; scenario.n as usize],
            is_disturbed: false,
            log: History::default(),
            shared: shared.clone(),
            python: python.map(RefCell::new),
        }
    }

    fn data(&self, value: Value) -> Data {
        self.shared.borrow().values.borrow().data(value)
    }

    fn name(&self, value: Value) -> String {
        let names = self.shared.borrow().values.borrow().names();
        names.get(usize::from(value.0)).map(ToString::to_string).unwrap_or_default()
    }

    fn wrong(&self, reason: ViolationReason, nodes: &[NodeId], values: &[Value]) -> Violation {
        Violation::new(reason, nodes.into(), values.iter().map(|&it| self.name(it)).collect())
    }

    fn honest_inputs(&self) -> impl Iterator<Item = (NodeId, Value)> {
        self.decisions.honest().map(|(node, _)| (node, self.inputs[node as usize]))
    }

    /// The correct nodes that have not committed one of these commands.
    pub(crate) fn lacking(&self, commands: &[&str]) -> impl Iterator<Item = NodeId> {
        self.decisions.correct().map(|(node, _)| node).filter(move |&node| {
            let shared = self.shared.borrow();
            !commands.iter().all(|it| shared.states[node as usize].committed.has(it))
        })
    }

    /// Whether the sender of a broadcast has failed.
    pub(crate) fn has_faulty_sender(&self) -> bool {
        self.decisions.roles[SENDER as usize] != FaultStatus::Correct
    }

    /// The error in a property in Python, if there has been one.
    pub(crate) fn property_error(&self) -> Option<Violation> {
        self.python.as_ref()?.borrow().error.clone()
    }
}

pub(crate) fn properties(scenario: &Scenario) -> Vec<Property<State>> {
    let config: &ProgramConfig = scenario.config();
    let logs_agree = config.has_log.then(|| {
        Property::always("log_agreement", "log-agreement", |state: &State, _| {
            state.log.conflict.clone().map_or(Finding::Held, Finding::from)
        })
    });
    let mut all = match config.problem {
        ProblemKind::Custom => Vec::new(),
        ProblemKind::Log => logs_agree.into_iter().chain(of_log(scenario)).collect(),
        problem => of_decisions(problem, scenario.values).into_iter().chain(logs_agree).collect(),
    };
    all.extend(config.properties.iter().flat_map(|it| &it.names).map(|name| in_python(name)));
    all
}

fn of_decisions(problem: ProblemKind, values: u8) -> [Property<State>; 3] {
    let agreement = if problem == ProblemKind::NonuniformConsensus {
        Property::always("agreement", "nonuniform-agreement", |state: &State, is_over| {
            state.decisions.nonuniform_agreement(is_over, &|it| state.name(it))
        })
    } else {
        Property::always("agreement", "agreement", |state: &State, is_over| {
            state.decisions.agreement(is_over, &|it| state.name(it))
        })
    };
    let termination = if problem == ProblemKind::ReliableBroadcast {
        Property::eventually("termination", "all-or-none", all_or_none)
    } else {
        Property::eventually("termination", "termination", |state: &State, _| {
            state.decisions.all_have_one(ViolationReason::Undecided)
        })
    };
    [agreement, validity(problem, values), termination]
}

/// The scenario has so many `values`. A program may compute others.
fn validity(problem: ProblemKind, values: u8) -> Property<State> {
    let each = |definition, objection: fn(&State, NodeId, Value) -> Option<Violation>| {
        Property::always("validity", definition, move |state: &State, is_over| {
            state.decisions.validity(is_over, |node, value| {
                let is_known =
                    value.0 < values || state.proposed.iter().any(|it| *it == state.data(value));
                let unknown = || state.wrong(ViolationReason::NotAValue, &[node], &[value]);
                if is_known { objection(state, node, value) } else { Some(unknown()) }
            })
        })
    };
    match problem {
        ProblemKind::Agreement => each("any-value", |_, _, _| None),
        ProblemKind::Commit => each("commit", against_commit),
        ProblemKind::Election => each("election", against_leader),
        ProblemKind::Broadcast | ProblemKind::Generals | ProblemKind::ReliableBroadcast => {
            Property::always("validity", "sender", |state: &State, is_over| {
                state.decisions.obeys(state.inputs[SENDER as usize], is_over, &|it| state.name(it))
            })
        }
        _ => Property::always("validity", "unanimous", |state: &State, is_over| {
            let inputs = || state.honest_inputs().map(|(_, input)| input);
            if state.proposed.iter().any(|it| inputs().all(|input| state.data(input) != *it)) {
                return Finding::Vacuous;
            }
            state.decisions.keeps_unanimous(inputs(), is_over, &|it| state.name(it))
        }),
    }
}

/// Nodes commit only if all are for it. Then they abort only after a fault (Lynch 1996, 7.3).
fn against_commit(state: &State, node: NodeId, value: Value) -> Option<Violation> {
    match state.honest_inputs().find(|&(_, input)| input != COMMIT) {
        Some((other, input)) if value == COMMIT => {
            Some(state.wrong(ViolationReason::Commit, &[node, other], &[value, input]))
        }
        None if value != COMMIT && !state.is_disturbed => {
            Some(state.wrong(ViolationReason::Abort, &[node], &[value, COMMIT]))
        }
        _ => None,
    }
}

/// The leader is an input, and no correct node has a larger one.
fn against_leader(state: &State, node: NodeId, value: Value) -> Option<Violation> {
    let table = state.shared.borrow().values.clone();
    let inputs = state.decisions.correct().map(|(node, _)| state.inputs[node as usize]);
    let largest = inputs.max_by(|&one, &two| table.borrow().compare(one, two)).unwrap_or(value);
    let is_valid = state.inputs.contains(&value) && table.borrow().compare(largest, value).is_le();
    (!is_valid).then(|| state.wrong(ViolationReason::NotLargest, &[node], &[value, largest]))
}

/// If the sender is faulty, all correct nodes decide or none does (Bracha 1987).
fn all_or_none(state: &State, is_over: bool) -> Finding {
    if state.has_faulty_sender() && state.decisions.honest().all(|(_, value)| value.is_none()) {
        return if is_over { Finding::Vacuous } else { Finding::Open };
    }
    state.decisions.all_have_one(ViolationReason::Undecided)
}

/// Only the commands of the client must be committed. Nobody repeats the other requests.
fn of_log(scenario: &Scenario) -> impl Iterator<Item = Property<State>> {
    let validity = Property::always("validity", "requested", |state: &State, _| {
        state.log.unrequested.clone().map_or(Finding::Held, Finding::from)
    });
    let commands = log::commands(scenario);
    let termination =
        Property::eventually("termination", "log-termination", move |state: &State, _| match state
            .lacking(&commands)
            .collect::<Vec<_>>()
        {
            nodes if nodes.is_empty() => Finding::Held,
            nodes => Violation::new(ViolationReason::Uncommitted, nodes, Vec::new()).into(),
        });
    let has_client = scenario.config::<ProgramConfig>().has_client;
    std::iter::once(validity).chain(has_client.then_some(termination))
}

/// An invariant gets the nodes that are not Byzantine, and `eventually_` the correct ones. Both wait
/// until these have started.
fn in_python(name: &str) -> Property<State> {
    let function = name.to_owned();
    let predicate = move |state: &State, is_over| {
        let counts = |(_, role): &(usize, &FaultStatus)| match role {
            FaultStatus::Byzantine => false,
            FaultStatus::Crashed => !is_eventual(&function),
            FaultStatus::Correct | FaultStatus::Restarted => true,
        };
        let ids = || state.decisions.roles.iter().enumerate().filter(counts).map(|(id, _)| id);
        let shared = state.shared.borrow();
        let node = |id: usize| {
            let decision = state.decisions.values[id].map_or(Data::None, |it| state.data(it));
            let (fields, crashed) = (shared.states[id].fields.clone()?, state.crashed[id]);
            Some(python::Node { id, fields, decision, crashed })
        };
        match (&state.python, ids().map(node).collect::<Option<Vec<_>>>()) {
            _ if ids().next().is_none() => Finding::Vacuous,
            (Some(python), Some(nodes)) => python.borrow_mut().call(&function, &nodes, is_over),
            _ => Finding::Open,
        }
    };
    if is_eventual(name) {
        Property::eventually(name.to_owned(), "python", predicate)
    } else {
        Property::always(name.to_owned(), "python", predicate)
    }
}
