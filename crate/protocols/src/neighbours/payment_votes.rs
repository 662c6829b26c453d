//! Majority votes on contested payments. A peer that holds no version abstains.

use super::params::configure_for_payments;
use super::voter::{observer, voters};
use crate::protocol::conditions::Condition;
use crate::protocol::scenario::Strategy;
use crate::protocol::{
    Config, ContestedPayment, ContestedPayments, Decision, Participants, PaymentVotes, Scenario,
};
use bivouac_scenario::ParamReader;
use bivouac_sim::NO_PROPOSAL;
use bivouac_sim::engine::{Engine, World};

/// Majority votes, among all or among neighbours.
pub(super) struct Votes {
    among_all: bool,
}

pub(super) static AMONG_ALL: Votes = Votes { among_all: true };
pub(super) static AMONG_NEIGHBOURS: Votes = Votes { among_all: false };

impl PaymentVotes for Votes {
    fn configure(&self, reader: &mut ParamReader, participants: &Participants) -> Config {
        configure_for_payments(reader, participants, self.among_all)
    }

    fn cost(&self, scenario: &Scenario, _config: &Config) -> u128 {
        let n = u128::from(scenario.n);
        if self.among_all { 2 * n * n } else { 5 * scenario.links() }
    }

    /// Among all, everybody counts the same votes if no faulty peer sends different values to
    /// different peers. Among neighbours nothing is promised.
    fn conditions(&self, scenario: &Scenario) -> Vec<Condition> {
        if !self.among_all {
            return Vec::new();
        }
        let alike = [Strategy::Same, Strategy::Random, Strategy::Silent, Strategy::Honest];
        let holds =
            scenario.faulty.is_empty() || alike.contains(&scenario.adversary_config.strategy);
        vec![Condition::at_least("same_to_all", u64::from(holds), 1)]
    }

    fn start(&self, contested: &ContestedPayments, world: World) -> Box<Engine> {
        let instance = |payment: &ContestedPayment| {
            let mut scenario = contested.scenario_about(payment, NO_PROPOSAL);
            if !self.among_all {
                scenario.graph = contested.scenario.graph.clone();
            }
            let instance = scenario.instance().with_observer(observer(&scenario));
            (instance.about(payment.id, Vec::new()), voters(&scenario))
        };
        let (instances, nodes) = contested.payments.iter().map(instance).unzip();
        Engine::several(world, instances, nodes)
    }

    fn decisions(
        &self,
        engine: &Engine,
        contested: &ContestedPayments,
        index: usize,
    ) -> Vec<Decision> {
        let reached = engine.observation(index).and_then(|seen| seen.reached);
        let held = engine.held(index).into_iter().take(contested.scenario.n as usize);
        held.map(|value| value.filter(|&value| value != NO_PROPOSAL).zip(reached)).collect()
    }
}
