//! Collects one result, such as a verdict or the number of rounds, from many runs of one scenario,
//! and summarises the values. The page shows this for one entry of a sweep's table, and for a
//! question of a lesson.

use crate::grid::Grid;
use crate::quantity::{Quantity, mean_with_interval};
use crate::table::Share;
use crate::{DURATION_MEASURE, rounded_milliseconds};
use bivouac_algorithms::lottery::formulas::{Formula, formula};
use bivouac_protocol::Registry;
use bivouac_protocol::Scenario;
use bivouac_protocol::monitor::Verdict;
use bivouac_protocol::run_result::RunResult;
use bivouac_protocol::theorem::conditions;
use serde::Serialize;
use std::collections::BTreeMap;
use std::ops::Range;

/// The text that stands in place of a run's verdict or number if the run had an error.
pub const ERROR_PLACEHOLDER: &str = "error";

/// Runs of one scenario with different seeds, and one result from each, such as a verdict or the
/// number of rounds.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct RunSet {
    /// The scenario, without a seed.
    pub scenario: String,
    /// The seed of each listed run as a decimal string. A chart lists only its first runs. Empty if
    /// the scenario is invalid or too large.
    pub seeds: Vec<String>,
    /// Which result was collected from each run: the name of a property, `all` for all properties
    /// together, `rounds`, `messages` or a measure.
    pub fact: String,
    /// The collected result of each listed run: a verdict, a number, a letter or `error`.
    pub values: Vec<String>,
    /// The distinct results of all runs.
    pub outcomes: Vec<Outcome>,
    /// What is asked about the values: `percent`, `greatest` or `mean`.
    pub statistic: &'static str,
    /// For `percent`, the value that is counted. For `greatest`, the maximum.
    pub marked: Option<String>,
    /// If `statistic` is `percent`, the share of runs whose value equals `marked`. Runs with the
    /// verdict `vacuous` are not counted, and neither are runs whose `winner` is still `open`.
    pub share: Option<Share>,
    /// The mean of the values that are numbers.
    pub mean: Option<f64>,
    /// The 95 % confidence interval of `mean`, if there are at least five numbers.
    pub interval: Option<(f64, f64)>,
    /// The value that a formula from the literature predicts, if one applies. For `percent` it is a
    /// share, not a percentage.
    pub formula: Option<Formula>,
    /// The name of the first condition of the algorithm's theorem that the scenario does not meet.
    pub beyond: Option<&'static str>,
}

/// One result, and the runs that have it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Outcome {
    /// A verdict, a number, a letter or `error`.
    pub value: String,
    /// The number of runs with this result.
    pub count: u32,
    /// The seed of the first of them, as a decimal string.
    pub seed: String,
}

impl RunSet {
    /// Summarises `runs`, which are pairs of seed and value: as the share of runs with the value
    /// `marked`, or else as their mean.
    pub fn new(
        registry: &'static Registry,
        text: &str,
        fact: &str,
        marked: Option<String>,
        runs: Vec<(String, String)>,
    ) -> Self {
        let mut outcomes = BTreeMap::new();
        for (seed, value) in &runs {
            let first = || Outcome { value: value.clone(), count: 0, seed: seed.clone() };
            outcomes.entry(value).or_insert_with(first).count += 1;
        }
        let outcomes = outcomes.into_values().collect();
        Self::of_outcomes(registry, text, fact, marked, outcomes).listing(runs)
    }

    /// Lists `runs`, which are pairs of seed and value.
    pub(crate) fn listing(self, runs: Vec<(String, String)>) -> Self {
        let (seeds, values) = runs.into_iter().unzip();
        Self { seeds, values, ..self }
    }

