//! Tests the table "Lying about values" in `docs/scenarios/faults.md`. The examples are read from
//! the table, so they cover each new strategy. `follows` adds what an example cannot show, such as
//! later rounds.

use bivouac::trace::{EventKind, Outcome};
use bivouac::{NodeId, Run, Value};
use std::collections::{BTreeMap, BTreeSet};

use super::random_scenarios::{Generator, SCENARIOS};
use crate::support::scenarios::{choices, finish};
use crate::support::{level, repository};

/// A message, with its values as the letters of the CSV.
struct Sent {
    to: NodeId,
    round: u16,
    phase: u8,
    /// The relay path in OM(m), and the event that caused the message in gossip.
    origin: Vec<u32>,
    truth: &'static str,
    /// `None` if the message was withheld.
    said: Option<&'static str>,
}

/// The messages of `node` that carry a value, grouped into broadcasts.
fn broadcasts(run: &Run, node: NodeId) -> Vec<Vec<Sent>> {
    let messages = run.trace().messages();
    let name = |value| run.scenario().protocol.algorithm().alphabet.name(Value(value));
    let mut all = BTreeMap::<_, Vec<Sent>>::new();
    for row in (0..messages.from.len()).filter(|&row| messages.from[row] == node) {
        let origin = match run.scenario().algorithm_name() {
            "om" | "om-all" | "sm" => {
                run.trace().path(row as u32).iter().map(|&hop| hop.into()).collect()
            }
            "gossip" if messages.details.subject_id[row] == bivouac::trace::NONE => continue,
            "gossip" => vec![messages.cause[row], messages.queued.at(row) as u32],
            _ => Vec::new(),
        };
        let is_sent = messages.outcome[row] != Outcome::Withheld as u8;
        let sent = Sent {
            to: messages.to[row],
            round: messages.round[row],
            phase: messages.phase[row],
            origin,
            truth: name(messages.held[row]),
            said: is_sent.then(|| name(messages.value[row])),
        };
        all.entry((sent.round, sent.phase, sent.origin.clone())).or_default().push(sent);
    }
    all.into_values().collect()
}

/// Whether all `messages` were sent, and with the same value.
fn say_one_value<'a>(messages: impl IntoIterator<Item = &'a Sent>) -> bool {
    let said: BTreeSet<_> = messages.into_iter().map(|it| it.said).collect();
    said.len() <= 1 && !said.contains(&None)
}

/// Whether the messages of `node` are what the guide says about `strategy`.
fn follows(strategy: &str, run: &Run, node: NodeId) -> bool {
    let scenario = run.scenario();
    let letters = if scenario.family() == bivouac::Family::Generals {
        &["a", "r"][..]
    } else {
        &["a", "b", "c"]
    };
    let values = &letters[..scenario.values.into()];
    let broadcasts = broadcasts(run, node);
    let mut messages = broadcasts.iter().flatten();
    let is_true = |it: &Sent| it.said == Some(it.truth);
    let is_any = |it: &Sent| it.said.is_some_and(|said| values.contains(&said));
    let is_flipped = |it: &Sent| match values.iter().position(|&value| value == it.truth) {
        Some(index) => it.said == Some(values[(index + 1) % values.len()]),
        None => is_any(it),
    };
    match strategy {
        "honest" => messages.all(is_true),
        "silent" => messages.all(|it| it.said.is_none()),
        "retreat" | "attack" => messages.all(|it| it.said == Some(&strategy[..1])),
        "flip" => messages.all(is_flipped),
        "alternate_even" => {
            messages.all(|it| if it.to % 2 == 0 { is_flipped(it) } else { is_true(it) })
        }
        "alternate" => messages.all(|it| if it.to % 2 == 0 { is_true(it) } else { is_flipped(it) }),
        "split" => messages.all(|it| it.said == Some(values[it.to as usize % 2])),
        "random" => messages.all(is_any) && broadcasts.iter().all(say_one_value),
        "equivocate" => messages.all(is_any),
        "same" => say_one_value(messages),
        "stubborn" => {
            let input = values[usize::from(scenario.inputs[node as usize].0)];
            messages.all(|it| it.said == Some(input))
        }
        "course" => {
            say_one_value(messages.filter(|it| it.phase == 1))
                && broadcasts.iter().all(say_one_value)
        }
        "crash" => messages.all(|it| is_true(it) && it.round <= 4) && stays_down(run, node),
        "tamper" => broadcasts.iter().all(|copies| {
            let (real, rest) = copies.split_at(copies.len() / 2);
            let (forged, last) = rest.split_at(copies.len() / 2);
            real.iter().all(is_true)
                && forged.iter().all(|it| it.said == Some("t"))
                && last.iter().all(|it| it.said.is_none())
        }),
        _ => messages.all(|it| is_true(it) || is_any(it) || it.said.is_none()),
    }
}

