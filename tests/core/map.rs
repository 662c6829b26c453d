//! The map of generals. Where it says that a condition holds, no lies break it. Where it says that
//! one is broken, the scenario that it names breaks it in the engine.

use bivouac::map::{Finding, Ground, WorstCase, judge, verdicts};
use bivouac::properties::{Agreement, Validity};
use bivouac::search::{Goal, Search};
use bivouac::sweep::{outcome, sample};
use bivouac::{Run, Scenario, Verdict};

use crate::support::scenarios::tables_of;

const TRIES: u64 = 20_000;
const RULES: [&str; 3] = ["", "&rule=flat", "&rule=flat&tie=first"];

fn judged(text: &str) -> WorstCase {
    judge(text, TRIES).unwrap_or_else(|errors| panic!("{text}: {errors:?}"))
}

fn verdict(text: &str) -> Verdict {
    let run = Run::begin(text).unwrap_or_else(|errors| panic!("{text}: {errors:?}"));
    run.finish().report().verdict.expect("generals have a verdict")
}

fn held(finding: &Finding) -> bool {
    matches!(finding.ground, Ground::Theorem | Ground::Exhausted | Ground::Vacuous)
}

/// The scenarios of a cell: with a loyal commander and each order, and with a commander who is a
/// traitor.
fn scenarios_of(shared: &str, n: u32, t: u32) -> Vec<String> {
    let last = |count: u32| (n - count..n).map(|id| id.to_string()).collect::<Vec<_>>();
    let scenario = |bad: Vec<String>, order: &str| {
        let bad = if bad.is_empty() { String::new() } else { format!("&bad={}", bad.join(".")) };
        format!("{shared}{bad}&order={order}")
    };
    let mut scenarios = vec![scenario(last(t), "a"), scenario(last(t), "r")];
    if t > 0 {
        let bad = std::iter::once("0".to_string()).chain(last(t - 1)).collect();
        scenarios.push(scenario(bad, "a"));
    }
    scenarios
}

/// Compares every cell of a small map, by every rule, with a search in each of its scenarios.
#[test]
fn the_map_never_says_held_where_a_search_finds_a_lie() {
    let mut grounds = Vec::new();
    for n in 3..=8 {
        for t in 0..=3.min(n) {
            for rule in RULES {
                let shared = format!("alg=om&n={n}{rule}");
                let cell = format!("{shared}&t={t}");
                let found = judged(&cell);
                let m = t.min(n - 2);
                assert_eq!(found.m, m, "{cell}");
                for text in scenarios_of(&format!("{shared}&m={m}"), n, t.min(n)) {
                    let scenario = Scenario::parse(&text).expect("a valid text");
                    let mut search = Search::begin(&scenario, Goal::Most, TRIES).expect("a search");
                    while !search.advance(u64::MAX).done {}
                    let asked =
                        if scenario.is_honest(0) { &found.validity } else { &found.agreement };
                    if search.report().harm > 0 {
                        assert_eq!(asked.ground, Ground::Violated, "{cell} by {text}");
                    } else if !search.report().exhausted {
                        assert!(asked.ground != Ground::Exhausted, "{cell} by {text}");
                    }
                }
                for (finding, agreement) in [(&found.agreement, true), (&found.validity, false)] {
                    grounds.push(finding.ground);
                    check_scenario(&cell, finding, agreement);
                }
            }
        }
    }
    for ground in [Ground::Theorem, Ground::Exhausted, Ground::Vacuous, Ground::Violated] {
        assert!(grounds.contains(&ground), "no cell is {ground:?}");
    }
}

/// Checks that the scenario of a finding breaks the condition in the engine.
fn check_scenario(cell: &str, finding: &Finding, agreement: bool) {
    assert_eq!(finding.scenario.is_some(), finding.ground == Ground::Violated, "{cell}");
    let Some(text) = &finding.scenario else { return };
    let verdict = verdict(text);
    let broken = if agreement {
        verdict.agreement == Agreement::Violated
    } else {
        verdict.validity == Validity::Violated
    };
    assert!(broken, "{cell} is not broken by {text}");
    let (traitors, other) = (Scenario::parse(cell).unwrap().faulty, Scenario::parse(text).unwrap());
    assert_eq!(traitors.len(), other.faulty.len(), "{cell} has as many traitors as {text}");
}

