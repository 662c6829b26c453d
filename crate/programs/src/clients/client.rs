//! Clients: nodes of the engine that run no program. Each sends one command after the other to
//! random nodes, and writes its requests and their answers into the history.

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

/// The RNG stream of a command: the pause before it, its first node, and its operation.
const COMMAND_DRAWS: Purpose = Purpose(41);

/// The timers of a client.
const NEXT_COMMAND: Timer = 0;
const TIMEOUT: Timer = 1;

/// The longest pause before a command, in delays of a message; one entry is drawn. Short pauses make
/// commands overlap. A long one lets a command begin after the others have ended.
const PAUSE_DELAYS: [Tick; 4] = [1, 1, 4, 16];
/// The first time-out of a command, in delays of a message. Each further one is twice as long.
const TIMEOUT_DELAYS: Tick = 10;
/// How often it doubles at most.
const DOUBLINGS_MAX: u32 = 3;

/// The command for whose answer a client waits.
#[derive(Debug)]
struct Awaited {
    /// Its index in the history.
    index: usize,
    /// The node that has got the last request.
    node: NodeId,
    /// How often it was repeated.
    retries: u32,
}

/// A client.
#[derive(Debug)]
pub(crate) struct Client {
    id: NodeId,
    n: u32,
    workload: Workload,
    /// How long a message usually takes.
    delay: Tick,
    /// The number of its last command; 0 before the first.
    number: u32,
    awaited: Option<Awaited>,
    /// The phase of its last request. It makes the keys of its messages differ.
    phase: u8,
    signatures: Rc<RefCell<Signatures>>,
    shared: Rc<RefCell<Shared>>,
}

impl Client {
    /// The clients of a scenario, by id.
    pub(crate) fn all(scenario: &Scenario, shared: &Rc<RefCell<Shared>>) -> Vec<Self> {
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
        (scenario.n..scenario.nodes()).map(client).collect()
    }

    /// The draws for `part` of its next command. They do not depend on what has happened before.
    fn draws(&self, part: CommandPart, cx: &Context<ProgramMessage>) -> Draws {
        let index = self.id - self.n;
        cx.draws(COMMAND_DRAWS, &[index.into(), self.number.into(), part as u64])
    }

    /// Stops waiting, and sets the timer for its next command if it has one.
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
            (None, Some(python)) => python.operation(self.id, self.number, draws),
            (None, None) => None,
        };
        // After an error in the properties, the client has no further commands.
        let Some(operation) = operation else { return };
        let index = shared.history.commands.len();
        shared.history.begin(self.id, self.number, operation, cx.now);
        drop(shared);
        self.send(Awaited { index, node, retries: 0 }, cx);
    }

    /// Sends a request, and sets its time-out.
    fn send(&mut self, awaited: Awaited, cx: &mut Context<ProgramMessage>) {
        self.phase = self.phase.checked_add(1).unwrap_or(1);
        // Without memory for a request, the run ends at the next step of a program.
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

    /// A late reply counts, too, if the client has gone on without one.
    pub(crate) fn receive(
        &mut self,
        from: NodeId,
        reply: &ProgramMessage,
        cx: &mut Context<ProgramMessage>,
    ) {
        let Some((number, result)) = command_content(reply) else { return };
        let mut shared = self.shared.borrow_mut();
        let Some(index) = shared.history.find(self.id, number) else { return };
        shared.history.answer(index, from, result.clone(), cx.now);
        shared.has_changed = true;
        drop(shared);
        if self.awaited.as_ref().is_some_and(|awaited| awaited.index == index) {
            cx.cancel(TIMEOUT);
            self.go_on(cx);
        }
    }
}

/// What is drawn for a command.
#[derive(Clone, Copy)]
enum CommandPart {
    Pause,
    Node,
    Operation,
}
