//! Executes single steps of a program's nodes, for the exhaustive search. A step runs the same node
//! and handlers as the engine does. Node states and messages are interned, and referred to by their
//! numbers.

pub(crate) mod intern_table;

use crate::config::ProgramConfig;
use crate::messages::fault_text::write_fields;
use crate::messages::message::ProgramMessage;
use crate::node::recorder::DISK;
use crate::node::shared::Shared;
use crate::node::{ProgramNode, program_nodes};
use crate::optional_state::{OptionalState, OptionalStateReads};
use crate::properties::judge::GRACE_ROUNDS;
use crate::properties::problems::{RunState, properties_of};
use crate::python_properties::copies::{CopiedFields, SharedMachine};
use crate::python_properties::module::{PropertyModule, is_eventual};
use crate::steps::intern_table::InternTable;
use bivouac_interpreter::{Budget, Data, Distinctions, FIELD_NAMES, FieldCopy, NODE};
use bivouac_protocol::Scenario;
use bivouac_protocol::monitor::{Monitor, PropertyKind, Verdict};
use bivouac_protocol::properties::FaultStatus;
use bivouac_protocol::violation::RunEnd;
use bivouac_scenario::PROPERTIES_KEY;
use bivouac_sim::message_key::{MessageKey, StepKey};
use bivouac_sim::node::{Context, Effect, Node, Randomness, Timer};
use bivouac_sim::{NO_PROPOSAL, NodeId, Round, Tick, Value};
use rustc_hash::FxHashMap;
use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::rc::Rc;

/// The maximum number of handlers in one step. It stops a node that keeps sending messages to
/// itself.
const HANDLERS_MAX: usize = 1_000;
/// The maximum number of coin tosses in one step, and of seeds that are tried to cover all their
/// outcomes.
const TOSSES_MAX: u32 = 8;
const SEEDS_MAX: u64 = 10_000;
/// How many states are sampled to find the variable with the most values.
const SAMPLE_MAX: usize = 2_000;
/// Estimates of memory use in bytes: for the summary that is kept of every state, for a cached
/// state without its interpreter, and for stored Python data per byte of its encoding.
const SUMMARY_BYTES: u64 = 80;
const CACHED_BYTES: u64 = 1_000;
const DATA_BYTES_PER_KEY_BYTE: u64 = 16;
/// The kinds of state that the exhaustive search cannot provide, each with the Python code that
/// reads it. A program that uses one cannot be searched exhaustively.
const REFUSED: [(OptionalState, &str); 3] = [
    (OptionalState::WholeNode, "vars(me), str(me)"),
    (OptionalState::Clock, "me.now"),
    (OptionalState::Sent, "node.sent"),
];

/// The interned id of a node's state. The ids `0..n` are the states of the nodes before their
/// start.
pub type LocalStateId = u32;

/// What makes a node take a step.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Trigger {
    /// The node starts with this input.
    Start(Value),
    /// The message with this number arrives.
    Receive(u32),
    /// A timer expires.
    Wake(Timer),
    /// A round ends.
    EndRound(Round),
    /// The node receives the messages that it sent to itself at its start or at the end of a round.
    /// If the program defines properties, this is a separate step, because the other nodes run
    /// their handlers in between.
    Own,
}

/// What a node does in a step.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Act {
    /// The node sends the interned message with this number to another node.
    Send(NodeId, u32),
    /// The node decides this value.
    Decide(Value),
    /// The node sets a timer for this many ticks.
    Set(Timer, Tick),
    /// The node cancels a timer.
    Cancel(Timer),
    /// A handler returns after sending, deciding, or changing a variable that properties read. The
    /// number is the id of those variables' new values, as in [`NodeView::fields`].
    Return(u32),
    /// A handler raises an error.
    Fail,
}

/// A message as the exhaustive search stores it. Equal messages are interned under one number.
#[derive(Clone, Debug, PartialEq)]
pub struct InternedMessage {
    /// The sender, round and phase. The phase is always 1 if the program does not read phases.
    pub step: StepKey,
    /// The message's value as Python data.
    pub value: Data,
    /// The message's named fields.
    pub fields: Vec<(String, Data)>,
}

/// Why a step cannot be taken.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Refusal {
    /// The program uses the named feature, which the exhaustive search does not support.
    Uses(&'static str),
    /// The program or a property has read something that the search had omitted from its states as
    /// unused. The search must restart with the larger set from [`Steps::reads`].
    Inexact,
}

