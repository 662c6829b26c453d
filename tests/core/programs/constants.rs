//! The constants of a program that a scenario sets, and the measures that a program defines.

use serde_json::{Value, json};
use std::fs;

use crate::support::command::{Answer, call};
use crate::support::folder::Folder;

const PROGRAM: &str = "
SIZE = 2
SHARE = -0.5
DOUBLE = 2 * SIZE
def start(me):
    print(SIZE, SHARE, DOUBLE)
    me.broadcast()
def measure_size(nodes):
    return DOUBLE * len(nodes)
def measure_sent(nodes):
    return nodes[0].sent if SIZE > 2 else None
";

/// Calls a subcommand with a program and further words.
fn with_program(name: &str, program: &str, words: &str) -> Answer {
    let folder = Folder::new(name);
    let file = folder.file("program.py");
    fs::write(&file, program).expect("a writable folder");
    let mut words: Vec<&str> = words.split(' ').collect();
    words.splice(1..1, [file.as_str(), "n=3", "problem=custom"]);
    call(&words, "")
}

fn json(answer: &Answer) -> Value {
    serde_json::from_str(&answer.out).unwrap_or_else(|_| panic!("{answer:?}"))
}

#[test]
fn a_constant_is_set_before_the_lines_that_use_it() {
    for (settings, printed, measures) in [
        ("seed=1", "2 -0.5 4", json!({ "measure_size": 12 })),
        (
            "constants=SIZE:5,SHARE:1.5",
            "5 1.5 10",
            json!({ "measure_size": 30, "measure_sent": 2 }),
        ),
        ("constants=SIZE:5,SHARE:-3 SIZE=1", "1 -3 2", json!({ "measure_size": 6 })),
    ] {
        let report =
            json(&with_program("constants", PROGRAM, &format!("run {settings} --format=json")));
        assert_eq!(report["output"]["printed"][0]["text"], printed);
        assert_eq!(report["measures"], measures);
    }
}

#[test]
fn an_unknown_constant_or_a_wrong_number_is_an_error_that_lists_the_constants() {
    for setting in ["DOUBLE=1", "SIZ=1", "SIZE=x", "constants=SIZE"] {
        let answer = with_program("wrong-constant", PROGRAM, &format!("run {setting}"));
        assert_eq!(answer.code, 2, "{answer:?}");
        assert!(answer.err.contains("these constants: SIZE, SHARE"), "{answer:?}");
    }
}

#[test]
fn a_name_in_small_letters_is_no_constant() {
    let answer = with_program("small-constant", "size = 2\nSIZE = 2", "run constants=size:3");
    assert_eq!(answer.code, 2, "{answer:?}");
    assert!(answer.err.contains("these constants: SIZE"), "{answer:?}");
}

#[test]
fn a_sweep_varies_a_constant_and_has_a_column_for_each_measure() {
    let sweep = |more| {
        with_program("sweep-constant", PROGRAM, &format!("sweep --vary SIZE=2,3 --seeds 1 {more}"))
    };
    let cells = sweep("--measures measure_size --format csv");
    let rows: Vec<Vec<&str>> = cells.out.lines().map(|line| line.split(',').collect()).collect();
    let column = |name| {
        let index =
            rows[0].iter().position(|it| *it == name).unwrap_or_else(|| panic!("{cells:?}"));
        [rows[1][index], rows[2][index]]
    };
    assert_eq!([column("SIZE"), column("measure_size_max")], [["2", "3"], ["12", "18"]]);

    let runs = sweep("--each run --format json").out;
    let sent = runs
        .lines()
        .map(|line| serde_json::from_str::<Value>(line).unwrap()["measure_sent"].take());
    assert_eq!(sent.collect::<Vec<_>>(), [Value::Null, json!(2)]);
}

#[test]
fn a_measure_that_is_no_whole_number_from_0_is_an_error() {
    for result in ["0.5", "-1", "2**53"] {
        let program = format!("def measure_share(nodes): return {result}");
        let answer = with_program("wrong-measure", &program, "run");
        assert!(answer.code > 0 && answer.err.contains("from 0 to 2**53 - 1"), "{answer:?}");
    }
}
