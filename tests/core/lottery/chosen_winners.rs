//! The schedule entries `win` and `publish`, in runs that were worked out by hand.

use bivouac::gossip::ledger;
use bivouac::trace::NotAppliedReason;
use bivouac::{Run, Verdict};

use crate::support::scenarios::{choices, finish, with};

/// Blocks are so rare that nobody wins by chance. Miner 2 attacks, and miner 0 is the merchant.
const QUIET: &str = "v=2&alg=lottery&n=3&t=1&strategy=private&confirmations=2&block_time=900000s&until=60s&jitter=0";

/// Runs `QUIET` with other `settings`, and with `moves` such as `win-0 publish-2`, one each second.
fn play(settings: &str, moves: &str) -> Run {
    let entries: Vec<_> =
        moves.split(' ').zip(1..).map(|(it, s)| format!("{it}-at-{s}s")).collect();
    let text = with(QUIET, &format!("{settings}&schedule={}", entries.join(",")));
    println!("{text}");
    finish(&text)
}

/// Each block as `name@height`, with `+` for each payment in it.
fn blocks(run: &Run) -> String {
    let text = |(_, block): &(_, &ledger::Block)| {
        format!(
            "{}@{}{}",
            ledger::display_name(block.id),
            block.height,
            "+".repeat(block.payments.len())
        )
    };
    ledger::blocks_in_trace(run.trace()).iter().map(text).collect::<Vec<_>>().join(" ")
}

/// The blocks of miner 2 that it sends to the merchant, as `name@second`.
fn published(run: &Run) -> String {
    let messages = run.trace().messages();
    let sent = (0..messages.to.len()).filter(|&id| (messages.from[id], messages.to[id]) == (2, 0));
    let texts = sent.map(|id| {
        let name = ledger::display_name(messages.details.subject_id[id]);
        format!("{name}@{}", messages.queued.at(id) / 1_000_000)
    });
    texts.filter(|text| text.starts_with("2_")).collect::<Vec<_>>().join(" ")
}

fn is_robbed(run: &Run) -> bool {
    run.report().verdict["no_double_spend"] == Verdict::Violated
}

#[test]
fn a_chosen_miner_wins_however_winners_are_drawn_and_even_without_power() {
    for draw in choices("lottery", "draw") {
        let settings = format!("t=0&strategy=honest&power=1,0,1&draw={draw}");
        assert_eq!(blocks(&play(&settings, "win-1 win-0 win-0")), "1_1@1 0_1@2 0_2@3");
    }
}

#[test]
fn a_chosen_win_moves_no_random_win() {
    let ticks = |schedule: &str| {
        let run = finish(&format!("v=2&alg=lottery&n=4&until=20s&schedule={schedule}"));
        ledger::blocks_in_trace(run.trace()).iter().map(|&(tick, _)| tick).collect::<Vec<_>>()
    };
    assert_eq!(ticks("win-2-at-1us"), [vec![1], ticks("")].concat());
}

#[test]
fn a_pool_mines_and_publishes_for_each_of_its_members() {
    let run = play("n=4&t=2", "win-3 publish-3");
    assert_eq!(blocks(&run), "2_1@1 2_2@2+");
    assert_eq!(published(&run), "2_1@2 2_2@2");
}

#[test]
fn a_double_spender_who_publishes_before_the_shipment_gets_no_goods() {
    assert!(is_robbed(&play("t=1", "win-2 win-2 win-0 win-1")));
    let early = play("t=1", "win-2 win-2 publish-2 win-0 win-1 win-2 win-2 win-2");
    assert_eq!(early.trace().events_of(&[ledger::SHIP]).count(), 0);
    assert_eq!(blocks(&early), "2_1@1 2_2@2+ 2_3@3 0_1@4 1_1@5 2_4@4 2_5@5 2_6@6");
    assert_eq!(published(&early), "2_1@3 2_2@3 2_3@3");
}

#[test]
fn a_double_spender_who_publishes_too_short_a_chain_goes_on_in_secret_and_can_still_win() {
    let behind = "win-0 win-1 win-0 win-2 publish-2";
    assert!(!is_robbed(&play("t=1", behind)));
    let run = play("t=1", &format!("{behind} win-2 win-2"));
    assert_eq!(published(&run), "2_1@5 2_2@5 2_3@7 2_4@7");
    assert!(is_robbed(&run));
}

#[test]
fn a_selfish_miner_follows_its_strategy_again_after_publishing() {
    let run = play("strategy=selfish", "win-2 win-2 publish-2 win-2 win-0 win-2");
    assert_eq!(published(&run), "2_1@3 2_2@3 2_3@5 2_4@6");
}

#[test]
fn an_entry_without_effect_says_why() {
    for (settings, moves, reason) in [
        ("t=1", "publish-0", NotAppliedReason::NoSecret),
        ("t=1", "publish-2 publish-2", NotAppliedReason::NoSecret),
        ("strategy=withhold", "win-2 publish-2", NotAppliedReason::NoSecret),
        ("t=1", "win-3", NotAppliedReason::NoMiner),
        ("t=1", "crash-1 win-1", NotAppliedReason::Crashed),
        ("t=2", "crash-1 win-2", NotAppliedReason::PoolCrashed),
        ("until=1500ms", "win-0 win-0", NotAppliedReason::Unreached),
    ] {
        let report = play(settings, moves).report();
        assert_eq!(report.schedule.last().unwrap().missed, Some(reason));
    }
    let generals = finish("v=2&alg=om&n=4&schedule=win-1-at-1ms").report();
    assert_eq!(generals.schedule[0].missed, Some(NotAppliedReason::NoMiner));
}

#[test]
fn a_published_chain_leaves_the_verdict_open_only_while_others_follow_another() {
    for (moves, verdict) in
        [("win-0 win-1 win-2 publish-2", Verdict::Open), ("publish-2", Verdict::Held)]
    {
        assert_eq!(play("t=1", moves).report().verdict["finality"], verdict);
    }
}

#[test]
fn a_win_at_the_start_goes_to_the_complete_pool() {
    let run = finish(&format!("{QUIET}&schedule=win-2-at-0ms,corrupt-1-at-0ms"));
    assert_eq!(blocks(&run).replace('+', ""), "1_1@1 1_2@2");
}
