//! The parameters of a run with payments: those of gossip, and of what decides about them.

use super::Lottery;
use crate::gossip::{self, GossipConfig, PARAMS, PAYMENTS};
use crate::lottery::{self, LotteryConfig};
use crate::protocol::scenario::Strategy;
use crate::protocol::{Config, Participants, PaymentVotes, Protocol};
use crate::{PROTOCOLS, declared};
use bivouac_scenario::ParamReader;
use bivouac_scenario::params::Fallback::Value;
use bivouac_scenario::params::Group::Algorithm;
use bivouac_scenario::params::groups::{ANY_GRAPH, PEER_NETWORK};
use bivouac_scenario::params::{Param, ROUNDS, choice, param};
use std::sync::LazyLock;

/// The parameters.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct PaymentsConfig {
    pub(super) gossip: GossipConfig,
    /// The lottery that is held from the start, if there is one.
    pub(super) lottery: Option<LotteryConfig>,
    /// What decides about contested payments after gossip, if anything does.
    pub(super) then: Option<Then>,
    /// What faulty peers do then.
    pub(super) then_strategy: Strategy,
}

impl PaymentsConfig {
    /// The lottery that is held at some time, if there is one.
    pub(super) fn any_lottery(&self) -> Option<&LotteryConfig> {
        match &self.then {
            Some(Then::Lottery(lottery)) => Some(lottery),
            _ => self.lottery.as_ref(),
        }
    }
}

/// What decides about the payments that gossip left contested.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Then {
    /// A vote for each payment, by a protocol with its parameters.
    Votes(&'static dyn Protocol, Config),
    /// One lottery for all payments.
    Lottery(LotteryConfig),
}

/// What faulty peers may do when contested payments are decided.
#[rustfmt::skip]
const STRATEGIES_THEN: &[&str] = &[
    "same", "random", "equivocate", "flip", "split", "silent", "honest", "withhold", "two_blocks",
    "censor",
];

/// The parameters of the votes that can follow gossip, each with the protocols that have it.
pub(super) static OF_VOTES: LazyLock<Vec<(Param, &[&str])>> = LazyLock::new(|| {
    declared(|protocol| protocol.payment_votes().map_or_else(Vec::new, PaymentVotes::params))
});

/// All parameters, with those of the protocols that can follow gossip.
pub(super) fn params() -> Vec<Param> {
    let can_follow = PROTOCOLS.iter().filter(|it| it.payment_votes().is_some());
    let mut names: Vec<&str> = can_follow.map(|it| it.name()).collect();
    names.insert(0, "none");
    names.push(Lottery.algorithm().name);
    let mut params = [PAYMENTS, PARAMS, lottery::PARAMS, ANY_GRAPH, PEER_NETWORK].concat();
    params.extend(OF_VOTES.iter().map(|&(param, names)| param.needs(vec![("then", names)].leak())));
    let names: &[&str] = names.leak();
    let chosen = vec![("then", &names[1..])].leak();
    params.extend([
        param("then", Algorithm, choice(names), Value("none")),
        param("then_adv", Algorithm, choice(STRATEGIES_THEN), Value("same")).needs(chosen),
        param("then_rounds", Algorithm, ROUNDS, Value("1000")).unit("rounds").needs(chosen),
    ]);
    params
}

/// What follows gossip. Keys that need something else are refused.
fn then(reader: &mut ParamReader, participants: &Participants) -> Option<Then> {
    let then = reader.optional_word("then")?;
    let lottery = Lottery.algorithm().name;
    if then != lottery {
        let needs = [format!("alg={lottery}"), format!("then={lottery}")];
        for param in lottery::PARAMS {
            reader.only_with(param.key, &needs);
        }
    }
    for (param, names) in OF_VOTES.iter().filter(|(_, names)| !names.contains(&then)) {
        let needs: Vec<String> = names.iter().map(|name| format!("then={name}")).collect();
        reader.only_with(param.key, &needs);
    }
    if then == lottery {
        return Some(Then::Lottery(lottery::configure(reader, participants)));
    }
    let &protocol = PROTOCOLS.iter().find(|protocol| protocol.name() == then)?;
    Some(Then::Votes(protocol, protocol.payment_votes()?.configure(reader, participants)))
}

/// Reads the parameters of a run with this lottery from the start, or without one.
pub(super) fn configure(
    reader: &mut ParamReader,
    participants: &Participants,
    lottery: Option<LotteryConfig>,
) -> PaymentsConfig {
    PaymentsConfig {
        lottery,
        then_strategy: reader.optional_word("then_adv").map_or(Strategy::Honest, Strategy::named),
        then: then(reader, participants),
        gossip: gossip::configure(reader),
    }
}
