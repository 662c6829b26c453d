//! Sweeps against plain loops that know nothing else, each on one thread. Each comparison prints a
//! line of JSON with the times in milliseconds, which `peers.js` reads.

#![allow(clippy::disallowed_types, reason = "a bench needs a clock")]

mod flood;
mod grid;

use bivouac::REGISTRY;
use bivouac::sweep::{Grid, RunResult, run_block};
use std::time::Instant;

const REPETITIONS: usize = 3;

/// Marsaglia's xorshift64.
struct Random(u64);

impl Random {
    fn new() -> Self {
        Self(0x9e37_79b9_7f4a_7c15)
    }

    fn next(&mut self) -> u64 {
        self.0 ^= self.0 << 13;
        self.0 ^= self.0 >> 7;
        self.0 ^= self.0 << 17;
        self.0
    }
}

fn sweep(text: &str, runs: u64) -> Vec<RunResult> {
    let grid = Grid::new(&REGISTRY, text, &[], runs).unwrap();
    let runs = (0..grid.block_count()).flat_map(|block| run_block(&grid, &grid.block(block)));
    runs.flatten().collect()
}

/// Runs both in turns, and prints the median times.
fn compare(work: &str, ours: impl Fn(), theirs: impl Fn()) {
    let mut times = [Vec::new(), Vec::new()];
    for _ in 0..REPETITIONS {
        for (way, times) in [&ours as &dyn Fn(), &theirs].into_iter().zip(&mut times) {
            let start = Instant::now();
            way();
            times.push(start.elapsed());
        }
    }
    let [ours, theirs] = times.map(|mut times| {
        times.sort();
        1000.0 * times[REPETITIONS / 2].as_secs_f64()
    });
    println!("{}", serde_json::json!({ "work": work, "ours": ours, "theirs": theirs }));
}

fn main() {
    grid::bench();
    flood::bench();
}
