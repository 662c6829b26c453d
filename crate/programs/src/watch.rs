//! What the calls of a program did. The run is repeated to find out.

use crate::ProgramConfig;
use crate::member::Member;
use crate::node::DISK;
use crate::python::CONSTANTS;
use crate::run::Shared;
use bivouac_interpreter::{Argument, Data, Effects, Journal, Machine};
use bivouac_protocol::{Config, ProtocolRun, Scenario};
use bivouac_sim::trace::{Record, Trace};
use bivouac_sim::{NodeId, Tick};
use serde::Serialize;
use std::cell::Ref;
use std::collections::{BTreeMap, BTreeSet};

/// What a node's program did in its last calls up to a moment: those of one tick.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct ProgramCall {
    /// The node.
    pub node: NodeId,
    /// When they were.
    #[cfg_attr(feature = "types", ts(type = "number"))]
    pub tick: Tick,
    /// The lines that ran, in order.
    pub lines: Vec<u32>,
    /// The node's variables after that.
    pub variables: Vec<Variable>,
}

/// A variable of a node.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Variable {
    /// Its name.
    pub name: String,
    /// Its value, as Python writes it.
    pub value: String,
    /// Whether the call changed it.
    pub changed: bool,
}

/// The most lines of the calls at one tick that are listed.
const LINES_MAX: usize = 10_000;
/// How many events a run takes before it is asked for its time again.
const EVENTS_A_SLICE: u32 = 64;

/// A call of a function such as `receive`.
#[derive(Clone, Debug, Default)]
pub struct HandlerCall {
    /// The node.
    pub node: NodeId,
    /// When it ran.
    pub tick: Tick,
    /// The name of the function.
    pub function: String,
    /// The sender of the message, the name of the timer, the command or the round.
    pub argument: Option<Data>,
    /// What it has done to the variables.
    pub effects: Effects,
    /// How many events the trace had when all was done that it asked for.
    pub events: Option<u32>,
    /// Its replies: the index of the command in the history, and the result.
    pub replies: Vec<(u32, Data)>,
}

/// Which calls are recorded.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Watched {
    /// The last one up to a tick, of one node or of any.
    Last(Tick, Option<NodeId>),
    /// Each one, as a [`HandlerCall`].
    All,
}

/// Records calls of a program.
#[derive(Debug, Default)]
pub(crate) struct Recorder {
    watched: Option<Watched>,
    /// Whether each call leaves its lines in its machine.
    pub(crate) wants_lines: bool,
    call: Option<ProgramCall>,
    handlers: Vec<HandlerCall>,
    journal: Journal,
    /// The replies of the handler that is running: the index of the command, and the result.
    replies: Vec<(u32, Data)>,
}

impl Recorder {
    pub(crate) fn new(config: &ProgramConfig) -> Self {
        let journal = match config.watched {
            Some(Watched::All) => Journal::new(&config.program),
            _ => Journal::default(),
        };
        Self { watched: config.watched, journal, ..Self::default() }
    }

    pub(crate) fn watches(&self, node: NodeId, now: Tick) -> bool {
        let Some(Watched::Last(until, wanted)) = self.watched else { return false };
        now <= until && wanted.is_none_or(|wanted| wanted == node)
    }

    /// The record of a handler that is about to run, if all are recorded.
    pub(crate) fn begin(
        &self,
        node: NodeId,
        tick: Tick,
        function: &str,
        argument: Option<&Argument>,
    ) -> Option<HandlerCall> {
        let Some(Watched::All) = self.watched else { return None };
        let argument = match argument {
            Some(Argument::Data(data)) => Some(data.clone()),
            Some(Argument::Record(_, fields)) => Some(fields[0].1.clone()),
            _ => None,
        };
        Some(HandlerCall {
            node,
            tick,
            function: function.into(),
            argument,
            ..HandlerCall::default()
        })
    }

    /// The running handler replies to the command at `index` of the history.
    pub(crate) fn note_reply(&mut self, index: usize, result: &Data) {
        if let Some(Watched::All) = self.watched {
            self.replies.push((index as u32, result.clone()));
        }
    }

