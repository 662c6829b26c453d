//! Converts values to strings: `str`, `repr`, and previews, which run no code of the program.

use super::Evaluator;
use super::convert::STR_BYTES_MAX;
use crate::cost;
use crate::error::{Problem, Result, unsupported};
use crate::heap::{Object, View};
use crate::library::Module;
use crate::value::{Category, Value};

/// The maximum nesting depth of a value that can be converted to a string.
const DEPTH_MAX: u32 = 20;
/// The maximum length of a preview, in characters.
const PREVIEW_MAX: usize = 200;

#[derive(Default)]
struct Writer {
    text: String,
    depth: u32,
    is_preview: bool,
}

impl Writer {
    fn is_full(&self) -> bool {
        self.text.len()
            > if self.is_preview { char::MAX_LEN_UTF8 * PREVIEW_MAX } else { STR_BYTES_MAX }
    }

    /// How many items of a collection need to be written. A preview would cut off any further ones.
    fn items_max(&self) -> usize {
        if self.is_preview { PREVIEW_MAX } else { usize::MAX }
    }
}

impl Evaluator<'_> {
    /// A value as `str` writes it.
    pub(crate) fn str(&mut self, value: Value) -> Result<String> {
        if let Some(text) = self.special_string(value, "__str__", &[])? {
            return Ok(text);
        }
        match self.as_str(value) {
            Some(text) => self.spend(text.len() / cost::BYTES_PER_STEP).map(|()| text.to_string()),
            None => self.repr(value),
        }
    }

    /// A value as `repr` writes it, but without addresses.
    pub(super) fn repr(&mut self, value: Value) -> Result<String> {
        let mut out = Writer::default();
        self.write(value, &mut out)?;
        self.spend(out.text.len() / cost::BYTES_PER_STEP)?;
        Ok(out.text)
    }

    /// Formats a value for error messages and for the page, cut to `PREVIEW_MAX` characters. It
    /// runs no Python code and charges no steps, so it cannot affect the run.
    pub(crate) fn preview(&mut self, value: Value) -> String {
        let mut out = Writer { is_preview: true, ..Writer::default() };
        if self.write(value, &mut out).is_err() || out.text.chars().count() > PREVIEW_MAX {
            return out.text.chars().take(PREVIEW_MAX - 1).chain(['…']).collect();
        }
        out.text
    }

    /// Calls a special method that must return a string, if the value has it.
    pub(super) fn special_string(
        &mut self,
        value: Value,
        name: &str,
        args: &[Value],
    ) -> Result<Option<String>> {
        let result = self.call_special(value, name, args)?;
        result.map(|result| self.str_argument(name, &[result], 0)).transpose()
    }

    fn write(&mut self, value: Value, out: &mut Writer) -> Result<()> {
        if out.depth > DEPTH_MAX {
            return Err(Problem::TooDeep.into());
        }
        if out.is_full() {
            return Err(Problem::TooLarge.into());
        }
        if !out.is_preview
            && let Some(text) = self.special_string(value, "__repr__", &[])?
        {
            out.text += &text;
            return Ok(());
        }
        out.depth += 1;
        self.nested(|inner| inner.write_structure(value, out))?;
        out.depth -= 1;
        Ok(())
    }

    fn write_structure(&mut self, value: Value, out: &mut Writer) -> Result<()> {
        let max = out.items_max();
        let first = |items: &[Value]| items[..items.len().min(max)].to_vec();
        let (items, ends) = match self.as_object(value) {
            Some(Object::List(items)) => (first(items), ["[", "]"]),
            Some(Object::Tuple(items)) => {
                (first(items), ["(", if items.len() == 1 { ",)" } else { ")" }])
            }
            Some(Object::Set(set)) if set.len() > 0 => (
                set.first_elements(max),
                if set.immutable { ["frozenset({", "})"] } else { ["{", "}"] },
            ),
            Some(Object::Dict(dict)) => {
                return self.write_pairs(
                    dict.entries().take(max).collect(),
                    ["{", "}"],
                    ["", ": ", ""],
                    out,
                );
            }
            Some(&Object::View(view, dict)) => {
                let entries = self.dict(dict).entries().take(max).collect::<Vec<_>>();
                match view {
                    View::Keys => {
                        (entries.iter().map(|entry| entry.0).collect(), ["dict_keys([", "])"])
                    }
                    View::Values => {
                        (entries.iter().map(|entry| entry.1).collect(), ["dict_values([", "])"])
                    }
                    View::Items => {
                        return self.write_pairs(
                            entries,
                            ["dict_items([", "])"],
                            ["(", ", ", ")"],
                            out,
                        );
                    }
                }
            }
            Some(Object::Instance(_)) if out.is_preview => return self.write_state(value, out),
            Some(Object::Record(..)) if !out.is_preview => {
                self.complete_fields(value)?;
                return self.write_state(value, out);
            }
            Some(Object::Instance(instance)) if let Some(plain) = instance.plain => {
                return self.write(plain, out);
            }
            _ => return self.atom_repr(value, out).map(|text| out.text += &text),
        };
        self.write_each(items, ends, out, Self::write)
    }

    fn write_each<T>(
        &mut self,
        items: Vec<T>,
        brackets: [&str; 2],
        out: &mut Writer,
        write: impl Fn(&mut Self, T, &mut Writer) -> Result<()>,
    ) -> Result<()> {
        // Charge for the copy of the items. An item's `__repr__` may format the whole collection
        // again, so there can be many copies at once.
        if !out.is_preview {
            self.spend(items.len() / cost::ITEMS_PER_STEP)?;
        }
        let [open, close] = brackets;
        out.text += open;
        for (index, item) in items.into_iter().enumerate() {
            out.text += if index > 0 { ", " } else { "" };
            write(self, item, out)?;
        }
        out.text += close;
        Ok(())
    }

    fn write_pairs(
        &mut self,
        pairs: Vec<(Value, Value)>,
        ends: [&str; 2],
        punctuation: [&str; 3],
        out: &mut Writer,
    ) -> Result<()> {
        let [before, between, after] = punctuation;
        self.write_each(pairs, ends, out, |inner, (key, value), out| {
            out.text += before;
            inner.write(key, out)?;
            out.text += between;
            inner.write(value, out)?;
            out.text += after;
            Ok(())
        })
    }

    /// Writes an instance or a record as its class name and its attributes, such as
    /// `Ballot(number=1)`.
    fn write_state(&mut self, value: Value, out: &mut Writer) -> Result<()> {
        out.text += &self.class_name(value);
        if let Some(member) = self.member_name(value) {
            out.text.extend([".", &member]);
            return Ok(());
        }
        let (plain, attributes) = self.instance_state(value);
        let attributes = attributes.into_iter().map(|(name, value)| (Some(name), value));
        let items = plain.map(|plain| (None, plain)).into_iter().chain(attributes).collect();
        self.write_each(items, ["(", ")"], out, |inner, (name, value), out| {
            out.text.extend(name.map(|name| format!("{name}=")));
            inner.write(value, out)
        })
    }

    fn atom_repr(&self, value: Value, out: &Writer) -> Result<String> {
        Ok(match (value, self.as_object(value)) {
            (Value::None, _) => "None".into(),
            (Value::False, _) => "False".into(),
            (Value::True, _) => "True".into(),
            (Value::Int(int), _) => int.to_string(),
            (Value::Float(number), _) => float_repr(number.get()),
            (Value::Builtin(builtin), _)
                if out.is_preview || builtin.category() == Category::Constant =>
            {
                builtin.name().into()
            }
            (Value::Builtin(builtin), _) if builtin.is_type() => {
                format!("<class '{}'>", builtin.name())
            }
            (Value::Object(handle), Some(Object::Class(class))) => match handle.module() {
                Module::MAIN => format!("<class 'program.{}'>", class.name),
                Module::BUILTINS => format!("<class '{}'>", class.name),
                module => format!("<class '{}.{}'>", module.name(), class.name),
            },
            (_, Some(Object::Str(text))) => str_repr(
                &text[..text
                    .floor_char_boundary(out.items_max().saturating_mul(char::MAX_LEN_UTF8))],
            ),
            (_, Some(Object::Big(int))) => int.to_string(),
            (_, Some(Object::Set(_))) => format!("{}()", self.type_name(value)),
            (_, Some(Object::Range([from, to, 1]))) => format!("range({from}, {to})"),
            (_, Some(Object::Range([from, to, step]))) => format!("range({from}, {to}, {step})"),
            (_, Some(Object::Instance(_))) => format!("<{} object>", self.class_name(value)),
            _ if out.is_preview => self.type_name(value).into(),
            _ => return Err(unsupported(&format!("print({})", self.type_name(value))).into()),
        })
    }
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

/// Whether `repr` leaves `ch` unescaped. Python escapes Unicode's categories Other and Separator,
/// apart from the space.
fn is_printable(ch: char) -> bool {
    use unicode_properties::GeneralCategoryGroup::{Other, Separator};
    use unicode_properties::UnicodeGeneralCategory;
    ch == ' ' || !matches!(ch.general_category_group(), Other | Separator)
}

/// Formats a float like Python's `repr`: with the fewest digits that identify it, and with an
/// exponent if it is very large or very small.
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
