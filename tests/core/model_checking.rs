//! Small models that a model checker tries exhaustively, with the code of the protocols' own nodes:
//! every order of deliveries, every random bit, every crash, every lie and every missing message.

use bivouac::ben_or::{self, BenOrNode};
use bivouac::generals::{self, General, OralMessage};
use bivouac::neighbours::Vote;
use bivouac::{ATTACK, NodeId, Path, REGISTRY, Scenario, StepKey, Value};
use stateright::{Checker, Model};

use crate::support::level;
use crate::support::world::{CheckedNode, State, World};

impl CheckedNode for BenOrNode {
    fn unpack(from: NodeId, (round, phase, _, value): &(u16, u8, Vec<u16>, Value)) -> Vote {
        Vote::new(StepKey { round: *round, phase: *phase, from }, *value)
    }
}

impl CheckedNode for General {
    fn unpack(_: NodeId, (_, _, hops, value): &(u16, u8, Vec<u16>, Value)) -> OralMessage {
        let path = hops[1..].iter().fold(Path::from_origin(0), |path, &hop| path.then(hop.into()));
        OralMessage::new(path, *value)
    }
}

/// Three peers of protocol A that tolerate one crash, with these inputs, for two rounds.
fn peers(inputs: &str) -> Vec<BenOrNode> {
    let text = format!("v=2&alg=ben-or&variant=crash&n=3&f=1&rounds=2&inputs={inputs}");
    let scenario = Scenario::parse(&REGISTRY, &text).expect("a valid scenario");
    ben_or::create_nodes(&scenario)
}

const STARTS: [&str; 8] = ["a,a,a", "a,a,b", "a,b,a", "a,b,b", "b,a,a", "b,a,b", "b,b,a", "b,b,b"];

/// Whether all decisions are the same, also those of crashed peers, and are the common input if
/// there is one.
fn agreed_and_valid(_: &World<BenOrNode>, state: &State<BenOrNode>) -> bool {
    let mut decided = state.decided.iter().flatten();
    let first = decided.next();
    let common = match state.start {
        0 => Some(Value(0)),
        7 => Some(Value(1)),
        _ => None,
    };
    decided.all(|value| Some(value) == first)
        && common.is_none_or(|common| first.is_none_or(|&value| value == common))
}

#[test]
#[ignore = "slow"]
fn ben_or_a_is_safe_in_every_state_of_three_nodes_and_a_crash() {
    // Two starts take a few seconds. `cargo xtask test --long` checks all.
    let starts = if level::is_long() { &STARTS[..] } else { &STARTS[..2] };
    let world = World {
        starts: starts.iter().map(|inputs| peers(inputs)).collect(),
        crashes: 1,
        traitor: None,
        rounds: 0,
        safe: agreed_and_valid,
        judged: vec![0, 1, 2],
    };
    let checker = world.checker().threads(2).spawn_bfs().join();
    println!("Ben-Or A: {} states", checker.unique_state_count());
    let least = 5_000 * starts.len();
    assert!(checker.unique_state_count() > least, "{}", checker.unique_state_count());
    checker.assert_properties();
}

/// Whether the loyal lieutenants agree, and obey if the commander is loyal.
fn interactively_consistent(world: &World<General>, state: &State<General>) -> bool {
    let decided: Vec<Value> =
        world.judged.iter().filter_map(|&id| state.decided[id as usize]).collect();
    let agree = decided.windows(2).all(|pair| pair[0] == pair[1]);
    let obey = world.traitor == Some(0) || decided.iter().all(|&value| value == ATTACK);
    agree && obey
}

fn generals_world(n: u32, traitor: NodeId) -> World<General> {
    let text = format!("v=2&alg=om&n={n}&m=1&faulty={traitor}");
    let scenario = Scenario::parse(&REGISTRY, &text).expect("a valid scenario");
    World {
        starts: vec![generals::create_generals(&scenario)],
        crashes: 0,
        traitor: Some(traitor),
        rounds: generals::round_count(&scenario),
        safe: interactively_consistent,
        judged: (1..n).filter(|&id| id != traitor).collect(),
    }
}

#[test]
fn oral_messages_are_safe_in_every_state_of_four_generals_and_a_traitor() {
    for traitor in 0..4 {
        let checker = generals_world(4, traitor).checker().threads(2).spawn_bfs().join();
        println!("OM(1), n = 4, traitor {traitor}: {} states", checker.unique_state_count());
        checker.assert_properties();
    }
}

#[test]
fn a_traitor_among_three_generals_can_break_a_condition() {
    let found = (0..3).filter(|&traitor| {
        let checker = generals_world(3, traitor).checker().spawn_bfs().join();
        println!("OM(1), n = 3, traitor {traitor}: {} states", checker.unique_state_count());
        checker.discovery("safe").is_some()
    });
    assert!(found.count() > 0, "no traitor among three breaks a condition");
}
