//! The checker. Each program of `tests/data/corpus` says in its second line whether it is right, by
//! a paper, or which property it violates, by a run that was found by hand.

use crate::support::repository;
use bivouac::check::{
    Case, CheckReport, Checker, DEFAULT_RUNS, Origin, SERIES_WORK, Series, Shrinker,
};
use bivouac::scenario::{
    Action, Allowed, MessageFault, MessageFilter, MessageId, ScheduleEntry, escape,
};
use bivouac::trace::Record;
use bivouac::{REGISTRY, Run, RunEnd, Violation};
use rayon::prelude::*;
use serde_json::Value;
use std::fs;
use std::path::MAIN_SEPARATOR;

use crate::support::command::{call, reports};
use crate::support::level;
use crate::support::search::{self, first};

/// The wrong programs that take long. Only the long tests search them.
const HARD: [&str; 2] = ["raft", "pbft"];
const CRASH: &str = "n=3 f=1 faults=crash timing=sync";

/// The paths and texts of the programs with a prefix.
fn corpus(prefix: &str) -> Vec<(String, String)> {
    let files = repository::entries("tests/data/corpus").into_iter();
    let files = files.map(|path| (path.display().to_string(), fs::read_to_string(path).unwrap()));
    files.filter(|(path, _)| path.contains(&format!("corpus{MAIN_SEPARATOR}{prefix}"))).collect()
}

fn text_of(program: &str) -> String {
    format!("alg=program&py={}", escape(program))
}

fn with_model(model: &str, program: &str) -> String {
    text_of(&format!("# bivouac: {model}\n{program}\n"))
}

/// What a case violates when it is read from its text, without the checker's short cuts.
fn replayed(checker: &Checker, case: &Case) -> Option<Violation> {
    let run = Run::start(checker.replay_scenario(case).unwrap(), Record::Events).unwrap().finish();
    run.judgement().failure().cloned()
}

/// Checks a text, and that its counterexample is legal, replays and needs each entry.
fn check(text: &str, runs: u32) -> CheckReport {
    let checker = Checker::new(&REGISTRY, text).unwrap();
    let Some(finding) = search::best(&checker, runs) else {
        return checker.build_report(runs, None).unwrap();
    };
    let (case, found) = checker.execute_random_run(&finding);
    let mut shrinker = Shrinker::new(&checker, case).unwrap();
    while !shrinker.advance(&checker, 7) {}
    let (case, found) = (shrinker.simplest_case(), found.unwrap());
    let violates =
        |case: &Case| replayed(&checker, case).is_some_and(|it| it.is_same_failure(&found));
    assert!(violates(case) && checker.model().allows(&case.byzantine, &case.schedule), "{text}");
    for index in 0..case.schedule.len() {
        let mut less = case.clone();
        let entry = less.schedule.remove(index);
        assert!(!violates(&less), "{entry:?} is needless in {text}");
    }
    let report = checker.build_report(finding.run() + 1, Some(case)).unwrap();
    assert!(report.story.len() < 15 + case.schedule.len(), "{text}");
    let of_link = Run::start_from_text(&REGISTRY, report.scenario.as_ref().unwrap())
        .unwrap()
        .finish()
        .judgement();
    assert_eq!(report.violation.as_ref(), of_link.failure());
    assert_eq!(report.property.as_deref(), Some(&*found.property));
    report
}

/// The name of the violated property, or nothing.
fn violated(text: &str, runs: u32) -> String {
    check(text, runs).property.unwrap_or_default()
}

/// Checks each program with a prefix on all cores, in a long test with three seeds.
fn on_corpus<T: Send>(prefix: &str, test: impl Fn(&str, &str) -> T + Sync) -> Vec<T> {
    let programs = corpus(prefix);
    let seeds = 1..=level::cases(3);
    let jobs: Vec<_> = seeds.flat_map(|seed| programs.iter().map(move |it| (seed, it))).collect();
    let run = |(seed, (path, program)): (u32, &(String, String))| {
        test(&format!("{path}, seed {seed}"), &format!("{}&seed={seed}", text_of(program)))
    };
    jobs.into_par_iter().map(run).collect()
}

/// With `--nocapture` it prints how long the counterexamples are.
#[test]
#[ignore = "slow"]
fn wrong_programs_are_found() {
    assert_eq!(corpus("wrong-").len(), 26);
    let lengths = on_corpus("wrong-", |name, text| {
        if !level::is_long() && HARD.iter().any(|hard| name.contains(hard)) {
            return None;
        }
        let blocks = ["(termination)", "(totality)"].iter().any(|it| text.contains(&escape(it)));
        let report = check(text, 20_000);
        let is_liveness = report.violation.as_ref().expect(name).is_liveness();
        // This bug violates both kinds of property, and safety in few runs.
        assert!(is_liveness == blocks || name.contains("bracha-anyone-sends"), "{name}");
        println!("{name}: {} runs, {} faults", report.runs, report.schedule.len());
        Some(report.schedule.len())
    });
    let mut lengths: Vec<usize> = lengths.into_iter().flatten().collect();
    lengths.sort_unstable();
    println!("faults: median {}, most {}", lengths[lengths.len() / 2], lengths[lengths.len() - 1]);
}

