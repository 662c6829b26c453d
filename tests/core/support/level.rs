//! How many cases a test tries. `cargo xtask test` chooses that with the variable `TEST_LEVEL`, which
//! the tests in JavaScript and Python read too.

/// The value for the current level: `quick` by default, `all` with `--all`, and `long` with `--long`.
pub(crate) fn choose<T>(quick: T, all: T, long: T) -> T {
    match std::env::var("TEST_LEVEL").as_deref() {
        Ok("quick") | Err(_) => quick,
        Ok("all") => all,
        Ok("long") => long,
        Ok(other) => panic!("TEST_LEVEL must be quick, all or long, but is \"{other}\""),
    }
}

/// Whether the tests try so few cases that a rare kind of case may not occur.
pub(crate) fn is_quick() -> bool {
    choose(true, false, false)
}

/// Whether the tests try all their cases.
pub(crate) fn is_long() -> bool {
    choose(false, false, true)
}

/// How many of `count` cases to try: a hundredth, a twentieth or all.
pub(crate) fn cases(count: u32) -> u32 {
    count.div_ceil(choose(100, 20, 1))
}

/// The seeds of [`cases`] of `count` random scenarios. They begin at the variable `FIRST_SEED`, which
/// only the weekly workflow sets, and otherwise at 0.
pub(crate) fn seeds(count: u32) -> std::ops::Range<u64> {
    let first = std::env::var("FIRST_SEED").map_or(Ok(0), |text| text.parse());
    let first = first.expect("FIRST_SEED must be a whole number");
    first..first + u64::from(cases(count))
}
