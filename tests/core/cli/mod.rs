//! The tests of the CLI.

mod charts;
mod documented_commands;
mod grade;
mod input_files;
mod overwriting;
#[cfg(unix)]
mod protected_results;
mod queries;
mod reports;
mod run_table;
mod saved_files;
#[cfg(unix)]
mod signals;
mod spreadsheets;
mod sweep;
mod usage_errors;
mod whole_tables;
