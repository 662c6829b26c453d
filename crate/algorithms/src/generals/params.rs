//! The parameters of OM(m), and the validation of relay paths that a schedule refers to.

use super::ties::Tie;
use bivouac_protocol::{Config, Members};
use bivouac_scenario::params::Fallback::{Derived, Value};
use bivouac_scenario::params::Role::{Algorithm, Fault, Network, Size};
use bivouac_scenario::params::groups::{N, UNTIL, strategy};
use bivouac_scenario::params::{Param, choice, names, param};
use bivouac_scenario::{ATTACK, Allowed, ParamReader, ParamType, RETREAT, choice};
use bivouac_sim::NodeId;
use bivouac_sim::byzantine_strategies::Strategy;
use bivouac_sim::rng::Purpose;
use bivouac_sim::rng::draw;

/// The strategies that traitors can follow, by their names in links. What each one sends is defined in
/// `crate/sim/src/byzantine_strategies.rs`.
pub(super) const STRATEGIES: [(&str, Strategy); 9] = [
    ("honest", Strategy::Honest),
    ("retreat", Strategy::Constant(RETREAT)),
    ("attack", Strategy::Constant(ATTACK)),
    ("flip", Strategy::Flip),
    ("alternate", Strategy::Alternate),
    ("split", Strategy::Split(ATTACK, RETREAT)),
    ("equivocate", Strategy::Equivocate),
    ("silent", Strategy::Silent),
    ("random", Strategy::Random),
];

/// The RNG stream for the commander's order (`order=random`).
const COMMANDER_ORDER_DRAWS: Purpose = Purpose(2);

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

/// The maximum number of generals. With m = 1, that many send about a million messages.
const GENERALS_MAX: u64 = 1_000;

#[rustfmt::skip]
pub(super) const PARAMS: &[Param] = &[
    Param { kind: ParamType::Int { min: 1, max: GENERALS_MAX }, unit: "generals", ..N },
    param("m", Size, ParamType::Int { min: 0, max: GENERALS_MAX }, Derived("min(t, n - 2)"))
        .unit("rounds").prominent(),
    strategy(&names(&STRATEGIES), "retreat"),
    param("order", Algorithm, choice(Order::NAMES), Value("attack")).prominent(),
    param("rule", Algorithm, choice(Rule::NAMES), Value("recursive")).prominent(),
    param("tie", Algorithm, choice(Tie::NAMES), Value("retreat")).needs(&[("rule", &["flat"])]),
    param("messengers", Network, choice(&["own", "each"]), Value("own")).prominent(),
    // In OM(m), `until` is classed as a fault rather than an algorithm setting: the generals stop
    // waiting at that time, so later messages are in effect lost.
    Param { role: Fault, ..UNTIL },
];

/// Validates the settings and builds an [`OmConfig`].
pub(super) fn configure(reader: &mut ParamReader, members: &Members) -> Config {
    let deepest = members.n.saturating_sub(2);
    reader.at_most("m", 0, deepest, "n - 2");
    let m = reader.settings.int("m").map(|m| m as u32);
    Config::new(OmConfig {
        m: m.unwrap_or(deepest.min(members.faulty.len() as u32)),
        order: match Order::named(reader.word("order")) {
            Order::Attack => ATTACK,
            Order::Retreat => RETREAT,
            Order::Random => {
                bivouac_sim::Value((draw(members.seed, COMMANDER_ORDER_DRAWS, &[]) & 1) as u8)
            }
        },
        rule: Rule::named(reader.word("rule")),
        tie: Tie::named(reader.word("tie")),
    })
}

/// Validates the relay path `hops` of a message to `to`. Returns `None` for a valid path, and
/// otherwise a description of the allowed paths.
pub(super) fn path_error(hops: &[u16], to: NodeId, n: u32, m: u32) -> Option<Allowed> {
    let repeats = (1..hops.len()).any(|index| hops[..index].contains(&hops[index]));
    let known = hops.iter().all(|&hop| NodeId::from(hop) < n && NodeId::from(hop) != to);
    let wrong = hops.first() != Some(&0) || repeats || !known || hops.len() as u32 > m + 1;
    wrong.then_some(Allowed::PathsUpTo { max: n - 1, hops: m + 1 })
}
