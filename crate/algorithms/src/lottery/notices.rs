//! Notices about settings of a lottery that will not do what the user probably expects.

use super::params::{DrawMode, LotteryConfig, MinerPolicy};
use crate::gossip::{GossipConfig, GossipVariant};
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
        .chain(unused_interval(scenario))
        .chain(obstacle.map(|obstacle| Notice::AttackObstacle { obstacle }))
        .collect()
}

fn unused_keys(scenario: &Scenario) -> impl Iterator<Item = Notice> {
    let is_unused = |key: &&str| !scenario.may_have_faulty() && scenario.settings.has(key);
    let notice = |key| Notice::Unused { key, needs: vec!["t>0".into(), "faulty".into()] };
    KEYS_ABOUT_FAULTY.into_iter().filter(is_unused).map(notice)
}

/// A notice that `interval` has no effect in a run without payments, because the rounds of uniform
/// push spread only payments. A run with a schedule gets no notice, since an entry could request a
/// payment or fire the timer of a round.
fn unused_interval(scenario: &Scenario) -> Vec<Notice> {
    let LotteryConfig { gossip, .. } = scenario.config();
    let is_idle = gossip.service == GossipVariant::UniformPush && gossip.client.count == 0;
    if is_idle && scenario.schedule.is_empty() {
        scenario.ineffective_key_notices(&["interval"], "no_payment")
    } else {
        Vec::new()
    }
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
    let is_attack = matches!(lottery.strategy, MinerPolicy::Private | MinerPolicy::Selfish);
    let is_directed =
        lottery.mining == DrawMode::Manual || scenario.schedule.iter().any(may_bypass_obstacles);
    if !is_attack || attackers.is_empty() || is_directed {
        return None;
    }
    if attackers.iter().all(|&node| lottery.power[node as usize] == 0) {
        return Some("no_power");
    }
    if lottery.strategy == MinerPolicy::Selfish {
        return None;
    }
    if scenario.correct_nodes().all(|node| lottery.power[node as usize] == 0) {
        return Some("no_honest_power");
    }
    if attackers == [lottery.merchant] {
        return Some("merchant");
    }
    let mut corruptions = action_ticks(scenario, |action| matches!(action, Action::Corrupt(_)));
    // One block time after the last payment, that payment is probably already in a block. An
    // attacker that starts only then would fork too late to replace it.
    let mined_by = last_payment(scenario, gossip) + lottery.block_time;
    (scenario.faulty.is_empty() && corruptions.all(|tick| tick >= mined_by)).then_some("late_fork")
}

/// Whether a schedule entry makes an attacker honest again, directs a miner or forges a message. If
/// so, [`attack_obstacle`] cannot conclude that an attack is impossible.
fn may_bypass_obstacles(entry: &ScheduleEntry) -> bool {
    matches!(
        entry,
        ScheduleEntry::At(_, Action::Restore(_) | Action::Inject(..) | Action::Miner(..))
            | ScheduleEntry::On(_, MessageFault::Alter(..))
    )
}

/// The tick at which the client is due to make its last payment, by itself or on a request.
fn last_payment(scenario: &Scenario, gossip: &GossipConfig) -> Tick {
    let periodic = gossip.client.last_periodic_payment();
    action_ticks(scenario, |action| matches!(action, Action::Request(..))).fold(periodic, Tick::max)
}

/// The ticks of the schedule's actions that `is_wanted` accepts.
fn action_ticks(scenario: &Scenario, is_wanted: fn(&Action) -> bool) -> impl Iterator<Item = Tick> {
    scenario.schedule.iter().filter_map(move |entry| match entry {
        ScheduleEntry::At(tick, action) if is_wanted(action) => Some(*tick),
        _ => None,
    })
}
