//! Problems, properties in Python, and rounds. Each program is so small that its verdicts can be
//! read from its text. `same_verdicts.rs` shows that all parts give these verdicts.

use crate::support::repository::read;
use bivouac::Verdict::{Held, Vacuous, Violated};
use bivouac::assignment::{Assignment, GradeResult, Grader};
use bivouac::check::{CheckReport, CheckResult, Checker};
use bivouac::programs::Output;
use bivouac::scenario::escape;
use bivouac::{REGISTRY, Run, RunReport, Scenario, ViolationReason};
use serde_json::json;

use crate::support::program::scenario;
use crate::support::search;

const MODEL: &str = "f=1&faults=crash&timing=async";

fn report(program: &str, settings: &str) -> RunReport {
    let run = Run::start_from_text(&REGISTRY, &scenario(program, settings));
    run.unwrap_or_else(|errors| panic!("{settings}: {errors:?}\n{program}")).finish().report()
}

fn checker(program: &str, settings: &str) -> Checker {
    Checker::new(&REGISTRY, &scenario(program, settings)).unwrap()
}

fn check(program: &str, settings: &str) -> CheckReport {
    let checker = checker(program, settings);
    search::random(&checker, 200)
}

/// The code and the line of an error in Python.
fn problem(error: &bivouac::InputError) -> (String, u64) {
    let allowed = json!(error.allowed);
    (allowed["problem"]["type"].as_str().unwrap().into(), allowed["line"].as_u64().unwrap())
}

/// Node 0 decides a at once, and node 1 decides b after 9 ms.
const EARLY_AND_LATE: &str = "\
def start(me):
 me.decide('a') if me.id == 0 else me.wake_in(9)
def wake(me, name): me.decide('b')";

#[test]
fn agreement_counts_a_node_that_crashes_later_with_and_without_a_model() {
    let run = |more: &str| {
        report(EARLY_AND_LATE, &format!("n=2&inputs=a,b&schedule=crash-0-at-5ms{more}"))
    };
    let (plain, modelled) = (run(""), run("&faults=crash&timing=async&channels=lossy&trusted=1"));
    assert_eq!(plain.verdict["agreement"], Violated);
    assert_eq!((&plain.digest, &plain.violations), (&modelled.digest, &modelled.violations));
    assert_eq!(plain.violations[0].values, ["a", "b"]);
    assert_eq!(run("&problem=nonuniform-consensus").verdict["agreement"], Held);
    let alive = report(EARLY_AND_LATE, "n=2&inputs=a,b&problem=nonuniform-consensus");
    assert_eq!(alive.verdict["agreement"], Violated);
}

/// The coordinator decides first, and crashes before it has told anybody.
#[test]
fn the_checker_tells_uniform_from_nonuniform_agreement() {
    let program = "\
def start(me):
 me.heard = None
 if me.id == 0: me.decide(me.input); me.broadcast(me.input)
def receive(me, m): me.heard = m.value
def end_round(me, round):
 if me.id == 1: me.decide(me.heard or me.input)";
    let property = |problem: &str| {
        check(program, &format!("n=2&f=1&faults=crash&timing=sync&rounds=1&problem={problem}"))
            .property
    };
    assert_eq!(property("consensus").as_deref(), Some("agreement"));
    assert_eq!(property("nonuniform-consensus"), None);
}

#[test]
fn the_first_line_names_the_problem_of_every_run() {
    let program = "# bivouac: problem=broadcast\ndef start(me): me.decide('a')";
    let violation = report(program, "n=4&inputs=b,a,a,a").violations.remove(0);
    assert_eq!(
        (violation.reason, violation.values),
        (ViolationReason::NotOrder, vec!["a".into(), "b".into()])
    );
    assert_eq!(
        report(program, "n=4&inputs=b,a,a,a&problem=consensus").verdict["validity"],
        Vacuous
    );
    let errors =
        Scenario::parse(&REGISTRY, &scenario("# bivouac: problem=brodcast", "n=1")).unwrap_err();
    assert_eq!((&*errors[0].key, &*errors[0].got), ("problem", "brodcast"));
}

#[test]
fn a_reliable_broadcast_of_a_crashed_sender_is_decided_by_all_or_none() {
    let run = |deciders: &str, schedule: &str| {
        let program = format!("def start(me):\n if me.id in {deciders}: me.decide('b')");
        report(&program, &format!("n=3&inputs=a,a,a&problem=reliable-broadcast{schedule}"))
    };
    for (deciders, terminates) in [("[]", true), ("[1]", false), ("[1, 2]", true)] {
        let verdict = run(deciders, "&schedule=crash-0-at-0ms").verdict;
        assert_eq!(verdict["validity"], Vacuous, "{deciders}");
        assert_eq!(verdict["termination"] != Violated, terminates, "{deciders}");
    }
    assert_eq!(run("[]", "").verdict["termination"], Violated, "the sender is correct");
}

