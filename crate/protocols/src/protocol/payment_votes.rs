//! How a protocol can decide about payments: gossip may end with peers that hold different versions
//! of a payment, and then a vote has to decide on one.

use super::conditions::Condition;
use super::report::Output;
use super::{Config, Participants, Scenario};
use crate::ledger::ItemId;
use bivouac_scenario::ParamReader;
use bivouac_scenario::params::Param;
use bivouac_sim::engine::{Engine, World};
use bivouac_sim::network::topology::Graph;
use bivouac_sim::rng::{Purpose, draw};
use bivouac_sim::{Round, Value};

/// What one peer decides about one payment, and in which round.
pub type Decision = Option<(Value, Round)>;

/// Votes about contested payments.
pub trait PaymentVotes: Sync {
    /// The parameters that these votes need beside those of gossip.
    fn params(&self) -> Vec<Param> {
        Vec::new()
    }

    /// Reads the parameters of the protocol for these votes.
    fn configure(&self, reader: &mut ParamReader, participants: &Participants) -> Config;

    /// About how many messages the vote about one payment takes.
    fn cost(&self, scenario: &Scenario, config: &Config) -> u128;

    /// The conditions under which the votes end well.
    fn conditions(&self, scenario: &Scenario) -> Vec<Condition> {
        scenario.protocol.conditions(scenario)
    }

    /// Begins the votes about all payments, in the network as gossip left it.
    fn start(&self, contested: &ContestedPayments, world: World) -> Box<Engine>;

    /// What each peer decides about the payment with this place in the list.
    fn decisions(
        &self,
        engine: &Engine,
        contested: &ContestedPayments,
        index: usize,
    ) -> Vec<Decision> {
        let n = contested.scenario.n as usize;
        engine.trace().tallies()[index + 1].decided[..n].to_vec()
    }

    /// What a reader's program printed, where the peers run one.
    fn output(&self, _engine: &Engine) -> Option<Output> {
        None
    }

    /// How many instances of the protocol run for each payment. With more than one, the decisions
    /// are in the report alone.
    fn instances(&self, _n: u32) -> usize {
        1
    }
}

/// A payment of which the loyal peers hold different versions, or not all of them hold one.
#[derive(Clone, Debug)]
pub struct ContestedPayment {
    /// Its number.
    pub(crate) id: ItemId,
    /// The version that each peer holds, by id.
    pub(crate) held: Vec<Option<Value>>,
}

/// The payments to decide about.
#[derive(Clone, Copy, Debug)]
pub struct ContestedPayments<'a> {
    /// The scenario as the votes see it: their protocol, and the faulty at the end of gossip.
    pub scenario: &'a Scenario,
    pub(crate) payments: &'a [ContestedPayment],
}

impl ContestedPayments<'_> {
    /// The scenario of the vote about one payment. Peers that hold no version start with `none`.
    pub(crate) fn scenario_about(&self, payment: &ContestedPayment, none: Value) -> Scenario {
        let mut scenario = self.scenario.clone();
        scenario.inputs = payment.held.iter().map(|held| held.unwrap_or(none)).collect();
        scenario.clients = 0;
        scenario.graph = Graph::Complete;
        scenario.network.loss_pm = 0;
        scenario.seed = draw(scenario.seed, Purpose::INSTANCE, &[u64::from(payment.id)]);
        scenario
    }
}
