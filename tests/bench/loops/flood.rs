//! Lotteries against an event loop that only floods as many blocks over the same graphs. It keeps no
//! chains and judges nothing, so its time is a lower bound.

use super::{Random, compare, sweep};
use bivouac::{REGISTRY, Scenario};
use std::cmp::Reverse;
use std::collections::BinaryHeap;

/// What is measured, its scenario, and the number of runs.
const LOTTERIES: [(&str, &str, u64); 2] = [
    (
        "1000 double spends among 8 miners",
        "n=8&t=1&strategy=private&power=0.4&confirmations=2&blocks=100",
        1_000,
    ),
    ("20 lotteries of 1000 miners", "n=1000&graph=regular&degree=8&client=none&blocks=20", 20),
];

/// A block is found every second on average, and a message takes 18 to 22 ms. Returns the number of
/// messages.
fn plain_run(neighbours: &[Vec<u32>], blocks: u32, random: &mut Random) -> u64 {
    let nodes = neighbours.len();
    let mut queue = BinaryHeap::new();
    for block in 0..blocks {
        let miner = (random.next() % nodes as u64) as u32;
        let tick = random.next() % (1_000_000 * u64::from(blocks));
        queue.push(Reverse((tick, miner, miner, block)));
    }
    let mut seen = vec![false; nodes * blocks as usize];
    let mut earliest = vec![u64::MAX; seen.len()];
    let mut sent = 0;
    while let Some(Reverse((now, node, sender, block))) = queue.pop() {
        if std::mem::replace(&mut seen[block as usize * nodes + node as usize], true) {
            continue;
        }
        for &to in neighbours[node as usize].iter().filter(|&&to| to != sender) {
            sent += 1;
            let arrival = now + 18_000 + random.next() % 4_001;
            let first = &mut earliest[block as usize * nodes + to as usize];
            if arrival < *first {
                *first = arrival;
                queue.push(Reverse((arrival, to, node, block)));
            }
        }
    }
    sent
}

pub(super) fn bench() {
    for (work, settings, runs) in LOTTERIES {
        let text = format!("alg=lottery&{settings}");
        let scenario = Scenario::parse(&REGISTRY, &text).unwrap();
        let mut neighbours = scenario.neighbours();
        neighbours.truncate(scenario.n as usize);
        for links in &mut neighbours {
            links.retain(|&to| to < scenario.n);
        }
        // Blocks that stay secret cause no messages, so the loop gets as many blocks as it needs to
        // send the messages of the sweep.
        let each_block = plain_run(&neighbours, 1, &mut Random::new());
        let sent: Vec<u64> = sweep(&text, runs).iter().map(|run| run.sent).collect();
        let plain_loop = || {
            let mut random = Random::new();
            for &sent in &sent {
                let flooded = plain_run(&neighbours, (sent / each_block) as u32, &mut random);
                assert!(sent - flooded < each_block, "{flooded} messages in place of {sent}");
            }
        };
        compare(work, || _ = sweep(&text, runs), plain_loop);
    }
}
