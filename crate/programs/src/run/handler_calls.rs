//! Replays a run with recording switched on, to find out what its handlers did.

use crate::config::{ProgramConfig, Watched};
use crate::node::recorder::{HandlerCall, ProgramCall};
use crate::node::shared::Shared;
use crate::run::member::Member;
use bivouac_protocol::{Config, Scenario, SimulatedRun};
use bivouac_sim::trace::Record;
use bivouac_sim::{NodeId, Tick};
use std::cell::Ref;
use std::collections::{BTreeMap, BTreeSet};

/// The number of events that a replay handles between two checks of whether it has passed the
/// wanted tick.
const EVENTS_A_SLICE: u32 = 64;

/// Begins the run of `scenario`, and records the calls that are `watched`. `None` if no program
/// runs.
fn start_recording_run(
    scenario: &Scenario,
    watched: Watched,
    record: Record,
) -> Option<Box<dyn SimulatedRun>> {
    let mut scenario = scenario.clone();
    let program = scenario.config.get::<ProgramConfig>()?.clone();
    let program = ProgramConfig { watched: Some(watched), ..program };
    scenario.config = Config::with_clients(scenario.config.clients, program);
    Some(scenario.protocol.start(&scenario, record))
}

/// What the nodes of a run share.
fn shared_state(run: &dyn SimulatedRun) -> Ref<'_, Shared> {
    run.engine().nodes::<Member>()[0].node().expect("clients come last").shared.borrow()
}

/// Replays `scenario` to find the last handler call up to `tick`, of `node` or, with `None`, of any
/// node. Earlier calls of the same node at the same tick are merged into it. Returns `None` if
/// there was no call, or if the algorithm is not a Python program.
pub fn last_call(scenario: &Scenario, tick: Tick, node: Option<NodeId>) -> Option<ProgramCall> {
    let mut run = start_recording_run(scenario, Watched::Last(tick, node), Record::Totals)?;
    while run.engine().now() <= tick && !run.advance(EVENTS_A_SLICE) {}
    shared_state(&*run).recorder.call.clone()
}

/// The record of all handler calls in a run, with the fields that a property read.
#[derive(Clone, Debug)]
pub struct CallHistory {
    /// The handlers, in the order in which they ran.
    pub handlers: Vec<HandlerCall>,
    /// For each node and variable, the index of the last handler that has changed it.
    pub writers: BTreeMap<(NodeId, String), usize>,
    /// The fields that the property has read in its last call, if it is written in Python.
    pub read: BTreeSet<String>,
}

/// Replays `scenario` up to its first error or safety violation, and records every handler call, as
/// well as the fields that the property named `property` read. Returns `None` if the algorithm is
/// not a Python program.
pub fn record_call_history(scenario: &Scenario, property: &str) -> Option<CallHistory> {
    let mut run = start_recording_run(scenario, Watched::All, Record::Events)?;
    while !run.has_failed() && !run.advance(1) {}
    let Shared { recorder, python, .. } = &*shared_state(&*run);
    Some(CallHistory {
        handlers: recorder.handlers.clone(),
        writers: recorder.journal.writers.clone(),
        read: python.as_ref().map_or_default(|python| python.fields_read_by(property)),
    })
}