#[test]
#[ignore = "slow"]
fn right_programs_are_not_accused() {
    assert_eq!(corpus("right-").len(), 9);
    on_corpus("right-", |name, text| {
        assert_eq!(check(text, level::choose(20, 200, 3_000)).scenario, None, "{name}");
    });
}

/// Ben-Or's algorithm never stops. A node that was cut off catches up in a single handler. The runs
/// are those whose partition lasts for seconds.
#[test]
#[ignore = "slow"]
fn no_partition_lasts_much_longer_than_the_deadline() {
    let checker = Checker::new(&REGISTRY, &text_of(&corpus("right-benor")[0].1)).unwrap();
    let is_long =
        |it: &ScheduleEntry| matches!(it, ScheduleEntry::On(_, MessageFault::Delay(2_000_000..)));
    let mut runs = (0..5_000).map(|run| checker.execute_random_run(&Origin::fresh(run)));
    let long = runs.find(|(case, _)| case.schedule.iter().any(is_long));
    assert_eq!(long.unwrap().1, None);
}

#[test]
#[ignore = "slow"]
fn every_random_run_is_legal_and_follows_from_its_text() {
    for (path, program) in corpus("wrong-") {
        let checker = Checker::new(&REGISTRY, &text_of(&program)).unwrap();
        for run in 2..2 + level::cases(50) {
            let (case, violation) = checker.execute_random_run(&Origin::fresh(run));
            assert!(checker.model().allows(&case.byzantine, &case.schedule), "{path}, run {run}");
            if checker.replay_scenario(&case).is_err_and(|errors| errors[0].code == "E_LONG") {
                continue;
            }
            // After an early timer, the search forgives a missed deadline.
            let is_early = |it: &_| matches!(it, &ScheduleEntry::At(_, Action::Timeout(..)));
            let is_forgiven = |it: &Violation| {
                matches!(it.end, Some(RunEnd::Deadline { .. }))
                    && case.schedule.iter().any(is_early)
            };
            let expected = replayed(&checker, &case).filter(|it| !is_forgiven(it));
            assert_eq!(expected, violation, "{path}, run {run}");
        }
    }
}

#[test]
#[ignore = "slow"]
fn built_in_algorithms_fail_where_their_papers_say() {
    assert_eq!(violated("alg=om&n=3&f=1", 300), "validity");
    assert_eq!(violated("alg=om&n=4&f=1", 300), "");
    assert_eq!(violated("alg=neighbours&n=6&graph=ring&tie=own", 100), "convergence");
    assert_eq!(violated("alg=ben-or&variant=crash&n=3&f=1", 300), "");
    assert_eq!(violated("alg=ben-or&variant=crash&n=3&f=1&t=2", 300), "termination");
    assert_eq!(violated("alg=lottery&n=4&graph=complete&f=1&confirmations=2", 500), "finality");
}

#[test]
#[ignore = "slow"]
fn each_property_is_judged() {
    let flood = "\
def start(me): me.all = []; me.broadcast(me.input)
def receive(me, m): me.all.append(m.value)
";
    let rows = [
        ("problem=agreement", "def end_round(me, r): me.decide(me.values[r % 2])", "error"),
        ("problem=agreement", "def end_round(me, r): me.decide('A')", "validity"),
        ("problem=agreement", "def end_round(me, r): me.all[2]; me.decide('a')", "error"),
        (
            "problem=log requests=off",
            "def end_round(me, r): me.log, me.committed = [None] * (2 - r), 1; me.decide('a')",
            "log_agreement",
        ),
        ("problem=log", "", "termination"),
        ("problem=election t=0", "def end_round(me, r): me.decide(max(me.all))", ""),
        ("problem=election t=0", "def end_round(me, r): me.decide(min(me.all))", "validity"),
        (
            "problem=custom",
            "def invariant_few(nodes): return len(nodes[0].all) != 2",
            "invariant_few",
        ),
        ("problem=custom", "def invariant_never(nodes): assert not nodes", "invariant_never"),
        (
            "problem=custom",
            "def eventually_all(nodes): return len(nodes[0].all) == 3",
            "eventually_all",
        ),
        ("problem=custom t=0", "def eventually_all(nodes): return len(nodes[0].all) == 3", ""),
        (
            "problem=custom",
            "def invariant_copy(nodes): nodes[0].all.append(0); return nodes[0].all.count(0) == 1",
            "",
        ),
    ];
    for (model, rest, expected) in rows {
        let text = with_model(&format!("{CRASH} {model}"), &format!("{flood}{rest}"));
        assert_eq!(violated(&text, 100), expected, "{model}: {rest}");
    }
}

