//! Checks the properties of a program after each handler, and ends a run that has a fault model.
//!
//! A run ends at its first violation. So a node counts as correct until it fails: the run so far is
//! also the beginning of one in which it never does.

use super::given::GivenMonitor;
use super::params::{KEY, ProgramConfig};
use super::run::Shared;
use super::steps::Judgement;
use super::{COMMIT, SENDER};
use crate::protocol::report::RunFault;
use crate::protocol::violation::{NodeFields, PropertyKind, Violation};
use crate::protocol::{Scenario, purposes};
use bivouac_interpreter::{Argument, Data, Machine, Problem, Program};
use bivouac_scenario::model::{Model, ProblemKind};
use bivouac_scenario::{Allowed, InputError};
use bivouac_sim::engine::{Engine, Faults, Monitor};
use bivouac_sim::rng::{Draws, below};
use bivouac_sim::schedule::{Action, ScheduleEntry};
use bivouac_sim::{NodeId, Round, Tick, Value};
use std::cell::RefCell;
use std::rc::Rc;
use std::sync::Arc;

pub(super) const INVARIANT: &str = "invariant_";
pub(super) const EVENTUALLY: &str = "eventually_";
/// How many rounds a run goes on after termination.
const GRACE_ROUNDS: Round = 2;
/// The commands of the client of a replicated log.
const COMMANDS: [&str; 3] = ["x", "y", "z"];
/// The fields of `me` that no program changes, and that say nothing about a violation.
const CONSTANTS: [&str; 6] = ["id", "n", "f", "values", "neighbours", "rounds"];
/// The most characters of a field in a violation.
const FIELD_MAX: usize = 120;

fn is_property(function: &str) -> bool {
    function.starts_with(INVARIANT) || function.starts_with(EVENTUALLY)
}

/// Whether a program has properties of its own.
pub(super) fn has_own(program: &Program) -> bool {
    program.function_names().any(is_property)
}

/// The properties that are checked beside agreement and validity.
pub(super) fn names(scenario: &Scenario) -> Vec<String> {
    let config = scenario.config::<ProgramConfig>();
    let program = config.properties.as_ref().map_or(&config.program, |given| &given.program);
    let built_in: &[&str] = match scenario.model.as_ref().and_then(|model| model.problem) {
        Some(ProblemKind::Custom) => &["integrity"],
        _ => &["termination", "integrity", "log_agreement"],
    };
    let own = program.function_names().filter(|name| is_property(name));
    built_in.iter().copied().chain(own).map(String::from).collect()
}

/// What properties read of a node, as it was after its last handler.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct NodeState {
    /// `me.log[:me.committed]`.
    committed: Vec<Data>,
    /// Whether `me.log` is shorter than `me.committed`.
    is_short: bool,
    /// The fields of `me` that properties in Python can read, if there are any.
    pub(super) fields: Option<Data>,
}

impl NodeState {
    pub(super) fn of(machine: &mut Machine, fields: Option<Data>) -> Self {
        let (mut committed, mut is_short) = (Vec::new(), false);
        if let Some(Data::Int(count @ 1..)) = machine.field("committed")
            && let Some(Data::List(log) | Data::Tuple(log)) = machine.field("log")
        {
            let count = usize::try_from(count).unwrap_or(usize::MAX);
            (is_short, committed) = (log.len() < count, log);
            committed.truncate(count);
        }
        Self { committed, is_short, fields }
    }

    pub(super) fn has_log(&self) -> bool {
        !self.committed.is_empty()
    }
}

/// The command in an entry of a log.
fn command_of(entry: &Data) -> &Data {
    match entry {
        Data::Tuple(items) => items.last().unwrap_or(entry),
        // A named tuple or a data class.
        Data::Instance(_, state) => state.named.last().map_or(entry, |(_, last)| last),
        _ => entry,
    }
}

/// The client of a replicated log. It repeats each command at random nodes until all correct nodes
/// have committed it. It is no fault, so it follows from the seed.
#[derive(Debug)]
struct Client {
    draws: Draws,
    /// The least time between two requests.
    interval: Tick,
    /// Their order and number differ between runs, so that no program can know its log beforehand.
    commands: Vec<&'static str>,
    /// How many of them it has begun to request.
    begun: usize,
    /// The tick of its last request. One that no node takes does not advance the time of the run.
    last: Tick,
}