#[test]
fn an_error_in_a_byzantine_node_stops_only_that_node() {
    let program = "
def start(me):
    me.wake_in(5)
    assert me.id != 2
def wake(me, name): me.decide('a')";
    let byzantine = report(program, "n=3&faulty=2&strategy=honest");
    assert_eq!(byzantine.error, None);
    assert_eq!(byzantine.decisions, [Some("a".into()), Some("a".into()), None]);
    assert!(report(program, "n=3").error.is_some());
}

#[test]
fn committed_entries_that_differ_violate_a_property_of_the_run() {
    let program = "def start(me): me.log, me.committed = [me.id], 1; me.decide('a')";
    let report = report(program, "n=2&problem=log&requests=off");
    assert_eq!(report.verdict["log_agreement"], Violated);
    assert!(report.violations.iter().any(|it| it.values == ["0", "1"]));
}

#[test]
fn a_request_of_the_schedule_counts_as_one_of_the_client() {
    let program = "\
def start(me): me.log, me.committed = [], 0
def request(me, command):
 me.log.append(command)
 me.committed += 1";
    for client in ["on", "off"] {
        let settings =
            format!("n=1&problem=log&{MODEL}&requests={client}&schedule=request-0-at-0.001ms('w')")
                .replace("f=1", "f=0");
        assert_eq!(report(program, &settings).violations, [], "{settings}");
        let invents = report(&program.replace("append(command)", "append('v')"), &settings);
        assert_eq!(invents.violations[0].reason, ViolationReason::Unrequested);
    }
}

#[test]
fn the_program_of_raft_takes_the_settings_of_raft() {
    let raft = read("crate/programs/library/raft/program.py");
    let model = "n=3&f=1&faults=restart&timing=async&channels=lossy&problem=log";
    let own = report(&raft, &format!("{model}&until=2s&requests=off"));
    let library =
        Run::start_from_text(&REGISTRY, "alg=raft&n=3&until=2s").unwrap().finish().report();
    assert_eq!((own.digest, own.verdict), (library.digest, library.verdict));
    assert_eq!(report(&raft, "n=3").verdict["termination"], Held);
}

const TERMS: &str = "\
terms = {}
def start(me):
 me.term = 5
 me.send(1 - me.id, kind='x')
def receive(me, m): me.term = 1
";
const NEVER_LESS: &str = "\
def invariant_terms(nodes):
 for node in nodes:
  if node.term < terms.get(node.id, node.term): return False
  terms[node.id] = node.term
 return True";

#[test]
fn an_invariant_keeps_a_history_in_its_global_variables() {
    let (own, settings) = (format!("{TERMS}{NEVER_LESS}"), format!("n=2&{MODEL}&problem=custom"));
    let given = format!("{settings}&properties={}", escape(&format!("terms = {{}}\n{NEVER_LESS}")));
    assert_eq!(report(&own, &settings).verdict["invariant_terms"], Violated);
    assert_eq!(report(TERMS, &given).verdict["invariant_terms"], Violated);
    assert_eq!(check(&own, &settings).property.as_deref(), Some("invariant_terms"));
}

#[test]
fn a_property_that_would_not_be_judged_is_refused() {
    for (properties, code, line) in [
        ("def invarient_x(nodes): return False", "similar_property", 1),
        ("def Invariant_x(nodes): return False", "similar_property", 1),
        ("def invariantx(nodes): return False", "similar_property", 1),
        ("def x_invariant(nodes): return False", "similar_property", 1),
        ("def eventualy_x(nodes): return False", "similar_property", 1),
        (
            "def invariant_x(nodes): return False\ndef invariant_x(nodes): return True",
            "property_place",
            2,
        ),
        ("def invariant_x(nodes): return False\ninvariant_x = len", "property_place", 2),
        ("invariant_x = lambda nodes: False", "property_place", 1),
        ("if True:\n def invariant_x(nodes): return False", "property_place", 2),
        ("class A:\n def invariant_x(nodes): return False", "property_place", 2),
        ("def invariant_x(): return False", "property_parameters", 1),
    ] {
        let given = scenario("pass", &format!("n=1&properties={}", escape(properties)));
        for (text, key) in [(scenario(properties, "n=1"), "py"), (given, "properties")] {
            let error = Scenario::parse(&REGISTRY, &text).expect_err(properties).remove(0);
            assert_eq!((&*error.key, problem(&error)), (key, (code.into(), line)), "{properties}");
        }
    }
}

