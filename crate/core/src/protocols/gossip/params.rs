//! The parameters of gossip.

use super::config::{Client, KnownMode, Overdraft, Service};
use crate::protocol::{PaymentVotes, Protocol, declared};
use crate::protocols::PROTOCOLS;
use crate::protocols::lottery::{self, Lottery};
use crate::scenario::ParamType;
use crate::scenario::params::Fallback::{Required, Value};
use crate::scenario::params::Group::{Algorithm, Generals, Network};
use crate::scenario::params::groups::{ANY_GRAPH, PEER_NETWORK};
use crate::scenario::params::{
    NODES, Param, ROUNDS, SOME, SOME_TICKS, SWITCH, TICKS, choice, param,
};
use std::sync::LazyLock;

/// The parameters of all protocols whose peers pass on payments.
#[rustfmt::skip]
pub(crate) const PAYMENTS: &[Param] = &[
    param("n", Generals, NODES, Required).unit("peers"),
    param("clients", Generals, ParamType::Int { min: 0, max: 100 }, Value("1")).unit("clients"),
    param("fanout", Algorithm, SOME, Value("3")).unit("peers")
        .needs(&[("gossip", &["push", "pull", "ranged", "push_pull"])]),
    param("ttl", Algorithm, ParamType::Int { min: 0, max: 100 }, Value("4")).unit("hops")
        .needs(&[("gossip", &["push", "push_pull"])]),
    param("pull_every", Algorithm, SOME_TICKS, Value("500000")).unit("ticks")
        .needs(&[("gossip", &["pull", "ranged", "push_pull", "uniform_push", "uniform_pull",
            "uniform_push_pull"])]),
    param("pull_after", Algorithm, TICKS, Value("200000")).unit("ticks")
        .needs(&[("gossip", &["pull", "ranged", "push_pull"])]),
    param("pull_after_sd", Algorithm, TICKS, Value("100000")).unit("ticks")
        .needs(&[("gossip", &["pull", "ranged", "push_pull"])]),
    param("known", Algorithm, choice(KnownMode::NAMES), Value("sent"))
        .needs(&[("gossip", &["pull", "push_pull"])]),
    param("client", Generals, choice(Client::NAMES), Value("conflicting")),
    param("ties", Generals, ParamType::Int { min: 1, max: 100 }, Value("6")).unit("draws"),
    param("produce_from", Generals, TICKS, Value("1000000")).unit("ticks"),
    param("produce_every", Generals, SOME_TICKS, Value("200000")).unit("ticks"),
    param("produce_count", Generals, ParamType::Int { min: 0, max: 65_535 }, Value("65535"))
        .unit("payments"),
    param("produce_fanout", Generals, SOME, Value("5")).unit("peers")
        .needs(&[("client", &["plain"])]),
    param("balance", Generals, ParamType::Int { min: 0, max: 1_000_000 }, Value("100"))
        .unit("coins").needs(&[("client", &["conflicting"])]),
    param("overdraft", Generals, choice(Overdraft::NAMES), Value("refused"))
        .needs(&[("client", &["conflicting"])]),
    param("ping_every", Network, SOME_TICKS, Value("500000")).unit("ticks")
        .needs(&[("hello", &["on"])]),
    param("silence", Network, SOME_TICKS, Value("3000000")).unit("ticks")
        .needs(&[("hello", &["on"])]),
];

/// What faulty peers may do.
const STRATEGIES: &[&str] = &["tamper", "silent", "honest"];

/// What faulty peers may do when contested payments are decided.
#[rustfmt::skip]
const STRATEGIES_THEN: &[&str] = &[
    "same", "random", "equivocate", "flip", "split", "silent", "honest", "withhold", "two_blocks",
    "censor",
];

#[rustfmt::skip]
const PARAMS: &[Param] = &[
    param("adv", Generals, choice(STRATEGIES), Value("tamper")),
    param("gossip", Algorithm, choice(Service::NAMES), Value("pull")),
    param("hello", Network, choice(SWITCH), Value("on")),
    param("until", Network, SOME_TICKS, Value("5200000")).unit("ticks"),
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
    names.push(Lottery.name());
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
