//! Mistakes in programs end with an error that names the line, and correct programs that look
//! similar run. tests/page/programs/mistakes.test.js expects the same errors from WebAssembly.

use crate::support::repository::{self, read};
use bivouac::programs::Output;
use bivouac::{REGISTRY, Run};
use serde_json::{Value, json};

use crate::support::command::call;
use crate::support::program::scenario;

/// What a program prints, or the line and the problem of its error.
fn printed(text: &str) -> Result<Vec<String>, Value> {
    let run = Run::start_from_text(&REGISTRY, text).map_err(|errors| json!(errors[0].allowed))?;
    let output = Output::in_report(&run.finish().report()).expect("a program").clone();
    match output.error {
        Some(fault) => Err(json!(fault.error.allowed)),
        None => Ok(output.printed.into_iter().map(|line| line.text).collect()),
    }
}

#[test]
#[ignore = "slow"]
fn each_mistake_is_named_with_its_line() {
    let cases = read("tests/data/program/mistakes.json");
    for case in serde_json::from_str::<Vec<Value>>(&cases).expect("a list") {
        let [program, settings] = ["program", "settings"].map(|key| case[key].as_str().expect(key));
        let error = printed(&scenario(program, settings)).expect_err(program);
        for (key, wanted) in case["problem"].as_object().expect("a problem") {
            assert_eq!(error["problem"][key], *wanted, "{program}");
        }
        assert_eq!(error["line"], case["line"], "{program}");
    }
}

/// All that the command prints about a program.
fn told(subcommand: &str, program: &str, settings: &str) -> String {
    let answer = call(&[subcommand, &scenario(program, settings)], "");
    answer.out + &answer.err
}

#[test]
fn an_assert_is_told_by_its_own_text() {
    let with_text = told("run", "def start(me): assert me.id, 'no leader'", "n=1");
    assert!(with_text.contains("AssertionError: no leader."), "{with_text}");
    let bare = told("run", "def start(me): assert me.id", "n=1");
    assert!(bare.contains("AssertionError: the condition is false."), "{bare}");
}

#[test]
fn the_limit_on_the_steps_of_a_call_names_itself() {
    let text = told("run", "def start(me): sum(range(200_000))", "n=1");
    assert!(text.contains("the limit of 100000 steps"), "{text}");
}

#[test]
fn a_tuple_of_one_item_is_told_with_its_comma() {
    let program = "\
def start(me):
    me.role = None
    me.send(1 - me.id, kind='m', chain=(1,))
def receive(me, m): me.role = m.chain
def invariant_x(nodes): return nodes[0].role is None
";
    let settings = "n=2&f=0&faults=crash&timing=sync&problem=custom";
    let story = told("check", program, settings);
    assert!(story.contains("m(chain=(1,))"), "{story}");
    let states = told("run", program, settings);
    assert!(states.contains("role=(1,)"), "{states}");
}

#[test]
fn correct_programs_that_look_like_mistakes_run() {
    for program in [
        "\
def count(me, x): pass
def start(me):
 pass  # count(me, 1)",
        "def restart(me): pass\ndef wake(me, name, more=1): restart(me)",
        "def majority(votes): pass",
        "\
def start(me):
 start = wake = 1
 send = me.send
 if send: send(0, 'a')",
        "\
def start(me):
 me.left = me.neighbours.copy()
 me.left.pop()",
    ] {
        assert_eq!(printed(&scenario(program, "n=4")), Ok(Vec::new()), "{program}");
    }
}

#[test]
fn a_send_without_a_receiver_says_how_to_call_it() {
    let text = scenario("def start(me): me.send(me.input)", "n=2");
    let answer = crate::support::command::call(&["run", &text], "");
    assert!(answer.err.contains("Write me.send(to, value), or me.broadcast(value)"), "{answer:?}");
}

#[test]
fn a_file_may_have_a_byte_order_mark_tabs_and_any_line_ends() {
    for end in ["\n", "\r\n", "\r"] {
        let program =
            "\u{feff}def start(me):\n\tif 1:\n\t\tprint('''a\n\\x62''')\n".replace('\n', end);
        assert_eq!(printed(&scenario(&program, "n=1")).expect(end), ["a\nb"]);
    }
}

#[test]
fn a_program_may_have_32768_characters() {
    let program = |length: usize| format!("#{}\n", "é".repeat(length - 2));
    assert_eq!(printed(&scenario(&program(32_768), "n=1")), Ok(Vec::new()));
    assert!(printed(&scenario(&program(32_769), "n=1")).is_err());
}

#[test]
fn output_that_is_cut_off_says_so() {
    let lines = printed(&scenario("for i in range(2000): print(i)", "n=1")).expect("no error");
    assert_eq!(lines[999..], ["999", "…"]);
}

/// These messages have 240 MB together, but only one exists at a time.
#[test]
fn a_message_that_was_read_gives_its_memory_back() {
    let program = "\
def start(me): me.send(0, left=4000, text='a' * 60000)
def receive(me, message):
    if message.left: me.send(0, left=message.left - 1, text=message.text)
";
    assert_eq!(printed(&scenario(program, "n=1")), Ok(Vec::new()));
}

