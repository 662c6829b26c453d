//! `bivouac check`: searches for a run that violates a property, on all cores.

use crate::error::{EXIT_INPUT, EXIT_VIOLATED, Result, is_closed_pipe};
use crate::input::{self, InputArguments};
use crate::interrupt::{self, EXIT_INTERRUPTED, is_interrupted};
use crate::progress;
use crate::style::{BAD, BOLD, paint};
use crate::texts::{self, filled, visible};
use crate::threads::Threads;
use bivouac::check::exhaustive::{ExhaustiveReport, Options};
use bivouac::check::{
    self, CheckProgress, CheckReport, CheckResult, Checker, Job, ModelReport, Series,
};
use bivouac::{InputError, NodeFields, Notice, REGISTRY, Source, milliseconds, preview};
use clap::{ValueEnum, value_parser};
use indicatif::ProgressBar;
use rayon::prelude::*;
use serde_json::{Value, json};
use std::io::{self, Write};
use std::ops::Range;
use std::sync::atomic::{AtomicUsize, Ordering::Relaxed};

/// The meaning of the exit codes, for the help.
pub(crate) const EXIT_CODES: &str = "\
A check tries 20000 random runs, or fewer if they take long. If none fails, it
tries every run of a program within bounds, with 150 MB, as the page does.
Several programs can be checked at once. seed=N chooses other random runs.

Exit codes: 0 no violation was found, 1 a property is violated or has an error,
2 wrong input, or a file could not be read. With several files, the highest code
counts. Ctrl+C prints the result so far, and the exit code is then 130.";

/// The codes of the UI texts about an exhaustive search that are printed only with `--verbose`.
const DETAILS: [&str; 4] = ["properties", "covered", "unused_lines", "states"];

