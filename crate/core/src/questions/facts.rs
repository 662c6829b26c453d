//! Answers questions about "facts" of runs (a verdict, a count or a measure), for one run or as
//! statistics over many.

use super::expected::Answers;
use super::{ERROR_PLACEHOLDER, QUESTION_KEYWORDS, QuestionAnswer, RunSet, invalid_question};
use crate::sweep::{Share, look_up_result, missing_result, result_with, sample_by};
use bivouac_protocol::Registry;
use bivouac_protocol::run::too_many_messages_error;
use bivouac_protocol::run_result::RunResult;
use bivouac_protocol::{Scenario, rounding};
use bivouac_scenario::{Allowed, InputError};
use bivouac_sim::trace::Record;

/// The maximum number of runs that one question may ask for.
const RUNS_MAX: u64 = 2000;

/// Runs the scenario `text` once, and answers with the result called `name`: a property's verdict,
/// `rounds`, `messages` or a measure.
pub(super) fn single_run(
    registry: &'static Registry,
    name: &str,
    text: &str,
) -> Result<QuestionAnswer, Vec<InputError>> {
    let scenario = Scenario::parse(registry, text)?;
    if let Some(error) = too_many_messages_error(&scenario, Record::Totals) {
        return Err(vec![error]);
    }
    let algorithm = scenario.protocol.algorithm().name;
    let is_declared =
        registry.measures.iter().any(|it| it.name == name && it.algorithms.contains(&algorithm));
    let result = result_with(name, scenario).expect("the run is not refused");
    let answer = look_up_result(registry, &result, name)
        .or_else(|| is_declared.then(|| missing_result(&result, name).into()));
    Ok(QuestionAnswer::new(answer.ok_or_else(|| unknown_fact(&result, name))?, text))
}

/// The error that lists all that can be asked about this run.
fn unknown_fact(result: &RunResult, got: &str) -> Vec<InputError> {
    let properties = result.verdict.0.iter().map(|(name, _)| &**name);
    let names = properties
        .chain(QUESTION_KEYWORDS.iter().copied())
        .chain(result.measures.keys().map(|name| &**name));
    vec![InputError::bad_value(
        "question",
        got,
        Allowed::OneOf { values: names.map(String::from).collect() },
    )]
}

/// Answers `percent of 200 runs where agreement=held`, given the part after `percent of`. The
/// answer's scenario is the first matching run or, if there is none, the first run.
pub(super) fn answer_percent(
    registry: &'static Registry,
    question: &str,
    text: &str,
) -> Result<QuestionAnswer, Vec<InputError>> {
    let (runs, condition) =
        question.split_once(" runs where ").ok_or_else(|| invalid_question(question))?;
    let (name, expected) = condition.split_once('=').ok_or_else(|| invalid_question(question))?;
    // A run that lacks the measure, such as a vote that ends in a tie, is still one of the runs.
    let runs = sample_runs(registry, name, runs, text, |result| {
        look_up_result(registry, result, name).or_else(|| Some(missing_result(result, name).into()))
    })?;
    let expected =
        Answers::of(name, &Scenario::parse(registry, text)?).parse_exact_answer(expected)?;
    let count = runs.iter().filter(|(_, value)| *value == expected).count() as u64;
    let example_index = runs.iter().position(|(_, value)| *value == expected);
    let percent = rounding::scaled_ratio(count, runs.len() as u64, 100);
    let share = Some(Share::with_interval(count, runs.len() as u64));
    let runs = RunSet { share, ..RunSet::new(registry, text, name, Some(expected), runs) };
    Ok(build_answer(runs, percent, example_index.unwrap_or(0)))
}

/// Answers `greatest rounds in 500 runs`, given the part after `greatest`. The answer's scenario is
/// the first run with that maximum.
pub(super) fn answer_greatest(
    registry: &'static Registry,
    question: &str,
    text: &str,
) -> Result<QuestionAnswer, Vec<InputError>> {
    let (runs, numbers) = sample_numbers(registry, "greatest", question, text)?;
    let maximum = numbers.iter().copied().max().unwrap_or(0);
    let example_index = numbers.iter().position(|&number| number == maximum);
    let runs = RunSet { marked: Some(maximum.to_string()), formula: None, ..runs };
    Ok(build_answer(runs, maximum, example_index.unwrap_or(0)))
}

