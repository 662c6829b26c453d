//! A node that runs a program.

pub(crate) mod host;
pub(crate) mod output;
pub(crate) mod recorder;
pub(crate) mod shared;
pub(crate) mod show;

use crate::commands::encoding::{command_content, command_data};
use crate::commands::history::python_milliseconds;
use crate::config::{BROADCAST_SENDER, ProgramConfig, Stop};
use crate::messages::fault_text::read_fields;
use crate::messages::fields::{MessageFields, OWN_FIELDS, VALUE_FIELD, take_field};
use crate::messages::message::{ProgramMessage, place_value};
use crate::messages::signatures::{Signatures, Signers, parse_signers};
use crate::node::host::{NodeHost, NodeRuntime, RoundProgress, signers_to_data};
use crate::node::recorder::DISK_FIELD;
use crate::node::shared::{Shared, without_location};
use crate::node::show::shown_state;
use crate::python_properties::copies::SharedMachine;
use bivouac_interpreter::{Argument, Data, Error, FieldCopy, Machine, Problem};
use bivouac_protocol::Scenario;
use bivouac_protocol::properties::{FaultStatus, Nodes};
use bivouac_scenario::model::ProblemKind;
use bivouac_sim::fields::{self, MessageKind};
use bivouac_sim::message_key::{MessageKey, StepKey};
use bivouac_sim::node::{Context, Effect, Message, Node, Randomness, Timer};
use bivouac_sim::{NO_PROPOSAL, NodeId, Round, Tick, Value};
use std::cell::{Cell, RefCell};
use std::rc::Rc;

/// The maximum length of a message kind's name, in bytes. A longer `kind` is treated as an ordinary
/// field.
const KIND_MAX: usize = 40;

/// The id of the timer that ends each round with `stop=agreed`. It fires one tick before the nodes'
/// values are checked for agreement.
const END_OF_ROUND: Timer = Timer::MAX;

/// A node that runs a Python program: its interpreter, and the state that the program cannot
/// change.
#[derive(Debug)]
pub(crate) struct ProgramNode {
    /// The node's interpreter. `None` before the start, after an error, and while the node is
    /// crashed.
    pub(crate) machine: Option<SharedMachine>,
    crashed: bool,
    has_started: bool,
    is_byzantine: bool,
    seed: u64,
    /// The id that the program sees as `me.id`. It differs from the true id only in a twin, which
    /// is an extra copy of a Byzantine node that the checker runs to generate lies.
    role: NodeId,
    /// The value of `me.disk` at the last crash, or the one that the scenario gives. If it is set,
    /// the program boots with `recover` instead of `start`.
    disk: Option<Data>,
    runtime: NodeRuntime,
    config: Rc<ProgramConfig>,
    /// The length of a round in ticks. It is only used with `stop=agreed`, where rounds have a
    /// fixed length.
    round_ticks: Tick,
    /// Whether a handler has run since the node's state was last recorded in the trace.
    has_run: Cell<bool>,
    pub(crate) shared: Rc<RefCell<Shared>>,
}

/// The nodes of a scenario, by id.
pub(crate) fn program_nodes(scenario: &Scenario, shared: &Rc<RefCell<Shared>>) -> Vec<ProgramNode> {
    let signatures = Rc::new(RefCell::new(Signatures::new(&scenario.faulty)));
    let config: &ProgramConfig = scenario.config();
    let roles = Nodes::<Value>::of(scenario).roles;
    let decides =
        |&node: &NodeId| config.problem != ProblemKind::Generals || node != BROADCAST_SENDER;
    let undecided = scenario.correct_nodes().filter(decides).collect();
    let goes_on = config.goes_on();
    let progress = Rc::new(RefCell::new(RoundProgress { undecided, ended: 0, goes_on }));
    let node = |(id, neighbours): (NodeId, _)| ProgramNode {
        machine: None,
        crashed: false,
        has_started: false,
        is_byzantine: roles[id as usize] == FaultStatus::Byzantine,
        seed: scenario.seed,
        role: id,
        disk: shared.borrow().config.disks.get(&id).cloned(),
        runtime: NodeRuntime::new(
            id,
            neighbours,
            scenario,
            shared.borrow().values.clone(),
            &signatures,
            &progress,
        ),
        config: shared.borrow().config.clone(),
        round_ticks: scenario.slot_ticks(),
        has_run: Cell::new(true),
        shared: shared.clone(),
    };
    (0..scenario.n).zip(scenario.neighbours()).map(node).collect()
}

