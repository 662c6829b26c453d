//! Notices about settings of gossip that cannot have an effect with the other settings.

use super::params::{GossipConfig, GossipVariant};
use bivouac_protocol::Scenario;
use bivouac_scenario::Notice;
use bivouac_sim::byzantine_strategies::Strategy;
use bivouac_sim::schedule::{Action, ScheduleEntry};

/// The keys that matter only if nodes send messages to each other.
const KEYS_ABOUT_RELAYS: [&str; 5] = ["strategy", "graph", "edges", "p", "degree"];

/// The notices about a valid scenario.
pub(super) fn notices(scenario: &Scenario) -> Vec<Notice> {
    let gossip: &GossipConfig = scenario.config();
    if gossip.client.count == 0 && !scenario.schedule.iter().any(ScheduleEntry::is_request) {
        return vec![Notice::NoPayment];
    }
    let mut notices = Vec::new();
    // In the network of p2psimpy, neighbours ping each other, and checking a signature takes time.
    if gossip.is_p2psimpy {
        return notices;
    }
    let corrupts =
        scenario.schedule.iter().any(|it| matches!(it, ScheduleEntry::At(_, Action::Corrupt(_))));
    let tampers = scenario.strategy == Strategy::Tamper && (scenario.may_have_faulty() || corrupts);
    if !(tampers && relays_to_several(gossip)) {
        notices.extend(scenario.ineffective_key_notices(&["signatures"], "no_forgery"));
    }
    // A schedule can corrupt the client, or restart a node, which then greets its neighbours.
    if !are_payments_relayed(gossip) && scenario.schedule.is_empty() {
        notices.extend(scenario.ineffective_key_notices(&KEYS_ABOUT_RELAYS, "no_relay"));
    }
    notices
}

/// Whether a payment gets further than the nodes to which the client sends it.
fn are_payments_relayed(gossip: &GossipConfig) -> bool {
    match gossip.service {
        GossipVariant::Direct => false,
        GossipVariant::Push => gossip.ttl > 0,
        _ => true,
    }
}

/// Whether a node pushes several copies of a payment at once. `Strategy::Tamper` forges half of the
/// copies, rounded down, and never the answer to a pull.
fn relays_to_several(gossip: &GossipConfig) -> bool {
    match gossip.service {
        GossipVariant::Flood => true,
        GossipVariant::Push | GossipVariant::PushPull => gossip.ttl > 0 && gossip.fanout > 1,
        _ => false,
    }
}
