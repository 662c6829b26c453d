//! Predicts the outcome of OM(m) without running it: how many messages with each order every
//! general receives, and what it decides. This also works for runs that are too large to simulate.

use super::COMMANDER;
use super::fast_evaluation::{self, Evaluator};
use super::params::{OmConfig, Rule, commander_order};
use super::properties::{judge_decisions, rule_outcome};
use super::report::RuleOutcome;
use super::ties::{RECURSIVE_TIE, majority};
use bivouac_protocol::Scenario;
use bivouac_protocol::monitor::{Verdict, Verdicts};
use bivouac_protocol::report::{ValueLabel, value_labels};
use bivouac_protocol::run::too_many_messages_error;
use bivouac_scenario::{ATTACK, Alphabet, ValueName};
use bivouac_sim::byzantine_strategies::Strategy;
use bivouac_sim::trace::Record;
use bivouac_sim::{NodeId, Value};
use serde::Serialize;

/// The maximum number of relay paths that are evaluated to predict the decisions before a run, so
/// that validating a scenario stays fast while the user types.
const PATHS_MAX: u128 = 1 << 18;

/// The fields that the generals add to the description of a scenario that is computed before it is
/// run. SM(m) has only `m` and `order`.
#[derive(Clone, Debug, Default, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct GeneralsPreview {
    /// The depth of OM(m) or SM(m).
    pub m: u32,
    /// The commander's order before any lie. `None` if every general observes.
    pub order: Option<ValueName>,
    /// The predicted outcome, if the traitors' strategy is simple enough for a closed formula.
    pub forecast: Option<Forecast>,
    /// The decisions of the loyal lieutenants under OM(m). Only computed if the run is too large to
    /// simulate.
    pub loyal_decisions: Option<LoyalDecisions>,
    /// The decisions and verdicts under the decision rule that the scenario selects (recursive or
    /// flat). Only computed if the run is too large to simulate.
    pub result: Option<ResultWithoutRun>,
}

/// The result of a run that is too large to carry out.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct ResultWithoutRun {
    /// The decision of each loyal lieutenant, by id.
    pub decisions: Vec<ValueLabel>,
    /// The verdict on each property, by name.
    #[cfg_attr(feature = "types", ts(as = "std::collections::BTreeMap<String, Verdict>"))]
    pub verdict: Verdicts,
}

impl ResultWithoutRun {
    fn new(scenario: &Scenario, decisions: &[Option<Value>]) -> Self {
        let if_loyal =
            |(value, node): (&Option<Value>, NodeId)| value.filter(|_| scenario.is_honest(node));
        let values: Vec<_> = decisions.iter().zip(0..).map(if_loyal).collect();
        Self {
            decisions: value_labels(scenario, &values),
            verdict: judge_decisions(scenario, &values).verdicts,
        }
    }
}

impl GeneralsPreview {
    pub(super) fn new(scenario: &Scenario) -> Self {
        let om: &OmConfig = scenario.config();
        let is_too_large = too_many_messages_error(scenario, Record::Everything).is_some();
        let generals = forecast_generals(scenario);
        let evaluated = (is_too_large && om.is_classic())
            .then(|| fast_evaluation::decisions(scenario, PATHS_MAX))
            .flatten();
        let loyal_decisions = evaluated.as_ref().and_then(|it| LoyalDecisions::new(scenario, it));
        let decisions = match &generals {
            Some(generals) => Some(decisions_under(om.rule, generals)),
            None => evaluated.filter(|_| om.rule == Rule::Recursive),
        };
        Self {
            m: om.m,
            order: commander_order(scenario)
                .map(|it| scenario.value_names()[usize::from(it.0)].clone()),
            forecast: generals.map(|it| Forecast::new(scenario, &it)),
            loyal_decisions,
            result: decisions
                .filter(|_| is_too_large)
                .map(|it| ResultWithoutRun::new(scenario, &it)),
        }
    }
}

/// The outcome of a run as predicted by a closed formula.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Forecast {
    /// For each general, how many messages with each order reach it.
    pub heard: Vec<HeardCounts>,
    /// The decisions and verdicts under `rule=flat`, where every received message is one vote.
    pub flat: RuleOutcome,
    /// The decisions and verdicts under the recursive majorities of OM(m).
    pub recursive: RuleOutcome,
}

impl Forecast {
    fn new(scenario: &Scenario, generals: &[GeneralForecast]) -> Self {
        let heard = generals.iter().map(|general| HeardCounts {
            a: general.attack.to_string(),
            r: general.retreat.to_string(),
            decision: general.flat.map(|value| Alphabet::ORDERS.name(value)),
        });
        Self {
            heard: heard.collect(),
            flat: rule_outcome(scenario, &decisions_under(Rule::Flat, generals)),
            recursive: rule_outcome(scenario, &decisions_under(Rule::Recursive, generals)),
        }
    }
}

/// How many messages with each order one general receives.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct HeardCounts {
    /// The number of received messages that say attack, as a string because it may be huge.
    pub a: String,
    /// The number of received messages that say retreat, as a string because it may be huge.
    pub r: String,
    /// The general's decision under `rule=flat`, where every received message is one vote.
    pub decision: ValueLabel,
}

