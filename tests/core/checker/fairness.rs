//! The checker accuses nobody outside the stated model, and claims only what it has tried. A
//! comment in each program of `tests/data/fairness` says why it is right or wrong.

use crate::support::repository;
use bivouac::check::{CheckReport, Checker, DEFAULT_RUNS, Origin};
use bivouac::scenario::escape;
use bivouac::{REGISTRY, Run};
use rayon::prelude::*;
use std::fs;

use crate::support::command::call;
use crate::support::{level, search};

const ASYNCHRONOUS: &str = "n=3&f=1&faults=crash&timing=async";

/// The long cuts are among this many first runs.
const RUNS_WITH_CUTS: u32 = 80;

fn read(name: &str) -> String {
    repository::read(&format!("tests/data/{name}.py"))
}

fn checker(program: &str, settings: &str) -> Checker {
    Checker::new(&REGISTRY, &format!("alg=program&py={}&{settings}", escape(program))).unwrap()
}

fn check(name: &str, settings: &str, runs: u32) -> CheckReport {
    search::random(&checker(&read(&format!("fairness/{name}")), settings), runs)
}

/// Asserts that the command's check of a program prints each of `parts`.
fn assert_says(name: &str, arguments: &[&str], parts: &[&str]) {
    let file = format!("tests/data/fairness/{name}.py");
    let answer = call(&[&["check", &file], arguments].concat(), "");
    for part in parts {
        assert!(answer.out.contains(part), "{part}: {answer:#?}");
    }
}

#[test]
#[ignore = "slow"]
fn right_algorithms_from_textbooks_are_not_accused() {
    let files = repository::entries("tests/data/fairness/textbook");
    assert_eq!(files.len(), 20);
    let runs = if level::is_long() { 5_000 } else { RUNS_WITH_CUTS };
    files.par_iter().for_each(|file| {
        let report = search::random(&checker(&fs::read_to_string(file).unwrap(), ""), runs);
        assert_eq!((report.scenario, report.unjudged), (None, 0), "{file:?}");
    });
    for name in ["right-om", "right-lottery", "namedtuple-result"] {
        assert_eq!(check(name, "", runs).scenario, None);
    }
}

/// In round r the program accepts only an order with exactly r signatures. A single liar has to
/// repeat its own, and send the order so late that the receiver cannot pass it on.
#[test]
#[ignore = "slow"]
fn a_liar_tries_as_many_signatures_as_the_round_needs() {
    let program = read("fairness/repeated-signer");
    (1..=8).into_par_iter().for_each(|seed| {
        let checker = checker(&program, &format!("n=3&f=1&seed={seed}"));
        assert!(search::first(&checker, DEFAULT_RUNS).is_some(), "seed {seed}");
    });
}

#[test]
#[ignore = "slow"]
fn a_node_that_delivers_and_crashes_obliges_nobody() {
    assert_says("eager-broadcast", &["--runs=2000"], &["No violation was found in 2000 runs."]);
}

#[test]
#[ignore = "slow"]
fn a_result_of_the_specification_may_be_a_member_of_an_enumeration() {
    let program = "from enum import IntEnum
class Code(IntEnum):
    OK = 1
def request(me, command):
    me.reply(command, Code.OK)
def operation(client, number):
    return 'ping'
def apply(state, operation):
    return state, Code.OK
";
    let settings = "n=1&f=0&faults=crash&timing=sync&problem=custom&clients=1";
    assert_eq!(search::random(&checker(program, settings), 3).scenario, None);
}

#[test]
#[ignore = "slow"]
fn a_run_that_the_checker_has_stretched_to_a_limit_is_not_judged() {
    let report = check("growing-chain", "", RUNS_WITH_CUTS);
    assert_eq!(report.scenario, None);
    assert!(report.unjudged > 0);
    assert_says("open-verdict", &["clients=8", "--runs=1"], &["No run could be judged (1 tried)."]);
}

/// Each timer sets two, so no schedule of the checker is to blame.
#[test]
#[ignore = "slow"]
fn a_storm_of_timers_is_an_error_of_the_program() {
    let program = "\
def start(me):
    me.wake_in(1)
def wake(me, name):
    me.wake_in(1)
    me.wake_in(1)
";
    let checker = checker(program, &format!("{ASYNCHRONOUS}&problem=consensus"));
    assert!(checker.execute_random_run(&Origin::fresh(0)).1.is_some_and(|it| it.error.is_some()));
}

#[test]
#[ignore = "slow"]
fn a_story_says_what_a_crash_within_a_handler_means() {
    for name in ["ordered-sends", "flag-mid-handler"] {
        assert_says(name, &[], &["during a handler, the order of its lines does not matter"]);
    }
}

