//! Malicious and damaged links. Each case of tests/data/hostile/links.json is read here, under Node
//! and in browsers, and must give the same error codes everywhere. `BLESS=1 cargo test --test core
//! hostile` writes the codes again.

use crate::support::repository;
use bivouac::{Preview, REGISTRY, Run, Source, preview};
use serde_json::{Value, json};
use std::fs;
use std::path::PathBuf;

use crate::support::fuzzed;

fn path(name: &str) -> PathBuf {
    repository::path("tests/data/hostile").join(name)
}

fn table(name: &str) -> Value {
    let text = fs::read_to_string(path(name)).expect("a file of tests/data/hostile");
    serde_json::from_str(&text).expect("JSON")
}

fn cases() -> Vec<Value> {
    table("links.json").as_array().expect("a list of cases").clone()
}

/// The text of a case, extended with the letter a to the length that the case names.
fn text(case: &Value) -> String {
    let mut text = case["input"].as_str().expect("an input").to_owned();
    let length = case["pad"].as_u64().unwrap_or(0) as usize;
    text.extend(std::iter::repeat_n('a', length.saturating_sub(text.len())));
    text
}

/// Each code once, first those of errors, in the order of their messages.
fn codes(preview: &Preview) -> Vec<String> {
    let code = |message: Value| message["code"].as_str().expect("a code").to_owned();
    let errors = preview.errors.iter().map(|error| code(json!(error)));
    let mut codes = Vec::new();
    for code in errors.chain(preview.notices.iter().map(|notice| code(json!(notice)))) {
        if !codes.contains(&code) {
            codes.push(code);
        }
    }
    codes
}

/// Writes one case in each line, so that people can read the file.
fn bless(cases: &[Value]) {
    let line = |case: &Value| {
        let preview = preview(&REGISTRY, &text(case), Source::Link);
        let quoted = |value: &Value| serde_json::to_string(value).expect("JSON").replace(',', ", ");
        let pad = case["pad"].as_u64().map_or(String::new(), |pad| format!("\"pad\": {pad}, "));
        format!(
            "  {{\"case\": {}, \"input\": {}, {pad}\"codes\": {}, \"opens\": {}}}",
            case["case"],
            case["input"],
            quoted(&json!(codes(&preview))),
            preview.parsed.is_some(),
        )
    };
    let lines: Vec<String> = cases.iter().map(line).collect();
    fs::write(path("links.json"), format!("[\n{}\n]\n", lines.join(",\n")))
        .expect("the cases can be written");
}

#[test]
fn every_case_has_its_codes() {
    if std::env::var_os("BLESS").is_some() {
        bless(&cases());
    }
    let cases = cases();
    assert!(cases.len() >= 60, "{} cases", cases.len());
    for case in &cases {
        let preview = preview(&REGISTRY, &text(case), Source::Link);
        assert_eq!(json!(codes(&preview)), case["codes"], "{}", case["case"]);
        assert_eq!(json!(preview.parsed.is_some()), case["opens"], "{}", case["case"]);
    }
}

/// Runs the fuzz targets with the inputs that fuzzing kept and with every hostile link.
#[test]
#[ignore = "slow"]
fn the_fuzz_targets_pass_with_kept_inputs() {
    let kept = table("fuzzed.json");
    for (name, target) in [
        ("link", fuzzed::link as fn(&[u8])),
        ("file", fuzzed::file),
        ("edge_list", fuzzed::edge_list),
        ("message", fuzzed::message),
        ("run", fuzzed::run),
        ("python", fuzzed::python),
        ("statements", fuzzed::statements),
    ] {
        let kept = kept[name].as_array().expect("a list of texts").iter();
        let kept = kept.map(|text| text.as_str().expect("a text").to_owned());
        for text in kept.chain(cases().iter().map(text)) {
            target(text.as_bytes());
        }
    }
}

