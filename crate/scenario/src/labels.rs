//! Checks titles and names, because strangers write them and other people read them. They are
//! short, composed (NFC), and have no invisible characters and no piles of marks that cover other
//! lines. The page isolates their direction of writing from the text around them.

use crate::unicode::{composed, is_mark};

/// The most marks on one character. No script needs more.
const MARKS_MAX: usize = 3;

/// The composed text. `None` if it is longer than `max` characters, or has invisible characters or
/// piles of marks.
pub fn checked(text: &str, max: usize) -> Option<String> {
    // Composing makes a text at most three times shorter, so a longer text need not be composed.
    if text.chars().count() > max * 3 {
        return None;
    }
    let text = composed(text);
    let short = text.chars().count() <= max;
    (short && !text.chars().any(invisible) && !has_piles(&text)).then_some(text)
}

/// Control characters, direction overrides and isolates, zero-width characters, fillers, tags, and
/// numbers that Unicode never uses for characters.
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

/// A part of the input as an error message repeats it: at most `max` characters, with a replacement
/// character for each invisible one, and without piles of marks.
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
