//! The simulated clients of `problem=store` and `problem=custom`. They are nodes of the engine that
//! run no Python program. Each sends one command after another to random nodes, and records its
//! requests and their answers in the run's history of commands.

use crate::commands::encoding::{command_content, request_fields};
use crate::commands::store;
use crate::config::Workload;
use crate::messages::fields::MessageFields;
use crate::messages::message::ProgramMessage;
use crate::messages::signatures::{Signatures, Signers};
use crate::node::shared::Shared;
use bivouac_interpreter::Problem;
use bivouac_protocol::Scenario;
use bivouac_sim::message_key::StepKey;
use bivouac_sim::node::{Context, Timer};
use bivouac_sim::rng::{Draws, Purpose, below};
use bivouac_sim::{NOTHING, NodeId, Tick};
use std::cell::RefCell;
use std::rc::Rc;

/// The ids of a client's two timers: one starts the next command, and one ends the wait for an
/// answer.
const NEXT_COMMAND: Timer = 0;
const TIMEOUT: Timer = 1;

/// Possible upper bounds on the pause before a command, in message delays; one is drawn per
/// command. Short pauses make commands overlap, and a long one lets a command start after the
/// others have ended.
const PAUSE_DELAYS: [Tick; 4] = [1, 1, 4, 16];
/// The first timeout of a command, in message delays. It doubles with each retry.
const TIMEOUT_DELAYS: Tick = 10;
/// The maximum number of times that a command's timeout doubles.
const DOUBLINGS_MAX: u32 = 3;

/// The command for whose answer a client waits.
#[derive(Debug)]
struct Awaited {
    /// The command's index in the list of all client commands of the run (`History`).
    index: usize,
    /// The node to which the latest request was sent.
    node: NodeId,
    /// The number of times that the request has been repeated.
    retries: u32,
}

/// A simulated client, which sends its commands one at a time and waits for each answer.
#[derive(Debug)]
pub(crate) struct Client {
    id: NodeId,
    n: u32,
    workload: Workload,
    /// How long a message usually takes.
    delay: Tick,
    /// The number of this client's latest command, or 0 before the first.
    number: u32,
    awaited: Option<Awaited>,
    /// A counter that is used as the phase of each request, so that the keys of this client's
    /// messages differ.
    phase: u8,
    signatures: Rc<RefCell<Signatures>>,
    shared: Rc<RefCell<Shared>>,
}

impl Client {
    /// The clients of a scenario, by id.
    pub(crate) fn create_all(scenario: &Scenario, shared: &Rc<RefCell<Shared>>) -> Vec<Self> {
        let Some(workload) = shared.borrow().config.workload.clone() else { return Vec::new() };
        shared.borrow_mut().history.busy_clients = workload.clients;
        let client = |id| Self {
            id,
            n: scenario.n,
            workload: workload.clone(),
            delay: scenario.network.delay,
            number: 0,
            awaited: None,
            phase: 0,
            signatures: Rc::new(RefCell::new(Signatures::new(&[]))),
            shared: shared.clone(),
        };
        (scenario.n..scenario.node_and_client_count()).map(client).collect()
    }

    /// The random draws for one `part` of this client's next command. They do not depend on earlier
    /// events of the run.
    fn draws(&self, part: CommandPart, cx: &Context<ProgramMessage>) -> Draws {
        let index = self.id - self.n;
        cx.draws(Purpose::COMMAND, &[index.into(), self.number.into(), part as u64])
    }

    /// Stops waiting for an answer, and sets the timer for the next command if one is left.
    pub(crate) fn go_on(&mut self, cx: &mut Context<ProgramMessage>) {
        self.awaited = None;
        if self.number == self.workload.commands {
            let mut shared = self.shared.borrow_mut();
            shared.history.busy_clients -= 1;
            shared.has_changed = true;
            return;
        }
        let mut draws = self.draws(CommandPart::Pause, cx);
        let longest = PAUSE_DELAYS[below(PAUSE_DELAYS.len() as u64, draws.next_u64()) as usize];
        cx.wake_in(1 + below(longest * self.delay, draws.next_u64()), NEXT_COMMAND);
    }

