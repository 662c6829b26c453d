//! The parameters of a lottery.

use super::attacks::{Policy, STRATEGIES};
use crate::gossip::{self, Client, GossipConfig, Service};
use bivouac_protocol::Members;
use bivouac_scenario::params::Fallback::{Derived, Nothing, Value};
use bivouac_scenario::params::Role::{Algorithm, Size};
use bivouac_scenario::params::groups::{UNTIL, strategy};
use bivouac_scenario::params::{DURATION, Param, SHARE, SOME, choice, names, param};
use bivouac_scenario::{Allowed, ParamReader, ParamType, ParamValue, choice};
use bivouac_sim::schedule::{self, Action, ScheduleEntry};
use bivouac_sim::{MILLION, NodeId, Tick};

/// The most payments in a block.
pub(super) const PAYMENTS_PER_BLOCK_MAX: usize = 100;
/// The most blocks of a chain.
pub(super) const BLOCKS_MAX: u64 = 60_000;
/// Without `until`, a lottery may go on after its last fault for this many times as long as its
/// blocks should take.
const SLOWNESS_MAX: Tick = 100;

/// The parameters of a lottery.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct LotteryConfig {
    /// How payments and blocks are passed on.
    pub gossip: GossipConfig,
    /// What Byzantine miners do.
    pub strategy: Policy,
    /// How a winner is drawn.
    pub mining: Mining,
    /// The mean time until somebody wins; with normal times, until one node does.
    pub block_time: Tick,
    /// Each node's weight in the lottery; 0 if it may not win.
    pub power: Vec<u64>,
    /// The miners that are Byzantine at the start.
    pub faulty: Vec<NodeId>,
    /// How many nodes win a slot.
    pub winners: u32,
    /// Who may win.
    pub leader: Leader,
    /// How many confirmations a payment needs before the merchant ships. The block with the
    /// payment is the first.
    pub confirmations: u32,
    /// The merchant: the first honest node.
    pub merchant: NodeId,
    /// The share of the honest miners that go on with a faulty miner's block if two chains are
    /// equally long, in millionths.
    pub gamma: u64,
    /// The height at which a run without faults ends.
    pub blocks: u32,
}

impl LotteryConfig {
    /// The default of `until` for a run with this schedule.
    pub(super) fn time_limit(&self, schedule: &[ScheduleEntry]) -> Tick {
        (SLOWNESS_MAX * Tick::from(self.blocks))
            .saturating_mul(self.block_time)
            .saturating_add(schedule::last_tick(schedule))
    }

    /// The miners that are Byzantine at the start, or that `schedule` corrupts. Ascending.
    pub(super) fn attackers(&self, schedule: &[ScheduleEntry]) -> Vec<NodeId> {
        let corrupted = schedule.iter().filter_map(|entry| match *entry {
            ScheduleEntry::At(_, Action::Corrupt(node)) => Some(node),
            _ => None,
        });
        let mut attackers = self.faulty.clone();
        attackers.extend(corrupted.filter(|&node| (node as usize) < self.power.len()));
        attackers.sort_unstable();
        attackers.dedup();
        attackers
    }
}

choice! {
    /// How a winner is drawn.
    Mining {
        /// Each node wins after a normally distributed time, whatever the others do, as in the
        /// lottery of Blockchain Engineering (docs/origins.md). Its standard deviation is a fifth
        /// of its mean.
        Normal = "normal",
        /// Each node may win at any moment, with a probability proportional to its power.
        Exponential = "exponential",
        /// Time has slots, and each slot has its winners.
        Slots = "slots",
    }
}

choice! {
    /// Who may win.
    Leader {
        /// All nodes.
        Any = "any",
        /// Only honest nodes.
        Honest = "honest",
    }
}

/// The services by which a block goes to some neighbours, not to all.
const PUSHES: &[(&str, &[&str])] = &[(
    "gossip",
    &["push", "pull", "ranged", "push_pull", "uniform_push", "uniform_pull", "uniform_push_pull"],
)];

