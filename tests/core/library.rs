//! Each program of the library gets its expected result in the fault model of its first line. If
//! that is no violation, the checker finds one in a harder model. Both are in `algorithm.json`.

use bivouac::check::Checker;
use bivouac::scenario::escape;
use rayon::prelude::*;
use serde_json::{Value, json};
use std::fs;

use crate::support::long;

/// The property that the checker reports, or `null`.
fn violated(text: &str, runs: u32) -> Value {
    let checker = Checker::new(text).unwrap_or_else(|errors| panic!("{text}: {errors:?}"));
    // As in the checker, the search goes on until it finds a violation of safety.
    let mut least = None;
    for start in (0..runs).step_by(200) {
        let some = (start..runs.min(start + 200)).into_par_iter();
        least = some.filter_map(|run| checker.search(run..run + 1)).chain(least).min();
        if least.is_some_and(|finding| !finding.is_liveness) {
            break;
        }
    }
    json!(least.and_then(|finding| checker.case(finding.run).1).map(|it| it.property))
}

fn expectation(name: &str) -> Value {
    let file = fs::read_to_string(format!("www/content/programs/{name}/algorithm.json")).unwrap();
    serde_json::from_str::<Value>(&file).unwrap()["check"].take()
}

#[test]
fn each_program_gets_its_expected_result_in_its_model() {
    let runs = if long::cases(10) == 10 { 200_000 } else { 200 };
    for name in bivouac::describe().library.keys() {
        assert_eq!(violated(&format!("alg={name}"), runs), expectation(name)["violates"], "{name}");
    }
}

#[test]
fn each_program_that_passes_fails_in_a_harder_model() {
    for name in bivouac::describe().library.keys() {
        let expected = expectation(name);
        if expected["violates"].is_null() {
            let Value::String(settings) = &expected["harder"]["settings"] else {
                panic!("{name} needs a harder model")
            };
            let checker = Checker::new(&format!("alg={name}&{settings}")).unwrap();
            let property = |run| checker.case(run).1.map(|it| json!(it.property));
            let mut found = (0..20_000).filter_map(property);
            assert!(found.any(|it| it == expected["harder"]["violates"]), "{name}, {settings}");
        }
    }
}

#[test]
fn the_exercise_passes_with_its_missing_line() {
    let program = fs::read_to_string("www/content/programs/missing-line/program.py").unwrap();
    let solved = program.replace("    pass", "    me.broadcast(message.value)");
    let text = format!("alg=program&py={}", escape(&solved));
    assert_eq!(violated(&text, long::cases(10_000)), Value::Null);
}
