//! A run that is too long for its churn is refused or gets a notice, with remedies that work.

use bivouac::scenario::Allowed;
use bivouac::sweep::RunResult;
use bivouac::{Limit, Notice, REGISTRY, Scenario, Source, preview};

use crate::support::level;
use crate::support::scenarios::{Pick, parse, refusal, with};

fn reaches_limit(scenario: Scenario) -> bool {
    RunResult::of(scenario).expect("a small run").limit == Some(Limit::Churn)
}

fn noticed_remedies(text: &str) -> Option<Vec<String>> {
    preview(&REGISTRY, text, Source::File).notices.into_iter().find_map(|notice| match notice {
        Notice::MuchChurn { remedies } => Some(remedies),
        _ => None,
    })
}

fn refusal_remedies(text: &str) -> Vec<String> {
    match refusal(text) {
        (key, Allowed::OneOf { values }) if key == "churn" => values,
        other => panic!("{text}: {other:?}"),
    }
}

fn assert_remedies_work(text: &str, remedies: &[String]) {
    assert!(!remedies.is_empty(), "{text}");
    for text in remedies.iter().map(|remedy| with(text, remedy)) {
        assert_eq!(noticed_remedies(&text), None, "{text}");
        assert!(!reaches_limit(parse(&text)), "{text}");
    }
}

#[test]
fn a_day_of_ten_minute_blocks_is_refused_with_remedies_that_work() {
    let text = "alg=lottery&n=8&block_time=10min&blocks=144&churn=0.1";
    let remedies = refusal_remedies(text);
    assert!(remedies[0].starts_with("delay="), "{remedies:?}");
    assert_remedies_work(text, &remedies);
}

#[test]
fn a_run_that_only_a_lucky_seed_finishes_starts_with_a_notice() {
    let text = "alg=lottery&n=8&block_time=10min&churn=0.1";
    assert!(Scenario::parse(&REGISTRY, text).is_ok() && noticed_remedies(text).is_some());
    assert_eq!(noticed_remedies("alg=lottery&n=8&churn=0.1"), None);
}

fn slow_scenario(seed: u64) -> String {
    let mut pick = Pick::new(seed);
    let time = pick.between(1, 9) * 10_u32.pow(pick.between(0, 3));
    let keys = match pick.between(0, 3) {
        0 => format!(
            "gossip&gossip={}&payments={}&interval={time}s&{}",
            pick.one_of(&["flood", "pull", "push_pull", "uniform_pull"]),
            pick.one_of(&["1", "3", "400"]),
            pick.one_of(&["t=0", "until=1h", "schedule=crash-0-at-1s", "schedule=isolate-0-at-1s"]),
        ),
        1 if seed.is_multiple_of(3) => format!("om&schedule=crash-1-at-{time}s"),
        _ => format!(
            "lottery&block_time={time}s&blocks={}&draw={}&{}",
            pick.one_of(&["3", "30", "200"]),
            pick.one_of(&["exponential", "normal", "slots"]),
            pick.one_of(&[
                "t=0",
                "t=1&strategy=selfish",
                "t=1&strategy=private&early_end=on",
                "until=20min",
                "schedule=isolate-0-1-at-1s,heal-at-9min",
            ]),
        ),
    };
    let n = pick.between(3, 9);
    let churn = pick.one_of(&["0.01", "0.2", "0.5"]);
    let delay = pick.one_of(&["10us", "1ms", "10ms"]);
    format!("alg={keys}&n={n}&churn={churn}&delay={delay}&seed={seed}")
}

/// A refused scenario is run all the same, with the churn that the parser has removed.
#[test]
#[ignore = "slow"]
fn only_runs_that_reach_the_limit_are_refused_and_none_reaches_it_without_a_notice() {
    for text in level::seeds(200).map(slow_scenario) {
        if let Ok(scenario) = Scenario::parse(&REGISTRY, &text) {
            assert!(noticed_remedies(&text).is_some() || !reaches_limit(scenario), "{text}");
            continue;
        }
        let mut forced = parse(&with(&text, "churn=0"));
        forced.network = parse(&with(&text, "until=1us")).network;
        assert!(reaches_limit(forced), "{text}");
        assert_remedies_work(&text, &refusal_remedies(&text));
    }
}
