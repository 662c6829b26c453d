//! Notices about settings of a lottery that will not do what the user probably expects.

use super::attacks::Policy;
use super::params::LotteryConfig;
use crate::gossip::{GossipConfig, PAY_EVERY, Service};
use bivouac_protocol::Scenario;
use bivouac_scenario::Notice;
use bivouac_sim::Tick;
use bivouac_sim::schedule::{Action, MessageFault, ScheduleEntry};

/// The keys that apply only to miners that are faulty at the start, not to those corrupted later.
const KEYS_ABOUT_FAULTY: [&str; 2] = ["leader", "gamma"];

/// The notices about a valid scenario.
pub(super) fn notices(scenario: &Scenario) -> Vec<Notice> {
    let obstacle = attack_obstacle(scenario);
    unused_keys(scenario)
        .chain(obstacle.map(|obstacle| Notice::AttackObstacle { obstacle }))
        .collect()
}

fn unused_keys(scenario: &Scenario) -> impl Iterator<Item = Notice> {
    // With `t=random`, another seed may give faulty miners, so do not warn that the keys about
    // faulty miners have no effect.
    let has_no_faulty = scenario.faulty.is_empty() && scenario.settings.word("t").is_none();
    let is_unused = move |key: &&str| has_no_faulty && scenario.settings.has(key);
    let notice = |key| Notice::Unused { key, needs: vec!["t>0".into(), "faulty".into()] };
    KEYS_ABOUT_FAULTY.into_iter().filter(is_unused).map(notice)
}

/// Finds a reason why the attack of `strategy=private` or `selfish` cannot work with these
/// settings, and returns its code for [`Notice::AttackObstacle`]. `None` does not guarantee that it
/// can work.
///
/// A double spend needs the payment in two places: an honest miner must put it into the public
/// chain, and the attacker must put its other version into a chain that forks before that block.
fn attack_obstacle(scenario: &Scenario) -> Option<&'static str> {
    let lottery @ LotteryConfig { gossip, .. } = scenario.config();
    let attackers = lottery.attackers(&scenario.schedule);
    let is_attack = matches!(lottery.strategy, Policy::Private | Policy::Selfish);
    if !is_attack || attackers.is_empty() || scenario.schedule.iter().any(may_bypass_obstacles) {
        return None;
    }
    if attackers.iter().all(|&node| lottery.power[node as usize] == 0) {
        return Some("no_power");
    }
    if lottery.strategy == Policy::Selfish {
        return None;
    }
    if scenario.correct_nodes().all(|node| lottery.power[node as usize] == 0) {
        return Some("no_honest_power");
    }
    if attackers == [lottery.merchant] {
        return Some("merchant");
    }
    let corruptions = || ticks_of(scenario, |action| matches!(action, Action::Corrupt(_)));
    // If only one miner ever sees the payment, a double spend is impossible, unless that miner is
    // corrupted during the run: it could then mine the payment honestly first, and replace it
    // later.
    if payments_reach_one_miner(gossip) && corruptions().all(|tick| tick == 0) {
        return Some("one_miner");
    }
    // One block time after the last payment, that payment is probably already in a block. An
    // attacker that starts only then would fork too late to replace it.
    let mined = last_payment(scenario, gossip) + lottery.block_time;
    (scenario.faulty.is_empty() && corruptions().all(|tick| tick >= mined)).then_some("late_fork")
}

/// Whether a schedule entry makes an attacker honest again or forges a message. If so,
/// [`attack_obstacle`] cannot conclude that an attack is impossible.
fn may_bypass_obstacles(entry: &ScheduleEntry) -> bool {
    matches!(
        entry,
        ScheduleEntry::At(_, Action::Restore(_) | Action::Inject(..))
            | ScheduleEntry::On(_, MessageFault::Alter(..))
    )
}

/// Whether the client is linked to a single miner, and miners do not pass payments on.
fn payments_reach_one_miner(gossip: &GossipConfig) -> bool {
    let is_passed_on = match gossip.service {
        Service::Direct => false,
        Service::Push => gossip.ttl > 0,
        _ => true,
    };
    gossip.client.links == 1 && !is_passed_on
}

/// The tick at which the client is due to make its last payment, by itself or on a request.
fn last_payment(scenario: &Scenario, gossip: &GossipConfig) -> Tick {
    let client = &gossip.client;
    let periodic = client.from + Tick::from(client.count.saturating_sub(1)) * PAY_EVERY;
    ticks_of(scenario, |action| matches!(action, Action::Request(..))).fold(periodic, Tick::max)
}

/// The ticks of the schedule's actions that `is_wanted` accepts.
fn ticks_of(scenario: &Scenario, is_wanted: fn(&Action) -> bool) -> impl Iterator<Item = Tick> {
    scenario.schedule.iter().filter_map(move |entry| match entry {
        ScheduleEntry::At(tick, action) if is_wanted(action) => Some(*tick),
        _ => None,
    })
}
