//! Signatures. Nobody can sign in the name of a loyal node, and everybody sees whether a signature
//! is genuine (assumption A4 of Lamport's paper). Faulty nodes sign for each other.

use bivouac_sim::{NodeId, Value};
use std::collections::BTreeSet;
use std::rc::Rc;

/// Those who signed a value, in order. Each also signs the signatures before its own.
pub(super) type Signers = Rc<[NodeId]>;

/// Who has signed what.
#[derive(Debug)]
pub(super) struct Signatures {
    made: BTreeSet<(Signers, Value)>,
    /// The nodes that sign whatever a liar needs.
    pub(super) faulty: BTreeSet<NodeId>,
}

impl Signatures {
    pub(super) fn new(faulty: &[NodeId]) -> Self {
        Self { made: BTreeSet::new(), faulty: faulty.iter().copied().collect() }
    }

    /// A node signs a value after others. It signs only once.
    pub(super) fn sign(&mut self, node: NodeId, value: Value, before: &Signers) -> Signers {
        if before.contains(&node) {
            return before.clone();
        }
        let signers: Signers = before.iter().copied().chain([node]).collect();
        self.made.insert((signers.clone(), value));
        signers
    }

    /// Whether all of them have signed this value.
    pub(super) fn are_genuine(&self, signers: &Signers, value: Value) -> bool {
        signers.iter().enumerate().all(|(index, node)| {
            self.faulty.contains(node) || self.made.contains(&(signers[..=index].into(), value))
        })
    }
}
