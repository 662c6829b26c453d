//! How the fault schedule changes the trace. Each entry adds a row, and may change a message that
//! has just been sent.

use super::write::Event;
use super::{NO_VALUE, NONE, RowKind, Trace};
use crate::terms::{NodeId, Tick, Value};
use serde::Serialize;

/// What the row of an intervention has no columns for.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct InterventionDetail {
    /// The row.
    pub row: u32,
    /// One side of a partition.
    pub side: Vec<NodeId>,
    /// Fields of a message, the name of a timer, or a command.
    pub payload: String,
}

impl Trace {
    /// Adds details to the row of an intervention.
    pub(crate) fn detail(&mut self, row: u32, side: &[NodeId], payload: &str) {
        if self.keeps_all() && !(side.is_empty() && payload.is_empty()) {
            self.interventions.push(InterventionDetail {
                row,
                side: side.into(),
                payload: payload.into(),
            });
        }
    }

    /// Changes the value of a message.
    pub(crate) fn say(&mut self, message: u32, value: Value) {
        self.messages.value[message as usize] = value.0;
    }

    /// Lets a message arrive this many ticks later.
    pub(crate) fn delay(&mut self, message: u32, ticks: Tick) {
        let (arrived, place) = (&mut self.messages.arrived, message as usize);
        arrived.set(place, arrived.at(place) + ticks);
    }

    /// Adds the row of an intervention on a message.
    pub(crate) fn intervene_on_message(&mut self, kind: RowKind, message: u32, cause: u32) -> u32 {
        self.message_row(self.ticks, kind, message, cause)
    }

    /// Adds the row of an intervention on a node, or on its link with another node.
    pub(crate) fn intervene_on_node(
        &mut self,
        time: Tick,
        kind: RowKind,
        node: NodeId,
        to: NodeId,
    ) -> u32 {
        let (value, subject_id) = (NO_VALUE, NONE);
        let event = Event { time, kind, from: node, to, value, round: 0, subject_id };
        self.row(&event, node, to, NONE, NONE)
    }
}
