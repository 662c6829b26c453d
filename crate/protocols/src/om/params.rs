//! The parameters of oral messages, and which lies its messages can carry.

use crate::protocol::{Config, Participants, purposes};
use bivouac_scenario::params::Fallback::{Derived, Nothing, Required, Value};
use bivouac_scenario::params::Group::{Algorithm, Generals, Network};
use bivouac_scenario::params::{Param, choice, param};
use bivouac_scenario::{ATTACK, Allowed, Lie, ParamReader, ParamType, RETREAT, choice};
use bivouac_sim;
use bivouac_sim::NodeId;
use bivouac_sim::message_key::MessageKey;
use bivouac_sim::rng::draw;

/// The parameters of OM(m).
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct OmConfig {
    /// How many times reports are relayed.
    pub m: u32,
    /// The commander's order, before any lie.
    pub order: bivouac_sim::Value,
    /// Which rule decides.
    pub rule: Rule,
    /// The decision if the flat count is a tie.
    pub tie: Tie,
}

choice! {
    /// The commander's order: whether the city can be attacked.
    Order {
        /// The city can be attacked.
        Attack = "a",
        /// It cannot.
        Retreat = "r",
        /// Chance decides.
        Random = "random",
    }
}

choice! {
    /// Which of two rules decides.
    Rule {
        /// OM(m): the majority of each level of reports, up to the first.
        Recursive = "recursive",
        /// Every report counts as a vote.
        Flat = "flat",
    }
}

choice! {
    /// The decision if the flat count is a tie. A tie in OM(m) is always RETREAT.
    Tie {
        /// The default order.
        Retreat = "retreat",
        /// The order as the commander sent it.
        First = "first",
    }
}

/// The most generals; with m = 1 they send about a million messages.
pub(super) const GENERALS_MAX: u64 = 1_000;

/// What faulty generals may do.
const STRATEGIES: &[&str] =
    &["honest", "retreat", "attack", "flip", "alternate", "split", "random", "silent", "scripted"];

#[rustfmt::skip]
pub(super) const PARAMS: &[Param] = &[
    param("n", Generals, ParamType::Int { min: 1, max: GENERALS_MAX }, Required).unit("generals"),
    param("m", Algorithm, ParamType::Int { min: 0, max: GENERALS_MAX }, Derived("min(t, n - 2)"))
        .unit("rounds"),
    param("order", Algorithm, choice(Order::NAMES), Value("a")),
    param("rule", Algorithm, choice(Rule::NAMES), Value("recursive")),
    param("tie", Algorithm, choice(Tie::NAMES), Value("retreat")),
    param("adv", Generals, choice(STRATEGIES), Value("retreat")),
    param("say", Generals, ParamType::Paths, Nothing),
    param("messengers", Network, choice(&["own", "each"]), Value("own")),
    param("timeout", Network, ParamType::Int { min: 1, max: 1_000_000_000_000_000 }, Nothing)
        .unit("ticks"),
];

/// Reads the parameters.
pub(super) fn configure(reader: &mut ParamReader, participants: &Participants) -> Config {
    let deepest = participants.n.saturating_sub(2);
    reader.at_most("m", (0, deepest), "n - 2");
    let m = reader.optional_int("m").map(|m| m as u32);
    Config::new(OmConfig {
        m: m.unwrap_or(deepest.min(participants.faulty.len() as u32)),
        order: match Order::named(reader.word("order")) {
            Order::Attack => ATTACK,
            Order::Retreat => RETREAT,
            Order::Random => bivouac_sim::Value(
                (draw(participants.seed, purposes::COMMANDER_ORDER, &[]) & 1) as u8,
            ),
        },
        rule: Rule::named(reader.word("rule")),
        tie: Tie::named(reader.word("tie")),
    })
}

/// What would be allowed in place of a lie that no report can carry.
pub(super) fn lie_error(lie: &Lie, n: u32, m: u32) -> Option<Allowed> {
    let MessageKey::Path(path) = &lie.key else { return Some(Allowed::Type(ParamType::Paths)) };
    let hops = path.hops();
    let repeats = (1..hops.len()).any(|index| hops[..index].contains(&hops[index]));
    let known = hops.iter().all(|&hop| NodeId::from(hop) < n) && lie.to < n;
    let long = u32::from(path.round()) > m + 1;
    let wrong = hops[0] != 0 || repeats || !known || path.passes(lie.to) || long;
    wrong.then_some(Allowed::PathsUpTo { max: n - 1, hops: m + 1 })
}
