//! Majority on a grid, in a loop that knows only this graph and this rule.

use super::{Random, compare, sweep};

const SIDE: usize = 32;
const RUNS: u64 = 2_000;

/// One run: four neighbours, free borders, a coin in a tie, one by one in a fixed random order.
/// Says whether it ends in stripes.
fn plain_run(random: &mut Random) -> bool {
    // The values are 1 and -1. The grid has a border of zeros, which add nothing to a sum.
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

fn check(stripes: usize) {
    assert!((600..=740).contains(&stripes), "{stripes} of {RUNS} runs end in stripes");
}

pub(super) fn bench() {
    let text = format!("alg=neighbours&n={}&tie=random", SIDE * SIDE);
    compare(
        &format!("{RUNS} runs of majority on a grid of {SIDE} by {SIDE}"),
        || check(sweep(&text, RUNS).iter().filter(|run| !run.terminated).count()),
        || {
            let mut random = Random::new();
            check((0..RUNS).filter(|_| plain_run(&mut random)).count());
        },
    );
}