impl Client {
    fn new(scenario: &Scenario) -> Self {
        let mut choice = Draws::new(scenario.seed, purposes::CLIENT, &[0]);
        let mut commands = COMMANDS.to_vec();
        commands.sort_by_cached_key(|_| choice.next_u64());
        if below(8, choice.next_u64()) == 0 {
            commands.pop();
        }
        let draws = Draws::new(scenario.seed, purposes::CLIENT, &[]);
        Self { draws, interval: scenario.network.delay, commands, begun: 0, last: 0 }
    }
}

/// The monitor of a program.
#[derive(Debug)]
pub(super) struct Properties {
    model: Arc<Model>,
    problem: ProblemKind,
    shared: Rc<RefCell<Shared>>,
    inputs: Vec<Value>,
    /// How many values the scenario has.
    values: u8,
    client: Client,
    /// Whether the decision of each node has been checked.
    decided: Vec<bool>,
    first_decision: Option<(Tick, NodeId, Value)>,
    sender_failed: bool,
    /// Each entry that was ever committed, and who did so first.
    log: Vec<(NodeId, Data)>,
    /// How many entries each node had committed after its last handler.
    lengths: Vec<usize>,
    /// Since when all correct nodes are done.
    pub(super) terminated: Option<Tick>,
    violation: Option<Violation>,
    given: Option<GivenMonitor>,
}

impl Monitor for Properties {
    fn observe(&mut self, engine: &mut Engine, node: Option<NodeId>) {
        if self.violation.is_some() {
            return;
        }
        self.sender_failed |= engine.faults().crashed(SENDER) || engine.faults().lies(SENDER);
        self.violation = self.check_safety(engine, node).err();
        if let (None, Some(given)) = (&self.violation, &mut self.given) {
            self.violation = given.observe(engine).err();
        }
        if self.violation.is_some() || !engine.is_open() {
            return engine.halt();
        }
        if self.problem == ProblemKind::Log && !engine.faults().awaits_request() {
            self.request(engine);
        }
        let is_eventual = self.given.as_ref().and_then(GivenMonitor::eventually_holds);
        let is_done = is_eventual.unwrap_or(self.problem != ProblemKind::Custom)
            && self.waiting(engine).next().is_none()
            && !engine.faults().awaits_recovery();
        self.terminated = is_done.then(|| self.terminated.unwrap_or(engine.now()));
        let may_end = || is_eventual.is_none() && self.functions(EVENTUALLY).is_empty();
        if let Some(tick) = self.terminated.filter(|_| may_end()) {
            engine.set_timeout(tick + self.model.grace());
            engine.limit_rounds(GRACE_ROUNDS);
        } else {
            // A faulty sender may begin its broadcast at any time.
            let begun = self.first_decision.filter(|_| self.may_stay_undecided());
            let stable = engine.faults().stable().max(begun.map_or(0, |(tick, ..)| tick));
            engine.set_timeout(self.model.due(stable));
        }
    }
}

impl Properties {
    /// `None` if the scenario has no model.
    pub(super) fn new(scenario: &Scenario, shared: &Rc<RefCell<Shared>>) -> Option<Self> {
        let model = scenario.model.clone()?;
        Some(Self {
            problem: model.problem?,
            model,
            shared: shared.clone(),
            inputs: scenario.inputs.clone(),
            values: scenario.values,
            client: Client::new(scenario),
            decided: vec![false; scenario.n as usize],
            first_decision: None,
            sender_failed: false,
            log: Vec::new(),
            lengths: vec![0; scenario.n as usize],
            terminated: None,
            violation: None,
            given: GivenMonitor::new(shared),
        })
    }

    /// The violation of the finished run, with the fields of its nodes. A run ends at its first
    /// violation, so these fields are those that the property was called with.
    pub(super) fn violation_with_states(&self, engine: &Engine) -> Option<Violation> {
        let violation = self.violation(engine)?;
        let is_given = |node: &NodeId| {
            violation.property == PropertyKind::Invariant || engine.faults().is_correct(*node)
        };
        let nodes = self.honest(engine).filter(|_| violation.name.is_some()).filter(is_given);
        let states = nodes.filter_map(|node| self.fields_of(engine, node)).collect();
        Some(Violation { states, ..violation })
    }

