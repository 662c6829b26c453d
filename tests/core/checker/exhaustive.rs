//! The exhaustive search. Its results are compared with theorems, with the random search, with
//! stateright, and with its own results without each reduction.

mod models;

use crate::support::repository;
use bivouac::check::exhaustive::{Exhaustive, Options, Reason};
use bivouac::check::{CheckReport, CheckResult, Checker};
use bivouac::scenario::escape;
use bivouac::{REGISTRY, Run};
use std::fs;

use crate::support::command;
use crate::support::long;
use crate::support::search;

/// How many nodes the models for stateright have.
const NODES: usize = 3;
const PAXOS: &str = include_str!("../../data/exhaustive/paxos.py");
const ELECTION: &str = include_str!("../../data/exhaustive/election.py");

fn library(name: &str) -> String {
    repository::read(&format!("crate/programs/library/{name}/program.py"))
}

fn changed(program: &str, old: &str, new: &str) -> String {
    assert!(program.contains(old), "{old}");
    program.replace(old, new)
}

fn text_of(program: &str, settings: &str) -> String {
    let settings = settings.split_whitespace().fold(String::new(), |all, it| format!("{all}&{it}"));
    format!("alg=program&py={}{settings}", escape(program))
}

/// Also checks that a counterexample replays from its text.
fn search_with(program: &str, settings: &str, options: Options) -> CheckReport {
    let checker = Checker::new(&REGISTRY, &text_of(program, settings)).unwrap();
    let report = search::exhaustive(&checker, options).unwrap();
    if let Some(scenario) = &report.scenario {
        let judgement = Run::begin(&REGISTRY, scenario).unwrap().finish().judgement();
        assert_eq!(judgement.failure(), report.violation.as_ref());
    }
    report
}

fn search(program: &str, settings: &str) -> CheckReport {
    search_with(program, settings, Options { timers: 9, ..Options::DEFAULT })
}

/// Says whether termination was judged, too.
#[track_caller]
fn holds(program: &str, settings: &str) -> bool {
    let report = search(program, settings);
    assert_eq!(report.result, CheckResult::Holds, "{report:?}");
    report.exhaustive.unwrap().properties.iter().any(|it| it == "termination")
}

#[track_caller]
fn violated(program: &str, settings: &str) -> String {
    let report = search(program, settings);
    report.property.clone().unwrap_or_else(|| panic!("{report:?}"))
}

fn reason(program: &str, settings: &str) -> Option<Reason> {
    search(program, settings).exhaustive.unwrap().reason
}

#[test]
fn floodset_needs_one_round_more_than_there_are_crashes() {
    assert!(holds(&library("floodset"), "n=4 f=2"));
    let hasty = changed(&library("floodset"), "round <= me.f", "round < me.f");
    assert_eq!(violated(&hasty, "n=4 f=2"), "agreement");
}

#[test]
fn phase_king_needs_more_than_four_nodes_for_each_fault() {
    assert!(holds(
        &library("phase-king"),
        if long::is_on() { "n=5" } else { "n=5 trusted=1,2,3,4" }
    ));
    assert_ne!(violated(&library("phase-king"), "n=4"), "error");
}

#[test]
fn eig_needs_more_than_three_nodes_for_each_fault() {
    assert!(holds(
        &library("eig"),
        if long::is_on() { "n=4" } else { "n=4 inputs=a,a,a,b trusted=0,1,2" }
    ));
    assert_ne!(violated(&library("eig"), "n=3"), "error");
}

#[test]
fn brachas_broadcast_needs_its_amplification() {
    let (bracha, settings) =
        (library("reliable-broadcast"), if long::is_on() { "" } else { "trusted=1,2,3" });
    assert!(holds(&bracha, settings));
    let mutant = changed(&bracha, " or len(me.readies[value]) > me.f", "");
    assert_eq!(violated(&mutant, settings), "termination");
}

