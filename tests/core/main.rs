//! The tests of the core and the command, as one program. `cargo test --test core lottery` runs
//! those of one module. Their inputs and stored results are in `tests/data`.

mod architecture;
mod channels;
mod checker;
mod churn_limit;
mod cli;
mod determinism;
mod faults;
mod generals;
mod gossip;
mod graphs;
mod lottery;
mod metamorphic;
mod minimal_protocol;
mod model_checking;
mod neighbours;
mod programs;
mod properties;
mod raised_limits;
mod same_verdicts;
mod scenario;
mod support;
mod verdicts;
