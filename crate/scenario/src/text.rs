//! The low-level syntax of a scenario, `key=value` pairs joined by `&`: splitting,
//! percent-encoding, repairing damaged links, and the checksum. The meaning of keys is defined by
//! the parameter table.

use crate::allowed::Allowed;
use crate::error::{InputError, Reason, WHOLE_SCENARIO_KEY};
use crate::link::Link;
use crate::pairs::{key_and_value, split_pairs};
use std::fmt::Write;

/// Where a scenario's text comes from, which determines whether it must state its version.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Source {
    /// The fragment of a share link. It must begin with its version.
    Link,
    /// A file, a CLI argument, or a line of the CLI's standard input. The version may be omitted.
    File,
}

/// The maximum length of a scenario's text in bytes, whether in a link, in a file or after
/// decompression.
pub const TEXT_MAX: usize = 1024 * 1024;
/// The maximum number of pairs in one text. This exceeds the number of known keys plus preserved
/// unknown keys, so no valid text reaches it.
const PAIRS_MAX: usize = 256;
/// The maximum length of a key, in characters.
const KEY_LENGTH_MAX: usize = 24;

/// A key and the text after its equals sign, still escaped.
pub(crate) type Pair<'a> = (&'a str, &'a str);

/// Splits a text into its pairs. A malformed pair becomes an error, the others remain.
pub(crate) fn split<'a>(text: &'a str, errors: &mut Vec<InputError>) -> Vec<Pair<'a>> {
    if text.len() > TEXT_MAX {
        errors.push(InputError::too_long(WHOLE_SCENARIO_KEY, text.len(), TEXT_MAX));
        return Vec::new();
    }
    let mut pairs: Vec<Pair> = Vec::new();
    for (index, piece) in split_pairs(text).enumerate() {
        let (key, value) = key_and_value(piece);
        if index == PAIRS_MAX {
            let count = split_pairs(text).count().to_string();
            errors.push(InputError::new(
                Reason::TooManyKeys,
                WHOLE_SCENARIO_KEY,
                &count,
                Allowed::Entries { max: PAIRS_MAX },
            ));
            break;
        }
        if !is_key(key) {
            errors.push(InputError::bad_escaped_value(WHOLE_SCENARIO_KEY, piece, Allowed::Pair));
        } else if pairs.iter().any(|(other, _)| *other == key) {
            errors.push(InputError::bad_escaped_value(key, value, Allowed::Once));
        } else {
            pairs.push((key, value));
        }
    }
    pairs
}

/// Whether `text` is a well-formed key: a lower-case letter, followed by lower-case letters, digits
/// or `_`.
fn is_key(text: &str) -> bool {
    text.starts_with(|c: char| c.is_ascii_lowercase())
        && text.bytes().all(|b| matches!(b, b'a'..=b'z' | b'0'..=b'9' | b'_'))
        && text.len() <= KEY_LENGTH_MAX
}

/// Undoes percent-encoding; `None` if a `%` escapes nothing or the bytes are not UTF-8.
pub fn unescape(raw: &str) -> Option<String> {
    let mut bytes = Vec::with_capacity(raw.len());
    let mut rest = raw.as_bytes();
    while let [first, tail @ ..] = rest {
        if *first == b'%' {
            let [high, low, tail @ ..] = tail else { return None };
            bytes.push(parse_hex_digit(*high)? << 4 | parse_hex_digit(*low)?);
            rest = tail;
        } else {
            bytes.push(*first);
            rest = tail;
        }
    }
    String::from_utf8(bytes).ok()
}

fn parse_hex_digit(digit: u8) -> Option<u8> {
    char::from(digit).to_digit(16).map(|digit| digit as u8)
}

/// Percent-encodes all but letters, digits and `-_.~,`.
pub fn escape(text: &str) -> String {
    escape_all_but(text, b"-_.~,")
}

/// Like [`escape`], but keeps parentheses, quotes and `=`, so that schedule entries stay readable.
pub(crate) fn escape_schedule(text: &str) -> String {
    escape_all_but(text, b"-_.~,()'=")
}

/// Like [`escape`], but also encodes commas, for one item of a comma-separated list.
pub(crate) fn escape_item(text: &str) -> String {
    escape_all_but(text, b"-_.~")
}

fn escape_all_but(text: &str, marks: &[u8]) -> String {
    text.bytes().fold(String::with_capacity(text.len()), |mut out, byte| {
        if byte.is_ascii_alphanumeric() || marks.contains(&byte) {
            out.push(char::from(byte));
        } else {
            let _ = write!(out, "%{byte:02X}");
        }
        out
    })
}

