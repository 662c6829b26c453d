//! `bivouac check`: searches for a run that violates a property, on all cores.

use crate::input::{self, InputArguments};
use crate::output::{EXIT_INPUT, EXIT_VIOLATED};
use crate::progress;
use crate::sentences::{self, filled, visible};
use crate::style::{BAD, BOLD, paint};
use crate::threads::Threads;
use bivouac::check::exhaustive::{Exhaustive, ExhaustiveReport, Options};
use bivouac::check::{self, CheckReport, CheckResult, Checker, ModelReport, Origin, Series};
use bivouac::{InputError, NodeFields, Notice, REGISTRY, Source, milliseconds, preview};
use clap::{ValueEnum, value_parser};
use indicatif::ProgressBar;
use rayon::prelude::*;
use serde_json::{Value, json};
use signal_hook::consts::SIGINT;
use signal_hook::flag;
use std::io::{self, Write};
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering::Relaxed};
use std::sync::{Arc, LazyLock};

/// The meaning of the exit codes, for the help.
pub(crate) const EXIT_CODES: &str = "\
Several programs can be checked at once. seed=N chooses other random runs.

Exit codes: 0 no violation was found, 1 a property is violated or has an error,
2 wrong input, or a file could not be read. With several files, the highest code
counts. Ctrl+C prints the result so far, and the exit code is then 130.";

const EXIT_INTERRUPTED: u8 = 130;

/// Whether the user has pressed Ctrl+C.
static INTERRUPTED: LazyLock<Arc<AtomicBool>> = LazyLock::new(Arc::default);

/// The sentences about an exhaustive search that name no bound.
const DETAILS: [&str; 4] = ["properties", "covered", "unused_lines", "states"];

/// What to check.
#[derive(clap::Args)]
pub(crate) struct CheckArguments {
    #[command(flatten)]
    input: InputArguments,
    /// How many random runs are tried at most.
    #[arg(long, default_value_t = check::RUNS, value_parser = value_parser!(u32).range(1..=1_000_000_000))]
    runs: u32,
    #[command(flatten)]
    threads: Threads,
    /// Tries every run of a program within bounds. If all hold, random runs follow.
    #[arg(long)]
    exhaustive: bool,
    /// How many timers may fire in a run of the exhaustive search, at all nodes together.
    #[arg(long, requires = "exhaustive", default_value_t = Options::DEFAULT.timers, value_parser = value_parser!(u16).range(..=1_000))]
    timers: u16,
    /// How many lies a node may get from a Byzantine node in a round, and how often a message may
    /// arrive on a lossy channel; by default any number.
    #[arg(long, requires = "exhaustive", value_parser = value_parser!(u8).range(1..=15))]
    repeats: Option<u8>,
    /// The most memory of the exhaustive search, in megabytes.
    #[arg(long, requires = "exhaustive", default_value_t = Options::DEFAULT.megabytes, value_parser = value_parser!(u32).range(1..=32_000))]
    memory: u32,
    /// Also prints what was searched, and the steps that a long story leaves out.
    #[arg(long)]
    verbose: bool,
    /// What to print: sentences for people, or one line of JSON for each file.
    #[arg(long, value_enum, default_value_t = CheckFormat::Text)]
    format: CheckFormat,
}

#[derive(Clone, Copy, ValueEnum)]
enum CheckFormat {
    Text,
    Json,
}

/// Checks each program, or the one scenario. Returns the highest exit code.
pub(crate) fn check(arguments: &CheckArguments) -> io::Result<u8> {
    arguments.threads.start()?;
    // A second Ctrl+C ends the process.
    flag::register_conditional_default(SIGINT, INTERRUPTED.clone())?;
    flag::register(SIGINT, INTERRUPTED.clone())?;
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
        if let CheckFormat::Json = arguments.format {
            writeln!(out, "{line}")?;
        } else if let Some(text) = line["text"].as_str() {
            let (result, rest) = text.split_once('\n').unwrap_or((text, ""));
            let style = if line["property"].is_null() { BOLD } else { BAD };
            writeln!(out, "{label}{}\n{rest}", paint(style, result))?;
            if let Some(scenario) = line["scenario"].as_str() {
                writeln!(out, "To watch it: bivouac open {}", input.replay(scenario))?;
            }
        }
        if INTERRUPTED.load(Relaxed) {
            return Ok(EXIT_INTERRUPTED);
        }
    }
    Ok(worst)
}

fn check_one(
    input: &InputArguments,
    arguments: &CheckArguments,
) -> Result<CheckReport, Vec<Value>> {
    let text = input.text().map_err(|error| vec![json!({ "message": error.to_string() })])?;
    let mut notices = preview(&REGISTRY, &check::complete(&REGISTRY, &text), Source::File).notices;
    let lost: Vec<_> = input::lost_notices(&text).filter(|it| !notices.contains(it)).collect();
    notices.extend(lost);
    // Nodes that cannot reach each other explain a violation without faults.
    let matters =
        |notice: &&Notice| matches!(notice, Notice::Groups { .. } | Notice::Converted { .. });
    for notice in notices.iter().filter(matters) {
        eprintln!("bivouac: {}", sentences::notice(notice));
    }
    notices.retain(input::is_error);
    if !notices.is_empty() {
        return Err(notices.iter().map(sentences::notice_json).collect());
    }
    let report = Checker::new(&REGISTRY, &text).and_then(|checker| report(&checker, arguments));
    report.map_err(|errors| errors.iter().map(sentences::error_json).collect())
}

