//! Oral messages on contested payments. Every peer is the commander once and orders the version
//! that it holds, version a if it holds none. Then all peers know the same list of orders, and each
//! takes its majority; a tie is version a.

use super::params::{GENERALS_MAX, OmConfig, Rule, Tie};
use super::{General, generals, messages, rounds};
use crate::protocol::{
    Config, ContestedPayment, ContestedPayments, Decision, Participants, PaymentVotes, Scenario,
};
use bivouac_scenario::params::Fallback::Derived;
use bivouac_scenario::params::{Group, Param, param};
use bivouac_scenario::{ParamReader, ParamType, RETREAT};
use bivouac_sim::engine::{Engine, Instance, World};
use bivouac_sim::rng::{Purpose, draw};
use bivouac_sim::trace::Tally;
use bivouac_sim::{NodeId, Value};

/// Oral messages on payments.
pub(super) struct Votes;

#[rustfmt::skip]
const PARAMS: &[Param] = &[
    param("then_m", Group::Algorithm, ParamType::Int { min: 0, max: GENERALS_MAX }, Derived("t")),
];

impl PaymentVotes for Votes {
    fn params(&self) -> Vec<Param> {
        PARAMS.to_vec()
    }

    fn configure(&self, reader: &mut ParamReader, participants: &Participants) -> Config {
        let deepest = participants.n.saturating_sub(2);
        reader.at_most("then_m", (0, deepest), "n - 2");
        let m = reader.optional_int("then_m").map(|m| m as u32);
        Config::new(OmConfig {
            m: m.unwrap_or(deepest.min(participants.faulty.len() as u32)),
            order: RETREAT,
            rule: Rule::Recursive,
            tie: Tie::Retreat,
        })
    }

    fn cost(&self, scenario: &Scenario, config: &Config) -> u128 {
        let m = config.get::<OmConfig>().map_or(0, |om| om.m);
        let one = messages(scenario.n.into(), m.into()).unwrap_or(1 << 60);
        one.saturating_mul(scenario.n.into())
    }

    fn start(&self, contested: &ContestedPayments, world: World) -> Box<Engine> {
        let commanders = |payment| (0..contested.scenario.n).map(move |id| (payment, id));
        let instances = contested.payments.iter().flat_map(commanders);
        let (instances, nodes) =
            instances.map(|(payment, id)| instance(contested, payment, id)).unzip();
        Engine::several(world, instances, nodes)
    }

    fn decisions(
        &self,
        engine: &Engine,
        contested: &ContestedPayments,
        index: usize,
    ) -> Vec<Decision> {
        let n = contested.scenario.n as usize;
        let orders = &engine.trace().tallies()[1 + index * n..][..n];
        (0..n).map(|me| majority(orders, me, &contested.payments[index])).collect()
    }

    fn instances(&self, n: u32) -> usize {
        n as usize
    }
}

/// The instance in which `commander` orders the version that it holds. A commander has the id 0 in
/// its instance, so it changes ids with node 0.
fn instance(
    contested: &ContestedPayments,
    payment: &ContestedPayment,
    commander: NodeId,
) -> (Instance, Vec<General>) {
    let swap = |id: NodeId| match id {
        0 => commander,
        _ if id == commander => 0,
        _ => id,
    };
    let mut scenario = contested.scenario_about(payment, RETREAT);
    let order = payment.held[commander as usize].unwrap_or(RETREAT);
    scenario.config = Config::new(OmConfig { order, ..scenario.config::<OmConfig>().clone() });
    scenario.faulty.iter_mut().for_each(|id| *id = swap(*id));
    scenario.faulty.sort_unstable();
    let counters = [u64::from(payment.id), u64::from(commander)];
    scenario.seed = draw(contested.scenario.seed, Purpose::INSTANCE, &counters);
    let ids = (0..scenario.n).map(swap).collect();
    let instance = scenario.instance().with_rounds(rounds(&scenario));
    (instance.about(payment.id, ids), generals(&scenario))
}

/// The majority of the orders that a peer decided on, one for each commander, and of its own
/// version.
fn majority(orders: &[Tally], me: usize, payment: &ContestedPayment) -> Decision {
    let mut votes = [0_u32; 2];
    for (commander, tally) in orders.iter().enumerate() {
        let order = if commander == me {
            payment.held[me].unwrap_or(RETREAT)
        } else {
            tally.decided[me]?.0
        };
        votes[usize::from(order.0.min(1))] += 1;
    }
    let rounds = orders.iter().map(|tally| tally.rounds).max().unwrap_or(0);
    Some((Value(u8::from(votes[1] > votes[0])), rounds))
}
