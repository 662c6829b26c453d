//! Majority among all nodes: every node sends its value to all others, and adopts the majority of
//! the received values and its own (Thomas 1979 for the idea).
//!
//! It is the vote of [`super`] in a complete graph, with two differences: all vote at
//! the same time, and a node's own value counts as a vote.

use super::{MajorityVote, NEIGHBOURS, Tie, VoteRule};
use bivouac_protocol::Algorithm;
use bivouac_scenario::params::Fallback::Value;
use bivouac_scenario::params::groups::{COMPLETE_GRAPH, INPUTS, SIZE_AND_LIMITS};
use bivouac_scenario::params::{Param, Role, choice, param};

/// The protocol `alg=majority`, in which each node adopts the majority value of all nodes.
pub static MAJORITY: MajorityVote = MajorityVote {
    algorithm: &Algorithm { name: "majority", ..*NEIGHBOURS.algorithm },
    params: &[SIZE_AND_LIMITS, INPUTS, PARAMS, COMPLETE_GRAPH],
    among_all: true,
};

#[rustfmt::skip]
const PARAMS: &[Param] = &[
    param("rule", Role::Algorithm, choice(VoteRule::NAMES), Value("plurality")).prominent(),
    param("tie", Role::Algorithm, choice(Tie::NAMES), Value("lowest"))
        .needs(&[("rule", &["plurality"])]).prominent(),
];
