//! Records the proposals that each node counts, and builds the table `proposals` of an encoded trace
//! from them. `www/algorithms/ben_or/reason.js` reads it.

use super::node::BenOrNode;
use crate::neighbours::received_messages;
use bivouac_protocol::Scenario;
use bivouac_protocol::encode::{Cells, NamedColumn};
use bivouac_sim::engine::Engine;
use bivouac_sim::trace::NONE;
use bivouac_sim::{Round, Value};

/// The proposals that one node has accepted for its count in phase 2 of each round.
#[derive(Clone, Default, PartialEq, Eq, Hash, Debug)]
pub(super) struct ProposalLog {
    /// How many messages the node has received from other nodes.
    received: u32,
    /// The round and the value of each proposal, and its index among the received messages. That
    /// index is [`NONE`] for the node's own proposal.
    proposals: Vec<(Round, Value, u32)>,
}

impl ProposalLog {
    /// Records that a message from another node has arrived, whether it counts or not.
    pub(super) fn add_message(&mut self) {
        self.received += 1;
    }

    /// Records that a proposal counts. Unless it is the node's own, it is the latest message.
    pub(super) fn add_proposal(&mut self, round: Round, value: Value, is_own: bool) {
        self.proposals.push((round, value, if is_own { NONE } else { self.received - 1 }));
    }
}

/// Builds the table `proposals`, which is sorted by node. A node concludes a round from exactly the
/// rows of that round. `message` is empty for its own proposal, which is no message of the trace.
pub(super) fn columns(scenario: &Scenario, engine: &Engine) -> Vec<NamedColumn<'static>> {
    let received = received_messages(scenario, engine.trace());
    let mut nodes = Vec::new();
    let mut rounds = Vec::new();
    let mut values = Vec::new();
    let mut messages = Vec::new();
    for (id, node) in (0..).zip(engine.nodes::<BenOrNode>()) {
        let Some(log) = &node.log else { continue };
        for &(round, value, index) in &log.proposals {
            nodes.push(id);
            rounds.push(round);
            values.push(value.0);
            messages.push(if index == NONE { NONE } else { received[id as usize][index as usize] });
        }
    }
    vec![
        ("proposals", "node", Cells::Nodes(nodes.into())),
        ("proposals", "round", Cells::U16(rounds.into())),
        ("proposals", "value", Cells::U8(values.into())),
        ("proposals", "message", Cells::U32(messages.into())),
    ]
}
