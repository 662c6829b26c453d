//! The tests of OM(m).

mod fast_evaluation;
mod reference_results;
