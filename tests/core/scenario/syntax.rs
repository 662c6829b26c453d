//! The language of scenarios: its units and lists, its defaults, and its errors.

use bivouac::gossip::PaymentReport;
use bivouac::scenario::params::Role;
use bivouac::scenario::{Allowed, ParamType, checksum, escape};
use bivouac::{InputError, Notice, REGISTRY, Run, RunReport, Scenario, Source, Verdict, preview};
use std::collections::BTreeSet;

use crate::support::sweeps::cell;

fn canonical(text: &str) -> String {
    Scenario::parse(&REGISTRY, text)
        .unwrap_or_else(|errors| panic!("{text}: {errors:?}"))
        .canonical_text()
}

fn report(text: &str) -> RunReport {
    let opened = preview(&REGISTRY, text, Source::File);
    assert_eq!((opened.errors, opened.notices), (vec![], vec![]), "{text}");
    Run::start_from_text(&REGISTRY, text).expect("a valid scenario").finish().report()
}

fn only_error(text: &str) -> InputError {
    let mut opened = preview(&REGISTRY, text, Source::File);
    assert_eq!((opened.errors.len(), opened.notices), (1, vec![]), "{text}: {:?}", opened.errors);
    opened.errors.remove(0)
}

#[test]
fn what_people_type_becomes_one_text() {
    for (typed, written) in [
        ("loss=0.0005&delay=0.5s", "delay=500ms&loss=0.0005"),
        ("loss=5%&t=25%25", "t=0.25&loss=0.05"),
        ("power=35%2C%2035%2C%2030,0", "power=35,35,30,0"),
        ("faulty=3, 1&power=30%", "faulty=1,3&power=0.3"),
        (
            "schedule=heal-at-0.09s, isolate-1-0-at-60ms",
            "schedule=isolate-0-1-at-60ms,heal-at-90ms",
        ),
        ("schedule=request-0-at-1us(%22x%22)", "schedule=request-0-at-0.001ms('x')"),
        ("names=A%2CB,C&title=a%2Cb", "title=a,b&names=A%2CB,C"),
        ("network=p2psimpy&graph=random&interval=0.5s", "network=p2psimpy"),
    ] {
        assert_eq!(
            canonical(&format!("alg=lottery&n=4&{typed}")),
            format!("v=2&alg=lottery&n=4&{written}")
        );
    }
}

#[test]
fn a_link_that_ends_with_an_entrys_parenthesis_can_be_repaired() {
    let link = "v=2&alg=raft&n=3&schedule=request-0-at-1s('x')";
    for tail in [".", ")", ")."] {
        assert_eq!(canonical(&format!("{link}{tail}")), link);
    }
}

/// A link to a program, with the checksum that Share gives it.
fn shared_program(program: &str) -> String {
    let pairs = format!("alg=program&n=3&py={}", escape(program));
    format!("v=2&c={}&{pairs}", checksum(&pairs))
}

#[test]
fn a_link_that_a_mail_filter_escaped_twice_is_repaired() {
    let link = shared_program("def start(me):\n    me.decide(me.id % 2)\n");
    let spaces = link.replace("%20", "%2520");
    for damaged in [link.replace('%', "%25"), format!("{spaces}."), spaces, escape(&link)] {
        let reading = Scenario::read(&REGISTRY, &damaged, Source::Link);
        assert_eq!(
            (reading.errors, reading.notices),
            (vec![], vec![Notice::Repaired]),
            "{damaged}"
        );
        assert_eq!(
            reading.scenario.map(|it| it.canonical_text()),
            Some(canonical(&link)),
            "{damaged}"
        );
    }
}

/// Without its `%20` this program would be valid, but it would not be the one that was shared.
#[test]
fn a_program_that_contains_an_escape_is_not_taken_for_a_damaged_link() {
    let program = "def start(me):\n    me.decide(%20 1)\n";
    for link in [shared_program(program), format!("v=2&alg=program&n=3&py={}", escape(program))] {
        let reading = Scenario::read(&REGISTRY, &link, Source::Link);
        assert_eq!((reading.errors.len(), reading.notices), (1, vec![]), "{link}");
    }
}

#[test]
fn a_time_without_a_unit_is_refused() {
    for key in ["delay", "until", "at", "deadline"] {
        let error = only_error(&format!("alg=raft&n=3&{key}=10"));
        assert!(matches!(error.allowed, Allowed::Type(ParamType::Time { .. })), "{error:?}");
    }
}

#[test]
fn no_error_shows_percent_encoding() {
    for algorithm in ["om", "neighbours", "gossip", "lottery", "program"] {
        for param in REGISTRY.params.all() {
            let twice = format!("{0}=x%2C%20y%3F&{0}=x%2C%20y%3F", param.key);
            let errors =
                preview(&REGISTRY, &format!("alg={algorithm}&n=4&{twice}"), Source::File).errors;
            assert!(errors.iter().all(|error| !error.got.contains('%')), "{errors:?}");
        }
    }
    assert_eq!(only_error("alg=lottery&n=4&power=35%2C%2035%2C%2030").got, "35,35,30");
}

#[test]
fn a_hint_names_the_key_that_was_meant_or_none() {
    let notice =
        |key: &str| preview(&REGISTRY, &format!("alg=om&n=4&{key}=1"), Source::File).notices;
    for (key, nearest) in [
        ("adversary", "strategy"),
        ("partition", "schedule"),
        ("traitors", "t"),
        ("nodes", "n"),
        ("startegy", "strategy"),
        ("los", "loss"),
    ] {
        assert_eq!(notice(key), [Notice::Misspelt { key: key.into(), nearest }]);
    }
    assert_eq!(notice("colour"), [Notice::Unknown { key: "colour".into() }]);
}

