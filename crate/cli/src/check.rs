//! `bivouac check`: searches for a run that violates a property, on all cores.

use crate::error::{EXIT_INPUT, EXIT_VIOLATED, Result, is_closed_pipe};
use crate::input::{self, InputArguments};
use crate::interrupt::{self, is_interrupted};
use crate::progress;
use crate::style::{BAD, BOLD, paint};
use crate::texts::{self, strip_control_characters, translate};
use crate::threads::Threads;
use bivouac::check::{self, CheckReport, Checker, Job, ModelReport, Series};
use bivouac::{InputError, NodeFields, Notice, REGISTRY, Source, preview, to_milliseconds};
use clap::{ValueEnum, value_parser};
use rayon::prelude::*;
use serde_json::{Value, json};
use std::io::{self, Write};
use std::ops::Range;
use std::sync::atomic::{AtomicBool, AtomicU32, AtomicUsize, Ordering::Relaxed};
use std::thread;
use std::time::Duration;

/// The meaning of the exit codes, for the help.
pub(crate) const EXIT_CODES: &str = "\
By default, a check tries 20000 random runs, or fewer if the runs are slow. Passing a
check does not prove that an algorithm is correct, because an untried run may still fail.
To try a different set of runs, add `seed=N`.

To check several programs at once, pass several `.py` files.

Exit codes:
  0    No violation was found
  1    A property was violated or raised an error
  2    The input is invalid, or a file could not be read
  130  The check was interrupted with Ctrl+C (143 for SIGTERM, and 129 for SIGHUP). The
       partial result is still printed

If you check several files, the command exits with the highest code that occurred.";

/// How much longer a check may take to explain its result, once it is overdue after a signal.
const REPORT_TIME: Duration = Duration::from_secs(1);

/// The number of runs that the current check has tried, and whether one has violated a property.
static TRIED: AtomicU32 = AtomicU32::new(0);
static IS_VIOLATED: AtomicBool = AtomicBool::new(false);

/// What to check.
#[derive(clap::Args)]
pub(crate) struct CheckArguments {
    #[command(flatten)]
    input: InputArguments,
    /// The maximum number of random runs to try.
    #[arg(long, default_value_t = check::DEFAULT_RUNS)]
    #[arg(value_parser = value_parser!(u32).range(1..=1_000_000_000))]
    runs: u32,
    /// Start at the run with this number. Use this option to resume an earlier check.
    #[arg(long, default_value_t = 0, value_parser = value_parser!(u32).range(..=2_000_000_000))]
    from: u32,
    #[command(flatten)]
    threads: Threads,
    /// Show up to 100 further steps of a long counterexample, and list the properties and limits
    /// used in the search.
    #[arg(long)]
    verbose: bool,
    /// The output format. With `json`, each result is printed as one line of JSON.
    #[arg(long, value_enum, default_value_t = CheckFormat::Text)]
    format: CheckFormat,
}

#[derive(Clone, Copy, ValueEnum)]
enum CheckFormat {
    Text,
    Json,
}

/// Checks each program, or the one scenario. Returns the highest exit code.
pub(crate) fn check(arguments: &CheckArguments) -> Result<u8> {
    arguments.threads.start()?;
    interrupt::install_handlers(give_up)?;
    let mut out = anstream::stdout();
    let mut exit_code = 0;
    let programs = arguments.input.each_program();
    let count = programs.len();
    for (number, (file, input)) in (1..).zip(programs) {
        TRIED.store(0, Relaxed);
        IS_VIOLATED.store(false, Relaxed);
        let label = file.map_or_else(String::new, |file| format!("{file}: "));
        let mut line = match check_one(&input, arguments) {
            Ok(report) => {
                exit_code = exit_code.max(report.property.as_ref().map_or(0, |_| EXIT_VIOLATED));
                let mut line = json!(report);
                line["text"] =
                    strip_control_characters(&format_report(&report, arguments.verbose)).into();
                line
            }
            Err(errors) => {
                exit_code = EXIT_INPUT;
                for message in errors.iter().filter_map(|error| error["message"].as_str()) {
                    let message = message.strip_prefix(&label).unwrap_or(message);
                    eprintln!("bivouac: {label}{}", strip_control_characters(message));
                }
                json!({ "result": "refused", "error": errors })
            }
        };
        line["file"] = file.into();
        let written = match arguments.format {
            CheckFormat::Json => writeln!(out, "{line}"),
            CheckFormat::Text => write_text(&mut out, &label, &line, &input),
        };
        // Keep going if the output pipe is closed, so that the exit code still covers all files.
        if let Err(error) = written
            && !is_closed_pipe(&error)
        {
            return Err(error.into());
        }
        if is_interrupted() {
            if number < count {
                eprintln!(
                    "bivouac: interrupted in file {number} of {count}. The rest were not checked."
                );
            }
            break;
        }
    }
    Ok(exit_code)
}

