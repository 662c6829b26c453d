//! A limit ends a run. It changes nothing that happens before, and whoever meets one is told. The
//! lottery has the same tests in its own file.

use bivouac::trace::EventKind;
use bivouac::{Limit, Run, Tick, Verdict};

use crate::support::command;
use crate::support::program::scenario;
use crate::support::scenarios::{Pick, finish};
use crate::support::sweeps::cell;

const CASES: u64 = 200;

/// The events before the tick `end`, each with all that the digest covers.
fn events_before(run: &Run, end: Tick) -> Vec<String> {
    let events = run.trace().events();
    let line = |index: usize| {
        let (kind, round) = (events.kind[index], events.round[index]);
        let (node, peer, value) = (events.node[index], events.peer[index], events.value[index]);
        format!("{} {kind} {node} {peer} {value} {round}", events.time.at(index))
    };
    (0..events.time.partition_point(|tick| tick < end)).map(line).collect()
}

/// Some faults among `n` nodes in the first `span_ms` milliseconds.
fn any_faults(pick: &mut Pick, n: u32, span_ms: u32) -> String {
    let mut entries = Vec::new();
    for _ in 0..pick.between(1, 3) {
        let node = pick.between(0, n - 1);
        let other = (node + pick.between(1, n - 1)) % n;
        let begin = pick.between(0, span_ms);
        let end = begin + pick.between(1, span_ms);
        entries.push(match pick.between(0, 4) {
            0 => format!("crash-{node}-at-{begin}ms"),
            1 => format!("crash-{node}-at-{begin}ms,restart-{node}-at-{end}ms"),
            2 => format!("isolate-{node}-at-{begin}ms,heal-at-{end}ms"),
            3 => format!("corrupt-{node}-at-{begin}ms"),
            _ => format!("delay-{node}-to-{other}-msg-1-by-{end}ms"),
        });
    }
    let rule = pick.one_of(&["", "", "&loss=0.2", "&churn=0.2"]);
    format!("t={}&schedule={}{rule}", pick.between(0, n / 2), entries.join(","))
}

/// A scenario of an algorithm with faults, and about how many milliseconds it takes.
fn any_scenario(algorithm: &str, seed: u64) -> (String, u32) {
    let mut pick = Pick::new(seed);
    let n = pick.between(4, 7);
    let (keys, span_ms) = match algorithm {
        "om" => ("m=2".to_owned(), 200),
        "sm" => ("m=2".to_owned(), 40),
        "majority" => (format!("strategy={}", pick.one_of(&["equivocate", "split"])), 60),
        "neighbours" => {
            let update = pick.one_of(&["sync", "in_place"]);
            let tie = pick.one_of(&["first", "own", "random"]);
            (format!("update={update}&tie={tie}"), 300)
        }
        "ben-or" => (format!("f=1&strategy={}", pick.one_of(&["random", "split"])), 60),
        _ => {
            let gossip = pick.one_of(&["push", "pull", "flood", "uniform_push"]);
            let client = pick.one_of(&["honest", "conflicting"]);
            (format!("gossip={gossip}&client={client}&payments=3"), 600)
        }
    };
    let faults = any_faults(&mut pick, n, span_ms);
    (format!("alg={algorithm}&n={n}&{keys}&{faults}&seed={seed}"), span_ms)
}

#[test]
#[ignore = "slow"]
fn a_later_until_changes_nothing_before_the_earlier_one() {
    for algorithm in ["om", "sm", "majority", "neighbours", "ben-or", "gossip"] {
        let mut ended = 0;
        for seed in 0..CASES {
            let (base, span_ms) = any_scenario(algorithm, seed);
            let until_ms = Pick::new(seed).between(1, span_ms);
            let text = format!("{base}&until={until_ms}ms");
            let short = finish(&text);
            let long = finish(&format!("{base}&until={}ms", 3 * until_ms));
            let end = Tick::from(until_ms) * 1_000;
            // A run that only waits for a later entry of its schedule ends with its last event.
            let last = end.min(short.trace().last_tick() + 1);
            assert_eq!(events_before(&short, last), events_before(&long, last), "{text}");
            if short.report().limit == Some(Limit::Until { tick: end }) {
                ended += 1;
            } else {
                assert_eq!(short.trace().digest(), long.trace().digest(), "{text}");
            }
        }
        assert!(ended > CASES / 4, "{algorithm}: only {ended} runs met the limit");
    }
}

/// Nodes of Ben-Or are in different rounds. The limit ends the run of each by itself, so the old
/// end is when the first one would go beyond it.
#[test]
#[ignore = "slow"]
fn more_rounds_change_nothing_before_the_end_of_the_fewer() {
    for algorithm in ["majority", "neighbours", "ben-or"] {
        let mut ended = 0;
        for seed in 0..CASES {
            let (base, _) = any_scenario(algorithm, seed);
            let rounds = Pick::new(seed).between(1, 3) as u16;
            let text = format!("{base}&rounds={rounds}");
            let short = finish(&text);
            let long = finish(&format!("{base}&rounds={}", rounds + 5));
            let events = long.trace().events();
            let mut sends = long.trace().events_of(&[EventKind::SEND, EventKind::WITHHOLD]);
            let beyond = sends.find(|&(_, event)| events.round[event] > rounds);
            let end = match beyond {
                Some((_, event)) if algorithm == "ben-or" => events.time.at(event),
                _ => short.trace().last_tick(),
            };
            assert_eq!(events_before(&short, end), events_before(&long, end), "{text}");
            if short.report().limit == Some(Limit::Rounds { rounds }) {
                ended += 1;
            } else {
                assert_eq!(short.report().verdict, long.report().verdict, "{text}");
            }
        }
        assert!(ended > CASES / 10, "{algorithm}: only {ended} runs met the limit");
    }
}

