//! Finds the scenario in a share link.

use std::borrow::Cow;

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
