//! Random agreement on contested payments. A peer that holds no version starts with version a.

use super::params::{BenOrConfig, Coin, Mode};
use super::peers;
use crate::protocol::{
    Config, ContestedPayment, ContestedPayments, Participants, PaymentVotes, Scenario,
};
use bivouac_scenario::ParamReader;
use bivouac_scenario::params::Fallback::Derived;
use bivouac_scenario::params::{Group, NODES_OR_NONE, Param, param};
use bivouac_sim::engine::{Engine, World};
use bivouac_sim::{Round, Value};

/// Random agreement on payments.
pub(super) struct Votes;

/// Version a of a payment.
const A: Value = Value(0);

impl PaymentVotes for Votes {
    fn params(&self) -> Vec<Param> {
        vec![param("then_f", Group::Algorithm, NODES_OR_NONE, Derived("t"))]
    }

    fn configure(&self, reader: &mut ParamReader, participants: &Participants) -> Config {
        let Participants { n, faulty, .. } = *participants;
        reader.at_most("then_f", (0, n - 1), "n - 1");
        let f = reader.optional_int("then_f").map(|f| f as u32);
        Config::new(BenOrConfig {
            mode: Mode::B,
            f: f.unwrap_or((faulty.len() as u32).min(n - 1)),
            coin: Coin::Local,
            rounds: reader.int("then_rounds") as Round,
        })
    }

    fn cost(&self, scenario: &Scenario, _config: &Config) -> u128 {
        6 * u128::from(scenario.n) * u128::from(scenario.n)
    }

    fn start(&self, contested: &ContestedPayments, world: World) -> Box<Engine> {
        let instance = |payment: &ContestedPayment| {
            let scenario = contested.scenario_about(payment, A);
            (scenario.instance().about(payment.id, Vec::new()), peers(&scenario))
        };
        let (instances, nodes) = contested.payments.iter().map(instance).unzip();
        Engine::several(world, instances, nodes)
    }
}
