//! `bivouac run`: runs scenarios and prints their results.

use crate::link::{advice, of_program, scenario, with_seed};
use crate::output::Output;
use crate::table::failed;
use crate::{csv, lines, plain, sentences};
use bivouac::{InputError, InterventionReport, Preview, Run, Source, preview};
use clap::ValueEnum;
use std::borrow::Cow;
use std::io::{self, Write};
use std::path::PathBuf;
use std::process::ExitCode;
use std::slice;

/// What to run and how to print it.
#[derive(clap::Args)]
pub(crate) struct Arguments {
    /// The scenario, such as 'v=1&alg=om&n=7&bad=5.6', or a share link, or - to read a scenario
    /// from each line of standard input.
    ///
    /// It can also be a program in Python, NAME.py, which every node runs.
    scenario: String,
    /// Only with a program: the settings, such as n=7 t=2 adv=split, or --n 7 --t 2. Without n
    /// there are four nodes.
    settings: Vec<String>,
    /// What to print: a table for people, a JSON object, or the trace as CSV or in the page's
    /// format.
    #[arg(long, value_enum, default_value_t = Format::Text)]
    format: Format,
    /// Use a new random seed in place of the scenario's own. It is printed to standard error, so
    /// that the run can be repeated.
    #[arg(long)]
    random_seed: bool,
    /// Refuse unknown keys and wrong checksums.
    #[arg(long)]
    strict: bool,
    /// Write to this file instead of standard output.
    #[arg(long)]
    out: Option<PathBuf>,
}

#[derive(Clone, Copy, ValueEnum, PartialEq, Eq)]
enum Format {
    Text,
    Json,
    Csv,
    Trace,
}

/// The exit code if a scenario is not valid.
pub(crate) const EXIT_INPUT: u8 = 2;
/// The exit code if a run would have too many messages.
const EXIT_COST: u8 = 3;

/// Runs all scenarios that the arguments name. Returns the highest exit code.
pub(crate) fn run(arguments: &Arguments) -> ExitCode {
    print_all(arguments).map_or_else(|error| failed(&error), ExitCode::from)
}

/// Prints the notices about a scenario.
pub(crate) fn notices(preview: &Preview, label: &str) {
    for notice in &preview.notices {
        eprintln!("bivouac: {label}{}", sentences::notice(notice));
    }
}

/// Writes a line to standard output.
pub(crate) fn print(text: &str) -> ExitCode {
    let mut out = io::stdout().lock();
    let printed = writeln!(out, "{text}").and_then(|()| out.flush());
    printed.map_or_else(|error| failed(&error), |()| ExitCode::SUCCESS)
}

fn print_all(arguments: &Arguments) -> io::Result<u8> {
    let given = &arguments.scenario;
    let text = of_program(given, &arguments.settings)?.unwrap_or_else(|| given.clone());
    let mut out = Output::open(arguments.out.as_deref())?;
    let mut worst = 0;
    if arguments.scenario == "-" {
        let mut input = io::stdin().lock();
        let mut number = 0;
        while let Some(line) = lines::next(&mut input).map_err(|error| named(&error))? {
            number += 1;
            let code = match line.as_deref().map(str::trim) {
                Ok("") => continue,
                Ok(text) => one(&wanted(text, arguments)?, Some(number), arguments, &mut out)?,
                Err(error) => unreadable(error, number, arguments.format, &mut out)?,
            };
            // Then a reader has every complete line, even if the command is stopped.
            out.flush()?;
            worst = worst.max(code);
        }
    } else {
        worst = one(&wanted(&text, arguments)?, None, arguments, &mut out)?;
        if let Some(advice) = advice(&text) {
            eprintln!("bivouac: {advice}");
        }
        if worst != 0 {
            // Nothing was printed, so a file that exists already stays as it is.
            return Ok(worst);
        }
    }
    out.finish()?;
    Ok(worst)
}

/// The scenario of a text or a link, with the seed that the arguments ask for.
fn wanted<'a>(text: &'a str, arguments: &Arguments) -> io::Result<Cow<'a, str>> {
    let text = scenario(text);
    if !arguments.random_seed {
        return Ok(text);
    }
    let seed = getrandom::u64()?;
    eprintln!("bivouac: seed={seed}");
    Ok(with_seed(&text, seed).into())
}

fn named(error: &io::Error) -> io::Error {
    io::Error::new(error.kind(), format!("standard input: {error}"))
}

/// Runs and prints one scenario. In a list, a wrong one has its errors in place of a report.
fn one(
    text: &str,
    line: Option<usize>,
    arguments: &Arguments,
    out: &mut dyn Write,
) -> io::Result<u8> {
    let label = line.map_or_else(String::new, |line| format!("line {line}: "));
    let preview = preview(text, Source::File);
    notices(&preview, &label);
    // Notices about the run do not make the text wrong.
    let strict = arguments.strict && preview.notices.iter().any(|notice| !notice.is_about_run());
    if preview.ok && !strict {
        let run = Run::begin(text).expect("a previewed scenario begins").finish();
        for sentence in difference(&run).into_iter().chain(missed(&run)) {
            eprintln!("bivouac: {label}{sentence}");
        }
        write_run(&run, arguments.format, out)?;
        return Ok(0);
    }
    for error in &preview.errors {
        eprintln!("bivouac: {label}{}", sentences::error(error));
    }
    if line.is_some() && arguments.format == Format::Json {
        writeln!(out, "{}", errors_json(&preview.errors))?;
    }
    let only_cost = preview.errors.iter().all(|error| error.code == "E_COST");
    if !only_cost || strict {
        return Ok(EXIT_INPUT);
    }
    plain::forecast(&preview, &mut io::stderr())?;
    Ok(EXIT_COST)
}

/// Prints the error about a line that cannot be read.
fn unreadable(
    error: &InputError,
    number: usize,
    format: Format,
    out: &mut dyn Write,
) -> io::Result<u8> {
    eprintln!("bivouac: line {number}: {}", sentences::error(error));
    if format == Format::Json {
        writeln!(out, "{}", errors_json(slice::from_ref(error)))?;
    }
    Ok(EXIT_INPUT)
}

/// Takes the place of a report in a list, if a scenario cannot run.
fn errors_json(errors: &[InputError]) -> serde_json::Value {
    let errors: Vec<_> = errors.iter().map(sentences::error_json).collect();
    serde_json::json!({ "error": errors })
}

/// A sentence if the run has another digest than its text expects.
fn difference(run: &Run) -> Option<String> {
    let expected = run.scenario().expected_digest.as_ref()?;
    let digest = run.report().digest;
    (!digest.starts_with(expected))
        .then(|| format!("d: this run has the digest {digest}, but {expected} was expected."))
}

/// For each intervention without an effect, a sentence that says why.
fn missed(run: &Run) -> Vec<String> {
    if run.scenario().interventions.is_empty() {
        return Vec::new();
    }
    let sentence = |one: &InterventionReport| one.missed.map(|_| sentences::missed(one));
    run.report().interventions.iter().filter_map(sentence).collect()
}

fn write_run(run: &Run, format: Format, out: &mut dyn Write) -> io::Result<()> {
    match format {
        Format::Text => plain::run(run, out),
        Format::Json => {
            serde_json::to_writer(&mut *out, &run.report())?;
            writeln!(out)
        }
        Format::Csv => csv::rows(run.trace(), run.scenario().alphabet(), out),
        Format::Trace => out.write_all(&run.take()),
    }
}
