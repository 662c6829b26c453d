//! The queries of lessons, against the table of runs that a sweep prints for the same seeds.

use crate::support::command::call;
use bivouac::scenario::Allowed;
use bivouac::{InputError, REGISTRY, questions, sweep::all_measures};
use std::collections::BTreeSet;

const RUNS: usize = 5;
/// Together, these have every measure. In the votes, some runs lack one, such as a winner.
const SCENARIOS: [&str; 10] = [
    "alg=neighbours&n=4&inputs=a,a,a,a",
    "alg=neighbours&n=6&graph=ring&tie=own&values=3",
    "alg=majority&n=4&stop=decided",
    "alg=om&n=4&t=1&strategy=random",
    "alg=sm&n=4&t=1&strategy=random",
    "alg=ben-or&n=6",
    "alg=gossip&n=4&payments=2",
    "alg=lottery&n=3&client=honest&payments=1&blocks=12",
    "alg=floodset&n=3",
    "alg=om&n=4&schedule=crash-1-at-9s",
];

fn ask(query: &str, scenario: &str) -> Result<String, Vec<InputError>> {
    questions::answer(&REGISTRY, query, scenario).map(|it| it.answer)
}

/// Compares each kind of query about the measure `name` with its `values` in a sweep.
fn compare(scenario: &str, name: &str, seeds: &[&str], values: &[&str]) {
    let assert_answer = |query: String, expected: String| {
        assert_eq!(ask(&query, scenario), Ok(expected), "{query} for {scenario}");
    };
    for (seed, value) in seeds.iter().zip(values).filter(|(_, value)| !value.is_empty()) {
        let percent = 100 * values.iter().filter(|&it| it == value).count() / RUNS;
        assert_answer(format!("percent of {RUNS} runs where {name}={value}"), percent.to_string());
        assert_answer(format!("{name} is {value} with seed={seed}"), "yes".into());
    }
    let numbers: Vec<u32> = values.iter().filter_map(|value| value.parse().ok()).collect();
    if let Some(greatest) = numbers.iter().max() {
        let mean = f64::from(numbers.iter().sum::<u32>()) / numbers.len() as f64;
        assert_answer(format!("greatest {name} in {RUNS} runs"), greatest.to_string());
        assert_answer(format!("mean {name} in {RUNS} runs"), mean.round().to_string());
    }
}

#[test]
fn every_measure_has_the_same_values_in_a_query_as_in_a_sweep() {
    let measures = all_measures(&REGISTRY).map(|it| it.name);
    let names: BTreeSet<_> = measures.chain(["rounds", "messages"]).collect();
    let mut untested = names.clone();
    for scenario in SCENARIOS {
        let seeds = format!("--seeds={RUNS}");
        let sweep = call(&["sweep", scenario, &seeds, "--each=run", "--measures=duration_ms"], "");
        assert_eq!(sweep.code, 0, "{}", sweep.err);
        // The columns are counted from the right, because the scenario may contain commas.
        let rows: Vec<Vec<_>> = sweep.out.lines().map(|it| it.rsplit(',').collect()).collect();
        let column = |name: &str| -> Option<Vec<_>> {
            let at = rows[0].iter().position(|&it| it == name)?;
            Some(rows[1..].iter().map(|row| row[at]).collect())
        };
        for name in &names {
            if let Some(values) = column(name).filter(|it| !it.concat().is_empty()) {
                compare(scenario, name, &column("seed").expect("runs have seeds"), &values);
                untested.remove(name);
            }
        }
    }
    assert!(untested.is_empty(), "no scenario has {untested:?}");
}

#[test]
fn a_winner_is_a_letter_and_not_a_number() {
    let unanimous = SCENARIOS[0];
    assert_eq!(ask("percent of 100 runs where winner=a", unanimous), Ok("100".into()));
    for (query, got) in [
        ("percent of 100 runs where winner=0", "0"),
        ("winner is 0", "0"),
        ("winner is at least 1", "at least 1"),
    ] {
        let allowed = Allowed::OneOf { values: vec!["a".into(), "b".into()] };
        let error = InputError::bad_value("question", got, allowed);
        assert_eq!(ask(query, unanimous), Err(vec![error]));
    }
    assert!(ask("mean winner in 5 runs", unanimous).is_err());
}

#[test]
fn a_tie_is_not_won() {
    let tie = "alg=neighbours&n=4&graph=ring&tie=own&inputs=a,a,b,b";
    assert_eq!(ask("winner is a", tie), Ok("no".into()));
    assert_eq!(ask("percent of 5 runs where winner=a", tie), Ok("0".into()));
}
