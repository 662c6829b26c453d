//! Which payments are final in a node's chain, and for which the merchant has shipped. Only
//! version A of a payment pays the merchant. A later reorganisation of the chain may reverse it.

use super::chain::Chain;
use super::params::LotteryConfig;
use super::records::Sale;
use crate::gossip::GossipMessage;
use crate::gossip::ledger::{self, A, BlockId, PaymentId};
use bivouac_sim::node::{Context, NodeEvent};
use bivouac_sim::{NodeId, Tick, Value};
use std::collections::BTreeMap;

/// One node's record of which payments are confirmed and, if the node is the merchant, shipped.
#[derive(Clone, Debug)]
pub(crate) struct Merchant {
    /// `confirmations` is the number of blocks that make a payment final. `ships` is true if this
    /// node is the merchant, who ships goods for final payments.
    confirmations: u32,
    ships: bool,
    /// The payments in the node's main chain, each with its version and the tick since which it has
    /// been there without interruption.
    included: BTreeMap<PaymentId, (Value, Tick)>,
    /// The final payments, with their versions.
    confirmed: BTreeMap<PaymentId, Value>,
    /// The latest state of each payment for which the merchant has shipped.
    shipped: BTreeMap<PaymentId, Sale>,
    /// The history of `shipped`: every state of every sale, in chronological order.
    pub(super) sales: Vec<Sale>,
}

impl Merchant {
    /// Creates the record of node `me`, with no confirmed payments.
    pub(crate) fn new(lottery: &LotteryConfig, me: NodeId) -> Self {
        Self {
            confirmations: lottery.confirmations,
            ships: lottery.merchant == me,
            included: BTreeMap::new(),
            confirmed: BTreeMap::new(),
            shipped: BTreeMap::new(),
            sales: Vec::new(),
        }
    }

    /// The number of payments for which the merchant has shipped.
    pub(crate) fn shipped_count(&self) -> usize {
        self.shipped.len()
    }

    /// The number of payments for which the merchant has shipped, but that are no longer in its
    /// chain.
    pub(crate) fn unpaid_count(&self) -> usize {
        self.shipped.values().filter(|sale| !sale.is_paid).count()
    }

    /// The tick since which the node's chain has contained the current version of payment `id`.
    pub(crate) fn included_since(&self, id: PaymentId) -> Option<Tick> {
        self.included.get(&id).map(|&(_, tick)| tick)
    }

    /// Updates which payments are confirmed, after the head of `chain` has moved on from
    /// `old_head` and replaced `reorg_depth` blocks. Adds an event to the trace for each payment
    /// that is confirmed, reversed or shipped as a result, and returns the payments for which the
    /// merchant ships now.
    pub(super) fn update(
        &mut self,
        chain: &Chain,
        old_head: BlockId,
        reorg_depth: u32,
        cx: &mut Context<GossipMessage>,
    ) -> Vec<PaymentId> {
        if reorg_depth > 0 {
            self.remove_replaced(chain, cx);
        }
        for sale in self.shipped.values_mut() {
            let is_paid = chain.confirmed_version(sale.payment, 1) == Some(A);
            if is_paid != sale.is_paid {
                let head = if is_paid { chain.head() } else { old_head };
                *sale = Sale { tick: cx.now, is_paid, head, ..*sale };
                self.sales.push(*sale);
            }
        }
        let mut shipped = Vec::new();
        for (id, version, height) in chain.included_payments() {
            self.included.entry(id).or_insert((version, cx.now));
            let depth = chain.height() + 1 - height;
            if depth >= self.confirmations && self.confirmed.insert(id, version).is_none() {
                cx.report(NodeEvent::new(ledger::CONFIRM).about(id).value(version).number(depth));
            }
            let ships = self.ships && version == A && depth >= self.confirmations;
            if ships && !self.shipped.contains_key(&id) {
                let sale = Sale { tick: cx.now, payment: id, is_paid: true, head: chain.head() };
                self.shipped.insert(id, sale);
                self.sales.push(sale);
                cx.report(NodeEvent::new(ledger::SHIP).about(id).value(version).number(depth));
                shipped.push(id);
            }
        }
        shipped
    }

    /// Forgets the payments that a reorganisation has removed from the chain.
    fn remove_replaced(&mut self, chain: &Chain, cx: &mut Context<GossipMessage>) {
        let is_included =
            |id: &PaymentId, version: &Value| chain.confirmed_version(*id, 1) == Some(*version);
        self.included.retain(|id, (version, _)| is_included(id, version));
        let reversed: Vec<(PaymentId, Value)> = (self.confirmed.iter())
            .filter(|(id, version)| !is_included(id, version))
            .map(|(&id, &version)| (id, version))
            .collect();
        for (id, version) in reversed {
            self.confirmed.remove(&id);
            cx.report(NodeEvent::new(ledger::REVERSE).about(id).value(version));
        }
    }
}
