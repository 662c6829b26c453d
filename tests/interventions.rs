//! Interventions change a run only from their row on. This is checked with scenarios of every
//! algorithm, with and without a trace.

#[path = "support/command.rs"]
mod command;
#[path = "support/scenarios.rs"]
#[allow(dead_code, reason = "some tables are for another test file")]
mod scenarios;

use bivouac::checks::{Agreement, Validity};
use bivouac::scenario::{Allowed, ParamType};
use bivouac::trace::{Missed, OUTCOME_NAMES, ROW_KIND_NAMES, Record, Rows, Trace};
use bivouac::{Report, Run, Scenario, Source, preview};
use command::{call, reports};
use scenarios::Pick;

/// A scenario of each algorithm, and networks with different algorithms after them.
const SCENARIOS: [&str; 17] = [
    "alg=om&n=6&m=2&bad=2.5&adv=random",
    "alg=om&n=5&m=1&messengers=each&adv=split&bad=0&rule=flat",
    "alg=om&n=5&m=2&t=1&timeout=40000&loss_pm=100",
    "alg=majority&n=7&t=2&values=3&adv=equivocate&rounds=8",
    "alg=majority&n=6&t=1&stop=local&adv=same",
    "alg=neighbours&n=10&t=2&values=3&rounds=12",
    "alg=neighbours&n=9&t=1&update=sync&adv=split&rounds=12&clients=1",
    "alg=benor&n=6&t=1&adv=split&rounds=30",
    "alg=benor&n=9&t=2&mode=seed&adv=cell&miss=2&rounds=20",
    "alg=gossip&n=7&t=1&until=1600000&loc=course&downtime=random&down_after=300000",
    "alg=gossip&n=6&gossip=push&until=1800000&part=4.5&part_from=1000000&part_to=1400000",
    "alg=gossip&n=5&t=1&produce_count=1&until=1500000&loc=course&then=majority",
    "alg=gossip&n=6&produce_count=1&until=1500000&loc=course&then=benor&then_adv=equivocate&t=1",
    "alg=gossip&n=4&t=1&produce_count=1&until=1500000&loc=course&then=om&then_adv=random",
    "alg=gossip&n=6&t=1&produce_count=1&until=1500000&loc=course&then=lottery&mine_mean=400000",
    "alg=lottery&n=6&t=1&produce_count=2&mine_mean=500000&until=6000000",
    "alg=lottery&n=6&t=1&adv=private&gossip=flood&produce_count=1&mine_mean=500000&blocks=12",
];

fn finish(text: &str) -> Run {
    Run::begin(text).unwrap_or_else(|errors| panic!("{text}: {errors:?}")).finish()
}

fn report(text: &str) -> Report {
    finish(text).report()
}

/// All values of a row.
type Row = (u64, u8, [u32; 4], u8, u16, Option<u32>);

/// The rows before `until`.
fn rows(rows: &Rows, until: usize) -> Vec<Row> {
    let row = |at: usize| {
        let numbers = [rows.node[at], rows.peer[at], rows.message[at], rows.cause[at]];
        let subject_id = rows.subject_id.get(at).copied();
        (rows.time.at(at), rows.kind[at], numbers, rows.value[at], rows.round[at], subject_id)
    };
    (0..until.min(rows.time.len())).map(row).collect()
}

fn kind(trace: &Trace, row: u32) -> &'static str {
    ROW_KIND_NAMES[usize::from(trace.rows().kind[row as usize])]
}

/// A random action, whether or not it is possible at its row.
fn action(pick: &mut Pick, scenario: &Scenario) -> String {
    let (n, nodes) = (scenario.n, scenario.nodes());
    let om = scenario.traits().commander;
    let value = pick.one_of(if om { &["a", "r", "x"] } else { &["a", "b", "x"] });
    let ticks = pick.between(1, 100_000);
    let (node, turned) = (pick.between(0, nodes - 1), pick.between(0, n - 1));
    let other = (node + pick.between(1, nodes - 1)) % nodes;
    let lie = format!("lie-{value}");
    let delay = format!("delay-{ticks}");
    let [turn, crash] = [format!("turn-{turned}"), format!("crash-{node}")];
    let cut = format!("cut-{}-{}", node.min(other), node.max(other));
    pick.one_of(&["drop", &lie, &delay, &turn, &crash, &cut]).to_owned()
}

