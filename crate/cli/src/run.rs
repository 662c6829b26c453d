//! `bivouac run`: runs scenarios and prints their results.

use crate::error::{EXIT_COST, EXIT_INPUT, EXIT_PROGRAM, Error, Result};
use crate::input::{self, InputArguments};
use crate::interrupt::{self, is_interrupted};
use crate::output::Output;
use crate::{omissions, report, texts};
use bivouac::trace::{Record, Table};
use bivouac::{InputError, REGISTRY, Run, RunReport, Scenario, Source, preview};
use clap::ValueEnum;
use encoding_rs_io::DecodeReaderBytesBuilder;
use std::io::{self, BufReader, Write};
use std::path::PathBuf;

/// What to run and how to print it.
#[derive(clap::Args)]
pub(crate) struct RunArguments {
    #[command(flatten)]
    input: InputArguments,
    /// The output format.
    #[arg(long, value_enum, default_value_t = RunFormat::Text)]
    format: RunFormat,
    /// Use a random seed instead of the scenario's seed. The chosen seed is printed to standard
    /// error so that you can repeat the run.
    #[arg(long)]
    random_seed: bool,
    /// Write the output to this file instead of standard output. Input files, programs and
    /// write-protected files are never overwritten.
    #[arg(long)]
    out: Option<PathBuf>,
}

#[derive(Clone, Copy, ValueEnum, PartialEq, Eq)]
enum RunFormat {
    /// A readable summary of the run.
    Text,
    /// The full report, as JSON.
    Json,
    /// Every event of the run, as CSV. A vote with more than a million messages omits them.
    Csv,
    /// Every change to a node's state or timers, as CSV.
    States,
    /// The mined blocks and their hashes, as CSV (requires `alg=lottery`).
    Blocks,
    // The bytes that the page gets. Tests compare them with those of WebAssembly.
    #[value(hide = true)]
    Trace,
}

impl RunFormat {
    /// The table of the trace of which this format needs every row.
    fn table(self) -> Option<Table> {
        match self {
            Self::Csv => Some(Table::Fields),
            Self::States => Some(Table::Changes),
            _ => None,
        }
    }
}

/// File extensions that `--out` rejects with a hint, because the CLI does not draw pictures.
const PICTURE_EXTENSIONS: [&str; 6] = ["svg", "png", "jpg", "jpeg", "gif", "pdf"];

/// Runs all scenarios that the arguments name. Returns the highest exit code.
pub(crate) fn run(arguments: &RunArguments) -> Result<u8> {
    if let Some(ending) = arguments.out.as_ref().and_then(|path| path.extension()?.to_str())
        && PICTURE_EXTENSIONS.contains(&&*ending.to_lowercase())
    {
        return Err(Error::Usage(format!(
            "--out: cannot write a .{ending} file, because this command produces only text, JSON \
             or CSV. To save a figure, run `bivouac open` and choose Share."
        )));
    }
    let mut out = Output::open(arguments.out.as_deref(), &arguments.input.input_files())?;
    // Any other output already has every finished result, so a signal may simply end the process.
    if let Some(temp) = out.temp_file() {
        // This thread may be in the middle of a long run, or wait for input.
        interrupt::install_handlers(move || {
            let _ = temp.finish();
            interrupt::die()
        })?;
    }
    let mut exit_code = 0;
    if arguments.input.is_list() {
        let input = DecodeReaderBytesBuilder::new().utf8_passthru(true).build(io::stdin());
        let mut input = BufReader::new(input);
        let mut number = 0;
        // A signal may also have ended the input, even in the middle of a line.
        while let Some(line) = input::read_line(&mut input).map_err(|error| stdin_error(&error))?
            && !is_interrupted()
        {
            number += 1;
            let code = match line.as_deref().map(str::trim) {
                Ok("") => continue,
                Ok(line) => {
                    let text = with_random_seed(arguments.input.text_of_line(line)?, arguments)?;
                    run_one(&text, Some(number), arguments, &mut out)?
                }
                Err(error) => report_unreadable(error, number, arguments.format, &mut out)?,
            };
            // Flush after each scenario, so that a consumer gets every complete result even if the
            // CLI is stopped.
            out.flush()?;
            exit_code = exit_code.max(code);
        }
    } else {
        exit_code = run_one(
            &with_random_seed(arguments.input.scenario_text()?, arguments)?,
            None,
            arguments,
            &mut out,
        )?;
        if exit_code >= EXIT_INPUT {
            // Nothing was written, so return without `finish`, which leaves an existing output file
            // untouched.
            return Ok(exit_code);
        }
    }
    out.finish()?;
    Ok(exit_code)
}

/// Applies `--random-seed` to the scenario `text`, and prints the new seed so that the run can be
/// repeated.
fn with_random_seed(text: String, arguments: &RunArguments) -> io::Result<String> {
    if !arguments.random_seed {
        return Ok(text);
    }
    let seed = getrandom::u64()?;
    eprintln!("bivouac: seed={seed}");
    Ok(input::with_settings(&text, &format!("seed={seed}")))
}

