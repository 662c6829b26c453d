//! Rules that hold for every scenario, checked on thousands of them: Lamport's theorem, the closed
//! forms, and the sums of a trace.
//!
//! The scenarios are drawn from fixed seeds, so a failure can be repeated. Its message contains the
//! text of the scenario, which can be pasted into the page.

use bivouac::generals::{Forecast, GeneralsExtension, GeneralsPreview, RuleOutcome};
use bivouac::trace::Record;
use bivouac::{REGISTRY, Run, RunReport, Scenario, Source, Verdict, preview};

use crate::support::scenarios::{
    self, Pick, buffer, exhaustive_tables, finish, random_scenario, random_script,
};

fn report(text: &str) -> RunReport {
    finish(text).report()
}

fn generals(text: &str) -> GeneralsExtension {
    GeneralsExtension::of(&report(text)).expect("a scenario of generals").clone()
}

fn forecast(text: &str) -> Forecast {
    let parsed = preview(&REGISTRY, text, Source::File).parsed.expect("a valid text");
    let generals = parsed.extension.get::<GeneralsPreview>().expect("a scenario of generals");
    generals.forecast.clone().unwrap_or_else(|| panic!("no forecast: {text}"))
}

fn breaks(answer: &RuleOutcome) -> bool {
    answer.agreement == Verdict::Violated || answer.validity == Verdict::Violated
}

/// Other messengers, delays and jitter change only when messages arrive, not what generals hear and
/// decide.
#[test]
fn what_is_heard_and_decided_does_not_depend_on_the_schedule() {
    for seed in 0..300 {
        let text = random_scenario(&mut Pick::new(seed));
        let plain = report(&text);
        for other in [
            "&messengers=each",
            "&delay=77us",
            "&jitter=0.9",
            "&network=p2psimpy",
            "&jitter=0&delay=0.003ms",
        ] {
            let moved = report(&format!("{text}{other}"));
            assert_eq!(plain.decisions, moved.decisions, "{text}{other}");
            assert_eq!(plain.messages.sent, moved.messages.sent, "{text}{other}");
            for (one, two) in plain.nodes.iter().zip(&moved.nodes) {
                assert_eq!(one.heard, two.heard, "{text}{other}");
            }
        }
    }
}

/// Lamport's theorem: with n >= 3m + 1 and at most m traitors OM(m) keeps IC1 and IC2, whatever
/// the traitors say, silence included.
#[test]
fn within_the_bound_no_script_of_lies_breaks_oral_messages() {
    for seed in 0..1_500 {
        let mut pick = Pick::new(seed);
        let m = pick.between(0, 2);
        let n = pick.between(3 * m + 1, if m == 2 { 8 } else { 7 });
        let faulty = pick.ids(n, m);
        let text = random_script(&mut pick, n, m, &faulty);
        let answer = generals(&text).recursive;
        // A commander alone has no lieutenants who could agree.
        let agreement = if n == 1 { Verdict::Vacuous } else { Verdict::Held };
        assert_eq!(answer.agreement, agreement, "{text}");
        assert_ne!(answer.validity, Verdict::Violated, "{text}");
    }
}

/// Lamport, Shostak and Pease 1982, Theorem 1.
#[test]
fn within_the_bound_no_strategy_breaks_oral_messages() {
    for strategy in scenarios::choices("om", "strategy") {
        for seed in 0..50 {
            let mut pick = Pick::new(seed);
            let m = pick.between(1, 2);
            let n = 3 * m + 1;
            let faulty = pick.ids(n, m);
            let text = format!(
                "alg=om&n={n}&faulty={faulty}&strategy={strategy}&order=random&seed={seed}"
            );
            assert!(!breaks(&generals(&text).recursive), "{text}");
        }
    }
}

/// Every table of lies of one traitor, silence included: for n = 3 some break OM(1), from n = 4 on
/// none does.
#[test]
fn three_generals_do_not_tolerate_a_traitor_and_four_do() {
    for (n, violated) in [(3, true), (4, false)] {
        let tables = exhaustive_tables(n);
        let broken = tables.iter().filter(|text| breaks(&generals(text).recursive)).count();
        assert_eq!(broken > 0, violated, "{broken} of {} tables at n = {n}", tables.len());
    }
}

/// One traitor who always says something, for n up to 7: no table breaks OM(1).
#[test]
fn up_to_seven_generals_tolerate_every_table_of_one_traitor() {
    for n in 5..=7 {
        for text in scenarios::tables_without_silence(n) {
            assert!(!breaks(&generals(&text).recursive), "{text}");
        }
    }
}

/// With the generals notebook's tie rule a traitor commander splits the flat count at (5,1) in 6 of
/// his 16 tables, those in which two hear attack and two retreat.
#[test]
fn the_notebooks_tie_rule_lets_a_commander_split_five_generals_in_six_tables() {
    let split = |bits: u32| {
        let says = |to: u32| if bits >> (to - 1) & 1 == 1 { 'a' } else { 'r' };
        let lies: Vec<String> =
            (1..5).map(|to| format!("alter-0-to-{to}-round-1-says-{}", says(to))).collect();
        let say = lies.join(",");
        let text = format!("alg=om&n=5&m=1&faulty=0&strategy=honest&tie=first&schedule={say}");
        generals(&text).flat.agreement == Verdict::Violated
    };
    assert_eq!((0..16).filter(|&bits| split(bits)).count(), 6);
}