impl Node for ProgramNode {
    type Message = ProgramMessage;

    fn kind_of(message: &ProgramMessage) -> MessageKind {
        match message.fields.named.iter().find(|(name, _)| name == "kind") {
            Some((_, Data::Text(kind))) if kind.len() <= KIND_MAX => MessageKind::new(kind.clone()),
            // The kind is an enum member such as `Kind.VOTE`, so use the member's name.
            Some((_, Data::Name(name)))
                if let Some((_, kind)) = name.split_once('.')
                    && kind.len() <= KIND_MAX =>
            {
                MessageKind::new(kind.to_owned())
            }
            _ => MessageKind::new(""),
        }
    }

    fn state(&self) -> Option<fields::Fields> {
        let machine = self.machine.as_ref().filter(|_| !self.shared.borrow().has_failed())?;
        self.has_run.take().then(|| shown_state(&machine.borrow(), &self.config))
    }

    fn timer_name(&self, timer: Timer) -> Option<String> {
        self.runtime.timers.get(timer as usize).map(Data::to_text)
    }

    fn start(&mut self, cx: &mut Context<ProgramMessage>) {
        self.has_started = true;
        if !self.runtime.generals {
            cx.record_held_value(self.runtime.input, 0);
        }
        if self.config.stop == Stop::Agreed && self.config.has_rounds() {
            cx.wake_in(self.round_ticks - 1 - cx.now % self.round_ticks, END_OF_ROUND);
        }
        if !self.crashed {
            self.boot(cx);
        }
    }

    fn crash(&mut self, now: Tick, unfinished: &[Effect]) -> bool {
        if !self.has_started && self.config.properties.is_some() {
            self.publish_start();
        }
        self.crashed = true;
        self.runtime.crash(unfinished);
        let mut shared = self.shared.borrow_mut();
        shared.record_crash(self.runtime.me);
        let Some(machine) = self.machine.take() else { return true };
        let mut machine = machine.borrow_mut();
        machine.release_memory();
        // Even after a crash in the middle of a handler, the disk is saved as it is at the end of
        // that handler.
        match machine.copy_field(DISK_FIELD, &shared.budget) {
            FieldCopy::Value(disk) => self.disk = Some(disk),
            FieldCopy::Absent => self.disk = Some(Data::None),
            FieldCopy::Impossible if shared.has_failed() => {}
            FieldCopy::Impossible => {
                let problem = Problem::NotStorable { name: DISK_FIELD.into() };
                shared.record_error(self.runtime.me, now, without_location(problem));
            }
        }
        true
    }

    fn recover(&mut self, cx: &mut Context<ProgramMessage>) {
        if !std::mem::take(&mut self.crashed) {
            return;
        }
        // After a restart, continue with the engine's current round. A round that the program
        // counted by itself was lost in the crash, with the rest of its state.
        self.runtime.round = self.runtime.progress.borrow().ended.saturating_add(1);
        if self.runtime.decided.is_none() {
            self.runtime.held = self.runtime.input;
            if !self.runtime.generals {
                cx.record_held_value(self.runtime.input, self.runtime.round);
            }
        }
        self.boot(cx);
    }

