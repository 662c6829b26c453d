//! The story of a counterexample has its faulty step, in few words. Each test gives the failing
//! run, so it does not depend on the search.

use crate::support::repository;
use bivouac::check::{self, Case, Checker, StoryStep};
use bivouac::scenario::escape;
use bivouac::{REGISTRY, Run, Scenario, Violation};
use serde_json::json;
use std::fs;

use crate::support::command::call;
use crate::support::folder::Folder;

const TWO_NODES: &str = "n=2&f=0&faults=crash&timing=sync&problem=custom";

/// The story of the run of `program` with these `settings` and `faults`.
fn story(program: &str, settings: &str, faults: &str) -> Vec<StoryStep> {
    let text = format!("alg=program&{settings}&py={}", escape(program));
    let run = check::complete_scenario_text(&REGISTRY, &format!("{text}&{faults}"));
    let Scenario { seed, inputs, faulty, schedule, .. } = Scenario::parse(&REGISTRY, &run).unwrap();
    let case = Case { seed, inputs, byzantine: faulty, strategy: "honest", schedule };
    Checker::new(&REGISTRY, &text).unwrap().build_report(1, Some(&case)).unwrap().story
}

fn wrong(name: &str) -> String {
    repository::read(&format!("tests/data/deep-bugs/wrong-{name}.py"))
}

/// A program that believes a lie about a round.
fn gullible(name: &str) -> String {
    repository::read(&format!("tests/data/fairness/{name}.py"))
}

#[track_caller]
fn step_with<'a>(story: &'a [StoryStep], change: &str) -> &'a StoryStep {
    let step = story.iter().find(|step| step.changes.iter().any(|it| it == change));
    step.unwrap_or_else(|| panic!("{story:#?}"))
}

#[test]
#[ignore = "slow"]
fn a_counter_that_falls_is_told_and_a_long_list_only_where_it_differs() {
    let faults = "schedule=timeout-0-at-24.815ms,timeout-1-at-38.761ms,timeout-0-at-41.421ms,\
        timeout-1-at-41.421ms,timeout-1-at-44.085ms,timeout-1-at-58.824ms,crash-2-at-706.846ms,\
        restart-2-at-854.087ms,delay-0-to-1-msg-7-by-732.152ms,delay-0-to-1-msg-15-by-812.594ms";
    let story = story(&wrong("raft-stale-snapshot"), "seed=296950366&deadline=46s", faults);
    let step = step_with(&story, "committed 5 → 2");
    assert_eq!((step.fault, &step.lines[..]), ("delay", &[57, 194, 195][..]));
    assert_eq!(step.changes.last().unwrap(), "log […, (3, 'z'), (3, 'y'), (3, 'x')] → […]");
}

/// A hundred handlers of a failover lie between this step and the violation.
#[test]
#[ignore = "slow"]
fn a_collection_that_shrinks_is_told_long_before_the_violation() {
    let faults = "schedule=duplicate-2-to-3-msg-1-by-70ms,crash-2-at-345ms";
    let story = story(&wrong("viewservice-state-twice"), "jitter=0", faults);
    let step = step_with(&story, "part.data [0, 1, 2] → [0, 1]");
    assert_eq!((step.fault, &step.lines[..]), ("duplicate", &[107][..]));
    assert!(story.iter().all(|it| it.code == "crash" || !it.changes.is_empty()), "{story:#?}");
}

/// Node 1 gets a nested list of a thousand numbers, and keeps it in twenty variables.
#[test]
#[ignore = "slow"]
fn no_step_is_long() {
    let program = "\
def start(me):
 if me.id == 0: me.send(1, rows=[list(range(100))] * 10)
def receive(me, m):
 for i in range(20): setattr(me, f'copy{i}', m.rows)
 assert False";
    let step = story(program, TWO_NODES, "seed=1").pop().unwrap();
    assert_eq!(step.message, "message(rows=[[0, …, 99], …, [0, …, 99]])");
    assert_eq!(step.changes[0], "copy0 → [[0, …, 99], …, [0, …, 99]]");
    assert!(step.changes.concat().chars().count() < 300, "{step:?}");
}

#[test]
#[ignore = "slow"]
fn a_command_is_written_as_a_tuple() {
    let program = "\
def start(me): me.seen = []
def request(me, command): me.send(1 - me.id, command=command)
def receive(me, m):
 me.seen.append(m.command)
 assert False";
    let model = "n=2&f=0&faults=crash&timing=sync&problem=store&clients=1&operations=get";
    let step = story(program, model, "seed=1").pop().unwrap();
    let command = step.message.strip_prefix("message(command=").unwrap();
    assert!(command.starts_with("(2, 1, ('get', "), "{step:?}");
    assert!(step.changes[0].starts_with("seen += [(2, 1, ('get', "), "{step:?}");
}

