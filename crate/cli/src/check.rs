//! `bivouac check`: searches for a run that violates a property, on all cores.

use crate::input::{self, Input};
use crate::output::{EXIT_INPUT, EXIT_VIOLATED};
use crate::progress;
use crate::sentences::{self, filled, visible};
use crate::style::{BAD, BOLD, paint};
use crate::threads::Threads;
use bivouac::check::exhaustive::{Exhaustive, ExhaustiveReport, Options};
use bivouac::check::{self, CheckReport, Checker, Finding, ModelReport, StoryStep};
use bivouac::{NodeFields, Notice, Source, milliseconds, preview};
use clap::{ValueEnum, value_parser};
use indicatif::ProgressBar;
use rayon::prelude::*;
use serde_json::{Value, json};
use std::io::{self, Write};
use std::sync::atomic::{AtomicU32, Ordering::Relaxed};

/// The meaning of the exit codes, for the help.
pub(crate) const EXIT_CODES: &str = "\
Several programs can be checked at once. seed=N chooses other random runs.

Exit codes: 0 no violation was found, 1 a property is violated or has an error,
2 wrong input, or a file could not be read. With several files, the highest code
counts.";

/// What to check.
#[derive(clap::Args)]
pub(crate) struct Arguments {
    #[command(flatten)]
    input: Input,
    /// How many random runs are tried at most.
    #[arg(long, default_value_t = check::RUNS, value_parser = value_parser!(u32).range(1..=1_000_000_000))]
    runs: u32,
    #[command(flatten)]
    threads: Threads,
    /// Tries every run of a program within bounds, in place of random ones.
    #[arg(long, conflicts_with_all = ["runs", "threads"])]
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
    /// What to print: sentences for people, or one line of JSON for each file.
    #[arg(long, value_enum, default_value_t = Format::Text)]
    format: Format,
}

#[derive(Clone, Copy, ValueEnum)]
enum Format {
    Text,
    Json,
}

/// Checks each program, or the one scenario. Returns the highest exit code.
pub(crate) fn check(arguments: &Arguments) -> io::Result<u8> {
    arguments.threads.start()?;
    let (mut out, mut worst) = (anstream::stdout(), 0);
    for (file, input) in arguments.input.each_program() {
        let label = file.map_or_else(String::new, |file| format!("{file}: "));
        let mut line = match check_one(&input, arguments) {
            Ok(report) => {
                worst = worst.max(report.property.as_ref().map_or(0, |_| EXIT_VIOLATED));
                let mut line = json!(report);
                line["text"] = visible(&text(&report)).into();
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
        if let Format::Json = arguments.format {
            writeln!(out, "{line}")?;
        } else if let Some(text) = line["text"].as_str() {
            let (result, rest) = text.split_once('\n').unwrap_or((text, ""));
            let style = if line["property"].is_null() { BOLD } else { BAD };
            writeln!(out, "{label}{}\n{rest}", paint(style, result))?;
            if let Some(scenario) = line["scenario"].as_str() {
                writeln!(out, "To watch it: bivouac open {}", input.replay(scenario))?;
            }
        }
    }
    Ok(worst)
}

fn check_one(input: &Input, arguments: &Arguments) -> Result<CheckReport, Vec<Value>> {
    let text = input.text().map_err(|error| vec![json!({ "message": error.to_string() })])?;
    let mut notices = preview(&check::complete(&text), Source::File).notices;
    let lost: Vec<_> = input::lost_notices(&text).filter(|it| !notices.contains(it)).collect();
    notices.extend(lost);
    // Nodes that cannot reach each other explain a violation without faults.
    let matters = |notice: &&Notice| {
        matches!(notice, Notice::Groups { .. } | Notice::Apart { .. } | Notice::Converted { .. })
    };
    for notice in notices.iter().filter(matters) {
        eprintln!("bivouac: {}", sentences::notice(notice));
    }
    notices.retain(input::is_error);
    if !notices.is_empty() {
        return Err(notices.iter().map(sentences::notice_json).collect());
    }
    let report = Checker::new(&text).and_then(|checker| {
        if arguments.exhaustive {
            search_all(&checker, arguments).conclude(0)
        } else {
            checker.conclude(arguments.runs, search(&checker, arguments.runs))
        }
    });
    report.map_err(|errors| errors.iter().map(sentences::error_json).collect())
}

fn search_all(checker: &Checker, arguments: &Arguments) -> Exhaustive {
    let Arguments { timers, repeats, memory: megabytes, .. } = *arguments;
    let options = Options { timers, repeats, megabytes, ..Options::DEFAULT };
    let (mut search, bar) = (Exhaustive::new(checker, options), ProgressBar::new_spinner());
    while !search.advance(100) {
        bar.set_message(filled("exhaustive", "states", &json!(search.progress())));
    }
    bar.finish_and_clear();
    search
}

/// The first run that violates safety, or else the first that violates termination.
fn search(checker: &Checker, runs: u32) -> Option<Finding> {
    let bar = progress::bar(runs.into(), "{wide_bar} {human_pos} runs, {eta} left");
    let blocked = AtomicU32::new(runs);
    let of_safety = (0..runs).into_par_iter().by_exponential_blocks().find_map_first(|run| {
        bar.inc(1);
        let finding = checker.search(run..run + 1)?;
        if finding.is_liveness {
            blocked.fetch_min(run, Relaxed);
        }
        (!finding.is_liveness).then_some(finding)
    });
    bar.finish_and_clear();
    let run = blocked.into_inner();
    of_safety.or((run < runs).then_some(Finding { is_liveness: true, run }))
}

/// The result, the model, and the counterexample in numbered sentences.
pub(crate) fn text(report: &CheckReport) -> String {
    let (mut given, section) = match &report.exhaustive {
        Some(exhaustive) => (parameters(exhaustive), "exhaustive"),
        None => (json!({ "runs": report.runs }), "check"),
    };
    given["property"] = report.property.as_deref().map(sentences::property).into();
    let result = json!(report.result);
    let mut head = vec![filled(section, result.as_str().expect("a result is a word"), &given)];
    head.push(model(&report.model));
    if let Some(exhaustive) = &report.exhaustive {
        let reason = &given["reason"];
        head.extend(reason["code"].as_str().map(|code| filled("unfinished", code, reason)));
        let codes = exhaustive.sentences.iter().chain(&["states"]);
        head.extend(codes.map(|code| filled(section, code, &given)));
    }
    let Some(violation) = &report.violation else { return head.join("\n") };
    let story = report.story.iter().map(step).chain([sentences::violation(violation)]);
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

fn model(model: &ModelReport) -> String {
    let mut given = json!(model);
    given["properties"] = model.properties.iter().map(|it| sentences::property(it)).collect();
    given["deadline"] = model.deadline.map(milliseconds).into();
    given["grace"] = model.grace.map(milliseconds).into();
    let codes = [
        ("model", true),
        ("trusted", !model.trusted.is_empty()),
        ("inputs", model.inputs.is_some()),
        ("problem", model.problem.is_some()),
        ("properties", !model.properties.is_empty()),
        ("deadline", model.deadline.is_some()),
        ("rounds", model.rounds.is_some()),
        ("chance", model.uses_chance),
    ];
    let codes = codes.into_iter().filter(|(_, applies)| *applies);
    codes.map(|(code, _)| filled("check", code, &given)).collect::<Vec<_>>().join("\n")
}

fn step(step: &StoryStep) -> String {
    let mut given = json!(step);
    given["late"] = milliseconds(step.ticks).into();
    filled("story", step.code, &given)
}
