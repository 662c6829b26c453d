//! The search for lies. The lies that it finds do harm in the engine, and each of them is needed.
//! Where it says that no lies do harm, none of all possible lies does.

use bivouac::properties::Agreement;
use bivouac::search::{BUDGET, Goal, Search, SearchReport};
use bivouac::{Run, Scenario};

use crate::support::command::call;
use crate::support::scenarios::{Pick, tables_of};

fn search(text: &str, budget: u64) -> SearchReport {
    search_for(Goal::Most, text, budget)
}

fn search_for(goal: Goal, text: &str, budget: u64) -> SearchReport {
    let scenario = Scenario::parse(text).unwrap_or_else(|errors| panic!("{text}: {errors:?}"));
    let search = Search::begin(&scenario, goal, budget);
    let mut search = search.unwrap_or_else(|error| panic!("{text}: {error:?}"));
    while !search.advance(u64::MAX).done {}
    search.report()
}

/// How many loyal lieutenants the lies mislead in the engine's run of a scenario.
fn harm(text: &str) -> u32 {
    let run = Run::begin(text).unwrap_or_else(|errors| panic!("{text}: {errors:?}")).finish();
    let report = run.report();
    let loyal = report.nodes.iter().skip(1).filter(|node| node.loyal);
    let decisions: Vec<_> =
        loyal.filter_map(|node| report.decisions[node.id as usize].as_deref()).collect();
    let attack = decisions.iter().filter(|value| **value == "a").count();
    let retreat = decisions.len() - attack;
    let order = report.generals.as_ref().expect("generals").order;
    let harm = match (report.nodes[0].loyal, order) {
        (false, _) => attack.min(retreat),
        (true, "a") => retreat,
        (true, _) => attack,
    };
    harm as u32
}

/// Checks that the found scenario does the harm, and less without any one of its lies.
fn check_that_each_lie_is_needed(report: &SearchReport) {
    let text = report.scenario.as_ref().expect("a scenario");
    assert_eq!(harm(text), report.harm, "{text}");
    let pairs: Vec<&str> = text.split('&').collect();
    let say = pairs.iter().find_map(|pair| pair.strip_prefix("say=")).expect("a script");
    let lies: Vec<&str> = say.split('.').collect();
    assert_eq!(lies.len(), report.lies, "{text}");
    for place in 0..lies.len() {
        let mut rest = lies.clone();
        rest.remove(place);
        let left = text.replace(&format!("say={say}"), &format!("say={}", rest.join(".")));
        let left = if rest.is_empty() { left.replace("&say=", "") } else { left };
        assert!(harm(&left) < report.harm, "{} is not needed in {text}", lies[place]);
    }
}

/// Runs all possible lies in the engine, silence included. None does more harm than the lies of the
/// search, which skips most of them.
#[test]
fn no_table_does_more_harm_than_what_an_exhaustive_search_finds() {
    for keys in [
        "n=3&m=1&bad=0",
        "n=3&m=1&bad=2",
        "n=4&m=1&bad=0",
        "n=4&m=1&bad=3",
        "n=4&m=1&bad=0.3",
        "n=4&m=0&bad=0",
        "n=5&m=1&bad=0",
        "n=4&m=2&bad=0.1",
    ] {
        for more in ["", "&rule=flat", "&rule=flat&tie=first", "&order=r", "&order=r&rule=flat"] {
            let text = format!("alg=om&{keys}{more}");
            let found = search(&text, BUDGET);
            assert!(found.exhausted, "{text}");
            let worst = tables_of(&text).iter().map(|table| harm(table)).max();
            assert_eq!(Some(found.harm), worst, "{text}");
            if found.harm > 0 {
                check_that_each_lie_is_needed(&found);
            }
        }
    }
}

