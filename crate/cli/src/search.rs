//! `bivouac search`: finds the lies that do the most harm to OM(m), and prints them as a scenario.

use crate::input::{self, Input};
use crate::output::EXIT_INPUT;
use crate::sentences::{self, filled};
use bivouac::search::{self, BUDGET, Search, SearchReport};
use bivouac::{InputError, Scenario, Source, preview};
use clap::ValueEnum;
use std::io::{self, Write};

/// What to search.
#[derive(clap::Args)]
pub(crate) struct Arguments {
    #[command(flatten)]
    input: Input,
    /// What the lies must achieve.
    #[arg(long, value_enum, default_value_t = Goal::Most)]
    goal: Goal,
    /// The most tables of lies. If there are more, none is tried.
    #[arg(long, default_value_t = BUDGET, allow_negative_numbers = true)]
    budget: u64,
    /// What to print: sentences for people, or one JSON object.
    #[arg(long, value_enum, default_value_t = Format::Text)]
    format: Format,
}

#[derive(Clone, Copy, ValueEnum)]
enum Goal {
    /// Mislead as many loyal lieutenants as possible.
    Most,
    /// Make two loyal lieutenants decide differently.
    Agreement,
    /// Make a loyal lieutenant disobey a loyal commander.
    Validity,
}

impl From<Goal> for search::Goal {
    fn from(goal: Goal) -> Self {
        match goal {
            Goal::Most => Self::Most,
            Goal::Agreement => Self::Agreement,
            Goal::Validity => Self::Validity,
        }
    }
}

#[derive(Clone, Copy, ValueEnum)]
enum Format {
    Text,
    Json,
}

/// How many tables are tried at a time.
const SLICE: u64 = 1 << 20;

/// Searches for lies. The exit code is 0 even if there are none.
pub(crate) fn search(arguments: &Arguments) -> io::Result<u8> {
    let text = arguments.input.text()?;
    if !input::check(&preview(&text, Source::File), "") {
        return Ok(EXIT_INPUT);
    }
    let begun = Scenario::parse(&text).and_then(|scenario| {
        Search::begin(&scenario, arguments.goal.into(), arguments.budget)
            .map_err(|error| vec![error])
    });
    match begun {
        Ok(mut search) => {
            while !search.advance(SLICE).done {}
            let report = search.report();
            let text = match arguments.format {
                Format::Text => sentences(&report, &arguments.input),
                Format::Json => serde_json::to_string(&report).expect("a report is plain data"),
            };
            writeln!(io::stdout(), "{text}")?;
            Ok(0)
        }
        Err(errors) => Ok(print_errors(&errors)),
    }
}

fn print_errors(errors: &[InputError]) -> u8 {
    for sentence in errors.iter().map(sentences::error) {
        eprintln!("bivouac: {sentence}");
    }
    EXIT_INPUT
}

/// The scenario with the lies, if there are any, and sentences about them.
fn sentences(report: &SearchReport, input: &Input) -> String {
    let given = serde_json::to_value(report).expect("a report is plain data");
    let sentences = report.says.iter().map(|code| filled("search", code, &given));
    let scenario = report.scenario.iter().map(|scenario| input.display(scenario) + "\n");
    scenario.chain([sentences.collect::<Vec<_>>().join(" ")]).collect()
}
