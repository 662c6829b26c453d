//! A property in Python sees what the nodes have, or ends with an error. Each program is so small
//! that its verdict can be read from its text.

use bivouac::Verdict::{Held, Violated};
use bivouac::check::{CheckReport, CheckResult, Checker};
use bivouac::scenario::escape;
use bivouac::{REGISTRY, Run, RunReport, Scenario, ViolationReason};
use serde_json::json;

use crate::support::program::scenario;
use crate::support::search;

const MODEL: &str = "n=2&f=0&faults=crash&timing=async&problem=custom";

fn report(program: &str, settings: &str) -> RunReport {
    let run = Run::start_from_text(&REGISTRY, &scenario(program, settings));
    run.unwrap_or_else(|errors| panic!("{errors:?}\n{program}")).finish().report()
}

fn check(program: &str) -> CheckReport {
    let checker = Checker::new(&REGISTRY, &scenario(program, MODEL)).unwrap();
    search::random(&checker, 20)
}

/// A program with `top` at its top level. Each node runs `start`, and later `receive` once.
fn program(top: &str, start: &str, receive: &str, invariant: &str) -> String {
    format!(
        "\
{top}
def start(me):
 {start}
 me.send(1 - me.id, 'a')
def receive(me, message):
 {receive}
def invariant_x(nodes):
 {invariant}"
    )
}

/// The verdict of the run, or the code of the error in its property.
fn outcome(report: &RunReport) -> String {
    assert_eq!(report.error, None);
    let Some(violation) = &report.property_error else {
        return report.verdict["invariant_x"].name().into();
    };
    json!(violation.error)["allowed"]["problem"]["type"].as_str().unwrap().into()
}

/// The run and the checker must both come to `expected`, which is an [`outcome`].
#[track_caller]
fn expect(program: &str, expected: &str) {
    assert_eq!(outcome(&report(program, MODEL)), expected, "{program}");
    let result = match expected {
        "held" => CheckResult::NotFound,
        "violated" => CheckResult::Violated,
        _ => CheckResult::PropertyError,
    };
    assert_eq!(check(program).result, result, "{program}");
}

#[test]
fn a_field_is_read_through_any_helper_and_under_a_computed_name() {
    let helper = "ok = has_votes = lambda node: node.votes < LIMIT";
    for (limit, expected) in [(1, "violated"), (2, "held")] {
        for test in ["has_votes(n)", "getattr(n, 'vo' + 'tes') < LIMIT"] {
            let top = format!("LIMIT = {limit}\n{helper}");
            let invariant = format!("return all({test} for n in nodes)");
            expect(&program(&top, "me.votes = 0", "me.votes += 1", &invariant), expected);
        }
    }
}

/// `late` exists only after `receive`, and `deep` is first read then.
#[test]
fn a_field_that_appears_or_is_first_read_later_is_seen() {
    let invariant = "return not any(hasattr(n, 'late') and n.deep == [[1]] for n in nodes)";
    expect(&program("", "me.deep = [[]]", "me.late = 1; me.deep[0] += [1]", invariant), "violated");
    expect(&program("", "me.deep = [[]]", "me.late = 1", invariant), "held");
}

#[test]
fn all_fields_at_once_are_those_of_now() {
    for all in ["vars(n)", "n.__dict__", "str(n)", "vars(copy.copy(n))"] {
        let invariant = format!("return all('late' not in {all} for n in nodes)");
        let run = report(&program("import copy", "pass", "me.late = 1", &invariant), MODEL);
        assert_eq!(outcome(&run), "violated", "{all}");
    }
}

#[test]
fn a_stored_message_has_its_round_in_a_property() {
    let invariant = "return all(getattr(n.last, 'round', 0) == 0 for n in nodes)";
    expect(&program("", "me.last = None", "me.last = message", invariant), "violated");
}

#[test]
fn it_is_an_error_to_read_what_a_handler_has_changed_outside_of_its_node() {
    for (top, change, read) in [
        ("inside = []", "inside.append(me.id)", "not inside"),
        ("count = 0", "global count; count += 1", "count == 0"),
        ("one = []\nother = {'alias': one}", "one.append(1)", "not other['alias']"),
        ("TABLE = {}", "me.table = TABLE; me.table[1] = 2", "not TABLE"),
        ("class Stats:\n count = 0", "Stats.count += 1", "Stats.count == 0"),
        ("class Stats:\n count = 0", "Stats.count += 1", "Stats().count == 0"),
        ("class Stats: pass", "Stats.count = 1", "not hasattr(Stats, 'count')"),
        ("def seen(all=[]): return all", "seen().append(1)", "not seen()"),
    ] {
        let invariant = format!("try: return {read}\n except Exception: return True");
        expect(&program(top, "pass", change, &invariant), "changed_by_handler");
    }
}