/// Errors quote only a short part of the input, without invisible characters, so that they stay
/// readable.
#[test]
fn no_message_repeats_more_than_sixty_characters_or_anything_invisible() {
    for case in cases() {
        for error in preview(&REGISTRY, &text(&case), Source::Link).errors {
            for repeated in [&error.key, &error.got] {
                assert!(repeated.chars().count() <= 60, "{error:?}");
                assert!(!repeated.chars().any(char::is_control), "{error:?}");
            }
        }
    }
}

/// A scenario that opens can be run, or is refused for its cost. Its canonical text does not change
/// when it is read and written again.
#[test]
fn a_scenario_that_opens_runs_and_keeps_its_text() {
    for case in cases() {
        let Some(parsed) = preview(&REGISTRY, &text(&case), Source::Link).parsed else { continue };
        let again = preview(&REGISTRY, &parsed.scenario, Source::Link);
        assert!(
            codes(&again)
                .iter()
                .all(|code| ["E_COST", "UNKNOWN", "MISSPELT", "GROUPS"].contains(&code.as_str())),
            "{case}"
        );
        assert_eq!(again.parsed.map(|parsed| parsed.scenario), Some(parsed.scenario.clone()));
        if again.ok {
            let run = Run::start_from_text(&REGISTRY, &parsed.scenario)
                .expect("a previewed scenario")
                .finish();
            assert_ne!(run.trace().digest(), "");
        }
    }
}

#[test]
fn spaces_and_line_ends_around_a_text_are_ignored() {
    let text = "v=2&alg=om&n=4&title=A%20";
    for around in [format!(" {text}\n"), format!("\r\n{text}\t")] {
        let preview = preview(&REGISTRY, &around, Source::Link);
        assert_eq!(codes(&preview), [""; 0]);
        assert_eq!(preview.parsed.map(|parsed| parsed.scenario).as_deref(), Some(text));
    }
}

/// Reading the longest text must not be slow.
#[test]
fn the_longest_file_is_read_and_one_byte_more_is_refused() {
    let fill = |head: &str, piece: &str, length: usize| {
        head.to_owned() + &piece.repeat((length - head.len()) / piece.len())
    };
    let length = bivouac::TEXT_MAX;
    for piece in ["&", "=", "%", "&a", "&A", "é", "a,", "%41", "&amp;", "drop-0-to-1,", ")"] {
        for head in ["alg=om&n=4&schedule=", "alg=om&n=4&title=", "alg=om&n=4&x_a=", ""] {
            let text = fill(head, piece, length);
            assert!(
                !codes(&preview(&REGISTRY, &text, Source::File)).contains(&"E_LONG".to_owned()),
                "{head}{piece}"
            );
        }
    }
    let text = fill("alg=om&n=4&x_a=", "a", length + 1);
    assert_eq!(codes(&preview(&REGISTRY, &text, Source::File)), ["E_LONG"]);
}

/// A document or a mail may break a long text into lines. Browsers remove line breaks.
#[test]
fn a_text_that_was_broken_into_lines_is_repaired() {
    let broken = preview(&REGISTRY, "v=2&alg=om&n=4&fau\n  lty=3", Source::Link);
    assert_eq!(codes(&broken), ["REPAIRED"]);
    assert_eq!(broken.parsed.expect("a scenario").scenario, "v=2&alg=om&n=4&faulty=3");
}

#[test]
fn a_repair_keeps_the_backslashes_of_a_program() {
    let text =
        "v=2&alg=program&n=4&py=def%20start%28me%29%3A%20print%28%27a%5Cn%27%29&graph_seed=1";
    let scenario =
        |text: &str| preview(&REGISTRY, text, Source::Link).parsed.expect("a scenario").scenario;
    assert_eq!(scenario(&text.replace('_', "%5C_")), scenario(text));
}

#[test]
fn a_damaged_link_keeps_the_parameters_of_the_page() {
    let link = "v=2&alg=om&n=4&view=many-runs&against=t=0..1";
    for damaged in
        [link.replace('&', "&amp;"), link.replace('-', "\\-"), link.replace('a', "a\u{200b}")]
    {
        let page = bivouac::scenario::Link::read(&format!("https://host.example/#{damaged}")).page;
        assert_eq!(page.to_string(), "view=many-runs&against=t=0..1", "{damaged}");
    }
}
