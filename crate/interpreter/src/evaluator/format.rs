//! Format specifications, as in `f'{x:>5.2f}'`. `str.format` and `%` are built on them in the
//! library.

use super::numbers::Number;
use super::{Evaluator, float_repr};
use crate::cost;
use crate::error::{Result, raise, unsupported};
use crate::value::Value;
use num_traits::Signed;

const WIDTH_MAX: usize = 1_000;
const PRECISION_MAX: usize = 100;
/// The default number of decimal places of a float, as in Python.
const DEFAULT_PRECISION: usize = 6;

/// `[[fill]align][sign][#][0][width][grouping][.precision][type]`.
struct Spec {
    fill: char,
    align: Option<char>,
    sign: Option<char>,
    alternate: bool,
    zero: bool,
    width: usize,
    grouping: Option<char>,
    precision: Option<usize>,
    kind: Option<char>,
}

impl Evaluator<'_> {
    /// `format(value, format)`.
    pub(super) fn format(&mut self, value: Value, format: &str) -> Result<String> {
        if self.instance(value).is_some() {
            let format = self.new_str(format)?;
            if let Some(text) = self.special_string(value, "__format__", &[format])? {
                return Ok(text);
            }
        }
        if format.is_empty() {
            return self.str(value);
        }
        let spec = Spec::parse(format).ok_or_else(|| unsupported(&format!("{{:{format}}}")))?;
        self.spend(spec.width + spec.precision.unwrap_or(0))?;
        let text = match (self.as_str(value), self.as_number(self.underlying_builtin(value))) {
            (Some(text), _) => spec.string(&text),
            (_, Some(number)) if matches!(number, Number::Float(_)) || spec.is_any_of("efg%") => {
                spec.float(number.to_float()?)
            }
            (_, Some(number)) => spec.integer(number),
            _ => return self.type_error("format", value),
        };
        let Some(text) = text else {
            return raise("ValueError", &format!("Invalid format specifier '{format}'"));
        };
        self.spend(text.len() / cost::BYTES_PER_STEP).map(|()| text)
    }
}

impl Spec {
    /// Parses a format specification. Returns `None` if it is invalid or unsupported.
    fn parse(text: &str) -> Option<Self> {
        let chars: Vec<char> = text.chars().collect();
        let (fill, mut rest) = match chars[..] {
            [fill, '<' | '>' | '^' | '=', ..] => (Some(fill), &chars[1..]),
            _ => (None, &chars[..]),
        };
        let [align, sign, alternate, zero] =
            ["<>^=", "+- ", "#", "0"].map(|any| eat(&mut rest, any));
        let spec = Self {
            fill: fill.or(zero).unwrap_or(' '),
            align,
            sign,
            alternate: alternate.is_some(),
            zero: zero.is_some(),
            width: eat_digits(&mut rest).unwrap_or(0),
            grouping: eat(&mut rest, ",_"),
            precision: if eat(&mut rest, ".").is_some() {
                Some(eat_digits(&mut rest)?)
            } else {
                None
            },
            kind: eat(&mut rest, "bdoxXefgs%"),
        };
        // These combinations are unsupported. With them, Python would also group padding zeros or
        // non-decimal digits, or use the alternate form of a float.
        let is_rare = if spec.is_any_of("boxX") {
            spec.grouping.is_some()
        } else {
            spec.alternate || (spec.grouping.is_some() && spec.fill == '0')
        };
        (rest.is_empty()
            && !is_rare
            && spec.width <= WIDTH_MAX
            && spec.precision.unwrap_or(0) <= PRECISION_MAX)
            .then_some(spec)
    }

    fn is_any_of(&self, kinds: &str) -> bool {
        self.kind.is_some_and(|kind| kinds.contains(kind))
    }

    fn string(&self, text: &str) -> Option<String> {
        let is_valid = matches!(self.kind, None | Some('s'))
            && self.sign.or(self.grouping).is_none()
            && self.align != Some('=');
        let cut: String = text.chars().take(self.precision.unwrap_or(usize::MAX)).collect();
        is_valid.then(|| self.pad("", &cut, '<'))
    }