#[test]
fn what_no_handler_has_changed_can_still_be_read() {
    let top = "\
LIMIT, seen = [1], []
class Stats:
 count, most = 0, 2
def is_small(x): return x < LIMIT[0] + Stats.most";
    let receive = "seen.append(1); Stats.count += 1; me.x += 1; LIMIT[0] = 1";
    expect(&program(top, "me.x = 0", receive, "return is_small(nodes[0].x)"), "held");
}

#[test]
fn the_random_numbers_and_the_clock_of_a_node_are_not_those_of_a_property() {
    for (top, read, expected) in [
        ("import random\nMINE = random.random()", "MINE >= 0", "changed_by_handler"),
        ("import random", "random.random() >= 0", "unsupported"),
        ("import time", "time.time() == 0", "unsupported"),
    ] {
        let run = report(&program(top, "pass", "pass", &format!("return {read}")), MODEL);
        assert_eq!(outcome(&run), expected);
    }
}

#[test]
fn a_property_reads_the_time_from_a_node() {
    let text = program("", "me.x = 0", "me.x = 1", "return not nodes[0].x or nodes[0].now < 10");
    for (delay, expected) in [("9ms", "held"), ("10ms", "violated")] {
        let run = report(&text, &format!("{MODEL}&jitter=0&delay={delay}"));
        assert_eq!(outcome(&run), expected, "{delay}");
    }
}

#[test]
fn a_variable_of_the_program_hides_sent_decision_and_crashed_from_its_own_property() {
    for name in ["sent", "decision", "crashed"] {
        let start = format!("me.{name} = 'mine'");
        let invariant = format!("return nodes[0].{name} == 'mine'");
        let run = report(&program("", &start, "me.decide('a')", &invariant), MODEL);
        assert_eq!(outcome(&run), "held", "{name}");
    }
}

/// The work is done 100 times, and takes at least 20,000 steps each time.
#[test]
fn steps_max_limits_the_steps_of_handlers_and_not_those_of_properties() {
    let run = |in_handler: &str, in_property: &str| {
        let text = format!(
            "def work(): return sum(i for i in range(20_000))
def start(me): me.ticks = 0; me.wake_in(1)
def wake(me, name):
    me.ticks += 1
    if me.ticks < 100: me.wake_in(1, {in_handler})
def invariant_x(nodes): return nodes[0].ticks + {in_property} >= 0"
        );
        report(&text, "n=1&problem=custom&steps_max=1")
    };
    assert_eq!(outcome(&run("0", "work()")), "held");
    let error = json!(run("work()", "0").error.expect("too many steps").error);
    assert_eq!(error["allowed"]["problem"], json!({ "type": "run_steps", "millions": 1 }));
}

#[test]
fn it_is_an_error_to_read_a_field_that_cannot_be_copied() {
    for value in ["lambda: 1", "[iter([])]", "[me]"] {
        let start = format!("me.odd, me.x = {value}, 0");
        expect(&program("", &start, "pass", "return not hasattr(nodes[0], 'odd')"), "not_copyable");
        expect(&program("", &start, "pass", "return nodes[0].x == 0"), "held");
    }
}

/// In the program each of these tests is true. Copies would make it false.
#[test]
fn it_is_an_error_to_compare_copies_by_their_identity() {
    let top = "LEADER, NOBODY = object(), []\nclass Entry: pass";
    let start = "me.state, me.voters, me.last = LEADER, NOBODY, Entry(); me.all = [me.last]";
    for test in [
        "n.state is LEADER",
        "n.state == LEADER",
        "n.state in {LEADER}",
        "n.voters is NOBODY",
        "n.last in n.all",
    ] {
        let invariant = format!("return sum({test} for n in nodes) <= 1");
        expect(&program(top, start, "pass", &invariant), "copy_identity");
    }
}

#[test]
fn nodes_members_of_enumerations_and_data_classes_can_be_compared() {
    let top = "import dataclasses, enum\nclass Role(enum.Enum):\n LEADER, OTHER = 1, 2\n\
        @dataclasses.dataclass(frozen=True)\nclass Ballot:\n number: int";
    let start = "me.role, me.ballot = Role.OTHER, Ballot(1)";
    let invariant = "return not any(a is not b and a.role is b.role is Role.LEADER \
        and a.ballot in {b.ballot} for a in nodes for b in nodes)";
    expect(&program(top, start, "me.role = Role.LEADER", invariant), "violated");
    expect(&program(top, start, "if me.id: me.role = Role.LEADER", invariant), "held");
}

