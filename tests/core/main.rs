//! The tests of the core and the command, as one program. `cargo test --test core golden` runs
//! those of one module. Their inputs and stored results are in `tests/data`.

mod careless;
mod channels;
mod check;
mod command;
mod determinism;
#[cfg(unix)]
mod docs;
mod evaluation;
mod exhaustive;
mod failed_runs;
mod families;
mod faults;
mod field;
mod golden;
mod grade;
mod hostile;
mod judge;
mod language;
mod library;
mod limits;
mod links;
mod lottery;
mod lottery_ending;
mod model;
mod mutants;
mod network;
mod old_links;
mod program_mistakes;
mod program_values;
mod programs;
mod properties;
mod python_properties;
mod raised_limits;
mod round_trips;
mod same_algorithms;
mod same_verdicts;
mod snippets;
mod support;
mod sweep;
mod tables;
mod verdicts;
mod vote_evaluation;
mod votes;
mod wording;