    fn integer(&self, number: Number) -> Option<String> {
        let int = number.big().filter(|_| self.precision.is_none())?;
        let (radix, prefix) = match self.kind.unwrap_or('d') {
            'd' => (10, ""),
            'b' => (2, "0b"),
            'o' => (8, "0o"),
            'x' => (16, "0x"),
            'X' => (16, "0X"),
            _ => return None,
        };
        let mut digits = int.magnitude().to_str_radix(radix);
        if self.kind == Some('X') {
            digits.make_ascii_uppercase();
        }
        Some(self.decorate_digits(
            int.is_negative(),
            if self.alternate { prefix } else { "" },
            digits,
        ))
    }

    fn float(&self, number: f64) -> Option<String> {
        let size = number.abs();
        let precision = self.precision.unwrap_or(DEFAULT_PRECISION);
        let digits = match self.kind {
            _ if self.is_any_of("bdoxXs") => return None,
            Some('%') => format!("{:.precision$}%", size * 100.0).to_lowercase(),
            _ if !size.is_finite() => float_repr(size),
            Some('f') => format!("{size:.precision$}"),
            Some('e') => {
                let (mantissa, exponent) = mantissa_and_exponent(size, precision);
                format!("{mantissa}e{exponent:+03}")
            }
            None if self.precision.is_none() => float_repr(size),
            kind => format_general(size, precision.max(1), kind.is_none()),
        };
        Some(self.decorate_digits(number.is_sign_negative() && !number.is_nan(), "", digits))
    }

    /// Adds the sign, the separators and the padding.
    fn decorate_digits(&self, negative: bool, prefix: &str, mut digits: String) -> String {
        if let Some(separator) = self.grouping {
            let end = digits.find(|ch: char| !ch.is_ascii_digit()).unwrap_or(digits.len());
            for index in (1..end).rev().skip(2).step_by(3) {
                digits.insert(index, separator);
            }
        }
        let sign = if negative { Some('-') } else { self.sign.filter(|&sign| sign != '-') };
        self.pad(&(String::from_iter(sign) + prefix), &digits, if self.zero { '=' } else { '>' })
    }

    fn pad(&self, prefix: &str, text: &str, default: char) -> String {
        let missing = self.width.saturating_sub(prefix.len() + text.chars().count());
        let counts = match self.align.unwrap_or(default) {
            '<' => [0, 0, missing],
            '^' => [missing / 2, 0, missing - missing / 2],
            '=' => [0, missing, 0],
            _ => [missing, 0, 0],
        };
        let [before, between, after] = counts.map(|count| self.fill.to_string().repeat(count));
        before + prefix + &between + text + &after
    }
}

/// The mantissa with this many decimals, and the exponent.
fn mantissa_and_exponent(number: f64, decimals: usize) -> (String, i32) {
    let text = format!("{number:.decimals$e}");
    let (mantissa, exponent) = text.split_once('e').unwrap_or_default();
    (mantissa.into(), exponent.parse().unwrap_or(0))
}

/// Formats a float with the presentation type `g`. With `keeps_decimal`, fixed notation always has
/// a decimal place, as for a specification without a type.
fn format_general(number: f64, digits: usize, keeps_decimal: bool) -> String {
    let trim = |text: String| {
        if text.contains('.') {
            text.trim_end_matches('0').trim_end_matches('.').into()
        } else {
            text
        }
    };
    let (mantissa, exponent) = mantissa_and_exponent(number, digits - 1);
    if !(-4..digits as i32 - i32::from(keeps_decimal)).contains(&exponent) {
        return format!("{}e{exponent:+03}", trim(mantissa));
    }
    let text = trim(format!("{number:.*}", (digits as i32 - 1 - exponent) as usize));
    if keeps_decimal && !text.contains('.') { text + ".0" } else { text }
}

/// Consumes and returns the first character of `rest`, if it is one of those in `any`.
fn eat(rest: &mut &[char], any: &str) -> Option<char> {
    let (&first, after) = rest.split_first().filter(|(first, _)| any.contains(**first))?;
    *rest = after;
    Some(first)
}

/// Consumes the leading digits of `rest`, and returns their value.
fn eat_digits(rest: &mut &[char]) -> Option<usize> {
    let count = rest.iter().take_while(|ch| ch.is_ascii_digit()).count();
    let (number, after) = rest.split_at(count);
    *rest = after;
    (count > 0).then(|| number.iter().collect::<String>().parse().unwrap_or(usize::MAX))
}
