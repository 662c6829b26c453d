//! Fails on purpose, to test how the page recovers. Only a build with the feature `sabotage` has
//! this module. There the key `x_sabotage` of a scenario chooses the failure.

use std::hint::black_box;

/// How many bytes are allocated at a time.
const CHUNK_BYTES: usize = 16 << 20;

/// Triggers the failure that the key `x_sabotage` in `text` asks for, if any.
pub(crate) fn fail_as_asked(text: &str) {
    match bivouac::scenario::Pairs::of(text).get("x_sabotage") {
        Some("panic") => panic!("sabotaged"),
        Some("overflow") => drop(black_box(overflow_stack(black_box(1)))),
        Some("memory") => fill_memory(),
        Some("spin") => spin(),
        _ => {}
    }
}

/// Calls itself until the stack is full.
fn overflow_stack(depth: u64) -> u64 {
    let frame = black_box([depth; 64]);
    if black_box(depth) == 0 { 0 } else { overflow_stack(depth + 1) + black_box(frame)[0] }
}

/// Allocates memory until none is left.
fn fill_memory() {
    let mut chunks: Vec<Vec<u8>> = Vec::new();
    loop {
        chunks.push(black_box(vec![1; CHUNK_BYTES]));
    }
}

fn spin() {
    while black_box(true) {}
}