#[test]
fn two_phase_commit_blocks_but_is_safe() {
    assert_eq!(violated(&library("two-phase-commit"), ""), "termination");
    assert!(holds(&library("two-phase-commit"), "trusted=0"));
    assert!(!holds(&library("two-phase-commit"), "channels=lossy"));
}

#[test]
fn paxos_is_safe_with_three_ballots_and_its_mutants_are_not() {
    let settings = if long::is_on() { "" } else { "inputs=a,b,b" };
    assert!(!holds(PAXOS, settings));
    let forgetful = changed(PAXOS, "'accept' and ballot >= me.promised", "'accept'");
    assert_eq!(violated(&forgetful, settings), "agreement");
    // It takes any accepted value in place of the latest, which shows only in the third ballot.
    let careless = changed(PAXOS, "promise: promise[0])", "promise: promise[0] > 0)");
    assert_eq!(violated(&careless, settings), "agreement");
    let bounded = search_with(&careless, settings, Options { timers: 0, ..Options::DEFAULT });
    assert_eq!((bounded.result, bounded.exhaustive.unwrap().timers), (CheckResult::Holds, Some(0)));
}

#[test]
fn rafts_election_is_safe_with_three_terms_and_its_mutants_are_not() {
    // Each node has a timer for each term, and one that fires in vain.
    let report = search_with(ELECTION, "", Options { timers: 12, ..Options::DEFAULT });
    assert_eq!(report.result, CheckResult::Holds);
    let covered = report.exhaustive.unwrap();
    assert_eq!(covered.timers, None);
    assert_eq!(covered.properties, ["invariant_election_safety", "error"]);
    for old in [" and message.term == me.term:", " and me.voted_for in (None, message.sender):"] {
        assert_eq!(violated(&changed(ELECTION, old, ":"), ""), "invariant_election_safety");
    }
}

#[test]
fn one_round_of_votes_tolerates_no_fault() {
    let majority = "\
def start(me):
 me.seen = []
 me.broadcast(me.input)
def receive(me, message):
 me.seen.append(message.value)
def end_round(me, round):
 if round == 1: me.decide(max(me.values, key=me.seen.count))";
    let model = "n=4 timing=sync problem=consensus";
    assert!(holds(majority, &format!("{model} f=0 faults=crash")));
    assert_eq!(violated(majority, &format!("{model} f=1 faults=crash")), "agreement");
    // The list grows with each lie, so the search falls back to few of them.
    assert_ne!(violated(majority, &format!("{model} f=1 faults=byzantine")), "error");
}

/// Node 0 gets one message from each other node, and then runs `end`. Only the second order fails.
#[test]
fn states_stay_apart_if_the_program_can_tell_them_apart() {
    for (start, receive, end) in [
        ("me.x = {}", "me.x[message.sender] = 0", "assert list(me.x) == [FIRST, SECOND]"),
        (
            "me.x = set()",
            "me.x.add(message.sender)",
            "assert list(me.x.add(0.5) or me.x)[0] == FIRST",
        ),
        ("pass", "SEEN.append(message.sender)", "assert SEEN[0] == FIRST"),
        (
            "me.x = me.y = []",
            "me.y = me.x if message.sender == SECOND else []",
            "me.x.append(1) or me.y[0]",
        ),
        ("pass", "me.x = 1 if message.sender == SECOND else 1.0", "[0, 1][me.x]"),
        ("pass", "me.x = A if message.sender == SECOND else message.value", "assert me.x is A"),
        ("pass", "me.x = (lambda who: lambda: who)(message.sender)", "assert me.x() == SECOND"),
    ] {
        for order in ["1, 2", "2, 1"] {
            let program = format!(
                "\
FIRST, SECOND = {order}
SEEN, A = [], 'a'
def start(me):
 {start}
 if me.id: me.send(0, 'a')
def receive(me, message):
 {receive}
def end_round(me, round):
 if me.id == 0 and round == 1: {end}"
            );
            let model = "n=3 f=0 faults=crash timing=sync problem=custom rounds=1";
            assert_eq!(violated(&program, model), "error", "{program}");
        }
    }
}

