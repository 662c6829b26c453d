//! A link of version 1 opens the run that it opened in Bivouac 1.0.0, or says why it may not.
//!
//! The expected decisions, numbers of messages and times were written by that version:
//! `VERSION_1=path/to/its/command cargo test --test core version_1_links` writes them again.

use crate::support::repository;
use bivouac::gossip::PaymentReport;
use bivouac::topology::client_draws;
use bivouac::trace::Record;
use bivouac::{Notice, REGISTRY, Run, Scenario, Source};
use rayon::prelude::*;
use serde_json::{Value, json};
use std::fs;
use std::process::Command;

use crate::support::level;
use crate::support::scenarios::Pick;

const ALGORITHMS: [&str; 6] = ["om", "majority", "neighbours", "benor", "gossip", "lottery"];
const COUNT: u32 = 1_000;

/// The messages that were sent, delivered and dropped, the last tick, and the decisions.
fn summary(report: &Value, ticks: &Value, payments: &Value) -> String {
    let names = |of: &Value| {
        let all = of["decisions"].as_array().into_iter().flatten();
        all.map(|name| name.as_str().unwrap_or("-")).collect::<String>()
    };
    let of_payments: String = payments.as_array().into_iter().flatten().map(names).collect();
    let [sent, delivered, dropped] =
        ["sent", "delivered", "dropped"].map(|it| &report["messages"][it]);
    format!("{sent} {delivered} {dropped} {ticks} {}{of_payments}", names(report))
}

/// The summary of a link's run now, and whether a notice says that it may differ.
fn now(link: &str) -> (String, bool) {
    let reading = Scenario::read(&REGISTRY, link, Source::Link);
    assert_eq!(reading.errors, [], "{link}");
    let is_noticed = reading.notices.iter().any(|it| matches!(it, Notice::Converted { .. }));
    let Ok(run) = Run::start(reading.scenario.expect("a scenario"), Record::Totals) else {
        return ("refused".into(), is_noticed);
    };
    let report = run.finish().report();
    (
        summary(
            &json!(report),
            &json!(report.duration),
            &json!(PaymentReport::all_in_report(&report)),
        ),
        is_noticed,
    )
}

/// The summaries by version 1.0.0, from a file.
fn then(file: &str, links: &[String]) -> Vec<String> {
    let path = repository::path(&format!("tests/data/golden/version-1/{file}.txt"));
    if let Some(command) = std::env::var_os("VERSION_1") {
        let line = |link: &String| {
            let output = Command::new(&command).args(["run", link, "--format", "json"]).output();
            match serde_json::from_slice::<Value>(&output.expect("the command runs").stdout) {
                Ok(report) if report["ticks"].is_number() => {
                    summary(&report, &report["ticks"], &report["instances"]) + "\n"
                }
                _ => "refused\n".into(),
            }
        };
        fs::write(&path, links.par_iter().map(line).collect::<String>()).expect("a new file");
    }
    let summaries: Vec<String> =
        fs::read_to_string(path).unwrap().lines().map(Into::into).collect();
    assert_eq!(summaries.len(), links.len());
    summaries
}

/// Adds one of these settings, or none.
fn maybe(pick: &mut Pick, text: &mut String, settings: &[&str]) {
    if pick.between(0, 1) == 0 {
        *text += &format!("&{}", pick.one_of(settings));
    }
}

/// Adds some settings of an algorithm. `lies` says whether nodes 1 and 3 are faulty.
fn choose_own_settings(pick: &mut Pick, text: &mut String, algorithm: &str, lies: bool) {
    let options: &[&[&str]] = match algorithm {
        "om" => &[
            &["adv=random", "adv=split", "adv=flip", "adv=silent", "adv=scripted", "adv=attack"],
            &["order=r", "order=random"],
            &["rule=flat", "rule=flat&tie=first"],
            &["messengers=each", "timeout=30000", "timeout=45ms"],
            if lies {
                &["say=0-1-2-r.0-3-2-x", "say=0-2-1-3-a.0-1-3-2-x.0-3-1-a"]
            } else {
                &["m=2"]
            },
        ],
        "majority" | "neighbours" => &[
            &["adv=same", "adv=equivocate", "adv=split", "adv=crash", "adv=silent", "adv=scripted"],
            &["values=4", "values=3&share_pm=500.300.200"],
            &["stop=local", "stop=local&stable=2", "after=3"],
            &["rule=strict", "rule=two_thirds", "tie=random", "tie=own"],
            if lies { &["say=1-1-1-0-b.2-1-3-2-x", "say=3-1-3-0-a"] } else { &["title=A%2C%20b."] },
        ],
        "benor" => &[
            &["adv=cell", "adv=equivocate", "adv=split", "adv=crash", "adv=silent", "adv=scripted"],
            &["mode=a", "mode=seed&miss=1", "mode=b&f=1"],
            &["coin=common"],
            if lies { &["say=1-1-1-0-b.1-2-3-2-u.2-1-3-0-x"] } else { &["names=A.B"] },
        ],
        "gossip" => &[
            &["adv=silent", "adv=honest"],
            &["gossip=push", "gossip=push&ttl=2&fanout=2", "gossip=ranged", "gossip=flood"],
            &["pull_every=120000"],
            &["until=900000", "until=2s"],
        ],
        _ => &[
            &["adv=selfish", "adv=selfish&follow_pm=500", "adv=silent", "adv=honest"],
            &["mine=slot", "mine=slot&winners=2", "mine=normal", "leader=honest"],
            &["blocks=5", "until=9000000"],
            &["confirm=2"],
        ],
    };
    for settings in options {
        maybe(pick, text, settings);
    }
}

