//! Facts about one run, and how often they hold in many runs.

use super::{ERROR, QuestionAnswer, no_question};
use crate::sweep::{Block, Grid, results};
use bivouac_protocols::protocol::properties::{Agreement, Validity};
use bivouac_protocols::protocol::run::refusal;
use bivouac_protocols::protocol::run_result::RunResult;
use bivouac_protocols::protocol::{Scenario, rounding};
use bivouac_scenario::InputError;
use bivouac_sim::trace::Record;

/// The most runs that one question may take.
const RUNS_MAX: u64 = 2000;

/// A fact about the run of a text: a verdict, `rounds`, `messages` or a measure.
pub(super) fn of_run(name: &str, text: &str) -> Result<QuestionAnswer, Vec<InputError>> {
    let scenario = Scenario::parse(text)?;
    if let Some(error) = refusal(&scenario, Record::Sums) {
        return Err(vec![error]);
    }
    let found = RunResult::of(scenario).and_then(|result| fact(&result, name));
    Ok(QuestionAnswer::new(found.ok_or_else(|| no_question(name))?, text))
}

/// In how many of 100 runs a fact is as given: `200 runs where agreement=held`. The run that is
/// shown is the first of these; if there is none, the first run.
pub(super) fn percent(question: &str, text: &str) -> Result<QuestionAnswer, Vec<InputError>> {
    let (runs, condition) =
        question.split_once(" runs where ").ok_or_else(|| no_question(question))?;
    let (name, expected) = condition.split_once('=').ok_or_else(|| no_question(question))?;
    let found = facts(name, runs, text)?;
    if let Some(failed) = first_error(&found) {
        return Ok(failed);
    }
    let (count, runs) = (found.iter().filter(|(fact, _)| fact == expected).count(), found.len());
    let shown = found.iter().find(|(fact, _)| fact == expected).or(found.first());
    Ok(QuestionAnswer {
        answer: rounding::scaled(count as u64, runs as u64, 100).to_string(),
        scenario: shown.map(|(_, scenario)| scenario.clone()),
    })
}

/// The greatest number in some runs, and the first run that has it: `rounds in 500 runs`.
pub(super) fn greatest(question: &str, text: &str) -> Result<QuestionAnswer, Vec<InputError>> {
    of_numbers(question, text, |found| {
        let most = found.iter().map(|(number, _)| *number).max().unwrap_or(0);
        let shown = found.into_iter().find(|(number, _)| *number == most);
        QuestionAnswer { answer: most.to_string(), scenario: shown.map(|(_, run)| run) }
    })
}

/// The mean number in some runs, rounded, and the run that is nearest to it.
pub(super) fn mean(question: &str, text: &str) -> Result<QuestionAnswer, Vec<InputError>> {
    of_numbers(question, text, |found| {
        let (sum, count) =
            (found.iter().map(|(number, _)| number).sum::<u64>(), found.len() as u64);
        let mean = (2 * sum + count) / (2 * count);
        let shown = found.into_iter().min_by_key(|(number, _)| number.abs_diff(mean));
        QuestionAnswer { answer: mean.to_string(), scenario: shown.map(|(_, run)| run) }
    })
}

/// The answer that follows from a number of each run: `rounds in 500 runs`.
fn of_numbers(
    question: &str,
    text: &str,
    answer: fn(Vec<(u64, String)>) -> QuestionAnswer,
) -> Result<QuestionAnswer, Vec<InputError>> {
    let runs = question.strip_suffix(" runs").and_then(|rest| rest.split_once(" in "));
    let (name, runs) = runs.ok_or_else(|| no_question(question))?;
    let found = facts(name, runs, text)?;
    if let Some(failed) = first_error(&found) {
        return Ok(failed);
    }
    let found: Vec<_> =
        found.into_iter().filter_map(|(fact, run)| Some((fact.parse().ok()?, run))).collect();
    if found.is_empty() { Err(no_question(name)) } else { Ok(answer(found)) }
}

fn first_error(facts: &[(String, String)]) -> Option<QuestionAnswer> {
    facts.iter().find(|(fact, _)| fact == ERROR).map(|(_, run)| QuestionAnswer::new(ERROR, run))
}

/// A fact about each of some runs with different seeds, and the scenario of each.
fn facts(name: &str, runs: &str, text: &str) -> Result<Vec<(String, String)>, Vec<InputError>> {
    let runs = runs.parse().ok().filter(|runs| (1..=RUNS_MAX).contains(runs));
    let seeds = 0..runs.ok_or_else(|| no_question(name))?;
    // The first run finds out what is wrong with the text or with the name.
    of_run(name, text)?;
    let grid = Grid::new(text, &[], seeds.end).map_err(|error| vec![error])?;
    let found = results(&grid, &Block { cell: 0, seeds: seeds.clone() });
    let scenario = |index| grid.text(&grid.cells()[0], index);
    let facts = seeds
        .zip(found)
        .filter_map(|(index, result)| Some((fact(&result?, name)?, scenario(index))));
    Ok(facts.collect())
}

fn fact(result: &RunResult, name: &str) -> Option<String> {
    let Ok(verdict) = result.verdict else { return Some(ERROR.into()) };
    Some(match name {
        "agreement" => match verdict.agreement {
            Agreement::Held => "held".into(),
            Agreement::Violated => "violated".into(),
            Agreement::Undecided => "undecided".into(),
        },
        "validity" => match verdict.validity {
            Validity::Held => "held".into(),
            Validity::Violated => "violated".into(),
            Validity::Vacuous => "vacuous".into(),
        },
        "rounds" => result.rounds.to_string(),
        "messages" => result.sent.to_string(),
        _ => result.measures.get(name)?.to_string(),
    })
}
