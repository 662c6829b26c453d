//! A run has the same verdicts in the checker, the command's text and JSON, a sweep, the badges of
//! the page and a question of a lesson, with and without a fault model. The badges are those of the
//! page's own code, under Node.

use crate::support::repository;
use crate::support::scenarios::{buffer, finish};
use bivouac::check::Checker;
use bivouac::scenario::escape;
use bivouac::sweep::{Grid, run_block};
use bivouac::trace::Record;
use bivouac::{REGISTRY, Run, Scenario, Violation, ViolationReason, questions};
use rayon::prelude::*;
use serde_json::{Value, json};
use std::fs;
use std::process::Command;

use crate::support::command::{call, reports};
use crate::support::folder::Folder;
use crate::support::level;
use crate::support::search;

const MODEL: [&str; 5] = ["faults=", "timing=", "channels=", "trusted=", "t_max="];

/// Built-in algorithms, each with faults that it tolerates only in some runs.
const BUILT_IN: [&str; 8] = [
    "alg=om-all&n=3&t=1&values=x,y,z",
    "alg=om&n=4&t=2&m=1",
    "alg=sm&n=4&t=2&m=1",
    "alg=majority&n=5&t=2&stop=decided&rounds=20",
    "alg=neighbours&n=8&graph=small_world&counts=5&graph_seed=1&t=2&rounds=20",
    "alg=ben-or&n=5&f=1&rounds=10",
    "alg=gossip&n=5&t=1&client=conflicting&payments=2",
    "alg=lottery&n=4&t=1&client=honest&confirmations=2&payments=2&blocks=8",
];

/// A scenario that the checker has made, and what it says about it.
type Checked = (String, Option<Violation>);

fn without_model(text: &str) -> String {
    let pairs = text.split('&').filter(|pair| !MODEL.iter().any(|key| pair.starts_with(key)));
    pairs.collect::<Vec<_>>().join("&")
}

/// The verdicts by name. The badges of errors are left out.
fn badges(name: &str, texts: &[String]) -> Vec<Value> {
    let folder = Folder::new(&format!("badges-{name}"));
    let write = |(index, text): (usize, &String)| {
        let (run, file) = (finish(text), folder.file(&index.to_string()));
        fs::write(&file, buffer(&run)).unwrap();
        fs::write(format!("{file}.json"), json!(run.report()).to_string()).unwrap();
        file
    };
    let mut node = Command::new("node");
    node.current_dir(repository::ROOT)
        .arg("tests/core/support/badges.js")
        .args(texts.iter().enumerate().map(write));
    let output = node.output().expect("Node is installed");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    let parse = |line: &str| {
        let mut shown: Value = serde_json::from_str(line).unwrap();
        shown.as_object_mut().unwrap().retain(|name, _| !name.ends_with("error"));
        shown
    };
    String::from_utf8(output.stdout).unwrap().lines().map(parse).collect()
}

/// A sweep draws its own seeds. So its one run is compared with the run that has that seed.
fn compare_sweep(text: &str) {
    let grid = Grid::new(&REGISTRY, text, &[], 1).unwrap();
    let swept = run_block(&grid, &grid.block(0)).next().flatten().unwrap();
    let seed = grid.seed(&grid.cell(0), 0);
    let scenario = Scenario::parse(&REGISTRY, text).unwrap().with_seed(seed).unwrap();
    let report = Run::start(scenario, Record::Everything).unwrap().finish().report();
    assert_eq!(swept.verdict, report.verdict, "{text}, seed {seed}");
}

