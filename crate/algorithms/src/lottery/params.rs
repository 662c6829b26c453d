//! The parameters of a lottery.

use crate::gossip::{self, Client, GossipConfig, GossipVariant};
use bivouac_protocol::Members;
use bivouac_scenario::params::Fallback::{Derived, Nothing, Value};
use bivouac_scenario::params::Role::{Algorithm, Size};
use bivouac_scenario::params::groups::{UNTIL, strategy_param};
use bivouac_scenario::params::{
    DURATION, Needs, ON_OFF_CHOICES, POSITIVE_COUNT, Param, SHARE, choice, choice_names, param,
};
use bivouac_scenario::units::millionths_text;
use bivouac_scenario::{Allowed, P2PSIMPY, ParamReader, ParamType, ParamValue, choice};
use bivouac_sim::schedule::{self, Action, ScheduleEntry};
use bivouac_sim::{MILLION, NodeId, Tick};

/// The maximum number of payments in a block.
pub(super) const PAYMENTS_PER_BLOCK_MAX: usize = 100;
/// The maximum height of a chain.
pub(super) const BLOCKS_MAX: u64 = 60_000;
/// If `until` is not set, the time limit is this many times the expected mining time, counted from
/// the last fault.
const TIME_LIMIT_FACTOR: Tick = 100;

/// The strategies of Byzantine miners, by their names in links.
const STRATEGIES: [(&str, MinerPolicy); 5] = [
    ("withhold", MinerPolicy::Withhold),
    ("private", MinerPolicy::Private),
    ("selfish", MinerPolicy::Selfish),
    ("silent", MinerPolicy::Silent),
    ("honest", MinerPolicy::Publish),
];

/// What a miner does with the blocks that it wins.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum MinerPolicy {
    /// Honest mining: the miner publishes each block at once.
    Publish,
    /// The miner acts honestly, but the adversary withholds all its messages.
    Silent,
    /// The miner makes blocks and never publishes them.
    Withhold,
    /// Double spend: the miner builds a private chain with version B of each payment.
    /// It publishes the chain once the merchant has shipped and the private chain is longer than
    /// the public one. If that chain is overtaken later, the miner resumes it in secret.
    Private,
    /// Selfish mining: the miner keeps its blocks secret until others find a block.
    Selfish,
    /// The miner only forwards blocks, because another attacker mines with the combined power of
    /// all attackers (their pool).
    Relay,
}

/// The parameters of a lottery.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct LotteryConfig {
    /// How payments and blocks are passed on.
    pub gossip: GossipConfig,
    /// What Byzantine miners do.
    pub strategy: MinerPolicy,
    /// How the winners of the lottery are drawn.
    pub mining: DrawMode,
    /// The mean time between blocks, in ticks. With `draw=normal`, it is the mean time for each
    /// single miner instead.
    pub block_time: Tick,
    /// Each node's mining power, as a relative weight. A node with 0 never wins.
    pub power: Vec<u64>,
    /// The miners that are Byzantine at the start, in ascending order.
    pub faulty: Vec<NodeId>,
    /// The number of winners in each slot, with `draw=slots`.
    pub winners: u32,
    /// Whether all miners can win, or only the honest ones.
    pub leader: Leader,
    /// How many confirmations a payment needs before the merchant ships. The block with the
    /// payment is the first.
    pub confirmations: u32,
    /// The miner that acts as the merchant and ships goods for confirmed payments. It is the first
    /// honest node.
    pub merchant: NodeId,
    /// The probability, in millionths, that an honest miner switches to an attacker's block when
    /// two chains are equally long (Eyal and Sirer's gamma).
    pub gamma: u64,
    /// How many secret blocks a double spender has at the start.
    pub head_start: u32,
    /// The height at which a run without faults ends.
    pub blocks: u32,
    /// Whether the run ends before that height if its double spend is decided.
    pub ends_early: bool,
}

