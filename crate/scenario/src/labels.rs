//! Validates titles and node names, which come from links and so from untrusted authors. A label
//! must be short and is normalised to NFC. It must not contain invisible characters, or stacks of
//! combining marks that would cover other lines. The page isolates its text direction.

use crate::unicode::{is_combining_mark, to_nfc};

/// The maximum number of combining marks on one character. No writing system needs more.
const MARKS_MAX: usize = 3;
/// The zero-width non-joiner and joiner, which Persian, Indic scripts and emoji need.
const JOINERS: [char; 2] = ['\u{200c}', '\u{200d}'];

/// Returns `text` normalised to NFC. Returns `None` if the result is longer than `max` characters,
/// or contains invisible characters or too many combining marks.
pub fn validate(text: &str, max: usize) -> Option<String> {
    // NFC shortens a text by at most a factor of three, so a longer text can be rejected at once.
    if text.chars().count() > max * 3 {
        return None;
    }
    let text = to_nfc(text);
    let fits = text.chars().count() <= max;
    let is_visible = visible_characters(&text).all(|c| c.is_some());
    (fits && is_visible && !has_too_many_marks(&text)).then_some(text)
}

/// The characters of `text`, with `None` for each invisible one. A joiner counts as visible where
/// it can change a shape: after a character outside ASCII, or between two letters.
fn visible_characters(text: &str) -> impl Iterator<Item = Option<char>> {
    text.char_indices().map(|(at, c)| {
        let joins = |before: char| {
            let is_letter = |it: char| it.is_ascii_alphabetic() || !it.is_ascii();
            let is_inside = is_letter(before) && text[at + c.len_utf8()..].starts_with(is_letter);
            !is_invisible(before) && (!before.is_ascii() || is_inside)
        };
        (!is_invisible(c) || (JOINERS.contains(&c) && text[..at].ends_with(joins))).then_some(c)
    })
}

/// Whether `c` is a control character, a direction override or isolate, a zero-width character, a
/// filler, a tag or a Unicode noncharacter.
fn is_invisible(c: char) -> bool {
    c.is_control()
        || matches!(c, '\u{ad}' | '\u{34f}' | '\u{61c}' | '\u{115f}' | '\u{1160}'
            | '\u{17b4}' | '\u{17b5}' | '\u{180b}'..='\u{180f}' | '\u{200b}'..='\u{200f}'
            | '\u{2028}'..='\u{202e}' | '\u{2060}'..='\u{206f}' | '\u{3164}' | '\u{feff}'
            | '\u{ffa0}' | '\u{fff0}'..='\u{fffb}' | '\u{1d173}'..='\u{1d17a}'
            | '\u{e0000}'..='\u{e0fff}')
        || matches!(u32::from(c) & 0xffff, 0xfffe | 0xffff)
        || matches!(c, '\u{fdd0}'..='\u{fdef}')
}

/// Sanitises user input for quoting in an error message: keeps at most `max` characters, replaces
/// invisible ones with U+FFFD, and drops excess combining marks.
pub fn sanitize(input: &str, max: usize) -> String {
    let mut marks = 0;
    let mut characters = visible_characters(input).map(|c| c.unwrap_or('\u{fffd}')).filter(|&c| {
        marks = count_marks(marks, c);
        marks <= MARKS_MAX
    });
    let mut short: String = characters.by_ref().take(max).collect();
    if characters.next().is_some() {
        short.pop();
        short.push('…');
    }
    short
}

/// The number of combining marks on the current character after `c`, if there were `marks` before.
fn count_marks(marks: usize, c: char) -> usize {
    match c {
        _ if is_combining_mark(c) => marks + 1,
        _ if JOINERS.contains(&c) => marks,
        _ => 0,
    }
}

fn has_too_many_marks(text: &str) -> bool {
    let mut marks = 0;
    text.chars().any(|c| {
        marks = count_marks(marks, c);
        marks > MARKS_MAX
    })
}

#[cfg(test)]
mod tests {
    use super::{sanitize, validate};

    #[test]
    fn a_text_is_composed() {
        assert_eq!(validate("E\u{301}mile", 5).as_deref(), Some("\u{c9}mile"));
        assert_eq!(validate("\u{1112}\u{1161}\u{11ab}", 1).as_deref(), Some("\u{d55c}"));
    }

    #[test]
    fn invisible_characters_and_piles_of_marks_are_refused() {
        let stacked = format!("a{}", "\u{336}".repeat(4));
        for text in ["a\u{0}", "\u{202e}abc", "a\u{200b}b", "\u{feff}a", "\u{e0041}", &stacked] {
            assert_eq!(validate(text, 80), None, "{text:?}");
        }
        assert!(validate(&format!("a{}", "\u{336}".repeat(3)), 80).is_some());
        assert_eq!(validate("abcd", 3), None);
    }

    #[test]
    fn joiners_are_allowed_where_they_shape_the_text() {
        for text in ["علی\u{200c}رضا", "👩\u{200d}💻", "ന്\u{200d}", "Auf\u{200c}lage"]
        {
            assert_eq!(validate(text, 24).as_deref(), Some(text));
            assert_eq!(sanitize(text, 24), text);
        }
        let stacked = format!("a{}", "\u{336}\u{200d}".repeat(4));
        for text in ["\u{200d}", "a\u{200c}", "1\u{200c}2", "é\u{200d}\u{200d}é", &stacked] {
            assert_eq!(validate(text, 24), None, "{text:?}");
        }
    }

    #[test]
    fn an_error_message_repeats_no_invisible_characters_and_no_piles_of_marks() {
        assert_eq!(sanitize("a\u{202e}b\u{1b}[31m", 40), "a\u{fffd}b\u{fffd}[31m");
        assert_eq!(sanitize(&"a\u{301}".repeat(9), 6), "a\u{301}a\u{301}a…");
        assert_eq!(sanitize(&format!("e{}", "\u{301}".repeat(9)), 40), "e\u{301}\u{301}\u{301}");
    }
}
