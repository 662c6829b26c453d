//! A sweep of majority on a grid against a plain loop that knows nothing else, each on one thread.
//! It prints a line of JSON with the times in milliseconds, which `peers.js` reads.

#![allow(clippy::disallowed_types, reason = "a bench needs a clock")]

use bivouac::REGISTRY;
use bivouac::sweep::{Grid, run_block};
use std::time::Instant;

const SIDE: usize = 32;
const RUNS: u64 = 2_000;
const REPETITIONS: usize = 3;

/// Marsaglia's xorshift64.
struct Random(u64);

impl Random {
    fn next(&mut self) -> u64 {
        self.0 ^= self.0 << 13;
        self.0 ^= self.0 >> 7;
        self.0 ^= self.0 << 17;
        self.0
    }
}

/// One run: four neighbours, free borders, a coin in a tie, one by one in a fixed random order.
/// Says whether it ends in stripes.
fn plain_run(random: &mut Random) -> bool {
    // The values are 1 and -1. A border of zeros around them stands for no neighbour.
    const WIDTH: usize = SIDE + 2;
    let mut grid = [0_i8; WIDTH * WIDTH];
    let rows = (1..=SIDE).map(|row| row * WIDTH);
    let mut order: Vec<usize> = rows.flat_map(|start| start + 1..=start + SIDE).collect();
    for last in 0..order.len() {
        grid[order[last]] = if random.next() & 1 == 0 { 1 } else { -1 };
        order.swap(last, random.next() as usize % (last + 1));
    }
    let mut is_frozen = false;
    while !is_frozen {
        is_frozen = true;
        for &cell in &order {
            let sum = grid[cell - 1] + grid[cell + 1] + grid[cell - WIDTH] + grid[cell + WIDTH];
            if sum * grid[cell] <= 0 {
                is_frozen = false;
                let is_up = if sum == 0 { random.next() & 1 == 0 } else { sum > 0 };
                grid[cell] = if is_up { 1 } else { -1 };
            }
        }
    }
    order.iter().any(|&cell| grid[cell] != grid[order[0]])
}

fn plain_loop() -> usize {
    let mut random = Random(0x9e37_79b9_7f4a_7c15);
    (0..RUNS).filter(|_| plain_run(&mut random)).count()
}

fn sweep() -> usize {
    let text = format!("alg=neighbours&n={}&tie=random", SIDE * SIDE);
    let grid = Grid::new(&REGISTRY, &text, &[], RUNS).unwrap();
    let runs = (0..grid.block_count()).flat_map(|block| run_block(&grid, &grid.block(block)));
    runs.flatten().filter(|run| !run.terminated).count()
}

fn main() {
    let mut times = [Vec::new(), Vec::new()];
    for _ in 0..REPETITIONS {
        for (count_stripes, times) in [sweep, plain_loop].into_iter().zip(&mut times) {
            let start = Instant::now();
            let stripes = count_stripes();
            times.push(start.elapsed());
            assert!((600..=740).contains(&stripes), "{stripes} of {RUNS} runs end in stripes");
        }
    }
    let [ours, theirs] = times.map(|mut times| {
        times.sort();
        1000.0 * times[REPETITIONS / 2].as_secs_f64()
    });
    let work = format!("{RUNS} runs of majority on a grid of {SIDE} by {SIDE}");
    println!("{}", serde_json::json!({ "work": work, "ours": ours, "theirs": theirs }));
}
