//! `early_end=on` ends a double spend once it is decided, and changes nothing before that.

use bivouac::Run;
use bivouac::gossip::ledger;

use crate::support::level;
use crate::support::scenarios::{Pick, finish};

fn blocks(run: &Run) -> Vec<(u64, &ledger::Block)> {
    ledger::blocks_in_trace(run.trace())
}

#[test]
fn an_early_end_gives_the_start_of_the_full_run_and_nearly_always_its_result() {
    let (mut early_blocks, mut full_blocks) = (0, 0);
    let mut differing = Vec::new();
    let seeds = level::seeds(3_000);
    for seed in seeds.clone() {
        let mut pick = Pick::new(seed);
        let text = format!(
            "alg=lottery&n={}&t=1&strategy=private&power=0.{}&confirmations={}&blocks=80&{}&seed={seed}",
            pick.between(2, 5),
            pick.between(10, 60),
            pick.between(1, 6),
            pick.one_of(&[
                "head_start=0",
                "loss=0.1",
                "delay=300ms",
                "payments=20",
                "draw=slots",
                "schedule=isolate-0-at-1s,heal-at-15s",
            ]),
        );
        let (early, full) = (finish(&format!("{text}&early_end=on")), finish(&text));
        assert!(blocks(&full).starts_with(&blocks(&early)), "{text}");
        early_blocks += blocks(&early).len();
        full_blocks += blocks(&full).len();
        let result = |run: &Run| {
            let report = run.report();
            (report.measures["shipped"], report.measures["shipped_lost"])
        };
        if result(&early) != result(&full) {
            differing.push(text);
        }
    }
    // The attacker is left a chance of 0.1 %.
    assert!(differing.len() <= 1 + seeds.count() / 500, "{differing:#?}");
    assert!(2 * early_blocks < full_blocks, "{early_blocks} of {full_blocks} blocks");
}