#[test]
fn what_the_engine_keeps_for_a_program_is_seen() {
    let twice = "\
def start(me):
 me.broadcast('a')
 me.broadcast('a')
def receive(me, message):
";
    let model = "n=2 f=0 faults=crash timing=sync problem=custom rounds=2";
    for test in
        ["message.phase == 1", "'2' not in str(message)", "me.toss() == 'a' or me.toss() == 'a'"]
    {
        assert_eq!(violated(&format!("{twice} assert {test}"), model), "error", "{test}");
    }
    let silent = "\
def start(me):
 me.broadcast('a')
def end_round(me, round):
 assert not me.silent(1)";
    assert!(!holds(silent, model));
    assert_eq!(violated(silent, &model.replace("f=0", "f=1")), "error");
    let trusting = "\
def start(me):
 me.broadcast('a')
def receive(me, message):
 assert message.round == 1";
    let lies = "n=2 f=1 faults=byzantine timing=async problem=custom";
    assert_eq!(violated(trusting, lies), "error");
    // A run goes on for two rounds after termination.
    let late = "def end_round(me, round):\n me.decide(me.values[round == 3])";
    assert_eq!(violated(late, "n=2 f=0 faults=crash timing=sync problem=agreement"), "error");
}

#[test]
fn invariants_see_each_handler_and_each_crash() {
    let model = "n=2 faults=crash problem=custom";
    let brief = "\
def start(me):
 me.x = 0
 if me.id: me.send(0, 'a')
def receive(me, message):
 me.x = message.sender
 if me.x: me.send(0, 'a')
def invariant_x(nodes):
 return nodes[0].x == 0";
    assert_eq!(violated(brief, &format!("{model} f=0 timing=async")), "invariant_x");
    let rounds = "\
def start(me):
 me.x = 0
 me.broadcast('a')
def end_round(me, round):
 me.x = round
def invariant_x(nodes):
 return abs(nodes[0].x - nodes[-1].x) <= LIMIT
LIMIT = ";
    let sync = |f| format!("{model} f={f} timing=sync rounds=3");
    assert_eq!(violated(&format!("{rounds}0"), &sync(0)), "invariant_x");
    assert!(!holds(&format!("{rounds}1"), &sync(0)));
    assert_eq!(violated(&format!("{rounds}1"), &sync(1)), "invariant_x");
}

#[test]
fn an_invariant_sees_a_crash_that_a_loss_would_hide_from_the_nodes() {
    let program = "\
def start(me):
 me.x = 0
 me.send(1 - me.id, 'a')
def receive(me, message):
 me.x = 1
def invariant_x(nodes):
 return not any(node.crashed and node.x for node in nodes)";
    let model = "n=2 f=1 faults=crash timing=async channels=lossy problem=custom";
    assert_eq!(violated(program, model), "invariant_x");
}

#[test]
fn an_abort_without_a_fault_is_found_or_else_validity_is_not_claimed() {
    let aborts = "def start(me):\n me.decide('b')\n";
    let model = "n=2 f=1 faults=crash timing=async channels=lossy problem=commit";
    assert_eq!(violated(aborts, model), "validity");
    let with_timers = search(&format!("{aborts}def wake(me, name): pass"), model);
    assert_eq!(with_timers.exhaustive.unwrap().properties, ["agreement", "error"]);
}

/// Node 0 elects 9 if node 1 is silent. That is valid only if node 1 has this input, or node 0.
#[test]
fn the_input_of_a_byzantine_node_counts_in_an_election() {
    let program = "\
def start(me):
 me.best = 9
 me.send(1 - me.id, me.input)
def receive(me, message):
 me.best = 9 if 9 in (me.input, message.value) else 1
def end_round(me, round):
 me.decide(me.best)";
    let model = "n=2 f=1 trusted=0 faults=byzantine timing=sync problem=election values=[9,1]";
    assert_eq!(violated(program, model), "validity");
}