#[test]
#[ignore = "slow"]
fn a_violated_property_lists_the_fields_that_it_reads() {
    let program = "\
def start(me): me.unread, me.long, me.twice = 0, 'x' * 200, 2 * me.id
def receive(me, m): pass
";
    let states = |property: &str, faults: &str| {
        let (text, model) = (text_of(&format!("{program}{property}")), CRASH.replace(' ', "&"));
        let report =
            Run::start_from_text(&REGISTRY, &format!("{text}&{model}&problem=custom{faults}"))
                .unwrap()
                .finish()
                .report();
        let states = report.violations[0].states.clone().into_iter();
        states.map(|it| format!("{}: {}", it.node, it.fields.join(" "))).collect::<Vec<_>>()
    };
    let small = "def invariant_small(nodes): return all(it.twice < it.n for it in nodes)";
    assert_eq!(states(small, ""), ["0: twice=0", "1: twice=2", "2: twice=4"]);
    // Only the correct nodes are judged at the deadline.
    let late = small.replace("invariant", "eventually");
    assert_eq!(states(&late, "&schedule=crash-1-at-0.005ms"), ["0: twice=0", "2: twice=4"]);
    let long = states("def invariant_short(nodes): return not nodes[0].long", "");
    assert_eq!(long[0], format!("0: long='{}…", "x".repeat(114)));
}

#[test]
#[ignore = "slow"]
fn a_log_must_commit_what_the_client_requests() {
    let leader = "\
def start(me): me.log, me.committed = [], 0
def request(me, command):
 if me.id == 0: me.broadcast(log=me.log + [(1, command)])
def receive(me, m):
 if len(m.log) > me.committed: me.log, me.committed = m.log, len(m.log)";
    let model = "n=3 f=1 faults=crash timing=async problem=log";
    let trusting = |program: &str| violated(&(with_model(model, program) + "&trusted=0"), 100);
    assert_eq!(trusting(leader), "");
    assert_eq!(violated(&with_model(model, leader), 100), "termination");
    assert_eq!(trusting(&leader.replace("me.id == 0", "True")), "log_agreement");
    assert_eq!(trusting(&leader.replace("(1, command)", "(1, 'mine')")), "validity");
}

/// It never compares two commands: it waits for those that it expects, and sorts them.
#[test]
#[ignore = "slow"]
fn a_log_that_is_known_beforehand_does_not_pass() {
    let program = "\
def start(me): me.log, me.committed, me.seen = ['x', 'y', 'z'], 0, set()
def request(me, command): me.broadcast(command=command)
def receive(me, m):
 me.seen.add(m.command)
 while me.committed < 3 and me.log[me.committed] in me.seen: me.committed += 1";
    let model = "n=3 f=0 faults=crash timing=sync problem=log";
    assert_eq!(violated(&with_model(model, program), 100), "termination");
}

/// Unanimous inputs come first. With a Byzantine node, only those of the honest ones count.
#[test]
#[ignore = "slow"]
fn a_constant_decision_is_found_among_25_nodes() {
    let model = "n=25 f=5 faults=byzantine timing=sync problem=consensus";
    let report = check(&with_model(model, "def start(me): me.decide('a')"), 100);
    assert_eq!((report.property.as_deref(), report.runs), (Some("validity"), 2));
    let unless_all = "\
def start(me): me.b = set(); me.broadcast(me.input)
def receive(me, m):
 if m.value == 'b': me.b.add(m.sender)
def end_round(me, r):
 if r == 1: me.decide('b' if len(me.b) == me.n else 'a')";
    let property = check(&with_model(model, unless_all), 200).property;
    assert!(matches!(property.as_deref(), Some("validity" | "agreement")));
}

#[test]
#[ignore = "slow"]
fn chance_is_observed_and_not_read_from_the_text() {
    let uses_chance = |program: &str| {
        check(&with_model(&format!("{CRASH} problem=agreement"), program), 30).model.uses_chance
    };
    let decides = "def start(me): me.decide('a')";
    assert!(!uses_chance(&format!("import random  # me.toss()\n{decides}")));
    assert!(uses_chance(&format!("{decides}; getattr(me, 'to' + 'ss')()")));
    assert!(uses_chance(&format!("import math, random\n{decides}; random.random()")));
}

/// Node 2 decides after a chain of two messages. Those called `noise` lead to nothing, and node 1
/// changes nothing.
#[test]
#[ignore = "slow"]
fn the_story_tells_the_messages_that_led_to_the_violation_and_no_others() {
    let program = "\
def start(me):
 me.broadcast(kind='noise')
 if me.id == 0: me.decide('a'); me.send(1, kind='ping', hops=1)
def receive(me, m):
 if m.kind == 'ping': me.send(2, 'b', kind='pong')
 if m.kind == 'pong': me.decide(m.value)";
    let report = check(&with_model(&format!("{CRASH} problem=agreement"), program), 10);
    let steps = report.story.iter().map(|step| (step.code, step.node, step.message.as_str()));
    let expected =
        [("inputs", 0, ""), ("no_faults", 0, ""), ("start", 0, ""), ("receive", 2, "pong(b)")];
    assert_eq!(steps.collect::<Vec<_>>(), expected);
}

#[test]
#[ignore = "slow"]
fn a_result_says_that_its_inputs_were_fixed() {
    let answer = call(
        &["check", "tests/data/corpus/wrong-always-a.py", "n=2", "f=0", "inputs=a,a", "--runs=9"],
        "",
    );
    assert!(answer.code == 0 && answer.out.contains("All runs use the inputs a,a."), "{answer:?}");
}

