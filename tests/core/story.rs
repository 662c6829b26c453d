//! The story of a counterexample has its faulty step, in few words. Each test gives the failing run, so
//! it does not depend on the search.

use bivouac::check::{self, Case, Checker, StoryStep};
use bivouac::scenario::escape;
use bivouac::{REGISTRY, Scenario};
use std::fs;

/// The story of the run of `program` with these `settings` and `faults`.
fn story(program: &str, settings: &str, faults: &str) -> Vec<StoryStep> {
    let text = format!("alg=program&{settings}&py={}", escape(program));
    let run = check::complete(&REGISTRY, &format!("{text}&{faults}"));
    let Scenario { seed, inputs, faulty, schedule, .. } = Scenario::parse(&REGISTRY, &run).unwrap();
    let case = Case { seed, inputs, byzantine: faulty, strategy: "honest", schedule };
    Checker::new(&REGISTRY, &text).unwrap().report(1, Some(&case)).unwrap().story
}

fn wrong(name: &str) -> String {
    fs::read_to_string(format!("tests/data/deep-bugs/wrong-{name}.py")).unwrap()
}

#[track_caller]
fn step_with<'a>(story: &'a [StoryStep], change: &str) -> &'a StoryStep {
    let step = story.iter().find(|step| step.changes.iter().any(|it| it == change));
    step.unwrap_or_else(|| panic!("{story:#?}"))
}

#[test]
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
fn a_collection_that_shrinks_is_told_long_before_the_violation() {
    let faults = "schedule=duplicate-2-to-3-msg-1-by-70ms,crash-2-at-345ms";
    let story = story(&wrong("viewservice-state-twice"), "jitter=0", faults);
    let step = step_with(&story, "part.data [0, 1, 2] → [0, 1]");
    assert_eq!((step.fault, &step.lines[..]), ("duplicate", &[107][..]));
    assert!(story.iter().all(|it| it.code == "crash" || !it.changes.is_empty()), "{story:#?}");
}

/// Node 1 gets a nested list of a thousand numbers, and keeps it in twenty variables.
#[test]
fn no_step_is_long() {
    let program = "\
def start(me):
 if me.id == 0: me.send(1, rows=[list(range(100))] * 10)
def receive(me, m):
 for i in range(20): setattr(me, f'copy{i}', m.rows)
 assert False";
    let model = "n=2&f=0&faults=crash&timing=sync&problem=custom";
    let step = story(program, model, "seed=1").pop().unwrap();
    assert_eq!(step.message, "message(rows=[[0, …, 99], …, [0, …, 99]])");
    assert_eq!(step.changes[0], "copy0 → [[0, …, 99], …, [0, …, 99]]");
    assert!(step.changes.concat().chars().count() < 300, "{step:?}");
}

#[test]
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
