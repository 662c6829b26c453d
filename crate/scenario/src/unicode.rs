//! Facts about characters from the tables of Unicode: how they are composed (NFC), and which ones
//! are marks on others.
//!
//! The tables come from a crate that has a quarter of a megabyte. The page does not need it,
//! because browsers have the same tables. If the feature `characters` is off, [`set_functions`]
//! must be called with functions of the browser.

#[cfg(feature = "characters")]
mod tables {
    use unicode_normalization::UnicodeNormalization;

    pub(crate) fn composed(words: &str) -> String {
        words.nfc().collect()
    }

    pub(crate) fn is_mark(c: char) -> bool {
        unicode_normalization::char::is_combining_mark(c)
    }
}

#[cfg(not(feature = "characters"))]
mod tables {
    use std::sync::OnceLock;

    /// Composes a text; says whether a character is a mark.
    type Functions = (fn(&str) -> String, fn(char) -> bool);

    static FUNCTIONS: OnceLock<Functions> = OnceLock::new();

    /// Sets the functions that compose a text and say whether a character is a mark. Only the first
    /// call has an effect.
    pub fn set_functions(composed: fn(&str) -> String, is_mark: fn(char) -> bool) {
        FUNCTIONS.get_or_init(|| (composed, is_mark));
    }

    pub(crate) fn composed(words: &str) -> String {
        // ASCII is composed already.
        match FUNCTIONS.get() {
            Some((composed, _)) if !words.is_ascii() => composed(words),
            _ => words.into(),
        }
    }

    pub(crate) fn is_mark(c: char) -> bool {
        !c.is_ascii() && FUNCTIONS.get().is_some_and(|(_, is_mark)| is_mark(c))
    }
}

#[cfg(not(feature = "characters"))]
pub use tables::set_functions;
pub(super) use tables::{composed, is_mark};