    fn forge(&self, key: MessageKey, value: Value, fields: &str) -> Option<ProgramMessage> {
        let MessageKey::Step(step) = key else { return None };
        let mut named = read_fields(fields)?;
        let table = self.runtime.table.clone();
        let signers = take_field(&mut named, "signers")
            .map_or(Some(Signers::default()), |it| parse_signers(&it))?;
        let data = take_field(&mut named, VALUE_FIELD);
        if named.iter().any(|(name, _)| OWN_FIELDS.contains(&&**name)) {
            return None;
        }
        let (value, exact) = match data {
            Some(data) => place_value(data, !signers.is_empty(), &mut named, &table).ok()?,
            None => (value, None),
        };
        let fields = MessageFields::new(named, 1, self.shared.borrow().budget.clone()).ok()?;
        let signatures = self.runtime.signatures.clone();
        let message = ProgramMessage {
            step,
            value,
            exact,
            table,
            fields,
            signers,
            signatures,
            forged: false,
            forged_field: false,
        };
        Some(ProgramMessage {
            forged_field: message.has_forged_signature(&message.fields.named),
            ..message.with_value(value)
        })
    }

    fn twin(&self, role: NodeId, input: Value) -> Option<Self> {
        let mut runtime = self.runtime.clone();
        runtime.input =
            if runtime.generals && role != BROADCAST_SENDER { NO_PROPOSAL } else { input };
        runtime.progress =
            Rc::new(RefCell::new(RoundProgress { undecided: Vec::new(), ended: 0, goes_on: true }));
        let budget = self.shared.borrow().budget.with_same_limits();
        let shared = Shared::new(self.config.clone(), runtime.table.clone(), budget);
        Some(Self {
            machine: None,
            role,
            disk: self.disk.clone(),
            config: self.config.clone(),
            has_run: Cell::new(false),
            shared: Rc::new(RefCell::new(shared)),
            runtime,
            ..*self
        })
    }

    fn has_timer(&self, timer: Timer, name: &str) -> bool {
        let known = self.runtime.timers.get(timer as usize);
        known.is_some_and(|known| name.is_empty() || known.to_string() == name)
    }

    fn takes_requests(&self) -> bool {
        self.config.program.defines("request")
    }

    fn request(&mut self, command: &str, cx: &mut Context<ProgramMessage>) {
        let command = self.shared.borrow_mut().commands.parse(command).unwrap_or(Data::None);
        self.call("request", Some(Argument::Data(command)), cx);
    }

    fn receive(&mut self, from: NodeId, message: ProgramMessage, cx: &mut Context<ProgramMessage>) {
        if from >= self.runtime.n {
            return self.receive_request(from, &message, cx);
        }
        let ProgramMessage {
            step: StepKey { round, phase, .. },
            value,
            exact,
            fields,
            signers,
            ..
        } = message;
        self.runtime.record(round, from);
        let own = [
            ("sender", Data::from(from)),
            ("value", exact.map_or_else(|| self.runtime.value_to_data(value), Rc::unwrap_or_clone)),
            ("round", Data::from(u32::from(round))),
            ("phase", Data::from(u32::from(phase))),
            ("signers", signers_to_data(&signers)),
        ];
        let mut all = Vec::with_capacity(own.len() + fields.named.len());
        let is_replaced = |name: &str| fields.named.iter().any(|(other, _)| other == name);
        all.extend(own.iter().filter(|(name, _)| !is_replaced(name)).map(|(name, it)| (*name, it)));
        all.extend(fields.named.iter().map(|(name, data)| (name.as_str(), data)));
        self.call_within_round("receive", Argument::Record("message", all), cx);
    }

    fn wake(&mut self, timer: Timer, cx: &mut Context<ProgramMessage>) {
        if timer == END_OF_ROUND {
            // After a restart this timer fires late, so align the next one with the round
            // boundaries again.
            cx.wake_in(self.round_ticks - (cx.now + 1) % self.round_ticks, END_OF_ROUND);
            return self.round_ended(((cx.now + 1) / self.round_ticks) as Round, cx);
        }
        let name = self.runtime.timers.get(timer as usize).cloned().unwrap_or(Data::None);
        self.call_within_round("wake", Argument::Data(name), cx);
    }