/// The nodes wait for a fifth message, which node 0 sends after its restart.
#[test]
#[ignore = "slow"]
fn a_run_that_waits_for_a_restart_after_until_is_open() {
    let schedule = "crash-0-at-0ms,crash-1-at-0ms,restart-0-at-5s";
    let report = finish(&format!("alg=ben-or&n=6&f=1&schedule={schedule}&until=1s")).report();
    assert_eq!(report.verdict["termination"], Verdict::Open);
    assert_eq!(report.limit, Some(Limit::Until { tick: 1_000_000 }));
}

/// With lost messages the engine runs it, and a ring needs far more rounds than fit.
const ENDLESS: &str = "alg=neighbours&n=2001&graph=ring&update=sync&tie=random&loss=0.01";

/// Only the silent node is likely to mine. A block takes a second on average.
#[test]
#[ignore = "slow"]
fn a_lottery_is_limited_to_100_times_the_time_of_its_blocks_after_the_last_fault() {
    let base = "alg=lottery&n=2&blocks=2&power=1,1000000&faulty=1&strategy=silent";
    for (schedule, seconds) in [("", 200), ("&schedule=crash-1-at-500s", 700)] {
        let report = finish(&format!("{base}{schedule}")).report();
        assert_eq!(report.limit, Some(Limit::Until { tick: seconds * 1_000_000 }), "{schedule}");
    }
}

/// The limit falls into a round, whose other votes no node may take for silence.
#[test]
#[ignore = "slow"]
fn the_limit_of_messages_ends_a_vote_at_once_and_leaves_it_open() {
    let run = finish(ENDLESS);
    let report = run.report();
    assert_eq!(report.limit, Some(Limit::Messages { max: 1_000_000 }));
    assert_eq!(report.verdict["convergence"], Verdict::Open);
    assert!(!report.measures.contains_key("stuck_period"));
    let last = |kind| run.trace().events_of(&[kind]).last().map(|(_, event)| event);
    assert!(last(EventKind::HOLD) < last(EventKind::SEND));
}

#[test]
#[ignore = "slow"]
fn the_command_and_a_sweep_name_the_limit_that_ends_a_run() {
    let flipping = "alg=neighbours&n=1000&graph=ring&update=sync&tie=random&stable=10000";
    for (text, code, sentence) in [
        (ENDLESS, "messages", "The run ends at the limit of 1000000 messages."),
        (flipping, "changes", "The run ends at the limit of 1000000 value changes."),
        ("alg=neighbours&n=400&until=1s", "until", "The run ends at its time limit of 1000 ms."),
        ("alg=neighbours&n=400&rounds=1", "rounds", "The run ends at its limit of 1 round."),
        ("alg=ben-or&n=6&t=2&strategy=split&rounds=5", "rounds", "its limit of 5 rounds."),
        ("alg=om&n=4&until=1ms", "until", "The run ends at its time limit of 1 ms."),
        ("alg=gossip&n=9&until=1ms", "until", "The run ends at its time limit of 1 ms."),
    ] {
        let printed = command::call(&["run", text], "").out;
        assert!(printed.contains(sentence), "{text}");
        assert_eq!(cell(text, 1)["limits"], serde_json::json!({ code: 1 }), "{text}");
    }
    let sweep = |format: &[&str]| {
        let arguments = ["sweep", "neighbours", "n=400", "rounds=1", "--seeds=2"];
        command::call(&[&arguments, format].concat(), "").out
    };
    assert!(sweep(&["--format=table"]).contains("rounds: 2"));
    assert!(sweep(&["--format=csv"]).lines().last().is_some_and(|it| it.starts_with("2,0,0,2,")));
    assert!(sweep(&["--format=json", "--each=run"]).contains(r#""limit":"rounds""#));
}

/// Without the limit in the report, a reader would see an open verdict and no reason for it.
#[test]
#[ignore = "slow"]
fn a_program_that_never_decides_names_the_limit_that_ends_it() {
    let limit = |keys: &str, program: &str| {
        finish(&scenario(program, &format!("n=2&{keys}"))).report().limit
    };
    let timer = "def start(me): me.wake_in(7)\ndef wake(me, tag): me.wake_in(7)";
    assert_eq!(limit("delay=1ms", timer), Some(Limit::Until { tick: 2_000_000 }));
    assert_eq!(limit("deadline=1s", timer), None);
    let rounds = "\
def start(me): pass
def end_round(me, round):
  if round == 3: me.decide('a')";
    assert_eq!(limit("rounds=2", rounds), Some(Limit::Rounds { rounds: 2 }));
    assert_eq!(limit("rounds=3", rounds), None);
}
