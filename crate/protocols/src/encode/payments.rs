//! The columns that only gossip and lotteries have: details of messages, payments and blocks.

use super::{Data, Named};
use crate::ledger::{self, Payment, PaymentVersions, creator, sequence_of};
use crate::protocol::{Scenario, purposes};
use bivouac_sim::NodeId;
use bivouac_sim::rng::{below, draw};
use bivouac_sim::trace::{Ticks, Trace};

/// Payments and blocks, column by column.
#[derive(Default)]
pub(super) struct PaymentColumns {
    contents: (Vec<u32>, Vec<u8>),
    ticks: Ticks,
    ids: Vec<u32>,
    clients: Vec<NodeId>,
    counters: Vec<u32>,
    versions: Vec<u8>,
    amounts: [Vec<u32>; 2],
    balances: [Vec<i32>; 2],
    hashes: Vec<u8>,
    blocks: Blocks,
}

/// Blocks, column by column.
#[derive(Default)]
struct Blocks {
    ticks: Ticks,
    ids: Vec<u32>,
    parents: Vec<u32>,
    heights: Vec<u32>,
    miners: Vec<NodeId>,
    starts: Vec<u32>,
    counts: Vec<u16>,
    payments: (Vec<u32>, Vec<u8>),
}

impl PaymentColumns {
    /// The columns of a run; empty if it has no payments and no blocks.
    pub(super) fn of(scenario: &Scenario, trace: &Trace) -> Self {
        let mut payments = Self {
            contents: trace.contents().iter().map(|&(id, value)| (id, value.0)).unzip(),
            ..Self::default()
        };
        for payment in ledger::payments(trace) {
            payments.add(&payment, scenario.seed);
        }
        for (tick, block) in ledger::blocks(trace) {
            let blocks = &mut payments.blocks;
            blocks.ticks.push(tick);
            blocks.ids.push(block.id);
            blocks.parents.push(block.parent);
            blocks.heights.push(block.height);
            blocks.miners.push(creator(block.id));
            blocks.starts.push(blocks.payments.0.len() as u32);
            blocks.counts.push(block.payments.len() as u16);
            for payment in &block.payments {
                blocks.payments.0.push(payment.id);
                blocks.payments.1.push(payment.version.0);
            }
        }
        payments
    }

    fn add(&mut self, payment: &PaymentVersions, seed: u64) {
        let id = payment.a.id;
        self.ticks.push(payment.tick);
        self.ids.push(id);
        self.clients.push(creator(id));
        self.counters.push(sequence_of(id));
        self.versions.push(1 + u8::from(payment.b.is_some()));
        let nothing = Payment { amount: 0, balance: 0, ..payment.a };
        for (index, version) in [payment.a, payment.b.unwrap_or(nothing)].iter().enumerate() {
            self.amounts[index].push(version.amount);
            self.balances[index].push(version.balance);
        }
        self.hashes.extend(hash(seed, &payment.a));
        self.hashes.extend(payment.b.map_or([0; 20], |b| hash(seed, &b)));
    }

    /// The columns by table and name.
    pub(super) fn columns<'a>(&'a self, trace: &'a Trace, wide: bool) -> Vec<Named<'a>> {
        let (details, blocks) = (&trace.messages().details, &self.blocks);
        vec![
            ("events", "about", Data::Numbers(&trace.events().subject_id)),
            ("messages", "about", Data::Numbers(&details.subject_id)),
            ("messages", "bytes", Data::Numbers(&details.bytes)),
            ("messages", "handled", Data::Ticks(&details.handled, wide)),
            ("messages", "contents", Data::Numbers(&details.contents)),
            ("messages", "count", Data::Shorts(&details.count)),
            ("contents", "payment", Data::Numbers(&self.contents.0)),
            ("contents", "value", Data::Bytes(&self.contents.1)),
            ("payments", "tick", Data::Ticks(&self.ticks, wide)),
            ("payments", "id", Data::Numbers(&self.ids)),
            ("payments", "client", Data::Nodes(&self.clients)),
            ("payments", "counter", Data::Numbers(&self.counters)),
            ("payments", "versions", Data::Bytes(&self.versions)),
            ("payments", "amount_a", Data::Numbers(&self.amounts[0])),
            ("payments", "balance_a", Data::Signed(&self.balances[0])),
            ("payments", "amount_b", Data::Numbers(&self.amounts[1])),
            ("payments", "balance_b", Data::Signed(&self.balances[1])),
            ("hashes", "letter", Data::Bytes(&self.hashes)),
            ("blocks", "tick", Data::Ticks(&blocks.ticks, wide)),
            ("blocks", "id", Data::Numbers(&blocks.ids)),
            ("blocks", "parent", Data::Numbers(&blocks.parents)),
            ("blocks", "height", Data::Numbers(&blocks.heights)),
            ("blocks", "miner", Data::Nodes(&blocks.miners)),
            ("blocks", "payments", Data::Numbers(&blocks.starts)),
            ("blocks", "count", Data::Shorts(&blocks.counts)),
            ("block_payments", "payment", Data::Numbers(&blocks.payments.0)),
            ("block_payments", "value", Data::Bytes(&blocks.payments.1)),
        ]
    }
}

/// The hash of a version as the page shows it: twenty capital letters.
fn hash(seed: u64, payment: &Payment) -> [u8; 20] {
    std::array::from_fn(|index| {
        let counters = [u64::from(payment.id), u64::from(payment.version.0), index as u64, 1];
        b'A' + below(26, draw(seed, purposes::PAYMENT, &counters)) as u8
    })
}