    /// `None` if the node has not started, or if there is nothing to say about it.
    fn fields_of(&self, engine: &Engine, node: NodeId) -> Option<NodeFields> {
        let shared = self.shared.borrow();
        let Some(Data::Record(_, own)) = &shared.states[node as usize].fields else { return None };
        let own = own.iter().filter(|(name, _)| !CONSTANTS.contains(&name.as_str()));
        let decision = Observed::decision(engine, node).map(|it| shared.values.borrow().data(it));
        let fields = own
            .map(|(name, data)| format!("{name}={data}"))
            .chain(decision.map(|data| format!("decision={data}")))
            .chain(engine.faults().crashed(node).then(|| "crashed=True".into()));
        let shortened = |mut field: String| {
            if let Some((end, _)) = field.char_indices().nth(FIELD_MAX) {
                field.replace_range(end.., "…");
            }
            field
        };
        let fields: Vec<String> = fields.map(shortened).collect();
        (!fields.is_empty()).then_some(NodeFields { node, fields })
    }

    fn violation(&self, engine: &(impl Observed + ?Sized)) -> Option<Violation> {
        if self.violation.is_some() {
            return self.violation.clone();
        }
        let waiting: Vec<NodeId> = self.waiting(engine).collect();
        let is_excused = self.may_stay_undecided() && self.first_decision.is_none();
        if !waiting.is_empty() && !is_excused {
            return Some(Violation::new(PropertyKind::Termination, engine.now(), waiting));
        }
        if let Some(given) = &self.given {
            return given.at_deadline(engine.now());
        }
        self.check_own(engine, EVENTUALLY, PropertyKind::Termination, self.correct(engine)).err()
    }

    fn may_stay_undecided(&self) -> bool {
        self.problem == ProblemKind::ReliableBroadcast && self.sender_failed
    }

    /// The nodes that are not Byzantine.
    fn honest(&self, engine: &(impl Observed + ?Sized)) -> impl Iterator<Item = NodeId> {
        (0..self.decided.len() as NodeId).filter(|&node| !engine.faults().lies(node))
    }

    /// Those of them that have not crashed for ever.
    fn correct(&self, engine: &(impl Observed + ?Sized)) -> impl Iterator<Item = NodeId> {
        (0..self.decided.len() as NodeId).filter(|&node| engine.faults().is_correct(node))
    }

    /// The correct nodes that have not terminated.
    fn waiting(&self, engine: &(impl Observed + ?Sized)) -> impl Iterator<Item = NodeId> {
        self.correct(engine).filter(|&node| match self.problem {
            ProblemKind::Custom => false,
            ProblemKind::Generals if node == SENDER => false,
            ProblemKind::Log => !self.client.commands.iter().all(|it| self.has_committed(node, it)),
            _ => !self.decided[node as usize],
        })
    }

    fn has_committed(&self, node: NodeId, command: &str) -> bool {
        let is_it = |entry| matches!(command_of(entry), Data::Text(text) if text == command);
        let shared = self.shared.borrow();
        shared.states[node as usize].committed.iter().any(is_it)
    }

    fn request(&mut self, engine: &mut Engine) {
        let is_open =
            |command: &&str| self.correct(engine).any(|node| !self.has_committed(node, command));
        let begun = self.client.commands[..self.client.begun].iter();
        let mut open: Vec<&str> = begun.copied().filter(is_open).collect();
        let Client { draws, interval, commands, begun, last } = &mut self.client;
        let mut random = |limit: u64| below(limit, draws.next_u64());
        if *begun < commands.len() && (open.is_empty() || random(4) == 0) {
            open = vec![commands[*begun]];
            *begun += 1;
        }
        let Some(command) = open.get(random(open.len() as u64) as usize) else { return };
        let now = engine.now().max(*last);
        let tick = now + 1 + random(8 * *interval + now / 32);
        *last = tick;
        let node = random(self.decided.len() as u64) as NodeId;
        engine.schedule(ScheduleEntry::At(tick, Action::Request(node, format!("'{command}'"))));
    }

