//! The report on a lottery: which version of each payment the chains have confirmed, and the
//! measures of blocks and forks.

use super::ending::leading_secret_chain;
use super::miner::Miner;
use super::params::LotteryConfig;
use crate::gossip::ledger::{self, BlockId, PaymentVersions, creator};
use crate::gossip::report::{Outcome, common_version, report_with};
use crate::gossip::{GossipNode, PaymentsExtension, Settlement};
use bivouac_protocol::monitor::Judgement;
use bivouac_protocol::report::{Measure, Measures, measure};
use bivouac_protocol::{ProtocolReport, Scenario, rounding};
use bivouac_scenario::Alphabet;
use bivouac_sim::engine::Engine;
use bivouac_sim::sorting::collect_map;
use bivouac_sim::{Round, Tick};
use std::collections::BTreeSet;

/// The measures of a lottery, beside those of payments.
pub(super) const CHAIN_MEASURES: &[Measure] = &[
    measure("blocks", "blocks"),
    measure("height", "blocks"),
    measure("forks", "heights"),
    measure("stale", "blocks"),
    measure("stale_pm", "per_mille"),
    measure("heads", "blocks"),
    measure("faulty_blocks", "blocks"),
    measure("faulty_pm", "per_mille"),
    measure("shipped", "payments"),
    measure("shipped_lost", "payments"),
    measure("settled_blocks", "blocks"),
];

/// The report on a finished run.
pub(super) fn build_report(
    scenario: &Scenario,
    engine: &Engine,
    judgement: &Judgement,
) -> ProtocolReport {
    let block_ticks: Vec<Tick> =
        ledger::blocks_in_trace(engine.trace()).iter().map(|&(tick, _)| tick).collect();
    let mut report = report_with(scenario, engine, judgement, &|nodes, payment| {
        payment_outcome(scenario, nodes, payment, &block_ticks)
    });
    let nodes = engine.nodes::<GossipNode>();
    let measures = &mut report.measures;
    add_chain_measures(measures, scenario, nodes, engine);
    if let Some(miner) =
        nodes[scenario.config::<LotteryConfig>().merchant as usize].miner::<Miner>()
    {
        measures.insert("shipped".into(), miner.merchant.shipped_count() as u64);
        measures.insert("shipped_lost".into(), miner.merchant.unpaid_count() as u64);
    }
    let payments =
        report.extension.get::<PaymentsExtension>().into_iter().flat_map(|it| &it.payments);
    if let Some(blocks) = payments.filter_map(|it| Some(it.settled?.blocks)).max() {
        measures.insert("settled_blocks".into(), blocks.into());
    }
    report
}

/// The outcome of one payment, where each node ends with the version that its chain has confirmed.
/// `block_ticks` holds the tick of every block in ascending order.
fn payment_outcome(
    scenario: &Scenario,
    nodes: &[GossipNode],
    payment: &PaymentVersions,
    block_ticks: &[Tick],
) -> Outcome {
    let id = payment.a.id;
    let miners: Vec<&Miner> = nodes.iter().filter_map(GossipNode::miner).collect();
    let confirmations = scenario.config::<LotteryConfig>().confirmations;
    let confirmed = |miner: &&Miner| miner.chain.confirmed_version(id, confirmations);
    let decided: Vec<_> = miners.iter().map(confirmed).collect();
    let heights = miners.iter().filter(|it| confirmed(it).is_some()).map(|it| it.chain.height());
    let rounds = Round::try_from(heights.max().unwrap_or(0)).unwrap_or(Round::MAX);
    let settled = common_version(scenario, &decided).and_then(|version| {
        let correct = scenario.correct_nodes().map(|node| miners[node as usize]);
        let tick = correct.filter_map(|miner| miner.merchant.included_since(id)).max()?;
        let mined_until = |end: Tick| block_ticks.partition_point(|&tick| tick <= end) as u32;
        let blocks = mined_until(tick) - mined_until(payment.tick);
        Some(Settlement { tick, blocks, version: Alphabet::Letters.name(version) })
    });
    Outcome { decided, rounds, settled, ..Outcome::default() }
}

/// Adds the measures about blocks and forks. The longest chain that any honest node has is taken as
/// the main chain.
fn add_chain_measures(
    measures: &mut Measures,
    scenario: &Scenario,
    nodes: &[GossipNode],
    engine: &Engine,
) {
    let honest = scenario.correct_nodes().filter_map(|id| nodes[id as usize].miner::<Miner>());
    let chains: Vec<_> = honest.map(|miner| &miner.chain).collect();
    let Some(longest) = chains.iter().max_by_key(|chain| chain.height()) else { return };
    let all = ledger::blocks_in_trace(engine.trace()).into_iter();
    let blocks = collect_map(all.map(|(_, block)| (block.id, block)));
    // Ignore the last height, because a competing block could still win there.
    let settled_height = longest.height().saturating_sub(1);
    let mut blocks_per_height = vec![0_usize; settled_height as usize + 1];
    for block in blocks.values().filter(|block| block.height <= settled_height) {
        blocks_per_height[block.height as usize] += 1;
    }
    let fork_count = blocks_per_height.iter().filter(|&&count| count > 1).count();
    let settled_block_count = blocks_per_height.iter().sum::<usize>() as u64;
    let stale = settled_block_count - u64::from(settled_height);
    measures.insert("blocks".into(), blocks.len() as u64);
    measures.insert("height".into(), u64::from(longest.height()));
    measures.insert("forks".into(), fork_count as u64);
    measures.insert("stale".into(), stale);
    if settled_block_count > 0 {
        let share = rounding::scaled_ratio(stale, settled_block_count, 1_000);
        measures.insert("stale_pm".into(), share);
    }
    let heads: BTreeSet<BlockId> = chains.iter().map(|chain| chain.head()).collect();
    measures.insert("heads".into(), heads.len() as u64);
    // If a selfish miner's secret chain is ahead at the end, count it as the main chain. Otherwise
    // stopping the run would cost that miner blocks that it was about to publish successfully.
    let winner = leading_secret_chain(engine).unwrap_or(longest);
    let main = winner.ancestors(winner.head()).filter(|block| block.height <= longest.height());
    let faulty = main.filter(|block| !scenario.is_honest(creator(block.id)));
    let faulty = faulty.count() as u64;
    measures.insert("faulty_blocks".into(), faulty);
    if longest.height() > 0 {
        let share = rounding::scaled_ratio(faulty, longest.height().into(), 1_000);
        measures.insert("faulty_pm".into(), share);
    }
}
