//! The ring of six: Fischer, Lynch, Merritt, "Easy Impossibility Proofs for Distributed Consensus
//! Problems", 1986.
//!
//! Two copies of three nodes stand in a ring. Each has the neighbours that it would have among
//! three. So two neighbours see what they would see if the third node were faulty, and a program
//! that tolerates one faulty node must keep its promise to every such pair.

use crate::protocol::Scenario;
use crate::protocol::report::{Pair, Verdict};
use crate::protocol::scenario::Strategy;
use bivouac_sim::{NodeId, Value};

/// What each pair of neighbours decided, and whether two honest nodes among three may decide so.
pub(super) fn pairs(scenario: &Scenario, decisions: &[Option<Value>]) -> Vec<Pair> {
    let pair = |first: NodeId| {
        let nodes = [first, (first + 1) % scenario.n];
        let ids = scenario.n / 2;
        let mut three = scenario.clone();
        (three.n, three.faulty) = (ids, vec![(first + 2) % ids]);
        three.adversary_config.strategy = Strategy::Random;
        let mut decided = vec![None; ids as usize];
        for node in nodes {
            let id = (node % ids) as usize;
            three.inputs[id] = scenario.inputs[node as usize];
            decided[id] = decisions[node as usize];
        }
        Pair { nodes, verdict: Verdict::of(&three, &decided) }
    };
    (0..scenario.n).map(pair).collect()
}
