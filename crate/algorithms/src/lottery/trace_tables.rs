//! The tables that a lottery adds to an encoded trace: each miner's power, the block that it mines
//! on, and the merchant's sales. Each of these rows is valid from its tick on. A lottery also adds
//! columns to the table `blocks`, which say how each block was won and whether it was kept secret.

use super::ending::Miners;
use super::miner::Miner;
use super::records::Tip;
use crate::gossip::ledger::{self, BlockId, creator};
use bivouac_protocol::Scenario;
use bivouac_protocol::encode::{Cells, NamedColumn, collect_column};
use bivouac_sim::MILLION;
use bivouac_sim::engine::Engine;
use bivouac_sim::sorting::collect_map;
use bivouac_sim::trace::{EventKind, NONE, Outcome, Trace};
use std::collections::BTreeMap;

/// Builds the columns of the lottery's tables. Empty if the run has no miners.
pub(crate) fn columns(scenario: &Scenario, engine: &Engine) -> Vec<NamedColumn<'static>> {
    let trace = engine.trace();
    let miners: Vec<&Miner> = Miners { engine }.all_miners().collect();
    let Some(lottery) = miners.first().map(|miner| &miner.lottery) else { return Vec::new() };
    let powers = &lottery.pool.borrow().changes;
    let share =
        |power| libm::round(MILLION as f64 * power as f64 / lottery.total_power as f64) as u32;
    let tips: Vec<&Tip> = miners.iter().flat_map(|miner| &miner.tips).collect();
    let sales = &miners[lottery.config.merchant as usize].merchant.sales;
    let mut columns = vec![
        ("powers", "tick", Cells::from_ticks(powers.iter().map(|it| it.tick), trace)),
        ("powers", "node", Cells::Nodes(collect_column(powers, |it| it.node))),
        ("powers", "millionths", Cells::U32(collect_column(powers, |it| share(it.power)))),
        ("powers", "relay", Cells::U8(collect_column(powers, |it| it.is_relay.into()))),
        ("tips", "tick", Cells::from_ticks(tips.iter().map(|tip| tip.tick), trace)),
        ("tips", "node", Cells::Nodes(collect_column(&tips, |tip| tip.node))),
        ("tips", "head", Cells::U32(collect_column(&tips, |tip| tip.head))),
        ("tips", "mines_on", Cells::U32(collect_column(&tips, |tip| tip.mines_on))),
        ("tips", "replaced", Cells::U32(collect_column(&tips, |tip| tip.replaced))),
        ("sales", "tick", Cells::from_ticks(sales.iter().map(|sale| sale.tick), trace)),
        ("sales", "payment", Cells::U32(collect_column(sales, |sale| sale.payment))),
        ("sales", "paid", Cells::U8(collect_column(sales, |sale| sale.is_paid.into()))),
        ("sales", "head", Cells::U32(collect_column(sales, |sale| sale.head))),
    ];
    columns.extend(origin_columns(scenario, &miners, trace));
    columns.extend(secrecy_columns(&miners, trace));
    columns
}

/// The columns of `blocks` that say how each block came about: whether its miner was an `attacker`
/// at that moment, whether it is in the `head_start` of a double spend, and the event `win` if the
/// schedule chose the winner.
fn origin_columns(
    scenario: &Scenario,
    miners: &[&Miner],
    trace: &Trace,
) -> [NamedColumn<'static>; 3] {
    let events = trace.events();
    let mut is_attacker: Vec<bool> = (0..scenario.n).map(|it| !scenario.is_honest(it)).collect();
    let mut attacker = Vec::new();
    let mut head_start = Vec::new();
    let mut win = Vec::new();
    // The table has one row for each event `mine`, in the same order.
    for (kind, event) in trace.events_of(&[EventKind::CORRUPT, EventKind::RESTORE, ledger::MINE]) {
        let node = events.node[event] as usize;
        if kind != ledger::MINE {
            is_attacker[node] = kind == EventKind::CORRUPT;
            continue;
        }
        attacker.push(is_attacker[node].into());
        head_start.push(miners[node].head_start.contains(&events.subject_id[event]).into());
        let cause = events.cause[event];
        let is_chosen = events.kind.get(cause as usize) == Some(&EventKind::WIN.0);
        win.push(if is_chosen { cause } else { NONE });
    }
    [
        ("blocks", "attacker", Cells::U8(attacker.into())),
        ("blocks", "head_start", Cells::U8(head_start.into())),
        ("blocks", "win", Cells::U32(win.into())),
    ]
}

/// The columns of `blocks` that say whether each block was mined in `secret` and, if so, which
/// message was its `publication`. That cell is empty for a block that stays secret.
fn secrecy_columns(miners: &[&Miner], trace: &Trace) -> [NamedColumn<'static>; 2] {
    let first_messages = first_message_by_block(trace);
    let blocks = ledger::blocks_in_trace(trace);
    let mut secrets = BTreeMap::new();
    for (tick, block) in &blocks {
        let miner = miners[creator(block.id) as usize];
        if miner.secret_blocks.binary_search(&block.id).is_ok() {
            secrets.insert(block.id, first_messages.get(&block.id).copied().unwrap_or(NONE));
        } else if let Some(&message) = secrets.get(&block.parent)
            && (message == NONE || *tick <= trace.messages().queued.at(message as usize))
        {
            // An attacker that becomes honest keeps mining on its secret chain, so its new blocks
            // are secret until that chain is published.
            secrets.insert(block.id, message);
        }
    }
    let cells = collect_column(&blocks, |(_, block)| secrets.get(&block.id).copied());
    [
        ("blocks", "secret", Cells::U8(collect_column(&cells, |it| it.is_some().into()))),
        ("blocks", "publication", Cells::U32(collect_column(&cells, |it| it.unwrap_or(NONE)))),
    ]
}

/// For each block that is published, the first message about it or about one of its descendants.
fn first_message_by_block(trace: &Trace) -> BTreeMap<BlockId, u32> {
    let blocks = ledger::blocks_in_trace(trace).into_iter();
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
