//! The tests of the majority among neighbours, and of the other votes.

mod fast_evaluation;
mod large_graphs;
mod own_vote;
mod reference_results;
mod sampling;
