//! Finds the scenario in an argument: a scenario's text, a share link, or a program with settings.

use bivouac::{Algorithm, Scenario};
use std::borrow::Cow;
use std::ffi::OsString;
use std::fs;
use std::io;
use std::path::Path;

/// The scenario of an argument or a line. In a share link it is the part after `#` or, for tools
/// that remove that part, the value of `?s=`.
///
/// A link may name the moment that the page shows, such as `at=first-lie`. The command always shows
/// the whole run, so it leaves the name out.
pub(crate) fn scenario(text: &str) -> Cow<'_, str> {
    let text = in_address(text);
    if !text.split('&').any(names_moment) {
        return text;
    }
    // The checksum included the name of the moment, so it would not match any more.
    let kept = text.split('&').filter(|pair| !names_moment(pair) && !pair.starts_with("c="));
    kept.collect::<Vec<_>>().join("&").into()
}

/// Whether a pair names a moment in words with hyphens between them.
fn names_moment(pair: &str) -> bool {
    let is_word =
        |word: &str| !word.is_empty() && word.bytes().all(|byte| byte.is_ascii_lowercase());
    pair.strip_prefix("at=").is_some_and(|name| name.contains('-') && name.split('-').all(is_word))
}

fn in_address(text: &str) -> Cow<'_, str> {
    let (address, fragment) = text.split_once('#').unwrap_or((text, ""));
    if !fragment.is_empty() && (address.is_empty() || address.contains("://")) {
        return fragment.into();
    }
    let query = address.split_once('?').filter(|(page, _)| page.contains("://"));
    query.and_then(|(_, query)| of_query(query)).unwrap_or(text.into())
}

fn is_program(path: impl AsRef<Path>) -> bool {
    path.as_ref().extension().is_some_and(|ending| ending == "py")
}

/// The words of a command line. After a program's file, `--n 7` and `--n=7` become `n=7`, and so do
/// the other keys of a scenario.
pub(crate) fn with_options_as_settings(mut words: impl Iterator<Item = OsString>) -> Vec<OsString> {
    let is_setting = |option: &&str| {
        let key = option.split_once('=').map_or(*option, |(key, _)| key);
        let mut algorithms = bivouac::describe().algorithms.into_iter();
        algorithms.any(|one| bivouac::scenario::params::find(key, one.name).is_some())
    };
    let mut result = Vec::new();
    while let Some(word) = words.next() {
        let option = word.to_str().and_then(|word| word.strip_prefix("--"));
        result.push(match option.filter(|_| result.iter().any(is_program)).filter(is_setting) {
            None => word,
            Some(pair) if pair.contains('=') => pair.into(),
            Some(key) => format!("{key}={}", words.next().unwrap_or_default().display()).into(),
        });
    }
    result
}

/// The scenario of a program in a file and some settings; `None` if the argument is not such a
/// file.
///
/// # Errors
/// The file cannot be read, or there are settings without a program.
pub(crate) fn of_program(path: &str, settings: &[String]) -> io::Result<Option<String>> {
    if !is_program(path) {
        let error = settings.first().map(|one| format!("{one}: only a program has settings"));
        return error.map_or(Ok(None), |error| Err(io::Error::other(error)));
    }
    let named = |error: io::Error| io::Error::new(error.kind(), format!("{path}: {error}"));
    let program = fs::read_to_string(path).map_err(named)?;
    let given = |key: &str| settings.iter().any(|pair| pair.starts_with(key));
    let nodes = (!given("n=")).then_some("n=4".into());
    let pairs: Vec<String> = settings.iter().cloned().chain(nodes).collect();
    let program = program.bytes().fold(String::new(), |text, byte| match byte {
        b'0'..=b'9' | b'A'..=b'Z' | b'a'..=b'z' => text + &char::from(byte).to_string(),
        _ => text + &format!("%{byte:02X}"),
    });
    let mut algorithms = bivouac::describe().algorithms.into_iter();
    let runs_programs = |one: &&Algorithm| one.traits.editable;
    let name = algorithms.find(runs_programs).expect("one algorithm runs programs").name;
    // If the settings name an algorithm, the program runs after it.
    let key = if given("alg=") { "then" } else { "alg" };
    Ok(Some(format!("v=1&{key}={name}&{}&py={program}", pairs.join("&"))))
}

/// The value of `s`. It may be escaped as a whole; if not, the pairs after it belong to the
/// scenario.
fn of_query(query: &str) -> Option<Cow<'_, str>> {
    let start = query.strip_prefix("s=").or_else(|| Some(query.split_once("&s=")?.1))?;
    let (value, others) = start.split_once('&').unwrap_or((start, ""));
    let escaped = value.to_ascii_lowercase().contains("%26") || others.is_empty();
    Some(if escaped { unescaped(value).map_or(value.into(), Cow::from) } else { start.into() })
}

fn unescaped(value: &str) -> Option<String> {
    let mut pieces = value.split('%');
    let mut bytes = pieces.next()?.as_bytes().to_vec();
    for piece in pieces {
        bytes.push(u8::from_str_radix(piece.get(..2)?, 16).ok()?);
        bytes.extend_from_slice(&piece.as_bytes()[2..]);
    }
    String::from_utf8(bytes).ok()
}

/// The scenario with another seed, without the digest and the checksum of the old text. A packed
/// text that cannot be read stays as it is, with its errors.
pub(crate) fn with_seed(text: &str, seed: u64) -> String {
    let key = |pair: &str| pair.split('=').next().unwrap_or_default().to_owned();
    let mut unpacked = text.to_owned();
    if text.split('&').any(|pair| key(pair) == "z") {
        let Ok(scenario) = Scenario::parse(text) else { return unpacked };
        unpacked = scenario.text();
    }
    let is_kept = |pair: &&str| !["seed", "d", "c"].contains(&key(pair).as_str());
    let others = unpacked.split('&').filter(is_kept);
    let pairs: Vec<String> = others.map(str::to_owned).chain([format!("seed={seed}")]).collect();
    pairs.join("&")
}

/// A hint for people who give the name of a file in place of a scenario.
pub(crate) fn advice(text: &str) -> Option<String> {
    let file = !text.contains(['=', '\n']) && Path::new(text).is_file();
    file.then(|| format!("{text} is a file. To run the scenario in it, write \"$(cat {text})\""))
}