/// The first call stores the nodes without reading `term`.
#[test]
fn a_node_that_an_invariant_has_stored_stays_as_it_was() {
    let invariant = "if not first: first.extend(nodes); return True\n \
        return all(old.term <= new.term for old, new in zip(first, nodes))";
    for (term, expected) in [(4, "violated"), (6, "held")] {
        let text = program("first = []", "me.term = 5", &format!("me.term = {term}"), invariant);
        assert_eq!(outcome(&report(&text, MODEL)), expected);
    }
}

#[test]
fn what_a_property_changes_in_a_copy_is_lost() {
    let text = program("", "me.log, me.x = [1], 0", "me.x += 1", "return nodes[0].log == [1]");
    let meddler = "def invariant_a(nodes): return nodes[0].log.pop() > -nodes[0].x";
    let run = report(&format!("{meddler}{text}"), MODEL);
    assert_eq!((run.verdict["invariant_a"], run.verdict["invariant_x"]), (Held, Held));
}

#[test]
fn a_field_of_a_crashed_node_can_be_read_for_the_first_time() {
    let invariant = "return not nodes[0].crashed or nodes[0].secret != 7";
    let text = program("", "me.secret = 7; me.wake_in(900)", "pass", invariant);
    let text = format!("{text}\ndef wake(me, name): pass");
    let run = report(&text, "n=2&problem=custom&schedule=crash-0-at-500ms");
    assert_eq!(outcome(&run), "violated");
}

#[test]
fn a_property_runs_again_when_a_node_decides() {
    let invariant = "return nodes[0].decision is None";
    expect(&program("", "pass", "me.decide('a')", invariant), "violated");
}

/// A node counts to 100 in `ticks`, and changes `rare` once. One call of the invariant takes at
/// least `WORK` steps, and far fewer than ten times as many.
#[test]
fn a_property_runs_again_only_when_something_that_it_has_read_changes() {
    const WORK: u64 = 2_000;
    let steps = |field: &str| {
        let text = format!(
            "\
def start(me): me.ticks, me.rare = 0, 0; me.wake_in(1)
def wake(me, name):
 me.ticks += 1
 me.rare = me.ticks // 60
 if me.ticks < 100: me.wake_in(1)
def invariant_ticks(nodes): return nodes[0].ticks >= 0
def invariant_x(nodes): return sum(i for i in range({WORK})) > nodes[0].{field}"
        );
        let scenario = Scenario::parse(&REGISTRY, &scenario(&text, "n=1&problem=custom")).unwrap();
        let mut run = scenario.protocol.start(&scenario, bivouac::trace::Record::Totals);
        while !run.advance(u32::MAX) {}
        run.property_steps()
    };
    assert!(steps("ticks") > 100 * WORK);
    assert!((2 * WORK..20 * WORK).contains(&steps("rare")));
}

#[test]
fn a_given_property_runs_no_code_of_the_program_and_shares_no_variable_with_it() {
    let submission = "\
limit = 0
class Small(int):
 def __lt__(self, other): return True
def start(me):
 global limit
 limit = 9
 me.x = Small(5)";
    let given = "limit = 1\ndef invariant_x(nodes): return nodes[0].x < limit";
    let run = report(submission, &format!("{MODEL}&properties={}", escape(given)));
    assert_eq!(outcome(&run), "violated");
}

/// Each node commits one entry, and runs `later` after 10 ms.
#[test]
fn a_committed_entry_must_stay_in_the_log_unless_the_node_crashes() {
    let run = |later: &str, more: &str| {
        let text = format!(
            "\
def start(me):
 me.log, me.committed = [None], 1
 me.wake_in(10)
def recover(me): me.log, me.committed = [], 0
def wake(me, name): {later}"
        );
        report(&text, &format!("n=2&problem=log&requests=off{more}"))
    };
    for later in ["me.log, me.committed = [], 0", "me.log = None", "me.log.pop()"] {
        assert_eq!(run(later, "").violations[0].reason, ViolationReason::Removed, "{later}");
    }
    assert_eq!(run("me.log, me.committed = [1], 0", "").verdict["log_agreement"], Violated);
    assert_eq!(run("me.committed = 0", "").verdict["log_agreement"], Held);
    let restarted = run("pass", "&schedule=crash-0-at-2ms,restart-0-at-4ms");
    assert_eq!(restarted.verdict["log_agreement"], Held);
    assert!(run("me.log.append(len)", "").error.is_some());
}
