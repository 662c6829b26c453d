//! The nodes of SM(m), in the steps of Lamport, Shostak and Pease (1982), section 4.
//!
//! A lieutenant receives only valid messages. The engine discards forgeries, and messages that
//! arrive outside their round, so a message in round r has exactly r signatures.

use super::signatures::{Signatures, SignedOrder};
use super::{ADD_ORDER, SmConfig};
use crate::generals::{COMMANDER, message_kind};
use bivouac_protocol::Scenario;
use bivouac_scenario::{Alphabet, RETREAT};
use bivouac_sim::fields::{Fields, MessageKind};
use bivouac_sim::message_key::{MessageKey, Path};
use bivouac_sim::node::{Context, Node, NodeEvent};
use bivouac_sim::{NodeId, Round, Tick, Value};
use std::collections::{BTreeMap, BTreeSet};

/// The commander, or a lieutenant with the set of orders that it has received.
#[derive(Debug)]
pub(super) struct General {
    me: NodeId,
    n: u32,
    config: SmConfig,
    signatures: Signatures,
    /// The paper's set V: every order that has arrived with valid signatures.
    orders: BTreeSet<Value>,
    /// The orders that joined V in this round, and have not been passed on yet.
    new_orders: BTreeSet<Value>,
    /// The first order that came with each chain of signers in this round.
    inbox: BTreeMap<Path, Value>,
}

impl Node for General {
    type Message = SignedOrder;

    /// Step 1: the commander signs its order, and sends it to every lieutenant.
    fn start(&mut self, cx: &mut Context<SignedOrder>) {
        if self.me == COMMANDER {
            self.sign_and_send(self.config.order, Path::from_origin(COMMANDER), cx);
        }
    }

    /// Step 2 (i): a lieutenant adds the order to V. Each chain counts only once.
    fn receive(&mut self, from: NodeId, message: SignedOrder, cx: &mut Context<SignedOrder>) {
        let order = *self.inbox.entry(message.chain).or_insert(message.order);
        if self.orders.insert(order) {
            self.new_orders.insert(order);
            let round = message.chain.round().into();
            cx.report(NodeEvent::new(ADD_ORDER).value(order).peer(from).number(round));
        }
    }

    fn round_ended(&mut self, round: Round, cx: &mut Context<SignedOrder>) {
        let lieutenants_signed = u32::from(round) - 1;
        if lieutenants_signed < self.config.m {
            // Step 2 (ii): it signs each new order, and passes it on. Taking the chains in
            // lexicographic order makes the result independent of which messenger was faster.
            for (chain, order) in std::mem::take(&mut self.inbox) {
                if self.new_orders.remove(&order) {
                    self.sign_and_send(order, chain.then(self.me), cx);
                }
            }
        } else if self.me != COMMANDER {
            // Step 3: when no more messages can come, it obeys choice(V).
            cx.decide(self.choice(), 0);
        }
    }

    fn kind_of(message: &SignedOrder) -> MessageKind {
        message_kind(&message.chain)
    }

    fn state(&self) -> Option<Fields> {
        Some(if self.me == COMMANDER {
            Fields::of("order", Alphabet::ORDERS.name(self.config.order))
        } else {
            Fields::of("orders", self.order_names())
        })
    }

    fn set_byzantine(&mut self, _now: Tick, _byzantine: bool) {
        self.signatures.compromise(self.me);
    }

    fn forge(&self, key: MessageKey, order: Value, fields: &str) -> Option<SignedOrder> {
        let MessageKey::Path(chain) = key else { return None };
        fields.is_empty().then(|| self.signatures.claimed_order(order, chain))
    }
}

impl General {
    /// The generals of a scenario, by id.
    pub(super) fn create_all(scenario: &Scenario) -> Vec<Self> {
        let signatures = Signatures::new(scenario);
        let general = |me| Self {
            me,
            n: scenario.n,
            config: *scenario.config(),
            signatures: signatures.clone(),
            orders: BTreeSet::new(),
            new_orders: BTreeSet::new(),
            inbox: BTreeMap::new(),
        };
        (0..scenario.n).map(general).collect()
    }

    /// Signs `order` as the last general of `chain`, and sends it to all who have not signed it.
    fn sign_and_send(&self, order: Value, chain: Path, cx: &mut Context<SignedOrder>) {
        let message = self.signatures.sign(order, chain);
        for to in (0..self.n).filter(|&to| !chain.contains(to)) {
            cx.send(to, message.clone());
        }
    }

    /// The paper's choice(V): the only order in V, or else retreat.
    fn choice(&self) -> Value {
        match self.orders.first() {
            Some(&order) if self.orders.len() == 1 => order,
            _ => RETREAT,
        }
    }

    /// The set V, by the names `r` and `a`.
    pub(super) fn order_names(&self) -> Vec<&'static str> {
        self.orders.iter().map(|&order| Alphabet::ORDERS.name(order)).collect()
    }
}
