//! Which payments are final in a node's chain, and for which the merchant has shipped. A later
//! reorganisation of the chain may reverse a payment.

use super::chain::Chain;
use super::params::LotteryConfig;
use crate::payments::gossip::GossipMessage;
use crate::payments::ledger::{self, PaymentId};
use bivouac_sim::node::{Context, NodeEvent};
use bivouac_sim::{NodeId, Value};
use std::collections::BTreeMap;

/// What a node knows about final and shipped payments.
#[derive(Clone, Debug)]
pub(crate) struct Merchant {
    /// How many confirmations make a payment final, and whether this node then ships the goods.
    confirmations: u32,
    ships: bool,
    /// The final payments and the shipped ones, with their versions.
    confirmed: BTreeMap<PaymentId, Value>,
    shipped: BTreeMap<PaymentId, Value>,
}

impl Merchant {
    /// No payment is final yet.
    pub(crate) fn new(lottery: &LotteryConfig, me: NodeId) -> Self {
        Self {
            confirmations: lottery.confirmations,
            ships: lottery.merchant == me,
            confirmed: BTreeMap::new(),
            shipped: BTreeMap::new(),
        }
    }

    /// The payments for which it has shipped, with their versions.
    pub(crate) fn shipped(&self) -> &BTreeMap<PaymentId, Value> {
        &self.shipped
    }

    /// Checks a chain that has changed.
    pub(super) fn check(&mut self, chain: &Chain, cx: &mut Context<GossipMessage>) {
        let stands = |id: &PaymentId, version: &Value| chain.version(*id, 1) == Some(*version);
        let gone: Vec<(PaymentId, Value)> = (self.confirmed.iter())
            .filter(|(id, version)| !stands(id, version))
            .map(|(&id, &version)| (id, version))
            .collect();
        for (id, version) in gone {
            self.confirmed.remove(&id);
            cx.report(NodeEvent::new(ledger::REVERSE).about(id).value(version));
        }
        for (id, version, height) in chain.decided() {
            let deep = chain.height() + 1 - height;
            if deep >= self.confirmations && self.confirmed.insert(id, version).is_none() {
                cx.report(NodeEvent::new(ledger::CONFIRM).about(id).value(version).round(deep));
            }
            let ships = self.ships && deep >= self.confirmations;
            if ships && !self.shipped.contains_key(&id) {
                self.shipped.insert(id, version);
                cx.report(NodeEvent::new(ledger::SHIP).about(id).value(version).round(deep));
            }
        }
    }
}