/// What to check.
#[derive(clap::Args)]
pub(crate) struct CheckArguments {
    #[command(flatten)]
    input: InputArguments,
    /// Try at most this many random runs, and skip the exhaustive search unless --exhaustive is
    /// given.
    #[arg(long, value_parser = value_parser!(u32).range(1..=1_000_000_000))]
    runs: Option<u32>,
    /// The number of the first random run. Use it to continue where an earlier check stopped.
    #[arg(long, default_value_t = 0, value_parser = value_parser!(u32).range(..=2_000_000_000))]
    from: u32,
    #[command(flatten)]
    threads: Threads,
    /// Give the exhaustive search more memory, and allow --timers, --repeats and --memory to set
    /// its limits. The exhaustive search is then done even if --runs is given.
    #[arg(long)]
    exhaustive: bool,
    /// The maximum number of timers that fire in one run of the exhaustive search, counted over all
    /// nodes.
    #[arg(long, requires = "exhaustive", default_value_t = Options::DEFAULT.timers, value_parser = value_parser!(u16).range(..=1_000))]
    timers: u16,
    /// In the exhaustive search, how many messages a Byzantine node may send to one node per round,
    /// and how many copies of a message may arrive on a lossy channel. By default there is no
    /// limit.
    #[arg(long, requires = "exhaustive", value_parser = value_parser!(u8).range(1..=15))]
    repeats: Option<u8>,
    /// The memory limit of the exhaustive search, in megabytes.
    #[arg(long, requires = "exhaustive", default_value_t = Options::DEFAULT.megabytes, value_parser = value_parser!(u32).range(1..=32_000))]
    memory: u32,
    /// Also print what was searched, and the less important steps of a long counterexample.
    #[arg(long)]
    verbose: bool,
    /// The output format: readable text, or one line of JSON for each file.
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
    interrupt::catch()?;
    let mut out = anstream::stdout();
    let mut worst = 0;
    for (file, input) in arguments.input.each_program() {
        let label = file.map_or_else(String::new, |file| format!("{file}: "));
        let mut line = match check_one(&input, arguments) {
            Ok(report) => {
                worst = worst.max(report.property.as_ref().map_or(0, |_| EXIT_VIOLATED));
                let mut line = json!(report);
                line["text"] = visible(&text(&report, arguments.verbose)).into();
                line
            }
            Err(errors) => {
                worst = EXIT_INPUT;
                for message in errors.iter().filter_map(|error| error["message"].as_str()) {
                    let message = message.strip_prefix(&label).unwrap_or(message);
                    eprintln!("bivouac: {label}{}", visible(message));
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
            return Ok(EXIT_INTERRUPTED);
        }
    }
    Ok(worst)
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
        writeln!(out, "To watch it: bivouac open {}", input.replay(scenario))?;
    }
    if let Some(run) = line["next_run"].as_u64() {
        writeln!(out, "To go on with further runs, add --from {run}")?;
    }
    Ok(())
}

fn check_one(
    input: &InputArguments,
    arguments: &CheckArguments,
) -> Result<CheckReport, Vec<Value>> {
    let text = input.text().map_err(|error| vec![json!({ "message": error.to_string() })])?;
    let mut notices = preview(&REGISTRY, &check::complete(&REGISTRY, &text), Source::File).notices;
    let lost: Vec<_> = input::lost_notices(&text).filter(|it| !notices.contains(it)).collect();
    notices.extend(lost);
    // Print only two kinds of warning: a disconnected network graph, which can explain a violation
    // without any fault, and a conversion from version 1.
    let matters =
        |notice: &&Notice| matches!(notice, Notice::Groups { .. } | Notice::Converted { .. });
    for notice in notices.iter().filter(matters) {
        eprintln!("bivouac: {}", texts::notice(notice));
    }
    notices.retain(input::is_error);
    if !notices.is_empty() {
        return Err(notices.iter().map(texts::notice_json).collect());
    }
    let report = Checker::new(&REGISTRY, &text).and_then(|checker| report(checker, arguments));
    report.map_err(|errors| errors.iter().map(texts::error_json).collect())
}

fn report(checker: Checker, arguments: &CheckArguments) -> Result<CheckReport, Vec<InputError>> {
    let CheckArguments { from, runs, timers, repeats, memory: megabytes, .. } = *arguments;
    let options = if arguments.exhaustive {
        Some(Options { timers, repeats, megabytes, ..Options::DEFAULT })
    } else {
        runs.is_none().then_some(check::EXHAUSTIVE)
    };
    let series = search(&checker, from..from + runs.unwrap_or(check::RUNS));
    let mut job = Job::new(checker, series, options);
    let bar = ProgressBar::new_spinner();
    loop {
        if is_interrupted() {
            job.stop();
        }
        if job.advance(1) {
            break;
        }
        if let CheckProgress::Exhaustive { states } = job.progress() {
            bar.set_message(format!("Trying every run. States: {states}"));
        }
    }
    bar.finish_and_clear();
    job.finish()
}

/// Searches the random `runs` in batches, in parallel on all cores. Once a batch finds a violation,
/// all later batches are abandoned.
fn search(checker: &Checker, runs: Range<u32>) -> Vec<Series> {
    let count = runs.len() as u64;
    let mut all = Series::all(runs);
    let bar = progress::bar(count, "{wide_bar} {percent} %, {eta} left");
    let share = count as f32 / all.len() as f32;
    let first = AtomicUsize::new(usize::MAX);
    // `par_bridge` hands out the batches in order, so that earlier ones are searched first.
    all.iter_mut().enumerate().par_bridge().for_each(|(index, series)| {
        let mut is_over = false;
        while !is_over && index <= first.load(Relaxed) && !is_interrupted() {
            let before = (series.done * share) as u64;
            is_over = series.advance(checker, 1);
            bar.inc((series.done * share) as u64 - before);
            if series.finding.is_some() {
                first.fetch_min(index, Relaxed);
            }
        }
    });
    bar.finish_and_clear();
    all
}

/// Formats a check's report: the result, the model, and the numbered steps of the counterexample.
/// For an exhaustive search, it always names the bounds or says why the search did not finish.
pub(crate) fn text(report: &CheckReport, verbose: bool) -> String {
    let mut given = report.exhaustive.as_ref().map_or_else(|| json!({}), parameters);
    given["runs"] = report.runs.into();
    given["unjudged"] = report.unjudged.into();
    given["judged"] = (report.runs - report.unjudged).into();
    given["system"] = filled("check", "system", &json!(report.model)).into();
    given["property"] = report.heading.as_deref().map(texts::property).into();
    let is_exhaustive = report.exhaustive.is_some() && report.result != CheckResult::NotFound;
    let section = if is_exhaustive { "exhaustive" } else { "check" };
    let result = json!(report.result);
    let mut head = vec![filled(section, result.as_str().expect("a result is a word"), &given)];
    head.push(model(&report.model, verbose));
    let warnings = [("no_faulty", report.model.t == 0), ("unjudged", report.unjudged > 0)];
    let warnings =
        warnings.into_iter().filter(|&(_, applies)| applies && report.violation.is_none());
    head.extend(warnings.map(|(code, _)| filled("check", code, &given)));
    head.extend(report.early_end.map(|code| filled("check", code, &given)));
    if let Some(exhaustive) = &report.exhaustive {
        let reason = &given["reason"];
        head.extend(reason["code"].as_str().map(|code| filled("unfinished", code, reason)));
        let codes = exhaustive.sentences.iter().chain(&["states"]);
        let codes = codes.filter(|code| verbose || !DETAILS.contains(code));
        head.extend(codes.map(|code| filled("exhaustive", code, &given)));
    }
    let Some(violation) = &report.violation else { return head.join("\n") };
    let mut steps: Vec<_> = report.story.iter().collect();
    if verbose {
        steps.extend(&report.folded);
        steps.sort_by_key(|step| step.tick);
    } else if !report.folded.is_empty() {
        head.push(filled("check", "folded", &Value::Null));
    }
    let story = steps.into_iter().map(|step| filled("story", step.code, &json!(step)));
    let story = story.chain([texts::violation(violation)]);
    let story = story.zip(1..).map(|(sentence, number)| format!("{number:>3}. {sentence}"));
    let states = violation.states.iter().map(|NodeFields { node, fields }| {
        let given = json!({ "node": node, "fields": fields.join(", ") });
        format!("     {}", filled("violation", "state", &given))
    });
    head.into_iter().chain(story).chain(states).collect::<Vec<_>>().join("\n")
}

/// The values for the placeholders in the UI texts that describe an exhaustive search.
fn parameters(report: &ExhaustiveReport) -> Value {
    let mut given = json!(report);
    given["properties"] = report.properties.iter().map(|it| texts::property(it)).collect();
    given
}

fn model(model: &ModelReport, verbose: bool) -> String {
    let mut given = json!(model);
    given["properties"] = model.properties.iter().map(|it| texts::property(it)).collect();
    given["deadline"] = model.deadline.map(milliseconds).into();
    given["grace"] = model.grace.map(milliseconds).into();
    let line = |codes: &[(&str, bool)]| {
        let codes = codes.iter().filter(|(_, applies)| *applies);
        codes.map(|(code, _)| filled("check", code, &given)).collect::<Vec<_>>()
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
