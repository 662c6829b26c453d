//! A program decides about contested payments: each peer runs one copy of it for each payment. The
//! input is the version that the peer holds, or `None`.

use super::params::{self, PROGRAM};
use super::run;
use crate::protocol::{Config, ContestedPayments, Participants, PaymentVotes, Scenario};
use bivouac_scenario::ParamReader;
use bivouac_scenario::params::Fallback::Derived;
use bivouac_scenario::params::{Group, NODES_OR_NONE, Param, param};
use bivouac_sim::engine::{Engine, World};

/// A reader's program that decides about payments.
pub(super) struct Votes;

impl PaymentVotes for Votes {
    fn params(&self) -> Vec<Param> {
        vec![param("then_f", Group::Algorithm, NODES_OR_NONE, Derived("t")), PROGRAM]
    }

    fn configure(&self, reader: &mut ParamReader, participants: &Participants) -> Config {
        Config::new(params::basic(reader, participants, params::FIRST, "then_f", "then_rounds"))
    }

    /// The number of messages is unknown before the program runs. The estimate assumes two rounds.
    fn cost(&self, scenario: &Scenario, _config: &Config) -> u128 {
        2 * u128::from(scenario.n).pow(2)
    }

    fn start(&self, contested: &ContestedPayments, world: World) -> Box<Engine> {
        run::about_payments(contested, world)
    }

    fn output(&self, engine: &Engine) -> Option<crate::protocol::report::Output> {
        Some(run::output(engine))
    }
}
