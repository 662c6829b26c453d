//! The tables that gossip and lotteries add to an encoded trace: payments, blocks, and the versions
//! of payments in messages.
//!
//! A message refers to `count` consecutive rows of the table `contents`, and a block to rows of
//! `block_payments`. A payment has one or two rows in `versions`, and the client pays the last of
//! them. `hashes` holds the letters of the two hashes that the page displays for each payment.

use super::ledger::{self, Payment, PaymentVersions, creator, sequence_number};
use bivouac_protocol::Scenario;
use bivouac_protocol::encode::{Cells, NamedColumn, collect_column};
use bivouac_sim::engine::Engine;
use bivouac_sim::rng::{Purpose, below, draw};
use bivouac_sim::trace::Trace;

/// The number of letters in the hash that the page shows for a payment.
const HASH_LENGTH: usize = 20;

/// Builds the columns of the payment and block tables.
pub(crate) fn columns(scenario: &Scenario, engine: &Engine) -> Vec<NamedColumn<'static>> {
    let trace = engine.trace();
    let contents = trace.contents();
    let mut columns = vec![
        ("contents", "payment", Cells::U32(collect_column(contents, |(id, _)| *id))),
        ("contents", "value", Cells::U8(collect_column(contents, |(_, version)| version.0))),
    ];
    columns.extend(payment_columns(trace, scenario.seed));
    columns.extend(block_columns(trace));
    columns
}

fn payment_columns(trace: &Trace, seed: u64) -> Vec<NamedColumn<'static>> {
    let all = &ledger::payments_in_trace(trace);
    let versions = |payment: &PaymentVersions| 1 + u8::from(payment.b.is_some());
    let amount_b = |payment: &PaymentVersions| payment.b.map_or(0, |b| b.amount);
    let balance_b = |payment: &PaymentVersions| payment.b.map_or(0, |b| b.balance);
    let hashes = |payment: &PaymentVersions| {
        [
            display_hash(seed, &payment.a),
            payment.b.map_or([0; HASH_LENGTH], |b| display_hash(seed, &b)),
        ]
    };
    vec![
        ("payments", "tick", Cells::from_ticks(all.iter().map(|payment| payment.tick), trace)),
        ("payments", "id", Cells::U32(collect_column(all, |payment| payment.a.id))),
        ("payments", "client", Cells::Nodes(collect_column(all, |payment| creator(payment.a.id)))),
        (
            "payments",
            "counter",
            Cells::U32(collect_column(all, |payment| sequence_number(payment.a.id))),
        ),
        ("payments", "versions", Cells::U8(collect_column(all, versions))),
        ("payments", "amount_a", Cells::U32(collect_column(all, |payment| payment.a.amount))),
        ("payments", "balance_a", Cells::I32(collect_column(all, |payment| payment.a.balance))),
        ("payments", "amount_b", Cells::U32(collect_column(all, amount_b))),
        ("payments", "balance_b", Cells::I32(collect_column(all, balance_b))),
        ("hashes", "letter", Cells::U8(all.iter().flat_map(hashes).flatten().collect())),
    ]
}

fn block_columns(trace: &Trace) -> Vec<NamedColumn<'static>> {
    let (mined_at, all): (Vec<_>, Vec<_>) = ledger::blocks_in_trace(trace).into_iter().unzip();
    let mut starts = Vec::new();
    let mut payments: Vec<Payment> = Vec::new();
    for block in &all {
        starts.push(payments.len() as u32);
        payments.extend(&block.payments);
    }
    vec![
        ("blocks", "tick", Cells::from_ticks(mined_at, trace)),
        ("blocks", "id", Cells::U32(collect_column(&all, |block| block.id))),
        ("blocks", "parent", Cells::U32(collect_column(&all, |block| block.parent))),
        ("blocks", "height", Cells::U32(collect_column(&all, |block| block.height))),
        ("blocks", "miner", Cells::Nodes(collect_column(&all, |block| creator(block.id)))),
        ("blocks", "payments", Cells::U32(starts.into())),
        ("blocks", "count", Cells::U16(collect_column(&all, |block| block.payments.len() as u16))),
        ("block_payments", "payment", Cells::U32(collect_column(&payments, |payment| payment.id))),
        (
            "block_payments",
            "value",
            Cells::U8(collect_column(&payments, |payment| payment.version.0)),
        ),
    ]
}

/// The string of capital letters that the page shows as the hash of one version of a payment. It is
/// drawn from the seed, and is not a real hash.
fn display_hash(seed: u64, payment: &Payment) -> [u8; HASH_LENGTH] {
    std::array::from_fn(|index| {
        let counters = [u64::from(payment.id), u64::from(payment.version.0), index as u64, 1];
        b'A' + below(26, draw(seed, Purpose::PAYMENT, &counters)) as u8
    })
}
