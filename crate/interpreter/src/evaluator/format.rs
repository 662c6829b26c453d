//! Values as strings: `str`, `repr` and the formats of f-strings.

use super::Evaluator;
use super::numbers::Number;
use crate::error::{Problem, Result, unsupported};
use crate::heap::{Dict, Object, View};
use crate::value::Value;

/// How deep nested values are written.
const DEPTH_MAX: u32 = 20;
/// The longest text of a variable that the page shows.
const SHOWN_MAX: usize = 200;

/// The format of an f-string: `[[fill]align][0][width][,][.precision][type]`.
struct Format {
    fill: char,
    align: Option<char>,
    width: usize,
    commas: bool,
    precision: Option<usize>,
    kind: Option<char>,
}

impl Evaluator<'_> {
    /// A value as `str` writes it.
    pub(crate) fn str(&mut self, value: Value) -> Result<String> {
        match self.as_str(value) {
            Some(text) => self.spend(text.len() / 16).map(|()| text.to_string()),
            None => self.repr(value),
        }
    }

    /// A value as `repr` writes it. A set with several elements is refused, because Python does not
    /// always write it in the same order.
    pub(super) fn repr(&mut self, value: Value) -> Result<String> {
        let mut text = String::new();
        self.write(value, &mut text, 0, usize::MAX)?;
        self.spend(text.len() / 16)?;
        Ok(text)
    }

    /// A value as the page shows it, cut to a limited length.
    pub(crate) fn preview(&self, value: Value) -> String {
        let mut text = String::new();
        // Here a set may be written in any order.
        let _ = self.write(value, &mut text, 0, SHOWN_MAX);
        if text.chars().count() > SHOWN_MAX {
            text = text.chars().take(SHOWN_MAX - 1).chain(['…']).collect();
        }
        text
    }

    fn write(&self, value: Value, out: &mut String, depth: u32, most: usize) -> Result<()> {
        let handle = match value {
            Value::None => return push(out, "None"),
            Value::Bool(truth) => return push(out, if truth { "True" } else { "False" }),
            Value::Int(int) => return push(out, &int.to_string()),
            Value::Float(number) => return push(out, &float_repr(number)),
            Value::Builtin(_) if most == usize::MAX => {
                return Err(unsupported("print(function)").into());
            }
            Value::Builtin(builtin) => return push(out, builtin.name()),
            Value::Object(handle) => handle,
        };
        if depth > DEPTH_MAX || out.len() > most.min(65_536) {
            return if most == usize::MAX {
                Err(Problem::TooDeep.into())
            } else {
                push(out, "…")
            };
        }
        let mut all = |items: &[Value], ends: [&str; 2]| {
            out.push_str(ends[0]);
            for (index, &item) in items.iter().enumerate() {
                if out.len() > most {
                    break;
                }
                out.push_str(if index > 0 { ", " } else { "" });
                self.write(item, out, depth + 1, most)?;
            }
            push(out, ends[1])
        };
        match self.heap.get(handle) {
            Object::Str(text) => push(out, &str_repr(text)),
            Object::Big(int) => push(out, &int.to_string()),
            Object::List(items) => all(items, ["[", "]"]),
            Object::Tuple(items) => all(items, ["(", if items.len() == 1 { ",)" } else { ")" }]),
            Object::Set(set) if set.len() == 0 => push(out, "set()"),
            Object::Set(set) if set.len() > 1 && most == usize::MAX => {
                Err(Problem::SetOrder.into())
            }
            Object::Set(set) => {
                let items = set.keys().filter_map(|key| Some(set.entry_of(key)?.0));
                all(&items.collect::<Vec<_>>(), ["{", "}"])
            }
            Object::Dict(dict) => self.write_dict(dict, out, depth, most),
            Object::Range([from, to, 1]) => push(out, &format!("range({from}, {to})")),
            Object::Range([from, to, step]) => push(out, &format!("range({from}, {to}, {step})")),
            Object::View(view, dict) => {
                let Object::Dict(dict) = self.heap.get(*dict) else { return push(out, "") };
                let kind = self.type_name(value);
                let items = dict.entries().map(|(key, value)| match view {
                    View::Keys => key,
                    View::Values | View::Items => value,
                });
                match view {
                    View::Items if most == usize::MAX => Err(unsupported("print(items())").into()),
                    _ => all(&items.collect::<Vec<_>>(), [&format!("{kind}(["), "])"]),
                }
            }
            // Python writes the memory address of these.
            _ if most == usize::MAX => Err(unsupported("print(function)").into()),
            _ => push(out, self.type_name(value)),
        }
    }

    fn write_dict(&self, dict: &Dict, out: &mut String, depth: u32, most: usize) -> Result<()> {
        out.push('{');
        for (index, (key, value)) in dict.entries().enumerate() {
            if out.len() > most {
                break;
            }
            out.push_str(if index > 0 { ", " } else { "" });
            self.write(key, out, depth + 1, most)?;
            out.push_str(": ");
            self.write(value, out, depth + 1, most)?;
        }
        push(out, "}")
    }

    /// A value as an f-string writes it in a format.
    pub(super) fn format(&mut self, value: Value, format: &str) -> Result<String> {
        if format.is_empty() {
            return self.str(value);
        }
        let parsed = Format::read(format);
        let parsed = parsed.ok_or_else(|| unsupported(&format!("{{:{format}}}")))?;
        self.spend(parsed.width + parsed.precision.unwrap_or(0))?;
        if let Some(text) = self.as_str(value) {
            let plain = parsed.kind.is_none_or(|kind| kind == 's') && !parsed.commas;
            if !plain || parsed.align == Some('=') {
                return Err(unsupported(&format!("{{:{format}}}")).into());
            }
            self.spend(text.len() / 16)?;
            let cut = text.chars().take(parsed.precision.unwrap_or(usize::MAX)).collect();
            return Ok(parsed.pad(cut, '<'));
        }
        let Some(number) = self.number(value) else { return self.type_error("format", value) };
        let text = parsed.number(number).ok_or_else(|| unsupported(&format!("{{:{format}}}")))?;
        Ok(parsed.pad(text, '>'))
    }
}

