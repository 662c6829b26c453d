//! Methods of texts.

use super::calls::Named;
use super::{Evaluator, count};
use crate::fault::{Outcome, Problem, unsupported};
use crate::heap::Object;
use crate::value::Value;

impl Evaluator<'_> {
    pub(super) fn text_method(
        &mut self,
        text: &str,
        name: &str,
        given: &[Value],
        named: &Named,
    ) -> Outcome<Value> {
        Self::no_names(name, named)?;
        self.spend(text.len() / 16)?;
        if name.starts_with("is") {
            Self::at_most(name, given, 0)?;
            if !text.is_ascii() {
                return Err(unsupported(&format!("'é'.{name}()")).into());
            }
        }
        let letters =
            |test: fn(char) -> bool| Value::Bool(!text.is_empty() && text.chars().all(test));
        let plain = match name {
            "upper" => Some(text.to_uppercase()),
            "lower" => Some(text.to_lowercase()),
            "isdigit" => return Ok(letters(|c| c.is_ascii_digit())),
            "isalpha" => return Ok(letters(|c| c.is_ascii_alphabetic())),
            "isalnum" => return Ok(letters(|c| c.is_ascii_alphanumeric())),
            _ => None,
        };
        if let Some(plain) = plain {
            Self::at_most(name, given, 0)?;
            return self.text(plain);
        }
        match name {
            "join" => {
                Self::at_most(name, given, 1)?;
                self.text_join(text, Self::argument(name, given, 0)?)
            }
            "split" => self.text_split(text, given),
            "strip" | "lstrip" | "rstrip" => self.text_strip(text, name, given),
            "ljust" | "rjust" | "center" | "zfill" => self.text_pad(text, name, given),
            "startswith" | "endswith" | "find" | "count" | "replace" => {
                self.text_search(text, name, given)
            }
            _ => Err(Problem::NoAttribute { of: "str", name: name.into() }.into()),
        }
    }

    fn text_argument(&mut self, name: &str, given: &[Value], place: usize) -> Outcome<String> {
        let value = Self::argument(name, given, place)?;
        match self.as_text(value) {
            Some(_) => self.text_of(value),
            None => self.wrong_type(name, value),
        }
    }

    fn text_join(&mut self, between: &str, parts: Value) -> Outcome<Value> {
        let mut joined = String::new();
        for (place, part) in self.items(parts)?.into_iter().enumerate() {
            let Some(text) = self.as_text(part) else { return self.wrong_type("join", part) };
            joined.push_str(if place > 0 { between } else { "" });
            joined.push_str(&text);
            self.spend((between.len() + text.len()) / 16)?;
        }
        self.text(joined)
    }

    fn text_split(&mut self, text: &str, given: &[Value]) -> Outcome<Value> {
        Self::at_most("split", given, 1)?;
        let parts: Vec<String> = if given.first().is_none_or(|&first| first == Value::None) {
            text.split(is_space).filter(|part| !part.is_empty()).map(String::from).collect()
        } else {
            let sign = self.text_argument("split", given, 0)?;
            if sign.is_empty() {
                return Err(Problem::Empty { function: "split".into() }.into());
            }
            text.split(&*sign).map(String::from).collect()
        };
        let parts = parts.into_iter().map(|part| self.text(part));
        let parts = parts.collect::<Outcome<Vec<_>>>()?;
        Ok(self.add(Object::List(parts)))
    }

    fn text_strip(&mut self, text: &str, name: &str, given: &[Value]) -> Outcome<Value> {
        Self::at_most(name, given, 1)?;
        let letters =
            if given.is_empty() { None } else { Some(self.text_argument(name, given, 0)?) };
        self.spend(text.len() * (letters.as_ref().map_or(0, String::len) / 256))?;
        let strips = |letter: char| match &letters {
            Some(letters) => letters.contains(letter),
            None => is_space(letter),
        };
        let start = if name == "rstrip" { text } else { text.trim_start_matches(strips) };
        let stripped = if name == "lstrip" { start } else { start.trim_end_matches(strips) };
        self.text(stripped)
    }

    fn text_pad(&mut self, text: &str, name: &str, given: &[Value]) -> Outcome<Value> {
        Self::at_most(name, given, if name == "zfill" { 1 } else { 2 })?;
        let width = Self::argument(name, given, 0)?;
        let Some(width) = width.whole() else { return self.wrong_type(name, width) };
        let fill = if given.len() > 1 { self.text_argument(name, given, 1)? } else { " ".into() };
        if fill.chars().count() != 1 {
            return Err(Problem::WrongArgument {
                function: name.into(),
                name: self.shown(given[1]),
            }
            .into());
        }
        let length = text.chars().count();
        let missing = count(width).saturating_sub(length);
        self.spend(missing)?;
        let (sign, digits) = text.split_at(usize::from(text.starts_with(['-', '+'])));
        let padded = match name {
            "zfill" => [sign, &"0".repeat(missing), digits].concat(),
            "ljust" => [text, &fill.repeat(missing)].concat(),
            "rjust" => [&fill.repeat(missing), text].concat(),
            _ => {
                // If the padding is odd, the width decides on which side Python puts one more.
                let left = missing / 2 + (missing & count(width) & 1);
                [&fill.repeat(left), text, &fill.repeat(missing - left)].concat()
            }
        };
        self.text(padded)
    }

    fn text_search(&mut self, text: &str, name: &str, given: &[Value]) -> Outcome<Value> {
        Self::at_most(name, given, if name == "replace" { 2 } else { 1 })?;
        let part = self.text_argument(name, given, 0)?;
        Ok(match name {
            "startswith" => Value::Bool(text.starts_with(&*part)),
            "endswith" => Value::Bool(text.ends_with(&*part)),
            "find" => {
                let found = text.find(&*part);
                Value::Int(found.map_or(-1, |at| text[..at].chars().count() as i64))
            }
            "count" => Value::Int(text.matches(&*part).count() as i64),
            _ => {
                let new = self.text_argument(name, given, 1)?;
                self.spend(text.matches(&*part).count().saturating_mul(1 + new.len() / 16))?;
                return self.text(text.replace(&*part, &new));
            }
        })
    }
}

/// Python counts the four separators of ASCII as white space, too.
fn is_space(letter: char) -> bool {
    letter.is_whitespace() || ('\x1c'..='\x1f').contains(&letter)
}