#[test]
#[ignore = "slow"]
fn the_programs_of_the_library_run_with_fifty_nodes() {
    for name in bivouac::describe().library.keys() {
        // EIG sends about n^(f + 2) messages.
        let t = if *name == "eig" { 0 } else { 3 };
        assert_eq!(
            printed(&format!("alg={name}&n=50&t={t}&strategy=crash")),
            Ok(Vec::new()),
            "{name}"
        );
    }
}

/// Ongaro and Ousterhout, figure 8: in (c) the leader of term 4 has copied an entry of term 2 to
/// three of five servers, and must not commit it. In (e) they also have its own entry.
#[test]
fn raft_commits_an_older_entry_only_with_one_of_the_leaders_term() {
    let raft = read("crate/programs/library/raft/program.py").replace("def start(", "def begin(");
    assert!(raft.contains("An entry of the leader's own term"), "the comment must say so, too");
    let start = "
def start(me):
    begin(me)
    if me.id == 0:
        me.term, me.log, me.committed = 4, [(1, 'a'), (2, 'a'), (4, 'a')], 1
        for me.match_index in [3, 2, 2, 1, 1], [3, 3, 3, 1, 1]:
            advance_commit_index(me)
            print(me.committed)
";
    assert_eq!(
        printed(&scenario(&(raft + start), "n=5&until=0.001ms")).expect("no error"),
        ["1", "3"]
    );
}

#[test]
fn a_single_raft_server_is_a_majority() {
    let report = Run::start_from_text(&REGISTRY, "alg=raft&n=1&requests=on")
        .expect("valid")
        .finish()
        .report();
    assert_eq!(report.verdict["termination"], bivouac::Verdict::Held);
}

/// The election is wrong on purpose: a vote does not reset the timer, and an entry is decided when
/// it arrives. With the default seed the leaders of two terms propose different values, so it gets
/// another. `crate/python/tests/test_package.py` compares its runs with Python itself, also that
/// of the default seed.
#[test]
fn programs_in_ordinary_python_decide() {
    for file in repository::entries("tests/data/program/ordinary") {
        let text = std::fs::read_to_string(file).expect("a program");
        let seed = if text.contains("decided too early") { "&seed=2" } else { "" };
        let settings = format!("n=5&f=1&t=0&inputs=a,a,b,a,b{seed}");
        let run = Run::start_from_text(&REGISTRY, &scenario(&text, &settings)).expect(&text);
        let report = run.finish().report();
        assert!(report.error.is_none(), "{text}");
        assert!(
            report.decisions.iter().all(|one| one.is_some() && *one == report.decisions[0]),
            "{text}"
        );
    }
}

#[test]
fn a_generator_may_stay_paused_in_try_until_its_node_crashes_or_the_run_ends() {
    let program = "\
def count():
    try: yield from range(9)
    finally: print('closed')
def start(me): me.numbers = count(); me.send(0, next(me.numbers))
def receive(me, m): print(next(me.numbers))
def recover(me): start(me)
";
    let run = printed(&scenario(program, "n=1&schedule=crash-0-at-9s,restart-0-at-9.5s"));
    assert_eq!(run.expect("no error"), ["1", "1"]);
}

#[test]
fn random_numbers_depend_on_the_seed_and_the_node() {
    let program = "from random import random\nprint(random())\nprint(random())";
    let draw = |seed| printed(&scenario(program, &format!("n=2&seed={seed}"))).expect("no error");
    assert_eq!(draw(1), draw(1));
    let different: std::collections::BTreeSet<_> = draw(1).into_iter().chain(draw(2)).collect();
    assert_eq!(different.len(), 8);
}

#[test]
fn messages_and_disks_carry_instances_and_faults_alter_them() {
    let program = "\
import collections as c, dataclasses, enum
Role, Entry = enum.Enum('Role', 'A B'), c.namedtuple('Entry', 'term')
@dataclasses.dataclass(frozen=True)
class Ballot:
    n: int
ALL = [{Ballot(1): Entry(Role.A)}, c.Counter('a'), c.defaultdict(set), c.deque('a'), frozenset('a')]
def start(me):
    me.disk = ALL
    if me.id == 0: me.send(1, round=Ballot(1), phase=Role.A, all=ALL)
def receive(me, m): print(m.round, m.phase is Role.A, m.all == ALL and repr(m.all) == repr(ALL))
def recover(me): print(me.disk == ALL)
";
    let run =
        |faults| printed(&scenario(program, &format!("n=2&schedule={faults}"))).expect("no error");
    assert_eq!(run("crash-0-at-9s,restart-0-at-9.5s"), ["Ballot(n=1) True True", "True"]);
    assert_eq!(
        run("alter-0-to-1-msg-1(round=Ballot(n=7),phase=Role.B)"),
        ["Ballot(n=7) False True"]
    );
}