    /// The handler has run.
    pub(crate) fn end(&mut self, handler: HandlerCall, machine: &mut Machine) {
        let is_ignored = |name: &str, data: &Data| {
            let is_unused_disk = name == DISK && *data == Data::None;
            is_unused_disk || CONSTANTS.contains(&name) || ["now", "round"].contains(&name)
        };
        let effects = self.journal.add(handler.node, machine, is_ignored);
        let replies = std::mem::take(&mut self.replies);
        self.handlers.push(HandlerCall { effects, replies, ..handler });
    }

    /// The engine has done what the last handler asked for.
    pub(crate) fn close(&mut self, trace: &Trace) {
        if let Some(last) = self.handlers.last_mut() {
            last.events.get_or_insert(trace.events().kind.len() as u32);
        }
    }

    /// Records the call that `machine` has just run; `before` has its fields before that.
    /// Consecutive calls of one node at the same tick are merged.
    pub(crate) fn saw(
        &mut self,
        node: NodeId,
        tick: Tick,
        before: &[(String, String)],
        machine: &mut Machine,
    ) {
        let earlier = self.call.take().filter(|call| call.node == node && call.tick == tick);
        let (mut all_lines, variables_before) =
            earlier.map_or_else(Default::default, |call| (call.lines, call.variables));
        all_lines.extend(machine.lines.take().unwrap_or_default());
        all_lines.truncate(LINES_MAX);
        let variable = |(name, value): (String, String)| Variable {
            changed: !before.iter().any(|old| old.0 == name && old.1 == value)
                || variables_before.iter().any(|old| old.changed && old.name == name),
            name,
            value,
        };
        let mut variables: Vec<Variable> = machine.fields().into_iter().map(variable).collect();
        // Most programs never use the disk.
        variables.retain(|it| it.name != DISK || it.value != "None" || it.changed);
        self.call = Some(ProgramCall { node, tick, lines: all_lines, variables });
    }
}

/// Begins the run of `scenario`, and records the calls that are `watched`. `None` if no program runs.
fn begin(scenario: &Scenario, watched: Watched, record: Record) -> Option<Box<dyn ProtocolRun>> {
    let mut scenario = scenario.clone();
    let program = scenario.config.get::<ProgramConfig>()?.clone();
    scenario.config = Config::new(ProgramConfig { watched: Some(watched), ..program });
    Some(scenario.protocol.start(&scenario, record))
}

/// What the nodes of a run share.
fn shared(run: &dyn ProtocolRun) -> Ref<'_, Shared> {
    run.engine().nodes::<Member>()[0].node().expect("clients come last").shared.borrow()
}

/// The last call of a node's program up to `tick`, merged with its earlier calls at that tick. If
/// no node is given, all nodes count. `None` if there was no call, or the run has no program.
pub fn last_call(scenario: &Scenario, tick: Tick, node: Option<NodeId>) -> Option<ProgramCall> {
    let mut run = begin(scenario, Watched::Last(tick, node), Record::Sums)?;
    while run.engine().now() <= tick && !run.advance(EVENTS_A_SLICE) {}
    shared(&*run).recorder.call.clone()
}

/// The handlers of a run, and what a property has read of their work.
#[derive(Clone, Debug)]
pub struct CallHistory {
    /// The handlers, in the order in which they ran.
    pub handlers: Vec<HandlerCall>,
    /// For each node and variable, the index of the last handler that has changed it.
    pub writers: BTreeMap<(NodeId, String), usize>,
    /// The fields that the property has read in its last call, if it is written in Python.
    pub read: BTreeSet<String>,
}

/// The history of a run up to its first error or violation of safety, with the reads of the property
/// named `property`. `None` if the run has no program.
pub fn history(scenario: &Scenario, property: &str) -> Option<CallHistory> {
    let mut run = begin(scenario, Watched::All, Record::Events)?;
    while !run.has_failed() && !run.advance(1) {}
    let Shared { recorder, python, .. } = &*shared(&*run);
    Some(CallHistory {
        handlers: recorder.handlers.clone(),
        writers: recorder.journal.writers.clone(),
        read: python.as_ref().map(|python| python.fields_read_by(property)).unwrap_or_default(),
    })
}