#[test]
fn wrong_edges_get_their_error_and_nothing_else() {
    for edges in ["0-1.1-2", "0-34", "0-0"] {
        let error = only_error(&format!("alg=neighbours&n=34&edges={edges}"));
        assert_eq!((&*error.key, &*error.got), ("edges", edges));
    }
}

#[test]
fn the_default_graph_is_connected() {
    for algorithm in bivouac::describe().algorithms {
        for (n, seed) in [2, 3, 5, 12].into_iter().zip(1..) {
            let text = format!("alg={}&n={n}&seed={seed}", algorithm.name);
            let groups =
                Scenario::parse(&REGISTRY, &text).expect("a valid scenario").connected_components();
            assert!(groups.is_none_or(|groups| groups.len() == 1), "{text}");
        }
    }
    let selfish = report("alg=lottery&n=3&faulty=2&strategy=selfish");
    assert_eq!(selfish.verdict["same_chain"], Verdict::Held);
}

/// With a tenth of the power and one confirmation, a fifth of the attacks succeed (Rosenfeld 2014).
#[test]
fn a_double_spend_brings_its_payment_and_refuses_a_client_that_would_spoil_it() {
    let attack = "alg=lottery&n=2&faulty=1&strategy=private&power=9,1&confirmations=1";
    let lost = cell(attack, 1_000)["measures"]["shipped_lost"]["mean"].as_f64().expect("a mean");
    assert!((lost - 0.2).abs() < 0.05, "{lost}");
    for spoils in ["client=conflicting", "client=none", "payments=0"] {
        let error = only_error(&format!("{attack}&{spoils}"));
        assert!(matches!(error.allowed, Allowed::Either { other: "strategy=private", .. }));
    }
    let first_is_faulty = attack.replace("faulty=1", "faulty=0").replace("9,1", "1,1");
    assert!(cell(&first_is_faulty, 20)["measures"]["shipped_lost"]["mean"].as_f64() > Some(0.5));
}

#[test]
fn the_usual_experiments_need_at_most_five_settings() {
    let run = |text: &str| {
        assert!(text.matches('&').count() <= 5, "{text}");
        report(text)
    };
    let rumour = run("alg=gossip&n=128");
    assert_eq!(
        (rumour.verdict["delivery"], PaymentReport::all_in_report(&rumour).len()),
        (Verdict::Held, 1)
    );
    assert!(rumour.duration < 2_500_000, "it ends when all have heard it");
    let spent_twice = run("alg=lottery&n=4&t=1&strategy=private&power=0.6&confirmations=2");
    assert_eq!(spent_twice.verdict["no_double_spend"], Verdict::Violated);
    let selfish = run("alg=lottery&n=3&t=1&strategy=selfish&power=0.45");
    assert!(selfish.measures["faulty_blocks"] > 45, "{:?}", selfish.measures);
    let raft = run("alg=raft&n=5&requests=on&schedule=isolate-0-1-at-200ms,heal-at-600ms");
    assert!(raft.schedule.iter().all(|entry| entry.missed.is_none()) && raft.violations.is_empty());
    assert_eq!(raft.verdict["termination"], Verdict::Held);
    let conflicts = run("alg=gossip&n=25&network=p2psimpy&churn=0.2&client=conflicting");
    assert!(
        PaymentReport::all_in_report(&conflicts).iter().any(|payment| !payment.decide.is_empty())
    );
}

#[test]
fn every_key_of_the_network_changes_the_run_of_every_algorithm() {
    let settings = [
        ("delay", "3ms"),
        ("jitter", "0.7"),
        ("loss", "0.7"),
        ("churn", "0.9"),
        ("network", "p2psimpy"),
        ("latency", "1ms,7ms,7ms,1ms"),
        ("regions", "0,0,1,1,1&latency=1ms,7ms,7ms,1ms"),
        ("schedule", "isolate-0-at-0ms"),
        ("until", "3ms"),
    ];
    let of_all = REGISTRY.params.all().iter().filter(|param| param.algorithms.is_empty());
    for param in of_all.filter(|param| matches!(param.role, Role::Network | Role::Fault)) {
        assert!(settings.iter().any(|(key, _)| *key == param.key), "{}", param.key);
    }
    for algorithm in bivouac::describe().algorithms {
        let base = format!("alg={}&n=5", algorithm.name);
        let mut digests = BTreeSet::from([report(&base).digest]);
        for (key, value) in settings {
            let text = format!("{base}&{key}={value}");
            let run = Run::start_from_text(&REGISTRY, &text)
                .unwrap_or_else(|errors| panic!("{text}: {errors:?}"));
            assert!(digests.insert(run.finish().report().digest), "no effect: {text}");
        }
        for graph in ["graph=grid", "edges=0-1,1-2,2-3,3-4"] {
            let text = format!("{base}&{graph}");
            let needs_all = ["om", "om-all", "sm", "majority", "ben-or"].contains(&algorithm.name);
            let refusal =
                Scenario::parse(&REGISTRY, &text).err().map(|mut errors| errors.remove(0).allowed);
            assert_eq!(refusal, needs_all.then_some(Allowed::AllLinks), "{text}");
        }
    }
}

#[test]
fn regions_need_a_square_table_and_one_entry_for_each_node() {
    let allowed = |settings: &str| only_error(&format!("alg=om&n=3&{settings}")).allowed;
    assert_eq!(allowed("latency=1ms,2ms&regions=0,1,0"), Allowed::Square { max: 16 });
    assert!(matches!(allowed("regions=0,1,0"), Allowed::OnlyWith { .. }));
    for regions in ["0,1", "0,1,2"] {
        let refused = allowed(&format!("latency=1ms,2ms,2ms,1ms&regions={regions}"));
        assert!(matches!(refused, Allowed::OneEach { count: 3, .. }));
    }
}
