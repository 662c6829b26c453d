//! How many cases a long test runs: all with `cargo xtask test --long`, otherwise a sample.

/// Whether long tests run all their cases.
pub(crate) fn is_on() -> bool {
    std::env::var_os("LONG_TESTS").is_some()
}

/// How many of `count` cases to run: all, or a tenth.
pub(crate) fn cases(count: u32) -> u32 {
    if is_on() { count } else { count.div_ceil(10) }
}

/// The seeds of `count` random scenarios, or of a tenth of them. They begin at the variable
/// `FIRST_SEED`, which only the weekly workflow sets, and otherwise at 0.
pub(crate) fn seeds(count: u32) -> std::ops::Range<u64> {
    let first = std::env::var("FIRST_SEED").map_or(Ok(0), |text| text.parse());
    let first = first.expect("FIRST_SEED must be a whole number");
    first..first + u64::from(cases(count))
}