#[test]
fn random_lies_break_half_the_runs_at_six_generals_and_none_at_seven() {
    let runs = 600;
    let count = |n: u32| {
        let reports = (0..runs).map(|seed| {
            generals(&format!("alg=om&n={n}&m=2&t=2&strategy=equivocate&seed={seed}")).recursive
        });
        reports.fold((0, 0), |(one, two), answer| {
            let agreement = u32::from(answer.agreement == Verdict::Violated);
            (one + agreement, two + u32::from(answer.validity == Verdict::Violated))
        })
    };
    let (agreement, validity) = count(6);
    // Four standard errors of a share of a half are 0.082.
    assert!((f64::from(agreement) / f64::from(runs as u32) - 0.48).abs() < 0.082, "{agreement}");
    assert!((f64::from(validity) / f64::from(runs as u32) - 0.50).abs() < 0.082, "{validity}");
    assert_eq!(count(7), (0, 0));
}

/// The closed form has the same decisions and counts as the run with messages.
#[test]
fn the_closed_form_equals_the_run() {
    for seed in 0..400 {
        let mut pick = Pick::new(seed);
        let n = pick.between(1, 8);
        let m = pick.between(0, n.saturating_sub(2).min(4));
        let faulty = pick.between(0, n);
        let faulty = pick.ids(n, faulty);
        let strategy = pick.one_of(&["honest", "retreat", "attack"]);
        let (order, tie) =
            (pick.one_of(&["attack", "retreat"]), pick.one_of(&["retreat", "first"]));
        let text = format!(
            "alg=om&n={n}&m={m}&faulty={faulty}&strategy={strategy}&order={order}&tie={tie}"
        );
        let forecast = forecast(&text);
        let report = report(&text);
        let said = GeneralsExtension::of(&report).expect("generals");
        assert_eq!(forecast.flat.decisions, said.flat.decisions, "{text}");
        assert_eq!(forecast.recursive.decisions, said.recursive.decisions, "{text}");
        for (heard, node) in forecast.heard.iter().zip(&report.nodes) {
            assert_eq!(heard.a, node.heard["a"].to_string(), "{text}");
            assert_eq!(heard.r, node.heard["r"].to_string(), "{text}");
        }
    }
}

/// The smallest n at which the flat count obeys a loyal ATTACK order in spite of m notebook
/// traitors.
#[test]
fn the_flat_count_needs_far_more_loyal_generals_than_oral_messages() {
    for (m, smallest) in [(2, 9), (3, 18), (4, 29), (5, 43), (6, 60)] {
        let obeys = |n: u32| {
            let text = format!("alg=om&n={n}&t={m}&m={m}");
            forecast(&text).flat.validity == Verdict::Held
        };
        assert_eq!((3 * m + 1..100).find(|&n| obeys(n)), Some(smallest), "m = {m}");
    }
}

/// A run that is advanced by one event at a time has the same bytes as one that is not interrupted.
#[test]
fn a_run_in_slices_equals_an_uninterrupted_one() {
    for seed in 0..60 {
        let text = random_scenario(&mut Pick::new(seed));
        let mut sliced = Run::start_from_text(&REGISTRY, &text).expect("a valid text");
        while !sliced.advance(1).done {}
        assert_eq!(buffer(&sliced), buffer(&finish(&text)), "{text}");
    }
}

/// In every trace, causes come before their effects, times never decrease, every message that was
/// sent is delivered or dropped, and each message is queued, departs and arrives in this order.
#[test]
fn every_trace_is_consistent() {
    for seed in 0..300 {
        let mut pick = Pick::new(seed);
        let fault = pick.one_of(&["", "&loss=0.15", "&until=20ms", "&until=1us", "&churn=0.5"]);
        let text = random_scenario(&mut pick) + fault;
        let run = finish(&text);
        let (events, messages) = (run.trace().events(), run.trace().messages());
        assert!(events.time.iter().is_sorted(), "{text}");
        let causes = events.cause.iter().enumerate();
        let earlier =
            |(event, &cause): (usize, &u32)| cause == u32::MAX || (cause as usize) < event;
        assert!(causes.clone().all(earlier), "{text}");
        let counts = run.report().messages;
        let ended = counts.delivered.zip(counts.dropped).map(|(one, other)| one + other);
        assert_eq!(u32::try_from(counts.sent).ok(), ended, "{text}");
        for index in 0..messages.from.len() {
            assert!(messages.queued.at(index) <= messages.departed.at(index), "{text}");
            assert!(messages.departed.at(index) <= messages.arrived.at(index), "{text}");
        }
        let decided = run.report().decisions.iter().skip(1).all(Option::is_some);
        assert!(decided, "everybody decides: {text}");
    }
}

