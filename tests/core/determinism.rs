//! A scenario determines its run. The digests of the examples and of tests/data/scenarios are in
//! tests/data/golden/digests.tsv. This test compares them natively, in debug and release builds.
//! The tests of the page compare them under Node and in three browsers. `BLESS=1 cargo test` writes
//! the file again.

use crate::support::repository;
use crate::support::scenarios::buffer;
use bivouac::generals::GeneralsExtension;
use bivouac::trace::Record;
use bivouac::{REGISTRY, Run, Scenario, Source, Verdict, preview};
use std::collections::BTreeMap;
use std::fmt::Write;
use std::fs;

/// The examples and the further scenarios by name.
fn scenarios() -> BTreeMap<String, String> {
    ["crate/core/examples", "tests/data/scenarios"]
        .into_iter()
        .flat_map(|folder| fs::read_dir(repository::path(folder)).expect("a folder of scenarios"))
        .map(|file| file.expect("a file").path())
        .filter(|path| path.extension().is_some_and(|ending| ending == "bivouac"))
        .map(|path| {
            let name = path.file_stem().expect("a name").to_string_lossy().into_owned();
            (name, fs::read_to_string(&path).expect("a readable scenario").trim().to_owned())
        })
        .collect()
}

/// A line of the file: name, digest, canonical text. A scenario refused for its cost has no digest.
fn line(name: &str, text: &str) -> String {
    let digest = match Run::start_from_text(&REGISTRY, text) {
        Ok(run) => run.finish().report().digest,
        Err(errors) if errors.iter().all(|error| error.code == "E_COST") => "-".into(),
        Err(errors) => panic!("{name}: {errors:?}"),
    };
    let canonical = Scenario::parse(&REGISTRY, text).expect("a valid scenario").canonical_text();
    format!("{name}\t{digest}\t{canonical}\n")
}

#[test]
fn the_digests_of_the_scenarios_do_not_change() {
    let lines = scenarios().iter().fold(String::new(), |mut out, (name, text)| {
        out.write_str(&line(name, text)).expect("a string takes all");
        out
    });
    let path = repository::path("tests/data/golden/digests.tsv");
    if std::env::var_os("BLESS").is_some() {
        fs::write(&path, &lines).expect("the file can be written");
    }
    let golden = fs::read_to_string(&path).expect("tests/data/golden/digests.tsv");
    assert_eq!(lines, golden, "run with BLESS=1 if the change is intended, and review the diff");
}

#[test]
fn the_texts_of_the_scenarios_are_canonical() {
    for (name, text) in scenarios() {
        assert_eq!(
            Scenario::parse(&REGISTRY, &text).expect("a valid scenario").canonical_text(),
            text,
            "{name}"
        );
    }
}

/// These runs end as the theory says.
#[test]
fn scenarios_of_the_generals_end_as_the_theory_says() {
    let said = |name: &str| {
        let run = Run::start_from_text(&REGISTRY, &scenarios()[name]).expect("a run").finish();
        GeneralsExtension::of(&run.report()).expect("generals").clone()
    };
    let (held, violated) = (Verdict::Held, Verdict::Violated);
    assert_eq!(said("three-m").recursive.agreement, violated);
    assert_eq!(said("three-m-plus-one").recursive.agreement, held);
    assert_eq!(said("three-one").recursive.validity, Verdict::Violated);
    assert_eq!(said("four-one").recursive.validity, Verdict::Held);
    let seven = said("seven-two");
    assert_eq!((seven.flat.validity, seven.recursive.validity), (Verdict::Violated, Verdict::Held));
    let split = said("split-commander");
    assert_eq!((split.flat.agreement, split.recursive.agreement), (violated, held));
}

#[test]
fn the_same_scenario_has_the_same_trace_each_time() {
    for text in scenarios().into_values() {
        if let (Ok(one), Ok(two)) =
            (Run::start_from_text(&REGISTRY, &text), Run::start_from_text(&REGISTRY, &text))
        {
            assert_eq!(buffer(&one.finish()), buffer(&two.finish()), "{text}");
        }
    }
}