    fn check_safety(
        &mut self,
        engine: &(impl Observed + ?Sized),
        node: Option<NodeId>,
    ) -> Result<(), Violation> {
        if let Some(fault) = self.shared.borrow().fault() {
            return Err(of_fault(fault.clone()));
        }
        let Some(node) = node else { return Ok(()) };
        if self.problem != ProblemKind::Custom && !engine.faults().lies(node) {
            self.check_decision(engine, node)?;
            // It is unknown whether a node committed before it crashed in this handler.
            if !engine.faults().crashed(node) {
                self.check_log(engine.now(), node)?;
            }
        }
        if !std::mem::take(&mut self.shared.borrow_mut().has_changed) {
            return Ok(());
        }
        self.check_own(engine, INVARIANT, PropertyKind::Invariant, self.honest(engine))
    }

    fn check_decision(
        &mut self,
        engine: &(impl Observed + ?Sized),
        node: NodeId,
    ) -> Result<(), Violation> {
        let Some(value) = engine.decision(node) else { return Ok(()) };
        if std::mem::replace(&mut self.decided[node as usize], true)
            || (self.problem == ProblemKind::Generals && node == SENDER)
        {
            return Ok(());
        }
        let (_, first, agreed) = *self.first_decision.get_or_insert((engine.now(), node, value));
        if value != agreed {
            Err(Violation::new(PropertyKind::Agreement, engine.now(), vec![first, node]))
        } else if self.is_valid(engine, value) {
            Ok(())
        } else {
            Err(Violation::new(PropertyKind::Validity, engine.now(), vec![node]))
        }
    }

    fn is_valid(&self, engine: &(impl Observed + ?Sized), value: Value) -> bool {
        let input = |node: NodeId| self.inputs[node as usize];
        let mut inputs = self.honest(engine).map(input);
        let unanimous = inputs.next().filter(|&first| inputs.all(|other| other == first));
        match self.problem {
            ProblemKind::Consensus => unanimous.is_none_or(|all| all == value),
            ProblemKind::Agreement => value.0 < self.values,
            ProblemKind::Broadcast | ProblemKind::Generals | ProblemKind::ReliableBroadcast => {
                self.sender_failed || value == input(SENDER)
            }
            ProblemKind::Commit if value == COMMIT => unanimous == Some(COMMIT),
            ProblemKind::Commit => {
                let may_abort = self.model.asynchronous || engine.faults().any_so_far();
                value.0 < self.values && (unanimous != Some(COMMIT) || may_abort)
            }
            ProblemKind::Election => {
                let table = self.shared.borrow().values.clone();
                let is_at_most = |node| table.borrow().compare(input(node), value).is_le();
                self.inputs.contains(&value) && self.correct(engine).all(is_at_most)
            }
            ProblemKind::Log | ProblemKind::Custom => true,
        }
    }

    fn check_log(&mut self, now: Tick, node: NodeId) -> Result<(), Violation> {
        let requested = &self.client.commands[..self.client.begun];
        let is_valid = |entry| match command_of(entry) {
            Data::Text(command) => requested.contains(&command.as_str()),
            other => *other == Data::None,
        };
        let violation = |property, nodes, entries: &[&Data]| Violation {
            entries: entries.iter().map(ToString::to_string).collect(),
            ..Violation::new(property, now, nodes)
        };
        let shared = self.shared.borrow();
        let NodeState { committed, is_short, .. } = &shared.states[node as usize];
        let before = std::mem::replace(&mut self.lengths[node as usize], committed.len());
        if *is_short && committed.len() < before {
            let (_, removed) = &self.log[committed.len()];
            return Err(violation(PropertyKind::LogAgreement, vec![node], &[removed]));
        }
        for (index, entry) in committed.iter().enumerate() {
            match self.log.get(index) {
                Some((_, known)) if known == entry => {}
                Some((first, known)) => {
                    let nodes = vec![*first, node];
                    return Err(violation(PropertyKind::LogAgreement, nodes, &[known, entry]));
                }
                None if self.problem == ProblemKind::Log && !is_valid(entry) => {
                    return Err(violation(PropertyKind::Validity, vec![node], &[entry]));
                }
                None => self.log.push((node, entry.clone())),
            }
        }
        Ok(())
    }

