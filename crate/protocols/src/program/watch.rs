//! What a call of a program did, and when a line ran. The run is repeated to find out.

use super::ProgramConfig;
use super::node::ProgramNode;
use crate::protocol::analyses::{LineMoment, ProgramCall, Variable};
use crate::protocol::{Config, ProtocolRun, Scenario};
use bivouac_sim::trace::Record;
use bivouac_sim::{NodeId, Tick};
use std::cell::Ref;
use std::collections::BTreeSet;

/// The most moments of a line that are listed.
const MOMENTS_MAX: usize = 1_000;
/// The most lines of the calls at one tick that are listed.
const LINES_MAX: usize = 10_000;

/// Which calls are recorded.
#[derive(Clone, Copy, Debug)]
pub(super) enum Watched {
    /// Those of a node, or of all, up to a tick. The last one is kept.
    Calls(Option<NodeId>, Tick),
    /// Those in which a line ran. Their moments are kept.
    Line(u32),
}

/// Records calls of a program.
#[derive(Debug, Default)]
pub(super) struct Recorder {
    watched: Option<Watched>,
    /// Whether each call leaves its lines in its machine.
    pub(super) wants_lines: bool,
    call: Option<ProgramCall>,
    /// When a line ran, and in which node.
    moments: BTreeSet<(Tick, NodeId)>,
}

type Fields = Vec<(String, String)>;

impl Recorder {
    pub(super) fn new(watched: Option<Watched>) -> Self {
        Self { watched, ..Self::default() }
    }

    pub(super) fn watches(&self, node: NodeId, now: Tick) -> bool {
        match self.watched {
            Some(Watched::Calls(one, until)) => {
                now <= until && one.is_none_or(|watched| watched == node)
            }
            Some(Watched::Line(_)) => true,
            None => false,
        }
    }

    /// Records a call. Consecutive calls of one node at the same tick are merged.
    pub(super) fn saw(
        &mut self,
        (node, t): (NodeId, Tick),
        lines: Vec<u32>,
        (before, after): (Fields, Fields),
    ) {
        if let Some(Watched::Line(line)) = self.watched {
            if lines.contains(&line) {
                self.moments.insert((t, node));
            }
            return;
        }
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

/// The same run, with these calls recorded. `None` if no program runs, alone or after gossip.
fn begin(scenario: &Scenario, watched: Watched) -> Option<Box<dyn ProtocolRun>> {
    let mut scenario = scenario.clone();
    scenario.config = scenario.protocol.map_config(&scenario.config, &|config| {
        let program = config.get::<ProgramConfig>()?;
        Some(Config::new(ProgramConfig { watched: Some(watched), ..program.clone() }))
    })?;
    Some(scenario.protocol.start(&scenario, Record::Sums))
}

/// The recorder of a run; `None` before its program has started.
fn recorder(run: &dyn ProtocolRun) -> Option<Ref<'_, Recorder>> {
    let node = run.engine().first_node::<ProgramNode>()?;
    Some(Ref::map(node.shared.borrow(), |shared| &shared.recorder))
}

/// The last call of a node's program up to tick `t`, merged with its earlier calls at that tick. If
/// no node is given, all nodes count.
pub(super) fn last_call(scenario: &Scenario, t: Tick, node: Option<NodeId>) -> Option<ProgramCall> {
    let mut run = begin(scenario, Watched::Calls(node, t))?;
    while run.engine().now() <= t && !run.advance(64) {}
    recorder(&*run)?.call.clone()
}

/// When a line of the program ran, and in which node: the first moments, in order.
pub(super) fn line_moments(scenario: &Scenario, line: u32) -> Vec<LineMoment> {
    let Some(mut run) = begin(scenario, Watched::Line(line)) else { return Vec::new() };
    while recorder(&*run).is_none_or(|it| it.moments.len() < MOMENTS_MAX) && !run.advance(64) {}
    let Some(recorder) = recorder(&*run) else { return Vec::new() };
    recorder.moments.iter().take(MOMENTS_MAX).map(|&(t, node)| LineMoment { t, node }).collect()
}
