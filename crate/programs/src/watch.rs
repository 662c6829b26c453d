//! What the calls of a program did. The run is repeated to find out.

use crate::ProgramConfig;
use crate::node::ProgramNode;
use crate::python::CONSTANTS;
use bivouac_interpreter::{Argument, Data, Effects, Journal, Machine};
use bivouac_protocol::{Config, ProtocolRun, Scenario};
use bivouac_sim::trace::{Record, Trace};
use bivouac_sim::{NodeId, Tick};
use serde::Serialize;
use std::cell::Ref;
use std::collections::BTreeMap;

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

/// A call of a function such as `receive`.
#[derive(Clone, Debug, Default)]
pub struct Handler {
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
}

/// Which calls are recorded.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Watched {
    /// The last one up to a tick, of one node or of any.
    Last(Tick, Option<NodeId>),
    /// Each one, as a [`Handler`].
    All,
}

/// Records calls of a program.
#[derive(Debug, Default)]
pub(crate) struct Recorder {
    watched: Option<Watched>,
    /// Whether each call leaves its lines in its machine.
    pub(crate) wants_lines: bool,
    call: Option<ProgramCall>,
    handlers: Vec<Handler>,
    journal: Journal,
}

type Fields = Vec<(String, String)>;

impl Recorder {
    pub(crate) fn new(config: &ProgramConfig) -> Self {
        let text = if let Some(Watched::All) = config.watched { &config.text } else { "" };
        Self { watched: config.watched, journal: Journal::new(text), ..Self::default() }
    }

    pub(crate) fn watches(&self, node: NodeId, now: Tick) -> bool {
        let Some(Watched::Last(until, wanted)) = self.watched else { return false };
        now <= until && wanted.is_none_or(|wanted| wanted == node)
    }

    /// The record of a handler that is about to run, if all are recorded.
    pub(crate) fn begin(&self, function: &str, arguments: &[Argument]) -> Option<Handler> {
        let Some(Watched::All) = self.watched else { return None };
        let argument = match arguments.first() {
            Some(Argument::Data(data)) => Some(data.clone()),
            Some(Argument::Record(_, fields)) => Some(fields[0].1.clone()),
            _ => None,
        };
        Some(Handler { function: function.into(), argument, ..Handler::default() })
    }

    /// The handler has run.
    pub(crate) fn end(
        &mut self,
        (node, tick): (NodeId, Tick),
        handler: Handler,
        machine: &mut Machine,
    ) {
        let ignored = [&CONSTANTS[..], &["now", "round"]].concat();
        let effects = self.journal.add(node, machine, &ignored);
        self.handlers.push(Handler { node, tick, effects, ..handler });
    }

    /// The engine has done what the last handler asked for.
    pub(crate) fn close(&mut self, trace: &Trace) {
        if let Some(last) = self.handlers.last_mut() {
            last.events.get_or_insert(trace.events().kind.len() as u32);
        }
    }

    /// Records a call. Consecutive calls of one node at the same tick are merged.
    pub(crate) fn saw(
        &mut self,
        (node, tick): (NodeId, Tick),
        lines: Vec<u32>,
        (before, after): (Fields, Fields),
    ) {
        let earlier = self.call.take().filter(|call| (call.node, call.tick) == (node, tick));
        let (mut all_lines, variables_before) =
            earlier.map_or_else(Default::default, |call| (call.lines, call.variables));
        all_lines.extend(lines);
        all_lines.truncate(LINES_MAX);
        let variable = |(name, value): (String, String)| Variable {
            changed: !before.iter().any(|old| old.0 == name && old.1 == value)
                || variables_before.iter().any(|old| old.changed && old.name == name),
            name,
            value,
        };
        let variables = after.into_iter().map(variable).collect();
        self.call = Some(ProgramCall { node, tick, lines: all_lines, variables });
    }
}

/// The same run, with these calls recorded. `None` if no program runs.
fn begin(scenario: &Scenario, watched: Watched, record: Record) -> Option<Box<dyn ProtocolRun>> {
    let mut scenario = scenario.clone();
    let program = scenario.config.get::<ProgramConfig>()?.clone();
    scenario.config = Config::new(ProgramConfig { watched: Some(watched), ..program });
    Some(scenario.protocol.start(&scenario, record))
}

/// The recorder of a run.
fn recorder(run: &dyn ProtocolRun) -> Ref<'_, Recorder> {
    let node = &run.engine().nodes::<ProgramNode>()[0];
    Ref::map(node.shared.borrow(), |shared| &shared.recorder)
}

/// The last call of a node's program up to `tick`, merged with its earlier calls at that tick. If
/// no node is given, all nodes count. `None` if there was no call, or the run has no program.
pub fn last_call(scenario: &Scenario, tick: Tick, node: Option<NodeId>) -> Option<ProgramCall> {
    let mut run = begin(scenario, Watched::Last(tick, node), Record::Sums)?;
    while run.engine().now() <= tick && !run.advance(64) {}
    recorder(&*run).call.clone()
}

/// The handlers of a run, and the index of the last one that has changed each variable of a node.
pub type History = (Vec<Handler>, BTreeMap<(NodeId, String), usize>);

/// That of a run up to its first error or violation of safety. `None` if it has no program.
pub fn history(scenario: &Scenario) -> Option<History> {
    let mut run = begin(scenario, Watched::All, Record::Events)?;
    while !run.has_failed() && !run.advance(1) {}
    let recorder = recorder(&*run);
    Some((recorder.handlers.clone(), recorder.journal.writers.clone()))
}