#[test]
#[ignore = "slow"]
fn a_client_is_not_called_a_node() {
    let program = "def request(me, command): me.reply(command, 'never written')";
    let model = "n=1&f=0&faults=crash&timing=async&channels=lossy&problem=store&clients=1&\
        operations=get&deadline=1s";
    let story = story(program, model, "schedule=drop-0-to-1-msg-1");
    let lost = story.iter().find(|step| step.code == "drop").unwrap();
    assert_eq!((lost.node_kind, lost.peer_kind), ("node", "client"));
}

/// Node 1 waits for a `go` that it has dropped.
#[test]
#[ignore = "slow"]
fn a_message_that_a_waiting_node_ignores_is_told() {
    let program = "\
def start(me):
 if me.id == 0: me.decide('a'); me.send(1, kind='go'); me.send(1, kind='noise')
def receive(me, m):
 if m.kind == 'noise': me.noise = True
 if m.kind == 'Go': me.decide('a')";
    let story = story(program, "n=2&f=0&faults=crash&timing=sync&problem=agreement", "seed=1");
    assert!(story.iter().any(|it| (&*it.message, it.ending) == ("go()", "ignored")), "{story:#?}");
}

/// Node 1 asks again and again. Node 0 ignores it, and its own messages are lost.
#[test]
#[ignore = "slow"]
fn an_ignored_request_of_a_waiting_node_is_told_and_a_repeated_loss_once() {
    let program = "\
def start(me):
 if me.id == 0: me.decide('a')
 wake(me, 'again')
def wake(me, name):
 me.send(1 - me.id, kind='ask')
 me.wake_in(100, name)
def receive(me, m):
 if m.kind == 'Ask': me.decide('a')";
    let model = "n=2&f=0&faults=crash&timing=sync&channels=lossy&problem=agreement&deadline=1s";
    let story = story(program, model, "schedule=drop-0-to-1-from-0ms-until-2000ms");
    assert_eq!(story.iter().filter(|it| it.code == "drop").count(), 1, "{story:#?}");
    assert!(story.iter().any(|it| (it.node, it.ending) == (0, "ignored")), "{story:#?}");
}

/// Liar 0 signs `b` alone, which is enough for round 1. It sends that after the first round has
/// ended.
#[test]
#[ignore = "slow"]
fn a_late_lie_shows_its_signers_the_round_that_it_claims_and_the_round_in_which_it_arrives() {
    let faults = "inputs=a,a,a&faulty=0&strategy=honest&\
        schedule=inject-0-to-1-round-1-says-b-at-10ms(signers=[0])";
    let story = story(&gullible("trusts-message-round"), "n=3&f=1&jitter=0", faults);
    let lie = story.iter().find(|step| step.fault == "inject").unwrap();
    assert_eq!(lie.message, "message(b, round=1, signers=[0])");
    assert_eq!(json!(lie)["round"], 2);
}

#[test]
#[ignore = "slow"]
fn a_signed_message_that_claims_the_current_round_shows_only_the_round_of_its_arrival() {
    let faults = "inputs=a,a,a&faulty=0&strategy=honest&\
        schedule=inject-0-to-1-round-2-says-b-at-10ms(signers=[0,0])";
    let story = story(&gullible("repeated-signer"), "n=3&f=1&jitter=0", faults);
    let received = story.iter().filter(|step| step.code == "receive");
    let received: Vec<_> = received.map(|it| json!([it.message, json!(it)["round"]])).collect();
    assert!(received.contains(&json!(["message(a, signers=[0])", 1])), "{received:?}");
    assert!(received.contains(&json!(["message(b, signers=[0, 0])", 2])), "{received:?}");
}

/// With `rounds=2`, only a message of round 1 that arrives in round 2 can fail the assertion.
#[test]
#[ignore = "slow"]
fn the_cli_prints_both_rounds_of_a_late_lie() {
    let out = call(&["check", "tests/data/fairness/claimed-round.py", "rounds=2"], "").out;
    let is_late_lie =
        |line: &str| line.contains(", round=1) from node") && line.contains(" in round 2");
    assert!(out.lines().any(is_late_lie), "{out}");
    assert!(!out.contains("nothing happens"), "the handler fails: {out}");
}

#[test]
#[ignore = "slow"]
fn a_program_that_counts_its_own_rounds_shows_the_round_of_a_message() {
    let program = "\
def start(me):
 me.round = 7
 if me.id == 0: me.send(1, 'a')
def receive(me, m): assert m.round < 7";
    let step = story(program, TWO_NODES, "seed=1").pop().unwrap();
    assert_eq!((&*step.message, &json!(step)["round"]), ("message(a, round=7)", &json!(0)));
}

