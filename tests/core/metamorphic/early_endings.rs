//! A run that ends early, because nothing can change any more, has the verdicts of a run that goes
//! on.

use bivouac::trace::{EventKind, Record};
use bivouac::{Run, RunReport, Verdict};

use super::random_scenarios::{Generator, SCENARIOS};
use crate::support::level;
use crate::support::scenarios::{finish, parse, with};

/// Runs a vote for `rounds` rounds without the detection of cycles. Churn turns that detection off,
/// and here a node stays online for thousands of years.
fn without_cycle_detection(text: &str, rounds: u16) -> Run {
    let mut scenario = parse(&with(text, &format!("rounds={rounds}&churn=0.1")));
    scenario.network.churn.as_mut().expect("churn is set").up.mean = 1 << 60;
    Run::start_in_engine_unchecked(scenario, Record::Events).finish()
}

/// Returns whether the vote ends as stuck, and if so, checks that its values really repeat.
fn check_if_stuck(text: &str) -> bool {
    let short = finish(text).report();
    let Some(&period) = short.measures.get("stuck_period") else { return false };
    let run = without_cycle_detection(text, short.rounds + 40);
    let long = run.report();
    let values = |report: &RunReport| -> Vec<_> {
        report.nodes.iter().map(|node| node.holds.clone().filter(|_| node.correct)).collect()
    };
    assert_eq!(short.verdict, long.verdict, "{text}");
    assert_eq!(long.rounds, short.rounds + 40, "{text}");
    assert_eq!(values(&short), values(&long), "{text}");
    let events = run.trace().events();
    let changes_later = run.trace().events_of(&[EventKind::HOLD]).any(|(_, event)| {
        events.time.at(event) >= short.duration.max(1)
            && long.nodes[events.node[event] as usize].correct
    });
    assert_eq!(changes_later, period == 2, "{text}");
    true
}

#[test]
fn a_vote_that_ends_as_stuck_would_repeat_for_ever() {
    let mut stuck = 0;
    for seed in level::seeds(20 * SCENARIOS) {
        let algorithm = if seed.is_multiple_of(5) { "majority" } else { "neighbours" };
        let mut generator = Generator::new(algorithm, seed);
        let text = generator.scenario();
        let turns = if algorithm == "majority" || text.contains("=sync") { 1 } else { generator.n };
        let network = generator.pick.one_of(&[
            "jitter=0",
            "jitter=0.2",
            "jitter=0.9",
            "channels=fifo",
            "latency=1ms,9ms,10ms,2ms",
        ]);
        let text = format!("{text}&{network}&{}", generator.schedule(10 * turns));
        stuck += u32::from(check_if_stuck(&text));
    }
    assert!(stuck >= level::cases(SCENARIOS), "only {stuck} votes are stuck");
}

#[test]
fn a_vote_waits_for_the_entry_that_repairs_it() {
    let text = "alg=neighbours&n=5&graph=complete&inputs=a,b,a,b,a&update=sync&own_vote=on&t=1\
                &strategy=split&schedule=restore-4-at-60ms";
    let report = finish(text).report();
    assert_eq!((report.verdict["convergence"], report.rounds), (Verdict::Held, 4));
}

/// Two pairs on a ring keep their values, whatever these entries do.
#[test]
fn a_vote_still_ends_as_stuck_once_its_schedule_is_over() {
    for schedule in [
        "crash-0-at-200ms,restart-0-at-300ms",
        "isolate-0-1-at-200ms,heal-at-300ms",
        "drop-1-to-2-round-9",
        "drop-1-to-2-from-200ms",
        "delay-1-to-2-msg-1-by-200ms",
        "drop-0-to-2-msg-9",
        "crash-1-at-30ms,drop-1-to-2-msg-9",
    ] {
        for update in ["sync", "in_place", "random"] {
            let text = format!(
                "alg=neighbours&n=4&graph=ring&inputs=a,a,b,b&own_vote=on&tie=own&update={update}\
                 &schedule={schedule}"
            );
            assert!(check_if_stuck(&text), "{text}");
        }
    }
}

/// Periodic gossip ends when all payments are delivered, unless `until` is given.
#[test]
fn gossip_that_ends_with_the_delivery_has_the_verdicts_of_a_longer_run() {
    for seed in level::seeds(SCENARIOS) {
        let mut generator = Generator::new("gossip", seed);
        let faults = generator.pick.one_of(&["loss=0", "loss=0.3", "churn=0.3"]);
        let text = format!("{}&{faults}&payments=2", generator.scenario());
        let short = finish(&text).report();
        if short.limit.is_none() {
            let long = finish(&format!("{text}&until={}us", short.duration + 2_000_000)).report();
            assert_eq!(short.verdict, long.verdict, "{text}");
        }
    }
}