#[test]
fn a_search_that_cannot_apply_or_finish_says_why() {
    let model = "n=2 f=0 faults=crash timing=sync problem=custom";
    for (line, name) in [
        ("me.x = me.now", "me.now"),
        ("getattr(me, 'n' + 'ow', 0)", "me.now"),
        ("me.x = time.time()", "me.now"),
        ("me.x = str(me)", "vars(me), str(me)"),
        ("me.x = len(vars(me))", "vars(me), str(me)"),
        ("me.x = random.random()", "random"),
    ] {
        let program = format!(
            "\
import random, time
def start(me):
 {line}"
        );
        assert_eq!(reason(&program, model), Some(Reason::Uses { name }));
    }
    let with_client = reason("# bivouac: requests=on\npass", model);
    assert_eq!(with_client, Some(Reason::Uses { name: "requests=on" }));
    assert_eq!(reason(&library("paxos"), ""), Some(Reason::Uses { name: "faults=restart" }));
    assert_eq!(reason(&library("dolev-strong"), ""), Some(Reason::Uses { name: "signatures=on" }));
    assert_eq!(reason(PAXOS, "timing=sync"), Some(Reason::SyncTimers));
    let counts = "\
def start(me):
 me.count = 0
 me.broadcast('a')
def receive(me, message):
 me.count += 1";
    let report = search(counts, &format!("{model} channels=lossy")).exhaustive.unwrap();
    assert_eq!((report.reason, report.variable.as_deref()), (Some(Reason::Grows), Some("count")));
    let report = search_with(
        &library("phase-king"),
        "n=9 f=2",
        Options { megabytes: 5, ..Options::DEFAULT },
    );
    let report = report.exhaustive.unwrap();
    assert_eq!(report.reason, Some(Reason::Memory { megabytes: 5 }));
    assert_eq!(report.variable.as_deref(), Some("heard"));
}

#[test]
fn the_search_does_not_apply_to_fifo_channels_logs_or_properties_that_read_sent() {
    let model = "n=2 f=0 faults=crash timing=sync";
    let reads_sent = "def invariant_x(nodes): return nodes[0].sent == 0";
    for (program, settings, name) in [
        ("pass", "problem=custom channels=fifo", "channels=fifo"),
        ("pass", "problem=log", "problem=log"),
        (reads_sent, "problem=custom", "node.sent"),
    ] {
        assert_eq!(reason(program, &format!("{model} {settings}")), Some(Reason::Uses { name }));
    }
}

#[test]
fn the_search_applies_to_at_most_16_nodes() {
    for (n, expected) in [(16, None), (17, Some(Reason::TooLarge))] {
        let inputs = vec!["a"; n].join(",");
        let model = format!("n={n} f=0 faults=crash timing=sync problem=consensus inputs={inputs}");
        assert_eq!(reason("def start(me): me.decide('a')", &model), expected, "{n}");
    }
}

/// Each node has one timer, and the invariant fails when all have fired.
#[test]
fn by_default_two_timers_fire_at_all_nodes_together() {
    let program = "\
def start(me): me.woken = False; me.wake_in(5)
def wake(me, name): me.woken = True
def invariant_x(nodes): return not all(node.woken for node in nodes)";
    for (n, result) in [(2, CheckResult::Violated), (3, CheckResult::Holds)] {
        let model = format!("n={n} f=0 faults=crash timing=async problem=custom");
        assert_eq!(search_with(program, &model, Options::DEFAULT).result, result, "{n}");
    }
}

#[test]
fn by_default_a_run_is_followed_for_four_times_n_plus_one_rounds() {
    let counts_rounds = "\
def end_round(me, round): me.round = round
def invariant_x(nodes): return True";
    for (n, rounds) in [(2, 12), (3, 16)] {
        let model = format!("n={n} f=0 faults=crash timing=sync problem=custom");
        let report = search(counts_rounds, &model);
        assert_eq!(report.exhaustive.unwrap().rounds, Some(rounds));
    }
}