/// What a program and its properties are known to read. The exhaustive search treats states as
/// equal if they differ only in other data. This set starts out empty, and is extended until
/// nothing else is read.
#[derive(Clone, Debug, Default)]
pub struct KnownReads {
    optional_reads: BTreeSet<OptionalState>,
    /// The fields of `me` that properties read.
    fields: BTreeSet<Rc<str>>,
}

impl KnownReads {
    /// Assumes from the start that the program reads its input, its value, object identities and
    /// the order of sets. That only makes more states distinct, and does not give Byzantine nodes
    /// more possible lies.
    pub fn assumed() -> Self {
        let optional_reads = [
            OptionalState::Input,
            OptionalState::Value,
            OptionalState::Identity,
            OptionalState::SetOrder,
        ];
        Self { optional_reads: optional_reads.into(), fields: BTreeSet::new() }
    }
}

/// What properties see of a node.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct NodeView {
    /// The interned id of the field values that properties read; 0 before the node starts.
    pub fields: u32,
    /// The node's decision, if it has decided.
    pub decision: Option<Value>,
    /// Whether the node has crashed.
    pub crashed: bool,
}

/// What the properties say about the nodes at one moment.
#[derive(Clone, Copy, Debug, Default)]
pub struct Assessment {
    /// Whether no safety property is violated.
    pub is_safe: bool,
    /// Whether a liveness property would be violated if the run ended in this state.
    pub is_waiting: bool,
    /// If all nodes are done, the number of further rounds after which the engine would end the
    /// run.
    pub rounds_left: Option<Round>,
}

/// The complete mutable state of one node: its interpreter, and what the engine keeps for it.
#[derive(Debug, Default)]
struct LocalState {
    machine: Option<SharedMachine>,
    rest: EngineState,
}

/// What the engine keeps for a node.
#[derive(Clone, Debug, Default)]
struct EngineState {
    round: Round,
    decided: Option<Value>,
    /// A round, and the number of messages to each receiver in it. Empty unless the program reads
    /// phases.
    sent: (Round, BTreeMap<NodeId, u8>),
    /// The round and sender of each received message. Empty unless the program calls `me.silent`.
    heard: BTreeSet<(Round, NodeId)>,
    /// The pending timers, in ascending order.
    timers: Vec<Timer>,
    /// The interned messages that the node has sent to itself and not yet received.
    own: VecDeque<u32>,
    /// The messages that leave at the end of the round.
    waiting: Vec<(NodeId, ProgramMessage)>,
}

/// The small record that is kept for every node state that the search has seen. The full
/// interpreter state can be rebuilt by replaying the step that first led to it.
#[derive(Clone, Copy, Debug)]
struct LocalSummary {
    node: NodeId,
    origin: Option<FirstStep>,
    fields: u32,
    timers: u32,
    has_own: bool,
}

/// The step that first led to a state.
#[derive(Clone, Copy, Debug)]
struct FirstStep {
    from: LocalStateId,
    trigger: Trigger,
    /// The seed that produced the step's coin tosses.
    seed: u32,
}

/// Executes single steps of a scenario's nodes for the exhaustive search, and numbers all node
/// states and messages that have occurred so far.
#[derive(Debug)]
pub struct Steps {
    scenario: Scenario,
    shared: Rc<RefCell<Shared>>,
    /// One node object per id, into which a state is swapped to execute a step.
    nodes: Vec<ProgramNode>,
    context: Context<ProgramMessage>,
    /// The number of field names that properties were known to read when this search started.
    field_count: usize,
    keys: InternTable<u8>,
    key: Vec<u8>,
    summaries: Vec<LocalSummary>,
    timers: InternTable<Timer>,
    /// The cache of complete recent states. `cached` lists them with their sizes, oldest first.
    cache: FxHashMap<LocalStateId, LocalState>,
    cached: VecDeque<(LocalStateId, u64)>,
    /// The current size of the cache in bytes. `cache_bytes_max` is its limit.
    cache_bytes: u64,
    cache_bytes_max: u64,
    /// The node state after the last step, if it turned out to be a known state. The next step from
    /// that state can use it instead of making a copy, which pays off because most steps change
    /// nothing.
    spare: Option<(LocalStateId, LocalState)>,
    message_keys: InternTable<u8>,
    messages: Vec<(InternedMessage, Option<ProgramMessage>)>,
    field_keys: InternTable<u8>,
    /// The interned sets of field values that properties read from a node. Entry 0, `None`, is a
    /// node before its start.
    fields: Vec<Option<CopiedFields>>,
    /// For each line number of the program, whether the search has executed that line.
    lines: Vec<bool>,
    /// The interned ids of all messages that nodes have sent, including those to themselves.
    pub sent: BTreeSet<u32>,
    /// Whether a node has tossed a coin.
    pub has_tossed: bool,
    /// A scratch `RunState`, into which the nodes' visible state is copied whenever the properties
    /// are evaluated.
    moment: RunState,
}

