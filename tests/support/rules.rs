//! The message of a test that finds another digest than before.

/// Fails unless the digest of a run is the expected one.
pub(crate) fn replays(text: &str, expected: &str, digest: &str) {
    assert_eq!(
        digest, expected,
        "\nThis run has another digest than before:\n{text}\n\nThe engine's rules have changed, so \
         links that people shared would show another run. If that is not intended, correct it. If \
         it is:\n\
         1. raise ENGINE_VERSION in crate/core/src/terms.rs;\n\
         2. keep the older rules callable, for every scenario whose `Scenario::rules()` says so;\n\
         3. `BLESS=1 cargo test --test replay` writes the new tests/golden/rules-N.tsv and leaves \
         the older ones as they are;\n\
         4. say in CHANGELOG.md, under Replay-breaking: \"Rules version N: ...\".\n"
    );
}
