//! The fast evaluation of votes has the same results as the engine, for every scenario that it
//! accepts.
//!
//! A failure prints the text of its scenario, which can be pasted into the page.

use bivouac::sweep::RunResult;
use bivouac::topology::is_torus_size;
use bivouac::trace::{EventKind, Record};
use bivouac::{REGISTRY, Run, Scenario, Tick};

use crate::support::level;
use crate::support::scenarios::{Pick, choices, parse, with};

fn is_accepted(scenario: &Scenario) -> bool {
    scenario.protocol.evaluate(scenario).is_some()
}

/// Random rules and a random strategy. All combinations are allowed.
fn rules_of_votes(pick: &mut Pick) -> String {
    let rule = pick.one_of(&["strict", "plurality", "plurality", "two_thirds"]);
    let tie = pick.one_of(&["first", "own", "random", "lowest"]);
    let (stop, stable) = (pick.one_of(&["agreed", "agreed", "decided"]), pick.between(0, 4));
    let rounds = pick.between(1, 30);
    let strategy = pick.one_of(choices("neighbours", "strategy"));
    format!("rule={rule}&tie={tie}&stop={stop}&stable={stable}&rounds={rounds}&strategy={strategy}")
}

/// Whose votes a node counts: those of all neighbours or of a sample, and perhaps its own.
fn whom_to_ask(pick: &mut Pick) -> String {
    let own_vote = format!("own_vote={}", pick.one_of(&["off", "on"]));
    match pick.one_of(&["", "", "", "", "1", "1", "2", "3", "20"]) {
        "" => own_vote,
        size => format!("{own_vote}&sample={size}"),
    }
}

/// The vote `text` among `n` neighbours, now and then with exact counts or with noise.
fn with_counts_or_noise(pick: &mut Pick, text: &str, n: u32) -> String {
    let counts = format!("&counts={}", pick.between(0, n));
    let text = format!("{text}{}", pick.one_of(&["", "", &counts]));
    match pick.one_of(&["", "", "", "", "", "0.01", "0.2", "1"]) {
        "" => text,
        noise => with(&text, &format!("noise={noise}&stop=agreed&stable=0")),
    }
}

/// Mostly nothing, or else a time limit within so many turns. It is often just beside a turn, which
/// takes 20,002 ticks.
fn any_until(pick: &mut Pick, turns: u32) -> String {
    if pick.between(0, 3) > 0 {
        return String::new();
    }
    format!("&until={}us", 20_002 * pick.between(1, turns) + pick.between(0, 4) - 2)
}

/// A random vote on a random graph.
fn any_vote(seed: u64) -> String {
    let mut pick = Pick::new(seed);
    let n = pick.between(1, if seed.is_multiple_of(5) { 90 } else { 14 });
    let few = pick.between(0, n / 3);
    let traitors = [0, few, few, pick.between(0, n)][seed as usize % 4];
    let faulty = pick.ids(n, traitors);
    let rules = rules_of_votes(&mut pick);
    let values = if pick.between(0, 1) == 0 { 2 } else { pick.between(2, 8) };
    let shared =
        format!("n={n}&faulty={faulty}&values={values}&seed={}&{rules}", pick.between(0, 9_999));
    let network = pick.one_of(&["", "", "&network=p2psimpy", "&latency=1ms,9ms,50ms,2ms"]);
    let network = format!("{network}{}", any_until(&mut pick, 3 * n));
    if seed % 3 == 1 {
        return format!("alg=majority&{shared}{network}");
    }
    let torus = if is_torus_size(n) { "torus" } else { "grid" };
    let graph = pick.one_of(&[
        "random",
        "random",
        "ring",
        torus,
        "complete",
        "star",
        "scale_free",
        "small_world",
    ]);
    let update = pick.one_of(choices("neighbours", "update"));
    let p = pick.between(0, 100);
    let settings = format!("graph={graph}&p={p}%&update={update}&{}", whom_to_ask(&mut pick));
    with_counts_or_noise(&mut pick, &format!("alg=neighbours&{shared}{network}&{settings}"), n)
}

/// Compares verdicts, rounds, messages and every measure.
#[test]
fn the_evaluation_of_a_vote_equals_a_run_with_messages() {
    for seed in level::seeds(30_000) {
        let mut text = any_vote(seed);
        // Few of these votes have a shortcut by chance.
        if seed % 8 == 0 {
            text = with(&text, "values=2&stop=agreed");
        } else if seed % 8 == 4 && text.starts_with("alg=neighbours") && !text.contains("counts=") {
            text = with(&text, "values=2&stop=agreed&n=36");
        }
        let scenario = parse(&text);
        assert!(is_accepted(&scenario), "not accepted: {text}");
        let by_engine = RunResult::by_engine(scenario.clone());
        assert_eq!(
            RunResult::of(scenario),
            by_engine.map(|it| RunResult { duration: None, ..it }),
            "{text}"
        );
    }
}

