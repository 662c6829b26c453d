//! The conditions under which a lottery is safe (Nakamoto 2008, section 11).

use super::params::{Leader, LotteryConfig, Mining};
use crate::protocol::Scenario;
use crate::protocol::conditions::Condition;
use bivouac_scenario::Notice;
use bivouac_sim::NodeId;

/// A block should take this many times as long as a message. Then about one height in ten has a
/// fork.
const DELAYS: u64 = 10;

/// The conditions of a lottery.
pub(crate) fn conditions(scenario: &Scenario, lottery: &LotteryConfig) -> Vec<Condition> {
    let power = |honest: bool| {
        let shares =
            lottery.power.iter().zip(0..).filter(|&(_, id)| scenario.is_honest(id) == honest);
        shares.map(|(&share, _)| share).sum::<u64>()
    };
    let block_time = match lottery.mining {
        Mining::Normal => lottery.block_time / u64::from(scenario.n),
        Mining::Exponential | Mining::Slots => {
            lottery.block_time / u64::from(lottery.winners.max(1))
        }
    };
    let delay = scenario.network.delay;
    vec![
        Condition::at_least("honest_power>faulty_power", power(true), power(false) + 1),
        Condition::at_least("block_gap>=10*delay", block_time, DELAYS * delay),
    ]
}

/// The notice that some nodes cannot reach the height at which the run ends.
pub(crate) fn notice(scenario: &Scenario, lottery: &LotteryConfig) -> Option<Notice> {
    if scenario.settings.has("until") && !scenario.settings.has("blocks") {
        return None;
    }
    let groups = scenario.groups()?;
    let key = "blocks";
    let honest = |group: &[NodeId]| group.iter().copied().find(|&node| scenario.is_honest(node));
    let wins = |&node: &NodeId| {
        let may_win = scenario.is_honest(node) || lottery.leader == Leader::Any;
        lottery.power[node as usize] > 0 && may_win
    };
    let mut stuck = groups.iter().filter(|group| !group.iter().any(wins));
    if let Some(node) = stuck.find_map(|group| honest(group)) {
        return Some(Notice::NoBlocks { key, node });
    }
    let with_honest = || groups.iter().filter(|group| honest(group).is_some());
    let largest = with_honest().map(Vec::len).max()?;
    let main = with_honest().position(|group| group.len() == largest)?;
    let (_, apart) = with_honest().enumerate().find(|(index, _)| *index != main)?;
    Some(Notice::Apart { key, node: honest(apart)? })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn notice_for(keys: &str) -> Option<Notice> {
        let text = format!("alg=lottery&n=6&{keys}");
        let scenario = Scenario::parse(&text).expect("a valid scenario");
        scenario.protocol.notice(&scenario)
    }

    #[test]
    fn a_node_that_cannot_reach_the_height_is_named() {
        let key = "blocks";
        let chain = "edges=0-1,1-2,2-3,3-4";
        assert_eq!(notice_for(&format!("{chain}&blocks=3")), Some(Notice::Apart { key, node: 5 }));
        let power = |power: &str| notice_for(&format!("{chain}&blocks=3&power={power}"));
        assert_eq!(power("1,1,1,1,1,0"), Some(Notice::NoBlocks { key, node: 5 }));
        assert_eq!(power("0,0,0,0,0,1"), Some(Notice::NoBlocks { key, node: 0 }));
        let honest = notice_for(&format!("{chain},4-5&blocks=3&faulty=5&power=0,0,0,0,0,1"));
        assert_eq!(honest, None);
    }

    /// All nodes are linked, or the run ends at a time, or the only node without links is faulty.
    #[test]
    fn there_is_no_notice_if_all_honest_nodes_can_reach_the_height() {
        for keys in [
            "edges=0-1,1-2,2-3,3-4,4-5&blocks=3",
            "edges=0-1,1-2,2-3,3-4&until=9s",
            "edges=0-1,1-2,2-3,3-4&blocks=3&faulty=5",
        ] {
            assert_eq!(notice_for(keys), None, "{keys}");
        }
    }
}
