//! The report on a majority vote.

use super::fast_evaluation::VoteEvaluation;
use super::params::{Stop, VotingConfig};
use super::properties::judge_evaluation;
use super::vote_counts::VoteCounts;
use bivouac_protocol::limit::Limit;
use bivouac_protocol::monitor::Judgement;
use bivouac_protocol::report::{Measure, Measures, WINNER, measure};
use bivouac_protocol::run_result::RunResult;
use bivouac_protocol::{ProtocolReport, Scenario, rounding};
use bivouac_sim::engine::{Engine, Observation};
use bivouac_sim::{Round, Value};

pub(crate) const MEASURES: &[Measure] = &[
    WINNER,
    measure("winner_pm", "per_mille"),
    measure("lost_rounds", "rounds"),
    measure("stuck_period", "rounds"),
    measure("stuck_since", "rounds"),
    measure("wrong_stops", "nodes"),
];

/// The report on a finished run.
pub(super) fn build_report(scenario: &Scenario, engine: &Engine, _: &Judgement) -> ProtocolReport {
    let observation = engine.observation().expect("an observer watches each vote");
    let tally = engine.trace().tally();
    let report = from_final_state(scenario, observation, &engine.held_values(), &tally.decisions);
    ProtocolReport { held_values: tally.held_values.clone(), ..report }
}

/// Builds the report on a `vote` that was computed round by round, without simulating messages.
pub(super) fn from_evaluation(scenario: &Scenario, vote: &VoteEvaluation) -> ProtocolReport {
    let report =
        from_final_state(scenario, vote.observation(), &vote.held_values(), &vote.decisions);
    ProtocolReport { limit: vote.limit.or(report.limit), ..report }
}

/// Builds the summary that sweeps need from a `vote` that was computed without a trace.
pub(super) fn run_result(scenario: &Scenario, vote: &VoteEvaluation) -> RunResult {
    let ProtocolReport { rounds, limit, measures, .. } = from_evaluation(scenario, vote);
    let judgement = judge_evaluation(scenario, vote);
    RunResult { limit, ..RunResult::new(judgement, rounds, vote.sent, measures) }
}

/// Builds the report from the final state of a vote: each node's value in `held_values`, and its
/// decision in `decided`.
fn from_final_state(
    scenario: &Scenario,
    observation: &Observation,
    held_values: &[Option<Value>],
    decided: &[Option<(Value, Round)>],
) -> ProtocolReport {
    // With `stop=agreed`, nodes never decide. If the vote converged, their final values count as
    // decisions.
    let decisions = if scenario.config::<VotingConfig>().stop == Stop::Decided {
        decided.iter().map(|decided| decided.map(|(value, _)| value)).collect()
    } else {
        held_values.iter().map(|value| value.filter(|_| observation.goal_round.is_some())).collect()
    };
    let rounds = observation.goal_round.unwrap_or(observation.rounds);
    ProtocolReport {
        limit: observation.is_out_of_rounds.then_some(Limit::Rounds { rounds: observation.rounds }),
        measures: compute_measures(scenario, observation, held_values, decided),
        ..ProtocolReport::from_decisions(decisions, rounds)
    }
}

fn compute_measures(
    scenario: &Scenario,
    observation: &Observation,
    held_values: &[Option<Value>],
    decided: &[Option<(Value, Round)>],
) -> Measures {
    let mut measures = Measures::new();
    if observation.unanimous.is_some() {
        measures.insert("lost_rounds".into(), u64::from(observation.lost_rounds));
    }
    if let Some((period, since)) = observation.cycle {
        measures.insert("stuck_period".into(), u64::from(period));
        measures.insert("stuck_since".into(), u64::from(since));
    }
    let counts =
        VoteCounts::of(scenario.correct_nodes().filter_map(|node| held_values[node as usize]));
    let leaders = counts.leading_values();
    // In a sampled vote the lead changes by chance, so the leader of an unfinished run has not won.
    // A vote with noise has no other end than its last round.
    let VotingConfig { sample, noise, .. } = scenario.config();
    let is_open = sample.is_some() && noise.is_none() && observation.goal_round.is_none();
    if !is_open && let [winner] = leaders[..] {
        measures.insert("winner".into(), winner.0.into());
    }
    if let Some(&leader) = leaders.first() {
        let share =
            rounding::scaled_ratio(counts.count(leader).into(), counts.total().into(), 1_000);
        measures.insert("winner_pm".into(), share);
    }
    if decided.iter().any(Option::is_some) {
        // Count the decisions that differ from the final majority. If several values tie for it,
        // all of them count as right.
        let decisions = scenario.correct_nodes().filter_map(|node| decided[node as usize]);
        let wrong = decisions.filter(|(value, _)| !leaders.contains(value));
        measures.insert("wrong_stops".into(), wrong.count() as u64);
    }
    measures
}