#[test]
fn by_default_the_search_has_1000_megabytes() {
    let help = command::call(&["check", "-h"], "").out;
    let (_, rest) = help.split_once("--memory <MEMORY>").expect(&help);
    let (_, default) = rest.split_once("[default: ").expect(&help);
    assert!(default.starts_with("1000]"), "{help}");
}

#[test]
fn termination_is_not_claimed_of_endless_runs() {
    let echo = "\
def start(me):
 me.send(1 - me.id, 'a')
def receive(me, message):
 me.send(message.sender, 'a')";
    assert!(!holds(echo, "n=2 f=0 faults=crash timing=async problem=consensus deadline=100ms"));
    let slow = "def end_round(me, round):\n if round == 50: me.decide('a')";
    let model = "n=2 f=0 faults=crash timing=sync problem=agreement";
    assert!(!holds(slow, model));
    assert!(holds(slow, &format!("{model} rounds=60")));
}

/// If the search says that a program holds, the random search must find nothing that it has judged.
/// Returns the result of the search; `None` if the program is refused.
fn compare_with_random(program: &str, settings: &str, megabytes: u32) -> Option<CheckResult> {
    let checker = Checker::new(&REGISTRY, &text_of(program, settings)).ok()?;
    let report = search::exhaustive(&checker, Options { megabytes, ..Options::DEFAULT }).ok()?;
    let covered = report.exhaustive?;
    if report.result == CheckResult::Holds && covered.timers.is_none() && covered.rounds.is_none() {
        let found = search::best(&checker, if long::is_on() { 2_000 } else { 200 });
        let is_judged = covered.properties.iter().any(|it| it == "termination");
        assert!(
            found.is_none_or(|it| checker.case(&it).1.unwrap().is_liveness() && !is_judged),
            "{settings}\n{program}"
        );
    }
    Some(report.result)
}

#[test]
fn no_program_of_the_corpus_holds_against_the_random_search() {
    for file in fs::read_dir(repository::path("tests/data/corpus")).unwrap() {
        let path = file.unwrap().path();
        let program = fs::read_to_string(&path).unwrap();
        let settings = if program.contains("faults=restart") { "faults=crash" } else { "" };
        let result = compare_with_random(&program, settings, if long::is_on() { 60 } else { 3 });
        println!("{}: {result:?}", path.display());
        assert!(
            !(program.contains("# RIGHT") && result == Some(CheckResult::Violated)),
            "{path:?}"
        );
    }
}

/// Each program with one line left out, or with one operator changed.
fn mutants(program: &str) -> Vec<String> {
    let swaps = [
        (" == ", " != "),
        (" > ", " >= "),
        (" <= ", " < "),
        (" and ", " or "),
        ("not ", ""),
        (" + 1", ""),
    ];
    let lines: Vec<&str> = program.lines().collect();
    let mut all = Vec::new();
    for (index, line) in lines.iter().enumerate() {
        let code = line.trim_start();
        if code.len() == line.len() || code.starts_with('#') {
            continue;
        }
        let swapped =
            swaps.iter().filter(|it| line.contains(it.0)).map(|it| line.replacen(it.0, it.1, 1));
        let left_out = (!line.ends_with(':')).then(|| line.replace(code, "pass"));
        for new in swapped.chain(left_out) {
            all.push([&lines[..index], &[&new], &lines[index + 1..]].concat().join("\n"));
        }
    }
    all
}

#[test]
fn no_mutant_holds_against_the_random_search() {
    let mut programs =
        vec![("floodset", "n=3 f=1"), ("two-phase-commit", "trusted=0"), ("chang-roberts", "n=3")];
    if long::is_on() {
        programs.extend([
            ("three-phase-commit", "n=3 f=2"),
            ("leader", "f=1"),
            ("missing-line", ""),
            ("reliable-broadcast", "trusted=2,3"),
            ("phase-king", "trusted=1,2,3,4"),
        ]);
    }
    for (name, settings) in programs {
        let (all, settings) = (mutants(&library(name)), format!("{settings} rounds=8"));
        let results: Vec<_> =
            all.iter().filter_map(|it| compare_with_random(it, &settings, 60)).collect();
        let count = |result| results.iter().filter(|&&it| it == result).count();
        let counts = [CheckResult::Violated, CheckResult::Holds, CheckResult::NotFound].map(count);
        println!("{name}: violated, holds, not found: {counts:?}");
        assert!(counts[0] > 0, "{name}");
    }
}

