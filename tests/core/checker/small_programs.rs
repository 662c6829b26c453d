//! The checker on programs whose verdict follows from a theorem, or can be read from their text.

use crate::support::program::scenario;
use crate::support::{repository, search};
use bivouac::REGISTRY;
use bivouac::check::{Checker, DEFAULT_RUNS};

fn library(name: &str) -> String {
    repository::read(&format!("crate/programs/library/{name}/program.py"))
}

fn changed(program: &str, old: &str, new: &str) -> String {
    assert!(program.contains(old), "{old}");
    program.replace(old, new)
}

fn checker(program: &str, settings: &str) -> Checker {
    Checker::new(&REGISTRY, &scenario(program, &settings.replace(' ', "&"))).unwrap()
}

fn passes(program: &str, settings: &str) -> bool {
    search::first(&checker(program, settings), 200).is_none()
}

/// The property that the first counterexample violates.
fn violated(program: &str, settings: &str) -> String {
    search::first_report(&checker(program, settings), DEFAULT_RUNS).property.unwrap()
}

#[test]
fn floodset_needs_one_round_more_than_there_are_crashes() {
    assert!(passes(&library("floodset"), "n=4 f=2"));
    let hasty = changed(&library("floodset"), "round <= me.f", "round < me.f");
    assert_eq!(violated(&hasty, "n=4 f=2"), "agreement");
}

#[test]
fn brachas_broadcast_needs_its_amplification() {
    let bracha = library("reliable-broadcast");
    let settings = "trusted=1,2,3";
    assert!(passes(&bracha, settings));
    let mutant = changed(&bracha, " or len(me.readies[value]) > me.f", "");
    assert_eq!(violated(&mutant, settings), "termination");
}

#[test]
fn two_phase_commit_blocks_only_if_the_coordinator_crashes() {
    assert_eq!(violated(&library("two-phase-commit"), ""), "termination");
    assert!(passes(&library("two-phase-commit"), "trusted=0"));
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
    assert!(passes(majority, &format!("{model} f=0 faults=crash")));
    assert_eq!(violated(majority, &format!("{model} f=1 faults=crash")), "agreement");
    assert_ne!(violated(majority, &format!("{model} f=1 faults=byzantine")), "error");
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
    assert!(passes(silent, model));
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
    assert!(passes(&format!("{rounds}1"), &sync(0)));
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
fn an_abort_without_a_fault_is_found() {
    let aborts = "def start(me):\n me.decide('b')\n";
    let model = "n=2 f=1 faults=crash timing=async channels=lossy problem=commit";
    assert_eq!(violated(aborts, model), "validity");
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