    /// Calls the program's `end_round`. Once all honest nodes have decided, later rounds are not
    /// announced, unless the run continues after decisions.
    fn round_ended(&mut self, round: Round, cx: &mut Context<ProgramMessage>) {
        let mut progress = self.runtime.progress.borrow_mut();
        if progress.undecided.is_empty() && round > progress.ended && !progress.goes_on {
            return;
        }
        progress.ended = progress.ended.max(round);
        drop(progress);
        self.runtime.ending = Some(self.runtime.round.max(round));
        self.runtime.round = self.runtime.round.max(round.saturating_add(1));
        let now = Data::from(u32::from(self.runtime.round));
        if let Some(machine) = &self.machine {
            machine.borrow_mut().set_field("round", &now);
        }
        // Messages sent at the end of the last round would belong to a round that never takes
        // place, so hold them back.
        self.runtime.holds_back = round >= self.config.rounds && self.config.stop != Stop::Agreed;
        for (to, message) in std::mem::take(&mut self.runtime.waiting) {
            self.runtime.send(to, message, cx);
        }
        self.call("end_round", Some(Argument::Data(Data::from(u32::from(round)))), cx);
        self.runtime.ending = None;
        self.runtime.holds_back = false;
    }

    fn set_byzantine(&mut self, _now: Tick, byzantine: bool) {
        self.is_byzantine = true;
        let faulty = &mut self.runtime.signatures.borrow_mut().faulty;
        if byzantine {
            faulty.insert(self.runtime.me)
        } else {
            faulty.remove(&self.runtime.me)
        };
    }

    fn held_value(&self) -> Option<Value> {
        Some(self.runtime.held).filter(|&held| held != NO_PROPOSAL)
    }
}

impl ProgramNode {
    /// Handles the arrival of a client's request: records it in the history, and calls the
    /// program's `request` handler.
    fn receive_request(
        &mut self,
        client: NodeId,
        request: &ProgramMessage,
        cx: &mut Context<ProgramMessage>,
    ) {
        let Some((number, operation)) = command_content(request) else { return };
        let mut shared = self.shared.borrow_mut();
        let Some(index) = shared.history.find(client, number) else { return };
        shared.history.record_arrival(index, self.runtime.me);
        shared.has_changed = true;
        drop(shared);
        let command = command_data(client, number, operation.clone());
        self.call("request", Some(Argument::Data(command)), cx);
    }

    /// Starts the program, or restarts it with nothing but the contents of `me.disk`. Runs the
    /// top-level code, and then the handler `recover` or `start`.
    fn boot(&mut self, cx: &mut Context<ProgramMessage>) {
        if self.shared.borrow().has_failed() {
            return;
        }
        let recovers = self.disk.is_some() && self.config.program.defines("recover");
        let mut fields = self.first_fields();
        fields.push((DISK_FIELD, self.disk.take().unwrap_or(Data::None)));
        let mut host = NodeHost { runtime: &mut self.runtime, cx, shared: &self.shared };
        match Machine::new(self.config.program.clone(), &fields, host.budget(), &mut host) {
            Ok(machine) => self.machine = Some(Rc::new(RefCell::new(machine))),
            Err(error) => {
                return self.shared.borrow_mut().record_error(self.runtime.me, cx.now, error);
            }
        }
        self.end_call(Ok(()), cx.now);
        self.call(if recovers { "recover" } else { "start" }, None, cx);
    }

    /// For a node that crashes before it starts: lets the properties see the variables that `start`
    /// would have set. They come from running an isolated copy of the node.
    fn publish_start(&self) {
        let Some(mut copy) = self.twin(self.role, self.runtime.input) else { return };
        copy.runtime.table = Rc::new(RefCell::new(self.runtime.table.borrow().clone()));
        copy.runtime.signatures = Rc::new(RefCell::new(Signatures::new(&[])));
        copy.start(&mut Context::new(Randomness::Seed(self.seed)));
        if let Some(machine) = &copy.machine
            && let Some(python) = &mut self.shared.borrow_mut().python
        {
            python.update(self.runtime.me as usize, machine);
        }
    }