/// Says how far the check has come, and ends the process. A report needs further runs, and those of
/// a large scenario take many seconds each.
fn give_up() {
    thread::sleep(REPORT_TIME);
    let result = if IS_VIOLATED.load(Relaxed) {
        "A violation was found, but there was no time to explain it. To see it, repeat the command."
    } else {
        "No violation had been found so far."
    };
    eprintln!(
        "bivouac: interrupted after {} runs, without a report. {result}",
        TRIED.load(Relaxed)
    );
    interrupt::die()
}

/// Prints the text of a check's result from its JSON `line`, followed by hints on how to replay or
/// continue it.
fn write_text(
    out: &mut impl Write,
    label: &str,
    line: &Value,
    input: &InputArguments,
) -> io::Result<()> {
    let Some(text) = line["text"].as_str() else { return Ok(()) };
    let (result, rest) = text.split_once('\n').unwrap_or((text, ""));
    let style = if line["property"].is_null() { BOLD } else { BAD };
    writeln!(out, "{label}{}\n{rest}", paint(style, result))?;
    if let Some(scenario) = line["scenario"].as_str() {
        writeln!(out, "To watch this run: bivouac open {}", input.replay_arguments(scenario))?;
    }
    if let Some(run) = line["next_run"].as_u64() {
        writeln!(out, "To continue the search, repeat the command with `--from {run}`.")?;
    }
    Ok(())
}

fn check_one(
    input: &InputArguments,
    arguments: &CheckArguments,
) -> Result<CheckReport, Vec<Value>> {
    let text =
        input.scenario_text().map_err(|error| vec![json!({ "message": error.to_string() })])?;
    let mut notices =
        preview(&REGISTRY, &check::complete_scenario_text(&REGISTRY, &text), Source::File).notices;
    notices.extend(input::checksum_notice(&text).filter(|it| !notices.contains(it)));
    // Print only a warning about a disconnected network graph, which can explain a violation without
    // any fault, or about a text that may mean something other than its author intended.
    let is_relevant =
        |notice: &&Notice| matches!(notice, Notice::Groups { .. } | Notice::DecimalComma { .. });
    for notice in notices.iter().filter(is_relevant) {
        eprintln!("bivouac: {}", texts::notice_message(notice));
    }
    notices.retain(input::is_error);
    if !notices.is_empty() {
        return Err(notices.iter().map(texts::notice_json).collect());
    }
    let report = Checker::new(&REGISTRY, &text).and_then(|checker| run_check(checker, arguments));
    report.map_err(|errors| errors.iter().map(texts::error_json).collect())
}

fn run_check(checker: Checker, arguments: &CheckArguments) -> Result<CheckReport, Vec<InputError>> {
    let series = search_in_parallel(&checker, arguments.from..arguments.from + arguments.runs);
    let mut job = Job::new(checker, series);
    loop {
        if is_interrupted() {
            job.stop();
        }
        if job.advance(1) {
            return job.finish();
        }
    }
}

