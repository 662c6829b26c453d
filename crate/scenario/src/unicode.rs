//! Unicode support for labels: NFC normalisation, and the test for combining marks.
//!
//! With the feature `characters`, both come from a crate whose tables take a quarter of a megabyte.
//! The page is built without it, because browsers have the same tables, and must pass the browser's
//! implementations to [`set_functions`].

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

    /// The pair of functions that normalise a text to NFC and test for a combining mark.
    type Functions = (fn(&str) -> String, fn(char) -> bool);

    static FUNCTIONS: OnceLock<Functions> = OnceLock::new();

    /// Installs the functions that normalise a text to NFC and test for a combining mark. Only the
    /// first call has an effect.
    pub fn set_functions(composed: fn(&str) -> String, is_mark: fn(char) -> bool) {
        FUNCTIONS.get_or_init(|| (composed, is_mark));
    }

    pub(crate) fn composed(words: &str) -> String {
        // ASCII text is already in NFC.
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