fn compare(name: &str, runs: &[Checked]) {
    let texts: Vec<String> =
        runs.iter().flat_map(|it| [it.0.clone(), without_model(&it.0)]).collect();
    let (as_json, shown) = (reports(&texts), badges(name, &texts));
    for (index, text) in texts.iter().enumerate() {
        let (report, with_model) = (&as_json[index], &as_json[index - index % 2]);
        for field in ["verdict", "violations", "digest"] {
            assert_eq!(report[field], with_model[field], "{field} without the model: {text}");
        }
        let (verdict, has_error) = (&report["verdict"], report["output"]["error"].is_object());
        let violations = report["violations"].as_array().unwrap();
        match &runs[index / 2].1 {
            Some(found) if found.reason == ViolationReason::Error => assert!(has_error, "{text}"),
            Some(found) => {
                assert!(violations.contains(&json!(found)), "checker, {found:?}: {text}");
                assert_eq!(verdict[&*found.property], "violated", "{text}");
            }
            // The checker passes over a built-in algorithm whose run ends soon after a fault.
            None => assert!(
                !has_error
                    && violations
                        .iter()
                        .all(|it| BUILT_IN.iter().any(|alg| alg.contains(name))
                            && it["end"].is_object()),
                "checker: {text}"
            ),
        }
        assert_eq!(&shown[index], verdict, "badges: {text}");
        let printed = call(&["run", "-"], text).out;
        let printed: Vec<&str> = printed.lines().flat_map(|line| line.split(", ")).collect();
        for (property, word) in verdict.as_object().unwrap() {
            let word = word.as_str().unwrap();
            assert!(printed.contains(&&*format!("{property} {word}")), "text, {property}: {text}");
            let expected = if has_error && word != "violated" { "error" } else { word };
            assert_eq!(
                questions::answer(&REGISTRY, property, text).unwrap().answer,
                expected,
                "{text}"
            );
        }
        compare_sweep(text);
    }
}

#[test]
#[ignore = "slow"]
fn the_counterexample_of_each_wrong_program_has_the_same_verdicts_everywhere() {
    let files = fs::read_dir(repository::path("tests/data/corpus"))
        .unwrap()
        .map(|file| file.unwrap().path());
    let is_chosen = |name: &str| {
        let is_hard = name.contains("raft") || name.contains("pbft");
        name.contains("wrong-") && (!is_hard || level::is_long())
    };
    let files: Vec<_> =
        files.filter(|path| is_chosen(path.file_name().unwrap().to_str().unwrap())).collect();
    let counterexample = |path| {
        let program = fs::read_to_string(path).unwrap();
        let checker =
            Checker::new(&REGISTRY, &format!("alg=program&seed=1&py={}", escape(&program)))
                .unwrap();
        let report = search::first_report(&checker, 50_000);
        (report.scenario.unwrap_or_else(|| panic!("nothing found in {program}")), report.violation)
    };
    compare("corpus", &files.par_iter().map(counterexample).collect::<Vec<_>>());
}

#[test]
#[ignore = "slow"]
fn random_runs_with_faults_have_the_same_verdicts_everywhere() {
    let library = bivouac::describe().library.into_keys().map(|name| format!("alg={name}"));
    let own = "alg=program&n=4&f=1&faults=byzantine&timing=sync&problem=consensus".into();
    let algorithms: Vec<String> =
        BUILT_IN.map(String::from).into_iter().chain(library).chain([own]).collect();
    assert_eq!(algorithms.len(), bivouac::describe().algorithms.len());
    let count = if level::is_long() { 200 } else { 3 };
    algorithms.par_iter().for_each(|text| {
        let checker = Checker::new(&REGISTRY, text).unwrap();
        // Some schedules are too long for a text.
        let runs = (0..2_000)
            .map(|run| checker.execute_random_run(&bivouac::check::Origin::fresh(run)))
            .filter_map(|(case, violation)| {
                let has_faults = !case.schedule.is_empty() || !case.byzantine.is_empty();
                Some((
                    checker.replay_scenario(&case).ok().filter(|_| has_faults)?.canonical_text(),
                    violation,
                ))
            });
        let runs: Vec<Checked> = runs.take(count).collect();
        assert_eq!(runs.len(), count, "{text}");
        compare(text.split('&').next().unwrap(), &runs);
    });
}

/// The checker makes no such runs.
#[test]
#[ignore = "slow"]
fn runs_with_noise_or_chosen_winners_have_the_same_verdicts_everywhere() {
    let attack = "alg=lottery&n=3&t=1&strategy=private&confirmations=2&head_start=0&draw=manual";
    let texts = [
        "alg=neighbours&n=9&graph=torus&counts=9&noise=0.01&rounds=9".into(),
        "alg=neighbours&n=300&graph=scale_free&t=9&noise=0.2&rounds=9".into(),
        format!("{attack}&schedule=win-0-at-1s,win-1-at-2s"),
        "alg=lottery&n=3&confirmations=2&draw=manual&schedule=win-0-at-1s,win-1-at-1s".into(),
    ];
    compare("experiments", &texts.map(|text| (text, None)));
}
