//! Signed orders, under the paper's assumption A4: nobody can forge the signature of a loyal
//! general, and everybody can verify it. Signatures are modelled by a record of who has signed
//! what; nothing is computed with keys.

use bivouac_protocol::Scenario;
use bivouac_sim::fields::Fields;
use bivouac_sim::message_key::{MessageKey, Path};
use bivouac_sim::node::{Message, MessageMeta};
use bivouac_sim::{NodeId, Value};
use std::cell::RefCell;
use std::rc::Rc;

/// The record of all signatures of a run, by signer. Clones share one record.
#[derive(Clone, Debug)]
pub(super) struct Signatures(Rc<RefCell<Vec<Signer>>>);

#[derive(Debug)]
struct Signer {
    /// Whether the general is or was a traitor, so that all traitors can sign in its name.
    is_compromised: bool,
    /// Each order that the general has signed, with the chain that ends with its signature.
    signed: Vec<(Value, Path)>,
}

impl Signatures {
    pub(super) fn new(scenario: &Scenario) -> Self {
        let signer = |id| Signer { is_compromised: !scenario.is_honest(id), signed: Vec::new() };
        Self(Rc::new(RefCell::new((0..scenario.n).map(signer).collect())))
    }

    /// Lets the traitors sign in the name of `general` for the rest of the run.
    pub(super) fn compromise(&self, general: NodeId) {
        self.0.borrow_mut()[general as usize].is_compromised = true;
    }

    /// Records that the last general of `chain` signs `order`, and returns the message.
    pub(super) fn sign(&self, order: Value, chain: Path) -> SignedOrder {
        self.0.borrow_mut()[chain.sender() as usize].signed.push((order, chain));
        self.claimed_order(order, chain)
    }

    /// A message that claims that the generals of `chain` have signed `order`. The claim is checked
    /// now, because a signer who turns traitor later cannot repair a message that is under way.
    pub(super) fn claimed_order(&self, order: Value, chain: Path) -> SignedOrder {
        let signers = self.0.borrow();
        let forged_signer = chain.hops().iter().copied().find(|&id| {
            let Signer { is_compromised, signed } = &signers[usize::from(id)];
            let covers =
                |it: &(Value, Path)| it.0 == order && chain.hops().starts_with(it.1.hops());
            !is_compromised && !signed.iter().any(covers)
        });
        SignedOrder { order, chain, forged_signer, signatures: self.clone() }
    }
}

/// A message of SM(m), which the paper writes as `attack:0:2`.
#[derive(Clone, Debug)]
pub(super) struct SignedOrder {
    pub(super) order: Value,
    /// The signers, from the commander to the sender.
    pub(super) chain: Path,
    /// The first general of `chain` whose signature is not valid, if there is one.
    forged_signer: Option<u16>,
    signatures: Signatures,
}

impl Message for SignedOrder {
    fn key(&self) -> MessageKey {
        MessageKey::Path(self.chain)
    }

    fn value(&self) -> Value {
        self.order
    }

    fn with_value(&self, order: Value) -> Self {
        self.signatures.claimed_order(order, self.chain)
    }

    fn meta(&self) -> MessageMeta {
        let forged = self.forged_signer.is_some();
        MessageMeta { forged, fields_depend_on_value: true, ..MessageMeta::default() }
    }

    fn fields(&self) -> Fields {
        self.forged_signer.map_or_default(|id| Fields::of("forged_signer", id))
    }
}
