//! Changes each key of the built-in algorithms, in each of their variants. Some run must change, or
//! a notice must say that the key is unused, but not both.

use bivouac::{Notice, REGISTRY, Run, Scenario, Source, preview};
use serde_json::{Value, json};
use std::collections::BTreeSet;

use super::random_scenarios::{ALGORITHMS, Generator, SCENARIOS};
use crate::support::command::call;
use crate::support::level;
use crate::support::scenarios::{Pick, key_of, with};

/// How many seeds are tried before a key counts as unused, and how many confirm a notice.
const SEEDS_MAX: u32 = 60;
const SEEDS_FOR_NOTICE: u32 = 2;

/// Keys with these roles describe a run or its check. Only `signatures` is meant to change a run.
const EXEMPT_ROLES: [&str; 4] = ["text", "label", "model", "code"];

/// For each key that is no choice, a value that differs from all bases.
const OTHER_VALUES: &str = "n=7 m=1 t=1 faulty=1 delay=70ms jitter=0.7 regions=0,1,2,0,1,2 latency=9ms \
    loss=0.3 churn=0.5 schedule=crash-1-at-0ms seed=1000 until=3ms values=4 stable=2 rounds=1 \
    inputs=a,b,b,a,b,a shares=9,1,1 p=0.9 degree=2 edges=0-1,1-2,2-3,3-4,4-5 graph_seed=1000 \
    power=9,1,1,1,1,1 blocks=3 block_time=70ms winners=2 confirmations=9 gamma=1 payments=2 \
    interval=70ms fanout=1 ttl=0 f=1 miss=1 sample=2 counts=2 noise=0.3 head_start=0";

/// Without chosen winners, a lottery with `draw=manual` has no blocks that a key could affect.
const WINS: &str =
    "schedule=win-0-at-1s,win-5-at-1s,win-1-at-2s,win-4-at-3s,win-2-at-4s,win-3-at-5s";

/// The digest, the verdicts, the nodes that they are about, and what these have heard by name; `None` if the text is refused.
fn result(text: &str) -> Option<Value> {
    let report = Run::start_from_text(&REGISTRY, text).ok()?.finish().report();
    let nodes: Vec<_> = report.nodes.iter().map(|node| (node.correct, &node.heard)).collect();
    Some(json!([report.digest, report.verdict, nodes]))
}

/// The keys of which a notice says that they have no effect.
fn noticed_keys(text: &str) -> Vec<&'static str> {
    let key = |notice| match notice {
        Notice::Unused { key, .. }
        | Notice::Overridden { key, .. }
        | Notice::Ineffective { key, .. } => Some(key),
        _ => None,
    };
    preview(&REGISTRY, text, Source::File).notices.into_iter().filter_map(key).collect()
}

fn has_notice(text: &str, key: &str) -> bool {
    noticed_keys(text).contains(&key)
}

/// The settings to try for a parameter.
fn settings_of(param: &Value) -> Vec<String> {
    let key = param["key"].as_str().expect("a key");
    if let Some(choices) = param["kind"]["values"].as_array() {
        return choices
            .iter()
            .map(|it| format!("{key}={}", it.as_str().expect("a word")))
            .collect();
    }
    match param["kind"]["type"].as_str() {
        Some("value_names") => return vec!["values=x,y,z".into()],
        Some("observations") => return vec!["inputs=a,r,r,a,r,a".into()],
        _ => {}
    }
    let other = OTHER_VALUES.split_whitespace().find(|setting| key_of(setting) == key);
    vec![other.unwrap_or_else(|| panic!("OTHER_VALUES needs a value for {key}")).into()]
}

/// What is wrong with the key of `settings` in a variant, if anything.
fn problem(variant: &str, settings: &[String]) -> Option<String> {
    let key = key_of(&settings[0]);
    let values = |text: &str| {
        let preview = preview(&REGISTRY, text, Source::File);
        preview.parsed.filter(|_| preview.ok).map(|parsed| parsed.values)
    };
    let before = values(variant)?;
    let is_other =
        |setting: &&String| values(&with(variant, setting)).is_some_and(|it| it != before);
    let others: Vec<&String> = settings.iter().filter(is_other).collect();
    let is_noticed = has_notice(&with(variant, others.first()?), key);
    let seeds = if is_noticed { SEEDS_FOR_NOTICE } else { SEEDS_MAX };
    let changes = (1..=seeds).map(|seed| format!("{variant}&seed={seed}")).any(|text| {
        let before = result(&text);
        others.iter().any(|setting| result(&with(&text, setting)) != before)
    });
    (changes == is_noticed).then(|| format!("{variant}: {key}, notice: {is_noticed}"))
}