    fn begin_command(&mut self, cx: &mut Context<ProgramMessage>) {
        let node = below(self.n.into(), self.draws(CommandPart::Node, cx).next_u64()) as NodeId;
        let mut draws = self.draws(CommandPart::Operation, cx);
        self.number += 1;
        let mut shared = self.shared.borrow_mut();
        shared.has_changed = true;
        let operation = match (&self.workload.operations, &mut shared.python) {
            (Some(kinds), _) => Some(store::draw_operation(kinds, &mut draws)),
            (None, Some(python)) => python.generate_operation(self.id, self.number, draws),
            (None, None) => None,
        };
        // There is no operation if the Python function `operation` raised an error. The client then
        // sends no further commands.
        let Some(operation) = operation else { return };
        let index = shared.history.commands.len();
        shared.history.record_request(self.id, self.number, operation, cx.now);
        drop(shared);
        self.send(Awaited { index, node, retries: 0 }, cx);
    }

    /// Sends the request for the `awaited` command, and starts its timeout.
    fn send(&mut self, awaited: Awaited, cx: &mut Context<ProgramMessage>) {
        self.phase = self.phase.checked_add(1).unwrap_or(1);
        // If the memory budget has no room for the request, skip it. The run then fails at the next
        // step of a program.
        if let Ok(message) = self.request(awaited.index) {
            cx.send(awaited.node, message);
        }
        cx.wake_in((TIMEOUT_DELAYS * self.delay) << awaited.retries.min(DOUBLINGS_MAX), TIMEOUT);
        self.awaited = Some(awaited);
    }

    /// The request for the command at `index` of the history.
    fn request(&self, index: usize) -> Result<ProgramMessage, Problem> {
        let shared = self.shared.borrow();
        let named = request_fields(self.number, shared.history.commands[index].operation.clone());
        Ok(ProgramMessage {
            step: StepKey { round: 1, phase: self.phase, from: self.id },
            value: NOTHING,
            exact: None,
            table: shared.values.clone(),
            fields: MessageFields::new(named, 1, shared.budget.clone())?,
            signers: Signers::default(),
            signatures: self.signatures.clone(),
            forged: false,
            forged_field: false,
        })
    }

    pub(crate) fn wake(&mut self, timer: Timer, cx: &mut Context<ProgramMessage>) {
        if self.shared.borrow().has_failed() {
            return;
        }
        match self.awaited.take() {
            _ if timer == NEXT_COMMAND => self.begin_command(cx),
            Some(Awaited { index, node, retries }) if self.workload.retries => {
                self.send(Awaited { index, node: (node + 1) % self.n, retries: retries + 1 }, cx);
            }
            _ => self.go_on(cx),
        }
    }

    /// Records a reply in the history. A late reply counts too, even if the client has already
    /// moved on.
    pub(crate) fn receive(
        &mut self,
        from: NodeId,
        reply: &ProgramMessage,
        cx: &mut Context<ProgramMessage>,
    ) {
        let Some((number, result)) = command_content(reply) else { return };
        let mut shared = self.shared.borrow_mut();
        let Some(index) = shared.history.find(self.id, number) else { return };
        shared.history.record_reply(index, from, result.clone(), cx.now);
        shared.has_changed = true;
        drop(shared);
        if self.awaited.as_ref().is_some_and(|awaited| awaited.index == index) {
            cx.cancel(TIMEOUT);
            self.go_on(cx);
        }
    }
}

/// The aspects of a command that are drawn at random, each from its own RNG stream.
#[derive(Clone, Copy)]
enum CommandPart {
    Pause,
    Node,
    Operation,
}
