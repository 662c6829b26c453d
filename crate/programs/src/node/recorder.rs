//! Records the lines that handlers run, and the variables that they change.

use crate::config::{ProgramConfig, Watched};
use crate::python_properties::calls::CONSTANT_FIELDS;
use bivouac_interpreter::{Argument, Data, Effects, Journal, Machine};
use bivouac_sim::trace::Trace;
use bivouac_sim::{NodeId, Tick};
use serde::Serialize;

/// The field of `me` that outlasts a crash.
pub(crate) const DISK_FIELD: &str = "disk";

/// What a node's program did in its most recent handler calls up to some moment. Calls at the same
/// tick are merged.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct ProgramCall {
    /// The node whose handlers ran.
    pub node: NodeId,
    /// The tick at which the handlers ran.
    #[cfg_attr(feature = "types", ts(type = "number"))]
    pub tick: Tick,
    /// The lines that ran, in order.
    pub lines: Vec<u32>,
    /// The node's variables after the calls.
    pub variables: Vec<Variable>,
}

/// A variable of a node.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Variable {
    /// The name of the variable, which is a field of `me`.
    pub name: String,
    /// The value as a Python literal.
    pub value: String,
    /// Whether the recorded calls changed this variable.
    pub changed: bool,
}

/// The maximum number of executed lines that are recorded for one tick.
const LINES_MAX: usize = 10_000;
/// The record of one call of a handler, such as `receive`.
#[derive(Clone, Debug, Default)]
pub struct HandlerCall {
    /// The node whose handler was called.
    pub node: NodeId,
    /// The tick of the call.
    pub tick: Tick,
    /// The name of the function.
    pub function: String,
    /// The handler's argument in short form, depending on the handler: the sender of the message,
    /// the name of the timer, the command, or the round.
    pub argument: Option<Data>,
    /// The variables that the call read and changed, and the lines that it executed.
    pub effects: Effects,
    /// The number of events in the trace after the engine had carried out all effects of this call.
    /// It locates the call within the trace.
    pub events: Option<u32>,
    /// The call's replies to clients, each as the command's index in the history and the result.
    pub replies: Vec<(u32, Data)>,
}

/// Records the handler calls of a Python program, for the page and for the explanation of
/// counterexamples.
#[derive(Debug, Default)]
pub(crate) struct Recorder {
    watched: Option<Watched>,
    /// If true, each handler call leaves the list of the lines that it executed in the node's
    /// interpreter. The checker uses these lists to recognise new behaviour.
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

    /// Starts the record of a handler that is about to run. Returns `None` unless all calls are
    /// being recorded.
    pub(crate) fn begin_handler(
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

    /// Records that the running handler replies to the command at `index` of the history.
    pub(crate) fn note_reply(&mut self, index: usize, result: &Data) {
        if let Some(Watched::All) = self.watched {
            self.replies.push((index as u32, result.clone()));
        }
    }

    /// Completes and stores the record of `handler` after it has run in `machine`.
    pub(crate) fn end_handler(&mut self, handler: HandlerCall, machine: &mut Machine) {
        let is_ignored = |name: &str, data: &Data| {
            let is_unused_disk = name == DISK_FIELD && *data == Data::None;
            is_unused_disk || CONSTANT_FIELDS.contains(&name) || ["now", "round"].contains(&name)
        };
        let effects = self.journal.add(handler.node, machine, is_ignored);
        let replies = std::mem::take(&mut self.replies);
        self.handlers.push(HandlerCall { effects, replies, ..handler });
    }

    /// Notes the length of `trace` for the last handler, once the engine has carried out its
    /// effects.
    pub(crate) fn record_trace_length(&mut self, trace: &Trace) {
        if let Some(last) = self.handlers.last_mut() {
            last.events.get_or_insert(trace.events().kind.len() as u32);
        }
    }

    /// Ends the record of all calls, because the run has failed. One event, such as the end of a
    /// round, may run further handlers, but they do not explain the failure.
    pub(crate) fn end_history(&mut self) {
        self.watched.take_if(|watched| matches!(watched, Watched::All));
    }

    /// Records the handler call that the interpreter `machine` has just run. `before` holds the
    /// node's variables before the call. Consecutive calls of one node at the same tick are merged.
    pub(crate) fn record_call(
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
        // Hide `me.disk` while it is `None` and unchanged, because most programs never use it.
        variables.retain(|it| it.name != DISK_FIELD || it.value != "None" || it.changed);
        self.call = Some(ProgramCall { node, tick, lines: all_lines, variables });
    }
}
