//! The exhaustive search against stateright, each on one thread, with the models of
//! `tests/core/checker/exhaustive.rs`. It prints a line of JSON for each model, which `peers.js` reads.

#![allow(clippy::disallowed_types, reason = "a bench needs a clock")]

#[path = "../core/checker/exhaustive/models.rs"]
mod models;

use bivouac::REGISTRY;
use bivouac::check::Checker;
use bivouac::check::exhaustive::{Exhaustive, Options};
use bivouac::scenario::escape;
use models::{Outcomes, Small};
use std::time::Instant;

const NODES: usize = 4;
const ROUNDS: usize = 5;

fn search(model: &Small) -> Outcomes {
    let settings = model.settings().replace(' ', "&");
    let text = format!("alg=program&{settings}&py={}", escape(model.program));
    let checker = Checker::new(&REGISTRY, &text).unwrap();
    let mut search = Exhaustive::new(&checker, Options::DEFAULT);
    while !search.advance(u32::MAX) {}
    assert!(search.holds());
    let decisions = search.decisions().iter();
    let found = decisions.map(|all| all.iter().map(|it| it.map(|value| value.0)).collect());
    models::greatest(&found.collect())
}

fn main() {
    for model in models::all() {
        let mut times = [Vec::new(), Vec::new()];
        for _ in 0..ROUNDS {
            let start = Instant::now();
            let ours = search(&model);
            times[0].push(start.elapsed());
            let start = Instant::now();
            let theirs = model.outcomes();
            times[1].push(start.elapsed());
            assert_eq!(ours, theirs, "{}", model.name);
        }
        let [ours, theirs] = times.map(|mut times| {
            times.sort();
            1000.0 * times[ROUNDS / 2].as_secs_f64()
        });
        let work = format!("Every run of {NODES} nodes with {}", model.name);
        println!("{}", serde_json::json!({ "work": work, "ours": ours, "theirs": theirs }));
    }
}