/// `FloodSet` with rounds of a fixed length is wrong without a bound on delays, however long they
/// are.
#[test]
#[ignore = "slow"]
fn no_timer_is_long_enough_to_outwait_the_delays() {
    for ms in [50, 200_000_000, 300_000_000] {
        let program = format!(
            "\
def start(me): me.all = set(); me.broadcast(me.input); me.wake_in({ms}, 1)
def receive(me, m): me.all.add(m.value)
def wake(me, round):
 if round == 2: return me.decide(min(me.all))
 me.broadcast(min(me.all)); me.wake_in({ms}, 2)"
        );
        let model = "n=3 f=0 faults=crash timing=async problem=consensus";
        assert_ne!(violated(&with_model(model, &program), 2_000), "", "{ms}");
    }
}

#[test]
#[ignore = "slow"]
fn a_run_waits_for_the_longest_timer() {
    let model = format!("{CRASH} problem=agreement");
    let changes =
        "def start(me): me.decide('a'); me.wake_in(5000)\ndef wake(me, name): me.decide('b')";
    assert_eq!(violated(&with_model(&model, changes), 10), "error");
    // The long timer is set only if node 1 has crashed.
    let slow = "\
def start(me):
 me.heard = False; me.wake_in(20, 0)
 if me.id == 1: me.broadcast()
def receive(me, m): me.heard = True; me.decide('a')
def wake(me, last):
 if last: me.decide('a')
 elif not me.heard: me.wake_in(5000, 1)";
    assert_eq!(violated(&with_model(&model, slow), 300), "");
}

/// A run without faults takes 70 ms in the first program, and five times as long in the second.
#[test]
#[ignore = "slow"]
fn the_deadline_is_at_least_100_times_the_longest_timer_and_the_time_of_a_run() {
    for (timers, least_ms) in [(1, 7_000), (5, 35_000)] {
        let program = format!(
            "\
def start(me): me.wake_in(70, 1)
def wake(me, count): me.wake_in(70, count + 1) if count < {timers} else me.decide('a')"
        );
        let report = check(&with_model(&format!("{CRASH} problem=agreement"), &program), 1);
        assert!(report.model.deadline >= Some(least_ms * 1_000), "{:?}", report.model);
    }
}

#[test]
#[ignore = "slow"]
fn a_run_that_uses_up_its_budget_is_reported() {
    let text = with_model(&format!("{CRASH} problem=custom"), "def start(me):\n while True: pass");
    assert_eq!(violated(&text, 10), "error");
}

#[test]
#[ignore = "slow"]
fn a_time_out_of_many_short_timers_is_outwaited() {
    let program = "\
def start(me): me.all, me.ticks = [], 0; me.broadcast(me.input); me.wake_in(40)
def receive(me, m):
 if me.ticks < 125: me.all.append(m.value)
 if len(me.all) == me.n: me.decide(min(me.all))
def wake(me, name):
 me.ticks += 1
 me.wake_in(40) if me.ticks < 125 else me.decide(min(me.all))";
    let model = "n=3 f=0 faults=crash timing=async problem=consensus";
    assert_eq!(violated(&with_model(model, program), 1_000), "agreement");
}

#[test]
#[ignore = "slow"]
fn the_message_of_an_honest_node_cannot_be_forged() {
    let program = "\
def start(me):
 if me.id == 0: me.send(2, 'a', proof=[])
def receive(me, m): assert not m.proof";
    let arrives = |sender: u32, value: char| {
        let fault = format!(
            "inject-2-to-1-says-a-at-0.005ms(proof=[Message_(sender={sender}, value='{value}', round=1, \
             phase=1, signers=[], proof=[])])"
        );
        let model = "n=3&faulty=2&faults=byzantine&timing=sync&signatures=on&problem=custom";
        let run = Run::start_from_text(
            &REGISTRY,
            &format!("{}&{model}&schedule={}", text_of(program), escape(&fault)),
        );
        run.unwrap().finish().report().error.is_some()
    };
    assert_eq!([arrives(0, 'a'), arrives(0, 'b'), arrives(2, 'b')], [true, false, true]);
}

#[test]
#[ignore = "slow"]
fn what_the_model_forbids_is_refused() {
    let allowed = |text: &str| Checker::new(&REGISTRY, text).unwrap_err().remove(0).allowed;
    assert_eq!(allowed("alg=program&n=3"), Allowed::Model);
    assert_eq!(allowed(&with_model(CRASH, "")), Allowed::Model);
    assert_eq!(allowed("alg=om&n=4&timing=async"), Allowed::Synchronous);
    let asks = "def start(me): me.silent(1)";
    let model = "n=3 faults=crash timing=async problem=custom";
    assert_eq!(allowed(&with_model(model, asks)), Allowed::Synchronous);
    assert_eq!(allowed("alg=om&n=4&loss=0.005"), Allowed::Unchosen);
    for (file, setting, reason) in [
        ("right-king", "timing=async", "end_round"),
        ("right-dolev-strong", "signatures=off", "signatures=on"),
        ("right-pbft", "signatures=off", "signatures=on"),
        ("right-king", "fautls=crash", "unknown"),
        ("missing", "n=3", "missing.py"),
    ] {
        let answer = call(&["check", &format!("tests/data/corpus/{file}.py"), setting], "");
        assert!(answer.code == 2 && answer.err.contains(reason), "{answer:?}");
    }
}