/// Appends an encoding of `data` to `out`. Different data always gives different bytes.
fn encode(data: &Data, out: &mut Vec<u8>) {
    match data {
        Data::None => out.push(0),
        Data::Int(int) => out.extend([1].into_iter().chain(int.to_le_bytes())),
        Data::Text(text) => out.extend([2].into_iter().chain(text.bytes()).chain([0xff])),
        Data::List(items) | Data::Tuple(items) => {
            out.push(if matches!(data, Data::List(_)) { 3 } else { 4 });
            for item in items {
                encode(item, out);
            }
            out.push(0xff);
        }
        other => out.extend([6].into_iter().chain(format!("{other:?}").bytes()).chain([0xff])),
    }
}

fn encode_fields(fields: &[(String, Data)], out: &mut Vec<u8>) {
    for (name, data) in fields {
        out.extend(name.bytes().chain([0xfe]));
        encode(data, out);
    }
    out.push(0xff);
}

fn encode_copies(fields: &CopiedFields, out: &mut Vec<u8>) {
    for copy in fields.values() {
        match &**copy {
            FieldCopy::Value(data) => encode(data, out),
            FieldCopy::Absent => out.push(0xfe),
            FieldCopy::Impossible => out.push(0xfd),
        }
    }
    out.push(0xff);
}

