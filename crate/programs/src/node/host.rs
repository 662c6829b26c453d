//! The functions that a program can call on `me`, and what they ask the engine to do.

use crate::commands::encoding::{command_id, reply_fields};
use crate::config::{BROADCAST_SENDER, ProgramConfig};
use crate::messages::fields::{MessageFields, OWN_FIELDS, QUEUED_BYTES};
use crate::messages::message::{ProgramMessage, place_value};
use crate::messages::signatures::{Signatures, Signers, parse_signers};
use crate::node::shared::Shared;
use crate::value_table::ValueTable;
use bivouac_interpreter::{Arguments, Budget, Data, Host, Problem, shortened};
use bivouac_protocol::Scenario;
use bivouac_scenario::model::ProblemKind;
use bivouac_sim::message_key::StepKey;
use bivouac_sim::network::latency::milliseconds_to_ticks;
use bivouac_sim::node::{Context, Effect};
use bivouac_sim::rng::Purpose;
use bivouac_sim::{NO_PROPOSAL, NOTHING, NodeId, Round, Value};
use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// The names of the methods of `me`. The error for an unknown method lists them.
pub(crate) const METHODS: &[&str] =
    &["send", "broadcast", "decide", "toss", "wake_in", "cancel", "silent", "sign", "reply"];
/// The fields of `me` that a program cannot change.
const READ_ONLY: &[&str] = &["id", "n", "f", "rounds", "input", "values", "neighbours", "now"];
/// The memory in bytes that is charged for a message, and for any other event, in the trace. It is
/// charged even if no trace is kept, so that a sweep gets the same runs as the page.
const MESSAGE_BYTES: u64 = 160;
const EVENT_BYTES: u64 = 64;
/// The interpreter steps charged for a timer, or for a message from a node to itself. The run's
/// message limit does not count these events, so the step budget has to bound them.
const OWN_EVENT_STEPS: u64 = 100;
/// Cancelling a timer makes the engine search its queue. The program is charged one interpreter
/// step for every this many events in the queue.
const EVENTS_A_STEP: u64 = 32;
/// Up to this many timer names are searched linearly instead of through the map.
const FEW_TIMERS: usize = 8;
/// Comparing this many bytes of a timer's name costs one interpreter step.
const NAME_BYTES_A_STEP: u64 = 100;
/// About how much memory a signer takes in a message, and in the table of signatures.
const SIGNER_BYTES_SENT: u64 = 16;
const SIGNER_BYTES_STORED: u64 = 4;
/// The maximum length of an invalid argument that an error message quotes, in characters.
const FOUND_MAX: usize = 80;
/// The longest time after which a node can wake, in milliseconds.
const WAIT_MAX: u32 = 1_000_000_000;

/// The state of a node outside its Python program: its identity, round, timers, and what it has
/// sent and heard.
#[derive(Clone, Debug)]
pub(crate) struct NodeRuntime {
    pub(crate) me: NodeId,
    /// How many nodes there are.
    pub(crate) n: u32,
    pub(crate) neighbours: Vec<NodeId>,
    pub(crate) input: Value,
    /// How many values the scenario has.
    pub(crate) values: u8,
    pub(crate) table: Rc<RefCell<ValueTable>>,
    /// The current round, which is stamped on the messages that the node sends.
    pub(crate) round: Round,
    /// The round for which the program's `end_round` handler is running now, if any. A decision
    /// made in that handler belongs to this round.
    pub(crate) ending: Option<Round>,
    /// A round, and how many messages this node has sent to each receiver in that round.
    sent: (Round, BTreeMap<NodeId, u8>),
    /// Whether messages to other nodes are currently held back until the end of the round.
    pub(crate) holds_back: bool,
    /// The held-back messages with their receivers. They get their round and phase when they are
    /// sent.
    pub(crate) waiting: Vec<(NodeId, ProgramMessage)>,
    /// Whether the node's messages count as signed, so that a Byzantine node can forward them.
    signs_messages: bool,
    tosses: (Round, u64),
    /// The number of random numbers that the program has drawn.
    draws: u64,
    /// The round and sender of every message that the node has received, for `me.silent`.
    heard: BTreeSet<(Round, NodeId)>,
    /// The name of each timer, indexed by its number. `timer_numbers` maps the text of a name back
    /// to the number.
    pub(crate) timers: Vec<Data>,
    timer_numbers: BTreeMap<String, usize>,
    /// The value that the node currently holds.
    pub(crate) held: Value,
    pub(crate) decided: Option<Value>,
    /// Whether the problem is `generals`. The trace then looks like that of OM(m): it has no
    /// inputs, and decisions have no round.
    pub(crate) generals: bool,
    pub(crate) signatures: Rc<RefCell<Signatures>>,
    pub(crate) progress: Rc<RefCell<RoundProgress>>,
}