#[test]
#[ignore = "slow"]
fn built_in_algorithms_have_byzantine_nodes_and_are_synchronous_except_for_ben_or() {
    for (algorithm, timing) in [
        ("om", "sync"),
        ("majority", "sync"),
        ("neighbours", "sync"),
        ("ben-or", "async"),
        ("gossip", "sync"),
        ("lottery", "sync"),
    ] {
        let model = check(&format!("alg={algorithm}&n=4"), 0).model;
        assert_eq!((model.faults, model.timing), (Some("byzantine"), Some(timing)), "{algorithm}");
    }
}

#[test]
#[ignore = "slow"]
fn a_program_with_stop_agreed_is_refused_and_json_says_so() {
    let model = format!("{CRASH} problem=consensus stop=agreed");
    let text = with_model(&model, "def end_round(me, round): pass");
    let answer = call(&["check", &text, "--format=json"], "");
    assert_eq!(answer.code, 2, "{answer:?}");
    let line: Value = serde_json::from_str(&answer.out).unwrap();
    assert_eq!(line["result"], "refused");
    assert_eq!(line["error"][0]["key"], "stop");
}

#[test]
#[ignore = "slow"]
fn the_command_reports_each_file_whatever_the_number_of_threads() {
    let files =
        ["tests/data/corpus/right-floodset.py", "tests/data/corpus/wrong-2pc-ask-then-abort.py"];
    let options = ["--runs", "500", "seed=7", "--format", "json", "--threads"];
    let with = |threads| call(&[&["check"][..], &files, &options, &[threads]].concat(), "");
    let (one, many) = (with("1"), with("5"));
    assert_eq!((one.code, &one.out), (1, &many.out));
    let lines: Vec<Value> = one.out.lines().map(|it| serde_json::from_str(it).unwrap()).collect();
    assert!(lines[0]["result"] == "not_found" && lines[0]["runs"] == 500);
    assert!(lines[1]["file"] == files[1] && lines[1]["property"] == "agreement");
    let replay = reports(&[lines[1]["scenario"].as_str().unwrap().into()]).remove(0);
    assert_eq!(replay["violations"][0], lines[1]["violation"]);
    assert_eq!(call(&["check", files[1], "t=0", "--runs", "50"], "").code, 0);
}

/// Lamport, Shostak and Pease 1982: 3t generals do not tolerate t traitors. Lessons ask with a
/// hundred runs. Which of them fails depends on the seed and on the list of strategies.
#[test]
#[ignore = "slow"]
fn oral_messages_among_3t_generals_are_broken_within_a_hundred_runs() {
    for t in 1..=4 {
        let checker = Checker::new(&REGISTRY, &format!("alg=om&n={}&t={t}", 3 * t)).unwrap();
        let finding =
            search::first(&checker, 100).unwrap_or_else(|| panic!("nothing found for t = {t}"));
        let case = checker.execute_random_run(&finding).0;
        let property = checker.find_violation(&case).map(|it| it.property);
        assert!(matches!(property.as_deref(), Some("agreement" | "validity")), "{t}");
        assert!(case.byzantine.len() <= t);
    }
}

/// A lesson relies on this, with this seed. OM(m) tolerates t traitors if m >= t and n > 2t + m
/// (Lemma 1).
#[test]
#[ignore = "slow"]
fn a_hundred_runs_tell_which_generals_tolerate_two_traitors() {
    for (n, m) in (4..=9).flat_map(|n| (0..=3.min(n - 2)).map(move |m| (n, m))) {
        let text = format!("v=2&alg=om&n={n}&t=2&m={m}&messengers=each&seed=371");
        let breaks = bivouac::questions::answer(&REGISTRY, "breaks in 100 tries", &text).unwrap();
        assert_eq!(breaks.answer == "no", m >= 2 && n > 4 + m, "{text}");
    }
}

/// Ben-Or 1983 tolerates one liar among six.
#[test]
#[ignore = "slow"]
fn ben_or_counts_senders_and_not_messages() {
    assert_eq!(violated("alg=ben-or&n=6&f=1", 300), "");
}

/// In a run where the sender has a, no honest node says `is_b`. A twin has the wrong neighbours for
/// it.
#[test]
#[ignore = "slow"]
fn liars_say_what_honest_nodes_say_in_other_runs() {
    let program = "def start(me):
    me.said = False
    if me.id == 0 and 0 not in me.neighbours: say(me, 'is_' + me.input)
def say(me, kind):
    me.said = True
    me.decide(kind[-1])
    me.broadcast(kind=kind)
def receive(me, m):
    if not me.said: say(me, m.kind)";
    let model =
        |faults| format!("n=4 f=1 trusted=0 faults={faults} timing=async problem=agreement");
    assert_eq!(violated(&with_model(&model("crash"), program), 200), "");
    assert_eq!(violated(&with_model(&model("byzantine"), program), 2_000), "agreement");
}

