//! Changes each key of the three algorithms, in each of their variants. Some run must change, or a
//! notice must say that the key is unused, but not both.

use bivouac::{REGISTRY, Run, Scenario, Source, preview};
use serde_json::{Value, json};

use crate::support::command::call;
use crate::support::long;
use crate::support::scenarios::Pick;

/// How many seeds are tried before a key counts as unused, and how many confirm a notice.
const SEEDS_MAX: u32 = 60;
const SEEDS_FOR_NOTICE: u32 = 2;

/// Keys with these roles describe a run or its check.
const EXEMPT_ROLES: [&str; 4] = ["text", "label", "model", "code"];

/// For each key that is no choice, a value that differs from all bases.
const OTHER_VALUES: &str = "n=7 m=1 t=1 faulty=1 delay=70ms jitter=0.7 regions=0,1,2,0,1,2 latency=9ms \
    loss=0.3 churn=0.5 schedule=crash-1-at-0ms seed=1000 until=3ms values=4 stable=2 rounds=1 \
    inputs=a,b,b,a,b,a shares=9,1,1 p=0.9 degree=2 edges=0-1,1-2,2-3,3-4,4-5 graph_seed=1000 \
    power=9,1,1,1,1,1 blocks=3 block_time=70ms winners=2 confirmations=1 gamma=1 payments=2 \
    interval=70ms fanout=1 ttl=0";

fn key_of(setting: &str) -> &str {
    setting.split_once('=').map_or(setting, |(key, _)| key)
}

/// `text` with `setting` in place of the keys that it replaces.
fn with(text: &str, setting: &str) -> String {
    let replaced = match key_of(setting) {
        "faulty" => "t",
        "edges" => "graph",
        key => key,
    };
    let kept = text.split('&').filter(|other| key_of(other) != replaced);
    kept.chain([setting]).collect::<Vec<_>>().join("&")
}

/// The digest and the verdicts; `None` if the text is refused.
fn result(text: &str) -> Option<Value> {
    let report = Run::begin(&REGISTRY, text).ok()?.finish().report();
    Some(json!([report.digest, report.verdict]))
}

fn has_notice(text: &str, key: &str) -> bool {
    let notices = preview(&REGISTRY, text, Source::File).notices;
    notices.iter().map(|it| json!(it)).any(|it| it["key"] == key && it["code"] != "GROUPS")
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
    let other = OTHER_VALUES.split_whitespace().find(|setting| key_of(setting) == key);
    vec![other.unwrap_or_else(|| panic!("OTHER_VALUES needs a value for {key}")).into()]
}

/// What is wrong with the key of `settings` in a variant, if anything.
fn problem(variant: &str, settings: &[String]) -> Option<String> {
    let key = key_of(&settings[0]);
    let values = |text: &str| {
        let preview = preview(&REGISTRY, text, Source::File);
        preview.valid.filter(|_| preview.ok).map(|valid| valid.values)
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
        let is_exempt = param["key"] == "alg" || EXEMPT_ROLES.iter().any(|it| param["role"] == *it);
        !is_exempt && (owners.is_empty() || owners.contains(&json!(algorithm)))
    });
    let keys: Vec<Vec<String>> = params.map(settings_of).collect();
    assert!(keys.len() > 15, "{keys:?}");
    let choices = keys.iter().filter(|settings| settings.len() > 1).flatten();
    let mut problems = Vec::new();
    for variant in choices.map(|choice| with(&base, choice)) {
        problems.extend(keys.iter().filter_map(|settings| problem(&variant, settings)));
    }
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

#[test]
fn each_key_of_the_generals_changes_a_run_or_has_a_notice() {
    assert_all_keys_matter("om", "n=6&m=2&t=2&strategy=equivocate&loss=0.1");
}

#[test]
fn each_key_of_the_neighbours_changes_a_run_or_has_a_notice() {
    assert_all_keys_matter("neighbours", "n=6&t=2&values=3&rounds=8&graph=random");
}

#[test]
fn each_key_of_the_lottery_changes_a_run_or_has_a_notice() {
    assert_all_keys_matter(
        "lottery",
        "n=6&t=2&client=honest&blocks=6&confirmations=2&block_time=300ms",
    );
}

/// `leader` and `gamma` apply to the miners that are faulty at the start, and not to corrupted ones.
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
    for seed in 0..long::cases(3_000) {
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