/// The progress of rounds and decisions, shared by all nodes of a run.
#[derive(Debug)]
pub(crate) struct RoundProgress {
    /// The honest nodes that still have to decide.
    pub(crate) undecided: Vec<NodeId>,
    /// The last round whose end has been announced to any node.
    pub(crate) ended: Round,
    /// If true, `end_round` keeps being called after all honest nodes have decided.
    pub(crate) goes_on: bool,
}

impl NodeRuntime {
    pub(crate) fn new(
        me: NodeId,
        neighbours: Vec<NodeId>,
        scenario: &Scenario,
        table: Rc<RefCell<ValueTable>>,
        signatures: &Rc<RefCell<Signatures>>,
        progress: &Rc<RefCell<RoundProgress>>,
    ) -> Self {
        let config: &ProgramConfig = scenario.config();
        let generals = config.problem == ProblemKind::Generals;
        let is_lieutenant = generals && me != BROADCAST_SENDER;
        let input = if is_lieutenant { NO_PROPOSAL } else { scenario.inputs[me as usize] };
        Self {
            me,
            n: scenario.n,
            neighbours,
            input,
            values: scenario.values,
            table,
            round: 1,
            ending: None,
            sent: (0, BTreeMap::new()),
            holds_back: false,
            waiting: Vec::new(),
            signs_messages: config.signatures == Some(true),
            tosses: (0, 0),
            draws: 0,
            heard: BTreeSet::new(),
            timers: Vec::new(),
            timer_numbers: BTreeMap::new(),
            held: input,
            decided: None,
            generals,
            signatures: signatures.clone(),
            progress: progress.clone(),
        }
    }

    /// The round under which a change of value or a decision is recorded now.
    fn round_of_value(&self) -> Round {
        self.ending.unwrap_or(self.round)
    }

    /// Resets this node's state for a crash. `unfinished` holds the effects that the crash
    /// prevented. A decision among them is undone, but one that took effect before the crash still
    /// binds the node.
    pub(crate) fn crash(&mut self, unfinished: &[Effect]) {
        self.heard.clear();
        self.waiting.clear();
        if unfinished.iter().any(|effect| matches!(effect, Effect::Decide(..))) {
            self.decided = None;
            self.progress.borrow_mut().undecided.push(self.me);
        }
    }

    /// Records that a message of `round` has arrived from the node `from`.
    pub(crate) fn record(&mut self, round: Round, from: NodeId) {
        self.heard.insert((round, from));
    }

    /// The neighbours from whom no message of a round has come.
    fn silent_neighbours(&self, round: Round) -> Data {
        let silent = self.neighbours.iter().filter(|&&id| !self.heard.contains(&(round, id)));
        Data::List(silent.map(|&node| Data::from(node)).collect())
    }

    /// The key for the next message to `to`. Its phase counts the messages to that node in the
    /// current round.
    fn next_step_key(&mut self, to: NodeId) -> StepKey {
        if self.sent.0 != self.round {
            self.sent = (self.round, BTreeMap::new());
        }
        let phase = self.sent.1.entry(to).or_default();
        *phase = phase.checked_add(1).unwrap_or(1);
        StepKey { round: self.round, phase: *phase, from: self.me }
    }

    /// Sends `message` to `to`, or holds it back until the end of the round if `holds_back` is set.
    pub(crate) fn send(
        &mut self,
        to: NodeId,
        mut message: ProgramMessage,
        cx: &mut Context<ProgramMessage>,
    ) {
        if self.holds_back && to != self.me {
            return self.waiting.push((to, message));
        }
        message.step = self.next_step_key(to);
        if self.signs_messages {
            self.signatures.borrow_mut().record(
                message.step,
                message.value,
                message.fields.clone(),
            );
        }
        cx.send(to, message);
    }

    /// Converts Python data to the engine's numeric value, adding it to the run's `ValueTable` if
    /// it is new.
    fn intern_value(&self, data: &Data) -> Result<Value, Problem> {
        self.table.borrow_mut().intern(data)
    }

    /// Converts the engine's value to the Python data that a program sees.
    pub(crate) fn value_to_data(&self, value: Value) -> Data {
        self.table.borrow().data(value)
    }

