//! The tests of the CLI.

mod documented_commands;
mod grade;
mod input_files;
mod overwriting;
mod queries;
mod reports;
mod run_table;
mod sweep;
mod usage_errors;
