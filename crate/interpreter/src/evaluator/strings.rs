//! Methods of strings.

use super::{Evaluator, clamp_count};
use crate::cost;
use crate::error::{Problem, Result, unsupported};
use crate::heap::Object;
use crate::value::Value;

impl Evaluator<'_> {
    pub(super) fn str_method(&mut self, text: &str, name: &str, args: &[Value]) -> Result<Value> {
        self.spend(text.len() / cost::BYTES_PER_STEP)?;
        if name.starts_with("is") {
            Self::check_arity(name, args, 0)?;
            if !text.is_ascii() {
                return Err(unsupported(&format!("'é'.{name}()")).into());
            }
        }
        let chars =
            |test: fn(char) -> bool| Value::from(!text.is_empty() && text.chars().all(test));
        let plain = match name {
            "upper" => Some(text.to_uppercase()),
            "lower" => Some(text.to_lowercase()),
            "isdigit" => return Ok(chars(|c| c.is_ascii_digit())),
            "isalpha" => return Ok(chars(|c| c.is_ascii_alphabetic())),
            "isalnum" => return Ok(chars(|c| c.is_ascii_alphanumeric())),
            _ => None,
        };
        if let Some(plain) = plain {
            Self::check_arity(name, args, 0)?;
            return self.new_str(plain);
        }
        match name {
            "join" => {
                Self::check_arity(name, args, 1)?;
                self.str_join(text, Self::required_argument(name, args, 0)?)
            }
            "split" => self.str_split(text, args),
            "strip" | "lstrip" | "rstrip" => self.str_strip(text, name, args),
            "ljust" | "rjust" | "center" | "zfill" => self.str_pad(text, name, args),
            "startswith" | "endswith" | "find" | "count" | "replace" => {
                self.str_search(text, name, args)
            }
            _ => Err(Problem::NoAttribute { of: "str".into(), name: name.into() }.into()),
        }
    }

    pub(super) fn str_argument(
        &mut self,
        name: &str,
        args: &[Value],
        index: usize,
    ) -> Result<String> {
        let value = Self::required_argument(name, args, index)?;
        match self.as_str(value) {
            Some(_) => self.str(self.underlying_builtin(value)),
            None => self.type_error(name, value),
        }
    }

    fn str_join(&mut self, between: &str, parts: Value) -> Result<Value> {
        let mut concat = String::new();
        for (index, part) in self.collect_items(parts)?.into_iter().enumerate() {
            let Some(text) = self.as_str(part) else { return self.type_error("join", part) };
            concat.push_str(if index > 0 { between } else { "" });
            concat.push_str(&text);
            self.spend((between.len() + text.len()) / cost::BYTES_PER_STEP)?;
        }
        self.new_str(concat)
    }

    fn str_split(&mut self, text: &str, args: &[Value]) -> Result<Value> {
        Self::check_arity("split", args, 1)?;
        let parts: Vec<String> = if args.first().is_none_or(|&first| first == Value::None) {
            text.split(is_space).filter(|part| !part.is_empty()).map(String::from).collect()
        } else {
            let sign = self.str_argument("split", args, 0)?;
            if sign.is_empty() {
                return Err(Problem::Empty { function: "split".into() }.into());
            }
            text.split(&*sign).map(String::from).collect()
        };
        let parts = parts.into_iter().map(|part| self.new_str(part));
        let parts = parts.collect::<Result<Vec<_>>>()?;
        Ok(self.add(Object::List(parts)))
    }

    fn str_strip(&mut self, text: &str, name: &str, args: &[Value]) -> Result<Value> {
        Self::check_arity(name, args, 1)?;
        let chars = if matches!(args, [] | [Value::None]) {
            None
        } else {
            Some(self.str_argument(name, args, 0)?)
        };
        self.spend(
            text.len() * (chars.as_ref().map_or(0, String::len) / cost::STRIPPED_PAIRS_PER_STEP),
        )?;
        let strips = |ch: char| match &chars {
            Some(chars) => chars.contains(ch),
            None => is_space(ch),
        };
        let start = if name == "rstrip" { text } else { text.trim_start_matches(strips) };
        let stripped = if name == "lstrip" { start } else { start.trim_end_matches(strips) };
        self.new_str(stripped)
    }

    fn str_pad(&mut self, text: &str, name: &str, args: &[Value]) -> Result<Value> {
        Self::check_arity(name, args, if name == "zfill" { 1 } else { 2 })?;
        let width = Self::required_argument(name, args, 0)?;
        let Some(width) = width.as_int() else { return self.type_error(name, width) };
        let fill = if args.len() > 1 { self.str_argument(name, args, 1)? } else { " ".into() };
        if fill.chars().count() != 1 {
            return Err(Problem::WrongArgument {
                function: name.into(),
                name: self.preview(args[1]),
            }
            .into());
        }
        let length = text.chars().count();
        let missing = clamp_count(width).saturating_sub(length);
        self.spend(missing)?;
        let (sign, digits) = text.split_at(usize::from(text.starts_with(['-', '+'])));
        let padded = match name {
            "zfill" => [sign, &"0".repeat(missing), digits].concat(),
            "ljust" => [text, &fill.repeat(missing)].concat(),
            "rjust" => [&fill.repeat(missing), text].concat(),
            _ => {
                // If the padding is odd, Python puts the extra character on the left for an odd
                // width, and on the right for an even one.
                let left = missing / 2 + (missing & clamp_count(width) & 1);
                [&fill.repeat(left), text, &fill.repeat(missing - left)].concat()
            }
        };
        self.new_str(padded)
    }

    fn str_search(&mut self, text: &str, name: &str, args: &[Value]) -> Result<Value> {
        Self::check_arity(name, args, if name == "replace" { 2 } else { 1 })?;
        let part = self.str_argument(name, args, 0)?;
        Ok(match name {
            "startswith" => Value::from(text.starts_with(&*part)),
            "endswith" => Value::from(text.ends_with(&*part)),
            "find" => {
                let found = text.find(&*part);
                Value::Int(found.map_or(-1, |at| text[..at].chars().count() as i64))
            }
            "count" => Value::Int(text.matches(&*part).count() as i64),
            _ => {
                let new = self.str_argument(name, args, 1)?;
                self.spend(
                    text.matches(&*part)
                        .count()
                        .saturating_mul(1 + new.len() / cost::BYTES_PER_STEP),
                )?;
                return self.new_str(text.replace(&*part, &new));
            }
        })
    }
}

/// Whether Python treats `ch` as white space. Unlike Rust, it includes the four ASCII separator
/// characters.
fn is_space(ch: char) -> bool {
    ch.is_whitespace() || ('\x1c'..='\x1f').contains(&ch)
}
