//! The payments that a node keeps: the first version of each, in the order of arrival.

use super::ledger::{Payment, PaymentId, creator, make_id, sequence_number};
use bivouac_sim::{NodeId, Tick};
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;

/// A payment that a node has received, with statistics about its arrival.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct StoredPayment {
    /// The version that arrived first.
    pub payment: Payment,
    /// The tick at which the first copy arrived.
    pub tick: Tick,
    /// How many copies of any version have arrived.
    pub seen: u32,
}

/// A shared, growing list of payment ids. Every clone sees the ids that are added later.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(crate) struct SharedIds(Rc<RefCell<Vec<PaymentId>>>);

impl SharedIds {
    /// A snapshot of the ids that are in the list now.
    pub(crate) fn ids(&self) -> Rc<[PaymentId]> {
        self.0.borrow().as_slice().into()
    }
}

/// The payments that a node keeps.
#[derive(Clone, Debug, Default)]
pub(crate) struct Store {
    payments: BTreeMap<PaymentId, StoredPayment>,
    order: Vec<PaymentId>,
    /// The same ids as in `order`, in a list that messages can reference instead of copying it.
    shared_ids: SharedIds,
    /// For each client, the highest payment number that this node has heard of.
    highest: BTreeMap<NodeId, u32>,
}

impl Store {
    /// The stored version of each payment in the order of arrival, without the first `skipped`.
    pub(crate) fn payments_from(&self, skipped: usize) -> impl Iterator<Item = Payment> {
        self.ids()[skipped..].iter().filter_map(|&id| Some(self.get(id)?.payment))
    }

    /// Stores `payment` unless a version of it is already stored. Returns whether it was new.
    pub(crate) fn add(&mut self, payment: Payment, now: Tick) -> bool {
        self.note_id(payment.id);
        if let Some(stored) = self.payments.get_mut(&payment.id) {
            stored.seen += 1;
            return false;
        }
        self.payments.insert(payment.id, StoredPayment { payment, tick: now, seen: 1 });
        self.order.push(payment.id);
        self.shared_ids.0.borrow_mut().push(payment.id);
        true
    }

    /// The stored version of the payment `id`, or `None` if this node has not received it.
    pub(crate) fn get(&self, id: PaymentId) -> Option<&StoredPayment> {
        self.payments.get(&id)
    }

    /// The ids of all payments, in the order of arrival.
    pub(crate) fn ids(&self) -> &[PaymentId] {
        &self.order
    }

    /// A shared reference to the list of stored payment ids, for use in a message. It is not a
    /// copy, so it also shows payments that are stored later.
    pub(crate) fn shared_ids(&self) -> SharedIds {
        self.shared_ids.clone()
    }

    /// The id of the last stored payment of each client.
    pub(crate) fn last_id_per_client(&self) -> Vec<PaymentId> {
        let mut last: Vec<PaymentId> = self.payments.keys().rev().copied().collect();
        last.dedup_by_key(|id| creator(*id));
        last.reverse();
        last
    }

    /// Records that the payment `id` exists, so that `missing` can ask for it and for earlier ones.
    pub(crate) fn note_id(&mut self, id: PaymentId) {
        let highest = self.highest.entry(creator(id)).or_insert(0);
        *highest = (*highest).max(sequence_number(id));
    }

    /// The ids of payments that are not stored but must exist, because a payment with the same or a
    /// higher number is known.
    pub(crate) fn missing_ids(&self) -> Vec<PaymentId> {
        let all = self.highest.iter().flat_map(|(&client, &highest)| {
            (1..=highest).map(move |sequence| make_id(client, sequence))
        });
        all.filter(|id| !self.payments.contains_key(id)).collect()
    }
}
