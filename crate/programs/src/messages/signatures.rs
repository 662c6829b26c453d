//! Signatures. Nobody can sign in the name of an honest node, and everybody sees whether a
//! signature is genuine (assumption A4 of Lamport's paper). Faulty nodes sign for each other.

use crate::messages::fields::{MessageFields, OWN_FIELDS, VALUE_FIELD};
use crate::value_table::ValueTable;
use bivouac_interpreter::Data;
use bivouac_sim::message_key::StepKey;
use bivouac_sim::{NOTHING, NodeId, Value};
use std::cell::RefCell;
use std::collections::BTreeSet;
use std::rc::Rc;

/// The nodes that signed a value, in order. Each signature also covers the signatures before it.
pub(crate) type Signers = Rc<[NodeId]>;

fn number(data: &Data) -> Option<u32> {
    if let Data::Int(int) = data { u32::try_from(*int).ok() } else { None }
}

/// Reads a list of ids.
pub(crate) fn parse_signers(data: &Data) -> Option<Signers> {
    if let Data::List(ids) = data { ids.iter().map(number).collect() } else { None }
}

/// The record of all signatures made in a run, against which forgeries are detected.
#[derive(Debug)]
pub(crate) struct Signatures {
    made: BTreeSet<(Signers, Value)>,
    /// All messages sent so far, if the scenario has signatures. Each counts as signed by its
    /// sender, so a Byzantine node may forward it as evidence.
    sent: Vec<(StepKey, Value, Rc<MessageFields>)>,
    /// The faulty nodes. Any signature in their name counts as genuine, because they collude.
    pub(crate) faulty: BTreeSet<NodeId>,
}

impl Signatures {
    pub(crate) fn new(faulty: &[NodeId]) -> Self {
        Self { made: BTreeSet::new(), sent: Vec::new(), faulty: faulty.iter().copied().collect() }
    }

    /// Lets `node` sign `value` after the signers in `before`, and returns the new list. A node
    /// that has already signed is not added again.
    pub(crate) fn sign(&mut self, node: NodeId, value: Value, before: &Signers) -> Signers {
        if before.contains(&node) {
            return before.clone();
        }
        let signers: Signers = before.iter().copied().chain([node]).collect();
        self.made.insert((signers.clone(), value));
        signers
    }

    pub(crate) fn record(&mut self, step: StepKey, value: Value, fields: Rc<MessageFields>) {
        self.sent.push((step, value, fields));
    }

    /// Whether `data` contains a signed value or a message that is attributed to an honest node
    /// that never made it.
    pub(crate) fn is_forged(&self, data: &Data, table: &RefCell<ValueTable>) -> bool {
        data.any(&|part| matches!(part, Data::Record(_, fields) if self.verify(fields, table) != Some(true)))
    }

    /// Checks whether the signed value or nested message with these `fields` is genuine. Returns
    /// `None` if the fields describe neither.
    fn verify(&self, fields: &[(String, Data)], table: &RefCell<ValueTable>) -> Option<bool> {
        let field = |name: &str| fields.iter().find(|it| it.0 == name).map(|(_, data)| data);
        let value = table.borrow().find(field(VALUE_FIELD)?).unwrap_or(NOTHING);
        let is_signed = self.are_genuine(&parse_signers(field("signers")?)?, value);
        let Some(sender) = field("sender") else { return Some(is_signed) };
        let sender = number(sender)?;
        let was_sent = self.sent.iter().rev().any(|(step, sent, given)| {
            // A program may give a message its own field `round` or `phase`, which then replaces
            // the one that the engine supplies.
            let is_true = |(name, data): &(String, Data)| match name.as_str() {
                _ if given.named.iter().any(|(known, _)| known == name) => true,
                "round" => number(data) == Some(step.round.into()),
                "phase" => number(data) == Some(step.phase.into()),
                name => OWN_FIELDS.contains(&name),
            };
            step.from == sender
                && (*sent == value || given.named.iter().any(|(name, _)| name == VALUE_FIELD))
                && given.named.iter().all(|(name, data)| field(name) == Some(data))
                && fields.iter().all(is_true)
        });
        Some(is_signed && (was_sent || self.faulty.contains(&sender)))
    }

    /// Whether every node in `signers` really signed `value` in this order, or is faulty.
    pub(crate) fn are_genuine(&self, signers: &Signers, value: Value) -> bool {
        signers.iter().enumerate().all(|(index, node)| {
            self.faulty.contains(node) || self.made.contains(&(signers[..=index].into(), value))
        })
    }
}
