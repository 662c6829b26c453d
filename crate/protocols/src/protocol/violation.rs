//! What a run with a fault model violates.

use super::report::RunFault;
use super::{ProtocolRun, Scenario};
use bivouac_sim::engine::FaultSource;
use bivouac_sim::{NodeId, Tick};
use serde::Serialize;
use std::fmt;
use std::sync::Arc;

/// A kind of property. All but termination are safety properties.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub enum PropertyKind {
    /// No two honest nodes decide differently.
    Agreement,
    /// The problem allows each decision and each committed entry.
    Validity,
    /// No node changes its decision.
    Integrity,
    /// What must happen eventually happens before the deadline.
    Termination,
    /// Committed entries never differ or change.
    LogAgreement,
    /// A safety property of the algorithm's own.
    Invariant,
    /// No honest node has an error, and the run stays within its budget.
    Error,
}

/// The first violation of a property in a run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Violation {
    /// The kind of property.
    pub property: PropertyKind,
    /// Its name, if it is the algorithm's own.
    pub name: Option<String>,
    /// When it is violated.
    #[cfg_attr(feature = "types", ts(type = "number"))]
    pub t: Tick,
    /// The nodes that show it.
    pub nodes: Vec<NodeId>,
    /// The entries of logs that show it, as Python writes them.
    pub entries: Vec<String>,
    /// The error of the program, or the `assert` in its property that has failed.
    pub fault: Option<RunFault>,
    /// If it is a function in Python: the nodes that it was given.
    pub states: Vec<NodeFields>,
}

/// The fields of a node at the moment when a property in Python was violated.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct NodeFields {
    /// The node.
    pub node: NodeId,
    /// The fields that the properties can read, as in `term=2`, then `decision` and `crashed` if it
    /// has decided or crashed. Constants such as `n` are left out, and long values are shortened.
    pub fields: Vec<String>,
}

impl Violation {
    pub(crate) fn new(property: PropertyKind, t: Tick, nodes: Vec<NodeId>) -> Self {
        Self {
            property,
            name: None,
            t,
            nodes,
            entries: Vec::new(),
            fault: None,
            states: Vec::new(),
        }
    }

    /// Whether both violate the same property.
    pub fn is_like(&self, other: &Self) -> bool {
        self.property == other.property && self.name == other.name
    }
}

/// A property of a built-in algorithm: the name of its verdict, its kind, and its own name.
pub type Property = (&'static str, PropertyKind, Option<&'static str>);

/// The properties of most algorithms.
pub(crate) const OF_CONSENSUS: &[Property] = &[
    ("agreement", PropertyKind::Agreement, None),
    ("validity", PropertyKind::Validity, None),
    ("termination", PropertyKind::Termination, None),
];

/// The first of the protocol's properties that the verdicts of a finished run violate.
pub(super) fn by_verdicts(
    scenario: &Scenario,
    run: &(impl ProtocolRun + ?Sized),
) -> Option<Violation> {
    let engine = run.engine();
    if !engine.trace().keeps_all() {
        return None;
    }
    let events = run.verdicts(&scenario.with_faulty(&engine.faults().made_faulty())).into_events();
    // A limit of rounds or time may end a run too soon after its last fault to judge termination.
    let is_stuck = engine.observation(0).is_some_and(|seen| seen.stuck.is_some());
    let had_time = engine.is_open() || is_stuck || 2 * engine.faults().stable() <= engine.now();
    scenario.protocol.properties(scenario).iter().find_map(|&(verdict, property, name)| {
        let mut own = events.iter().filter(|it| it.property == verdict && it.subject.is_none());
        let event = match property {
            PropertyKind::Termination => {
                own.next_back().filter(|it| it.status.is_failure() && had_time)
            }
            _ => own.find(|it| it.status.is_failure()),
        }?;
        let violation = Violation::new(property, event.t, event.nodes.clone());
        Some(Violation { name: name.map(Into::into), ..violation })
    })
}

/// Makes the source of faults for a run.
#[derive(Clone)]
pub struct SourceFactory(pub Arc<dyn Fn() -> Box<dyn FaultSource> + Send + Sync>);

impl fmt::Debug for SourceFactory {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        f.write_str("SourceFactory")
    }
}

impl PartialEq for SourceFactory {
    fn eq(&self, other: &Self) -> bool {
        Arc::ptr_eq(&self.0, &other.0)
    }
}

impl Eq for SourceFactory {}