/// Runs the scenarios of small cells with all possible lies, silence included. The map says
/// correctly whether any of them breaks a condition.
#[test]
fn the_map_is_right_about_all_lies_in_small_cells() {
    for (n, t, m) in [(3, 1, 1), (4, 1, 1), (5, 1, 1), (4, 2, 1), (5, 2, 1), (4, 1, 0), (5, 1, 0)] {
        for rule in RULES {
            let shared = format!("alg=om&n={n}&m={m}{rule}");
            let scenarios = scenarios_of(&shared, n, t);
            let verdicts = scenarios.iter().flat_map(|text| tables_of(text));
            let verdicts: Vec<Verdict> = verdicts.map(|table| verdict(&table)).collect();
            let parts = verdicts.iter().any(|one| one.agreement == Agreement::Violated);
            let disobeys = verdicts.iter().any(|one| one.validity == Validity::Violated);
            let found = judged(&format!("{shared}&t={t}"));
            assert_eq!(found.agreement.ground == Ground::Violated, parts, "{shared}, t = {t}");
            assert_eq!(found.validity.ground == Ground::Violated, disobeys, "{shared}, t = {t}");
            assert_eq!(held(&found.agreement), !parts, "{shared}, t = {t}");
            assert_eq!(held(&found.validity), !disobeys, "{shared}, t = {t}");
        }
    }
}

/// The theorem applies only to the recursive rule, with at most m traitors, more than 3m generals
/// and no lost messages.
#[test]
fn the_theorem_is_used_only_where_it_applies() {
    let grounds = |text: &str| {
        let found = judged(text);
        (found.bound, found.agreement.ground, found.validity.ground)
    };
    let theorem = (true, Ground::Theorem, Ground::Theorem);
    for m in 0..=5 {
        assert_eq!(grounds(&format!("alg=om&n={}&t={m}", (3 * m + 1).max(3))), theorem);
    }
    for m in 1..=5 {
        let (bound, _, validity) = grounds(&format!("alg=om&n={}&t={m}", 3 * m));
        assert_eq!((bound, validity), (false, Ground::Violated), "n = {}", 3 * m);
    }
    for text in [
        "alg=om&n=7&t=2&rule=flat",
        "alg=om&n=7&t=2&m=1",
        "alg=om&n=4&t=1&loss_pm=5",
        "alg=om&n=4&t=1&timeout=99999",
    ] {
        assert!(grounds(text).1 != Ground::Theorem, "{text}");
    }
    assert_eq!(grounds("alg=om&n=7&t=2&rule=flat").2, Ground::Violated);
    let faulty = judged("alg=om&n=4&t=1&loss_pm=5").agreement;
    assert_eq!((faulty.ground, faulty.tried), (Ground::Unbroken, 0));
}

#[test]
fn conditions_hold_trivially_with_too_few_loyal_generals() {
    let found = judged("alg=om&n=4&t=4");
    assert_eq!((found.agreement.ground, found.validity.ground), (Ground::Vacuous, Ground::Vacuous));
    assert_eq!(judged("alg=om&n=4&t=3").agreement.ground, Ground::Vacuous);
    assert!(judge("alg=om&n=3&t=4", 5).is_err());
    let other = judge("alg=majority&n=4", 5).expect_err("no generals");
    assert_eq!((&*other[0].key, &*other[0].got), ("alg", "majority"));
}

/// The map counts verdicts without other results. They equal those of a sweep with the same seeds.
#[test]
fn verdicts_of_the_map_equal_those_of_a_sweep() {
    for text in [
        "v=1&alg=om&n=6&t=2&adv=random&pick=random&order=random&seed=5",
        "v=1&alg=om&n=9&t=3&adv=random&pick=random",
        "v=1&alg=om&n=6&t=2&adv=random&rule=flat&tie=first",
        "v=1&alg=om&n=5&t=1&adv=random&loss_pm=200",
        "v=1&alg=om&n=5&t=6",
    ] {
        let whole = outcome(text, &[sample(text, 0..150)]);
        let alone = outcome(text, &[verdicts(text, 0..70), verdicts(text, 70..150)]);
        assert_eq!((whole.runs, whole.refused), (alone.runs, alone.refused), "{text}");
        let names = ["agreed", "disagreed", "valid", "invalid", "agreed_but_wrong", "terminated"];
        for name in names {
            assert_eq!(whole.verdicts.get(name), alone.verdicts.get(name), "{text}: {name}");
            assert_eq!(whole.seeds.get(name), alone.seeds.get(name), "{text}: {name}");
        }
        for spread in ["messages", "rounds"] {
            let sums =
                [&whole, &alone].map(|one| one.distributions.get(spread).map(|bins| bins.sum));
            assert_eq!(sums[0], sums[1], "{text}: {spread}");
        }
    }
}
