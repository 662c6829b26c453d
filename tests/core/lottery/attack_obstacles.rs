//! The notice that something keeps an attack on the lottery from working. Its claims are compared
//! with what happens in runs.

use crate::support::repository::entries;
use bivouac::gossip::ledger;
use bivouac::trace::EventKind;
use bivouac::{Limit, REGISTRY, Run, Source, preview};
use serde_json::json;
use std::collections::BTreeMap;
use std::fs;

use crate::support::command::call;
use crate::support::level;
use crate::support::scenarios::Pick;

/// The obstacle that the notice about a scenario names, if it has that notice.
fn obstacle(text: &str) -> Option<String> {
    let notices = preview(&REGISTRY, text, Source::File).notices;
    let notice = notices.iter().map(|it| json!(it)).find(|it| it["code"] == "ATTACK_OBSTACLE")?;
    assert!(notice.get("key").is_none(), "a control on the page would remove this key");
    notice["obstacle"].as_str().map(String::from)
}

fn run(text: &str) -> Option<Run> {
    Some(Run::start_from_text(&REGISTRY, text).ok()?.finish())
}

fn spends_twice(run: &Run) -> bool {
    json!(run.report().verdict)["no_double_spend"] == "violated"
}

/// Whether the chain of any miner ever ends in a block that a faulty or corrupted miner has made.
fn adopts_a_block_of_the_attacker(run: &Run) -> bool {
    let events = run.trace().events();
    let of = |kinds| run.trace().events_of(kinds).map(|(_, event)| event);
    let mut attackers = run.scenario().faulty.clone();
    attackers.extend(of(&[EventKind::CORRUPT][..]).map(|event| events.node[event]));
    let mined = of(&[ledger::MINE]).filter(|&event| attackers.contains(&events.node[event]));
    let blocks: Vec<_> = mined.map(|event| events.subject_id[event]).collect();
    of(&[ledger::HEAD, ledger::REORGANISE]).any(|event| blocks.contains(&events.subject_id[event]))
}

/// Whether the first corrupted miner has all payments in its chain when it is corrupted.
fn forks_after_the_payments(run: &Run) -> bool {
    let trace = run.trace();
    let events = trace.events();
    let Some((_, corruption)) = trace.events_of(&[EventKind::CORRUPT]).next() else { return false };
    let heads = trace.events_of(&[ledger::HEAD, ledger::REORGANISE]).map(|(_, event)| event);
    let own = heads.filter(|&it| it < corruption && events.node[it] == events.node[corruption]);
    let blocks: BTreeMap<_, _> =
        ledger::blocks_in_trace(trace).into_iter().map(|(_, it)| (it.id, it)).collect();
    let head = own.last().map(|event| blocks[&events.subject_id[event]]);
    let chain = std::iter::successors(head, |block| blocks.get(&block.parent).copied());
    chain.map(|block| block.payments.len()).sum::<usize>() == ledger::payments_in_trace(trace).len()
}

#[test]
fn the_command_explains_each_obstacle() {
    for (settings, explanation) in [
        ("n=2 strategy=private power=10,90 schedule=corrupt-1-at-3s", "after the last payment"),
        ("t=1 strategy=private leader=honest", "has no hash power"),
        ("t=1 strategy=selfish power=0", "has no hash power"),
        ("t=1 strategy=private power=1", "No honest miner has any hash power"),
        ("strategy=private schedule=corrupt-0-at-0ms", "is the merchant"),
    ] {
        let arguments: Vec<_> = ["run", "lottery"].into_iter().chain(settings.split(' ')).collect();
        let answer = call(&arguments, "");
        assert!(answer.code == 0 && answer.err.contains(explanation), "{settings}: {}", answer.err);
    }
}

/// One of each group is chosen for a random attack. An empty text leaves the default.
const SETTINGS: &[&[&str]] = &[
    &["strategy=private", "strategy=private", "strategy=private", "strategy=selfish"],
    &["", "", "t=1", "t=2", "t=3", "faulty=0", "t=1&faulty=random", "t=random"],
    &["", "power=0.7", "power=0", "power=1", "power=1,2,7", "power=1,1,0", "power=0,0,1"],
    &["", "", "", "", "leader=honest"],
    &["", "gossip=direct", "gossip=push&ttl=0", "gossip=push&ttl=1", "gossip=push_pull&ttl=0"],
    &["", "", "draw=slots", "draw=normal"],
    &["", "", "", "network=p2psimpy"],
    &["", "", "graph=ring", "edges=0-1,1-2"],
    &["", "", "loss=0.2", "churn=0.2", "delay=300ms", "gamma=1"],
    &["payments=1", "payments=3"],
    &["confirmations=1", "confirmations=2"],
    &[
        "",
        "",
        "",
        "schedule=corrupt-2-at-0ms",
        "schedule=corrupt-0-at-100ms",
        "schedule=corrupt-2-at-300ms",
        "schedule=corrupt-2-at-2s",
        "schedule=corrupt-1-at-2s,corrupt-2-at-3s",
        "schedule=corrupt-0-at-100ms,corrupt-2-at-200ms",
        "schedule=corrupt-2-at-2s,request-3-at-3s",
        "schedule=isolate-2-at-0ms,corrupt-2-at-2s,heal-at-3s",
        "schedule=restore-2-at-1s,corrupt-2-at-2s",
        "schedule=crash-1-at-1s,restart-1-at-2s",
    ],
];