#[test]
fn an_error_in_a_property_is_no_error_of_the_program_and_changes_no_run() {
    let (program, settings) = (
        "def start(me): me.broadcast(); me.decide('a')\n",
        format!("n=2&{MODEL}&problem=agreement"),
    );
    for (body, code) in [
        ("return False, 'why'", "property_result"),
        ("pass", "property_result"),
        ("return 1 // 0", "division"),
    ] {
        let with = format!("{program}def invariant_x(nodes):\n {body}");
        let run = report(&with, &settings);
        assert_eq!((run.error, &run.digest), (None, &report(program, &settings).digest));
        assert_eq!(
            json!(run.verdict),
            json!({ "agreement": "held", "validity": "held", "termination": "held", "invariant_x": "open" })
        );
        assert_eq!(
            problem(&run.property_error.unwrap().error.unwrap()),
            (code.into(), 3),
            "{body}"
        );
        assert_eq!(check(&with, &settings).result, CheckResult::PropertyError, "{body}");
    }
}

#[test]
fn a_node_that_crashes_at_once_has_the_variables_of_its_start_and_none_of_its_effects() {
    let program = "\
def start(me):
 me.twice = 2 * me.id
 me.broadcast(me.sign('new')); me.decide('a')
";
    let invariant = "\
def invariant_x(nodes):
 last = nodes[2]
 return (last.id, last.twice, last.crashed, last.decision) == (2, 4, True, None)";
    let settings = "n=3&problem=custom&stop=quiet&schedule=crash-2-at-0ms";
    let own = report(&format!("{program}{invariant}"), settings);
    let given = report(program, &format!("{settings}&properties={}", escape(invariant)));
    for run in [own, given] {
        assert_eq!(
            (run.verdict["invariant_x"], run.digest),
            (Held, report(program, settings).digest)
        );
    }
    let third = "def start(me): me.x = me.id\ndef invariant_x(nodes): return nodes[2].x == 2";
    let settings = format!("n=3&{MODEL}&problem=custom");
    assert_eq!(check(third, &settings).result, CheckResult::NotFound);
}

#[test]
fn given_properties_see_members_of_enumerations_as_what_they_equal() {
    let program = "\
import enum
class Role(enum.StrEnum): LEADER = 'leader'
class Term(enum.IntEnum): ONE = 1
def start(me): me.role, me.terms, me.decision = Role.LEADER, {Term.ONE}, 'faked'";
    let invariant = "\
def invariant_x(nodes):
 node = nodes[0]
 return node.role == 'leader' and node.terms == {1} and node.decision is None";
    let run = report(program, &format!("n=1&properties={}", escape(invariant)));
    assert_eq!(run.verdict["invariant_x"], Held);
}

/// Each node passes on every smaller value at once. With one hop a round, f crashes need f + 1
/// rounds (Lynch 1996, theorem 6.33).
#[test]
fn a_message_makes_one_hop_in_a_round() {
    let floods = "\
def start(me): me.broadcast(me.value)
def receive(me, m):
 if m.value < me.value: me.value = m.value; pass_on(me)
def end_round(me, round):
 if round == me.rounds: me.decide(me.value)
";
    let at_once = format!("{floods}def pass_on(me): me.broadcast(me.value)");
    let by_timer = format!(
        "{floods}def pass_on(me): me.wake_in(0)\ndef wake(me, name): me.broadcast(me.value)"
    );
    let model =
        |rounds: u32| format!("n=4&f=2&faults=crash&timing=sync&problem=consensus&rounds={rounds}");
    for program in [&at_once, &by_timer] {
        assert_eq!(check(program, &model(1)).property.as_deref(), Some("agreement"), "{program}");
        assert_eq!(check(program, &model(3)).property, None, "{program}");
    }
    let late = "\
def end_round(me, round): me.broadcast()
def receive(me, m):
 if m.sender != me.id: me.decide('a')";
    assert_eq!(report(late, "n=2&rounds=1&problem=agreement").verdict["termination"], Violated);
    assert_eq!(report(late, "n=2&rounds=2&problem=agreement").verdict["termination"], Held);

    let one_round = at_once.replace("round == me.rounds", "True");
    let grades = Assignment::read(&REGISTRY, "floodset").unwrap().cases.into_iter().map(|case| {
        let mut grader = Grader::new(&REGISTRY, &case, &one_round);
        while !grader.advance(u32::MAX) {}
        grader.grade().result == GradeResult::Passed
    });
    assert_eq!(grades.collect::<Vec<_>>(), [true, false, false, false]);
}

#[test]
fn with_stop_agreed_an_answer_arrives_before_the_round_ends() {
    let program = "
def start(me):
    if me.id == 0: me.send(1)
def receive(me, message):
    me.send(0) if me.id == 1 else print('answer')
def end_round(me, round):
    if me.id == 0 and round == 1: print('end')";
    for (stop, order) in [("decided", ["end", "answer"]), ("agreed", ["answer", "end"])] {
        let report = report(program, &format!("n=2&inputs=a,b&rounds=2&stop={stop}"));
        let printed = Output::in_report(&report).unwrap().printed.iter().map(|line| &line.text);
        assert_eq!(printed.collect::<Vec<_>>(), order, "{stop}");
    }
}
