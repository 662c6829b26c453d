//! Agreement by lottery, or Nakamoto consensus: Nakamoto, "Bitcoin: A Peer-to-Peer Electronic Cash
//! System", 2008. Start reading at `miner.rs`, which implements the honest miner.
//!
//! From time to time a node wins the right to make a block of payments (`winners.rs`). It appends
//! the block to the longest chain that it knows (`chain.rs`, and `ties.rs` for forks of equal
//! length). The nodes of [`crate::gossip`] spread the payments and blocks. The strategies of
//! Byzantine miners are in `attacks/`.
//!
//! Miners never stop by themselves and know no limits, so a supervisor outside the nodes ends the
//! run (`ending.rs`). `proof_of_work.rs` gives the blocks of a finished run real hashes.

mod attacks;
mod chain;
mod cost;
mod ending;
pub mod exercises;
pub mod formulas;
mod merchant;
mod miner;
mod notices;
mod params;
pub mod proof_of_work;
mod properties;
mod records;
mod report;
mod theorem;
mod ties;
mod trace_tables;
mod winners;

pub use theorem::LotteryAssumption;

use crate::gossip::{self, PaymentTerms, PaymentsHeader};
use attacks::double_spend;
use bivouac_protocol::churn::DurationBounds;
use bivouac_protocol::cost::Cost;
use bivouac_protocol::monitor::PropertyInfo;
use bivouac_protocol::{
    Algorithm, BasicSimulatedRun, Config, Members, Protocol, ProtocolHeader, ProtocolPreview,
    Scenario, SimulatedRun, Theorem,
};
use bivouac_scenario::params::Param;
use bivouac_scenario::params::groups::GRAPH_DETAILS;
use bivouac_scenario::{Extension, ParamReader};
use bivouac_sim::NodeId;
use bivouac_sim::byzantine_strategies::Strategy;
use bivouac_sim::engine::{Engine, Setup, Supervisor};
use bivouac_sim::trace::{Record, Trace};
use ending::EndCondition;
use miner::{Miner, SharedLottery, find_miner};
use params::{DrawMode, LotteryConfig, MinerPolicy};
use serde::Serialize;
use std::rc::Rc;

/// The [`Protocol`] for agreement by lottery, or Nakamoto consensus (`alg=lottery`).
pub struct Lottery;

static ALGORITHM: Algorithm = Algorithm {
    name: "lottery",
    // The engine only has to withhold the messages of `silent` miners. The miners' own code carries
    // out all other strategies; see `params::STRATEGIES`.
    strategies: &[("silent", Strategy::Silent)],
    measures: &[gossip::measures::PAYMENT_MEASURES, report::CHAIN_MEASURES],
    ..gossip::ALGORITHM
};

impl Protocol for Lottery {
    fn algorithm(&self) -> &'static Algorithm {
        &ALGORITHM
    }

    fn params(&self) -> Vec<Param> {
        [gossip::PAYMENT_PARAMS, params::PARAMS, GRAPH_DETAILS].concat()
    }

    fn configure(&self, reader: &mut ParamReader, members: &Members) -> Config {
        let lottery = params::configure(reader, members);
        Config::with_clients(lottery.gossip.clients(), lottery)
    }

    fn properties(&self, _: &Scenario) -> Vec<PropertyInfo> {
        properties::list_properties()
    }

    fn cost(&self, scenario: &Scenario) -> Cost {
        gossip::cost::cost_from_estimate(cost::estimate_message_count(scenario))
    }

    fn duration(&self, scenario: &Scenario) -> DurationBounds {
        cost::duration(scenario)
    }

    fn start(&self, scenario: &Scenario, record: Record) -> Box<dyn SimulatedRun> {
        let config: &LotteryConfig = scenario.config();
        let lottery = SharedLottery::new(scenario, config, record);
        let miner = |me| Some(Box::new(Miner::new(scenario, &lottery, me)) as _);
        let supervisor =
            LotterySupervisor { lottery: Rc::clone(&lottery), ending: EndCondition::new(config) };
        let setup = Setup {
            supervisor: Some(Box::new(supervisor)),
            find_miner: Some(find_miner),
            ..scenario.engine_setup(record)
        };
        let mut engine = Engine::new(setup, gossip::create_nodes(scenario, &config.gossip, &miner));
        engine.end_at_message_limit();
        let columns = |scenario: &Scenario, engine: &Engine| {
            let mut columns = gossip::trace_tables::columns(scenario, engine);
            columns.extend(trace_tables::columns(scenario, engine));
            columns
        };
        Box::new(BasicSimulatedRun {
            engine,
            judge: properties::judge,
            report: report::build_report,
            columns,
        })
    }

    fn adjust_scenario(&self, scenario: &mut Scenario) {
        let lottery: &LotteryConfig = scenario.config();
        gossip::adjust_scenario(
            scenario,
            lottery.gossip.validation,
            lottery.time_limit(&scenario.schedule),
        );
    }

    fn theorem(&self) -> Option<Theorem> {
        Some(theorem::THEOREM)
    }

    fn derived_default(&self, scenario: &Scenario, key: &str) -> Option<String> {
        match key {
            "blocks" => Some(scenario.config::<LotteryConfig>().blocks.to_string()),
            _ => gossip::Gossip.derived_default(scenario, key),
        }
    }

    fn preview(&self, scenario: &Scenario) -> ProtocolPreview {
        let safe_confirmations = formulas::safe_confirmations(scenario);
        ProtocolPreview {
            notices: notices::notices(scenario),
            extension: Extension::new(LotteryPreview { safe_confirmations }),
        }
    }

    fn header(&self, scenario: &Scenario, _: &Trace) -> ProtocolHeader {
        let &LotteryConfig { merchant, confirmations, .. } = scenario.config();
        let payments =
            PaymentTerms { balance: gossip::BALANCE, merchant: Some(merchant), confirmations };
        let extension = Extension::new(PaymentsHeader { payments });
        ProtocolHeader { extension, ..Default::default() }
    }
}

/// Acts on the lottery from outside the network: it informs a double spender of its purchases, and
/// ends the run.
#[derive(Debug)]
struct LotterySupervisor {
    lottery: Rc<SharedLottery>,
    ending: EndCondition,
}

impl Supervisor for LotterySupervisor {
    fn observe(&mut self, engine: &mut Engine, node: Option<NodeId>) {
        if let Some(node) = node
            && self.lottery.config.strategy == MinerPolicy::Private
        {
            double_spend::inform_double_spender(&self.lottery, engine, node);
        }
        // If the schedule chooses all winners, the run comes to rest after the last one.
        if self.lottery.config.mining != DrawMode::Manual {
            self.ending.observe(engine, node);
        }
    }
}

/// The fields that the lottery adds to the description of a scenario that is computed before it is
/// run.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct LotteryPreview {
    /// The fewest confirmations that make a double spend unlikely (Rosenfeld 2014), if any do.
    pub safe_confirmations: Option<u32>,
}
