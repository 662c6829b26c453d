//! Which payments are final in a peer's chain, and for which the merchant has shipped. A later
//! reorganisation of the chain may reverse a payment.

use super::chain::Chain;
use super::params::LotteryConfig;
use crate::gossip::GossipMessage;
use crate::ledger::{self, ItemId};
use bivouac_sim::node::{Context, NodeEvent};
use bivouac_sim::{NodeId, Value};
use std::collections::BTreeMap;

/// What a peer knows about final and shipped payments.
#[derive(Clone, Debug)]
pub(crate) struct Merchant {
    /// How many blocks deep a payment is final, and how deep it is when this peer ships, if it
    /// does.
    confirm: u32,
    ship: Option<u32>,
    /// The final payments and the shipped ones, with their versions.
    confirmed: BTreeMap<ItemId, Value>,
    shipped: BTreeMap<ItemId, Value>,
    /// The payments that must be final before the peer is done.
    wanted: Option<Vec<ItemId>>,
}

impl Merchant {
    /// No payment is final yet.
    pub(crate) fn new(lottery: &LotteryConfig, me: NodeId) -> Self {
        Self {
            confirm: lottery.confirm,
            ship: (lottery.shop == me).then_some(lottery.ship),
            confirmed: BTreeMap::new(),
            shipped: BTreeMap::new(),
            wanted: None,
        }
    }

    /// It is done when these payments are final.
    pub(crate) fn wait_for(&mut self, payments: &[ItemId]) {
        self.wanted = Some(payments.to_vec());
    }

    /// Whether these payments are final.
    pub(crate) fn has_all(&self) -> bool {
        let has = |id: &ItemId| self.confirmed.contains_key(id);
        self.wanted.as_ref().is_some_and(|wanted| wanted.iter().all(has))
    }

    /// The payments for which it has shipped, with their versions.
    pub(crate) fn shipped(&self) -> &BTreeMap<ItemId, Value> {
        &self.shipped
    }

    /// Checks a chain that has changed.
    pub(super) fn check(&mut self, chain: &Chain, cx: &mut Context<GossipMessage>) {
        let stands = |id: &ItemId, version: &Value| chain.version(*id, 1) == Some(*version);
        let gone: Vec<(ItemId, Value)> = (self.confirmed.iter())
            .filter(|(id, version)| !stands(id, version))
            .map(|(&id, &version)| (id, version))
            .collect();
        for (id, version) in gone {
            self.confirmed.remove(&id);
            cx.report(NodeEvent::new(ledger::REVERSE).about(id).value(version));
        }
        for (id, version, height) in chain.decided() {
            let deep = chain.height() + 1 - height;
            if deep >= self.confirm && self.confirmed.insert(id, version).is_none() {
                cx.report(NodeEvent::new(ledger::CONFIRM).about(id).value(version).round(deep));
            }
            let ships = self.ship.is_some_and(|ship| deep >= ship);
            if ships && !self.shipped.contains_key(&id) {
                self.shipped.insert(id, version);
                cx.report(NodeEvent::new(ledger::SHIP).about(id).value(version).round(deep));
            }
        }
    }
}
