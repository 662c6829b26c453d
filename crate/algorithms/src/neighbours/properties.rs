//! The properties of majority votes. Convergence and validity concern the values that nodes hold.
//! Agreement concerns decisions, so it only applies with `stop=decided`.

use super::fast_evaluation::VoteEvaluation;
use super::params::{Stop, VotingConfig};
use super::vote_counts::VoteCounts;
use bivouac_protocol::Scenario;
use bivouac_protocol::monitor::{Finding, Judgement, Property, PropertyInfo, property_infos};
use bivouac_protocol::properties::{Nodes, Replay, judge_final_state, value_changes};
use bivouac_protocol::violation::{RunEnd, Violation, ViolationReason};
use bivouac_scenario::Alphabet;
use bivouac_sim::Value;
use bivouac_sim::engine::{Engine, Observation};
use bivouac_sim::trace::{EventKind, Trace};

type Values = Nodes<Value>;

fn name(value: Value) -> String {
    Alphabet::Letters.name(value).into()
}

fn value_properties(scenario: &Scenario) -> Vec<Property<Values>> {
    let inputs = scenario.inputs.clone();
    let voting: &VotingConfig = scenario.config();
    let is_sampled = voting.sample.is_some();
    // Noise can undo any state, so none decides a property.
    let has_noise = voting.noise.is_some();
    let kind = if is_sampled { "some_input" } else { "majority" };
    vec![
        Property::eventually("convergence", "convergence", move |nodes: &Values, is_over| {
            if has_noise { Finding::Open } else { nodes.check_convergence(is_over, &name) }
        }),
        Property::always("validity", kind, move |nodes, is_over| {
            if has_noise {
                Finding::Open
            } else {
                check_validity(nodes, &inputs, is_sampled, is_over)
            }
        }),
    ]
}

/// Checks validity: the value on which the correct nodes end must have been among the most common
/// of their inputs. In a sampled vote, a rare value wins now and then by design, so it only must
/// have been one of their inputs.
fn check_validity(nodes: &Values, inputs: &[Value], is_sampled: bool, is_over: bool) -> Finding {
    let [(_, Some(value))] = nodes.distinct_values()[..] else {
        return if is_over { Finding::Vacuous } else { Finding::Open };
    };
    let counts = VoteCounts::of(nodes.correct_nodes().map(|(node, _)| inputs[node as usize]));
    let leaders = counts.leading_values();
    if leaders.contains(&value) || (is_sampled && counts.count(value) > 0) {
        Finding::Held
    } else if !is_over {
        Finding::Open
    } else if is_sampled {
        Violation::new(ViolationReason::NotAnInput, Vec::new(), vec![name(value)]).into()
    } else {
        let values = vec![name(value), name(leaders[0])];
        Violation::new(ViolationReason::NotMostCommon, Vec::new(), values).into()
    }
}

fn decision_properties(scenario: &Scenario) -> Option<Vec<Property<Values>>> {
    let agreement = |nodes: &Values, is_over| nodes.check_agreement(is_over, &name);
    let nodes_decide = scenario.config::<VotingConfig>().stop == Stop::Decided;
    nodes_decide.then(|| vec![Property::always("agreement", "agreement", agreement)])
}

pub(super) fn list_properties(scenario: &Scenario) -> Vec<PropertyInfo> {
    property_infos(
        value_properties(scenario)
            .into_iter()
            .chain(decision_properties(scenario).unwrap_or_default())
            .collect(),
    )
}

/// How the vote ended: in a cycle, by reaching its goal, or after its last round. Returns `None` if
/// another limit, such as the time limit, stopped it first, or if it has noise and so no end.
fn run_end(scenario: &Scenario, observation: &Observation) -> Option<RunEnd> {
    let voting: &VotingConfig = scenario.config();
    match observation.cycle {
        _ if voting.noise.is_some() => None,
        Some((period, _)) => Some(RunEnd::Cycle { period }),
        None if observation.goal_round.is_some() => Some(RunEnd::Stop),
        None if observation.rounds < voting.rounds => None,
        // `chance` stays false even if the vote draws random numbers. Such a vote can still be
        // stuck forever, so the report must not suggest that it was only unlucky.
        None => Some(RunEnd::Rounds { rounds: observation.rounds, chance: false }),
    }
}

/// The judgement on a finished run.
pub(super) fn judge(scenario: &Scenario, engine: &Engine) -> Judgement {
    judge_trace(scenario, engine.trace(), engine.observation().expect("each vote has an observer"))
}

/// Evaluates the properties on the trace of a vote. `observation` says whether the nodes converged
/// or got stuck in a cycle.
pub(super) fn judge_trace(
    scenario: &Scenario,
    trace: &Trace,
    observation: &Observation,
) -> Judgement {
    let replay = Replay::new(scenario, trace, run_end(scenario, observation));
    let judge_on = |list, kind| replay.judge(list, Nodes::of(scenario), value_changes(trace, kind));
    let decided = decision_properties(scenario).map(|list| judge_on(list, EventKind::DECIDE));
    decided
        .into_iter()
        .fold(judge_on(value_properties(scenario), EventKind::HOLD), Judgement::merged_with)
}

/// Evaluates the properties on the final state of a `vote` that was computed without a trace.
pub(super) fn judge_evaluation(scenario: &Scenario, vote: &VoteEvaluation) -> Judgement {
    let end = run_end(scenario, vote.observation());
    let held = Nodes::of(scenario).with(vote.held_values());
    let decided = decision_properties(scenario).map(|list| {
        let decisions = vote.decisions.iter().map(|decided| decided.map(|(value, _)| value));
        judge_final_state(list, &Nodes::of(scenario).with(decisions), end)
    });
    decided
        .into_iter()
        .fold(judge_final_state(value_properties(scenario), &held, end), Judgement::merged_with)
}
