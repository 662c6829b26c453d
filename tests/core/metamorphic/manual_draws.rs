//! Lotteries with `draw=manual`, in which the schedule chooses every winner.

use bivouac::check::{Checker, of_run};
use bivouac::gossip::ledger;
use bivouac::scenario::{Action, ScheduleEntry};
use bivouac::{REGISTRY, Run, Verdict};

use super::random_scenarios::{Generator, SCENARIOS};
use crate::support::level;
use crate::support::scenarios::{Pick, finish, parse, refusal, with};

/// Any attackers, clients and faults, and some chosen winners. The schedule comes last.
fn any_directed_lottery(seed: u64) -> String {
    let mut generator = Generator::new("lottery", seed);
    let text = generator.scenario();
    generator.choose_winners();
    let network = generator.pick.one_of(&["loss=0", "loss=0.3", "jitter=0.9", "churn=0"]);
    with(&text, &format!("draw=manual&payments=2&{network}&{}", generator.schedule(40)))
}

#[test]
fn a_run_comes_to_rest_with_exactly_the_chosen_blocks() {
    for seed in level::seeds(SCENARIOS) {
        let text = any_directed_lottery(seed);
        let run = finish(&text);
        let report = run.report();
        assert_eq!(report.limit, None, "{text}");
        let entries = run.scenario().schedule.iter().zip(&report.schedule);
        let wins = entries.filter_map(|(entry, fate)| match entry {
            ScheduleEntry::At(tick, Action::Miner(..)) if fate.missed.is_none() => Some(*tick),
            _ => None,
        });
        // The blocks of a head start are there from the beginning.
        let mined = ledger::blocks_in_trace(run.trace()).into_iter().map(|(tick, _)| tick);
        assert_eq!(Vec::from_iter(mined.filter(|&tick| tick > 0)), Vec::from_iter(wins), "{text}");
    }
}

#[test]
fn a_further_win_continues_a_run_and_keeps_its_past() {
    let events = |run: &Run| {
        let all = run.trace().events();
        let row = |at| (all.time.at(at), all.kind[at], all.node[at], all.peer[at], all.value[at]);
        (0..all.kind.len()).map(row).collect::<Vec<_>>()
    };
    for seed in level::seeds(SCENARIOS) {
        let text = any_directed_lottery(seed);
        let before = finish(&text);
        let longer = format!("{text},win-0-at-{}us", before.trace().last_tick() + 1);
        assert!(events(&finish(&longer)).starts_with(&events(&before)), "{longer}");
    }
}

/// Each block of a random tree has a miner of its own, which is linked to the miner of the parent.
#[test]
fn any_block_tree_can_be_built() {
    for seed in level::seeds(SCENARIOS) {
        let mut pick = Pick::new(seed);
        let size = pick.between(1, 12);
        let parents: Vec<u32> = (0..size).map(|earlier| pick.between(0, earlier)).collect();
        let edges = parents.iter().zip(1..).map(|(parent, miner)| format!("{parent}-{miner}"));
        let wins = (1..=size).map(|miner| format!("win-{miner}-at-{miner}s"));
        let [edges, wins] = [Vec::from_iter(edges), Vec::from_iter(wins)].map(|it| it.join(","));
        let network = format!("n={}&edges={edges}&gossip=direct", size + 1);
        let run = finish(&format!("alg=lottery&{network}&draw=manual&schedule={wins}"));
        let blocks = ledger::blocks_in_trace(run.trace());
        let number = |id| blocks.iter().position(|it| it.1.id == id).map_or(0, |at| at as u32 + 1);
        assert_eq!(Vec::from_iter(blocks.iter().map(|it| number(it.1.parent))), parents);
    }
}

#[test]
fn the_settings_of_chance_neither_change_nor_end_a_run() {
    let text = "alg=lottery&n=3&t=1&strategy=honest&draw=manual&client=honest&payments=9\
                &schedule=win-2-at-1s,win-0-at-1s,win-1-at-1.5s";
    let plain = finish(text).report();
    assert_eq!((plain.measures["forks"], plain.measures["heads"]), (1, 1));
    let other = finish(&format!("{text}&blocks=1&block_time=1us&power=0,0,1&leader=honest"));
    assert_eq!((other.report().digest, other.report().limit), (plain.digest, None));
}

#[test]
fn an_unfinished_double_spend_stays_open_however_far_it_is_behind() {
    let wins = Vec::from_iter((1..=30).map(|second| format!("win-0-at-{second}s"))).join(",");
    for head_start in [0, 1] {
        let attack = format!("strategy=private&confirmations=2&head_start={head_start}");
        let report =
            finish(&format!("alg=lottery&n=9&t=1&{attack}&draw=manual&schedule={wins}")).report();
        assert_eq!((report.verdict["no_double_spend"], report.limit), (Verdict::Open, None));
    }
}

#[test]
fn what_would_never_come_to_rest_is_refused() {
    for (setting, key) in [
        ("gossip=pull", "gossip"),
        ("gossip=uniform_push", "gossip"),
        ("churn=0.1", "churn"),
        ("network=p2psimpy", "network"),
    ] {
        assert_eq!(refusal(&format!("alg=lottery&n=4&draw=manual&{setting}")).0, key);
    }
}

/// Its runs would have no blocks, so it would never find anything.
#[test]
fn the_checker_needs_winners_by_chance() {
    let text = "alg=lottery&n=4&t=1&draw=manual";
    assert_eq!(Checker::new(&REGISTRY, text).expect_err("an error")[0].key, "draw");
    assert!(Checker::new(&REGISTRY, &of_run(&parse(text))).is_ok());
}
