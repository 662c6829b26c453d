//! The conditions under which a lottery is safe (Nakamoto 2008, section 11).

use super::params::{LotteryConfig, Mining};
use bivouac_protocol::Scenario;
use bivouac_protocol::conditions::Condition;

/// A block should take this many times as long as a message. Then about one height in ten has a
/// fork.
const SAFE_DELAYS_PER_BLOCK: u64 = 10;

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
        Condition::at_least("block_gap>=10*delay", block_time, SAFE_DELAYS_PER_BLOCK * delay),
    ]
}
