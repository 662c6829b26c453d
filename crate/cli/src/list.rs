//! `bivouac list`: the algorithms and the examples, or the keys or the program of one algorithm.

use crate::error::{Error, Result};
use crate::style::{self, BOLD, paint};
use crate::texts;
use bivouac::REGISTRY;
use bivouac::programs::LIBRARY;
use bivouac::scenario::nearest_name;
use bivouac::scenario::params::{Fallback, Role};
use std::io::{self, Write};

/// The examples: name, title and text.
pub(crate) const EXAMPLES: &[(&str, &str, &str)] =
    include!(concat!(env!("OUT_DIR"), "/examples.rs"));

/// Other common names of algorithms, each with the name in Bivouac that an error message suggests.
const SYNONYMS: &[(&str, &str)] =
    &[("nakamoto", "lottery"), ("bitcoin", "lottery"), ("generals", "om")];

/// What to list.
#[derive(clap::Args)]
pub(crate) struct ListArguments {
    /// Show this algorithm's settings and their default values.
    algorithm: Option<String>,
    /// Print the algorithm's Python source code instead of its settings.
    #[arg(long, requires = "algorithm")]
    program: bool,
}

/// The name and the title of each algorithm.
pub(crate) fn algorithm_titles() -> Vec<(&'static str, &'static str)> {
    let described = bivouac::describe();
    let title = |name| described.library.get(name).copied();
    let names = described.algorithms.iter().map(|algorithm| algorithm.name);
    names
        .map(|it| (it, title(it).unwrap_or_else(|| texts::static_text("algorithms", it))))
        .collect()
}

/// The names of all algorithms and examples.
pub(crate) fn algorithm_and_example_names() -> impl Iterator<Item = &'static str> {
    algorithm_titles()
        .into_iter()
        .map(|(name, _)| name)
        .chain(EXAMPLES.iter().map(|(name, ..)| *name))
}

/// The error for a `name` that is not in `names`, with a suggestion. `what` completes the message,
/// as in "not a known algorithm".
pub(crate) fn unknown_name_error(
    name: &str,
    what: &str,
    names: impl Iterator<Item = &'static str>,
) -> Error {
    let synonym = SYNONYMS.iter().find(|(other, _)| name.eq_ignore_ascii_case(other));
    let similar = synonym.map(|&(_, name)| name).or_else(|| nearest_name(name, names));
    let advice = similar.map_or_default(|name| format!(" Did you mean {name}?"));
    Error::Usage(format!("“{name}” is {what}.{advice} Run `bivouac list` to see all names."))
}

/// Prints what the arguments ask for.
pub(crate) fn print_list(arguments: &ListArguments) -> Result<u8> {
    let Some(name) = arguments.algorithm.as_deref() else { return Ok(print_names()?) };
    let names = || algorithm_titles().into_iter().map(|(name, _)| name);
    if names().all(|known| known != name) {
        return Err(unknown_name_error(name, "not a known algorithm", names()));
    }
    if arguments.program { print_program(name) } else { Ok(print_keys(name)?) }
}

fn print_program(name: &str) -> Result<u8> {
    let program =
        LIBRARY.iter().find(|program| program.algorithm.name == name).ok_or_else(|| {
            let names: Vec<_> = LIBRARY.iter().map(|program| program.algorithm.name).collect();
            Error::Usage(format!(
                "{name} has no Python source. Choose one of these algorithms: {}.",
                names.join(", ")
            ))
        })?;
    write!(io::stdout(), "{}", program.text)?;
    Ok(0)
}

fn print_keys(name: &str) -> io::Result<u8> {
    let mut out = anstream::stdout();
    let params = REGISTRY.params.all().iter();
    for param in params.filter(|param| param.belongs_to(name) && param.role != Role::Text) {
        let default = match param.default {
            Fallback::Value(text) | Fallback::Derived(text) if param.role != Role::Code => {
                format!(" (default: {text})")
            }
            _ => String::new(),
        };
        writeln!(out, "{}{default}\n    {}", paint(BOLD, param.key), texts::param_help(param))?;
    }
    Ok(0)
}

fn print_names() -> io::Result<u8> {
    let mut out = anstream::stdout();
    let examples = EXAMPLES.iter().map(|&(name, title, _)| (name, title)).collect();
    for (heading, entries) in [("Algorithms", algorithm_titles()), ("Examples", examples)] {
        writeln!(out, "{}", paint(BOLD, heading))?;
        let rows = entries.iter().map(|(name, title)| vec![format!("  {name}"), (*title).into()]);
        style::write_aligned(&rows.collect::<Vec<_>>(), &mut out)?;
        writeln!(out)?;
    }
    writeln!(out, "Try `bivouac open seven-generals` or `bivouac run raft n=5 loss=5%`.")
        .map(|()| 0)
}
