//! Nothing is taken from the text of a program but its first line. So other names, comments and
//! docstrings change no run, no property and no grade. Forks of the random search are not compared:
//! the choice of their parents depends on hashes of line numbers.

use crate::support::repository::entries;
use bivouac::check::{CheckReport, CheckResult, Checker, Origin};
use bivouac::scenario::Pairs;
use bivouac::scenario::escape;
use bivouac::{REGISTRY, Run, Source, preview};
use rayon::prelude::*;
use serde_json::{Value, json};
use std::fs;
use std::path::PathBuf;

use crate::support::level;
use crate::support::reworded::reworded;
use crate::support::search;

/// The folders with programs, beside the library.
const CORPORA: [&str; 6] = [
    "assignments/cheats",
    "assignments/solutions",
    "corpus",
    "program",
    "program/ordinary",
    "real-bugs",
];
/// The first line of a program that has none.
const MODEL: &str = "# bivouac: n=4 f=1 faults=crash timing=sync problem=consensus";
/// The runs of the long test. The short one has a tenth of the programs, and one run.
const RUNS: u32 = 100;

fn programs() -> Vec<PathBuf> {
    let library =
        entries("crate/programs/library").into_iter().map(|folder| folder.join("program.py"));
    let corpora = CORPORA.iter().flat_map(|folder| entries(format!("tests/data/{folder}")));
    let mut all: Vec<PathBuf> = library.chain(corpora).collect();
    all.retain(|file| file.is_file() && file.extension().is_some_and(|it| it == "py"));
    // It is the script that runs snippets in CPython.
    all.retain(|file| !file.ends_with("run.py"));
    all.sort();
    all
}

/// A result without the lines and the names of the program.
fn summary(report: &CheckReport) -> Value {
    json!([report.result, report.property, report.runs, report.schedule, report.model])
}

/// What a run and the checker say about a program.
fn results(program: &str) -> Value {
    let pairs = Pairs::of(&format!("alg=program&py={}", escape(program)));
    let text = pairs.or_first_line(program).or_first_line(MODEL).to_string();
    let run = match Run::start_from_text(&REGISTRY, &format!("{text}&until=1s")) {
        Ok(run) => run.finish().report(),
        Err(errors) => return errors.iter().map(|error| json!([error.key, error.code])).collect(),
    };
    let run = json!([run.digest, run.verdict, run.error.is_some(), run.property_error.is_some()]);
    let Ok(checker) = Checker::new(&REGISTRY, &text) else { return run };
    let runs = RUNS.div_ceil(level::choose(100, 100, 1));
    let mut cases = (0..runs).map(|run| checker.execute_random_run(&Origin::fresh(run)));
    let found = cases.find_map(|(case, violation)| violation.map(|_| case));
    let random = checker.build_report(runs, found.as_ref()).ok();
    json!([run, random.as_ref().map(summary)])
}

#[test]
fn other_names_comments_and_docstrings_change_no_result() {
    let all = programs();
    let chosen: Vec<_> = all.iter().step_by(level::choose(40, 10, 1)).collect();
    chosen.par_iter().for_each(|file| {
        let program = fs::read_to_string(file).unwrap();
        let other = reworded(&program);
        assert!(!other.contains("def start(me)"), "{}\n{other}", file.display());
        assert_eq!(results(&other), results(&program), "{}\n{other}", file.display());
    });
}

#[test]
fn a_function_that_only_a_comment_calls_is_named_and_the_library_has_none() {
    let uncalled =
        |text: &str| json!(preview(&REGISTRY, text, Source::File))["parsed"]["uncalled"].clone();
    let program = "\
def start(me): go()  # idle()
def go(): pass
def idle(): pass
def invariant_x(nodes): return True";
    assert_eq!(uncalled(&format!("alg=program&n=1&py={}", escape(program))), json!(["idle"]));
    for folder in entries("crate/programs/library") {
        let name = folder.file_name().unwrap().to_string_lossy();
        assert_eq!(uncalled(&format!("alg={name}&n=4")), json!([]), "{name}");
    }
}

#[test]
fn a_docstring_stops_no_search_and_a_comment_adds_no_property() {
    let program = "# bivouac: n=2 f=0 faults=crash timing=async problem=agreement
def start(me):
    '''It is important to decide in time'''
    # There is no me.log and no me.committed, and nobody calls me.silent(1).
    me.decide('a')";
    let checker = Checker::new(&REGISTRY, &format!("alg=program&py={}", escape(program))).unwrap();
    let report = search::random(&checker, 10);
    assert_eq!(report.result, CheckResult::NotFound);
    assert_eq!(report.model.properties, ["agreement", "validity", "termination"]);
}