#[test]
fn whatever_the_notice_claims_is_true_of_the_run() {
    let mut confirmed = BTreeMap::<String, u32>::new();
    for seed in 0..level::cases(40_000) {
        let mut pick = Pick::new(seed.into());
        let chosen = SETTINGS.iter().map(|group| pick.one_of(group)).filter(|it| !it.is_empty());
        let settings = chosen.collect::<Vec<_>>().join("&");
        let text = format!("alg=lottery&n=3&blocks=12&block_time=500ms&{settings}&seed={seed}");
        let Some(obstacle) = obstacle(&text) else { continue };
        let run = run(&text).expect("only a valid scenario has the notice");
        let has_shipped = run.trace().events_of(&[ledger::SHIP]).next().is_some();
        match obstacle.as_str() {
            "late_fork" if !forks_after_the_payments(&run) => continue,
            "late_fork" => assert_ne!(run.report().limit, Some(Limit::Race), "{text}"),
            "no_power" => assert!(!adopts_a_block_of_the_attacker(&run), "{text}"),
            "no_honest_power" => assert!(!has_shipped, "{text}"),
            _ => {}
        }
        assert!(!spends_twice(&run), "{obstacle}: {text}");
        *confirmed.entry(obstacle).or_default() += 1;
    }
    let least = level::choose(1, 10, 10);
    assert!(confirmed.len() == 4 && confirmed.values().all(|&runs| runs >= least), "{confirmed:?}");
}

/// Most of these are one step away from an attack with a notice.
#[test]
fn attacks_that_work_have_no_notice() {
    for settings in [
        "t=1",
        "t=1&gossip=direct",
        "t=1&gossip=push&ttl=0",
        "t=1&gossip=pull&ttl=0",
        "t=1&gossip=push_pull&ttl=0",
        "t=1&gossip=uniform_push&ttl=0",
        "t=1&gossip=direct&network=p2psimpy",
        "t=2&power=1,0,9",
        "t=1&power=0,1,9",
        "schedule=corrupt-2-at-0ms&leader=honest",
        "schedule=corrupt-2-at-100ms",
        "schedule=corrupt-2-at-3s,request-3-at-4s",
        "schedule=corrupt-2-at-3s&payments=30",
        "schedule=corrupt-1-at-3s&t=1",
    ] {
        let text = format!("alg=lottery&n=3&strategy=private&confirmations=1&{settings}");
        assert_eq!(obstacle(&text), None, "{text}");
        let mut runs = (1..=50).filter_map(|seed| run(&format!("{text}&seed={seed}")));
        assert!(runs.any(|run| spends_twice(&run)), "{text}");
    }
    for settings in ["t=1&strategy=selfish&gossip=direct", "t=1&leader=honest", "strategy=private"]
    {
        assert_eq!(obstacle(&format!("alg=lottery&n=3&{settings}")), None, "{settings}");
    }
}

#[test]
fn the_lotteries_of_examples_and_lessons_have_no_notice() {
    let folders = ["crate/core/examples", "www/lessons/content/en", "www/lessons/content/de"];
    let files = folders.iter().flat_map(entries);
    let mut count = 0;
    for content in files.map(|file| fs::read_to_string(file).unwrap()) {
        for text in content.split(['"', '\n']).filter(|it| it.starts_with("v=2&alg=lottery")) {
            assert_eq!(preview(&REGISTRY, text, Source::File).notices, [], "{text}");
            count += 1;
        }
    }
    assert!(count > 10);
}

#[test]
fn a_sweep_has_the_notice_only_if_it_applies_to_all_runs() {
    let has_notice = |settings: &str| {
        let line = format!("sweep lottery n=2 t=1 strategy=private --seeds 2 {settings}");
        call(&line.split(' ').collect::<Vec<_>>(), "").err.contains("attacker")
    };
    assert!(has_notice("leader=honest --vary confirmations=1,2"));
    assert!(!has_notice("--vary leader=honest,any"));
    assert!(!has_notice("faulty=random power=0,1"));
}