    /// Splits `data` into a value and its signers, which are empty unless it is a message or a
    /// signed value. Fails if the signatures are not genuine.
    fn split_value_and_signers(&self, data: Data) -> Result<(Data, Signers), Problem> {
        let Data::Record(_, fields) = data else { return Ok((data, Signers::default())) };
        let field = |name: &str| fields.iter().find(|(known, _)| known == name);
        let field = |name| field(name).map_or(&Data::None, |(_, data)| data);
        let value = field("value");
        let names = field("signers");
        let index = self.table.borrow().find(value).unwrap_or(NOTHING);
        let genuine = |signers: &Signers| self.signatures.borrow().are_genuine(signers, index);
        let signers = parse_signers(names).filter(genuine);
        let forged = || Problem::NotSigned { value: value.to_string(), signers: names.to_string() };
        signers.map(|signers| (value.clone(), signers)).ok_or_else(forged)
    }
}

/// Converts `signers` to the Python list of node ids that a program sees.
pub(crate) fn signers_to_data(signers: &Signers) -> Data {
    Data::List(signers.iter().copied().map(Data::from).collect())
}

/// The interpreter's [`Host`] during one handler call. It implements the methods of `me`.
pub(crate) struct NodeHost<'a> {
    pub(crate) runtime: &'a mut NodeRuntime,
    pub(crate) cx: &'a mut Context<ProgramMessage>,
    pub(crate) shared: &'a Rc<RefCell<Shared>>,
}

impl Host for NodeHost<'_> {
    fn method_names(&self) -> &'static [&'static str] {
        METHODS
    }

    fn only_compares_arguments(&self, method: &str) -> bool {
        method == "decide" || method == "reply"
    }

    fn is_read_only(&self, field: &str) -> bool {
        READ_ONLY.contains(&field)
    }

    fn call(&mut self, method: &str, mut arguments: Arguments) -> Result<Data, Problem> {
        match method {
            "send" => {
                let to = arguments.take(method, "to")?;
                let to = self.receiver(&to)?;
                self.send(&[to], method, arguments)?;
            }
            // A broadcast includes the sender, which receives its own message at once.
            "broadcast" => {
                let mut all = self.runtime.neighbours.clone();
                all.push(self.runtime.me);
                all.sort_unstable();
                self.send(&all, method, arguments)?;
            }
            "decide" => {
                let value = arguments.take(method, "value")?;
                arguments.expect_end(method)?;
                self.decide(&value)?;
            }
            "reply" => {
                let command = arguments.take(method, "command")?;
                let result = arguments.take(method, "result").unwrap_or(Data::None);
                arguments.expect_end(method)?;
                self.reply(&command, &result)?;
            }
            "toss" => {
                arguments.expect_end(method)?;
                self.budget().allocate(EVENT_BYTES)?;
                return Ok(self.toss());
            }
            "sign" => {
                self.need_signatures("me.sign")?;
                let value = arguments.take(method, "value")?;
                arguments.expect_end(method)?;
                return self.sign(value);
            }
            "silent" => {
                let round = arguments.take(method, "round")?;
                arguments.expect_end(method)?;
                let round = positive_integer_argument("silent", &round, Round::MAX.into())?;
                return Ok(self.runtime.silent_neighbours(round as Round));
            }
            "wake_in" => {
                let delay = arguments.take(method, "ms")?;
                let name = arguments.take(method, "name").unwrap_or(Data::None);
                arguments.expect_end(method)?;
                self.wake_in(&delay, name)?;
            }
            "cancel" => {
                let name = arguments.take(method, "name").unwrap_or(Data::None);
                arguments.expect_end(method)?;
                self.cancel(&name)?;
            }
            _ => unreachable!("only the listed methods are called"),
        }
        Ok(Data::None)
    }

    fn random(&mut self) -> Result<u64, Problem> {
        self.shared.borrow_mut().uses_chance = true;
        self.runtime.draws += 1;
        Ok(self.cx.draw(Purpose::PROGRAM, &[self.runtime.me.into(), self.runtime.draws]))
    }

    fn watches_field(&self, field: &str) -> bool {
        ["value", "round"].contains(&field)
    }

    fn set(&mut self, field: &str, value: &Data) -> Result<(), Problem> {
        if field == "round" {
            let round = positive_integer_argument("me.round", value, Round::MAX.into())?;
            self.runtime.round = round as Round;
            return Ok(());
        }
        let value = self.runtime.intern_value(value)?;
        self.hold(value)
    }

    fn print(&mut self, text: &str) -> Result<(), Problem> {
        self.shared.borrow_mut().print(self.runtime.me, self.cx.now, text)
    }
}

