//! Unicode support for labels: NFC normalisation, and the test for combining marks.
//!
//! With the feature `unicode-tables`, both come from a crate whose tables take a quarter of a
//! megabyte. The page is built without it, because browsers have the same tables, and must pass the
//! browser's implementations to [`install_unicode_functions`].

#[cfg(feature = "unicode-tables")]
mod tables {
    use unicode_normalization::UnicodeNormalization;

    /// Normalises a text to NFC.
    pub fn to_nfc(text: &str) -> String {
        if text.is_ascii() { text.into() } else { text.nfc().collect() }
    }

    pub(crate) fn is_combining_mark(c: char) -> bool {
        unicode_normalization::char::is_combining_mark(c)
    }
}

#[cfg(not(feature = "unicode-tables"))]
mod tables {
    use std::sync::OnceLock;

    /// The pair of functions that normalise a text to NFC and test for a combining mark.
    type Functions = (fn(&str) -> String, fn(char) -> bool);

    static FUNCTIONS: OnceLock<Functions> = OnceLock::new();

    /// Installs the functions that normalise a text to NFC and test for a combining mark. Only the
    /// first call has an effect.
    pub fn install_unicode_functions(
        to_nfc: fn(&str) -> String,
        is_combining_mark: fn(char) -> bool,
    ) {
        FUNCTIONS.get_or_init(|| (to_nfc, is_combining_mark));
    }

    /// Normalises a text to NFC.
    pub fn to_nfc(text: &str) -> String {
        // ASCII text is already in NFC.
        match FUNCTIONS.get() {
            Some((to_nfc, _)) if !text.is_ascii() => to_nfc(text),
            _ => text.into(),
        }
    }

    pub(crate) fn is_combining_mark(c: char) -> bool {
        !c.is_ascii() && FUNCTIONS.get().is_some_and(|(_, is_combining_mark)| is_combining_mark(c))
    }
}

#[cfg(not(feature = "unicode-tables"))]
pub use tables::install_unicode_functions;
pub(super) use tables::is_combining_mark;
pub use tables::to_nfc;