fn stdin_error(error: &io::Error) -> io::Error {
    io::Error::new(error.kind(), format!("standard input: {error}"))
}

/// Runs one scenario, prints its result and returns the exit code. `line` is the line number if the
/// scenario was read from standard input; an invalid scenario then prints its errors in place of a
/// report.
fn run_one(
    text: &str,
    line: Option<usize>,
    arguments: &RunArguments,
    out: &mut Output,
) -> io::Result<u8> {
    let label = line.map_or_else(String::new, |line| format!("line {line}: "));
    let preview = preview(&REGISTRY, text, Source::File);
    let is_accepted = input::check(&preview, &label);
    if arguments.format == RunFormat::Blocks
        && let Some(parsed) = preview.parsed.as_ref().filter(|parsed| parsed.algorithm != "lottery")
    {
        eprintln!(
            "bivouac: {label}`--format blocks` requires `alg=lottery`, but this scenario uses \
             `alg={}`.",
            parsed.algorithm
        );
        return Ok(EXIT_INPUT);
    }
    if preview.ok && is_accepted {
        let mut scenario = Scenario::parse(&REGISTRY, text).expect("a previewed scenario is valid");
        scenario.whole_table = arguments.format.table();
        let run = Run::start(scenario, Record::Everything).expect("its size is allowed").finish();
        let report = run.report();
        let omission = write_run(&run, &report, arguments, out)?;
        out.flush()?;
        let error = run.judgement().error.as_ref().map(texts::violation_message);
        let code = if error.is_some() { EXIT_PROGRAM } else { 0 };
        let missed = report.schedule.iter().filter(|it| it.missed.is_some());
        let notes = digest_mismatch(&run, &report)
            .into_iter()
            .chain(missed.map(texts::not_applied_message));
        for sentence in notes.chain(omission).chain(error) {
            eprintln!("bivouac: {label}{sentence}");
        }
        return Ok(code);
    }
    for error in &preview.errors {
        eprintln!("bivouac: {label}{}", texts::error_message(error));
    }
    if line.is_some() && arguments.format == RunFormat::Json {
        let errors = preview.errors.iter().map(texts::error_json);
        let notices = preview.notices.iter().filter(|notice| input::is_error(notice));
        writeln!(out, "{}", errors_json(errors.chain(notices.map(texts::notice_json))))?;
    }
    let is_only_too_large = preview.errors.iter().all(|error| error.code == "E_COST");
    if !is_only_too_large || !is_accepted {
        return Ok(EXIT_INPUT);
    }
    report::print_forecast(&preview, &mut anstream::stderr())?;
    Ok(EXIT_COST)
}

/// Prints the error about a line that cannot be read.
fn report_unreadable(
    error: &InputError,
    number: usize,
    format: RunFormat,
    out: &mut dyn Write,
) -> io::Result<u8> {
    eprintln!("bivouac: line {number}: {}", texts::error_message(error));
    if format == RunFormat::Json {
        writeln!(out, "{}", errors_json([texts::error_json(error)]))?;
    }
    Ok(EXIT_INPUT)
}

/// The JSON object that replaces the report of a scenario that cannot run, in the output for a
/// list.
fn errors_json(errors: impl IntoIterator<Item = serde_json::Value>) -> serde_json::Value {
    let errors: Vec<_> = errors.into_iter().collect();
    serde_json::json!({ "error": errors })
}

/// A warning if the run's digest differs from the one that the scenario's key `d` expects.
fn digest_mismatch(run: &Run, report: &RunReport) -> Option<String> {
    let expected = run.scenario().expected_digest.as_ref()?;
    let digest = &report.digest;
    (!digest.starts_with(expected))
        .then(|| format!("d: the digest of this run is {digest}, but {expected} was expected."))
}

/// Writes the result of a run. Returns a sentence that says what the output omits, if anything.
fn write_run(
    run: &Run,
    report: &RunReport,
    arguments: &RunArguments,
    out: &mut Output,
) -> io::Result<Option<String>> {
    let repeated = arguments.format.table().and_then(|_| omissions::repeat_with_messages(run));
    let run = repeated.as_ref().unwrap_or(run);
    match arguments.format {
        RunFormat::Text => {
            let heading = arguments.input.format_for_display(&report.scenario);
            out.write_styled(|out| report::print_run(&heading, report, run, out))?;
            Ok(omissions::in_printed_lines(report))
        }
        RunFormat::Json => {
            serde_json::to_writer(&mut *out, report)?;
            writeln!(out)?;
            Ok(omissions::in_printed_lines(report))
        }
        RunFormat::Csv => {
            report::write_events_csv(run, out)?;
            Ok(omissions::in_table(run, Table::Fields))
        }
        RunFormat::States => {
            report::write_changes_csv(run.trace().changes(), out)?;
            Ok(omissions::in_table(run, Table::Changes))
        }
        RunFormat::Blocks => report::write_blocks_csv(run, out),
        RunFormat::Trace => {
            let mut bytes = Vec::new();
            bivouac::trace::encode::encode(run, &mut bytes);
            out.write_all(&bytes).map(|()| None)
        }
    }
}
