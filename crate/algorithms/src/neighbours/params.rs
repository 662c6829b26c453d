//! The parameters of votes.

use super::noise::Noise;
use super::ties::Tie;
use bivouac_protocol::{Config, Members};
use bivouac_scenario::params::Fallback::{Derived, Nothing, Value};
use bivouac_scenario::params::Role::{Algorithm, Fault, Label};
use bivouac_scenario::params::groups::{N, UNTIL, graph_param, strategy_param};
use bivouac_scenario::params::{
    NODES_MAX, ON_OFF_CHOICES, Param, SHARE, VOTERS_MAX, choice, choice_names, param,
};
use bivouac_scenario::{Allowed, ParamReader, ParamType, ParamValue, choice};
use bivouac_sim::byzantine_strategies::Strategy;
use bivouac_sim::{NodeId, Round};

/// The largest number of nodes for which a vote is simulated message by message; larger votes are
/// computed round by round. On a grid network of this size, a million messages last a thousand
/// rounds.
pub(super) const SIMULATED_NODES_MAX: u32 = 256;

/// The most rounds of a vote among neighbours. With random turns, a node's own count of turns differs
/// from this by a few hundred, and must still fit into a [`Round`].
const ROUNDS_MAX: u64 = 50_000;

/// The strategies that liars can follow, by their names in links. What each one sends is defined in
/// `crate/sim/src/byzantine_strategies.rs`.
pub(super) const STRATEGIES: [(&str, Strategy); 10] = [
    ("honest", Strategy::Honest),
    ("same", Strategy::Same),
    ("random", Strategy::Random),
    ("equivocate", Strategy::Equivocate),
    ("flip", Strategy::Flip),
    ("alternate", Strategy::Alternate),
    ("split", Strategy::SPLIT),
    ("crash", Strategy::Crash),
    ("silent", Strategy::Silent),
    ("stubborn", Strategy::Stubborn),
];

/// The parameters of a majority vote, among all or among neighbours.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct VotingConfig {
    /// How many votes a value needs to be adopted.
    pub rule: VoteRule,
    /// Which value wins a tie.
    pub tie: Tie,
    /// Whether nodes vote one after another or all at once.
    pub update: Update,
    /// Whether a node's own value counts as a vote.
    pub own_vote: bool,
    /// How many random neighbours a node asks in a round, or `None` if it counts all.
    pub sample: Option<u8>,
    /// The noise that replaces some votes, if there is any.
    pub noise: Option<Noise>,
    /// Whether the run ends as soon as all correct nodes hold the same value, or only when each has
    /// decided by itself.
    pub stop: Stop,
    /// With `stop=decided`: how many rounds a node's value must stay unchanged before the node
    /// decides. With `stop=agreed`: how many rounds the run continues after the correct nodes
    /// agree.
    pub stable: Round,
    /// The maximum number of rounds.
    pub rounds: Round,
}

impl VotingConfig {
    /// The random value that `node` takes in its turn number `turn`, or `None` if it votes. A node
    /// whose `degree` is 0 keeps its value, because no message limit would bound its changes.
    pub(super) fn noisy_value(
        &self,
        node: NodeId,
        degree: usize,
        turn: Round,
    ) -> Option<bivouac_sim::Value> {
        self.noise.filter(|_| degree > 0)?.value(node, turn)
    }

    /// Whether each node simply copies the vote of one random neighbour.
    pub(super) fn is_voter_model(&self) -> bool {
        self.sample == Some(1) && !self.own_vote
    }
}

choice! {
    /// The values of the key `rule`: how many votes a value needs for a node to adopt it.
    VoteRule {
        /// A value needs more than half of the votes.
        Strict = "strict",
        /// A value needs more votes than any other value.
        Plurality = "plurality",
        /// A value needs at least two thirds of the votes.
        TwoThirds = "two_thirds",
    }
}

