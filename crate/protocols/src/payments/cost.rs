//! An estimate of the messages of a network: they depend on chance, so they cannot be counted
//! beforehand.

use super::config::{PaymentsConfig, Then};
use crate::gossip::{Client, GossipConfig, Service};
use crate::lottery::{LotteryConfig, Mining};
use crate::protocol::Scenario;
use bivouac_scenario::Notice;
use bivouac_sim::network::Downtime;

/// How many timers of a node cost as much as a message.
const TIMERS_A_MESSAGE: u128 = 4;
/// A lottery that follows gossip usually takes this many blocks.
const BLOCKS_AFTERWARDS: u128 = 20;
/// With fewer peers, runs are fast enough with all their messages.
const MANY_NODES: u32 = 100;
/// If this percentage of the messages only check links, a notice says that they can be left out.
const LARGE_SHARE: u128 = 75;

/// About how many messages a run sends; `None` if they are too many to count.
pub(crate) fn messages(scenario: &Scenario) -> Option<u128> {
    let PaymentsConfig { gossip, lottery, .. } = scenario.config();
    let blocks = lottery.as_ref().map_or(0, |lottery| blocks(scenario, gossip, lottery));
    let during = payment_messages(scenario, gossip).saturating_add(blocks);
    let all = during.saturating_add(messages_afterwards(scenario, gossip));
    (all < u128::MAX).then_some(all)
}

/// A payment is this large on average.
const COINS_A_PAYMENT: u32 = 5;

/// How many payments clients make. One that cheats stops when its money is spent.
fn payments(scenario: &Scenario, gossip: &GossipConfig) -> u128 {
    let client = &gossip.client;
    let times = gossip.until.saturating_sub(client.from).div_ceil(client.every);
    let covered = match client.kind {
        Client::Conflicting => client.balance / COINS_A_PAYMENT + 1,
        Client::Plain => u32::MAX,
    };
    u128::from(times.min(client.count.min(covered).into()) * u64::from(scenario.clients))
}

/// How many copies follow from one that a peer sends to `first` others, if each receiver sends it
/// on to `fanout` others, up to `hops` times.
fn passed_on(first: f64, fanout: f64, hops: u32) -> f64 {
    (0..=hops).map(|hop| first * fanout.powi(hop.cast_signed())).sum()
}

/// How many copies of a payment are sent.
fn payment_copies(scenario: &Scenario, gossip: &GossipConfig) -> f64 {
    let (client, degree, n) = (&gossip.client, scenario.degree(), f64::from(scenario.n));
    let links = f64::from(scenario.client_links.min(scenario.n));
    let first = if client.kind == Client::Plain { links.min(client.fanout.into()) } else { links };
    let fanout = f64::from(gossip.fanout);
    let rounds = gossip.until.saturating_sub(client.from) / gossip.pull_every;
    first
        + match gossip.service {
            Service::Push | Service::PushPull if gossip.ttl > 0 => {
                let others = (degree - 1.0).max(0.0);
                first * passed_on(fanout.min(degree), fanout.min(others), gossip.ttl - 1)
            }
            Service::Flood => (n * (degree - 1.0)).max(0.0),
            Service::UniformPush | Service::UniformPushPull => n * rounds as f64,
            _ => 0.0,
        }
}

/// Messages that make links and check them.
fn link_messages(scenario: &Scenario, gossip: &GossipConfig) -> u128 {
    let (n, links) = (u128::from(scenario.n), scenario.links());
    // A node checks its links even if it has none.
    let checks = u128::from(gossip.until / gossip.ping_every) * (links / 2 + n / TIMERS_A_MESSAGE);
    if gossip.hello { links + checks } else { 0 }
}

/// The notice that a large run without downtime could do without most of its messages.
pub(super) fn notice(scenario: &Scenario) -> Option<Notice> {
    let network = scenario.network_config.as_ref()?;
    let connected = network.downtime == Downtime::None && network.partition.is_none();
    let share = link_messages(scenario, &scenario.config::<PaymentsConfig>().gossip) * 100
        / messages(scenario)?.max(1);
    let worth_it = connected && scenario.n >= MANY_NODES && share >= LARGE_SHARE;
    worth_it.then_some(Notice::MostlyChecks { key: "hello", percent: share as u32 })
}

/// Messages about links and payments.
fn payment_messages(scenario: &Scenario, gossip: &GossipConfig) -> u128 {
    let times = |every: u64| u128::from(gossip.until / every);
    let asked = match gossip.service {
        Service::Pull | Service::Ranged | Service::PushPull => f64::from(gossip.fanout),
        Service::UniformPull | Service::UniformPushPull => 1.0,
        _ => 0.0,
    };
    let a_pull = 2.0 * asked.min(scenario.degree()) * f64::from(scenario.n);
    let pulled = (a_pull * times(gossip.pull_every) as f64) as u128;
    let copies = payments(scenario, gossip) as f64 * payment_copies(scenario, gossip);
    (link_messages(scenario, gossip) + pulled).saturating_add(copies as u128)
}

/// How many copies of a block are sent.
fn block_copies(scenario: &Scenario, gossip: &GossipConfig, lottery: &LotteryConfig) -> u128 {
    let (degree, fanout) = (scenario.degree(), f64::from(lottery.fanout));
    let others = (degree - 1.0).max(0.0);
    (match gossip.service {
        Service::Direct => degree,
        Service::Flood => degree + f64::from(scenario.n) * others,
        _ => passed_on(fanout.min(degree), fanout.min(others), lottery.ttl),
    }) as u128
}

/// Messages with blocks.
fn blocks(scenario: &Scenario, gossip: &GossipConfig, lottery: &LotteryConfig) -> u128 {
    let rate = match lottery.mining {
        Mining::Normal => u128::from(scenario.n),
        Mining::Slot => u128::from(lottery.winners),
        Mining::Exponential => 1,
    };
    let blocks = (u128::from(gossip.until / lottery.mean) * rate).min(u128::from(lottery.blocks));
    blocks.saturating_mul(block_copies(scenario, gossip, lottery))
}

/// Messages after gossip, if every payment is contested.
fn messages_afterwards(scenario: &Scenario, gossip: &GossipConfig) -> u128 {
    match &scenario.config::<PaymentsConfig>().then {
        None => 0,
        Some(Then::Lottery(lottery)) => {
            BLOCKS_AFTERWARDS.saturating_mul(block_copies(scenario, gossip, lottery))
        }
        Some(Then::Votes(protocol, config)) => {
            let one = protocol.payment_votes().map_or(0, |votes| votes.cost(scenario, config));
            one.saturating_mul(payments(scenario, gossip))
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_large_run_without_downtime_has_a_notice_about_its_checks() {
        let notice = |keys: &str| {
            notice(&Scenario::parse(&format!("v=1&alg=gossip&{keys}")).expect("a valid scenario"))
        };
        assert!(matches!(notice("n=200"), Some(Notice::MostlyChecks { percent: 75..100, .. })));
        for keys in ["n=25", "n=200&hello=off", "n=200&downtime=random", "n=200&part=1.2"] {
            assert_eq!(notice(keys), None, "{keys}");
        }
    }
}
