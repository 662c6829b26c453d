//! What a call of a program did. The run is repeated to find out.

use super::ProgramConfig;
use super::node::ProgramNode;
use crate::protocol::{Config, ProtocolRun, Scenario};
use bivouac_sim::trace::Record;
use bivouac_sim::{NodeId, Tick};
use serde::Serialize;
use std::cell::Ref;

/// What a node's program did in its last calls up to a moment: those of one tick.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct ProgramCall {
    /// The node.
    pub node: NodeId,
    /// When they were.
    #[cfg_attr(feature = "types", ts(type = "number"))]
    pub t: Tick,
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

/// Which calls are recorded. The last one is kept.
#[derive(Clone, Copy, Debug)]
pub(super) struct Watched {
    /// Those of this node, or of all.
    node: Option<NodeId>,
    /// Those up to this tick.
    until: Tick,
}

/// Records calls of a program.
#[derive(Debug, Default)]
pub(super) struct Recorder {
    watched: Option<Watched>,
    /// Whether each call leaves its lines in its machine.
    pub(super) wants_lines: bool,
    call: Option<ProgramCall>,
}

type Fields = Vec<(String, String)>;

impl Recorder {
    pub(super) fn new(watched: Option<Watched>) -> Self {
        Self { watched, ..Self::default() }
    }

    pub(super) fn watches(&self, node: NodeId, now: Tick) -> bool {
        self.watched.is_some_and(|it| now <= it.until && it.node.is_none_or(|one| one == node))
    }

    /// Records a call. Consecutive calls of one node at the same tick are merged.
    pub(super) fn saw(
        &mut self,
        (node, t): (NodeId, Tick),
        lines: Vec<u32>,
        (before, after): (Fields, Fields),
    ) {
        let earlier = self.call.take().filter(|call| (call.node, call.t) == (node, t));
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
        self.call = Some(ProgramCall { node, t, lines: all_lines, variables });
    }
}

/// The same run, with these calls recorded. `None` if no program runs.
fn begin(scenario: &Scenario, watched: Watched) -> Option<Box<dyn ProtocolRun>> {
    let mut scenario = scenario.clone();
    let program = scenario.config.get::<ProgramConfig>()?.clone();
    scenario.config = Config::new(ProgramConfig { watched: Some(watched), ..program });
    Some(scenario.protocol.start(&scenario, Record::Sums))
}

/// The recorder of a run; `None` before its program has started.
fn recorder(run: &dyn ProtocolRun) -> Option<Ref<'_, Recorder>> {
    let node = run.engine().first_node::<ProgramNode>()?;
    Some(Ref::map(node.shared.borrow(), |shared| &shared.recorder))
}

/// The last call of a node's program up to tick `t`, merged with its earlier calls at that tick. If
/// no node is given, all nodes count. `None` if there was no call, or the run has no program.
pub fn last_call(scenario: &Scenario, t: Tick, node: Option<NodeId>) -> Option<ProgramCall> {
    let mut run = begin(scenario, Watched { node, until: t })?;
    while run.engine().now() <= t && !run.advance(64) {}
    recorder(&*run)?.call.clone()
}