#[allow(clippy::unnecessary_wraps, reason = "it ends the writing of a value")]
fn push(out: &mut String, text: &str) -> Result<()> {
    out.push_str(text);
    Ok(())
}

/// A string in quotes, as Python writes it.
pub(crate) fn str_repr(text: &str) -> String {
    let quote = if text.contains('\'') && !text.contains('"') { '"' } else { '\'' };
    let mut out = String::from(quote);
    for ch in text.chars() {
        match ch {
            '\n' => out.push_str("\\n"),
            '\t' => out.push_str("\\t"),
            '\r' => out.push_str("\\r"),
            '\\' => out.push_str("\\\\"),
            _ if ch == quote => out.extend(['\\', quote]),
            _ if is_printable(ch) => out.push(ch),
            ..='\u{ff}' => out.push_str(&format!("\\x{:02x}", u32::from(ch))),
            '\u{100}'..='\u{ffff}' => out.push_str(&format!("\\u{:04x}", u32::from(ch))),
            _ => out.push_str(&format!("\\U{:08x}", u32::from(ch))),
        }
    }
    out.push(quote);
    out
}

/// Beyond ASCII, Rust escapes the same characters as Python, unless they begin a string.
fn is_printable(ch: char) -> bool {
    matches!(ch, ' '..='~') || format!(" {ch}").escape_debug().count() == 2
}

/// The shortest digits that stand for a number, with an exponent where Python writes one.
pub(crate) fn float_repr(number: f64) -> String {
    if !number.is_finite() {
        return if number.is_nan() { "nan".into() } else { format!("{number}") };
    }
    let written = format!("{number:e}");
    let (digits, exponent) = written.split_once('e').unwrap_or((&written, "0"));
    let exponent: i32 = exponent.parse().unwrap_or(0);
    if !(-4..16).contains(&exponent) {
        let sign = if exponent < 0 { '-' } else { '+' };
        return format!("{digits}e{sign}{:02}", exponent.abs());
    }
    let plain = format!("{number}");
    if plain.contains('.') { plain } else { plain + ".0" }
}

