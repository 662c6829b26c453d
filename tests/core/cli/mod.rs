//! The tests of the CLI.

mod documented_commands;
mod grade;
mod overwriting;
mod reports;
mod run_table;
mod sweep;
mod usage_errors;
