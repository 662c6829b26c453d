//! How many cases a long test runs: all with `cargo xtask test --long`, otherwise a tenth.

/// How many of `count` cases to run.
pub(crate) fn cases(count: u32) -> u32 {
    if std::env::var_os("LONG_TESTS").is_some() { count } else { count.div_ceil(10) }
}