/// A random scenario in the keys of version 1. Gossip and the lottery have an ideal network.
fn random_link(algorithm: &str, seed: u32) -> String {
    let pick = &mut Pick::new(seed.into());
    let n = pick.between(4, if algorithm == "om" { 7 } else { 10 });
    let mut text = format!("v=1&alg={algorithm}&n={n}&seed={seed}");
    let faulty =
        pick.one_of(&["", "&t=1", "&t_pm=400", "&t=random&pick=random", "&bad=1.3", "&bad=1.3"]);
    text += faulty;
    let lies = faulty.contains("bad");
    choose_own_settings(pick, &mut text, algorithm, lies);
    maybe(pick, &mut text, &["delay=3000", "delay=25ms", "jitter_pm=0", "jitter_pm=700"]);
    maybe(pick, &mut text, &["loss_pm=5", "loss_pm=150", "loss=2.5%25"]);
    if ["neighbours", "gossip", "lottery"].contains(&algorithm) {
        let graphs = ["topo=ring", "topo=grid", "topo=star", "topo=complete", "p_ppm=712345"];
        maybe(
            pick,
            &mut text,
            &[&graphs[..], &["topo=regular&degree=2", "topo=edges&edges=0-1.1-2.0-3"]].concat(),
        );
    }
    if ["gossip", "lottery"].contains(&algorithm) {
        text += &payments(pick, algorithm, &text, n, seed);
    } else if algorithm != "om" {
        text += if algorithm == "neighbours" && seed.is_multiple_of(2) {
            "&update=sync&rounds=12"
        } else {
            "&rounds=12"
        };
    }
    if pick.between(0, 1) == 0 {
        text += &format!("&do={}", schedule(pick, algorithm, text.contains("say=")));
    }
    text
}

/// The ideal network, and a client as version 2 has it.
fn payments(pick: &mut Pick, algorithm: &str, text: &str, n: u32, seed: u32) -> String {
    let mut added = "&hello=off&bandwidth=free&validate=skip".to_owned();
    if algorithm == "lottery" {
        added +=
            pick.one_of(&["&gossip=flood", "&gossip=flood", "&gossip=direct", "&fanout=6&ttl=3"]);
    } else if !text.contains("gossip=") {
        added +=
            pick.one_of(&["", "&gossip=push_pull", "&gossip=uniform_push", "&gossip=uniform_pull"]);
    }
    let pays = format!("&produce_from=0&produce_count={}", pick.between(1, 4));
    let has_two_links = client_draws(n, 2, seed.into()).len() == 2;
    match pick.between(0, 3) {
        0 => added + "&clients=0",
        1 if has_two_links => added + &pays + "&ties=2",
        2 if algorithm == "lottery" && !text.contains("adv=") && !text.contains("confirm=") => {
            added + &pays + "&ties=1&client=plain&adv=private&ship=3&confirm=3"
        }
        _ => added + &pays + "&ties=1&client=plain",
    }
}

/// Three entries of different kinds.
fn schedule(pick: &mut Pick, algorithm: &str, has_lies: bool) -> String {
    let inject = if algorithm == "om" { "T-inject-0-1-a" } else { "T-inject-1-1-3-0-b" };
    let mut forms = vec![
        "T-crash-2",
        "T-crash-0.L-restart-0",
        "T-turn-1",
        "T-turn-3.L-turn-3",
        "T-partition-0-2.L-heal",
        "T-cut-0-1.L-heal",
        "T-fire-2",
        "drop-0-1-1",
        "delay-0-2-1-L",
        "duplicate-1-2-1-T",
        "alter-0-3-1-a",
        "crash-2-1-1-3",
        inject,
    ];
    forms.retain(|form| !(has_lies && form.contains("turn")));
    let entry = |_| {
        let form = forms.remove(pick.between(0, forms.len() as u32 - 1) as usize);
        let tick = pick.between(1, 40_000);
        form.replace('T', &tick.to_string()).replace('L', &(tick * 3).to_string())
    };
    (0..3).map(entry).collect::<Vec<_>>().join(".")
}