    /// Like [`Self::new`], for runs that are already counted. It lists none of them.
    pub(crate) fn of_outcomes(
        registry: &'static Registry,
        text: &str,
        fact: &str,
        marked: Option<String>,
        outcomes: Vec<Outcome>,
    ) -> Self {
        let counts = Vec::from_iter(outcomes.iter().map(|it| (&*it.value, u64::from(it.count))));
        let share = Quantity { fact: fact.into(), marked: marked.clone() }.share(&counts);
        let (mean, interval) = mean_with_interval(&counts).unzip();
        let scenario = Scenario::parse(registry, text).ok();
        // A published formula predicts a mean. It can be compared with a share of runs only for
        // Rosenfeld's formula, because its measure is either 0 or 1 in each run.
        let applies = |formula: &Formula| {
            marked.as_ref().is_none_or(|marked| formula.name == "rosenfeld" && marked == "1")
        };
        let unmet = scenario
            .iter()
            .flat_map(|it| conditions(it, &it.made_faulty()))
            .find(|condition| !condition.holds);
        Self {
            scenario: single_cell_grid(registry, text).cell(0).text().into(),
            fact: fact.into(),
            statistic: if marked.is_some() { "percent" } else { "mean" },
            share,
            mean,
            interval: interval.flatten(),
            formula: scenario.and_then(|scenario| formula(&scenario, fact)).filter(applies),
            beyond: unmet.map(|condition| condition.name),
            seeds: Vec::new(),
            values: Vec::new(),
            outcomes,
            marked,
        }
    }
}

/// Executes the runs numbered `runs`, and returns each seed with the run's verdict or number called
/// `name`, as a chart counts it.
pub fn sample(
    registry: &'static Registry,
    text: &str,
    name: &str,
    runs: Range<u64>,
) -> Vec<(String, String)> {
    sample_by(registry, text, name, runs, |result| Some(charted_result(registry, result, name)))
}

/// A run's verdict or number called `name`. A run without that result gives `vacuous`. The value is
/// `open` for the `rounds` of a run that does not terminate, for the `winner` if a limit ended the
/// run before it had one, and for `shipped_lost` if the run ended while a double spend was still
/// possible.
pub(crate) fn charted_result(
    registry: &'static Registry,
    result: &RunResult,
    name: &str,
) -> String {
    if name == "all" {
        return verdict_text(worst_verdict(result), result);
    }
    let is_endless = name == "rounds" && !result.terminated && result.error.is_none();
    let is_cut_off = result.verdict.get("no_double_spend") == Some(Verdict::Open);
    if is_endless || (name == "shipped_lost" && is_cut_off && result.measures.get(name) == Some(&0))
    {
        return Verdict::Open.name().into();
    }
    let missing =
        if result.error.is_some() { ERROR_PLACEHOLDER } else { missing_result(result, name) };
    look_up_result(registry, result, name).unwrap_or_else(|| missing.into())
}

/// What stands for the measure `name` in a run that lacks it: `open` for the `winner` of a vote
/// that a limit ended, and otherwise `vacuous`.
pub fn missing_result(result: &RunResult, name: &str) -> &'static str {
    if name == "winner" && result.limit.is_some() { Verdict::Open } else { Verdict::Vacuous }.name()
}

/// Runs `scenario` in the fastest way that gives the result called `name`. Returns `None` if the
/// run is too large.
pub fn result_with(name: &str, scenario: Scenario) -> Option<RunResult> {
    if name == DURATION_MEASURE.name {
        RunResult::with_duration(scenario)
    } else {
        RunResult::of(scenario)
    }
}

/// Executes the runs numbered `runs` of the scenario `text`, and returns each seed with what
/// `value` makes of the run's result `name`. Runs that are invalid, too large or without a value
/// are left out.
pub fn sample_by(
    registry: &'static Registry,
    text: &str,
    name: &str,
    runs: Range<u64>,
    value: impl Fn(&RunResult) -> Option<String>,
) -> Vec<(String, String)> {
    let grid = single_cell_grid(registry, text);
    let cell = grid.cell(0);
    let run = |(index, scenario): (u64, Option<Scenario>)| {
        Some((grid.seed(&cell, index).to_string(), value(&result_with(name, scenario?)?)?))
    };
    runs.clone().zip(grid.scenarios(0, runs)).filter_map(run).collect()
}

/// Wraps a scenario in a sweep that varies nothing, so that its runs get the same seeds as they
/// would in a real sweep. Any run number may be used with it.
pub(crate) fn single_cell_grid(registry: &'static Registry, text: &str) -> Grid {
    Grid::new(registry, text, &[], 1).expect("a grid of one cell")
}