/// Lamport's bound: with 3m generals, some lies of m traitors break OM(m). With 3m + 1 none do,
/// whoever the traitors are.
/// Seed rows 12, 24.
#[test]
fn three_m_generals_can_be_broken_and_one_more_cannot() {
    for m in 1..=3 {
        let broken = search(&format!("alg=om&n={}&m={m}&t={m}", 3 * m), BUDGET);
        assert!(broken.harm > 0 && broken.exhausted, "m = {m}: {broken:?}");
        check_that_each_lie_is_needed(&broken);
    }
    for text in ["n=4&t=1", "n=4&bad=0", "n=7&t=2", "n=7&bad=0.3", "n=7&bad=0", "n=10&t=3"] {
        let held = search(&format!("alg=om&{text}"), BUDGET);
        assert!(held.harm == 0 && held.exhausted && held.scenario.is_none(), "{text}: {held:?}");
    }
}

/// With too many tables none is tried. The fewest lies against OM(m) are still computed.
#[test]
fn a_search_with_too_many_tables_claims_nothing_about_them() {
    let computed = search("alg=om&n=8&m=3&bad=0.5.6.7", 5_000);
    assert!(computed.harm > 0 && computed.tried == 0 && !computed.exhausted, "{computed:?}");
    assert!(disagrees(computed.scenario.as_ref().expect("a scenario")), "{computed:?}");
    let none = search_for(Goal::Agreement, "alg=om&n=9&m=2&t=1&rule=flat", 200);
    assert_eq!((none.harm, none.tried, none.exhausted, none.scenario), (0, 0, false, None));
}

/// Six lies make loyal generals disagree, and ten mislead all of them. A search that only removes
/// needless lies from the first ones it finds would end with fourteen.
#[test]
fn the_fewest_lies_are_found_for_each_goal() {
    let text = "alg=om&n=6&t=2";
    for (goal, lies) in [(Goal::Agreement, 6), (Goal::Validity, 6)] {
        let found = search_for(goal, text, BUDGET);
        assert_eq!((found.lies, found.fewest), (lies, true), "{found:?}");
        assert!(harm(found.scenario.as_ref().expect("a scenario")) > 0, "{found:?}");
    }
    let most = search(text, BUDGET);
    assert_eq!((most.lies, most.harm, most.fewest), (10, 3, false), "{most:?}");
    check_that_each_lie_is_needed(&most);
}

/// Whether the loyal lieutenants of a scenario decide differently.
fn disagrees(text: &str) -> bool {
    let report = Run::begin(text).unwrap_or_else(|errors| panic!("{text}: {errors:?}")).finish();
    report.report().verdict.unwrap().agreement == Agreement::Violated
}

/// The fewest lies break agreement in the engine. Fewer never do: all of them are tried.
#[test]
fn fewer_lies_never_break_agreement() {
    for (keys, count) in [("n=7&m=1&bad=0.6", 3), ("n=3&m=0&bad=0", 1), ("n=5&m=1&bad=0.4", 2)] {
        let found = search_for(Goal::Agreement, &format!("alg=om&{keys}"), BUDGET);
        assert_eq!((found.lies, found.fewest), (count, true), "{keys}: {found:?}");
        assert!(disagrees(found.scenario.as_ref().expect("a scenario")), "{found:?}");
        let ids = |key: &str| keys.split('&').find_map(|pair| pair.strip_prefix(key)).expect(key);
        let n: u32 = ids("n=").parse().expect("a number");
        let traitors: Vec<u32> =
            ids("bad=").split('.').map(|id| id.parse().expect("an id")).collect();
        let to = |path: String, except: [u32; 2]| {
            let to = (1..n).filter(move |id| !except.contains(id));
            to.flat_map(move |id| ["a", "r"].map(|says| format!("{path}-{id}-{says}")))
        };
        let relayed = traitors.iter().filter(|&&id| id > 0 && !keys.contains("m=0"));
        let relayed = relayed.flat_map(|&id| to(format!("0-{id}"), [0, id]));
        let lies: Vec<String> = to("0".into(), [0, 0]).chain(relayed).collect();
        let fewer = (0..lies.len()).flat_map(|one| (0..=one).map(move |other| (one, other)));
        for (one, other) in fewer.filter(|_| count > 2) {
            let say = if one == other {
                lies[one].clone()
            } else {
                [&*lies[one], &*lies[other]].join(".")
            };
            let text = format!("alg=om&{keys}&adv=scripted&say={say}");
            if Scenario::parse(&text).is_ok() {
                assert!(!disagrees(&text), "{text}");
            }
        }
    }
}

