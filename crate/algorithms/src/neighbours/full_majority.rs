//! Majority among all nodes: every node sends its value to all others, and adopts the majority of
//! the received values and its own (Thomas 1979 for the idea).
//!
//! It is the vote of [`super`] in a complete graph, with two differences: all vote at
//! the same time, and a node's own value counts as a vote.

use super::params::{POSITIONS, Stop, Update, VoteRule, VotingConfig};
use super::ties::Tie;
use bivouac_protocol::Scenario;
use bivouac_scenario::params::Fallback::Value;
use bivouac_scenario::params::{Param, Role, choice, param};
use bivouac_sim::byzantine_strategies::Strategy;
use bivouac_sim::network::Normal;
use bivouac_sim::network::topology::Graph;

#[rustfmt::skip]
pub(super) const PARAMS: &[Param] = &[
    param("rule", Role::Algorithm, choice(VoteRule::NAMES), Value("plurality")).prominent(),
    param("tie", Role::Algorithm, choice(Tie::NAMES), Value("lowest"))
        .needs(&[("rule", &["plurality"])]).prominent(),
    POSITIONS,
];

/// Whether a vote ends after round 1, whatever its inputs are: all correct nodes count the same
/// votes, and the rule gives them the same winner.
pub(super) fn ends_in_one_round(scenario: &Scenario) -> bool {
    use Strategy::{Flip, Honest, Random, Same, Silent, Stubborn};
    let voting: &VotingConfig = scenario.config();
    let has_liars = scenario.may_have_faulty();
    let counts_all = voting.own_vote && voting.sample.is_none() && voting.noise.is_none();
    let is_among_all =
        scenario.graph == Graph::Complete && voting.update == Update::Sync && counts_all;
    let lies_alike = matches!(scenario.strategy, Honest | Same | Random | Flip | Silent | Stubborn);
    let count_the_same =
        is_among_all && delivers_first_round(scenario) && (lies_alike || !has_liars);
    let all_vote = !has_liars || scenario.strategy != Silent;
    let has_majority = scenario.values == 2 && scenario.n % 2 == 1 && all_vote;
    let has_winner = match voting.rule {
        VoteRule::Plurality => has_majority || voting.tie == Tie::Lowest,
        VoteRule::Strict => has_majority,
        VoteRule::TwoThirds => false,
    };
    let ends_at_agreement = voting.stop == Stop::Agreed && voting.stable == 0;
    count_the_same && has_winner && ends_at_agreement && scenario.correct_nodes().next().is_some()
}

/// Whether no vote of round 1 is lost or changed. With `network=p2psimpy`, churn begins only after a
/// warm-up, which is practically never six standard deviations shorter than its mean.
fn delivers_first_round(scenario: &Scenario) -> bool {
    let outlasts_round = |warm_up: Normal| warm_up.mean > scenario.slot_ticks() + 6 * warm_up.sd;
    scenario.network.churn.is_none_or(|churn| churn.warm_up.is_some_and(outlasts_round))
        && scenario.network.loss == 0
        && scenario.schedule.is_empty()
}
