//! A decimal comma, as in `power=0,4`, gives an error or a notice. It is never silently a list.

use bivouac::scenario::ParamType;
use bivouac::{REGISTRY, Scenario, Source, preview};
use serde_json::json;
use std::collections::BTreeSet;

use crate::support::command::call;

/// The number that a notice about `text` suggests.
fn suggestion(text: &str) -> Option<String> {
    let notices = preview(&REGISTRY, text, Source::File).notices;
    let notice = notices.iter().map(|it| json!(it)).find(|it| it["code"] == "DECIMAL_COMMA")?;
    notice["meant"].as_str().map(String::from)
}

/// Tries each declared key of each algorithm with each kind of decimal number that its type takes.
/// With two nodes and two values, a list of two numbers has the right length.
#[test]
fn no_key_that_takes_decimals_accepts_a_decimal_comma_silently() {
    let algorithms = REGISTRY.params.find("alg", "").map(|param| param.kind);
    let Some(ParamType::Choice { values: algorithms }) = algorithms else { panic!("no choice") };
    let mut noticed = BTreeSet::new();
    for param in REGISTRY.params.all() {
        let key = param.key;
        let is_text = matches!(param.kind, ParamType::Text { .. } | ParamType::Labels { .. });
        for meant in ["0.4", "0.05", "0.250", "37.5%", "1.5ms"] {
            if is_text || param.kind.read(key, meant, None).is_err() {
                continue;
            }
            for algorithm in algorithms.iter().filter(|name| param.belongs_to(name)) {
                let faulty = if key == "t" { "" } else { "&t=1" };
                let text = format!("alg={algorithm}&n=2{faulty}&{key}={}", meant.replace('.', ","));
                if Scenario::parse(&REGISTRY, &text).is_ok() {
                    assert_eq!(suggestion(&text).as_deref(), Some(meant), "{text}");
                    noticed.insert(key);
                }
            }
        }
    }
    assert_eq!(noticed, BTreeSet::from(["power", "shares"]));
}

#[test]
fn a_list_that_does_not_look_like_a_share_gets_no_notice() {
    for list in ["40,60", "1,0", "3,1", "0.4,0.6", "0,0.4", "40%,60%", "0,100", "0,1000", "0, 4"] {
        assert_eq!(suggestion(&format!("alg=lottery&n=2&t=1&power={list}")), None, "{list}");
    }
    for rest in ["n=3&power=0,4,6", "n=5&faulty=0,4", "n=2&regions=0,4", "n=2&title=0,4"] {
        assert_eq!(suggestion(&format!("alg=lottery&{rest}")), None, "{rest}");
    }
}

#[test]
fn each_subcommand_suggests_the_point_and_still_reads_a_list() {
    for verb in [&["run"][..], &["sweep", "--seeds", "1"], &["check", "--runs", "1"]] {
        let answer = call(&[verb, &["lottery", "n=2", "t=1", "power=0,4"]].concat(), "");
        assert!(answer.err.contains("write 0.4."), "{verb:?}: {}", answer.err);
    }
    let answer = call(&["run", "lottery", "n=2", "t=1", "power=0%2C4"], "");
    assert!(answer.code == 0 && answer.out.contains("&power=0,4\n"), "{}", answer.out);
    assert!(answer.err.contains("write 0.4."), "{}", answer.err);
}
