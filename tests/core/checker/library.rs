//! Each program of the library gets its expected result in the fault model of its first line. If
//! that is no violation, the checker finds one in a harder model. Both are in `algorithm.json`.

use crate::support::repository;
use bivouac::REGISTRY;
use bivouac::check::{Checker, Origin};
use bivouac::scenario::escape;
use serde_json::{Value, json};

use crate::support::level;
use crate::support::search::on_all_cores;

/// The property that the checker reports, or `null`.
fn violated(text: &str, runs: u32) -> Value {
    let checker =
        Checker::new(&REGISTRY, text).unwrap_or_else(|errors| panic!("{text}: {errors:?}"));
    let found = on_all_cores(&checker, runs);
    json!(found.and_then(|found| checker.execute_random_run(&found).1).map(|it| it.property))
}

fn expectation(name: &str) -> Value {
    let file = repository::read(&format!("crate/programs/library/{name}/algorithm.json"));
    serde_json::from_str::<Value>(&file).unwrap()["check"].take()
}

#[test]
#[ignore = "slow"]
fn each_program_gets_its_expected_result_in_its_model() {
    let runs = level::choose(200, 200, 5_000);
    for name in bivouac::describe().library.keys() {
        assert_eq!(violated(&format!("alg={name}"), runs), expectation(name)["violates"], "{name}");
    }
}

#[test]
#[ignore = "slow"]
fn each_program_that_passes_fails_in_a_harder_model() {
    for name in bivouac::describe().library.keys() {
        let expected = expectation(name);
        if expected["violates"].is_null() {
            let Value::String(settings) = &expected["harder"]["settings"] else {
                panic!("{name} needs a harder model")
            };
            let checker = Checker::new(&REGISTRY, &format!("alg={name}&{settings}")).unwrap();
            let property = |run| {
                checker.execute_random_run(&Origin::fresh(run)).1.map(|it| json!(it.property))
            };
            let mut found = (0..20_000).filter_map(property);
            assert!(found.any(|it| it == expected["harder"]["violates"]), "{name}, {settings}");
        }
    }
}

#[test]
#[ignore = "slow"]
fn the_exercise_passes_with_its_missing_line() {
    let program = repository::read("crate/programs/library/missing-line/program.py");
    let solved = program.replace("    pass", "    me.broadcast(message.value)");
    let text = format!("alg=program&py={}", escape(&solved));
    assert_eq!(violated(&text, level::cases(10_000)), Value::Null);
}