impl Steps {
    /// Prepares to execute single steps of the nodes of `scenario`. Rarely used data, such as
    /// message phases, is part of a state only if it is listed in `reads`. Cached copies of nodes
    /// may take up to `cache_bytes_max` bytes.
    ///
    /// # Errors
    ///
    /// The name of a feature of the scenario that the exhaustive search does not support.
    pub fn new(
        scenario: &Scenario,
        reads: KnownReads,
        cache_bytes_max: u64,
    ) -> Result<Self, &'static str> {
        let config: &ProgramConfig = scenario.config();
        if config.properties.as_deref().is_some_and(PropertyModule::is_given) {
            return Err(PROPERTIES_KEY);
        }
        let field_count = reads.fields.len();
        let shared = Shared::of_run(scenario);
        shared.borrow_mut().recorder.wants_lines = true;
        shared.borrow_mut().optional_reads = OptionalStateReads::only(reads.optional_reads);
        if let Some(python) = &mut shared.borrow_mut().python {
            python.copies.names = reads.fields;
        }
        let mut timers = InternTable::default();
        let mut keys = InternTable::default();
        let mut field_keys = InternTable::default();
        field_keys.number(&[]);
        let unborn = |node: NodeId| {
            keys.number(&node.to_le_bytes());
            LocalSummary {
                node,
                origin: None,
                fields: 0,
                timers: timers.number(&[]),
                has_own: false,
            }
        };
        Ok(Self {
            summaries: (0..scenario.n).map(unborn).collect(),
            field_count,
            nodes: program_nodes(scenario, &shared),
            moment: RunState::new(scenario, &shared),
            scenario: scenario.clone(),
            shared,
            context: Context::new(Randomness::Seed(0)),
            keys,
            key: Vec::new(),
            timers,
            cache: FxHashMap::default(),
            cached: VecDeque::new(),
            cache_bytes: 0,
            cache_bytes_max,
            spare: None,
            message_keys: InternTable::default(),
            messages: Vec::new(),
            field_keys,
            fields: vec![None],
            lines: vec![false; config.text.lines().count() + 2],
            sent: BTreeSet::new(),
            has_tossed: false,
        })
    }

    /// All that the program and its properties have read so far.
    pub fn reads(&self) -> KnownReads {
        let shared = self.shared.borrow();
        let fields = shared.python.as_ref().map(|python| python.copies.names.clone());
        KnownReads {
            optional_reads: shared.optional_reads.wanted(),
            fields: fields.unwrap_or_default(),
        }
    }

    /// Checks that the program and its properties have so far read only data that the search's
    /// states contain. If this fails, no result computed so far is valid.
    ///
    /// # Errors
    ///
    /// If code has read something that the states leave out, or a property remembers earlier states
    /// in a global variable.
    pub fn check_reads(&self) -> Result<(), Refusal> {
        let Shared { python, optional_reads, .. } = &mut *self.shared.borrow_mut();
        let mut has_new_fields = false;
        if let Some(python) = python {
            if python.keeps_history() {
                return Err(Refusal::Uses("global"));
            }
            has_new_fields = python.copies.names.len() > self.field_count;
            for name in python.copies.names.iter().filter(|_| has_new_fields) {
                match &**name {
                    FIELD_NAMES => optional_reads.read_all(NODE),
                    name => optional_reads.read_field(NODE, name),
                }
            }
        }
        match REFUSED.iter().find(|(part, _)| optional_reads.missed.contains(part)) {
            Some((_, name)) => Err(Refusal::Uses(name)),
            None if has_new_fields || !optional_reads.missed.is_empty() => Err(Refusal::Inexact),
            None => Ok(()),
        }
    }

    /// Whether the search's states include the rarely used data `part`, because the program is
    /// known or assumed to read it.
    fn has(&self, part: OptionalState) -> bool {
        self.shared.borrow().optional_reads.has(part)
    }

    /// Whether the program has properties of its own.
    pub fn has_properties(&self) -> bool {
        self.shared.borrow().python.is_some()
    }

    /// Whether the program has a handler for timers.
    pub fn has_timers(&self) -> bool {
        self.scenario.config::<ProgramConfig>().program.defines("wake")
    }

    /// The maximum number of rounds, or 0 if the program has no `end_round`.
    pub fn rounds(&self) -> Round {
        let config: &ProgramConfig = self.scenario.config();
        if config.has_rounds() { config.rounds } else { 0 }
    }

    /// Whether the program reads the round or the phase of a message.
    pub fn reads_stamps(&self) -> bool {
        [OptionalState::Round, OptionalState::Phase, OptionalState::Silence]
            .into_iter()
            .any(|it| self.has(it))
    }

    /// Whether the phases of messages are kept.
    pub fn reads_phases(&self) -> bool {
        self.has(OptionalState::Phase)
    }

    /// The nodes to which a node can send.
    pub fn neighbours(&self, node: NodeId) -> &[NodeId] {
        &self.nodes[node as usize].runtime.neighbours
    }

    /// The scenario's values, as a program sees them in `me.values`.
    pub fn values(&self) -> Vec<Data> {
        (0..self.scenario.values).map(|index| self.nodes[0].runtime.data(Value(index))).collect()
    }

    /// The number of distinct node states seen so far.
    pub fn count(&self) -> u32 {
        self.keys.count()
    }

    /// An estimate of the memory in bytes that the states, messages and cache take.
    pub fn bytes(&self) -> u64 {
        let data = self.message_keys.bytes() + self.field_keys.bytes();
        let summaries = SUMMARY_BYTES * self.summaries.len() as u64;
        self.keys.bytes() + summaries + DATA_BYTES_PER_KEY_BYTE * data + self.cache_bytes
    }

    /// The timers that are set in a state, ascending.
    pub fn timers(&self, local: LocalStateId) -> &[Timer] {
        &self.timers[self.summaries[local as usize].timers]
    }

    /// The name of a timer, as Python writes it.
    pub fn timer_name(&self, node: NodeId, timer: Timer) -> String {
        self.nodes[node as usize].runtime.timers[timer as usize].to_string()
    }

    /// Whether the node in state `local` has messages from itself waiting, so that its next step
    /// must be [`Trigger::Own`].
    pub fn has_own_messages(&self, local: LocalStateId) -> bool {
        self.summaries[local as usize].has_own
    }

    /// The interned message with the id `number`.
    pub fn message(&self, number: u32) -> &InternedMessage {
        &self.messages[number as usize].0
    }

    /// Interns a message and returns its id.
    pub fn number(&mut self, interned: InternedMessage) -> u32 {
        let (number, is_new) = self.message_id(interned.step, &interned.value, &interned.fields);
        if is_new {
            self.messages.push((interned, None));
        }
        number
    }

    fn message_id(
        &mut self,
        step: StepKey,
        value: &Data,
        fields: &[(String, Data)],
    ) -> (u32, bool) {
        self.key.clear();
        self.key.extend(step.from.to_le_bytes().into_iter().chain(step.round.to_le_bytes()));
        self.key.push(step.phase);
        encode(value, &mut self.key);
        encode_fields(fields, &mut self.key);
        self.message_keys.insert(&self.key)
    }

    /// Executes one step from the state `local`. Returns each possible next state with the node's
    /// actions; there are several if the node tosses coins.
    ///
    /// # Errors
    ///
    /// If the step does something that the exhaustive search does not support.
    pub fn step(
        &mut self,
        local: LocalStateId,
        trigger: Trigger,
    ) -> Result<Vec<(LocalStateId, Vec<Act>)>, Refusal> {
        // Try seeds until every sequence of coin tosses has occurred. The probabilities of the
        // distinct sequences then sum to 1.
        let mut outcomes = Vec::new();
        let mut seen_tosses = Vec::new();
        let mut weight = 0;
        for seed in 0..SEEDS_MAX as u32 {
            let mut state = self.state(local)?;
            let mut acts = Vec::new();
            let (toss_bits, fields) = self.run(local, &mut state, trigger, seed, &mut acts)?;
            if seen_tosses.contains(&toss_bits) {
                continue;
            }
            let after = if acts.last() == Some(&Act::Fail) {
                local
            } else {
                self.intern(state, fields, FirstStep { from: local, trigger, seed })?
            };
            outcomes.push((after, acts));
            weight += 1 << (TOSSES_MAX - toss_bits.ilog2());
            if weight == 1 << TOSSES_MAX {
                return Ok(outcomes);
            }
            seen_tosses.push(toss_bits);
        }
        Err(Refusal::Uses("me.toss"))
    }

    /// A private copy of the state `local`, taken from the cache or rebuilt by replaying the steps
    /// that led to it.
    fn state(&mut self, local: LocalStateId) -> Result<LocalState, Refusal> {
        if let Some((_, state)) = self.spare.take_if(|(spare, _)| *spare == local) {
            return Ok(state);
        }
        let mut known = local;
        let mut way = Vec::new();
        let mut state = loop {
            if let Some(state) = self.cache.get(&known) {
                break state.copy();
            }
            let Some(origin) = self.summaries[known as usize].origin else {
                break LocalState {
                    machine: None,
                    rest: EngineState { round: 1, ..EngineState::default() },
                };
            };
            way.push(origin);
            known = origin.from;
        };
        for &FirstStep { from, trigger, seed } in way.iter().rev() {
            self.run(from, &mut state, trigger, seed, &mut Vec::new())?;
        }
        if !way.is_empty() {
            self.keep(local, state.copy());
        }
        Ok(state)
    }

    fn keep(&mut self, local: LocalStateId, state: LocalState) {
        let bytes = CACHED_BYTES + state.machine.as_ref().map_or(0, |it| it.borrow().bytes());
        self.cache.insert(local, state);
        self.cached.push_back((local, bytes));
        self.cache_bytes += bytes;
        while self.cache_bytes > self.cache_bytes_max
            && let Some((oldest, bytes)) = self.cached.pop_front()
        {
            self.cache.remove(&oldest);
            self.cache_bytes -= bytes;
        }
    }

    fn intern(
        &mut self,
        state: LocalState,
        fields: u32,
        origin: FirstStep,
    ) -> Result<LocalStateId, Refusal> {
        let node = self.summaries[origin.from as usize].node;
        let distinctions = Distinctions {
            identity: self.has(OptionalState::Identity),
            set_order: self.has(OptionalState::SetOrder),
        };
        let key = &mut self.key;
        let EngineState { round, decided, sent, heard, timers, own, waiting } = &state.rest;
        let timers = self.timers.number(timers);
        key.clear();
        key.extend([node as u8, decided.unwrap_or(NO_PROPOSAL).0]);
        key.extend(round.to_le_bytes().into_iter().chain(timers.to_le_bytes()));
        if !(sent.1.is_empty() && heard.is_empty() && own.is_empty()) {
            key.extend(format!("#{sent:?}{heard:?}{own:?}").bytes());
        }
        for (to, message) in waiting {
            key.extend([0xfd, *to as u8]);
            encode(&message.data(), key);
            encode_fields(&message.fields.named, key);
        }
        let has_own = !own.is_empty();
        let machine = state.machine.as_ref().expect("a node that has not failed has a machine");
        if !machine.borrow().encode(distinctions, key) {
            return Err(Refusal::Uses("iter"));
        }
        let (local, is_new) = self.keys.insert(key);
        if !is_new {
            self.spare = Some((local, state));
            return Ok(local);
        }
        self.summaries.push(LocalSummary { node, origin: Some(origin), fields, timers, has_own });
        // In the engine, a node fails if it crashes with a disk that cannot be copied. The search
        // does not model that.
        let disk = machine.borrow_mut().copy_field(DISK, &self.shared.borrow().budget);
        if disk == FieldCopy::Impossible {
            return Err(Refusal::Uses("me.disk"));
        }
        self.keep(local, state);
        Ok(local)
    }

    /// Executes a step on `state`, which is a copy of the state `local`, and appends the node's
    /// actions to `acts`. Returns the coin tosses as bits after a leading 1, and the interned id of
    /// the fields that properties read.
    fn run(
        &mut self,
        local: LocalStateId,
        state: &mut LocalState,
        trigger: Trigger,
        seed: u32,
        acts: &mut Vec<Act>,
    ) -> Result<(u32, u32), Refusal> {
        let LocalSummary { node: id, mut fields, .. } = self.summaries[local as usize];
        let budget = Budget::default();
        if let Some(machine) = &state.machine {
            machine.borrow_mut().charge(budget.clone());
        }
        self.renew_budget_of_properties();
        self.shared.borrow_mut().budget = budget;
        self.context.set(0, Randomness::Seed(seed.into()));
        self.exchange(id, state);
        self.nodes[id as usize].runtime.tosses = (0, 0);
        self.nodes[id as usize].runtime.draws = 0;
        let rest = &mut state.rest;
        let mut toss_bits = 1;
        let mut own_left = match trigger {
            Trigger::Own => rest.own.len(),
            Trigger::Start(_) | Trigger::EndRound(_) if self.has_properties() => 0,
            _ => HANDLERS_MAX,
        };
        let mut next = Some(trigger).filter(|&it| it != Trigger::Own);
        while let Some(trigger) = next.take().or_else(|| {
            own_left = own_left.checked_sub(1)?;
            rest.own.pop_front().map(Trigger::Receive)
        }) {
            let before = acts.len();
            self.call(id, trigger, &mut rest.timers)?;
            self.read_effects(id, rest, &mut toss_bits, acts)?;
            self.end_handler(id)?;
            let is_endless = rest.own.len() > HANDLERS_MAX;
            if self.shared.borrow_mut().take_error().is_some() || is_endless {
                acts.push(Act::Fail);
                break;
            }
            let is_seen = |act: &Act| matches!(act, Act::Send(..) | Act::Decide(_));
            let old = std::mem::replace(&mut fields, self.published(id));
            if old != fields || acts[before..].iter().any(is_seen) {
                acts.push(Act::Return(fields));
            }
        }
        let is_split = matches!(trigger, Trigger::Start(_) | Trigger::EndRound(_) | Trigger::Own);
        if !(rest.own.is_empty() || (is_split && self.has_properties())) {
            acts.push(Act::Fail);
        }
        self.exchange(id, state);
        if !self.reads_phases() {
            state.rest.sent = Default::default();
        }
        if !self.has(OptionalState::Silence) {
            state.rest.heard.clear();
        }
        Ok((toss_bits, fields))
    }

    /// Gives the properties a fresh budget. The limits of a run do not apply to a whole search, so
    /// each step and each assessment gets its own.
    fn renew_budget_of_properties(&self) {
        if let Some(python) = &mut self.shared.borrow_mut().python {
            python.charge(Budget::default());
        }
    }

    /// Swaps the given state with that of the node object `id`. Call this once to load a state
    /// before a step, and again to take the result out.
    fn exchange(&mut self, id: NodeId, LocalState { machine, rest }: &mut LocalState) {
        let node = &mut self.nodes[id as usize];
        std::mem::swap(&mut node.machine, machine);
        std::mem::swap(&mut node.runtime.round, &mut rest.round);
        std::mem::swap(&mut node.runtime.decided, &mut rest.decided);
        std::mem::swap(&mut node.runtime.sent, &mut rest.sent);
        std::mem::swap(&mut node.runtime.heard, &mut rest.heard);
        std::mem::swap(&mut node.runtime.waiting, &mut rest.waiting);
    }

    /// Runs one handler.
    fn call(
        &mut self,
        id: NodeId,
        trigger: Trigger,
        timers: &mut Vec<Timer>,
    ) -> Result<(), Refusal> {
        let node = &mut self.nodes[id as usize];
        let cx = &mut self.context;
        match trigger {
            Trigger::Start(input) => {
                if node.runtime.input != NO_PROPOSAL {
                    node.runtime.input = input;
                }
                node.disk = self.shared.borrow().config.disks.get(&id).cloned();
                node.start(cx);
            }
            Trigger::Receive(number) => {
                let (interned, message) = &mut self.messages[number as usize];
                if message.is_none() {
                    *message = made_up(interned, node);
                }
                node.receive(
                    interned.step.from,
                    message.clone().ok_or(Refusal::Uses("value"))?,
                    cx,
                );
            }
            Trigger::Wake(timer) => {
                timers.remove(timers.partition_point(|&other| other < timer));
                node.wake(timer, cx);
            }
            Trigger::EndRound(round) => node.round_ended(round, cx),
            Trigger::Own => unreachable!("such a message is received like any other"),
        }
        Ok(())
    }

    fn read_effects(
        &mut self,
        id: NodeId,
        rest: &mut EngineState,
        toss_bits: &mut u32,
        acts: &mut Vec<Act>,
    ) -> Result<(), Refusal> {
        let mut effects = std::mem::take(&mut self.context.effects);
        for effect in effects.drain(..) {
            match effect {
                Effect::Send(to, slot) => {
                    let number = self.take_message(slot);
                    if to == id {
                        rest.own.push_back(number);
                    } else {
                        acts.push(Act::Send(to, number));
                    }
                }
                Effect::Wake(ticks, timer) => {
                    rest.timers.insert(rest.timers.partition_point(|&other| other < timer), timer);
                    acts.push(Act::Set(timer, ticks));
                }
                Effect::Cancel(timer) => {
                    rest.timers.retain(|&other| other != timer);
                    acts.push(Act::Cancel(timer));
                }
                Effect::Decide(value, _) => acts.push(Act::Decide(value)),
                Effect::Toss(..) if toss_bits.ilog2() == TOSSES_MAX => {
                    return Err(Refusal::Uses("me.toss"));
                }
                Effect::Toss(side, _) => {
                    *toss_bits = 2 * *toss_bits + u32::from(side.0);
                    self.has_tossed = true;
                }
                _ => {}
            }
        }
        self.context.effects = effects;
        Ok(())
    }

    fn take_message(&mut self, slot: u32) -> u32 {
        let mut message = self.context.take(slot).expect("a message stays until it is read");
        if !self.reads_phases() {
            message.step.phase = 1;
        }
        let step = message.step;
        let value = message.data();
        let fields = message.fields.clone();
        let (value, fields) = match fields.named.split_last() {
            Some(((name, value), others)) if name == "value" => (value, others),
            _ => (&value, &fields.named[..]),
        };
        let (number, is_new) = self.message_id(step, value, fields);
        if is_new {
            self.messages.push((
                InternedMessage { step, value: value.clone(), fields: fields.to_vec() },
                None,
            ));
        }
        if self.sent.insert(number) {
            self.messages[number as usize].1 = Some(message);
        }
        number
    }

    /// Called after each handler. Records which lines it executed, checks whether it read withheld
    /// data, and removes the fields of `me` that the search omits from its states.
    fn end_handler(&mut self, id: NodeId) -> Result<(), Refusal> {
        let node = &self.nodes[id as usize];
        if node.runtime.draws > 0 {
            return Err(Refusal::Uses("random"));
        }
        if let Some(machine) = &node.machine {
            let mut machine = machine.borrow_mut();
            for line in machine.lines.take().unwrap_or_default() {
                if let Some(has_run) = self.lines.get_mut(line as usize) {
                    *has_run = true;
                }
            }
            let optional_reads = &mut self.shared.borrow_mut().optional_reads;
            if machine.revealed().identity {
                optional_reads.read(OptionalState::Identity);
            }
            if machine.revealed().set_order {
                optional_reads.read(OptionalState::SetOrder);
            }
            optional_reads.hidden_fields(NODE).for_each(|name| machine.remove_field(name));
        }
        self.check_reads()
    }

    /// Interns the fields that properties read from node `id` in its current state, and returns
    /// their id.
    fn published(&mut self, id: NodeId) -> u32 {
        let Some(python) = &mut self.shared.borrow_mut().python else { return 0 };
        // Refresh the copies. If the program has no handler for this step, they may still be those
        // of another state.
        if let Some(machine) = &self.nodes[id as usize].machine {
            python.update(id as usize, machine);
        }
        let Some(fields) = python.copies.complete(id as usize) else { return 0 };
        self.key.clear();
        encode_copies(fields, &mut self.key);
        let (number, is_new) = self.field_keys.insert(&self.key);
        if is_new {
            self.fields.push(Some(fields.clone()));
        }
        number
    }

    /// Evaluates the properties on nodes with these `inputs` and visible states (`views`).
    /// `is_disturbed` is true if the network may have lost or delayed messages. The result is valid
    /// only if [`Self::check_reads`] succeeds afterwards.
    pub fn judge(
        &mut self,
        inputs: &[Value],
        byzantine: &[NodeId],
        is_disturbed: bool,
        views: &[NodeView],
    ) -> Assessment {
        self.renew_budget_of_properties();
        let moment = &mut self.moment;
        for (id, view) in views.iter().enumerate() {
            if let Some(python) = &mut self.shared.borrow_mut().python {
                python.copies.restore(id, self.fields[view.fields as usize].clone());
            }
            moment.decisions.values[id] = view.decision;
            moment.crashed[id] = view.crashed;
            moment.decisions.roles[id] = match view.crashed {
                _ if byzantine.contains(&(id as NodeId)) => FaultStatus::Byzantine,
                true => FaultStatus::Crashed,
                false => FaultStatus::Correct,
            };
        }
        moment.is_disturbed =
            is_disturbed || !byzantine.is_empty() || moment.crashed.contains(&true);
        inputs.clone_into(&mut moment.inputs);
        // Each state is judged as if the run ended there.
        let mut monitor = Monitor::new(properties_of(&self.scenario));
        monitor.observe(0, moment, Some(RunEnd::Rest));
        let error = self.shared.borrow_mut().python.as_mut().and_then(|it| it.error.take());
        let failed = error.map(|error| is_eventual(&error.property));
        let is_violated = |kind| monitor.verdicts(kind).any(|it| it == Verdict::Violated);
        let may_end = !self.scenario.config::<ProgramConfig>().has_eventually();
        let is_done = may_end && monitor.verdicts(PropertyKind::Eventually).eq([Verdict::Held]);
        Assessment {
            is_safe: !is_violated(PropertyKind::Always) && failed != Some(false),
            is_waiting: is_violated(PropertyKind::Eventually) || failed == Some(true),
            rounds_left: is_done.then_some(GRACE_ROUNDS),
        }
    }

    /// The lines that no handler has run, without those of properties and of `show`.
    pub fn unused_lines(&self) -> Vec<u32> {
        let program = &self.scenario.config::<ProgramConfig>().program;
        let is_searched = |name: &str| name != "show" && !PropertyModule::calls(name, false);
        let lines = program.lines_of_functions(is_searched);
        lines.into_iter().filter(|&line| self.lines.get(line as usize) == Some(&false)).collect()
    }

    /// The node variable that takes the most distinct values in the recently cached states. It
    /// hints at why a search has too many states.
    pub fn largest_variable(&self) -> Option<String> {
        let mut values: BTreeMap<String, BTreeSet<String>> = BTreeMap::new();
        for (local, _) in self.cached.iter().rev().take(SAMPLE_MAX) {
            let machine = self.cache.get(local).and_then(|state| state.machine.as_ref());
            for (name, value) in machine.map(|it| it.borrow_mut().fields()).unwrap_or_default() {
                values.entry(name).or_default().insert(value);
            }
        }
        values.retain(|name, all| all.len() > 1 && !["id", "neighbours"].contains(&&**name));
        values.into_iter().max_by_key(|(_, all)| all.len()).map(|(name, _)| name)
    }
}

impl LocalState {
    fn copy(&self) -> Self {
        let machine = self.machine.as_ref().map(|machine| machine.borrow().duplicate());
        Self {
            machine: machine.map(|machine| Rc::new(RefCell::new(machine))),
            rest: self.rest.clone(),
        }
    }
}

/// Builds a Byzantine message that no node has sent, in the same way as the engine would inject it.
fn made_up(interned: &InternedMessage, node: &ProgramNode) -> Option<ProgramMessage> {
    let value = ("value".into(), interned.value.clone());
    let fields = write_fields(interned.fields.iter().cloned().chain([value]).collect());
    node.forge(MessageKey::Step(interned.step), NO_PROPOSAL, &fields)
}
