//! The tables that a lottery adds to an encoded trace: each miner's power, the block that it mines
//! on, the secret blocks, and the merchant's sales. Each row is valid from its tick on. The row of
//! a secret block refers to the message that published it.

use super::ending::Miners;
use super::miner::Miner;
use super::records::Tip;
use crate::gossip::ledger::{self, BlockId};
use bivouac_protocol::encode::{Cells, NamedColumn, column};
use bivouac_sim::MILLION;
use bivouac_sim::engine::Engine;
use bivouac_sim::sorting::collect_map;
use bivouac_sim::trace::{NONE, Outcome, Trace};
use std::collections::BTreeMap;

/// Builds the columns of the lottery's tables. Empty if the run has no miners.
pub(crate) fn columns(engine: &Engine) -> Vec<NamedColumn<'static>> {
    let trace = engine.trace();
    let miners: Vec<&Miner> = Miners { engine }.all().collect();
    let Some(lottery) = miners.first().map(|miner| &miner.lottery) else { return Vec::new() };
    let powers = &lottery.pool.borrow().changes;
    let share =
        |power| libm::round(MILLION as f64 * power as f64 / lottery.total_power as f64) as u32;
    let tips: Vec<&Tip> = miners.iter().flat_map(|miner| &miner.tips).collect();
    let sales = &miners[lottery.config.merchant as usize].merchant.sales;
    let mut columns = vec![
        ("powers", "tick", Cells::from_ticks(powers.iter().map(|it| it.tick), trace)),
        ("powers", "node", Cells::Nodes(column(powers, |it| it.node))),
        ("powers", "millionths", Cells::U32(column(powers, |it| share(it.power)))),
        ("powers", "relay", Cells::U8(column(powers, |it| it.is_relay.into()))),
        ("tips", "tick", Cells::from_ticks(tips.iter().map(|tip| tip.tick), trace)),
        ("tips", "node", Cells::Nodes(column(&tips, |tip| tip.node))),
        ("tips", "head", Cells::U32(column(&tips, |tip| tip.head))),
        ("tips", "mines_on", Cells::U32(column(&tips, |tip| tip.mines_on))),
        ("tips", "replaced", Cells::U32(column(&tips, |tip| tip.replaced))),
        ("sales", "tick", Cells::from_ticks(sales.iter().map(|sale| sale.tick), trace)),
        ("sales", "payment", Cells::U32(column(sales, |sale| sale.payment))),
        ("sales", "paid", Cells::U8(column(sales, |sale| sale.is_paid.into()))),
        ("sales", "head", Cells::U32(column(sales, |sale| sale.head))),
    ];
    columns.extend(secrets(&miners, trace));
    columns
}

/// The table of the blocks that were mined in secret.
fn secrets(miners: &[&Miner], trace: &Trace) -> [NamedColumn<'static>; 2] {
    let blocks: Vec<BlockId> = miners.iter().flat_map(|it| &it.secret_blocks).copied().collect();
    let published = publications(trace);
    let message = |id: &BlockId| published.get(id).copied().unwrap_or(NONE);
    [
        ("secrets", "message", Cells::U32(column(&blocks, message))),
        ("secrets", "block", Cells::U32(blocks.into())),
    ]
}

/// For each block that is published, the first message about it or about one of its descendants.
fn publications(trace: &Trace) -> BTreeMap<BlockId, u32> {
    let blocks = ledger::blocks(trace).into_iter();
    let mut unpublished = collect_map(blocks.map(|(_, it)| (it.id, it.parent)));
    let mut published = BTreeMap::new();
    let messages = trace.messages();
    for (message, &subject) in messages.details.subject_id.iter().enumerate() {
        if messages.outcome[message] == Outcome::Withheld as u8 {
            continue;
        }
        let mut block = subject;
        while let Some(parent) = unpublished.remove(&block) {
            published.insert(block, message as u32);
            block = parent;
        }
    }
    published
}