/// No honest node sends these messages, so a liar must change a field to get them.
#[test]
#[ignore = "slow"]
fn liars_lie_in_dataclasses_and_enums() {
    for (message, lie) in [
        ("vote=Vote(1, Side.LEFT)", "m.vote.term != 1"),
        ("vote=Vote(n, Side(n)), n=n", "m.vote.term == m.n == 1 and m.vote.side is Side.RIGHT"),
        ("side=Side(n), n=(n, 'x' * n)", "m.n == (1, 'x') and m.side is Side.RIGHT"),
    ] {
        let program = format!(
            "import dataclasses, enum
Side = enum.Enum('Side', 'LEFT RIGHT')
@dataclasses.dataclass
class Vote:
    term: int
    side: Side
def start(me):
    me.fooled = False
    for n in 1, 2: me.broadcast({message})
def receive(me, m): me.fooled |= {lie}
def invariant_not_fooled(nodes): return not any(node.fooled for node in nodes)"
        );
        let model = |faults| format!("n=3 f=1 faults={faults} timing=async problem=custom");
        assert_eq!(violated(&with_model(&model("crash"), &program), 20), "", "{message}");
        assert_eq!(
            violated(&with_model(&model("byzantine"), &program), 500),
            "invariant_not_fooled",
            "{message}"
        );
    }
}

/// Without early timers, node 0 wakes 90 ms before node 1 sends.
#[test]
#[ignore = "slow"]
fn timers_fire_early_only_without_a_bound_on_delays() {
    let program = "\
def start(me): me.late = False; me.wake_in(10 + 90 * me.id, 'x')
def wake(me, name):
 me.late = True
 if me.id == 1: me.send(0)
def receive(me, m): assert me.late";
    let model = |timing| format!("n=2 f=0 faults=crash timing={timing} problem=custom");
    assert_eq!(violated(&with_model(&model("sync"), program), 200), "");
    assert_eq!(violated(&with_model(&model("async"), program), 2_000), "error");
}

/// No honest node sends any of these lies.
#[test]
#[ignore = "slow"]
fn liars_repeat_and_reorder_parts_and_change_values_within_strings() {
    for (sent, lie) in [
        ("me.broadcast(all=[1, 5])", "m.all == [5, 1]"),
        ("me.broadcast(all=[1, 5])", "m.all == [1, 1, 5]"),
        ("me.broadcast(text=f'{me.id} says a.')", "m.text == f'{m.sender} says b.'"),
        ("me.broadcast(me.sign('a'))", "len(m.signers) > len(set(m.signers))"),
    ] {
        let program = format!("def start(me): {sent}\ndef receive(me, m): assert not ({lie})");
        let model = "n=3 f=1 faults=byzantine timing=async signatures=on problem=custom";
        assert_eq!(violated(&with_model(model, &program), 1_000), "error", "{lie}");
    }
}

#[test]
#[ignore = "slow"]
fn liars_change_no_other_words_of_a_string_and_no_kind_type_or_tag() {
    let model = "n=3 f=1 faults=byzantine timing=async problem=custom";
    for (field, expected) in [("its_kind", ""), ("its_type", ""), ("tag", ""), ("name", "error")] {
        let program = format!(
            "\
def start(me):
 for words in ('x a', 'y a'): me.broadcast(text='a banana', a_tag=words, {field}=words)
def receive(me, m): assert m.text in ('a banana', 'b banana') and m.a_tag[0] == m.{field}[0]"
        );
        assert_eq!(violated(&with_model(model, &program), 300), expected, "{field}");
    }
}

#[test]
#[ignore = "slow"]
fn liars_flip_a_boolean() {
    let program = "\
def start(me): me.ok = True; me.broadcast(ok=True)
def receive(me, m): me.ok = me.ok and m.ok
def end_round(me, round): me.decide('a' if me.ok else 'b')";
    let text = with_model("n=3 f=1 faults=byzantine timing=sync problem=agreement", program);
    assert_eq!(check(&text, 300).property.as_deref(), Some("agreement"));
}

#[test]
#[ignore = "slow"]
fn liars_make_up_numbers() {
    let program = "def start(me): me.broadcast(count=1)\ndef receive(me, m): assert m.count == 1";
    let text = with_model("n=2 f=1 faults=byzantine timing=async problem=custom", program);
    let answer = call(&["check", &text], "");
    assert!(answer.code == 1 && answer.out.starts_with("A violation"), "{answer:?}");
}

/// The program never decides.
#[test]
#[ignore = "slow"]
fn a_run_that_blocks_ends_the_search_after_two_thousand_more() {
    let text = with_model(&format!("{CRASH} problem=agreement"), "def start(me): pass");
    let (checker, mut series) = (Checker::new(&REGISTRY, &text).unwrap(), Series::new(0..5_000));
    assert!(series.advance(&checker, u32::MAX));
    assert_eq!((series.tried, series.finding.map(|it| it.run())), (2_001, Some(0)));
}

/// Node 0 must get nine messages of node 1 in the reverse order. After a wrong one it gives up.
#[test]
#[ignore = "slow"]
fn a_run_that_goes_on_from_another_one_is_legal_and_replays() {
    let program = "\
def start(me):
 me.next = 9
 for i in range(1, 10 * me.id): me.send(0, i=i)
def receive(me, m):
 me.next = me.next - 1 if m.i == me.next else 99
 assert me.next";
    let text = with_model("n=2 f=0 faults=crash timing=async problem=custom", program);
    let found = search::best(&Checker::new(&REGISTRY, &text).unwrap(), 20_000).unwrap();
    assert_ne!(found, Origin::fresh(found.run()));
    assert_eq!(violated(&text, 20_000), "error");
}

