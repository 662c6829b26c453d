//! The properties by which a Python program is judged: those of the problem that it must solve,
//! such as consensus, followed by those written in Python. `docs/programs.md` lists the problems.

use crate::clients::log_client::log_commands;
use crate::commands::linearizability::Linearizability;
use crate::commands::log::LogHistory;
use crate::commands::store;
use crate::config::{BROADCAST_SENDER, ProgramConfig};
use crate::node::shared::Shared;
use crate::properties::custom_object::CustomObject;
use crate::python_properties::calls::NodeStatus;
use crate::python_properties::module::is_eventual;
use bivouac_interpreter::Data;
use bivouac_protocol::Scenario;
use bivouac_protocol::monitor::{Finding, Property};
use bivouac_protocol::properties::{FaultStatus, Nodes};
use bivouac_protocol::report::Measures;
use bivouac_protocol::violation::{Violation, ViolationReason};
use bivouac_scenario::model::ProblemKind;
use bivouac_sim::{NodeId, Value};
use std::cell::RefCell;
use std::rc::Rc;

/// The value that means "commit" in atomic commit, and that any single node can veto.
const COMMIT: Value = Value(0);

/// The state of a program's run at one moment, as the properties see it.
#[derive(Debug)]
pub(crate) struct RunState {
    pub(crate) decisions: Nodes<Value>,
    inputs: Vec<Value>,
    /// The commands of the client requests in the scenario's schedule. For the validity property, a
    /// node may decide these as well as the scenario's values.
    proposed: Vec<Data>,
    /// Whether each node is crashed now.
    pub(crate) crashed: Vec<bool>,
    /// Whether there has been any fault.
    pub(crate) is_disturbed: bool,
    pub(crate) log: LogHistory,
    /// How many messages each node has sent to others.
    pub(crate) sent: Vec<u32>,
    /// Whether the clients' answers so far are linearizable. [`Self::judge_answers`] updates this.
    pub(crate) linearizability: Linearizability,
    custom_object: CustomObject,
    /// The run's shared state, which holds the logs, the Python properties and the table of values.
    pub(crate) shared: Rc<RefCell<Shared>>,
}

impl RunState {
    /// The state before the first event of a run.
    pub(crate) fn new(scenario: &Scenario, shared: &Rc<RefCell<Shared>>) -> Self {
        let config: &ProgramConfig = scenario.config();
        let command_of = |entry| shared.borrow_mut().commands.of_entry(entry);
        Self {
            decisions: Nodes {
                has_commander: config.problem == ProblemKind::Generals,
                ..Nodes::of(scenario)
            },
            inputs: scenario.inputs.clone(),
            proposed: scenario.schedule.iter().filter_map(command_of).collect(),
            crashed: vec![false; scenario.n as usize],
            is_disturbed: false,
            log: LogHistory::default(),
            sent: vec![0; scenario.n as usize],
            linearizability: Linearizability::Holds,
            custom_object: CustomObject::default(),
            shared: shared.clone(),
        }
    }

    fn data(&self, value: Value) -> Data {
        self.shared.borrow().values.borrow().data(value)
    }

    fn name(&self, value: Value) -> String {
        let names = self.shared.borrow().values.borrow().names();
        names.get(usize::from(value.0)).map_or_default(ToString::to_string)
    }

    fn wrong(&self, reason: ViolationReason, nodes: &[NodeId], values: &[Value]) -> Violation {
        Violation::new(reason, nodes.into(), values.iter().map(|&it| self.name(it)).collect())
    }

    fn honest_inputs(&self) -> impl Iterator<Item = (NodeId, Value)> {
        self.decisions.honest_nodes().map(|(node, _)| (node, self.inputs[node as usize]))
    }

    /// The correct nodes that have not committed one of these commands.
    fn nodes_lacking_commit(&self, commands: &[&str]) -> impl Iterator<Item = NodeId> {
        self.decisions.correct_nodes().map(|(node, _)| node).filter(move |&node| {
            let shared = self.shared.borrow();
            !commands.iter().all(|it| shared.logs[node as usize].has(it))
        })
    }

    /// Whether an honest node that is running has committed `command`.
    pub(crate) fn is_committed(&self, command: &str) -> bool {
        let shared = self.shared.borrow();
        let mut honest = self.decisions.honest_nodes().map(|(node, _)| node as usize);
        honest.any(|node| !self.crashed[node] && shared.logs[node].has(command))
    }

    /// Checks whether the history is still linearizable after the new answers. Once a search has
    /// run out of steps, no further search is started.
    pub(crate) fn judge_answers(&mut self) {
        let Shared { history, python, config, .. } = &mut *self.shared.borrow_mut();
        for index in history.unjudged.drain(..) {
            let commands = &history.commands;
            self.linearizability = match python {
                _ if self.linearizability != Linearizability::Holds => continue,
                Some(python) if config.has_apply() => self.custom_object.judge(commands, python),
                _ if config.problem == ProblemKind::Store && store::is_read(&commands[index]) => {
                    store::judge_key(commands, index)
                }
                _ => continue,
            };
        }
    }

