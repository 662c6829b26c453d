//! The job of a check: all its callers get the same result, and can stop it and go on.

use crate::support::repository;
use bivouac::check::{self, CheckResult, Checker, Job, Origin, SERIES_RUNS, Series};
use bivouac::scenario::escape;
use bivouac::{REGISTRY, questions};
use serde_json::{Value, json};
use std::fs;
use std::process::Stdio;

use crate::support::command::call;
use crate::support::level;

const STORED: &str = "tests/data/checks/results.json";
const MODEL: &str = "# bivouac: n=2 f=0 faults=crash timing=sync";

fn checker(program: &str) -> Checker {
    Checker::new(&REGISTRY, &format!("alg=program&py={}", escape(program))).unwrap()
}

fn report_of(arguments: &[&str]) -> Value {
    serde_json::from_str(&call(&[&["check", "--format=json"], arguments].concat(), "").out).unwrap()
}

/// The checker finds the bug of the first program, and misses that of the third.
/// tests/page/programs/check.test.js compares the page with the same file. `BLESS=1` writes it.
#[test]
#[ignore = "slow"]
fn the_command_and_a_lesson_give_the_stored_results() {
    let mut stored: Value = serde_json::from_str(&repository::read(STORED)).unwrap();
    let programs = [("random", "no"), ("right", "yes"), ("rare", "yes")];
    let count = level::choose(1, 2, programs.len());
    for &(name, answer) in &programs[..count] {
        let path = format!("tests/data/checks/{name}.py");
        let report = report_of(&[&path, "--threads=3"]);
        let text = format!("alg=program&py={}", escape(&repository::read(&path)));
        // The run of a lesson has as many faulty nodes as its check.
        let run = format!(
            "{}&t={}",
            check::complete_scenario_text(&REGISTRY, &text),
            report["model"]["t"]
        );
        let found = questions::answer(&REGISTRY, "breaks in 20000 tries is no", &run).unwrap();
        assert_eq!(found.answer, answer, "{name}");
        let schedule = report["scenario"].as_str().and_then(|it| it.split_once("&schedule="));
        assert!(schedule.is_none_or(|it| found.scenario.unwrap().contains(it.1)), "{name}");
        for key in ["result", "property", "runs", "schedule", "next_run"] {
            if std::env::var_os("BLESS").is_some() {
                stored[name][key] = report[key].clone();
                fs::write(repository::path(STORED), format!("{stored:#}\n")).unwrap();
            }
            assert_eq!(report[key], stored[name][key], "{name}");
        }
    }
}

#[test]
#[ignore = "slow"]
fn series_that_were_searched_before_the_job_give_the_same_report() {
    let checker = checker(&repository::read("tests/data/checks/random.py"));
    let series = || [0..2, 2..1_000, 1_000..2_000].map(Series::new);
    let mut searched = series();
    for series in searched.iter_mut().rev() {
        series.advance(&checker, u32::MAX);
    }
    assert!(searched[0].finding.is_none() && searched[2].finding.is_some());
    let [one, two] = [series(), searched]
        .map(|series| json!(Job::new(checker.clone(), series.into()).finish().unwrap()));
    assert_eq!(one, two);
}

/// A run is slow, and fails only if many of its messages are lost.
#[test]
#[ignore = "slow"]
fn a_job_that_is_stopped_while_it_shrinks_ends_with_what_it_has() {
    let program = format!(
        "\
{MODEL} channels=lossy problem=custom rounds=1
def start(me):
 me.count = 0
 for i in range(200): me.send(1 - me.id, number=i)
def receive(me, message):
 me.count += 1
 sum(i for i in range(1000))
def end_round(me, round):
 assert me.count > 150"
    );
    let checker = checker(&program);
    checker.execute_random_run(&Origin::fresh(0));
    let of_one_run = checker.run_steps();
    let mut job = Job::new(checker.clone(), (0..100).map(|it| Series::new(it..it + 1)).collect());
    while !job.is_shrinking() {
        assert!(!job.advance(1));
    }
    job.stop();
    let before = checker.run_steps();
    let report = job.finish().unwrap();
    assert_eq!((report.result, report.early_end), (CheckResult::Violated, Some("stopped")));
    // To show that each of 50 losses is needed would take 50 runs.
    assert!(checker.run_steps() - before < 10 * of_one_run, "{}", checker.run_steps() - before);
}

#[test]
#[ignore = "slow"]
fn the_command_offers_to_go_on_with_other_runs() {
    let file = "tests/data/checks/random.py";
    let first = call(&["check", file, "--runs=2"], "").out;
    assert!(first.ends_with(&format!("with `--from {SERIES_RUNS}`.\n")), "{first}");
    let [early, late] =
        ["--from=0", "--from=5000"].map(|from| report_of(&[file, "--runs=300", from]));
    assert!(late["result"] == "violated" && late["scenario"] != early["scenario"]);
    assert!(late["runs"].as_u64() <= Some(300) && late["next_run"].is_null());
}

#[test]
#[ignore = "slow"]
fn a_violation_sets_the_exit_code_also_if_nobody_reads_the_output() {
    let files =
        ["right", "right", "random", "right"].map(|it| format!("tests/data/checks/{it}.py"));
    let (reader, writer) = std::io::pipe().unwrap();
    drop(reader);
    let mut command = crate::support::command::bivouac();
    command.args(["check", "--runs=300"]).args(files).stdout(writer).stderr(Stdio::null());
    assert_eq!(command.status().unwrap().code(), Some(1));
}

#[test]
#[ignore = "slow"]
fn a_check_that_finds_nothing_names_its_runs_and_claims_no_proof() {
    let answer = call(&["check", "tests/data/checks/rare.py", "--runs=50"], "");
    let headline = "No violation was found in 50 runs. This is not a proof of correctness.";
    assert!(answer.code == 0 && answer.out.contains(headline), "{answer:?}");
}

#[test]
fn a_check_without_a_property_says_so_but_still_finds_errors() {
    let check = |body: &str| {
        let program = escape(&format!("{MODEL} problem=custom\n{body}\n"));
        call(&["check", &format!("v=2&alg=program&py={program}"), "--runs=5"], "")
    };
    let empty = check("def start(me): pass");
    assert!(empty.code == 0 && empty.out.starts_with("There was nothing to check"), "{empty:?}");
    assert!(!empty.out.contains("No violation") && !empty.out.contains("--from"), "{empty:?}");
    assert!(check("def invariant_true(nodes): return True").out.starts_with("No violation"));
    assert_eq!(check("def start(me): 1 // 0").code, 1);
}

/// Two of these three traitors would be enough, and so would other generals.
#[test]
#[ignore = "slow"]
fn a_check_that_names_its_faulty_nodes_keeps_them_in_the_counterexample() {
    for settings in [
        &["om", "n=5", "m=1", "faulty=0,2,4"][..],
        &["lottery", "n=4", "faulty=0,1", "strategy=private", "power=0.6"],
    ] {
        let report = report_of(settings);
        let found = report["scenario"].as_str().expect("a counterexample");
        for setting in &settings[1..] {
            assert!(found.split('&').any(|pair| pair == *setting), "{setting} in {found}");
        }
    }
}
