//! Votes with `update=random`. Their exact results are in `sampling.rs`.

use bivouac::sweep::RunResult;
use bivouac::trace::EventKind;
use bivouac::{Limit, REGISTRY, Run, Scenario, Tick};

use crate::support::level;
use crate::support::scenarios::{finish, parse};

/// Three pairs on a ring, which keep their values.
const PAIRS: &str =
    "v=2&alg=neighbours&n=6&graph=ring&values=3&inputs=a,a,b,b,c,c&own_vote=on&update=random";

/// The tick and the node of each turn, as the votes that follow it show them.
fn turns_of(run: &Run) -> Vec<(Tick, u32)> {
    let events = run.trace().events();
    let sends = run.trace().events_of(&[EventKind::SEND]);
    let mut turns: Vec<_> = sends.map(|(_, at)| (events.time.at(at), events.node[at])).collect();
    turns.retain(|&(tick, _)| tick > 0);
    turns.dedup();
    turns
}

#[test]
fn a_vote_is_stuck_in_the_round_in_which_the_last_node_gets_its_turn() {
    for seed in level::seeds(300) {
        let text = format!("{PAIRS}&seed={seed}");
        let run = finish(&text);
        let turns = turns_of(&run);
        let first_turn = |node| turns.iter().position(|turn| turn.1 == node).expect(&text);
        let rounds = (0..6).map(first_turn).max().unwrap() / 6 + 1;
        let report = run.report();
        assert_eq!((usize::from(report.rounds), turns.len()), (rounds, 6 * rounds), "{text}");
        assert_eq!(
            [report.measures["stuck_period"], report.measures["stuck_since"]],
            [1, 0],
            "{text}"
        );
    }
}

#[test]
fn a_crashed_node_loses_its_turns_and_the_others_keep_theirs() {
    let text = format!("{PAIRS}&stop=decided&stable=99&rounds=20");
    let mut expected = turns_of(&finish(&text));
    expected.retain(|&(tick, node)| node != 2 || !(100_000..1_500_000).contains(&tick));
    assert!(expected.len() < 6 * 20);
    let crashed = finish(&format!("{text}&schedule=crash-2-at-100ms,restart-2-at-1500ms"));
    assert_eq!(turns_of(&crashed), expected);
}

/// Nothing ends this vote before its last round, by which it has sent over 500 million messages.
#[test]
fn a_sweep_of_sampled_turns_has_no_limit_on_messages() {
    let text = "v=2&alg=neighbours&n=300&graph=complete&sample=1&stable=10000&rounds=6000";
    let limit = |update| RunResult::of(parse(&format!("{text}&update={update}"))).unwrap().limit;
    assert_eq!(limit("random"), Some(Limit::Rounds { rounds: 6_000 }));
    assert_eq!(limit("in_place"), Some(Limit::Rounds { rounds: 6_000 }));
    // With a liar, the votes must be delivered, so their number is limited.
    assert!(matches!(limit("in_place&t=1&strategy=flip"), Some(Limit::Messages { .. })));
}

#[test]
fn the_most_rounds_fit_into_each_node_s_count_of_turns() {
    let text =
        "v=2&alg=neighbours&n=4&edges=0-1,2-3&inputs=a,a,b,b&sample=1&update=random&rounds=50000";
    assert_eq!(finish(text).report().limit, Some(Limit::Rounds { rounds: 50_000 }));
}

#[test]
fn a_timeout_is_refused() {
    let errors =
        Scenario::parse(&REGISTRY, &format!("{PAIRS}&schedule=timeout-1-at-5ms")).unwrap_err();
    assert!(format!("{errors:?}").contains("update=random"), "{errors:?}");
}