choice! {
    /// The values of the key `update`: the order in which nodes vote within a round.
    Update {
        /// One after another: later nodes see the new values of the earlier ones.
        InPlace = "in_place",
        /// All nodes vote at the same time, on the values of the previous round.
        Sync = "sync",
        /// One after another, but each turn belongs to a random node. In a round, a node may have
        /// several turns or none. A crashed node loses its turns. A node numbers its messages by
        /// its own turns, so `round-3` in a schedule selects its third vote.
        Random = "random",
    }
}

choice! {
    /// The values of the key `stop`: what ends the run.
    Stop {
        /// An observer outside the nodes ends the run when all correct nodes hold the same value.
        Agreed = "agreed",
        /// Each node decides by itself when its value has been stable for some rounds.
        Decided = "decided",
    }
}

/// The parameters `n`, `rounds` and `until` for a vote among neighbours. The default of `rounds` is
/// computed by [`default_rounds`].
#[rustfmt::skip]
pub(super) const NEIGHBOURS_SIZE_AND_LIMITS: &[Param] = &[
    Param { kind: ParamType::Int { min: 1, max: VOTERS_MAX }, ..N },
    param("rounds", Algorithm, ParamType::Int { min: 1, max: ROUNDS_MAX }, Derived("100 to 10000"))
        .unit("rounds"),
    UNTIL,
];

/// The default limit on rounds. A grid network of 64 by 64 nodes needs about 1,000 rounds, and more
/// than 3,000 in one run of a hundred. A run with faulty nodes gets fewer, because it often never
/// converges.
fn default_rounds(members: &Members) -> Round {
    const SMALL_VOTE: Round = 1_000;
    const LARGE_VOTE: Round = 10_000;
    const DIVISOR_WITH_LIARS: Round = 10;
    let rounds = if members.n > SIMULATED_NODES_MAX { LARGE_VOTE } else { SMALL_VOTE };
    if members.faulty.is_empty() { rounds } else { rounds / DIVISOR_WITH_LIARS }
}

/// The default of `rounds` with noise. Such a vote always uses all its rounds.
const NOISY_ROUNDS: Round = 200;

/// The parameters of majority votes, among all or among neighbours.
#[rustfmt::skip]
pub(crate) const MAJORITY_VOTES: &[Param] = &[
    param("values", Algorithm, ParamType::Int { min: 2, max: 8 }, Value("2")).unit("values")
        .prominent(),
    param("stop", Algorithm, choice(Stop::NAMES), Value("agreed")),
    param("stable", Algorithm, ParamType::Int { min: 0, max: 10_000 }, Value("0")).unit("rounds")
        .defaults_with(&[("stop", "decided", "3")]),
    strategy_param(&choice_names(&STRATEGIES), "random"),
];

/// The parameters that only the vote among neighbours has, and not the vote among all nodes.
#[rustfmt::skip]
pub(super) const PARAMS: &[Param] = &[
    param("rule", Algorithm, choice(VoteRule::NAMES), Value("plurality")),
    param("tie", Algorithm, choice(Tie::NAMES), Value("first"))
        .needs(&[("rule", &["plurality"])]).prominent(),
    param("update", Algorithm, choice(Update::NAMES), Value("in_place")).prominent(),
    param("own_vote", Algorithm, choice(ON_OFF_CHOICES), Value("off")).prominent(),
    param("sample", Algorithm, ParamType::Int { min: 1, max: 100 }, Nothing).unit("neighbours")
        .prominent(),
    param("noise", Fault, SHARE, Value("0")).with_misnomers(&["temperature"]),
    graph_param("grid").prominent(),
    POSITIONS,
];

/// Where the page draws the nodes. It does not affect the run.
pub(super) const POSITIONS: Param =
    param("positions", Label, ParamType::Numbers { max: POSITION_MAX }, Nothing);

