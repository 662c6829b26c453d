//! A scenario that is written and read again is the same scenario. A long test checks this on
//! 100,000 random texts of all algorithms, half of them with a typing error.

use bivouac::scenario::checksum;
use bivouac::{Notice, REGISTRY, Scenario, Source};
use std::collections::BTreeMap;

use crate::support::level;
use crate::support::scenarios::Pick;
use crate::support::texts::{random_text, with_typing_error};

const TEXTS: u32 = 100_000;

/// All values of a scenario, but not which of them were written in its text.
fn meaning(scenario: &Scenario) -> String {
    let all = format!("{scenario:?}");
    all.split_once("settings: ").expect("a field of that name").0.to_owned()
}

/// Reads a text, writes the valid part and reads that again. It must be the same scenario without
/// errors, also with a checksum. Returns whether the whole text was valid.
fn survives_writing(text: &str) -> bool {
    let first = Scenario::read(&REGISTRY, text, Source::File);
    let Some(scenario) = first.scenario else { return false };
    let canonical = scenario.canonical_text();
    let rest = canonical.strip_prefix("v=2&").expect("a version");
    let signed = format!("v=2&c={}&{rest}", checksum(rest));
    for written in [&canonical, &signed] {
        let again = Scenario::read(&REGISTRY, written, Source::File);
        assert!(again.errors.is_empty(), "{text}\n{written}\n{:?}", again.errors);
        let cut = again.notices.iter().any(|notice| {
            !matches!(
                notice,
                Notice::Unknown { .. } | Notice::Misspelt { .. } | Notice::DecimalComma { .. }
            )
        });
        assert!(!cut, "{text}\n{written}\n{:?}", again.notices);
        let same = again.scenario.expect("a scenario");
        assert_eq!(same.canonical_text(), canonical, "{text}");
        assert!(written == &signed || meaning(&same) == meaning(&scenario), "{text}\n{written}");
    }
    let last = canonical.bytes().last().expect("a character");
    assert!(
        last.is_ascii_alphanumeric() || b"=)".contains(&last),
        "chat tools would cut {canonical}"
    );
    first.errors.is_empty()
}

#[test]
fn a_number_of_values_with_a_space_is_that_number() {
    assert!(survives_writing("v=2&alg=program&values=3%20&n=2"));
}

#[test]
fn a_written_scenario_is_read_as_the_same() {
    let mut valid: BTreeMap<String, u64> = BTreeMap::new();
    let texts = u64::from(level::cases(TEXTS));
    for seed in 0..texts / 2 {
        let mut pick = Pick::new(seed);
        let text = random_text(&mut pick);
        if survives_writing(&text) {
            let algorithm = text.split('&').find(|pair| pair.starts_with("alg="));
            *valid.entry(algorithm.expect("an algorithm").to_owned()).or_default() += 1;
        }
        survives_writing(&with_typing_error(&mut pick, &text));
    }
    // Texts with errors alone would say little about the texts that people write.
    assert_eq!(valid.len(), 10, "{valid:?}");
    assert!(valid.values().all(|&count| count > texts / 1000), "{valid:?}");
}