/// Tries two interventions. The second one is at a row of the run with the first one.
#[test]
fn rows_before_an_intervention_do_not_change() {
    let mut done = 0;
    for (place, base) in SCENARIOS.iter().enumerate() {
        for seed in 1..=14 {
            let mut pick = Pick::new(seed * 100 + place as u64);
            let mut text = format!("{base}&seed={seed}");
            let mut row = 0;
            let mut list = Vec::new();
            for _ in 0..2 {
                let before = finish(&text);
                let (scenario, trace) = (before.scenario(), before.trace());
                row = pick.between(row, trace.length() - 1);
                list.push(format!("{row}-{}", action(&mut pick, scenario)));
                text = format!("{base}&seed={seed}&do={}", list.join("."));
                let Ok(_) = Scenario::parse(&text) else { break };
                let after = finish(&text);
                let until = row as usize;
                let (one, two) = (rows(trace.rows(), until), rows(after.trace().rows(), until));
                assert_eq!(one, two, "{text}");
                done += check_its_row(&after, &text);
            }
        }
    }
    assert!(done > 200, "{done} interventions did something");
}

/// Checks that the row of the last intervention is next to the row that its text names. Returns 1,
/// or 0 if it did nothing.
fn check_its_row(run: &Run, text: &str) -> u32 {
    let last = run.report().interventions.pop().expect("an intervention");
    let Some(row) = last.row else {
        assert!(last.missed.is_some(), "{text}");
        return 0;
    };
    let (named, action) = last.text.split_once('-').expect("a row and an action");
    let named: u32 = named.parse().expect("a row");
    let (expected, after) = match action.split('-').next() {
        Some("drop") => ("drop", 1),
        Some("lie") => ("alter", 1),
        Some("delay") => ("delay", 1),
        Some("cut") => ("cut_link", 0),
        Some("crash") => ("crash_stop", 0),
        _ if kind(run.trace(), row) == "restore" => ("restore", 0),
        _ => ("corrupt", 0),
    };
    assert_eq!(kind(run.trace(), row), expected, "{text}");
    // Two interventions at the same row have one row each.
    assert!(row >= named + after && row <= named + 2, "{text}: {row}");
    assert_eq!(run.trace().rows().time.at(row as usize), last.tick.expect("a tick"), "{text}");
    1
}

#[test]
fn digests_depend_neither_on_slices_nor_on_whether_rows_are_kept() {
    for (place, base) in SCENARIOS.iter().enumerate() {
        let mut pick = Pick::new(7_000 + place as u64);
        let plain = finish(base);
        let mut done: Vec<(u32, String)> = (0..4)
            .map(|_| {
                let row = pick.between(0, plain.trace().length() - 1);
                (row, action(&mut pick, plain.scenario()))
            })
            .collect();
        done.sort();
        done.dedup();
        let list: Vec<String> =
            done.iter().map(|(row, action)| format!("{row}-{action}")).collect();
        let text = format!("{base}&do={}", list.join("."));
        let Ok(scenario) = Scenario::parse(&text) else { continue };
        let whole = finish(&text);
        let sums = Run::of(scenario, Record::Sums).expect("a run").finish();
        assert_eq!(whole.trace().digest(), sums.trace().digest(), "{text}");
        let mut sliced = Run::begin(&text).expect("a run");
        while !sliced.advance(1).done {}
        assert_eq!(whole.take(), sliced.take(), "{text}");
    }
}

