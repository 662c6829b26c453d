//! The tests of gossip.

mod reference_results;