#[test]
#[ignore = "slow"]
fn a_change_deep_within_a_long_value_is_visible() {
    for value in [
        "'x' * 100 + WORD + 'x' * 100",
        "[list(range(50)) + [WORD] + list(range(50))]",
        "(0, {'k': ['x' * 100, (1, 2, 3, WORD, 5)]})",
        "[i if i % 2 == 0 else WORD + 'x' * 60 for i in range(9)]",
    ] {
        let program = format!(
            "\
def make(WORD): return {value}
def start(me): me.x = make('OLD'); me.wake_in(1)
def wake(me, name): me.x = make('NEW'); assert False"
        );
        let change = story(&program, TWO_NODES, "seed=1").pop().unwrap().changes.remove(0);
        let (old, new) = change.split_once(" → ").unwrap();
        assert!(old.contains("OLD") && new.contains("NEW") && change.len() < 150, "{change}");
    }
}

#[test]
#[ignore = "slow"]
fn long_messages_and_long_keys_are_cut_where_they_differ() {
    let program = "\
def start(me):
 me.got, me.count = {}, 0
 for word in ['ONE', 'TWO'] * (1 - me.id): me.send(1, rows=list(range(90)) + [word] + [0] * 90)
def receive(me, m):
 me.count += 1
 if me.count == 2: me.got['x' * 90 + 'ONE'] = me.got['x' * 90 + 'TWO'] = 1
 assert me.count < 2";
    let mut story = story(program, &format!("{TWO_NODES}&jitter=0"), "seed=1");
    story.retain(|step| step.code == "receive");
    assert!(story[0].message.contains("ONE") && story[1].message.contains("TWO"), "{story:#?}");
    assert!(story.iter().all(|step| step.message.chars().count() < 220), "{story:#?}");

    let program = program.replace("list(range(90)) + [word] + [0] * 90", "0");
    let changes = self::story(&program, TWO_NODES, "seed=1").pop().unwrap().changes.concat();
    assert!(changes.contains("ONE") && changes.contains("TWO"), "{changes}");
}

/// The first violation in the run of `program` without faults.
fn violation(program: &str, settings: &str) -> Violation {
    let text = format!("alg=program&{settings}&py={}", escape(program));
    Run::start_from_text(&REGISTRY, &text).unwrap().finish().report().violations.remove(0)
}

#[test]
#[ignore = "slow"]
fn the_long_fields_of_a_violated_property_are_cut_where_the_nodes_differ() {
    let program = "\
def start(me): me.log = ['entry'] * 50 + [f'own {me.id}'] + ['entry'] * 50
def invariant_same(nodes): return nodes[0].log == nodes[1].log";
    let states = violation(program, TWO_NODES).states;
    assert_eq!(states.len(), 2);
    for (id, state) in states.iter().enumerate() {
        let field = &state.fields[0];
        assert!(field.starts_with("log=[") && field.contains(&format!("own {id}")), "{field}");
        assert!(field.chars().count() < 130, "{field}");
    }
}

/// The first operation fixes the text, and the second one returns another text.
#[test]
#[ignore = "slow"]
fn the_long_results_of_commands_are_cut_where_they_differ() {
    let program = "\
def request(me, command): me.reply(command, 'x' * 200 + f'number {command.number}' + 'x' * 200)
def operation(client, number): return ('read',)
def apply(state, operation): return state, 'x' * 200 + 'number 1' + 'x' * 200";
    let commands = violation(program, "n=1&problem=custom&clients=1").values.remove(0);
    assert!(commands.contains("number 2"), "{commands}");
}

#[test]
#[ignore = "slow"]
fn a_changed_decision_has_a_heading_of_its_own() {
    let folder = Folder::new("changed-decision");
    let heading = |body: &str| {
        let file = folder.file("program.py");
        fs::write(&file, format!("def start(me): {body}")).unwrap();
        let model = ["n=2", "f=0", "faults=crash", "timing=sync", "problem=custom"];
        call(&[&["check", &file], &model[..]].concat(), "").out
    };
    let changed = heading("me.decide('a'); me.decide('b')");
    assert!(changed.contains("A violation of “irrevocability of decisions”"), "{changed}");
    assert!(heading("1 // 0").contains("A violation of “absence of errors”"));
}

/// All nodes end a round in one event. The violation describes the nodes right after the handler
/// that caused it, so a later handler of that event would contradict the description.
#[test]
#[ignore = "slow"]
fn the_story_ends_with_the_handler_that_violates_the_property() {
    for culprit in 0..3 {
        let program = format!(
            "def start(me): me.done = False\ndef receive(me, m): pass\n\
             def end_round(me, round): me.done = True\n\
             def invariant_few(nodes): return sum(node.done for node in nodes) <= {culprit}"
        );
        let story = story(&program, &TWO_NODES.replace("n=2", "n=4"), "seed=1");
        let ended = story.iter().filter(|step| step.code == "end_round").map(|step| step.node);
        assert!(ended.eq(0..=culprit), "{program}\n{story:#?}");
    }
    let told = call(&["check", "consistency", "n=3", "seed=2"], "").out;
    assert!(told.contains("Node 2 now has input='a', vector=None"), "{told}");
    assert!(!told.contains("Node 2 ends round 2"), "{told}");
}