/// Converts the argument `data` of the function `name` to an integer from 1 to `max`, or returns
/// the error for the program.
fn positive_integer_argument(name: &str, data: &Data, max: u32) -> Result<u32, Problem> {
    let whole = match data {
        Data::Float(number) if number.fract() != 0.0 => {
            return Err(Problem::Type { function: name.into(), found: "float".into() });
        }
        Data::Int(whole) => u32::try_from(*whole).ok(),
        Data::Float(number) => Some(*number as u32),
        _ => None,
    };
    let whole = whole.filter(|whole| (1..=max).contains(whole));
    whole.ok_or_else(|| Problem::Range { name: name.into(), min: 1, max })
}

impl NodeHost<'_> {
    pub(crate) fn budget(&self) -> Budget {
        self.shared.borrow().budget.clone()
    }

    /// Returns an error that names `feature` if the scenario has `signatures=off`.
    fn need_signatures(&self, feature: &'static str) -> Result<(), Problem> {
        match self.shared.borrow().config.signatures {
            Some(false) => Err(Problem::NeedsModel { feature, needs: "signatures=on" }),
            _ => Ok(()),
        }
    }

    fn receiver(&self, to: &Data) -> Result<NodeId, Problem> {
        let id = if let Data::Int(id) = to { u32::try_from(*id).ok() } else { None };
        let NodeRuntime { me, neighbours, n, .. } = &*self.runtime;
        let node = id.filter(|id| id == me || neighbours.contains(id));
        node.ok_or_else(|| Problem::NotANode { found: to.to_string(), max: n - 1 })
    }

    fn send(
        &mut self,
        receivers: &[NodeId],
        method: &str,
        mut arguments: Arguments,
    ) -> Result<(), Problem> {
        let data = arguments.take(method, "value").unwrap_or(Data::None);
        let (data, signers) = self.runtime.split_value_and_signers(data)?;
        let mut fields = std::mem::take(&mut arguments.named);
        arguments.expect_end(method)?;
        if let Some((name, _)) = fields.iter().find(|(name, _)| OWN_FIELDS.contains(&&**name)) {
            return Err(Problem::WrongArgument { function: method.into(), name: name.clone() });
        }
        let (value, exact) =
            place_value(data, !signers.is_empty(), &mut fields, &self.runtime.table)?;
        if fields.iter().any(|(_, data)| data.any(&|part| matches!(part, Data::Record(..)))) {
            self.need_signatures("me.send(…, field=message)")?;
        }
        let budget = self.budget();
        let fields = MessageFields::new(fields, receivers.len(), budget.clone())?;
        budget.allocate(exact.as_deref().map_or(0, Data::size_in_bytes))?;
        for &to in receivers {
            budget.allocate(SIGNER_BYTES_SENT * signers.len() as u64)?;
            if to == self.runtime.me {
                budget.spend(OWN_EVENT_STEPS)?;
            } else {
                budget.allocate(MESSAGE_BYTES)?;
            }
            let step = StepKey { round: self.runtime.round, phase: 1, from: self.runtime.me };
            let message = ProgramMessage {
                step,
                value,
                exact: exact.clone(),
                table: self.runtime.table.clone(),
                fields: fields.clone(),
                signers: signers.clone(),
                signatures: self.runtime.signatures.clone(),
                forged: false,
                forged_field: false,
            };
            self.runtime.send(to, message, self.cx);
        }
        Ok(())
    }

    /// Implements `me.reply`: sends `result` to the client of `command`. The result is converted to
    /// built-in types, because clients and properties do not have the program's classes.
    fn reply(&mut self, command: &Data, result: &Data) -> Result<(), Problem> {
        let mut shared = self.shared.borrow_mut();
        let known = command_id(command).and_then(|(client, number)| {
            Some((client, number, shared.history.find(client, number)?))
        });
        let Some((client, number, index)) = known else {
            return Err(Problem::NotACommand { found: shortened(command.to_string(), FOUND_MAX) });
        };
        let result = result.without_classes();
        shared.history.note_reply(index);
        shared.has_changed = true;
        shared.recorder.note_reply(index, &result);
        shared.budget.allocate(MESSAGE_BYTES)?;
        let named = reply_fields(number, result);
        let message = ProgramMessage {
            step: StepKey { round: self.runtime.round, phase: 1, from: self.runtime.me },
            value: NOTHING,
            exact: None,
            table: self.runtime.table.clone(),
            fields: MessageFields::new(named, 1, shared.budget.clone())?,
            signers: Signers::default(),
            signatures: self.runtime.signatures.clone(),
            forged: false,
            forged_field: false,
        };
        self.runtime.send(client, message, self.cx);
        Ok(())
    }

    fn sign(&mut self, data: Data) -> Result<Data, Problem> {
        let (data, before) = self.runtime.split_value_and_signers(data)?;
        let value = self.runtime.intern_value(&data)?;
        let signers = self.runtime.signatures.borrow_mut().sign(self.runtime.me, value, &before);
        self.budget().allocate(EVENT_BYTES + SIGNER_BYTES_STORED * signers.len() as u64)?;
        let fields = [("value", data), ("signers", signers_to_data(&signers))];
        let fields = fields.map(|(name, data)| (name.to_owned(), data));
        Ok(Data::Record("signed value", fields.into()))
    }

    fn hold(&mut self, value: Value) -> Result<(), Problem> {
        if self.runtime.held != value {
            self.budget().allocate(EVENT_BYTES)?;
            self.runtime.held = value;
            self.cx.record_held_value(value, self.runtime.round_of_value());
        }
        Ok(())
    }

    fn decide(&mut self, data: &Data) -> Result<(), Problem> {
        let value = self.runtime.table.borrow_mut().intern_decision(data)?;
        match self.runtime.decided {
            Some(before) if before == value => {}
            Some(before) => {
                let name = |value| self.runtime.value_to_data(value).to_text();
                return Err(Problem::Decided { before: name(before), now: name(value) });
            }
            None => {
                self.runtime.decided = Some(value);
                self.runtime
                    .progress
                    .borrow_mut()
                    .undecided
                    .retain(|&node| node != self.runtime.me);
                if self.runtime.generals {
                    self.cx.decide(value, 0);
                } else {
                    self.hold(value)?;
                    self.cx.decide(value, self.runtime.round_of_value());
                }
            }
        }
        Ok(())
    }

    /// Implements `me.toss`. The first toss of a round is derived from the seed in the same way as
    /// in the built-in Ben-Or, so that both get the same coins.
    fn toss(&mut self) -> Data {
        self.shared.borrow_mut().uses_chance = true;
        let round = self.runtime.round;
        let before = if self.runtime.tosses.0 == round { self.runtime.tosses.1 } else { 0 };
        self.runtime.tosses = (round, before + 1);
        let counters = [u64::from(round), u64::from(self.runtime.me), before];
        self.runtime
            .value_to_data(self.cx.toss_coin(&counters[..if before == 0 { 2 } else { 3 }], round))
    }

    /// The number of the timer with a name, if it was ever set.
    fn find_timer(&self, name: &Data) -> Result<Option<usize>, Problem> {
        self.budget().spend(OWN_EVENT_STEPS + name.size_in_bytes() / NAME_BYTES_A_STEP)?;
        // Most programs have a few timers whose names are strings, which need no formatting.
        if matches!(name, Data::Text(_)) && self.runtime.timers.len() <= FEW_TIMERS {
            return Ok(self.runtime.timers.iter().position(|known| known == name));
        }
        Ok(self.runtime.timer_numbers.get(&name.to_string()).copied())
    }

    fn cancel(&mut self, name: &Data) -> Result<(), Problem> {
        let Some(timer) = self.find_timer(name)? else { return Ok(()) };
        // Charge for the engine's search of its queue, which holds at most this many events.
        let queued = self.shared.borrow().timers_set + self.cx.messages.len() as u64;
        self.budget().spend(queued / EVENTS_A_STEP)?;
        self.cx.cancel(timer as u32);
        Ok(())
    }

    fn wake_in(&mut self, delay: &Data, name: Data) -> Result<(), Problem> {
        let milliseconds = match delay {
            Data::Int(whole) => *whole as f64,
            Data::Float(number) => *number,
            _ => f64::NAN,
        };
        if !(0.0..=f64::from(WAIT_MAX)).contains(&milliseconds) {
            return Err(Problem::Range { name: "wake_in".into(), min: 0, max: WAIT_MAX });
        }
        if !self.shared.borrow().config.program.defines("wake") {
            return Err(Problem::NoTimerHandler);
        }
        let budget = self.budget();
        let known = self.find_timer(&name)?;
        let timers = &mut self.runtime.timers;
        self.shared.borrow_mut().timers_set += 1;
        budget
            .allocate(QUEUED_BYTES + if known.is_none() { 2 * name.size_in_bytes() } else { 0 })?;
        let timer = known.unwrap_or_else(|| {
            self.runtime.timer_numbers.insert(name.to_string(), timers.len());
            timers.push(name);
            timers.len() - 1
        });
        self.cx.wake_in(milliseconds_to_ticks(milliseconds).max(1), timer as u32);
        Ok(())
    }
}