/// Percent-encodes the last character of `value` if it is punctuation, because chat programs drop
/// trailing punctuation from links.
pub(crate) fn with_safe_end(mut value: String) -> String {
    match value.pop() {
        Some(last) if !last.is_ascii_alphanumeric() => {
            value.push_str(&format!("%{:02X}", u32::from(last)));
        }
        last => value.extend(last),
    }
    value
}

/// Decodes and re-encodes the value of an unknown key, so that equal values always have the same
/// percent-encoding. Returns `None` if `raw` is badly encoded.
pub(crate) fn normalize_escapes(raw: &str) -> Option<String> {
    let items = raw.split(',').map(|item| Some(escape_item(&unescape(item)?)));
    Some(with_safe_end(items.collect::<Option<Vec<_>>>()?.join(",")))
}

/// Punctuation that often gets attached to the end of a pasted link, and is stripped when the link
/// is repaired. The last entries are the percent-encoded forms that browsers produce.
const TRAILING_PUNCTUATION: [&str; 25] = [
    ")",
    ".",
    ">",
    ",",
    ";",
    ":",
    "!",
    "?",
    "]",
    "'",
    "\"",
    "*",
    "`",
    "»",
    "”",
    "“",
    "’",
    "%3E",
    "%22",
    "%20",
    "%60",
    "%C2%BB",
    "%E2%80%9D",
    "%E2%80%9C",
    "%E2%80%99",
];
/// Damage that other programs do inside a link, as `(damaged text, original text)`.
const LINK_DAMAGE: [(&str, &str); 13] = [
    ("&amp;", "&"),
    ("\\", ""),
    // Remove only the backslashes that Markdown puts before punctuation. Others may be part of a
    // Python program.
    ("%5C_", "_"),
    ("%5C&", "&"),
    ("%5C=", "="),
    ("%5C.", "."),
    ("%5C-", "-"),
    ("\u{200b}", ""),
    ("%E2%80%8B", ""),
    ("\u{feff}", ""),
    ("%EF%BB%BF", ""),
    ("\u{ad}", ""),
    ("%C2%AD", ""),
];

/// Undoes the damage that chat and mail programs do inside a link.
pub(crate) fn without_inner_damage(text: &str) -> String {
    let mut plain: String = text.lines().map(str::trim).collect();
    for (damaged, original) in LINK_DAMAGE {
        plain = plain.replace(damaged, original);
    }
    // The whole text may have been percent-encoded, including its `&` and `=` separators.
    for (escaped, original) in [("%26", "&"), ("%3D", "=")] {
        if !plain.contains(original) {
            plain = plain.replace(escaped, original).replace(&escaped.to_lowercase(), original);
        }
    }
    plain
}

/// Undoes all damage that chat and mail programs do to links. Returns `None` if nothing was changed.
pub fn repair_link(text: &str) -> Option<String> {
    let plain = without_inner_damage(text);
    let mut trimmed = plain.as_str();
    // Strip only unbalanced `)`, because a schedule entry may legitimately end with one.
    let mut unmatched = trimmed.matches(')').count().saturating_sub(trimmed.matches('(').count());
    while let Some(shorter) =
        TRAILING_PUNCTUATION.iter().find_map(|tail| trimmed.strip_suffix(tail))
    {
        if trimmed.ends_with(')') {
            let Some(fewer) = unmatched.checked_sub(1) else { break };
            unmatched = fewer;
        }
        trimmed = shorter;
    }
    // The damage may have hidden the page's parameters from whoever should have removed them.
    (trimmed.len() < text.len()).then(|| Link::split(trimmed).text)
}

/// Two guesses at the original of a text that a mail filter has percent-encoded a second time: the
/// filter changed either all escapes or only those of spaces. A Python program may itself contain
/// `%20`, so a guess is used only if the checksum confirms it.
pub fn without_double_escapes(text: &str) -> [String; 2] {
    [text.replace("%25", "%"), text.replace("%2520", "%20")]
}

/// Computes the checksum of a link from its pairs other than `v` and `c`: the low 16 bits of
/// FNV-1a-32, as four hex digits. The pairs are percent-decoded first, because browsers and other
/// programs add escapes.
pub fn checksum(pairs: &str) -> String {
    let hash = unescape(pairs)
        .as_deref()
        .unwrap_or(pairs)
        .bytes()
        .fold(0x811c_9dc5_u32, |hash, byte| (hash ^ u32::from(byte)).wrapping_mul(0x0100_0193));
    format!("{:04x}", hash & 0xffff)
}
