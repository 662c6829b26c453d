//! A run of gossip, or of a lottery.

use super::config::PaymentsConfig;
use super::{properties, report};
use crate::gossip;
use crate::lottery::{Miner, Peer, SharedLottery};
use crate::protocol::monitor::Judgement;
use crate::protocol::{ProtocolReport, ProtocolRun, Scenario};
use bivouac_sim::engine::{Engine, Nodes};
use bivouac_sim::trace::Record;

/// A run in progress.
pub(super) struct PaymentsRun(Box<Engine<Nodes<Peer>>>);

impl PaymentsRun {
    /// The run of a scenario, its first messages in the queue.
    pub(super) fn new(scenario: &Scenario, record: Record) -> Self {
        let config: &PaymentsConfig = scenario.config();
        let lottery = config.lottery.as_ref().map(|lottery| SharedLottery::new(scenario, lottery));
        let miner = |me| Some(Miner::new(scenario, lottery.as_ref()?, me));
        let requests = scenario.schedule.iter().filter(|entry| entry.is_request()).count();
        let payments = config.gossip.client.count as usize + requests;
        let expected = config.ends_when_delivered.then_some(payments);
        let nodes = gossip::peers(scenario, &config.gossip, expected, miner);
        let mut engine = Engine::new(scenario.setup(record), nodes);
        if lottery.is_some() || expected.is_some() {
            Engine::end_when_all_decided(&mut *engine, scenario.n);
        }
        Self(engine)
    }
}

impl ProtocolRun for PaymentsRun {
    fn engine(&self) -> &Engine {
        &*self.0
    }

    fn advance(&mut self, budget: u32) -> bool {
        Engine::advance(&mut *self.0, budget)
    }

    fn judge(&self, scenario: &Scenario) -> Judgement {
        properties::judge(scenario, self.engine())
    }

    fn report(&self, scenario: &Scenario) -> ProtocolReport {
        report::report(scenario, &self.0.nodes()[..scenario.n as usize], self.engine().trace())
    }
}
