//! The arguments that name a scenario. `run`, `sweep` and `search` read and check them in the same
//! way.

use crate::{link, sentences};
use bivouac::scenario::escape;
use bivouac::{Notice, Preview, Scenario};
use std::ffi::OsString;
use std::path::Path;
use std::{fs, io};

/// A scenario, a program and settings. Each of them is optional.
#[derive(clap::Args)]
pub(crate) struct Input {
    /// Settings such as alg=om n=7 t=2, or --n 7 --t 2. A scenario such as 'alg=om&n=7' or a share
    /// link can come first; the settings replace its own.
    ///
    /// NAME.py is a program in Python, which every node runs. Without n there are four nodes.
    #[arg(required = true, value_name = "SCENARIO")]
    words: Vec<String>,
}

impl Input {
    /// Whether the scenarios are the lines of standard input.
    pub(crate) fn is_list(&self) -> bool {
        self.words[0] == "-"
    }

    /// The text of the scenario.
    ///
    /// # Errors
    /// The program cannot be read, or another file is named.
    pub(crate) fn text(&self) -> io::Result<String> {
        text_of(self.words.iter().map(String::as_str))
    }

    /// The same for a line of a list.
    pub(crate) fn text_of_line(&self, line: &str) -> io::Result<String> {
        combined(line, self.words[1..].iter().map(String::as_str))
    }

    /// A scenario for people, without the text of its program. If that is in a file, these are the
    /// arguments that repeat the run.
    pub(crate) fn shown(&self, scenario: &str) -> String {
        let pairs = scenario.split('&');
        let Some(file) = self.words.iter().find(|word| is_program(word)) else {
            let short = pairs.map(|pair| if key(pair) == "py" { "py=…" } else { pair });
            return short.collect::<Vec<_>>().join("&");
        };
        let settings: Vec<&str> = pairs.filter(|pair| !["v", "py"].contains(&key(pair))).collect();
        let quote = if file.contains(' ') { "\"" } else { "" };
        format!("{quote}{file}{quote} {}", settings.join(" "))
    }
}

fn text_of<'a>(words: impl Iterator<Item = &'a str>) -> io::Result<String> {
    let (programs, others): (Vec<&str>, Vec<&str>) = words.partition(|word| is_program(word));
    if let Some(file) = others.iter().find(|word| !word.contains('=') && Path::new(word).is_file())
    {
        let advice =
            format!("{file} is a file. To run the scenario in it, write \"$(cat {file})\"");
        return Err(io::Error::new(io::ErrorKind::InvalidInput, advice));
    }
    let mut others = others.into_iter().peekable();
    let scenario = others.next_if(|word| word.contains(['&', '#', '?'])).unwrap_or_default();
    combined(scenario, others.chain(programs))
}

/// A scenario or a link with further settings, and with a program if one of the words is its file.
fn combined<'a>(scenario: &str, words: impl Iterator<Item = &'a str>) -> io::Result<String> {
    let (programs, settings): (Vec<&str>, Vec<&str>) = words.partition(|word| is_program(word));
    let text = with_settings(&link::scenario(scenario), &settings.join("&"));
    match programs[..] {
        [] => Ok(text),
        [file] => with_program(&text, file),
        _ => {
            let error = format!("{}: only one program is allowed", programs.join(", "));
            Err(io::Error::new(io::ErrorKind::InvalidInput, error))
        }
    }
}

fn with_program(text: &str, file: &str) -> io::Result<String> {
    let named = |error: io::Error| io::Error::new(error.kind(), format!("{file}: {error}"));
    let program = fs::read_to_string(file).map_err(named)?;
    let mut text = with_settings(text, &format!("py={}", escape(&program)));
    // If the settings name an algorithm that is not in Python, the program runs after it.
    let named = text.split('&').find_map(|pair| pair.strip_prefix("alg="));
    let mut algorithms = bivouac::describe().algorithms.into_iter();
    let follows = algorithms.any(|it| Some(it.name) == named && !it.traits.editable);
    for default in [if follows { "then=program" } else { "alg=program" }, "n=4"] {
        if !has(&text, key(default)) {
            text = format!("{text}&{default}");
        }
    }
    Ok(text)
}

/// The scenario with other settings, without the digest and the checksum of the old text. A packed
/// text that cannot be read stays as it is, with its errors.
pub(crate) fn with_settings(text: &str, settings: &str) -> String {
    let mut unpacked = text.to_owned();
    if settings.is_empty() {
        return unpacked;
    }
    if has(text, "z") {
        let Ok(scenario) = Scenario::parse(text) else { return unpacked };
        unpacked = scenario.text();
    }
    let is_kept = |pair: &&str| !["", "c", "d"].contains(&key(pair)) && !has(settings, key(pair));
    unpacked.split('&').filter(is_kept).chain([settings]).collect::<Vec<_>>().join("&")
}

fn key(pair: &str) -> &str {
    pair.split_once('=').map_or(pair, |(key, _)| key)
}

fn has(text: &str, wanted: &str) -> bool {
    text.split('&').any(|pair| key(pair) == wanted)
}

/// Whether a word names a program's file. `title=a.py` is a setting.
fn is_program(word: &str) -> bool {
    let path = Path::new(word);
    path.extension().is_some_and(|it| it == "py") && (!word.contains('=') || path.is_file())
}

/// The words of a command line, in which `--n 7` and `--n=7` become `n=7`, and so do the other keys
/// of a scenario.
pub(crate) fn with_options_as_settings(mut words: impl Iterator<Item = OsString>) -> Vec<OsString> {
    let is_setting = |option: &&str| {
        bivouac::protocols::PARAMS.all().iter().any(|param| param.key == key(option))
    };
    let mut result = Vec::new();
    while let Some(word) = words.next() {
        let option = word.to_str().and_then(|word| word.strip_prefix("--"));
        result.push(match option.filter(is_setting) {
            None => word,
            Some(pair) if pair.contains('=') => pair.into(),
            Some(key) => format!("{key}={}", words.next().unwrap_or_default().display()).into(),
        });
    }
    result
}

/// Whether the command refuses a scenario with this notice: the run would not be the one that was
/// meant. The page only shows a notice, because a reader sees it beside the run.
pub(crate) fn is_error(notice: &Notice) -> bool {
    matches!(notice, Notice::Unknown { .. } | Notice::Cut)
}

/// Prints the notices about a scenario. Returns whether none of them is an error.
pub(crate) fn check(preview: &Preview, label: &str) -> bool {
    for notice in preview.notices.iter().cloned().chain(without_faulty(preview)) {
        eprintln!("bivouac: {label}{}", sentences::notice(&notice));
    }
    !preview.notices.iter().any(is_error)
}

/// Settings about faulty nodes in a scenario that asks for none. The page needs no such notice: it
/// shows who is faulty, and a click changes that.
fn without_faulty(preview: &Preview) -> impl Iterator<Item = Notice> {
    const FAULTY: &[&str] = &["t", "t_pm", "bad", "do"];
    let valid = preview.valid.as_ref().filter(|_| preview.ok);
    let given = move |key: &&str| valid.is_some_and(|valid| valid.given.contains(key));
    [("adv", FAULTY), ("then_adv", FAULTY), ("pick", &["t", "t_pm"])]
        .into_iter()
        .filter(move |(key, needs)| given(key) && !needs.iter().any(given))
        .map(|(key, needs)| Notice::Unused {
            key,
            needs: needs.iter().map(|&it| it.into()).collect(),
        })
}