/// Searches the random `runs` in batches, in parallel on all cores. Once a batch finds a violation,
/// all later batches are abandoned.
fn search_in_parallel(checker: &Checker, runs: Range<u32>) -> Vec<Series> {
    let count = runs.len() as u64;
    let mut batches = Series::split_runs(runs);
    let bar = progress::create_bar(count, "{wide_bar} {percent} %, {eta} left");
    let share = count as f32 / batches.len() as f32;
    let first_violating = AtomicUsize::new(usize::MAX);
    // `par_bridge` hands out the batches in order, so that earlier ones are searched first.
    batches.iter_mut().enumerate().par_bridge().for_each(|(index, series)| {
        let mut is_over = false;
        while !is_over && index <= first_violating.load(Relaxed) && !is_interrupted() {
            let before = (series.done * share) as u64;
            is_over = series.advance(checker, 1);
            TRIED.fetch_add(1, Relaxed);
            bar.inc((series.done * share) as u64 - before);
            if series.finding.is_some() {
                first_violating.fetch_min(index, Relaxed);
                IS_VIOLATED.store(true, Relaxed);
            }
        }
    });
    bar.finish_and_clear();
    batches
}

/// Formats a check's report: the result, the model, and the numbered steps of the counterexample.
pub(crate) fn format_report(report: &CheckReport, verbose: bool) -> String {
    let placeholders = json!({
        "runs": report.runs,
        "unjudged": report.unjudged,
        "judged": report.runs - report.unjudged,
        "property": report.heading.as_deref().map(texts::property_title),
    });
    let result = json!(report.result);
    let has_nothing_to_check = report.violation.is_none() && report.model.properties.is_empty();
    let code =
        if has_nothing_to_check { "nothing" } else { result.as_str().expect("a result is a word") };
    let mut head = vec![translate("check", code, &placeholders)];
    head.push(format_model(&report.model, verbose));
    let warnings = [("no_faulty", report.model.t == 0), ("unjudged", report.unjudged > 0)];
    let warnings =
        warnings.into_iter().filter(|&(_, applies)| applies && report.violation.is_none());
    head.extend(warnings.map(|(code, _)| translate("check", code, &placeholders)));
    head.extend(report.early_end.map(|code| translate("check", code, &placeholders)));
    let Some(violation) = &report.violation else { return head.join("\n") };
    let mut steps: Vec<_> = report.story.iter().collect();
    if verbose {
        steps.extend(&report.folded);
        steps.sort_by_key(|step| step.tick);
    } else if !report.folded.is_empty() {
        head.push(translate("check", "folded", &Value::Null));
    }
    let story = steps.into_iter().map(|step| translate("story", step.code, &json!(step)));
    let story = story.chain([texts::violation_message(violation)]);
    let story = story.zip(1..).map(|(sentence, number)| format!("{number:>3}. {sentence}"));
    let states = violation.states.iter().map(|NodeFields { node, fields }| {
        let placeholders = json!({ "node": node, "fields": fields.join(", ") });
        format!("     {}", translate("violation", "state", &placeholders))
    });
    head.into_iter().chain(story).chain(states).collect::<Vec<_>>().join("\n")
}

fn format_model(model: &ModelReport, verbose: bool) -> String {
    let mut placeholders = json!(model);
    placeholders["properties"] =
        model.properties.iter().map(|it| texts::property_title(it)).collect();
    placeholders["deadline"] = model.deadline.map(to_milliseconds).into();
    placeholders["grace"] = model.grace.map(to_milliseconds).into();
    let line = |codes: &[(&str, bool)]| {
        let codes = codes.iter().filter(|(_, applies)| *applies);
        codes.map(|(code, _)| translate("check", code, &placeholders)).collect::<Vec<_>>()
    };
    let trusted = !model.trusted.is_empty();
    let inputs = model.inputs.is_some();
    let first = line(&[("model", true), ("trusted", trusted), ("inputs", inputs)]).join(" ");
    let details = line(&[
        ("problem", model.problem.is_some()),
        ("properties", !model.properties.is_empty()),
        ("deadline", model.deadline.is_some()),
        ("rounds", model.rounds.is_some()),
        ("chance", model.uses_chance),
    ]);
    details.iter().filter(|_| verbose).fold(first, |all, line| all + "\n" + line)
}