/// A variant is `base` with one value of one choice.
fn assert_all_keys_matter(algorithm: &str, base: &str) {
    let base = format!("alg={algorithm}&{base}");
    let described: Value = serde_json::from_str(&call(&["describe"], "").out).expect("JSON");
    let params = described["params"].as_array().expect("a list").iter().filter(|param| {
        let owners = param["algorithms"].as_array().expect("a list");
        let has_exempt_role = EXEMPT_ROLES.iter().any(|it| param["role"] == *it);
        let is_exempt = param["key"] == "alg" || (has_exempt_role && param["key"] != "signatures");
        !is_exempt && (owners.is_empty() || owners.contains(&json!(algorithm)))
    });
    let keys: Vec<Vec<String>> = params.map(settings_of).collect();
    assert!(keys.len() > 15, "{keys:?}");
    let choices = keys.iter().filter(|settings| settings.len() > 1).flatten();
    let mut problems = Vec::new();
    for variant in choices.map(|choice| with(&base, choice)) {
        let variant = variant.replace("draw=manual", &format!("draw=manual&{WINS}"));
        // This notice is about the whole scenario.
        if preview(&REGISTRY, &variant, Source::File).notices.contains(&Notice::NoPayment) {
            continue;
        }
        problems.extend(keys.iter().filter_map(|settings| problem(&variant, settings)));
    }
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

#[test]
#[ignore = "slow"]
fn each_key_of_the_generals_changes_a_run_or_has_a_notice() {
    assert_all_keys_matter("om", "n=6&m=2&t=2&strategy=equivocate&loss=0.1");
    assert_all_keys_matter("om-all", "n=6&m=1&t=2&strategy=equivocate&loss=0.1");
    assert_all_keys_matter("sm", "n=6&m=2&t=2&strategy=equivocate&loss=0.1");
}

#[test]
#[ignore = "slow"]
fn each_key_of_the_neighbours_changes_a_run_or_has_a_notice() {
    assert_all_keys_matter("neighbours", "n=6&t=2&values=3&rounds=8&graph=random");
}

#[test]
#[ignore = "slow"]
fn each_key_of_the_lottery_changes_a_run_or_has_a_notice() {
    assert_all_keys_matter(
        "lottery",
        "n=6&t=2&client=honest&blocks=6&confirmations=2&block_time=300ms",
    );
}

#[test]
#[ignore = "slow"]
fn each_key_of_a_lottery_without_a_client_changes_a_run_or_has_a_notice() {
    assert_all_keys_matter("lottery", "n=6&t=2&blocks=6&confirmations=2&block_time=30ms");
}

#[test]
#[ignore = "slow"]
fn each_key_of_the_majority_changes_a_run_or_has_a_notice() {
    assert_all_keys_matter("majority", "n=6&t=2&values=3&rounds=8");
}

#[test]
#[ignore = "slow"]
fn each_key_of_ben_or_changes_a_run_or_has_a_notice() {
    assert_all_keys_matter("ben-or", "n=6&t=1&f=2&rounds=16");
}

#[test]
#[ignore = "slow"]
fn each_key_of_gossip_changes_a_run_or_has_a_notice() {
    assert_all_keys_matter("gossip", "n=6&t=2&payments=3");
}

#[test]
fn a_key_with_a_notice_can_be_removed_from_a_random_scenario() {
    let mut noticed = BTreeSet::new();
    for algorithm in ALGORITHMS {
        for seed in level::seeds(SCENARIOS) {
            let mut generator = Generator::new(algorithm, seed);
            let mut text = generator.scenario();
            if seed.is_multiple_of(2) {
                text = with(&text, &generator.schedule(10));
            }
            for _ in 0..4 {
                let others: Vec<_> = OTHER_VALUES.split_whitespace().collect();
                let longer = with(&text, generator.pick.one_of(&others));
                if Scenario::parse(&REGISTRY, &longer).is_ok() {
                    text = longer;
                }
            }
            for key in noticed_keys(&text) {
                let rest: Vec<_> = text.split('&').filter(|it| key_of(it) != key).collect();
                assert_eq!(result(&rest.join("&")), result(&text), "{key} in {text}");
                noticed.insert(key);
            }
        }
    }
    assert!(noticed.len() >= 10, "{noticed:?}");
}

#[test]
fn the_cli_says_why_a_setting_has_no_effect() {
    for (arguments, reason) in [
        ("gossip n=12 t=4 signatures=off payments=3 gossip=pull", "nobody forges a payment"),
        ("gossip n=12 t=4 signatures=off payments=3", "nobody forges a payment"),
        ("gossip gossip=direct graph=ring", "no node relays a payment"),
        ("gossip client=none", "nothing to spread"),
        ("lottery n=4 gossip=uniform_push interval=77ms", "no payment is made"),
        ("majority rounds=5", "agree in round 1"),
        ("om strategy=flip", "without one of the following: t, faulty"),
    ] {
        let words: Vec<_> = ["run"].into_iter().chain(arguments.split(' ')).collect();
        let notices = call(&words, "").err;
        assert!(notices.contains(reason), "{arguments}: {notices}");
    }
}

/// `leader` and `gamma` apply to the miners that are faulty at the start, and not to corrupted
/// ones.
#[test]
fn keys_about_faulty_miners_have_a_notice_if_there_are_none() {
    let base = "alg=lottery&n=4&strategy=selfish&blocks=20&delay=300ms";
    for setting in ["leader=honest", "gamma=1"] {
        for (faults, is_unused) in [
            ("", true),
            ("&t=0", true),
            ("&schedule=corrupt-3-at-0ms", true),
            ("&t=1", false),
            ("&faulty=2", false),
            ("&t=random", false),
        ] {
            let mut changes = false;
            for text in (1..=20).map(|seed| format!("{base}{faults}&seed={seed}")) {
                let with_key = with(&text, setting);
                assert_eq!(has_notice(&with_key, key_of(setting)), is_unused, "{with_key}");
                changes |= result(&with_key) != result(&text);
            }
            assert_ne!(changes, is_unused, "{base}{faults}&{setting}");
        }
    }
}

/// In the network of p2psimpy, checking a signature takes time, so the key always matters there.
#[test]
fn the_command_notices_signatures_in_gossip_that_nobody_forges() {
    for (settings, is_unused) in [
        ("", true),
        ("&client=conflicting&payments=40", true),
        ("&t=2", false),
        ("&schedule=corrupt-1-at-0ms", false),
        ("&network=p2psimpy", false),
    ] {
        let text =
            |signatures| format!("alg=gossip&n=6&gossip=flood{settings}&signatures={signatures}");
        let notices = call(&["run", &text("off")], "").err;
        assert_eq!(notices.contains("signatures: this setting"), is_unused, "{settings}");
        assert_eq!(result(&text("off")) == result(&text("on")), is_unused, "{settings}");
    }
}

/// Each key is valid by itself. Together they run or are refused, but never panic.
#[test]
fn random_combinations_of_keys_do_not_panic() {
    const MORE_VALUES: &str = "f=0 f=2 clients=2 commands=1 deadline=50ms trusted=0 t_max=1";
    let described: Value = serde_json::from_str(&call(&["describe"], "").out).expect("JSON");
    let params = described["params"].as_array().expect("a list");
    let choices = params.iter().filter(|param| param["kind"]["values"].is_array());
    let choices: Vec<String> = choices.flat_map(settings_of).collect();
    let others = OTHER_VALUES.split_whitespace().chain(MORE_VALUES.split_whitespace());
    let all = choices.iter().map(String::as_str).chain(others);
    let (algorithms, settings): (Vec<_>, Vec<_>) = all.partition(|it| key_of(it) == "alg");
    for seed in 0..level::cases(3_000) {
        let mut pick = Pick::new(seed.into());
        let mut text = format!("{}&n=4&until=300ms", pick.one_of(&algorithms));
        for _ in 0..20 {
            let longer = with(&text, pick.one_of(&settings));
            if Scenario::parse(&REGISTRY, &longer).is_ok() {
                text = longer;
            }
        }
        assert!(std::panic::catch_unwind(|| result(&text)).is_ok(), "{text}");
    }
}
