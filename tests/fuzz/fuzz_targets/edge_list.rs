//! Any bytes as an edge list. `tests/core/support/fuzzed.rs` says what must hold.

#![no_main]

#[path = "../../core/support/fuzzed.rs"]
#[allow(dead_code, reason = "the others are targets of their own")]
mod fuzzed;
#[path = "../../core/support/written.rs"]
mod written;

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| fuzzed::edge_list(bytes));