    /// The nodes that are passed to a property written in Python: all non-Byzantine ones or, with
    /// `only_correct`, only the correct ones.
    fn node_statuses(&self, only_correct: bool) -> Vec<NodeStatus> {
        let counts = |&id: &usize| match self.decisions.roles[id] {
            FaultStatus::Byzantine => false,
            FaultStatus::Crashed => !only_correct,
            FaultStatus::Correct | FaultStatus::Restarted => true,
        };
        let status = |id: usize| NodeStatus {
            id,
            decision: self.decisions.values[id].map_or(Data::None, |value| self.data(value)),
            crashed: self.crashed[id],
            sent: self.sent[id],
        };
        (0..self.crashed.len()).filter(counts).map(status).collect()
    }

    /// Evaluates the measures written in Python (`measure_…`).
    pub(crate) fn evaluate_measures(&self) -> Measures {
        let mut nodes = self.node_statuses(false);
        let Shared { python, history, .. } = &mut *self.shared.borrow_mut();
        let Some(python) = python else { return Measures::new() };
        nodes.retain(|node| python.copies.has_started(node.id));
        python.evaluate_measures(&nodes, history)
    }

    /// Whether the sender of a broadcast has failed.
    pub(crate) fn has_faulty_sender(&self) -> bool {
        self.decisions.roles[BROADCAST_SENDER as usize] != FaultStatus::Correct
    }

    /// The error in a property in Python, if there has been one.
    pub(crate) fn property_error(&self) -> Option<Violation> {
        self.shared.borrow().python.as_ref()?.error.clone()
    }
}

pub(crate) fn problem_properties(scenario: &Scenario) -> Vec<Property<RunState>> {
    let config: &ProgramConfig = scenario.config();
    let mut all = match config.problem {
        ProblemKind::Custom => Vec::from_iter(config.has_apply().then(linearizability_property)),
        ProblemKind::Store => vec![linearizability_property(), all_answered(config)],
        ProblemKind::Log => of_log(scenario).collect(),
        problem => decision_properties(problem, scenario.values).into(),
    };
    let names = config.properties.iter().flat_map(|module| &module.names);
    all.extend(names.enumerate().map(|(index, name)| in_python(index, name)));
    all
}

fn decision_properties(problem: ProblemKind, values: u8) -> [Property<RunState>; 3] {
    let agreement = if problem == ProblemKind::NonuniformConsensus {
        Property::always("agreement", "nonuniform-agreement", |state: &RunState, is_over| {
            state.decisions.nonuniform_agreement(is_over, &|it| state.name(it))
        })
    } else {
        Property::always("agreement", "agreement", |state: &RunState, is_over| {
            state.decisions.check_agreement(is_over, &|it| state.name(it))
        })
    };
    let termination = if problem == ProblemKind::ReliableBroadcast {
        Property::eventually("termination", "all-or-none", all_or_none)
    } else {
        Property::eventually("termination", "termination", |state: &RunState, _| {
            state.decisions.all_have_value(ViolationReason::Undecided)
        })
    };
    [agreement, validity_property(problem, values), termination]
}

