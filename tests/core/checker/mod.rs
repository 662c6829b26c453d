//! The tests of the checker.

mod corpus;
mod counterexample_story;
mod exhaustive;
mod fairness;
mod job;
mod library;
mod mutants;
mod random_programs;
