//! The payments that a node keeps: the first version of each, in the order of arrival.
//!
//! In pull gossip, nodes keep sending each other the list of all their payments. A list only grows,
//! so a message refers to it instead of copying it, and lists are compared as sets of bits.

use super::ledger::{Payment, PaymentId, creator, make_id};
use super::message::id_bytes;
use super::payment_set::{PaymentSet, payment_index};
use bivouac_sim::Tick;
use std::cell::{Ref, RefCell};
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

/// The payments that a node keeps.
#[derive(Debug, Default)]
pub(crate) struct Store {
    /// The payments in the order of arrival.
    payments: Vec<StoredPayment>,
    list: Rc<RefCell<IdList>>,
    /// The highest id that is stored, and the highest that this node has heard of.
    last_id: Option<PaymentId>,
    last_heard_id: Option<PaymentId>,
}

impl Store {
    /// Stores `payment` unless a version of it is already stored. Returns whether it was new.
    pub(crate) fn add(&mut self, payment: Payment, now: Tick) -> bool {
        if let Some(position) = self.position(payment.id) {
            self.payments[position].seen += 1;
            return false;
        }
        self.list.borrow_mut().push(payment.id);
        self.payments.push(StoredPayment { payment, tick: now, seen: 1 });
        self.last_id = self.last_id.max(Some(payment.id));
        true
    }

    /// The stored version of the payment `id`, or `None` if this node has not received it.
    pub(crate) fn get(&self, id: PaymentId) -> Option<&StoredPayment> {
        self.position(id).map(|position| &self.payments[position])
    }

    /// The position of the payment `id` in `payments`, if it is stored.
    fn position(&self, id: PaymentId) -> Option<usize> {
        let index = payment_index(id);
        // Payments mostly arrive in order. In a large network, reading `list` would miss the cache.
        let is_in_order = self.payments.get(index).is_some_and(|it| it.payment.id == id);
        if is_in_order { Some(index) } else { self.list.borrow().position(index) }
    }

    /// All payments, in the order of arrival.
    pub(crate) fn payments(&self) -> &[StoredPayment] {
        &self.payments
    }

    /// The payments that are not in `set`, in the order of arrival.
    pub(crate) fn payments_outside(&self, set: &PaymentSet) -> impl Iterator<Item = Payment> {
        let list = self.list.borrow();
        let positions = list.sorted_positions(list.set.without(set));
        positions.into_iter().map(|position| self.payments[position].payment)
    }

    /// The ids of the payments that are stored now.
    pub(crate) fn known_ids(&self) -> KnownIds {
        let size = self.list.borrow().size();
        KnownIds { list: Rc::clone(&self.list), size: Some(size) }
    }

    /// Like [`Self::known_ids`], but the result also shows the payments that are stored later. This
    /// reproduces the behaviour of the simulator p2psimpy (`docs/origins.md`).
    pub(crate) fn live_ids(&self) -> KnownIds {
        KnownIds { list: Rc::clone(&self.list), size: None }
    }

    /// The highest id of a stored payment.
    pub(crate) fn last_id(&self) -> Option<PaymentId> {
        self.last_id
    }

    /// Records that the payment `id` exists, if there is one. Returns the ids of all payments that
    /// are not stored but must exist, because one with the same or a higher number does.
    pub(crate) fn missing_ids(&mut self, id: Option<PaymentId>) -> Vec<PaymentId> {
        self.last_heard_id = self.last_heard_id.max(self.last_id).max(id);
        self.last_heard_id.map_or_default(|last| {
            let id = |index| make_id(creator(last), index as u32 + 1);
            self.list.borrow().set.gaps(payment_index(last) + 1).map(id).collect()
        })
    }
}

/// The ids of a node's payments, in the order of arrival.
#[derive(Debug, Default)]
struct IdList {
    ids: Vec<PaymentId>,
    set: PaymentSet,
    /// For each [`payment_index`], the position of that payment in `ids`, or else `u16::MAX`.
    positions: Vec<u16>,
    /// The size of `ids` in a message.
    bytes: u32,
}

/// How long an [`IdList`] is at some moment.
#[derive(Clone, Copy, Debug)]
struct ListSize {
    count: u16,
    bytes: u32,
}

