//! Validates titles and node names, which come from links and so from untrusted authors. A label
//! must be short and is normalised to NFC. It must not contain invisible characters, or stacks of
//! combining marks that would cover other lines. The page isolates its text direction.

use crate::unicode::{composed, is_mark};

/// The maximum number of combining marks on one character. No writing system needs more.
const MARKS_MAX: usize = 3;

/// Returns `text` normalised to NFC. Returns `None` if the result is longer than `max` characters,
/// or contains invisible characters or too many combining marks.
pub fn checked(text: &str, max: usize) -> Option<String> {
    // NFC shortens a text by at most a factor of three, so a longer text can be rejected at once.
    if text.chars().count() > max * 3 {
        return None;
    }
    let text = composed(text);
    let short = text.chars().count() <= max;
    (short && !text.chars().any(invisible) && !has_piles(&text)).then_some(text)
}

/// Whether `c` is a control character, a direction override or isolate, a zero-width character, a
/// filler, a tag or a Unicode noncharacter.
fn invisible(c: char) -> bool {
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
pub fn shown(input: &str, max: usize) -> String {
    let mut marks = 0;
    let mut seen = input.chars().map(|c| if invisible(c) { '\u{fffd}' } else { c }).filter(|&c| {
        marks = if is_mark(c) { marks + 1 } else { 0 };
        marks <= MARKS_MAX
    });
    let mut short: String = seen.by_ref().take(max).collect();
    if seen.next().is_some() {
        short.pop();
        short.push('…');
    }
    short
}

fn has_piles(text: &str) -> bool {
    let mut marks = 0;
    text.chars().any(|c| {
        marks = if is_mark(c) { marks + 1 } else { 0 };
        marks > MARKS_MAX
    })
}

#[cfg(test)]
mod tests {
    use super::{checked, shown};

    #[test]
    fn a_text_is_composed() {
        assert_eq!(checked("E\u{301}mile", 5).as_deref(), Some("\u{c9}mile"));
        assert_eq!(checked("\u{1112}\u{1161}\u{11ab}", 1).as_deref(), Some("\u{d55c}"));
    }

    #[test]
    fn invisible_characters_and_piles_of_marks_are_refused() {
        let stacked = format!("a{}", "\u{336}".repeat(4));
        for text in ["a\u{0}", "\u{202e}abc", "a\u{200b}b", "\u{feff}a", "\u{e0041}", &stacked] {
            assert_eq!(checked(text, 80), None, "{text:?}");
        }
        assert!(checked(&format!("a{}", "\u{336}".repeat(3)), 80).is_some());
        assert_eq!(checked("abcd", 3), None);
    }

    #[test]
    fn an_error_message_repeats_no_invisible_characters_and_no_piles_of_marks() {
        assert_eq!(shown("a\u{202e}b\u{1b}[31m", 40), "a\u{fffd}b\u{fffd}[31m");
        assert_eq!(shown(&"a\u{301}".repeat(9), 6), "a\u{301}a\u{301}a…");
        assert_eq!(shown(&format!("e{}", "\u{301}".repeat(9)), 40), "e\u{301}\u{301}\u{301}");
    }
}
