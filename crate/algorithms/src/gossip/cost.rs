//! Estimates the messages and the duration of a gossip run. They depend on random choices, so they
//! cannot be computed exactly in advance.

use super::params::{
    BALANCE, Client, GossipConfig, GossipVariant, PAY_EVERY, PING_EVERY, run_time_limit,
};
use bivouac_protocol::Scenario;
use bivouac_protocol::churn::DurationBounds;
use bivouac_protocol::cost::Cost;
use bivouac_sim::Tick;
use bivouac_sim::schedule::{self, Action, ScheduleEntry};

/// For the cost estimate, this many timer events count as one message.
const TIMERS_PER_MESSAGE: u128 = 4;
/// The number of gossip intervals within which a payment usually reaches all nodes.
const USUAL_INTERVALS: Tick = 20;

/// About how many messages a run of gossip sends; saturates at `u128::MAX`.
pub(super) fn estimate_message_count(scenario: &Scenario) -> u128 {
    let gossip: &GossipConfig = scenario.config();
    let delivered = Tick::from(gossip.client.count) * PAY_EVERY + USUAL_INTERVALS * gossip.interval;
    let duration = if gossip.ends_when_delivered { delivered } else { Tick::MAX };
    payment_messages(scenario, gossip, duration.min(run_time_limit(scenario)))
}

/// Bounds on the duration of a run of gossip.
pub(super) fn duration(scenario: &Scenario) -> DurationBounds {
    let gossip: &GossipConfig = scenario.config();
    let last_payment = gossip.client.last_periodic_payment();
    let never_rests = gossip.service.is_periodic() || gossip.is_p2psimpy;
    // Without pushes, a payment passes the client's neighbours only when a timer fires.
    let waits_for_timer = gossip.service != GossipVariant::PushPull
        && scenario.correct_nodes().count() > scenario.client_links as usize;
    let shortest = match gossip.ends_when_delivered {
        _ if scenario.schedule.iter().any(may_shorten_run) => 0,
        true if waits_for_timer => last_payment.max(gossip.interval),
        false if never_rests => Tick::MAX,
        _ => last_payment,
    };
    let last_entry = schedule::last_tick(&scenario.schedule);
    let longest = if never_rests { Tick::MAX } else { last_payment.max(last_entry) };
    DurationBounds { shortest, longest }
}

/// Whether a schedule entry can stop a node, or make it act before its timer is due.
fn may_shorten_run(entry: &ScheduleEntry) -> bool {
    entry.makes_faulty().is_some()
        || matches!(entry, ScheduleEntry::At(_, Action::Request(..) | Action::Timeout(..)))
}

/// Wraps an estimated number of `messages` in a [`Cost`]. `u128::MAX` means too many to count.
pub(crate) fn cost_from_estimate(messages: u128) -> Cost {
    Cost::estimated((messages < u128::MAX).then_some(messages))
}

/// The average amount of a payment, in coins.
const COINS_PER_PAYMENT: u32 = 5;

/// Estimates the number of payments within `duration` ticks. A cheating client stops when its money
/// is spent.
fn estimate_payment_count(gossip: &GossipConfig, duration: Tick) -> u128 {
    let client = &gossip.client;
    let times = duration.saturating_sub(client.from).div_ceil(PAY_EVERY);
    let covered = match client.kind {
        Client::Conflicting => BALANCE / COINS_PER_PAYMENT + 1,
        Client::None | Client::Honest => u32::MAX,
    };
    u128::from(times.min(client.count.min(covered).into()))
}

/// The total number of copies of a message that a node sends to `first` receivers, if each receiver
/// forwards it to `fanout` others, up to `hops` times.
pub(crate) fn forwarded_copies(first: f64, fanout: f64, hops: u32) -> f64 {
    (0..=hops).map(|hop| first * libm::pow(fanout, hop.into())).sum()
}

/// How many copies of a payment are sent.
fn payment_copies(scenario: &Scenario, gossip: &GossipConfig, duration: Tick) -> f64 {
    let client = &gossip.client;
    let degree = scenario.mean_degree();
    let n = f64::from(scenario.n);
    let first = f64::from(scenario.client_links.min(scenario.n));
    let fanout = f64::from(gossip.fanout);
    let rounds = duration.saturating_sub(client.from) / gossip.interval;
    first
        + match gossip.service {
            GossipVariant::Push | GossipVariant::PushPull if gossip.ttl > 0 => {
                let others = (degree - 1.0).max(0.0);
                first * forwarded_copies(fanout.min(degree), fanout.min(others), gossip.ttl - 1)
            }
            GossipVariant::Flood => (n * (degree - 1.0)).max(0.0),
            GossipVariant::UniformPush | GossipVariant::UniformPushPull => n * rounds as f64,
            _ => 0.0,
        }
}

/// Estimates the hello and ping messages with which nodes of the p2psimpy network maintain their
/// links.
fn link_messages(scenario: &Scenario, gossip: &GossipConfig, duration: Tick) -> u128 {
    let n = u128::from(scenario.n);
    let links = scenario.directed_link_count();
    // The estimate stands for the work of a run, so it includes the ping timers, which fire even if
    // a node has no links.
    let checks = u128::from(duration / PING_EVERY) * (links / 2 + n / TIMERS_PER_MESSAGE);
    if gossip.is_p2psimpy { links + checks } else { 0 }
}

/// Estimates all messages about links and payments within `duration` ticks. Blocks are not
/// included.
pub(crate) fn payment_messages(scenario: &Scenario, gossip: &GossipConfig, duration: Tick) -> u128 {
    let times = |every: u64| u128::from(duration / every);
    let asked = match gossip.service {
        GossipVariant::Pull | GossipVariant::Ranged | GossipVariant::PushPull => {
            f64::from(gossip.fanout)
        }
        GossipVariant::UniformPull | GossipVariant::UniformPushPull => 1.0,
        _ => 0.0,
    };
    let messages_per_pull = 2.0 * asked.min(scenario.mean_degree()) * f64::from(scenario.n);
    let pulled = (messages_per_pull * times(gossip.interval) as f64) as u128;
    let copies = estimate_payment_count(gossip, duration) as f64
        * payment_copies(scenario, gossip, duration);
    (link_messages(scenario, gossip, duration) + pulled).saturating_add(copies as u128)
}
