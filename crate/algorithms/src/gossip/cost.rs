//! An estimate of the messages of a network: they depend on chance, so they cannot be counted
//! beforehand.

use super::config::PaymentsConfig;
use crate::gossip::{BALANCE, Client, GossipConfig, PAY_EVERY, PING_EVERY, Service};
use crate::lottery::{LotteryConfig, Mining};
use bivouac_protocol::Scenario;
use bivouac_protocol::scenario::Strategy;
use bivouac_sim::schedule::{self, Action, ScheduleEntry};
use bivouac_sim::{NodeId, Tick};

/// How many timers of a node cost as much as a message.
const TIMERS_A_MESSAGE: u128 = 4;
/// A payment usually reaches all nodes within so many intervals.
const USUAL_INTERVALS: Tick = 20;

/// About how many messages a run sends; `None` if they are too many to count.
pub(crate) fn messages(scenario: &Scenario) -> Option<u128> {
    let config @ PaymentsConfig { gossip, lottery, .. } = scenario.config();
    let until = config.until(&scenario.schedule);
    let usual = match lottery {
        Some(lottery) => lottery_duration(scenario, lottery),
        None if config.ends_when_delivered => {
            Tick::from(gossip.client.count) * PAY_EVERY + USUAL_INTERVALS * gossip.interval
        }
        None => until,
    };
    let duration = usual.min(until);
    let blocks = lottery.as_ref().map_or(0, |lottery| blocks(scenario, gossip, lottery, duration));
    let all = payment_messages(scenario, gossip, duration).saturating_add(blocks);
    (all < u128::MAX).then_some(all)
}

/// About how long a lottery takes: until the slowest side of a partition that does not heal has
/// mined its blocks, and at least until `confirmations` blocks after the last fault.
fn lottery_duration(scenario: &Scenario, lottery: &LotteryConfig) -> Tick {
    let publishes =
        |&node: &NodeId| scenario.is_honest(node) || scenario.strategy == Strategy::Honest;
    let power = |node: NodeId| lottery.power.get(node as usize).copied().unwrap_or(0);
    let public: u64 = (0..scenario.n).filter(publishes).map(power).sum();
    let mut slowest = public;
    for entry in &scenario.schedule {
        match entry {
            ScheduleEntry::At(_, Action::Heal) => slowest = public,
            ScheduleEntry::At(_, Action::Isolate(side)) => {
                let inside: u64 = side.iter().copied().filter(publishes).map(power).sum();
                let sides = [inside, public - inside].into_iter().filter(|&power| power > 0);
                slowest = sides.fold(slowest, u64::min);
            }
            _ => {}
        }
    }
    let total: u64 = lottery.power.iter().sum();
    let block_time = lottery.block_time as f64 * total as f64 / slowest.max(1) as f64;
    let time = |blocks: u32| (f64::from(blocks) * block_time) as Tick;
    let after_faults = match schedule::last_tick(&scenario.schedule) {
        0 => 0,
        tick => tick.saturating_add(time(lottery.confirmations)),
    };
    if slowest == 0 { after_faults } else { time(lottery.blocks).max(after_faults) }
}

/// A payment is this large on average.
const COINS_A_PAYMENT: u32 = 5;

/// How many payments clients make. One that cheats stops when its money is spent.
fn payments(gossip: &GossipConfig, duration: Tick) -> u128 {
    let client = &gossip.client;
    let times = duration.saturating_sub(client.from).div_ceil(PAY_EVERY);
    let covered = match client.kind {
        Client::Conflicting => BALANCE / COINS_A_PAYMENT + 1,
        Client::None | Client::Honest => u32::MAX,
    };
    u128::from(times.min(client.count.min(covered).into()))
}

/// How many copies follow from one that a node sends to `first` others, if each receiver sends it
/// on to `fanout` others, up to `hops` times.
fn passed_on(first: f64, fanout: f64, hops: u32) -> f64 {
    (0..=hops).map(|hop| first * libm::pow(fanout, hop.into())).sum()
}

/// How many copies of a payment are sent.
fn payment_copies(scenario: &Scenario, gossip: &GossipConfig, duration: Tick) -> f64 {
    let client = &gossip.client;
    let degree = scenario.degree();
    let n = f64::from(scenario.n);
    let first = f64::from(scenario.client_links.min(scenario.n));
    let fanout = f64::from(gossip.fanout);
    let rounds = duration.saturating_sub(client.from) / gossip.interval;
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
fn link_messages(scenario: &Scenario, gossip: &GossipConfig, duration: Tick) -> u128 {
    let n = u128::from(scenario.n);
    let links = scenario.links();
    // A node checks its links even if it has none.
    let checks = u128::from(duration / PING_EVERY) * (links / 2 + n / TIMERS_A_MESSAGE);
    if gossip.is_p2psimpy { links + checks } else { 0 }
}

/// Messages about links and payments.
fn payment_messages(scenario: &Scenario, gossip: &GossipConfig, duration: Tick) -> u128 {
    let times = |every: u64| u128::from(duration / every);
    let asked = match gossip.service {
        Service::Pull | Service::Ranged | Service::PushPull => f64::from(gossip.fanout),
        Service::UniformPull | Service::UniformPushPull => 1.0,
        _ => 0.0,
    };
    let a_pull = 2.0 * asked.min(scenario.degree()) * f64::from(scenario.n);
    let pulled = (a_pull * times(gossip.interval) as f64) as u128;
    let copies = payments(gossip, duration) as f64 * payment_copies(scenario, gossip, duration);
    (link_messages(scenario, gossip, duration) + pulled).saturating_add(copies as u128)
}

/// How many copies of a block are sent.
fn block_copies(scenario: &Scenario, gossip: &GossipConfig) -> u128 {
    let degree = scenario.degree();
    let fanout = f64::from(gossip.fanout);
    let others = (degree - 1.0).max(0.0);
    (match gossip.service {
        Service::Direct => degree,
        Service::Flood => degree + f64::from(scenario.n) * others,
        _ => passed_on(fanout.min(degree), fanout.min(others), gossip.ttl),
    }) as u128
}

/// Messages with blocks.
fn blocks(
    scenario: &Scenario,
    gossip: &GossipConfig,
    lottery: &LotteryConfig,
    duration: Tick,
) -> u128 {
    let rate = match lottery.mining {
        Mining::Normal => u128::from(scenario.n),
        Mining::Slots => u128::from(lottery.winners),
        Mining::Exponential => 1,
    };
    let blocks = u128::from(duration / lottery.block_time) * rate;
    blocks.saturating_mul(block_copies(scenario, gossip))
}
