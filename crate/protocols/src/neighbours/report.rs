//! The report on a majority vote.

use super::evaluation::Evaluation;
use super::params::{Stop, VotingConfig};
use super::properties::judge_evaluation;
use super::vote_counts::VoteCounts;
use crate::protocol::report::{Measure, Measures, measure};
use crate::protocol::run_result::RunResult;
use crate::protocol::{ProtocolReport, Scenario};
use bivouac_sim::engine::{Engine, Observation};
use bivouac_sim::{Round, Value};

pub(crate) const MEASURES: &[Measure] = &[
    measure("lost_rounds", "rounds"),
    measure("stuck_period", "rounds"),
    measure("stuck_since", "rounds"),
    measure("wrong_stops", "nodes"),
];

/// The report on a finished run.
pub(super) fn report(scenario: &Scenario, engine: &Engine) -> ProtocolReport {
    let observation = engine.observation().expect("an observer watches each vote");
    let (held, decided) = (engine.held(), &engine.trace().tally().decided);
    let decisions = decisions(scenario, observation, &held, decided);
    let measures = measures(scenario, observation, &held, decided);
    let rounds = observation.reached.unwrap_or(observation.rounds);
    ProtocolReport { measures, ..ProtocolReport::of_decisions(decisions, rounds) }
}

/// The result of a vote that was evaluated without an engine.
pub(super) fn result(scenario: &Scenario, vote: &Evaluation) -> RunResult {
    let Evaluation { observation, held, decided, sent } = vote;
    let rounds = observation.reached.unwrap_or(observation.rounds);
    let measures = measures(scenario, observation, held, decided);
    RunResult::new(judge_evaluation(scenario, vote), rounds, *sent, measures)
}

/// What each node decided. If only an observer knows when the vote is over, this is what each node
/// held when all honest ones held the same.
fn decisions(
    scenario: &Scenario,
    observation: &Observation,
    held: &[Option<Value>],
    decided: &[Option<(Value, Round)>],
) -> Vec<Option<Value>> {
    if scenario.config::<VotingConfig>().stop == Stop::Decided {
        return decided.iter().map(|decided| decided.map(|(value, _)| value)).collect();
    }
    held.iter().map(|held| held.filter(|_| observation.reached.is_some())).collect()
}

fn measures(
    scenario: &Scenario,
    observation: &Observation,
    held: &[Option<Value>],
    decided: &[Option<(Value, Round)>],
) -> Measures {
    let mut measures = Measures::new();
    if observation.unanimous.is_some() {
        measures.insert("lost_rounds", u64::from(observation.lost));
    }
    if let Some((period, since)) = observation.stuck {
        measures.insert("stuck_period", u64::from(period));
        measures.insert("stuck_since", u64::from(since));
    }
    if decided.iter().any(Option::is_some) {
        measures.insert("wrong_stops", wrong_stops(scenario, held, decided));
    }
    measures
}

/// How many honest nodes decided on a value that was not the most common one of the honest in the
/// end. If several values are equally common, none of them is wrong.
fn wrong_stops(
    scenario: &Scenario,
    held: &[Option<Value>],
    decided: &[Option<(Value, Round)>],
) -> u64 {
    let held = scenario.correct_nodes().filter_map(|node| held[node as usize]);
    let common = VoteCounts::of(held).leaders();
    let decided = scenario.correct_nodes().filter_map(|node| decided[node as usize]);
    decided.filter(|(value, _)| !common.contains(value)).count() as u64
}
