//! A program decides about contested payments: each peer runs one copy of it for each payment. The
//! input is the version that the peer holds, or `None`.

use super::params::{self, PROGRAM};
use super::{LIBRARY, OWN_PROGRAM, run};
use crate::protocol::{Config, ContestedPayments, Participants, PaymentVotes, Scenario};
use bivouac_scenario::params::Fallback::Derived;
use bivouac_scenario::params::{Group, NODES_OR_NONE, Param, param};
use bivouac_scenario::{ParamReader, ParamValue};
use bivouac_sim::engine::{Engine, World};
use bivouac_sim::{NO_PROPOSAL, Value};

/// A program that decides about payments.
pub(super) enum Votes {
    /// The reader's.
    Own,
    /// This one of the library. It needs an input, so a peer without a version starts with `a`.
    Library(&'static str),
}

/// With another program, an algorithm of the library that follows gossip becomes the reader's own.
pub(crate) fn normalize_then(reader: &mut ParamReader) {
    let then = LIBRARY.iter().find(|it| reader.optional_word("then") == Some(it.algorithm.name));
    match then.zip(reader.text(params::KEY)) {
        Some((then, text)) if text == then.text => reader.remove(params::KEY),
        Some(_) => reader.settings.put("then", ParamValue::Word(OWN_PROGRAM.algorithm.name)),
        None => {}
    }
}

impl PaymentVotes for Votes {
    fn params(&self) -> Vec<Param> {
        let f = param("then_f", Group::Algorithm, NODES_OR_NONE, Derived("t"));
        if matches!(self, Self::Own) { vec![f, PROGRAM] } else { vec![f] }
    }

    fn configure(&self, reader: &mut ParamReader, participants: &Participants) -> Config {
        let text = if let Self::Library(text) = self { text } else { params::FIRST };
        Config::new(params::basic(reader, participants, text, "then_f", "then_rounds"))
    }

    /// The number of messages is unknown before the program runs. The estimate assumes two rounds.
    fn cost(&self, scenario: &Scenario, _config: &Config) -> u128 {
        2 * u128::from(scenario.n).pow(2)
    }

    fn start(&self, contested: &ContestedPayments, world: World) -> Box<Engine> {
        let none = if matches!(self, Self::Own) { NO_PROPOSAL } else { Value(0) };
        run::about_payments(contested, world, none)
    }

    fn output(&self, engine: &Engine) -> Option<crate::protocol::report::Output> {
        Some(run::output(engine))
    }
}
