//! The parameters of OM(m) and SM(m), and the validation of relay paths that a schedule refers to.

use super::ties::Tie;
use bivouac_protocol::{Config, Members, Scenario};
use bivouac_scenario::params::Fallback::{Derived, Value};
use bivouac_scenario::params::Role::{Algorithm, Fault, Network, Size};
use bivouac_scenario::params::groups::{COMPLETE_GRAPH, N, UNTIL, strategy_param};
use bivouac_scenario::params::{Param, choice, choice_names, param};
use bivouac_scenario::{
    ATTACK, Allowed, Notice, ParamReader, ParamType, ParamValue, RETREAT, choice,
};
use bivouac_sim::NodeId;
use bivouac_sim::byzantine_strategies::Strategy;
use bivouac_sim::message_key::HOPS_MAX;
use bivouac_sim::rng::Purpose;
use bivouac_sim::rng::draw;

/// The strategies that traitors can follow, by their names in links. What each one sends is defined
/// in
/// `crate/sim/src/byzantine_strategies.rs`.
pub(super) const STRATEGIES: [(&str, Strategy); 10] = [
    ("honest", Strategy::Honest),
    ("retreat", Strategy::Constant(RETREAT)),
    ("attack", Strategy::Constant(ATTACK)),
    ("flip", Strategy::Flip),
    ("alternate", Strategy::Alternate),
    ("alternate_even", Strategy::AlternateEven),
    ("split", Strategy::Split(ATTACK, RETREAT)),
    ("equivocate", Strategy::Equivocate),
    ("silent", Strategy::Silent),
    ("random", Strategy::Random),
];

/// The parameters of OM(m).
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct OmConfig {
    /// The depth m of OM(m): how many times a value is relayed.
    pub m: u32,
    /// The commander's order, before any lie.
    pub order: bivouac_sim::Value,
    /// How a lieutenant decides from the values that it received: by recursive majorities, or by
    /// one flat count of all of them.
    pub rule: Rule,
    /// What a lieutenant decides if `rule=flat` gives both orders the same number of votes.
    pub tie: Tie,
}

/// The parameters of SM(m).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct SmConfig {
    /// The depth m of SM(m): the most lieutenants that sign one message.
    pub m: u32,
    /// The commander's order, before any lie.
    pub order: bivouac_sim::Value,
}

/// The commander's order before any lie, if the scenario's algorithm is OM(m) or SM(m).
pub fn commander_order(scenario: &Scenario) -> Option<bivouac_sim::Value> {
    let oral = scenario.config.get::<OmConfig>().map(|om| om.order);
    oral.or_else(|| scenario.config.get::<SmConfig>().map(|sm| sm.order))
}

choice! {
    /// The values of the key `order`: what the commander orders.
    Order {
        /// The commander orders an attack.
        Attack = "attack",
        /// The commander orders a retreat.
        Retreat = "retreat",
        /// The order is drawn from the seed.
        Random = "random",
    }
}

choice! {
    /// The values of the key `rule`: how a lieutenant decides from the messages that it has
    /// received.
    Rule {
        /// The rule of OM(m): take majorities recursively, from the longest relay paths up to the
        /// order.
        Recursive = "recursive",
        /// Take a single majority in which every received message is one vote. Lamport's theorem
        /// does not cover this rule.
        Flat = "flat",
    }
}

/// The maximum number of generals in OM(m). With m = 1, that many send about a million messages.
const ORAL_GENERALS_MAX: u64 = 1_000;
/// The maximum number of generals in SM(m). That many send almost a million messages if each
/// passes on both orders.
pub const SIGNED_GENERALS_MAX: u64 = 700;
/// The greatest m of SM(m): a path has room for the commander and this many lieutenants.
pub const SIGNED_DEPTH_MAX: u64 = HOPS_MAX as u64 - 1;

/// The parameters of OM(m).
#[rustfmt::skip]
pub(super) fn oral_params() -> Vec<Param> {
    with_common_params(ORAL_GENERALS_MAX, ORAL_GENERALS_MAX, &[
        param("rule", Algorithm, choice(Rule::NAMES), Value("recursive")).prominent(),
        param("tie", Algorithm, choice(Tie::NAMES), Value("retreat")).needs(&[("rule", &["flat"])]),
        param("messengers", Network, choice(&["own", "each", "lockstep"]), Value("own")).prominent(),
    ])
}

