//! How many cases a long test runs: all with `cargo xtask test --long`, otherwise a sample.

/// Whether long tests run all their cases.
pub(crate) fn is_on() -> bool {
    std::env::var_os("LONG_TESTS").is_some()
}

/// How many of `count` cases to run: all, or a tenth.
pub(crate) fn cases(count: u32) -> u32 {
    if is_on() { count } else { count.div_ceil(10) }
}
