//! SM(m) against a second implementation, against Theorem 2 of the paper, and at its limits.

use bivouac::trace::Outcome;
use bivouac::{REGISTRY, Run, Value, Verdict};
use serde_json::json;

use super::signed_reference::{Army, Letter, Plot, shuffled};
use crate::support::command::call;
use crate::support::level;
use crate::support::scenarios::{Pick, choices, finish};

/// Every message that was sent, and whether its receiver took it.
fn letters(run: &Run) -> Vec<(Letter, bool)> {
    let messages = run.trace().messages();
    let letter = |id: usize| Letter {
        signers: run.trace().path(id as u32).iter().map(|&hop| hop.into()).collect(),
        to: messages.to[id],
        order: bivouac::scenario::Alphabet::ORDERS.name(Value(messages.value[id])),
    };
    let sent = (0..messages.to.len()).filter(|&id| messages.outcome[id] != Outcome::Withheld as u8);
    sent.map(|id| (letter(id), messages.outcome[id] == Outcome::Delivered as u8)).collect()
}

/// Compares all messages, sets and decisions of the core with those of `army`, and returns whether
/// the run violates a property.
fn compare(mut army: Army, seed: u64) -> bool {
    let text = format!("{}&seed={seed}", army.scenario());
    let run = finish(&text);
    let mut sent = letters(&run);
    sent.sort();
    army.sent.sort();
    assert_eq!(sent, army.sent, "{text}");
    let report = json!(run.report());
    for id in 1..army.n {
        let orders: Vec<_> = army.orders[id as usize].iter().rev().collect();
        assert_eq!(report["orders"][id as usize], json!(orders), "{text}");
        assert_eq!(report["decisions"][id as usize], army.decision(id), "{text}");
    }
    let is_violated = !run.report().violations.is_empty();
    assert!(!is_violated || army.traitors.len() as u32 > army.m, "Theorem 2: {text}");
    is_violated
}

/// An army in which `count` random traitors, led by the commander, reveal an order late.
fn late_reveal(n: u32, m: u32, count: u32, pick: &mut Pick) -> Army {
    let lieutenants = shuffled(1..n, pick);
    let traitors = [&[0], &lieutenants[1..count as usize]].concat();
    Army::run(n, m, traitors, Plot::RevealTo(lieutenants[0]))
}

#[test]
fn runs_with_chosen_lies_equal_those_of_a_second_implementation() {
    let mut violated = 0;
    let mut with_invalid_messages = 0;
    for seed in level::seeds(20_000) {
        let mut pick = Pick::new(seed);
        let n = pick.between(2, 8);
        let m = pick.between(0, n - 2);
        let count = pick.between(1, (m + 2).min(n - 1));
        let army = if seed % 10 == 0 {
            late_reveal(n, m, count, &mut pick)
        } else {
            let traitors = shuffled(0..n, &mut pick)[..count as usize].to_vec();
            Army::run(n, m, traitors, Plot::Random(pick))
        };
        with_invalid_messages += u32::from(army.sent.iter().any(|(_, is_valid)| !is_valid));
        violated += u32::from(compare(army, seed));
    }
    assert!(violated > level::choose(0, 25, 50), "{violated}");
    assert!(with_invalid_messages > level::choose(50, 250, 500), "{with_invalid_messages}");
}

#[test]
fn m_plus_one_traitors_who_reveal_an_order_late_break_sm_m_but_not_one_more_round() {
    for m in 1..=10 {
        for (depth, breaks) in [(m, true), (m + 1, false)] {
            let army = late_reveal(m + 3, depth, m + 1, &mut Pick::new(m.into()));
            let text = army.scenario();
            assert_eq!(compare(army, 1), breaks, "{text}");
        }
    }
}

#[test]
fn m_generals_who_lie_crash_or_change_sides_violate_nothing() {
    for seed in level::seeds(20_000) {
        let mut pick = Pick::new(seed);
        let n = pick.between(3, 7);
        let m = pick.between(1, n - 2);
        let mut entries = Vec::new();
        for id in &shuffled(0..n, &mut pick)[..m as usize] {
            let at = 2_500 * pick.between(0, 5 * m);
            let to = (id + pick.between(1, n - 1)) % n;
            entries.push(match pick.between(0, 4) {
                0 => format!("crash-{id}-at-{at}us"),
                1 => format!("crash-{id}-to-{to}-msg-1"),
                2 => format!("corrupt-{id}-at-{at}us"),
                3 => format!("corrupt-{id}-at-0us,restore-{id}-at-{}us", at + 1),
                _ => format!("corrupt-{id}-at-0us,delay-{id}-to-{to}-by-{}us", at + 1),
            });
        }
        let text = format!(
            "v=2&alg=sm&n={n}&m={m}&order=random&strategy={}&schedule={}&seed={seed}",
            pick.one_of(choices("sm", "strategy")),
            entries.join(","),
        );
        assert!(finish(&text).report().violations.is_empty(), "{text}");
    }
}

