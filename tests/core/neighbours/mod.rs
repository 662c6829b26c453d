//! The tests of the majority among neighbours, and of the other votes.

mod counts;
mod fast_evaluation;
mod huge_votes;
mod large_graphs;
mod noise;
mod own_vote;
mod random_turns;
mod reference_results;
mod sampling;
