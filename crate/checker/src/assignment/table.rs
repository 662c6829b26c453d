//! Reads typed values from TOML tables. Each error has a line number and says what would be
//! allowed.

use super::{AssignmentError, Result};
use bivouac_scenario::{Allowed, InputError, ParamType, Reason, escape};
use std::collections::BTreeMap;
use std::ops::Range;
use toml::Spanned;
use toml::de::{DeTable, DeValue};

/// The maximum length of a title or a name, in characters.
const LABEL_MAX: usize = 80;

/// A TOML table whose keys have been checked against a list of known ones.
pub(super) struct TomlTable<'a> {
    source: &'a str,
    /// The byte offset in `source` at which the table begins.
    start: usize,
    entries: DeTable<'a>,
}

/// A key of a TOML table together with its value, which may be missing.
pub(super) struct Entry<'a> {
    source: &'a str,
    key: &'a str,
    /// The byte range of the value in `source`, or the start of the table if the value is missing.
    span: Range<usize>,
    value: Option<&'a DeValue<'a>>,
}

fn line_at(source: &str, byte: usize) -> usize {
    source.bytes().take(byte).filter(|&it| it == b'\n').count() + 1
}

/// Whether a word processor puts this character where the user typed a space or a quote.
fn is_typographic(character: char) -> bool {
    ('‘'..='‟').contains(&character) || (character.is_whitespace() && !character.is_ascii())
}

impl<'a> TomlTable<'a> {
    pub(super) fn parse(source: &'a str, keys: &'static [&'static str]) -> Result<Self> {
        let entries = DeTable::parse(source).map_err(|error| {
            let line = line_at(source, error.span().map_or(0, |span| span.start));
            let got = source.lines().nth(line - 1).unwrap_or_default();
            let allowed = match got.chars().find(|&it| is_typographic(it)) {
                Some(found) => Allowed::TomlCharacters { code: format!("U+{:04X}", found as u32) },
                None => Allowed::Toml { problem: error.message().into() },
            };
            let error = InputError::new(Reason::Unreadable, "assignment", got, allowed);
            AssignmentError { line, error }
        })?;
        Self { source, start: 0, entries: entries.into_inner() }.with_only("assignment", keys)
    }

    fn with_only(self, name: &str, keys: &'static [&'static str]) -> Result<Self> {
        let unknown = self.entries.keys().find(|key| !keys.contains(&key.get_ref().as_ref()));
        let Some(key) = unknown else { return Ok(self) };
        let error =
            InputError::bad_value(name, key.get_ref(), Allowed::one_of(keys, key.get_ref()));
        Err(AssignmentError { line: line_at(self.source, key.span().start), error })
    }

    pub(super) fn get(&'a self, key: &'a str) -> Entry<'a> {
        let value = self.entries.get(key);
        let span = value.map_or(self.start..self.start, Spanned::span);
        Entry { source: self.source, key, span, value: value.map(Spanned::get_ref) }
    }
}

impl<'a> Entry<'a> {
    pub(super) fn is_given(&self) -> bool {
        self.value.is_some()
    }

    pub(super) fn refuse(&self, error: InputError) -> AssignmentError {
        AssignmentError { line: line_at(self.source, self.span.start), error }
    }

    /// Maps an `error` in the Python code of this TOML value to its line in the TOML file. `before`
    /// is the number of lines that preceded this value in the code that was parsed.
    pub(super) fn refuse_code(&self, mut error: InputError, before: usize) -> AssignmentError {
        let first = line_at(self.source, self.span.start);
        let Allowed::ProgramError { line, .. } = &mut error.allowed else {
            return self.refuse(error);
        };
        *line = line.saturating_sub(before as u32).max(1);
        // TOML drops a line break that directly follows the opening triple quotes, so the code then
        // starts one line further down.
        let skipped = usize::from(self.source[self.span.clone()].find('\n') == Some(3));
        let line = first + skipped + *line as usize - 1;
        AssignmentError { line: line.min(line_at(self.source, self.span.end)), error }
    }

    fn wrong(&self, allowed: Allowed) -> AssignmentError {
        self.refuse(InputError::bad_value(self.key, &self.source[self.span.clone()], allowed))
    }

    fn inner(&self, value: &'a Spanned<DeValue<'a>>) -> Self {
        Self { span: value.span(), value: Some(value.get_ref()), ..*self }
    }

    pub(super) fn int(&self, min: u32, max: u32) -> Result<u32> {
        let int = self.value.and_then(DeValue::as_integer);
        let int = int.and_then(|it| u32::from_str_radix(it.as_str(), it.radix()).ok());
        let kind = ParamType::Int { min: min.into(), max: max.into() };
        int.filter(|it| (min..=max).contains(it)).ok_or_else(|| self.wrong(Allowed::Type(kind)))
    }

    /// Reads the value as a string, which must not be blank.
    pub(super) fn read_string(&self) -> Result<String> {
        let text = self.value.and_then(DeValue::as_str).filter(|it| !it.trim().is_empty());
        text.map(Into::into).ok_or_else(|| self.wrong(Allowed::TomlString))
    }

    pub(super) fn string_or_empty(&self) -> Result<String> {
        if self.is_given() { self.read_string() } else { Ok(String::new()) }
    }

    /// Reads the value as a short single-line string, such as a title.
    pub(super) fn read_label(&self) -> Result<String> {
        let text = self.read_string()?;
        let kind = ParamType::Text { max: LABEL_MAX };
        kind.read(self.key, &escape(&text), None).map_err(|_| self.wrong(Allowed::Type(kind)))?;
        Ok(text)
    }

    /// Reads a translatable text, which is either one English string or a table with a string per
    /// language.
    pub(super) fn read_translated(
        &self,
        read: fn(&Self) -> Result<String>,
    ) -> Result<BTreeMap<String, String>> {
        let Some(languages) = self.value.and_then(DeValue::as_table).filter(|it| !it.is_empty())
        else {
            return Ok([("en".into(), read(self)?)].into());
        };
        let texts = languages.iter();
        texts.map(|(tag, text)| Ok((tag.get_ref().to_string(), read(&self.inner(text))?))).collect()
    }

    /// Reads the value as an array of one to `max` tables, which may only have the given `keys`.
    pub(super) fn read_tables(
        &self,
        keys: &'static [&'static str],
        max: usize,
    ) -> Result<Vec<TomlTable<'a>>> {
        let wrong = || self.wrong(Allowed::Cases { max });
        let all = self.value.and_then(DeValue::as_array).filter(|it| (1..=max).contains(&it.len()));
        let table = |item: &Spanned<DeValue<'a>>| {
            let entries = item.get_ref().as_table().ok_or_else(wrong)?.clone();
            TomlTable { source: self.source, start: item.span().start, entries }
                .with_only(self.key, keys)
        };
        all.ok_or_else(wrong)?.iter().map(table).collect()
    }
}