/// The vote is erased in line 110, and the story must show that.
#[test]
#[ignore = "slow"]
fn the_story_names_the_change_that_causes_the_violation_and_its_line() {
    let program = repository::read("tests/data/real-bugs/wrong-raft-forget-vote.py");
    let checker = Checker::new(&REGISTRY, &text_of(&program)).unwrap();
    let story = search::first_report(&checker, DEFAULT_RUNS).story;
    let erases = |change: &String| change.starts_with("voted_for") && change.ends_with("→ None");
    // Earlier terms have the same change, but it does no harm there.
    let mut steps = story.iter().rev().take(5).filter(|step| step.message.starts_with("append"));
    assert!(steps.any(|it| it.changes.iter().any(erases) && it.lines.contains(&110)), "{story:#?}");
}

/// A liar must deceive some nodes in each of the 30 rounds.
#[test]
#[ignore = "slow"]
fn the_faults_of_a_link_are_joined_and_the_story_says_who_waits() {
    let program = "\
def start(me): me.got = set(); me.broadcast()
def receive(me, m): me.got.add(m.sender)
def end_round(me, round):
 if len(me.got) == me.n: me.decide('a')
 start(me)";
    let model = "n=3 f=1 faults=byzantine timing=sync problem=agreement rounds=30";
    let checker = Checker::new(&REGISTRY, &with_model(model, program)).unwrap();
    let drop =
        |count| ScheduleEntry::On(MessageId { from: 2, to: 0, count }.into(), MessageFault::Drop);
    let schedule = (1..=30).map(drop).collect();
    let case =
        Case { byzantine: vec![2], schedule, ..checker.execute_random_run(&Origin::fresh(0)).0 };
    let mut shrinker = Shrinker::new(&checker, case).unwrap();
    while !shrinker.advance(&checker, 100) {}
    let schedule = &shrinker.simplest_case().schedule[..];
    assert!(
        matches!(schedule, [ScheduleEntry::On(it, _)] if matches!(it.which, MessageFilter::Period(..)))
    );
    let last =
        checker.build_report(1, Some(shrinker.simplest_case())).unwrap().story.pop().unwrap();
    assert_eq!((last.code, last.node, last.peer), ("waits", 0, Some(1)));
}

/// Nodes disagree if only some of them hear node 3. One is enough.
#[test]
#[ignore = "slow"]
fn a_crash_within_a_broadcast_reaches_only_the_nodes_that_matter() {
    let program = "\
def start(me): me.heard = set(); me.broadcast()
def receive(me, m): me.heard.add(m.sender)
def end_round(me, round): me.decide('b' if 3 in me.heard else 'a')";
    let model = "n=4 f=1 faults=crash timing=sync problem=agreement";
    let checker = Checker::new(&REGISTRY, &with_model(model, program)).unwrap();
    let message = MessageId { from: 3, to: 0, count: 1 };
    let crash = |reached| vec![ScheduleEntry::On(message.into(), MessageFault::Crash(reached))];
    let case =
        Case { schedule: crash(vec![1, 2]), ..checker.execute_random_run(&Origin::fresh(0)).0 };
    let mut shrinker = Shrinker::new(&checker, case).unwrap();
    while !shrinker.advance(&checker, 100) {}
    assert_eq!(shrinker.simplest_case().schedule, crash(vec![1]));
}

#[test]
#[ignore = "slow"]
fn details_are_printed_only_on_request() {
    let lines = |more: &[&str]| call(&[&["check", "floodset", "--runs=9"], more].concat(), "").out;
    assert_eq!(lines(&[]).lines().count(), 3, "the result, the model, and how to go on");
    assert!(
        lines(&["--verbose"]).contains(
            "\nThe following properties are checked: agreement, validity, termination.\n"
        )
    );
}

/// Checks the `count` programs in a folder of `tests/data`. Each wrong one differs from a right one
/// in what its second line describes. The long test gives each right program 2,000 runs, and each
/// wrong one those of a default check, which must miss exactly those in `missed`. The short test
/// has only the `quick` ones.
fn only_wrong_programs_fail(folder: &str, count: usize, quick: &[&str], missed: &[&str]) {
    let files = repository::entries(format!("tests/data/{folder}"));
    assert_eq!(files.len(), count);
    files.par_iter().for_each(|file| {
        let name = file.file_name().unwrap().to_string_lossy();
        let is_among = |parts: &[&str]| parts.iter().any(|part| name.contains(part));
        if is_among(quick) || level::is_long() {
            let checker = Checker::new(&REGISTRY, &text_of(&fs::read_to_string(file).unwrap()));
            let is_wrong = name.starts_with("wrong");
            let found = first(&checker.unwrap(), if is_wrong { DEFAULT_RUNS } else { 2_000 });
            assert_eq!(found.is_some(), is_wrong && !is_among(missed), "{name}");
        }
    });
}