/// Without a trace, numbers of lost messages are used again. A delay must not apply to the next
/// message with the same number.
#[test]
fn measures_do_not_depend_on_whether_rows_are_kept() {
    let base = "alg=neighbours&n=6&topo=ring&update=sync&inputs=a.b.a.b.a.b&rounds=30";
    for row in 1..40 {
        for more in 1..4 {
            let text = format!("{base}&do={row}-delay-5000.{row}-drop.{}-drop", row + more);
            let Ok(scenario) = Scenario::parse(&text) else { continue };
            let sums = Run::of(scenario, Record::Sums).expect("a run").finish();
            assert_eq!(report(&text).measures, sums.report().measures, "{text}");
        }
    }
}

/// People undo and redo interventions in any order. The same ones give the same text and trace.
#[test]
fn interventions_have_the_same_effect_in_any_order_in_the_text() {
    for base in SCENARIOS {
        let length = finish(base).trace().length();
        let list = [0, length / 3, length / 2, length - 1].map(|row| format!("{row}-crash-0"));
        let list = [&list[0], "3-drop", &list[1], "9-turn-1", &list[3]];
        let forward = format!("{base}&do={}", list.join("."));
        let mut turned = list;
        turned.reverse();
        let backward = format!("{base}&do={}", turned.join("."));
        let (one, two) = (finish(&forward), finish(&backward));
        assert_eq!(one.scenario().text(), two.scenario().text());
        assert_eq!(one.take(), two.take(), "{backward}");
        let again = finish(&one.scenario().text());
        assert_eq!(one.take(), again.take(), "{forward}");
    }
}

/// Four generals with a messenger for each message.
const FOUR: &str = "alg=om&n=4&m=1&messengers=each";

#[test]
fn a_dropped_message_is_lost_when_it_would_have_arrived() {
    let (plain, run) = (finish(FOUR), finish(&format!("{FOUR}&do=3-drop")));
    let (before, after) = (plain.trace().messages(), run.trace().messages());
    assert_eq!(OUTCOME_NAMES[usize::from(after.outcome[0])], "lost");
    assert_eq!(before.arrived.at(0), after.arrived.at(0));
    assert_eq!(run.report().messages.dropped, 1);
}

#[test]
fn a_delayed_message_arrives_later_by_the_delay() {
    let (plain, run) = (finish(FOUR), finish(&format!("{FOUR}&do=3-delay-777")));
    let (before, after) = (plain.trace().messages(), run.trace().messages());
    assert_eq!(before.arrived.at(0) + 777, after.arrived.at(0));
    assert_eq!(run.report().messages.delivered, 9);
    let waiting = finish("alg=om&n=4&m=1&do=2-delay-500000");
    let late = waiting.trace().messages();
    assert!(
        late.departed.at(2) < late.arrived.at(2) && late.arrived.at(2) > 500_000,
        "it had not departed yet"
    );
}

#[test]
fn a_changed_message_does_not_make_its_sender_a_traitor() {
    let report = report(&format!("{FOUR}&do=3-lie-r"));
    assert_eq!(report.nodes[1].heard[&"r"], 1);
    assert!(report.nodes.iter().all(|node| node.loyal));
    let silent = finish(&format!("{FOUR}&do=3-lie-x"));
    assert_eq!(silent.report().nodes[1].heard[&"r"] + silent.report().nodes[1].heard[&"a"], 2);
    assert_eq!(silent.report().messages.dropped, 1);
}

/// A node lies only while it is a traitor, but the verdict counts it as faulty ever after.
#[test]
fn a_general_who_becomes_a_traitor_lies_from_then_on() {
    let plain = finish(FOUR).report();
    assert_eq!(plain.generals.expect("generals").recursive.validity, Validity::Held);
    let commander = report(&format!("{FOUR}&do=1-turn-0&adv=flip"));
    assert_eq!(commander.nodes[0].heard[&"a"], 0);
    let said: Vec<u32> = (1..4).map(|id| commander.nodes[id].heard[&"a"]).collect();
    assert_eq!(said.iter().sum::<u32>(), 3, "one order to attack, relayed twice: {said:?}");
    assert_eq!(commander.verdict.unwrap().validity, Validity::Vacuous);
    let back = report(&format!("{FOUR}&do=1-turn-0.3-turn-0&adv=flip"));
    assert_eq!((1..4).map(|id| back.nodes[id].heard[&"a"]).sum::<u32>(), 6);
    assert!(!back.nodes[0].loyal);
    let restored = report(&format!("{FOUR}&bad=0&do=0-turn-0&adv=flip"));
    assert_eq!(restored.decisions, plain.decisions);
    assert!(!restored.nodes[0].loyal, "it was a traitor at the start");
}