impl IdList {
    fn push(&mut self, id: PaymentId) {
        let index = payment_index(id);
        self.positions.resize(self.positions.len().max(index + 1), u16::MAX);
        self.positions[index] = self.ids.len() as u16;
        self.ids.push(id);
        self.set.insert(id);
        self.bytes += id_bytes(id);
    }

    fn size(&self) -> ListSize {
        ListSize { count: self.ids.len() as u16, bytes: self.bytes }
    }

    /// The position of the payment with this [`payment_index`], if it is in the list.
    fn position(&self, index: usize) -> Option<usize> {
        self.positions.get(index).filter(|&&it| it != u16::MAX).map(|&it| it.into())
    }

    /// The ascending positions of those of the payments with these `indices` that are in the list.
    fn sorted_positions(&self, indices: impl Iterator<Item = usize>) -> Vec<usize> {
        let mut positions: Vec<usize> = indices.filter_map(|it| self.position(it)).collect();
        positions.sort_unstable();
        positions
    }
}

/// The list of a node's payments, as a message carries it.
#[derive(Clone, Debug)]
pub(crate) struct KnownIds {
    list: Rc<RefCell<IdList>>,
    /// The part of `list` that counts. `None` if it goes on growing while the message is in transit.
    size: Option<ListSize>,
}

impl KnownIds {
    fn size(&self) -> ListSize {
        self.size.unwrap_or_else(|| self.list.borrow().size())
    }

    /// The ids in the order of arrival, as a receiver would read them now.
    pub(crate) fn ids(&self) -> Ref<'_, [PaymentId]> {
        Ref::map(self.list.borrow(), |list| &list.ids[..self.size().count.into()])
    }

    /// The size of [`Self::ids`] in a message, in bytes.
    pub(crate) fn bytes(&self) -> u32 {
        self.size().bytes
    }

    /// The ids of this list that `other` lacks, in the order of this list.
    pub(crate) fn without(&self, other: &Self) -> Vec<PaymentId> {
        let own = self.list.borrow();
        let others = other.list.borrow();
        let added_later = others.ids[other.size().count.into()..].iter().copied();
        let lacking = own.set.without(&others.set).chain(added_later.map(payment_index));
        let ids = self.ids();
        own.sorted_positions(lacking).into_iter().map_while(|at| ids.get(at).copied()).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::gossip::ledger::A;
    use bivouac_sim::rng::{Draws, Purpose, below};

    /// Two stores get payments out of order, twice or never. Plain lists give the expected results.
    #[test]
    fn comparisons_agree_with_searches_in_plain_lists() {
        for seed in 0..12 {
            let mut draws = Draws::new(seed, Purpose::GOSSIP, &[]);
            let mut random = |limit: u32| below(limit.into(), draws.next_u64()) as u32;
            let mut stores = [Store::default(), Store::default()];
            let mut plain = [Vec::new(), Vec::new()];
            let mut sent = Vec::new();
            for step in 0_u32..[400, 6_000][seed as usize % 2] {
                let side = random(2) as usize;
                let id =
                    make_id(9, 1 + (step / [2, 30][seed as usize % 2]).saturating_sub(random(9)));
                let payment = Payment { id, version: A, amount: 0, balance: 0 };
                let is_new = !plain[side].contains(&id);
                assert_eq!(stores[side].add(payment, 0), is_new, "seed {seed}");
                if !is_new {
                    continue;
                }
                plain[side].push(id);
                sent.push((stores[side].known_ids(), plain[side].clone()));
                let (earlier, listed) = &sent[sent.len().saturating_sub(1 + random(20) as usize)];
                let without = |all: &[PaymentId], other: &[PaymentId]| -> Vec<_> {
                    all.iter().copied().filter(|id| !other.contains(id)).collect()
                };
                let own = stores[side].live_ids();
                let own_plain = &plain[side];
                assert_eq!(own.without(earlier), without(own_plain, listed), "seed {seed}");
                assert_eq!(earlier.without(&own), without(listed, own_plain), "seed {seed}");
                assert_eq!(earlier.bytes(), listed.iter().copied().map(id_bytes).sum::<u32>());
                let all = Vec::from_iter(make_id(9, 1)..=*own_plain.iter().max().expect("an id"));
                assert_eq!(stores[side].missing_ids(None), without(&all, own_plain), "seed {seed}");
            }
        }
    }
}