/// For any number of generals, theorem 1 gives the answer. Each answer names the traitors for whom
/// it holds.
#[test]
fn an_answer_names_the_traitors_for_whom_it_holds() {
    for (text, said) in [
        (
            "alg=om&n=7&t=2&m=1",
            "No lies break this. This holds for the traitors 5, 6 and a loyal commander.",
        ),
        ("alg=om&n=4&t=3", "Nothing can be broken: there are too few loyal generals."),
        ("alg=om&n=10&bad=0.8.9", "No lies break this. This holds for the traitors 0, 8, 9."),
        ("alg=om&n=40&t=13", "No lies break this."),
    ] {
        let answer = call(&["search", text], "");
        assert_eq!(answer.code, 0, "{text}: {}", answer.err);
        assert!(answer.out.starts_with(said), "{text}: {}", answer.out);
    }
    let goal = call(&["search", "alg=om&n=7&bad=0.6&m=1", "--goal", "agreement"], "").out;
    assert!(goal.contains("\nLies: 3. Two loyal generals decide differently. Fewer"), "{goal}");
}

#[test]
fn a_search_in_slices_equals_an_uninterrupted_one() {
    for seed in 0..30 {
        let mut pick = Pick::new(seed);
        let m = pick.between(1, 3);
        let n = pick.between(m + 2, 8);
        let bad = pick.between(1, m + 1);
        let bad = pick.ids(n, bad);
        let rule = pick.one_of(&["flat", "recursive"]);
        let text = format!("alg=om&n={n}&m={m}&bad={bad}&rule={rule}&seed={seed}");
        let scenario = Scenario::parse(&text).expect("a valid text");
        let mut sliced = Search::begin(&scenario, Goal::Most, 300).expect("a search");
        while !sliced.advance(1).done {}
        assert_eq!(sliced.report(), search(&text, 300), "{text}");
    }
}

#[test]
fn the_command_says_what_it_found_and_whether_it_tried_everything() {
    let found = call(&["search", "v=1&alg=om&n=3&t=1"], "");
    let lines: Vec<&str> = found.out.lines().collect();
    assert_eq!(lines[0], "v=1&alg=om&n=3&t=1&adv=scripted&say=0-2-1-r");
    assert!(lines[1].starts_with("Lies: 1. Loyal generals that they mislead: 1. No lies"));
    let flat = "alg=om&n=9&m=2&t=1&rule=flat";
    let unsure = call(&["search", flat, "--goal", "agreement", "--budget", "20"], "").out;
    assert!(unsure.starts_with("There are too many combinations"), "{unsure}");
    let json = call(&["search", "alg=om&n=3&t=1", "--format", "json"], "").out;
    let json: serde_json::Value = serde_json::from_str(&json).expect("JSON");
    assert_eq!((&json["harm"], &json["exhausted"]), (&1.into(), &true.into()));
    for (text, said) in [
        ("alg=majority&n=4", "alg: “majority” is not allowed. Allowed: om"),
        ("alg=program&n=4", "alg: “program” is not allowed. Allowed: om"),
        ("alg=om&n=4&t=1&loss_pm=5", "without lost messages"),
        ("alg=om&n=64&t=40&m=10", "fewer generals"),
        ("alg=om", "n: a value is missing"),
    ] {
        let refused = call(&["search", text], "");
        assert_eq!(refused.code, 2, "{text}");
        assert!(refused.err.contains(said), "{text}: {}", refused.err);
    }
}