    /// The names of the program's functions with a prefix.
    fn functions(&self, prefix: &str) -> Vec<String> {
        let shared = self.shared.borrow();
        if shared.pristine.is_none() {
            return Vec::new();
        }
        let names = shared.config.program.function_names();
        names.filter(|name| name.starts_with(prefix)).map(Into::into).collect()
    }

    /// Calls the functions with a prefix, once all nodes have started. Each gets its own copy of
    /// the nodes and of the global variables, so it cannot change them.
    fn check_own(
        &self,
        engine: &(impl Observed + ?Sized),
        prefix: &str,
        property: PropertyKind,
        nodes: impl Iterator<Item = NodeId>,
    ) -> Result<(), Violation> {
        let (shared, t) = (self.shared.borrow(), engine.now());
        let Some(pristine) = &shared.pristine else { return Ok(()) };
        let mut states = Vec::new();
        for node in nodes {
            match &shared.states[node as usize].fields {
                Some(fields) => states.push((node, fields)),
                None if engine.faults().crashed(node) => {}
                None => return Ok(()),
            }
        }
        let Some(&(node, _)) = states.first() else { return Ok(()) };
        for function in self.functions(prefix) {
            let nodes = Data::List(states.iter().map(|&(_, fields)| fields.clone()).collect());
            let mut copy = pristine.copy(shared.budget.clone());
            let result = copy.call(&function, vec![Argument::Data(nodes)], &mut ());
            copy.release();
            let holds = result.map(|it| it.is_true()).map_err(|fault| {
                let error = InputError::of_program(KEY, &shared.config.text, fault);
                RunFault { node, t, error }
            });
            outcome(holds, property, &function[prefix.len()..], t)?;
        }
        Ok(())
    }
}

/// What the call of a property in Python means. An `assert` that fails violates it, and says why.
pub(super) fn outcome(
    holds: Result<bool, RunFault>,
    property: PropertyKind,
    name: &str,
    t: Tick,
) -> Result<(), Violation> {
    let fault = match holds {
        Ok(true) => return Ok(()),
        Ok(false) => None,
        Err(fault) => match fault.error.allowed {
            Allowed::Fault { problem: Problem::Assertion { .. }, .. } => Some(fault),
            _ => return Err(of_fault(fault)),
        },
    };
    Err(Violation { name: Some(name.into()), fault, ..Violation::new(property, t, Vec::new()) })
}

pub(super) fn of_fault(fault: RunFault) -> Violation {
    let property = match fault.error.allowed {
        Allowed::Fault { problem: Problem::Decided { .. }, .. } => PropertyKind::Integrity,
        _ => PropertyKind::Error,
    };
    let violation = Violation::new(property, fault.t, vec![fault.node]);
    Violation { fault: Some(fault), ..violation }
}

/// What properties see of a run, apart from the fields of its nodes.
pub(super) trait Observed {
    fn faults(&self) -> &Faults;
    fn now(&self) -> Tick;
    fn decision(&self, node: NodeId) -> Option<Value>;
}

impl Observed for Engine {
    fn faults(&self) -> &Faults {
        self.faults()
    }

    fn now(&self) -> Tick {
        self.now()
    }

    fn decision(&self, node: NodeId) -> Option<Value> {
        self.trace().tally().decided[node as usize].map(|(value, _)| value)
    }
}

impl Properties {
    /// Judges one moment, as if all its decisions were made now. Logs need their history.
    pub(super) fn judge(mut self, run: &(impl Observed + ?Sized)) -> Judgement {
        self.sender_failed = run.faults().crashed(SENDER) || run.faults().lies(SENDER);
        let mut nodes = 0..self.decided.len() as NodeId;
        let is_safe = nodes.all(|node| self.check_safety(run, Some(node)).is_ok());
        let may_end = self.problem != ProblemKind::Custom && self.functions(EVENTUALLY).is_empty();
        let is_done = may_end && self.waiting(run).next().is_none();
        let is_waiting = self.violation(run).is_some();
        Judgement { is_safe, is_waiting, rounds_left: is_done.then_some(GRACE_ROUNDS) }
    }
}
