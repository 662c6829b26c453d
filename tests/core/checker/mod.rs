//! The tests of the checker.

mod corpus;
mod counterexample_story;
mod fairness;
mod job;
mod library;
mod mutants;
mod random_programs;
mod small_programs;
