//! The checker. Each program of `tests/corpus` says in its second line whether it is right, by a
//! paper, or which property it violates, by a run that was found by hand.

#[path = "support/command.rs"]
mod command;
#[path = "support/long.rs"]
mod long;

use bivouac::check::{Case, CheckReport, Checker, Shrinker};
use bivouac::scenario::{Allowed, escape};
use bivouac::trace::Record;
use bivouac::{PropertyKind, Run, Violation};
use command::{call, reports};
use serde_json::Value;
use std::fs;

/// The wrong programs that take long. Only the long tests search them.
const HARD: [&str; 2] = ["raft", "pbft"];
const CRASH: &str = "n=3 f=1 faults=crash timing=sync";

/// The paths and texts of the programs with a prefix.
fn corpus(prefix: &str) -> Vec<(String, String)> {
    let files = fs::read_dir("tests/corpus").unwrap().map(|file| file.unwrap().path());
    let files = files.map(|path| (path.display().to_string(), fs::read_to_string(path).unwrap()));
    files.filter(|(path, _)| path.contains(prefix)).collect()
}

fn text_of(program: &str) -> String {
    format!("alg=program&py={}", escape(program))
}

fn with_model(model: &str, program: &str) -> String {
    text_of(&format!("# bivouac: {model}\n{program}\n"))
}

/// What a case violates when it is read from its text, without the checker's short cuts.
fn replayed(checker: &Checker, case: &Case) -> Option<Violation> {
    Run::of(checker.scenario(case).unwrap(), Record::Rows).unwrap().finish().report().violation
}

/// Checks a text, and that its counterexample is legal, replays and needs each entry.
fn check(text: &str, runs: u32) -> CheckReport {
    let checker = Checker::new(text).unwrap();
    let Some(finding) = checker.search(0..runs) else { return checker.report(runs, None).unwrap() };
    let (case, found) = checker.case(finding.run);
    let mut shrinker = Shrinker::new(&checker, case).unwrap();
    while !shrinker.advance(&checker, 7) {}
    let (case, found) = (shrinker.case(), found.unwrap());
    let violates = |case: &Case| replayed(&checker, case).is_some_and(|it| it.is_like(&found));
    assert!(violates(case) && checker.model().allows(&case.byzantine, &case.schedule), "{text}");
    for index in 0..case.schedule.len() {
        let mut less = case.clone();
        let entry = less.schedule.remove(index);
        assert!(!violates(&less), "{entry:?} is needless in {text}");
    }
    checker.report(runs, Some(case)).unwrap()
}

/// The name of the violated property, or nothing.
fn violated(text: &str, runs: u32) -> String {
    let name = |it: Violation| it.name.unwrap_or(format!("{:?}", it.property));
    check(text, runs).violation.map(name).unwrap_or_default()
}

#[test]
fn wrong_programs_are_found() {
    let (programs, is_long) = (corpus("wrong-"), long::cases(10) == 10);
    assert_eq!(programs.len(), 26);
    for (path, program) in programs {
        if !is_long && HARD.iter().any(|name| path.contains(name)) {
            continue;
        }
        let blocks = ["(termination)", "(totality)"].iter().any(|it| program.contains(it));
        let property = check(&text_of(&program), if blocks { 500 } else { 50_000 }).property;
        assert_eq!(property.map(|it| it == PropertyKind::Termination), Some(blocks), "{path}");
    }
}

#[test]
fn right_programs_are_not_accused() {
    let programs = corpus("right-");
    assert_eq!(programs.len(), 9);
    for (path, program) in programs {
        let report = check(&text_of(&program), long::cases(2_000));
        assert_eq!(report.scenario, None, "{path}");
    }
}

#[test]
fn every_random_run_is_legal_and_follows_from_its_text() {
    for (path, program) in corpus("wrong-") {
        let checker = Checker::new(&text_of(&program)).unwrap();
        for run in 2..2 + long::cases(50) {
            let (case, violation) = checker.case(run);
            assert!(checker.model().allows(&case.byzantine, &case.schedule), "{path}, run {run}");
            if checker.scenario(&case).is_err_and(|errors| errors[0].code == "E_LONG") {
                continue;
            }
            assert_eq!(replayed(&checker, &case), violation, "{path}, run {run}");
        }
    }
}

#[test]
fn built_in_algorithms_fail_where_their_papers_say() {
    assert_eq!(violated("alg=om&n=3&f=1", 300), "Validity");
    assert_eq!(violated("alg=om&n=4&f=1", 300), "");
    assert_eq!(violated("alg=neighbours&n=6&topo=ring&tie=own", 100), "convergence");
    assert_eq!(violated("alg=benor&mode=a&n=3&f=1", 300), "");
    assert_eq!(violated("alg=benor&mode=a&n=3&f=1&t=2", 300), "Termination");
    assert_eq!(violated("alg=lottery&n=4&topo=complete&f=1&confirm=2", 500), "finality");
}