/// The parameters of a lottery beside those of payments.
#[rustfmt::skip]
pub(super) const PARAMS: &[Param] = &[
    strategy(&names(&STRATEGIES), "withhold"),
    param("power", Algorithm, ParamType::Weights, Nothing).guesses(&["hashrate", "alpha"])
        .needs(&[("draw", &["exponential", "slots"])]),
    param("blocks", Size, ParamType::Int { min: 1, max: BLOCKS_MAX }, Derived("confirmations + 14"))
        .unit("blocks"),
    param("block_time", Algorithm, DURATION, Value("1s")).prominent(),
    param("draw", Algorithm, choice(Mining::NAMES), Value("exponential")).prominent(),
    param("winners", Algorithm, SOME, Value("1")).unit("nodes").needs(&[("draw", &["slots"])]),
    param("leader", Algorithm, choice(Leader::NAMES), Value("any")),
    param("confirmations", Algorithm, ParamType::Int { min: 1, max: 1_000 }, Value("6"))
        .unit("blocks").prominent(),
    param("gamma", Algorithm, SHARE, Value("0"))
        .needs(&[("strategy", &["selfish", "private", "honest"])]),
    param("client", Algorithm, choice(Client::NAMES), Value("none"))
        .defaults_with(&[("strategy", "private", "honest")]).prominent(),
    param("gossip", Algorithm, choice(Service::NAMES), Value("flood")),
    param("fanout", Size, SOME, Value("6")).unit("nodes").needs(PUSHES),
    param("ttl", Size, ParamType::Int { min: 0, max: 100 }, Value("3")).unit("hops").needs(PUSHES),
    Param { default: Derived("the last fault + 100 * blocks * block_time"), ..UNTIL },
];

/// Reads the parameters.
pub(super) fn configure(reader: &mut ParamReader, members: &Members) -> LotteryConfig {
    let Members { n, faulty, .. } = *members;
    reader.at_most("winners", 1, n, "n");
    let strategy =
        reader.settings.chosen("strategy", &STRATEGIES).expect("the table has a default");
    let is_private = strategy == Policy::Private;
    // The attacker makes the second version of the payment himself.
    if is_private && reader.word("client") != "honest" {
        reader.refuse("client", Allowed::Either { one: "client", other: "strategy=private" });
    }
    if is_private && reader.int("payments") == 0 {
        reader.refuse("payments", Allowed::Either { one: "payments=0", other: "strategy=private" });
    }
    let confirmations = reader.int("confirmations");
    let blocks = match reader.settings.int("blocks") {
        Some(blocks) => blocks,
        None if reader.settings.has("until") => BLOCKS_MAX,
        // The attacks need longer runs for the formulas of their papers to hold.
        None if strategy == Policy::Selfish => 100,
        None => confirmations + if is_private { 34 } else { 14 },
    };
    let mining = Mining::named(reader.word("draw"));
    let leader = Leader::named(reader.word("leader"));
    let weight = |(power, node): (u64, NodeId)| match (leader, mining) {
        (Leader::Honest, _) if faulty.contains(&node) => 0,
        (_, Mining::Normal) => power.min(1),
        _ => power,
    };
    let mut gossip = gossip::configure(reader);
    gossip.restores_links = true;
    gossip.client.counts_skips = true;
    gossip.ends_when_delivered = false;
    LotteryConfig {
        gossip,
        strategy,
        mining,
        block_time: reader.settings.time("block_time").expect("the table has a default"),
        power: power(reader, members).into_iter().zip(0..).map(weight).collect(),
        faulty: faulty.to_vec(),
        winners: reader.int("winners") as u32,
        leader,
        confirmations: confirmations as u32,
        merchant: (0..n).find(|node| !faulty.contains(node)).unwrap_or(0),
        gamma: reader.settings.share("gamma").unwrap_or(0),
        blocks: blocks as u32,
    }
}

/// A weight for each node: as listed, or from the one share that the faulty nodes have together.
fn power(reader: &mut ParamReader, &Members { n, faulty, .. }: &Members) -> Vec<u64> {
    let Some(ParamValue::Weights(weights)) = reader.settings.get("power") else {
        return vec![1; n as usize];
    };
    let t = faulty.len() as u64;
    match weights[..] {
        [share @ ..=MILLION] if t > 0 && t < n.into() => {
            let theirs = share * (u64::from(n) - t);
            let others = (MILLION - share) * t;
            (0..n).map(|node| if faulty.contains(&node) { theirs } else { others }).collect()
        }
        [..=MILLION] if t == 0 && n > 1 => {
            reader.only_with("power", &["t".into(), "faulty".into()]);
            vec![1; n as usize]
        }
        _ => reader.weights("power", n),
    }
}