/// The validity property of `problem`. `values` is the number of values in the scenario; deciding
/// any other value, unless a client requested it, is a violation.
fn validity_property(problem: ProblemKind, values: u8) -> Property<RunState> {
    let each = |definition, objection: fn(&RunState, NodeId, Value) -> Option<Violation>| {
        Property::always("validity", definition, move |state: &RunState, is_over| {
            state.decisions.check_validity(is_over, |node, value| {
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
            Property::always("validity", "sender", |state: &RunState, is_over| {
                state.decisions.check_commander_obeyed(
                    state.inputs[BROADCAST_SENDER as usize],
                    is_over,
                    &|it| state.name(it),
                )
            })
        }
        _ => Property::always("validity", "unanimous", |state: &RunState, is_over| {
            let inputs = || state.honest_inputs().map(|(_, input)| input);
            if state.proposed.iter().any(|it| inputs().all(|input| state.data(input) != *it)) {
                return Finding::Vacuous;
            }
            state.decisions.unanimous_validity(inputs(), is_over, &|it| state.name(it))
        }),
    }
}

/// Checks a decision in atomic commit: a node may commit only if all voted to commit, and in that
/// case may abort only after a fault (Lynch 1996, section 7.3).
fn against_commit(state: &RunState, node: NodeId, value: Value) -> Option<Violation> {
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

/// Checks a decision in leader election: it must be an input, and no correct node may have a larger
/// one.
fn against_leader(state: &RunState, node: NodeId, value: Value) -> Option<Violation> {
    let table = state.shared.borrow().values.clone();
    let inputs = state.decisions.correct_nodes().map(|(node, _)| state.inputs[node as usize]);
    let largest = inputs.max_by(|&one, &two| table.borrow().compare(one, two)).unwrap_or(value);
    let is_valid = state.inputs.contains(&value) && table.borrow().compare(largest, value).is_le();
    (!is_valid).then(|| state.wrong(ViolationReason::NotLargest, &[node], &[value, largest]))
}

/// The termination property of reliable broadcast: all correct nodes must decide, but if the sender
/// is faulty, it is also fine if none does (Bracha 1987).
fn all_or_none(state: &RunState, is_over: bool) -> Finding {
    if state.has_faulty_sender()
        && state.decisions.correct_nodes().all(|(_, value)| value.is_none())
    {
        return if is_over { Finding::Vacuous } else { Finding::Open };
    }
    state.decisions.all_have_value(ViolationReason::Undecided)
}

/// The properties of a replicated log. Its termination property only requires the commands of the
/// built-in client to be committed, because requests in the schedule are sent once and may be lost.
fn of_log(scenario: &Scenario) -> impl Iterator<Item = Property<RunState>> {
    let agreement = Property::always("log_agreement", "log-agreement", |state: &RunState, _| {
        state.log.conflict.clone().map_or(Finding::Held, Finding::from)
    });
    let validity = Property::always("validity", "requested", |state: &RunState, _| {
        state.log.unrequested.clone().map_or(Finding::Held, Finding::from)
    });
    let commands = log_commands(scenario);
    let all_commit = move |state: &RunState, _| {
        let lacking: Vec<NodeId> = state.nodes_lacking_commit(&commands).collect();
        if lacking.is_empty() {
            return Finding::Held;
        }
        Violation::new(ViolationReason::Uncommitted, lacking, Vec::new()).into()
    };
    let termination = Property::eventually("termination", "log-termination", all_commit);
    let has_log_client = scenario.config::<ProgramConfig>().has_log_client;
    [agreement, validity].into_iter().chain(has_log_client.then_some(termination))
}

fn linearizability_property() -> Property<RunState> {
    Property::always("linearizability", "linearizability", |state: &RunState, _| {
        let Linearizability::Violated(indices) = &state.linearizability else {
            let holds = state.linearizability == Linearizability::Holds;
            return if holds { Finding::Held } else { Finding::Open };
        };
        let history = &state.shared.borrow().history;
        history
            .build_violation(ViolationReason::NotLinearizable, indices, |it| it.answered_by)
            .into()
    })
}

/// The liveness property that every command is answered. Without retries, a request or reply may be
/// lost or forgotten in a crash. The property then only requires a reply to each command that
/// reaches a node that never crashes.
fn all_answered(config: &ProgramConfig) -> Property<RunState> {
    let retries = config.workload.as_ref().is_none_or(|workload| workload.retries);
    let definition = if retries { "answered" } else { "answered-if-reached" };
    Property::eventually("termination", definition, move |state: &RunState, is_over| {
        let history = &state.shared.borrow().history;
        if state.decisions.correct_nodes().next().is_none() {
            return Finding::Vacuous;
        }
        if history.busy_clients > 0 && !is_over {
            return Finding::Open;
        }
        let is_correct =
            |node: NodeId| state.decisions.roles[node as usize] == FaultStatus::Correct;
        let owed = history
            .unanswered_indices()
            .filter(|&index| retries || history.is_ignored(index, is_correct));
        match owed.collect::<Vec<_>>() {
            owed if !owed.is_empty() => history
                .build_violation(ViolationReason::Unanswered, &owed, |it| Some(it.client))
                .into(),
            _ if history.busy_clients > 0 => Finding::Open,
            _ => Finding::Held,
        }
    })
}

/// Wraps the Python function `name`, number `index` among the properties of its source, as a
/// `Property`. An invariant receives all non-Byzantine nodes, and an `eventually_` function the
/// correct ones. Neither is called until those nodes have started.
fn in_python(index: usize, name: &str) -> Property<RunState> {
    let is_eventual = is_eventual(name);
    let predicate = move |state: &RunState, is_over| {
        let nodes = state.node_statuses(is_eventual);
        if nodes.is_empty() {
            return Finding::Vacuous;
        }
        let Shared { python, history, .. } = &mut *state.shared.borrow_mut();
        let python = python.as_mut().expect("the run has properties in Python");
        python.judge(index, nodes, is_over, history)
    };
    if is_eventual {
        Property::eventually(name.to_owned(), "python", predicate)
    } else {
        Property::always(name.to_owned(), "python", predicate)
    }
}