impl Format {
    fn read(text: &str) -> Option<Self> {
        let chars: Vec<char> = text.chars().collect();
        let is_align = |ch: Option<&char>| ch.is_some_and(|ch| "<>^=".contains(*ch));
        let (fill, align, mut rest) = if is_align(chars.get(1)) {
            (chars[0], Some(chars[1]), &chars[2..])
        } else if is_align(chars.first()) {
            (' ', Some(chars[0]), &chars[1..])
        } else {
            (' ', None, &chars[..])
        };
        let zero = !is_align(chars.get(1)) && rest.first() == Some(&'0');
        let width = digits(&mut rest).unwrap_or(0);
        let commas = rest.first() == Some(&',');
        rest = &rest[usize::from(commas)..];
        let mut precision = None;
        if rest.first() == Some(&'.') {
            rest = &rest[1..];
            precision = Some(digits(&mut rest)?);
        }
        let kind = rest.first().copied();
        let (fill, align) = if zero { ('0', align.or(Some('='))) } else { (fill, align) };
        let known = kind.is_none_or(|kind| "dfs%".contains(kind)) && rest.len() <= 1;
        // Python puts commas between leading zeros, too.
        let known = known && !(commas && fill == '0' && align == Some('='));
        let fits = known && width <= 1_000 && precision.unwrap_or(0) <= 100;
        fits.then_some(Self { fill, align, width, commas, precision, kind })
    }

    /// A number without its padding; `None` if the format does not fit it.
    fn number(&self, number: Number) -> Option<String> {
        let text = match (self.kind, number) {
            (None | Some('d'), Number::Int(int)) if self.precision.is_none() => int.to_string(),
            (None | Some('d'), Number::Big(int)) if self.precision.is_none() => int.to_string(),
            (None, Number::Float(number)) if self.precision.is_none() => float_repr(number),
            (Some(kind @ ('f' | '%')), Number::Int(int)) => self.decimal(int as f64, kind),
            (Some(kind @ ('f' | '%')), Number::Float(number)) => self.decimal(number, kind),
            _ => return None,
        };
        Some(if self.commas { with_commas(&text) } else { text })
    }

    fn decimal(&self, number: f64, kind: char) -> String {
        let precision = self.precision.unwrap_or(6);
        match kind {
            '%' => format!("{:.precision$}%", number * 100.0),
            _ => format!("{number:.precision$}"),
        }
        .replace("NaN", "nan")
    }

    fn pad(&self, text: String, usual: char) -> String {
        let missing = self.width.saturating_sub(text.chars().count());
        let fill = |count: usize| self.fill.to_string().repeat(count);
        match self.align.unwrap_or(usual) {
            '<' => text + &fill(missing),
            '^' => fill(missing / 2) + &text + &fill(missing - missing / 2),
            '=' => {
                let (sign, digits) = text.split_at(usize::from(text.starts_with('-')));
                [sign, &fill(missing), digits].concat()
            }
            _ => fill(missing) + &text,
        }
    }
}

/// Takes an integer from the front.
fn digits(rest: &mut &[char]) -> Option<usize> {
    let count = rest.iter().take_while(|ch| ch.is_ascii_digit()).count();
    let (number, after) = rest.split_at(count);
    *rest = after;
    (count > 0).then(|| number.iter().collect::<String>().parse().unwrap_or(usize::MAX))
}

/// A comma after every three digits before the point.
fn with_commas(text: &str) -> String {
    let (sign, number) = text.split_at(usize::from(text.starts_with('-')));
    let end = number.find(|ch: char| !ch.is_ascii_digit()).unwrap_or(number.len());
    let (int, rest) = number.split_at(end);
    let mut out = String::from(sign);
    for (index, digit) in int.chars().enumerate() {
        if index > 0 && (int.len() - index).is_multiple_of(3) {
            out.push(',');
        }
        out.push(digit);
    }
    out + rest
}