/// The liars of random runs know more lies. So nothing holds before those runs have passed, too.
fn report(checker: &Checker, arguments: &CheckArguments) -> Result<CheckReport, Vec<InputError>> {
    let of_all = arguments.exhaustive.then(|| search_all(checker, arguments).conclude(0));
    let of_all = of_all.transpose()?;
    if let Some(report) = of_all.clone().filter(|it| it.result != CheckResult::Holds) {
        return Ok(report);
    }
    match (of_all, search(checker, arguments.runs)) {
        (Some(holds), (runs, None)) if runs == arguments.runs => Ok(CheckReport { runs, ..holds }),
        (_, (runs, finding)) => checker.conclude(runs, finding),
    }
}

fn search_all(checker: &Checker, arguments: &CheckArguments) -> Exhaustive {
    let CheckArguments { timers, repeats, memory: megabytes, .. } = *arguments;
    let options = Options { timers, repeats, megabytes, ..Options::DEFAULT };
    let mut search = Exhaustive::new(checker, options);
    let bar = ProgressBar::new_spinner();
    while !search.advance(100) {
        bar.set_message(filled("exhaustive", "states", &json!(search.progress())));
        if INTERRUPTED.load(Relaxed) {
            search.stop();
        }
    }
    bar.finish_and_clear();
    search
}

/// How many runs were tried, and the finding of the first series that has one.
fn search(checker: &Checker, runs: u32) -> (u32, Option<Origin>) {
    let bar = progress::bar(runs.into(), "{wide_bar} {human_pos} runs, {eta} left");
    let first = AtomicUsize::new(usize::MAX);
    let finding = |(index, mut series): (usize, Series)| {
        let mut is_over = false;
        while !is_over && index <= first.load(Relaxed) && !INTERRUPTED.load(Relaxed) {
            is_over = series.advance(checker, 1);
            bar.inc(1);
            if series.finding.is_some() {
                first.fetch_min(index, Relaxed);
            }
        }
        series.finding
    };
    // The bridge hands out the series in order.
    let findings = Series::all(runs).enumerate().par_bridge().filter_map(finding);
    let finding = findings.min_by_key(Origin::run);
    let tried = bar.position() as u32;
    bar.finish_and_clear();
    (tried, finding)
}

/// The result, the model, and the counterexample in numbered sentences. An exhaustive search always
/// names its bounds, or why it has not finished.
pub(crate) fn text(report: &CheckReport, verbose: bool) -> String {
    let (mut given, section) = match &report.exhaustive {
        Some(exhaustive) => (parameters(exhaustive), "exhaustive"),
        None => (json!({ "runs": report.runs }), "check"),
    };
    given["property"] = report.property.as_deref().map(sentences::property).into();
    let result = json!(report.result);
    let mut head = vec![filled(section, result.as_str().expect("a result is a word"), &given)];
    head.push(model(&report.model, verbose));
    if let Some(exhaustive) = &report.exhaustive {
        let reason = &given["reason"];
        head.extend(reason["code"].as_str().map(|code| filled("unfinished", code, reason)));
        let codes = exhaustive.sentences.iter().chain(&["states"]);
        let codes = codes.filter(|code| verbose || !DETAILS.contains(code));
        head.extend(codes.map(|code| filled(section, code, &given)));
    }
    let Some(violation) = &report.violation else { return head.join("\n") };
    let mut steps: Vec<_> = report.story.iter().collect();
    if verbose {
        steps.extend(&report.folded);
        steps.sort_by_key(|step| (step.tick, step.event));
    } else if !report.folded.is_empty() {
        head.push(filled("check", "folded", &Value::Null));
    }
    let story = steps.into_iter().map(|step| filled("story", step.code, &json!(step)));
    let story = story.chain([sentences::violation(violation)]);
    let story = story.zip(1..).map(|(sentence, number)| format!("{number:>3}. {sentence}"));
    let states = violation.states.iter().map(|NodeFields { node, fields }| {
        let given = json!({ "node": node, "fields": fields.join(", ") });
        format!("     {}", filled("violation", "state", &given))
    });
    head.into_iter().chain(story).chain(states).collect::<Vec<_>>().join("\n")
}

/// The parameters of the sentences about an exhaustive search.
fn parameters(report: &ExhaustiveReport) -> Value {
    let mut given = json!(report);
    given["properties"] = report.properties.iter().map(|it| sentences::property(it)).collect();
    given
}

fn model(model: &ModelReport, verbose: bool) -> String {
    let mut given = json!(model);
    given["properties"] = model.properties.iter().map(|it| sentences::property(it)).collect();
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
