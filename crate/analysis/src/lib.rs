//! Analyses of many runs: the checker, assignments, sweeps, and the questions of lessons. They know
//! protocols only by their interface.

pub mod assignment;
pub mod check;
pub mod questions;
pub mod sweep;