#[test]
fn a_vote_that_cannot_be_evaluated_is_not_accepted() {
    let too_long = "alg=neighbours&n=256&t=50&faulty=random&rounds=3000";
    assert!(!is_accepted(&parse(too_long)));
    assert!(!is_accepted(&parse("alg=neighbours&n=9&graph=random&loss=0.001")));
}

/// A random vote among so many neighbours that its run is evaluated.
fn any_large_vote(seed: u64) -> String {
    let mut pick = Pick::new(seed);
    let kinds =
        ["grid", "torus", "ring", "random&p=0.015", "regular", "star", "scale_free", "small_world"];
    let graph = pick.one_of(&kinds);
    let n = if graph == "torus" { 18 * pick.between(17, 19) } else { pick.between(257, 400) };
    let liars = pick.between(0, 1) * pick.between(1, 40);
    let update = pick.one_of(choices("neighbours", "update"));
    let values = pick.between(2, 4);
    let rules = rules_of_votes(&mut pick);
    let until = any_until(&mut pick, if update == "sync" { 5 } else { 3 * n });
    let asked = whom_to_ask(&mut pick);
    let text = format!(
        "alg=neighbours&n={n}&t={liars}&faulty=random&graph={graph}&update={update}\
         &values={values}&{rules}&{asked}{until}&seed={seed}"
    );
    // The engine can play two rounds of a complete graph within its limit of messages.
    let without_links = "graph=complete&t=0&sample=3&rounds=2";
    let text = if seed % 16 == 5 && graph != kinds[3] { with(&text, without_links) } else { text };
    with_counts_or_noise(&mut pick, &text, n)
}

/// The events that are about no message: the tick, the kind, the node and the value of each.
fn events_of_nodes(run: &Run) -> Vec<(Tick, u8, u32, u8)> {
    let kinds = [EventKind::HOLD, EventKind::DECIDE, EventKind::UNANIMOUS, EventKind::CRASH];
    let events = run.trace().events();
    let row = |(kind, at): (EventKind, usize)| {
        (events.time.at(at), kind.0, events.node[at], events.value[at])
    };
    run.trace().events_of(&kinds).map(row).collect()
}

#[test]
fn a_large_run_has_the_values_of_a_full_trace_at_the_same_ticks() {
    for seed in level::seeds(2_000) {
        let text = any_large_vote(seed);
        let large = Run::start_from_text(&REGISTRY, &text).expect("a scenario").finish();
        let full = Run::start_in_engine_unchecked(parse(&text), Record::Events).finish();
        assert!(events_of_nodes(&large) == events_of_nodes(&full), "{text}");
        assert_eq!(large.trace().events().kind.len(), events_of_nodes(&large).len(), "{text}");
        let rounds = |run: &Run| {
            let holds = run.trace().events_of(&[EventKind::HOLD, EventKind::DECIDE]);
            holds.map(|(_, event)| run.trace().events().round[event]).collect::<Vec<_>>()
        };
        assert!(rounds(&large) == rounds(&full), "{text}");
        let untimed =
            |result: Option<RunResult>| result.map(|it| RunResult { duration: None, ..it });
        let expected = untimed(RunResult::by_engine(parse(&text)));
        assert_eq!(untimed(RunResult::with_duration(parse(&text))), expected, "{text}");
        assert_eq!(RunResult::of(parse(&text)), expected, "{text}");
    }
}

/// A random network of gossip or of a lottery.
fn any_network(seed: u64) -> String {
    let mut pick = Pick::new(seed);
    let algorithm = pick.one_of(&[
        "gossip",
        "gossip&client=conflicting",
        "lottery&block_time=300ms&client=conflicting",
        "lottery&block_time=300ms&strategy=private",
    ]);
    let service = pick.one_of(&["push", "pull", "ranged", "push_pull", "flood", "uniform_push"]);
    let network = pick.one_of(&[
        "network=p2psimpy",
        "churn=0.2",
        "loss=0.1",
        "schedule=isolate-0-1-at-300ms",
    ]);
    let (n, t) = (pick.between(4, 12), pick.between(0, 1));
    format!(
        "alg={algorithm}&n={n}&t={t}&gossip={service}&{network}&payments=3&until=2.5s\
         &seed={seed}"
    )
}

#[test]
fn a_network_without_a_trace_equals_a_run_with_one() {
    for seed in level::seeds(2_000) {
        let text = any_network(seed);
        let fast = RunResult::of(parse(&text)).expect("a small run");
        let whole =
            bivouac::Run::start_from_text(&REGISTRY, &text).expect("a small run").finish().report();
        assert_eq!(
            (fast.verdict, fast.rounds, fast.sent, fast.measures),
            (whole.verdict, whole.rounds, whole.messages.sent, whole.measures),
            "{text}"
        );
    }
}
