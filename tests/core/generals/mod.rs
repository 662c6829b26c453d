//! The tests of OM(m) and SM(m).

mod fast_evaluation;
mod lockstep;
mod reference_results;
mod signed;
mod signed_reference;
mod variants;
