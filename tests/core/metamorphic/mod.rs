//! Tests of the models themselves. The oracles of the page compare its claims with the trace, so
//! they cannot notice that the trace is wrong. These tests compare runs that must agree, and check
//! the trace against what the guides in `docs/scenarios/` say.
//!
//! The fast evaluations are compared with the engine in the folders `generals` and `neighbours`.

mod attacks;
mod early_endings;
mod irrelevant_settings;
mod lies;
mod manual_draws;
mod random_scenarios;
mod sweeps;
mod unused_keys;