/// Answers `mean rounds in 500 runs` with the rounded mean. The answer's scenario is the run
/// closest to the mean.
pub(super) fn answer_mean(
    registry: &'static Registry,
    question: &str,
    text: &str,
) -> Result<QuestionAnswer, Vec<InputError>> {
    let (runs, numbers) = sample_numbers(registry, "mean", question, text)?;
    let sum = numbers.iter().sum::<u64>();
    let count = numbers.len() as u64;
    let mean = (2 * sum + count) / (2 * count);
    let example_index = (0..numbers.len()).min_by_key(|&index| numbers[index].abs_diff(mean));
    Ok(build_answer(runs, mean, example_index.unwrap_or(0)))
}

/// Parses a text such as `rounds in 500 runs`, executes the runs, and returns the number from each.
/// A run with an error counts as 0.
fn sample_numbers(
    registry: &'static Registry,
    statistic: &'static str,
    question: &str,
    text: &str,
) -> Result<(RunSet, Vec<u64>), Vec<InputError>> {
    let runs = question.strip_suffix(" runs").and_then(|rest| rest.split_once(" in "));
    let (name, runs) = runs.ok_or_else(|| invalid_question(question))?;
    let runs = sample_runs(registry, name, runs, text, |it| look_up_result(registry, it, name))?;
    let runs = RunSet { statistic, ..RunSet::new(registry, text, name, None, runs) };
    let number =
        |value: &String| if value == ERROR_PLACEHOLDER { Some(0) } else { value.parse().ok() };
    let numbers: Option<_> = runs.values.iter().map(number).collect();
    Ok((runs, numbers.ok_or_else(|| invalid_question(name))?))
}

/// Runs the scenario `text` with `runs` different seeds, and returns each seed with the run's
/// `value` for the result `name`. Runs without a value are left out, and it is an error if none
/// remains.
fn sample_runs(
    registry: &'static Registry,
    name: &str,
    runs: &str,
    text: &str,
    value: impl Fn(&RunResult) -> Option<String>,
) -> Result<Vec<(String, String)>, Vec<InputError>> {
    let runs = runs.parse().ok().filter(|runs| (1..=RUNS_MAX).contains(runs));
    let indices = 0..runs.ok_or_else(|| invalid_question(name))?;
    // Do one plain run first, so that an error in the scenario or an unknown `name` is reported.
    single_run(registry, name, text)?;
    let runs = sample_by(registry, text, name, indices, value);
    if runs.is_empty() { Err(invalid_question(name)) } else { Ok(runs) }
}

fn run_text(runs: &RunSet, index: usize) -> String {
    format!("{}&seed={}", runs.scenario, runs.seeds[index])
}

/// The scenario text of an example run. If `marked` is true, this is the first run whose value
/// equals `runs.marked`, and otherwise the first whose value differs.
pub(super) fn example_scenario(runs: &RunSet, marked: bool) -> Option<String> {
    let is_wanted = |value: &String| (Some(value) == runs.marked.as_ref()) == marked;
    runs.values.iter().position(is_wanted).map(|index| run_text(runs, index))
}

/// Builds the answer, with the run at index `example_index` as its example. If any run had an
/// error, the answer is `error` with that run instead.
fn build_answer(runs: RunSet, answer: u64, example_index: usize) -> QuestionAnswer {
    if let Some(failed) = runs.values.iter().position(|value| value == ERROR_PLACEHOLDER) {
        return QuestionAnswer::new(ERROR_PLACEHOLDER, &run_text(&runs, failed));
    }
    let scenario = Some(run_text(&runs, example_index));
    QuestionAnswer { answer: answer.to_string(), scenario, runs: vec![runs] }
}