/// The parameters of SM(m).
pub(super) fn signed_params() -> Vec<Param> {
    let messengers = param("messengers", Network, choice(&["lockstep"]), Value("lockstep"));
    with_common_params(SIGNED_GENERALS_MAX, SIGNED_DEPTH_MAX, &[messengers])
}

/// The parameters that both algorithms have, around the algorithm's `specific`.
fn with_common_params(generals_max: u64, depth_max: u64, specific: &[Param]) -> Vec<Param> {
    let depths = ParamType::Int { min: 0, max: depth_max };
    let common = [
        Param { kind: ParamType::Int { min: 1, max: generals_max }, unit: "generals", ..N },
        param("m", Size, depths, Derived("min(t, n - 2)")).unit("rounds").prominent(),
        strategy_param(const { &choice_names(&STRATEGIES) }, "retreat"),
        param("order", Algorithm, choice(Order::NAMES), Value("attack")).prominent(),
    ];
    // Here `until` is classed as a fault rather than an algorithm setting: the generals stop
    // waiting at that time, so later messages are in effect lost.
    [&common, specific, &[Param { role: Fault, ..UNTIL }], COMPLETE_GRAPH].concat()
}

/// Validates the settings and builds an [`OmConfig`].
pub(super) fn configure_oral(reader: &mut ParamReader, members: &Members) -> Config {
    Config::new(OmConfig {
        m: read_depth(reader, members),
        order: read_order(reader, members),
        rule: Rule::from_name(reader.choice("rule")),
        tie: Tie::from_name(reader.choice("tie")),
    })
}

/// Validates the settings and builds an [`SmConfig`]. If the number of traitors calls for a greater
/// m than SM(m) allows, that is an error, because a smaller m would silently lose the guarantee.
pub(super) fn configure_signed(reader: &mut ParamReader, members: &Members) -> Config {
    let m = read_depth(reader, members);
    let max = SIGNED_DEPTH_MAX as u32;
    if m > max {
        reader.refuse_value("m", &m.to_string(), Allowed::SignedDepth { max });
        reader.settings.set("m", ParamValue::Int(SIGNED_DEPTH_MAX));
    }
    Config::new(SmConfig { m: m.min(max), order: read_order(reader, members) })
}

fn read_depth(reader: &mut ParamReader, members: &Members) -> u32 {
    let deepest = members.n.saturating_sub(2);
    reader.at_most("m", 0, deepest, "n - 2");
    reader.settings.int("m").map_or(deepest.min(members.faulty.len() as u32), |m| m as u32)
}

fn read_order(reader: &ParamReader, members: &Members) -> bivouac_sim::Value {
    match Order::from_name(reader.choice("order")) {
        Order::Attack => ATTACK,
        Order::Retreat => RETREAT,
        Order::Random => {
            bivouac_sim::Value((draw(members.seed, Purpose::COMMANDER_ORDER, &[]) & 1) as u8)
        }
    }
}

/// A notice if the m + 1 rounds of a run in lockstep are over long before churn begins.
pub(super) fn notices(scenario: &Scenario, m: u32) -> Vec<Notice> {
    let end = scenario.network.round_ticks().map(|ticks| ticks * u64::from(m + 1));
    let warm_up = scenario.network.churn.and_then(|churn| churn.warm_up);
    let is_over = end.zip(warm_up).is_some_and(|(end, it)| end + 5 * it.sd < it.mean);
    if is_over && scenario.schedule.is_empty() {
        scenario.ineffective_key_notices(&["churn"], "warm_up")
    } else {
        Vec::new()
    }
}

/// Validates the relay path `hops` of a message to `to`. Returns `None` for a valid path, and
/// otherwise a description of the allowed paths.
pub(super) fn path_error(hops: &[u16], to: NodeId, n: u32, m: u32) -> Option<Allowed> {
    let has_repeated_hop = (1..hops.len()).any(|index| hops[..index].contains(&hops[index]));
    let are_hops_valid = hops.iter().all(|&hop| NodeId::from(hop) < n && NodeId::from(hop) != to);
    let is_invalid = hops.first() != Some(&0)
        || has_repeated_hop
        || !are_hops_valid
        || hops.len() as u32 > m + 1;
    is_invalid.then_some(Allowed::PathsUpTo { max: n - 1, hops: m + 1 })
}