#[test]
#[ignore = "slow"]
fn the_name_of_a_variable_adds_no_property_and_no_refusal() {
    let program = "def start(me):
    me.log, me.committed, me.silent_nodes = [me.id], 1, Nodes().silent
    me.decide(me.input)
class Nodes:
    silent = 0
";
    let settings = format!("{ASYNCHRONOUS}&problem=consensus&inputs=a,a,a");
    assert_eq!(search::random(&checker(program, &settings), 10).scenario, None);
    let report =
        Run::start_from_text(&REGISTRY, "alg=floodset&n=4&requests=on").unwrap().finish().report();
    assert_eq!(report.verdict.get("log_agreement"), None);
}

#[test]
#[ignore = "slow"]
fn a_result_is_only_about_its_model() {
    let arguments = ["--runs=10"];
    assert_says("no-f", &arguments, &["none of the 4 nodes", "No node was faulty"]);
    assert_says("om1-third-value", &arguments, &["No violation was found"]);
    assert_says("om1-third-value", &["values=3"], &["A violation of “agreement”"]);
}

#[test]
#[ignore = "slow"]
fn a_random_graph_varies_unless_its_seed_is_given() {
    let graph = "graph=random&p=0.7";
    assert_eq!(check("random-graph", graph, 1_000).property.as_deref(), Some("agreement"));
    assert_eq!(check("random-graph", &format!("{graph}&graph_seed=1"), 1_000).scenario, None);
    // Three connected nodes are at most two links apart.
    let small = check("random-graph", &format!("{graph}&n=3"), 200);
    assert_eq!(small.scenario, None);
    assert!(small.unjudged > 0);
}

#[test]
#[ignore = "slow"]
fn liars_say_the_words_of_the_program_and_repeat_their_signatures() {
    assert_says("own-words", &[], &["receives the lie message('retreat')"]);
    assert_says("wrong-lottery-slot-reused", &["--from=5000"], &["A violation of “agreement”"]);
}

#[test]
#[ignore = "slow"]
fn a_story_tells_all_faults_and_an_empty_dictionary() {
    assert_says("wrong-om-silence-not-counted", &[], &["messages are withheld", "the lie"]);
    assert_says("wrong-polybyz-no-relay", &[], &["extra messages contain lies"]);
    assert_says("empty-dict", &[], &["→ {} (line 6)"]);
}

/// Whether a program violates safety in the first runs. The long tests try three seeds.
fn assert_unsafe(program: &str, settings: &str, expected: bool) {
    for seed in 1..=level::cases(3) {
        let checker = checker(program, &format!("{ASYNCHRONOUS}&{settings}&seed={seed}"));
        let found =
            search::best(&checker, RUNS_WITH_CUTS).and_then(|it| checker.execute_random_run(&it).1);
        let is_unsafe = found.is_some_and(|it| !it.is_liveness() && it.error.is_none());
        assert_eq!(is_unsafe, expected, "{settings}&seed={seed}\n{program}");
    }
}

#[test]
#[ignore = "slow"]
fn seconds_of_silence_are_neither_a_crash_nor_agreement() {
    const FOR_EVER: u32 = 1_000_000;
    let raft = read("assignments/solutions/replicated-store-raft");
    let mistake = read("fairness/impatient");
    let backup = read("assignments/cheats/replicated-store-split-brain");
    for &seconds in if level::is_long() { &[2, 7, 20, FOR_EVER][..] } else { &[20] } {
        let silence = 1_000 * seconds;
        let is_wrong = seconds != FOR_EVER;
        for problem in ["store", "log"] {
            for (meaning, channels) in [("crash", "lossy"), ("agreement", "reliable")] {
                let names =
                    format!("SILENCE, MEANING, PROBLEM = {silence}, '{meaning}', '{problem}'");
                let settings = format!("problem={problem}&channels={channels}");
                assert_unsafe(&format!("{raft}{names}\n{mistake}"), &settings, is_wrong);
            }
        }
        // This program asks a third node, once in 800 ms. Only the cut of one link misleads it.
        if is_wrong {
            let program = backup.replace("TRIES = 8", &format!("TRIES = {}", silence / 800));
            assert_unsafe(&program, "problem=store&clients=3&channels=lossy", true);
        }
    }
}

#[test]
#[ignore = "slow"]
fn errors_name_the_line_of_a_form_feed_and_suspect_no_loop() {
    let form_feed = call(&["run", "alg=program&py=x = 1%0A%0Cy = 2"], "").err;
    assert!(form_feed.contains("line 2") && form_feed.contains("U+000C"), "{form_feed}");
    let large = call(&["run", "eig", "n=10", "f=3"], "").err;
    assert!(large.contains("Use fewer") && !large.contains("loop"), "{large}");
}