/// General 2 sends `retreat:0:2` at 12.5 ms, although the commander has signed only attack.
#[test]
fn traitors_can_sign_for_a_general_who_is_or_was_a_traitor_when_they_send() {
    for (schedule, is_valid) in [
        ("crash-0-at-1ms", false),
        ("corrupt-0-at-1ms", true),
        ("corrupt-0-at-1ms,restore-0-at-2ms", true),
        ("corrupt-0-at-13ms", false),
    ] {
        let text = format!("v=2&alg=sm&n=3&t=1&schedule={schedule}");
        let lie = Letter { signers: vec![0, 2], to: 1, order: "r" };
        assert!(letters(&finish(&text)).contains(&(lie, is_valid)), "{text}");
    }
}

#[test]
fn the_network_cannot_change_or_invent_a_message_of_a_loyal_general() {
    for schedule in ["alter-2-to-1-msg-1-says-r", "inject-2-to-1-round-2-says-r-at-13ms"] {
        let text = format!("v=2&alg=sm&n=3&faulty=0&strategy=honest&schedule={schedule}");
        let forgery = Letter { signers: vec![0, 2], to: 1, order: "r" };
        assert!(letters(&finish(&text)).contains(&(forgery, false)), "{text}");
    }
}

#[test]
fn a_forgery_that_a_fault_changes_back_is_valid_and_names_no_forged_signer() {
    let run = finish("v=2&alg=sm&n=3&t=1&schedule=alter-2-to-1-msg-1-says-a");
    assert_eq!(letters(&run)[3], (Letter { signers: vec![0, 2], to: 1, order: "a" }, true));
    assert_eq!(run.trace().descriptions().fields.at(3), "");
}

#[test]
fn the_checker_breaks_sm_1_with_two_traitors_among_four_but_not_sm_2() {
    for (m, breaks) in [(1, "yes"), (2, "no")] {
        let text = format!("v=2&alg=sm&n=4&t=2&m={m}");
        let found = bivouac::questions::answer(&REGISTRY, "breaks in 2000 tries", &text).unwrap();
        assert_eq!(found.answer, breaks, "{text}");
    }
}

/// With `split`, a commander who is a traitor makes each lieutenant pass on both orders.
#[test]
fn the_cost_is_the_number_of_messages() {
    for n in 1..=8_u32 {
        for m in 0..=n.saturating_sub(2) {
            for traitors in ["t=0", "faulty=0&strategy=split"] {
                let text = format!("v=2&alg=sm&n={n}&m={m}&{traitors}");
                let sent = finish(&text).report().messages.sent;
                let parsed =
                    bivouac::preview(&REGISTRY, &text, bivouac::Source::Link).parsed.unwrap();
                assert_eq!(parsed.cost.messages, sent.to_string(), "{text}");
            }
        }
    }
}

#[test]
#[ignore = "slow"]
fn the_largest_army_runs_to_its_end_and_a_larger_one_is_told_the_limit() {
    let report = finish("v=2&alg=sm&n=700&m=11&faulty=0&strategy=split").report();
    assert!(report.limit.is_none());
    assert_eq!((report.verdict["agreement"], report.rounds), (Verdict::Held, 12));
    for (size, limit) in [("n=701", "1 to 700"), ("n=20&m=12", "0 to 11"), ("n=20&t=12", "0 to 11")]
    {
        let error = call(&["run", &format!("alg=sm&{size}")], "").err;
        assert!(error.contains(limit), "{size}: {error}");
    }
}

#[test]
fn the_cli_prints_the_set_of_each_lieutenant() {
    let printed = call(&["run", "paper-figure-5"], "").out;
    assert_eq!(printed.matches("{attack, retreat}  retreat").count(), 2, "{printed}");
}
