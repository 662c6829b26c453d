//! The command `bivouac`. It uses the same core as the page, so it gives the same digests and
//! numbers.

mod cells;
mod check;
mod describe;
mod grade;
mod input;
mod output;
mod pool;
mod report;
mod run;
mod runs;
mod search;
mod sentences;
mod shard;
mod sweep;
mod table;

use clap::{Parser, Subcommand};
use std::io::ErrorKind;
use std::process::ExitCode;

/// The meaning of the exit codes, for the help.
const EXIT_CODES: &str = "\
Exit codes: 0 success, 1 the program failed, or a file could not be read or
written, 2 wrong input, 3 the run would have too many messages, 130 stopped with
Ctrl+C. With several scenarios, the highest code counts.";

/// Simulate how distributed systems agree, and why they fail to.
#[derive(Parser)]
#[command(name = "bivouac", version, after_help = EXIT_CODES)]
struct Arguments {
    #[command(subcommand)]
    command: Command,
}

#[derive(Subcommand)]
enum Command {
    /// Run one scenario, or with - in its place each line of standard input.
    #[command(after_help = EXIT_CODES)]
    Run(run::Arguments),
    /// Search the runs that a fault model allows for one that violates a property.
    #[command(after_help = check::EXIT_CODES)]
    Check(check::Arguments),
    /// Grade programs by the cases of an assignment.
    #[command(after_help = grade::EXIT_CODES)]
    Grade(grade::Arguments),
    /// Run scenarios with many seeds each, on all cores, and print a table of the results.
    Sweep(sweep::Arguments),
    /// Put the shards of a sweep together.
    Merge(shard::Arguments),
    /// Find the lies of the traitors that do the most harm to OM(m), exactly.
    Search(search::Arguments),
    /// Print the parameters, the measures and the columns of tables as JSON.
    Describe,
}

fn main() -> ExitCode {
    let result =
        match Arguments::parse_from(input::with_options_as_settings(std::env::args_os())).command {
            Command::Run(arguments) => run::run(&arguments),
            Command::Check(arguments) => check::check(&arguments),
            Command::Grade(arguments) => grade::grade(&arguments),
            Command::Sweep(arguments) => sweep::sweep(&arguments),
            Command::Merge(arguments) => shard::merge(&arguments),
            Command::Search(arguments) => search::search(&arguments),
            Command::Describe => describe::describe(),
        };
    ExitCode::from(result.unwrap_or_else(|error| {
        // The reader of the output may stop early.
        if error.kind() == ErrorKind::BrokenPipe {
            return 0;
        }
        eprintln!("bivouac: {error}");
        if error.kind() == ErrorKind::InvalidInput { output::EXIT_INPUT } else { 1 }
    }))
}

#[cfg(test)]
mod tests {
    use clap::CommandFactory;
    use std::ffi::OsString;

    #[test]
    fn no_option_of_the_command_is_taken_for_a_setting() {
        for command in super::Arguments::command().get_subcommands() {
            for option in command.get_arguments().filter_map(clap::Arg::get_long) {
                let words = ["a.py", &format!("--{option}")].map(OsString::from);
                assert_eq!(super::input::with_options_as_settings(words.iter().cloned()), words);
            }
        }
    }
}
