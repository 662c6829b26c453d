//! Starts a run of gossip, or of a lottery.

use super::config::PaymentsConfig;
use super::{properties::judge, report::report, trace_tables::columns};
use crate::gossip;
use crate::lottery::{Ending, Miner, SharedLottery};
use bivouac_protocol::{EngineRun, ProtocolRun, Scenario};
use bivouac_sim::engine::Engine;
use bivouac_sim::trace::Record;

/// The run of a scenario, its first messages in the queue.
pub(super) fn start(scenario: &Scenario, record: Record) -> Box<dyn ProtocolRun> {
    let config: &PaymentsConfig = scenario.config();
    let lottery =
        config.lottery.as_ref().map(|lottery| SharedLottery::new(scenario, lottery, record));
    let miner = |me| Some(Miner::new(scenario, lottery.as_ref()?, me));
    let requests = scenario.schedule.iter().filter(|entry| entry.is_request()).count();
    let payments = config.gossip.client.count as usize + requests;
    let expected = config.ends_when_delivered.then_some(payments);
    let nodes = gossip::nodes(scenario, &config.gossip, expected, miner);
    let mut setup = scenario.setup(record);
    if let Some(lottery) = &config.lottery {
        setup.supervisor = Some(Box::new(Ending::new(lottery)));
    }
    let mut engine = Engine::new(setup, nodes);
    if lottery.is_some() {
        engine.end_at_message_limit();
    }
    if expected.is_some() {
        engine.end_when_all_decided(scenario.n);
    }
    Box::new(EngineRun { engine, judge, report, columns })
}