impl LotteryConfig {
    /// The default of `until` for a run with this schedule. With `draw=manual`, a run needs no
    /// limit, because it comes to rest.
    pub(super) fn time_limit(&self, schedule: &[ScheduleEntry]) -> Tick {
        if self.mining == DrawMode::Manual {
            return Tick::MAX;
        }
        (TIME_LIMIT_FACTOR * Tick::from(self.blocks))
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
    /// The values of the key `draw`: how the winners of the lottery are drawn.
    DrawMode {
        /// Each node wins after a normally distributed time, independently of the others. The
        /// standard deviation is a fifth of the mean. This reproduces a course notebook
        /// (`docs/origins.md`).
        Normal = "normal",
        /// Each node may win at any moment, with a probability proportional to its power.
        Exponential = "exponential",
        /// Time is divided into slots, and a fixed number of winners is drawn for each slot.
        Slots = "slots",
        /// Nobody wins by chance. The schedule chooses every winner.
        Manual = "manual",
    }
}

choice! {
    /// The values of the key `leader`: which miners can win the lottery.
    Leader {
        /// Every miner can win.
        Any = "any",
        /// Only honest miners can win.
        Honest = "honest",
    }
}

/// The values of `gossip` with which a block is forwarded to only some of the neighbours.
const FANOUT_SERVICES: &[(&str, &[&str])] = &[(
    "gossip",
    &["push", "pull", "ranged", "push_pull", "uniform_push", "uniform_pull", "uniform_push_pull"],
)];

/// The values of `draw` with which chance chooses the winners.
const RANDOM_DRAWS: &[&str] = &["exponential", "normal", "slots"];
const BY_CHANCE: Needs = &[("draw", RANDOM_DRAWS)];

/// The lottery's own parameters, in addition to those that it shares with gossip.
#[rustfmt::skip]
pub(super) const PARAMS: &[Param] = &[
    strategy_param(&choice_names(&STRATEGIES), "withhold"),
    param("power", Algorithm, ParamType::Weights, Nothing).with_misnomers(&["hashrate", "alpha"])
        .needs(&[("draw", &["exponential", "slots"])]).prominent(),
    param("blocks", Size, ParamType::Int { min: 1, max: BLOCKS_MAX }, Derived("confirmations + 14"))
        .unit("blocks").needs(BY_CHANCE),
    param("block_time", Algorithm, DURATION, Value("1s")).prominent().needs(BY_CHANCE),
    param("draw", Algorithm, choice(DrawMode::NAMES), Value("exponential")).prominent(),
    param("winners", Algorithm, POSITIVE_COUNT, Value("1")).unit("nodes").needs(&[("draw", &["slots"])]),
    param("leader", Algorithm, choice(Leader::NAMES), Value("any")).needs(BY_CHANCE),
    param("confirmations", Algorithm, ParamType::Int { min: 1, max: 1_000 }, Value("6"))
        .unit("blocks").prominent(),
    param("head_start", Algorithm, ParamType::Int { min: 0, max: 1_000 }, Value("1"))
        .unit("blocks").needs(&[("strategy", &["private"])]).with_misnomers(&["premine"]),
    param("early_end", Algorithm, choice(ON_OFF_CHOICES), Value("off"))
        .needs(&[("strategy", &["private"]), ("draw", RANDOM_DRAWS)]),
    param("gamma", Algorithm, SHARE, Value("0"))
        .needs(&[("strategy", &["selfish", "private", "honest"])]),
    param("client", Algorithm, choice(Client::NAMES), Value("none"))
        .defaults_with(&[("strategy", "private", "honest")]).prominent(),
    param("gossip", Algorithm, choice(GossipVariant::NAMES), Value("flood")),
    param("fanout", Size, POSITIVE_COUNT, Value("6")).unit("nodes").needs(FANOUT_SERVICES),
    param("ttl", Size, ParamType::Int { min: 0, max: 100 }, Value("3")).unit("hops").needs(FANOUT_SERVICES),
    Param { default: Derived("the last fault + 100 * blocks * block_time"), ..UNTIL },
];

/// Validates the settings and builds a [`LotteryConfig`].
pub(super) fn configure(reader: &mut ParamReader, members: &Members) -> LotteryConfig {
    let Members { n, faulty, .. } = *members;
    reader.at_most("winners", 1, n, "n");
    let strategy =
        reader.settings.choice_value("strategy", &STRATEGIES).expect("the table has a default");
    let is_private = strategy == MinerPolicy::Private;
    // In a double spend the attacker creates the second version of the payment, so the client must
    // be honest.
    if is_private && reader.choice("client") != "honest" {
        reader.reject_value("client", Allowed::Either { one: "client", other: "strategy=private" });
    }
    if is_private && reader.int("payments") == 0 {
        reader.reject_value(
            "payments",
            Allowed::Either { one: "payments=0", other: "strategy=private" },
        );
    }
    let confirmations = reader.int("confirmations");
    reader.at_most("head_start", 0, confirmations as u32, "confirmations");
    let mining = DrawMode::from_name(reader.choice("draw"));
    let blocks = match reader.settings.int("blocks") {
        Some(blocks) => blocks,
        None if reader.settings.has("until") => BLOCKS_MAX,
        // Attacks get more blocks by default, because the published formulas for their success hold
        // only for long runs.
        None if strategy == MinerPolicy::Selfish => 100,
        None => confirmations + if is_private { 34 } else { 14 },
    };
    if mining == DrawMode::Manual {
        check_comes_to_rest(reader);
    }
    let leader = Leader::from_name(reader.choice("leader"));
    let weight = |(power, node): (u64, NodeId)| match (leader, mining) {
        (_, DrawMode::Manual) => 1,
        (Leader::Honest, _) if faulty.contains(&node) => 0,
        (_, DrawMode::Normal) => power.min(1),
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
        power: read_power(reader, members).into_iter().zip(0..).map(weight).collect(),
        faulty: faulty.to_vec(),
        winners: reader.int("winners") as u32,
        leader,
        confirmations: confirmations as u32,
        merchant: (0..n).find(|node| !faulty.contains(node)).unwrap_or(0),
        gamma: reader.settings.share("gamma").unwrap_or(0),
        head_start: reader.int("head_start") as u32,
        blocks: blocks as u32,
        ends_early: is_private && reader.choice("early_end") == "on",
    }
}

/// Rejects the settings with which nodes act forever. A run with `draw=manual` ends only when
/// nothing is left to do.
fn check_comes_to_rest(reader: &mut ParamReader) {
    let other = "draw=manual";
    if reader.choice("network") == P2PSIMPY {
        reader.reject_value("network", Allowed::Either { one: "network=p2psimpy", other });
    }
    let gossip = reader.choice("gossip");
    if GossipVariant::from_name(gossip).is_periodic() {
        reader.reject_value("gossip", Allowed::Either { one: gossip, other });
    }
    if reader.settings.share("churn").is_some_and(|share| share > 0) {
        reader.reject_value("churn", Allowed::Either { one: "churn", other });
    }
}

/// Reads the key `power` as one weight per node. The key is either a full list, or a single number:
/// the share of the power that the faulty miners have together.
fn read_power(reader: &mut ParamReader, &Members { n, faulty, .. }: &Members) -> Vec<u64> {
    let Some(ParamValue::Weights(weights)) = reader.settings.get("power") else {
        return vec![1; n as usize];
    };
    let t = faulty.len() as u64;
    match weights[..] {
        [share @ ..=MILLION] if t > 0 && t < n.into() => {
            let faulty_weight = share * (u64::from(n) - t);
            let honest_weight = (MILLION - share) * t;
            (0..n)
                .map(|node| if faulty.contains(&node) { faulty_weight } else { honest_weight })
                .collect()
        }
        [..=MILLION] if t == 0 && n > 1 => {
            reader.only_with("power", &["t".into(), "faulty".into()]);
            vec![1; n as usize]
        }
        [number] if n > 1 && (MILLION + 1..=100 * MILLION).contains(&number) => {
            reader.reject_value("power", Allowed::Percentage { number: millionths_text(number) });
            vec![1; n as usize]
        }
        _ => reader.read_weights("power", n),
    }
}