#[test]
fn listed_lies_are_used_once_their_sender_is_a_traitor() {
    let say = "say=0-2-r.0-3-r";
    let report = report(&format!("{FOUR}&{say}&do=2-turn-0&adv=scripted"));
    let first = |id: usize| report.nodes[id].heard[&"r"];
    assert_eq!((first(1), first(2), first(3)), (1, 1, 1), "general 3 got the lie and relayed it");
    let errors = Run::begin(&format!("{FOUR}&{say}&do=2-turn-1")).expect_err("0 is loyal");
    assert_eq!(errors[0].allowed, Allowed::OfTheFaulty { sender: 0 });
}

#[test]
fn nothing_arrives_over_a_link_that_is_cut() {
    let run = finish(&format!("{FOUR}&do=0-cut-0-1"));
    let messages = run.trace().messages();
    for place in 0..messages.from.len() {
        let pair = [messages.from[place], messages.to[place]];
        let lost = OUTCOME_NAMES[usize::from(messages.outcome[place])] == "lost";
        assert_eq!(lost, pair.contains(&0) && pair.contains(&1), "{pair:?}");
    }
    let late = finish(&format!("{FOUR}&do=6-cut-0-1"));
    assert_eq!(late.report().messages.dropped, 1, "messages on their way are lost, too");
}

/// It sends, handles and decides nothing. Verdicts count it as faulty.
#[test]
fn a_node_that_has_crashed_does_nothing_any_more() {
    for base in SCENARIOS {
        let text = format!("{base}&do=2-crash-1");
        let run = finish(&text);
        let trace = run.trace();
        let crash = run.report().interventions[0].row.expect("a crash") as usize;
        for row in crash + 1..trace.rows().time.len() {
            if trace.rows().node[row] == 1 {
                let kind = kind(trace, row as u32);
                let passive = ["miss", "refuse", "lose", "cut"].contains(&kind);
                assert!(passive, "{text}: row {row} is {kind}");
            }
        }
        assert!(!run.report().nodes[1].loyal, "{text}");
    }
}

#[test]
fn the_others_still_agree_after_a_lieutenant_crashes() {
    let report = report(&format!("{FOUR}&do=6-crash-3"));
    assert_eq!(report.verdict.unwrap().agreement, Agreement::Held);
    assert_eq!(report.decisions[3], None);
}

#[test]
fn an_intervention_without_effect_has_a_reason() {
    let why = |list: &str| report(&format!("{FOUR}&do={list}")).interventions[0].missed;
    assert_eq!(why("999-drop"), Some(Missed::Unreached));
    assert_eq!(why("6-lie-r"), Some(Missed::Over), "row 6 is an arrival");
    let last = |list: &str| report(&format!("{FOUR}&do={list}")).interventions.pop().unwrap();
    assert_eq!(last("3-crash-2.4-crash-2").missed, Some(Missed::Already));
    assert_eq!(last("3-crash-2.4-turn-2").missed, Some(Missed::Crashed));
    assert_eq!(last("3-cut-1-2.4-drop").missed, None);
    assert_eq!(last("3-cut-1-2.3-drop").missed, Some(Missed::NoMessage), "that row is the cut");
    let hello = report("alg=gossip&n=5&do=0-lie-b").interventions[0].missed;
    assert_eq!(hello, Some(Missed::NoValue));
}

