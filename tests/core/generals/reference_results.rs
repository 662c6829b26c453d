//! Compares the command with results of the generals notebook and of an independent implementation
//! of OM(m). Each case is passed to the command as a line of text, and its report is read as JSON.

use crate::support::repository;
use bivouac::REGISTRY;
use serde_json::Value;

use crate::support::command::{error_of, reports};
use crate::support::scenarios::lie;

fn fixture(name: &str) -> Value {
    let text = repository::read(&format!("tests/data/golden/{name}"));
    serde_json::from_str(&text).expect("a fixture is JSON")
}

fn list(value: &Value) -> &Vec<Value> {
    value.as_array().expect("a list")
}

fn names(ids: &[Value]) -> String {
    ids.iter().map(Value::to_string).collect::<Vec<_>>().join(",")
}

/// `ATTACK` or `RETREAT` of a fixture as the command writes it.
fn letter(value: &Value) -> Value {
    value.as_str().map_or(Value::Null, |name| Value::from(name[..1].to_lowercase()))
}

/// 1 or 0 of a fixture as the command writes it.
fn binary(value: &Value) -> Value {
    value.as_u64().map_or(Value::Null, |number| Value::from(["r", "a"][number as usize]))
}

fn verdict(value: &Value) -> &'static str {
    match value.as_bool() {
        Some(true) => "held",
        Some(false) => "violated",
        None => "vacuous",
    }
}

/// Runs each case with the default messengers and in lockstep. Returns each run's case, text
/// and report.
fn runs(cases: &[Value], text_of: fn(&Value) -> String) -> Vec<(&Value, String, Value)> {
    let mut all = Vec::new();
    for messengers in ["own", "lockstep"] {
        let texts: Vec<_> =
            cases.iter().map(|case| format!("{}&messengers={messengers}", text_of(case))).collect();
        let reports = reports(&texts);
        all.extend(
            cases.iter().zip(texts).zip(reports).map(|((case, text), report)| (case, text, report)),
        );
    }
    all
}

fn notebook_text(case: &Value) -> String {
    let order = if case["should_attack"] == true { "attack" } else { "retreat" };
    let (n, t) = (&case["n"], &case["traitors"]);
    format!("v=2&alg=om&n={n}&t={t}&order={order}&rule=flat&tie=first")
}

/// Compares the counts of each general, the totals, the plan and all decisions. In the generals
/// notebook, a traitor with a tie follows the first message that it got. Here that is always the
/// commander's order, which the command uses in every tie.
#[test]
fn runs_equal_those_of_the_notebook() {
    let fixture = fixture("notebook.json");
    let cases = list(&fixture["cases"]);
    for (case, text, report) in runs(cases, notebook_text) {
        assert_eq!(report["messages"]["delivered"], case["messages"], "{text}");
        assert_eq!(report["plan"], letter(&case["plan"]), "{text}");
        let total = |name: &str| {
            list(&report["nodes"]).iter().map(|node| node["heard"][name].as_u64().unwrap()).sum()
        };
        let (attack, retreat): (u64, u64) = (total("a"), total("r"));
        assert_eq!(case["total_attack"], attack, "{text}");
        assert_eq!(case["total_retreat"], retreat, "{text}");
        for (general, node) in list(&case["generals"]).iter().zip(list(&report["nodes"])) {
            assert_eq!(node["heard"]["a"], general["attack"], "{text}");
            assert_eq!(node["heard"]["r"], general["retreat"], "{text}");
            assert_eq!(node["decision"], letter(&general["decision"]), "{text}");
            assert_eq!(node["correct"], !general["traitor"].as_bool().unwrap(), "{text}");
        }
    }
}

#[test]
fn counts_equal_those_that_the_notebook_printed() {
    let fixture = fixture("notebook.json");
    let mut cases = list(&fixture["printed_in_seed"]).clone();
    for case in &mut cases {
        case["should_attack"] = true.into();
    }
    for (case, text, report) in runs(&cases, notebook_text) {
        for node in list(&report["nodes"]).iter().skip(1) {
            let printed = &case[if node["correct"] == true { "loyal" } else { "traitor" }];
            assert_eq!(node["heard"]["a"], printed[0], "{text}");
            assert_eq!(node["heard"]["r"], printed[1], "{text}");
        }
        assert_eq!(report["plan"], letter(&case["plan"]), "{text}");
    }
}

/// Numbers and exact shares of traitors mean the same as in the generals notebook's `num_traitors`.
/// Values that the notebook silently reads as zero or as too many generals are errors here.
#[test]
fn numbers_of_traitors_are_those_of_the_notebook_or_an_error() {
    let fixture = fixture("notebook.json");
    for case in list(&fixture["argument_cases"]) {
        let (total, argument) = (case["total"].as_u64().unwrap(), &case["num_traitors"]);
        let key = match argument {
            Value::Bool(flag) => format!("t={}", u8::from(*flag)),
            Value::Number(number) if number.as_i64() == Some(-1) => "t=random".into(),
            other => format!("t={other}"),
        };
        let text = format!("v=2&alg=om&n={total}&m=0&{key}");
        let share = argument.as_f64().unwrap_or(0.0);
        let impossible = (argument.is_f64() && !(0.0..=1.0).contains(&share))
            || argument.as_u64().is_some_and(|t| t > total);
        if impossible {
            let error = error_of(&text);
            assert_eq!(error["code"], "E_VALUE", "{text}: {error}");
            assert!(key.starts_with(error["key"].as_str().unwrap()), "{text}: {error}");
        } else if key != "t=random" {
            let report = &reports(std::slice::from_ref(&text))[0];
            let traitors = list(&report["nodes"]).iter().filter(|node| node["correct"] == false);
            assert_eq!(case["n_traitors"], traitors.count(), "{text}");
        }
    }
}