/// The random numbers of a message do not depend on other messages. So another traitor changes
/// neither what a random liar says nor how long its messages take.
#[test]
fn a_second_traitor_does_not_change_the_lies_of_the_first() {
    for seed in 0..40 {
        let messages_of_five = |faulty: &str| {
            let text = format!("alg=om&n=6&m=1&faulty={faulty}&strategy=equivocate&seed={seed}");
            let run = finish(&text);
            let messages = run.trace().messages();
            let of_five = (0..messages.from.len()).filter(|&i| messages.from[i] == 5);
            let details = |i: usize| {
                let duration = messages.arrived.at(i) - messages.departed.at(i);
                let path = run.trace().path(i as u32).to_vec();
                (path, messages.to[i], messages.value[i], duration)
            };
            let mut all: Vec<(Vec<u16>, u32, u8, u64)> = of_five.map(details).collect();
            all.sort();
            all
        };
        assert_eq!(messages_of_five("5"), messages_of_five("3,5"), "seed {seed}");
    }
}

/// Without an order, the lieutenants retreat, by both rules.
#[test]
fn with_a_silent_commander_everybody_retreats() {
    let report = report("alg=om&n=5&m=1&faulty=0&strategy=silent");
    let said = GeneralsExtension::of(&report).expect("generals");
    assert_eq!(said.recursive.decisions[1..], [Some("r"); 4]);
    assert_eq!(report.messages.sent, 12, "they relay the default to each other");
    assert!(report.nodes.iter().skip(1).all(|node| node.heard["r"] == 3));
}

#[test]
fn a_node_without_neighbours_keeps_its_value() {
    let run = finish("alg=neighbours&n=4&edges=0-1,1-2,0-2&inputs=a,a,a,b&rounds=9");
    let report = run.report();
    assert_eq!(report.measures["stuck_period"], 1, "nothing moves any more");
    assert_eq!(report.nodes[3].heard.values().sum::<u32>(), 0);
    let events = run.trace().events();
    let held =
        (0..events.time.len()).filter(|&event| events.kind[event] == 8 && events.node[event] == 3);
    assert_eq!(held.map(|event| events.value[event]).collect::<Vec<_>>(), [1]);
}

/// Two peers that swap their values in every round repeat with period 2.
#[test]
fn two_nodes_that_swap_values_repeat_with_period_two() {
    let text = "alg=neighbours&n=2&graph=ring&inputs=a,b&update=sync";
    let report = report(text);
    let measures = [report.measures["stuck_period"], report.measures["stuck_since"]];
    assert_eq!(measures, [2, 0]);
    assert_eq!(report.verdict["convergence"], Verdict::Violated);
}

/// Without its trace, a run has the same digest and the same report.
#[test]
fn a_run_that_keeps_only_sums_comes_to_the_same() {
    for text in [
        "alg=ben-or&n=7&t=1&strategy=flip&seed=3",
        "alg=ben-or&n=9&t=2&variant=course&strategy=course&miss=2",
        "alg=majority&n=9&t=2&values=4&strategy=equivocate&loss=0.1",
        "alg=neighbours&n=20&graph=random&t=3&values=3&stop=decided",
    ] {
        let scenario = Scenario::parse(&REGISTRY, text).expect("a valid text");
        let mut sums = Run::start(scenario, Record::Totals).expect("a run");
        while !sums.advance(1_000).done {}
        let (sums, whole) = (sums.report(), report(text));
        assert_eq!(sums.digest, whole.digest, "{text}");
        assert_eq!(format!("{sums:?}"), format!("{whole:?}"), "{text}");
    }
}

/// With `tie=own`, a peer keeps its value in every tie, also between other values.
#[test]
fn a_node_that_keeps_its_value_in_a_tie_keeps_it() {
    let text = "alg=neighbours&n=3&t=0&values=3&edges=0-1,0-2&update=sync&tie=own\
                &inputs=a,b,c";
    let holds = |text: &str| {
        let run = finish(text);
        let events = run.trace().events();
        let held = (0..events.time.len())
            .filter(|&event| events.kind[event] == 8 && events.node[event] == 0);
        held.map(|event| events.value[event]).collect::<Vec<_>>()
    };
    assert_eq!(holds(text)[..1], [0]);
    assert!(!holds(text).contains(&1), "it never takes the value of peer 1");
}

/// These votes repeat from round 0 or 1 on.
#[test]
fn a_vote_can_repeat_from_the_start() {
    let still = "alg=neighbours&n=6&t=0&graph=ring&update=sync&tie=own&inputs=a,a,a,b,b,b";
    let measures = report(still).measures;
    assert_eq!((measures["stuck_period"], measures["stuck_since"]), (1, 0));
    let later = "alg=neighbours&n=7&t=0&graph=ring&update=sync&tie=own&inputs=a,b,a,a,b,b,b";
    let measures = report(later).measures;
    assert_eq!((measures["stuck_period"], measures["stuck_since"]), (1, 1));
}