/// The values before an intervention do not count when the engine looks for a vote that repeats.
#[test]
fn a_vote_does_not_repeat_across_an_intervention() {
    let base = "alg=neighbours&n=6&topo=ring&update=sync&inputs=a.b.a.b.a.b&rounds=30";
    let plain = report(base);
    assert_eq!(plain.measures.get("stuck_period"), Some(&2));
    let run = finish(&format!("{base}&do=40-crash-0"));
    let crashed = run.report();
    assert_ne!(crashed.digest, plain.digest);
    assert_eq!(crashed.interventions[0].missed, None);
    assert!(crashed.measures.contains_key("stuck_period"), "{:?}", crashed.measures);
}

#[test]
fn invalid_interventions_are_refused() {
    let form = || Allowed::Type(ParamType::Interventions { orders: true });
    let cases = [
        ("om&n=4&do=3-explode", "3-explode", form()),
        ("om&n=4&do=drop", "drop", form()),
        ("om&n=4&do=03-drop", "03-drop", form()),
        ("om&n=4&do=3-lie-b", "3-lie-b", form()),
        ("majority&n=4&do=3-lie-c", "3-lie-c", Allowed::ValuesUpTo { last: "b" }),
        ("majority&n=4&do=3-lie-u", "3-lie-u", Allowed::ValuesUpTo { last: "b" }),
        ("om&n=4&do=3-turn-4", "3-turn-4", Allowed::IdsUpTo { max: 3 }),
        ("om&n=4&do=3-cut-2-2", "3-cut-2-2", Allowed::TwoIds { max: 3 }),
        ("om&n=4&do=3-crash-9", "3-crash-9", Allowed::IdsUpTo { max: 3 }),
        ("om&n=4&do=3-delay-0", "3-delay-0", form()),
        ("om&n=4&do=3-drop.3-drop", "3-drop", Allowed::Once),
    ];
    for (text, got, allowed) in cases {
        let error = Run::begin(&format!("alg={text}")).expect_err(text).remove(0);
        assert_eq!((&*error.key, &*error.got, error.allowed), ("do", got, allowed), "{text}");
    }
    let many: Vec<String> = (0..257).map(|row| format!("{row}-drop")).collect();
    let errors = Run::begin(&format!("alg=om&n=4&do={}", many.join("."))).expect_err("too many");
    assert_eq!(errors[0].allowed, Allowed::Entries { max: 256 });
}

#[test]
fn the_command_names_interventions_without_effect() {
    let text = format!("{FOUR}&do=3-drop.999-crash-1");
    let answer = call(&["run", &text], "");
    assert_eq!(answer.code, 0);
    assert!(
        answer.err.contains("999-crash-1 changed nothing, because the run ends before"),
        "{}",
        answer.err
    );
    assert!(answer.out.contains("3-drop done at tick 0, row 4"), "{}", answer.out);
    let json = &reports(&[text])[0];
    assert_eq!(json["interventions"][1]["missed"], "unreached");
    assert_eq!(json["measures"]["missed_interventions"], 1);
    let none = &reports(&[FOUR.to_owned()])[0];
    assert!(none.get("interventions").is_none());
}

/// Scenarios with interventions are always run by the engine. They have no closed form, and the
/// search for lies refuses them.
#[test]
fn sweeps_and_searches_consider_interventions() {
    let text = "alg=om&n=4&m=1&t=1&do=3-drop.6-turn-1";
    let swept = call(&["sweep", text, "--seeds", "6", "--format", "json"], "");
    assert_eq!(swept.code, 0, "{}", swept.err);
    let wrong = (1..=6).filter(|seed| {
        report(&format!("{text}&seed={seed}")).verdict.unwrap().validity == Validity::Violated
    });
    let rows: serde_json::Value = serde_json::from_str(swept.out.lines().last().unwrap()).unwrap();
    let cell = &rows[0];
    assert_eq!(cell["measures"]["missed_interventions"]["n"], 6, "{cell}");
    assert_eq!(cell["verdicts"]["invalid"]["count"], wrong.count(), "{cell}");
    let forecast = |text| preview(text, Source::File).valid.expect("a scenario").forecast;
    assert!(forecast("alg=om&n=4&t=1").is_some() && forecast(text).is_none());
    let search = call(&["search", text], "");
    assert!(search.err.contains("Allowed: a scenario without this key"), "{}", search.err);
}
