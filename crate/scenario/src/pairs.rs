//! Settings as raw `key=value` text before validation, and the merging of settings from several
//! sources.
//!
//! If two sources set the same key, the one that comes first in this list wins:
//!
//! 1. an override: a CLI argument, an axis of a sweep, or `with` in a lesson's question;
//! 2. the scenario. In an assignment, that is the model of the case, then the model of the file;
//! 3. the program's first line (`# bivouac: …`), unless the scenario has `properties`;
//! 4. the algorithm's default.
//!
//! A program's first line may hold settings, as in `# bivouac: n=3 f=1`. The checker uses all of
//! them, and so does the CLI when it reads a program from a file. Any other run takes only
//! `problem`, `channels=fifo` and the keys about clients from that line. A file may have comments
//! above the line, because [`with_settings_line_first`] moves it up.

use crate::text::escape;
use std::{fmt, iter};

/// The key that holds Python properties written by someone other than the program's author, such as
/// the teacher of an assignment.
pub const PROPERTIES_KEY: &str = "properties";

/// The key that sets constants of a program, as in `constants=TIMEOUT:200,RETRIES:3`.
pub const CONSTANTS_KEY: &str = "constants";

/// A list of `key=value` pairs, still percent-encoded and not validated. A malformed or repeated
/// pair stays in the list, so that [`Settings::parse`](crate::Settings::parse) can report it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Pairs(Vec<String>);

/// Splits a scenario's text at `&` into `key=value` pieces, skipping empty ones.
pub(crate) fn split_pairs(text: &str) -> impl Iterator<Item = &str> {
    text.split('&').filter(|piece| !piece.is_empty())
}

/// Splits a pair at its first `=`. If there is no `=`, the value is empty.
pub(crate) fn key_and_value(pair: &str) -> (&str, &str) {
    pair.split_once('=').unwrap_or((pair, ""))
}

/// What follows `# bivouac:`, if `line` is such a comment.
fn settings_in(line: &str) -> Option<&str> {
    line.trim_start().strip_prefix('#')?.trim_start().strip_prefix("bivouac:")
}

/// Moves the `# bivouac:` line of a program above the other comments that it begins with, so that
/// the line takes effect and all code keeps its line numbers. Call this when a file is opened, but
/// not for the program of a link, whose run would change.
pub fn with_settings_line_first(program: &str) -> String {
    let mut lines: Vec<&str> = program.split('\n').collect();
    let is_comment = |line: &&&str| line.trim_start().chars().next().is_none_or(|it| it == '#');
    if let Some(at) = lines.iter().take_while(is_comment).position(|it| settings_in(it).is_some()) {
        let blank = lines.iter().take_while(|line| line.trim().is_empty()).count();
        lines[blank..=at].rotate_right(1);
    }
    lines.join("\n")
}

/// Splits settings at spaces, except inside a value in brackets, as in `values=['yes', 'no']`.
fn split_model(model: &str) -> impl Iterator<Item = &str> {
    let mut rest = model;
    iter::from_fn(move || {
        rest = rest.trim_start();
        let word = rest.split_whitespace().next()?;
        let setting;
        (setting, rest) = rest.split_at(bracketed_length(word, rest).unwrap_or(word.len()));
        Some(setting)
    })
}

/// The length of the setting that begins with the first `word` of `text`, if its value is in
/// brackets that close before the next `=`.
fn bracketed_length(word: &str, text: &str) -> Option<usize> {
    let (key, value) = word.split_once('=')?;
    let (_, closing) = [('[', ']'), ('{', '}')].into_iter().find(|it| value.starts_with(it.0))?;
    let start = key.len() + 1;
    let span = text[start..].split('=').next()?;
    let mut ends = span.match_indices(closing).map(|(at, _)| start + at + 1);
    ends.find(|&end| text[end..].chars().next().is_none_or(char::is_whitespace))
}

impl Pairs {
    /// Splits a scenario's text, such as `alg=om&n=4`, into pairs.
    pub fn of(text: &str) -> Self {
        Self(split_pairs(text).map(String::from).collect())
    }

    /// Parses settings that are separated by spaces, such as `n=3 f=1`, as in a program's first
    /// line. In this notation `t` stands for `t_max`, the most faulty nodes that the checker may
    /// choose.
    pub fn from_model(model: &str) -> Self {
        let pair = |word: &str| {
            let Some((key, value)) = word.split_once('=') else { return escape(word) };
            let key = if key == "t" { "t_max" } else { key };
            let value = if value.starts_with(['[', '{']) { escape(value) } else { value.into() };
            format!("{key}={value}")
        };
        Self(split_model(model).map(pair).collect())
    }

    /// Parses the settings in a Python program's first line, such as `# bivouac: n=3 f=1`.
    pub fn from_first_line(program: &str) -> Self {
        let line = program.trim_start().lines().next();
        Self::from_model(line.and_then(settings_in).unwrap_or_default())
    }

    /// Iterates over the keys and their still percent-encoded values.
    pub fn iter(&self) -> impl Iterator<Item = (&str, &str)> {
        self.0.iter().map(|pair| key_and_value(pair))
    }

    /// The value of the first pair with `key`, still percent-encoded.
    pub fn get(&self, key: &str) -> Option<&str> {
        self.0.iter().find_map(|pair| pair.strip_prefix(key)?.strip_prefix('='))
    }

    /// Whether a pair has `key`, with or without a value.
    pub fn has(&self, key: &str) -> bool {
        self.iter().any(|(known, _)| known == key)
    }

    /// Removes the pairs for whose key and value `is_removed` holds.
    #[must_use]
    pub fn without(mut self, is_removed: impl Fn(&str, &str) -> bool) -> Self {
        self.0.retain(|pair| {
            let (key, value) = key_and_value(pair);
            !is_removed(key, value)
        });
        self
    }

    /// Appends the pairs of `changes`, and removes any existing pairs that have the same keys.
    #[must_use]
    pub fn with(self, changes: Self) -> Self {
        let mut all = self.without(|key, _| changes.has(key));
        all.0.extend(changes.0);
        all
    }

    /// Appends each pair of `defaults` whose key is not present yet.
    #[must_use]
    pub fn with_defaults(mut self, defaults: Self) -> Self {
        let missing = defaults.without(|key, _| self.has(key));
        self.0.extend(missing.0);
        self
    }

    /// Fills in missing keys from the `# bivouac:` line at the top of `program`. That line is
    /// ignored if these pairs have the key `properties`, through which someone else sets the task.
    #[must_use]
    pub fn or_first_line(self, program: &str) -> Self {
        if self.has(PROPERTIES_KEY) {
            self
        } else {
            self.with_defaults(Self::from_first_line(program))
        }
    }
}

/// Collects keys and values that are already percent-encoded.
impl<K: fmt::Display, V: fmt::Display> FromIterator<(K, V)> for Pairs {
    fn from_iter<I: IntoIterator<Item = (K, V)>>(pairs: I) -> Self {
        Self(pairs.into_iter().map(|(key, value)| format!("{key}={value}")).collect())
    }
}

/// Joins the pairs with `&`, giving the text of a scenario.
impl fmt::Display for Pairs {
    fn fmt(&self, formatter: &mut fmt::Formatter) -> fmt::Result {
        formatter.write_str(&self.0.join("&"))
    }
}