/// Whether `node` sends nothing after a crash.
fn stays_down(run: &Run, node: NodeId) -> bool {
    let events = run.trace().events_of(&[EventKind::CRASH, EventKind::SEND]);
    let own = events.filter(|&(_, event)| run.trace().events().node[event] == node);
    own.skip_while(|&(kind, _)| kind == EventKind::SEND).count() <= 1
}

#[test]
fn each_node_sends_what_the_guide_says_about_its_strategy() {
    // Chance shows only in many runs, so collect the strategies that ever vary their value.
    let mut varies_by_receiver = BTreeSet::new();
    let mut varies_by_broadcast = BTreeSet::new();
    for algorithm in ["om", "om-all", "sm", "majority", "neighbours", "ben-or", "gossip"] {
        for seed in level::seeds(SCENARIOS) {
            let mut generator = Generator::new(algorithm, seed);
            let faults = generator.pick.one_of(&["", "&loss=0.2", "&churn=0.2"]);
            let values = if algorithm == "neighbours" { "&values=3" } else { "" };
            let text = generator.scenario() + faults + values;
            let run = finish(&text);
            let of_faulty = run.scenario().settings.choice("strategy").expect("a strategy");
            for node in 0..generator.n {
                let strategy = if run.scenario().is_honest(node) { "honest" } else { of_faulty };
                assert!(follows(strategy, &run, node), "node {node} of {text}");
                let broadcasts = broadcasts(&run, node);
                if !broadcasts.iter().all(say_one_value) {
                    varies_by_receiver.insert(strategy);
                } else if !say_one_value(broadcasts.iter().flatten()) {
                    varies_by_broadcast.insert(strategy);
                }
            }
        }
    }
    assert!(varies_by_receiver.contains("equivocate"));
    assert!(varies_by_broadcast.is_superset(&["random", "course"].into()));
}

/// What node 0 first sends to the nodes 1 to 4 in `scenario`, as the guide writes it.
fn example(scenario: &str) -> String {
    let mut said = BTreeMap::new();
    for seed in 1..=30 {
        let broadcasts = broadcasts(&finish(&format!("{scenario}&seed={seed}")), 0);
        for sent in broadcasts.iter().take(1).flatten() {
            let value = sent.said.unwrap_or("-");
            if *said.entry(sent.to).or_insert(value) != value {
                said.insert(sent.to, "?");
            }
        }
    }
    said.into_values().collect::<String>().replace('r', "b")
}

#[test]
fn each_strategy_sends_what_its_examples_in_the_guide_show() {
    let path = repository::path("docs/scenarios/faults.md");
    let guide = std::fs::read_to_string(path).expect("the guide");
    let (_, table) = guide.split_once("## Lying about values").expect("the heading");
    let inputs = ["rounds=2&inputs=a,a,b,a,b", "rounds=2&inputs=b,a,b,a,b"];
    let orders = ["order=attack", "order=retreat"];
    for (algorithm, true_values) in [("om", orders), ("majority", inputs), ("ben-or", inputs)] {
        for strategy in choices(algorithm, "strategy") {
            let row = table.lines().find(|line| line.starts_with(&format!("| `{strategy}` |")));
            let row = row.unwrap_or_else(|| panic!("the guide has no row for {strategy}"));
            let scenario = format!("v=2&alg={algorithm}&n=5&faulty=0&strategy={strategy}");
            let [a, b] = true_values.map(|keys| example(&format!("{scenario}&{keys}")));
            let sent = format!("| `{a}` | `{b}` |");
            assert!(row.ends_with(&sent), "{scenario} sends {sent}, but the guide has {row}");
        }
    }
}