/// With these settings a miner stopped at `blocks`, or may have to ask for a block.
const CHANGED_IN_LOTTERIES: &[&str] =
    &["blocks=", "do=", "loss", "gossip=direct", "adv=selfish", "mine=normal"];

/// Whether a vote with a schedule ended undecided in version 1, and now runs longer. That version
/// could take such a vote for stuck too early.
fn is_longer_vote(link: &str, now: &str, then: &str) -> bool {
    let is_vote = link.contains("alg=majority") || link.contains("alg=neighbours");
    let last_tick = |summary: &str| summary.split(' ').nth(3)?.parse::<u64>().ok();
    let mut decisions = then.split(' ').skip(4).flat_map(str::chars);
    is_vote
        && link.contains("do=")
        && decisions.all(|it| it == '-')
        && last_tick(now) > last_tick(then)
}

#[test]
fn random_links_have_the_runs_that_they_had() {
    for algorithm in ALGORITHMS {
        let links: Vec<String> = (0..COUNT).map(|seed| random_link(algorithm, seed)).collect();
        let cases =
            links.par_iter().zip(then(algorithm, &links)).take(level::cases(COUNT) as usize);
        cases.for_each(|(link, expected)| {
            let (summary, is_noticed) = now(link);
            let is_lottery = algorithm == "lottery";
            let has_random_ties = link.contains("tie=random");
            assert_eq!(is_noticed, is_lottery || has_random_ties, "{link}");
            let has_changed = is_lottery && CHANGED_IN_LOTTERIES.iter().any(|it| link.contains(it));
            let scenario = Scenario::read(&REGISTRY, link, Source::Link).scenario.expect("valid");
            let has_pool = link.contains("adv=private") && scenario.faulty.len() > 1;
            if !has_changed
                && !has_pool
                && !has_random_ties
                && !is_longer_vote(link, &summary, &expected)
            {
                assert_eq!(summary, expected, "{link}");
            }
        });
    }
}

/// The examples, the library and the lessons of 1.0.0, without those of algorithms that are gone.
#[test]
fn each_scenario_that_was_shipped_opens_with_its_run_or_with_a_notice() {
    let links = repository::read("tests/data/golden/version-1/shipped-links.txt");
    let links: Vec<String> = links.lines().map(Into::into).collect();
    let differ = links.par_iter().zip(then("shipped", &links)).filter_map(|(link, expected)| {
        let (summary, is_noticed) = now(link);
        (summary != expected && !is_noticed).then(|| format!("{summary}, was {expected}: {link}"))
    });
    assert_eq!(differ.collect::<Vec<_>>().join("\n"), "");
}

#[test]
fn a_notice_names_what_has_no_successor() {
    for (settings, new, differences) in [
        (
            "neighbours&n=9&topo=ws&clients=2",
            "neighbours&n=9&graph=regular",
            &["topo=ws", "clients=2"][..],
        ),
        ("om&n=2&receipts=5", "two-generals&n=2&rounds=6", &["alg=om"]),
        (
            "lottery&n=4&clients=0&topo=complete&gossip=flood&valid=any",
            "lottery&n=4&block_time=1.5s&until=60s",
            &["alg=lottery", "valid=any"],
        ),
        ("raft&n=5", "raft&n=5", &["alg=raft"]),
    ] {
        let reading = Scenario::read(&REGISTRY, &format!("v=1&alg={settings}"), Source::Link);
        let differences = differences.iter().map(ToString::to_string).collect();
        assert_eq!(reading.notices, [Notice::Converted { differences }], "{settings}");
        assert_eq!(
            reading.scenario.expect("a scenario").canonical_text(),
            format!("v=2&alg={new}")
        );
    }
    let removed = Scenario::parse(&REGISTRY, "v=1&alg=local-majority&n=5").expect_err("it is gone");
    assert_eq!((&*removed[0].key, &*removed[0].got), ("alg", "local-majority"));
}

#[test]
fn the_first_line_of_a_program_is_converted() {
    let link =
        "v=1&alg=program&n=3&py=%23%20bivouac:%20t=1%20trusted=0.1%20deadline=50000%0Aend=1.5";
    let program = Scenario::parse(&REGISTRY, link).expect("a scenario").settings.string("py");
    assert_eq!(program.as_deref(), Some("# bivouac: t=1 trusted=0,1 deadline=50ms\nend=1.5"));
}
