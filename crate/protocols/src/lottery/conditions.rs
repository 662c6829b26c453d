//! The conditions under which a lottery is safe (Nakamoto 2008, section 11).

use super::params::{Leader, LotteryConfig, Mining};
use crate::protocol::Scenario;
use crate::protocol::conditions::Condition;
use bivouac_scenario::Notice;
use bivouac_sim::NodeId;
use bivouac_sim::network::latency;

/// A block should take this many times as long as a message. Then about one height in ten has a
/// fork.
const DELAYS: u64 = 10;

/// The conditions of a lottery.
pub(crate) fn conditions(scenario: &Scenario, lottery: &LotteryConfig) -> Vec<Condition> {
    let power = |honest: bool| {
        let shares =
            lottery.power.iter().zip(0..).filter(|&(_, id)| scenario.is_honest(id) == honest);
        shares.map(|(&share, _)| u64::from(share)).sum::<u64>()
    };
    let block_time = match lottery.mining {
        Mining::Normal => lottery.mean / u64::from(scenario.n),
        Mining::Exponential | Mining::Slot => lottery.mean / u64::from(lottery.winners.max(1)),
    };
    let places = scenario.network_config.as_ref().and_then(|network| network.places.as_ref());
    let delay = places.map_or(scenario.network.delay, latency::longest);
    vec![
        Condition::at_least("honest_power>faulty_power", power(true), power(false) + 1),
        Condition::at_least("block_gap>=10*delay", block_time, DELAYS * delay),
    ]
}

/// The notice that some peers cannot reach the height that was given.
pub(crate) fn notice(scenario: &Scenario, lottery: &LotteryConfig) -> Option<Notice> {
    if !scenario.given().contains(&"blocks") {
        return None;
    }
    let groups = scenario.groups()?;
    let key = "blocks";
    let honest = |group: &[NodeId]| group.iter().copied().find(|&peer| scenario.is_honest(peer));
    let wins = |&peer: &NodeId| {
        let may_win = scenario.is_honest(peer) || lottery.leader == Leader::Any;
        lottery.power[peer as usize] > 0 && may_win
    };
    let mut stuck = groups.iter().filter(|group| !group.iter().any(wins));
    if let Some(peer) = stuck.find_map(|group| honest(group)) {
        return Some(Notice::NoBlocks { key, peer });
    }
    let with_loyal = || groups.iter().filter(|group| honest(group).is_some());
    let largest = with_loyal().map(Vec::len).max()?;
    let main = with_loyal().position(|group| group.len() == largest)?;
    let (_, apart) = with_loyal().enumerate().find(|(index, _)| *index != main)?;
    Some(Notice::Apart { key, peer: honest(apart)? })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn notice_for(keys: &str) -> Option<Notice> {
        let text = format!("v=1&alg=lottery&n=6&topo=edges&{keys}");
        let scenario = Scenario::parse(&text).expect("a valid scenario");
        scenario.protocol.notice(&scenario)
    }

    #[test]
    fn a_peer_that_cannot_reach_the_height_is_named() {
        let key = "blocks";
        let chain = "edges=0-1.1-2.2-3.3-4";
        assert_eq!(notice_for(&format!("{chain}&blocks=3")), Some(Notice::Apart { key, peer: 5 }));
        let power = |power: &str| notice_for(&format!("{chain}&blocks=3&power={power}"));
        assert_eq!(power("1.1.1.1.1.0"), Some(Notice::NoBlocks { key, peer: 5 }));
        assert_eq!(power("0.0.0.0.0.1"), Some(Notice::NoBlocks { key, peer: 0 }));
        let honest = notice_for(&format!("{chain}.4-5&blocks=3&bad=5&power=0.0.0.0.0.1"));
        assert_eq!(honest, None);
    }

    /// All peers are linked, or no height was given, or the only peer without links is faulty.
    #[test]
    fn there_is_no_notice_if_all_loyal_peers_can_reach_the_height() {
        for keys in [
            "edges=0-1.1-2.2-3.3-4.4-5&blocks=3",
            "edges=0-1.1-2.2-3.3-4",
            "edges=0-1.1-2.2-3.3-4&blocks=3&bad=5",
        ] {
            assert_eq!(notice_for(keys), None, "{keys}");
        }
    }
}
