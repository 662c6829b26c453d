//! Records the lines that handlers run, and the variables that they change.

use crate::config::{ProgramConfig, Watched};
use crate::python_properties::calls::CONSTANT_FIELDS;
use bivouac_interpreter::{Argument, Data, Effects, Journal, Machine};
use bivouac_sim::trace::Trace;
use bivouac_sim::{NodeId, Tick};
use serde::Serialize;

/// The field of `me` that outlasts a crash.
pub(crate) const DISK: &str = "disk";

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

/// Records calls of a program.
#[derive(Debug, Default)]
pub(crate) struct Recorder {
    watched: Option<Watched>,
    /// Whether each call leaves its lines in its machine.
    pub(crate) wants_lines: bool,
    pub(crate) call: Option<ProgramCall>,
    pub(crate) handlers: Vec<HandlerCall>,
    pub(crate) journal: Journal,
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
            is_unused_disk || CONSTANT_FIELDS.contains(&name) || ["now", "round"].contains(&name)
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