    /// Calls the handler `name` in the middle of a round. If the program works in rounds, a message
    /// makes only one hop per round, so what the handler sends to others is held back until the
    /// next round. That does not apply with `stop=agreed`, where rounds have a fixed length.
    fn call_within_round(
        &mut self,
        name: &str,
        argument: Argument,
        cx: &mut Context<ProgramMessage>,
    ) {
        self.runtime.holds_back = self.config.has_rounds() && self.config.stop != Stop::Agreed;
        self.call(name, Some(argument), cx);
        self.runtime.holds_back = false;
    }

    /// The fields that `me` has at the start.
    fn first_fields(&self) -> Vec<(&'static str, Data)> {
        let NodeRuntime { n, values, neighbours, .. } = &self.runtime;
        let known = |value| self.runtime.value_to_data(Value(value));
        let mut neighbours = neighbours.clone();
        neighbours.sort_unstable();
        vec![
            ("id", Data::from(self.role)),
            ("n", Data::from(*n)),
            ("f", Data::from(self.config.f)),
            ("rounds", Data::from(u32::from(self.config.rounds))),
            ("input", self.runtime.value_to_data(self.runtime.input)),
            ("value", self.runtime.value_to_data(self.runtime.input)),
            ("values", Data::List((0..*values).map(known).collect())),
            ("neighbours", Data::List(neighbours.into_iter().map(Data::from).collect())),
            ("round", Data::from(u32::from(self.runtime.round))),
            ("now", python_milliseconds(0)),
        ]
    }

    /// Calls the handler `name` with `me` and `argument`, if the program has it. After an error no
    /// node does anything.
    fn call(&mut self, name: &str, argument: Option<Argument>, cx: &mut Context<ProgramMessage>) {
        if self.shared.borrow().has_failed() || !self.config.program.defines(name) {
            return;
        }
        let Some(machine) = &self.machine else { return };
        let mut machine = machine.borrow_mut();
        machine.set_field("now", &python_milliseconds(cx.now));
        let watched = self.shared.borrow().recorder.watches(self.runtime.me, cx.now);
        let begun = self.shared.borrow().recorder.begin_handler(
            self.runtime.me,
            cx.now,
            name,
            argument.as_ref(),
        );
        let wants_lines = watched || begun.is_some() || self.shared.borrow().recorder.wants_lines;
        machine.lines = wants_lines.then(Vec::new);
        let before = if watched { machine.fields() } else { Vec::new() };
        self.has_run.set(true);
        let arguments = std::iter::once(Argument::Me).chain(argument).collect();
        let mut host = NodeHost { runtime: &mut self.runtime, cx, shared: &self.shared };
        let result = machine.call(name, arguments, &mut host);
        let mut shared = self.shared.borrow_mut();
        shared.last = Some(self.runtime.me);
        if let Some(handler) = begun {
            shared.recorder.end_handler(handler, &mut machine);
        } else if watched {
            shared.recorder.record_call(self.runtime.me, cx.now, &before, &mut machine);
        }
        drop((shared, machine));
        self.end_call(result.map(drop), cx.now);
    }

    /// Finishes a call after the program was loaded or a handler has run: shows the new state to
    /// the properties, or fails the run if `result` is an error.
    fn end_call(&mut self, result: Result<(), Error>, now: Tick) {
        let Some(machine) = &self.machine else { return };
        let mut shared = self.shared.borrow_mut();
        match result.and_then(|()| shared.publish_state(self.runtime.me, machine)) {
            Ok(()) => {}
            // An error in a Byzantine node only stops that node, since it is allowed to fall silent
            // anyway.
            Err(_) if self.is_byzantine => self.machine = None,
            Err(error) => shared.record_error(self.runtime.me, now, error),
        }
    }
}