#[test]
fn each_property_is_judged() {
    let flood = "def start(me): me.all = []; me.broadcast(me.input)\n\
                 def receive(me, m): me.all.append(m.value)\n";
    let rows = [
        ("problem=agreement", "def end_round(me, r): me.decide(me.values[r % 2])", "Integrity"),
        ("problem=agreement", "def end_round(me, r): me.decide('A')", "Validity"),
        ("problem=agreement", "def end_round(me, r): me.all[2]; me.decide('a')", "Error"),
        ("problem=election t=0", "def end_round(me, r): me.decide(max(me.all))", ""),
        ("problem=election t=0", "def end_round(me, r): me.decide(min(me.all))", "Validity"),
        ("problem=custom", "def invariant_few(nodes): return len(nodes[0].all) != 2", "few"),
        ("problem=custom", "def eventually_all(nodes): return len(nodes[0].all) == 3", "all"),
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
fn a_log_must_commit_what_the_client_requests() {
    let leader = "def start(me): me.log, me.committed = [], 0\n\
        def request(me, command):\n if me.id == 0: me.broadcast(log=me.log + [(1, command)])\n\
        def receive(me, m):\n if len(m.log) > me.committed: me.log, me.committed = m.log, len(m.log)";
    let model = "n=3 f=1 faults=crash timing=async problem=log";
    let trusting = |program: &str| violated(&(with_model(model, program) + "&trusted=0"), 100);
    assert_eq!(trusting(leader), "");
    assert_eq!(violated(&with_model(model, leader), 100), "Termination");
    assert_eq!(trusting(&leader.replace("me.id == 0", "True")), "LogAgreement");
    assert_eq!(trusting(&leader.replace("(1, command)", "(1, 'mine')")), "Validity");
}

#[test]
fn a_time_out_of_many_short_timers_is_outwaited() {
    let program = "def start(me): me.all, me.ticks = [], 0; me.broadcast(me.input); me.wake_in(40)\n\
        def receive(me, m):\n if me.ticks < 125: me.all.append(m.value)\n \
        if len(me.all) == me.n: me.decide(min(me.all))\n\
        def wake(me, name):\n me.ticks += 1\n \
        me.wake_in(40) if me.ticks < 125 else me.decide(min(me.all))";
    let model = "n=3 f=0 faults=crash timing=async problem=consensus";
    assert_eq!(violated(&with_model(model, program), 1_000), "Agreement");
}

#[test]
fn the_message_of_an_honest_node_cannot_be_forged() {
    let program = "def start(me):\n if me.id == 0: me.send(2, 'a', proof=[])\n\
        def receive(me, m): assert not m.proof";
    let arrives = |sender: u32, value: char| {
        let fault = format!(
            "5-inject-1-1-2-1-a(proof=[Message_(sender={sender}, value='{value}', round=1, \
             phase=1, signers=[], proof=[])])"
        );
        let model = "n=3&bad=2&faults=byzantine&timing=sync&signatures=on&problem=custom";
        let run = Run::begin(&format!("{}&{model}&do={}", text_of(program), escape(&fault)));
        run.unwrap().finish().report().violation.is_some()
    };
    assert_eq!([arrives(0, 'a'), arrives(0, 'b'), arrives(2, 'b')], [true, false, true]);
}

#[test]
fn what_the_model_forbids_is_refused() {
    let allowed = |text: &str| Checker::new(text).unwrap_err().remove(0).allowed;
    assert_eq!(allowed("alg=program&n=3"), Allowed::Model);
    assert_eq!(allowed(&with_model(CRASH, "")), Allowed::Model);
    assert_eq!(allowed("alg=om&n=4&timing=async"), Allowed::Synchronous);
    assert_eq!(allowed("alg=om&n=4&loss_pm=5"), Allowed::Unchosen);
    for (file, setting, reason) in [
        ("right-king", "timing=async", "end_round"),
        ("right-dolev-strong", "signatures=off", "signatures=on"),
        ("right-pbft", "signatures=off", "signatures=on"),
        ("right-king", "fautls=crash", "unknown"),
        ("right-king", "--exhaustive", "random search"),
        ("missing", "n=3", "missing.py"),
    ] {
        let answer = call(&["check", &format!("tests/corpus/{file}.py"), setting], "");
        assert!(answer.code == 2 && answer.err.contains(reason), "{answer:?}");
    }
}

#[test]
fn the_command_reports_each_file_whatever_the_number_of_threads() {
    let files = ["tests/corpus/right-floodset.py", "tests/corpus/wrong-2pc-ask-then-abort.py"];
    let options = ["--runs", "500", "--seed", "7", "--format", "json", "--threads"];
    let with = |threads| call(&[&["check"][..], &files, &options, &[threads]].concat(), "");
    let (one, many) = (with("1"), with("5"));
    assert_eq!((one.code, &one.out), (1, &many.out));
    let lines: Vec<Value> = one.out.lines().map(|it| serde_json::from_str(it).unwrap()).collect();
    assert!(lines[0]["result"] == "not_found" && lines[0]["runs"] == 500);
    assert!(lines[1]["file"] == files[1] && lines[1]["property"] == "agreement");
    let replay = reports(&[lines[1]["scenario"].as_str().unwrap().into()]).remove(0);
    assert_eq!(replay["violation"], lines[1]["violation"]);
    assert_eq!(call(&["check", files[1], "t=0", "--runs", "50"], "").code, 0);
}

/// Ben-Or 1983 tolerates one liar among six; Pease, Shostak and Lamport 1980 one among four.
#[test]
fn built_in_algorithms_count_senders_and_not_messages() {
    assert_eq!(violated("alg=benor&n=6&f=1", 300), "");
    assert_eq!(violated("alg=consistency&n=4&f=1", 1_000), "");
}

/// No honest node sends these messages, so a liar must change a field to get them.
#[test]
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
            "not_fooled",
            "{message}"
        );
    }
}
