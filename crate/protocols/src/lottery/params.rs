//! The parameters of a lottery.

use crate::gossip::Service;
use crate::protocol::Participants;
use bivouac_scenario::params::Fallback::{Nothing, Value};
use bivouac_scenario::params::Group::{Algorithm, Generals, Network};
use bivouac_scenario::params::{
    NODES_OR_NONE, Param, SOME, SOME_TICKS, SWITCH, TICKS, choice, param,
};
use bivouac_scenario::{ParamReader, ParamType, choice};
use bivouac_sim::{NodeId, Tick};

/// The parameters of a lottery.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LotteryConfig {
    /// How a winner is drawn.
    pub mining: Mining,
    /// The mean time until somebody wins; with normal times, until one peer does.
    pub mean: Tick,
    /// The standard deviation of normal times.
    pub sd: Tick,
    /// Each peer's share of the power.
    pub power: Vec<u32>,
    /// How many peers win a slot.
    pub winners: u32,
    /// How many payments a block holds.
    pub block_max: u32,
    /// To how many peers a block is sent on.
    pub fanout: u32,
    /// How many times a block is sent on after its first hop.
    pub ttl: u32,
    /// Which chains are valid.
    pub rule: ChainRule,
    /// Who may win.
    pub leader: Leader,
    /// How many blocks deep a payment is final. Its own block is the first.
    pub confirm: u32,
    /// The merchant.
    pub shop: NodeId,
    /// How many blocks deep a payment is when the merchant ships.
    pub ship: u32,
    /// How many blocks a private chain has at the start.
    pub lead: u32,
    /// How many blocks a private chain may be behind before it is given up.
    pub give_up: u32,
    /// How many of 1,000 loyal miners go on with a faulty miner's block if two chains are equally
    /// long.
    pub follow_pm: u32,
    /// The height at which a run ends.
    pub blocks: u32,
}

choice! {
    /// How a winner is drawn.
    Mining {
        /// Each peer wins after a normally distributed time, whatever the others do, as in the
        /// course's network.
        Normal = "normal",
        /// Each peer may win at any moment, with a probability proportional to its power.
        Exponential = "exponential",
        /// Time has slots, and each slot has its winners.
        Slot = "slot",
    }
}

choice! {
    /// Which chains are valid.
    ChainRule {
        /// Those with at most one version of each payment.
        OneVersion = "one",
        /// All. The course's chain has no rule.
        Any = "any",
    }
}

choice! {
    /// Who may win.
    Leader {
        /// All peers.
        Any = "any",
        /// Only loyal peers.
        Honest = "honest",
    }
}

const DEPTH: ParamType = ParamType::Int { min: 1, max: 1_000 };

/// The parameters of every lottery, also of one that follows gossip.
#[rustfmt::skip]
pub(crate) const PARAMS: &[Param] = &[
    param("mine", Algorithm, choice(Mining::NAMES), Value("exponential"))
        .needs(&[("then", &["lottery"])]),
    param("mine_mean", Algorithm, SOME_TICKS, Value("1500000")).unit("ticks")
        .needs(&[("then", &["lottery"])]),
    param("mine_sd", Algorithm, TICKS, Value("300000")).unit("ticks")
        .needs(&[("then", &["lottery"]), ("mine", &["normal"])]),
    param("power", Algorithm, ParamType::Numbers { max: 1_000_000 }, Nothing)
        .needs(&[("then", &["lottery"])]),
    param("winners", Algorithm, SOME, Value("1")).unit("peers")
        .needs(&[("then", &["lottery"]), ("mine", &["slot"])]),
    param("leader", Algorithm, choice(Leader::NAMES), Value("any"))
        .needs(&[("then", &["lottery"])]),
    param("valid", Algorithm, choice(ChainRule::NAMES), Value("one"))
        .needs(&[("then", &["lottery"])]),
    param("block_max", Algorithm, SOME, Value("100")).unit("payments")
        .needs(&[("then", &["lottery"])]),
    param("block_fanout", Algorithm, SOME, Value("6")).unit("peers")
        .needs(&[("then", &["lottery"])]),
    param("block_ttl", Algorithm, ParamType::Int { min: 0, max: 100 }, Value("3")).unit("hops")
        .needs(&[("then", &["lottery"])]),
    param("confirm", Algorithm, DEPTH, Value("6")).unit("blocks").needs(&[("then", &["lottery"])]),
    param("shop", Generals, NODES_OR_NONE, Value("0")).needs(&[("then", &["lottery"])]),
    param("ship", Algorithm, DEPTH, Value("2")).unit("blocks").needs(&[("then", &["lottery"])]),
    param("blocks", Algorithm, ParamType::Int { min: 1, max: 60_000 }, Value("60000"))
        .unit("blocks").needs(&[("then", &["lottery"])]),
];

/// What faulty peers may do.
const STRATEGIES: &[&str] =
    &["withhold", "two_blocks", "censor", "private", "selfish", "silent", "honest"];

/// The parameters of a scenario that is a lottery from the start.
#[rustfmt::skip]
pub(crate) const OWN_PARAMS: &[Param] = &[
    param("adv", Generals, choice(STRATEGIES), Value("withhold")),
    param("gossip", Algorithm, choice(Service::NAMES), Value("push")),
    param("lead", Algorithm, ParamType::Int { min: 0, max: 1_000 }, Value("1")).unit("blocks")
        .needs(&[("adv", &["private"])]),
    param("give_up", Algorithm, DEPTH, Value("60")).unit("blocks").needs(&[("adv", &["private"])]),
    param("follow_pm", Algorithm, ParamType::Int { min: 0, max: 1_000 }, Value("0"))
        .unit("per_mille").needs(&[("adv", &["selfish"])]),
    param("hello", Network, choice(SWITCH), Value("off")),
    param("until", Network, SOME_TICKS, Value("60000000")).unit("ticks"),
];

/// Reads the parameters.
pub(crate) fn configure(reader: &mut ParamReader, participants: &Participants) -> LotteryConfig {
    let n = participants.n;
    reader.at_most("shop", (0, n - 1), "n - 1");
    reader.at_most("winners", (1, n), "n");
    LotteryConfig {
        mining: Mining::named(reader.word("mine")),
        mean: reader.int("mine_mean"),
        sd: reader.int("mine_sd"),
        power: reader.shares("power", n),
        winners: reader.int("winners") as u32,
        block_max: reader.int("block_max") as u32,
        fanout: reader.int("block_fanout") as u32,
        ttl: reader.int("block_ttl") as u32,
        rule: ChainRule::named(reader.word("valid")),
        leader: Leader::named(reader.word("leader")),
        confirm: reader.int("confirm") as u32,
        shop: reader.int("shop") as NodeId,
        ship: reader.int("ship") as u32,
        // A lottery that follows gossip has no private chain.
        lead: reader.optional_int("lead").unwrap_or(0) as u32,
        give_up: reader.optional_int("give_up").unwrap_or(0) as u32,
        follow_pm: reader.optional_int("follow_pm").unwrap_or(0) as u32,
        blocks: reader.int("blocks") as u32,
    }
}