/// The largest coordinate in `positions`, which corresponds to the right or bottom edge of the
/// picture.
const POSITION_MAX: u32 = 1000;
/// The largest network that may have `positions`. The page draws larger ones in layouts that do not
/// use them.
const POSITIONED_NODES_MAX: u32 = 60;

/// Rejects the setting `positions`, which places the nodes in the page's drawing, unless it has an
/// x and a y for each of the `n` nodes and the network is small enough.
pub(super) fn check_positions(reader: &mut ParamReader, n: u32) {
    let Some(ParamValue::Numbers(numbers)) = reader.settings.get("positions") else { return };
    if numbers.len() != 2 * n as usize || n > POSITIONED_NODES_MAX {
        reader.reject_value("positions", Allowed::Points { count: n, max: POSITIONED_NODES_MAX });
    }
}

/// Rejects a `timeout` in the schedule of a vote with random turns, whose nodes have no timers.
pub(super) fn check_timeouts(reader: &mut ParamReader) {
    let Some(ParamValue::Schedule(schedule)) = reader.settings.get("schedule") else { return };
    let timeout =
        schedule.split(',').find(|entry| entry.trim().starts_with("timeout-")).map(String::from);
    if let Some(entry) = timeout
        && reader.settings.choice("update") == Some("random")
    {
        reader.refuse_value(
            "schedule",
            &entry,
            Allowed::Either { one: "timeout", other: "update=random" },
        );
    }
}

/// The longest delay of a vote among more than [`NODES_MAX`] nodes, with which the ticks of all its
/// turns still fit into 64 bits.
const HUGE_DELAY_MAX: u64 = 100_000_000;

/// Rejects the faults of the network in a vote among more than [`NODES_MAX`] nodes, because only the
/// engine can simulate them.
pub(super) fn check_huge_vote(reader: &mut ParamReader, n: u32) {
    if u64::from(n) <= NODES_MAX {
        return;
    }
    for key in ["schedule", "loss", "churn", "latency", "delay"] {
        let is_possible = match reader.settings.get(key) {
            None | Some(ParamValue::Share(0)) => true,
            Some(ParamValue::Time(delay)) => delay <= HUGE_DELAY_MAX,
            _ => false,
        };
        if !is_possible {
            reader.reject_value(key, Allowed::HugeVote { max: NODES_MAX as u32 });
        }
    }
}

/// Rejects the settings that wait for a vote to settle, if it has noise.
pub(super) fn check_noise(reader: &mut ParamReader) {
    if reader.settings.share("noise").unwrap_or(0) == 0 {
        return;
    }
    if reader.choice("stop") == "decided" {
        reader.reject_value("stop", Allowed::Either { one: "stop=decided", other: "noise" });
    }
    if reader.int("stable") > 0 {
        reader.reject_value("stable", Allowed::Either { one: "stable", other: "noise" });
    }
}

/// Builds a [`VotingConfig`] from the settings. `among_all` selects the vote among all nodes, which
/// is synchronous and counts a node's own value.
pub(crate) fn configure(reader: &ParamReader, members: &Members, among_all: bool) -> Config {
    let rounds = reader.settings.int("rounds").map(|rounds| rounds as Round);
    let probability = reader.settings.share("noise").unwrap_or(0);
    let noise = (probability > 0).then(|| Noise {
        probability,
        values: reader.int("values"),
        seed: members.seed(),
    });
    Config::new(VotingConfig {
        noise,
        rule: VoteRule::from_name(reader.choice("rule")),
        tie: Tie::from_name(reader.choice("tie")),
        update: if among_all { Update::Sync } else { Update::from_name(reader.choice("update")) },
        own_vote: among_all || reader.choice("own_vote") == "on",
        sample: reader.settings.int("sample").map(|size| size as u8),
        stop: Stop::from_name(reader.choice("stop")),
        stable: reader.int("stable") as Round,
        rounds: rounds.or(noise.map(|_| NOISY_ROUNDS)).unwrap_or_else(|| default_rounds(members)),
    })
}