/// The decisions of the loyal lieutenants under OM(m), computed without simulating the messages.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct LoyalDecisions {
    /// The decision of each node; `None` for the commander and for traitors.
    pub decisions: Vec<ValueLabel>,
    /// The verdict on agreement (IC1): all loyal lieutenants decide the same.
    pub agreement: Verdict,
    /// The verdict on validity (IC2): the loyal lieutenants obey a loyal commander.
    pub validity: Verdict,
    /// The number of relay paths that had to be evaluated to compute these decisions.
    #[cfg_attr(feature = "types", ts(type = "number"))]
    pub paths: u64,
}

impl LoyalDecisions {
    /// Judges the `decisions` of the fast evaluation. Returns `None` if the scenario needs the
    /// engine.
    fn new(scenario: &Scenario, decisions: &[Option<Value>]) -> Option<Self> {
        let paths = Evaluator::new(scenario)?.paths_to_visit() as u64;
        let RuleOutcome { decisions, agreement, validity } = rule_outcome(scenario, decisions);
        Some(Self { decisions, agreement, validity, paths })
    }
}

/// What one general receives and decides.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct GeneralForecast {
    /// The number of messages that the general receives with the order ATTACK.
    attack: u128,
    /// The number of messages that the general receives with the order RETREAT.
    retreat: u128,
    /// The decision under `rule=flat`, where every received message is one vote. `None` for the
    /// commander.
    flat: Option<Value>,
    /// The decision of OM(m); `None` for the commander.
    recursive: Option<Value>,
}

/// The decision of each general under `rule`.
fn decisions_under(rule: Rule, generals: &[GeneralForecast]) -> Vec<Option<Value>> {
    let decision = |general: &GeneralForecast| match rule {
        Rule::Flat => general.flat,
        Rule::Recursive => general.recursive,
    };
    generals.iter().map(decision).collect()
}

/// Predicts the outcome of a run in which the traitors always send one fixed value, or the truth.
/// Returns `None` for any other run, and if a count overflows 128 bits.
fn forecast_generals(scenario: &Scenario) -> Option<Vec<GeneralForecast>> {
    let om: &OmConfig = scenario.config();
    if !om.is_classic() || !scenario.is_reliable() || scenario.until.is_some() {
        return None;
    }
    let lie = match scenario.strategy {
        Strategy::Honest => None,
        Strategy::Constant(lie) => Some(lie),
        _ => return None,
    };
    (0..scenario.n).map(|node| forecast_general(scenario, lie, node)).collect()
}

/// The number of relay paths to one receiver with at most `m` relays each, if `relay_count`
/// generals can relay. Each ordering of the same relays is a separate path. Returns `None` on
/// overflow.
fn relay_path_count(relay_count: u128, m: u32) -> Option<u128> {
    let mut term = 1_u128;
    let mut sum = 1_u128;
    for j in 0..u128::from(m).min(relay_count) {
        term = term.checked_mul(relay_count - j)?;
        sum = sum.checked_add(term)?;
    }
    Some(sum)
}

/// Predicts what one general receives and decides if all traitors always send `lie`. A message
/// carries the true order if all generals on its relay path are loyal, and otherwise the lie.
fn forecast_general(
    scenario: &Scenario,
    lie: Option<Value>,
    node: NodeId,
) -> Option<GeneralForecast> {
    if node == COMMANDER {
        return Some(GeneralForecast { attack: 0, retreat: 0, flat: None, recursive: None });
    }
    let om: &OmConfig = scenario.config();
    let order = lie.filter(|_| !scenario.is_honest(COMMANDER)).unwrap_or(om.order);
    let relays = u128::from(scenario.n - 2);
    let contradicts = om.m > 0 && lie.is_some_and(|lie| lie != order);
    let liars = scenario.faulty.iter().filter(|&&id| contradicts && id != node).count() as u128;
    let by_value = |for_order, against_order| {
        if order == ATTACK { (for_order, against_order) } else { (against_order, for_order) }
    };
    let truthful = relay_path_count(relays - liars, om.m)?;
    let (attack, retreat) = by_value(truthful, relay_path_count(relays, om.m)? - truthful);
    let flat = majority(&[retreat, attack], om.tie.decision(order));
    // Along a path of loyal relays, the majority at the deepest level has the fewest votes for the
    // true order. All majorities above it have the same result, so computing the deepest one is
    // enough.
    let loyal_left = (relays - liars).saturating_sub(om.m.saturating_sub(1).into());
    let votes = by_value(1 + loyal_left, liars);
    let recursive = majority(&[votes.1, votes.0], RECURSIVE_TIE);
    Some(GeneralForecast { attack, retreat, flat: Some(flat), recursive: Some(recursive) })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_decisions_of_the_loyal_need_few_paths() {
        let text = "alg=om&n=19&m=6&faulty=0,14,15,16,17,18&strategy=split&order=attack";
        let scenario = Scenario::parse(&crate::REGISTRY, text).expect("a valid text");
        let loyal_decisions = GeneralsPreview::new(&scenario).loyal_decisions.expect("few paths");
        assert_eq!(loyal_decisions.agreement, Verdict::Held);
        assert_eq!(loyal_decisions.decisions.iter().flatten().count(), 13);
        assert!(loyal_decisions.paths < 2_000, "{}", loyal_decisions.paths);
    }
}