#[test]
#[ignore = "slow"]
fn of_17_bugs_of_real_projects_a_check_finds_all_but_two() {
    let missed = ["ballot-reuse", "stale-ack"];
    only_wrong_programs_fail("real-bugs", 23, &["clock-not-updated", "duplicate-signers"], &missed);
}

/// Most of these need two rare events in one run.
#[test]
#[ignore = "slow"]
fn of_14_deep_bugs_a_check_finds_all_but_one() {
    let missed = ["old-forward"];
    only_wrong_programs_fail("deep-bugs", 18, &["never-black", "no-ack"], &missed);
}

/// In both programs the invariant fails long after the usual time of a run, without any fault.
#[test]
#[ignore = "slow"]
fn what_a_run_without_faults_violates_late_is_found() {
    for (problem, start, count) in
        [("agreement stop=quiet", "me.decide('a')", 5), ("custom", "pass", 150)]
    {
        let program = format!(
            "\
def start(me): me.x = 0; {start}; me.wake_in(100)
def wake(me, name):
 me.x += 1
 if me.x < {count}: me.wake_in(100)
def invariant_small(nodes): return all(node.x < {count} for node in nodes)"
        );
        let model = format!("n=2 f=0 faults=crash timing=sync problem={problem}");
        assert_eq!(violated(&with_model(&model, &program), 1), "invariant_small", "{problem}");
    }
}

/// The nodes decide at once. If one has crashed, the other fails after half a second.
#[test]
#[ignore = "slow"]
fn with_stop_quiet_a_run_with_faults_goes_on_after_termination() {
    let program = "\
def start(me): me.heard = False; me.decide('a'); me.wake_in(100, 0)
def receive(me, m): me.heard = m.sender != me.id or me.heard
def wake(me, count):
 if count == 0: me.broadcast()
 if count < 4: me.wake_in(100, count + 1)
 else: assert me.heard";
    let model = "n=2 f=1 faults=crash timing=sync problem=agreement stop=quiet";
    assert_eq!(violated(&with_model(model, program), 200), "error");
}

/// A series that has tried all of `runs` runs, or has used up its work.
fn searched(model: &str, program: &str, runs: u32) -> Series {
    let checker = Checker::new(&REGISTRY, &with_model(model, program)).unwrap();
    let mut series = Series::new(0..runs);
    assert!(series.advance(&checker, u32::MAX));
    series
}

const HEARTBEATS: &str = "\
def start(me): me.beats = 0; me.wake_in(50)
def wake(me, name): me.beats += 1; me.broadcast(); me.wake_in(50)
";

/// The first run has no faults, and so its full length.
#[test]
#[ignore = "slow"]
fn most_runs_of_a_program_with_heartbeats_are_short() {
    let model = format!("{CRASH} problem=custom");
    let full = searched(&model, HEARTBEATS, 1).work;
    assert!(searched(&model, HEARTBEATS, 200).work < 200 * full / 3);
}

/// A node notices a crash only after 80 heartbeats, which is later than a short run ends. The runs
/// from 100 on have only random faults.
#[test]
#[ignore = "slow"]
fn some_runs_with_faults_keep_their_full_length() {
    let program = format!(
        "\
{HEARTBEATS}def receive(me, m):
 me.last = getattr(me, 'last', {{}}) | {{m.sender: me.beats}}
 assert me.beats - min(me.last.values()) < 80"
    );
    let text = with_model(&format!("{CRASH} problem=custom"), &program);
    let mut series = Series::new(100..1_100);
    series.advance(&Checker::new(&REGISTRY, &text).unwrap(), u32::MAX);
    assert!(series.finding.is_some());
}

#[test]
#[ignore = "slow"]
fn a_series_ends_when_its_work_is_used_up() {
    let model = format!("{CRASH} problem=custom");
    let checker = Checker::new(&REGISTRY, &with_model(&model, HEARTBEATS)).unwrap();
    let mut series = Series::new(0..5_000);
    series.work = SERIES_WORK - searched(&model, HEARTBEATS, 3).work;
    assert!(series.advance(&checker, u32::MAX));
    assert_eq!((series.tried, series.work), (3, SERIES_WORK));
}

/// The invariant is called after each of the 100 heartbeats of node 0.
#[test]
#[ignore = "slow"]
fn the_steps_of_properties_count_as_work() {
    let work = |count: u32| {
        let invariant = format!(
            "def invariant_costly(nodes): return all(nodes[0].beats >= -i for i in range({count}))"
        );
        searched(&format!("{CRASH} problem=custom"), &format!("{HEARTBEATS}{invariant}"), 1).work
    };
    assert!(work(1_000) > work(1) + 100_000);
}

/// No other lie has both the secret that the receiver has drawn and the signature of the sender.
#[test]
#[ignore = "slow"]
fn liars_send_an_honest_node_its_own_message_with_their_signature() {
    let program = "\
import random
def start(me): me.secret = random.randint(0, 10**9); me.broadcast(me.sign((me.id, me.secret)))
def receive(me, m):
 assert m.sender == me.id or m.signers != [m.sender] or m.value != (me.id, me.secret)";
    let model = "n=3 f=1 faults=byzantine timing=async signatures=on problem=custom";
    assert_eq!(violated(&with_model(model, program), 200), "error");
}