/// Looks up the verdict or number called `name` in a run's `result`, as text. Returns `None` if the
/// run has no such result.
pub fn look_up_result(
    registry: &'static Registry,
    result: &RunResult,
    name: &str,
) -> Option<String> {
    if let Some(verdict) = result.verdict.get(name) {
        return Some(verdict_text(verdict, result));
    }
    let text = match name {
        "rounds" => Some(result.rounds.to_string()),
        "messages" => Some(result.sent.to_string()),
        _ if name == DURATION_MEASURE.name => {
            // A sweep has moved the duration to the measures.
            let swept = result.measures.get(name).copied();
            result.duration.map(rounded_milliseconds).or(swept).map(|it| it.to_string())
        }
        _ => {
            let declared = registry.measures.iter().find(|it| it.name == name);
            let text = |&number: &u64| match declared.and_then(|it| it.letter(number)) {
                Some(letter) => letter.into(),
                None => number.to_string(),
            };
            let value = result.measures.get(name).map(text);
            if declared.is_none() {
                return value;
            }
            value
        }
    };
    if result.error.is_some() { Some(ERROR_PLACEHOLDER.into()) } else { text }
}

/// The name of `verdict`, or `error` if the run had an error. A violation is reported even after an
/// error.
fn verdict_text(verdict: Verdict, result: &RunResult) -> String {
    let is_known = result.error.is_none() || verdict == Verdict::Violated;
    if is_known { verdict.name() } else { ERROR_PLACEHOLDER }.into()
}

/// The worst verdict among all properties of a run: violated, then open, then held, then vacuous.
fn worst_verdict(result: &RunResult) -> Verdict {
    let occurs = |wanted: &Verdict| result.verdict.0.iter().any(|(_, verdict)| verdict == wanted);
    let order = [Verdict::Violated, Verdict::Open, Verdict::Held];
    order.into_iter().find(occurs).unwrap_or(Verdict::Vacuous)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::tests::REGISTRY;

    fn set(text: &str, fact: &str, marked: Option<&str>) -> RunSet {
        RunSet::new(
            &REGISTRY,
            text,
            fact,
            marked.map(Into::into),
            sample(&REGISTRY, text, fact, 0..5),
        )
    }

    #[test]
    fn the_runs_do_not_depend_on_the_size_of_the_parts() {
        let text = "v=2&alg=ben-or&n=6&t=1&strategy=random&seed=7";
        let parts = [0..7, 7..40].map(|runs| sample(&REGISTRY, text, "rounds", runs));
        assert_eq!(parts.concat(), sample(&REGISTRY, text, "rounds", 0..40));
    }

    /// Three generals with one traitor agree, but do not obey.
    #[test]
    fn all_properties_hold_only_if_none_is_violated() {
        let held = |text, fact| set(text, fact, Some("held")).share.map(|it| (it.count, it.of));
        assert_eq!(held("v=2&alg=om&n=3&t=1", "agreement"), Some((5, 5)));
        assert_eq!(held("v=2&alg=om&n=3&t=1", "all"), Some((0, 5)));
        // If the commander is a traitor, validity demands nothing, so there is no share.
        assert_eq!(held("v=2&alg=om&n=4&faulty=0", "validity"), None);
        assert_eq!(held("v=2&alg=om&n=4&faulty=0", "all"), Some((5, 5)));
    }

    #[test]
    fn a_run_that_never_agrees_has_no_rounds() {
        let ring = "v=2&alg=neighbours&n=4&graph=ring&inputs=a,b,a,b&update=sync";
        let rounds = set(ring, "rounds", None);
        assert_eq!((rounds.values, rounds.mean), (vec!["open".to_owned(); 5], None));
        // OM(1) among four sends 3 + 3 · 2 messages.
        assert_eq!(set("v=2&alg=om&n=4&t=1", "messages", None).mean, Some(9.0));
    }

    #[test]
    fn an_invalid_scenario_has_no_runs_and_a_bound_that_is_not_met_is_named() {
        assert_eq!(set("v=2&alg=om&n=3&t=4", "all", None).seeds, [] as [std::string::String; 0]);
        assert_eq!(set("v=2&alg=om&n=4&t=1", "all", None).beyond, None);
        assert_eq!(set("v=2&alg=om&n=3&t=1", "all", None).beyond, Some("n>=3t+1"));
    }
}