/// In the generals notebook, a run changes the list of generals for the next one, so (4,1) differs
/// when it is run twice.
#[test]
fn a_run_does_not_change_the_next_one() {
    let text = "v=2&alg=om&n=4&t=1&rule=flat&tie=first";
    let first =
        Run::start_from_text(&REGISTRY, text).expect("a valid scenario").finish().report().digest;
    let second =
        Run::start_from_text(&REGISTRY, text).expect("a valid scenario").finish().report().digest;
    assert_eq!(first, second);
}

/// With the feature `std`, num-traits would use the mathematical functions of each platform instead
/// of libm. Then the same scenario could differ between the command and the page.
#[test]
fn random_numbers_use_libm_on_every_platform() {
    let mut meta = std::process::Command::new(env!("CARGO"));
    meta.args(["tree", "--workspace", "--locked", "--edges", "features", "--invert", "num-traits"]);
    let tree = meta.current_dir(repository::ROOT).output().expect("cargo runs");
    let text = String::from_utf8_lossy(&tree.stdout);
    assert!(text.contains("num-traits feature \"libm\""), "{text}");
    assert!(!text.contains("num-traits feature \"std\""), "{text}");
    assert!(!text.contains("rand_distr feature \"std\""), "{text}");
}

/// These keys describe the run for people and do not change it.
#[test]
fn titles_names_and_the_moment_do_not_change_the_digest() {
    let digest = |text: &str| {
        Run::start_from_text(&REGISTRY, text).expect("a valid text").finish().report().digest
    };
    let plain = digest("v=2&alg=om&n=4&t=1");
    assert_eq!(plain, digest("v=2&alg=om&n=4&t=1&at=0.099ms&title=A&names=B,C&x_y=z"));
    assert_ne!(plain, digest("v=2&alg=om&n=4&t=1&seed=2"));
}

/// If the number of messages is random, it must be between a tenth of the estimate and ten times
/// the estimate.
#[test]
fn an_estimate_is_near_what_is_sent() {
    let others = [
        "alg=lottery&n=3",
        "alg=lottery&n=3&gossip=push&ttl=6",
        "alg=neighbours&n=250&graph=random&t=0",
        "alg=lottery&n=16&schedule=isolate-1-at-1s",
        "alg=lottery&n=3&schedule=isolate-1-at-1s,heal-at-1000s",
        "alg=gossip&n=100&gossip=push",
        "alg=gossip&n=50&gossip=flood",
        "alg=gossip&n=128",
        "alg=ben-or&n=60&t=5",
        "alg=neighbours&n=25&noise=0.1",
        "alg=lottery&n=9&draw=manual&client=honest&payments=300&schedule=win-0-at-1s",
    ];
    let texts = scenarios().into_values();
    for text in texts.chain(others.map(String::from)) {
        let cost = preview(&REGISTRY, &text, Source::File).parsed.expect("a valid scenario").cost;
        let scenario = Scenario::parse(&REGISTRY, &text).expect("a valid scenario");
        let Ok(run) = Run::start(scenario, Record::Totals) else {
            assert!(cost.exact, "{text} is refused for {}", cost.messages);
            continue;
        };
        // The estimate says whether a trace has room for the messages.
        if !run.trace().has_messages() {
            continue;
        }
        let sent = f64::from(run.finish().trace().tally().sent);
        let estimate: f64 = cost.messages.parse().expect("a number");
        let fits =
            if cost.exact { sent <= estimate } else { (0.1..=10.0).contains(&(estimate / sent)) };
        assert!(fits, "{text}: {estimate} instead of {sent}");
    }
}

/// If a run would be too large for a trace, its error names settings that would help.
#[test]
fn a_refused_estimate_names_settings_that_help() {
    let text = "alg=lottery&n=500&gossip=push&ttl=9";
    let preview = preview(&REGISTRY, text, Source::File);
    let cost = preview.parsed.expect("a valid scenario").cost;
    assert!(!cost.exact && cost.nearest.iter().any(|near| near.key == "ttl"), "{cost:?}");
    for near in cost.nearest {
        let pairs = text.split('&').filter(|pair| !pair.starts_with(&format!("{}=", near.key)));
        let smaller =
            format!("{}&{}={}", pairs.collect::<Vec<_>>().join("&"), near.key, near.value);
        assert!(bivouac::preview(&REGISTRY, &smaller, Source::File).ok, "{smaller}");
    }
}