/// All reductions, each but one, and none.
fn reductions() -> [Options; 6] {
    let all = Options::DEFAULT;
    [
        all,
        Options { merges_steps: false, ..all },
        Options { merges_inputs: false, ..all },
        Options { merges_unread: false, ..all },
        Options { omits_crashes: false, ..all },
        Options {
            merges_steps: false,
            merges_inputs: false,
            merges_unread: false,
            omits_crashes: false,
            ..all
        },
    ]
}

#[test]
fn the_outcomes_are_those_of_stateright_with_and_without_each_reduction() {
    for model in models::all() {
        let expected = model.outcomes();
        assert!(expected.len() > 2, "{expected:?}");
        let checker = Checker::new(&REGISTRY, &text_of(model.program, &model.settings())).unwrap();
        for options in reductions() {
            let mut search = Exhaustive::new(&checker, options);
            while !search.advance(u32::MAX) {}
            assert!(search.holds());
            let decisions = search.decisions().iter();
            let found = decisions.map(|all| all.iter().map(|it| it.map(|value| value.0)).collect());
            assert_eq!(models::greatest(&found.collect()), expected, "{} {options:?}", model.name);
        }
    }
}

#[test]
fn each_reduction_saves_states_and_changes_no_result() {
    let floodset = library("floodset");
    let forgetful = changed(
        &changed(&floodset, "me.value = min(me.known)", "pass"),
        "me.value",
        "min(me.known)",
    );
    let states = reductions().map(|options| {
        let hasty = changed(&floodset, "round <= me.f", "round < me.f");
        assert_eq!(search_with(&hasty, "n=3 f=1", options).property.unwrap(), "agreement");
        let report = search_with(&forgetful, "n=3 f=1", options);
        assert_eq!(report.result, CheckResult::Holds);
        report.exhaustive.unwrap().progress.states
    });
    assert!(states[1..].iter().all(|&count| count > states[0]), "{states:?}");
}

#[test]
fn the_command_says_that_only_errors_were_judged_if_there_is_no_property() {
    let program = "def start(me): me.log, me.committed = [me.id], 1";
    let text = text_of(program, "n=2 f=0 faults=crash timing=sync problem=custom");
    let answer = command::call(&["check", "--exhaustive", "--runs=2", &text], "");
    let headline = answer.out.lines().next().unwrap();
    assert!(headline.starts_with("No run") && headline.ends_with("no property."), "{answer:?}");
}

#[test]
fn the_command_names_the_bounds_and_the_lines_that_never_ran() {
    let call =
        |more: &[&str]| command::call(&[&["check", "--exhaustive", "--runs=2"], more].concat(), "");
    let answer = call(&["alg=leader", "f=1", "--repeats", "2"]);
    assert!(answer.code == 0 && answer.out.starts_with("Holds"), "{answer:?}");
    assert!(answer.out.contains("(value='b')") && answer.out.contains("arrives: 2."), "{answer:?}");
    let answer = call(&["alg=floodset", "f=0", "--format", "json"]);
    let report: serde_json::Value = serde_json::from_str(&answer.out).unwrap();
    let program = library("floodset");
    let line = program.lines().position(|line| line == "        flood(me)").unwrap() + 1;
    assert!(
        report["result"] == "holds"
            && report["exhaustive"]["unused_lines"] == serde_json::json!([line])
    );
    assert_eq!(call(&["alg=floodset", "f=1", "t=2"]).code, 1);
    let answer = call(&["alg=two-phase-commit", "channels=lossy"]);
    assert!(answer.out.starts_with("Safety holds"), "{answer:?}");
    assert!(call(&["alg=om", "n=4"]).out.contains("applies only to programs"));
}
