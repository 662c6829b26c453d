//! The tests of Python programs.

mod built_in_equivalents;
mod clients;
mod constants;
mod failed_runs;
mod limits;
mod linearizability;
mod mistakes;
mod problems;
mod python_properties;
mod python_subset;
mod rewording;
mod runs;
mod values;