#[test]
#[ignore = "slow"]
fn a_random_number_of_traitors_is_uniform_below_n() {
    let texts: Vec<String> =
        (0..4_500).map(|seed| format!("v=2&alg=om&n=9&m=0&t=random&seed={seed}")).collect();
    let mut counts = [0_u32; 10];
    for report in reports(&texts) {
        let traitors =
            list(&report["nodes"]).iter().filter(|node| node["correct"] == false).count();
        counts[traitors] += 1;
    }
    assert_eq!(counts[9], 0, "n traitors are never drawn: {counts:?}");
    // 500 runs are expected for each of nine values. 26.1 is the 99.9 % quantile of the chi-squared
    // distribution with 8 degrees of freedom.
    let squares = counts[..9].iter().map(|&count| (f64::from(count) - 500.0).powi(2) / 500.0);
    assert!(squares.sum::<f64>() < 26.1, "{counts:?}");
}

/// The text of a reference case, with its strategy or its list of lies.
fn oral_text(case: &Value) -> String {
    let mut text = format!("v=2&alg=om&n={}&m={}", case["n"], case["m"]);
    if !list(&case["traitors"]).is_empty() {
        text += &format!("&faulty={}", names(list(&case["traitors"])));
    }
    text += if case["order"] == 1 { "&order=attack" } else { "&order=retreat" };
    let strategy = match case["strategy"].as_str().unwrap() {
        "always_retreat" => Some("retreat"),
        "always_attack" => Some("attack"),
        "flip" => Some("flip"),
        "split_parity" => Some("split"),
        "none" => Some("honest"),
        _ => None,
    };
    text += &format!("&strategy={}", strategy.unwrap_or("honest"));
    if strategy.is_none() {
        let lies = case["traitor_table"].as_object().unwrap().iter().map(|(key, value)| {
            let says = value.as_u64().map_or("x", |value| ["r", "a"][value as usize]);
            let (path, to) = key.split_once('>').expect("a path and a receiver");
            let sender = path.rsplit('.').next().expect("a sender");
            lie(&format!("{sender}-to-{to}-via-{}", path.replace('.', "-")), says)
        });
        text += &format!("&schedule={}", lies.collect::<Vec<_>>().join(","));
    }
    text
}

#[test]
fn runs_equal_those_of_the_reference() {
    let fixture = fixture("oral_messages.json");
    let cases = list(&fixture["cases"]);
    assert_eq!(cases.len(), 530);
    for (case, text, report) in runs(cases, oral_text) {
        let values = |key: &str| list(&case[key]).iter().map(binary).collect::<Vec<_>>();
        assert_eq!(list(&report["recursive"]["decisions"]), &values("decisions"), "{text}");
        assert_eq!(list(&report["decisions"]), &values("decisions"), "{text}");
        assert_eq!(list(&report["flat"]["decisions"]), &values("flat_decisions"), "{text}");
        assert_eq!(report["messages"]["sent"], case["messages"], "{text}");
        let judged = [("recursive", "ic1", "ic2"), ("flat", "flat_ic1", "flat_ic2")];
        // The reference calls a condition true if there is no loyal lieutenant. Here it is vacuous.
        let has_loyal = list(&report["nodes"])[1..].iter().any(|node| node["correct"] == true);
        let expected = |key: &str| if has_loyal { verdict(&case[key]) } else { "vacuous" };
        for (rule, agreement, validity) in judged {
            assert_eq!(report[rule]["agreement"], expected(agreement), "{text} {rule}");
            assert_eq!(report[rule]["validity"], expected(validity), "{text} {rule}");
        }
        for (node, counts) in list(&report["nodes"]).iter().zip(list(&case["flat_counts"])) {
            assert_eq!(node["heard"]["a"], counts[0], "{text}");
            assert_eq!(node["heard"]["r"], counts[1], "{text}");
        }
    }
}

#[test]
fn message_counts_equal_those_of_the_reference() {
    let fixture = fixture("oral_messages.json");
    let counts = list(&fixture["message_counts"]);
    let text = |count: &Value| format!("v=2&alg=om&n={}&m={}", count["n"], count["m"]);
    for (count, text, report) in runs(counts, text) {
        assert_eq!(report["messages"]["sent"], count["measured"], "{text}");
        let parsed =
            bivouac::preview(&REGISTRY, &text, bivouac::Source::Link).parsed.expect("a valid text");
        assert_eq!(parsed.cost.messages, count["formula"].to_string(), "{text}");
    }
}
