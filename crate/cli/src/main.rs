//! The `bivouac` CLI. It uses the same core as the page, so it gives the same digests and numbers.
//!
//! The doc comments on `clap` types and fields in this crate are the text of `--help`.

/// Replaces the standard macro, which panics if standard error is closed. That happens when the
/// terminal is gone, or when Ctrl+C has ended a pipeline, and must not keep us from saving results.
macro_rules! eprintln {
    ($($arguments:tt)*) => {{
        use std::io::Write;
        let _ = writeln!(std::io::stderr(), $($arguments)*);
    }};
}

mod cell_totals;
mod cells;
mod check;
mod csv_writer;
mod describe;
mod edges;
mod error;
mod grade;
mod input;
mod interrupt;
mod list;
mod omissions;
mod open;
mod output;
mod progress;
mod python;
mod report;
mod run;
mod style;
mod sweep;
mod sweep_run_table;
mod table;
mod temp_file;
mod text_file;
mod texts;
mod threads;

use crate::error::{Error, Result, is_closed_pipe};
use clap::builder::PossibleValuesParser;
use clap::error::ContextKind;
use clap::{CommandFactory, Parser, Subcommand, ValueHint};
use clap_complete::Shell;
use std::ffi::OsString;
use std::io::{self, Write};
use std::path::PathBuf;
use std::process::ExitCode;

/// Python programs allocate many small objects, and the system allocator would take a fifth of the
/// time of a check. Debug builds keep the system allocator, because unoptimised mimalloc is slower.
#[cfg(not(debug_assertions))]
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;
#[cfg(debug_assertions)]
use mimalloc as _;

/// The meaning of the exit codes, for the help.
const EXIT_CODES: &str = "\
Exit codes:
  0    Success
  1    Your Python program or one of its properties raised an error, or a file could
       not be read or written
  2    The input is invalid
  3    The run was refused because it would send too many messages
  130  The command was interrupted with Ctrl+C (143 for SIGTERM, and 129 for SIGHUP)

If you run several scenarios, the command exits with the highest code that occurred.";

/// Simulate how distributed systems reach agreement, and how they can fail.
#[derive(Parser)]
#[command(name = "bivouac", version, after_help = EXIT_CODES)]
struct CommandLine {
    #[command(subcommand)]
    command: Command,
}

#[derive(Subcommand)]
enum Command {
    /// Open a scenario or program in the browser. With no arguments, open the first lesson.
    Open(open::OpenArguments),
    /// List the available algorithms and examples, or show the details of one algorithm.
    List(list::ListArguments),
    /// Run a scenario and print the result.
    ///
    /// To run several scenarios, pass `-` as the scenario and write one scenario per line to
    /// standard input.
    #[command(after_help = EXIT_CODES)]
    Run(run::RunArguments),
    /// Search for a run in which an algorithm violates one of its properties.
    ///
    /// The search injects only faults that the fault model allows.
    #[command(after_help = check::EXIT_CODES)]
    Check(check::CheckArguments),
    /// Grade Python programs against the test cases of an assignment.
    #[command(after_help = grade::EXIT_CODES)]
    Grade(grade::GradeArguments),
    /// Run each scenario with many seeds in parallel and print a table of the results.
    Sweep(sweep::SweepArguments),
    /// Print a JSON description of all algorithms, settings, measures and table columns.
    Describe,
    /// Generate a tab completion script for your shell.
    #[command(
        after_help = "To enable completion in Bash, add `source <(bivouac completions bash)` to \
                      ~/.bashrc."
    )]
    Completions {
        /// The shell to generate the script for.
        shell: Shell,
    },
    /// Convert a graph to settings, for the Python package.
    #[command(hide = true)]
    Networkx { graph: String },
    /// Print a text file as UTF-8, for the Python package.
    #[command(hide = true)]
    Text { file: PathBuf },
}

/// Parses the command line. For `--help` and for most errors, this prints a message and exits.
///
/// # Errors
///
/// If a scenario key is written as an option, such as `--n 7` instead of `n=7`.
fn parse(words: Vec<OsString>) -> Result<Command> {
    let error = match CommandLine::try_parse_from(words) {
        Ok(line) => return Ok(line.command),
        Err(error) => error,
    };
    let option = error.get(ContextKind::InvalidArg).map_or_default(ToString::to_string);
    let key = option.trim_start_matches('-');
    if error.kind() != clap::error::ErrorKind::UnknownArgument
        || bivouac::REGISTRY.params.role(key).is_none()
    {
        error.exit();
    }
    Err(Error::Usage(format!("{option} is not an option. Write the setting as `{key}=VALUE`.")))
}

/// Prints the completion script for `shell`. Bash completes algorithm names and falls back to
/// files. The other shells have no such fallback, so they only complete files.
fn print_completions(shell: Shell) -> io::Result<u8> {
    let complete = |argument: clap::Arg| match argument.get_id().as_str() {
        "words" if shell == Shell::Bash => {
            argument.value_parser(PossibleValuesParser::new(list::algorithm_and_example_names()))
        }
        "words" => argument.value_hint(ValueHint::FilePath),
        _ => argument,
    };
    let mut command = CommandLine::command().mut_subcommands(|it| it.mut_args(complete));
    let mut script = Vec::new();
    clap_complete::generate(shell, &mut command, "bivouac", &mut script);
    io::stdout().write_all(&script).map(|()| 0)
}

fn main() -> ExitCode {
    // Run on a new thread with a large stack, because the main thread has only 1 MB on Windows.
    let thread = std::thread::Builder::new().stack_size(threads::STACK_BYTES).spawn(execute);
    interrupt::leave_to_other_threads();
    let result = thread.expect("the system starts a thread").join();
    result.unwrap_or_else(|panic| std::panic::resume_unwind(panic))
}

fn execute() -> ExitCode {
    // On Windows, it is the program and not the shell that expands `*.py`.
    let words = python::real_arguments(wild::args_os().collect());
    let result = words.map_err(Error::from).and_then(|words| match parse(words)? {
        Command::Open(arguments) => open::serve_page(&arguments),
        Command::List(arguments) => list::print_list(&arguments),
        Command::Run(arguments) => run::run(&arguments),
        Command::Check(arguments) => check::check(&arguments),
        Command::Grade(arguments) => grade::grade_submissions(&arguments),
        Command::Sweep(arguments) => sweep::run_sweep(&arguments),
        Command::Networkx { graph } => edges::convert_and_print(&graph),
        Command::Text { file } => python::print_text(&file),
        Command::Describe => Ok(describe::describe()?),
        Command::Completions { shell } => Ok(print_completions(shell)?),
    });
    let code = match result {
        Ok(code) => code,
        Err(Error::System(error)) if is_closed_pipe(&error) => 0,
        Err(error) => {
            eprintln!("bivouac: {error}");
            error.exit_code()
        }
    };
    if interrupt::is_interrupted() {
        interrupt::die();
    }
    ExitCode::from(code)
}
